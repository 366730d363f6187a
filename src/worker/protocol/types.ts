/**
 * The `Player` interface and its data types, shared by the in-process and worker players. The file
 * is long because `Queries` lists the request and response of every query of the player itself.
 */

import type { ShortfallView } from '../../diagnosis/shortfalls/shortfallView';
import type { FactGroup } from '../../explain/facts/types';
import type { Milestones } from '../../explain/feed/feed';
import type { FeedStop } from '../../explain/feed/feedStops';
import type { WorkloadHistory } from '../../explain/object-history/workloadHistory';
import type { MarkedChange } from '../../explain/standing-changes/standingChange';
import type { CommandSearch } from '../../explain/why/types';
import type { Lang, LocalizedText } from '../../i18n/text';
import type { BreakHit, BreakSpec } from '../../player/breakpoints';
import type { ProofClaim, ProofResult } from '../../player/fingerprint';
import type { Change } from '../../player/patch';
import type { LimitReport, PeriodicSetting } from '../../player/runLimits';
import type { RunTarget } from '../../player/seek';
import type { Finding } from '../../scenario/format/findings';
import type { RunInput, Scenario, UserAction } from '../../scenario/format/types';
import type { GuideReport } from '../../scenario/guides/types';
import type { LevelRequest } from '../../scenario/levels/playLevel';
import type { LevelPlay } from '../../scenario/levels/types';
import type { ExpectationResult } from '../../scenario/run/outcome';
import type { Note } from '../../sim/base/kernel/types';
import type { FlightView } from '../../sim/base/network/types';
import type { AnyExplanation, QueryMap } from '../../sim/cluster/assembly/registry';
import type {
  NamespaceView,
  ServicesView,
} from '../../sim/cluster/inspection/controller-manager/serviceViews';
import type { ViewObject } from '../../sim/cluster/inspection/viewObject';
import type {
  CausalChainView,
  ChartView,
  EventView,
  RefusedInput,
  TimelineView,
} from '../../sim/kube/contract/contract';
import type { Explanation } from '../../sim/kube/contract/explanation';
import type {
  Firing,
  FoldedChartRequest,
  FoldedChartView,
} from '../../sim/kube/contract/foldedChart';
import type { CauseQueries } from './causeQueries';
import type { ChangeRequest, ChangeTiming } from './changeQueries';
import type { ComparisonQueries } from './comparisonQueries';
import type { FailureQueries } from './failureQueries';
import type { LabQueries } from './labQueries';
import type { ConsoleTool, TranscriptEntry } from './transcriptEntry';

export type { Change, ConsoleTool, LimitReport, PeriodicSetting, TranscriptEntry };

/** The changes since the previous frame. A run's first frame contains everything. */
export interface Frame {
  /** Cursor: virtual time in microseconds and number of events delivered so far. */
  readonly at: number;
  readonly eventCount: number;
  /** Where the run ends. */
  readonly end: { readonly at: number; readonly eventCount: number };
  readonly changed: readonly Change[];
  /** True when `changed` is the complete state, not a difference (a run was opened). */
  readonly isFullState: boolean;
  /** Absent if there are none. */
  readonly standingChanges?: readonly MarkedChange[];
  /** The newest event at or before the cursor; null before the first. */
  readonly event: EventView | null;
  /** Set if an assertion or a limit stopped the run. The run ends at the last good event. */
  readonly failure: RunFailure | null;
  /** After a `CalmAdvance`: the time before which no user's request begins or ends. */
  readonly calmUntil?: number;
  /** The compared runs at the same time. Without `own`, that side is this frame's run. */
  readonly compared?: { readonly own?: Frame; readonly other: Frame };
}

export interface RunFailure {
  readonly message: string;
  readonly event: EventView | null;
  readonly at: number;
  /** Why the run was too large; null if an assertion failed. */
  readonly excess: LimitReport | null;
}

