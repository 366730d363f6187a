import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  countBelow,
  getPrefixSum,
  getRecordColumns,
  RESULT_OK,
} from '../../../../src/sim/databases/measure/recordColumns';
import { getPresetClients } from './partitionedClients';

test('counts the values below a bound and ignores entries past the given length', () => {
  const column = fc.array(fc.nat(50)).map((all) => all.sort((a, b) => a - b));
  fc.assert(
    fc.property(column, fc.nat(60), fc.nat(60), (all, cut, bound) => {
      const length = Math.min(cut, all.length);
      expect(countBelow(all, length, bound)).toBe(
        all.slice(0, length).filter((value) => value < bound).length,
      );
    }),
  );
});

test('agrees with the records for every version of a list', () => {
  for (const { done } of getPresetClients(['cassandra-one', 'etcd-linearizable'])) {
    // A branch appends to an older version, so it needs its own columns.
    const old = done.truncate(Math.floor(done.length / 2));
    const [first] = done.slice(0, 1);
    const branch = first === undefined ? old : old.append({ ...first, error: 'of the branch' });
    for (const list of [done, old, branch, done]) {
      const { numbers, calls, rets, ends, oks, okReads, errors } = getRecordColumns(list);
      const all = list.slice();
      const until = all.length;
      expect(numbers.slice(0, until)).toEqual(all.map(({ number }) => number));
      expect(calls.slice(0, until)).toEqual(all.map(({ call }) => call));
      expect(rets.slice(0, until)).toEqual(all.map(({ ret }) => ret));
      const ok = all.filter(({ outcome }) => outcome === 'ok');
      expect(ends.slice(0, until).filter((end) => end === RESULT_OK)).toHaveLength(ok.length);
      expect(getPrefixSum(oks, until)).toBe(ok.length);
      expect(getPrefixSum(okReads, until)).toBe(ok.filter(({ f }) => f === 'read').length);
      expect(errors.filter((position) => position < until)).toEqual(
        all.flatMap(({ error }, position) => (error === '' ? [] : [position])),
      );
    }
  }
});
