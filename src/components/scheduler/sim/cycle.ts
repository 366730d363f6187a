import { drawInteger } from '../../../kernel/draw';
import { keyOf } from '../../../kube/api';
import { note, wake } from '../../../kube/daemon';
import type { Attempt, Filtered, QueuedPod, SchedulingCycle } from '../types';
import { findFeasibleNodes, giveUp, prioritize, tiedIn } from './algorithm';
import { bind } from './binding';
import { IDLE, type SchedulingEvent, schedulingChart } from './cycleCharts';
import { textOf } from './fitError';
import { snapshotOf } from './nodeCache';
import { profileFor } from './plugins';
import { type SchedulerTurn, set } from './schedulerTurn';
import { putBack } from './schedulingFailure';
import { evict } from './victims';

/**
 * The scheduling cycle: one pod at a time, on what was known when its turn came. Each phase takes as long as it stands
 * here, whatever the number of nodes: an assumption, so that a search can be seen; a real one takes about 1 ms.
 */
const PHASES = { filtering: 600, scoring: 400, preempting: 400 };

export function beginCycle(turn: SchedulerTurn, queued: QueuedPod): void {
  const { cache, nextStart, queue, connection } = turn.state;
  const cycle: SchedulingCycle = {
    queued,
    chart: IDLE,
    startedAt: turn.now,
    snapshot: snapshotOf(cache, nextStart, queue.nominated, connection.informers),
    found: null,
    events: [],
  };
  move(turn, cycle, 'POPPED', `attempt ${queued.attempts}`);
}

/** The phase that it is in is over. */
export function proceed(turn: SchedulerTurn): void {
  const { cycle } = turn.state;
  if (cycle === null) return;
  const { queued, snapshot, found } = cycle;
  const { pod } = queued;
  const profile = profileFor(turn.state, pod);
  if (found === null) {
    const filtered = findFeasibleNodes(profile, pod, snapshot);
    set(turn, { nextStart: filtered.next });
    const [first, ...others] = filtered.feasible;
    const fits = `${filtered.feasible.length}/${snapshot.order.length} nodes are feasible`;
    if (first !== undefined && others.length === 0) {
      move(turn, cycle, 'ONE_FITS', fits);
      decide(turn, cycle, { ...attemptOf(cycle, filtered), tied: [first], node: first });
    } else {
      const event = first === undefined ? 'NONE_FITS' : 'SEVERAL_FIT';
      move(turn, { ...cycle, found: filtered }, event, fits);
    }
    return;
  }
  const attempt = attemptOf(cycle, found);
  if (found.feasible.length === 0) {
    const { wording, ...given } = giveUp(profile, pod, snapshot, found);
    const message = textOf(wording);
    move(turn, cycle, 'DECIDED', message);
    refuse(turn, cycle, { ...attempt, ...given, message });
    return;
  }
  const scores = prioritize(profile, pod, found.feasible, snapshot);
  const tied = tiedIn(scores);
  const node = chosen(turn, tied);
  move(turn, cycle, 'DECIDED', `${node} has the highest total`);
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

/** Into the next phase, which ends by itself; without one the next pod can come. */
function move(
  turn: SchedulerTurn,
  cycle: SchedulingCycle,
  type: SchedulingEvent['type'],
  because: string,
): void {
  const taken = schedulingChart.taken(cycle.chart, { type });
  const [chart] = schedulingChart.transition(cycle.chart, { type });
  note(turn, 'transition', { taken, because, pod: keyOf(cycle.queued.pod) });
  const phase = chart.value as keyof typeof PHASES | 'idle'; // the chart's states
  set(turn, { cycle: phase === 'idle' ? null : { ...cycle, chart } });
  if (phase === 'idle') return;
  const causes = type === 'POPPED' ? [cycle.queued.because] : [];
  wake(turn, 'scheduling', PHASES[phase], { type: 'SCHEDULING' }, causes);
}
