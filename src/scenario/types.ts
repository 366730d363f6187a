import type { Action } from '../actions/registry';
import type { Condition, EventPattern } from '../components/contract';
import type { ClusterSpec } from '../components/spec';
import type { Micros } from '../kernel/types';
import type { FigureName } from './figures';
import type { PanelName } from './panels';
import type { KINDS, RULES } from './schema';

/** The scenario document `orrery/v1` after parsing and defaulting: complete, nothing optional by accident. */

export interface Bilingual {
  readonly en: string;
  readonly ko: string;
}

export interface Scenario {
  /** The file's name in public/scenarios, or metadata.name of a custom one. */
  readonly id: string;
  readonly title: Bilingual;
  readonly summary: Bilingual;
  /** What home asks of whoever has not opened it; null = the first short question of its lesson. */
  readonly question: Bilingual | null;
  readonly topic: Topic;
  readonly level: 1 | 2 | 3;
  readonly minutes: number;
  readonly seed: number;
  /** Model time at which the run ends. */
  readonly until: Micros;
  /** Default playback rate. */
  readonly rate: number;
  readonly cluster: ClusterSpec;
  readonly timeline: readonly TimelineEntry[];
  /** Names for moments of the run that facts, steps and the poster refer to. */
  readonly moments: Readonly<Record<string, MomentSpec>>;
  readonly poster: MomentRef;
  readonly expect: readonly Expectation[];
  readonly lesson: readonly LessonStep[];
  /** What the lesson is drawn on, by its name in `components/panels.ts`; null = it is told beside the panels. */
  readonly figure: FigureName | null;
  /** As its figure's record says: the worker, which cuts the scenes, knows no figures. */
  readonly glides?: true;
  /** What the figure calls clients, by their entities; one that is absent goes by its name. */
  readonly titles: Readonly<Record<string, Bilingual>>;
  /** What stands behind the last step; null where the lesson has no scenes. */
  readonly closing: Closing | null;
  /** Panels from left to right, and the timeline's lanes. */
  readonly panels: readonly PanelName[];
  /** Ready-made branches beside the run itself: what is done differently in each. */
  readonly branches: readonly BranchSpec[];
  readonly lanes: readonly string[];
  readonly focus: string | null;
}
export interface BranchSpec {
  readonly label: Bilingual;
  readonly actions: readonly UserAction[];
}
export type Topic = 'etcd' | 'apiserver' | 'scheduler' | 'controllers' | 'cloud' | 'capstone';

/** A target may be a member's short name or one of `leader`, `follower` (the first that is not leader). */
export interface TimelineEntry {
  /** For references (`after: cut`); '' = none. */
  readonly name: string;
  readonly at: Micros | null;
  readonly when: Condition | null;
  /** With `when`: how long after it. */
  readonly plus: Micros;
  readonly action: Action;
}

export interface MomentSpec {
  readonly when: Condition;
  readonly plus: Micros;
}
/** A time, or the name of a moment or timeline action with an offset (may be negative). */
export type MomentRef =
  | { readonly at: Micros }
  | { readonly moment: string; readonly plus: Micros };

export interface Expectation {
  readonly at: MomentRef | 'end';
  /** Letter of a ready-made branch; absent = the run itself, A. */
  readonly branch?: string;
  /** Path into the outcome, e.g. `etcd.leaderCount`, `etcd.e1.role`, `clients.c1.ok`, `invariants`. */
  readonly path: string;
  readonly equals?: unknown;
  readonly atLeast?: number;
  readonly atMost?: number;
  readonly contains?: string;
}

export interface LessonStep {
  readonly stop: MomentRef;
  readonly say: readonly Variant[];
  readonly facts: Readonly<Record<string, FactSpec>>;
  readonly focus: readonly string[];
  /** Code of the study note, e.g. E5; '' = none. */
  readonly noteRef: string;
  /** For whoever presents it; only the speaker view shows them. */
  readonly notes?: Bilingual;
  /** Panels of this step; null = those of the scenario. */
  readonly panels: readonly PanelName[] | null;
  readonly ask: Question | null;
  /** How the step is watched as a lesson; null = it is only told beside the panels. */
  readonly scene: SceneSpec | null;
}

