import type { Chart } from '../kernel/machine';
import type { Limit } from '../kernel/run';
import type { ChartShape } from '../kernel/shape';
import type {
  Body,
  Component,
  EntityId,
  EventId,
  Micros,
  Script,
  SimEvent,
  System,
  World,
} from '../kernel/types';
import type { Addon } from '../kube/api';
import type { Deed } from './dispatch';
import type { Explanation } from './explanation';
import type { NetworkState } from './network/sim/state';
import type { FlightView, NetworkView } from './network/types';
import type { ClusterSpec, KubeSpec } from './spec';

/**
 * The bystander's view: what panels draw. Plain data, one object per key of a frame; every object is
 * replaced, never changed, so identity tells what moved. Times are absolute virtual microseconds.
 * Keys: `etcd/e1` MemberView · `client/c1` ClientView · `flight/<n>` FlightView · `network` NetworkView
 * · `lamp` LampView; of a laboratory `lab/<lane>` LaneView and `network`.
 */

/** One event of the trace as the timeline and the inspector show it. */
export interface EventView {
  readonly id: number;
  readonly at: number;
  /** `you`, `client`, `raft`, `log`, `net`, or the name of a laboratory's lane. */
  readonly lane: string;
  readonly shape: EventShape;
  /** Entities concerned, most important first (`etcd/e1`, `client/c1`). */
  readonly entities: readonly string[];
  /** Verbatim and short, e.g. `e3 leader, term 4`, `MsgApp e1→e2`, `PUT x=1 ok`. */
  readonly label: string;
  /** False for what repeats by itself (heartbeats and their answers, timers): a step skips it. */
  readonly visible: boolean;
  /** Ids of the events that caused it. */
  readonly causes: readonly number[];
}
export type EventShape =
  | 'request'
  | 'response'
  | 'write'
  | 'commit'
  | 'vote'
  | 'heartbeat'
  | 'timer'
  | 'decision'
  | 'error'
  | 'user'
  | 'role';

/** A stretch of the role band: who led which term from when to when. */
export interface BandView {
  readonly member: string;
  readonly term: number;
  readonly from: number;
  /** null = still leads at the end of the run. */
  readonly to: number | null;
  /** Letter of the side it was on when a cut was on, else ''. */
  readonly side: string;
}

/** The whole run at a glance, for the timeline. Events are ascending by id. */
export interface TimelineView {
  readonly start: number;
  readonly end: number;
  readonly events: readonly EventView[];
  /** Of a long and eventful run, the time around the cursor; elsewhere only some landmarks are told. Absent = all of it. */
  readonly detailed?: { readonly from: Micros; readonly to: Micros };
  /** Ascending by `from`; bands of the same lane never overlap; two leaders at once need two lanes. */
  readonly bands: readonly BandView[];
  /** Cuts and heals, for the ground of the bands. */
  readonly cuts: readonly {
    readonly from: number;
    readonly to: number | null;
    readonly sides: NetworkView['sides'];
  }[];
}

/** The statechart of an actor at an instant, generated from the machine that runs. */
export interface ChartView {
  /** The machine's own id, e.g. `raft`. */
  readonly id: string;
  readonly states: readonly ChartStateView[];
  readonly transitions: readonly ChartTransitionView[];
  /** Newest transition that was taken at or before the cursor; null before the first. */
  readonly last: {
    /** Id of a transition in `transitions`. */
    readonly transition: string;
    /** Event of the trace in which it was taken, and when. */
    readonly event: number;
    readonly at: number;
    /** The rule's reason, verbatim. */
    readonly because: string;
  } | null;
}
export interface ChartStateView {
  /** Dotted path from the root, e.g. `follower` or `running.disk`. */
  readonly path: string;
  /** Path of the state around it; '' for a state of the top level. */
  readonly parent: string;
  readonly active: boolean;
  readonly initial: boolean;
}
export interface ChartTransitionView {
  /** Stable: source, event and position among its alternatives, e.g. `follower:TIMER_FIRED:0`. */
  readonly id: string;
  /** Path of the source; '' = the root: it holds in every state. */
  readonly source: string;
  readonly target: string;
  /** Name of the machine's event. */
  readonly event: string;
  /** The guard and what it says now; null = unguarded. */
  readonly guard: { readonly name: string; readonly holds: boolean } | null;
  /** The source is active, and the guard holds, and no earlier alternative is taken. */
  readonly enabled: boolean;
  /** Whether the viewer may set it off by hand; if not, what brings it: a message where nothing is said. */
  readonly fireable: boolean;
  readonly needs?: 'clock' | 'start' | 'work';
}

/** What led to an event and what came of it: transitive, ascending ids, the event itself in neither. */
export interface ChainView {
  readonly event: number;
  readonly upstream: readonly number[];
  readonly downstream: readonly number[];
  /** The critical path in words, from the first visible cause to the event: each step follows the cause that came last. */
  readonly path: readonly EventView[];
  /** Visible direct effects, ascending. */
  readonly effects: readonly EventView[];
}

