/** Types of the `orrery/v1` scenario document after parsing, with all defaults applied. */

import type { Action } from '../../actions/registry';
import type { LocalizedText } from '../../i18n/text';
import type { Topic } from '../../i18n/topic';
import type { Micros } from '../../sim/base/kernel/types';
import type { ClusterSpec } from '../../sim/kube/config/spec';
import type { ChartName } from '../../sim/kube/contract/chartNames';
import type { Condition, EventPattern } from '../../sim/kube/contract/contract';
import type { FigureName } from './figures';
import type { Finding } from './findings';
import type { Lab, PathCheck } from './labTypes';
import type { PanelName } from './panels';
import type { FAULT_KINDS, OPTIONAL_RAFT_RULES } from './schema';

export interface Scenario {
  /** The file's name in public/scenarios, or metadata.name of a custom one. */
  readonly id: string;
  readonly title: LocalizedText;
  /** The document's `metadata.summary`. */
  readonly description: LocalizedText;
  /** The teaser question on the home page; null uses the lesson's first short question. */
  readonly question: LocalizedText | null;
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
  /**
   * The name of the figure that the lesson is drawn on; null if it is narrated beside the panels.
   */
  readonly figure: FigureName | null;
  /**
   * Whether the figure is animated. Copied from its definition, because the worker that builds
   * scenes does not load figures.
   */
  readonly glides?: true;
  /** The figure's titles for clients, by entity id. Other clients show their name. */
  readonly titles: Readonly<Record<string, LocalizedText>>;
  /** The summary after the last step; null if the lesson has no scenes. */
  readonly summary: LessonSummary | null;
  /** With tries, the page shows little but the picture. */
  readonly tries?: readonly Try[];
  /** The id of the lesson that the tries link to. */
  readonly relatedLesson?: string;
  /** Panels from left to right. */
  readonly panels: readonly PanelName[];
  /** The charts that the panel `charts` draws. Without them, it chooses by what moves. */
  readonly charts?: readonly ChartName[];
  /** Preset branches besides the original run, each with its own actions. */
  readonly branches: readonly BranchSpec[];
  readonly lanes: readonly string[];
  readonly focus: string | null;
  /** The checked task, for this scenario's seed. The consistency cluster is `cluster.lab`. */
  readonly lab?: Lab;
  /** The document's format allowed a lesson's steps in any order. */
  readonly allowsAnyStepOrder?: true;
  /** The revision of a shipped scenario in the page; see revisions.ts. */
  readonly revision?: string;
  /** Set if the scenario's id alone now opens another revision. */
  readonly isEarlierRevision?: true;
  /** The edition of a shipped lesson in the page; see editions/editions.ts. */
  readonly edition?: string;
  readonly isEarlierEdition?: true;
}

/** A scenario, or all its problems. */
export type ReadResult =
  | { readonly scenario: Scenario }
  | { readonly findings: readonly Finding[] };

/** One thing to try on a scenario's picture. */
export interface Try {
  readonly text: LocalizedText;
  /** The try is ticked once a caption reports this. */
  readonly outcome: string;
  /** The handle that gets a halo while this try is next: its key, or the first part of that. */
  readonly handle?: string | undefined;
}

export interface BranchSpec {
  readonly label: LocalizedText;
  readonly actions: readonly UserAction[];
}

