/** The command palette's entry type and its search. */

import { disassemble, getChoseong } from 'es-hangul';
import type { Command } from '../../../hooks/keymap';
import type { LocalizedText } from '../../../i18n/text';
import type { Selection } from '../../../store/selection';
import type { AddressBar } from '../../../store/services/addressBar';
import type { Library } from '../../../store/services/library';
import type { Session } from '../../../store/services/session';
import type { Store } from '../../../store/store';
import { listSpellings, toTermKey } from './spellings';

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
  /** The terms and commands that a lesson teaches. A query that is one of them ranks like a title. */
  readonly terms?: readonly string[];
  /** The queries for which the entry comes before all others. */
  readonly firstFor?: readonly string[];
  /** Whether it plays a story. */
  readonly isStory?: boolean;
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
  | 'buttons'
  | 'view'
  | 'scenarios'
  | 'answers'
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

/** So many results are seen at a glance. */
export const FIRST_RESULTS = 3;

const MAX_RESULTS = 60;
/** The score of a query whose every word starts a word of the title. */
const TITLE_SCORE = 6;

/**
 * Every query word must occur in the entry, in either language. Hangul is compared by jamo, so an
 * incomplete syllable (저 of 정지) matches, and so do initials alone (ㅈㅅㅈ).
 */
export function searchEntries(
  entries: readonly PaletteEntry[],
  query: string,
): readonly PaletteEntry[] {
  if (query.trim() === '') return entries;
  const spellings = listSpellings(query);
  const termKeys = new Set(spellings.map(toTermKey));
  const wordLists = spellings.map((spelling) => spelling.split(' ').map(normalize));
  return entries
    .map((entry, order) => {
      if (entry.firstFor?.some((term) => termKeys.has(toTermKey(term))))
        return { entry, order, score: TITLE_SCORE + 1 };
      const text = getSearchText(entry);
      const score = Math.max(...wordLists.map((words) => scoreText(text, words)));
      const term = entry.terms?.[text.termKeys.findIndex((key) => termKeys.has(key))];
      if (term === undefined || score >= TITLE_SCORE) return { entry, order, score };
      return { entry: withTermInDetail(entry, term), order, score: TITLE_SCORE };
    })
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score || a.order - b.order)
    .slice(0, MAX_RESULTS)
    .map(({ entry }) => entry);
}

/** Shows why an entry was found, because its title does not. */
function withTermInDetail(entry: PaletteEntry, term: string): PaletteEntry {
  const { en = '', ko = '' } = entry.detail ?? {};
  return { ...entry, detail: { en: `${term} · ${en}`, ko: `${term} · ${ko}` } };
}

/**
 * Returns the words' mean score, or 0 if one does not match. A match scores higher at the start
 * of a word, and higher in the title.
 */
function scoreText({ title, detail, initials }: SearchText, words: readonly string[]): number {
  let sum = 0;
  for (const word of words) {
    const score =
      3 * scoreMatch(title, word) ||
      scoreMatch(detail, word) ||
      (isInitials(word) && initials.includes(word) ? 1 : 0);
    if (score === 0) return 0;
    sum += score;
  }
  return sum / words.length;
}

/** An entry's texts in the form in which they are compared. */
interface SearchText {
  readonly title: string;
  readonly detail: string;
  readonly initials: string;
  readonly termKeys: readonly string[];
}

const searchTexts = new WeakMap<PaletteEntry, SearchText>();

function getSearchText(entry: PaletteEntry): SearchText {
  const { title, detail, keywords = '', terms = [] } = entry;
  const text = searchTexts.get(entry) ?? {
    title: normalize(`${title.en} ${title.ko}`),
    detail: normalize(`${detail?.en ?? ''} ${detail?.ko ?? ''} ${keywords} ${terms.join(' ')}`),
    initials: getChoseong(title.ko),
    termKeys: terms.map(toTermKey),
  };
  searchTexts.set(entry, text);
  return text;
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
