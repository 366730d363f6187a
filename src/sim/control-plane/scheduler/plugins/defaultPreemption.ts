/** The DefaultPreemption plugin. */

import * as v from 'valibot';
import { compareStrings } from '../../../base/kernel/lists';
import { memoizeByIdentity } from '../../../base/kernel/memoize';
import { addAmountsInPlace, getPodRequests } from '../../../kube/api/helpers/podRequests';
import { matchesRequirements, toRequirements } from '../../../kube/api/labelSelectors';
import { hasChange, type Release } from '../../../kube/api/release';
import type { Pod, PodDisruptionBudget } from '../../../kube/api/types';
import { integer } from '../../../kube/config/valueSchemas';
import { buildFitError, type NodeReasons } from '../framework/fitError';
import type { PluginFactory, PostFilterInput } from '../framework/framework';
import { getOrderedNodes, getPodPriority } from '../framework/nodeCache';
import { memoizeByNode } from '../framework/nodeMemo';
import { createArgsSchema, percentage } from '../framework/pluginArgs';
import type { PluginDefinition } from '../framework/pluginDefinition';
import type { NodeInfo, Preemption, PreemptionCandidate, PreemptionTieBreaker } from '../types';

interface PreemptionArgs {
  /** The search stops after the larger of these two numbers of candidates. */
  readonly minCandidateNodesPercentage?: number;
  readonly minCandidateNodesAbsolute?: number;
}

/**
 * Finds a node where the pod would fit if lower-priority pods were removed
 * (plugins/defaultpreemption and framework/preemption).
 */
export const defaultPreemption: PluginFactory<PreemptionArgs> = (release, args) => ({
  name: 'DefaultPreemption',
  postFilter: (failure) => {
    const obstacle = getIneligibilityReason(failure);
    if (obstacle !== null) return { reason: [`preemption: ${obstacle}`], keepsNomination: true };
    const { candidates, reasons } = findCandidates(failure, args);
    const preemption = pickOneNodeForPreemption(candidates);
    if (preemption !== null) return { preemption, reason: describePlacement(release, preemption) };
    const defaultReason = 'Preemption is not helpful for scheduling';
    const counts = buildFitError('preemption', failure.snapshot.order, reasons, defaultReason);
    return { reason: ['preemption: ', ...counts] };
  },
});

function describePlacement(release: Release, { node, victims }: Preemption): string[] {
  if (!hasChange(release, 'preemptionPlacementMessage')) return [];
  return [
    `preemption: found a potential placement for pod on node ${node}, preempting ${victims.length} victims`,
  ];
}

interface CandidateSearchResult {
  readonly candidates: readonly PreemptionCandidate[];
  /** Why preemption would not help on the other evaluated nodes. */
  readonly reasons: readonly NodeReasons[];
}

/**
 * Tries preemption on nodes whose rejection is resolvable, and stops once it has enough candidates.
 */
export function findCandidates(
  failure: PostFilterInput,
  { minCandidateNodesPercentage = 10, minCandidateNodesAbsolute = 100 }: PreemptionArgs = {},
): CandidateSearchResult {
  const { snapshot, refusals } = failure;
  const resolvable = refusals.filter(({ code }) => code === 'Unschedulable');
  const share = Math.trunc((resolvable.length * minCandidateNodesPercentage) / 100);
  const candidatesToFind = Math.max(1, minCandidateNodesAbsolute, share);
  const offset = Math.trunc((snapshot.preemptionOffsetFraction ?? 0) * resolvable.length);
  // This cache holds only budgets.
  const budgets = [...snapshot.objects.poddisruptionbudgets.values()] as PodDisruptionBudget[];
  const [nonViolating, violating]: [PreemptionCandidate[], PreemptionCandidate[]] = [[], []];
  const reasons: NodeReasons[] = [];
  const selectVictims = createVictimSelector(failure, budgets);
  for (let i = 0; i < resolvable.length; i += 1) {
    const { node } = resolvable[(offset + i) % resolvable.length] as NodeReasons; // the index is in range
    const result = selectVictims(node);
    if ('reasons' in result) reasons.push(result);
    else if (result.violations === 0) nonViolating.push(result);
    else if (violating.length < candidatesToFind) violating.push(result);
    if (nonViolating.length > 0 && nonViolating.length + violating.length >= candidatesToFind)
      break;
  }
  return { candidates: [...nonViolating, ...violating], reasons };
}

