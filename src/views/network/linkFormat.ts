/**
 * Formats link values with their units and builds the panel's summary rows. Units are the same in
 * both languages.
 */

import type { LatencyModel, LinkView, NetworkView } from '../../sim/base/network/types';
import type { NetworkTexts } from '../hosts/networkTexts';

/** A non-breaking space keeps a number with its unit. */
const NBSP = '\u00a0';

/** For example `12 ms` or `10–15 ms`. Distributions show their minimum and their name. */
export function formatLatency(model: LatencyModel): string {
  switch (model.kind) {
    case 'constant':
      return withMillisUnit(toMillisText(model.value));
    case 'uniform':
      return withMillisUnit(
        model.min === model.max
          ? toMillisText(model.min)
          : `${toMillisText(model.min)}–${toMillisText(model.max)}`,
      );
    case 'exponential':
      return `${withMillisUnit(toMillisText(model.min))} + exp ${toMillisText(model.mean)}`;
    case 'pareto':
      return `${withMillisUnit(toMillisText(model.min))}, pareto`;
    case 'trace':
      return 'trace';
  }
}

/** Formats the overall range of several latencies, or `…` if one is not a range. */
function formatLatencyRange(models: readonly LatencyModel[]): string {
  const labels = new Set(models.map(formatLatency));
  if (labels.size === 1) return [...labels].join('');
  const bounds = models.map(getLatencyBounds);
  if (bounds.includes(null)) return '…';
  const min = Math.min(...bounds.map((bound) => bound?.min ?? 0));
  const max = Math.max(...bounds.map((bound) => bound?.max ?? 0));
  return withMillisUnit(`${toMillisText(min)}–${toMillisText(max)}`);
}

/** Returns the minimum and maximum of a constant or uniform latency; otherwise null. */
export function getLatencyBounds(
  model: LatencyModel,
): { readonly min: number; readonly max: number } | null {
  if (model.kind === 'constant') return { min: model.value, max: model.value };
  return model.kind === 'uniform' ? model : null;
}

export function formatProbability(probability: number): string {
  return `${Math.round(probability * 1000) / 10}${NBSP}%`;
}

export function formatLinkDelay(micros: number): string {
  return withMillisUnit(toMillisText(micros));
}

/** For example `500 ms` or `1.5 s`. */
export function formatSpan(micros: number): string {
  return micros < 1_000_000 ? formatLinkDelay(micros) : `${micros / 1_000_000}${NBSP}s`;
}

function withMillisUnit(text: string): string {
  return `${text}${NBSP}ms`;
}

function toMillisText(micros: number): string {
  return String(Math.round(micros / 100) / 10);
}

/** A table row that summarizes several links. */
export interface LinkRow {
  readonly id: string;
  readonly name: string;
  readonly delay: string;
  readonly sent: number;
  readonly dropped: number;
}

/** With more sides than this, all links between sides share one row. */
const MAX_LISTED_SIDES = 2;
/** With more distinct delays than this, they are shown as one range. */
const MAX_LISTED_DELAYS = 3;

/** Groups links by side while the network is partitioned, and otherwise by whether they are cut. */
export function buildSummaryRows(network: NetworkView, texts: NetworkTexts): LinkRow[] {
  const { sides, links } = network;
  if (sides.length === 0) {
    const cut = links.filter((link) => link.cut);
    if (cut.length === 0) return groupRowsByDelay(links, texts.all, texts);
    const open = links.filter((link) => !link.cut);
    return [
      ...groupRowsByDelay(open, texts.directionCount(open.length), texts),
      createLinkRow('cut', texts.directionCount(cut.length), cut, texts),
    ];
  }
  const letters = sides.map(({ letter }) => letter);
  const getSideLetter = (name: string) =>
    sides.find(({ members }) => members.includes(name))?.letter ?? '';
  const getLinksBetween = (a: string, b: string) =>
    links.filter(({ from, to }) => getSideLetter(from) === a && getSideLetter(to) === b);
  const inside = letters
    .map((letter) =>
      createLinkRow(letter, texts.inside(letter), getLinksBetween(letter, letter), texts),
    )
    .filter((row) => row.links > 0);
  const across =
    letters.length > MAX_LISTED_SIDES
      ? [
          createLinkRow(
            'between',
            texts.betweenAll,
            links.filter(({ from, to }) => getSideLetter(from) !== getSideLetter(to)),
            texts,
          ),
        ]
      : letters.flatMap((a) =>
          letters
            .filter((b) => b !== a)
            .map((b) =>
              createLinkRow(`${a}${b}`, texts.between(a, b), getLinksBetween(a, b), texts),
            ),
        );
  return [...inside, ...across];
}

/** Returns one row per delay if there are only a few, and otherwise a single row called `name`. */
function groupRowsByDelay(
  links: readonly LinkView[],
  name: string,
  texts: NetworkTexts,
): LinkRow[] {
  const delays = [...new Set(links.map(({ latency }) => formatLatency(latency)))];
  if (delays.length === 1 || delays.length > MAX_LISTED_DELAYS)
    return [createLinkRow('all', name, links, texts)];
  return delays.map((delay) => {
    const sameDelay = links.filter(({ latency }) => formatLatency(latency) === delay);
    return createLinkRow(delay, texts.directionCount(sameDelay.length), sameDelay, texts);
  });
}

/**
 * Looks the link up instead of splitting its id, because names may contain hyphens:
 * `node-a-apiserver`.
 */
export function getLinkEnds(network: NetworkView | null, link: string): [string, string] {
  const match = network?.links.find(({ from, to }) => link === `${from}-${to}`);
  return [match?.from ?? '', match?.to ?? ''];
}

function createLinkRow(
  id: string,
  name: string,
  links: readonly LinkView[],
  texts: NetworkTexts,
): LinkRow & { readonly links: number } {
  const open = links.filter(({ cut }) => !cut);
  return {
    id,
    name,
    links: links.length,
    delay:
      open.length === 0 ? texts.cutLabel : formatLatencyRange(open.map(({ latency }) => latency)),
    sent: links.reduce((sum, { sent }) => sum + sent, 0),
    dropped: links.reduce((sum, { dropped }) => sum + dropped, 0),
  };
}
