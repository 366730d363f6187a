import { expect, test } from 'vitest';
import type { DependencyCall } from '../../../../../src/sim/kube/config/kubeletSpec';
import type { DialWorld } from '../../../../../src/sim/nodes/dial/types';
import {
  type Caller,
  callDependencies,
} from '../../../../../src/sim/nodes/kubelet/serving/dependencies';
import { pod } from '../../../../support/kubeObjects';

/** No machine has an address here, so every private one fails. */
const WORLD = {
  entities: Object.assign(new Map(), { valuesWithPrefix: () => [] }),
  now: 0,
} as unknown as DialWorld;

const toCall = (host: string, isOptional = false): DependencyCall => ({
  host,
  port: 80,
  retries: 0,
  isOptional,
});

function findFailedHost(calls: DependencyCall[], depth = 0): string | undefined {
  const container = {
    program: { uses: { perRequest: { calls } } },
    instance: { snapshot: { pod: pod('web') } },
  };
  const caller = {
    node: 'a',
    pod: { namespace: 'default', name: 'web' },
    container,
  } as unknown as Caller;
  return callDependencies({ world: WORLD, effects: [], draw: () => 0 }, caller, undefined, depth)
    ?.host;
}

test('a request fails at its first required call that fails', () => {
  expect(findFailedHost([toCall('10.9.0.1', true), toCall('10.9.0.2'), toCall('10.9.0.3')])).toBe(
    '10.9.0.2',
  );
});

test('an address on the internet is assumed to answer', () => {
  expect(findFailedHost([toCall('192.0.2.1')])).toBeUndefined();
});

test('calls are followed three deep', () => {
  expect(findFailedHost([toCall('10.9.0.1')], 2)).toBe('10.9.0.1');
  expect(findFailedHost([toCall('10.9.0.1')], 3)).toBeUndefined();
});
