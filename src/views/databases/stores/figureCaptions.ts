/**
 * Captions for clients and stores in lesson figures: one large fact each, always taken from the
 * run.
 */

import type { LaneView, ReaderView } from '../../../sim/databases/laneView';
import type { IconName } from '../../../viz/kit/icons';
import { formatCount, formatSpan } from '../laneSummary';
import type { StoreFigureTexts } from './figureTexts';

export interface ReaderCaption {
  readonly tone: 'ink' | 'ok' | 'fail' | 'stale';
  /** Replaces the tone's usual icon. */
  readonly icon?: IconName;
  readonly layer?: string;
  readonly heading: string;
  readonly lines: readonly string[];
}

/** A shorter wait is not shown as waiting. */
const MIN_VISIBLE_WAIT_MICROS = 20_000;

export function getClientCaption(
  { askedAt, heard, key, writes, ahead }: ReaderView,
  {
    figureTexts,
    at,
    hasNewResponse,
    show,
  }: {
    readonly figureTexts: StoreFigureTexts;
    readonly at: number;
    /** True if the client's response arrived in this step. */
    readonly hasNewResponse: boolean;
    readonly show: ReadonlySet<string>;
  },
): ReaderCaption | null {
  // A client that retries after a timeout or an error keeps showing that failure.
  if (
    (heard?.outcome ?? 'ok') === 'ok' &&
    askedAt !== null &&
    at - askedAt >= MIN_VISIBLE_WAIT_MICROS
  )
    return {
      tone: 'ink',
      heading: figureTexts.waits,
      lines: [formatInTensOfMillis(at - askedAt)],
    };
  if (heard === null || !(hasNewResponse || show.has('answers'))) return null;
  const { outcome, value, sentAt, took, missed } = heard;
  if (outcome === 'info')
    return {
      tone: 'fail',
      heading: figureTexts.noResponse,
      lines: [figureTexts.gaveUp(formatSpan(took))],
    };
  if (outcome === 'fail') return { tone: 'fail', heading: figureTexts.refused, lines: [] };
  // The last "ok" does not belong to the write in flight.
  if (value === null || (writes && askedAt !== null)) return null;
  const keyValue = `${key}=${value}`;
  // A step about latency shows only the duration.
  if (show.has('times'))
    return {
      tone: 'ink',
      heading: took < 1_000 ? figureTexts.immediately : formatSpan(took),
      // The last read may have ended before a write that the step does not show.
      lines: writes || show.has('values') ? [keyValue] : [],
    };
  if (writes) {
    // A write gets its timestamp from the writer's own host, which it reaches instantly.
    const stamp = figureTexts.timestamp(formatSpan(sentAt + ahead));
    return {
      tone: 'ink',
      heading: '“ok”',
      lines: show.has('clocks') ? [`${keyValue},`, stamp] : [keyValue],
    };
  }
  // On the stage, the nodes may already hold a newer value.
  const read = show.has('details') ? figureTexts.lastRead(keyValue) : keyValue;
  return missed === null
    ? { tone: 'ink', heading: figureTexts.answers, lines: [read] }
    : { tone: 'stale', heading: figureTexts.old, lines: figureTexts.missed(keyValue, missed) };
}

/** A running counter is shown in steps of 10 ms. */
const formatInTensOfMillis = (micros: number) => formatSpan(micros - (micros % 10_000));

/** Says whether acknowledged writes were lost. Null if the run does not measure that. */
export function getDurabilityCaption(
  { durability }: LaneView,
  figureTexts: StoreFigureTexts,
): { readonly tone: ReaderCaption['tone']; readonly text: string } | null {
  if (durability === null) return null;
  const { lost } = durability;
  return lost > 0
    ? { tone: 'fail', text: figureTexts.lost(formatCount(lost)) }
    : { tone: 'ink', text: figureTexts.noneLost };
}

/** Says how many reads the checker found stale. */
export function getStalenessCaption(
  { verdict }: LaneView,
  figureTexts: StoreFigureTexts,
): ReturnType<typeof getDurabilityCaption> {
  const { stale, reads } = verdict;
  return {
    tone: stale > 0 ? 'stale' : 'ink',
    text: figureTexts.stale(formatCount(stale), formatCount(reads)),
  };
}

/** The class in the latest partition; null if both letters apply, or there is no data. */
export function getCapClass({ letters }: LaneView): 'CP' | 'AP' | 'neither' | null {
  if (letters.partition === null) return null;
  const { consistent, available } = letters.partition;
  if (available) return consistent === true ? null : 'AP';
  return consistent === 'unknown' ? null : consistent ? 'CP' : 'neither';
}

export function getCapLabel(lane: LaneView, figureTexts: StoreFigureTexts): string {
  const capClass = getCapClass(lane);
  return capClass === null ? '' : figureTexts.letters[capClass];
}

/** The measured PACELC class, such as PA/EL, or null if no class fits. */
export function getPacelcClass({ letters: { partition, healthy } }: LaneView) {
  const inPartition = partition?.consistent === true ? 'PC' : partition?.available ? 'PA' : null;
  // A store that waits for no majority has chosen latency, even if no read happened to be stale.
  const otherwise = healthy?.quick ? 'EL' : healthy?.consistent === true ? 'EC' : null;
  return inPartition && otherwise && (`${inPartition}/${otherwise}` as const);
}
