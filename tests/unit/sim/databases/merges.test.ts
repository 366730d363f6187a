import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import {
  createRemoveDelta,
  gCounter,
  lww,
  type ObservedRemoveSet,
  orSet,
  pnCounter,
  type RevTree,
  revTree,
  siblings,
} from '../../../../src/sim/databases/protocols/multiMaster/merges';
import type {
  ClientWrite,
  MergeStrategy,
} from '../../../../src/sim/databases/protocols/multiMaster/types';

const MERGES: Readonly<Record<string, MergeStrategy<unknown>>> = {
  revTree: revTree as MergeStrategy<unknown>,
  lww: lww as MergeStrategy<unknown>,
  siblings: siblings as MergeStrategy<unknown>,
  gCounter: gCounter as MergeStrategy<unknown>,
  pnCounter: pnCounter as MergeStrategy<unknown>,
  orSet: orSet as MergeStrategy<unknown>,
};

/**
 * One step at one of three nodes: write, remove a visible element, or merge another node's state.
 */
const replicaStep = fc.oneof(
  fc.record({
    does: fc.constant('write' as const),
    at: fc.nat(2),
    op: fc.constantFrom('put' as const, 'add' as const),
    value: fc.constantFrom('1', '2', '3', '-4'),
    time: fc.nat(5),
  }),
  fc.record({ does: fc.constant('merge' as const), at: fc.nat(2), from: fc.nat(2) }),
  fc.record({
    does: fc.constant('remove' as const),
    at: fc.nat(2),
    value: fc.constantFrom('1', '2'),
  }),
);
type ReplicaStep = typeof replicaStep extends fc.Arbitrary<infer D> ? D : never;

/** Applies the steps and returns every state that any node passes through. */
function collectStates<D>(merge: MergeStrategy<D>, steps: readonly ReplicaStep[]): D[] {
  const now = [merge.empty, merge.empty, merge.empty];
  const taken = [0, 0, 0];
  const states: D[] = [merge.empty];
  for (const step of steps) {
    const here = now[step.at] ?? merge.empty;
    let next = here;
    if (step.does === 'merge') next = merge.merge(here, now[step.from] ?? merge.empty);
    if (step.does === 'write') {
      const n = (taken[step.at] ?? 0) + 1;
      taken[step.at] = n;
      const write: ClientWrite = {
        op: step.op,
        value: step.value,
        node: `n${step.at}`,
        n,
        time: step.time,
      };
      next = merge.merge(here, merge.write(here, write));
    }
    if (step.does === 'remove' && (merge as unknown) === orSet)
      // The check above establishes that the data is an OR-Set.
      next = merge.merge(here, createRemoveDelta(here as ObservedRemoveSet, step.value) as D);
    now[step.at] = next;
    states.push(next);
  }
  return states;
}

const toPlainJson = (data: unknown): unknown => JSON.parse(JSON.stringify(data));

const runs = fc.record({
  steps: fc.array(replicaStep, { minLength: 3, maxLength: 25 }),
  picks: fc.tuple(fc.nat(), fc.nat(), fc.nat()),
});

describe.each(Object.entries(MERGES))('the %s merge', (_name, merge) => {
  const pickThreeStates = ({
    steps,
    picks,
  }: {
    steps: ReplicaStep[];
    picks: [number, number, number];
  }) => {
    const states = collectStates(merge, steps);
    return picks.map((pick) => states[pick % states.length]);
  };

  it('is commutative, associative and idempotent', () => {
    fc.assert(
      fc.property(runs, (run) => {
        const [a, b, c] = pickThreeStates(run);
        const { merge: join } = merge;
        expect(toPlainJson(join(a, b))).toEqual(toPlainJson(join(b, a)));
        expect(toPlainJson(join(a, join(b, c)))).toEqual(toPlainJson(join(join(a, b), c)));
        expect(toPlainJson(join(a, a))).toEqual(toPlainJson(a));
        expect(toPlainJson(join(a, merge.empty))).toEqual(toPlainJson(a));
        expect(toPlainJson(join(join(a, b), b))).toEqual(toPlainJson(join(a, b)));
      }),
    );
  });
});

