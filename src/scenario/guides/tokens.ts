/**
 * Configures markdown-it and tokenizes a tutorial. It accepts CommonMark, tables, some HTML, and
 * Killercoda's marks, which are annotations after code such as `{{exec}}`.
 */

import { Parser } from 'htmlparser2';
import MarkdownIt, { type Env, type StateBlock, type Token } from 'markdown-it';
import {
  FOOTNOTE_TOKEN,
  readFootnoteDefinition,
  readFootnoteReference,
  readMarks,
  readWidgetLine,
  WIDGET_TOKEN,
} from './githubRules';

/** A code block or a piece of inline code. Line numbers start at 0. */
export interface Snippet {
  readonly text: string;
  readonly language: string;
  /** What follows the language, and what is between `{{` and `}}` after the code. */
  readonly words: readonly string[];
  readonly isInline: boolean;
  /** The line on which `text` starts. */
  readonly line: number;
  /** The Markdown of the paragraph or heading before a block. */
  readonly lead?: string;
}

export const SNIPPET_TOKEN = 'snippet';

export const DIRECTIVE_TOKEN = 'directive';
/**
 * Matches `<!-- orrery: NAME ARGUMENT -->`. The `orrery:` prefix distinguishes a directive from an
 * ordinary comment.
 */
export const DIRECTIVE = /^\s*<!--+\s*orrery\s*:\s*(\S*?)(?:\s(.*?))?-+->\s*$/is;

