import * as v from 'valibot';
import { matches, requirementsOf } from '../../../../kube/labelSelectors';
import type { Pod, PodDisruptionBudget } from '../../../../kube/types';
import { integer } from '../../../values';
import type { Candidate, NodeInfo, Preemption, TieRule } from '../../types';
import { type Counted, fitError } from '../fitError';
import type { Failure, PluginFactory } from '../framework';
import { priorityOf, withoutPod, withPod } from '../nodeCache';
import { argsFor, percentage } from '../pluginArgs';
import type { PluginDefinition } from '../pluginDefinition';

interface PreemptionArgs {
  /** So many candidates are enough: the larger of both. */
  readonly minCandidateNodesPercentage?: number;
  readonly minCandidateNodesAbsolute?: number;
}

/**
 * Looks for a node where the pod would fit if less important ones left it (plugins/defaultpreemption and
 * framework/preemption).
 */
export const defaultPreemption: PluginFactory<PreemptionArgs> = (_release, args) => ({
  name: 'DefaultPreemption',
  postFilter: (failure) => {
    const obstacle = whyNotEligible(failure);
    if (obstacle !== null) return { reason: [`preemption: ${obstacle}`], waits: true };
    const { candidates, reasons } = findCandidates(failure, args);
    const preemption = leastHarmful(candidates);
    if (preemption !== null) return { preemption };
    const otherwise = 'Preemption is not helpful for scheduling';
    const counts = fitError('preemption', failure.snapshot.order, reasons, otherwise);
    return { reason: ['preemption: ', ...counts] };
  },
});

interface Candidates {
  readonly candidates: readonly Candidate[];
  /** Why it would not help on the other nodes that were tried. */
  readonly reasons: readonly Counted[];
}

/** Tries it on nodes that refuse the pod for what others take up there; among very many, enough is enough. */
export function findCandidates(
  failure: Failure,
  { minCandidateNodesPercentage = 10, minCandidateNodesAbsolute = 100 }: PreemptionArgs = {},
): Candidates {
  const { snapshot, refusals } = failure;
  const worth = refusals.filter(({ code }) => code === 'Unschedulable');
  const share = Math.trunc((worth.length * minCandidateNodesPercentage) / 100);
  const enough = Math.max(1, minCandidateNodesAbsolute, share);
  const offset = Math.trunc((snapshot.chance ?? 0) * worth.length);
  // The cache holds the kind of its name.
  const budgets = [...snapshot.objects.poddisruptionbudgets.values()] as PodDisruptionBudget[];
  const [sparing, violating]: [Candidate[], Candidate[]] = [[], []];
  const reasons: Counted[] = [];
  for (const { node } of [...worth.slice(offset), ...worth.slice(0, offset)]) {
    // It was asked, so it is there.
    const found = victimsOn(snapshot.nodes.get(node) as NodeInfo, failure, budgets);
    if ('reasons' in found) reasons.push(found);
    else if (found.violations === 0) sparing.push(found);
    else if (violating.length < enough) violating.push(found);
    if (sparing.length > 0 && sparing.length + violating.length >= enough) break;
  }
  return { candidates: [...sparing, ...violating], reasons };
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
    ? 'not eligible due to a terminating pod on the nominated node.'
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

/** All less important pods leave; then as many as possible come back: those that a budget protects, and the most important, first. */
function victimsOn(
  info: NodeInfo,
  { pod, filter }: Failure,
  budgets: readonly PodDisruptionBudget[],
): Candidate | Counted {
  const node = info.name;
  const lower = info.pods
    .filter((one) => priorityOf(one) < priorityOf(pod))
    .sort((a, b) => priorityOf(b) - priorityOf(a) || compared(startOf(a), startOf(b)));
  if (lower.length === 0)
    return { node, reasons: ['No preemption victims found for incoming pod'] };
  let left = lower.reduce(withoutPod, info);
  const refusal = filter(left);
  if (refusal !== null) return { node, reasons: refusal.reasons };
  const guarded = new Set(budgets.flatMap((budget) => beyond(budget, lower)));
  for (const one of lower.toSorted((a, b) => Number(guarded.has(b)) - Number(guarded.has(a)))) {
    const again = withPod(left, one);
    if (filter(again) === null) left = again;
  }
  const victims = lower.filter((one) => !left.pods.includes(one));
  return { node, victims, violations: victims.filter((one) => guarded.has(one)).length };
}

/**
 * Those for which a budget would not suffice if they left in this order. Here an empty selector chooses nobody, and
 * nothing chooses a pod without labels (filterPodsWithPDBViolation).
 */
function beyond({ metadata, spec, status }: PodDisruptionBudget, pods: readonly Pod[]): Pod[] {
  const selector = requirementsOf(spec.selector ?? {});
  if (selector.length === 0) return [];
  return pods
    .filter(
      ({ metadata: { name, namespace, labels = {} } }) =>
        namespace === metadata.namespace &&
        Object.keys(labels).length > 0 &&
        matches(selector, labels) &&
        !Object.hasOwn(status?.disruptedPods ?? {}, name),
    )
    .slice(Math.max(0, status?.disruptionsAllowed ?? 0));
}

/** A pod that has not started counts as the youngest: `~` stands behind every date. */
function startOf(pod: Pod | undefined): string {
  return pod?.status?.startTime ?? '~';
}

function compared(a: string, b: string): number {
  return a < b ? -1 : a > b ? 1 : 0;
}

function prioritySum({ victims }: Candidate): number {
  return victims.reduce((sum, one) => sum + priorityOf(one) + 2 ** 31, 0);
}

/** Below 0 = the first does less harm (pickOneNodeForPreemption). The first victim is the oldest of the most important. */
const RULES: readonly (readonly [TieRule, (a: Candidate, b: Candidate) => number])[] = [
  ['violations', (a, b) => a.violations - b.violations],
  ['highestPriority', (a, b) => priorityOf(a.victims[0]) - priorityOf(b.victims[0])],
  ['prioritySum', (a, b) => prioritySum(a) - prioritySum(b)],
  ['victims', (a, b) => a.victims.length - b.victims.length],
  ['startTime', (a, b) => compared(startOf(b.victims[0]), startOf(a.victims[0]))],
];

/** null = there is none at all. */
export function leastHarmful(all: readonly Candidate[]): Preemption | null {
  const ruleFor = (a: Candidate, b: Candidate) => RULES.find(([, harm]) => harm(a, b) !== 0);
  const [best, second] = all.toSorted((a, b) => ruleFor(a, b)?.[1](a, b) ?? 0);
  if (best === undefined) return null;
  const lostBy = (one = best) => (one === best ? null : (ruleFor(best, one)?.[0] ?? 'first'));
  const candidates = all.map((one) => ({ ...one, lostBy: lostBy(one) }));
  return { ...best, candidates, decidedBy: lostBy(second) };
}

export const defaultPreemptionDefinition = {
  name: 'DefaultPreemption',
  isDefault: true,
  points: ['preEnqueue', 'postFilter'],
  create: defaultPreemption,
  args: v.pipe(
    argsFor('DefaultPreemption', {
      minCandidateNodesPercentage: v.optional(percentage),
      minCandidateNodesAbsolute: v.optional(integer(0, 2 ** 31 - 1)),
    }),
    v.check(
      ({ args }) => args.minCandidateNodesPercentage !== 0 || args.minCandidateNodesAbsolute !== 0,
      'minCandidateNodesPercentage cannot be zero at the same time as minCandidateNodesAbsolute',
    ),
  ),
} as const satisfies PluginDefinition;
