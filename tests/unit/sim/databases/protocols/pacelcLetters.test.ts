/** Checks that a lane's PACELC letters never claim more than its measurements show. */

import { describe, expect, it } from 'vitest';
import { runUntil } from '../../../../../src/sim/base/kernel/run';
import type { LaneLetters, LaneView } from '../../../../../src/sim/databases/laneView';
import { viewLanes } from '../../../../../src/sim/databases/measure/lane';
import { STORE_PRESETS } from '../../../../../src/sim/databases/presets';
import type { StorePreset } from '../../../../../src/sim/databases/presets/types';
import type { PartitionInterval } from '../../../../../src/sim/kube/contract/contract';
import { consistencyTexts } from '../../../../../src/views/databases/consistencyTexts';
import { getLetterRows } from '../../../../../src/views/databases/laneSummary';
import type { ConsistencyOptions } from '../cluster';
import { createConsistencySpec, MS, partitionAction, S, startConsistency } from '../cluster';
import { SEEDS } from './seeds';

const FAULT = 3;
/** Sample times: just before the partition, during the election, and long after. */
const SAMPLE_SECONDS = [2.9, 3.6, 4.5, 6, 9, 13, 18];

const SIDES = {
  S3: [
    ['n1', 'n2', 'n3'],
    ['n4', 'n5'],
  ],
  S4: [['n1'], ['n2', 'n3', 'n4', 'n5']],
} as const;

/** Presets in groups of four, each group sharing hosts, links and clients. */
const GROUPS: readonly (readonly StorePreset[])[] = Array.from(
  { length: Math.ceil(STORE_PRESETS.length / 4) },
  (_, i) => STORE_PRESETS.slice(4 * i, 4 * i + 4),
);

/** Returns the lane views that the panel would get at each sample time. */
function sampleLaneViews(
  presets: readonly StorePreset[],
  sides: readonly (readonly string[])[],
  seed: number,
) {
  const options: ConsistencyOptions = {
    protocols: Object.fromEntries(presets.map(({ id, protocol }) => [id, protocol])),
    seed,
    layout: 'cross',
    jitter: 5 * MS,
    workload: { every: 200 * MS },
    actions: [[FAULT, partitionAction(...sides.map((side) => [...side]))]],
  };
  const cuts: readonly PartitionInterval[] = [
    {
      from: FAULT * S,
      to: null,
      sides: sides.map((members, i) => ({
        letter: 'AB'.charAt(i),
        members,
        majority: members.length > 2,
      })),
    },
  ];
  const spec = createConsistencySpec(options);
  const [system, start] = startConsistency(options);
  let world = start;
  const found: LaneView[] = [];
  for (const at of SAMPLE_SECONDS) {
    world = runUntil(system, world, { at: at * S });
    found.push(...viewLanes(world, spec, at * S, cuts));
  }
  return found;
}

type Part = Pick<NonNullable<LaneLetters['partition']>, 'consistent' | 'violations'>;

/** Checks the view's letters against its numbers, and the chips against both. */
function checkLetters({ letters, verdict }: LaneView): void {
  const { partition, healthy } = letters;
  for (const lang of ['en', 'ko'] as const) {
    const rows = getLetterRows(letters, consistencyTexts[lang].letters);
    const chip = (row: 'P' | 'E', letter: 'C' | 'A') =>
      rows.find((item) => item.letter === row)?.chips.find((item) => item.letter === letter);
    const consistent = (row: 'P' | 'E', part: Part | null) => {
      if (part === null) return expect(chip(row, 'C')).toBeUndefined();
      if (part.violations > 0) expect(part.consistent).toBe(false);
      if (verdict.linearizable === true) expect(part.consistent).toBe(true);
      const state = part.consistent === 'unknown' ? 'unknown' : part.consistent ? 'yes' : 'no';
      expect(chip(row, 'C')?.state).toBe(state);
    };
    consistent('P', partition);
    consistent('E', healthy);
    if (partition === null) continue;
    const enough = partition.sides.every(({ ok, offered }) => ok >= 0.99 * offered);
    expect(partition.available).toBe(enough);
    expect(chip('P', 'A')?.state).toBe(enough ? 'yes' : 'no');
  }
}

describe.each(Object.entries(SIDES))('the PACELC letters in %s', (_name, sides) => {
  it.each(GROUPS.map((group) => [group.map(({ id }) => id).join(', '), group] as const))(
    'never claim availability below 99 %% or consistency with violations: %s',
    (_ids, group) => {
      // The letters do not depend on randomness, so one seed is enough.
      for (const seed of SEEDS.slice(0, 1)) {
        const views = sampleLaneViews(group, sides, seed);
        expect(views.length).toBe(SAMPLE_SECONDS.length * group.length);
        expect(views.filter(({ letters }) => letters.partition !== null).length).toBeGreaterThan(
          4 * group.length,
        );
        views.forEach(checkLetters);
      }
    },
  );
});