/**
 * What a simulated cluster is built from, what can be done to it, and what can be waited for.
 * Complete data: parsing and defaulting happen in `scenario/`.
 */

/** What must have happened. Exactly one of the first six is present. */
export interface Condition {
  /** Some member leads (role leader); a name, 'any', or one of `members`. */
  readonly leader?: {
    readonly members: readonly string[] | 'any';
    readonly known?: 'majority' | 'self';
  };
  /** Some member (or the named one) has committed up to an index, or an entry with this label (`x=2`). */
  readonly commit?: {
    readonly member: string | null;
    readonly index: number | null;
    readonly label: string | null;
  };
  /** An event that matches all given fields. */
  readonly event?: EventPattern;
  /** A field of a view object (`etcd/e1`) has a value. */
  readonly object?: {
    readonly entity: string;
    readonly path: string;
    readonly equals?: unknown;
    readonly atLeast?: number;
    readonly atMost?: number;
  };
  /** A value of the outcome, such as `pods.ready`, is as the comparisons beside it say. */
  readonly path?: string;
  /** A named timeline action has been carried out. */
  readonly action?: string;
  readonly equals?: unknown;
  readonly atLeast?: number;
  readonly atMost?: number;
  readonly contains?: string;
  /** From this time on, in microseconds, the condition holds whatever has happened. */
  readonly orAt?: number;
  /** Only what comes after this named action or moment counts; '' = from the start. */
  readonly after: string;
}

/** Matches trace events by the fields of what happened. */
export interface EventPattern {
  /** Message type (`App`, `VoteResp`…), or a note kind (`role`, `commit`, `truncate`, `vote`, `quorumCheck`, `append`, `answer`, `dropped`). */
  readonly type: string;
  readonly member: string | null;
  readonly from: string | null;
  readonly to: string | null;
  /** Further equalities on the message's or note's fields, e.g. { role: 'leader' }, { outcome: 'ok' }. */
  readonly where: Readonly<Record<string, unknown>>;
}

export type Described = Pick<EventView, 'lane' | 'shape' | 'label' | 'visible'>;

/** A message on its way, as it is drawn. */
export type FlightWords = Pick<FlightView, 'type' | 'term' | 'label' | 'node' | 'reject'>;

/** How a component tells what happens at its entities. Always there, for the page and for the command line. */
export interface Seen {
  readonly kinds: readonly string[];
  /** An event at one of its entities, in the words of the timeline. */
  describe(event: SimEvent): Described;
  /** A message that one of its entities has sent; null = it sends no such thing. Absent = none are drawn. */
  flight?(body: Body): FlightWords | null;
  /** They send far too much to draw it all: only a lesson's scene shows those messages that it follows. */
  readonly isCrowded?: true;
}

/**
 * What documents, links, the palette and the timeline name of a component: one object in its `names.ts`. Always
 * there, on the page as well, so it is small and imports no rules.
 */
export interface Names {
  /**
   * Entities by their kinds, in short names: those that are there from the beginning, and those that come with what
   * is done. Of kinds that stand nowhere here, only the run knows who is there.
   */
  readonly entities?: Readonly<
    Record<string, (cluster: ClusterSpec, done: readonly Deed[]) => readonly string[]>
  >;
  /**
   * Processes by the kinds of their entities, in short names: `crash`, `pause` and the like can be done to them. One of
   * that name is every entity of the kind whose id ends with it.
   */
  readonly processes?: Names['entities'];
  /** The machines that its processes stand on, in short names: the verbs of the network are done to them. */
  readonly machines?: (cluster: ClusterSpec, done: readonly Deed[]) => readonly string[];
  /** Who else sends and hears, as conditions call it: `etcd/c5`. */
  readonly parties?: (cluster: ClusterSpec) => readonly string[];
  /** What a condition may wait for: types of messages, and kinds of notes. */
  readonly happenings?: readonly string[];
  /** Lanes of the timeline that its events are told in, from above. */
  readonly laneIds?: readonly string[];
  /** The lanes of such a document, where they are not all that there are. */
  readonly ownLanes?: (cluster: ClusterSpec) => readonly string[];
}

/** The world of a simulated cluster. */
export type ClusterWorld = World<NetworkState>;
export type ClusterSystem = System<NetworkState>;
export type ClusterScript = Script<NetworkState>;

/** What a scripted entry carries. */
export interface ActionBody {
  readonly type: 'action';
  readonly action: { readonly do: string };
}

/** Gives an event of the trace by its id. */
export type Recall = (id: EventId) => SimEvent | undefined;

