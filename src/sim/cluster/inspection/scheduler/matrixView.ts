/** Builds the view model of the filter and score matrix. */

import { memoizeByIdentity } from '../../../base/kernel/memoize';
import type {
  MessageFragment,
  MessageParts,
  NodeReview,
  SchedulingReview,
} from '../../../control-plane/scheduler/types';
import { ZONE_LABEL } from '../../../kube/api/wellKnownNames';

/**
 * A review prepared for the matrix: ranked, compared with the previous attempt, and cheap to
 * transfer.
 */
export interface MatrixView extends Omit<SchedulingReview, 'nodes' | 'messageParts'> {
  /** Parts of the `FailedScheduling` message, with each fragment's node names packed. */
  readonly messageParts: readonly (string | (Omit<MessageFragment, 'nodes'> & PackedNames))[];
  /**
   * Node names: the winner, then other feasible nodes by total, then rejected nodes by how many
   * filters they passed.
   */
  readonly names: string;
  /** In the order of `names`. */
  readonly rows: PackedList<MatrixRow>;
  /** Indexes into `names`, in the scheduler's node order. */
  readonly order: Uint32Array;
  /** Number of nodes that the scheduler evaluated. */
  readonly evaluated: number;
  /** Number of evaluated nodes that are feasible. */
  readonly feasible: number;
  /** See `findUniformScorePlugins`. */
  readonly uniformPlugins: readonly string[];
  readonly hasZones: boolean;
  readonly maxNameLength: number;
  /**
   * Numbers of nodes that were added (`came`), were removed (`went`) or got a different filter
   * result (`turned`) since the previous attempt, or null if there was none.
   */
  readonly changes: Readonly<Record<'came' | 'went' | 'turned', number>> | null;
}

export interface MatrixRow extends Omit<NodeReview, 'labels'> {
  readonly zone: string;
  /**
   * Indexes of the `FailedScheduling` fragments that count this node, among those that give filter
   * reasons. The fragments about preemption are not included.
   */
  readonly countedBy: readonly number[];
  /** Filters whose result differs from the previous attempt. */
  readonly changed: readonly string[];
}

export function buildMatrixView(
  { nodes, ...review }: SchedulingReview,
  before: SchedulingReview | null = null,
): MatrixView {
  const previousNodes = new Map(before?.nodes.map((item) => [item.name, item]));
  const plugins = review.filters.map(({ plugin }) => plugin);
  const refuses = ({ refusals }: Pick<MatrixRow, 'refusals'>, plugin: string) =>
    refusals.some((item) => item.plugin === plugin);
  const fragmentNodes = review.messageParts.flatMap((part) =>
    typeof part !== 'string' && part.of === 'filter' ? [new Set(part.nodes)] : [],
  );
  const rows = sortReviewedNodes({ ...review, nodes }).map(({ labels, ...node }): MatrixRow => {
    const previous = previousNodes.get(node.name);
    const changed = previous
      ? plugins.filter((item) => refuses(previous, item) !== refuses(node, item))
      : [];
    const countedBy = fragmentNodes.flatMap((names, i) => (names.has(node.name) ? i : []));
    return { ...node, countedBy, zone: labels[ZONE_LABEL] ?? '', changed };
  });
  const rowIndexes = new Map(rows.map(({ name }, i) => [name, i]));
  const countRows = (predicate: (row: MatrixRow) => boolean) => rows.filter(predicate).length;
  const keptCount = countRows(({ name }) => previousNodes.has(name));
  return {
    ...review,
    messageParts: review.messageParts.map((part) => {
      if (typeof part === 'string') return part;
      const { nodes: names, ...rest } = part;
      return { ...rest, names: names.join('\n') };
    }),
    names: [...rowIndexes.keys()].join('\n'),
    rows: packList(rows),
    order: Uint32Array.from(nodes, ({ name }) => rowIndexes.get(name) ?? 0),
    evaluated: countRows(({ wasAsked }) => wasAsked),
    feasible: countRows(({ wasAsked, refusals }) => wasAsked && refusals.length === 0),
    uniformPlugins: findUniformScorePlugins(nodes),
    hasZones: rows.some(({ zone }) => zone !== ''),
    maxNameLength: getMaxNameLength(rows),
    changes: before && {
      came: rows.length - keptCount,
      went: previousNodes.size - keptCount,
      turned: countRows(({ changed }) => changed.length > 0),
    },
  };
}

