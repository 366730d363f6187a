import type { SimEvent } from '../../kernel/types';
import { describeCloud, flightOfCloud } from '../cloud/observe';
import type { Described, Seen } from '../contract';
import { describeApi, flightOfApi } from '../kubeTalk';

export const controllersSeen: Seen = { kinds: ['controllers'], describe, flight };
/** A driver's sidecars do what the manager once did itself, and are told in its words. */
export const storageSeen: Seen = { kinds: ['storage'], describe, flight };

function flight(body: SimEvent['body']) {
  return flightOfCloud(body) ?? flightOfApi(body);
}

type Facts = Readonly<Record<string, unknown>>;

/** What was decided matters more than what it was decided on; the first of these wins. */
const TOLD: readonly (readonly [
  reason: string,
  shape: Described['shape'],
  words: (facts: Facts, who: string) => string,
])[] = [
  ['leaseLost', 'error', (_, who) => `${who} has lost its lease`],
  ['elected', 'role', (_, who) => `${who} leads`],
  ['scaled', 'decision', ({ replicaSet, from, to }) => `${replicaSet} ${from}→${to}`],
  ['rescaled', 'decision', ({ target, from, to }) => `autoscaler: ${nameOf(target)} ${from}→${to}`],
  ['ordinalMissing', 'decision', ({ statefulSet, pod }) => `${nameOf(statefulSet)} +${pod}`],
  [
    'ordinalDismissed',
    'decision',
    ({ statefulSet, pod, why }) => `${nameOf(statefulSet)} −${pod}: ${why}`,
  ],
  ['jobPodsMissing', 'decision', ({ job, count }) => `${nameOf(job)} +${count} pods`],
  ['jobPodsDismissed', 'decision', ({ job, count }) => `${nameOf(job)} −${count} pods`],
  ['jobEnded', 'decision', ({ job, as }) => `${nameOf(job)} ${as}`],
  ['tooFewReplicas', 'decision', ({ replicaSet, count }) => `${nameOf(replicaSet)} +${count} pods`],
  [
    'tooManyReplicas',
    'decision',
    ({ replicaSet, pods }) => `${nameOf(replicaSet)} −${listed(pods)}`,
  ],
  [
    'daemonsMissing',
    'decision',
    ({ daemonSet, nodes }) => `${nameOf(daemonSet)} wants a pod on ${listed(nodes, 'nodes')}`,
  ],
  [
    'daemonsDismissed',
    'decision',
    ({ daemonSet, pods }) => `${nameOf(daemonSet)} −${listed(pods)}`,
  ],
  ['collected', 'decision', ({ object }) => `${nameOf(object)} has lost its owner`],
  ['adopted', 'decision', ({ object, owner }) => `${nameOf(owner)} adopts ${nameOf(object)}`],
  [
    'zoneState',
    'decision',
    ({ zone, state, rate }) => `${zone || 'nodes'}: ${state}${rate === 0 ? ', no evictions' : ''}`,
  ],
  ['nodeSilent', 'decision', ({ node, seconds }) => `${node} is silent for ${seconds} s`],
  ['taints', 'decision', ({ node, change }) => `${node} ${change}`],
  ['podNotReady', 'decision', ({ pod, node }) => `${nameOf(pod)} on ${node} is not ready`],
  ['evicted', 'decision', ({ pod, node }) => `${nameOf(pod)} is evicted from ${node}`],
  ['evictionPlanned', 'decision', ({ pod, seconds }) => `${nameOf(pod)} may stay ${seconds} s`],
  ['evictionCancelled', 'decision', ({ pod }) => `${nameOf(pod)} is not evicted`],
  ['podCollected', 'decision', ({ pod, why }) => `${nameOf(pod)} is removed: ${why}`],
  ['provisioned', 'decision', ({ claim }) => `a volume is made for ${nameOf(claim)}`],
  ['reclaimed', 'decision', ({ volume }) => `${volume} is deleted with its data`],
  ['forceDetach', 'decision', ({ node, why }) => `a disk is taken from ${node} by force: ${why}`],
  ['multiAttach', 'error', ({ node, holder }) => `${node} waits for a disk of ${holder}`],
  ['attached', 'decision', ({ node }) => `a disk is attached to ${node}`],
  ['detached', 'decision', ({ node }) => `a disk is detached from ${node}`],
  ['emptying', 'decision', ({ namespace }) => `namespace ${namespace} is being emptied`],
  ['emptied', 'decision', ({ namespace }) => `namespace ${namespace} is empty`],
];

/** `web` of `default/web`. */
function nameOf(key: unknown): string {
  return String(key).split('/').at(-1) ?? '';
}

function listed(names: unknown, what = 'pods'): string {
  const [first = '', ...more] = names as readonly string[];
  return more.length === 0 ? first : `${more.length + 1} ${what}`;
}

function describe(event: SimEvent): Described {
  for (const [reason, shape, words] of TOLD) {
    const note = event.notes.find((one) => one.reason === reason);
    if (note === undefined) continue;
    return { lane: 'controllers', shape, label: words(note.data, note.about), visible: true };
  }
  if (event.from.startsWith('provider/') || 'ticket' in event.body) return describeCloud(event);
  return describeApi(event, 'controllers');
}
