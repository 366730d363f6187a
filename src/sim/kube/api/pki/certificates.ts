/**
 * Certificates and keys as PEM files, without cryptography. A key is an identifier, and a
 * certificate is JSON that names its own key and its issuer's. Errors are those of Go's crypto/x509
 * and crypto/tls. Times are in microseconds since 1970.
 */

import * as v from 'valibot';
import { openStream, randomUint32 } from '../../../base/kernel/random';
import { formatTimestamp } from '../time';

export const DAY = 86_400_000_000;

/** The length of a new key's identifier, in hexadecimal digits. */
export const KEY_ID_DIGITS = 40;

/** A key that does not have 2048 bits ends in its size, such as `-4096`. */
export const identifier = v.pipe(v.string(), v.regex(/^[0-9a-f]{16,40}(-\d{3,5})?$/));
/** A distinguished name in its order, such as `[['CN', 'jane'], ['O', 'dev']]`. */
export const nameSchema = v.array(v.tuple([v.string(), v.string()]));
/** By OpenSSL's name, each as OpenSSL prints it, after `critical,` if it is. */
export const extensionsSchema = v.record(v.string(), v.string());
const time = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const certificateSchema = v.object({
  serial: v.pipe(v.string(), v.regex(/^[0-9a-f]{1,40}$/)),
  commonName: v.string(),
  organizations: v.array(v.string()),
  /** The subject alternative names: host names and IP addresses. */
  names: v.array(v.string()),
  usages: v.array(v.picklist(['serverAuth', 'clientAuth'])),
  isCa: v.boolean(),
  notBefore: time,
  notAfter: time,
  keyId: identifier,
  /** The issuer's common name. */
  issuer: v.string(),
  issuerKeyId: identifier,
  /** Absent from kubeadm's own, for which it follows from the other fields. */
  details: v.optional(
    v.object({ subject: nameSchema, issuer: nameSchema, extensions: extensionsSchema }),
  ),
});

export type Certificate = Readonly<v.InferOutput<typeof certificateSchema>>;
export type Name = v.InferOutput<typeof nameSchema>;
export type Extensions = Readonly<v.InferOutput<typeof extensionsSchema>>;
export type Usage = Certificate['usages'][number];
export type Subject = Pick<Certificate, 'commonName'> &
  Partial<Pick<Certificate, 'organizations' | 'names' | 'usages'>>;

/** Returns hexadecimal digits that depend only on `label`. */
export function deriveHex(label: string, length: number): string {
  const stream = openStream(label);
  let digits = '';
  for (let i = 0; digits.length < length; i += 1)
    digits += randomUint32(0, stream, i).toString(16).padStart(8, '0');
  return digits.slice(0, length);
}

/** Issues a certificate for a new key. Without `authority`, the result is a self-signed CA. */
export function issueCertificate(
  { commonName, organizations = [], names = [], usages = [] }: Subject,
  authority: Certificate | null,
  now: number,
  /** Tells apart the keys that are made for one subject at one time. */
  salt = '',
  lifetime = (authority === null ? 3650 : 365) * DAY,
): Certificate {
  const keyId = deriveHex(`${commonName} ${now} ${salt}`, KEY_ID_DIGITS);
  const start = now - (now % 1_000_000);
  return {
    serial: `5${deriveHex(keyId, 15)}`,
    commonName,
    organizations,
    names,
    usages,
    isCa: authority === null,
    // kubeadm backdates by five minutes, for clocks that run behind.
    notBefore: Math.max(0, start - 300_000_000),
    notAfter: start + lifetime,
    keyId,
    issuer: authority?.commonName ?? commonName,
    issuerKeyId: authority?.keyId ?? keyId,
  };
}

