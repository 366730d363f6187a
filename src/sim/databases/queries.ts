import { type ChartShape, getChartShape } from '../base/kernel/chartShape';
import type { PendingEvent } from '../base/kernel/types';
import { explainEvent } from '../control-plane/etcd/explainEvent';
import type { ConsistencySpec, LaneSpec } from '../kube/config/consistencySpec';
import type {
  ChartField,
  ChartView,
  ClusterWorld,
  EntityStatechart,
  EventView,
  QueryContext,
  QueryHandlers,
  RunHistory,
  StatechartActor,
} from '../kube/contract/contract';
import { getEntityKind } from '../kube/contract/entities';
import { listEvidence } from './measure/evidence';
import { formatHistoryFile, getRecordedOperations } from './measure/historyFile';
import { getAdditionsViews, getLatencyViews, getReaderViews } from './measure/readers';
import { getLaneClients } from './measure/recordColumns';
import { getFractionAtMost, type PbsSetting, samplePbs } from './quorums';
import { type ActorAddress, getActorName, parseActorAddress } from './runtime/actor';
import { type ChartTransition, setTransitionSink } from './runtime/protocol';
import type { LaneClientState, RecordOutcome } from './runtime/workloadTypes';

/** Query handlers of the consistency cluster. */
export const queryHandlers = {
  kinds: ['lab'],
  queries: {
    /**
     * The statechart running inside an entity at the cursor: `lab/etcd/n1`,
     * `lab/always/n1/operation/c1#4`.
     */
    actor: (moment: QueryContext, { entity }: { readonly entity: string }) =>
      queryActor(moment, entity),
    /** The client operation that an event started or ended, in its state at the cursor. */
    operation: (moment: QueryContext, { event }: { readonly event: number }) =>
      queryOperation(moment, event),
    /** The cases of PACELC that the reads sent at these times have shown by the cursor. */
    pacelcEvidence: (moment: QueryContext, { sentAt }: { readonly sentAt: readonly number[] }) =>
      listEvidence(moment, sentAt),
    /** Monte Carlo estimate for a partial quorum, independent of the current run. */
    quorum: (_moment: QueryContext, query: QuorumQuery) => estimateQuorum(query),
    /** A lane's client history up to the cursor, as file text; null if there is no such lane. */
    recorded: queryRecordedHistory,
  },
  // The consistency cluster uses etcd's Raft, which emits the same notes.
  explainEvent,
  buildFigureViews: (moment) =>
    [...getReaderViews(moment), ...getLatencyViews(moment), ...getAdditionsViews(moment)].map(
      (view) => [view.id, view] as const,
    ),
  actor: getChartActor,
} satisfies QueryHandlers;

/** What the inspector shows about a consistency cluster entity besides its statechart. */

export interface LaneActorView {
  readonly chartId: string;
  /** The active state; null if the process is not running. */
  readonly value: string | null;
  /** The request that the chart handles; null for the entity's own chart. */
  readonly request: string | null;
  /** `old` is the value before the latest event; absent if it is unchanged or did not exist. */
  readonly fields: readonly (ChartField & { readonly old?: ChartField['value'] })[];
  /** The entity's timers in firing order. `name` is the type of the event that each delivers. */
  readonly timers: readonly { readonly at: number; readonly name: string; readonly key: string }[];
  /** The latest events, newest first, including those that the timeline hides. */
  readonly recent: readonly EventView[];
  /** The other charts inside the entity. */
  readonly others: readonly ActorLink[];
}

/** A statechart's address and its current state. */
export interface ActorLink {
  readonly id: string;
  readonly value: string | null;
}

function queryActor(moment: QueryContext, id: string): LaneActorView | null {
  const { history, world, eventCount } = moment;
  const address = parseActorAddress(id);
  const charts = address === null ? null : getEntityCharts(moment, address);
  const selected = charts?.find((chart) => matchesAddress(chart, address));
  if (address === null || charts === null || selected === undefined) return null;
  const newest = history.event(eventCount - 1);
  const previous =
    newest?.to !== address.entity
      ? undefined
      : getEntityCharts(
          { history, world: history.worldAt(eventCount - 1), at: newest.at },
          address,
        )?.find((chart) => matchesAddress(chart, address));
  return {
    chartId: selected.definition.id,
    value: selected.value,
    request: selected.request,
    fields: selected.fields.map((field) => ({ ...field, ...getOldValue(field, previous) })),
    timers: getPendingTimers(world, address.entity),
    recent: getRecentEvents(moment, address.entity),
    others: charts
      .filter((chart) => chart !== selected)
      .map((chart) => toActorLink(address.entity, chart)),
  };
}

