import type { Micros } from '../../kernel/types';
import { keyOf } from '../../kube/api';
import { isLeading } from '../../kube/client/leaderElection';
import { microTime } from '../../kube/time';
import type { KubeEvent, KubeObject, Node, Pod } from '../../kube/types';
import { storedObjects } from '../apiserver/objects';
import type { Moment } from '../contract';
import { membersIn, newestStore } from '../etcd/members';
import { runIndex } from '../noted';
import { type MatrixView, matrixOf, ZONE } from './matrixView';
import { type Case, packingOf, profilesOf, topologyOf } from './nodeViews';
import { reviewAt, reviewOf, schedulersIn, searcherAt, snapshotFrom } from './review';
import { expressionOf, schedulerNameOf, type WrittenProfile } from './schedulerConfig';
import { ALL_EVENTS } from './sim/framework';
import { priorityOf } from './sim/nodeCache';
import { fetchCel } from './sim/plugins/expression';
import { allocatableOf, plus, requestsOf } from './sim/podRequests';
import { isResponsible, profileFor, profileOf } from './sim/profile';
import { flushedAt } from './sim/schedulingQueue';
import type { Amounts, PluginRefusal, QueuedPod, SchedulerState } from './types';

/** What the board asks of a run. Pods go by their keys, `default/web`. */

export interface Board {
  /** The one that was asked for if it exists, else one that was refused, else the last that was placed; null = none. */
  readonly pod: Pod | null;
  readonly hasScheduler: boolean;
  /** The oldest first. */
  readonly attempts: readonly Tried[];
  /** Those without a node first. */
  readonly choices: Some<{ readonly key: string; readonly node: string }>;
  readonly pods: number;
  readonly queues: readonly Queue[];
  /** They ask for a scheduler that there is not. */
  readonly unowned: Some<{ readonly key: string; readonly schedulerName: string }>;
}
export interface Some<T> {
  readonly first: readonly T[];
  readonly count: number;
}
export interface Tried {
  /** In which the search ended. */
  readonly event: number;
  readonly at: Micros;
}
export type Lane = 'inFlight' | 'active' | 'backoff' | 'unschedulable' | 'gated';
export interface Queue {
  readonly scheduler: string;
  readonly isWorking: boolean;
  readonly lanes: Readonly<Record<Lane, Some<Waiting>>>;
}
export interface Waiting extends Pick<QueuedPod, 'attempts' | 'since'> {
  readonly key: string;
  readonly priority: number;
  /** Where its search or its binding is; '' = it is in the queue. */
  readonly phase: string;
  /** When time alone moves it on; null = never. */
  readonly until: Micros | null;
  readonly gate: PluginRefusal | null;
  /** What the plugins that refused it have registered: actions by resources. */
  readonly wokenBy: Readonly<Record<string, readonly string[]>>;
}

export const CHOICES = 50;
const IN_A_LANE = 6;

/** `search`: a part of the keys that are offered. */
export function board(
  moment: Moment,
  ask: { readonly pod: string; readonly search: string },
): Board {
  const { history, step, world } = moment;
  const index = triesOf(history);
  const tries = (pod: Pod) => (index.get(keyOf(pod)) ?? []).filter(({ event }) => event < step);
  const last = (pod: Pod) => tries(pod).at(-1)?.event ?? -1;
  const found = boardOf(storedAt(moment).filter(isPod), schedulersIn(world), last, ask);
  const all = found.pod === null ? [] : tries(found.pod);
  // An earlier pod may have had the same name.
  const first = all.findIndex((one) => {
    one.uid ??= searcherAt(history, one.event)?.cycle?.queued.pod.metadata.uid ?? '';
    return one.uid === found.pod?.metadata.uid;
  });
  return {
    ...found,
    attempts: first < 0 ? [] : all.slice(first).map(({ event, at }) => ({ event, at })),
  };
}

