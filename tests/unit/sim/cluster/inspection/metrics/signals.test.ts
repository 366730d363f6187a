import { expect, test } from 'vitest';
import type { World } from '../../../../../../src/sim/base/kernel/types';
import { readSignals } from '../../../../../../src/sim/cluster/inspection/metrics/signals';
import { EMPTY_COUNTERS } from '../../../../../../src/sim/control-plane/apiserver/server/counters';

function read(states: Record<string, object>) {
  const entities = new Map(Object.entries(states).map(([id, state]) => [id, { state }]));
  return readSignals({ entities } as unknown as World, 0);
}

test("a server's responses are grouped by their codes, and watches do not count for latency", () => {
  const toSeries = (verb: string, code: string, count: number) => ({
    labels: { verb, code },
    value: { count, sumMicros: 0, buckets: [count] },
  });
  const responses = [
    toSeries('GET', '404', 1),
    toSeries('GET', '429', 2),
    toSeries('PUT', '500', 4),
    toSeries('WATCH', '200', 8),
    toSeries('CONNECT', '101', 16),
  ];
  const server = {
    status: 'stopped',
    starts: 1,
    inFlight: [],
    counters: { ...EMPTY_COUNTERS, responses },
  };
  const { apiServers } = read({
    'apiserver/a': server,
    'apiserver/never-started': { ...server, starts: 0 },
  });
  expect(apiServers).toMatchObject([
    {
      isRunning: false,
      responses: 31,
      tooManyRequests: 2,
      requestDurations: { count: 7 },
    },
  ]);
});

test('the pending pods are those of the scheduler that has the most', () => {
  const withPods = (size: number) => ({ queue: { pods: { size } } });
  expect(read({ 'scheduler/a': withPods(5), 'scheduler/b': withPods(3) }).pendingPods).toBe(5);
});