export type SeekTarget =
  | RunTarget
  /** The stop of a zero-based lesson step, or the frame that the scenario opens with. */
  | { readonly lessonStep: number }
  | 'poster';

/**
 * Advances by `screenMillis` at event pace, but not past virtual time `until`. Messages are drawn
 * at their paced positions; seeking to `here` shows their true positions.
 */
export interface PacedAdvance {
  readonly screenMillis: number;
  readonly until: number;
}
/** Moves to a time, and asks for the frame's `calmUntil`. */
interface CalmAdvance {
  readonly at: number;
  readonly findsCalmEnd: true;
}
/** `computed` goes as far towards the target at which the run was opened as is known by now. */
export type CursorMove = SeekTarget | PacedAdvance | CalmAdvance | 'computed';

/** Values of the lesson's named facts, e.g. `{ wait: { kind: 'duration', micros: 1088000 } }`. */
export type FactValue =
  | { readonly kind: 'duration'; readonly micros: number }
  | { readonly kind: 'time'; readonly micros: number }
  | { readonly kind: 'member'; readonly name: string }
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'text'; readonly value: string };

/** A lesson step resolved against the run: where it stops and what its facts are. */
export interface ResolvedLessonStep {
  /** Cursor at which the step stops; null when its moment never came (an error in the scenario). */
  readonly at: number | null;
  readonly eventCount: number | null;
  readonly facts: Readonly<Record<string, FactValue>>;
  /**
   * When the run reveals the answer to the step's question, in microseconds; null if there is no
   * separate moment.
   */
  readonly reveal: number | null;
  /** The run has not been computed far enough yet. */
  readonly isPending?: true;
}

/** The computed part of a run. Computed results never change. */
export interface RunView {
  /** Everything up to this virtual time is known. */
  readonly computedUntil: number;
  /** The run and the branches that its lesson refers to have been computed to their ends. */
  readonly isComplete: boolean;
  /** The run is incomplete, and nothing more is computed until it is needed. */
  readonly isIdle?: true;
  readonly end: Frame['end'];
  readonly failure: RunFailure | null;
  readonly timeline: TimelineView;
  readonly lesson: Queries['lesson']['response'];
  /** The points where the run meets a breakpoint condition. */
  readonly breakpoints: readonly BreakHit[];
  /** The parts of the scenario that the run refused. Absent if there are none. */
  readonly refusedInputs?: readonly RefusedInput[];
  /** Whether a Service has steady traffic in the computed part. */
  readonly hasUsers?: true;
}

export interface OpenOptions {
  /** The initial cursor position. */
  readonly at: SeekTarget;
  /** The name of the branch that the input describes. */
  readonly branch: string;
  /** The actions of the other branches, by name. Their code is loaded, but they are not computed. */
  readonly otherBranches: Readonly<Record<string, readonly UserAction[]>>;
  readonly breaks: readonly BreakSpec[];
  /** Resolve only once the target is reached, however long that takes. */
  readonly waitForTarget?: true;
  /** The actions come from a link or saved work, so the run is shown while it catches up. */
  readonly isReplay?: true;
  /**
   * Compute a playground or a Kubernetes lab only a little past the cursor, and further when a query
   * needs it. The caller asks for more with the query `compute`.
   */
  readonly computesOnDemand?: boolean;
  /** Reported timelines list only visible events, until the query `hiddenEvents` changes that. */
  readonly omitsHiddenEvents?: boolean;
}

/** A run's first frame, and what is known of the run at that point. */
export interface OpenResult {
  readonly frame: Frame;
  readonly run: RunView;
  /** The target has not been computed yet, so the frame shows the run's start, or a replay's progress. */
  readonly isTargetPending: boolean;
}

