/**
 * Depth-first search for a legal order of a history's operations.
 *
 * The search uses four reductions, which are tested against enumeration:
 * - An observation that fits is taken immediately. Observations are reads, failed cas operations,
 *   and cas operations that write the value that they found.
 * - Unanswered writes whose value no operation needs are dropped; see encoding.ts.
 * - Among unanswered operations with the same effect, only the earliest remaining one is tried.
 * - A value is not overwritten if it is still needed and no remaining operation can write it.
 */

import { groupByKey } from '../../base/kernel/lists';
import {
  assignLinearizationPoints,
  type EncodedHistory,
  type EncodedOp,
  encodeHistory,
  NO_VALUE,
} from './encoding';
import type { Certificate, HistoryOperation, Linearizability, RegisterValue } from './types';

interface LinearizationOptions {
  /** Maximum number of configurations to visit. */
  readonly budget: number;
  /** Polled between slices of work. True stops the search with `unknown`. */
  readonly shouldStop?: () => boolean;
}

interface LinearizationResult {
  readonly linearizable: Linearizability;
  readonly certificate: Certificate;
  readonly configurations: number;
}

/** At worst about one second of work and 100 MB. */
export const DEFAULT_SEARCH_BUDGET = 500_000;

const SLICE_SIZE = 1_024;

/** Decides one key by search, for any values and cas. Takes the key's relevant operations. */
export function searchLinearization(
  ops: readonly HistoryOperation[],
  initial: RegisterValue,
  { budget, shouldStop }: LinearizationOptions,
): LinearizationResult {
  return runSlices(searchInSlices(ops, initial, budget), shouldStop);
}

/** Runs slices until the search ends or `shouldStop` returns true. */
export function runSlices<T>(
  slices: Generator<number, T, boolean | undefined>,
  shouldStop: () => boolean = () => false,
): T {
  let step = slices.next();
  while (step.done !== true) step = slices.next(shouldStop());
  return step.value;
}

/**
 * Runs the search one slice at a time. It yields the number of configurations visited, and
 * `next(true)` stops it.
 */
export function* searchInSlices(
  ops: readonly HistoryOperation[],
  initial: RegisterValue,
  budget: number,
  slice = SLICE_SIZE,
): Generator<number, LinearizationResult, boolean | undefined> {
  const encoded = encodeHistory(ops, initial);
  const unwritten = Registers.findUnwritten(encoded);
  if (unwritten !== undefined) {
    const certificate = { kind: 'unwritten', op: unwritten.source.id } as const;
    return { linearizable: false, certificate, configurations: 0 };
  }
  const exploration = yield* exploreOrders(encoded, createRealTimeFrontier(encoded.ops), {
    budget,
    slice,
  });
  return {
    linearizable: exploration.state === 'exhausted' ? 'unknown' : exploration.state === 'found',
    certificate: toCertificate(exploration, initial),
    configurations: exploration.configurations,
  };
}

function toCertificate(
  { state, order, blocked }: Exploration,
  initial: RegisterValue,
): Certificate {
  const sources = order.map(({ source }) => source);
  const placed = assignLinearizationPoints(sources);
  if (state === 'found') return { kind: 'witness', order: placed };
  return {
    kind: state === 'exhausted' ? 'exhausted' : 'stuck',
    order: placed,
    blocked: blocked?.source.id ?? null,
    holds: getValueAfter(order, initial),
  };
}

function getValueAfter(order: readonly EncodedOp[], initial: RegisterValue): RegisterValue {
  const last = order.findLast(({ gives }) => gives >= 0);
  if (last === undefined) return initial;
  const { f, value = null, to = null } = last.source;
  return f === 'cas' ? to : value;
}

/**
 * Real-time order: an operation may come next unless an untaken one ended before it was called
 * (Wing & Gong's minimal operations). Untaken operations are in a doubly linked list sorted by
 * call, as in Lowe's checker.
 */
