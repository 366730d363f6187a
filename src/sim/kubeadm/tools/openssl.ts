/** `openssl x509`, with the output of OpenSSL 3.0. */

import { formatDate } from '../../shell/commands/format';
import { CommandError, getOwn, UnsimulatedError } from '../../shell/limits';
import { runAtOnce, type Tool, type ToolIo } from '../../terminal/tool';
import {
  type Certificate,
  deriveHex,
  formatCertificate,
  formatKeyId,
  formatPublicKey,
  isIpAddress,
  parseCertificates,
} from '../pki/certificates';
import { getTime, printLines, SECOND } from './machine';

const formatTime = (time: number) => formatDate('%b %e %H:%M:%S %Y GMT', time);
const formatSubject = ({ organizations, commonName }: Certificate) =>
  [...organizations.map((name) => `O = ${name}`), `CN = ${commonName}`].join(', ');
const formatName = (name: string) =>
  isIpAddress(name) ? `IP Address:${name.replace(/^::/, '0:'.repeat(7))}` : `DNS:${name}`;

/** Two lines for each extension; without `wanted`, for all. */
function formatExtensions(
  { isCa, usages, names, keyId, issuerKeyId }: Certificate,
  wanted?: readonly string[],
): string[] {
  const purposes = usages.map(
    (usage) => `TLS Web ${usage === 'serverAuth' ? 'Server' : 'Client'} Authentication`,
  );
  return Object.entries({
    keyUsage: [
      'Key Usage: critical',
      `Digital Signature, Key Encipherment${isCa ? ', Certificate Sign' : ''}`,
    ],
    extendedKeyUsage: ['Extended Key Usage: ', purposes.join(', ')],
    basicConstraints: ['Basic Constraints: critical', isCa ? 'CA:TRUE' : 'CA:FALSE'],
    subjectKeyIdentifier: ['Subject Key Identifier: ', isCa && formatKeyId(keyId)],
    authorityKeyIdentifier: ['Authority Key Identifier: ', !isCa && formatKeyId(issuerKeyId)],
    subjectAltName: ['Subject Alternative Name: ', names.map(formatName).join(', ')],
  }).flatMap(([name, [title, value]]) =>
    value && (wanted?.includes(name) ?? true) ? [`X509v3 ${title}`, `    ${value}`] : [],
  );
}

function formatText(certificate: Certificate): string {
  const { serial, issuer, notBefore, notAfter } = certificate;
  return `Certificate:
    Data:
        Version: 3 (0x2)
        Serial Number: ${BigInt(`0x${serial}`)} (0x${serial})
        Signature Algorithm: sha256WithRSAEncryption
        Issuer: CN = ${issuer}
        Validity
            Not Before: ${formatTime(notBefore)}
            Not After : ${formatTime(notAfter)}
        Subject: ${formatSubject(certificate)}
        Subject Public Key Info:
            Public Key Algorithm: rsaEncryption
                Public-Key: (2048 bit)
        X509v3 extensions:
            ${formatExtensions(certificate).join('\n            ')}
    Signature Algorithm: sha256WithRSAEncryption
    Signature Value:
        (Orrery does not simulate the bytes of keys and signatures)`;
}

const PRINTERS: Readonly<Record<string, (certificate: Certificate, value: string) => string>> = {
  text: formatText,
  subject: (certificate) => `subject=${formatSubject(certificate)}`,
  issuer: ({ issuer }) => `issuer=CN = ${issuer}`,
  startdate: ({ notBefore }) => `notBefore=${formatTime(notBefore)}`,
  enddate: ({ notAfter }) => `notAfter=${formatTime(notAfter)}`,
  serial: ({ serial }) => `serial=${serial.toUpperCase()}`,
  pubkey: ({ keyId }) => formatPublicKey(keyId).trimEnd(),
  fingerprint: (certificate) =>
    `SHA1 Fingerprint=${formatKeyId(deriveHex(JSON.stringify(certificate), 40))}`,
  ext: (certificate, names) =>
    formatExtensions(certificate, names.split(',')).join('\n') || 'No extensions in certificate',
};

/** The options, in the order in which they print. */
function readOptions(args: readonly string[]): Map<string, string> {
  const options = new Map<string, string>();
  const rest = [...args];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    if (!word.startsWith('-'))
      throw new CommandError(`x509: Extra option: "${word}"; write -in FILE`);
    const [name = '', attached] = word.replace(/^--?/, '').split(/=(.*)/s);
    const value = ['in', 'ext', 'checkend'].includes(name) ? (attached ?? rest.shift()) : '';
    if (value === undefined) throw new CommandError(`x509: Option -${name} needs a value`);
    if (name === 'checkend' && !/^-?\d+$/.test(value))
      throw new CommandError(`x509: Can't parse "${value}" as a number`);
    if (name === 'dates') options.set('startdate', '').set('enddate', '');
    else if (value || name === 'noout' || getOwn(PRINTERS, name)) options.set(name, value);
    else throw new UnsimulatedError(`openssl x509 ${word}`);
  }
  return options;
}

function runX509(options: ReadonlyMap<string, string>, io: ToolIo): number {
  const path = options.get('in');
  const text = path === undefined ? (io.read('-') ?? '') : io.read(path);
  const [certificate] = parseCertificates(text ?? '');
  if (certificate === undefined) {
    if (/BEGIN CERTIFICATE-+\s+MI/.test(text ?? ''))
      throw new UnsimulatedError('reading a certificate that kubeadm has not issued');
    const problem = text === undefined ? 'open file or uri for loading' : 'read';
    io.err(
      `Could not ${problem} certificate from ${path ?? '<stdin>'}\nUnable to load certificate\n`,
    );
    return 1;
  }
  printLines(
    io,
    ...[...options].flatMap(([name, value]) => PRINTERS[name]?.(certificate, value) ?? []),
  );
  if (options.has('checkend')) {
    const expires = certificate.notAfter < getTime(io) + Number(options.get('checkend')) * SECOND;
    printLines(io, `Certificate will ${expires ? '' : 'not '}expire`);
    return Number(expires);
  }
  if (!options.has('noout')) io.out(formatCertificate(certificate));
  return 0;
}

export const openssl: Tool = {
  name: 'openssl',
  description: 'Read a certificate: openssl x509 -in FILE -noout -text',
  subcommands: ['x509'],
  run: runAtOnce(([command = 'without x509', ...args], io) => {
    if (command !== 'x509') throw new UnsimulatedError(`openssl ${command}`);
    return runX509(readOptions(args), io);
  }),
};