/** Receives updates about an open run until another run is opened. */
export interface PlayerListener {
  /** More of the run has been computed. */
  onProgress(run: RunView): void;
  /** The worker was replaced. `frame` is the new worker's frame at the same position. */
  onRestarted(frame: Frame): void;
  /** An `orrery why` command is searching for a cause, or has finished if `progress` is null. */
  onSearch?(progress: CommandSearch | null): void;
  /** The run is on screen, but no worker can compute it any further. */
  onFailed?(error: unknown): void;
}

/** Everything that a lesson step shows, so that it can be played without querying the run again. */
export interface LessonScene {
  /** The significant instants from the start to the end of the step, in ascending order. */
  readonly points: readonly ScenePoint[];
  readonly messages: readonly SceneFlight[];
  /** For each clause of the step's sentence, the point at which it becomes true. */
  readonly clausePoints: readonly number[];
  /**
   * When the run reached each clause's moment, in microseconds; null if it did not or the clause
   * has none.
   */
  readonly clauseTimes: readonly (number | null)[];
  /** Screen microseconds for the longest idle period; null if it is collapsed. */
  readonly longestIdleMicros: number | null;
  /** Minimum total screen time in microseconds; null for no minimum. */
  readonly minDuration: number | null;
  /**
   * The points that the figure animates to from the previous point. Absent if the figure is not
   * animated.
   */
  readonly animatedPoints?: readonly number[];
}
export interface ScenePoint {
  readonly at: number;
  /** Number of events delivered so far. */
  readonly eventCount: number;
  /** The first point has all objects except messages; later points have only the changes. */
  readonly changed: readonly Change[];
}
/** A message, and the part of its path that this step shows. */
export interface SceneFlight {
  readonly view: FlightView;
  /** Indexes of the points between which it travels. */
  readonly start: number;
  readonly end: number;
  /** Fractions of the message's path, from 0 to 1, at `start` and at `end`. */
  readonly startFraction: number;
  readonly endFraction: number;
}

/** How an attempt at a lesson's task came out on its branch. */
export interface AttemptResult {
  /** The run confirms the written answer: every expectation holds and every fact has a value. */
  readonly holds: boolean;
  readonly expectations: readonly ExpectationResult[];
  readonly facts: Readonly<Record<string, FactValue>>;
  readonly missingFacts: readonly string[];
}

/** One item of a step's "In a real cluster", as the run supplies it. */
export interface RealBlock {
  /** The object or product, such as `Node node-2`; '' for a command. */
  readonly heading: string;
  readonly command?: string;
  /** The instant after which the command ran. Absent if the console cannot repeat it. */
  readonly runAt?: number;
  readonly lines: readonly { readonly text: string; readonly isMarked: boolean }[];
  /** Set if this run cannot supply the item. `field` is the item's field at fault. */
  readonly problem?: { readonly field: string; readonly message: string; readonly fix: string };
}

/** The run's answer to a lesson question, with the facts that explain it. */
export type QuestionAnswer = { readonly facts: Readonly<Record<string, FactValue>> } & (
  | { readonly kind: 'choice'; readonly option: number }
  | { readonly kind: 'entity'; readonly entity: string }
  | { readonly kind: 'order'; readonly order: readonly number[] }
  | {
      readonly kind: 'number';
      readonly value: number;
      readonly unit: 'ms' | 's' | '';
      readonly tolerance: number;
    }
);

/**
 * `mayBeIntentional` marks something that the format allows; only the lesson's author is warned.
 */
export type LessonWarning = Finding & { readonly mayBeIntentional?: true };

/**
 * Selects another branch of the same scenario and seed by its actions. The default is the active
 * branch.
 */
interface BranchSelector {
  readonly actions?: readonly UserAction[];
}

/** The generic explanation of an event that no component explains. */
export type DeliveryExplanation = Explanation<
  'action' | 'droppedCut' | 'droppedLoss' | 'droppedStopped' | 'message' | 'timer',
  never
>;

