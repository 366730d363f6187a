/** Reads and writes certificate signing requests as PEM files, and signs them into certificates. */

import * as v from 'valibot';
import {
  type Certificate,
  deriveHex,
  type Extensions,
  extensionsSchema,
  formatKeyId,
  formatPem,
  identifier,
  isIpAddress,
  type Name,
  nameSchema,
  readPem,
  type Subject,
} from './certificates';

const MICROS_PER_SECOND = 1_000_000;
/**
 * A generated serial number is a `4`, which keeps the sign bit clear, followed by this many
 * hexadecimal digits.
 */
const DERIVED_SERIAL_DIGITS = 31;

const requestSchema = v.object({
  subject: nameSchema,
  keyId: identifier,
  extensions: extensionsSchema,
});
export type SigningRequest = Readonly<v.InferOutput<typeof requestSchema>>;

export const PURPOSES = {
  serverAuth: 'TLS Web Server Authentication',
  clientAuth: 'TLS Web Client Authentication',
} as const;

export const listValues = (name: Name, type: string) =>
  name.flatMap(([attribute, value]) => (attribute === type ? [value] : []));

/** Returns the subject alternative names of one `type`: `DNS`, `IP Address`, `email` or `URI`. */
export function listAlternativeNames({ subjectAltName = '' }: Extensions, type: string): string[] {
  const names = subjectAltName.replace(/^critical,/, '').split(', ');
  return names.flatMap((name) => (name.startsWith(`${type}:`) ? name.slice(type.length + 1) : []));
}

/** Converts a subject to a distinguished name. As in Go, organizations precede the common name. */
export function toName({ commonName, organizations = [] }: Subject): Name {
  return [...organizations.map((name): Name[number] => ['O', name]), ['CN', commonName]];
}

function toAlternativeNames({ names = [] }: Subject): Extensions {
  // OpenSSL writes `::1` in full.
  const format = (name: string) =>
    isIpAddress(name) ? `IP Address:${name.replace(/^::/, '0:'.repeat(7))}` : `DNS:${name}`;
  return names.length === 0 ? {} : { subjectAltName: names.map(format).join(', ') };
}

export const formatSigningRequest = (request: SigningRequest) =>
  formatPem('CERTIFICATE REQUEST', request);

/** Returns the PEM text of a request as a Go program, such as the kubelet, would create it. */
export function formatRequest(subject: Subject, keyId: string): string {
  const extensions = toAlternativeNames(subject);
  return formatSigningRequest({ subject: toName(subject), keyId, extensions });
}

export function parseRequest(text: string): SigningRequest | undefined {
  const content = readPem(text).find(({ type }) => type === 'CERTIFICATE REQUEST')?.content;
  return v.is(requestSchema, content) ? content : undefined;
}

/**
 * Returns the full subject, issuer and extensions. A certificate created by `signRequest` stores
 * them in `details`. For one issued by kubeadm, they are derived from the other fields.
 */
export function getDetails(certificate: Certificate): NonNullable<Certificate['details']> {
  const { details, isCa, usages, keyId, issuer, issuerKeyId } = certificate;
  if (details !== undefined) return details;
  const extensions = {
    keyUsage: `critical,Digital Signature, Key Encipherment${isCa ? ', Certificate Sign' : ''}`,
    ...(usages.length > 0 && {
      extendedKeyUsage: usages.map((usage) => PURPOSES[usage]).join(', '),
    }),
    basicConstraints: isCa ? 'critical,CA:TRUE' : 'critical,CA:FALSE',
    [isCa ? 'subjectKeyIdentifier' : 'authorityKeyIdentifier']: formatKeyId(
      isCa ? keyId : issuerKeyId,
    ),
    ...toAlternativeNames(certificate),
  };
  return { subject: toName(certificate), issuer: [['CN', issuer]], extensions };
}

export interface SigningTerms extends Pick<Certificate, 'notBefore' | 'notAfter'> {
  /** The certificate's extensions. The signer chooses them, and may ignore the requested ones. */
  readonly extensions: Extensions;
  readonly serial?: string | undefined;
}

/** Issues a certificate for the request. If `authority` is null, the certificate is self-signed. */
export function signRequest(
  { subject, keyId }: SigningRequest,
  authority: Certificate | null,
  { notBefore, notAfter, extensions, serial }: SigningTerms,
): Certificate {
  const issuer = authority === null ? subject : getDetails(authority).subject;
  const { basicConstraints = '', extendedKeyUsage = '' } = extensions;
  const floorToSecond = (time: number) => Math.max(0, time - (time % MICROS_PER_SECOND));
  return {
    serial:
      serial ??
      `4${deriveHex(JSON.stringify([subject, keyId, notBefore, notAfter]), DERIVED_SERIAL_DIGITS)}`,
    commonName: listValues(subject, 'CN').at(-1) ?? '',
    organizations: listValues(subject, 'O'),
    names: ['DNS', 'IP Address'].flatMap((type) => listAlternativeNames(extensions, type)),
    usages: (['serverAuth', 'clientAuth'] as const).filter((usage) =>
      extendedKeyUsage.includes(PURPOSES[usage]),
    ),
    isCa: basicConstraints.includes('CA:TRUE'),
    notBefore: floorToSecond(notBefore),
    notAfter: floorToSecond(notAfter),
    keyId,
    issuer: listValues(issuer, 'CN').at(-1) ?? '',
    issuerKeyId: authority?.keyId ?? keyId,
    details: { subject, issuer, extensions },
  };
}
