/** An etcd client before its first request. */

import { expect, test } from 'vitest';
import {
  createClientState,
  createIdleClientSpec,
} from '../../../../../src/sim/clients/etcdctl/clientState';
import type { EtcdSpec } from '../../../../../src/sim/kube/config/etcdSpec';
import { partial } from '../../../../support/partial';

test('an idle client sends no load, and its reads are linearizable and wait for the leader', () => {
  expect(createIdleClientSpec('c1')).toMatchObject({
    name: 'c1',
    loop: 'none',
    start: 0,
    stop: null,
    member: 'leader',
    consistency: 'linearizable',
    timeout: null,
  });
});

test("a new client has done nothing, and knows its cluster's members and release", () => {
  const etcd = partial<EtcdSpec>({ members: ['e1', 'e2'], preset: 'etcd-3.4' });
  expect(createClientState(createIdleClientSpec('c1'), etcd)).toMatchObject({
    members: ['e1', 'e2'],
    release: '3.4',
    sent: 0,
    loopRequestCount: 0,
    counts: { ok: 0, failed: 0, unknown: 0 },
  });
});