function createRealTimeFrontier(ops: readonly EncodedOp[]): Frontier {
  const { required, optional } = splitByOptional(ops);
  return new RealTimeFrontier(
    Float64Array.from(required, (position) => ops[position]?.call ?? 0),
    Float64Array.from(required, (position) => ops[position]?.end ?? 0),
    required,
    groupEquivalentOps(ops, optional),
    ops,
  );
}

/**
 * Groups unanswered operations with the same effect, sorted by call. They are interchangeable and
 * the earlier one is available at least as early, so only the first unused one needs to be tried.
 */
function groupEquivalentOps(ops: readonly EncodedOp[], optional: readonly number[]): number[][] {
  const groups = groupByKey(
    optional,
    (position) => `${ops[position]?.needs}>${ops[position]?.gives}`,
  );
  return [...groups.values()];
}

class RealTimeFrontier implements Frontier {
  left: number;
  private readonly nextNode: Int32Array;
  private readonly prevNode: Int32Array;
  private readonly rankByPosition = new Map<number, number>();
  private readonly groupByPosition = new Map<number, number>();
  private readonly used: Int32Array;
  /** Stack of the highest rank taken, with one entry per taken operation. */
  private readonly highest: number[] = [-1];
  private readonly candidates: number[] = [];
  private usedKey = '';

  /** Required operations are ranked by call. List nodes are numbered from 1, and 0 is the head. */
  constructor(
    private readonly calls: Float64Array,
    private readonly ends: Float64Array,
    private readonly required: readonly number[],
    private readonly groups: readonly (readonly number[])[],
    private readonly ops: readonly EncodedOp[],
  ) {
    this.left = required.length;
    this.nextNode = Int32Array.from({ length: this.left + 2 }, (_, i) => i + 1);
    this.prevNode = Int32Array.from({ length: this.left + 2 }, (_, i) => i - 1);
    required.forEach((position, rank) => {
      this.rankByPosition.set(position, rank);
    });
    groups.forEach((group, index) => {
      for (const position of group) this.groupByPosition.set(position, index);
    });
    this.used = new Int32Array(groups.length);
  }

  next(): readonly number[] {
    const { candidates, nextNode, calls, ends, required, groups, used, ops } = this;
    candidates.length = 0;
    let firstEnd = Number.POSITIVE_INFINITY;
    for (
      let node = nextNode[0] as number;
      node <= required.length;
      node = nextNode[node] as number
    ) {
      // The list is sorted by call, so all later operations are too late as well.
      if ((calls[node - 1] as number) > firstEnd) break;
      candidates.push(required[node - 1] as number);
      firstEnd = Math.min(firstEnd, ends[node - 1] as number);
    }
    for (let group = 0; group < groups.length; group += 1) {
      const position = groups[group]?.[used[group] as number];
      if (position !== undefined && (ops[position]?.call ?? 0) <= firstEnd)
        candidates.push(position);
    }
    return candidates;
  }

  take(position: number): void {
    const rank = this.rankByPosition.get(position);
    if (rank === undefined) {
      this.adjustUsed(position, 1);
      return;
    }
    const node = rank + 1;
    // Both neighbors exist, because the list has a head and a tail.
    const left = this.prevNode[node] as number;
    const right = this.nextNode[node] as number;
    this.nextNode[left] = right;
    this.prevNode[right] = left;
    this.left -= 1;
    this.highest.push(Math.max(node, this.highest.at(-1) ?? 0));
  }

  undo(position: number): void {
    const rank = this.rankByPosition.get(position);
    if (rank === undefined) {
      this.adjustUsed(position, -1);
      return;
    }
    const node = rank + 1;
    this.nextNode[this.prevNode[node] as number] = node;
    this.prevNode[this.nextNode[node] as number] = node;
    this.left += 1;
    this.highest.pop();
  }

