/**
 * The types of guides: Markdown tutorials whose commands run on the simulated cluster. They are apart
 * from the reader, so that importing them loads no parser.
 */

import type { Action } from '../../actions/registry';
import type { LocalizedText } from '../../i18n/text';
import type { Micros } from '../../sim/kernel/types';
import type { Source, TimedAction } from '../labs/types';
import type { Widget } from './widgets';

export interface GuideFile {
  /** Relative, with `/` between folders and without `..`. */
  readonly path: string;
  /** Null if the file is too large to be read. */
  readonly bytes: Uint8Array | null;
}

export interface GuideProblem extends Source {
  readonly message: string;
  readonly fix: string;
}

export interface Guide {
  readonly id: string;
  /** The path of its Markdown file or `index.json`; for a course, of its first chapter. */
  readonly path: string;
  readonly title: LocalizedText;
  /** A valid scenario document whose lab has parts. */
  readonly document: object;
  readonly warnings: readonly GuideProblem[];
  /** The id of the guide that has this page as one of its chapters. */
  readonly courseId?: string;
}

/** Everything that was found in the opened files. */
export interface Course {
  readonly title: string;
  /** Guides that were joined from chapters come first, and then every page alone. */
  readonly guides: readonly Guide[];
  /** Why the other guides did not open. */
  readonly problems: readonly GuideProblem[];
}

/** Text, or one of the few elements that can neither run a script nor load anything. */
export type GuideNode = string | GuideElement | CodeBlock | GuideQuestion | Directive;

/** A comment such as `<!-- orrery: after -->`. A parsed text keeps only those named `after`. */
export interface Directive {
  readonly kind: 'directive';
  readonly name: string;
  readonly argument: string;
  readonly line: number;
}

/** A prediction of what a block does, or a block with a blank. Choosing an option runs the block. */
export interface GuideQuestion {
  readonly kind: 'question';
  readonly type: 'predict' | 'complete';
  readonly line: number;
  readonly prompt: readonly GuideNode[];
  /** The block as it is shown, with its blanks. */
  readonly written: CodeBlock;
  readonly options: readonly GuideOption[];
  /** The index of the right option. Null in homework. */
  readonly answer: number | null;
  /** What the right option runs. */
  readonly block: CodeBlock;
}

export interface GuideOption {
  readonly label: readonly GuideNode[];
  readonly block: CodeBlock;
  /** Why it is right or wrong. After a wrong command, its blocks undo the damage. */
  readonly reason: readonly GuideNode[];
  /** What the block prints if this prediction is true, or with this option in its blank. */
  readonly prints: readonly string[];
}

export interface GuideElement {
  readonly kind: 'element';
  readonly tag: string;
  readonly attributes: {
    /** `http:`, `https:` or `mailto:`. */
    readonly href?: string;
    /** A `data:` URL. */
    readonly src?: string;
    readonly alt?: string;
    readonly title?: string;
    readonly start?: number;
    readonly open?: boolean;
    readonly colSpan?: number;
    readonly rowSpan?: number;
  };
  /** The name by which a link leads here. It is not an `id`, which could clash with the page's. */
  readonly anchor?: string;
  /** The address of a link to another place in the guide. The browser never gets it. */
  readonly link?: string;
  /** What the element is drawn as, instead of its tag. */
  readonly widget?: Widget;
  readonly children: readonly GuideNode[];
}

/** Lines count from 1, at the start of the text that was parsed. */
export interface CodeBlock {
  readonly kind: 'code';
  readonly text: string;
  readonly language: string;
  readonly isInline: boolean;
  readonly line: number;
  /** The file that has this text from the start, or that the block's one command writes. */
  readonly file?: string;
  /** Empty if the block has no Run button. */
  readonly guideLines: readonly GuideLine[];
  /** The block looks like shell input. If it has no lines all the same, the report lists it. */
  readonly isShell: boolean;
  /** Ctrl+C comes first. */
  readonly interrupts: boolean;
  /** The block shows an error on purpose. */
  readonly mustFail: boolean;
  readonly isSolution: boolean;
}

export type GuideLine = { readonly line: number } & (
  | {
      readonly command: string;
      /** The student has to replace a word such as `<pod-name>` first. */
      readonly hasPlaceholder?: true;
    }
  | { readonly action: Action }
  | { readonly wait: Micros }
);

export interface ReportEntry extends Source {
  readonly part: number;
  /** `block` is a shell block in which no command was found. */
  readonly kind: 'setup' | 'command' | 'check' | 'block' | 'question';
  readonly text: string;
  /** `skipped` is a command that needs a person, such as one that opens an editor. */
  readonly status: 'ok' | 'failed' | 'unsimulated' | 'skipped';
  readonly output: readonly string[];
  /** In English: what went wrong, or what the author should know. */
  readonly remark?: string;
  /** The command has failed as the guide means it to, so its status is `ok`. */
  readonly isExpectedError?: true;
  /** The check also passes for a student who runs no command. */
  readonly passesWithoutWork?: true;
}

export type StatusCounts = Readonly<Record<ReportEntry['status'] | 'total', number>>;

export interface ReportSummary {
  readonly checks: StatusCounts;
  readonly commands: StatusCounts;
  readonly setups: StatusCounts;
  readonly questions: StatusCounts;
  readonly checksWithoutWork: number;
  readonly blocksWithoutCommand: number;
}

export interface GuideReport {
  /** Nothing failed, and everything was simulated. */
  readonly ok: boolean;
  readonly summary: ReportSummary;
  readonly entries: readonly ReportEntry[];
  /** What was played, as a student's work. */
  readonly actions: readonly TimedAction[];
}

export const MARKDOWN_PATH = /\.(md|markdown)$/i;

export function looksLikeGuide(paths: readonly string[]): boolean {
  return paths.some((path) => MARKDOWN_PATH.test(path) || /(\.zip|(^|\/)index\.json)$/i.test(path));
}

/** Leaves out the pages that are chapters of another guide. */
export function listMainGuides({ guides }: Course): Guide[] {
  return guides.filter(({ courseId }) => courseId === undefined);
}

/** Leaves out the guides that were joined from chapters. */
export function listPages({ guides }: Course): Guide[] {
  return guides.filter(({ id }) => !guides.some(({ courseId }) => courseId === id));
}

export function formatGuideProblem({ file, line, message, fix }: GuideProblem): string {
  return `${file}:${line}: ${message}; ${fix}`;
}

/** Ends the reading of one guide. */
export class GuideError extends Error {
  readonly problem: GuideProblem;
  constructor({ file, line }: Source, message: string, fix: string) {
    super(message);
    this.problem = { file, line, message, fix };
  }
}
