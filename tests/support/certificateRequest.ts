import { readFileSync } from 'node:fs';
import { SIGNERS } from '../../src/sim/kube/api/certificates';

/** Made with `openssl req`: the user jane in dev and ops, a kubelet, and a kubelet with addresses. */
export const REQUESTS: Record<'jane' | 'node' | 'serving', string> = JSON.parse(
  readFileSync('tests/support/certificateRequests.json', 'utf8'),
);

export function createCertificateRequest(name: string, spec: object = {}) {
  return {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { name },
    spec: { request: REQUESTS.jane, signerName: SIGNERS.client, usages: ['client auth'], ...spec },
  };
}
