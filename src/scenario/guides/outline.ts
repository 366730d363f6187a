/**
 * Extracts the structure of a Markdown text: its headings, code blocks, solutions, pictures and
 * links. It is used to split a tutorial into sections.
 */

import { Parser } from 'htmlparser2';
import type { Env, Token } from 'markdown-it';
import { type Footnotes, getFootnotes, WIDGET_TOKEN } from './githubRules';
import { getSnippet, SNIPPET_TOKEN, type Snippet, tokenize } from './tokens';
import { WIDGET_TAG } from './widgets';

/** A range of zero-based line indexes. `to` is exclusive. */
export interface LineRange {
  readonly from: number;
  readonly to: number;
}

export interface Heading extends LineRange {
  readonly level: number;
  readonly text: string;
  /** Explicit ids, from `{#id}` after the heading's text or from `<a name>` inside it. */
  readonly anchors: readonly string[];
}

/** A code block and its line range, including the fences. */
export type Block = Snippet & LineRange;

export interface Outline {
  /**
   * Excludes the headings inside a list, a quotation, an alert, a tab or `<details>`, and the
   * headings of solution sections.
   */
  readonly headings: readonly Heading[];
  readonly blocks: readonly Block[];
  readonly solutions: readonly LineRange[];
  readonly pictures: readonly { readonly address: string; readonly line: number }[];
  /** The targets of the text's links, in order. */
  readonly links: readonly string[];
  readonly footnotes: Footnotes;
  /** The targets of reference links, by their label in capitals. */
  readonly references: Readonly<Record<string, { readonly href: string }>>;
}

export const MAX_HEADINGS = 3_000;
/** A `<details>` element, called a fold here, is a solution if its `<summary>` matches this. */
export const SOLUTION_WORD = /\b(solutions?|answers?)\b|^\W*show\W*$|정답|풀이|해답|답안|솔루션/i;
/** A heading that says only "Solution" or the like, apart from numbers and punctuation. */
const SOLUTION_HEADING =
  /^[^\p{L}]*((sample |model )?(solutions?|answers?)|정답|풀이|해답|(모범 ?)?답안)[^\p{L}]*$/iu;

export function readOutline(markdown: string): Outline {
  const env: Env = {};
  const tokens = tokenize(markdown, env);
  const lineCount = markdown.split('\n').length;
  const inlines = tokens.flatMap(({ children }) => children ?? []);
  const folds = listFolds(inlines);
  const enclosures = [...folds, ...listWidgetRanges(tokens)];
  const headings = tokens.flatMap((token, i): Heading[] => {
    const range = getRange(token);
    if (token.type !== 'heading_open' || token.level > 0) return [];
    if (enclosures.some(({ from, to }) => from < range.from && range.from < to)) return [];
    const content = tokens[i + 1];
    const anchors = [token, ...(content?.children ?? [])].flatMap(listIds);
    return [{ ...range, level: Number(token.tag[1]), text: toPlainText(content), anchors }];
  });
  const blocks = tokens
    .filter(({ type }) => type === SNIPPET_TOKEN)
    .map((token) => ({ ...getSnippet(token), ...getRange(token) }));
  // The first heading never starts a solution section, so that a file with the title "Solution" is
  // read like any other guide.
  const solutionSections = headings.flatMap(({ from, level, text }, i) => {
    if (i === 0 || i > MAX_HEADINGS || !SOLUTION_HEADING.test(text)) return [];
    const next = headings.find((other) => other.from > from && other.level <= level);
    return { from, to: next?.from ?? lineCount };
  });
  return {
    headings: headings.filter(
      ({ from }) => !solutionSections.some((section) => section.from <= from && from < section.to),
    ),
    blocks,
    solutions: [
      ...solutionSections,
      ...folds.filter(({ summary }) => SOLUTION_WORD.test(summary)),
      ...blocks.filter(({ words }) => words.includes('solution')),
    ],
    pictures: inlines.flatMap(listPictures),
    links: inlines.flatMap(listLinks),
    footnotes: getFootnotes(env),
    references: env.references ?? {},
  };
}

function getRange({ map }: Token): LineRange {
  return { from: map?.[0] ?? 0, to: map?.[1] ?? 0 };
}

function toPlainText(inline: Token | undefined): string {
  const isText = ({ type }: Token) => type === 'text' || type === 'code_inline';
  const pieces = (inline?.children ?? []).map((child) => (isText(child) ? child.content : ''));
  return pieces.join('').trim();
}

/** The lines of the outermost alerts and tabs that have their closing tag. */
function listWidgetRanges(tokens: readonly Token[]): LineRange[] {
  const ranges: LineRange[] = [];
  const openLines: number[] = [];
  for (const token of tokens.filter(({ type, level }) => type === WIDGET_TOKEN && level === 0)) {
    const isClosing = WIDGET_TAG.exec(token.content)?.[1] === '/';
    const { from, to } = getRange(token);
    if (!isClosing) openLines.push(from);
    else if (openLines.length === 1) ranges.push({ from: openLines.pop() ?? from, to });
    else openLines.pop();
  }
  return ranges;
}

/** The `<details>` elements that have their closing tag. */
function listFolds(inlines: readonly Token[]): (LineRange & { readonly summary: string })[] {
  const folds = [];
  const openFolds: { from: number; summary: string }[] = [];
  let isInSummary = false;
  for (const token of inlines) {
    const innermost = openFolds.at(-1);
    const tag = token.type === 'html_inline' && /^<(\/?\w+)/.exec(token.content.toLowerCase())?.[1];
    if (tag === 'details') openFolds.push({ from: getRange(token).from, summary: '' });
    else if (tag === 'summary' || tag === '/summary') isInSummary = tag === 'summary';
    else if (innermost && tag === '/details') {
      folds.push({ ...innermost, to: getRange(token).to });
      openFolds.pop();
    } else if (innermost && isInSummary && token.type === 'text')
      innermost.summary += token.content;
  }
  return folds;
}

function listPictures(token: Token): Outline['pictures'] {
  const src = token.type === 'image' ? token.attrGet('src') : readHtmlTag(token, 'img')?.src;
  return src == null ? [] : [{ address: String(src), line: getRange(token).from }];
}

function listLinks(token: Token): string[] {
  const href = token.type === 'link_open' ? token.attrGet('href') : readHtmlTag(token, 'a')?.href;
  return href ? [String(href)] : [];
}

function listIds(token: Token): string[] {
  const { id = token.attrGet('id'), name } = readHtmlTag(token, 'a') ?? {};
  return [id, name].flatMap((value) => (value ? String(value) : []));
}

/** Returns the attributes if the token opens an HTML element with this tag. */
function readHtmlTag(token: Token, tag: string): Record<string, string> | undefined {
  if (token.type !== 'html_inline') return undefined;
  let found: Record<string, string> | undefined;
  new Parser({
    onopentag(name, attributes) {
      if (name === tag) found = attributes;
    },
  }).end(token.content);
  return found;
}
