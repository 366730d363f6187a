/** Signatures of tokens, and the template whose hash names CoreDNS's pods. */

import { expect, test } from 'vitest';
import {
  isAccountToken,
  signToken,
  type TokenClaims,
  verifyToken,
} from '../../../../../src/sim/kube/api/accountTokens';
import { signClusterInfo } from '../../../../../src/sim/kube/api/bootstrapTokens';
import {
  COREDNS_CONTAINER_FIELDS,
  COREDNS_VOLUMES,
  withoutCoreDnsFields,
} from '../../../../../src/sim/kube/api/coreDnsTemplate';
import {
  isManagedAuthority,
  MANAGED_KEYS,
  MANAGED_PEM,
} from '../../../../../src/sim/kube/api/managedKeys';
import type { PodTemplate } from '../../../../../src/sim/kube/api/types';
import { partial } from '../../../../support/partial';

test('any one of the keys verifies a token, if it has an audience and an account', () => {
  const claims = partial<TokenClaims>({
    aud: ['api'],
    'kubernetes.io': { serviceaccount: { name: 'a' } },
  });
  const token = signToken('new', claims);
  expect(isAccountToken(token)).toBe(true);
  expect(verifyToken(token, ['old', 'new'])).toEqual(claims);
  expect(verifyToken(token, ['old'])).toBeNull();
  expect(verifyToken(signToken('new', partial<TokenClaims>({ aud: ['api'] })), ['new'])).toBeNull();
});

test("cluster-info's signature names the token, and depends on its secret and on the kubeconfig", () => {
  const signature = signClusterInfo('config', 'abcdef', 'secret');
  expect(signature).toMatch(/^[\w-]+\.\.[\w-]{43}$/);
  expect(JSON.parse(atob(signature.split('.')[0] ?? ''))).toEqual({ alg: 'HS256', kid: 'abcdef' });
  expect(signClusterInfo('config', 'abcdef', 'other')).not.toBe(signature);
  expect(signClusterInfo('other', 'abcdef', 'secret')).not.toBe(signature);
});

test("the texts that stand for a managed cluster's CA are recognized with any white space", () => {
  expect([`${MANAGED_PEM}\n`, MANAGED_KEYS.rootCa, 'other'].map(isManagedAuthority)).toEqual([
    true,
    true,
    false,
  ]);
});

test("CoreDNS's own fields are left out of the hash only while they are unchanged", () => {
  const createTemplate = (fields: object) => {
    const containers = [{ name: 'coredns', ...COREDNS_CONTAINER_FIELDS, ...fields }];
    return {
      spec: { serviceAccountName: 'coredns', volumes: COREDNS_VOLUMES, containers },
    } as unknown as PodTemplate;
  };
  expect(withoutCoreDnsFields(createTemplate({})).spec).toEqual({
    serviceAccountName: 'coredns',
    containers: [{ name: 'coredns' }],
  });
  for (const changed of [createTemplate({ args: [] }), createTemplate({ securityContext: {} })])
    expect(withoutCoreDnsFields(changed)).toBe(changed);
});
