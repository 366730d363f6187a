import type { LaneView, ReaderView } from '../laneView';
import { printCount, printSpan } from './sentences';
import type { StoryTexts } from './storyTexts';

/** What a lesson's picture says of readers and stores: one big fact each, always from the run. */

export type Tone = 'plain' | 'bad' | 'old';

interface Fact {
  readonly tone: Tone;
  readonly head: string;
  readonly lines: readonly string[];
}

/** Who waits for less does not seem to wait. Microseconds. */
const NOTICED = 20_000;

export function factOf(
  { askedAt, heard, key, writes, ahead }: ReaderView,
  {
    words,
    at,
    isHeard,
    show,
  }: {
    readonly words: StoryTexts;
    readonly at: number;
    /** Its answer has come in this very step. */
    readonly isHeard: boolean;
    readonly show: ReadonlySet<string>;
  },
): Fact | null {
  // Who has given up or was refused, and asks again, is no better off.
  if ((heard?.outcome ?? 'ok') === 'ok' && askedAt !== null && at - askedAt >= NOTICED)
    return { tone: 'plain', head: words.waits, lines: [inTens(at - askedAt)] };
  if (heard === null || !(isHeard || show.has('answers'))) return null;
  const { outcome, value, sentAt, took, missed } = heard;
  if (outcome === 'info')
    return { tone: 'bad', head: words.silence, lines: [words.gaveUp(printSpan(took))] };
  if (outcome === 'fail') return { tone: 'bad', head: words.refused, lines: [] };
  // The last “ok” is not that of the write that is on its way.
  if (value === null || (writes && askedAt !== null)) return null;
  const had = `${key}=${value}`;
  // Where a step asks how long it takes, nothing else is told yet.
  if (show.has('times'))
    return {
      tone: 'plain',
      head: took < 1_000 ? words.atOnce : printSpan(took),
      lines: [had],
    };
  if (writes) {
    // A write is stamped by the machine beside its writer, which it reaches in no time.
    const stamp = words.stamped(printSpan(sentAt + ahead));
    return { tone: 'plain', head: '“ok”', lines: show.has('clocks') ? [`${had},`, stamp] : [had] };
  }
  return missed === null
    ? { tone: 'plain', head: words.answers, lines: [had] }
    : { tone: 'old', head: words.old, lines: words.missed(had, missed) };
}

/** A clock that runs is read in tens. */
const inTens = (micros: number) => printSpan(micros - (micros % 10_000));

/** What became of writes that their writers had heard "ok" for; null = nobody has counted them. */
export function fateOf(
  { durability }: LaneView,
  words: StoryTexts,
): { readonly tone: Tone; readonly text: string } | null {
  if (durability === null) return null;
  const { lost } = durability;
  return lost > 0
    ? { tone: 'bad', text: words.lost(printCount(lost)) }
    : { tone: 'plain', text: words.keptAll };
}

/** How many of its answers the checker has found old. */
export function staleOf({ verdict }: LaneView, words: StoryTexts): ReturnType<typeof fateOf> {
  const { stale, reads } = verdict;
  return {
    tone: stale > 0 ? 'old' : 'plain',
    text: words.stale(printCount(stale), printCount(reads)),
  };
}

/** What the last cut has shown of a store; '' = neither, both, or nothing to tell it by. */
export function lettersOf({ letters }: LaneView, words: StoryTexts): string {
  if (letters.partition === null) return '';
  const { consistent, available } = letters.partition;
  if (consistent === true && !available) return words.letters.CP;
  return available && consistent !== true ? words.letters.AP : '';
}
