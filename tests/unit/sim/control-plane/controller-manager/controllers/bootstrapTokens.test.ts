import { expect } from 'vitest';
import {
  bootstrapSigner,
  tokenCleaner,
} from '../../../../../../src/sim/control-plane/controller-manager/controllers/bootstrapTokens';
import { lacking, testSyncs } from '../../../../../support/controllerBench';
import { ago, meta, stored } from '../../../../../support/kubeObjects';

function token(fields: Record<string, string> = {}) {
  const data = {
    'token-id': 'abcdef',
    'token-secret': '0123456789abcdef',
    'usage-bootstrap-signing': 'true',
    ...fields,
  };
  return stored('Secret', 'bootstrap-token-abcdef', meta({ namespace: 'kube-system' }), {
    data: Object.fromEntries(Object.entries(data).map(([key, text]) => [key, btoa(text)])),
  });
}
const info = (data: object = {}) =>
  stored('ConfigMap', 'cluster-info', meta({ namespace: 'kube-public' }), {
    data: { kubeconfig: 'x', ...data },
  });
const SIGNATURE = 'jws-kubeconfig-abcdef';

testSyncs(bootstrapSigner, 'kube-public/cluster-info', [
  [
    'a signing token signs cluster-info',
    [info(), token()],
    {
      sent: {
        'PUT configmaps/cluster-info': {
          data: { kubeconfig: 'x', [SIGNATURE]: expect.any(String) },
        },
      },
    },
  ],
  [
    'a token without the signing usage does not',
    [info(), token({ 'usage-bootstrap-signing': 'false' })],
    [],
  ],
  [
    "a token whose ID differs from its Secret's name does not",
    [info(), token({ 'token-id': 'zzzzzz' })],
    [],
  ],
  [
    "an expired token's signature is removed",
    [info({ [SIGNATURE]: 'old' }), token({ expiration: ago(1) })],
    { sent: { 'PUT configmaps/cluster-info': { data: lacking(SIGNATURE) } } },
  ],
]);

const DELETED = ['DELETE secrets/bootstrap-token-abcdef'];

testSyncs(tokenCleaner, 'kube-system/bootstrap-token-abcdef', [
  ['a token without an expiration stays', [token()], { writes: [], queued: [] }],
  [
    'a token stays until it expires',
    [token({ expiration: ago(-5) })],
    { writes: [], queued: ['kube-system/bootstrap-token-abcdef +5'] },
  ],
  ['an expired token is deleted', [token({ expiration: ago(1) })], DELETED],
  ['a token with an unreadable expiration is deleted', [token({ expiration: 'soon' })], DELETED],
]);