/** A node's victims are reused for similar pods, unless more than the node decides who they are. */
function createVictimSelector(failure: PostFilterInput, budgets: readonly PodDisruptionBudget[]) {
  const { pod, snapshot, signature } = failure;
  const { getNodeAt, getIndex } = getOrderedNodes(snapshot);
  const select = (info: NodeInfo) => selectVictimsOnNode(info, failure, budgets);
  if (signature === undefined || budgets.length > 0)
    return (name: string) => select(getNodeAt(getIndex(name)));
  const selectAt = memoizeByNode(snapshot, `victims ${getPodPriority(pod)} ${signature}`, select);
  const nominatedNodes = new Set(snapshot.nominated.map(({ node }) => node));
  return (name: string) =>
    nominatedNodes.has(name) ? select(getNodeAt(getIndex(name))) : selectAt(getIndex(name));
}

/** Returns why a pod may not preempt others, or null if it may. */
export function getIneligibilityReason({
  pod,
  snapshot,
  refusals,
  isBeforeFilter,
}: PostFilterInput): string | null {
  if (pod.spec.preemptionPolicy === 'Never') return 'not eligible due to preemptionPolicy=Never.';
  const nominated = pod.status?.nominatedNodeName ?? '';
  if (nominated === '') return null;
  const refusal = refusals.find(({ node }) => node === nominated);
  // The nominated node is no longer usable, so the pod may preempt again.
  if (isBeforeFilter || refusal?.code === 'UnschedulableAndUnresolvable') return null;
  const pods = snapshot.nodes.get(nominated)?.pods ?? [];
  return pods.some(
    (other) => getPodPriority(other) < getPodPriority(pod) && isTerminatingByPreemption(other),
  )
    ? 'not eligible due to a terminating pod on the nominated node.'
    : null;
}

function isTerminatingByPreemption({ metadata, status }: Pod): boolean {
  const target = status?.conditions?.find(({ type }) => type === 'DisruptionTarget');
  return (
    metadata.deletionTimestamp !== undefined &&
    target?.status === 'True' &&
    target.reason === 'PreemptionByScheduler'
  );
}

/**
 * Returns a node's pods, most important first: by priority, then oldest first. Uncached, preemption
 * by dissimilar pods on 5,000 nodes takes 4 % longer.
 */
const rankPods = memoizeByIdentity((pods: readonly Pod[]) =>
  pods
    .map((pod) => ({ pod, priority: getPodPriority(pod), requests: getPodRequests(pod).requests }))
    .sort(
      (a, b) => b.priority - a.priority || compareStrings(getStartTime(a.pod), getStartTime(b.pod)),
    ),
);

/**
 * Removes all lower-priority pods, then reprieves as many as possible: those protected by a budget
 * first, then by priority.
 */
function selectVictimsOnNode(
  info: NodeInfo,
  { pod, filter }: PostFilterInput,
  budgets: readonly PodDisruptionBudget[],
): PreemptionCandidate | NodeReasons {
  const node = info.name;
  const priority = getPodPriority(pod);
  const lowerPriority = rankPods(info.pods).filter((other) => other.priority < priority);
  if (lowerPriority.length === 0)
    return { node, reasons: ['No preemption victims found for incoming pod'] };
  // One working copy serves all trials. Only scores read `nonZeroRequested`, so it stays as it is.
  const pods =
    lowerPriority.length === info.pods.length
      ? []
      : info.pods.filter((other) => getPodPriority(other) >= priority);
  const requested = Object.assign({}, info.requested);
  const { allocatable, nonZeroRequested } = info;
  const trial: NodeInfo = {
    name: node,
    node: info.node,
    pods,
    allocatable,
    requested,
    nonZeroRequested,
  };
  for (const { requests } of lowerPriority) addAmountsInPlace(requested, requests, -1);
  const refusal = filter(trial);
  if (refusal !== null) return { node, reasons: refusal.reasons };
  const removed = lowerPriority.map((other) => other.pod);
  const protectedPods =
    budgets.length === 0 ? [] : budgets.flatMap((budget) => findBudgetViolations(budget, removed));
  const isProtected = (other: Pod) => protectedPods.includes(other);
  if (protectedPods.length > 0)
    lowerPriority.sort((a, b) => Number(isProtected(b.pod)) - Number(isProtected(a.pod)));
  for (const { pod: other, requests } of lowerPriority) {
    pods.push(other);
    addAmountsInPlace(requested, requests, 1);
    if (filter(trial) === null) continue;
    pods.pop();
    addAmountsInPlace(requested, requests, -1);
  }
  const victims = removed.filter((other) => !pods.includes(other));
  return { node, victims, violations: victims.filter(isProtected).length };
}