/**
 * Returns the score plugins that give every node the same score and so decide nothing. Returns none
 * if that would leave nothing to draw.
 */
export function findUniformScorePlugins(nodes: readonly NodeReview[]): readonly string[] {
  const scores = nodes.flatMap(({ score }) => score ?? []);
  const pluginScores = scores[0]?.plugins ?? [];
  const uniform = pluginScores.filter(({ score }, i) =>
    scores.every(({ plugins }) => plugins[i]?.score === score),
  );
  return uniform.length === pluginScores.length ? [] : uniform.map(({ plugin }) => plugin);
}

export function getMaxNameLength(nodes: readonly { readonly name: string }[]): number {
  return nodes.reduce((max, { name }) => Math.max(max, name.length), 0);
}

export function sortReviewedNodes({
  nodes,
  node,
  filters,
  preemption,
}: SchedulingReview): readonly NodeReview[] {
  const getRank = ({ name, wasAsked, refusals: [first], score }: NodeReview) => {
    if (name === node || name === preemption?.node) return Number.MAX_SAFE_INTEGER;
    if (!wasAsked) return -1;
    if (first === undefined) return filters.length + (score?.total ?? 0);
    return filters.findIndex(({ plugin }) => plugin === first.plugin);
  };
  return nodes.toSorted((a, b) => getRank(b) - getRank(a) || (a.name < b.name ? -1 : 1));
}

/**
 * `wouldRefuse`: the filter rejects the node, but the scheduler stopped earlier. `notRun`: an
 * earlier filter rejected the node.
 */
export type FilterOutcome = 'passed' | 'refused' | 'wouldRefuse' | 'notRun' | 'skipped' | 'unasked';

/** Returns the result of the filter at `column` for a node. */
export function getFilterOutcome(
  { filters, refused }: MatrixView,
  row: MatrixRow,
  column: number,
): FilterOutcome {
  const { plugin, isSkipped } = filters[column] ?? {};
  const decidingPlugin = (refused ?? (row.wasAsked ? row.refusals[0] : undefined))?.plugin;
  if (plugin === decidingPlugin) return 'refused';
  if (row.refusals.some((item) => item.plugin === plugin)) return 'wouldRefuse';
  if (isSkipped) return 'skipped';
  if (!row.wasAsked) return 'unasked';
  return filters.slice(0, column).some((item) => item.plugin === decidingPlugin)
    ? 'notRun'
    : 'passed';
}

/**
 * A long list packed for transfer from the worker. Cloning thousands of objects to show twenty
 * would cost the page several frames; bytes transfer for free and are decoded on demand.
 */
export interface PackedList<T> {
  /** The items' JSON, concatenated. */
  readonly bytes: ArrayBuffer;
  /** End offset of each item. */
  readonly ends: Uint32Array;
  /** Never set. It only carries the type. */
  readonly item?: T;
}

const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function packList<T>(items: readonly T[]): PackedList<T> {
  // JSON.stringify never emits a raw line break.
  const bytes = encoder.encode(items.map((item) => `${JSON.stringify(item)}\n`).join(''));
  const ends = new Uint32Array(items.length);
  for (const i of ends.keys()) ends[i] = bytes.indexOf(10, ends[i - 1] ?? 0) + 1;
  return { bytes: bytes.buffer, ends };
}

export function getPackedItem<T>({ bytes, ends }: PackedList<T>, index: number): T | undefined {
  const [start = 0, end] = [ends[index - 1], ends[index]];
  return end === undefined
    ? undefined
    : JSON.parse(decoder.decode(new Uint8Array(bytes, start, end - start)));
}

/**
 * Node names are transferred as one string, for the same reason as `PackedList`, and are split on
 * demand.
 */
export interface PackedNames {
  readonly names: string;
}

export const unpackNames = memoizeByIdentity((packed: PackedNames): readonly string[] =>
  packed.names.split('\n'),
);

export function unpackMessageParts(parts: MatrixView['messageParts']): MessageParts {
  return parts.map((part) =>
    typeof part === 'string'
      ? part
      : {
          ...part,
          get nodes() {
            return unpackNames(part);
          },
        },
  );
}
