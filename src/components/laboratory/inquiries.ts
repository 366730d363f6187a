import { type ChartShape, shapeOf } from '../../kernel/shape';
import type { Pending } from '../../kernel/types';
import type {
  Actor,
  Answers,
  ChartField,
  ChartView,
  ClusterWorld,
  EventView,
  InnerChart,
  Moment,
  Past,
} from '../contract';
import { explainEvent } from '../etcd/explain';
import { kindOf } from '../machines';
import { historyText, recordedOperations } from './measure/historyFile';
import { clientsOf } from './measure/ledger';
import { latenciesAt, readersAt } from './measure/readers';
import { type PbsSetting, samplePbs, shareUpTo } from './quorums';
import { type ActorAddress, actorName, parseActor } from './sim/actor';
import { hearTurns, type Turn } from './sim/replication';
import type { LabClientState, LabOutcome } from './sim/workloadTypes';
import type { LabSpec, LaneSpec } from './types';

/** What a laboratory answers when somebody looks closer. */
export const answers = {
  kinds: ['lab'],
  questions: {
    /** What runs inside an entity at the cursor: `lab/etcd/n1`, `lab/always/n1/operation/c1#4`. */
    actor: (moment: Moment, { entity }: { readonly entity: string }) => actorAnswer(moment, entity),
    /** The operation of a client that an event began or ended, as it stands at the cursor. */
    operation: (moment: Moment, { event }: { readonly event: number }) =>
      operationAnswer(moment, event),
    /** Monte Carlo of a partial quorum; has nothing to do with the run on the stage. */
    quorum: (_moment: Moment, ask: QuorumAsk) => estimateQuorum(ask),
    /** What the clients of a lane sent and heard until the cursor, as a file; null = no such lane. */
    recorded: recordedAnswer,
  },
  // Its Raft is etcd's and notes the same.
  explainEvent,
  scenery: (moment) =>
    [...readersAt(moment), ...latenciesAt(moment)].map((one) => [one.id, one] as const),
  actor: charted,
} satisfies Answers;

/** What the inspector asks about an entity of a laboratory, beyond its chart. */

export interface ActorAnswer {
  readonly machine: string;
  /** The active state; null = the process does not run. */
  readonly value: string | null;
  /** Null = the entity itself. */
  readonly request: string | null;
  /** `old` = what it was before the newest event; absent = the same, or it was not there. */
  readonly fields: readonly (ChartField & { readonly old?: ChartField['value'] })[];
  /** Timers of the entity in the order in which they ring; `name` is what the process hears then. */
  readonly timers: readonly { readonly at: number; readonly name: string; readonly key: string }[];
  /** Its newest events, newest first; those that the timeline leaves out, too. */
  readonly recent: readonly EventView[];
  /** The other charts inside the entity. */
  readonly others: readonly ActorLink[];
}

/** A chart by its address, and the state that it is in. */
export interface ActorLink {
  readonly id: string;
  readonly value: string | null;
}

function actorAnswer(place: Moment, id: string): ActorAnswer | null {
  const { history, world, step } = place;
  const address = parseActor(id);
  const all = address === null ? null : actorsAt(place, address);
  const own = all?.find((one) => isMeant(one, address));
  if (address === null || all === null || own === undefined) return null;
  const newest = history.event(step - 1);
  const was =
    newest?.to !== address.entity
      ? undefined
      : actorsAt({ history, world: history.worldAt(step - 1), at: newest.at }, address)?.find(
          (one) => isMeant(one, address),
        );
  return {
    machine: own.machine.id,
    value: own.value,
    request: own.request,
    fields: own.fields.map((field) => ({ ...field, ...oldOf(field, was) })),
    timers: timersOf(world, address.entity),
    recent: recentOf(place, address.entity),
    others: all.filter((one) => one !== own).map((one) => linkTo(address.entity, one)),
  };
}

function linkTo(entity: string, one: InnerChart): ActorLink {
  const name = actorName(one);
  return { id: name === '' ? entity : `${entity}/${name}`, value: one.value };
}

function oldOf({ name, value }: ChartField, was: InnerChart | undefined) {
  const old = was?.fields.find((one) => one.name === name);
  return old === undefined || old.value === value ? {} : { old: old.value };
}

const RECENT = 6;
/** A process that did nothing in so many events of its neighbours did nothing lately. */
const FAR_BACK = 5_000;

function recentOf({ history, step }: Moment, entity: string): EventView[] {
  const found: EventView[] = [];
  for (let id = step - 1; id >= Math.max(0, step - FAR_BACK) && found.length < RECENT; id -= 1) {
    const event = history.event(id);
    if (event?.to === entity || event?.from === entity) found.push(history.view(event));
  }
  return found;
}

