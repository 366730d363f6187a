import { shapeOf } from '../../kernel/shape';
import type { Note, SimEvent } from '../../kernel/types';
import { isLeading } from '../../kube/client/leaderElection';
import type { Pod } from '../../kube/types';
import { storedObjects } from '../apiserver/objects';
import type { Actor, Answers, ClusterWorld, Moment, Past } from '../contract';
import { membersIn, newestStore } from '../etcd/members';
import { type Explanation, explanation, type Reason as ReasonOf } from '../explanation';
import { lastNoted, lastTransition } from '../noted';
import { distinctRefusals } from './distinctRefusals';
import { placementAt } from './placement';
import { reviewAt, schedulersIn } from './review';
import { DEFAULT_SCHEDULER } from './schedulerConfig';
import { schedulingChart } from './sim/cycle';
import { isResponsible } from './sim/profile';
import type { Attempt, NodeScore, PluginRefusal, Review } from './types';

/** Why a pod is where it is, or why it is nowhere yet. */
type Sentence =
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

type Why = Explanation<Sentence, ReasonCode>;
type Reason = ReasonOf<ReasonCode>;

export const answers = {
  kinds: ['scheduler'],
  questions: {
    /** Everything that the newest search for a pod's node has found out; null = there was none. */
    schedulingAttempt: ({ history, world, step }, { pod }: { readonly pod: string }) =>
      newestAttempt(history, world, step, keyIn(pod) ?? pod),
    /** The newest search for a pod's node, with every filter's verdict on every node; null = there was none. */
    schedulingReview: ({ history, world, step }, { pod }: { readonly pod: string }) => {
      const ends = (['scheduled', 'unschedulable'] as const).flatMap(
        (reason) => decisionOf(history, world, step, keyIn(pod) ?? pod, reason) ?? [],
      );
      return ends.length === 0 ? null : reviewAt(history, Math.max(...ends));
    },
    schedulingBoard: ofBoard(({ board }) => board),
    schedulingMatrix: ofBoard(({ matrix }) => matrix),
    schedulingTrial: ofBoard(({ trial }) => trial),
    schedulingPacking: ofBoard(({ packing }) => packing),
    schedulingSheets: ofBoard(({ sheets }) => sheets),
    schedulingTopology: ofBoard(({ topology }) => topology),
    schedulingProfiles: ofBoard(({ profiles }) => profiles),
  },
  explain({ history, world, step }, selection) {
    const key = keyIn(selection);
    return key === null ? null : explainPod(history, world, step, key);
  },
  explainEvent(history, event) {
    // What has come of it is noted last.
    for (const note of event.notes.toReversed()) {
      const said = explainNote(history, event, note);
      if (said !== null) return said;
    }
    return null;
  },
  scenery(moment, { figure, since }) {
    if (figure !== 'placement') return [];
    const epoch = schedulersIn(moment.world)[0]?.epoch ?? 0;
    const known = reviews.get(moment.history) ?? new Map<number, Review | null>();
    reviews.set(moment.history, known);
    const kept = (event: number) => {
      if (!known.has(event)) known.set(event, reviewAt(moment.history, event));
      return known.get(event) ?? null;
    };
    return [[figure, placementAt(moment, { since, epoch, reviewAt: kept })]];
  },
  actor: schedulingActor,
} satisfies Answers;

/** By the events that they ended in: every instant of a lesson shows them again, and each costs a way back in time. */
const reviews = new WeakMap<Past, Map<number, Review | null>>();

/** No lesson waits for what only the board asks. */
function ofBoard<A, R>(pick: (all: typeof import('./board')) => (moment: Moment, ask: A) => R) {
  return async (moment: Moment, ask: A) => pick(await import('./board'))(moment, ask);
}

/** `default/web` of `pod/default/web`. */
function keyIn(selection: string): string | null {
  return /^pod\/([^/]+\/[^/]+)$/.exec(selection)?.[1] ?? null;
}

const SHAPE = shapeOf(schedulingChart.machine);

function schedulingActor({ history, world, step }: Moment, address: string): Actor | null {
  const name = /^scheduler\/([^/]+)$/.exec(address)?.[1];
  const state =
    name === undefined ? undefined : schedulersIn(world).find((one) => one.name === name);
  if (name === undefined || state === undefined) return null;
  const chart = state.cycle?.chart ?? { value: 'idle', context: {} };
  return {
    shape: SHAPE,
    value: String(chart.value),
    context: chart.context,
    holds: (guard) => schedulingChart.holds(guard, chart),
    isRunning: state.status === 'running',
    hand: Object.fromEntries(schedulingChart.machine.events.map((type) => [type, 'work'])),
    last: () => lastTransition(history, step, name),
  };
}

/** What a scheduler has found out about a pod, as far as it still knows. */
function attemptIn(world: ClusterWorld, key: string): Attempt | null {
  for (const { queue, bindings, cycle } of schedulersIn(world)) {
    const queued =
      bindings.get(key)?.queued ??
      queue.pods.get(key) ??
      [cycle?.queued].find((one) => one !== undefined && keyOfPod(one.pod) === key);
    if (queued?.last != null) return queued.last;
  }
  return null;
}

function keyOfPod({ metadata }: Pod): string {
  return `${metadata.namespace}/${metadata.name}`;
}

/** It forgets a pod that has its node: then the moment of the decision is looked at again. */
function newestAttempt(
  history: Past,
  world: ClusterWorld,
  step: number,
  key: string,
): Attempt | null {
  const known = attemptIn(world, key);
  const decided = known === null ? decisionOf(history, world, step, key) : null;
  return decided === null ? known : attemptIn(history.worldAt(decided + 1), key);
}

