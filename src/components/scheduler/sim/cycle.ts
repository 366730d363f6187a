import { drawFraction, drawInteger } from '../../../kernel/draw';
import { type Chart, chart, setup, transitionId, waysOf } from '../../../kernel/machine';
import { keyOf } from '../../../kube/api';
import { note, wake } from '../../../kube/daemon';
import type { Attempt, Filtered, QueuedPod, SchedulingCycle } from '../types';
import { findFeasibleNodes, runPostFilter, scoreNodes } from './algorithm';
import { bind } from './binding';
import { textOf } from './fitError';
import { snapshotOf } from './nodeCache';
import { profileFor } from './profile';
import { type SchedulerTurn, set } from './schedulerTurn';
import { evict, putBack } from './schedulingFailure';

/**
 * The scheduling cycle: one pod at a time, on what was known when its turn came. Three points take as long as it stands
 * here, whatever the number of nodes: an assumption, so that a search can be seen; a real one takes about 1 ms.
 */
const DURATIONS: Readonly<Record<string, number>> = { Filter: 600, Score: 400, PostFilter: 400 };

type Step = 'POPPED' | 'DONE' | 'REFUSED' | 'SEVERAL_FIT' | 'ONE_FITS' | 'NONE_FITS' | 'ERROR';

/** Its states are the extension points (schedule_one.go, schedulingCycle). */
export const schedulingChart: Chart<unknown, { readonly type: Step }> = chart(
  setup({ types: { context: {}, events: {} as { readonly type: Step } } }).createMachine({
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
const after = waysOf<string, Step>(schedulingChart);
const [IDLE] = schedulingChart.start({});

export function beginCycle(turn: SchedulerTurn, queued: QueuedPod): void {
  const { cache, nextStart, queue, connection, seed } = turn.state;
  const snapshot = {
    ...snapshotOf(cache, nextStart, queue.nominated, connection.informers),
    chance: drawFraction(seed, `${turn.self}/preemption`, queued.entry),
  };
  const found = findFeasibleNodes(profileFor(turn.state, queued.pod), queued.pod, snapshot);
  set(turn, { nextStart: found.next });
  const cycle: SchedulingCycle = {
    queued,
    chart: IDLE,
    startedAt: turn.now,
    snapshot,
    found,
    events: [],
  };
  move(
    turn,
    cycle,
    ['POPPED', found.refused === null ? 'DONE' : 'REFUSED'],
    `attempt ${queued.attempts}`,
  );
}

/** The phase that it is in is over. */
export function proceed(turn: SchedulerTurn): void {
  const { cycle } = turn.state;
  if (cycle === null) return;
  const { queued, snapshot, found } = cycle;
  const { pod } = queued;
  const profile = profileFor(turn.state, pod);
  const attempt = attemptOf(cycle, found);
  const { feasible } = found;
  if (cycle.chart.value === 'Filter') {
    const fits = `${feasible.length}/${snapshot.order.length} nodes are feasible`;
    const [first] = feasible;
    if (first === undefined) move(turn, cycle, ['NONE_FITS'], fits);
    else if (feasible.length > 1) move(turn, cycle, ['SEVERAL_FIT'], fits);
    else {
      move(turn, cycle, ['ONE_FITS'], fits);
      decide(turn, cycle, { ...attempt, tied: feasible, node: first });
    }
    return;
  }
  if (cycle.chart.value === 'PostFilter') {
    const { wording, ...given } = runPostFilter(profile, pod, snapshot, found);
    const message = textOf(wording);
    move(turn, cycle, ['DONE'], message);
    refuse(turn, cycle, { ...attempt, ...given, message });
    return;
  }
  const { scores, tied, error: message } = scoreNodes(profile, pod, found, { snapshot });
  if (message !== undefined) {
    move(turn, cycle, ['ERROR'], message);
    note(turn, 'unschedulable', { pod: keyOf(pod), message });
    const failing = { reason: 'SchedulerError', message, refusedBy: [], events: [] } as const;
    putBack(turn, queued, { ...failing, attempt: { ...attempt, message } });
    return;
  }
  const node = chosen(turn, tied);
  move(turn, cycle, ['DONE'], `${node} has the highest total`);
  decide(turn, cycle, { ...attempt, scores, tied, node });
}

function attemptOf({ startedAt, snapshot }: SchedulingCycle, found: Filtered): Attempt {
  const { refused, refusals, narrowedBy, feasible } = found;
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

/** Chance decides among equals, with one draw. */
function chosen(turn: SchedulerTurn, tied: readonly string[]): string {
  const { seed, draws } = turn.state;
  if (tied.length > 1) set(turn, { draws: draws + 1 });
  const max = tied.length - 1;
  return tied[max === 0 ? 0 : drawInteger(seed, turn.self, draws, { min: 0, max })] ?? '';
}

function decide(
  turn: SchedulerTurn,
  { queued, snapshot }: SchedulingCycle,
  attempt: Attempt,
): void {
  const { node, tied, feasible, nodes } = attempt;
  note(turn, 'scheduled', { pod: keyOf(queued.pod), node, tied, feasible: feasible.length, nodes });
  bind(turn, { ...queued, last: attempt }, node, snapshot);
}

function refuse(turn: SchedulerTurn, { queued, events }: SchedulingCycle, attempt: Attempt): void {
  const { refused, refusals, narrowedBy, nodes, message, preemption } = attempt;
  const all = [
    ...refusals.map(({ plugin }) => plugin),
    ...narrowedBy,
    refused?.plugin ?? [],
  ].flat();
  note(turn, 'unschedulable', { pod: keyOf(queued.pod), message });
  putBack(turn, queued, {
    reason: 'Unschedulable',
    message,
    refusedBy: nodes === 0 ? [] : [...new Set(all)],
    events,
    attempt,
  });
  if (preemption !== null) evict(turn, queued.pod, preemption);
}

/** These steps, then on to the next point that takes time; without one the next pod can come. One note tells the way. */
function move(
  turn: SchedulerTurn,
  cycle: SchedulingCycle,
  steps: readonly Step[],
  because: string,
): void {
  const through: string[] = [];
  let value = String(cycle.chart.value);
  let taken = '';
  do {
    const step = steps[through.length] ?? 'DONE';
    taken = transitionId([value], step, 0);
    value = after(value, step);
    through.push(value);
  } while (value !== 'idle' && DURATIONS[value] === undefined);
  note(turn, 'transition', { taken, through, because, pod: keyOf(cycle.queued.pod) });
  const duration = DURATIONS[value];
  set(turn, { cycle: duration === undefined ? null : { ...cycle, chart: { ...IDLE, value } } });
  if (duration === undefined) return;
  const causes = steps[0] === 'POPPED' ? [cycle.queued.because] : [];
  wake(turn, 'scheduling', duration, { type: 'SCHEDULING' }, causes);
}
