/** Reads a PKCS #10 request (RFC 2986) and writes an X.509 certificate (RFC 5280), in DER and PEM. */

import { sha256Hex } from '../../base/kernel/sha256';
import {
  listAlternativeNames,
  listValues,
  parseRequest,
  type SigningRequest,
} from './pki/requests';

/** Bytes are strings with one character per byte, as `atob` returns them. */
interface DerValue {
  readonly tag: number;
  readonly content: string;
  readonly raw: string;
}

const TAG = {
  boolean: 1,
  integer: 2,
  bits: 3,
  octets: 4,
  oid: 6,
  utf8: 12,
  sequence: 0x30,
  set: 0x31,
};

function fromHex(hex: string): string {
  return hex.replace(/../g, (pair) => String.fromCharCode(Number.parseInt(pair, 16)));
}

function toBytes(text: string): number[] {
  return [...text].map((char) => char.charCodeAt(0));
}

const OID = {
  extensionRequest: fromHex('2a864886f70d01090e'),
  sha256WithRsa: fromHex('2a864886f70d01010b'),
  keyUsage: fromHex('551d0f'),
  alternativeNames: fromHex('551d11'),
  basicConstraints: fromHex('551d13'),
  extendedKeyUsage: fromHex('551d25'),
  'server auth': fromHex('2b06010505070301'),
  'client auth': fromHex('2b06010505070302'),
};

/** The last number of each attribute's OID, 2.5.4.N. */
const ATTRIBUTES = {
  commonName: 3,
  serialNumber: 5,
  country: 6,
  locality: 7,
  province: 8,
  streetAddress: 9,
  organization: 10,
  organizationalUnit: 11,
  postalCode: 17,
};

function getAttributeOid(attribute: keyof typeof ATTRIBUTES): string {
  return String.fromCharCode(0x55, 4, ATTRIBUTES[attribute]);
}

/** Carries the message of Go's encoding/asn1. */
class DerError extends Error {}

function readValues(bytes: string): DerValue[] {
  const values: DerValue[] = [];
  for (let at = 0; at < bytes.length; ) {
    const first = bytes.charCodeAt(at + 1);
    const start = at + 2 + (first < 0x80 ? 0 : first - 0x80);
    const length =
      first < 0x80
        ? first
        : toBytes(bytes.slice(at + 2, start)).reduce((sum, byte) => sum * 256 + byte, 0);
    if (!(start + length <= bytes.length)) throw new DerError('asn1: syntax error: data truncated');
    const raw = bytes.slice(at, start + length);
    values.push({ tag: bytes.charCodeAt(at), content: raw.slice(start - at), raw });
    at = start + length;
  }
  return values;
}

function getValue(values: readonly DerValue[], index: number): DerValue {
  const value = values[index];
  if (value === undefined) throw new DerError('asn1: syntax error: sequence truncated');
  return value;
}

function readChild({ content }: DerValue, index: number): DerValue {
  return getValue(readValues(content), index);
}

/** Returns the value that follows an OID in a list of sequences that each begin with one. */
function findByOid(list: DerValue | undefined, oid: string): DerValue | undefined {
  const entry = readValues(list?.content ?? '').find((item) => readChild(item, 0).content === oid);
  return entry && readValues(entry.content).at(-1);
}

function encode(tag: number, ...parts: readonly string[]): string {
  const content = parts.join('');
  const hex = content.length.toString(16);
  const length = fromHex(hex.length % 2 ? `0${hex}` : hex);
  const prefix = content.length < 0x80 ? '' : String.fromCharCode(0x80 + length.length);
  return String.fromCharCode(tag) + prefix + length + content;
}

/** `base64` is a field of a Kubernetes object. Blocks that cannot be decoded are skipped, as in Go. */
export function readPemBlocks(base64: string): { readonly type: string; readonly der: string }[] {
  const decode = (text: string) => {
    try {
      return atob(text);
    } catch {
      return '';
    }
  };
  return [...decode(base64).matchAll(/^-----BEGIN ([A-Z ]+)-----\r?\n([^-]*)-----END \1-----/gm)]
    .map(([, type = '', body = '']) => ({ type, der: decode(body) }))
    .filter(({ der }) => der !== '');
}

export interface X509Request {
  readonly subject: Readonly<Record<keyof typeof ATTRIBUTES, readonly string[]>>;
  readonly names: Readonly<Record<'dns' | 'email' | 'uri' | 'ip', readonly string[]>>;
  /** The parts that a certificate copies. */
  readonly der: Readonly<Record<'subject' | 'publicKey' | 'names', string>>;
  /** Set instead of `der` if the request was made inside the simulation. */
  readonly simulated?: SigningRequest;
}

function formatAddress(content: string): string {
  const bytes = toBytes(content);
  if (bytes.length === 4) return bytes.join('.');
  const groups = bytes.flatMap((byte, i) =>
    i % 2 ? [] : (byte * 256 + (bytes[i + 1] ?? 0)).toString(16),
  );
  return groups.join(':').replace(/(^|:)0(:0)+(:|$)/, '::');
}

