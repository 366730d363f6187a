import { describe, expect, test } from 'vitest';
import {
  createIncrementalState,
  type IncrementalState,
  observeOperations,
} from '../../../../../src/sim/databases/checker/incrementalChecker';
import type {
  HistoryOperation,
  RegisterValue,
} from '../../../../../src/sim/databases/checker/types';

const base = { key: 'x', outcome: 'ok' } as const;
const write = (id: number, value: RegisterValue, call: number, ret: number): HistoryOperation => ({
  ...base,
  id,
  client: `c${id}`,
  f: 'write',
  value,
  call,
  ret,
});
const read = (id: number, value: RegisterValue, call: number, ret: number): HistoryOperation => ({
  ...write(id, value, call, ret),
  f: 'read',
});
const cas = (
  id: number,
  from: RegisterValue,
  to: RegisterValue,
  call: number,
  ret: number,
  swapped: boolean,
): HistoryOperation => ({
  ...base,
  id,
  client: `c${id}`,
  f: 'cas',
  from,
  to,
  swapped,
  call,
  ret,
});
const asOpen = (op: HistoryOperation): HistoryOperation => ({ ...op, ret: null, outcome: 'info' });

/** Observes each operation when it ends, with no other operation open. */
function observeAll(
  state: IncrementalState,
  ...ops: readonly HistoryOperation[]
): IncrementalState {
  return ops.reduce((live, op) => observeOperations(live, [op], [], op.ret ?? op.call), state);
}

describe('the incremental checker', () => {
  test('reports the operation that completes the first violation, and its time', () => {
    const fine = observeAll(
      createIncrementalState(0),
      write(0, 1, 0, 10),
      write(1, 2, 20, 30),
      read(2, 2, 40, 50),
    );
    expect(fine).toMatchObject({ verdict: true, violation: null });
    const broken = observeAll(fine, read(3, 1, 60, 70), read(4, 0, 80, 90));
    expect(broken).toMatchObject({
      verdict: false,
      violation: {
        op: 3,
        at: 70,
        certificate: { kind: 'crossing', first: { value: 2 }, second: { value: 1 } },
      },
    });
  });

  test('does not mutate older states, so a history can branch', () => {
    const fork = observeAll(createIncrementalState(0), write(0, 1, 0, 10), write(1, 2, 20, 30));
    const wrong = observeAll(fork, read(2, 1, 40, 50));
    const right = observeAll(fork, read(2, 2, 40, 50), write(3, 3, 60, 70), read(4, 3, 80, 90));
    expect([fork.verdict, wrong.verdict, right.verdict]).toEqual([true, false, true]);
    expect(observeAll(right, read(5, 2, 100, 110)).verdict).toBe(false);
    expect(observeAll(fork, read(2, 0, 40, 50)).verdict).toBe(false);
  });

  test('accepts a read of a write that is still open, until that write fails', () => {
    const w = write(0, 1, 0, 100);
    const seen = observeOperations(
      createIncrementalState(0),
      [read(1, 1, 10, 20)],
      [asOpen(w)],
      20,
    );
    expect(seen.verdict).toBe(true);
    expect(observeOperations(seen, [w], [], 100).verdict).toBe(true);
    expect(observeOperations(seen, [{ ...w, outcome: 'fail' }], [], 100)).toMatchObject({
      verdict: false,
      violation: { op: 0, certificate: { kind: 'unwritten', op: 1 } },
    });
  });

  test('remembers a timed-out write indefinitely and lets it take effect once', () => {
    const lost = asOpen(write(0, 9, 0, 0));
    const later = observeAll(
      observeOperations(createIncrementalState(0), [lost], [], 5),
      write(1, 1, 10, 20),
      read(2, 9, 30, 40),
    );
    expect(later.verdict).toBe(true);
    expect(observeAll(later, write(3, 2, 50, 60), read(4, 9, 70, 80)).verdict).toBe(false);
    const twice = cas(5, 9, 9, 62, 64, true);
    expect(observeAll(later, write(3, 2, 50, 60), twice).verdict).toBe(false);
  });

  test('switches to the set engine at the first cas or the first repeated value', () => {
    const zones = observeAll(createIncrementalState(0), write(0, 1, 0, 10));
    expect(zones.engine.kind).toBe('zones');
    const swapped = observeAll(zones, cas(1, 1, 2, 20, 30, true), cas(2, 1, 3, 40, 50, false));
    expect(swapped).toMatchObject({ verdict: true, engine: { kind: 'sets' } });
    expect(observeAll(swapped, cas(3, 1, 4, 60, 70, true))).toMatchObject({
      verdict: false,
      violation: { op: 3, at: 70 },
    });
    const again = observeAll(zones, write(1, 2, 20, 30), write(2, 1, 40, 50), read(3, 1, 60, 70));
    expect(again).toMatchObject({ verdict: true, engine: { kind: 'sets' } });
    expect(observeAll(again, read(4, 2, 80, 90)).verdict).toBe(false);
  });

  test('keeps only the state that later operations can depend on', () => {
    let live = createIncrementalState(0);
    for (let i = 0; i < 3_000; i += 1) live = observeAll(live, write(i, i % 3, i * 10, i * 10 + 5));
    expect(live.engine).toMatchObject({ kind: 'sets', pending: [], isPartial: false });
    expect(live.engine.kind === 'sets' && live.engine.configs).toHaveLength(1);
    let zones = createIncrementalState(0);
    for (let i = 1; i < 3_000; i += 1) zones = observeAll(zones, write(i, i, i * 10, i * 10 + 5));
    expect(zones.engine.kind === 'zones' && zones.engine.recent.length).toBeLessThanOrEqual(1);
  });
});