export function formatPem(type: string, content: unknown): string {
  const ascii = JSON.stringify(content).replace(
    /[^ -~]/g,
    (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return `-----BEGIN ${type}-----\n${btoa(ascii).replace(/.{1,64}/g, '$&\n')}-----END ${type}-----\n`;
}

/** The content of a damaged block is undefined. */
export function readPem(text: string): { type: string; content: unknown }[] {
  const blocks = text.matchAll(/^-----BEGIN ([A-Z ]{1,40})-----([^-]*)-----END \1-----/gm);
  return Array.from(blocks, ([, type = '', body = '']) => {
    try {
      return { type, content: JSON.parse(atob(body)) };
    } catch {
      return { type, content: undefined };
    }
  });
}

export const formatCertificate = (certificate: Certificate) =>
  formatPem('CERTIFICATE', certificate);
export const formatPrivateKey = (keyId: string) => formatPem('RSA PRIVATE KEY', keyId);
export const formatPublicKey = (keyId: string) => formatPem('PUBLIC KEY', keyId);

/** Returns the valid certificates of a PEM file. */
export function parseCertificates(text: string): Certificate[] {
  return readPem(text).flatMap(({ type, content }) =>
    type === 'CERTIFICATE' && v.is(certificateSchema, content) ? [content] : [],
  );
}

/** Returns a key's identifier. Where a public key is wanted, a private one or a certificate will do. */
export function parseKey(text: string, kind: 'private' | 'public' = 'private'): string | undefined {
  const suffix = kind === 'private' ? 'PRIVATE KEY' : 'KEY';
  const content = readPem(text).find(({ type }) => type.endsWith(suffix))?.content;
  if (v.is(identifier, content)) return content;
  return kind === 'public' ? parseCertificates(text)[0]?.keyId : undefined;
}

/** Like `tls.X509KeyPair`. */
export function loadKeyPair(certificateText: string, keyText: string): Certificate | Error {
  const [certificateBlocks, keyBlocks] = [readPem(certificateText), readPem(keyText)];
  if (certificateBlocks.length === 0)
    return new Error('tls: failed to find any PEM data in certificate input');
  if (!certificateBlocks.some(({ type }) => type === 'CERTIFICATE'))
    return new Error(
      'tls: failed to find certificate PEM data in certificate input, but did find a private key; PEM inputs may have been switched',
    );
  if (keyBlocks.length === 0) return new Error('tls: failed to find any PEM data in key input');
  if (keyBlocks.every(({ type }) => type === 'CERTIFICATE'))
    return new Error('tls: found a certificate rather than a key in the PEM for the private key');
  const [certificate] = parseCertificates(certificateText);
  if (certificate === undefined) return new Error('x509: malformed certificate');
  const keyId = parseKey(keyText);
  if (keyId === undefined) return new Error('tls: failed to parse private key');
  return keyId === certificate.keyId
    ? certificate
    : new Error('tls: private key does not match public key');
}

export const isIpAddress = (name: string) => /^[\d.]+$|:/.test(name);

function checkValidity({ notBefore, notAfter }: Certificate, now: number): string | null {
  if (now >= notBefore && now <= notAfter) return null;
  const [relation, limit] = now < notBefore ? ['before', notBefore] : ['after', notAfter];
  return `x509: certificate has expired or is not yet valid: current time ${formatTimestamp(now, 0)} is ${relation} ${formatTimestamp(limit, 0)}`;
}

/** An address counts only as an `IP:` name, and `*` stands for one label. */
function checkHost({ names, details }: Certificate, host: string): string | null {
  const written = details?.extensions.subjectAltName?.split(/, ?/) ?? [];
  const isAddress = (name: string) =>
    isIpAddress(name) &&
    (!written.includes(`DNS:${name}`) || written.includes(`IP Address:${name}`));
  const valid = names.filter((name) => isAddress(name) === isIpAddress(host));
  if (valid.includes(host) || valid.includes(host.replace(/^[^.]+/, '*'))) return null;
  if (valid.length > 0) return `x509: certificate is valid for ${valid.join(', ')}, not ${host}`;
  return isIpAddress(host)
    ? `x509: cannot validate certificate for ${host} because it doesn't contain any IP SANs`
    : `x509: certificate is not valid for any names, but wanted to match ${host}`;
}

/** A certificate without any extension may sign too, as X.509 version 1 knows no CA flag. */
export function maySign({ isCa, details }: Certificate): boolean {
  return isCa || (details !== undefined && Object.keys(details.extensions).length === 0);
}

/** Whether the parent's key has signed the certificate, be it allowed to or not. */
export function hasSigned(parent: Certificate, { issuer, issuerKeyId }: Certificate): boolean {
  return parent.keyId === issuerKeyId && parent.commonName === issuer;
}

function isIssuer(parent: Certificate, certificate: Certificate): boolean {
  return maySign(parent) && hasSigned(parent, certificate);
}

/** Like `Certificate.Verify`. Returns the error, or null. */
export function verifyCertificate(
  certificate: Certificate,
  roots: readonly Certificate[],
  { now, usage, host }: { readonly now: number; readonly usage?: Usage; readonly host?: string },
): string | null {
  const root = roots.find(
    (other) =>
      isIssuer(other, certificate) ||
      (other.serial === certificate.serial && other.keyId === certificate.keyId),
  );
  const { usages, details } = certificate;
  const allowsAny = usages.length === 0 && details?.extensions.extendedKeyUsage === undefined;
  return (
    checkValidity(certificate, now) ??
    (host === undefined ? null : checkHost(certificate, host)) ??
    (root ? checkValidity(root, now) : 'x509: certificate signed by unknown authority') ??
    (usage === undefined || allowsAny || usages.includes(usage)
      ? null
      : 'x509: certificate specifies an incompatible key usage')
  );
}

/** Stands for a hash of the whole certificate. 64 digits are those of SHA-256. */
export const getFingerprint = (certificate: object, length = 64): string =>
  deriveHex(JSON.stringify(certificate), length);

/** For example `7C:40:15`. */
export const formatKeyId = (keyId: string) =>
  keyId
    .replace(/-.*/, '')
    .toUpperCase()
    .replace(/..(?!$)/g, '$&:');

export const getKeyBits = (keyId: string) => Number(keyId.split('-')[1] ?? 2048);
