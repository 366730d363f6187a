/**
 * Checks that the reconcile statecharts are the controllers' logic: real runs take every
 * transition, and another answer from any guard changes a run. A new statechart or guard needs a
 * scenario in `reconcileScenarios.ts`.
 */

import { beforeAll, describe, expect, test } from 'vitest';
import {
  describeGuard,
  describeState,
  getGuardLabel,
  getReconcileName,
} from '../../../../../src/explain/reconcile/describeReconcile';
import { RECONCILE_CHARTS } from '../../../../../src/sim/cluster/inspection/reconcileCharts';
import type { ReconcileChart } from '../../../../../src/sim/kube/controller-runtime/reconcileChart';
import type {
  EvaluatedGuard,
  GuardResult,
  ReconcileRecord,
} from '../../../../../src/sim/kube/controller-runtime/reconcileRecord';
import { recordReconciles } from '../../../../../src/sim/kube/controller-runtime/syncRunner';
import type { ControllersState } from '../../../../../src/sim/kube/controller-runtime/types';
import type { KubeCluster } from '../../../../support/kubeCluster';
import { startExportedChart } from '../../../../support/stockXState';
import { bootCluster, RECONCILE_SCENARIOS } from './reconcileScenarios';

/** A finished reconcile, and what it takes to run it again. */
interface Reconcile {
  readonly record: ReconcileRecord;
  readonly cluster: KubeCluster;
  readonly start: KubeCluster['world'];
  readonly endSeconds: number;
}

const reconciles: Reconcile[] = [];

beforeAll(() => {
  for (const { boot = bootCluster, play } of Object.values(RECONCILE_SCENARIOS)) {
    const cluster = boot();
    const worlds = new Map<number, KubeCluster['world']>();
    cluster.onEvent = ({ id, body }, before) => body.type === 'SYNC' && worlds.set(id, before);
    const starts = new Map<string, KubeCluster['world'] | undefined>();
    for (const record of recordReconciles(() => play(cluster))) {
      const id = `${record.controller} ${record.number} ${record.startedAt}`;
      const start = starts.get(id) ?? worlds.get(record.event);
      starts.set(id, start);
      const endSeconds = (cluster.events[record.event]?.at ?? 0) / 1e6;
      if (start && record.status !== 'waiting')
        reconciles.push({ record, cluster, start, endSeconds });
    }
  }
});

const listGuards = ({ visits }: ReconcileRecord) => visits.flatMap(({ guards }) => guards);

/** Runs a reconcile again, and returns the events with the controller's queue and memory. */
function rerun({ record, cluster, start, endSeconds }: Reconcile): string {
  const fork = cluster.fork();
  fork.rewindTo(start);
  fork.runUntil(endSeconds + 0.01);
  const { queue, memory } =
    fork.getState<ControllersState>(record.entity).controllers.get(record.controller) ?? {};
  return JSON.stringify([fork.events.slice(start.eventCount), queue, memory]);
}

/** Gives the opposite answer the first time that the guard is asked with these values. */
function invertAnswer(
  chart: ReconcileChart,
  { guard, answer, values }: EvaluatedGuard,
): () => void {
  const { run, guards } = chart;
  const original = guards[guard];
  let isPending = true;
  const invert = (sync: never): GuardResult => {
    const result = original?.(sync) as GuardResult;
    if (!isPending || JSON.stringify(result) !== JSON.stringify({ answer, ...values }))
      return result;
    isPending = false;
    return { ...result, answer: !answer };
  };
  if (guard === 'isNotFound') {
    Object.assign(chart, { run: ((ctx) => run(ctx, null)) satisfies typeof run });
    return () => Object.assign(chart, { run });
  }
  Object.assign(guards, { [guard]: invert });
  return () => Object.assign(guards, { [guard]: original });
}

/** A step that throws, because the answer was its precondition, does not count as a change. */
function changesRun(chart: ReconcileChart, reconcile: Reconcile, asked: EvaluatedGuard): boolean {
  const expected = rerun(reconcile);
  const restore = invertAnswer(chart, asked);
  try {
    return rerun(reconcile) !== expected;
  } catch {
    return false;
  } finally {
    restore();
  }
}

test('every statechart that runs is listed, with the controllers that run it', () => {
  const ran = reconciles.flatMap(({ record: { chartId, controller } }) =>
    chartId === null ? [] : `${chartId} ${controller}`,
  );
  const listed = RECONCILE_CHARTS.flatMap(({ id, controllers }) =>
    controllers.map((controller) => `${id} ${controller}`),
  );
  expect([...new Set(ran)].sort()).toEqual(listed.sort());
});

test('running a reconcile again gives the same events and state', () => {
  for (const reconcile of reconciles.filter((_, i) => i % 50 === 0))
    expect(rerun(reconcile)).toBe(rerun(reconcile));
});

describe.each(RECONCILE_CHARTS.map((chart) => [chart.id, chart] as const))(
  'the %s machine',
  (id, chart) => {
    const { states, transitions } = chart.shape;
    const guardNames = [...new Set(transitions.flatMap(({ guard }) => guard ?? []))];
    const getOwn = () => reconciles.filter(({ record }) => record.chartId === id);
    const getVisits = () => getOwn().flatMap(({ record }) => record.visits);

    test('takes every transition in some run', () => {
      const taken = new Set(getVisits().map(({ transition }) => transition));
      expect(
        transitions
          .filter((transition) => !taken.has(transition.id))
          .map(({ source, guard, target }) => `${source} [${guard}] ${target}`),
      ).toEqual([]);
      expect(Object.keys(chart.guards).filter((guard) => !guardNames.includes(guard))).toEqual([]);
    });

    test('takes the path that its exported JSON takes in XState, for the same answers', () => {
      const getPath = ({ visits }: ReconcileRecord) => visits.map((visit) => visit.transition);
      const records = new Map(getOwn().map(({ record }) => [getPath(record).join(), record]));
      for (const { visits } of records.values()) {
        let asked: readonly EvaluatedGuard[] = [];
        const actor = startExportedChart(
          id,
          (name) => asked.find(({ guard }) => guard === name)?.answer ?? expect.fail(name),
        );
        for (const { state, guards, transition } of visits) {
          expect(actor.getSnapshot().value).toBe(state);
          if (transition === null) break;
          asked = guards;
          actor.send({ type: 'DONE' });
          const taken = transitions.find((other) => other.id === transition);
          expect(actor.getSnapshot().value).toBe(taken?.target);
        }
      }
    });

    test('has no guard whose answer leaves every run unchanged', () => {
      const isDecisive = (name: string) =>
        getOwn().some((reconcile) =>
          listGuards(reconcile.record).some(
            (asked) => asked.guard === name && changesRun(chart, reconcile, asked),
          ),
        );
      expect(guardNames.filter((name) => !isDecisive(name))).toEqual([]);
    });

    test.each([
      ['en', /^[^\p{Script=Hangul}]+$/u],
      ['ko', /\p{Script=Hangul}|^Ready$/u],
    ] as const)('is described in %s', (lang, script) => {
      const texts = new Set([
        getReconcileName(id, lang),
        ...states.flatMap(({ path }) => Object.values(describeState(id, path, lang))),
        ...guardNames.map((guard) => getGuardLabel(id, guard, lang)),
        ...getVisits().flatMap(({ guards }) =>
          guards.map((asked) => describeGuard(id, asked, lang)),
        ),
      ]);
      expect(
        [...texts].filter((text) => !script.test(text) || /undefined|NaN| {2}|^ /.test(text)),
      ).toEqual([]);
    });
  },
);
