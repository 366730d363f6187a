import { describe, expect, it } from 'vitest';
import { getRecentSpan, viewLaneClient } from '../../../../src/sim/databases/measure/lane';
import type { LaneClientState } from '../../../../src/sim/databases/runtime/workloadTypes';
import { type ConsistencyOptions, createConsistencySpec, MS, runConsistency, S } from './cluster';

describe('the time span shown in client rows', () => {
  const options: ConsistencyOptions = {
    protocols: { one: { kind: 'single' }, other: { kind: 'single' } },
    until: 6,
    workload: { every: 100 * MS, stop: 3 * S },
  };
  const spec = createConsistencySpec(options);

  it('is the last half second while clients are active', () => {
    const world = runConsistency({ ...options, until: 2 });
    const { from, to } = getRecentSpan(world, spec, 2 * S);
    expect([from, to]).toEqual([1.5 * S, 2 * S]);
  });

  it('stays on the last operations after the clients stop', () => {
    const world = runConsistency(options);
    const span = getRecentSpan(world, spec, 6 * S);
    expect(span.to).toBeLessThan(3.3 * S);
    expect(span.to - span.from).toBe(500 * MS);
    // This entity was created as a client of the lane.
    const state = world.entities.get('lab/one/c1')?.state as LaneClientState;
    const { operations } = viewLaneClient(state, '', span.from, new Map());
    expect(operations.length).toBeGreaterThan(1);
    expect(operations.every(({ ret }) => ret !== null && ret < span.to)).toBe(true);
  });
});
