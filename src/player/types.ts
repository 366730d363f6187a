import type {
  ChainView,
  ChartView,
  EventView,
  Refused,
  TimelineView,
} from '../components/contract';
import type { Explanation } from '../components/explanation';
import type { Explained, Questions } from '../components/list';
import type { FlightView } from '../components/network/types';
import type { ViewObject } from '../components/viewObject';
import type { Note } from '../kernel/types';
import type { Finding } from '../scenario/findings';
import type { RunInput, UserAction } from '../scenario/types';
import type { Excess, Setting } from './bounds';
import type { Change } from './patch';

/** The player's contract: the same in-process and in a worker. */

export type { Change, Excess, Setting };

/** What changed since the frame before; the first frame of a run changes everything. */
export interface Frame {
  /** Cursor: virtual time in microseconds and number of events delivered so far. */
  readonly at: number;
  readonly step: number;
  /** Where the run ends. */
  readonly end: { readonly at: number; readonly step: number };
  readonly changed: readonly Change[];
  /** True when `changed` is the complete state, not a difference (a run was opened). */
  readonly complete: boolean;
  /** The newest event at or before the cursor; null before the first. */
  readonly event: EventView | null;
  /** Set when an assertion or a bound stopped the run; the run ends at the last good event. */
  readonly failure: Failure | null;
}

export interface Failure {
  readonly message: string;
  readonly event: EventView | null;
  readonly at: number;
  /** Set when the run was too large, with what made it so; null = an assertion was broken. */
  readonly excess: Excess | null;
}

export type SeekTarget =
  /** Of events that happen at once, `step` tells behind which one. */
  | { readonly at: number; readonly step?: number }
  | { readonly step: number }
  /** The stop of a lesson's step, counted from 0, and the frame that the scenario opens with. */
  | { readonly lessonStep: number }
  | 'poster'
  /** Next or previous visible event, resp. raw event. */
  | 'next'
  | 'previous'
  | 'nextRaw'
  | 'previousRaw'
  | 'here'
  | 'start'
  | 'end';

/**
 * Further by so many milliseconds on screen at the pace of events, but not past a time. Messages are then where the eye
 * has come with them; `here` shows the same instant as it is.
 */
export interface Watched {
  readonly watch: number;
  readonly until: number;
}
export type Move = SeekTarget | Watched;

/** Values of the lesson's named facts, e.g. `{ wait: { kind: 'duration', micros: 1088000 } }`. */
export type FactValue =
  | { readonly kind: 'duration'; readonly micros: number }
  | { readonly kind: 'time'; readonly micros: number }
  | { readonly kind: 'member'; readonly name: string }
  | { readonly kind: 'number'; readonly value: number }
  | { readonly kind: 'text'; readonly value: string };

/** A lesson step resolved against the run: where it stops and what its facts are. */
export interface ResolvedStep {
  /** Cursor at which the step stops; null when its moment never came (an error in the scenario). */
  readonly at: number | null;
  readonly step: number | null;
  readonly facts: Readonly<Record<string, FactValue>>;
  /** Where the run shows the answer to the step's question, in microseconds; null = no place of its own. */
  readonly reveal: number | null;
  /** The run has not been computed far enough to tell. */
  readonly isPending?: true;
}

/** A run as far as it has been computed. What has been computed once does not change any more. */
export interface RunView {
  /** Everything up to this virtual time is known. */
  readonly computedUntil: number;
  /** The run and its branches have been computed to their ends. */
  readonly isComplete: boolean;
  readonly end: Frame['end'];
  readonly failure: Failure | null;
  /** Of every branch, by name. */
  readonly timelines: Readonly<Record<string, TimelineView>>;
  readonly lesson: Queries['lesson']['answer'];
  /** Where the run meets the conditions to pause at. */
  readonly hits: readonly BreakHit[];
  /** What the run has not taken of its document; absent = it has taken everything. */
  readonly refused?: readonly Refused[];
}

