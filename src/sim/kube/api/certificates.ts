/** CertificateSigningRequests, and what each built-in signer accepts (pkg/apis/certificates/helpers.go). */

import type { KubeObject } from './types';
import type { X509Request } from './x509';

export interface CertificateCondition {
  readonly type: string;
  readonly status: string;
  readonly reason?: string;
  readonly message?: string;
  readonly lastUpdateTime?: string | null;
  readonly lastTransitionTime?: string | null;
}

export interface CertificateSigningRequest extends KubeObject {
  readonly spec: {
    readonly request: string;
    readonly signerName: string;
    readonly usages?: readonly string[];
    readonly expirationSeconds?: number;
    readonly username?: string;
    readonly groups?: readonly string[];
    readonly uid?: string;
    readonly extra?: object;
  };
  readonly status?: {
    readonly certificate?: string;
    readonly conditions?: readonly CertificateCondition[];
  };
}

export const CSR_RESOURCE = {
  apiVersion: 'certificates.k8s.io/v1',
  resource: 'certificatesigningrequests',
};

export const SIGNERS = {
  client: 'kubernetes.io/kube-apiserver-client',
  kubeletClient: 'kubernetes.io/kube-apiserver-client-kubelet',
  kubeletServing: 'kubernetes.io/kubelet-serving',
};

export function hasCsrCondition({ status }: CertificateSigningRequest, type: string): boolean {
  return status?.conditions?.some((condition) => condition.type === type) ?? false;
}

export function withCsrCondition(
  csr: CertificateSigningRequest,
  condition: CertificateCondition,
): CertificateSigningRequest {
  const conditions = [...(csr.status?.conditions ?? []), condition];
  return { ...csr, status: { ...csr.status, conditions } };
}

/** Returns, for example, `Pending` or `Approved,Issued`. */
export function formatCsrStatus(csr: CertificateSigningRequest): string {
  const decision = ['Denied', 'Approved'].find((type) => hasCsrCondition(csr, type)) ?? 'Pending';
  return `${decision}${hasCsrCondition(csr, 'Failed') ? ',Failed' : ''}${csr.status?.certificate ? ',Issued' : ''}`;
}

const KEY_USAGES = ['digital signature', 'key encipherment'];

/** Returns why a built-in signer refuses a request, or ''. */
export function checkSignerRules(
  { signerName, usages = [] }: CertificateSigningRequest['spec'],
  { subject, names }: X509Request,
): string {
  if (signerName === SIGNERS.client) {
    const invalid = usages.find((usage) => ![...KEY_USAGES, 'client auth'].includes(usage));
    if (invalid) return `invalid usage for client certificate: ${invalid}`;
    return usages.includes('client auth')
      ? ''
      : 'missing required usage for client certificate: client auth';
  }
  const isServing = signerName === SIGNERS.kubeletServing;
  const allowed = [...KEY_USAGES, isServing ? 'server auth' : 'client auth'].sort();
  const checks = [
    [subject.organization.join() !== 'system:nodes', 'subject organization is not system:nodes'],
    [isServing && names.dns.length + names.ip.length === 0, 'DNS or IP subjectAltName is required'],
    [!isServing && names.dns.length > 0, 'DNS subjectAltNames are not allowed'],
    [names.email.length > 0, 'email subjectAltNames are not allowed'],
    [!isServing && names.ip.length > 0, 'IP subjectAltNames are not allowed'],
    [names.uri.length > 0, 'URI subjectAltNames are not allowed'],
    [
      !subject.commonName.at(-1)?.startsWith('system:node:'),
      'subject common name does not begin with system:node:',
    ],
    [
      [...new Set([...usages, 'key encipherment'])].sort().join() !== allowed.join(),
      `usages did not match [${allowed.join(' ')}]`,
    ],
  ] as const;
  return checks.find(([isBroken]) => isBroken)?.[1] ?? '';
}