const triesOf = runIndex(
  () => new Map<string, (Tried & { uid?: string })[]>(),
  (index, { id, at, notes }) => {
    for (const { reason, data } of notes)
      if (reason === 'scheduled' || reason === 'unschedulable')
        index.set(String(data.pod), [...(index.get(String(data.pod)) ?? []), { event: id, at }]);
  },
);

/** `lastTry`: the event in which a pod was tried last; -1 = never. */
export function boardOf(
  pods: readonly Pod[],
  schedulers: readonly SchedulerState[],
  lastTry: (pod: Pod) => number,
  ask: Parameters<typeof board>[1],
): Omit<Board, 'attempts'> {
  const all = pods.map((pod) => ({
    pod,
    key: keyOf(pod),
    node: pod.spec.nodeName ?? '',
    last: lastTry(pod),
  }));
  const waiting = all.filter(({ node }) => node === '');
  const sorted = [
    ...waiting,
    ...all.filter(({ node }) => node !== '').sort((a, b) => b.last - a.last),
  ];
  const shown =
    all.find(({ key }) => key === ask.pod) ?? sorted.find(({ last }) => last >= 0) ?? sorted[0];
  const offered = sorted.filter(({ key }) => key.includes(ask.search));
  const isOwned = (pod: Pod) => schedulers.some((one) => isResponsible(one, pod));
  const unowned = waiting.filter(({ pod }) => !isOwned(pod));
  return {
    pod: shown?.pod ?? null,
    hasScheduler: shown !== undefined && isOwned(shown.pod),
    choices: some(offered, CHOICES, ({ key, node }) => ({ key, node })),
    pods: pods.length,
    queues: inCharge(schedulers).map(queueOf),
    unowned: some(unowned, IN_A_LANE, ({ key, pod }) => ({
      key,
      schedulerName: schedulerNameOf(pod.spec),
    })),
  };
}

function some<T, U>(all: readonly T[], most: number, view: (one: T) => U): Some<U> {
  return { first: all.slice(0, most).map(view), count: all.length };
}

function isWorking(state: SchedulerState): boolean {
  return state.status === 'running' && isLeading(state);
}

/** All that work; and of copies of which none does, one. */
function inCharge(schedulers: readonly SchedulerState[]): readonly SchedulerState[] {
  const duty = ({ configuration }: SchedulerState) =>
    configuration.profiles.map(schedulerNameOf).join();
  return schedulers.filter((one) => {
    const copies = schedulers.filter((other) => duty(other) === duty(one));
    return copies.some(isWorking) ? isWorking(one) : one === copies[0];
  });
}

function queueOf(state: SchedulerState): Queue {
  const { queue, cycle, bindings } = state;
  const inPart = (part: QueuedPod['part']) =>
    [...queue.order[part].values()].flatMap((key) => queue.pods.get(key) ?? []);
  const phases = new Map([...bindings.values()].map(({ queued, node }) => [queued, `→ ${node}`]));
  if (cycle !== null) phases.set(cycle.queued, String(cycle.chart.value));
  const lane = (pods: readonly QueuedPod[], until: (one: QueuedPod) => Micros | null) =>
    some(pods, IN_A_LANE, (one) => ({
      key: keyOf(one.pod),
      priority: priorityOf(one.pod),
      attempts: one.attempts,
      since: one.since,
      phase: phases.get(one) ?? '',
      until: isWorking(state) ? until(one) : null,
      gate: one.gate,
      wokenBy: wakingsOf(state, one),
    }));
  const parked = inPart('unschedulablePods');
  return {
    scheduler: state.name,
    isWorking: isWorking(state),
    lanes: {
      inFlight: lane([...phases.keys()], () => null),
      active: lane(inPart('activeQ'), () => null),
      backoff: lane([...inPart('backoffQ'), ...inPart('errorBackoffQ')], (one) => one.backoffEnd),
      unschedulable: lane(
        parked.filter(({ gate }) => gate === null),
        (one) => flushedAt(one, state.worksSince ?? 0),
      ),
      gated: lane(
        parked.filter(({ gate }) => gate !== null),
        () => null,
      ),
    },
  };
}

