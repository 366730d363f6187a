import { type CertificateSigningRequest, formatCsrStatus } from '../../../../kube/api/certificates';
import { formatHumanDuration } from '../../../../kube/api/time';
import { parseX509Request } from '../../../../kube/api/x509';
import { fatal } from '../program';
import {
  describeCreationTime,
  field,
  formatPairs,
  type Lines,
  optionalField,
} from './describeLayout';

/** These lines are indented with tabs, so their columns align with those of the lines around them. */
function describeList(title: string, values: readonly string[]): Lines {
  return values.map((value, i) => `\t${i === 0 ? `${title}:` : ''}\t${value}`);
}

export function describeCertificateRequest(csr: CertificateSigningRequest): Lines[] {
  const { metadata, spec } = csr;
  const request = parseX509Request(spec.request);
  if (typeof request === 'string') return fatal(`Error parsing CSR: ${request}`);
  const { subject, names } = request;
  const { expirationSeconds: seconds } = spec;
  return [
    field('Name', metadata.name),
    field('Labels', formatPairs(metadata.labels).join(',') || '<none>'),
    field('Annotations', formatPairs(metadata.annotations).join(',') || '<none>'),
    describeCreationTime(metadata),
    field('Requesting User', spec.username),
    field('Signer', spec.signerName),
    optionalField('Requested Duration', seconds && formatHumanDuration(seconds * 1_000_000)),
    field('Status', formatCsrStatus(csr)),
    'Subject:',
    describeList('Common Name', [subject.commonName.at(-1) ?? '']),
    describeList('Serial Number', [subject.serialNumber.at(-1) ?? '']),
    describeList('Organization', subject.organization),
    describeList('Organizational Unit', subject.organizationalUnit),
    describeList('Country', subject.country),
    describeList('Locality', subject.locality),
    describeList('Province', subject.province),
    describeList('StreetAddress', subject.streetAddress),
    describeList('PostalCode', subject.postalCode),
    Object.values(names).flat().length > 0 && 'Subject Alternative Names:',
    describeList('DNS Names', names.dns),
    describeList('Email Addresses', names.email),
    describeList('URIs', names.uri),
    describeList('IP Addresses', names.ip),
  ];
}