/** The queries that components handle. */
type ComponentQueries = {
  readonly [Q in keyof QueryMap]: {
    request: QueryMap[Q]['request'];
    response: QueryMap[Q]['response'];
  };
};

export interface Queries
  extends ComponentQueries,
    CauseQueries,
    ComparisonQueries,
    FailureQueries,
    LabQueries {
  /** The commands of a tool, or all commands and user actions, up to `at` or the cursor. */
  transcript: {
    request: {
      readonly tool?: ConsoleTool;
      readonly at?: number;
      /** Ends where the command at the cursor does, if that is within the limit. */
      readonly after?: Queries['commandEnd']['request'];
    };
    response: readonly TranscriptEntry[];
  };
  /** When the console's latest command ends or prompts; null if it runs longer than `within`. */
  commandEnd: {
    request: { readonly tool: ConsoleTool; readonly within: number };
    response: number | null;
  };
  /** Whether the hidden setup of a guide's part is still running at the cursor. */
  runsSetup: { request: Record<string, never>; response: boolean };
  /** Completions for the last word of a console line. */
  completions: {
    request: { readonly tool: ConsoleTool; readonly before: string; readonly at?: number };
    response: readonly string[];
  };
  /**
   * Computes the run up to a time, or else whole with its lesson's branches. The listener has the result
   * before the response.
   */
  compute: { request: { readonly until?: number }; response: null };
  /** Sets whether reported timelines list hidden events, such as heartbeats, and reports them again. */
  hiddenEvents: { request: { readonly areListed: boolean }; response: null };
  /** A complete timeline, with its hidden events. */
  timeline: { request: BranchSelector; response: TimelineView };
  /** The newest rows of the activity feed at the cursor, newest first. */
  feed: {
    request: { readonly limit: number; readonly hasRoutine: boolean };
    response: readonly FactGroup[];
  };
  /** A play of the open level, or of `scenario`, which is that level with a dial turned. */
  level: {
    request: LevelRequest & { readonly scenario?: Scenario };
    response: LevelPlay;
  };
  /** The result of playing every block of the guide; null outside a guide. */
  guideReport: { request: Record<string, never>; response: GuideReport | null };
  /** Up to `count` milestones of the computed part of the run. Nothing after `until` counts. */
  milestones: {
    request: { readonly until: number; readonly count: number; readonly actor?: string };
    response: Milestones;
  };
  /** The stops of Next and Back after a time. `workload` is an object's ID, or '' for all. */
  feedStops: {
    request: { readonly after: number; readonly workload: string };
    response: readonly FeedStop[];
  };
  /** All objects at a time, which need not be the cursor's. */
  view: {
    request: { readonly at: number };
    response: { readonly objects: readonly (readonly [string, ViewObject])[] };
  };
  /** Conditional scenario actions that fire in the original run but never in the active branch. */
  missedActions: { request: Record<string, never>; response: readonly UserAction['action'][] };
  /** Causes and effects of an event, or of the event that a log entry stands for at the cursor. */
  chain: { request: { readonly selection: string }; response: CausalChainView | null };
  /** Explains the state of the selection; `leader` selects the leadership. */
  explain: {
    request: { readonly selection: string };
    response: AnyExplanation | DeliveryExplanation | null;
  };
  /** The statechart of an entity at the cursor. */
  chart: { request: { readonly entity: string }; response: ChartView | null };
  /** The statechart beside a picture. */
  foldedChart: { request: FoldedChartRequest; response: FoldedChartView };
  /** When one of its edges was last taken, or null. */
  lastFiring: {
    request: FoldedChartRequest & { readonly edgeId: string };
    response: Firing | null;
  };
  /** All notes with a given reason in the computed part of the run. */
  notes: {
    request: { readonly reason: string };
    response: readonly (Pick<Note, 'about' | 'data'> & {
      readonly event: number;
      readonly at: number;
    })[];
  };
  /** An object as it was before the latest event; null if it did not exist. */
  before: { request: { readonly entity: string }; response: ViewObject | null };
  /**
   * Finds where the run meets breakpoint conditions. With `isSet`, they are also reported from now
   * on as the run grows.
   */
  breaks: {
    request: { readonly specs: readonly BreakSpec[]; readonly isSet?: true };
    response: readonly BreakHit[];
  };
  /** The run's answer to the question of a zero-based lesson step. */
  answer: { request: { readonly lessonStep: number }; response: QuestionAnswer | null };
  /** Warnings about the lesson's questions and clauses. Requires a complete run. */
  lessonWarnings: { request: { readonly lang: Lang }; response: readonly LessonWarning[] };
  /** The lines of the commands at these times that fail, as far as the run is computed. */
  failedCommands: { request: { readonly times: readonly number[] }; response: readonly string[] };
  /** The scene of a zero-based lesson step; null if it has none or its moments never occurred. */
  scene: { request: { readonly lessonStep: number }; response: LessonScene | null };
  changeTiming: { request: ChangeRequest; response: ChangeTiming };
  /** Checks the summary's button at this index against the lesson's own run; null if it has none. */
  attempt: { request: { readonly index: number }; response: AttemptResult | null };
  /** Plays a setting. This query and the next cancel the work on any other setting. */
  experiment: { request: ExperimentRequest; response: ExperimentResult };
  experimentSetup: { request: ExperimentRequest; response: ExperimentSetup };
  /** Judges a setting while those two rest, and is cancelled by them. A null cell stops the work. */
  experimentCell: {
    request: { readonly cell: ExperimentRequest | null };
    response: ExperimentVerdict | ExperimentProblem | null;
  };
  /** How much of the latest setting's run is computed, from 0 to 1. */
  experimentProgress: { request: Record<never, never>; response: number };
  experimentWarnings: { request: Record<never, never>; response: readonly LessonWarning[] };
  /** The "In a real cluster" blocks of a zero-based lesson step. */
  realCluster: { request: { readonly lessonStep: number }; response: readonly RealBlock[] };
  /** Answers "Why 0/3?". Null if the object is missing or is not a workload. */
  shortfall: {
    request: { readonly id: string };
    response: ShortfallView | null;
  };
  services: { request: { readonly id: string }; response: ServicesView };
  namespace: {
    request: { readonly id: string };
    response: NamespaceView | null;
  };
  /** A workload's pods over time, or null if the cluster has no workload. */
  workloadHistory: {
    request: { readonly ids: readonly string[] };
    response: WorkloadHistory | null;
  };
  /** The extra view objects that a figure draws at the cursor, by key. */
  figureViews: {
    request: { readonly figure: string };
    response: readonly (readonly [string, ViewObject])[];
  };
  /**
   * Trace checksums: two characters for each 24th of the events up to the cursor; '' in a long run.
   */
  traceChecksums: { request: Record<never, never>; response: { readonly checksums: string } };
  /**
   * The time range in which this replay diverges from checksums recorded elsewhere; null if it does
   * not.
   */
  checksumMismatch: {
    request: { readonly checksums: string };
    response: { readonly from: number; readonly to: number } | null;
  };
  /**
   * The lesson's resolved stops and facts, and the cursor of the frame that the scenario opens
   * with.
   */
  lesson: {
    request: Record<never, never>;
    response: {
      steps: readonly ResolvedLessonStep[];
      /** Null until the run has been computed that far. */
      openingCursor: { at: number; eventCount: number } | null;
      /** Facts for the lesson's summary; absent until the run gets there. */
      summary?: ResolvedLessonStep['facts'];
    };
  };
  /** The hash of the events up to the cursor, or up to a time that has been computed. */
  fingerprint: { request: { at?: number }; response: { fingerprint: string } };
  /**
   * The fingerprint of the run with these actions at a time, or after an event of that time. It
   * names the actions, so it is right whichever branch is open. Null if the run is shorter, or is
   * left before it has been computed that far.
   */
  runFingerprint: {
    request: { actions: readonly UserAction[]; at: number; eventCount?: number | undefined };
    response: string | null;
  };
  /** The hash of the world's state at the cursor, which links of version 0.4.0 carry. */
  stateFingerprint: { request: Record<never, never>; response: { fingerprint: string } };
  /** Checks a link's claim against the run at the cursor. */
  proof: { request: ProofClaim; response: ProofResult };
  /** The verbatim body and notes of one event. */
  event: {
    request: { id: number };
    response: {
      event: EventView;
      /** The event's direct causes, in ascending order. The timeline may omit some of them. */
      causes: readonly EventView[];
      body: unknown;
      notes: readonly unknown[];
    } | null;
  };
  /** The statechart snapshot of an entity at the cursor. */
  snapshot: {
    request: { entity: string };
    response: { value: unknown; context: unknown } | null;
  };
  /**
   * A chunk of the trace, as `orrery sim --trace` writes it. `next` is where the next chunk
   * starts.
   */
  trace: {
    request: { from: number };
    response: { lines: string; next: number; events: number };
  };
  /** A statechart as JSON for XState, or null if no statechart has that shape. */
  statechart: {
    request: { id: string; states: readonly string[] };
    response: { name: string; json: string } | null;
  };
  traceHash: {
    request: Record<never, never>;
    response: { hash: string; events: number };
  };
}
export type QueryName = keyof Queries;