  private adjustUsed(position: number, change: 1 | -1): void {
    const group = this.groupByPosition.get(position) ?? 0;
    this.used[group] = (this.used[group] as number) + change;
    const used: number[] = [];
    this.used.forEach((count, index) => {
      if (count > 0) used.push(index, count);
    });
    this.usedKey = packNumbers(used);
  }

  /**
   * Encodes the highest rank taken and the few untaken operations below it, which were open at that
   * time.
   */
  key(): string {
    const highest = this.highest.at(-1) ?? 0;
    const numbers = [Math.max(0, highest)];
    for (
      let node = this.nextNode[0] as number;
      node < highest;
      node = this.nextNode[node] as number
    )
      numbers.push(node);
    return `${packNumbers(numbers)}/${this.usedKey}`;
  }
}

/** How a search ended, or how far it got. */
interface Exploration {
  readonly state: 'found' | 'impossible' | 'exhausted';
  /**
   * A legal order of all required operations, or the longest order found, which cannot be extended.
   */
  readonly order: readonly EncodedOp[];
  /** The operation that ended first among those that the longest order leaves out. */
  readonly blocked: EncodedOp | null;
  readonly configurations: number;
}

interface SearchFrame {
  /** Number of operations placed before this configuration's choice. */
  readonly depth: number;
  readonly choices: readonly number[];
  chosen: number;
}

/**
 * Depth-first search for a legal order (Wing & Gong 1993) that never revisits a configuration,
 * meaning a set of taken operations and the register values (Lowe 2017). Matching observations are
 * taken at once, without branching. It is iterative, so long histories do not overflow the stack.
 * After every `slice` configurations it yields their number, and the caller can stop it by sending
 * true. It ends as `exhausted` if stopped or over `budget`.
 */
export function* exploreOrders(
  encoded: EncodedHistory,
  frontier: Frontier,
  { budget, slice }: { readonly budget: number; readonly slice: number },
): Generator<number, Exploration, boolean | undefined> {
  const builder = new OrderBuilder(encoded, frontier);
  const visited = new Set<string>();
  const frames: SearchFrame[] = [];
  const best = new LongestOrder(builder, frontier);
  for (;;) {
    builder.takeObservations();
    best.update();
    if (frontier.left === 0)
      return {
        state: 'found',
        order: getOrderedOps(builder),
        blocked: null,
        configurations: visited.size,
      };
    const key = builder.key();
    if (!visited.has(key)) {
      if (visited.size >= budget) return { ...best.end('exhausted'), configurations: visited.size };
      visited.add(key);
      if (visited.size % slice === 0 && (yield visited.size) === true)
        return { ...best.end('exhausted'), configurations: visited.size };
      frames.push({ depth: builder.depth, choices: builder.getChoices(), chosen: 0 });
    }
    if (!advance(frames, builder, best))
      return { ...best.end('impossible'), configurations: visited.size };
  }
}

/**
 * Takes the next choice of the deepest configuration that has one left. Returns false if none has.
 */
function advance(frames: SearchFrame[], builder: OrderBuilder, best: LongestOrder): boolean {
  for (let frame = frames.at(-1); frame !== undefined; frame = frames.at(-1)) {
    best.beforeBacktrack(frame.depth);
    builder.backtrackTo(frame.depth);
    const position = frame.choices[frame.chosen];
    if (position !== undefined) {
      frame.chosen += 1;
      builder.take(position);
      return true;
    }
    frames.pop();
  }
  return false;
}

function getOrderedOps(builder: OrderBuilder): EncodedOp[] {
  return builder.positionsFrom(0).map((position) => builder.op(position));
}

/** Remembers the order that left the fewest required operations. */
class LongestOrder {
  private left = Number.POSITIVE_INFINITY;
  private readonly positions: number[] = [];
  private isCurrent = false;
  /** Length of the prefix that the saved order shares with the current one. */
  private common = 0;

  constructor(
    private readonly builder: OrderBuilder,
    private readonly frontier: Frontier,
  ) {}

