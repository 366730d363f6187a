/** Expected values follow Go's crypto/x509 and crypto/tls. */

import { expect, test } from 'vitest';
import {
  type Certificate,
  DAY,
  formatCertificate,
  formatPrivateKey,
  formatPublicKey,
  issueCertificate,
  loadKeyPair,
  parseKey,
  verifyCertificate,
} from '../../../../../src/sim/kube/api/pki/certificates';

const now = 20_000 * DAY;
const ca = issueCertificate({ commonName: 'ca' }, null, now);
const namesake = issueCertificate({ commonName: 'ca' }, null, now, 'another key');
const leaf = issueCertificate({ commonName: 'leaf', names: ['*.a.example', '10.0.0.1'] }, ca, now);
const verify = (options: object, roots: readonly Certificate[] = [ca], certificate = leaf) =>
  verifyCertificate(certificate, roots, { now, ...options }) ?? 'valid';

test.each([
  ['the last moment of validity counts', { now: leaf.notAfter }, /^valid/],
  ['a second later it has expired', { now: leaf.notAfter + 1e6 }, /is after/],
  ['kubeadm allows for a clock that is five minutes behind', { now: now - 300e6 }, /^valid/],
  ['it allows for no clock that is further behind', { now: now - 301e6 }, /is before/],
  ['a wildcard stands for one label', { host: 'x.a.example' }, /^valid/],
  [
    'a wildcard does not stand for two labels',
    { host: 'x.y.a.example' },
    /valid for \*.a.example, not/,
  ],
  ['a wildcard needs a label', { host: 'a.example' }, /valid for \*.a.example, not/],
  ['an address is compared with the addresses', { host: '10.0.0.2' }, /valid for 10.0.0.1, not/],
  ['the common name is no host name', { host: 'leaf' }, /not leaf/],
  ['a certificate without usages has all', { usage: 'clientAuth' }, /^valid/],
])('%s', (_, options, expected) => {
  expect(verify(options)).toMatch(expected);
});

test.each([
  ['any CA of a bundle will do', [namesake, ca], /^valid/],
  ['a CA of the same name has another key', [namesake], /unknown authority/],
  ['a CA with the same key needs the same name', [{ ...ca, commonName: 'x' }], /unknown authority/],
  ['only a CA can sign', [{ ...ca, isCa: false }], /unknown authority/],
  ['a certificate in the bundle is trusted itself', [leaf], /^valid/],
])('%s', (_, roots, expected) => {
  expect(verify({}, roots)).toMatch(expected);
});

test('an expired certificate is reported before its names and its issuer', () => {
  expect(verify({ now: now + 400 * DAY, host: 'x' }, [])).toContain('has expired');
});

test('a certificate without addresses says so', () => {
  expect(verify({ host: '10.0.0.1' }, [ca], ca)).toContain("doesn't contain any IP SANs");
});

test('the key belongs to the first certificate of a chain', () => {
  const chain = formatCertificate(leaf) + formatCertificate(ca);
  expect(loadKeyPair(chain, formatPrivateKey(leaf.keyId))).toEqual(leaf);
  expect(String(loadKeyPair(chain, formatPrivateKey(ca.keyId)))).toContain('does not match');
});

test('one file may hold both the certificate and the key', () => {
  const both = formatCertificate(leaf) + formatPrivateKey(leaf.keyId);
  expect(loadKeyPair(both, both)).toEqual(leaf);
});

test('a public key can be read from a private key or a certificate, but not the reverse', () => {
  const texts = [formatPrivateKey(ca.keyId), formatPublicKey(ca.keyId), formatCertificate(ca)];
  expect(texts.map((text) => parseKey(text, 'public'))).toEqual([ca.keyId, ca.keyId, ca.keyId]);
  expect(texts.map((text) => parseKey(text))).toEqual([ca.keyId, undefined, undefined]);
});