/** How a run is opened. */
export interface Opening {
  /** Where to stand. */
  readonly at: SeekTarget;
  /** Name of the branch that the input is. */
  readonly branch: string;
  /** What was done in the other branches, by name. */
  readonly others: Readonly<Record<string, readonly UserAction[]>>;
  readonly breaks: readonly BreakSpec[];
  /** Answers when the moment wanted stands, however long that takes. */
  readonly isPatient?: true;
}

/** The first frame of a run, and what is known of it then. */
export interface Opened {
  readonly frame: Frame;
  readonly run: RunView;
  /** The run has to be computed further to stand where it was wanted; the frame is that of its start. */
  readonly isEarly: boolean;
}

/** Hears what happens to a run after it was opened, until another one is. */
export interface Listener {
  /** More of it has been computed. */
  onGrown(run: RunView): void;
  /** The worker was replaced; this is what it shows now, at the same place. */
  onRestarted(frame: Frame): void;
  /** The run was shown by its head start, and then no player could open it. */
  onFailed?(error: unknown): void;
}

/** What a step of a lesson shows, all at once: it is played without asking the run again. */
export interface Scene {
  /** The instants that matter, ascending, from where the step begins to where it ends. */
  readonly points: readonly ScenePoint[];
  readonly flights: readonly SceneFlight[];
  /** For each clause of the sentence the point at which it becomes true. */
  readonly clauses: readonly number[];
  /** When the run reached the clauses' moments, in microseconds; null = it did not, or there is none to wait for. */
  readonly moments: readonly (number | null)[];
  /** Microseconds on screen for the longest silence; null = it is folded. */
  readonly wait: number | null;
  /** Microseconds on screen that everything takes together at least; null = as long as each thing needs. */
  readonly lasts: number | null;
  /** Points that the picture glides to, each from the one before it; absent = its figure does not glide. */
  readonly glides?: readonly number[];
}
export interface ScenePoint {
  readonly at: number;
  /** Events delivered by then. */
  readonly step: number;
  /** The first point has everything but messages, each other one what is different. */
  readonly changed: readonly Change[];
}
/** A message, and the part of its way that this step shows. */
export interface SceneFlight {
  readonly view: FlightView;
  /** Points between which it flies. */
  readonly start: number;
  readonly end: number;
  /** Shares of its way, 0 to 1: where it is at `start`, and how far it comes. */
  readonly left: number;
  readonly reached: number;
}

/** One way in which a lesson's run goes on from an instant, and how things stand at its end. */
export interface Future {
  readonly scene: Scene;
  /** What the scenario's timeline does meanwhile. */
  readonly deeds: readonly UserAction['action'][];
  /** Microseconds until the timeline heals the network; null = it does not. */
  readonly healed: number | null;
  /** Who takes itself for the leader; `after` = microseconds until it was elected, null = it led before. */
  readonly leaders: readonly {
    readonly name: string;
    readonly after: number | null;
    readonly hasMajority: boolean;
  }[];
  /** Whether a majority of the voters runs on one side of the network. */
  readonly hasMajority: boolean;
  /** The newest requests of the clients that the lesson draws, oldest first, and how many of all got “ok”. */
  readonly requests: readonly {
    readonly label: string;
    readonly outcome: 'waiting' | 'ok' | 'failed' | 'unknown';
  }[];
  readonly answered: { readonly ok: number; readonly all: number };
  readonly pods: { readonly ready: number; readonly all: number };
}

/** What the run answers to a lesson's question, with the numbers that explain it. */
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

/** `isMeant` = the format allows it, and it may be on purpose: only its author is told. */
export type LessonDoubt = Finding & { readonly isMeant?: true };

/** "Pause when …": what playing may stop at. */
export type BreakSpec =
  | { readonly kind: 'leader' }
  | { readonly kind: 'commit' }
  /** A client's request did not end well. */
  | { readonly kind: 'failed' }
  | { readonly kind: 'invariant' }
  /** A member takes a state of its chart. */
  | { readonly kind: 'state'; readonly entity: string; readonly state: string };

export interface BreakHit {
  readonly spec: number;
  readonly event: number;
  readonly at: number;
  readonly label: string;
}

