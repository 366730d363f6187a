/** The scheduling cycle: one pod at a time, using a snapshot from the start of its cycle. */

import {
  type Chart,
  createChart,
  formatTransitionId,
  memoizeTransitions,
  setup,
} from '../../kernel/machine';
import { randomFraction, randomInteger } from '../../kernel/random';
import { getObjectKey } from '../../kube/api';
import { addNote, setProcessTimer } from '../../kube/processLifecycle';
import type { FilterResult, QueuedPod, SchedulingAttempt, SchedulingCycle } from '../types';
import { findFeasibleNodes, runPostFilter, scoreNodes } from './algorithm';
import { beginBinding } from './binding';
import { joinMessageParts } from './fitError';
import { createSnapshot } from './nodeCache';
import { getProfileForPod } from './profile';
import { type SchedulerContext, updateSchedulerState } from './schedulerContext';
import { handleSchedulingFailure, preemptVictims } from './schedulingFailure';

/**
 * Assumed durations of three extension points, independent of the node count, so that a search is
 * visible. A real one takes about 1 ms.
 */
const PHASE_DURATIONS_MICROS: Readonly<Record<string, number>> = {
  Filter: 600,
  Score: 400,
  PostFilter: 400,
};

type CycleEventType =
  | 'POPPED'
  | 'DONE'
  | 'REFUSED'
  | 'SEVERAL_FIT'
  | 'ONE_FITS'
  | 'NONE_FITS'
  | 'ERROR';

/** The states are the extension points (schedule_one.go, schedulingCycle). */
export const schedulingChart: Chart<unknown, { readonly type: CycleEventType }> = createChart(
  setup({ types: { context: {}, events: {} as { readonly type: CycleEventType } } }).createMachine({
    id: 'scheduling',
    context: {},
    initial: 'idle',
    states: {
      idle: { on: { POPPED: 'PreFilter' } },
      PreFilter: { on: { DONE: 'Filter', REFUSED: 'PostFilter' } },
      Filter: { on: { SEVERAL_FIT: 'PreScore', ONE_FITS: 'Reserve', NONE_FITS: 'PostFilter' } },
      PostFilter: { on: { DONE: 'idle' } },
      PreScore: { on: { DONE: 'Score' } },
      Score: { on: { DONE: 'NormalizeScore', ERROR: 'idle' } },
      NormalizeScore: { on: { DONE: 'Reserve' } },
      Reserve: { on: { DONE: 'Permit' } },
      Permit: { on: { DONE: 'idle' } },
    },
  }),
);
const getNextPhase = memoizeTransitions<string, CycleEventType>(schedulingChart);
const [IDLE] = schedulingChart.start({});

export function beginCycle(ctx: SchedulerContext, queued: QueuedPod): void {
  const { cache, nextStart, queue, connection, seed } = ctx.state;
  const snapshot = {
    ...createSnapshot(cache, nextStart, queue.nominated, connection.informers),
    preemptionOffsetFraction: randomFraction(seed, `${ctx.self}/preemption`, queued.entry),
  };
  const filterResult = findFeasibleNodes(
    getProfileForPod(ctx.state, queued.pod),
    queued.pod,
    snapshot,
  );
  updateSchedulerState(ctx, { nextStart: filterResult.next });
  const cycle: SchedulingCycle = {
    queued,
    chart: IDLE,
    startedAt: ctx.now,
    snapshot,
    found: filterResult,
    events: [],
  };
  transitionCycle(
    ctx,
    cycle,
    ['POPPED', filterResult.refused === null ? 'DONE' : 'REFUSED'],
    `attempt ${queued.attempts}`,
  );
}

