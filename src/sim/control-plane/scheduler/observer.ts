/** Describes the scheduler's events for the timeline. */

import type { Note, SimEvent } from '../../base/kernel/types';
import { describeApiEvent, describeApiMessage } from '../../kube/contract/apiMessageLabels';
import type { ComponentObserver, EventDescription } from '../../kube/contract/contract';

export const schedulerObserver: ComponentObserver = {
  kinds: ['scheduler'],
  describe: (event) => describeNotes(event) ?? describeApiEvent(event, 'scheduler'),
  describeMessage: describeApiMessage,
};

/**
 * Timeline labels by note reason. The first match wins, so decisions come before received messages.
 */
const NOTE_LABELS: readonly (readonly [
  string,
  EventDescription['shape'],
  (data: Note['data']) => string,
])[] = [
  ['preempted', 'decision', ({ pod, node, victims }) => `${pod} preempts ${victims} on ${node}`],
  ['scheduled', 'decision', ({ pod, node }) => `${pod} → ${node}`],
  ['unschedulable', 'error', ({ pod }) => `FailedScheduling ${pod}`],
  ['bindingRejected', 'error', ({ pod, node }) => `${pod} not bound to ${node}`],
  ['bound', 'commit', ({ pod, node }) => `${pod} bound to ${node}`],
  ['elected', 'role', ({ identity }) => `${identity} leads`],
  ['leaseReleased', 'role', ({ identity }) => `${identity} releases its lease`],
  ['leaseLost', 'error', ({ identity }) => `${identity} has lost its lease`],
];

function describeNotes({ kind, notes }: SimEvent): EventDescription | null {
  for (const [reason, shape, label] of NOTE_LABELS) {
    const note = notes.find((candidate) => candidate.reason === reason);
    if (note !== undefined)
      return { lane: 'scheduler', shape, label: label(note.data), visible: true };
  }
  // Phases of a scheduling cycle, such as "2/3 nodes are feasible".
  const phase = kind === 'timer' ? notes.find(({ reason }) => reason === 'transition') : undefined;
  if (phase === undefined) return null;
  const { pod, because } = phase.data;
  return { lane: 'scheduler', shape: 'timer', label: `${pod}: ${because}`, visible: true };
}
