import type { LatencyModel, LinkView, NetworkView } from '../types';
import type { NetworkTexts } from './texts';

/** Numbers with their units, as the panel prints them; the same in both languages. */

/** Both unbreakable: a number never parts from its unit. */
const SPACE = '\u00a0';

/** `12 ms`, `10–15 ms`; distributions by their least and their name. */
export function printLatency(model: LatencyModel): string {
  switch (model.kind) {
    case 'constant':
      return inMillis(millis(model.value));
    case 'uniform':
      return inMillis(
        model.min === model.max ? millis(model.min) : `${millis(model.min)}–${millis(model.max)}`,
      );
    case 'exponential':
      return `${inMillis(millis(model.min))} + exp ${millis(model.mean)}`;
    case 'pareto':
      return `${inMillis(millis(model.min))}, pareto`;
    case 'trace':
      return 'trace';
  }
}

/** What several links have in common: the least and the most, or nothing when that cannot be said. */
function printLatencies(models: readonly LatencyModel[]): string {
  const words = new Set(models.map(printLatency));
  if (words.size === 1) return [...words].join('');
  const bounds = models.map(boundsOf);
  if (bounds.includes(null)) return '…';
  const least = Math.min(...bounds.map((bound) => bound?.min ?? 0));
  const most = Math.max(...bounds.map((bound) => bound?.max ?? 0));
  return inMillis(`${millis(least)}–${millis(most)}`);
}

/** The least and the most that a delay can be; null for what is no range. */
export function boundsOf(
  model: LatencyModel,
): { readonly min: number; readonly max: number } | null {
  if (model.kind === 'constant') return { min: model.value, max: model.value };
  return model.kind === 'uniform' ? model : null;
}

export function printShare(probability: number): string {
  return `${Math.round(probability * 1000) / 10}${SPACE}%`;
}

export function printMillis(micros: number): string {
  return inMillis(millis(micros));
}

/** `500 ms`, `1.5 s`. */
export function printSpan(micros: number): string {
  return micros < 1_000_000 ? printMillis(micros) : `${micros / 1_000_000}${SPACE}s`;
}

/** A moment on the run's clock; cut, not rounded. */
export function printSeconds(micros: number): string {
  return `${(Math.floor(micros / 1000) / 1000).toFixed(3)}${SPACE}s`;
}

function inMillis(words: string): string {
  return `${words}${SPACE}ms`;
}

function millis(micros: number): string {
  return String(Math.round(micros / 100) / 10);
}

/** A row of the table: some links summed up. */
export interface LinkRow {
  readonly id: string;
  readonly name: string;
  readonly delay: string;
  readonly sent: number;
  readonly dropped: number;
}

/** More sides than this are told as "inside" and "between". */
const SIDES = 2;
/** More delays than this are told as a range. */
const DELAYS = 3;

/** The links summed up: by side while the network is split, else by whether they are cut. */
export function rowsOf(network: NetworkView, texts: NetworkTexts): LinkRow[] {
  const { sides, links } = network;
  if (sides.length === 0) {
    const cut = links.filter((link) => link.cut);
    if (cut.length === 0) return byDelay(links, texts.all, texts);
    const open = links.filter((link) => !link.cut);
    return [
      ...byDelay(open, texts.some(open.length), texts),
      rowOf('cut', texts.some(cut.length), cut, texts),
    ];
  }
  const letters = sides.map(({ letter }) => letter);
  const letterOf = (name: string) =>
    sides.find(({ members }) => members.includes(name))?.letter ?? '';
  const between = (a: string, b: string) =>
    links.filter(({ from, to }) => letterOf(from) === a && letterOf(to) === b);
  const inside = letters
    .map((letter) => rowOf(letter, texts.inside(letter), between(letter, letter), texts))
    .filter((row) => row.links > 0);
  const across =
    letters.length > SIDES
      ? [
          rowOf(
            'between',
            texts.betweenAll,
            links.filter(({ from, to }) => letterOf(from) !== letterOf(to)),
            texts,
          ),
        ]
      : letters.flatMap((a) =>
          letters
            .filter((b) => b !== a)
            .map((b) => rowOf(`${a}${b}`, texts.between(a, b), between(a, b), texts)),
        );
  return [...inside, ...across];
}

/** Links in one row under their common name, or a row for each delay where there are a few. */
function byDelay(links: readonly LinkView[], name: string, texts: NetworkTexts): LinkRow[] {
  const delays = [...new Set(links.map(({ latency }) => printLatency(latency)))];
  if (delays.length === 1 || delays.length > DELAYS) return [rowOf('all', name, links, texts)];
  return delays.map((delay) => {
    const some = links.filter(({ latency }) => printLatency(latency) === delay);
    return rowOf(delay, texts.some(some.length), some, texts);
  });
}

/** Looked up, since names may have hyphens of their own: `node-a-apiserver`. */
export function endsOfLink(network: NetworkView | null, link: string): [string, string] {
  const found = network?.links.find(({ from, to }) => link === `${from}-${to}`);
  return [found?.from ?? '', found?.to ?? ''];
}

/** Both directions of one link. */
export function directionsOf(network: NetworkView, link: string, texts: NetworkTexts) {
  const [a, b] = endsOfLink(network, link);
  return [
    [a, b],
    [b, a],
  ].flatMap(([from = '', to = '']) =>
    network.links
      .filter((one) => one.from === from && one.to === to)
      .map((one) => ({
        link: one,
        row: rowOf(`${from}>${to}`, `${from} → ${to}`, [one], texts),
      })),
  );
}

function rowOf(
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
    delay: open.length === 0 ? texts.cutWord : printLatencies(open.map(({ latency }) => latency)),
    sent: links.reduce((sum, { sent }) => sum + sent, 0),
    dropped: links.reduce((sum, { dropped }) => sum + dropped, 0),
  };
}
