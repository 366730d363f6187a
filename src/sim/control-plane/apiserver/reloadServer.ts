/**
 * The files that a running kube-apiserver reads again. It watches its serving certificate, the two
 * client CAs and the front proxy's certificate (pkg/server/dynamiccertificates). Its clients for
 * kubelets and etcd read their certificate for each connection.
 */

import type { ApiServerState } from '../../apiserver/types';
import { formatStructured } from '../klog';
import { orKeep } from '../reload';
import { readAuthorities, readKeyPair, readKeyPairFiles } from '../serving';
import type { Startup } from '../startup';
import { getDefaultCertificatePath } from './configure';

export function reloadServer(startup: Startup<ApiServerState>): Partial<ApiServerState> {
  const { state, readFile, getFlag } = startup;
  const { hosting } = state;
  if (hosting === undefined) return {};
  const defaultPath = getDefaultCertificatePath(startup);
  // Without the two flags, the server uses the certificate that it has signed itself.
  const serving =
    readKeyPair(startup, 'tls-cert-file', 'tls-private-key-file') ??
    readKeyPairFiles(readFile, `${defaultPath}.crt`, `${defaultPath}.key`);
  if (serving instanceof Error) {
    const err = `key failed with : ${serving.message}`;
    startup.log(formatStructured('E dynamic_serving_content.go:221', 'Unhandled Error', { err }));
  }
  const forKubelets = readKeyPair(startup, 'kubelet-client-certificate', 'kubelet-client-key');
  const forExtensions = readKeyPair(startup, 'proxy-client-cert-file', 'proxy-client-key-file');
  const forEtcd = readKeyPair(startup, 'etcd-certfile', 'etcd-keyfile');
  // The CAs that could be read are published again in extension-apiserver-authentication.
  const publishedAuthorities = (['client-ca-file', 'requestheader-client-ca-file'] as const)
    .filter((flag) => getFlag(flag) !== '' && !(readAuthorities(startup, flag) instanceof Error))
    .map((flag) => [flag, readFile(getFlag(flag))]);
  const clientAuthorities = readAuthorities(startup, 'client-ca-file');
  return {
    hosting: {
      ...hosting,
      certificate: orKeep(serving, hosting.certificate),
      kubeletCertificate: orKeep(forKubelets, hosting.kubeletCertificate),
      proxyCertificate: orKeep(forExtensions, hosting.proxyCertificate),
      clientAuthorities: orKeep(clientAuthorities, hosting.clientAuthorities),
      authenticationInfo: {
        ...hosting.authenticationInfo,
        ...Object.fromEntries(publishedAuthorities),
      },
      // etcd's client keeps no copy, so unreadable files leave it without a certificate.
      etcd: { ...hosting.etcd, certificate: orKeep(forEtcd, null) },
    },
  };
}
