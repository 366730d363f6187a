/** A guide between its files and its document, and how a Markdown text becomes its parts. */

import type { ActionName } from '../../actions/registry';
import type { Script, Source } from '../labs/types';
import type { Folder } from './folder';
import { readActions, toScript } from './guideLines';
import { readGuideText } from './markdown';
import { warnOfBlock } from './mistakes';
import type { LineRange, Outline } from './outline';
import { joinInside } from './paths';
import { listQuestions } from './questions';
import { GuideError } from './types';

export const HOME = '/root';

export interface DraftPart {
  readonly title: string;
  /** The title of the chapter that starts with this part. */
  readonly chapter?: string;
  /** The ids that the author gave its heading. */
  readonly anchors?: readonly string[];
  readonly text: string;
  readonly source: Source;
  readonly solutions: readonly string[];
  readonly checks: readonly (Script & { readonly label: string })[];
  readonly setup?: Script;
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
  /** Of each machine, if it is not the cluster's own. */
  readonly memory?: string;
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
  /** The page has shortcodes, so it is from a documentation site. */
  readonly isHugoPage?: boolean;
  /** The pages that a course was joined from. */
  readonly chapters?: readonly Draft[];
  /** The opened folder of a course, with a trailing slash, or ''. */
  readonly root?: string;
}

interface MarkdownFile {
  readonly path: string;
  readonly lines: readonly string[];
  readonly outline: Outline;
  /** A second folder in which pictures are looked up. */
  readonly base?: string;
}

/** Checks and setups leave empty lines behind, so that every line keeps its number. */
export function readPart(
  { path, lines, outline, base }: MarkdownFile,
  title: string,
  range: LineRange,
  folder: Folder,
): DraftPart {
  const isInside = (line: number) => range.from <= line && line < range.to;
  const at = (line: number): Source => ({ file: path, line: line + 1 });
  const blocks = outline.blocks.filter(({ from }) => isInside(from));
  for (const block of blocks) warnOfBlock(block, lines[block.from] ?? '', path, folder);
  const listMarked = (word: string) => blocks.filter(({ words }) => words.includes(word));
  const toScripts = (word: string) =>
    listMarked(word).map((block) => {
      const text = toScript(block);
      // It would hide the rest of the guide.
      const hasFence = block.to > block.line + block.text.split('\n').length;
      if (/^```[a-z]/m.test(text) || (!hasFence && /^##+ /m.test(text)))
        throw new GuideError(at(block.from), 'the block is not closed', 'end it with ```');
      if (!/^\s*[^\s#]/m.test(text))
        throw new GuideError(at(block.from), `the ${word} has no command`, 'add one, or remove it');
      return { text, source: at(block.line), label: getCheckLabel(block.text) };
    });
  const shown = lines.slice(range.from, range.to);
  for (const { from, to } of [...listMarked('check'), ...listMarked('setup')])
    shown.fill('', from - range.from, to - range.from);
  for (const { address, line } of outline.pictures)
    if (isInside(line)) folder.addPicture(address, at(line), base);
  const text = shown.join('\n').trimEnd();
  const definitions = Object.entries(outline.references)
    .filter(([label]) => text.toUpperCase().includes(`[${label}]`))
    .map(([label, { href }]) => `\n\n[${label}]: <${href}>`);
  const questionKey = checkQuestions(text, at(range.from));
  const setups = toScripts('setup');
  const files = blocks.flatMap(({ words, text, from }) => {
    const name = words.find((word) => word.startsWith('file='))?.slice('file='.length);
    if (name === undefined) return [];
    const inside = joinInside('', name.replace(/^~\//, ''));
    if (!inside)
      throw new GuideError(at(from), `${name} is not in the home folder`, 'write a relative path');
    return [[`${HOME}/${inside}`, `${text}\n`]];
  });
  const actionNames = listMarked('action').flatMap((block) => {
    const result = readActions(block);
    if (!('guideLines' in result)) throw new GuideError(at(block.line), result.message, result.fix);
    return result.guideLines.flatMap((guideLine) =>
      'action' in guideLine ? guideLine.action.do : [],
    );
  });
  return {
    title,
    text: text + definitions.join(''),
    source: at(range.from),
    solutions: outline.solutions
      .filter(({ from }) => isInside(from))
      .map(({ from, to }) =>
        shown
          .slice(from - range.from, to - range.from)
          .join('\n')
          .trim(),
      )
      .filter((piece) => piece !== '')
      .sort((a, b) => b.length - a.length),
    checks: toScripts('check'),
    ...(setups[0] && {
      setup: { text: setups.map((it) => it.text).join('\n'), source: setups[0].source },
    }),
    files: Object.fromEntries(files),
    actionNames,
    questionKey,
  };
}

/** Throws at the first mistake in a part's questions. Returns its `questionKey`. */
function checkQuestions(text: string, { file, line: firstLine }: Source): string {
  if (!/orrery\s*:/i.test(text)) return '';
  const { nodes, problems } = readGuideText(text);
  const questions = listQuestions(nodes);
  const unanswered = questions
    .filter(({ answer }) => answer === null)
    .map(({ line }) => ({
      line,
      message: 'the question has no answer',
      fix: 'after its options, add <details><summary>Answer</summary> with a numbered list of reasons',
    }));
  const [problem] = [...problems, ...unanswered];
  if (problem)
    throw new GuideError(
      { file, line: firstLine + problem.line - 1 },
      problem.message,
      problem.fix,
    );
  return questions.map(({ type, options, answer }) => `${type} ${answer}/${options.length}`).join();
}

/** The comment that starts a check, or else its first command. */
function getCheckLabel(script: string): string {
  const [first = ''] = script
    .replace(/^#!.*\n/, '')
    .trim()
    .split('\n');
  const comment = /^#+\s*(\S.*)/.exec(first)?.[1];
  return (comment ?? `\`${first.replaceAll('`', "'")}\``).slice(0, 300);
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