function readRequest(der: string): X509Request {
  const request = getValue(readValues(der), 0);
  const info = readValues(readChild(request, 0).content);
  // The signature must be present, but is not verified.
  readChild(request, 2);
  const subject = getValue(info, 1);
  const attributes = readValues(subject.content).flatMap(({ content }) => readValues(content));
  const readAttribute = (name: keyof typeof ATTRIBUTES) =>
    attributes
      .filter((attribute) => readChild(attribute, 0).content === getAttributeOid(name))
      .map((attribute) =>
        new TextDecoder().decode(Uint8Array.from(toBytes(readChild(attribute, 1).content))),
      );
  const extensions = findByOid(info[3], OID.extensionRequest);
  const names = findByOid(extensions && readChild(extensions, 0), OID.alternativeNames);
  const nameValues = names ? readValues(readChild(names, 0).content) : [];
  const readNames = (choice: number) =>
    nameValues.filter(({ tag }) => tag === 0x80 + choice).map(({ content }) => content);
  const attributeNames = Object.keys(ATTRIBUTES) as (keyof typeof ATTRIBUTES)[];
  return {
    subject: Object.fromEntries(
      attributeNames.map((name) => [name, readAttribute(name)]),
    ) as Record<keyof typeof ATTRIBUTES, string[]>,
    names: {
      email: readNames(1),
      dns: readNames(2),
      uri: readNames(6),
      ip: readNames(7).map(formatAddress),
    },
    der: { subject: subject.raw, publicKey: getValue(info, 2).raw, names: names?.content ?? '' },
  };
}

function fromSimulated(simulated: SigningRequest): X509Request {
  const read = (type: string) => listValues(simulated.subject, type);
  const readNames = (type: string) => listAlternativeNames(simulated.extensions, type);
  return {
    subject: {
      commonName: read('CN'),
      serialNumber: read('serialNumber'),
      country: read('C'),
      locality: read('L'),
      province: read('ST'),
      streetAddress: read('street'),
      organization: read('O'),
      organizationalUnit: read('OU'),
      postalCode: read('postalCode'),
    },
    names: {
      email: readNames('email'),
      dns: readNames('DNS'),
      uri: readNames('URI'),
      ip: readNames('IP Address'),
    },
    der: { subject: '', publicKey: '', names: '' },
    simulated,
  };
}

/** Returns the request in a `spec.request`, or the error. */
export function parseX509Request(base64: string): X509Request | string {
  const [block] = readPemBlocks(base64);
  if (block?.type !== 'CERTIFICATE REQUEST') return 'PEM block type must be CERTIFICATE REQUEST';
  const simulated = parseRequest(atob(base64));
  if (simulated !== undefined) return fromSimulated(simulated);
  try {
    return readRequest(block.der);
  } catch (error) {
    if (error instanceof DerError) return error.message;
    throw error;
  }
}

/** `time` is in RFC 3339. Years from 2050 need GeneralizedTime. */
function encodeTime(time: string): string {
  const digits = time.replace(/[-:T]/g, '');
  return digits < '2050' ? encode(0x17, digits.slice(2)) : encode(0x18, digits);
}

function encodeExtensions({ der }: X509Request, usages: readonly string[]): string {
  const encodeExtension = (oid: string, isCritical: boolean, value: string) =>
    encode(
      TAG.sequence,
      encode(TAG.oid, oid),
      isCritical ? encode(TAG.boolean, '\xff') : '',
      encode(TAG.octets, value),
    );
  const bits =
    (usages.includes('digital signature') ? 0x80 : 0) +
    (usages.includes('key encipherment') ? 0x20 : 0);
  const keyUsage = encode(TAG.bits, String.fromCharCode(bits === 0x80 ? 7 : 5, bits));
  const purposes = (['server auth', 'client auth'] as const)
    .filter((usage) => usages.includes(usage))
    .map((usage) => encode(TAG.oid, OID[usage]));
  return encode(
    TAG.sequence,
    bits > 0 ? encodeExtension(OID.keyUsage, true, keyUsage) : '',
    purposes.length > 0
      ? encodeExtension(OID.extendedKeyUsage, false, encode(TAG.sequence, ...purposes))
      : '',
    encodeExtension(OID.basicConstraints, true, encode(TAG.sequence)),
    der.names && encodeExtension(OID.alternativeNames, false, der.names),
  );
}

const ISSUER = 'Orrery (simulated, not signed)';

interface CertificateTerms {
  /** Any text that differs between certificates. */
  readonly serialSeed: string;
  readonly usages: readonly string[];
  readonly notBefore: string;
  readonly notAfter: string;
}

/**
 * Returns a `status.certificate` for a request with a real key: well-formed, with the request's
 * subject, key and names. A digest takes the place of the signature, so nothing can verify it.
 */
export function createUnsignedCertificate(
  request: X509Request,
  { serialSeed, usages, notBefore, notAfter }: CertificateTerms,
): string {
  const algorithm = encode(TAG.sequence, encode(TAG.oid, OID.sha256WithRsa), '\x05\x00');
  const issuer = encode(
    TAG.sequence,
    encode(TAG.oid, getAttributeOid('commonName')),
    encode(TAG.utf8, ISSUER),
  );
  const body = encode(
    TAG.sequence,
    encode(0xa0, encode(TAG.integer, '\x02')),
    encode(TAG.integer, fromHex(`4${sha256Hex(serialSeed).slice(0, 31)}`)),
    algorithm,
    encode(TAG.sequence, encode(TAG.set, issuer)),
    encode(TAG.sequence, encodeTime(notBefore), encodeTime(notAfter)),
    request.der.subject,
    request.der.publicKey,
    encode(0xa3, encodeExtensions(request, usages)),
  );
  const der = encode(
    TAG.sequence,
    body,
    algorithm,
    encode(TAG.bits, '\x00', fromHex(sha256Hex(body))),
  );
  const lines = btoa(der).replace(/.{1,64}/g, '$&\n');
  return btoa(`-----BEGIN CERTIFICATE-----\n${lines}-----END CERTIFICATE-----\n`);
}
