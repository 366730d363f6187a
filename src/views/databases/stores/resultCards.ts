/**
 * The cards below a replicated data store. They show the results of the user's own requests, or
 * else totals for the store's simulated clients.
 */

import type { LaneView, SentRequest, TallyRow } from '../../../sim/databases/laneView';
import { type Area, area } from '../../../viz/geometry';
import { createKitMark } from '../../../viz/kit/kitMark';
import { fitMarkText, type Mark, type Tone } from '../../../viz/marks';
import { formatRoundedLatency } from '../laneSummary';
import type { StoreFigureTexts } from './figureTexts';

interface ResultCard {
  readonly entity: string;
  readonly tone: Tone;
  /** Alternative texts, longest first. The first that fits is drawn, and empty ones are skipped. */
  readonly titles: readonly string[];
  readonly results: readonly string[];
}

/** A card's height with the gap above it, as a multiple of the font size. */
export const CARD_HEIGHT = 3.9;
const LINE_HEIGHT = 1.35;
const MAX_PAIR_CHARS = 12;
const MILLISECOND = 1_000;
/** The left margin of a card's text, as a multiple of the gap between cards. */
const TEXT_INDENT = 1.4;
/** Keeps a card's outline inside its bounds. */
const STROKE_WIDTH = 1;

export function describeRequest(request: SentRequest, texts: StoreFigureTexts): ResultCard {
  const { writes, node, side, option, key, heard: response } = request;
  const title = texts.request(writes, node);
  const titles = [
    [title, side && texts.side(side), option],
    [title, option],
    [node, option],
    [title],
  ].map((parts) => parts.filter(Boolean).join(' · '));
  const createCard = (tone: Tone, result: string, verdict = ''): ResultCard => ({
    entity: `event/${request.event}`,
    tone,
    titles,
    results: [verdict && `${result}: ${verdict}`, result],
  });
  if (response === null) return createCard('muted', texts.waits);
  if (response.outcome !== 'ok') {
    const failure = response.outcome === 'fail' ? texts.refused : texts.noResponse;
    return createCard('fail', `× ${failure}`, texts.notAvailable);
  }
  const hasMissedWrite = response.missed !== null;
  if (hasMissedWrite) return createCard('stale', texts.old, texts.notConsistent);
  const pair = `${key}=${response.value ?? '∅'}`;
  const shortPair = pair.length > MAX_PAIR_CHARS ? `${pair.slice(0, MAX_PAIR_CHARS)}…` : pair;
  return createCard('ink', `✓ ${shortPair}`, formatLatency(response.took, texts));
}

/**
 * Returns the card that totals the reads, or the writes, of the clients on one side of a partition.
 */
export function describeRow(row: TallyRow, lane: LaneView, texts: StoreFigureTexts): ResultCard {
  const { f: operation, side, ok, offered, stale, p50: median } = row;
  // A click on the card opens a client that sends such requests.
  const clients = lane.recent.clients.filter((client) => client.side === side);
  const client = clients.find(({ operations }) => operations.at(-1)?.f === operation) ?? clients[0];
  const count = stale ? texts.staleOf(stale, ok) : texts.answeredOf(ok, offered);
  const countWithLatency =
    median === null ? '' : `${count} · ${texts.median} ${formatLatency(median, texts)}`;
  return {
    entity: client ? `${lane.id}/${client.name}` : lane.id,
    tone: getRowTone(row),
    titles: [texts.requests(operation === 'write', side)],
    results: [countWithLatency, count],
  };
}

function getRowTone({ stale, ok, offered }: TallyRow): Tone {
  if (stale) return 'stale';
  return ok < offered ? 'fail' : 'ink';
}

function formatLatency(micros: number, texts: StoreFigureTexts): string {
  return micros < MILLISECOND ? texts.immediately : formatRoundedLatency(micros);
}

export function layoutCards(
  cards: readonly ResultCard[],
  id: string,
  bounds: Area,
  columns: number,
  fontSize: number,
): Mark[] {
  const gap = 0.5 * fontSize;
  const width = (bounds.width + gap) / columns - gap;
  return cards.map(({ entity, tone, titles, results }, i) => {
    const x = bounds.x + (i % columns) * (width + gap);
    const y = bounds.y + Math.floor(i / columns) * CARD_HEIGHT * fontSize + gap;
    const label = [titles, results].map((wordings) => wordings.find(Boolean)).join(', ');
    const box = area(x, y, width - STROKE_WIDTH, CARD_HEIGHT * fontSize - gap - STROKE_WIDTH);
    const fitLine = (wordings: readonly string[], line: number, className: string) => {
      const at = { x: TEXT_INDENT * gap, y: (1 + LINE_HEIGHT * line) * fontSize, className };
      return fitMarkText(wordings, [fontSize], width - 2 * gap, at);
    };
    return createKitMark('box', { id: `${id} card ${i}`, entity, label }, tone, box, {
      body: { radius: gap, fill: 'card', stroke: 'rule', strokeWidth: STROKE_WIDTH },
      texts: [...fitLine(titles, 0, 'strong'), ...fitLine(results, 1, 'tone')],
    });
  });
}
