/** Checks a history for sequential consistency. */

import {
  type EncodedOp,
  encodeHistory,
  getRelevantOps,
} from '../../src/sim/databases/checker/encoding';
import {
  DEFAULT_SEARCH_BUDGET,
  exploreOrders,
  type Frontier,
  packNumbers,
  runSlices,
  splitByOptional,
} from '../../src/sim/databases/checker/search';
import type { Linearizability, OperationHistory } from '../../src/sim/databases/checker/types';

interface SequentialCheckResult {
  readonly sequential: Linearizability;
  /** IDs of one legal order; null if there is none or none was found. */
  readonly order: readonly number[] | null;
  /** Why the answer is unknown. */
  readonly reason: string | null;
}

interface SequentialOptions {
  /** Maximum number of configurations to visit. */
  readonly budget?: number;
  /** Maximum number of relevant operations. The check is expensive and runs only on demand. */
  readonly maxOps?: number;
  readonly shouldStop?: () => boolean;
}

const DEFAULT_MAX_OPS = 60;
const SLICE_SIZE = 1_024;

/**
 * Sequential consistency (Lamport 1979): one legal order over all keys together that respects each client's own
 * order. It does not compose over keys, and deciding it is NP-complete.
 */
export function checkSequential(
  { ops, initial }: OperationHistory,
  { budget = DEFAULT_SEARCH_BUDGET, maxOps = DEFAULT_MAX_OPS, shouldStop }: SequentialOptions = {},
): SequentialCheckResult {
  const encoded = encodeHistory(getRelevantOps(ops), initial);
  if (encoded.ops.length > maxOps)
    return toUnknownResult(
      `the history has ${encoded.ops.length} relevant operations, and the search handles at most ${maxOps}`,
    );
  const slices = exploreOrders(encoded, createClientOrderFrontier(encoded.ops), {
    budget,
    slice: SLICE_SIZE,
  });
  const { state, order } = runSlices(slices, shouldStop);
  if (state === 'exhausted')
    return toUnknownResult(`the search was stopped or exceeded ${budget} configurations`);
  return state === 'found'
    ? { sequential: true, order: order.map(({ source }) => source.id), reason: null }
    : { sequential: false, order: null, reason: null };
}

function toUnknownResult(reason: string): SequentialCheckResult {
  return { sequential: 'unknown', order: null, reason };
}

/** Enforces only each client's own order, the rule of sequential consistency (Lamport 1979). */
function createClientOrderFrontier(ops: readonly EncodedOp[]): Frontier {
  const { required, optional } = splitByOptional(ops);
  const getClient = (position: number) => ops[position]?.source.client ?? '';
  const clients = [...new Set(ops.map(({ source }) => source.client))].sort();
  const lines = clients.map((client) =>
    required.filter((position) => getClient(position) === client),
  );
  const waiting = optional.map((position) => {
    const line = clients.indexOf(getClient(position));
    const call = ops[position]?.call ?? 0;
    // An optional operation comes after everything that its client called before it.
    const place = (lines[line] ?? []).filter((other) => (ops[other]?.call ?? 0) <= call).length;
    return { position, line, place };
  });
  return new ClientOrderFrontier(ops, lines, waiting, required.length);
}

interface OptionalOp {
  readonly position: number;
  readonly line: number;
  readonly place: number;
}

class ClientOrderFrontier implements Frontier {
  private readonly reached: number[];
  private readonly used: boolean[];
  private readonly lineByPosition = new Map<number, number>();
  private readonly candidates: number[] = [];

  constructor(
    private readonly ops: readonly EncodedOp[],
    private readonly lines: readonly (readonly number[])[],
    private readonly waiting: readonly OptionalOp[],
    public left: number,
  ) {
    this.reached = lines.map(() => 0);
    this.used = waiting.map(() => false);
    lines.forEach((line, index) => {
      for (const position of line) this.lineByPosition.set(position, index);
    });
  }

  next(): readonly number[] {
    const { candidates, lines, reached, waiting, used, ops } = this;
    candidates.length = 0;
    lines.forEach((line, index) => {
      const position = line[reached[index] ?? 0];
      if (position !== undefined) candidates.push(position);
    });
    // Tries real-time order first, since it is the most likely.
    candidates.sort((a, b) => (ops[a]?.call ?? 0) - (ops[b]?.call ?? 0));
    waiting.forEach(({ position, line, place }, index) => {
      if (used[index] === false && (reached[line] ?? 0) >= place) candidates.push(position);
    });
    return candidates;
  }

  take(position: number): void {
    this.move(position, 1);
  }

  undo(position: number): void {
    this.move(position, -1);
  }

  private move(position: number, by: 1 | -1): void {
    const line = this.lineByPosition.get(position);
    if (line === undefined) {
      this.used[this.waiting.findIndex((optionalOp) => optionalOp.position === position)] =
        by === 1;
      return;
    }
    this.reached[line] = (this.reached[line] ?? 0) + by;
    this.left -= by;
  }

  key(): string {
    return `${packNumbers(this.reached)}/${packNumbers(this.used.map(Number))}`;
  }
}
