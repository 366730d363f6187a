/** Finds what made the difference in a scheduling attempt, so that no other cause is named. */

import { sumBy } from '../../../../sim/base/kernel/lists';
import { NOT_READY_TAINT } from '../../../../sim/cluster/inspection/scheduler/nodeVerdict';
import { reviewScheduling } from '../../../../sim/cluster/inspection/scheduler/review';
import type { AttemptVerdicts } from '../../../../sim/cluster/inspection/scheduler/verdicts';
import { getProfileForPod } from '../../../../sim/control-plane/scheduler/framework/profile';
import type {
  NodeScore,
  PluginScore,
  SchedulerState,
  Snapshot,
} from '../../../../sim/control-plane/scheduler/types';

/** What the attempt would have found if the pod had tolerated the user's taints. */
export interface TaintEffect {
  /** Whether the pod would have fit on a tainted node. */
  readonly hasExcludedNode: boolean;
  /** The tainted nodes that would have scored highest. */
  readonly winners: readonly string[];
}

export function findTaintEffect(
  { verdicts }: AttemptVerdicts,
  scheduler: SchedulerState,
): TaintEffect {
  const tainted = verdicts
    .filter(({ refusal }) => refusal?.cause === 'taint')
    .map(({ node }) => node);
  if (tainted.length === 0 || scheduler.cycle === null)
    return { hasExcludedNode: false, winners: [] };
  const {
    queued: { pod },
    snapshot,
  } = scheduler.cycle;
  const added = tainted
    .flatMap((name) => snapshot.nodes.get(name)?.node?.spec.taints ?? [])
    .filter(({ key, effect }) => effect !== 'PreferNoSchedule' && !NOT_READY_TAINT.test(key))
    .filter(({ key }) => !key.endsWith('/uninitialized'))
    .map(({ key, effect }) => ({ key, effect, operator: 'Exists' as const }));
  const spec = { ...pod.spec, tolerations: [...(pod.spec.tolerations ?? []), ...added] };
  const { nodes, tied } = reviewScheduling(
    getProfileForPod(scheduler, pod),
    { ...pod, spec },
    snapshot,
  );
  return {
    hasExcludedNode: nodes.some(
      ({ name, refusals }) => tainted.includes(name) && refusals.length === 0,
    ),
    winners: tainted.filter((name) => tied.includes(name)),
  };
}

/** The nodes that would have scored highest without their `PreferNoSchedule` taints. */
export function listSoftlyAvoided({ verdicts }: AttemptVerdicts): string[] {
  const scores = verdicts.flatMap(({ score }) => score ?? []);
  const getOtherPoints = ({ plugins }: NodeScore): number =>
    sumBy(plugins, ({ plugin, score, weight }) =>
      plugin === 'TaintToleration' ? 0 : score * weight,
    );
  const [winner] = scores.toSorted((a, b) => b.total - a.total);
  return scores
    .filter((score) => winner && getOtherPoints(score) > getOtherPoints(winner))
    .map(({ node }) => node);
}

const PLUGINS = [
  'NodeAffinity',
  'ImageLocality',
  'NodeResourcesBalancedAllocation',
  'PodTopologySpread',
  'InterPodAffinity',
  'TaintToleration',
] as const;
/** Plugins round their scores down, so a lead of this size may mean nothing. */
const ROUNDING_POINTS = 2;

interface Advantage {
  readonly plugin: string;
  /** `defaults`: the lead comes from the requests that scoring assumes where a pod has none. */
  readonly cause:
    | (typeof PLUGINS)[number]
    | 'LeastAllocated'
    | 'MostAllocated'
    | 'moreMemoryFree'
    | 'lessMemoryFree'
    | 'defaults'
    | 'otherAdvantage';
}

/** Returns the winner's largest lead, and also the next if it would have won without the first. */
export function listAdvantages(
  best: NodeScore,
  second: NodeScore,
  snapshot: Snapshot,
): Advantage[] {
  const getLead = ({ plugin, score, weight }: PluginScore): number =>
    weight * (score - (second.plugins.find((other) => other.plugin === plugin)?.score ?? 0));
  const terms = best.plugins.toSorted((a, b) => getLead(b) - getLead(a));
  const [largest = 0, next = 0] = terms.map(getLead);
  const hasTwo = Math.min(next, best.total - second.total - largest) > ROUNDING_POINTS;
  const getShareGap = (resource: string): number =>
    getRequestedShare(snapshot, best.node, resource) -
    getRequestedShare(snapshot, second.node, resource);
  return terms.slice(0, hasTwo ? 2 : 1).map((term) => {
    const rival = second.plugins.find(({ plugin }) => plugin === term.plugin);
    return { plugin: term.plugin, cause: findCause(term, rival, getShareGap) };
  });
}

function getRequestedShare({ nodes }: Snapshot, name: string, resource: string): number {
  const node = nodes.get(name);
  return (node?.requested[resource] ?? 0) / (node?.allocatable[resource] ?? 1);
}

/** `getShareGap` tells how much fuller the winner is, by the requests that its pods really have. */
function findCause(
  { plugin, operands = [] }: PluginScore,
  rival: PluginScore | undefined,
  getShareGap: (resource: string) => number,
): Advantage['cause'] {
  const strategy = operands[0]?.strategy;
  if (strategy !== 'LeastAllocated' && strategy !== 'MostAllocated')
    return PLUGINS.find((name) => name === plugin) ?? 'otherAdvantage';
  const packs = strategy === 'MostAllocated';
  const leading = operands
    .map(({ resource }) => String(resource))
    .filter((resource) => (packs ? getShareGap(resource) > 0 : getShareGap(resource) < 0));
  if (leading.includes('cpu')) return strategy;
  if (leading.includes('memory')) return packs ? 'lessMemoryFree' : 'moreMemoryFree';
  const isSameSize = operands.every(
    ({ allocatable }, i) => allocatable === rival?.operands?.[i]?.allocatable,
  );
  return isSameSize && leading.length === 0 ? 'defaults' : 'otherAdvantage';
}
