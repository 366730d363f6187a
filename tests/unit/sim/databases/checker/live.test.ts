import { describe, expect, test } from 'vitest';
import {
  createZones,
  observeOperations,
  type Zones,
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
const asOpen = (op: HistoryOperation): HistoryOperation => ({ ...op, ret: null, outcome: 'info' });

/** Observes each operation when it ends, with no other operation open. */
function observeAll(zones: Zones | null, ...ops: readonly HistoryOperation[]): Zones | null {
  return ops.reduce(
    (live, op) => live && observeOperations(live, [op], [], op.ret ?? op.call),
    zones,
  );
}

describe('the incremental checker', () => {
  test('fails at the operation that completes the first violation', () => {
    const fine = observeAll(
      createZones(0),
      write(0, 1, 0, 10),
      write(1, 2, 20, 30),
      read(2, 2, 40, 50),
    );
    expect(fine).not.toBeNull();
    expect(observeAll(fine, read(3, 1, 60, 70))).toBeNull();
  });

  test('does not mutate older states, so a history can branch', () => {
    const fork = observeAll(createZones(0), write(0, 1, 0, 10), write(1, 2, 20, 30));
    const wrong = observeAll(fork, read(2, 1, 40, 50));
    const right = observeAll(fork, read(2, 2, 40, 50), write(3, 3, 60, 70), read(4, 3, 80, 90));
    expect([fork, wrong, right].map((zones) => zones !== null)).toEqual([true, false, true]);
    expect(observeAll(right, read(5, 2, 100, 110))).toBeNull();
    expect(observeAll(fork, read(2, 0, 40, 50))).toBeNull();
  });

  test('accepts a read of a write that is still open, until that write fails', () => {
    const w = write(0, 1, 0, 100);
    const seen = observeOperations(createZones(0), [read(1, 1, 10, 20)], [asOpen(w)], 20);
    expect(observeAll(seen, w)).not.toBeNull();
    expect(observeAll(seen, { ...w, outcome: 'fail' })).toBeNull();
  });

  test('remembers a timed-out write indefinitely and lets it take effect once', () => {
    const lost = asOpen(write(0, 9, 0, 0));
    const later = observeAll(
      observeOperations(createZones(0), [lost], [], 5),
      write(1, 1, 10, 20),
      read(2, 9, 30, 40),
    );
    expect(later).not.toBeNull();
    expect(observeAll(later, write(3, 2, 50, 60), read(4, 9, 70, 80))).toBeNull();
  });

  test('keeps only the state that later operations can depend on', () => {
    let zones: Zones | null = createZones(0);
    for (let i = 1; i < 3_000; i += 1) zones = observeAll(zones, write(i, i, i * 10, i * 10 + 5));
    expect(zones?.recent.length).toBeLessThanOrEqual(1);
  });
});
