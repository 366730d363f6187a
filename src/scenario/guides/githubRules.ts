/**
 * markdown-it rules for the syntax that GitHub and Hugo add to Markdown: heading ids, alerts, task
 * lists and footnotes.
 */

import type { Env, StateBlock, StateCore, StateInline, Token } from 'markdown-it';
import { ALERT_KINDS, formatWidgetTags, WIDGET_TAG } from './widgets';

export const WIDGET_TOKEN = 'widget';
export const FOOTNOTE_TOKEN = 'footnote';

/** As in `## Clean up {#cleanup}`. Hugo allows other attributes after the id. */
const HEADING_ID = /\{ ?#([^\s{}]+)(?: [^{}]*)?\}$/;
/** The first line of a quotation, as in `> [!NOTE]`. Hugo allows a title after it. */
const ALERT_MARK = /^\[!(\w+)\][ \t]*(.*)\n?/;
const TASK_MARK = /^\[([ xX])\][ \t]+/;
const FOOTNOTE_DEFINITION = /^\[\^([^\s\]]{1,100})\]:(.*)/;
const FOOTNOTE_REFERENCE = /\[\^([^\s\]]{1,100})\]/y;
/** Matches a line that starts another Markdown block, and so ends a footnote. */
const BLOCK_START = /^(\[[^\]]+\]:|#+ |```|~~~|[-*+>] |\d+\. |<|---)/;
const FOOTNOTE_INDENT = 2;

/** The text of each footnote, by its label in lower case. */
export type Footnotes = Map<string, string>;

export function getFootnotes(env: Env): Footnotes {
  env.footnotes ??= new Map();
  return env.footnotes as Footnotes;
}

/**
 * Converts heading ids (`{#id}`), task boxes (`[x]`) and alert markers (`[!NOTE]`) into attributes
 * and widget tags. Runs after block parsing and before inline parsing.
 */
export function readMarks({ tokens }: StateCore): void {
  for (const [i, token] of tokens.entries()) {
    // markdown-it's tokens are a flat list, so a container's first text is two tokens later, after
    // `paragraph_open`.
    const paragraphText = tokens[i + 1]?.type === 'paragraph_open' ? tokens[i + 2] : undefined;
    if (token.type === 'heading_open') readHeadingId(token, tokens[i + 1]);
    if (token.type === 'list_item_open' && paragraphText) readTask(paragraphText);
    if (token.type === 'blockquote_open' && paragraphText) readAlert(tokens, i, paragraphText);
  }
}

function readHeadingId(heading: Token, text: Token | undefined): void {
  const match = HEADING_ID.exec(text?.content ?? '');
  if (match === null || text === undefined) return;
  heading.attrSet('id', match[1] ?? '');
  text.content = text.content.slice(0, match.index).trimEnd();
}

function readTask(text: Token): void {
  text.content = text.content.replace(TASK_MARK, (_, mark: string) =>
    formatWidgetTags({ type: 'task', isDone: mark !== ' ' }).join(''),
  );
}

/**
 * Turns a blockquote that starts with an alert marker into an alert widget. `start` is the index of
 * its `blockquote_open` token.
 */
function readAlert(tokens: readonly Token[], start: number, text: Token): void {
  const [mark = '', name = '', title = ''] = ALERT_MARK.exec(text.content) ?? [];
  const kind = ALERT_KINDS.find((known) => known === name.toLowerCase());
  const opening = tokens[start];
  if (kind === undefined || opening === undefined) return;
  let end = start + 1;
  while ((tokens[end]?.level ?? 0) > opening.level) end += 1;
  const [openingTag, closingTag] = formatWidgetTags({ type: 'alert', kind, title });
  Object.assign(opening, { type: WIDGET_TOKEN, content: openingTag });
  Object.assign(tokens[end] ?? {}, { type: WIDGET_TOKEN, content: closingTag });
  text.content = text.content.slice(mark.length);
  if (text.map) text.map = [text.map[0] + 1, text.map[1]];
}

const getRow = (state: StateBlock, line: number): string =>
  state.getLines(line, line + 1, state.blkIndent, false).trim();

/**
 * Parses a line that has only a widget tag, such as `<guide-tabs>`, as a block, which ends the
 * preceding paragraph or list. As in all markdown-it rules, `isSilent` means to test for a match
 * without emitting tokens.
 */
export function readWidgetLine(
  state: StateBlock,
  line: number,
  _end: number,
  isSilent: boolean,
): boolean {
  const content = getRow(state, line);
  if (!WIDGET_TAG.test(content)) return false;
  if (isSilent) return true;
  Object.assign(state.push(WIDGET_TOKEN, '', 0), { map: [line, line + 1], content });
  state.line = line + 1;
  return true;
}

/**
 * Parses `[^label]: text` and stores the text in `state.env`, joined into one paragraph. Like a
 * link definition, it emits no token.
 */
export function readFootnoteDefinition(
  state: StateBlock,
  start: number,
  end: number,
  isSilent: boolean,
): boolean {
  const [, label, firstRow = ''] = FOOTNOTE_DEFINITION.exec(getRow(state, start)) ?? [];
  if (label === undefined) return false;
  if (isSilent) return true;
  const rows = [firstRow];
  let line = start + 1;
  for (; line < end; line += 1) {
    const row = getRow(state, line);
    const indent = (state.sCount[line] ?? 0) - state.blkIndent;
    const continuesParagraph = !state.isEmpty(line - 1) && indent >= 0 && !BLOCK_START.test(row);
    if (row !== '' && indent < FOOTNOTE_INDENT && !continuesParagraph) break;
    rows.push(row);
  }
  const footnotes = getFootnotes(state.env);
  if (!footnotes.has(label.toLowerCase()))
    footnotes.set(label.toLowerCase(), rows.join(' ').trim());
  state.line = line;
  return true;
}

/** Parses a reference such as `[^a]`. If the footnote is not defined, the reference stays text. */
export function readFootnoteReference(state: StateInline, isSilent: boolean): boolean {
  FOOTNOTE_REFERENCE.lastIndex = state.pos;
  const [mark = '', label] = FOOTNOTE_REFERENCE.exec(state.src) ?? [];
  if (label === undefined || !getFootnotes(state.env).has(label.toLowerCase())) return false;
  if (!isSilent) state.push(FOOTNOTE_TOKEN, '', 0).content = label.toLowerCase();
  state.pos += mark.length;
  return true;
}
