/** The admission plugins for CertificateSigningRequests (plugin/pkg/admission/certificates). */

import { isSameJson } from '../../../base/kernel/json';
import { type CertificateSigningRequest as Csr, SIGNERS } from '../../../kube/api/certificates';
import { parseX509Request } from '../../../kube/api/x509';
import { isGranted, runAuthorizers } from '../auth/authorization';
import { type AdmissionAttributes, type AdmissionPlugin, ALLOWED, forbid } from './plugin';

const GROUP = 'certificates.k8s.io';
const RESOURCE = `certificatesigningrequests.${GROUP}`;

/** A role may name the signer, or all signers of its domain as `example.com/*`. */
function checkSignerPermission(attributes: AdmissionAttributes<Csr>, verb: 'approve' | 'sign') {
  const { ctx, user, object } = attributes;
  const { signerName } = object.spec;
  const request = {
    verb,
    group: GROUP,
    resource: 'signers',
    subresource: '',
    namespace: '',
    path: '',
    isResource: true,
  };
  return [signerName, `${signerName.split('/')[0]}/*`].some((name) =>
    isGranted(runAuthorizers(ctx, user, { ...request, name })),
  )
    ? ALLOWED
    : forbid(attributes, `user not permitted to ${verb} requests with signerName "${signerName}"`);
}

export const certificateApproval: AdmissionPlugin<Csr> = {
  name: 'CertificateApproval',
  handles: [`UPDATE ${RESOURCE}/approval`],
  validate: (attributes) => checkSignerPermission(attributes, 'approve'),
};

export const certificateSigning: AdmissionPlugin<Csr> = {
  name: 'CertificateSigning',
  handles: [`UPDATE ${RESOURCE}/status`],
  validate: (attributes) =>
    isSameJson(attributes.object.status, attributes.before?.status)
      ? ALLOWED
      : checkSignerPermission(attributes, 'sign'),
};

export const certificateSubjectRestriction: AdmissionPlugin<Csr> = {
  name: 'CertificateSubjectRestriction',
  handles: [`CREATE ${RESOURCE}`],
  validate: (attributes) => {
    const { signerName, request } = attributes.object.spec;
    const parsed = parseX509Request(request);
    return signerName === SIGNERS.client &&
      typeof parsed !== 'string' &&
      parsed.subject.organization.includes('system:masters')
      ? forbid(attributes, `use of ${signerName} signer with system:masters group is not allowed`)
      : ALLOWED;
  },
};
