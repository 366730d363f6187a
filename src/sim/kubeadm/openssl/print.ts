/** Certificates and requests as text. */

import { formatDate } from '../../shell/commands/format';
import { type Certificate, type Extensions, getKeyBits, type Name } from '../pki/certificates';
import { getDetails, type SigningRequest } from '../pki/requests';
import { NO_BYTES } from './keys';

export const formatTime = (time: number) => formatDate('%b %e %H:%M:%S %Y GMT', time);

export const formatName = (name: Name) =>
  name
    .map(([type, value]) => `${type} = ${/[,+<>;]/.test(value) ? `"${value}"` : value}`)
    .join(', ');

const TITLES: Readonly<Record<string, string>> = {
  keyUsage: 'X509v3 Key Usage',
  extendedKeyUsage: 'X509v3 Extended Key Usage',
  basicConstraints: 'X509v3 Basic Constraints',
  subjectKeyIdentifier: 'X509v3 Subject Key Identifier',
  authorityKeyIdentifier: 'X509v3 Authority Key Identifier',
  subjectAltName: 'X509v3 Subject Alternative Name',
  nsCertType: 'Netscape Cert Type',
  nsComment: 'Netscape Comment',
};

/** Two lines for each extension. */
export function formatExtensions(extensions: Extensions): string[] {
  return Object.entries(extensions).flatMap(([name, value]) => [
    `${TITLES[name]}: ${value.startsWith('critical,') ? 'critical' : ''}`,
    `    ${value.replace(/^critical,/, '')}`,
  ]);
}

const indent = (lines: readonly string[]) => lines.map((line) => `    ${line}`);
const ALGORITHM = 'Signature Algorithm: sha256WithRSAEncryption';

function formatSigned(title: string, data: readonly string[]): string {
  const parts = ['Data:', ...indent(data), ALGORITHM, 'Signature Value:', `    ${NO_BYTES}`];
  return [title, ...indent(parts)].join('\n');
}

const formatSubject = (subject: Name, keyId: string) => [
  `Subject: ${formatName(subject)}`,
  'Subject Public Key Info:',
  '    Public Key Algorithm: rsaEncryption',
  `        Public-Key: (${getKeyBits(keyId)} bit)`,
];

export function formatCertificateText(certificate: Certificate): string {
  const { serial, notBefore, notAfter, keyId } = certificate;
  const { subject, issuer, extensions } = getDetails(certificate);
  const lines = formatExtensions(extensions);
  const number = BigInt(`0x${serial}`);
  return formatSigned('Certificate:', [
    lines.length === 0 ? 'Version: 1 (0x0)' : 'Version: 3 (0x2)',
    ...(serial.length > 16
      ? ['Serial Number:', `    ${serial.replace(/..(?!$)/g, '$&:')}`]
      : [`Serial Number: ${number} (0x${number.toString(16)})`]),
    ALGORITHM,
    `Issuer: ${formatName(issuer)}`,
    'Validity',
    `    Not Before: ${formatTime(notBefore)}`,
    `    Not After : ${formatTime(notAfter)}`,
    ...formatSubject(subject, keyId),
    ...(lines.length === 0 ? [] : ['X509v3 extensions:', ...indent(lines)]),
  ]);
}

export function formatRequestText({ subject, keyId, extensions }: SigningRequest): string {
  const lines = formatExtensions(extensions);
  return formatSigned('Certificate Request:', [
    'Version: 1 (0x0)',
    ...formatSubject(subject, keyId),
    'Attributes:',
    ...indent([
      ...(lines.length === 0 ? ['(none)'] : []),
      'Requested Extensions:',
      ...indent(lines),
    ]),
  ]);
}
