/**
 * Compares a command's errors with the sample output that a tutorial shows below the command. An
 * error that the tutorial shows is expected, and is not reported as a failure.
 */

import type { CodeBlock } from './types';

const ERROR_ROW = /^(error|fatal|failed)\b|\b(error|is invalid|is forbidden):/i;
/** Rows that are not the error itself: Orrery's advice, a warning, and a client's JSON or klog log. */
const SIDE_ROW = /^(Orrery: |Warning: |\{"level":|[EWI]\d{4} |command terminated with exit code)/;
/**
 * The minimum number of words to compare. A shorter phrase, such as "not found", fits many errors.
 */
const MIN_MATCHING_WORDS = 4;
const ELLIPSIS = /\.{3}|…/;
/**
 * Matches words that differ between runs, and so are masked before comparing: addresses, ages,
 * hashes and the random suffixes of pod names.
 */
const VARYING_WORD = /\d|^[bcdfghjklmnpqrstvwxz]{5}$/;

/**
 * The sample output of one command of `block`: the rows up to the block's next command, and the
 * blocks without commands that come next in `following`.
 */
export function findSampleOutput(
  block: CodeBlock,
  commandIndex: number,
  following: readonly CodeBlock[],
): string {
  const [command, nextCommand] = block.guideLines.slice(commandIndex);
  const rows = block.text.split('\n');
  const start = command ? command.line - block.line + 1 : rows.length;
  const end = nextCommand ? nextCommand.line - block.line : rows.length;
  const nextRunnable = following.findIndex(({ guideLines }) => guideLines.length > 0);
  const samples = nextRunnable < 0 ? following : following.slice(0, nextRunnable);
  return [...rows.slice(start, end), ...samples.map(({ text }) => text)].join('\n');
}

/** Whether `sample` starts with an error, although the command's `output` has none. */
export function showsAbsentError(sample: string, output: readonly string[]): boolean {
  return /^\s*error( from server|:)/i.test(sample) && !output.some((row) => /error/i.test(row));
}

/** Whether `sample` has every error of a failed command's `output`. */
export function showsErrors(sample: string, output: readonly string[]): boolean {
  const rows = output.filter((row) => row.trim() !== '' && !SIDE_ROW.test(row));
  const marked = rows.filter((row) => ERROR_ROW.test(row));
  const errors = marked.length > 0 ? marked : rows.slice(-1);
  return (
    errors.length > 0 &&
    errors.every((error) => hasRootCause(sample, error) || hasShortenedForm(sample, error))
  );
}

/**
 * Whether `sample` contains the end of `error`. Go wraps errors as `context: context: cause`. The
 * contexts contain file names and differ between releases, so they are not compared.
 */
function hasRootCause(sample: string, error: string): boolean {
  const causeWords: string[] = [];
  for (const segment of error.split(': ').reverse())
    if (causeWords.length < MIN_MATCHING_WORDS) causeWords.unshift(...toWords(segment));
  return causeWords.length > 0 && joinWords(toWords(sample)).includes(joinWords(causeWords));
}

/** Whether a row of the sample is the error with parts left out, as in `pods "a" is forbidden: ...`. */
function hasShortenedForm(sample: string, error: string): boolean {
  const errorText = joinWords(toWords(error));
  return sample.split('\n').some((row) => {
    const pieces = row.split(ELLIPSIS).map(toWords);
    return (
      pieces.length > 1 &&
      pieces.flat().length >= MIN_MATCHING_WORDS &&
      pieces.every((words) => words.length === 0 || errorText.includes(joinWords(words)))
    );
  });
}

/**
 * Splits `text` into lowercase words, and replaces each `VARYING_WORD` with `#`. Punctuation and
 * line breaks are dropped, because tutorials wrap and quote errors in different ways.
 */
function toWords(text: string): string[] {
  const words = text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];
  return words.map((word) => (VARYING_WORD.test(word) ? '#' : word));
}

/** The outer spaces make a search match whole words only. */
const joinWords = (words: readonly string[]): string => ` ${words.join(' ')} `;
