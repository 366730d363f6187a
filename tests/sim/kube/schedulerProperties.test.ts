import fc from 'fast-check';
import { expect, it } from 'vitest';
import { reviewOf, snapshotFrom } from '../../../src/components/scheduler/review';
import { filterFor } from '../../../src/components/scheduler/sim/algorithm';
import {
  cacheOf,
  dropPod,
  NO_NODES,
  placePod,
  priorityOf,
  putNode,
  snapshotOf,
} from '../../../src/components/scheduler/sim/nodeCache';
import { profileOf } from '../../../src/components/scheduler/sim/profile';
import type { NodeInfo, Review, Snapshot } from '../../../src/components/scheduler/types';
import { SortedMap } from '../../../src/kernel/sortedMap';
import { keyOf } from '../../../src/kube/api';
import { selects } from '../../../src/kube/labelSelectors';
import type { Pod, PodDisruptionBudget } from '../../../src/kube/types';
import { type SchedulerWorld, schedulerWorlds } from '../../support/schedulerWorlds';

const PROFILE = profileOf({ minor: 34, patch: 9, featureGates: {} });

interface Step {
  readonly review: Review;
  readonly snapshot: Snapshot;
  /** '' = none. */
  readonly node: string;
  /** Those that ran before, and those of them that are no victims. */
  readonly before: readonly Pod[];
  readonly staying: readonly Pod[];
}

/** One pod after the other, on one cache; victims are gone at once. */
function play({ nodes, pods, budgets }: SchedulerWorld): Step[] {
  const { objects } = snapshotFrom(budgets);
  let cache = nodes.reduce(putNode, NO_NODES);
  let running: readonly Pod[] = [];
  return pods.map((pod) => {
    const snapshot = { ...snapshotOf(cache, 0), objects };
    const review = reviewOf(PROFILE, pod, snapshot);
    const { node = review.tied[0] ?? '', victims = [] } = review.preemption ?? {};
    const [before, staying] = [running, running.filter((one) => !victims.includes(one))];
    if (node !== '') {
      const bound = { ...pod, spec: { ...pod.spec, nodeName: node } };
      cache = placePod(victims.map(keyOf).reduce(dropPod, cache), bound, node);
      running = [...staying, bound];
    }
    return { review, snapshot, node, before, staying };
  });
}

function always(check: (step: Step, world: SchedulerWorld) => void, worlds = schedulerWorlds) {
  fc.assert(
    fc.property(worlds, (world) => {
      for (const step of play(world)) check(step, world);
    }),
  );
}

/** Each filter by itself, in a cluster that is counted anew. */
function refusalsOf(pod: Pod, node: string, { nodes }: SchedulerWorld, running: readonly Pod[]) {
  const snapshot = snapshotOf(cacheOf(nodes, running), 0);
  const info = snapshot.nodes.get(node) as NodeInfo;
  return PROFILE.flatMap((one) => filterFor([one], pod, snapshot)(info) ?? []);
}

it('no pod gets a node that a filter refuses, or more than a node has', () => {
  always(({ review: { pod }, node, staying }, world) => {
    if (node === '') return;
    expect(refusalsOf(pod, node, world, staying)).toEqual([]);
    const there = [pod, ...staying.filter(({ spec }) => spec.nodeName === node)];
    const has = world.nodes.find(({ metadata }) => metadata.name === node)?.status?.allocatable;
    // In the units that the worlds are written in.
    const number = (quantity: unknown) => Number.parseInt(String(quantity), 10);
    const sum = (name: string) =>
      there.reduce(
        (all, { spec }) => all + number(spec.containers[0]?.resources?.requests?.[name]),
        0,
      );
    expect(sum('cpu')).toBeLessThanOrEqual(number(has?.cpu) * 1000);
    expect(sum('memory')).toBeLessThanOrEqual(number(has?.memory));
    expect(there.length).toBeLessThanOrEqual(number(has?.pods));
  });
});

it('preemption removes only less important pods, and breaks no budget if others could go', () => {
  const met = { preemptions: 0, breaches: 0 };
  const rising = schedulerWorlds.map((world) => ({
    ...world,
    pods: world.pods.toSorted((a, b) => priorityOf(a) - priorityOf(b)),
  }));
  always(({ review: { pod, preemption }, before }, world) => {
    if (preemption === null) return;
    met.preemptions += 1;
    const isLower = (one: Pod) => priorityOf(one) < priorityOf(pod);
    expect(preemption.victims.every(isLower)).toBe(true);
    const budgets = world.budgets as PodDisruptionBudget[];
    const covers = ({ spec }: PodDisruptionBudget, one: Pod) =>
      selects(spec.selector, one.metadata.labels);
    const isBroken = budgets.some(
      (budget) =>
        preemption.victims.filter((one) => covers(budget, one)).length >
        (budget.status?.disruptionsAllowed ?? 0),
    );
    // A pod that seeks less important ones fits nowhere once all of those have left, as in the real dry run.
    if (!isBroken || pod.spec.affinity?.podAffinity !== undefined) return;
    met.breaches += 1;
    for (const { name } of world.nodes.map(({ metadata }) => metadata)) {
      const rest = before.filter(
        (one) =>
          one.spec.nodeName !== name ||
          !isLower(one) ||
          budgets.some((budget) => covers(budget, one)),
      );
      expect(refusalsOf(pod, name, world, rest)).not.toEqual([]);
    }
  }, rising);
  expect(met.breaches).toBeGreaterThan(0);
  expect(met.preemptions).toBeGreaterThan(met.breaches);
});

it('what is summed up pod by pod equals a recount, also on the way back in time', () => {
  always(({ review, snapshot, before }, { nodes, budgets }) => {
    const anew = JSON.stringify(
      reviewOf(PROFILE, review.pod, snapshotFrom([...nodes, ...before, ...budgets])),
    );
    expect(JSON.stringify(review)).toBe(anew);
    expect(JSON.stringify(reviewOf(PROFILE, review.pod, snapshot))).toBe(anew);
  });
});

it('two versions of a map differ by exactly what one has and the other has not', () => {
  const base = SortedMap.of(Array.from({ length: 200 }, (_, i) => [String(i * 5), -i - 1]));
  const changes = fc.array(fc.tuple(fc.nat(300), fc.boolean()), { maxLength: 150, size: 'max' });
  const only = (a: SortedMap<number>, b: SortedMap<number>) =>
    [...a].flatMap(([key, value]) => (b.get(key) === value ? [] : value));
  fc.assert(
    fc.property(changes, (all) => {
      const next = base
        .withAll(all.map(([key, stays], i) => [String(key), stays ? i : null]))
        .with('900', 900);
      expect(next.changesSince(base)).toEqual({ gone: only(base, next), come: only(next, base) });
    }),
  );
});