function wakingsOf(state: SchedulerState, { pod, gate, refusedBy }: QueuedPod): Waiting['wokenBy'] {
  const asked = gate === null ? refusedBy : [gate.plugin];
  const found: Record<string, readonly string[]> = {};
  for (const { plugin } of profileFor(state, pod).filter((one) => asked.includes(one.plugin.name)))
    for (const { resource, actions } of plugin.wokenBy ?? ALL_EVENTS)
      found[resource] = [...new Set([...(found[resource] ?? []), ...actions])];
  return found;
}

interface About {
  readonly pod: string;
  /** Of an attempt; absent = on what is stored now. */
  readonly event?: number | undefined;
}

/** `before`: the attempt that it is compared with; `was` is the pod as that one saw it. */
export function matrix(
  moment: Moment,
  ask: About & { readonly before?: number | undefined },
): (MatrixView & { readonly was: Pod | null; readonly isTried: boolean }) | null {
  const { history } = moment;
  const review =
    ask.event === undefined
      ? onCase(moment, ask, ({ scheduler, pod, snapshot }) =>
          reviewOf(profileFor(scheduler, pod), pod, snapshot),
        )
      : reviewAt(history, ask.event);
  const before = ask.before === undefined ? null : reviewAt(history, ask.before);
  return (
    review && {
      ...matrixOf(review, before),
      was: before?.pod ?? null,
      isTried: ask.event !== undefined,
    }
  );
}

/** The same search under a profile that no scheduler has yet. */
export async function trial(moment: Moment, ask: About & { readonly profile: WrittenProfile }) {
  const found = onCase(moment, ask, (one) => one);
  if (found === null) return null;
  if (expressionOf(ask.profile) !== undefined) await fetchCel();
  return matrixOf(
    reviewOf(profileOf(found.scheduler.release, ask.profile), found.pod, found.snapshot),
  );
}

export function packing(moment: Moment, ask: About) {
  return onCase(moment, ask, packingOf);
}

export function topology(moment: Moment, ask: About & Parameters<typeof topologyOf>[1]) {
  return onCase(moment, ask, (found) => topologyOf(found, ask));
}

export function profiles(moment: Moment, ask: About & { readonly sides: readonly string[] }) {
  const written = inCharge(schedulersIn(moment.world)).flatMap((one) => one.configuration.profiles);
  return onCase(moment, ask, (found) => profilesOf(found, written, ask.sides));
}

