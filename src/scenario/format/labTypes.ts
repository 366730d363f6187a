/** A lab for one seed, and the result of checking a student's work on it. */

import type { Action, ActionName } from '../../actions/registry';
import type { LocalizedText } from '../../i18n/text';
import type { Micros } from '../../sim/base/kernel/types';
import type { Level, Role } from './level';
import type { LabPicture } from './panel';

/** The `lab` section after the seed has chosen the variant and the variables. */
export interface Lab {
  /** The slug of a chapter of the course, or ''. */
  readonly chapter: string;
  /** The position among the chapter's labs, lowest first. */
  readonly order: number;
  /** The ids of the lessons that lead to the lab. */
  readonly lessons: readonly string[];
  /** The name of the chosen variant, or ''. It gives the cause away. */
  readonly variant: string;
  /** When the student's work starts. Everything before it sets up the fault. */
  readonly start: Micros;
  /** How long the cluster runs on after the last action before the work is judged. */
  readonly settle: Micros;
  /** Code is in backticks, and a blank line separates paragraphs, in this and all other texts. */
  readonly task: LocalizedText;
  /** Files that the editor offers, by name. They reach the cluster in a `kubectl` action's `files`. */
  readonly files: Readonly<Record<string, string>>;
  readonly goals: readonly Goal[];
  /** Only a guide has parts. It needs no task, goal, cause or solution. */
  readonly parts?: readonly LabPart[];
  readonly pictures?: readonly Picture[];
  /** The picture that the lab shows first, instead of the map. */
  readonly opensOn?: LabPicture;
  /** Only a level has this. The student's actions are then moves, and nothing else. */
  readonly takeover?: Level;
  /** Only an on-call lab has this. */
  readonly outage?: Outage;
  /** The actions that a student may use in addition to kubectl. */
  readonly allow: readonly AllowedAction[];
  /** Each attempt is judged at once, and the lines of `solution` and `wrong` can be picked. */
  readonly isGuided?: true;
  /** Marks a lab without a solution. By action, an empty value for each free field of its form. */
  readonly assigned?: Readonly<Record<string, Readonly<Record<string, unknown>>>>;
  /** An action as YAML, which the student edits and applies. */
  readonly draft?: string;
  readonly hints: readonly Hint[];
  readonly cause: LocalizedText;
  readonly solution: readonly TimedAction[];
  readonly wrong: readonly (Proof & { readonly fails: string })[];
  readonly alternatives: readonly Proof[];
}

/** What a lab after a public outage states. The copy in an assignment keeps none of it. */
export interface Outage {
  readonly report?: {
    readonly title: string;
    readonly by: string;
    readonly year?: number;
    readonly url: string;
  };
  /** How the lab differs from the report. */
  readonly simplified?: LocalizedText;
  /** The times of the timeline's entries that set the outage off. */
  readonly trigger: readonly Micros[];
  readonly isOverload: boolean;
  /** An attempt that only restarts things, or no actions. */
  readonly restart: readonly TimedAction[];
  /** What a guided lab offers in a talk, in plain words. */
  readonly choices?: readonly OutageChoice[];
}

interface OutageChoice {
  /** The choice is offered while this is the first goal that is not met. */
  readonly goal: string;
  readonly text: LocalizedText;
  readonly action: Action;
}

/** A place in the files that a guide was read from. */
export interface Source {
  readonly file: string;
  readonly line: number;
}

export interface Script {
  readonly text: string;
  readonly source?: Source;
}

export interface LabPart {
  /** In a course, the title of the chapter that starts with this part. */
  readonly chapter?: LocalizedText;
  readonly title: LocalizedText;
  /** Ids by which links lead to this part, besides the one that follows from its title. */
  readonly anchors?: readonly string[];
  /** Markdown. Its first line is at `source`. */
  readonly text: LocalizedText;
  /** Runs unseen, in a shell of its own, when the part is first opened. */
  readonly setup?: Script;
  /** Runs in the student's terminal at that time. */
  readonly foreground?: Script;
  readonly source?: Source;
  /** If `text` was expanded from shortcodes: for each of its lines, the number in that file. */
  readonly fileLines?: readonly number[];
}

export interface Picture {
  readonly path: string;
  /** A `data:` URL. */
  readonly url: string;
}

export interface TimedAction {
  readonly at: Micros;
  readonly action: Action;
}

/** A way to work on the lab whose result the author has stated. */
interface Proof {
  readonly name: string;
  readonly actions: readonly TimedAction[];
}

export interface Hint {
  readonly text: LocalizedText;
  /** A console line that shows the evidence, or null. */
  readonly command: string | null;
}

export interface AllowedAction {
  readonly do: ActionName;
  /** The permitted values of each restricted field. Other fields may have any value. */
  readonly choices: Readonly<Record<string, readonly (string | number | boolean)[]>>;
}

export interface Goal {
  readonly id: string;
  readonly text: LocalizedText;
  /** Shown when an attempt has missed the goal. */
  readonly because?: LocalizedText;
  readonly notes?: readonly GoalNote[];
  /** A shell script that must exit with 0 when `expect` is read. */
  readonly check?: string;
  /** The number of the guide's part, from 1. */
  readonly part?: number;
  readonly source?: Source;
  /** A trial has `trial`, a constraint has only `always`, and a state goal has only `expect`. */
  readonly kind: 'state' | 'constraint' | 'trial';
  /** Must hold when the work is judged, or at the end of the trial. */
  readonly expect: readonly GoalCheck[];
  /** Must hold from the start of the work on, or throughout the trial. */
  readonly always: readonly GoalCheck[];
  /** Times count from the start of the trial. */
  readonly trial: { readonly actions: readonly TimedAction[]; readonly duration: Micros } | null;
}

