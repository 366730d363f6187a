/**
 * Query handlers of the scheduler, and explanations of why a pod is on its node or still
 * unscheduled.
 */

import { createChart } from '../../../base/kernel/statechart';
import type { Note, SimEvent } from '../../../base/kernel/types';
import { getNewestStore, listMembers } from '../../../control-plane/etcd/members';
import { attemptChart } from '../../../control-plane/scheduler/framework/attemptChart';
import { formatNotedTransition } from '../../../control-plane/scheduler/framework/cycle';
import { isResponsibleForPod } from '../../../control-plane/scheduler/framework/profile';
import { rankNodes } from '../../../control-plane/scheduler/framework/ranking';
import { DEFAULT_SCHEDULER } from '../../../control-plane/scheduler/schedulerConfig';
import type {
  NodeScore,
  PluginRefusal,
  SchedulingAttempt,
  SchedulingReview,
} from '../../../control-plane/scheduler/types';
import type { Pod } from '../../../kube/api/types';
import { isLeading } from '../../../kube/client/leaderElection';
import type {
  ClusterWorld,
  QueryContext,
  QueryHandlers,
  RunHistory,
  StatechartActor,
} from '../../../kube/contract/contract';
import { findLastNotedEvent, findLastTransition } from '../../../kube/contract/eventIndex';
import {
  createExplanation,
  type Explanation,
  type ExplanationReason,
} from '../../../kube/contract/explanation';
import { listStoredObjects } from '../apiserver/objectViews';
import { withoutCordonTaint } from './distinctRefusals';
import { dropOutdatedReviews } from './outdatedReviews';
import { buildPlacementView } from './placementView';
import { buildAttemptsFigure, buildPodPath } from './podPath';
import { getSchedulerStates, reviewAttemptAtEvent } from './review';
import { queryLatestVerdicts } from './verdicts';

type SchedulingSentence =
  | 'podPlaced'
  | 'podDrawn'
  | 'podOnlyNode'
  | 'podNowhere'
  | 'podUnscored'
  | 'podPreempts'
  | 'podRejected'
  | 'podBound'
  | 'podBinding'
  | 'podPreBinding'
  | 'podSought'
  | 'podQueued'
  | 'podGated'
  | 'podOfNobody'
  | 'noScheduler';
type ReasonCode = 'total' | 'failsNext' | 'filteredOut';

type SchedulingExplanation = Explanation<SchedulingSentence, ReasonCode>;
type Reason = ExplanationReason<ReasonCode>;

export const queryHandlers = {
  kinds: ['scheduler'],
  queries: {
    schedulingVerdicts: queryLatestVerdicts,
    schedulingPath: buildPodPath,
    schedulingBoard: lazyBoardQuery(({ queryBoard }) => queryBoard),
    schedulingMatrix: lazyBoardQuery(({ queryMatrix }) => queryMatrix),
    schedulingTrial: lazyBoardQuery(({ queryTrialProfile }) => queryTrialProfile),
    schedulingSheets: lazyBoardQuery(({ querySheets }) => querySheets),
    schedulingTopology: lazyBoardQuery(({ queryTopology }) => queryTopology),
    schedulingProfiles: lazyBoardQuery(({ queryProfiles }) => queryProfiles),
  },
  explain({ history, world, eventCount }, selection) {
    const key = parsePodKey(selection);
    return key === null ? null : explainPod(history, world, eventCount, key);
  },
  explainEvent(history, event) {
    // The outcome is the last note.
    for (const note of event.notes.toReversed()) {
      const explained = explainNote(history, event, note);
      if (explained !== null) return explained;
    }
    return null;
  },
  buildFigureViews(moment, { figure, since, isLive }) {
    if (figure !== 'placement' && figure !== 'attempts') return [];
    const epoch = getSchedulerStates(moment.world)[0]?.epoch ?? 0;
    const cache = reviewCache.get(moment.history) ?? new Map<number, SchedulingReview | null>();
    reviewCache.set(moment.history, cache);
    const getCachedReview = (event: number) => {
      if (!cache.has(event)) cache.set(event, reviewAttemptAtEvent(moment.history, event));
      return cache.get(event) ?? null;
    };
    const view = buildPlacementView(moment, { since, epoch, reviewAt: getCachedReview });
    const placement = ['placement', isLive ? dropOutdatedReviews(moment, view) : view] as const;
    return figure === 'placement'
      ? [placement]
      : [[figure, buildAttemptsFigure(moment)], placement];
  },
  actor: getSchedulerActor,
} satisfies QueryHandlers;

/**
 * Reviews by the event in which they ended. Every instant of a lesson shows them again, and each
 * needs a rewind to compute.
 */
