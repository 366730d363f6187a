/**
 * Manages the kubelet's serving certificate. It is self-signed by default. With
 * `serverTLSBootstrap`, the kubelet requests it with a CertificateSigningRequest, which an
 * administrator must approve (pkg/kubelet/certificate/kubelet.go).
 */

import { buildApiPath } from '../../kube/api/api';
import { type CertificateSigningRequest, CSR_RESOURCE, SIGNERS } from '../../kube/api/certificates';
import {
  type Certificate,
  deriveHex,
  formatPrivateKey,
  isIpAddress,
  KEY_ID_DIGITS,
  parseCertificates,
  verifyCertificate,
} from '../../kube/api/pki/certificates';
import { formatRequest } from '../../kube/api/pki/requests';
import { sendRequest } from '../../kube/client/apiClient';
import { getCached, startInformer } from '../../kube/client/informer';
import type { ReadFile } from '../../kube/component-base/kubeconfig';
import type { KubeletSettings } from '../../nodes/host/machineTypes';
import { getNodeSubject } from '../install/init/kubeletFiles';
import { toFile } from '../install/pki/certificateFiles';
import { getSystem, type MachineContext, updateSystem, writeHostFiles } from './context';

export const SELF_SIGNED_PATH = '/var/lib/kubelet/pki/kubelet.crt';
const ISSUED_PATH = '/var/lib/kubelet/pki/kubelet-server-current.pem';
/** The first release in which the gate ReloadKubeletServerCertificateFile is on by default. */
export const SERVING_RELOAD_MINOR = 31;
const INFORMER = 'servingRequest';
/** As many characters as `generateName` appends. */
const NAME_SUFFIX_LENGTH = 5;

export function readServingCertificate(
  readFile: ReadFile,
  configuredPath: string | undefined,
  isBootstrapped: unknown,
): Pick<KubeletSettings, 'servingCertificate' | 'awaitsCertificate'> {
  const isRequested = !configuredPath && isBootstrapped === true;
  const text = readFile(configuredPath || (isRequested ? ISSUED_PATH : SELF_SIGNED_PATH));
  const [servingCertificate] = text instanceof Error ? [] : parseCertificates(text);
  return servingCertificate ? { servingCertificate } : { awaitsCertificate: isRequested };
}

/**
 * Returns the error of a TLS handshake with the kubelet, or null. If `client.authorities` is
 * undefined, the client does not verify the certificate.
 */
export function findHandshakeError(
  { servingCertificate, awaitsCertificate }: KubeletSettings,
  client: {
    readonly authorities: readonly Certificate[] | undefined;
    readonly host: string;
    readonly now: number;
  },
): string | null {
  const { authorities, host, now } = client;
  if (awaitsCertificate) return 'remote error: tls: internal error';
  if (authorities === undefined) return null;
  // Without a certificate file, the kubelet uses a self-signed certificate that has only its host
  // name as a SAN.
  const selfSignedError = isIpAddress(host)
    ? `x509: cannot validate certificate for ${host} because it doesn't contain any IP SANs`
    : 'x509: certificate signed by unknown authority';
  const error = servingCertificate
    ? verifyCertificate(servingCertificate, authorities, { now, usage: 'serverAuth', host })
    : selfSignedError;
  return error && `tls: failed to verify certificate: ${error}`;
}

/**
 * While the kubelet awaits its serving certificate, creates a CertificateSigningRequest once per
 * kubelet start, and installs the certificate when it has been issued.
 */
export function followServingRequest(ctx: MachineContext): void {
  const { kubelet } = getSystem(ctx);
  const { node, connection, address, starts, epoch } = ctx.state;
  if (!kubelet?.awaitsCertificate || !node.isRegistered) return;
  const keyId = deriveHex(`${ctx.self} serving ${starts}`, KEY_ID_DIGITS);
  const name = `csr-${keyId.slice(0, NAME_SUFFIX_LENGTH)}`;
  if (connection.informers.get(INFORMER) === undefined) {
    const { nodeName } = kubelet;
    const subject = { ...getNodeSubject(nodeName), names: [nodeName, address] };
    const spec = {
      request: btoa(formatRequest(subject, keyId)),
      signerName: SIGNERS.kubeletServing,
      usages: ['digital signature', 'server auth'],
    };
    const { apiVersion } = CSR_RESOURCE;
    const body = { apiVersion, kind: 'CertificateSigningRequest', metadata: { name }, spec };
    const path = buildApiPath(CSR_RESOURCE);
    sendRequest(ctx, { method: 'POST', path, body }, { type: 'SERVING_REQUESTED' });
    const query = `fieldSelector=metadata.name%3D${name}`;
    startInformer(ctx, INFORMER, { ...CSR_RESOURCE, query });
  }
  const request = getCached<CertificateSigningRequest>(ctx.state, INFORMER, name);
  const issued = atob(request?.status?.certificate ?? '');
  const [servingCertificate] = parseCertificates(issued);
  if (servingCertificate === undefined) return;
  const file = { ...toFile(issued + formatPrivateKey(keyId)), modifiedAt: epoch + ctx.now };
  writeHostFiles(ctx, { [ISSUED_PATH]: file });
  updateSystem(ctx, { kubelet: { ...kubelet, servingCertificate, awaitsCertificate: false } });
}