/** What moves while a sentence is read, and when its words become true. */
export interface SceneSpec {
  /** The sentence: each clause is grey until its moment, and the moments come in this order. */
  readonly clauses: readonly Clause[];
  /** Layers of the figure that the words need. What they do not name is not drawn. */
  readonly show: readonly string[];
  /** Messages that are seen on their way. */
  readonly fly: readonly FlightPattern[];
  /** Where it begins; null = where the step before has ended, and a first step is a still. */
  readonly from: MomentRef | null;
  /** Moments that the picture shows on its way, though no clause waits for them. */
  readonly through: readonly MomentRef[];
  /** So long the longest silence takes on screen, because it is the point; null = silence is folded. */
  readonly wait: Micros | null;
  /** So long everything that moves takes at least on screen; null = as long as each thing needs. */
  readonly lasts: Micros | null;
  /** It tells what the run answers to the question before it, and shares that step's number. */
  readonly isAnswer: boolean;
}
export interface Clause {
  readonly say: readonly Variant[];
  /** null = it is true when the step begins. */
  readonly when: MomentRef | null;
}
/** Matches messages by what is given. Names may be a fact of the step: `{id}`. */
export interface FlightPattern {
  /** As the network calls it: `VoteResp`, `Request`. */
  readonly type: string;
  readonly from: string | null;
  readonly to: string | null;
  /** What it carries, as the drawing says it: `x=1`. */
  readonly label: string | null;
  /** Only so many, in the order of sending; those that were under way when the step began come last. */
  readonly first: number | null;
}

/** The end of a lesson: what can be repeated in an exam, what the study note says, and what to try. */
export interface Closing {
  readonly takeaway: Bilingual;
  /** Code of the study note. */
  readonly note: string;
  /** What the lesson adds to the note. */
  readonly card?: Bilingual;
  /** A challenge that opens Explore; may name facts. */
  readonly challenge?: Bilingual;
  /** The rule behind the challenge, said once one of its `deeds` is done; what came of it the run shows. */
  readonly because: Bilingual | null;
  /** Buttons beside it, for what would take a manifest to do. `at`: the run goes there first; null = it is done now. */
  readonly deeds: readonly {
    readonly label: Bilingual;
    readonly at: Micros | null;
    /** So long its result takes to show, and the rule is kept back. */
    readonly after?: Micros | undefined;
    /** The run pauses then: the result would pass before it is read. */
    readonly rests?: boolean | undefined;
    /** Its button stands at the lesson's end as well, and plays it there in the figure, from `at` until `after`. */
    readonly inPicture?: boolean | undefined;
    /** In place of the closing's, where that would give away the other buttons. */
    readonly because?: Bilingual | undefined;
    readonly actions: readonly Action[];
  }[];
  /** A button that has the model search; `here` = in this scenario, else in a plain cluster. */
  readonly find?: Sought & { readonly label: Bilingual; readonly here: boolean };
  readonly facts: Readonly<Record<string, FactSpec>>;
}

/** A question for the search, as plain data. What is absent is as its ready question, or its kind of cluster, has it. */
export interface Sought {
  /** A sentence, as `parseGoal` reads it. */
  readonly goal: string;
  /** Runs in all, without those that shrink what was found. */
  readonly budget?: number;
  /** How long each run is, in place of the document's `until`, as that is written. */
  readonly until?: string;
  /** Of the search itself: another one looks elsewhere. */
  readonly seed?: number;
  /** Deeds that a run may have beside its timeline, at the most. */
  readonly deeds?: number;
  readonly kinds?: readonly (typeof KINDS)[number][];
  /** Values that fields of the document may be given, by their paths, in which elements of lists go by their names; `{}` = none. */
  readonly settings?: Readonly<Record<string, readonly unknown[]>>;
  /** The document's seed stays. */
  readonly keepsSeed?: boolean;
  /** Rules that are switched off. What is found has those on again that it does not need off. */
  readonly off?: readonly (typeof RULES)[number][];
}

