import fc from 'fast-check';
import { expect, test } from 'vitest';
import { labelReads, type ReadLabels } from '../../../../src/sim/databases/checker/anomalies';
import {
  createIncrementalLabels,
  type LabeledRead,
  labelNewReads,
} from '../../../../src/sim/databases/checker/incrementalLabels';
import type { HistoryOperation } from '../../../../src/sim/databases/checker/types';

/**
 * Generates short histories of three clients, each with one call at a time. Most values, but not
 * all, are written only once.
 */
const histories = fc
  .array(
    fc.record({
      client: fc.nat(2),
      pause: fc.integer({ min: 1, max: 3 }),
      length: fc.integer({ min: 1, max: 9 }),
      f: fc.constantFrom('read', 'read', 'write'),
      age: fc.nat(4),
      outcome: fc.constantFrom('ok', 'ok', 'ok', 'ok', 'info', 'fail'),
    }),
    { maxLength: 30 },
  )
  .map((drafts) => {
    const free = [0, 0, 0];
    return drafts.map(({ client, pause, length, f, age, outcome }, id): HistoryOperation => {
      const call = (free[client] ?? 0) + pause;
      const ret = call + length;
      free[client] = ret;
      const written = drafts.slice(0, id + 1).flatMap((item, i) => (item.f === 'write' ? [i] : []));
      const value = f === 'write' ? (age === 4 && id % 7 === 0 ? 0 : id) : written.at(-1 - age);
      const common = { id, client: `c${client}`, key: 'x', call } as const;
      return outcome === 'ok' || f === 'write'
        ? { ...common, f, value: value ?? null, outcome, ret }
        : { ...common, f, outcome, ret };
    });
  });

/** Returns the operations that ended between `since` and `now`, and those still open at `now`. */
function observeAt(ops: readonly HistoryOperation[], since: number, now: number) {
  const ended = byClient(ops)
    .filter(({ ret }) => ret !== null && ret > since && ret <= now)
    .sort((a, b) => (a.ret ?? 0) - (b.ret ?? 0));
  const open = ops
    .filter(({ call, ret }) => call <= now && (ret === null || ret > now))
    .map(asOpen);
  return { ended: ended.map((op) => (op.outcome === 'info' ? asOpen(op) : op)), open };
}

function asOpen({ id, client, key, f, value, call }: HistoryOperation): HistoryOperation {
  const common = { id, client, key, f, call, ret: null, outcome: 'info' } as const;
  return f === 'write' ? { ...common, value: value ?? null } : common;
}

function asLabels(found: readonly LabeledRead[]): ReadLabels {
  const ids = (holds: (item: LabeledRead) => boolean) =>
    found
      .filter(holds)
      .map(({ read }) => read.id)
      .sort((a, b) => a - b);
  return {
    anomalies: {
      phantom: ids(({ phantom }) => phantom),
      stale: ids(({ stale }) => stale !== null),
      inversion: ids(({ inversion }) => inversion),
      readYourWrites: ids(({ readYourWrites }) => readYourWrites),
      monotonicReads: ids(({ monotonicReads }) => monotonicReads),
    },
    staleness: found
      .flatMap(({ stale }) => (stale === null ? [] : [stale]))
      .sort((a, b) => a.op - b.op),
    culprits: found
      .flatMap(({ culprit }) => (culprit === null ? [] : [culprit]))
      .sort((a, b) => a.read - b.read),
  };
}

test('incremental labels equal those computed from the whole history at every instant', () => {
  fc.assert(
    fc.property(histories, fc.integer({ min: 1, max: 12 }), (ops, every) => {
      const last = Math.max(0, ...ops.map(({ ret }) => ret ?? 0));
      let since = 0;
      let labels: ReturnType<typeof createIncrementalLabels> | null = createIncrementalLabels(null);
      let found: readonly LabeledRead[] = [];
      for (let now = every; now <= last + every; now += every) {
        const more = observeAt(ops, since, now);
        const step: ReturnType<typeof labelNewReads> =
          labels && labelNewReads(labels, more.ended, more.open);
        const all = observeAt(ops, 0, now);
        if (step !== null) found = [...found, ...step[1]];
        const again: ReturnType<typeof labelNewReads> =
          step ?? labelNewReads(createIncrementalLabels(null), all.ended, all.open);
        if (step === null) found = again?.[1] ?? [];
        labels = again?.[0] ?? null;
        const batchLabels = labelReads({
          initial: null,
          ops: byClient([...all.ended, ...all.open]),
        });
        expect(again === null ? null : asLabels(found)).toEqual(batchLabels);
        since = now;
      }
    }),
    { numRuns: 400 },
  );
});

/** Sorts operations by client, which is the order a lane reports them in. */
function byClient(ops: readonly HistoryOperation[]): HistoryOperation[] {
  return [...ops].sort((a, b) =>
    a.client < b.client ? -1 : a.client > b.client ? 1 : a.id - b.id,
  );
}