/** Another branch of the same scenario and seed, by what was done in it; absent = the one on the stage. */
interface OfBranch {
  readonly actions?: readonly UserAction[];
}

/** Why something happened of which no component has more to say. */
export type Arrived = Explanation<
  'action' | 'droppedCut' | 'droppedLoss' | 'droppedStopped' | 'message' | 'timer',
  never
>;

/** Another branch of the same run, and when; absent = the one on the stage, at the cursor. */
export interface Elsewhere {
  readonly beside?: { readonly actions: readonly UserAction[]; readonly at: number };
}

/** What components answer, each in the `inquiries.ts` of its folder. */
type OfComponents = {
  readonly [Q in keyof Questions]: {
    ask: Questions[Q]['ask'] & Elsewhere;
    answer: Questions[Q]['answer'];
  };
};

export type Tool = 'kubectl' | 'etcdctl';

/** A command in the console's transcript. */
export interface Typed {
  /** At which it began. */
  readonly event: number;
  readonly since: number;
  /** A client's name, or `scenario` for a verb of kubectl; '' = it is a line of the console. */
  readonly who: string;
  /** That etcdctl talks to; '' = it is kubectl. */
  readonly member: string;
  readonly line: string;
  readonly stdin: string;
  readonly said: readonly { readonly text: string; readonly isError: boolean }[];
  readonly isRunning: boolean;
  readonly isInterrupted: boolean;
  readonly hasChanged: boolean;
}

