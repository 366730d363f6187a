import fc from 'fast-check';
import { expect, it } from 'vitest';
import { SortedMap } from '../../../../../src/sim/base/kernel/sortedMap';
import {
  buildSnapshotFromObjects,
  reviewScheduling,
} from '../../../../../src/sim/cluster/inspection/scheduler/review';
import { createNodeFilter } from '../../../../../src/sim/control-plane/scheduler/framework/algorithm';
import {
  buildNodeCache,
  createSnapshot,
  dropPod,
  EMPTY_NODE_CACHE,
  getPodPriority,
  placePod,
  putNode,
} from '../../../../../src/sim/control-plane/scheduler/framework/nodeCache';
import { buildProfile } from '../../../../../src/sim/control-plane/scheduler/framework/profile';
import type {
  NodeInfo,
  SchedulingReview,
  Snapshot,
} from '../../../../../src/sim/control-plane/scheduler/types';
import { getObjectKey } from '../../../../../src/sim/kube/api/api';
import { selectorMatches } from '../../../../../src/sim/kube/api/labelSelectors';
import type { Pod, PodDisruptionBudget } from '../../../../../src/sim/kube/api/types';
import { type SchedulerWorld, schedulerWorlds } from '../../../../support/schedulerWorlds';

const PROFILE = buildProfile({ minor: 34, patch: 9, featureGates: {} });

interface Step {
  readonly review: SchedulingReview;
  readonly snapshot: Snapshot;
  /** The chosen node, or '' if there is none. */
  readonly node: string;
  /** The pods that ran before this step, and those of them that are not victims. */
  readonly before: readonly Pod[];
  readonly staying: readonly Pod[];
}

/** Schedules the pods in order against one cache. Victims are removed immediately. */
function scheduleAll({ nodes, pods, budgets }: SchedulerWorld): Step[] {
  const { objects } = buildSnapshotFromObjects(budgets);
  let cache = nodes.reduce(putNode, EMPTY_NODE_CACHE);
  let running: readonly Pod[] = [];
  return pods.map((pod) => {
    const snapshot = { ...createSnapshot(cache, 0), objects };
    const review = reviewScheduling(PROFILE, pod, snapshot);
    const { node = review.tied[0] ?? '', victims = [] } = review.preemption ?? {};
    const [before, staying] = [running, running.filter((item) => !victims.includes(item))];
    if (node !== '') {
      const bound = { ...pod, spec: { ...pod.spec, nodeName: node } };
      cache = placePod(victims.map(getObjectKey).reduce(dropPod, cache), bound, node);
      running = [...staying, bound];
    }
    return { review, snapshot, node, before, staying };
  });
}

function assertEveryStep(
  check: (step: Step, world: SchedulerWorld) => void,
  worlds = schedulerWorlds,
) {
  fc.assert(
    fc.property(worlds, (world) => {
      for (const step of scheduleAll(world)) check(step, world);
    }),
  );
}

/** Runs each filter separately against a freshly built cache. */
function getFilterRefusals(
  pod: Pod,
  node: string,
  { nodes }: SchedulerWorld,
  running: readonly Pod[],
) {
  const snapshot = createSnapshot(buildNodeCache(nodes, running), 0);
  const info = snapshot.nodes.get(node) as NodeInfo;
  return PROFILE.flatMap((item) => createNodeFilter([item], pod, snapshot)(info) ?? []);
}

it("no pod gets a node that a filter rejects, or more than the node's allocatable", () => {
  assertEveryStep(({ review: { pod }, node, staying }, world) => {
    if (node === '') return;
    expect(getFilterRefusals(pod, node, world, staying)).toEqual([]);
    const podsOnNode = [pod, ...staying.filter(({ spec }) => spec.nodeName === node)];
    const allocatable = world.nodes.find(({ metadata }) => metadata.name === node)?.status
      ?.allocatable;
    // Parses in the units that the generated clusters use.
    const number = (quantity: unknown) => Number.parseInt(String(quantity), 10);
    const sum = (name: string) =>
      podsOnNode.reduce(
        (all, { spec }) => all + number(spec.containers[0]?.resources?.requests?.[name]),
        0,
      );
    expect(sum('cpu')).toBeLessThanOrEqual(number(allocatable?.cpu) * 1000);
    expect(sum('memory')).toBeLessThanOrEqual(number(allocatable?.memory));
    expect(podsOnNode.length).toBeLessThanOrEqual(number(allocatable?.pods));
  });
});

it('preemption removes only lower-priority pods, and violates no budget if other victims would do', () => {
  const covered = { preemptions: 0, breaches: 0 };
  const rising = schedulerWorlds.map((world) => ({
    ...world,
    pods: world.pods.toSorted((a, b) => getPodPriority(a) - getPodPriority(b)),
  }));
  assertEveryStep(({ review: { pod, preemption }, before }, world) => {
    if (preemption === null) return;
    covered.preemptions += 1;
    const isLower = (item: Pod) => getPodPriority(item) < getPodPriority(pod);
    expect(preemption.victims.every(isLower)).toBe(true);
    const budgets = world.budgets as PodDisruptionBudget[];
    const covers = ({ spec }: PodDisruptionBudget, item: Pod) =>
      selectorMatches(spec.selector, item.metadata.labels);
    const isBroken = budgets.some(
      (budget) =>
        preemption.victims.filter((item) => covers(budget, item)).length >
        (budget.status?.disruptionsAllowed ?? 0),
    );
    // A pod with affinity to lower-priority pods fits nowhere once all of them are removed, as in
    // the real dry run.
    if (!isBroken || pod.spec.affinity?.podAffinity !== undefined) return;
    covered.breaches += 1;
    for (const { name } of world.nodes.map(({ metadata }) => metadata)) {
      const rest = before.filter(
        (item) =>
          item.spec.nodeName !== name ||
          !isLower(item) ||
          budgets.some((budget) => covers(budget, item)),
      );
      expect(getFilterRefusals(pod, name, world, rest)).not.toEqual([]);
    }
  }, rising);
  expect(covered.breaches).toBeGreaterThan(0);
  expect(covered.preemptions).toBeGreaterThan(covered.breaches);
});

it('incrementally maintained totals equal a full recount, also for earlier snapshots', () => {
  assertEveryStep(({ review, snapshot, before }, { nodes, budgets }) => {
    const recomputed = JSON.stringify(
      reviewScheduling(
        PROFILE,
        review.pod,
        buildSnapshotFromObjects([...nodes, ...before, ...budgets]),
      ),
    );
    expect(JSON.stringify(review)).toBe(recomputed);
    expect(JSON.stringify(reviewScheduling(PROFILE, review.pod, snapshot))).toBe(recomputed);
  });
});

it('changesSince returns exactly the difference between two versions of a map', () => {
  const base = SortedMap.of(Array.from({ length: 200 }, (_, i) => [String(i * 5), -i - 1]));
  const changes = fc.array(fc.tuple(fc.nat(300), fc.boolean()), { maxLength: 150, size: 'max' });
  const only = (a: SortedMap<number>, b: SortedMap<number>) =>
    [...a].flatMap(([key, value]) => (b.get(key) === value ? [] : value));
  fc.assert(
    fc.property(changes, (all) => {
      const next = base
        .withAll(all.map(([key, stays], i) => [String(key), stays ? i : null]))
        .with('900', 900);
      expect(next.changesSince(base)).toEqual({
        removed: only(base, next),
        added: only(next, base),
      });
    }),
  );
});
