/**
 * A draft is a guide that has been read from Markdown or Killercoda's files, and is not yet a scenario
 * document. A part is one section of it, which the page shows at a time.
 */

import type { ActionName } from '../../actions/registry';
import type { Script, Source } from '../labs/types';

export const HOME = '/root';

export interface DraftPart {
  readonly title: string;
  /** The title of the chapter that starts with this part. */
  readonly chapter?: string;
  /** The ids that the author gave its heading. */
  readonly anchors?: readonly string[];
  readonly text: string;
  readonly source: Source;
  /** If shortcodes were expanded: for each line of `text`, its number in the file. */
  readonly fileLines?: readonly number[];
  readonly solutions: readonly string[];
  readonly checks: readonly (Script & { readonly label: string })[];
  /** Runs hidden, when the part is first opened. */
  readonly setup?: Script;
  /** Runs in the student's terminal at that time. */
  readonly foreground?: Script;
  /** The texts of its `file=` blocks, by absolute path. */
  readonly files: Readonly<Record<string, string>>;
  readonly actionNames: readonly ActionName[];
  /** The kinds, sizes and answers of its questions, in which a translation must agree. */
  readonly questionKey: string;
}

export interface MachineFile {
  /** Absolute. */
  readonly path: string;
  readonly text: string;
  readonly mode?: string;
  /** Absent for the terminal's first machine. */
  readonly node?: string;
}

export interface Draft {
  /** The memory of each machine, if it differs from the starting cluster's. */
  readonly memory?: string;
  /** The storage driver, if it differs from the starting cluster's. */
  readonly storage?: string;
  /** The Markdown file or `index.json`. */
  readonly path: string;
  readonly title: string;
  /** The front matter, or what stands for it. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** Returns the line of a setting. */
  readonly locate: (key: string) => Source;
  readonly parts: readonly DraftPart[];
  readonly files: readonly MachineFile[];
  /** The addresses of its links, as written. */
  readonly links?: readonly string[];
  /** The page is from a documentation site, as its shortcodes or its front matter show. */
  readonly isHugoPage?: boolean;
  /** The pages that a course was joined from. */
  readonly chapters?: readonly Draft[];
  /** The opened folder of a course, with a trailing slash, or ''. */
  readonly root?: string;
}

/** All of a guide's Markdown and scripts. */
export function joinTexts({ parts }: Draft): string {
  return parts
    .flatMap(({ text, setup, foreground, checks }) => [
      text,
      ...[setup, foreground, ...checks].map((script) => script?.text),
    ])
    .join('\n');
}
