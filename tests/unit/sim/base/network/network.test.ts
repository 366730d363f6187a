import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { getPartitionSides, handleNetworkEvent } from '../../../../../src/sim/base/network/faults';
import { sampleLatency } from '../../../../../src/sim/base/network/latency';
import {
  createNetworkState,
  isCut,
  type NetworkState,
} from '../../../../../src/sim/base/network/state';
import { routeMessage } from '../../../../../src/sim/base/network/transport';
import type { NetworkSpec } from '../../../../../src/sim/base/network/types';
import { parseMemberName } from '../../../../../src/sim/control-plane/etcd/members';

const SPEC: NetworkSpec = {
  latency: { kind: 'uniform', min: 1_000, max: 50_000 },
  clientLatency: { kind: 'constant', value: 1_000 },
  jitter: 0,
  loss: 0,
  duplicate: 0,
  reorder: false,
  raw: true,
  links: [],
};
const MEMBERS = ['e1', 'e2', 'e3', 'e4', 'e5'];
const createNetwork = (spec: NetworkSpec, seed: number) =>
  createNetworkState(spec, seed, parseMemberName);

function getArrivalTimes(spec: NetworkSpec, sends: readonly number[]): number[][] {
  let net = createNetwork(spec, 1);
  return sends.map((now) => {
    const [next, deliveries] = routeMessage(net, {
      now,
      from: 'etcd/e1',
      to: 'etcd/e2',
      body: { type: 'App' },
      causes: [],
    });
    net = next;
    return deliveries.map((delivery) => now + ('after' in delivery ? delivery.after : 0));
  });
}

function applyAction(net: NetworkState, action: object): NetworkState {
  const body = { ...action, type: 'network', members: MEMBERS };
  return handleNetworkEvent(net, {
    id: 0,
    kind: 'action',
    at: 5,
    sentAt: 5,
    from: 'you',
    to: 'network',
    body,
    causes: [],
  })[0];
}

describe('a link', () => {
  test('preserves message order unless reordering is allowed', () => {
    fc.assert(
      fc.property(fc.array(fc.nat(100_000), { minLength: 2, maxLength: 30 }), (times) => {
        const sends = [...times].sort((a, b) => a - b);
        const got = getArrivalTimes(SPEC, sends).flat();
        expect(got).toEqual([...got].sort((a, b) => a - b));
      }),
    );
    const free = getArrivalTimes(
      { ...SPEC, reorder: true },
      Array.from({ length: 50 }, (_, i) => i),
    ).flat();
    expect(free).not.toEqual([...free].sort((a, b) => a - b));
  });

  test('adds uniform jitter', () => {
    const steady = {
      ...SPEC,
      latency: { kind: 'constant', value: 10_000 },
      jitter: 4_000,
      reorder: true,
    } as const;
    const delays = getArrivalTimes(
      steady,
      Array.from({ length: 2_000 }, () => 0),
    ).flat();
    expect(Math.min(...delays)).toBeGreaterThanOrEqual(10_000);
    expect(Math.max(...delays)).toBeLessThanOrEqual(14_000);
    expect(delays.reduce((a, b) => a + b, 0) / delays.length).toBeCloseTo(12_000, -3);
  });

  test('loses and duplicates the configured share of messages', () => {
    const sends = Array.from({ length: 4_000 }, (_, i) => i * 10);
    let lost = 0;
    let net = createNetwork({ ...SPEC, loss: 0.1 }, 3);
    for (const now of sends) {
      const [next, [delivery]] = routeMessage(net, {
        now,
        from: 'etcd/e1',
        to: 'etcd/e2',
        body: { type: 'App' },
        causes: [],
      });
      net = next;
      if (delivery?.outcome === 'dropped') lost += 1;
    }
    expect(lost / sends.length).toBeCloseTo(0.1, 1);
    expect(getArrivalTimes({ ...SPEC, duplicate: 1 }, [0]).flat()).toHaveLength(2);
  });
});

describe('latency', () => {
  const mean = (model: Parameters<typeof sampleLatency>[0]) => {
    let sum = 0;
    for (let n = 0; n < 20_000; n += 1) sum += sampleLatency(model, 5, 'l', n);
    return sum / 20_000;
  };

  test('follows its distribution', () => {
    expect(mean({ kind: 'constant', value: 700 })).toBe(700);
    expect(mean({ kind: 'uniform', min: 1_000, max: 3_000 })).toBeCloseTo(2_000, -2);
    expect(mean({ kind: 'exponential', min: 1_000, mean: 4_000 })).toBeGreaterThan(4_800);
    expect(mean({ kind: 'exponential', min: 1_000, mean: 4_000 })).toBeLessThan(5_200);
    // A Pareto tail of scale 10 ms and shape 3 has the mean 15 ms.
    expect(
      mean({ kind: 'pareto', min: 0, max: 0, weight: 1, scale: 10_000, shape: 3 }),
    ).toBeCloseTo(15_000, -3);
    expect(
      [0, 1, 2].map((n) => sampleLatency({ kind: 'trace', values: [5, 9] }, 1, 'l', n)),
    ).toEqual([5, 9, 5]);
  });
});

describe('a network partition', () => {
  const healthy = createNetwork(SPEC, 1);

  test('separates its groups, and a member of both groups bridges them', () => {
    const cut = applyAction(healthy, {
      do: 'partition',
      groups: [
        ['e1', 'e2'],
        ['e3', 'e4', 'e5'],
      ],
    });
    expect(isCut(cut, 'etcd/e1', 'etcd/e3')).toBe(true);
    expect(isCut(cut, 'etcd/e1', 'etcd/e2')).toBe(false);
    expect(getPartitionSides(cut, MEMBERS)).toEqual([
      ['e1', 'e2'],
      ['e3', 'e4', 'e5'],
    ]);
    const bridge = applyAction(healthy, {
      do: 'partition',
      groups: [
        ['e1', 'e2', 'e3'],
        ['e3', 'e4', 'e5'],
      ],
    });
    expect(isCut(bridge, 'etcd/e3', 'etcd/e5')).toBe(false);
    expect(isCut(bridge, 'etcd/e1', 'etcd/e5')).toBe(true);
    expect(getPartitionSides(bridge, MEMBERS)).toEqual([MEMBERS]);
  });

  test('can affect one direction, one link or one member, and heal removes all of them', () => {
    const oneWay = applyAction(healthy, { do: 'cut', from: 'e1', to: 'e2', oneWay: true });
    expect([isCut(oneWay, 'etcd/e1', 'etcd/e2'), isCut(oneWay, 'etcd/e2', 'etcd/e1')]).toEqual([
      true,
      false,
    ]);
    const alone = applyAction(oneWay, { do: 'isolate', target: 'e5' });
    expect(isCut(alone, 'etcd/e5', 'etcd/e1')).toBe(true);
    expect(isCut(alone, 'etcd/e1', 'etcd/e2')).toBe(true);
    expect(Object.keys(applyAction(alone, { do: 'heal' }).cuts)).toEqual([]);
  });

  test('drops a message halfway along the link', () => {
    const cut = applyAction(
      createNetwork({ ...SPEC, latency: { kind: 'constant', value: 10_000 } }, 1),
      {
        do: 'isolate',
        target: 'e2',
      },
    );
    const [, deliveries] = routeMessage(cut, {
      now: 0,
      from: 'etcd/e1',
      to: 'etcd/e2',
      body: { type: 'App' },
      causes: [],
    });
    expect(deliveries).toEqual([{ outcome: 'dropped', after: 5_000, reason: 'cut' }]);
  });
});
