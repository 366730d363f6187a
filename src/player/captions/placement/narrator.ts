/**
 * Generates the captions of the diagram in which the scheduler places pods on nodes. After a user's
 * action, the captions follow one pod at a time from the queue to its node.
 */

import type { Node, Pod } from '../../../sim/kube/types';
import { parseStoredValue } from '../../writeIndex';
import { mayChangeStatus, readStatus, type Status } from '../cluster/status';
import { say as sayOfCluster } from '../cluster/texts';
import { createNarrator } from '../createNarrator';
import type { TypedNote } from '../notes';
import { getOpeningTime } from '../opening';
import { readAttemptEnd, readBinding } from './attempts';
import { EMPTY_MEMORY, type PlacementMemory, type PlacementTeller } from './memory';
import { conclude, findWait, QUIET_MICROS } from './review';
import { say } from './texts';
import { readTouch } from './touches';

const DRAWN_OBJECT_KEY = /^\/registry\/(pods|minions)\//;

export const placementNarrator = createNarrator<PlacementMemory, Status>({
  pace: { holdSeconds: 1.1, speed: 1, quietMicros: QUIET_MICROS },
  initialMemory: EMPTY_MEMORY,
  readStatus,
  // Captions would reveal the fault that the student must find.
  isSilent: ({ lab }) => Boolean(lab),
  getOpeningTime: (scenario) => (scenario.figure === 'placement' ? null : getOpeningTime(scenario)),
  open: () => ({ kind: 'opening', sentence: say('opening') }),
  readTouch,
  readNote,
  findWait,
  conclude,
  mayOutdate: mayChangeStatus,
});

function readNote(teller: PlacementTeller, note: TypedNote): void {
  if (note.reason === 'scheduled' || note.reason === 'unschedulable') readAttemptEnd(teller, note);
  else if (note.reason === 'bound') readBinding(teller, note);
  else if (note.reason === 'stored') readWrite(teller, note.data.key, note.data.value);
  else if (note.reason === 'printed' && note.data.isError)
    teller.remember({ addedPod: null, result: sayOfCluster('changeFailed') });
}

/** Captions a change of a pod or node once etcd stores it, since the diagram draws etcd's data. */
function readWrite(teller: PlacementTeller, key: string, value: string): void {
  const { story, memory, now } = teller;
  if (!story.isWaiting || !DRAWN_OBJECT_KEY.test(key)) return;
  const { metadata, spec } = parseStoredValue(value) as Partial<
    Pick<Node, 'spec'> & Omit<Pod, 'kind'>
  >;
  const isUnreachable = spec?.taints?.some((taint) => taint.key.endsWith('/unreachable'));
  if (story.shown.kind === 'awaitNotReady' && isUnreachable) {
    const sentence = say('notReady', { node: metadata?.name ?? '' });
    teller.remember({ attempt: null, result: sentence });
    teller.tell({ kind: 'notReady', sentence });
  } else if (
    story.shown.kind === 'awaitEviction' &&
    now >= memory.dueAt &&
    metadata?.deletionTimestamp
  ) {
    teller.remember({ attempt: null });
    teller.tell({
      kind: 'evict',
      sentence: sayOfCluster('evicted', { node: spec?.nodeName ?? '' }),
    });
  }
}
