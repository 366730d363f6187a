import type { Fragment, NodeReview, Review, Wording } from './types';

/** A review as the matrix reads it: ranked, compared with the attempt before, and light to send. */
export interface MatrixView extends Omit<Review, 'nodes' | 'wording'> {
  readonly wording: readonly (string | (Omit<Fragment, 'nodes'> & Named))[];
  /** The winner, the other feasible ones by their totals, then whoever got furthest. */
  readonly names: string;
  /** In the order of `names`. */
  readonly rows: Shelf<Row>;
  /** Places in `names`, in the order in which the scheduler keeps its nodes. */
  readonly order: Uint32Array;
  readonly asked: number;
  /** Of those that were asked. */
  readonly feasible: number;
  /** As `sharedBy` has them. */
  readonly shared: readonly string[];
  readonly hasZones: boolean;
  /** Characters of the longest name. */
  readonly longest: number;
  /** Numbers of nodes, since the attempt before; null = there was none. */
  readonly changes: Readonly<Record<'came' | 'went' | 'turned', number>> | null;
}

export interface Row extends Omit<NodeReview, 'labels'> {
  readonly zone: string;
  /** Which fragments of the message's first half count it. */
  readonly countedBy: readonly number[];
  /** Filters that said the opposite in the attempt before. */
  readonly turned: readonly string[];
}

export const ZONE = 'topology.kubernetes.io/zone';

export function matrixOf({ nodes, ...review }: Review, before: Review | null = null): MatrixView {
  const earlier = new Map(before?.nodes.map((one) => [one.name, one]));
  const plugins = review.filters.map(({ plugin }) => plugin);
  const refuses = ({ refusals }: Pick<Row, 'refusals'>, plugin: string) =>
    refusals.some((one) => one.plugin === plugin);
  const counted = review.wording.flatMap((piece) =>
    typeof piece !== 'string' && piece.of === 'filter' ? [new Set(piece.nodes)] : [],
  );
  const rows = ranked({ ...review, nodes }).map(({ labels, ...node }): Row => {
    const was = earlier.get(node.name);
    const turned = was ? plugins.filter((one) => refuses(was, one) !== refuses(node, one)) : [];
    const countedBy = counted.flatMap((names, i) => (names.has(node.name) ? i : []));
    return { ...node, countedBy, zone: labels[ZONE] ?? '', turned };
  });
  const places = new Map(rows.map(({ name }, i) => [name, i]));
  const count = (holds: (row: Row) => boolean) => rows.filter(holds).length;
  const stayed = count(({ name }) => earlier.has(name));
  return {
    ...review,
    wording: review.wording.map((piece) => {
      if (typeof piece === 'string') return piece;
      const { nodes: names, ...rest } = piece;
      return { ...rest, names: names.join('\n') };
    }),
    names: [...places.keys()].join('\n'),
    rows: shelve(rows),
    order: Uint32Array.from(nodes, ({ name }) => places.get(name) ?? 0),
    asked: count(({ wasAsked }) => wasAsked),
    feasible: count(({ wasAsked, refusals }) => wasAsked && refusals.length === 0),
    shared: sharedBy(nodes),
    hasZones: rows.some(({ zone }) => zone !== ''),
    longest: longestOf(rows),
    changes: before && {
      came: rows.length - stayed,
      went: earlier.size - stayed,
      turned: count(({ turned }) => turned.length > 0),
    },
  };
}

/** Score plugins that give every node the same, and so decide nothing. None, if nothing would be left to draw. */
export function sharedBy(nodes: readonly NodeReview[]): readonly string[] {
  const scores = nodes.flatMap(({ score }) => score ?? []);
  const all = scores[0]?.plugins ?? [];
  const same = all.filter(({ score }, i) =>
    scores.every(({ plugins }) => plugins[i]?.score === score),
  );
  return same.length === all.length ? [] : same.map(({ plugin }) => plugin);
}

export function longestOf(nodes: readonly { readonly name: string }[]): number {
  return nodes.reduce((most, { name }) => Math.max(most, name.length), 0);
}

export function ranked({ nodes, node, filters, preemption }: Review): readonly NodeReview[] {
  const merit = ({ name, wasAsked, refusals: [first], score }: NodeReview) => {
    if (name === node || name === preemption?.node) return Number.MAX_SAFE_INTEGER;
    if (!wasAsked) return -1;
    if (first === undefined) return filters.length + (score?.total ?? 0);
    return filters.findIndex(({ plugin }) => plugin === first.plugin);
  };
  return nodes.toSorted((a, b) => merit(b) - merit(a) || (a.name < b.name ? -1 : 1));
}

/** `wouldRefuse`: the scheduler never heard it. `notRun`: an earlier filter had refused. */
export type Verdict = 'passed' | 'refused' | 'wouldRefuse' | 'notRun' | 'skipped' | 'unasked';

/** What the filter at `column` has said of a node. */
export function verdictOf({ filters, refused }: MatrixView, row: Row, column: number): Verdict {
  const { plugin, isSkipped } = filters[column] ?? {};
  const heard = (refused ?? (row.wasAsked ? row.refusals[0] : undefined))?.plugin;
  if (plugin === heard) return 'refused';
  if (row.refusals.some((one) => one.plugin === plugin)) return 'wouldRefuse';
  if (isSkipped) return 'skipped';
  if (!row.wasAsked) return 'unasked';
  return filters.slice(0, column).some((one) => one.plugin === heard) ? 'notRun' : 'passed';
}

/**
 * A long list on its way from the worker. The page would spend several frames on rebuilding thousands of objects of
 * which it shows twenty; bytes are handed over for nothing, and read where somebody looks.
 */
export interface Shelf<T> {
  /** JSON of one item after the other. */
  readonly bytes: ArrayBuffer;
  /** Where each item ends. */
  readonly ends: Uint32Array;
  /** Never there: it keeps the type. */
  readonly item?: T;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function shelve<T>(items: readonly T[]): Shelf<T> {
  // JSON has no line break of its own.
  const bytes = encoder.encode(items.map((item) => `${JSON.stringify(item)}\n`).join(''));
  const ends = new Uint32Array(items.length);
  for (const i of ends.keys()) ends[i] = bytes.indexOf(10, ends[i - 1] ?? 0) + 1;
  return { bytes: bytes.buffer, ends };
}

export function itemAt<T>({ bytes, ends }: Shelf<T>, index: number): T | undefined {
  const [start = 0, end] = [ends[index - 1], ends[index]];
  return end === undefined
    ? undefined
    : JSON.parse(decoder.decode(new Uint8Array(bytes, start, end - start)));
}

/** Names of nodes travel as one text, for the same reason, and are parted when somebody points at one. */
export interface Named {
  readonly names: string;
}

const parted = new WeakMap<Named, readonly string[]>();

export function namesOf(named: Named): readonly string[] {
  const names = parted.get(named) ?? named.names.split('\n');
  parted.set(named, names);
  return names;
}

export function wordingOf(pieces: MatrixView['wording']): Wording {
  return pieces.map((piece) =>
    typeof piece === 'string'
      ? piece
      : {
          ...piece,
          get nodes() {
            return namesOf(piece);
          },
        },
  );
}
