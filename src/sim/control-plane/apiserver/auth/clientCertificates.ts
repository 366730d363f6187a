/** Verifies a client's certificate against --client-ca-file (authentication/request/x509). */

import type { Credentials } from '../../../kube/api/api';
import { MANAGED_AUTHORITY } from '../../../kube/api/managedKeys';
import { formatKeyId, verifyCertificate } from '../../../kube/api/pki/certificates';
import type { ApiServerContext } from '../server/etcdClient';

/** The common name of the CA that a client without a kubeconfig trusts, and has its certificate from. */
export const CLUSTER_CA = 'kubernetes';

export type ClientCertificate = Extract<Credentials, { certificate: unknown }>['certificate'];

/** Returns the error that the server logs, or ''. */
export function verifyClientCertificate(
  { state, now }: ApiServerContext,
  certificate: ClientCertificate,
): string {
  const roots = state.hosting?.clientAuthorities ?? [MANAGED_AUTHORITY];
  if (!('serial' in certificate))
    return roots.some(({ commonName }) => commonName === CLUSTER_CA)
      ? ''
      : 'x509: certificate signed by unknown authority';
  const { serial, issuerKeyId, details } = certificate;
  const issuer =
    details && !details.extensions.authorityKeyIdentifier ? '' : formatKeyId(issuerKeyId);
  const error = verifyCertificate(certificate, roots, {
    now: state.epoch + now,
    usage: 'clientAuth',
  });
  return error === null
    ? ''
    : `[${error}, verifying certificate SN=${BigInt(`0x${serial}`)}, SKID=, AKID=${issuer} failed: ${error}]`;
}
