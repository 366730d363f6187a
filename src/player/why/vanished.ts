/**
 * The "Why?" check for an object that no longer exists: when it was deleted, garbage collected, or
 * lost with etcd's data.
 */

import { DEPENDENCY_TEXTS as TEXTS } from '../../explain/why/dependencyTexts';
import { joinSentences } from '../../explain/why/statusTexts';
import { SECOND } from '../../sim/base/kernel/time';
import type { EventId, Micros } from '../../sim/base/kernel/types';
import { listRegistryEntries } from '../../sim/cluster/inspection/apiserver/objectViews';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import { getNewestStore, listMembers } from '../../sim/control-plane/etcd/members';
import type { KubeObject } from '../../sim/kube/api/types';
import { parseStoredValue } from '../writeIndex';
import { readLog } from './changeLog';
import { findObject } from './customObjects';
import { listEtcdMembers } from './etcd';
import { formatObjectName, showObject } from './evidence';
import { type Finding, pickLatest } from './finding';
import { describeUnmountedPath } from './mounts';
import { suspectFields } from './objectChanges';
import { suspectInputs } from './processChanges';
import type { Scope } from './scope';

/** The creation or the removal of an object in etcd. */
interface ExistenceChange {
  readonly id: EventId;
  readonly at: Micros;
  readonly key: string;
  readonly isRemoval: boolean;
  readonly object: KubeObject;
}

/** Returns the creations and removals of all objects with this name, earliest first. */
export function listExistenceChanges(scope: Scope, name: string): ExistenceChange[] {
  return readLog(scope, 'keyEvents')
    .filter(({ key }) => key.endsWith(`/${name}`))
    .flatMap(({ value, ...event }) => {
      const object: Partial<KubeObject> = parseStoredValue(value);
      const isObject = typeof object.kind === 'string' && object.metadata;
      return isObject ? { ...event, object: object as KubeObject } : [];
    });
}

/** Returns null if the object exists, or has never existed. */
export function checkVanished(scope: Scope, id: string): Finding | null {
  if (scope.kube === null || findObject(scope, id)) return null;
  return scope.once(`vanished:${id}`, () => {
    const changes = listExistenceChanges(scope, id.slice(id.lastIndexOf('/') + 1));
    const lastChange = changes.findLast(({ object }) => getObjectId(object) === id);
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

type Explanation = Pick<Finding, 'text' | 'listSuspects'>;

const toSeconds = (at: Micros): number => Math.floor(at / SECOND);

function explainRemoval(scope: Scope, { object, at, id: event }: ExistenceChange): Explanation {
  const [name, seconds] = [formatObjectName(object), toSeconds(at)];
  const { namespace, ownerReferences: [owner] = [] } = object.metadata;
  const suspectDeletion = (id: string) =>
    pickLatest(
      suspectFields(scope, [id], /deletionTimestamp$/).filter((change) => change.event < event),
    );
  const direct = suspectDeletion(getObjectId(object));
  if (direct.length > 0)
    return { text: TEXTS.deleted(name, seconds), listSuspects: () => ({ certain: direct }) };
  const ofNamespace = suspectDeletion(`namespace/${namespace}`);
  if (ofNamespace.length > 0)
    return {
      text: TEXTS.deletedWithNamespace(name, seconds),
      listSuspects: () => ({ certain: ofNamespace }),
    };
  const listSuspects = () => ({
    initial: suspectFields(scope, [object], /ttlSecondsAfterFinished|ownerReferences/),
  });
  if (owner === undefined || existedAt(scope, owner, event))
    return { text: TEXTS.deleted(name, seconds), listSuspects };
  const ownerName = `${owner.kind.toLowerCase()}/${owner.name}`;
  return { text: TEXTS.collected(name, seconds, ownerName), listSuspects };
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