/** A fence, and the words of Killercoda's mark after it, such as `exec interrupt`. */
const FENCE_WITH_MARK = /^([\s>]*(?:`{3,}|~{3,})) *\{\{([\w ]*)\}\}\s*$/;
/** Killercoda's mark after inline code, such as `{{exec}}`. */
const INLINE_MARK = /^ ?\{\{((?:exec|execute|copy|open)\b[\w ]*|)\}\}/;
/**
 * Matches fences and tags that authors often indent so far, inside `<details>` or a list, that
 * CommonMark reads them as indented code. Such text is unindented and parsed again.
 */
const OVER_INDENTED = /^\s*(```|~~~|<\/?(details|summary|p|t[rdh]|guide-\w+)\b)/;
/** The start of an HTML comment, or of an element whose content is not Markdown. */
const RAW_START = /^<(!--|(?:pre|script|style)(?=[\s>]))/i;
/**
 * Matches the HTML openers for which finding the end may scan the whole text. To bound the parsing
 * time, HTML is read as plain text in a file with more than `MAX_OPEN_ENDED` matches.
 */
const OPEN_ENDED_HTML = /<(?:[!?]|pre|script|style|details)/gi;
const MAX_OPEN_ENDED = 1_000;

export const markdownIt = new MarkdownIt({ html: true, linkify: true });
markdownIt.linkify.set({ fuzzyLink: false, fuzzyEmail: false });
// Replaces the built-in rule for HTML blocks, which would swallow a fence that follows `<details>`
// without an empty line.
markdownIt.block.ruler.at('html_block', readRawBlock, { alt: ['paragraph', 'blockquote'] });
// `markdown.ts` decides which addresses are kept.
markdownIt.validateLink = () => true;
markdownIt.block.ruler.before('lheading', WIDGET_TOKEN, readWidgetLine, {
  alt: ['paragraph', 'reference', 'blockquote'],
});
markdownIt.block.ruler.before('reference', FOOTNOTE_TOKEN, readFootnoteDefinition, {
  alt: ['paragraph', 'reference'],
});
markdownIt.inline.ruler.before('link', FOOTNOTE_TOKEN, readFootnoteReference);
markdownIt.core.ruler.after('block', 'marks', readMarks);
// In CommonMark, `**` after punctuation closes only if a space or punctuation follows. Korean
// attaches a particle directly, as in `**파드(Pod)**를`, so a following Hangul letter is allowed too.
markdownIt.inline.State = class extends markdownIt.inline.State {
  override scanDelims(start: number, canSplitWord: boolean) {
    const run = super.scanDelims(start, canSplitWord);
    const around = this.src.charAt(start - 1) + this.src.charAt(start + run.length);
    return /^[)\]`"'”’.?!%][가-힣]$/.test(around) ? { ...run, can_close: true } : run;
  }
};

/**
 * Returns the block tokens. Code blocks and runnable inline code become `SNIPPET_TOKEN`s, with a
 * `Snippet` in `meta`.
 */
export function tokenize(markdown: string, env: Env = {}, firstLine = 0): Token[] {
  const { text, marks } = removeFenceMarks(markdown);
  markdownIt.set({ html: (markdown.match(OPEN_ENDED_HTML)?.length ?? 0) <= MAX_OPEN_ENDED });
  let lead = '';
  return markdownIt.parse(text, env).flatMap((token) => {
    const [from = 0, to = 0] = token.map ?? [];
    const line = firstLine + from;
    if (token.type === 'code_block' && OVER_INDENTED.test(token.content))
      return tokenize(restoreIndentedText(token.content, from, marks), env, line);
    if (token.map) token.map = [line, firstLine + to];
    if (token.type === 'inline') {
      markInlineCode(token, line);
      const hasWords = /\w/.test(token.content.replace(/<[^<>]*>/g, ''));
      if (hasWords) lead = token.content;
    }
    if (token.type !== 'fence' && token.type !== 'code_block') return token;
    const info = `${token.info} ${marks.get(from) ?? ''} ${marks.get(to - 1) ?? ''}`;
    const [language = '', ...words] = splitInfo(info, token.info.trim() === '');
    const code = token.content.replace(/\n$/, '');
    const codeLine = token.type === 'fence' ? line + 1 : line;
    const snippet = { text: code, language, words, isInline: false, line: codeLine, lead };
    lead = '';
    return toSnippet(token, snippet);
  });
}

/**
 * Removes marks such as `{{exec}}` from fence lines, because a fence with text after it does not
 * close a block. `marks` holds the words of each removed mark, by line.
 */
function removeFenceMarks(markdown: string): { text: string; marks: Map<number, string> } {
  const marks = new Map<number, string>();
  const lines = markdown.split('\n').map((line, i) => {
    const [, fence, mark = ''] = (line.includes('{{') && FENCE_WITH_MARK.exec(line)) || [];
    // In Killercoda, the empty mark `{{}}` means that the block is only shown.
    if (fence !== undefined) marks.set(i, mark || 'norun');
    return fence ?? line;
  });
  return { text: lines.join('\n'), marks };
}

/**
 * Unindents text that was misread as indented code, and puts its marks back, so that it can be
 * parsed again. `from` is the text's first line.
 */
function restoreIndentedText(
  code: string,
  from: number,
  marks: ReadonlyMap<number, string>,
): string {
  const indent = new RegExp(`^\\s{0,${code.search(/\S/)}}`);
  const rows = code.split('\n').map((row, i) => {
    const mark = marks.get(from + i);
    return row.replace(indent, '') + (mark === undefined ? '' : `{{${mark}}}`);
  });
  return rows.join('\n');
}

/** The name in a block's `file=NAME`. */
export function getFileName({ words }: Snippet): string | undefined {
  return words.find((word) => word.startsWith('file='))?.slice('file='.length);
}

export const getSnippet = (token: Token): Snippet => token.meta as unknown as Snippet;

function toSnippet(token: Token, snippet: Snippet): Token {
  return Object.assign(token, { type: SNIPPET_TOKEN, meta: snippet });
}

/**
 * Splits a fence's info string into the language, which may be '', and the words after it. Also
 * accepts `{.bash}`, `bash,check` and `file="a b.yaml"`.
 */
function splitInfo(info: string, hasNoLanguage: boolean): string[] {
  const words = (info.match(/(?:[^\s,{}"]|"[^"]*")+/g) ?? []).map((word) =>
    word.includes('=') ? word.replaceAll('"', '') : word.toLowerCase().replace(/^\./, ''),
  );
  return hasNoLanguage || /^(check|setup|solution)$/.test(words[0] ?? '') ? ['', ...words] : words;
}

/** Gives each child its line, and turns `` `ls`{{exec}} `` into a snippet. */
function markInlineCode({ children }: Token, firstLine: number): void {
  let line = firstLine;
  children?.forEach((child, i) => {
    child.map = [line, line + 1];
    if (child.type.endsWith('break')) line += 1;
    if (child.type === 'html_inline') line += child.content.split('\n').length - 1;
    const next = children[i + 1];
    if (child.type !== 'code_inline' || next?.type !== 'text') return;
    const [mark, words = ''] = INLINE_MARK.exec(next.content) ?? [];
    next.content = next.content.slice(mark?.length);
    if (!words.startsWith('exec')) return;
    const text = child.content;
    toSnippet(child, { text, language: '', words: words.split(' '), isInline: true, line });
  });
}

/** Drops scripts, styles and comments other than directives, and reads `<pre>` as code. */
function readRawBlock(state: StateBlock, start: number, end: number, isSilent: boolean): boolean {
  const getLine = (i: number) => state.getLines(i, i + 1, state.blkIndent, false);
  const [, opener] = RAW_START.exec(getLine(start).trimStart()) ?? [];
  if (opener === undefined || !markdownIt.options.html) return false;
  const closer = opener === '!--' ? '-->' : `</${opener.toLowerCase()}>`;
  const position = state.src.indexOf(closer, state.bMarks[start]);
  if (position < 0) return false;
  let last = start;
  while (last < end && (state.eMarks[last] ?? 0) < position) last += 1;
  const rest = state.src.slice(position + closer.length, state.eMarks[last]);
  // With text after it on the same line, the element is inline HTML.
  if (last >= end || (last === start && rest.trim() !== '')) return false;
  if (isSilent) return true;
  state.line = last + 1;
  const source = state.getLines(start, last + 1, state.blkIndent, false);
  if (DIRECTIVE.test(source))
    Object.assign(state.push(DIRECTIVE_TOKEN, '', 0), { map: [start, last + 1], content: source });
  if (opener.toLowerCase() !== 'pre') return true;
  const token = state.push('code_block', 'code', 0);
  token.map = [start, last + 1];
  new Parser({
    ontext(text) {
      token.content += text;
    },
  }).end(source);
  token.content = token.content.replace(/^\s*\n/, '');
  return true;
}
