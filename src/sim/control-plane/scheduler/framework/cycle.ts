/** The scheduling cycle: one pod at a time, using a snapshot from the start of its cycle. */

import type { TransitionShape } from '../../../base/kernel/chartShape';
import { randomFraction, randomInteger } from '../../../base/kernel/random';
import { formatTransitionId } from '../../../base/kernel/statechart';
import { getObjectKey } from '../../../kube/api/api';
import { addNote, setProcessTimer } from '../../../kube/api/processLifecycle';
import type { FilterResult, QueuedPod, SchedulingAttempt, SchedulingCycle } from '../types';
import { findFeasibleNodes, prioritizeNodes, runPostFilter } from './algorithm';
import { type AttemptFacts, attemptChart, getNextPhase } from './attemptChart';
import { beginBinding, isAssumed } from './binding';
import { FAILED_SCHEDULING_EVENT, recordPodEvent } from './eventSeries';
import { joinMessageParts } from './fitError';
import { createSnapshot } from './nodeCache';
import { getProfileForPod } from './profile';
import { type SchedulerContext, updateSchedulerState } from './schedulerContext';
import { handleSchedulingFailure, preemptVictims } from './schedulingFailure';
import { decideAttempt } from './takenOver';
import { copyCycle, copyQueuedPod } from './updates';

/**
 * Assumed durations of three extension points, independent of the node count, so that a search is
 * visible. A real one takes about 1 ms.
 */
const PHASE_DURATIONS_MICROS: Readonly<Record<string, number>> = {
  Filter: 600,
  Score: 400,
  PostFilter: 400,
};

/** The states in which the scheduling cycle is over, so that the next pod can begin. */
const END_PHASES: ReadonlySet<string> = new Set(['PreBind', 'Preempt', 'Requeue']);

/** The names of transitions in `transition` notes, by guard or else by source. Conditions match them. */
const NOTED_EVENTS: Readonly<Record<string, string>> = {
  podRejected: 'REFUSED',
  noFeasibleNode: 'NONE_FITS',
  oneFeasibleNode: 'ONE_FITS',
  Filter: 'SEVERAL_FIT',
  scoreFailed: 'ERROR',
};

export function formatNotedTransition({ source, guard }: TransitionShape): string {
  return formatTransitionId([source], NOTED_EVENTS[guard ?? source] ?? 'DONE', 0);
}

export function beginCycle(ctx: SchedulerContext, queued: QueuedPod): void {
  const { pod } = queued;
  const wasAssumed = isAssumed(ctx.state, pod);
  const phase = getNextPhase('idle', { queued, isAssumed: wasAssumed });
  if (phase === 'Skip') {
    const message = `skip schedule deleting pod: ${getObjectKey(pod)}`;
    if (!wasAssumed) recordPodEvent(ctx, pod, FAILED_SCHEDULING_EVENT, message);
    return;
  }
  const { cache, nextStart, queue, connection, seed } = ctx.state;
  const snapshot = Object.assign(
    createSnapshot(cache, nextStart, queue.nominated, connection.informers),
    {
      preemptionOffsetFraction: randomFraction(seed, `${ctx.self}/preemption`, queued.entry),
    },
  );
  const filterResult = findFeasibleNodes(
    getProfileForPod(ctx.state, queued.pod),
    queued.pod,
    snapshot,
  );
  updateSchedulerState(ctx, { nextStart: filterResult.next });
  const cycle: SchedulingCycle = {
    queued,
    chart: { value: phase, context: {} },
    startedAt: ctx.now,
    snapshot,
    found: filterResult,
    events: [],
  };
  transitionCycle(ctx, cycle, {}, `attempt ${queued.attempts}`);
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
    if (transitionCycle(ctx, cycle, {}, feasibleText) === 'PreBind')
      finishCycle(ctx, cycle, { ...attempt, tied: feasible, node: feasible[0] ?? '' });
    return;
  }
  if (cycle.chart.value === 'PostFilter') {
    const { messageParts, ...postFilter } = runPostFilter(profile, pod, snapshot, filterResult);
    const message = joinMessageParts(messageParts);
    const phase = transitionCycle(ctx, cycle, { preemption: postFilter.preemption }, message);
    const preemption = phase === 'Preempt' ? postFilter.preemption : null;
    finishCycle(ctx, cycle, { ...attempt, ...postFilter, preemption, message });
    return;
  }
  const {
    columns,
    tied,
    error: message = '',
  } = prioritizeNodes(profile, pod, filterResult, { snapshot });
  const node = selectHost(ctx, tied);
  const because = message || `${node} has the highest total`;
  if (transitionCycle(ctx, cycle, { error: message, node }, because) === 'PreBind') {
    finishCycle(ctx, cycle, Object.assign(attempt, { columns, tied, node }));
    return;
  }
  addNote(ctx, 'unschedulable', { pod: getObjectKey(pod), message });
  const failure = { reason: 'SchedulerError', message, refusedBy: [], events: [] } as const;
  handleSchedulingFailure(ctx, queued, { ...failure, attempt: { ...attempt, message } });
}

/** Binds the pod, or else records why it found no node and preempts its victims. */
function finishCycle(ctx: SchedulerContext, cycle: SchedulingCycle, own: SchedulingAttempt): void {
  const attempt = decideAttempt(cycle, own);
  if (attempt.node !== '') {
    handleScheduled(ctx, cycle, attempt);
    return;
  }
  handleUnschedulable(ctx, cycle, attempt);
  if (attempt.preemption !== null) preemptVictims(ctx, cycle.queued.pod, attempt.preemption);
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
    columns: null,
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
  return tied[max <= 0 ? 0 : randomInteger(seed, ctx.self, randomCounter, { min: 0, max })] ?? '';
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
  beginBinding(ctx, copyQueuedPod(queued, { last: attempt }), node, snapshot);
}

function handleUnschedulable(
  ctx: SchedulerContext,
  { queued, events }: SchedulingCycle,
  attempt: SchedulingAttempt,
): void {
  const { refused, refusals, narrowedBy, nodes, message } = attempt;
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
}

/**
 * Runs the statechart to the next point that takes time, or to the end of the cycle, and returns
 * that state. One note records the whole path.
 */
function transitionCycle(
  ctx: SchedulerContext,
  cycle: SchedulingCycle,
  results: Pick<AttemptFacts, 'preemption' | 'error' | 'node'>,
  because: string,
): string {
  const { queued } = cycle;
  const facts = Object.assign({ queued, filtered: cycle.found }, results);
  let value = String(cycle.chart.value);
  const isFirst = value === 'PreFilter';
  const through = isFirst ? [value] : [];
  let transition: TransitionShape;
  do {
    // Every state of the cycle has an unguarded transition.
    transition = attemptChart.select(value, 'DONE', facts) as TransitionShape;
    value = transition.target;
    through.push(END_PHASES.has(value) ? 'idle' : value);
  } while (!END_PHASES.has(value) && PHASE_DURATIONS_MICROS[value] === undefined);
  const taken = formatNotedTransition(transition);
  addNote(ctx, 'transition', { taken, through, because, pod: getObjectKey(queued.pod) });
  const duration = PHASE_DURATIONS_MICROS[value];
  updateSchedulerState(ctx, {
    cycle: duration === undefined ? null : copyCycle(cycle, { chart: { value, context: {} } }),
  });
  const causes = isFirst ? [queued.because] : [];
  if (duration !== undefined)
    setProcessTimer(ctx, 'scheduling', duration, { type: 'SCHEDULING' }, causes);
  return value;
}
