/**
 * Relates actions that undo each other, such as a stop and a start, or a deletion and a new creation.
 * A replay without the first of them often succeeds, although it is not the mistake.
 */

import type { Action } from '../../actions/registry';
import type { SimEvent } from '../../sim/kernel/types';
import { findDirectAction } from '../directActions';
import type { Candidate } from './candidates';
import { readLog } from './changeLog';
import { isUserFile } from './fileChanges';
import type { Suspect } from './finding';
import { findEarlierDeletion, isObjectChange, narrowChange } from './objectChanges';
import type { Scope } from './scope';

/** Matches all fields but those in which any two creations of the same manifest differ. */
const WRITTEN_FIELD =
  /^(?!.*(kube-api-access|nodeName|clusterIP|nodePort|volumeName|controller-uid|metadata\.(deletion|finalizers)))/;

/** Sets `isUndone` and `deletions` on `candidates`, which are earliest first. */
export function relateUndoing(scope: Scope, candidates: readonly Candidate[]): Candidate[] {
  const fileWrites = readLog(scope, 'notes').filter(
    ({ reason, data }) => reason === 'filesChanged' && (data.paths as string[]).some(isUserFile),
  );
  const writes = [
    ...readLog(scope, 'writes').map(({ request }) => request),
    ...fileWrites.map(({ id }) => id),
  ];
  const writers = new Set(writes.map((event) => findDirectAction(scope.history, event)));
  return candidates.map((candidate, i) => {
    const isStartedAgain = candidates
      .slice(i + 1)
      .some((later) => startsAgain(later.action, candidate.action));
    const isUndone =
      candidate.changes.length === 0 && (writers.has(candidate.event.id) || isStartedAgain);
    return joinWithDeletions(scope, { ...candidate, isUndone });
  });
}

function startsAgain(later: Action, stop: Action): boolean {
  if (stop.do === 'crash') return later.do === 'restart' && later.target === stop.target;
  if (stop.do !== 'kubectl' || later.do !== 'kubectl') return false;
  const undone = later.command.replace(/systemctl (re)?start/, 'systemctl stop');
  return undone !== later.command && undone === stop.command;
}

/** Treats the deletion and the new creation of an object as one edit, made by the creation. */
function joinWithDeletions(scope: Scope, candidate: Candidate): Candidate {
  const deletions = new Set<SimEvent>();
  const changes = candidate.changes.flatMap((change): Suspect | [] => {
    if (!isObjectChange(change)) return change;
    const deletion = findEarlierDeletion(scope, change);
    if (deletion === undefined) return change;
    deletions.add(deletion);
    const edit = narrowChange(change, WRITTEN_FIELD);
    return edit.verb === 'changed' && edit.changes.length > 0 ? edit : [];
  });
  if (deletions.size === 0) return candidate;
  return { ...candidate, changes, deletions: [...deletions], isUndone: changes.length === 0 };
}
