import { expect, test } from 'vitest';
import {
  type Certificate,
  formatCertificate,
  formatPrivateKey,
  issueCertificate,
} from '../../../../../src/sim/kube/api/pki/certificates';
import type { Delegation } from '../../../../../src/sim/kube/component-base/hosting';
import type { ProbeRequest } from '../../../../../src/sim/kube/component-base/program';
import {
  DEFAULT_DELEGATION,
  denyCaller,
  getPortBody,
} from '../../../../../src/sim/machines/programs/delegatedAuth';
import { toEntities } from '../../../../support/toolBench';

const CA = issueCertificate({ commonName: 'ca' }, null, 0);
const OTHER_CA = issueCertificate({ commonName: 'other' }, null, 0);

/** A scheduler whose only API server has stopped. */
function createContext(delegation: Partial<Delegation>) {
  const servers = ['apiserver/a'];
  return {
    state: {
      hosting: { delegation: { ...DEFAULT_DELEGATION, ...delegation } },
      connection: { servers, connectedServers: servers },
    },
    entities: toEntities({
      'apiserver/a': { status: 'stopped', isServing: true, hosting: { clientAuthorities: [CA] } },
    }),
    epoch: 0,
    now: 0,
  } as unknown as Parameters<typeof denyCaller>[1];
}

const getStatus = (request: object, delegation: Partial<Delegation>) =>
  denyCaller(request as ProbeRequest, createContext(delegation))?.code ?? 200;

test.each<[path: string, delegation: Partial<Delegation>, status: number]>([
  ['/healthz?verbose', {}, 200],
  ['/healthz/ping', {}, 403],
  ['/metrics', {}, 403],
  ['/metrics', { alwaysAllowedPaths: ['/healthz', 'metrics'] }, 200],
  ['/debug/pprof', { alwaysAllowedPaths: ['/debug/*'] }, 200],
  ['/metrics', { reviewsAccess: true }, 500],
])('an anonymous request for %s with %j gets %d', (path, delegation, status) => {
  expect(getStatus({ path }, delegation)).toBe(status);
});

test.each<[title: string, issuer: Certificate, group: string, Partial<Delegation>, number]>([
  ['of system:masters is admitted', CA, 'system:masters', { clientAuthorities: [CA] }, 200],
  ['of another group is forbidden', CA, 'dev', { clientAuthorities: [CA] }, 403],
  ['of another CA is unauthorized', OTHER_CA, 'system:masters', { clientAuthorities: [CA] }, 401],
  ['counts as anonymous without any CA', CA, 'system:masters', {}, 403],
  ["is checked with the API server's CA", CA, 'system:masters', { reviewsTokens: true }, 200],
])('a certificate %s', (_, issuer, group, delegation, status) => {
  const issued = issueCertificate({ commonName: 'jane', organizations: [group] }, issuer, 0);
  const client = {
    certificate: formatCertificate(issued),
    key: formatPrivateKey(issued.keyId),
    token: '',
  };
  expect(getStatus({ path: '/metrics', client }, delegation)).toBe(status);
});

test('only an admitted caller gets the metrics', () => {
  const getBody = (delegation: Partial<Delegation>) =>
    getPortBody({ path: '/metrics' } as ProbeRequest, createContext(delegation), () => 'up 1');
  expect(getBody({ alwaysAllowedPaths: ['*'] })).toBe('up 1');
  expect(getBody({})).toContain('Forbidden');
});
