import { disassemble, getChoseong } from 'es-hangul';
import type { Bilingual } from '../../scenario/types';
import type { Selection } from '../../store/selection';
import type { Address } from '../../store/services/address';
import type { Library } from '../../store/services/library';
import type { Session } from '../../store/services/session';
import type { Store } from '../../store/store';
import type { Command } from '../../ui/keymap';

/** One line of the palette, whatever it does. */

export interface Entry {
  /** Unique, and the same as long as the entry means the same. */
  readonly id: string;
  readonly group: Group;
  /** Both are searched, whichever is shown. */
  readonly title: Bilingual;
  /** Shown beside the title, paler. */
  readonly detail?: Bilingual;
  /** Further words that find it, in any language. */
  readonly words?: string;
  /** Keys that do the same. */
  readonly caps?: readonly string[];
  readonly run: (hands: Hands) => void;
}

export type Group =
  | 'typed'
  | 'entities'
  | 'deeds'
  | 'lesson'
  | 'branches'
  | 'commands'
  | 'view'
  | 'scenarios'
  | 'words';

/** What an entry can reach. */
export interface Hands {
  readonly store: Store;
  readonly session: Session;
  readonly address: Address;
  readonly library: Library;
  readonly command: (command: Command) => void;
  /** Selects something and shows what is known about it. */
  readonly pick: (selection: Selection) => void;
  /** Follows a link's fragment. */
  readonly follow: (fragment: string) => void;
}

/** A word that is the same in both languages. */
export function same(text: string): Bilingual {
  return { en: text, ko: text };
}

/** More than this nobody reads. */
const MOST = 60;

/**
 * Finds entries by what is typed. Every word must occur in the entry, in either language; Hangul is compared
 * letter by letter, so that a syllable that is still being written (저 of 정지) finds already, and initials
 * alone (ㅈㅅㅈ) find as well.
 */
export function search(entries: readonly Entry[], query: string): readonly Entry[] {
  const words = query.trim().split(/\s+/).filter(Boolean);
  if (words.length === 0) return entries;
  return entries
    .map((entry, order) => ({ entry, order, score: scoreOf(entry, words) }))
    .filter(({ score }) => score > 0)
    .sort((a, b) => b.score - a.score || a.order - b.order)
    .slice(0, MOST)
    .map(({ entry }) => entry);
}

/** 0 = not found. A word counts more at the start of a word than inside, and more in the title than beside it. */
function scoreOf(entry: Entry, words: readonly string[]): number {
  const { title, detail, words: more = '' } = entry;
  const inTitle = letters(`${title.en} ${title.ko}`);
  const beside = letters(`${detail?.en ?? ''} ${detail?.ko ?? ''} ${more}`);
  const initials = getChoseong(title.ko);
  let sum = 0;
  for (const word of words) {
    const sought = letters(word);
    const score =
      3 * placeOf(inTitle, sought) ||
      placeOf(beside, sought) ||
      (isInitials(word) && initials.includes(word) ? 1 : 0);
    if (score === 0) return 0;
    sum += score;
  }
  return sum;
}

/** 2 = a word begins so, 1 = somewhere, 0 = nowhere. */
function placeOf(text: string, sought: string): number {
  const at = text.indexOf(sought);
  if (at < 0) return 0;
  return at === 0 || text.includes(` ${sought}`) ? 2 : 1;
}

function letters(text: string): string {
  return disassemble(text.toLowerCase());
}

function isInitials(word: string): boolean {
  return /^[ㄱ-ㅎ]+$/.test(word);
}