  update(): void {
    if (this.frontier.left >= this.left) return;
    this.left = this.frontier.left;
    this.isCurrent = true;
  }

  /** Copies the order only on backtracking, not whenever it grows, and copies only the new part. */
  beforeBacktrack(depth: number): void {
    if (this.isCurrent && this.builder.depth > depth) this.saveOrder();
    this.common = Math.min(this.common, depth);
  }

  private saveOrder(): void {
    this.positions.length = this.common;
    for (const position of this.builder.positionsFrom(this.common)) this.positions.push(position);
    this.common = this.builder.depth;
    this.isCurrent = false;
  }

  /**
   * Replays the longest order and extends it until nothing can follow. The search itself backtracks
   * earlier, as soon as it detects a dead end.
   */
  end(state: Exploration['state']): Omit<Exploration, 'configurations'> {
    this.beforeBacktrack(0);
    this.builder.backtrackTo(0);
    for (const position of this.positions) this.builder.take(position);
    this.builder.extendGreedily();
    const order = getOrderedOps(this.builder);
    // Extending the order of a stopped search may happen to complete it.
    if (this.frontier.left === 0) return { state: 'found', order, blocked: null };
    const blocked = this.frontier
      .next()
      .map((position) => this.builder.op(position))
      .filter(({ optional }) => !optional)
      .reduce<EncodedOp | null>(
        (first, op) => (first === null || op.end < first.end ? op : first),
        null,
      );
    return { state, order, blocked };
  }
}

/**
 * The register values while operations are taken and undone, and the values that the remaining
 * operations need.
 */
class Registers {
  private readonly values: number[];
  /** For each value, the number of untaken required operations that need it. */
  private readonly needed: Int32Array;
  /** For each value, the number of untaken operations that can write it. */
  private readonly supply: Int32Array;

  constructor({ ops, initial, codes }: EncodedHistory) {
    this.values = [...initial];
    this.needed = new Int32Array(codes);
    this.supply = new Int32Array(codes);
    for (const op of ops) this.count(op, 1);
  }

  private count({ needs, gives, optional }: EncodedOp, by: 1 | -1): void {
    if (needs !== NO_VALUE && !optional) this.needed[needs] = (this.needed[needs] ?? 0) + by;
    if (gives !== NO_VALUE) this.supply[gives] = (this.supply[gives] ?? 0) + by;
  }

  getValue(register: number): number {
    return this.values[register] ?? NO_VALUE;
  }

  fits({ register, needs, refuses }: EncodedOp): boolean {
    const value = this.values[register];
    return (needs === NO_VALUE || needs === value) && value !== refuses;
  }

  /**
   * False if taking the operation is a dead end: it is unanswered and changes nothing, or it
   * overwrites a value that is still needed and that no remaining operation can restore.
   */
  isWorthwhile({ register, needs, gives, optional }: EncodedOp): boolean {
    const value = this.getValue(register);
    if (gives === value) return !optional;
    const others = (this.needed[value] ?? 0) - (needs === value && !optional ? 1 : 0);
    return others <= 0 || (this.supply[value] ?? 0) > 0;
  }

  /** Takes an operation and returns its register's previous value. */
  take(op: EncodedOp): number {
    const before = this.getValue(op.register);
    this.count(op, -1);
    if (op.gives !== NO_VALUE) this.values[op.register] = op.gives;
    return before;
  }

  undo(op: EncodedOp, before: number): void {
    this.count(op, 1);
    this.values[op.register] = before;
  }

  /** Equal keys mean equal register values. */
  key(): string {
    return String.fromCharCode(...this.values.flatMap((code) => [code >>> 16, code & 0xffff]));
  }

  /** Returns the first required operation whose value has no source. */
  static findUnwritten(encoded: EncodedHistory): EncodedOp | undefined {
    const registers = new Registers(encoded);
    return encoded.ops.find(
      ({ needs, optional, register }) =>
        !optional &&
        needs !== NO_VALUE &&
        needs !== registers.getValue(register) &&
        (registers.supply[needs] ?? 0) === 0,
    );
  }
}