export interface Player {
  /**
   * Opens a run. Resolves once the target is reached, or earlier with a partial result if that
   * takes long, and computes the rest in the background, as far as it is needed.
   */
  open(input: RunInput, options: OpenOptions, listener: PlayerListener): Promise<OpenResult>;
  /**
   * `within` is a virtual time not to pass, because a lesson question is there. The cursor never
   * passes the computed part.
   */
  seek(to: CursorMove, within?: number): Promise<Frame>;
  /** A query about the whole run resolves once the run is complete. */
  query<Q extends QueryName>(
    name: Q,
    request: Queries[Q]['request'],
  ): Promise<Queries[Q]['response']>;
  /** Extends a live run (one opened with `now`) with its new actions and its current time. */
  follow(actions: readonly UserAction[], now: number): Promise<void>;
  /**
   * Gives up the search of an `orrery why` command, and goes on as if the run had `interruption`.
   * The caller must then add that action. Only a player with a worker can do this.
   */
  abandonSearch?(interruption: UserAction): void;
  /** Ends all work and frees the worker. */
  close(): void;
}

/** `lessonStep` is zero-based. Without it, the request is for the summary's dial. */
export interface ExperimentRequest {
  readonly lessonStep?: number | undefined;
  readonly setting: readonly number[];
}
export interface ShownYaml {
  readonly title: LocalizedText;
  readonly lines: readonly string[];
}
interface ExperimentPicture {
  readonly scene: LessonScene;
  readonly yaml: readonly ShownYaml[];
}
export interface ExperimentVerdict {
  readonly goals: readonly boolean[];
  /** An index into the experiment's outcomes. */
  readonly outcome: number;
  readonly facts: Readonly<Record<string, FactValue>>;
}
export interface ExperimentPlay extends ExperimentPicture, ExperimentVerdict {
  /** The errors that kubectl printed, such as the API server's for an invalid object. */
  readonly rejections: readonly string[];
}
export interface ExperimentProblem {
  readonly problem: string;
  /** The problem and its likely cause, to show instead of `problem`. */
  readonly text?: LocalizedText;
  /** For the author: the place within the experiment, and what to change. */
  readonly path?: readonly (string | number)[];
  readonly fix?: string;
  readonly isCancelled?: true;
}
export type ExperimentSetup = ExperimentPicture | ExperimentProblem;
export type ExperimentResult = ExperimentPlay | ExperimentProblem;