const reviewCache = new WeakMap<RunHistory, Map<number, SchedulingReview | null>>();

/** Loads the board's code lazily, so that no lesson waits for it. */
function lazyBoardQuery<A, R>(
  pick: (queries: typeof import('./boardQueries')) => (moment: QueryContext, query: A) => R,
) {
  return async (moment: QueryContext, query: A) =>
    pick(await import('./boardQueries'))(moment, query);
}

/** Returns `default/web` for `pod/default/web`. */
function parsePodKey(selection: string): string | null {
  return /^pod\/([^/]+\/[^/]+)$/.exec(selection)?.[1] ?? null;
}

function getSchedulerActor(
  { history, world, eventCount }: QueryContext,
  address: string,
): StatechartActor | null {
  const name = /^scheduler\/([^/]+)$/.exec(address)?.[1];
  const state =
    name === undefined
      ? undefined
      : getSchedulerStates(world).find((scheduler) => scheduler.name === name);
  if (name === undefined || state === undefined) return null;
  const chart = state.cycle?.chart ?? { value: 'idle', context: {} };
  const { shape, definition } = attemptChart;
  const facts = state.cycle && { queued: state.cycle.queued, filtered: state.cycle.found };
  return {
    shape,
    value: String(chart.value),
    context: chart.context,
    evaluateGuard: (guard) =>
      facts !== null && createChart(definition).evaluateGuard(guard, { ...chart, context: facts }),
    isRunning: state.status === 'running',
    triggers: { DONE: 'work' },
    last() {
      const last = findLastTransition(history, eventCount, name);
      // Notes have one name for both transitions from PostFilter.
      const hasPreempted = history
        .event(last?.event ?? -1)
        ?.notes.some(({ reason }) => reason === 'preempted');
      const taken = shape.transitions.find(
        (transition) =>
          formatNotedTransition(transition) === last?.transition &&
          (transition.target === 'Preempt') === hasPreempted,
      );
      return last && { ...last, transition: taken?.id ?? '' };
    },
  };
}

/** Returns a pod's last attempt if a scheduler's state still has it. */
function findAttemptInState(world: ClusterWorld, key: string): SchedulingAttempt | null {
  for (const { queue, bindings, cycle } of getSchedulerStates(world)) {
    const queued =
      bindings.get(key)?.queued ??
      queue.pods.get(key) ??
      [cycle?.queued].find((item) => item !== undefined && getPodKey(item.pod) === key);
    if (queued?.last != null) return queued.last;
  }
  return null;
}

function getPodKey({ metadata }: Pod): string {
  return `${metadata.namespace}/${metadata.name}`;
}

/**
 * The scheduler forgets a bound pod, so this falls back to the state at the time of the decision.
 */
function findLatestAttempt(
  history: RunHistory,
  world: ClusterWorld,
  eventCount: number,
  key: string,
): SchedulingAttempt | null {
  const currentAttempt = findAttemptInState(world, key);
  const decisionEvent =
    currentAttempt === null ? findDecisionEvent(history, world, eventCount, key) : null;
  return decisionEvent === null
    ? currentAttempt
    : findAttemptInState(history.worldAt(decisionEvent + 1), key);
}

/** Returns the event in which a pod was scheduled or found unschedulable. */
function findDecisionEvent(
  history: RunHistory,
  world: ClusterWorld,
  eventCount: number,
  key: string,
  reason: 'scheduled' | 'unschedulable' = 'scheduled',
): number | null {
  const events = getSchedulerStates(world).flatMap(
    ({ name }) =>
      findLastNotedEvent(history, eventCount, reason, name, ({ data }) => data.pod === key) ?? [],
  );
  return events.length === 0 ? null : Math.max(...events);
}

