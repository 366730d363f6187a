import { describe, expect, it } from 'vitest';
import { getGrowthPerHour, measureHeap } from '../../../tools/bench/memory';
import { NIGHTLY } from '../../support/nightly';

/** Growth beyond that of the bare simulation. A run that is kept whole exceeds it by about 80. */
const MAX_EXCESS_MB_PER_HOUR = 6;

describe('runs of several hours', NIGHTLY, () => {
  /** Growth is in megabytes per hour. A run that is kept whole takes 71 and 89. */
  it('of etcd at 100× take no more memory for eight hours than for two', async () => {
    const weights = await measureHeap('etcd', 8);
    expect(weights?.failure).toBeNull();
    expect(weights?.played).toHaveLength(9);
    expect(getGrowthPerHour(weights?.computed ?? [])).toBeLessThan(1);
    expect(getGrowthPerHour(weights?.played ?? [])).toBeLessThan(1);
  });

  /**
   * Not flat: etcd keeps 100,000 entries until its first snapshot, which is a day of lease
   * renewals. The excess is mostly the stored worlds for far seeks, whose number is capped.
   */
  it('of Kubernetes take little more memory than the modeled cluster itself', async () => {
    const weights = await measureHeap('kubernetes', 8);
    expect(weights?.failure).toBeNull();
    expect(weights?.played).toHaveLength(9);
    const own = getGrowthPerHour(weights?.bare ?? []);
    expect(getGrowthPerHour(weights?.computed ?? [])).toBeLessThan(own + MAX_EXCESS_MB_PER_HOUR);
    expect(getGrowthPerHour(weights?.played ?? [])).toBeLessThan(own + MAX_EXCESS_MB_PER_HOUR);
  });
});
