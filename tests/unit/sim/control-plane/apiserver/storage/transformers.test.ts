/** Expected values follow "Encrypting Confidential Data at Rest" in the Kubernetes docs. */

import { expect, test } from 'vitest';
import {
  type EncryptionConfig,
  type EncryptionKey,
  getTransformError,
  getWriteKey,
} from '../../../../../../src/sim/control-plane/apiserver/storage/transformers';

const SECRETS = { apiVersion: 'v1', resource: 'secrets' };
const key = (name: string, digest = name): EncryptionKey => ({ provider: 'aescbc', name, digest });
const [OLD, NEW] = [key('old'), key('new')];

test.each<[title: string, config: EncryptionConfig, used: EncryptionKey | null]>([
  ['the first key', { 'secrets.': [NEW, OLD] }, NEW],
  ['no key if identity comes first', { 'secrets.': [null, OLD] }, null],
  ['no key if they are exempt from a wildcard', { 'secrets.': [null], '*.*': [NEW] }, null],
  ["their group's key before that of all groups", { '*.': [OLD], '*.*': [NEW] }, OLD],
  ['no key of another group', { '*.apps': [NEW] }, null],
])('Secrets are written with %s', (_, config, used) =>
  expect(getWriteKey(config, SECRETS)).toBe(used),
);

test.each<
  [
    title: string,
    keys: (EncryptionKey | null)[] | null,
    used: EncryptionKey | null,
    isRead: boolean,
  ]
>([
  ['any listed key reads its values', [NEW, OLD], OLD, true],
  ['a removed key reads nothing', [NEW, null], OLD, false],
  ['a key with the same name and another secret reads nothing', [key('old', 'other')], OLD, false],
  ['plain values are read by identity', [NEW, null], null, true],
  ['plain values are not read without identity', [NEW], null, false],
  ['encrypted values are not read without a configuration', null, OLD, false],
])('%s', (_, keys, used, isRead) => {
  expect(getTransformError(keys ? { 'secrets.': keys } : undefined, SECRETS, used) === '').toBe(
    isRead,
  );
});
