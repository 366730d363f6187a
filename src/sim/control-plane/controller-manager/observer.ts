/** Describes the events of the controller manager and the storage sidecars for the timeline. */

import type { SimEvent } from '../../base/kernel/types';
import { describeApiEvent, describeApiMessage } from '../../kube/contract/apiMessageLabels';
import type { ComponentObserver, EventDescription } from '../../kube/contract/contract';

/**
 * CSI sidecars (`storage`) do work that once belonged to the controller manager, so they share its
 * labels. Both call the cloud provider, and `cloud` describes those calls.
 */
export function createControllersObserver(
  kind: 'controllers' | 'storage',
  cloud: ComponentObserver,
): ComponentObserver {
  return {
    kinds: [kind],
    describe: (event) => describeEvent(event, cloud),
    describeMessage: (body) => cloud.describeMessage?.(body) ?? describeApiMessage(body),
  };
}

type NoteData = Readonly<Record<string, unknown>>;

/**
 * Timeline labels by note reason. The first match wins, so decisions come before the facts behind
 * them.
 */
const NOTE_LABELS: readonly (readonly [
  reason: string,
  shape: EventDescription['shape'],
  words: (data: NoteData, subject: string) => string,
])[] = [
  ['leaseLost', 'error', (_, subject) => `${subject} has lost its lease`],
  ['elected', 'role', (_, subject) => `${subject} leads`],
  ['scaled', 'decision', ({ replicaSet, from, to }) => `${replicaSet} ${from}→${to}`],
  [
    'rescaled',
    'decision',
    ({ target, from, to }) => `autoscaler: ${stripNamespace(target)} ${from}→${to}`,
  ],
  [
    'ordinalMissing',
    'decision',
    ({ statefulSet, pod }) => `${stripNamespace(statefulSet)} +${pod}`,
  ],
  [
    'ordinalDismissed',
    'decision',
    ({ statefulSet, pod, why }) => `${stripNamespace(statefulSet)} −${pod}: ${why}`,
  ],
  ['jobPodsMissing', 'decision', ({ job, count }) => `${stripNamespace(job)} +${count} pods`],
  ['jobPodsDismissed', 'decision', ({ job, count }) => `${stripNamespace(job)} −${count} pods`],
  ['jobEnded', 'decision', ({ job, as }) => `${stripNamespace(job)} ${as}`],
  [
    'tooFewReplicas',
    'decision',
    ({ replicaSet, count }) => `${stripNamespace(replicaSet)} +${count} pods`,
  ],
  [
    'tooManyReplicas',
    'decision',
    ({ replicaSet, pods }) => `${stripNamespace(replicaSet)} −${formatNameOrCount(pods)}`,
  ],
  [
    'daemonsMissing',
    'decision',
    ({ daemonSet, nodes }) =>
      `${stripNamespace(daemonSet)} wants a pod on ${formatNameOrCount(nodes, 'nodes')}`,
  ],
  [
    'daemonsDismissed',
    'decision',
    ({ daemonSet, pods }) => `${stripNamespace(daemonSet)} −${formatNameOrCount(pods)}`,
  ],
  ['collected', 'decision', ({ object }) => `${stripNamespace(object)} has lost its owner`],
  [
    'adopted',
    'decision',
    ({ object, owner }) => `${stripNamespace(owner)} adopts ${stripNamespace(object)}`,
  ],
  [
    'zoneState',
    'decision',
    ({ zone, state, rate }) => `${zone || 'nodes'}: ${state}${rate === 0 ? ', no evictions' : ''}`,
  ],
  ['nodeSilent', 'decision', ({ node, seconds }) => `${node} is silent for ${seconds} s`],
  ['taints', 'decision', ({ node, change }) => `${node} ${change}`],
  ['podNotReady', 'decision', ({ pod, node }) => `${stripNamespace(pod)} on ${node} is not ready`],
  ['evicted', 'decision', ({ pod, node }) => `${stripNamespace(pod)} is evicted from ${node}`],
  [
    'evictionPlanned',
    'decision',
    ({ pod, seconds }) => `${stripNamespace(pod)} may stay ${seconds} s`,
  ],
  ['evictionCancelled', 'decision', ({ pod }) => `${stripNamespace(pod)} is not evicted`],
  ['podCollected', 'decision', ({ pod, why }) => `${stripNamespace(pod)} is removed: ${why}`],
  ['provisioned', 'decision', ({ claim }) => `a volume is made for ${stripNamespace(claim)}`],
  ['reclaimed', 'decision', ({ volume }) => `${volume} is deleted with its data`],
  ['forceDetach', 'decision', ({ node, why }) => `a disk is taken from ${node} by force: ${why}`],
  ['multiAttach', 'error', ({ node, holder }) => `${node} waits for a disk of ${holder}`],
  ['attached', 'decision', ({ node }) => `a disk is attached to ${node}`],
  ['detached', 'decision', ({ node }) => `a disk is detached from ${node}`],
  ['emptying', 'decision', ({ namespace }) => `namespace ${namespace} is being emptied`],
  ['emptied', 'decision', ({ namespace }) => `namespace ${namespace} is empty`],
];

/** Returns `web` for `default/web`. */
function stripNamespace(key: unknown): string {
  return String(key).split('/').at(-1) ?? '';
}

function formatNameOrCount(names: unknown, noun = 'pods'): string {
  const [first = '', ...rest] = names as readonly string[];
  return rest.length === 0 ? first : `${rest.length + 1} ${noun}`;
}

function describeEvent(event: SimEvent, cloud: ComponentObserver): EventDescription {
  for (const [reason, shape, formatLabel] of NOTE_LABELS) {
    const note = event.notes.find((candidate) => candidate.reason === reason);
    if (note === undefined) continue;
    return { lane: 'controllers', shape, label: formatLabel(note.data, note.about), visible: true };
  }
  if (event.from.startsWith('provider/') || 'ticket' in event.body) return cloud.describe(event);
  return describeApiEvent(event, 'controllers');
}
