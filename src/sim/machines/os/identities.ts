/** Finds the certificates on a machine's disk, in files of their own and in kubeconfigs. */

import { memoizeByIdentity } from '../../base/kernel/memoize';
import { type Certificate, parseCertificates } from '../../kube/api/pki/certificates';
import type { FileTree } from '../../kube/component-base/files';
import { parseKubeconfig } from '../../kube/component-base/kubeconfig';
import type { Identity } from '../../nodes/host/machineTypes';
import { normalizePath } from '../../nodes/kubelet/runtime/volumeMounts';

/**
 * Lists each certificate once, however many files hold it. The result is cached, because each
 * heartbeat of a kubelet builds its machine's view again.
 */
export const listIdentities = memoizeByIdentity((files: FileTree): Identity[] => {
  const identities = new Map<string, Identity>();
  const add = (certificate: Certificate, list: 'files' | 'kubeconfigs', path: string) => {
    const id = `${certificate.keyId} ${certificate.issuerKeyId} ${certificate.serial}`;
    const identity = identities.get(id) ?? toIdentity(certificate);
    identities.set(id, { ...identity, [list]: [...new Set([...identity[list], path])] });
  };
  for (const [path, { text = '' }] of Object.entries(files)) {
    if (text.includes('-----BEGIN CERTIFICATE-----'))
      for (const certificate of parseCertificates(text)) add(certificate, 'files', path);
    if (text.includes('client-certificate') && /^users:/m.test(text))
      for (const certificate of listUserCertificates(files, path))
        add(certificate, 'kubeconfigs', path);
  }
  return [...identities.values()].sort((a, b) => (a.commonName < b.commonName ? -1 : 1));
});

function toIdentity(certificate: Certificate): Identity {
  const { commonName, organizations, names, notAfter, keyId, issuer, issuerKeyId } = certificate;
  return {
    commonName,
    organizations,
    names,
    notAfter,
    keyId,
    issuer,
    issuerKeyId,
    files: [],
    kubeconfigs: [],
  };
}

/** A kubeconfig embeds a user's certificate, or names its file relative to its own folder. */
function listUserCertificates(files: FileTree, kubeconfigPath: string): Certificate[] {
  const config = parseKubeconfig(files[kubeconfigPath]?.text ?? '');
  if (config instanceof Error) return [];
  const readFile = (name: string, from: string, followsLink = true): string => {
    const path = normalizePath(name.startsWith('/') ? name : `${from}/../${name}`);
    const { kind, text = '' } = files[path] ?? {};
    return kind === 'link' && followsLink ? readFile(text, path, false) : text;
  };
  return (config.users ?? []).flatMap((entry) => {
    const { 'client-certificate-data': embedded, 'client-certificate': file } = entry?.user ?? {};
    return parseCertificates(embedded || readFile(file ?? '', kubeconfigPath)).slice(0, 1);
  });
}
