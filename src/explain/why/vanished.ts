/**
 * The "Why?" check for an object that no longer exists: when it was deleted, garbage collected, or
 * lost with etcd's data.
 */

import { listEtcdMembers } from '../../diagnosis/etcd/members';
import { getName } from '../../diagnosis/instances';
import { SECOND } from '../../sim/base/kernel/time';
import type { EventId, Micros } from '../../sim/base/kernel/types';
import { listRegistryEntries } from '../../sim/cluster/inspection/apiserver/objectViews';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { getNewestStore, listMembers } from '../../sim/control-plane/etcd/members';
import { type ExistenceChange, listExistenceChanges } from './changeLog';
import { findObject } from './customObjects';
import { describeDeleter } from './deleters';
import { DEPENDENCY_TEXTS as TEXTS } from './dependencyTexts';
import { formatObjectName, showObject } from './evidence';
import { pickLatest, type Suspects, type WhyFinding } from './finding';
import { describeUnmountedPath } from './mounts';
import { suspectFields, suspectPastFields } from './objectChanges';
import { suspectInputs } from './processChanges';
import type { Scope } from './scope';
import { joinSentences } from './statusTexts';

/** If a component has deleted a missing object, returns the finding that says which, and why. */
export function checkDeleter(scope: Scope, id: string): WhyFinding | undefined {
  return findLastChange(scope, id)?.deletedBy && checkVanished(scope, id)?.causes?.[0];
}

function findLastChange(scope: Scope, id: string): ExistenceChange | undefined {
  const changes = listExistenceChanges(scope, getName(id));
  return changes.findLast(({ object }) => getObjectId(object) === id);
}

/** Returns null if the object exists, or has never existed. */
export function checkVanished(scope: Scope, id: string): WhyFinding | null {
  if (scope.kube === null || findObject(scope, id)) return null;
  return scope.once(`vanished:${id}`, () => {
    const lastChange = findLastChange(scope, id);
    if (lastChange === undefined) return null;
    return {
      id: `vanished:${id}`,
      subject: id,
      evidence: showObject('get', lastChange.object, 'not found'),
      ...(lastChange.isRemoval
        ? explainRemoval(scope, lastChange)
        : explainLoss(scope, lastChange)),
    };
  });
}

type Explanation = Pick<WhyFinding, 'text' | 'causes' | 'listSuspects'>;

const toSeconds = (at: Micros): number => Math.floor(at / SECOND);

function explainRemoval(
  scope: Scope,
  { object, at, id: event, deletedBy }: ExistenceChange,
): Explanation {
  const [id, name, seconds] = [getObjectId(object), formatObjectName(object), toSeconds(at)];
  const { namespace, ownerReferences: [owner] = [] } = object.metadata;
  const suspectDeletion = (subject: string) =>
    pickLatest(
      suspectFields(scope, [subject], /deletionTimestamp$/).filter(
        (change) => change.event < event,
      ),
    );
  const deleter = deletedBy && describeDeleter(scope, object, deletedBy);
  // If a component has deleted it, what the user deleted was an earlier object of this name.
  const direct = deleter ? [] : suspectDeletion(id);
  let text = TEXTS.deleted(name, seconds);
  if (direct.length > 0) return { text, listSuspects: () => ({ certain: direct }) };
  const certain = suspectDeletion(`namespace/${namespace}`);
  if (certain.length > 0) text = TEXTS.deletedWithNamespace(name, seconds);
  else if (owner && !existedAt(scope, owner, deletedBy?.id ?? event))
    text = TEXTS.collected(name, seconds, `${owner.kind.toLowerCase()}/${owner.name}`);
  if (deleter === undefined) return { text, listSuspects: () => ({ certain }) };
  const { fields, ...link } = deleter;
  const listSuspects = (): Suspects => ({
    certain,
    initial: fields ? pickLatest(suspectPastFields(scope, id, fields)) : [],
  });
  return { text, causes: [{ ...link, id: `deleter:${id}`, listSuspects }] };
}

function existedAt(
  scope: Scope,
  { name, uid }: { readonly name: string; readonly uid: string },
  event: EventId,
): boolean {
  const lastChange = listExistenceChanges(scope, name).findLast(
    ({ id, object }) => id < event && object.metadata.uid === uid,
  );
  return lastChange?.isRemoval === false;
}

/** Explains an object that nobody deleted. Bisects the run for the event in which etcd lost it. */
function explainLoss(scope: Scope, { object, key, id: creation }: ExistenceChange): Explanation {
  const { history } = scope;
  const listEntries = (eventCount: EventId) =>
    listRegistryEntries(getNewestStore(listMembers(history.worldAt(eventCount))));
  let [present, absent] = [creation + 1, scope.eventCount];
  while (absent - present > 1) {
    const middle = Math.floor((present + absent) / 2);
    if (listEntries(middle).some((entry) => entry.key === key)) present = middle;
    else absent = middle;
  }
  // An API server creates kube-system anew in an empty etcd, whereas a backup has the original.
  const [original] = listExistenceChanges(scope, 'kube-system');
  const isBackup =
    scope.run.get('namespace/kube-system')?.metadata.uid === original?.object.metadata.uid;
  const createText = isBackup ? TEXTS.lostToOtherData : TEXTS.lostToEmptyEtcd;
  const [unmounted] = listEtcdMembers(scope).flatMap(
    (member) => describeUnmountedPath(scope, member, (flag) => flag === 'data-dir') ?? [],
  );
  const seconds = toSeconds(history.event(present)?.at ?? scope.at);
  return {
    text: joinSentences(createText(formatObjectName(object), seconds), unmounted),
    listSuspects: () => ({
      possible: listEtcdMembers(scope).flatMap((member) => suspectInputs(scope, member)),
    }),
  };
}
