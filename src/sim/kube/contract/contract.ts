/**
 * Contracts between the components and the rest of the app: timeline and statechart views,
 * conditions, and the records that each component exports.
 */

import type { ChartShape, StateShape } from '../../base/kernel/chartShape';
import type { StopCondition } from '../../base/kernel/run';
import type { Chart } from '../../base/kernel/statechart';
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
} from '../../base/kernel/types';
import type { NetworkState } from '../../base/network/state';
import type { FlightView, NetworkView } from '../../base/network/types';
import type { Addon, BuiltInKind } from '../api/api';
import type { ClusterSpec, KubeSpec } from '../config/spec';
import type { AnyAction } from './dispatch';
import type { Explanation } from './explanation';

/** One event of the trace as the timeline and the inspector show it. */
export interface EventView {
  readonly id: number;
  readonly at: number;
  /** `you`, `client`, `raft`, `log`, `net`, or the name of a consistency cluster's lane. */
  readonly lane: string;
  readonly shape: EventShape;
  /** Entities concerned, most important first (`etcd/e1`, `client/c1`). */
  readonly entities: readonly string[];
  /** Verbatim and short, e.g. `e3 leader, term 4`, `MsgApp e1→e2`, `PUT x=1 ok`. */
  readonly label: string;
  /** False for routine events (heartbeats, their responses, timers), which stepping skips. */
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

/** The whole run at a glance, for the timeline. Events are ascending by id. */
export interface TimelineView {
  readonly start: number;
  readonly end: number;
  readonly events: readonly EventView[];
  /**
   * In a long, busy run, the time range around the cursor that has all events; outside it only
   * landmarks are listed. Absent if the whole run is detailed.
   */
  readonly detailed?: { readonly from: Micros; readonly to: Micros };
}

/** The statechart of an actor at an instant, generated from the definition that runs. */
export interface ChartView {
  /** The statechart's own id, e.g. `raft`. */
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
    /** The reason that the rule gave, verbatim. */
    readonly because: string;
  } | null;
}
export interface ChartStateView extends StateShape {
  readonly active: boolean;
}
export interface ChartTransitionView {
  /** Stable: source, event and position among its alternatives, e.g. `follower:TIMER_FIRED:0`. */
  readonly id: string;
  /** Path of the source state; '' is the root, so the transition applies in every state. */
  readonly source: string;
  readonly target: string;
  /** Name of the statechart's event. */
  readonly event: string;
  /** The guard and its current result; null if the transition is unguarded. */
  readonly guard: { readonly name: string; readonly holds: boolean } | null;
  /** The source is active, and the guard holds, and no earlier alternative is taken. */
  readonly enabled: boolean;
  /**
   * Whether the viewer may fire the transition manually. If not, `needs` names its trigger; the
   * default is a message.
   */
  readonly fireable: boolean;
  readonly needs?: 'clock' | 'start' | 'work';
}

/**
 * The transitive causes and effects of an event, as ascending ids. The event itself is in neither
 * list.
 */
export interface CausalChainView {
  readonly event: number;
  readonly upstream: readonly number[];
  readonly downstream: readonly number[];
  /**
   * The critical path from the first visible cause to the event. Each step follows the latest
   * cause.
   */
  readonly path: readonly EventView[];
  /** Visible direct effects, ascending. */
  readonly effects: readonly EventView[];
}

/** A condition that a scenario can wait for. Exactly one of the first six fields is present. */
export interface Condition {
  /** A member has the leader role: any member, or one of `members`. */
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
  /** An outcome value, such as `pods.ready`, satisfies the comparisons below. */
  readonly path?: string;
  /** A named timeline action has been carried out. */
  readonly action?: string;
  readonly equals?: unknown;
  readonly atLeast?: number;
  readonly atMost?: number;
  readonly contains?: string;
  readonly notEquals?: unknown;
  readonly exists?: boolean;
  readonly every?: boolean;
  /** Deadline in microseconds: from this time on, the condition is true regardless of events. */
  readonly orAt?: number;
  /** Only events after this named action or moment count; '' means from the start. */
  readonly after: string;
}

/** Matches trace events by their fields. */
export interface EventPattern {
  /** Message type (`App`, `VoteResp`…), or a note kind (`role`, `commit`, `truncate`, `vote`, `quorumCheck`, `append`, `answer`, `dropped`). */
  readonly type: string;
  readonly member: string | null;
  readonly from: string | null;
  readonly to: string | null;
  /** Further equalities on the message's or note's fields, e.g. { role: 'leader' }, { outcome: 'ok' }. */
  readonly where: Readonly<Record<string, unknown>>;
}

export type EventDescription = Pick<EventView, 'lane' | 'shape' | 'label' | 'visible'>;

