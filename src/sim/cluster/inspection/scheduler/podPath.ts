/** Builds the path of a pod's latest scheduling attempt, or of its latest stay in the queue. */

import type { ChartShape } from '../../../base/kernel/chartShape';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { attemptChart } from '../../../control-plane/scheduler/framework/attemptChart';
import { queueChart } from '../../../control-plane/scheduler/framework/queueChart';
import type { QueuePart, SchedulerState } from '../../../control-plane/scheduler/types';
import { getObjectKey } from '../../../kube/api/api';
import { isLeading } from '../../../kube/client/leaderElection';
import type { QueryContext } from '../../../kube/contract/contract';
import type { EvaluatedGuard, StateVisit } from '../../../kube/controller-runtime/reconcileRecord';
import {
  type ChartPass,
  type ChartPathRequest,
  type ChartPathsView,
  type ChartPathView,
  listKeys,
  MAX_QUEUED_KEYS,
} from '../chartPathView';
import { measureCacheLag } from '../controller-manager/laneViews';
import { getPodPasses, type PodPass } from './podPasses';
import { getSchedulerStates } from './review';

/** How far beyond the cursor the next pass is looked for. */
const LOOKAHEAD_EVENTS = 30_000;

export function buildPodPath(moment: QueryContext, request: ChartPathRequest): ChartPathView {
  const { history, world, eventCount } = moment;
  const { shape } = request.chart === queueChart.shape.id ? queueChart : attemptChart;
  const byKey = getPodPasses(history, eventCount + LOOKAHEAD_EVENTS, shape.id);
  const hasBegun = ({ choices }: PodPass) => (choices[0]?.event ?? eventCount) < eventCount;
  const seen = [...byKey].flatMap(([key, passes]) => (passes.some(hasBegun) ? key : []));
  const leaders = getSchedulerStates(world).filter(
    (state) => state.status !== 'stopped' && isLeading(state),
  );
  // A pod that still waits is the likeliest subject.
  const [waiting] = leaders.flatMap(({ queue }) => [...queue.pods.values()].map(({ pod }) => pod));
  const key = request.key || (waiting && getObjectKey(waiting)) || (seen.at(-1) ?? '');
  const holder = leaders.find((state) => holdsPod(state, key));
  const leader = holder ?? leaders[0];

  const passes = byKey.get(key) ?? [];
  // A pass can end in the event that begins the next one. Stepping to its end must show it.
  const justEnded = passes.findIndex((pass) => getEndEventCount(pass) === eventCount);
  const index = justEnded >= 0 ? justEnded : passes.findLastIndex(hasBegun);
  const pass = passes[index];
  const ends = passes.map(getEndEventCount);
  const store = getNewestStore(listMembers(world));
  return {
    chart: shape.id,
    charts: [attemptChart.shape.id, queueChart.shape.id],
    key,
    keys: listKeys([...seen, ...(waiting ? [getObjectKey(waiting)] : [])], key),
    shape,
    isRunning: leader !== undefined,
    caches: ['pods', 'nodes'].flatMap((name) => {
      const informer = leader?.connection.informers.get(name);
      if (informer === undefined) return [];
      const { behind } = measureCacheLag(store, name, informer);
      return { name, size: informer.objects.size, behind };
    }),
    queues: leader === undefined ? [] : summarizeQueues(leader),
    pass: pass
      ? toChartPass(pass, index + 1, { eventCount, shape, isHeld: holder !== undefined })
      : null,
    previousEventCount: ends[index - 1] ?? null,
    nextEventCount: ends.find((end) => end > eventCount) ?? null,
  };
}

export function buildAttemptsFigure(moment: QueryContext): ChartPathsView {
  const attempt = buildPodPath(moment, { chart: attemptChart.shape.id, key: '' });
  const stay = buildPodPath(moment, { chart: queueChart.shape.id, key: '' });
  return { kind: 'chartPaths', paths: { attempt, stay } };
}

function getEndEventCount({ choices }: PodPass): number {
  return ((choices.findLast(({ taken }) => taken !== null) ?? choices[0])?.event ?? 0) + 1;
}

function holdsPod({ queue, cycle, bindings }: SchedulerState, key: string): boolean {
  const isInCycle = cycle !== null && getObjectKey(cycle.queued.pod) === key;
  return isInCycle || queue.pods.has(key) || bindings.has(key);
}

/** Both backoff queues are shown as one. Pods that are being tried are listed last. */
function summarizeQueues({ queue, cycle, bindings }: SchedulerState): ChartPathView['queues'] {
  const groups: readonly (readonly [QueuePart, ...QueuePart[]])[] = [
    ['activeQ'],
    ['backoffQ', 'errorBackoffQ'],
    ['unschedulablePods'],
  ];
  const summarize = (name: string, keys: readonly string[]) => ({
    name,
    keys: keys.slice(0, MAX_QUEUED_KEYS),
    size: keys.length,
  });
  const inFlight = [...(cycle ? [cycle] : []), ...bindings.values()];
  return [
    ...groups.map((parts) =>
      summarize(
        parts[0],
        parts.flatMap((part) => [...queue.order[part].values()]),
      ),
    ),
    summarize(
      'inFlightPods',
      inFlight.map(({ queued }) => getObjectKey(queued.pod)),
    ),
  ];
}

/** Cuts a pass off at `eventCount`. `isHeld` means that the scheduler still has the pod. */
function toChartPass(
  { startedAt, choices, requests }: PodPass,
  number: number,
  { eventCount, shape, isHeld }: { eventCount: number; shape: ChartShape; isHeld: boolean },
): ChartPass {
  const visits: StateVisit[] = [];
  let state = choices[0]?.state ?? '';
  let guards: EvaluatedGuard[] = [];
  const endVisit = (transition: string | null) => {
    const calls = requests
      .filter(({ event, visit }) => event < eventCount && visit === visits.length)
      .map(({ method, path, response }) => {
        const code = response !== null && response.event < eventCount ? response.code : null;
        return { method, path, code, error: '' };
      });
    visits.push({ state, calls, guards, transition });
  };
  for (const { event, taken, ...choice } of choices) {
    if (event >= eventCount) break;
    guards.push(...choice.guards);
    if (taken === null) continue;
    endVisit(taken.id);
    [state, guards] = [taken.target, []];
  }
  endVisit(null);
  const isOver = state === 'inFlight' || !shape.transitions.some(({ source }) => source === state);
  const status = isOver ? 'done' : isHeld ? 'waiting' : 'abandoned';
  return { number, startedAt, visits, status, error: '' };
}