/** A prediction. What is right is computed by the run; the document holds only how to find out. */
export type Question = QuestionFrame &
  (
    | { readonly kind: 'choice'; readonly options: readonly ChoiceOption[] }
    /** A thing, picked on the stage. */
    | {
        readonly kind: 'entity';
        readonly answer: FactSpec;
        readonly among: 'member' | 'node' | 'pod' | 'zone';
        /** Why not this one, by its name; for the rest there is `because`. */
        readonly others: Readonly<Record<string, Bilingual>>;
      }
    /** Right is the order in which the moments came. */
    | { readonly kind: 'order'; readonly options: readonly OrderOption[] }
    | {
        readonly kind: 'number';
        readonly answer: FactSpec;
        readonly unit: 'ms' | 's' | '';
        /** How far off still counts as right, in the unit. */
        readonly tolerance: number;
      }
  );
interface QuestionFrame {
  readonly question: Bilingual;
  /** What it hangs on: an entity (`client/writer`) or a layer of the figure; '' = the whole picture. */
  readonly at: string;
  /** Said to whoever guessed something else, where the options do not say it themselves. */
  readonly because: Bilingual | null;
  /** Where the run shows the answer; null = at the next step's stop. */
  readonly reveal: MomentRef | null;
  /** Said after the reveal. */
  readonly explain: readonly Variant[];
  readonly facts: Readonly<Record<string, FactSpec>>;
}
export interface ChoiceOption {
  readonly text: Bilingual;
  /** The first option whose test holds is right; the last needs none. */
  readonly if: RunTest | null;
  /** Why this is not it, for whoever chose it; null = nothing to add. */
  readonly because: Bilingual | null;
}
export interface OrderOption {
  readonly text: Bilingual;
  readonly moment: string;
}
/** Something that a run either fulfils or not; `all` = everything in the list. */
export type RunTest = PlainTest | { readonly all: readonly PlainTest[] };
type PlainTest =
  /** The moment came. */
  | { readonly moment: string }
  /** The first came, and the second later or never. */
  | { readonly before: readonly [string, string] }
  /** A fact of the question lies above or below something, or equals it. */
  | {
      readonly fact: string;
      readonly above?: number;
      readonly below?: number;
      readonly equals?: string | number;
    }
  /** `reveal` = when the class is shown the answer. */
  | (Omit<Expectation, 'at'> & { readonly at: MomentRef | 'end' | 'reveal' });
/** The first variant whose `if` holds is shown. */
export interface Variant {
  readonly if: { readonly fact: string; readonly above: number } | null;
  readonly text: Bilingual;
}
export type FactSpec = {
  /** Letter of the branch that it is taken from; absent = the branch on the stage. */
  readonly branch?: string;
} & FactSource;
type FactSource =
  /** Time from one moment to another, negative when the second came first. */
  | { readonly between: readonly [string, string] }
  /** How many such events came after the first moment, up to the second. */
  | { readonly count: EventPattern; readonly between: readonly [string, string] }
  /** Which member the moment's event happened at. */
  | { readonly memberOf: string }
  /** Who sent the message that the moment's event is. */
  | { readonly senderOf: string }
  /** What the moment's event says: a field of its message or of one of its notes. */
  | { readonly field: string; readonly of: string }
  /** The largest or smallest value of an outcome path after the first moment, up to the second. */
  | { readonly most: string; readonly between: readonly [string, string] }
  | { readonly least: string; readonly between: readonly [string, string] }
  /** A value of the world at a moment, by outcome path; with `since`, by how much it grew after that. */
  | { readonly path: string; readonly at: MomentRef; readonly since?: MomentRef };

/** Everything that determines a run. */
export interface RunInput {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly actions: readonly UserAction[];
  /** It goes on elsewhere, and has come so far; absent = it ends where its scenario says. */
  readonly now?: Micros;
}
/** What a run that goes on elsewhere tells of itself; times in microseconds, `now` = everything up to here has happened. */
export type LiveNews =
  | {
      readonly type: 'run';
      readonly document: object;
      readonly seed: number;
      readonly deeds: readonly UserAction[];
      readonly now: Micros;
    }
  | { readonly type: 'deed'; readonly deed: UserAction; readonly now: Micros }
  | { readonly type: 'now'; readonly now: Micros };

/** What the viewer did, with its virtual time. */
export interface UserAction {
  readonly at: Micros;
  readonly action: Action;
}

/** A problem in a document, a link or an input, with its place and its remedy. */
export interface Problem {
  /** 1-based; 0 when there is no text (a link). */
  readonly line: number;
  readonly column: number;
  /** `timeline[2].groups[0]`. */
  readonly path: string;
  readonly message: string;
  readonly remedy: string;
}