function toActorLink(entity: string, chart: EntityStatechart): ActorLink {
  const name = getActorName(chart);
  return { id: name === '' ? entity : `${entity}/${name}`, value: chart.value };
}

function getOldValue({ name, value }: ChartField, previous: EntityStatechart | undefined) {
  const old = previous?.fields.find((field) => field.name === name);
  return old === undefined || old.value === value ? {} : { old: old.value };
}

const MAX_RECENT_EVENTS = 6;
/** Events further back than this do not count as recent. */
const MAX_LOOKBACK_EVENTS = 5_000;

function getRecentEvents({ history, eventCount }: QueryContext, entity: string): EventView[] {
  const events: EventView[] = [];
  for (
    let id = eventCount - 1;
    id >= Math.max(0, eventCount - MAX_LOOKBACK_EVENTS) && events.length < MAX_RECENT_EVENTS;
    id -= 1
  ) {
    const event = history.event(id);
    if (event?.to === entity || event?.from === entity) events.push(history.view(event));
  }
  return events;
}

/** Replaced and canceled timers are still in the queue and must be skipped. */
function getPendingTimers(world: ClusterWorld, entity: string): LaneActorView['timers'] {
  const activeTimers = world.entities.get(entity)?.timers ?? null;
  const due: PendingEvent[] = [];
  for (const pending of world.queue.items())
    if (
      pending.to === entity &&
      pending.key !== '' &&
      activeTimers?.get(pending.key) === pending.seq
    )
      due.push(pending);
  due.sort((a, b) => a.at - b.at || a.seq - b.seq);
  return due.map(({ at, body, key }) => ({ at, name: body.type, key }));
}

/** One client operation, from call to response. */
export interface OperationDetails {
  /** `lab/etcd/c1` and `lab/etcd/c1#4`. */
  readonly client: string;
  readonly request: string;
  readonly op: 'put' | 'get' | 'add';
  readonly key: string;
  /** The value written or read; null if there was no response or the key was never written. */
  readonly value: string | null;
  readonly call: number;
  /** null = still open. */
  readonly ret: number | null;
  readonly outcome: RecordOutcome | 'open';
  /** Exact error text; '' if there is none. */
  readonly error: string;
  /** Events in which it began and ended. */
  readonly called: number;
  readonly ended: number | null;
  /** The statecharts that currently handle the operation, on any node. */
  readonly charts: readonly ActorLink[];
}

function queryOperation(moment: QueryContext, id: number): OperationDetails | null {
  const { world, history } = moment;
  const client = history.event(id)?.to ?? '';
  if (!/^lab\/[^/]+\/[crs]\d+$/.test(client)) return null;
  // The cast is safe: the ID matched the pattern of lab clients.
  const state = world.entities.get(client)?.state as LaneClientState | undefined;
  if (state === undefined) return null;
  const { open, done } = state;
  const getCommonFields = ({
    operation,
    number,
    call,
    called,
  }: NonNullable<LaneClientState['open']>) => ({
    client,
    request: `${client}#${number}`,
    op: operation.op,
    key: operation.key,
    call,
    called,
    charts: findRequestCharts(moment, `${client}#${number}`),
  });
  if (open !== null && open.called === id) {
    const { operation } = open;
    const value = operation.op === 'get' ? null : operation.value;
    return { ...getCommonFields(open), value, ret: null, outcome: 'open', error: '', ended: null };
  }
  for (let i = done.length - 1; i >= 0; i -= 1) {
    const record = done.at(i);
    if (record === undefined || record.ended < id) return null;
    if (record.called !== id && record.ended !== id) continue;
    const value = record.operation.op === 'get' ? record.value : record.operation.value;
    const { ret, outcome, error, ended } = record;
    return { ...getCommonFields(record), value, ret, outcome, error, ended };
  }
  return null;
}