/** A target may be a member's short name or one of `leader`, `follower` (the first that is not leader). */
export interface TimelineEntry {
  /** The name used in references (`after: cut`), or ''. */
  readonly name: string;
  readonly at: Micros | null;
  readonly when: Condition | null;
  /** With `when`, the delay after the condition is met. */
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

export interface Expectation extends PathCheck {
  readonly at: MomentRef | 'end';
  /** Letter of a preset branch. The default is A, the original run. */
  readonly branch?: string;
}

export interface LessonStep {
  /** The step's name in links, which stays the same when steps are added or reordered. */
  readonly id?: string;
  readonly stop: MomentRef;
  /** The clauses as one sentence. */
  readonly say: readonly TextVariant[];
  readonly facts: Readonly<Record<string, FactSpec>>;
  readonly focus: readonly string[];
  /** Presenter notes, shown only in the speaker view. */
  readonly notes?: LocalizedText;
  readonly ask: LessonQuestion | null;
  /** With an experiment, the step says its question, and the lesson's own run stays where it was. */
  readonly experiment?: Experiment;
  /** The entity or layer of the figure that shows the step's claim, by being new or changed. */
  readonly shows?: string;
  /** What the student does to get here from the step before. */
  readonly gesture?: StepGesture;
  /** The step's animated scene; null if it is only narrated beside the panels. */
  readonly scene: SceneSpec | null;
  /** What "In a real cluster" shows beside the figure. */
  readonly real?: readonly RealItem[];
  /** The component that the locator marks, from this step on. The default follows the topic. */
  readonly component?: LessonComponent;
}

/** A small scenario of its own, which the student varies with controls. A dial has no goals. */
export interface Experiment {
  readonly question: LocalizedText;
  readonly goals: readonly { readonly text: LocalizedText; readonly if: RunTest }[];
  readonly controls: readonly ExperimentControl[];
  /** The first one whose test holds describes the run. */
  readonly outcomes: readonly ExperimentOutcome[];
  /** Always present if there are goals. */
  readonly showMe?: { readonly tempting: ExperimentSetting; readonly right: ExperimentSetting };
  /** Asked before the rule. The fact's values are the usual one and the changed one. */
  readonly newCase?: { readonly fact: ExperimentControl; readonly question: LocalizedText };
  readonly rule?: LocalizedText;
  /** The parts of the filled document to show. */
  readonly yaml: readonly {
    readonly title: LocalizedText;
    readonly path: string;
    readonly fields?: readonly string[] | undefined;
  }[];
  readonly figure: FigureName;
  readonly show: readonly string[];
  /** A result is one picture, and plays nothing. */
  readonly isStill: boolean;
  /** The scenario document, with placeholders. */
  readonly document: Readonly<Record<string, unknown>>;
}

export interface ExperimentControl {
  /** The document refers to the control's value as `${name}`. */
  readonly name: string;
  readonly label: LocalizedText;
  /** The thing in the figure that the control changes. */
  readonly on?: string | undefined;
  readonly values: readonly {
    readonly name: string;
    readonly label: LocalizedText;
    /** Any YAML. Null drops the field or item that holds the placeholder. */
    readonly value: unknown;
  }[];
  /** The name of the first value to show. */
  readonly start: string;
  /** The name of an earlier control that limits this one, as replicas limit a read quorum. */
  readonly atMost?: string | undefined;
  /** The belief that the control refutes by never changing the outcome. */
  readonly misconception?: LocalizedText | undefined;
}

export interface ExperimentOutcome {
  readonly if?: RunTest | undefined;
  readonly text: LocalizedText;
  /** A few words for a cell of the table of settings. */
  readonly short?: LocalizedText | undefined;
  /** The outcome as an option of the new case. */
  readonly guess?: LocalizedText | undefined;
  /** Said instead of `text` in the new case, so that it can name the changed fact. */
  readonly newCaseText?: LocalizedText | undefined;
  /** A label to show on a control, at the last value that has this outcome. */
  readonly upTo?: LocalizedText | undefined;
  /** A label to show at the first value that has this outcome. */
  readonly from?: LocalizedText | undefined;
}

/** For each control, the index of its value. */
export type ExperimentSetting = readonly number[];

/** Stands for a scripted action of its step. */
export interface StepGesture {
  /** The name of that action, which chooses the handle's symbol. */
  readonly do: string;
  /** The entities that get a handle. Without any, the picture gets a button. */
  readonly things: readonly string[];
  /** The button's words. The default is "Run". */
  readonly button?: LocalizedText;
  readonly say: LocalizedText;
}

export type LessonComponent =
  | 'apiserver'
  | 'etcd'
  | 'scheduler'
  | 'controller-manager'
  | 'cloud-controller-manager'
  | 'node'
  | 'cluster';

/** Has one of `object`, `command`, `action` and `store`. See docs/scenario/fields.md. */
export interface RealItem {
  /** `TYPE/NAME`, or `TYPE` for the first object that matches `selector`. */
  readonly object?: string;
  readonly fields?: readonly string[];
  readonly selector?: string;
  readonly namespace?: string;
  /** The name of a custom controller. */
  readonly rule?: string;
  /** A `schedulerName`. The configuration file that has this profile is shown. */
  readonly scheduler?: string;
  /** A kubectl or etcdctl line, which runs on a throwaway branch. */
  readonly command?: string;
  /** A label selector. `{pod}` in the command is the name of the first pod that matches. */
  readonly pod?: string;
  /** The command is meant to end with an error. */
  readonly fails?: boolean;
  /** How long to collect the output of a command that does not end, such as a watch. */
  readonly wait?: Micros;
  /** The name of a timeline entry, whose command and output are shown. */
  readonly action?: string;
  /** Only output lines that contain one of these texts are shown. */
  readonly keep?: readonly string[];
  /** Only the table columns with these headings are shown. */
  readonly columns?: readonly string[];
  /** A lane of the consistency cluster. */
  readonly store?: string;
  readonly settings?: readonly string[];
  readonly clients?: readonly string[];
  /** The number of operations to show for each client. */
  readonly last?: number;
  /** The default is the step's stop. */
  readonly at?: MomentRef;
  readonly title?: LocalizedText;
  /** Lines that contain one of these texts are highlighted. */
  readonly mark?: readonly string[];
}

/** The animation of a step, and when each clause of its sentence becomes true. */
export interface SceneSpec {
  /** The sentence. Each clause is gray until its moment, and the moments occur in this order. */
  readonly clauses: readonly Clause[];
  /** The figure layers to draw. Unlisted layers are hidden. */
  readonly show: readonly string[];
  /** The messages to show in flight. */
  readonly fly: readonly FlightPattern[];
  /**
   * Where the scene starts. Null means where the previous step ended; a first step is then a still
   * picture.
   */
  readonly from: MomentRef | null;
  /** Intermediate moments that the figure shows, although no clause waits for them. */
  readonly through: readonly MomentRef[];
  /**
   * Screen time for the longest idle period, when the wait is the point of the step; null collapses
   * idle time.
   */
  readonly wait: Micros | null;
  /** Minimum screen time for the animation; null for no minimum. */
  readonly lasts: Micros | null;
  /** The step shows the answer to the previous step's question, and shares its number. */
  readonly isAnswer: boolean;
}
export interface Clause {
  readonly say: readonly TextVariant[];
  /** Null if the clause is true when the step begins. */
  readonly when: MomentRef | null;
}
/** Matches messages by the given fields. A name may be a fact of the step: `{id}`. */
export interface FlightPattern {
  /** The message type: `VoteResp`, `Request`. */
  readonly type: string;
  readonly from: string | null;
  readonly to: string | null;
  /** The label as the figure shows it: `x=1`. */
  readonly label: string | null;
  /**
   * Limits the matches to the first n by send time. Messages already in flight at the start of the
   * step rank last.
   */
  readonly first: number | null;
}

/** The summary at the end of a lesson: the takeaway, its terms and sources, and a task. */
export interface LessonSummary {
  readonly takeaway: LocalizedText;
  /** The id of the step whose final frame the summary shows. The default is the last step. */
  readonly picture?: string;
  /** The official terms that the lesson teaches. */
  readonly terms?: readonly LocalizedText[];
  /** Official documentation or papers. */
  readonly references?: readonly { readonly title: LocalizedText; readonly url: string }[];
  readonly misconception?: { readonly claim: LocalizedText; readonly correction: LocalizedText };
  /** A further remark, shown as "Good to know". */
  readonly card?: LocalizedText;
  readonly dial?: Experiment;
  /** The task under "Try it yourself". `document` is the lab that checks it. */
  readonly task?: { readonly text: LocalizedText; readonly document: object };
  /** The question that `actions` answer, in a lesson without a `task`. It may refer to facts. */
  readonly challenge?: LocalizedText;
  /**
   * The rule behind the challenge, shown after one of its action buttons is used. The run itself
   * shows the result.
   */
  readonly because: LocalizedText | null;
  /**
   * Action buttons, for things that would otherwise need a manifest. The run first seeks to `at`;
   * if that is null, the actions happen now.
   */
  readonly actions: readonly {
    readonly label: LocalizedText;
    readonly at: Micros | null;
    /** How long the result takes to appear. The rule is withheld until then. */
    readonly after?: Micros | undefined;
    /** Pause the run at that point, because the result would pass before it could be read. */
    readonly rests?: boolean | undefined;
    /**
     * Also show the button on the summary screen, from where it opens the workspace and plays from
     * `at`.
     */
    readonly inPicture?: boolean | undefined;
    /** Replaces the summary's `because`, if that would give away the other buttons. */
    readonly because?: LocalizedText | undefined;
    /**
     * What must hold on the button's branch for `because` to be shown as the answer. `end` is the
     * end of `after`. Implies `inPicture`.
     */
    readonly expect?: readonly Expectation[] | undefined;
    /** Moments of the button's branch. Each is the first match after its actions. */
    readonly moments?: Readonly<Record<string, MomentSpec>> | undefined;
    /** Facts for `because`, read from the button's branch. */
    readonly facts?: Readonly<Record<string, FactSpec>> | undefined;
    readonly actions: readonly Action[];
  }[];
  /**
   * A button that starts a find job: in this scenario if `here` is set, otherwise in a plain
   * cluster.
   */
  readonly find?: FindSpec & { readonly label: LocalizedText; readonly here: boolean };
  readonly facts: Readonly<Record<string, FactSpec>>;
}

/**
 * A find request as plain data. Omitted fields come from the preset question or the kind of
 * cluster.
 */
export interface FindSpec {
  /** The goal sentence, as `parseGoal` reads it. */
  readonly goal: string;
  /** Total number of runs, excluding those that shrink a match. */
  readonly budget?: number;
  /** The length of each run, written like the scenario's `until`, which it overrides. */
  readonly until?: string;
  /** The find job's own seed. A different seed tries different runs. */
  readonly seed?: number;
  /** Maximum number of actions that a run may have besides its timeline. */
  readonly actions?: number;
  readonly kinds?: readonly (typeof FAULT_KINDS)[number][];
  /**
   * Candidate values for scenario fields, by path; list elements are addressed by name. `{}` varies
   * none.
   */
  readonly settings?: Readonly<Record<string, readonly unknown[]>>;
  /** Keep the scenario's seed instead of varying it. */
  readonly keepsSeed?: boolean;
  /** Rules to switch off. A match re-enables those that it does not need off. */
  readonly off?: readonly (typeof OPTIONAL_RAFT_RULES)[number][];
}

/**
 * A prediction question. The run determines the right answer; the scenario only says how to compute
 * it.
 */
export type LessonQuestion = QuestionBase &
  (
    | { readonly kind: 'choice'; readonly options: readonly ChoiceOption[] }
    /** The learner picks an entity in the figure. */
    | {
        readonly kind: 'entity';
        readonly answer: FactSpec;
        readonly among: 'member' | 'node' | 'pod' | 'zone';
        /** Feedback for specific wrong picks, by name. Other picks get `because`. */
        readonly others: Readonly<Record<string, LocalizedText>>;
      }
    /** The right answer is the order in which the moments occurred. */
    | { readonly kind: 'order'; readonly options: readonly OrderOption[] }
    | {
        readonly kind: 'number';
        readonly answer: FactSpec;
        readonly unit: 'ms' | 's' | '';
        /** The largest error that still counts as right, in `unit`. */
        readonly tolerance: number;
      }
  );
interface QuestionBase {
  readonly question: LocalizedText;
  /**
   * The question's anchor: an entity (`client/writer`), a figure layer, or '' for the whole figure.
   */
  readonly at: string;
  /** Feedback for a wrong guess, if the option has none of its own. */
  readonly because: LocalizedText | null;
  /** Where the run shows the answer; null means the next step's stop. */
  readonly reveal: MomentRef | null;
  /** The explanation shown after the reveal. */
  readonly explain: readonly TextVariant[];
  readonly facts: Readonly<Record<string, FactSpec>>;
}
export interface ChoiceOption {
  readonly text: LocalizedText;
  /** The first option whose test holds is right; the last needs none. */
  readonly if: RunTest | null;
  /** Feedback for a learner who wrongly chose this option, or null. */
  readonly because: LocalizedText | null;
}
export interface OrderOption {
  readonly text: LocalizedText;
  readonly moment: string;
}
/** A predicate over a run. `all` requires every test in the list. */
export type RunTest = PlainTest | { readonly all: readonly PlainTest[] };
type PlainTest =
  /** The moment occurred. */
  | { readonly moment: string }
  /** The first moment occurred, and the second occurred later or never. */
  | { readonly before: readonly [string, string] }
  /** A fact of the question is above, below or equal to a value. */
  | {
      readonly fact: string;
      readonly above?: number;
      readonly below?: number;
      readonly equals?: string | number;
    }
  /** `reveal` is the moment at which the answer is shown. */
  | (Omit<Expectation, 'at'> & { readonly at: MomentRef | 'end' | 'reveal' });
/** The first variant whose `if` holds is shown. */
export interface TextVariant {
  readonly if: { readonly fact: string; readonly above: number } | null;
  readonly text: LocalizedText;
}
export type FactSpec = {
  /** Letter of the branch that the fact is read from. The default is the active branch. */
  readonly branch?: string;
} & FactSource;
type FactSource =
  /** Time from one moment to another, negative when the second came first. */
  | { readonly between: readonly [string, string] }
  /** Number of matching events after the first moment, up to the second. */
  | { readonly count: EventPattern; readonly between: readonly [string, string] }
  /** The member at which the moment's event happened. */
  | { readonly memberOf: string }
  /** The sender of the moment's message. */
  | { readonly senderOf: string }
  /** A field of the moment's message or of one of its notes. */
  | { readonly field: string; readonly of: string }
  /** The largest or smallest value of an outcome path after the first moment, up to the second. */
  | { readonly most: string; readonly between: readonly [string, string] }
  | { readonly least: string; readonly between: readonly [string, string] }
  /** An outcome value at a moment. With `since`, its increase since then. */
  | { readonly path: string; readonly at: MomentRef; readonly since?: MomentRef };

/** Everything that determines a run. */
export interface RunInput {
  readonly scenario: Scenario;
  readonly seed: number;
  readonly actions: readonly UserAction[];
  /** For a live run, its current time. If absent, the run ends where its scenario says. */
  readonly now?: Micros;
  /** How far the user has extended the run. It changes no event before the earlier end. */
  readonly until?: Micros;
  /** The scenario's own actions after this time are left out. */
  readonly scriptEnd?: Micros | undefined;
  /** From this time on, the users whom the scenario sends away keep calling. */
  readonly usersFrom?: Micros | undefined;
}
/** Updates from a live run. Times are in microseconds, and everything up to `now` has happened. */
export type LiveUpdate =
  | {
      readonly type: 'run';
      readonly document: object;
      readonly seed: number;
      readonly actions: readonly UserAction[];
      readonly now: Micros;
    }
  | { readonly type: 'action'; readonly action: UserAction; readonly now: Micros }
  | { readonly type: 'now'; readonly now: Micros };

/** A viewer's action, with its virtual time. */
export interface UserAction {
  readonly at: Micros;
  readonly action: Action;
  /** It was made with a handle, so it is played by captions. The simulation ignores this. */
  readonly isTouch?: true;
  /** Ends the scenario's own actions, as `RunInput.scriptEnd` does. It is never before `at`. */
  readonly scriptEnd?: Micros;
  /** Its time is the run's `usersFrom`. */
  readonly keepsUsers?: true;
}

/** A problem in a document, link or input, with its location and fix. */
export interface Problem {
  /** 1-based; 0 when there is no text (a link). */
  readonly line: number;
  readonly column: number;
  /** For example `timeline[2].groups[0]`. */
  readonly path: string;
  readonly message: string;
  readonly fix: string;
}