/** Called when the current phase's time has passed. */
export function advanceCycle(ctx: SchedulerContext): void {
  const { cycle } = ctx.state;
  if (cycle === null) return;
  const { queued, snapshot, found: filterResult } = cycle;
  const { pod } = queued;
  const profile = getProfileForPod(ctx.state, pod);
  const attempt = createAttempt(cycle, filterResult);
  const { feasible } = filterResult;
  if (cycle.chart.value === 'Filter') {
    const feasibleText = `${feasible.length}/${snapshot.order.length} nodes are feasible`;
    const [first] = feasible;
    if (first === undefined) transitionCycle(ctx, cycle, ['NONE_FITS'], feasibleText);
    else if (feasible.length > 1) transitionCycle(ctx, cycle, ['SEVERAL_FIT'], feasibleText);
    else {
      transitionCycle(ctx, cycle, ['ONE_FITS'], feasibleText);
      handleScheduled(ctx, cycle, { ...attempt, tied: feasible, node: first });
    }
    return;
  }
  if (cycle.chart.value === 'PostFilter') {
    const { wording, ...postFilter } = runPostFilter(profile, pod, snapshot, filterResult);
    const message = joinMessageParts(wording);
    transitionCycle(ctx, cycle, ['DONE'], message);
    handleUnschedulable(ctx, cycle, { ...attempt, ...postFilter, message });
    return;
  }
  const { scores, tied, error: message } = scoreNodes(profile, pod, filterResult, { snapshot });
  if (message !== undefined) {
    transitionCycle(ctx, cycle, ['ERROR'], message);
    addNote(ctx, 'unschedulable', { pod: getObjectKey(pod), message });
    const failure = { reason: 'SchedulerError', message, refusedBy: [], events: [] } as const;
    handleSchedulingFailure(ctx, queued, { ...failure, attempt: { ...attempt, message } });
    return;
  }
  const node = selectHost(ctx, tied);
  transitionCycle(ctx, cycle, ['DONE'], `${node} has the highest total`);
  handleScheduled(ctx, cycle, { ...attempt, scores, tied, node });
}

function createAttempt(
  { startedAt, snapshot }: SchedulingCycle,
  filterResult: FilterResult,
): SchedulingAttempt {
  const { refused, refusals, narrowedBy, feasible } = filterResult;
  return {
    at: startedAt,
    nodes: snapshot.order.length,
    refused,
    refusals,
    narrowedBy,
    feasible,
    scores: [],
    tied: [],
    node: '',
    preemption: null,
    nominated: '',
    message: '',
  };
}

/** Breaks a tie with one random number. */
function selectHost(ctx: SchedulerContext, tied: readonly string[]): string {
  const { seed, randomCounter } = ctx.state;
  if (tied.length > 1) updateSchedulerState(ctx, { randomCounter: randomCounter + 1 });
  const max = tied.length - 1;
  return tied[max === 0 ? 0 : randomInteger(seed, ctx.self, randomCounter, { min: 0, max })] ?? '';
}

function handleScheduled(
  ctx: SchedulerContext,
  { queued, snapshot }: SchedulingCycle,
  attempt: SchedulingAttempt,
): void {
  const { node, tied, feasible, nodes } = attempt;
  addNote(ctx, 'scheduled', {
    pod: getObjectKey(queued.pod),
    node,
    tied,
    feasible: feasible.length,
    nodes,
  });
  beginBinding(ctx, { ...queued, last: attempt }, node, snapshot);
}

function handleUnschedulable(
  ctx: SchedulerContext,
  { queued, events }: SchedulingCycle,
  attempt: SchedulingAttempt,
): void {
  const { refused, refusals, narrowedBy, nodes, message, preemption } = attempt;
  const rejectingPlugins = [
    ...refusals.map(({ plugin }) => plugin),
    ...narrowedBy,
    refused?.plugin ?? [],
  ].flat();
  addNote(ctx, 'unschedulable', { pod: getObjectKey(queued.pod), message });
  handleSchedulingFailure(ctx, queued, {
    reason: 'Unschedulable',
    message,
    refusedBy: nodes === 0 ? [] : [...new Set(rejectingPlugins)],
    events,
    attempt,
  });
  if (preemption !== null) preemptVictims(ctx, queued.pod, preemption);
}

/**
 * Applies these steps, then advances to the next point that takes time, or ends the cycle. One note
 * records the whole path.
 */
function transitionCycle(
  ctx: SchedulerContext,
  cycle: SchedulingCycle,
  steps: readonly CycleEventType[],
  because: string,
): void {
  const through: string[] = [];
  let value = String(cycle.chart.value);
  let taken = '';
  do {
    const step = steps[through.length] ?? 'DONE';
    taken = formatTransitionId([value], step, 0);
    value = getNextPhase(value, step);
    through.push(value);
  } while (value !== 'idle' && PHASE_DURATIONS_MICROS[value] === undefined);
  addNote(ctx, 'transition', { taken, through, because, pod: getObjectKey(cycle.queued.pod) });
  const duration = PHASE_DURATIONS_MICROS[value];
  updateSchedulerState(ctx, {
    cycle: duration === undefined ? null : { ...cycle, chart: { ...IDLE, value } },
  });
  if (duration === undefined) return;
  const causes = steps[0] === 'POPPED' ? [cycle.queued.because] : [];
  setProcessTimer(ctx, 'scheduling', duration, { type: 'SCHEDULING' }, causes);
}