/** All events, pods and nodes as rows of a spreadsheet, with what a placement is calculated from. */
export function sheets(moment: Moment, _: object) {
  const objects = storedAt(moment);
  const pods = objects.filter(isPod);
  const amounts = <T>(what: string, of: (thing: T) => Amounts) => ({
    [`cpu ${what} (cores)`]: (thing: T) => (of(thing).cpu ?? 0) / 1_000,
    [`memory ${what} (MiB)`]: (thing: T) => (of(thing).memory ?? 0) / 2 ** 20,
  });
  const written = (labels = {}) =>
    Object.entries(labels)
      .map((pair) => pair.join('='))
      .join(' ');
  const isReady = ({ status }: Pod | Node) =>
    status.conditions?.some((one) => one.type === 'Ready' && one.status === 'True') === true;
  const podsOn = ({ metadata }: Node) =>
    pods.filter(
      ({ spec, status }) =>
        spec.nodeName === metadata.name && !/^(Succeeded|Failed)$/.test(status.phase ?? ''),
    );
  const events = objects
    .filter((one): one is KubeEvent => one.kind === 'Event')
    // The store has them by name.
    .sort((a, b) => Number(firstSeen(a) > firstSeen(b)) - Number(firstSeen(a) < firstSeen(b)));
  const nodes = objects.filter((one): one is Node => one.kind === 'Node');
  return {
    events: sheet(events, {
      time: firstSeen,
      from: (event) => event.source.component ?? event.reportingComponent,
      object: ({ involvedObject: { kind, name } }) => `${kind?.toLowerCase()}/${name}`,
      type: (event) => event.type,
      reason: (event) => event.reason,
      count: (event) => event.series?.count ?? event.count ?? 1,
      message: (event) => event.message,
    }),
    pods: sheet(pods, {
      namespace: (pod) => pod.metadata.namespace,
      pod: (pod) => pod.metadata.name,
      node: (pod) => pod.spec.nodeName,
      phase: (pod) => pod.status.phase,
      ready: isReady,
      ...amounts('requested', (pod: Pod) => requestsOf(pod).requests),
      priority: priorityOf,
      image: (pod) => pod.spec.containers[0]?.image,
      labels: (pod) => written(pod.metadata.labels),
    }),
    nodes: sheet(nodes, {
      node: (node) => node.metadata.name,
      zone: (node) => node.metadata.labels?.[ZONE],
      ready: isReady,
      pods: (node) => podsOn(node).length,
      ...amounts('requested', (node: Node) =>
        podsOn(node).reduce((sum, pod) => plus(sum, requestsOf(pod).requests), {}),
      ),
      ...amounts('allocatable', allocatableOf),
      taints: (node) =>
        node.spec.taints
          ?.map(({ key, value, effect }) => `${key}${value ? `=${value}` : ''}:${effect}`)
          .join(' '),
      labels: (node) => written(node.metadata.labels),
    }),
  };
}

/** The names of the columns, also where there is nothing, then a row for each thing. */
function sheet<T>(
  things: readonly T[],
  columns: Record<string, (thing: T) => unknown>,
): string[][] {
  const row = (thing: T) => Object.values(columns).map((cell) => String(cell(thing) ?? ''));
  return [Object.keys(columns), ...things.map(row)];
}

/** null = there is no such pod, or no scheduler at all. */
function onCase<T>(moment: Moment, { pod: key, event }: About, view: (found: Case) => T): T | null {
  if (event !== undefined) {
    const scheduler = searcherAt(moment.history, event);
    if (scheduler?.cycle == null) return null;
    const { queued, snapshot } = scheduler.cycle;
    return view({ scheduler, pod: queued.pod, snapshot, home: '' });
  }
  const objects = storedAt(moment);
  const stored = objects.filter(isPod).find((one) => keyOf(one) === key);
  if (stored === undefined) return null;
  const all = inCharge(schedulersIn(moment.world));
  const scheduler = all.find((one) => isResponsible(one, stored)) ?? all[0];
  if (scheduler === undefined) return null;
  // A pod that has its node is lifted off it: it would be in its own way.
  const { nodeName: home = '', ...spec } = stored.spec;
  const snapshot = snapshotFrom(objects.filter((one) => one !== stored));
  return view({ scheduler, pod: { ...stored, spec }, snapshot, home });
}

/** `2026-01-01 09:00:05.120`. Most events have their time in whole seconds, but the nanoseconds in their names. */
function firstSeen({ metadata, eventTime, firstTimestamp }: KubeEvent): string {
  const nanos = /\.([\da-f]{16})$/.exec(metadata.name)?.[1];
  const time =
    nanos === undefined
      ? (eventTime ?? firstTimestamp ?? '')
      : microTime(0, Number(BigInt(`0x${nanos}`) / 1_000n));
  return time.replace('T', ' ').replace('Z', '').slice(0, 23);
}

function storedAt({ world }: Moment): readonly KubeObject[] {
  return storedObjects(newestStore(membersIn(world)));
}

function isPod(object: KubeObject): object is Pod {
  return object.kind === 'Pod';
}
