import { createHistory } from '../../src/player/history';
import { randomInteger } from '../../src/sim/base/kernel/random';
import { type BenchResults, measureCpuSeconds, quantile, roundTo } from './measure';
import { createWorkloadW } from './workload';

/** Measures the time to reach a random instant in a run of 18,000 events. */
export async function benchSeek(): Promise<BenchResults> {
  const history = await createHistory(createWorkloadW(60));
  history.extend(18_000);
  const measureSeek = (n: number) => {
    const eventCount = randomInteger(1, 'bench/seek', n, { min: 0, max: history.length });
    return measureCpuSeconds(() => history.worldAt(eventCount)) * 1_000;
  };
  for (let n = 0; n < 200; n += 1) measureSeek(n);
  const times = Array.from({ length: 1_000 }, (_, n) => measureSeek(1_000 + n));
  return {
    events: history.length,
    seeks: times.length,
    medianMs: roundTo(quantile(times, 0.5)),
    p99Ms: roundTo(quantile(times, 0.99)),
  };
}