describe('merge strategies', () => {
  const write = (
    node: string,
    n: number,
    value: string,
    op: ClientWrite['op'] = 'put',
  ): ClientWrite => ({
    op,
    value,
    node,
    n,
    time: n,
  });
  const applyWrites = <D>(merge: MergeStrategy<D>, data: D, ...writes: ClientWrite[]): D =>
    writes.reduce((now, one) => merge.merge(now, merge.write(now, one)), data);

  it('a revision tree counts its leaves', () => {
    fc.assert(
      fc.property(fc.array(replicaStep, { maxLength: 30 }), (steps) => {
        for (const state of collectStates(revTree, steps)) {
          const all = [...state.revisions.values()];
          expect(state.leaves).toBe(all.filter(({ extended }) => !extended).length);
          expect(state.winner?.extended ?? false).toBe(false);
        }
      }),
    );
  });

  it('a revision tree picks the longest path and breaks ties by the highest ID', () => {
    const root = applyWrites(revTree, revTree.empty, write('n1', 1, 'root'));
    const longer = applyWrites(revTree, root, write('n1', 2, 'a'), write('n1', 3, 'b'));
    const shorter = applyWrites(revTree, root, write('n2', 1, 'c'));
    const both = revTree.merge(shorter, longer);
    expect(revTree.values(both)).toEqual(['b']);
    expect(revTree.conflicts(both)).toBe(1);
    const rival = applyWrites(revTree, root, write('n3', 1, 'd'));
    const ids = [shorter, rival].map(({ winner }: RevTree) => winner?.id ?? '');
    expect(revTree.merge(shorter, rival).winner?.id).toBe(ids.sort()[1]);
  });

  it('a revision tree compares path lengths as numbers', () => {
    const root = applyWrites(revTree, revTree.empty, write('n1', 1, 'root'));
    const path = (node: string, length: number) =>
      Array.from({ length }, (_, i) => write(node, i + 2, `${node} ${i}`));
    const [nine, ten] = [
      applyWrites(revTree, root, ...path('n1', 8)),
      applyWrites(revTree, root, ...path('n2', 9)),
    ];
    expect([nine.winner?.generation, ten.winner?.generation]).toEqual([9, 10]);
    expect(revTree.merge(nine, ten).winner?.id).toBe(ten.winner?.id);
  });

  it('siblings keep concurrent values until a write that has seen them all', () => {
    const one = applyWrites(siblings, siblings.empty, write('n1', 1, 'a'));
    const other = applyWrites(siblings, siblings.empty, write('n2', 1, 'b'));
    const both = siblings.merge(one, other);
    expect(siblings.values(both)).toEqual(['a', 'b']);
    expect(siblings.values(applyWrites(siblings, both, write('n1', 2, 'c')))).toEqual(['c']);
    // The old sibling arrives again and is recognized as superseded.
    expect(
      siblings.values(siblings.merge(applyWrites(siblings, both, write('n1', 2, 'c')), other)),
    ).toEqual(['c']);
  });

  it('siblings and an OR-Set keep concurrent adds, while last-writer-wins and a revision tree lose one', () => {
    const elements = <D>(merge: MergeStrategy<D>) => {
      const root = applyWrites(merge, merge.empty, write('n1', 1, 'a', 'add'));
      const one = applyWrites(merge, root, write('n1', 2, 'b', 'add'));
      const other = applyWrites(merge, root, write('n2', 1, 'c', 'add'));
      return [...merge.elements(merge.merge(one, other))].sort().join('');
    };
    expect([elements(siblings), elements(orSet)]).toEqual(['abc', 'abc']);
    expect(elements(lww)).toBe('ab');
    expect(['ab', 'ac']).toContain(elements(revTree));
  });

  it('an OR-Set keeps an element that is added while another node removes it', () => {
    const root = applyWrites(
      orSet,
      orSet.empty,
      write('n1', 1, 'a', 'add'),
      write('n1', 2, 'b', 'add'),
    );
    const removed = orSet.merge(root, createRemoveDelta(root, 'a'));
    expect([...orSet.elements(removed)]).toEqual(['b']);
    const again = applyWrites(orSet, root, write('n2', 1, 'a', 'add'));
    expect([...orSet.elements(orSet.merge(removed, again))].sort()).toEqual(['a', 'b']);
  });

  it('a PN-Counter counts up and down', () => {
    const up = applyWrites(pnCounter, pnCounter.empty, write('n1', 1, '7'), write('n1', 2, '8'));
    const down = applyWrites(pnCounter, pnCounter.empty, write('n2', 1, '-9'));
    expect(pnCounter.values(pnCounter.merge(up, down))).toEqual(['1']);
  });
});