/** Returns the statecharts for a request on the nodes of the client's lane. */
function findRequestCharts(moment: QueryContext, request: string): ActorLink[] {
  const lane = request.slice(0, request.lastIndexOf('/'));
  const { lab } = moment.history.runContext.cluster;
  return (lab?.nodes ?? []).flatMap((node) => {
    const entity = `${lane}/${node}`;
    const charts = getEntityCharts(moment, { entity, chartId: null, request: null }) ?? [];
    return charts
      .filter((chart) => chart.request === request)
      .map((chart) => toActorLink(entity, chart));
  });
}

/** Returns the statechart at an address, for drawing. */
function getChartActor(moment: QueryContext, address: string): StatechartActor | null {
  const actor = findLaneActor(moment, address);
  if (actor === null) return null;
  const { definition, evaluateGuard, value, context, triggers } = actor;
  const shape = getChartShape(definition);
  const last = () => findLastTransition(moment, address, actor, shape);
  return { shape, evaluateGuard, value, context, triggers, isRunning: value !== null, last };
}

/** The parts of a run that are needed to find an actor. */
type ActorMoment = Pick<QueryContext, 'history' | 'world' | 'at'>;

/**
 * Returns a consistency cluster statechart at the cursor, or null if it does not exist or has
 * finished.
 */
function findLaneActor(moment: ActorMoment, id: string): EntityStatechart | null {
  const address = parseActorAddress(id);
  const actors = address === null ? null : getEntityCharts(moment, address);
  return actors?.find((chart) => matchesAddress(chart, address)) ?? null;
}

/** All charts inside the entity of an address, its own first. */
function getEntityCharts(
  { history, world, at }: ActorMoment,
  { entity }: ActorAddress,
): readonly EntityStatechart[] | null {
  const { runContext } = history;
  return (
    runContext.modules[getEntityKind(entity)]?.actors?.({ world, at, runContext }, entity) ?? null
  );
}

function matchesAddress(
  { definition, request }: EntityStatechart,
  address: ActorAddress | null,
): boolean {
  if (address?.chartId == null) return request === null;
  return definition.id === address.chartId && request === address.request;
}

/** Returns an actor's latest transition, or null if it has taken none. */
function findLastTransition(
  moment: ActorMoment,
  id: string,
  { request }: EntityStatechart,
  shape: ChartShape,
): ChartView['last'] {
  const { history, world } = moment;
  const address = parseActorAddress(id);
  if (address === null) return null;
  if (request !== null) return findLastRequestTransition(moment, address, shape);
  if (shape.id === 'client') return findLastClientTransition(history, world, address);
  const transitionIds = new Set(shape.transitions.map((transition) => transition.id));
  const taken =
    history.transitions?.last(address.entity, world.eventCount, (transition) =>
      transitionIds.has(transition),
    ) ?? null;
  return taken === null
    ? null
    : toLastTransition(history, taken.event, taken.transition, taken.because);
}

/** A client's last transition is derived from its operation history. */
function findLastClientTransition(
  history: RunHistory,
  world: ClusterWorld,
  { entity }: ActorAddress,
): ChartView['last'] {
  // The cast is safe: only lab clients run the client chart.
  const client = world.entities.get(entity)?.state as LaneClientState | undefined;
  if (client === undefined) return null;
  const { open, done } = client;
  if (open !== null) return toLastTransition(history, open.called, 'idle:DUE:0');
  const ended = history.event(done.at(done.length - 1)?.ended ?? -1);
  if (ended === undefined) return null;
  const eventType = ended.body.type === 'Response' ? 'Response' : 'GIVE_UP';
  return toLastTransition(history, ended.id, `waiting:${eventType}:0`);
}

/**
 * A request's chart never returns to an earlier state, so a binary search finds the event that
 * entered the current one.
 */
