import { expect, test } from 'vitest';
import {
  formatCertificate,
  formatPrivateKey,
  issueCertificate,
} from '../../../../../src/sim/kube/api/pki/certificates';
import { orKeep, reloadClientCertificate } from '../../../../../src/sim/machines/programs/reload';

const RENEWED = issueCertificate({ commonName: 'renewed' }, null, 0);
const OTHER = issueCertificate({ commonName: 'other' }, null, 0);

test.each([
  ['new', 'new'],
  [null, 'old'],
  [new Error('unreadable'), 'old'],
])('after loading %s, a program has the %s value', (loaded, expected) => {
  expect(orKeep<string>(loaded, 'old')).toBe(expected);
});

test.each([
  [
    'takes a renewed key pair',
    ['crt', 'key'],
    RENEWED,
    { connection: { credentials: { certificate: RENEWED } } },
  ],
  ['ignores a certificate whose key does not match', ['crt', 'key'], OTHER, {}],
  ['never reloads an embedded certificate', undefined, RENEWED, {}],
])('a client %s', (_, keyPairPaths, { keyId }, expected) => {
  const startup = {
    state: { connection: {}, hosting: { keyPairPaths } },
    readFile: (path: string) =>
      path === 'crt' ? formatCertificate(RENEWED) : formatPrivateKey(keyId),
  } as unknown as Parameters<typeof reloadClientCertificate>[0];
  expect(reloadClientCertificate(startup)).toEqual(expected);
});