/**
 * Returns the pods that would exceed a budget if evicted in this order. Here an empty selector
 * matches nothing, and a pod without labels matches no selector (filterPodsWithPDBViolation).
 */
function findBudgetViolations(
  { metadata, spec, status }: PodDisruptionBudget,
  pods: readonly Pod[],
): Pod[] {
  const selector = toRequirements(spec.selector ?? {});
  if (selector.length === 0) return [];
  return pods
    .filter(
      ({ metadata: { name, namespace, labels = {} } }) =>
        namespace === metadata.namespace &&
        Object.keys(labels).length > 0 &&
        matchesRequirements(selector, labels) &&
        !Object.hasOwn(status?.disruptedPods ?? {}, name),
    )
    .slice(Math.max(0, status?.disruptionsAllowed ?? 0));
}

/** A pod that has not started counts as the youngest, because `~` sorts after every date. */
function getStartTime(pod: Pod | undefined): string {
  return pod?.status?.startTime ?? '~';
}

function sumPriorities({ victims }: PreemptionCandidate): number {
  return victims.reduce((sum, victim) => sum + getPodPriority(victim) + 2 ** 31, 0);
}

/**
 * A negative result means that the first candidate does less harm. The first victim is the oldest
 * of those with the highest priority.
 */
const TIE_BREAKERS: readonly (readonly [
  PreemptionTieBreaker,
  (a: PreemptionCandidate, b: PreemptionCandidate) => number,
])[] = [
  ['violations', (a, b) => a.violations - b.violations],
  ['highestPriority', (a, b) => getPodPriority(a.victims[0]) - getPodPriority(b.victims[0])],
  ['prioritySum', (a, b) => sumPriorities(a) - sumPriorities(b)],
  ['victims', (a, b) => a.victims.length - b.victims.length],
  ['startTime', (a, b) => compareStrings(getStartTime(b.victims[0]), getStartTime(a.victims[0]))],
];

function findDecidingRule(a: PreemptionCandidate, b: PreemptionCandidate) {
  return TIE_BREAKERS.find((rule) => rule[1](a, b) !== 0);
}

function doesLessHarm(a: PreemptionCandidate, b: PreemptionCandidate): boolean {
  return (findDecidingRule(a, b)?.[1](a, b) ?? 0) < 0;
}

/** Returns null if there is no candidate. */
export function pickOneNodeForPreemption(
  allCandidates: readonly PreemptionCandidate[],
): Preemption | null {
  const [first] = allCandidates;
  if (first === undefined) return null;
  let best = first;
  let second: PreemptionCandidate | undefined;
  for (const candidate of allCandidates.slice(1)) {
    if (second !== undefined && !doesLessHarm(candidate, second)) continue;
    if (doesLessHarm(candidate, best)) [best, second] = [candidate, best];
    else second = candidate;
  }
  const getLosingRule = (candidate = best) =>
    candidate === best ? null : (findDecidingRule(best, candidate)?.[0] ?? 'first');
  const candidates = allCandidates.map((candidate) => {
    const { node, victims, violations } = candidate;
    return { node, victims, violations, lostBy: getLosingRule(candidate) };
  });
  return { ...best, candidates, decidedBy: getLosingRule(second) };
}

export const defaultPreemptionDefinition = {
  name: 'DefaultPreemption',
  isDefault: true,
  points: ['preEnqueue', 'postFilter'],
  create: defaultPreemption,
  args: v.pipe(
    createArgsSchema('DefaultPreemption', {
      minCandidateNodesPercentage: v.optional(percentage),
      minCandidateNodesAbsolute: v.optional(integer(0, 2 ** 31 - 1)),
    }),
    v.check(
      ({ args }) => args.minCandidateNodesPercentage !== 0 || args.minCandidateNodesAbsolute !== 0,
      'minCandidateNodesPercentage cannot be zero at the same time as minCandidateNodesAbsolute',
    ),
  ),
} as const satisfies PluginDefinition;
