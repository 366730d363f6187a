import { describe, expect, test } from 'vitest';
import { DAY, parseCertificates } from '../../../../../src/sim/kube/api/pki/certificates';
import {
  type OpensslCommand,
  parseCall,
} from '../../../../../src/sim/machines/kubeadm/openssl/command';
import {
  getSetting,
  parseConfig,
  parseSubject,
  readExtensions,
} from '../../../../../src/sim/machines/kubeadm/openssl/config';
import { KEY_COMMANDS } from '../../../../../src/sim/machines/kubeadm/openssl/keys';
import { req } from '../../../../../src/sim/machines/kubeadm/openssl/req';
import { verify } from '../../../../../src/sim/machines/kubeadm/openssl/verify';
import { x509 } from '../../../../../src/sim/machines/kubeadm/openssl/x509';
import { ToolBench } from '../../../../support/toolBench';

const COMMANDS: Record<string, OpensslCommand> = { ...KEY_COMMANDS, req, verify, x509 };

/** Returns the exit code. */
function openssl(bench: ToolBench, line: string): number {
  const [name = '', ...args] = line.split(' ');
  const command = COMMANDS[name] as OpensslCommand;
  const result = command.run(parseCall(name, command, args, bench.io));
  return typeof result === 'number' ? result : bench.run(result);
}

const SIGN = 'x509 -req -in jane.csr -CA ca.crt -CAkey ca.key -out jane.crt';

/** Has a CA that lasts 100 days, and a request with an alternative name. */
function createBench(): ToolBench {
  const bench = new ToolBench();
  openssl(bench, 'req -x509 -nodes -keyout ca.key -subj /CN=ca -days 100 -out ca.crt');
  openssl(
    bench,
    'req -new -nodes -keyout jane.key -subj /CN=jane/O=dev -addext subjectAltName=DNS:a -out jane.csr',
  );
  return bench;
}

test.each([
  ['', { commonName: 'jane', organizations: ['dev'], names: [], isCa: false, notAfter: 30 * DAY }],
  [' -days 2 -set_serial 256', { notAfter: 2 * DAY, serial: '0100' }],
  [' -copy_extensions copy', { names: ['a'] }],
])('signing with%s', (options, expected) => {
  const bench = createBench();
  openssl(bench, SIGN + options);
  expect(parseCertificates(bench.io.read('jane.crt') ?? '')).toMatchObject([expected]);
});

test('only a key is private to its owner', () => {
  const { files } = createBench();
  expect([files['/root/ca.key']?.mode, files['/root/ca.crt']?.mode]).toEqual([0o600, undefined]);
});

test.each([
  ['verify -CAfile ca.crt jane.crt', 0, 0, 'jane.crt: OK'],
  ['verify -CAfile ca.crt jane.crt', 31, 2, 'error 10 at 0 depth'],
  ['verify jane.crt', 0, 2, 'error 20 at 0 depth'],
  ['verify ca.crt', 0, 2, 'error 18 at 0 depth'],
  ['verify -CAfile ca.crt ca.crt missing.crt', 0, 2, 'ca.crt: OK'],
  ['x509 -in jane.crt -checkend 86400', 28, 0, 'will not expire'],
  ['x509 -in jane.crt -checkend 86400', 30, 1, 'will expire'],
  ['x509 -in jane.crt -noout -issuer -subject', 0, 0, 'issuer=CN=ca\nsubject=CN=jane, O=dev\n'],
  ['x509 -in ca.crt -text', 0, 0, 'X509v3 Basic Constraints: critical\n'],
  ['req -in jane.csr -text', 0, 0, 'Public-Key: (2048 bit)'],
])('%s on day %d exits with %d', (line, day, code, output) => {
  const bench = createBench();
  openssl(bench, SIGN);
  bench.now = day * DAY;
  expect(openssl(bench, line)).toBe(code);
  expect(bench.stdout + bench.stderr).toContain(output);
});

test.each([
  ['genrsa 511', 'Error setting RSA length'],
  ['genrsa -out /missing/key', 'for writing, No such file or directory'],
  ['req -new -subj /CN=a', 'a key with a pass phrase'],
  ['x509 -in', 'Option -in needs a value'],
  ['x509 ca.crt', 'Extra option: "ca.crt"'],
  [`${SIGN} -CAkey jane.key`, 'do not match'],
  [`${SIGN} -days -1`, 'end date before start date'],
  ['x509 -req -in jane.csr', 'We need a private key'],
])('%s is refused', (line, message) => {
  expect(() => openssl(createBench(), line)).toThrow(message);
});

describe('a subject', () => {
  const parse = (text: string) =>
    parseSubject(new ToolBench().io, text).map((pair) => pair.join('='));

  test.each([
    ['/commonName=a+O=b', ['CN=a', 'O=b']],
    [String.raw`/CN=a\/b`, ['CN=a/b']],
    ['/CN=a/O=/X=b', ['CN=a']],
    [`/CN=${'a'.repeat(64)}`, [`CN=${'a'.repeat(64)}`]],
  ])('%s has %j', (text, attributes) => {
    expect(parse(text)).toEqual(attributes);
  });

  test.each(['CN=a', '/CN', '/C=USA', `/CN=${'a'.repeat(65)}`])('%s is refused', (text) => {
    expect(() => parse(text)).toThrow(/^req: /);
  });
});

describe('a configuration file', () => {
  const read = (text: string) =>
    readExtensions(parseConfig(text), 'default', {
      subjectKeyIdentifier: 'ab01',
      authorityKeyIdentifier: 'cd02',
    });

  test('drops comments and quotes, and a later line wins', () => {
    expect(getSetting(parseConfig('[ req ]\na = 1\na = "2" # note'), 'req', 'a')).toBe('2');
  });

  test.each([
    ['subjectAltName = @alt\n[alt]\nDNS.1 = a\nIP.1 = 10.0.0.1', 'DNS:a, IP Address:10.0.0.1'],
    ['basicConstraints = critical, CA:true', 'critical,CA:TRUE'],
    ['extendedKeyUsage = clientAuth', 'TLS Web Client Authentication'],
    ['authorityKeyIdentifier = keyid', 'CD:02'],
  ])('%j gives %s', (text, value) => {
    expect(Object.values(read(text))).toEqual([value]);
  });

  test.each(['subjectAltName = IP:host', 'subjectAltName = @none', 'keyUsage = clientAuth'])(
    '%s is refused',
    (text) => {
      expect(() => read(text)).toThrow('Error checking extension section');
    },
  );
});