/** How an in-flight message is drawn. */
export type MessageDescription = Pick<
  FlightView,
  'type' | 'term' | 'label' | 'node' | 'cloudCall' | 'reject'
>;

/** Describes the events at a component's entities. Always loaded, in both the page and the CLI. */
export interface ComponentObserver {
  readonly kinds: readonly string[];
  /** Describes an event at one of the component's entities for the timeline. */
  describe(event: SimEvent): EventDescription;
  /**
   * Describes a message sent by one of the component's entities, or returns null for an unknown
   * type. If absent, no messages are drawn.
   */
  describeMessage?(body: Body): MessageDescription | null;
  /**
   * The component sends too many messages to draw; only a lesson scene shows the ones that it
   * follows.
   */
  readonly isHighVolume?: true;
}

/**
 * The names of a component that scenarios, links and the timeline use. Always loaded, also in the
 * page, so it stays small and imports no simulation logic.
 */
export interface ComponentMetadata {
  /**
   * Short entity names by kind, both initial entities and those added by actions. Entities of
   * unlisted kinds are known only at run time.
   */
  readonly entities?: Readonly<
    Record<string, (cluster: ClusterSpec, actions: readonly AnyAction[]) => readonly string[]>
  >;
  /**
   * Short process names by entity kind: the targets of `crash`, `pause` and so on. A name matches
   * every entity of the kind whose id ends with it.
   */
  readonly processes?: ComponentMetadata['entities'];
  /**
   * Short names of the hosts that the component's processes run on: the targets of network actions.
   */
  readonly hosts?: (cluster: ClusterSpec, actions: readonly AnyAction[]) => readonly string[];
  /** Other senders and receivers that conditions may name, such as `etcd/c5`. */
  readonly parties?: (cluster: ClusterSpec) => readonly string[];
  /** Message types and note kinds that a condition may wait for. */
  readonly eventTypes?: readonly string[];
  /** Timeline lanes for the component's events, from top to bottom. */
  readonly laneIds?: readonly string[];
  /** The lanes that this cluster uses, if it uses only some of them. */
  readonly getActiveLanes?: (cluster: ClusterSpec) => readonly string[];
}

/** The world of a simulated cluster. */
export type ClusterWorld = World<NetworkState>;
export type ClusterSystem = System<NetworkState>;
/** The rules and the initial world of a run. */
export interface ClusterRun {
  readonly system: ClusterSystem;
  readonly world: ClusterWorld;
}
export type ClusterScript = Script<NetworkState>;

/** Event body of a scripted action. */
export interface ActionBody {
  readonly type: 'action';
  readonly action: { readonly do: string };
}

/** Looks up a trace event by id. */
export type EventLookup = (id: EventId) => SimEvent | undefined;

/**
 * A component's interface to the simulation. Each component exports one and registers it in
 * `COMPONENTS`. The module is loaded only for runs that use it, and is passed around with the run
 * as a value.
 */
export interface ComponentModule {
  /**
   * Adds what spans several components to a run at time 0. `actions` is null for a live run, whose
   * actions are not known yet.
   */
  extendRun?(
    run: ClusterRun,
    cluster: ClusterSpec,
    actions: readonly AnyAction[] | null,
  ): ClusterRun;
  /** The component's entity kinds: the part of an entity id before the first slash. */
  readonly kinds: readonly string[];
  /**
   * Loads code that only some settings or actions need. `settings` is plain data that contains them
   * at any depth.
   */
  prepare?(settings: object): Promise<void>;
  /** Returns a function that resolves an entity id to the component that handles its events. */
  createResolver(cluster: ClusterSpec, modules: ComponentModules): (id: EntityId) => Component;
  /**
   * Creates the component's entities before time 0, in order. `lateJoiners` is the result of
   * `getLateJoiners`.
   */
  bootstrap(
    cluster: ClusterSpec,
    seed: number,
    lateJoiners: readonly string[],
    modules?: ComponentModules,
  ): readonly InitialEntity[];
  /** For the machines: wraps the behavior of another module's entity, and prepares that entity. */
  wrapComponent?(id: EntityId, component: Component, cluster: ClusterSpec): Component;
  adoptEntity?(entity: InitialEntity, cluster: ClusterSpec): InitialEntity;
  /** Objects installed with the component. They exist before the API server serves any request. */
  addons?(kube: KubeSpec): readonly Addon[];
  /** For the API server: every version of its built-in kinds, as discovery would tell a client. */
  readonly builtInKinds?: readonly BuiltInKind[];
  /** RBAC rules of its kube-system service accounts that the bootstrap policy lacks, by account name. */
  getAccountRules?(kube: KubeSpec): Readonly<Record<string, readonly string[]>>;
  /**
   * Short names of entities that start only when an action adds them. They exist from time 0 and
   * stay idle until then.
   */
  getLateJoiners?(cluster: ClusterSpec, actions: readonly AnyAction[]): readonly string[];
  /** The component's view objects, by frame key. */
  view(context: ViewContext): Iterable<readonly [string, object]>;
  /**
   * Short name of the host that an entity runs on; the entity shares that host's links and
   * partitions. Null means it is colocated with whichever host it talks to. If absent, the entities
   * are outside the network, like clients.
   */
  getHost?(id: EntityId): string | null;
  /**
   * The visible hosts and those that count toward a quorum. If absent, all hosts are visible and
   * none votes.
   */
  getHosts?(world: ClusterWorld, cluster: ClusterSpec): HostSet;
  /**
   * Named outcome values that expectations, facts and conditions can read. Getters are evaluated
   * lazily.
   */
  outcome?(context: ViewContext): object;
  /** The only entity kind whose events change the outcome. If absent, any event may change it. */
  readonly outcomeSourceKind?: string;
  /**
   * The parts of the scenario that the component refused. `timeline` lists the scenario's actions
   * in order.
   */
  getRefusedInputs?(
    world: ClusterWorld,
    timeline: readonly AnyAction[],
    cluster: ClusterSpec,
  ): readonly RefusedInput[];
  /**
   * The statecharts that run inside an entity, the entity's own first; null if the entity does not
   * exist.
   */
  actors?(
    context: Pick<ViewContext, 'world' | 'at' | 'runContext'>,
    entity: EntityId,
  ): readonly EntityStatechart[] | null;
  /** Creates a recorder for statechart transitions that no note reports. */
  transitions?(): TransitionRecorder;
  /**
   * Sampling interval for components with too many entities and messages to inspect each event. If
   * set, the timeline lists only visible events, and the run keeps one world snapshot per sample.
   */
  readonly sampleInterval?: Micros;
}

