import type { Note, SimEvent } from '../../kernel/types';
import type { Described, Seen } from '../contract';
import { describeApi, flightOfApi } from '../kubeTalk';

export const schedulerSeen: Seen = {
  kinds: ['scheduler'],
  describe: (event) => describeNotes(event) ?? describeApi(event, 'scheduler'),
  flight: flightOfApi,
};

/** What it has decided matters more than what it heard; the first of these wins. */
const TELLING: readonly (readonly [string, Described['shape'], (data: Note['data']) => string])[] =
  [
    ['preempted', 'decision', ({ pod, node, victims }) => `${pod} preempts ${victims} on ${node}`],
    ['scheduled', 'decision', ({ pod, node }) => `${pod} → ${node}`],
    ['unschedulable', 'error', ({ pod }) => `FailedScheduling ${pod}`],
    ['bindingRejected', 'error', ({ pod, node }) => `${pod} not bound to ${node}`],
    ['bound', 'commit', ({ pod, node }) => `${pod} bound to ${node}`],
    ['elected', 'role', ({ identity }) => `${identity} leads`],
    ['leaseReleased', 'role', ({ identity }) => `${identity} releases its lease`],
    ['leaseLost', 'error', ({ identity }) => `${identity} has lost its lease`],
  ];

function describeNotes({ kind, notes }: SimEvent): Described | null {
  for (const [reason, shape, label] of TELLING) {
    const note = notes.find((one) => one.reason === reason);
    if (note !== undefined)
      return { lane: 'scheduler', shape, label: label(note.data), visible: true };
  }
  // Phases of a search: 2/3 nodes are feasible.
  const phase = kind === 'timer' ? notes.find(({ reason }) => reason === 'transition') : undefined;
  if (phase === undefined) return null;
  const { pod, because } = phase.data;
  return { lane: 'scheduler', shape: 'timer', label: `${pod}: ${because}`, visible: true };
}