interface TakenStep {
  readonly position: number;
  /** The register's previous value. */
  readonly before: number;
}

/** A legal order under construction. Operations are appended one by one and undone from the end. */
class OrderBuilder {
  private readonly path: TakenStep[] = [];
  private readonly registers: Registers;

  constructor(
    private readonly encoded: EncodedHistory,
    private readonly frontier: Frontier,
  ) {
    this.registers = new Registers(encoded);
  }

  get depth(): number {
    return this.path.length;
  }

  /** Returns the positions taken, from index `start` on. */
  positionsFrom(start: number): number[] {
    return this.path.slice(start).map(({ position }) => position);
  }

  op(position: number): EncodedOp {
    return this.encoded.ops[position] as EncodedOp; // positions come from the list itself
  }

  take(position: number): void {
    this.path.push({ position, before: this.registers.take(this.op(position)) });
    this.frontier.take(position);
  }

  backtrackTo(depth: number): void {
    while (this.path.length > depth) {
      const last = this.path.pop();
      if (last === undefined) return;
      this.frontier.undo(last.position);
      this.registers.undo(this.op(last.position), last.before);
    }
  }

  /** Takes every matching observation. It changes nothing, so waiting would gain nothing. */
  takeObservations(): void {
    for (
      let position = this.findObservation();
      position !== undefined;
      position = this.findObservation()
    )
      this.take(position);
  }

  private findObservation(): number | undefined {
    return this.frontier.next().find((position) => {
      const op = this.op(position);
      return op.gives === NO_VALUE && this.registers.fits(op);
    });
  }

  /** Returns the changes that may come next and are not dead ends. */
  getChoices(): number[] {
    return this.getApplicableChanges().filter((position) =>
      this.registers.isWorthwhile(this.op(position)),
    );
  }

  private getApplicableChanges(): number[] {
    return this.frontier.next().filter((position) => {
      const op = this.op(position);
      return op.gives !== NO_VALUE && this.registers.fits(op);
    });
  }

  /** Extends a dead end as far as possible: earliest end first, indeterminate operations last. */
  extendGreedily(): void {
    for (;;) {
      this.takeObservations();
      const next = this.getApplicableChanges().sort(
        (a, b) => this.op(a).end - this.op(b).end || a - b,
      )[0];
      if (next === undefined) return;
      this.take(next);
    }
  }

  /** Equal keys mean the same taken operations and the same register values. */
  key(): string {
    return this.registers.key() + this.frontier.key();
  }
}

/**
 * Tracks which operations are taken and which may come next. Positions index the list of encoded
 * operations. Calls of `take` and `undo` must nest like brackets.
 */
export interface Frontier {
  /** Number of required operations not yet taken. */
  readonly left: number;
  /** Returns the operations that may come next, in the order to try them. The array is reused. */
  next(): readonly number[];
  take(position: number): void;
  undo(position: number): void;
  /** Equal keys mean the same taken operations. */
  key(): string;
}

/**
 * Packs each number into two 16-bit code units, which is exact for any history that fits in memory.
 */
export function packNumbers(numbers: readonly number[]): string {
  let text = '';
  for (const n of numbers) text += String.fromCharCode(n >>> 16, n & 0xffff);
  return text;
}

/** Positions of the required and of the optional operations, by call. */
export function splitByOptional(ops: readonly EncodedOp[]): {
  required: number[];
  optional: number[];
} {
  const byCall = ops
    .map((_, position) => position)
    .sort((a, b) => (ops[a]?.call ?? 0) - (ops[b]?.call ?? 0) || a - b);
  return {
    required: byCall.filter((position) => ops[position]?.optional === false),
    optional: byCall.filter((position) => ops[position]?.optional === true),
  };
}
