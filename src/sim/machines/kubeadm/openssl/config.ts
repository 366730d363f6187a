/** Parses openssl's configuration files, and the subjects and X.509 extensions that they describe. */

import { getOwn } from '../../../base/kernel/json';
import { type Extensions, formatKeyId, type Name } from '../../../kube/api/pki/certificates';
import { PURPOSES } from '../../../kube/api/pki/requests';
import { UnsimulatedError } from '../../../nodes/shell/limits';
import type { ToolIo } from '../../tool/tool';
import { fail, formatOpenError, splitOnce } from './command';

type Entry = readonly [name: string, value: string];
/** The entries of each section. Entries before the first heading are in the section `default`. */
export type Config = ReadonlyMap<string, readonly Entry[]>;

export function parseConfig(text: string): Config {
  const sections = new Map<string, Entry[]>([['default', []]]);
  let current = 'default';
  for (const line of text.split('\n').map((raw) => raw.replace(/#.*/, '').trim())) {
    const [name, value] = splitOnce(line, '=');
    if (line.startsWith('[')) current = line.slice(1, -1).trim();
    const entries = sections.get(current) ?? [];
    if (value !== undefined) entries.push([name.trim(), value.trim().replace(/^"(.*)"$/, '$1')]);
    sections.set(current, entries);
  }
  return sections;
}

export const loadConfig = (io: ToolIo, path: string): Config =>
  parseConfig(io.read(path) ?? fail(formatOpenError(path)));

export const getSetting = (config: Config, section: string, name: string) =>
  config.get(section)?.findLast(([other]) => other === name)?.[1];

const ATTRIBUTES: Readonly<Record<string, string>> = {
  commonName: 'CN',
  organizationName: 'O',
  organizationalUnitName: 'OU',
  countryName: 'C',
  stateOrProvinceName: 'ST',
  localityName: 'L',
  streetAddress: 'street',
  domainComponent: 'DC',
  userId: 'UID',
  emailAddress: 'emailAddress',
  serialNumber: 'serialNumber',
  postalCode: 'postalCode',
};

/** A country code must have two characters, and a common name at most 64 (RFC 5280, appendix A). */
const hasValidLength = (type: string, { length }: string): boolean =>
  (type !== 'C' || length === 2) && (type !== 'CN' || length <= 64);

/**
 * Converts entries to subject attributes. Accepts long and short names (`commonName`, `CN`), and
 * skips unknown or empty attributes with a warning.
 */
export function toAttributes(io: ToolIo, entries: readonly Entry[]): Name {
  const attributes: Name = [];
  for (const [written, value] of entries) {
    // A configuration file numbers a repeated attribute, as in `0.O`.
    const given = written.replace(/^\d+\./, '');
    const type = getOwn(ATTRIBUTES, given) ?? given;
    if (!Object.values(ATTRIBUTES).includes(type))
      io.err(`req warning: Skipping unknown subject name attribute "${given}"\n`);
    else if (value === '')
      io.err(`req warning: No value provided for subject name attribute "${given}", skipped\n`);
    else if (hasValidLength(type, value)) attributes.push([type, value]);
    else fail(`req: Error adding subject name attribute "/${given}=${value}"`);
  }
  return attributes;
}

/** Parses `/CN=jane/O=dev`. */
export function parseSubject(io: ToolIo, text: string): Name {
  if (!text.startsWith('/'))
    fail(
      `req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be escaped by \\. This name is not in that format: '${text}'`,
    );
  // A slash or a plus ends an attribute, unless a backslash escapes it.
  const entries = (text.match(/(\\.|[^/+\\])+/gs) ?? []).map((part): Entry => {
    const [type, value] = splitOnce(part, '=');
    if (value === undefined)
      fail(`req: Missing '=' after RDN type string '${type}' in subject name string`);
    return [type, value.replace(/\\(.)/gs, '$1')];
  });
  return toAttributes(io, entries);
}

const USAGES: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  keyUsage: {
    digitalSignature: 'Digital Signature',
    nonRepudiation: 'Non Repudiation',
    keyEncipherment: 'Key Encipherment',
    dataEncipherment: 'Data Encipherment',
    keyAgreement: 'Key Agreement',
    keyCertSign: 'Certificate Sign',
    cRLSign: 'CRL Sign',
  },
  extendedKeyUsage: {
    ...PURPOSES,
    codeSigning: 'Code Signing',
    emailProtection: 'E-mail Protection',
  },
  // Go ignores Netscape's extensions, so they restrict nothing in Kubernetes.
  nsCertType: {
    client: 'SSL Client',
    server: 'SSL Server',
    email: 'S/MIME',
    objsign: 'Object Signing',
    sslCA: 'SSL CA',
    emailCA: 'S/MIME CA',
    objCA: 'Object Signing CA',
  },
};

/** The key identifiers of a certificate's subject and issuer. */
export type KeyIds = Readonly<Record<'subjectKeyIdentifier' | 'authorityKeyIdentifier', string>>;

const IP_ADDRESS = /^(\d+(\.\d+){3}|[\da-f:]*:[\da-f:]*)$/i;

/** Returns one item of an extension's list as OpenSSL prints it, or undefined if it is invalid. */
function formatItem(extension: string, item: string): string | undefined {
  const [type = '', value = ''] = splitOnce(item, ':').map((part) => part?.trim());
  if (extension === 'basicConstraints')
    return /^(CA|pathlen)$/.test(type) ? `${type}:${value.toUpperCase()}` : undefined;
  if (extension !== 'subjectAltName') return getOwn(USAGES[extension] ?? {}, item);
  // A section numbers its names, as in `DNS.1`.
  const kind = type.replace(/\.\d+$/, '');
  if (kind === 'IP') return IP_ADDRESS.test(value) ? `IP Address:${value}` : undefined;
  return /^(DNS|email|URI)$/.test(kind) && value !== '' ? `${kind}:${value}` : undefined;
}

export function readExtensions(config: Config, section: string, keys: KeyIds): Extensions {
  const reject = () => fail(`Error checking extension section ${section}`);
  // An item `@NAME` expands to the entries of the section NAME.
  const readItemsOf = (other: string) =>
    (config.get(other) ?? reject()).map((entry) => entry.join(':'));
  const entries = (config.get(section) ?? reject()).map(([name, text]) => {
    const keyId = getOwn(keys, name);
    if (keyId !== undefined) return [name, formatKeyId(keyId)];
    if (name === 'nsComment') return [name, text];
    if (!/^(basicConstraints|subjectAltName|keyUsage|extendedKeyUsage|nsCertType)$/.test(name))
      throw new UnsimulatedError(`the extension ${name}`);
    const items = text.split(',').map((item) => item.trim());
    const values = items
      .filter((item) => item !== 'critical')
      .flatMap((item) => (item.startsWith('@') ? readItemsOf(item.slice(1)) : item))
      .map((item) => formatItem(name, item) ?? reject());
    return [name, `${items.includes('critical') ? 'critical,' : ''}${values.join(', ')}`];
  });
  return Object.fromEntries(entries);
}
