/** The compressed parts of a link, and the problem that each kind of damage is reported as. */

import { deflateRawSync } from 'node:zlib';
import { expect, test } from 'vitest';
import {
  decodePayload,
  encodeCommands,
  MAX_PAYLOAD_BYTES,
} from '../../../../src/protocols/link/payload';

const pack = (content: string | Uint8Array) => `1.${deflateRawSync(content).toString('base64url')}`;

test.each([
  ['no version', 'abc', 'truncated'],
  ['half of its data', pack('["some longer text"]').slice(0, 10), 'truncated'],
  ['a later version', '3.abc', 'newer'],
  ["the actions' version outside the actions", '2.abc', 'newer'],
  ['a character outside base64url', '1.ab+c', 'tampered'],
  ['bytes that are not UTF-8', pack(Uint8Array.of(0x22, 0xff, 0x22)), 'tampered'],
  ['a key for the prototype', pack('[{"__proto__":1}]'), 'tampered'],
  ['a byte too many', pack(' '.repeat(MAX_PAYLOAD_BYTES + 1)), 'oversized'],
])('a payload with %s is refused', async (_, text, kind) => {
  expect(await decodePayload(text, 'payload')).toMatchObject({ problem: { kind } });
});

test('a payload survives the line wrapping of a mail', async () => {
  const wrapped = [...pack('[1]')].join('\n ');
  expect(await decodePayload(wrapped, 'payload')).toEqual({ value: [1] });
});

test.each([
  [[[1, 'kubectl', { command: 'kubectl get pods' }]], '2.'],
  [[[1, 'crash', { member: 'e1' }]], '1.'],
])('the actions %j use the format %s', async (actions, prefix) => {
  const text = await encodeCommands(actions);
  expect(text.slice(0, prefix.length)).toBe(prefix);
  expect(await decodePayload(text, 'a')).toEqual({ value: actions });
});
