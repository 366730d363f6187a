/**
 * Reloads the certificate files of a running kube-apiserver. A real server watches its serving
 * certificate, the two client CAs and the front proxy's certificate
 * (pkg/server/dynamiccertificates). Its kubelet and etcd clients read their certificates for each
 * connection.
 */

import type { ApiServerState } from '../../../control-plane/apiserver/types';
import { formatStructured } from '../../../kube/component-base/klog';
import { orKeep } from '../reload';
import { readAuthorities, readKeyPair, readKeyPairFiles } from '../serving';
import type { Startup } from '../startup';
import { getDefaultCertificatePath } from './configure';

export function reloadServer(startup: Startup<ApiServerState>): Partial<ApiServerState> {
  const { state, readFile, getFlag } = startup;
  const { hosting } = state;
  if (hosting === undefined) return {};
  const defaultPath = getDefaultCertificatePath(startup);
  // Without --tls-cert-file and --tls-private-key-file, the server uses its self-signed
  // certificate.
  const serving =
    readKeyPair(startup, 'tls-cert-file', 'tls-private-key-file') ??
    readKeyPairFiles(readFile, `${defaultPath}.crt`, `${defaultPath}.key`);
  if (serving instanceof Error) {
    const err = `key failed with : ${serving.message}`;
    startup.log(formatStructured('E dynamic_serving_content.go:221', 'Unhandled Error', { err }));
  }
  const kubeletKeyPair = readKeyPair(startup, 'kubelet-client-certificate', 'kubelet-client-key');
  const proxyKeyPair = readKeyPair(startup, 'proxy-client-cert-file', 'proxy-client-key-file');
  const etcdKeyPair = readKeyPair(startup, 'etcd-certfile', 'etcd-keyfile');
  // The CAs that could be read are published again in extension-apiserver-authentication.
  const publishedAuthorities = (['client-ca-file', 'requestheader-client-ca-file'] as const)
    .filter((flag) => getFlag(flag) !== '' && !(readAuthorities(startup, flag) instanceof Error))
    .map((flag) => [flag, readFile(getFlag(flag))]);
  const clientAuthorities = readAuthorities(startup, 'client-ca-file');
  return {
    hosting: {
      ...hosting,
      certificate: orKeep(serving, hosting.certificate),
      kubeletCertificate: orKeep(kubeletKeyPair, hosting.kubeletCertificate),
      proxyCertificate: orKeep(proxyKeyPair, hosting.proxyCertificate),
      clientAuthorities: orKeep(clientAuthorities, hosting.clientAuthorities),
      authenticationInfo: {
        ...hosting.authenticationInfo,
        ...Object.fromEntries(publishedAuthorities),
      },
      // The etcd client does not cache its certificate, so it has none while the files are
      // unreadable.
      etcd: { ...hosting.etcd, certificate: orKeep(etcdKeyPair, null) },
    },
  };
}
