/** The command palette's entry type and its search. */

import { disassemble, getChoseong } from 'es-hangul';
import type { Command } from '../../hooks/keymap';
import type { LocalizedText } from '../../i18n/text';
import type { Selection } from '../../store/selection';
import type { AddressBar } from '../../store/services/addressBar';
import type { Library } from '../../store/services/library';
import type { Session } from '../../store/services/session';
import type { Store } from '../../store/store';

/** One row of the palette. */
export interface PaletteEntry {
  /** Unique, and stable while the entry means the same thing. */
  readonly id: string;
  readonly group: PaletteGroup;
  /** Both languages are searched, whichever is shown. */
  readonly title: LocalizedText;
  /** Secondary text next to the title. */
  readonly detail?: LocalizedText;
  /** Additional search keywords, in any language. */
  readonly keywords?: string;
  /** Keyboard shortcuts for the same command. */
  readonly shortcutKeys?: readonly string[];
  readonly run: (ctx: PaletteContext) => void;
}

export type PaletteGroup =
  | 'typed'
  | 'entities'
  | 'actions'
  | 'lesson'
  | 'branches'
  | 'commands'
  | 'view'
  | 'scenarios'
  | 'words';

/** What an entry's `run` can use. */
export interface PaletteContext {
  readonly store: Store;
  readonly session: Session;
  readonly address: AddressBar;
  readonly library: Library;
  readonly runCommand: (command: Command) => void;
  /** Selects something and shows it in the inspector. */
  readonly select: (selection: Selection) => void;
  /** Navigates to a URL fragment. */
  readonly navigate: (fragment: string) => void;
}

/** Wraps text that needs no translation. */
export function inBothLanguages(text: string): LocalizedText {
  return { en: text, ko: text };
}

const MAX_RESULTS = 60;

/**
 * Every query word must occur in the entry, in either language. Hangul is compared by jamo, so an
 * incomplete syllable (저 of 정지) matches, and so do initials alone (ㅈㅅㅈ).
 */
export function searchEntries(
  entries: readonly PaletteEntry[],
  query: string,
): readonly PaletteEntry[] {
  const words = query.trim().split(/\s+/).filter(Boolean);
  if (words.length === 0) return entries;
  return entries
    .map((entry, order) => ({ entry, order, score: scoreEntry(entry, words) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score || a.order - b.order)
    .slice(0, MAX_RESULTS)
    .map(({ entry }) => entry);
}

/**
 * Returns 0 for no match. A match scores higher at the start of a word, and higher in the title.
 */
function scoreEntry(entry: PaletteEntry, words: readonly string[]): number {
  const { title, detail, keywords = '' } = entry;
  const inTitle = normalize(`${title.en} ${title.ko}`);
  const inDetail = normalize(`${detail?.en ?? ''} ${detail?.ko ?? ''} ${keywords}`);
  const initials = getChoseong(title.ko);
  let sum = 0;
  for (const word of words) {
    const needle = normalize(word);
    const score =
      3 * scoreMatch(inTitle, needle) ||
      scoreMatch(inDetail, needle) ||
      (isInitials(word) && initials.includes(word) ? 1 : 0);
    if (score === 0) return 0;
    sum += score;
  }
  return sum;
}

/** Returns 2 for a match at the start of a word, 1 for one elsewhere, 0 for none. */
function scoreMatch(text: string, needle: string): number {
  const at = text.indexOf(needle);
  if (at < 0) return 0;
  return at === 0 || text.includes(` ${needle}`) ? 2 : 1;
}

function normalize(text: string): string {
  return disassemble(text.toLowerCase());
}

function isInitials(word: string): boolean {
  return /^[ㄱ-ㅎ]+$/.test(word);
}