/** A run's component modules, by entity kind. */
export type ComponentModules = Readonly<Record<string, ComponentModule>>;

/** A part of the scenario that the run did not accept, with its path in the document. */
export interface RefusedInput {
  readonly path: readonly (string | number)[];
  readonly message: string;
  readonly fix: string;
  /** The run follows the scenario as written, under an assumption that the model cannot verify. */
  readonly isAssumed?: true;
}

export interface InitialEntity {
  readonly id: EntityId;
  readonly state: unknown;
  /** Whether the entity starts at time 0; otherwise it waits for a start event. */
  readonly autoStart: boolean;
  /**
   * The entity is one of very many run by one component. The world stores them as one unit, and
   * each keeps its own address.
   */
  readonly isFleetMember?: boolean;
}

export interface HostSet {
  /** Short host names. */
  readonly names: readonly string[];
  readonly voters: readonly string[];
}

/** An instant of a run, as passed to view functions. */
export interface ViewContext {
  readonly world: ClusterWorld;
  readonly at: Micros;
  readonly getEvent: EventLookup;
  readonly runContext: RunContext;
}

/** A statechart that runs inside an entity, as the inspector reads it. */
export interface EntityStatechart {
  readonly definition: Chart<unknown, { readonly type: string }>['definition'];
  /**
   * Id of the request that the statechart handles, such as `lab/etcd/c1#4`; null for the entity's
   * own statechart.
   */
  readonly request: string | null;
  /** The active state; null if the process is not running. */
  readonly value: string | null;
  /** The statechart's context. */
  readonly context: unknown;
  /** Evaluates a named guard in the current state. */
  readonly evaluateGuard: (guard: string) => boolean;
  /** Selected context fields for the inspector, under their own names. */
  readonly fields: readonly ChartField[];
  /** The trigger of each event. Unlisted events are triggered by a message. */
  readonly triggers: Readonly<Record<string, EventTrigger>>;
}

/**
 * `fire`: the viewer may fire the event, because it only waits for one of the process's own timers.
 * `clock`: its rule compares clocks, so firing the timer alone changes nothing.
 * `start`: it is part of process startup.
 * `work`: it results from a processing step.
 */
type EventTrigger = 'fire' | 'clock' | 'start' | 'work' | 'message';

export interface ChartField {
  readonly name: string;
  readonly value: string | number | boolean | null;
  /** Both in microseconds: an instant of the run, or a length of time. */
  readonly unit?: 'time' | 'duration';
}

/**
 * Records statechart transitions while a run executes. It only observes: no world or event depends
 * on it.
 */
export interface TransitionRecorder {
  listen(): void;
  stopListening(): void;
  /** Stores the transitions observed during an event. */
  record(event: SimEvent): void;
  /**
   * Returns the entity's latest transition before `eventCount` that its chart knows; null if there
   * is none since it started.
   */
  last(
    entity: EntityId,
    eventCount: number,
    isKnown: (transition: string) => boolean,
  ): TakenTransition | null;
  /** Returns the recording up to an event count. */
  until(eventCount: number): TransitionRecorder;
}