/**
 * What a component says of itself to the simulation: one object, `part` in its `part.ts`, and one line in
 * `list.ts`. Its code is fetched for the runs that have it, and travels with them as a value.
 */
export interface SimPart {
  /** Kinds of its entities: what stands before the first slash of their ids. */
  readonly kinds: readonly string[];
  /** Fetches what it needs only for some settings or deeds; `written` = plain data that holds them, at any depth. */
  prepare?(written: object): Promise<void>;
  /** Who reacts for an entity. */
  reacting(cluster: ClusterSpec, parts: Parts): (id: EntityId) => Component;
  /** Its entities before time 0, in their order; `later` = what `joining` says. */
  found(
    cluster: ClusterSpec,
    seed: number,
    later: readonly string[],
    parts?: Parts,
  ): readonly Founded[];
  /** What comes with its installation; it is there before the API server answers anybody. */
  addons?(kube: KubeSpec): readonly Addon[];
  /** RBAC rules of its kube-system service accounts that the bootstrap policy lacks, by account name. */
  readonly accountRules?: Readonly<Record<string, readonly string[]>>;
  /** Short names of whoever comes into play only through what is done; they exist from the beginning and wait. */
  joining?(cluster: ClusterSpec, done: readonly Deed[]): readonly string[];
  /** What a bystander sees of it: objects by their keys in a frame. */
  view(look: Look): Iterable<readonly [string, object]>;
  /**
   * The machine that one of its entities stands on, by the short name that `Names` gives it: its links and cuts are
   * theirs. null = each time the one that it talks to. Absent = they stand outside, as clients do.
   */
  machineOf?(id: EntityId): string | null;
  /** Which of those machines are in view, and who of them counts for a majority; absent = all of them, and nobody. */
  machines?(world: ClusterWorld, cluster: ClusterSpec): Machines;
  /** What expectations, facts and conditions can read, under the names of the outcome; getters are read when asked. */
  outcome?(look: Look): object;
  /** Kind of the entities whose events alone change that; absent = any event may. */
  readonly outcomeFrom?: string;
  /** What of the document it was asked for and has refused; `timeline` = what the document does, in its order. */
  refused?(
    world: ClusterWorld,
    timeline: readonly Deed[],
    cluster: ClusterSpec,
  ): readonly Refused[];
  /** The statecharts that run inside one of its entities, its own first; null = there is no such entity. */
  actors?(
    look: Pick<Look, 'world' | 'at' | 'watched'>,
    entity: EntityId,
  ): readonly InnerChart[] | null;
  /** Hears the transitions that those charts take in the course of a run, where no note tells them. */
  transitions?(): Transitions;
  /**
   * Set where it has so many entities and messages that nobody looks at each event: the timeline then tells only what
   * is visible, and fewer worlds of a run are kept, one at each look. Looks are this far apart.
   */
  readonly looksEvery?: Micros;
}

/** The components of a run by the kinds of their entities. */
export type Parts = Readonly<Record<string, SimPart>>;

/** Something that a document says and the run has not taken, with its place there. */
export interface Refused {
  readonly path: readonly (string | number)[];
  readonly message: string;
  readonly remedy: string;
  /** All happens as written, given something that the model cannot know. */
  readonly isAssumed?: true;
}

export interface Founded {
  readonly id: EntityId;
  readonly state: unknown;
  /** It starts at time 0; others wait until they are told to. */
  readonly starts: boolean;
  /** One of very many that one component plays: the world keeps them as one, and each keeps its address. */
  readonly isOfFleet?: boolean;
}

export interface Machines {
  /** Short names. */
  readonly names: readonly string[];
  readonly voters: readonly string[];
}

/** An instant of a run, for whoever looks at it. */
export interface Look {
  readonly world: ClusterWorld;
  readonly at: Micros;
  readonly recall: Recall;
  readonly watched: Watched;
}

/** A statechart that runs inside an entity, as the inspector reads it. */
export interface InnerChart {
  readonly machine: Chart<unknown, { readonly type: string }>['machine'];
  /** Id of the request that it deals with, such as `lab/etcd/c1#4`; null = the entity itself. */
  readonly request: string | null;
  /** The active state; null = the process does not run. */
  readonly value: string | null;
  /** What its state holds. */
  readonly context: unknown;
  /** What a named guard says now. */
  readonly holds: (guard: string) => boolean;
  /** The part of the state that one can read at a glance, under its own names. */
  readonly fields: readonly ChartField[];
  /** Which events can be set off by hand, and what brings the others; a message where nothing is said. */
  readonly hand: Readonly<Record<string, Hand>>;
}

/**
 * `fire` = the viewer may set it off: nothing but a timer of the process itself stands before it. `clock` = its
 * rule compares clocks, so the timer alone changes nothing. `start` = it belongs to the start of the process.
 * `work` = it is what comes of a step of the process.
 */
