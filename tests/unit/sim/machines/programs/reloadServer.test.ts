/** The files that a running kube-apiserver reads again. */

import { expect, test } from 'vitest';
import {
  formatCertificate,
  formatPrivateKey,
  issueCertificate,
} from '../../../../../src/sim/kube/api/pki/certificates';
import { reloadServer } from '../../../../../src/sim/machines/programs/apiserver/reloadServer';

const OLD = issueCertificate({ commonName: 'old' }, null, 0);
const NEW = issueCertificate({ commonName: 'new' }, null, 0);

const HOSTING = {
  certificate: OLD,
  kubeletCertificate: OLD,
  proxyCertificate: OLD,
  clientAuthorities: [OLD],
  authenticationInfo: { 'client-ca-file': 'old', 'requestheader-client-ca-file': 'old' },
  etcd: { certificate: OLD },
};

const FILES: Record<string, string> = {
  '/old.crt': formatCertificate(OLD),
  '/old.key': formatPrivateKey(OLD.keyId),
  '/new/apiserver.crt': formatCertificate(NEW),
  '/new/apiserver.key': formatPrivateKey(NEW.keyId),
};

const KEY_PAIR_FLAGS = {
  serving: ['tls-cert-file', 'tls-private-key-file'],
  kubelet: ['kubelet-client-certificate', 'kubelet-client-key'],
  proxy: ['proxy-client-cert-file', 'proxy-client-key-file'],
  etcd: ['etcd-certfile', 'etcd-keyfile'],
} as const;

/** Each key pair is the old one, unless `changedFlags` names other files. */
function reload(changedFlags: Record<string, string>) {
  const oldPaths = Object.values(KEY_PAIR_FLAGS).flatMap(([certificate, key]) => [
    [certificate, '/old.crt'],
    [key, '/old.key'],
  ]);
  const flags = { ...Object.fromEntries(oldPaths), ...changedFlags };
  const log: string[] = [];
  const startup = {
    state: { hosting: HOSTING },
    getFlag: (name: string) => flags[name] ?? '',
    readFile: (path: string) => FILES[path] ?? new Error(`open ${path}: no such file`),
    log: (line: string) => log.push(line),
  } as unknown as Parameters<typeof reloadServer>[0];
  return { hosting: reloadServer(startup).hosting ?? expect.fail('no settings'), log };
}

function reloadKeyPair(use: keyof typeof KEY_PAIR_FLAGS, base: string) {
  const [certificate, key] = KEY_PAIR_FLAGS[use];
  const { hosting, log } = reload({ [certificate]: `${base}.crt`, [key]: `${base}.key` });
  const certificates = {
    serving: hosting.certificate,
    kubelet: hosting.kubeletCertificate,
    proxy: hosting.proxyCertificate,
    etcd: hosting.etcd.certificate,
  };
  return { certificates, log };
}

const ALL_OLD = { serving: OLD, kubelet: OLD, proxy: OLD, etcd: OLD };

test.each(['serving', 'kubelet', 'proxy', 'etcd'] as const)(
  'a renewed %s certificate replaces only that one',
  (use) => {
    expect(reloadKeyPair(use, '/new/apiserver')).toEqual({
      certificates: { ...ALL_OLD, [use]: NEW },
      log: [],
    });
  },
);

test.each([
  ['serving', OLD, [expect.stringContaining('key failed with : open /gone.crt')]],
  ['kubelet', OLD, []],
  ['proxy', OLD, []],
  ['etcd', null, []],
] as const)('without the files of its %s certificate, only etcd loses it', (use, kept, log) => {
  expect(reloadKeyPair(use, '/gone')).toEqual({ certificates: { ...ALL_OLD, [use]: kept }, log });
});

test('without the flags of a serving certificate, it is read from --cert-dir', () => {
  const { hosting } = reload({ 'tls-cert-file': '', 'cert-dir': '/new' });
  expect(hosting.certificate).toEqual(NEW);
});

test('a new client CA is trusted and published, and the front proxy keeps its own', () => {
  const { hosting } = reload({ 'client-ca-file': '/new/apiserver.crt' });
  expect(hosting.clientAuthorities).toEqual([NEW]);
  expect(hosting.authenticationInfo).toEqual({
    'client-ca-file': formatCertificate(NEW),
    'requestheader-client-ca-file': 'old',
  });
});

test('a client CA file without a certificate changes nothing', () => {
  expect(reload({ 'client-ca-file': '/old.key' }).hosting).toEqual(HOSTING);
});
