/** Certificates in a node's files: next to their key, or embedded in a kubeconfig. */

import {
  type Certificate,
  DAY,
  formatCertificate,
  formatPrivateKey,
  parseCertificates,
} from '../../../kube/api/pki/certificates';
import type { FileEntry, FileTree } from '../../../kube/component-base/files';

export const KUBERNETES_DIR = '/etc/kubernetes';
export const PKI_DIR = '/etc/kubernetes/pki';

export const toFile = (text: string, mode = 0o600): FileEntry => ({ kind: 'file', text, mode });

/** `base` is the path without `.crt` and `.key`. */
export function toKeyPairFiles(base: string, certificate: Certificate): FileTree {
  return {
    [`${base}.crt`]: toFile(formatCertificate(certificate), 0o644),
    [`${base}.key`]: toFile(formatPrivateKey(certificate.keyId)),
  };
}

/** `credentials` are the lines below `user:`. */
export function formatKubeconfig(
  server: string,
  authority: Certificate,
  user: string,
  credentials: readonly string[],
): string {
  return `apiVersion: v1
clusters:
- cluster:
    certificate-authority-data: ${btoa(formatCertificate(authority))}
    server: ${server}
  name: kubernetes
contexts:
- context:
    cluster: kubernetes
    user: ${user}
  name: ${user}@kubernetes
current-context: ${user}@kubernetes
kind: Config
users:
- name: ${user}
  user:
    ${credentials.join('\n    ')}
`;
}

export function embedKeyPair(certificate: Certificate): [string, string] {
  return [
    `client-certificate-data: ${btoa(formatCertificate(certificate))}`,
    `client-key-data: ${btoa(formatPrivateKey(certificate.keyId))}`,
  ];
}

/** Returns the first certificate of a PEM file, or the one in a kubeconfig's `field`. */
export function findCertificate(
  text: string,
  field = 'client-certificate-data',
): Certificate | undefined {
  const data = new RegExp(`${field}: +["']?([\\w+/=]+)`).exec(text)?.[1];
  try {
    return parseCertificates(data === undefined ? text : atob(data))[0];
  } catch {
    return undefined;
  }
}

/** Replaces the certificate of a PEM file, or the key pair in a kubeconfig. */
export function replaceCertificate(text: string, certificate: Certificate): string {
  const [certificateLine, keyLine] = embedKeyPair(certificate);
  return text
    .replace(/client-certificate-data: .*/, certificateLine)
    .replace(/client-key-data: .*/, keyLine)
    .replace(/-{5}BEGIN CERTIFICATE-{5}[^-]*-{5}END.*\n?/, formatCertificate(certificate));
}

/** Returns the file as if its certificate had been issued a year before `notAfter`. */
export function expireCertificate(text: string, notAfter: number): string {
  const certificate = findCertificate(text);
  if (certificate === undefined) return text;
  const notBefore = Math.max(0, notAfter - 365 * DAY);
  return replaceCertificate(text, { ...certificate, notBefore, notAfter });
}