/** A transition that was taken, by its id in the chart; '' means the process died. */
export interface TakenTransition {
  readonly event: EventId;
  readonly transition: string;
  /** The reason that the rule gave; '' if none. */
  readonly because: string;
}

/** A run's cluster spec, component modules and network partitions. */
export interface RunContext {
  readonly cluster: ClusterSpec;
  readonly modules: ComponentModules;
  readonly cuts: readonly PartitionInterval[];
}

/** A time range during which the network was partitioned. */
export interface PartitionInterval {
  readonly from: Micros;
  /** null = not healed yet. */
  readonly to: Micros | null;
  readonly sides: NetworkView['sides'];
}

/** Read access to the computed part of a run, for components. */
export interface RunHistory {
  readonly input: { readonly scenario: { readonly id: string }; readonly seed: number };
  readonly runContext: RunContext;
  readonly isComplete: boolean;
  /** The run is too long to keep in memory, so events are recomputed on demand. */
  readonly isLong: boolean;
  /** Recorded statechart transitions; null if no component records them. */
  readonly transitions: TransitionRecorder | null;
  event(id: EventId): SimEvent | undefined;
  /**
   * Like `event`, for `createRunIndex`, which reads a run from its start. If a long run has
   * discarded events, reading stops after the part already viewed, or at `until` if that is later.
   * On the page it also throws periodically to yield to other work, and the caller retries.
   */
  readSequentially(id: EventId, until?: EventId): SimEvent | undefined;
  /** The world after `eventCount` events. */
  worldAt(eventCount: number): ClusterWorld;
  /** Re-executes the event after `eventCount` events, so that listeners can observe it. */
  rerun(eventCount: number): void;
  /**
   * Simulates onward from a hypothetical world, or with a hypothetical action. The run itself is
   * unchanged.
   */
  simulateWhatIf(
    world: ClusterWorld,
    limit: StopCondition,
    extraAction?: { readonly at: Micros; readonly action: AnyAction },
  ): ClusterWorld;
  /** Describes an event for the timeline. */
  view(event: SimEvent): EventView;
}

/** The point in a run that a query is about. Later events do not change the result. */
export interface QueryContext {
  readonly history: RunHistory;
  readonly world: ClusterWorld;
  /** Virtual time, at or after the last delivered event. */
  readonly at: Micros;
  /** Number of events delivered so far. */
  readonly eventCount: number;
}

/**
 * A component's query handlers, registered in `COMPONENTS` and loaded on the first query. Only
 * `kinds` and `queries` are required.
 */
export interface QueryHandlers {
  /** The entity kinds that these handlers cover. */
  readonly kinds: readonly string[];
  /** The component's own queries, by globally unique name. The page calls them with `query`. */
  readonly queries: Readonly<Record<string, (context: QueryContext, request: never) => unknown>>;
  /** Explains the state of the selection; null if the selection belongs to another component. */
  explain?(context: QueryContext, selection: string): Explanation | null;
  /**
   * Explains an event at one of the component's entities; null if there is nothing to add to the
   * received message.
   */
  explainEvent?(history: RunHistory, event: SimEvent): Explanation | null;
  /**
   * Returns the display name of a message to one of the component's entities. The default is its
   * type.
   */
  getMessageName?(body: Body): string;
  /**
   * Returns the latest event for a selection; null if there is none or the selection belongs to
   * another component.
   */
  findEvent?(context: QueryContext, selection: string): EventId | null;
  /**
   * Builds extra view objects for lesson figures, under the component's own keys. Computed only for
   * the few instants of a scene.
   */
  buildFigureViews?(
    context: QueryContext,
    lesson: LessonContext,
  ): Iterable<readonly [string, object]>;
  /** Returns the statechart that runs at an address, or null. */
  actor?(context: QueryContext, address: string): StatechartActor | null;
}

/** The lesson that figure views are built for. */
interface LessonContext {
  /** The figure follows a run that the user may change, and no narration explains older numbers. */
  readonly isLive?: boolean;
  readonly figure: string;
  /** From this time on, the request figure also draws the requests of kubectl commands. */
  readonly commandsSince?: number | undefined;
  /** Number of events delivered before the lesson's first scene. */
  readonly since: number;
}

/** A running statechart: its current state and the events that the viewer may fire manually. */
export interface StatechartActor
  extends Pick<EntityStatechart, 'evaluateGuard' | 'value' | 'context' | 'triggers'> {
  readonly shape: ChartShape;
  /** No state is active while the actor is not running. */
  readonly isRunning: boolean;
  /** Returns the latest transition taken. */
  last(): ChartView['last'];
}
