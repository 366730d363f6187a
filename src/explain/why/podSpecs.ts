/**
 * Traces a field of a pod to the write that set it, on the pod or on an owner's pod template. Part
 * of the "Why?" diagnosis, whose terms are defined in `finding.ts`.
 */

import { listOwnerChain } from '../../diagnosis/workloads/owners';
import { getObjectId } from '../../sim/cluster/inspection/controller-manager/ownerChain';
import type { KubeObject } from '../../sim/kube/api/types';
import { formatObjectName, showObject } from './evidence';
import { flattenFields } from './fieldBlame';
import { type Suspects, sortLatestFirst } from './finding';
import { isCreation, type ObjectChange, suspectCreation, suspectFields } from './objectChanges';
import type { Scope } from './scope';

export function listOwners(scope: Scope, object: KubeObject): KubeObject[] {
  return listOwnerChain(scope.run, object);
}

/**
 * Returns the ID for a finding about a pod. It is based on the pod's top-level owner, because
 * generated pod names may differ in a replay.
 */
export function getPodFindingId(scope: Scope, pod: KubeObject, kind = 'pods'): string {
  return `${kind}:${getObjectId(listOwners(scope, pod).at(-1) ?? pod)}`;
}

/**
 * Lists the suspects for fields that are known to be wrong: the edits that set them, or the
 * creation of the object that contained them.
 */
export function suspectSpec(scope: Scope, owners: readonly KubeObject[], fields: RegExp): Suspects {
  const changes = suspectFields(scope, owners, fields);
  const [edits, creations] = [
    changes.filter(({ verb }) => verb === 'changed'),
    changes.filter(isCreation),
  ];
  if (edits.length === 0) return { certain: creations };
  const isOnlySuspect = edits.length === 1 && creations.length === 0;
  return isOnlySuspect
    ? { certain: edits }
    : { possible: sortLatestFirst(edits), initial: creations };
}

/** Escapes a text for use in a regular expression. */
export const escapePattern = (text: string): string => text.replace(/[^\w-]/g, '\\$&');

/** The fields that only identify something, so that a message names them without blaming them. */
const IDENTIFYING_FIELD =
  /metadata\.|selector\.|([cC]ontainers|volumes|volumeMounts)\[[^\]]*\]\.(name|image)$/;

/** Times of day and dates, whose numbers equal a field's value by chance. */
const TIMESTAMP = /\d{4}[-/]\d\d[-/]\d\d|\d\d:\d\d(:\d\d(\.\d+)?)?/g;

/**
 * Returns the creations of `owners`, reduced to the fields whose name or value `message` has.
 * `readFields` are those that the author of the message can have read.
 */
export function suspectNamedFields(
  scope: Scope,
  owners: readonly KubeObject[],
  message: string,
  readFields = /./,
): ObjectChange[] {
  const words = message.replace(TIMESTAMP, '');
  const hasWord = (word: string) =>
    new RegExp(`(?<![\\w-])${escapePattern(word)}(?![\\w-])`).test(words);
  return suspectFields(scope, owners, ({ field, after = '' }) => {
    if (IDENTIFYING_FIELD.test(field) || !readFields.test(field)) return false;
    // A name of one word, such as `type`, occurs in messages by chance.
    const [compoundName] = /[a-z]+[A-Z]\w*$/.exec(field) ?? [];
    return (
      (after.length > 1 && hasWord(after)) || (compoundName !== undefined && hasWord(compoundName))
    );
  }).filter(isCreation);
}

/** Returns the creations of `owners`, each shown with the field that it has left out. */
export function suspectOmission(
  scope: Scope,
  owners: readonly KubeObject[],
  field: string,
): ObjectChange[] {
  return (
    owners
      .flatMap((owner) => suspectCreation(scope, owner))
      // A field that the creation did set was removed later.
      .filter(({ after }) => ![...flattenFields(after).keys()].some((path) => path.includes(field)))
      .map((creation) => ({
        ...creation,
        change: {
          place: formatObjectName(creation.after),
          removed: [],
          added: [`${field}: <unset>`],
        },
        evidence: showObject('get', creation.after, 'spec:', '-o yaml'),
      }))
  );
}