/** The event in which a pod got its node, or was refused by all. */
function decisionOf(
  history: Past,
  world: ClusterWorld,
  step: number,
  key: string,
  reason: 'scheduled' | 'unschedulable' = 'scheduled',
): number | null {
  const events = schedulersIn(world).flatMap(
    ({ name }) => lastNoted(history, step, reason, name, ({ data }) => data.pod === key) ?? [],
  );
  return events.length === 0 ? null : Math.max(...events);
}

function explainPod(history: Past, world: ClusterWorld, step: number, key: string): Why | null {
  const stored = storedObjects(newestStore(membersIn(world)));
  const pod = stored.find((one): one is Pod => one.kind === 'Pod' && keyOfPod(one as Pod) === key);
  if (pod === undefined) return null;
  const values = { pod: pod.metadata.name };
  const { nodeName = '', schedulerName = DEFAULT_SCHEDULER } = pod.spec;
  if (nodeName !== '') {
    const attempt = newestAttempt(history, world, step, key);
    const isHere = attempt?.node === nodeName;
    return isHere ? explainAttempt(attempt, values, decisionOf(history, world, step, key)) : null;
  }
  const responsible = schedulersIn(world).filter((one) => isResponsible(one, pod));
  if (responsible.length === 0)
    return explanation('podOfNobody', { ...values, scheduler: schedulerName });
  const working = responsible.find((one) => one.status === 'running' && isLeading(one));
  if (working === undefined)
    return explanation('noScheduler', { ...values, scheduler: schedulerName });
  const { cycle, bindings, queue } = working;
  const binding = bindings.get(key);
  if (binding !== undefined)
    return explanation(binding.phase === 'PreBind' ? 'podPreBinding' : 'podBinding', {
      ...values,
      node: binding.node,
    });
  if (cycle !== null && keyOfPod(cycle.queued.pod) === key)
    return explanation(
      'podSought',
      { ...values, scheduler: schedulerName },
      String(cycle.chart.value),
    );
  const queued = queue.pods.get(key);
  if (queued?.gate != null) return explanation('podGated', values, queued.gate.reasons.join(', '));
  if (queued?.last != null) {
    const refused = decisionOf(history, world, step, key, 'unschedulable');
    const at = refused === null ? undefined : history.event(refused)?.at;
    const dated = { ...values, ...(at !== undefined && { tried: (at / 1e6).toFixed(1) }) };
    return explainAttempt(
      queued.last,
      dated,
      refused,
      refused === null ? null : reviewAt(history, refused),
    );
  }
  const condition = pod.status?.conditions?.find(({ type }) => type === 'PodScheduled');
  return condition?.reason === 'SchedulerError'
    ? explanation('podRejected', values, condition.message)
    : explanation('podQueued', { ...values, scheduler: schedulerName });
}

/** What a search has decided, and what spoke for and against each node. */
function explainAttempt(
  { node, nodes, tied, scores, feasible, refusals, message }: Attempt,
  values: { readonly pod: string },
  event: number | null = null,
  review: Review | null = null,
): Why {
  // The scheduler stops at a node's first refusal, and whoever mends that meets the next.
  const all = new Map(review?.nodes.map((one) => [one.name, one.refusals]));
  const reasons = [
    ...scores.map((score) => ofScore(score, node, event)),
    ...refusals.flatMap((refusal) => [
      ofRefusal('filteredOut', refusal.node, refusal, event),
      ...distinctRefusals(all.get(refusal.node) ?? [])
        .filter(({ plugin }) => plugin !== refusal.plugin)
        .map((one) => ofRefusal('failsNext', refusal.node, one, null)),
    ]),
  ];
  if (node === '' && feasible.length > 0) return explanation('podUnscored', values, message);
  if (node === '') return explanation('podNowhere', { ...values, nodes }, message, reasons);
  const place = { ...values, node, nodes };
  if (feasible.length === 1) return explanation('podOnlyNode', place, '', reasons);
  const total = scores[0]?.total ?? 0;
  return tied.length > 1
    ? explanation('podDrawn', { ...place, total, count: tied.length }, '', reasons)
    : explanation('podPlaced', { ...place, total }, '', reasons);
}

function ofScore(
  { node, total, plugins }: NodeScore,
  chosen: string,
  event: number | null,
): Reason {
  const parts = plugins
    .map(({ plugin, weight, score }) => `${plugin} ${weight === 1 ? '' : `${weight}×`}${score}`)
    .join(', ');
  return reason('total', { member: node, total, parts }, event, node === chosen);
}

function ofRefusal(code: ReasonCode, node: string, refusal: PluginRefusal, event: number | null) {
  return { ...reason(code, { member: node }, event), refusal };
}

function reason(
  code: ReasonCode,
  values: Reason['values'],
  event: number | null,
  holds = false,
): Reason {
  return { code, values, holds, event, at: null };
}

function explainNote(history: Past, event: SimEvent, { reason, data }: Note): Why | null {
  const key = String(data.pod);
  const pod = key.slice(key.indexOf('/') + 1);
  const node = String(data.node);
  switch (reason) {
    case 'scheduled':
    case 'unschedulable': {
      const attempt = attemptIn(history.worldAt(event.id + 1), key);
      return attempt === null ? null : explainAttempt(attempt, { pod });
    }
    case 'preempted': {
      const victims = data.victims as readonly string[];
      return explanation('podPreempts', { pod, node, count: victims.length }, victims.join(', '));
    }
    case 'bound':
      return explanation('podBound', { pod, node });
    case 'bindingRejected':
      return explanation('podRejected', { pod }, String(data.error));
    default:
      return null;
  }
}
