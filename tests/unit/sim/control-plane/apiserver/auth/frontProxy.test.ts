/** Expected values follow the flags --requestheader-* of kube-apiserver. */

import { expect, test } from 'vitest';
import {
  addAuthenticationInfo,
  authenticateProxy,
  findProxyRejection,
} from '../../../../../../src/sim/control-plane/apiserver/auth/frontProxy';
import type { ApiServerContext } from '../../../../../../src/sim/control-plane/apiserver/server/etcdClient';
import {
  formatCertificate,
  issueCertificate,
} from '../../../../../../src/sim/kube/api/pki/certificates';
import type { KubeObject } from '../../../../../../src/sim/kube/api/types';

const CA = issueCertificate({ commonName: 'front-proxy-ca' }, null, 0);
const OTHER_CA = issueCertificate({ commonName: 'other-ca' }, null, 0);
const PROXY = issueCertificate({ commonName: 'proxy' }, CA, 0);
const SETTINGS = {
  'requestheader-client-ca-file': formatCertificate(CA),
  'requestheader-allowed-names': '["proxy"]',
  'requestheader-username-headers': '["X-Remote-User"]',
  'requestheader-group-headers': '["X-Remote-Group"]',
  'requestheader-extra-headers-prefix': '["X-Remote-Extra-"]',
};
const HEADERS = { 'x-remote-user': 'ana', 'x-remote-group': 'dev', 'x-remote-extra-scope': 'read' };

test('the proxy names the user, the groups and the extra fields', () => {
  expect(authenticateProxy(SETTINGS, PROXY, HEADERS, 0)).toEqual({
    name: 'ana',
    groups: ['dev'],
    extra: { scope: ['read'] },
  });
  expect(authenticateProxy(SETTINGS, PROXY, { 'x-remote-user': '' }, 0)).toBeNull();
});

test.each([
  ['another name', issueCertificate({ commonName: 'bob' }, CA, 0)],
  ['another CA', issueCertificate({ commonName: 'proxy' }, OTHER_CA, 0)],
  [
    'only the usage of a server',
    issueCertificate({ commonName: 'proxy', usages: ['serverAuth'] }, CA, 0),
  ],
])('a certificate with %s names no user', (_fault, certificate) => {
  expect(authenticateProxy(SETTINGS, certificate, HEADERS, 0)).toBeNull();
});

test('an empty list of allowed names accepts any certificate of the CA', () => {
  const settings = { ...SETTINGS, 'requestheader-allowed-names': '[]' };
  expect(authenticateProxy(settings, PROXY, HEADERS, 0)?.name).toBe('ana');
});

test('a server adds its names and CAs to those that the ConfigMap has', () => {
  const existing = {
    data: { names: '["a","b"]', 'ca-file': formatCertificate(CA) },
  } as unknown as KubeObject;
  const desired = { data: { names: '["b","c"]', 'ca-file': formatCertificate(OTHER_CA) } };
  expect(addAuthenticationInfo(existing, desired)).toEqual({
    data: {
      names: '["a","b","c"]',
      'ca-file': formatCertificate(CA) + formatCertificate(OTHER_CA),
    },
  });
  expect(addAuthenticationInfo(existing, { data: { names: '["b"]' } })).toBe(existing);
});

const OTHER_NAMES = { ...SETTINGS, 'requestheader-allowed-names': '["other"]' };

test.each([
  ['a certificate that the ConfigMap allows', PROXY, SETTINGS, null],
  ['a certificate that only its own flags allow', PROXY, OTHER_NAMES, 401],
  ['a valid certificate before the ConfigMap exists', PROXY, undefined, null],
  ['no certificate', null, SETTINGS, 403],
])('an extension server checks a server with %s', (_case, proxyCertificate, data, rejection) => {
  const key = '/registry/configmaps/kube-system/extension-apiserver-authentication';
  const state = {
    epoch: 0,
    hosting: { proxyCertificate, authenticationInfo: SETTINGS },
    cache: { objects: new Map(data && [[key, { data }]]) },
  };
  expect(findProxyRejection({ state, now: 0 } as unknown as ApiServerContext)).toBe(rejection);
});