export interface Queries extends OfComponents {
  /** The commands of a tool up to the cursor. */
  transcript: { ask: { readonly tool: Tool }; answer: readonly Typed[] };
  /** When the console's newest command at the cursor ends; null = not within so long after it began. */
  ending: { ask: { readonly tool: Tool; readonly within: number }; answer: number | null };
  /** What may stand for the last word of a line that is being typed. */
  completions: { ask: { readonly tool: Tool; readonly before: string }; answer: readonly string[] };
  timeline: { ask: OfBranch; answer: TimelineView };
  /** Every object of a branch at a time; for looking at two branches side by side. */
  view: {
    ask: OfBranch & { readonly at: number };
    answer: {
      readonly at: number;
      readonly step: number;
      readonly event: EventView | null;
      readonly objects: readonly (readonly [string, ViewObject])[];
    };
  };
  /** Where the run on the stage and another branch first differ, apart from what was done in them. */
  diverge: {
    ask: { readonly actions: readonly UserAction[] };
    answer: { readonly here: EventView | null; readonly there: EventView | null } | null;
  };
  /** What the scenario does in the run itself and never in the branch on the stage, where its condition is not met. */
  missed: { ask: Record<string, never>; answer: readonly UserAction['action'][] };
  /** Causes and effects of an event, or of the event that a log entry stands for at the cursor. */
  chain: { ask: { readonly selection: string }; answer: ChainView | null };
  /** Why what is selected is as it is, or why not; `leader` asks about the leadership. */
  explain: { ask: { readonly selection: string }; answer: Explained | Arrived | null };
  /** The statechart of an entity at the cursor. */
  chart: { ask: { readonly entity: string }; answer: ChartView | null };
  /** Everything that was noted for a reason, as far as the run has been computed: the past of a component in its own words. */
  notes: {
    ask: OfBranch & { readonly reason: string };
    answer: readonly (Pick<Note, 'about' | 'data'> & {
      readonly event: number;
      readonly at: number;
    })[];
  };
  /** The object as it was before the newest event; null when it was not there. */
  before: { ask: { readonly entity: string }; answer: ViewObject | null };
  /** Where the run meets "pause when" conditions; `isSet` = it is to tell of these from now on, as it grows. */
  breaks: {
    ask: { readonly specs: readonly BreakSpec[]; readonly isSet?: true };
    answer: readonly BreakHit[];
  };
  /** What the run answers to the question of a lesson's step (counted from 0). */
  answer: { ask: { readonly step: number }; answer: QuestionAnswer | null };
  /** What is amiss with the lesson's questions and clauses; to be asked of a complete run. */
  doubts: { ask: Record<never, never>; answer: readonly LessonDoubt[] };
  /** What a step of the lesson (counted from 0) shows; null = it is told without a scene, or its moments never came. */
  scene: { ask: { readonly step: number }; answer: Scene | null };
  /**
   * What follows if a member of etcd is killed at an instant, and what follows in the lesson. Neither is shown beyond the
   * `question` of that step (counted from 0; null = none is to be spared); `isHeld` = the branch ends early for it.
   */
  whatIf: {
    ask: {
      readonly at: number;
      readonly step: number;
      readonly member: string;
      readonly question: number | null;
    };
    answer: { readonly stopped: Future; readonly lesson: Future; readonly isHeld: boolean };
  };
  /** The same for the deed with this index of the lesson's closing, from its `at` until `after`. */
  tried: { ask: { readonly deed: number }; answer: Queries['whatIf']['answer'] };
  /** What a figure draws at the cursor besides the objects of the frame, by keys. */
  scenery: {
    ask: { readonly figure: string } & Elsewhere;
    answer: readonly (readonly [string, ViewObject])[];
  };
  /** The way here in short: two characters for each 24th of the events up to the cursor; '' in a long run. */
  way: { ask: Record<never, never>; answer: { readonly way: string } };
  /** Where this replay leaves a way recorded elsewhere; null = it does not. */
  departs: {
    ask: { readonly way: string };
    answer: { readonly from: number; readonly to: number } | null;
  };
  /** Stops and facts of the lesson, and the poster's cursor, computed by the run. */
  lesson: {
    ask: Record<never, never>;
    answer: {
      steps: readonly ResolvedStep[];
      /** null = it has not been computed so far. */
      poster: { at: number; step: number } | null;
      /** What the lesson's end names; absent until the run is there. */
      closing?: ResolvedStep['facts'];
    };
  };
  fingerprint: { ask: Record<never, never>; answer: { fingerprint: string } };
  /** Checks a link's claim against the run at the cursor. */
  proof: { ask: ProofClaim; answer: ProofResult };
  /** Verbatim body of one event and its reasons. */
  event: {
    ask: { id: number };
    answer: {
      event: EventView;
      /** Its direct causes, ascending; a timeline may leave some of them out. */
      causes: readonly EventView[];
      body: unknown;
      notes: readonly unknown[];
    } | null;
  };
  /** The statechart snapshot of an entity at the cursor. */
  snapshot: {
    ask: { entity: string };
    answer: { value: unknown; context: unknown } | null;
  };
  /** A portion of the trace, as `npm run sim -- --trace` writes it; `next` = where the next one begins. */
  trace: {
    ask: { from: number };
    answer: { lines: string; next: number; events: number };
  };
  traceHash: {
    ask: Record<never, never>;
    answer: { hash: string; events: number };
  };
}
export type QueryName = keyof Queries;

export interface Player {
  /**
   * Opens a run: answers as soon as the moment wanted stands, or what there is when that takes long, and computes the
   * rest while it is looked at.
   */
  open(input: RunInput, opening: Opening, listener: Listener): Promise<Opened>;
  /**
   * `within` = virtual time that is not passed, because a question stands there. Nothing is shown that has not been
   * computed.
   */
  seek(to: Move, within?: number): Promise<Frame>;
  /** A question about the whole run is answered when the whole run is there. */
  query<Q extends QueryName>(name: Q, ask: Queries[Q]['ask']): Promise<Queries[Q]['answer']>;
  /** A run that was opened with `now` has gone on: what has been done to it since, and how far it has come. */
  follow(done: readonly UserAction[], now: number): Promise<void>;
  /** Ends all work and frees the worker. */
  close(): void;
}

/** What a link claims about its moment. */
export interface ProofClaim {
  readonly fingerprint: string;
  /** The link's `w`; '' if it has none. */
  readonly way: string;
  /** The link's `k` and `t`. */
  readonly step?: number | undefined;
  readonly at?: number | undefined;
}

export interface ProofResult {
  /** The replay's fingerprint, of the same kind as the link's if that kind can be computed. */
  readonly found: string;
  readonly ok: boolean;
}