type Hand = 'fire' | 'clock' | 'start' | 'work' | 'message';

export interface ChartField {
  readonly name: string;
  readonly value: string | number | boolean | null;
  /** Both in microseconds: an instant of the run, or a length of time. */
  readonly unit?: 'time' | 'duration';
}

/**
 * How statecharts came to where they are, heard while the run is run. It stands beside the run, not in it: no world
 * and no event depends on it.
 */
export interface Transitions {
  listen(): void;
  stopListening(): void;
  /** Keeps what was heard during an event. */
  note(event: SimEvent): void;
  /** The newest of an entity's transitions before `step` that its chart knows; null = none since it started. */
  last(entity: EntityId, step: number, isKnown: (transition: string) => boolean): Taken | null;
  /** The same up to a step. */
  until(step: number): Transitions;
}

/** A transition of a chart, by its id in the chart; '' = the process has died. */
export interface Taken {
  readonly event: EventId;
  readonly transition: string;
  /** The rule's own reason; '' = it gave none. */
  readonly because: string;
}

/** What a run is made of, and when it was cut. */
export interface Watched {
  readonly cluster: ClusterSpec;
  readonly parts: Parts;
  readonly cuts: readonly Cut[];
}

/** A stretch of the run in which the machines stood on several sides. */
export interface Cut {
  readonly from: Micros;
  /** null = not healed yet. */
  readonly to: Micros | null;
  readonly sides: NetworkView['sides'];
}

/** A run as its components look back on it, as far as it has been computed. */
export interface Past {
  readonly input: { readonly scenario: { readonly id: string }; readonly seed: number };
  readonly watched: Watched;
  readonly isComplete: boolean;
  /** It is too long to be held, and computes again what it is asked for. */
  readonly isLong: boolean;
  /** How the statecharts of its processes came to where they are; null = no component listens to them. */
  readonly transitions: Transitions | null;
  event(id: EventId): SimEvent | undefined;
  /**
   * The same for `runIndex`, which reads a run from its start. Where a long run has forgotten events, it ends behind
   * what was looked at unless `isWhole`, and throws now and then, to be asked again when others have had a turn.
   */
  inTurn(id: EventId, isWhole?: true): SimEvent | undefined;
  /** The world after `step` events. */
  worldAt(step: number): ClusterWorld;
  /** Runs the event behind `step` again, for whoever listens to how it happens. */
  rerun(step: number): void;
  /** Plays on from a world that never was, or with a deed that was never done; the run stays as it is. */
  suppose(
    world: ClusterWorld,
    limit: Limit,
    deed?: { readonly at: Micros; readonly action: Deed },
  ): ClusterWorld;
  /** An event in the words of the timeline. */
  view(event: SimEvent): EventView;
}

/** Where a run stands when it is asked; what comes later changes no answer. */
export interface Moment {
  readonly history: Past;
  readonly world: ClusterWorld;
  /** At or after its last event. */
  readonly at: Micros;
  /** Events delivered before it. */
  readonly step: number;
}

/**
 * What a component answers when somebody looks closer: one object, `answers` in its `inquiries.ts`, named in its
 * line of `list.ts` and fetched with the first such question. All but the questions of its own can be left out.
 */
export interface Answers {
  /** Kinds of the entities that it answers for. */
  readonly kinds: readonly string[];
  /** Questions of its own by their names, which are unique. The page asks them with `query`. */
  readonly questions: Readonly<Record<string, (moment: Moment, ask: never) => unknown>>;
  /** Why what is selected is as it is, or why not; null = the selection is nothing of its own. */
  explain?(moment: Moment, selection: string): Explanation | null;
  /** Why an event at one of its entities happened; null = there is no more to say than what arrived. */
  explainEvent?(history: Past, event: SimEvent): Explanation | null;
  /** The name of a message to one of its entities; absent = its type. */
  nameOf?(body: Body): string;
  /** The newest event that a selection stands for; null = none, or the selection is nothing of its own. */
  eventOf?(moment: Moment, selection: string): EventId | null;
  /** What lessons draw besides the objects of a frame, by keys of its own: computed for the few instants of a scene. */
  scenery?(moment: Moment, lesson: Staging): Iterable<readonly [string, object]>;
  /** The statechart that runs at an address; null = there is none. */
  actor?(moment: Moment, address: string): Actor | null;
}

/** The lesson that scenery is for. */
interface Staging {
  readonly figure: string;
  /** Events delivered before its first scene. */
  readonly since: number;
}

/** An actor that is a machine: where it is, and what the viewer may set off by hand. */
export interface Actor extends Pick<InnerChart, 'holds' | 'value' | 'context' | 'hand'> {
  readonly shape: ChartShape;
  /** No state is active while it does not run. */
  readonly isRunning: boolean;
  /** The newest transition that it took. */
  last(): ChartView['last'];
}