/** Those that were replaced or cancelled are in the queue still, and mean nothing. */
function timersOf(world: ClusterWorld, entity: string): ActorAnswer['timers'] {
  const live = world.entities.get(entity)?.timers ?? null;
  const due: Pending[] = [];
  for (const one of world.queue.items())
    if (one.to === entity && one.key !== '' && live?.get(one.key) === one.seq) due.push(one);
  due.sort((a, b) => a.at - b.at || a.seq - b.seq);
  return due.map(({ at, body, key }) => ({ at, name: body.type, key }));
}

/** One operation of a client, from call to answer. */
export interface OperationAnswer {
  /** `lab/etcd/c1` and `lab/etcd/c1#4`. */
  readonly client: string;
  readonly request: string;
  readonly op: 'put' | 'get' | 'add';
  readonly key: string;
  /** What is written, or what was read; null = nothing was heard, or the key was never written. */
  readonly value: string | null;
  readonly call: number;
  /** null = still open. */
  readonly ret: number | null;
  readonly outcome: LabOutcome | 'open';
  /** Verbatim; '' = none. */
  readonly error: string;
  /** Events in which it began and ended. */
  readonly called: number;
  readonly ended: number | null;
  /** The charts that deal with it now, wherever they run. */
  readonly charts: readonly ActorLink[];
}

function operationAnswer(place: Moment, id: number): OperationAnswer | null {
  const { world, history } = place;
  const client = history.event(id)?.to ?? '';
  if (!/^lab\/[^/]+\/[crs]\d+$/.test(client)) return null;
  // Founded as a client of the laboratory.
  const state = world.entities.get(client)?.state as LabClientState | undefined;
  if (state === undefined) return null;
  const { open, done } = state;
  const common = ({ operation, number, call, called }: NonNullable<LabClientState['open']>) => ({
    client,
    request: `${client}#${number}`,
    op: operation.op,
    key: operation.key,
    call,
    called,
    charts: chartsOf(place, `${client}#${number}`),
  });
  if (open !== null && open.called === id) {
    const { operation } = open;
    const value = operation.op === 'get' ? null : operation.value;
    return { ...common(open), value, ret: null, outcome: 'open', error: '', ended: null };
  }
  for (let i = done.length - 1; i >= 0; i -= 1) {
    const one = done.at(i);
    if (one === undefined || one.ended < id) return null;
    if (one.called !== id && one.ended !== id) continue;
    const value = one.operation.op === 'get' ? one.value : one.operation.value;
    const { ret, outcome, error, ended } = one;
    return { ...common(one), value, ret, outcome, error, ended };
  }
  return null;
}

/** Nodes of the client's lane that have a chart for a request. */
function chartsOf(place: Moment, request: string): ActorLink[] {
  const lane = request.slice(0, request.lastIndexOf('/'));
  const { lab } = place.history.watched.cluster;
  return (lab?.nodes ?? []).flatMap((node) => {
    const entity = `${lane}/${node}`;
    const all = actorsAt(place, { entity, machine: null, request: null }) ?? [];
    return all.filter((one) => one.request === request).map((one) => linkTo(entity, one));
  });
}

/** The statechart at an address, as the page draws it. */
function charted(place: Moment, address: string): Actor | null {
  const actor = labActor(place, address);
  if (actor === null) return null;
  const { machine, holds, value, context, hand } = actor;
  const shape = shapeOf(machine);
  const last = () => lastOfActor(place, address, actor, shape);
  return { shape, holds, value, context, hand, isRunning: value !== null, last };
}

/** What of a run it takes to find an actor. */
type ActorPlace = Pick<Moment, 'history' | 'world' | 'at'>;

/** A statechart of the laboratory at the cursor; null = there is none of that name, or not any more. */
function labActor(place: ActorPlace, id: string): InnerChart | null {
  const address = parseActor(id);
  const actors = address === null ? null : actorsAt(place, address);
  return actors?.find((one) => isMeant(one, address)) ?? null;
}

/** All charts inside the entity of an address, its own first. */
function actorsAt(
  { history, world, at }: ActorPlace,
  { entity }: ActorAddress,
): readonly InnerChart[] | null {
  const { watched } = history;
  return watched.parts[kindOf(entity)]?.actors?.({ world, at, watched }, entity) ?? null;
}

function isMeant({ machine, request }: InnerChart, address: ActorAddress | null): boolean {
  if (address?.machine == null) return request === null;
  return machine.id === address.machine && request === address.request;
}

/** How a chart of the laboratory came to the state that it is in. */

/** The newest transition of an actor; null = none since it began. */
function lastOfActor(
  place: ActorPlace,
  id: string,
  { request }: InnerChart,
  shape: ChartShape,
): ChartView['last'] {
  const { history, world } = place;
  const address = parseActor(id);
  if (address === null) return null;
  if (request !== null) return lastOfRequest(place, address, shape);
  if (shape.id === 'client') return lastOfClient(history, world, address);
  const known = new Set(shape.transitions.map((one) => one.id));
  const taken =
    history.transitions?.last(address.entity, world.step, (one) => known.has(one)) ?? null;
  return taken === null ? null : told(history, taken.event, taken.transition, taken.because);
}

