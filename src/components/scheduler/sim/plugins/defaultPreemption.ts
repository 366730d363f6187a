import type { Pod } from '../../../../kube/types';
import type { NodeInfo, Preemption } from '../../types';
import { type Counted, fitError } from '../fitError';
import type { Failure, PluginFactory } from '../framework';
import { priorityOf, withoutPod, withPod } from '../nodeCache';

/**
 * Looks for a node where the pod would fit if less important ones left it (plugins/defaultpreemption and
 * framework/preemption).
 */
export const defaultPreemption: PluginFactory = () => ({
  name: 'DefaultPreemption',
  postFilter: (failure) => {
    const obstacle = whyNotEligible(failure);
    if (obstacle !== null) return { reason: [`preemption: ${obstacle}`], waits: true };
    const { candidates, reasons } = findCandidates(failure);
    const preemption = leastHarmful(candidates);
    if (preemption !== null) return { preemption };
    const otherwise = 'Preemption is not helpful for scheduling';
    const counts = fitError('preemption', failure.snapshot.order, reasons, otherwise);
    return { reason: ['preemption: ', ...counts] };
  },
});

interface Candidates {
  readonly candidates: readonly Preemption[];
  /** Why it would not help on the other nodes that were tried. */
  readonly reasons: readonly Counted[];
}

/** Tries it on nodes that refuse the pod for what others take up there; among very many, enough is enough. */
export function findCandidates(failure: Failure): Candidates {
  const { snapshot, refusals } = failure;
  const worth = refusals.filter(({ code }) => code === 'Unschedulable');
  const enough = Math.max(100, Math.trunc(worth.length / 10));
  const candidates: Preemption[] = [];
  const reasons: Counted[] = [];
  for (const { node } of worth) {
    // It was asked, so it is there.
    const found = victimsOn(snapshot.nodes.get(node) as NodeInfo, failure);
    if ('refused' in found) reasons.push({ node, reasons: found.refused });
    else candidates.push({ node, victims: found.victims });
    if (candidates.length >= enough) break;
  }
  return { candidates, reasons };
}

/** Why a pod may not make others leave; null = it may. */
export function whyNotEligible({
  pod,
  snapshot,
  refusals,
  isBeforeFilter,
}: Failure): string | null {
  if (pod.spec.preemptionPolicy === 'Never') return 'not eligible due to preemptionPolicy=Never.';
  const nominated = pod.status?.nominatedNodeName ?? '';
  const refusal = refusals.find(({ node }) => node === nominated);
  // Its node cannot be had any more.
  if (isBeforeFilter || refusal?.code === 'UnschedulableAndUnresolvable') return null;
  const pods = snapshot.nodes.get(nominated)?.pods ?? [];
  return pods.some((one) => priorityOf(one) < priorityOf(pod) && isLeavingForOthers(one))
    ? 'not eligible due to terminating pod on the nominated node.'
    : null;
}

function isLeavingForOthers({ metadata, status }: Pod): boolean {
  const target = status?.conditions?.find(({ type }) => type === 'DisruptionTarget');
  return (
    metadata.deletionTimestamp !== undefined &&
    target?.status === 'True' &&
    target.reason === 'PreemptionByScheduler'
  );
}

/** All less important pods leave; then as many as possible come back, the most important first. */
function victimsOn(
  node: NodeInfo,
  { pod, filter }: Failure,
): { readonly victims: readonly Pod[] } | { readonly refused: readonly string[] } {
  const lower = node.pods
    .filter((one) => priorityOf(one) < priorityOf(pod))
    .sort((a, b) => priorityOf(b) - priorityOf(a) || compared(startOf(a), startOf(b)));
  if (lower.length === 0) return { refused: ['No preemption victims found for incoming pod'] };
  let left = lower.reduce(withoutPod, node);
  const refusal = filter(left);
  if (refusal !== null) return { refused: refusal.reasons };
  const victims = lower.filter((one) => {
    const again = withPod(left, one);
    if (filter(again) !== null) return true;
    left = again;
    return false;
  });
  return { victims };
}

/** A pod that has not started counts as the youngest: `~` stands behind every date. */
function startOf({ status }: Pod): string {
  return status?.startTime ?? '~';
}

function compared(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

/** By one measure after the other (pickOneNodeForPreemption). */
const HARM: readonly ((victims: readonly Pod[]) => number)[] = [
  ([first]) => priorityOf(first),
  (victims) => victims.reduce((sum, one) => sum + priorityOf(one) + 2 ** 31, 0),
  (victims) => victims.length,
];

/** Among equals, the node whose pods have run for the shortest time; null = there is none at all. */
export function leastHarmful(candidates: readonly Preemption[]): Preemption | null {
  let left = candidates;
  for (const harm of HARM) {
    const least = Math.min(...left.map(({ victims }) => harm(victims)));
    left = left.filter(({ victims }) => harm(victims) === least);
  }
  const latest = left
    .map(({ victims }) => earliest(victims))
    .sort()
    .at(-1);
  return left.find(({ victims }) => earliest(victims) === latest) ?? null;
}

/** When the first of the most important victims has started. */
function earliest(victims: readonly Pod[]): string {
  const most = priorityOf(victims[0]);
  return (
    victims
      .filter((one) => priorityOf(one) === most)
      .map(startOf)
      .sort()[0] ?? ''
  );
}
