/** Parses Hugo's shortcodes, such as `{{< note >}}…{{< /note >}}`, and the text between them. */

import { GuideError } from '../types';

/** Lines count from 1. */
export type HugoNode = { readonly text: string; readonly line: number } | Shortcode;

export interface Shortcode {
  readonly name: string;
  readonly line: number;
  readonly positional: readonly string[];
  readonly named: ReadonlyMap<string, string>;
  /** Null if it has no closing tag. */
  readonly body: readonly HugoNode[] | null;
}

interface Tag extends Omit<Shortcode, 'body'> {
  readonly isClosing: boolean;
  readonly isSelfClosing: boolean;
}

/**
 * Matches `{{< … >}}` or `{{% … %}}`. A match cannot run past the next opening delimiter, which
 * keeps the search linear if tags are unclosed.
 */
const TAG = /\{\{[<%]((?:(?!\{\{[<%]).){1,4000}?)[>%]\}\}/gs;
/** The groups are a closing tag's slash, the name, the parameters and a self-closing tag's slash. */
const TAG_CONTENT = /^(\/?)\s*([a-z][\w./-]*?)(?:\s(.*?))?(\/?)$/is;
/** A value, perhaps after `name=`: in double quotes, in backticks, or a bare word. */
const PARAMETER = /(?:([\w-]{1,60}) ?= ?)?(?:"((?:\\.|[^"\\])*)"|`([^`]*)`|(\S+))/g;
/**
 * Matches an escaped shortcode, whose content is wrapped in a C-style comment. Hugo prints it
 * literally, without the comment markers.
 */
const ESCAPED_TAG = /^(\{\{[<%])\s?\/\*(.*)\*\/\s?([>%]\}\})$/s;
/** A code fence, perhaps in a quotation or a list item. The groups are the fence and what follows. */
const FENCE = /^[\s>]*(?:[-*+] +|\d+\. +)?(`{3,}(?=[^`]*$)|~{3,})(.*)$/;
/**
 * The only shortcodes that are expanded inside code. Any other shortcode there is assumed to be an
 * example, as in a tutorial about Hugo, and stays text.
 */
const VALUE_NAMES =
  /^(glossary_tooltip|skew|param|psubstr|(rel)?ref|latest-(version|semver)|release-branch)$/;
const MAX_NESTING = 20;

export function hasShortcodes(text: string): boolean {
  return /\{\{[<%]/.test(text);
}

export function parseShortcodes(text: string, file: string): HugoNode[] {
  const pieces = splitAtTags(text);
  const closings = pairTags(pieces);
  function buildNodes(from: number, to: number, depth: number): HugoNode[] {
    const nodes: HugoNode[] = [];
    for (let i = from; i < to; i += 1) {
      const piece = pieces[i];
      if (piece === undefined || ('name' in piece && piece.isClosing)) continue;
      if (depth > MAX_NESTING)
        throw new GuideError(
          { file, line: piece.line },
          `shortcodes are nested more than ${MAX_NESTING} deep`,
          'close each before the next begins',
        );
      const closing = closings.get(i) ?? to;
      if ('text' in piece) nodes.push(piece);
      else if (closing >= to) nodes.push({ ...piece, body: null });
      else {
        nodes.push({ ...piece, body: buildNodes(i + 1, closing, depth + 1) });
        i = closing;
      }
    }
    return nodes;
  }
  return buildNodes(0, pieces.length, 0);
}

type Piece = Tag | Exclude<HugoNode, Shortcode>;

function splitAtTags(text: string): Piece[] {
  const codeRanges = listCodeRanges(text);
  const pieces: Piece[] = [];
  const countBreaks = (span: string) => span.split('\n').length - 1;
  let position = 0;
  let line = 1;
  let rangeIndex = 0;
  for (const { 0: written, 1: content = '', index } of text.matchAll(TAG)) {
    const before = text.slice(position, index);
    pieces.push({ text: before, line });
    line += countBreaks(before);
    while ((codeRanges[rangeIndex]?.to ?? Infinity) <= index) rangeIndex += 1;
    const isInCode = (codeRanges[rangeIndex]?.from ?? Infinity) <= index;
    const tag = readTag(content.trim(), line);
    if (tag !== null && (!isInCode || VALUE_NAMES.test(tag.name))) pieces.push(tag);
    else pieces.push({ text: written.replace(ESCAPED_TAG, '$1$2$3'), line });
    line += countBreaks(written);
    position = index + written.length;
  }
  return [...pieces, { text: text.slice(position), line }];
}

function readTag(content: string, line: number): Tag | null {
  const [, closingSlash, name, parameters = '', endSlash] = TAG_CONTENT.exec(content) ?? [];
  if (name === undefined) return null;
  const positional: string[] = [];
  const named = new Map<string, string>();
  for (const [, key, quoted, raw, bare] of parameters.matchAll(PARAMETER)) {
    const value = (quoted?.replaceAll('\\"', '"') ?? raw ?? bare ?? '').replace(/\s+/g, ' ');
    if (key === undefined) positional.push(value);
    else named.set(key, value);
  }
  const [isClosing, isSelfClosing] = [closingSlash === '/', endSlash === '/'];
  return { name, line, positional, named, isClosing, isSelfClosing };
}

/** Returns a map from the index of each opening tag to the index of its closing tag, if any. */
function pairTags(pieces: readonly Piece[]): Map<number, number> {
  const closings = new Map<number, number>();
  const openByName = new Map<string, number[]>();
  for (const [i, piece] of pieces.entries()) {
    if ('text' in piece || piece.isSelfClosing) continue;
    const unclosedIndexes = openByName.get(piece.name) ?? [];
    openByName.set(piece.name, unclosedIndexes);
    if (!piece.isClosing) unclosedIndexes.push(i);
    else closings.set(unclosedIndexes.pop() ?? -1, i);
  }
  return closings;
}

/**
 * Returns the offset ranges of fenced lines and inline code, in order. The text still contains
 * shortcodes, so it is scanned directly instead of with the Markdown parser.
 */
function listCodeRanges(text: string): { readonly from: number; readonly to: number }[] {
  const ranges = [];
  let openFence: string | null = null;
  let from = 0;
  for (const row of text.split('\n')) {
    const [, fence = '', info = ''] = FENCE.exec(row) ?? [];
    // Killercoda's `{{exec}}` and a closing shortcode may follow a closing fence.
    const closes = openFence !== null && fence.startsWith(openFence) && /^\s*($|\{\{)/.test(info);
    if (closes) openFence = null;
    else if (openFence !== null) ranges.push({ from, to: from + row.length });
    else if (fence !== '') openFence = fence;
    else
      for (const { 0: code, index } of row.matchAll(/`[^`]+`/g))
        ranges.push({ from: from + index, to: from + index + code.length });
    from += row.length + 1;
  }
  return ranges;
}