export interface PathCheck {
  /** A path into the outcome, such as `etcd.leaderCount`. */
  readonly path: string;
  readonly equals?: unknown;
  readonly notEquals?: unknown;
  readonly atLeast?: number;
  readonly atMost?: number;
  readonly contains?: string;
  readonly exists?: boolean;
  /** With `*` in the path, all values must match instead of one. */
  readonly every?: boolean;
}

/** The forms that only goals have. See docs/scenario/fields.md#checks. */
export interface ValueCheck extends PathCheck {
  /** Checks that one value must meet together. Their paths start at that value. */
  readonly where?: readonly GoalCheck[];
  /** The exact number of values that meet `where`. */
  readonly count?: number;
  readonly same?: boolean;
  readonly unchanged?: boolean;
  readonly gained?: readonly string[];
  /** In `always`: the latest event has not changed the value. */
  readonly steady?: true;
  /** The fields that may change, or the items that may also be gained. */
  readonly except?: readonly string[];
}

export type GoalCheck = ValueCheck | { readonly anyOf: readonly ValueCheck[] };

/** The answer to one mistake. */
export interface GoalNote {
  readonly text: LocalizedText;
  /** Words of the latest attempt. */
  readonly after?: string;
  readonly when: readonly GoalCheck[];
  readonly deadEnd?: boolean;
}

/** A difference from the start of the work. */
export interface Change {
  readonly kind: 'deleted' | 'replaced' | 'changed' | 'gained' | 'missing';
  /** A path, or the item that was gained or is missing. */
  readonly what: string;
}

/** A value that meets `where`, with what the last of those checks read. */
export interface Match {
  /** Empty if the value has no name. */
  readonly name: string;
  readonly field: string;
  readonly value: unknown;
}

/** What a student hands in, besides the lab and the seed. */
export interface LabWork {
  readonly actions: readonly TimedAction[];
  /** The model time at which the student handed in. It counts if it is after the settling time. */
  readonly at?: Micros;
}

export interface CheckResult {
  readonly ok: boolean;
  readonly path: string;
  /** In English, such as `at least 3`. */
  readonly expected: string;
  /** The value found, or `no such path`. */
  readonly actual: unknown;
  readonly hint?: string;
  /** The path leads into a Kubernetes object that does not exist. */
  readonly isObjectMissing?: true;
  readonly change?: Change;
  /** The values that meet `where`, if their number is wrong. */
  readonly matches?: readonly Match[];
  /** An object that had to stay is gone. */
  readonly isDeadEnd?: true;
}

export interface GoalResult {
  readonly id: string;
  readonly kind: Goal['kind'];
  /**
   * `unchecked` is a trial that has not been played, a goal of a part that has not been opened, one
   * with `unsimulated`, or any goal of a run that failed.
   */
  readonly status: 'met' | 'unmet' | 'unchecked';
  /** For a broken `always`, the values at `brokenAt`. */
  readonly checks: readonly CheckResult[];
  /** When `always` first did not hold; absent if it held. */
  readonly brokenAt?: Micros;
  /** What kubectl printed, if a trial failed without reaching the cluster. */
  readonly connectionError?: string;
  /** The last lines that the goal's `check` printed. */
  readonly output?: readonly string[];
  /** Absent if the check did not end in time. */
  readonly exitCode?: number;
  /** The notice at which the check, or the setup that it depends on, stopped. */
  readonly unsimulated?: string;
  /** The note whose mistake was made. */
  readonly note?: LocalizedText;
  /** No further command can meet the goal. */
  readonly isDeadEnd?: true;
}

export interface RefusedAction extends TimedAction {
  readonly reason: 'notAllowed' | 'beforeStart';
}

export interface Checklist {
  /** The model time that the goals were read at. A judgment's trials start then. */
  readonly at: Micros;
  /** True only for a judgment in which every goal is met. */
  readonly passed: boolean;
  /** In the order of `Lab.goals`. */
  readonly goals: readonly GoalResult[];
  /** When the student last did more than look; absent if never. */
  readonly attemptedAt?: Micros;
  /** Actions that were left out of the replay, so that they had no effect on the goals. */
  readonly refused: readonly RefusedAction[];
  /** In a level, the decision that no move has answered. The goals were read just before it. */
  readonly waitsFor?: { readonly subject: string; readonly options: readonly string[] };
  /** Why the replay could not be completed, in English, or null. */
  readonly failure: string | null;
}

export interface ProofResult {
  readonly name: string;
  /** What went differently than the author stated; null if the proof holds. */
  readonly problem: string | null;
  readonly actions: readonly TimedAction[];
  /** Null if the proof changes the lab's setup, and so is no attempt at it. */
  readonly checklist: Checklist | null;
}

/** What a list of labs shows. */
export interface LabEntry extends Pick<Lab, 'chapter' | 'order' | 'lessons'> {
  readonly id: string;
  readonly title: LocalizedText;
  readonly summary: LocalizedText;
  readonly level: 1 | 2 | 3;
  readonly minutes: number;
  readonly revision: string;
  readonly isGuide?: true;
  readonly hasHardSetting?: true;
  readonly isOnCall?: true;
  /** Both are set for a level. */
  readonly role?: Role;
  readonly rule?: LocalizedText;
}
