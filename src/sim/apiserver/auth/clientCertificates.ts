/** Verifies a client's certificate against --client-ca-file (authentication/request/x509). */

import type { Credentials } from '../../kube/api';
import { formatKeyId, verifyCertificate } from '../../kubeadm/pki/certificates';
import type { ApiServerContext } from '../server/etcdClient';

/** The common name of the CA that a client without a kubeconfig trusts, and has its certificate from. */
export const CLUSTER_CA = 'kubernetes';

type ClientCertificate = Extract<Credentials, { certificate: unknown }>['certificate'];

/** Returns the error that the server logs, or ''. A managed server accepts every certificate. */
export function verifyClientCertificate(
  { state, now }: ApiServerContext,
  certificate: ClientCertificate,
): string {
  const roots = state.hosting?.clientAuthorities;
  if (roots === undefined) return '';
  if (!('serial' in certificate))
    return roots.some(({ commonName }) => commonName === CLUSTER_CA)
      ? ''
      : 'x509: certificate signed by unknown authority';
  const error = verifyCertificate(certificate, roots, {
    now: state.epoch + now,
    usage: 'clientAuth',
  });
  return error === null
    ? ''
    : `[${error}, verifying certificate SN=${BigInt(`0x${certificate.serial}`)}, SKID=, AKID=${formatKeyId(certificate.issuerKeyId)} failed: ${error}]`;
}