/** A client keeps what it has called and heard. */
function lastOfClient(
  history: Past,
  world: ClusterWorld,
  { entity }: ActorAddress,
): ChartView['last'] {
  // Founded as a client of the laboratory.
  const client = world.entities.get(entity)?.state as LabClientState | undefined;
  if (client === undefined) return null;
  const { open, done } = client;
  if (open !== null) return told(history, open.called, 'idle:DUE:0');
  const ended = history.event(done.at(done.length - 1)?.ended ?? -1);
  if (ended === undefined) return null;
  const how = ended.body.type === 'Response' ? 'Response' : 'GIVE_UP';
  return told(history, ended.id, `waiting:${how}:0`);
}

/** A request's chart never returns to a state that it has left, so the event that brought this one can be halved in. */
function lastOfRequest(
  place: ActorPlace,
  address: ActorAddress,
  shape: ChartShape,
): ChartView['last'] {
  const { history, world } = place;
  const called = calledIn(world, address.request ?? '');
  if (called === null) return null;
  const valueIn = (then: ClusterWorld) =>
    actorsAt({ history, world: then, at: then.at }, address)?.find((one) => isMeant(one, address))
      ?.value ?? null;
  const now = valueIn(world);
  let [early, late] = [called, world.step];
  while (late - early > 1) {
    const middle = (early + late) >> 1;
    if (valueIn(history.worldAt(middle)) === now) late = middle;
    else early = middle;
  }
  const way = turnsIn(history, early).findLast(
    ({ machine, from, event }) =>
      machine === shape.id &&
      shape.transitions.some(
        (one) => one.source === from && one.event === event && one.target === now,
      ),
  );
  return way === undefined ? null : told(history, early, `${way.from}:${way.event}:0`);
}

/** The steps that charts take in one event. */
function turnsIn(history: Past, step: number): readonly Turn[] {
  // Reaching the world before it is not what is listened to.
  history.worldAt(step);
  const turns: Turn[] = [];
  hearTurns(turns);
  try {
    history.rerun(step);
  } finally {
    hearTurns(null);
  }
  return turns;
}

/** Event in which a client's request was sent: 4 of `lab/etcd/c1#4`. */
function calledIn(world: ClusterWorld, request: string): number | null {
  const [client = '', number = ''] = request.split('#');
  const state = world.entities.get(client)?.state as LabClientState | undefined;
  if (state === undefined) return null;
  const { open, done } = state;
  if (open?.number === Number(number)) return open.called;
  for (let i = done.length - 1; i >= 0; i -= 1)
    if (done.at(i)?.number === Number(number)) return done.at(i)?.called ?? null;
  return null;
}

function told(history: Past, id: number, transition: string, because = ''): ChartView['last'] {
  const event = history.event(id);
  if (event === undefined) return null;
  return {
    transition,
    event: id,
    at: event.at,
    because: because === '' ? history.view(event).label : because,
  };
}

/** A partial quorum and the times that are asked about, in milliseconds. */
export interface QuorumAsk {
  readonly setting: PbsSetting;
  /** Times after a write's commit. */
  readonly waits: readonly number[];
  readonly latencies: readonly number[];
}

/** Shares in [0, 1], one for each time. */
export interface QuorumAnswer {
  readonly consistent: readonly number[];
  readonly reads: readonly number[];
  readonly writes: readonly number[];
}

/** Enough for a curve without visible noise, and quick enough for a slider. */
const TRIALS = 20_000;
const SEED = 1;

function estimateQuorum({ setting, waits, latencies }: QuorumAsk): QuorumAnswer {
  const sample = samplePbs(setting, SEED, TRIALS);
  return {
    consistent: waits.map((wait) => shareUpTo(sample.waits, wait)),
    reads: latencies.map((latency) => shareUpTo(sample.reads, latency)),
    writes: latencies.map((latency) => shareUpTo(sample.writes, latency)),
  };
}

function recordedAnswer(
  { history, world, at }: Moment,
  { lane, engine }: { readonly lane: string; readonly engine: string },
): { readonly text: string } | null {
  const { scenario, seed } = history.input;
  const { lab } = history.watched.cluster;
  const found = lab?.lanes.find(({ name }) => name === lane);
  if (lab === null || found === undefined) return null;
  return { text: recordedText({ scenario, seed, world, at, engine }, lab, found) };
}

/** A lane's history as a file that `npm run sim -- check` and the page read. `at` in microseconds. */
export function recordedText(
  run: {
    readonly scenario: { readonly id: string };
    readonly seed: number;
    readonly world: ClusterWorld;
    readonly at: number;
    /** Number of the engine, as links carry it. */
    readonly engine: string;
  },
  lab: LabSpec,
  lane: LaneSpec,
): string {
  const { scenario, seed, world, at, engine } = run;
  return historyText(
    { scenario: scenario.id, seed, engine, lane: lane.name, title: lane.title.en, at },
    recordedOperations(clientsOf(world, lab, lane, 'c')),
  );
}