function explainPod(
  history: RunHistory,
  world: ClusterWorld,
  eventCount: number,
  key: string,
): SchedulingExplanation | null {
  const stored = listStoredObjects(getNewestStore(listMembers(world)));
  const pod = stored.find(
    (item): item is Pod => item.kind === 'Pod' && getPodKey(item as Pod) === key,
  );
  if (pod === undefined) return null;
  const values = { pod: pod.metadata.name };
  const { nodeName = '', schedulerName = DEFAULT_SCHEDULER } = pod.spec;
  if (nodeName !== '') {
    const attempt = findLatestAttempt(history, world, eventCount, key);
    const isHere = attempt?.node === nodeName;
    return isHere
      ? explainAttempt(attempt, values, findDecisionEvent(history, world, eventCount, key))
      : null;
  }
  const responsible = getSchedulerStates(world).filter((item) => isResponsibleForPod(item, pod));
  if (responsible.length === 0)
    return createExplanation('podOfNobody', { ...values, scheduler: schedulerName });
  const leader = responsible.find((item) => item.status === 'running' && isLeading(item));
  if (leader === undefined)
    return createExplanation('noScheduler', { ...values, scheduler: schedulerName });
  const { cycle, bindings, queue } = leader;
  const binding = bindings.get(key);
  if (binding !== undefined)
    return createExplanation(binding.phase === 'PreBind' ? 'podPreBinding' : 'podBinding', {
      ...values,
      node: binding.node,
    });
  if (cycle !== null && getPodKey(cycle.queued.pod) === key)
    return createExplanation(
      'podSought',
      { ...values, scheduler: schedulerName },
      String(cycle.chart.value),
    );
  const queued = queue.pods.get(key);
  if (queued?.gate != null)
    return createExplanation('podGated', values, queued.gate.reasons.join(', '));
  if (queued?.last != null) {
    const refusalEvent = findDecisionEvent(history, world, eventCount, key, 'unschedulable');
    const at = refusalEvent === null ? undefined : history.event(refusalEvent)?.at;
    const valuesWithTime = { ...values, ...(at !== undefined && { tried: (at / 1e6).toFixed(1) }) };
    return explainAttempt(
      queued.last,
      valuesWithTime,
      refusalEvent,
      refusalEvent === null ? null : reviewAttemptAtEvent(history, refusalEvent),
    );
  }
  const condition = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return condition?.reason === 'SchedulerError'
    ? createExplanation('podRejected', values, condition.message)
    : createExplanation('podQueued', { ...values, scheduler: schedulerName });
}

/** Explains an attempt's result, with the reasons for and against each node. */
function explainAttempt(
  { node, nodes, tied, columns, feasible, refusals, message }: SchedulingAttempt,
  values: { readonly pod: string },
  event: number | null = null,
  review: SchedulingReview | null = null,
): SchedulingExplanation {
  // The scheduler stops at a node's first rejection. Later ones are listed because fixing the first
  // would expose them.
  const refusalsByNode = new Map(review?.nodes.map((item) => [item.name, item.refusals]));
  const scores = rankNodes(feasible, columns);
  const reasons = [
    ...scores.map((score) => createScoreReason(score, node, event)),
    ...refusals.flatMap((refusal) => [
      createRefusalReason('filteredOut', refusal.node, refusal, event),
      ...withoutCordonTaint(refusalsByNode.get(refusal.node) ?? [])
        .filter(({ plugin }) => plugin !== refusal.plugin)
        .map((item) => createRefusalReason('failsNext', refusal.node, item, null)),
    ]),
  ];
  if (node === '' && feasible.length > 0) return createExplanation('podUnscored', values, message);
  if (node === '') return createExplanation('podNowhere', { ...values, nodes }, message, reasons);
  const placementValues = { ...values, node, nodes };
  if (feasible.length === 1) return createExplanation('podOnlyNode', placementValues, '', reasons);
  const total = scores[0]?.total ?? 0;
  return tied.length > 1
    ? createExplanation('podDrawn', { ...placementValues, total, count: tied.length }, '', reasons)
    : createExplanation('podPlaced', { ...placementValues, total }, '', reasons);
}

function createScoreReason(
  { node, total, plugins }: NodeScore,
  chosen: string,
  event: number | null,
): Reason {
  const parts = plugins
    .map(({ plugin, weight, score }) => `${plugin} ${weight === 1 ? '' : `${weight}×`}${score}`)
    .join(', ');
  return createReason('total', { member: node, total, parts }, event, node === chosen);
}

function createRefusalReason(
  code: ReasonCode,
  node: string,
  refusal: PluginRefusal,
  event: number | null,
) {
  return { ...createReason(code, { member: node }, event), refusal };
}

function createReason(
  code: ReasonCode,
  values: Reason['values'],
  event: number | null,
  holds = false,
): Reason {
  return { code, values, holds, event, at: null };
}

function explainNote(
  history: RunHistory,
  event: SimEvent,
  { reason, data }: Note,
): SchedulingExplanation | null {
  const key = String(data.pod);
  const pod = key.slice(key.indexOf('/') + 1);
  const node = String(data.node);
  switch (reason) {
    case 'scheduled':
    case 'unschedulable': {
      const attempt = findAttemptInState(history.worldAt(event.id + 1), key);
      return attempt === null ? null : explainAttempt(attempt, { pod });
    }
    case 'preempted': {
      const victims = data.victims as readonly string[];
      return createExplanation(
        'podPreempts',
        { pod, node, count: victims.length },
        victims.join(', '),
      );
    }
    case 'bound':
      return createExplanation('podBound', { pod, node });
    case 'bindingRejected':
      return createExplanation('podRejected', { pod }, String(data.error));
    default:
      return null;
  }
}