function findLastRequestTransition(
  moment: ActorMoment,
  address: ActorAddress,
  shape: ChartShape,
): ChartView['last'] {
  const { history, world } = moment;
  const called = findCallEvent(world, address.request ?? '');
  if (called === null) return null;
  const getStateValue = (pastWorld: ClusterWorld) =>
    getEntityCharts({ history, world: pastWorld, at: pastWorld.at }, address)?.find((candidate) =>
      matchesAddress(candidate, address),
    )?.value ?? null;
  const currentValue = getStateValue(world);
  let [low, high] = [called, world.eventCount];
  while (high - low > 1) {
    const middle = (low + high) >> 1;
    if (getStateValue(history.worldAt(middle)) === currentValue) high = middle;
    else low = middle;
  }
  const taken = recordTransitions(history, low).findLast(
    ({ chartId, from, event }) =>
      chartId === shape.id &&
      shape.transitions.some(
        (candidate) =>
          candidate.source === from &&
          candidate.event === event &&
          candidate.target === currentValue,
      ),
  );
  return taken === undefined
    ? null
    : toLastTransition(history, low, `${taken.from}:${taken.event}:0`);
}

/** Reruns one event and returns the transitions that statecharts take in it. */
function recordTransitions(history: RunHistory, eventCount: number): readonly ChartTransition[] {
  // Computes the preceding world first, so that its transitions are not recorded.
  history.worldAt(eventCount);
  const transitions: ChartTransition[] = [];
  setTransitionSink(transitions);
  try {
    history.rerun(eventCount);
  } finally {
    setTransitionSink(null);
  }
  return transitions;
}

/** Returns the event in which a request such as `lab/etcd/c1#4` was sent. */
function findCallEvent(world: ClusterWorld, request: string): number | null {
  const [client = '', number = ''] = request.split('#');
  const state = world.entities.get(client)?.state as LaneClientState | undefined;
  if (state === undefined) return null;
  const { open, done } = state;
  if (open?.number === Number(number)) return open.called;
  for (let i = done.length - 1; i >= 0; i -= 1)
    if (done.at(i)?.number === Number(number)) return done.at(i)?.called ?? null;
  return null;
}

function toLastTransition(
  history: RunHistory,
  id: number,
  transition: string,
  because = '',
): ChartView['last'] {
  const event = history.event(id);
  if (event === undefined) return null;
  return {
    transition,
    event: id,
    at: event.at,
    because: because === '' ? history.view(event).label : because,
  };
}

/** A partial quorum setting and the times to evaluate, in milliseconds. */
export interface QuorumQuery {
  readonly setting: PbsSetting;
  /** Times after a write's commit. */
  readonly waits: readonly number[];
  readonly latencies: readonly number[];
}

/** Fractions in [0, 1], one per requested time. */
export interface QuorumEstimate {
  readonly consistent: readonly number[];
  readonly reads: readonly number[];
  readonly writes: readonly number[];
}

/** Enough for a curve without visible noise, and quick enough for a slider. */
const TRIALS = 20_000;
const SEED = 1;

function estimateQuorum({ setting, waits, latencies }: QuorumQuery): QuorumEstimate {
  const sample = samplePbs(setting, SEED, TRIALS);
  return {
    consistent: waits.map((wait) => getFractionAtMost(sample.waits, wait)),
    reads: latencies.map((latency) => getFractionAtMost(sample.reads, latency)),
    writes: latencies.map((latency) => getFractionAtMost(sample.writes, latency)),
  };
}

function queryRecordedHistory(
  { history, world, at }: QueryContext,
  { lane, engine }: { readonly lane: string; readonly engine: string },
): { readonly text: string } | null {
  const { scenario, seed } = history.input;
  const { lab } = history.runContext.cluster;
  const laneSpec = lab?.lanes.find(({ name }) => name === lane);
  if (lab === null || laneSpec === undefined) return null;
  return { text: formatRecordedHistory({ scenario, seed, world, at, engine }, lab, laneSpec) };
}

/**
 * Formats a lane's history as a file that `orrery check` and the page can read. `at` is in
 * microseconds.
 */
export function formatRecordedHistory(
  run: {
    readonly scenario: { readonly id: string };
    readonly seed: number;
    readonly world: ClusterWorld;
    readonly at: number;
    /** Engine version, as carried in links. */
    readonly engine: string;
  },
  consistency: ConsistencySpec,
  lane: LaneSpec,
): string {
  const { scenario, seed, world, at, engine } = run;
  return formatHistoryFile(
    { scenario: scenario.id, seed, engine, lane: lane.name, title: lane.title.en, at },
    getRecordedOperations(getLaneClients(world, consistency, lane, 'c')),
  );
}
