import { expect, test } from 'vitest';
import type { Entities } from '../../../../../src/sim/base/kernel/types';
import { withJoinedServers } from '../../../../../src/sim/kube/client/loadBalancer';

const CONFIGURED = ['apiserver/a', 'apiserver/b'];

const createServer = (status: string, issuerKeyId: string) => ({
  state: { status, hosting: { certificate: { issuerKeyId } } },
});

test.each([
  ['running', 'cluster-ca', true],
  ['running', 'other-ca', false],
  ['stopped', 'cluster-ca', false],
])('a %s server with a certificate of %s joins the load balancer: %s', (status, issuer, joins) => {
  const entities = new Map([
    ...CONFIGURED.map((id) => [id, createServer('running', 'cluster-ca')] as const),
    ['apiserver/spare', createServer(status, issuer)],
  ]) as unknown as Entities;
  expect(withJoinedServers(CONFIGURED, entities).includes('apiserver/spare')).toBe(joins);
});
