/**
 * Stands in for AES and Secretbox: the real prefix, then noise of the real length. It protects
 * nothing, and is reversible so that a value can be copied out of etcd and put back.
 */

import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes } from '@noble/hashes/utils.js';
import { fromBytes, toBytes } from '../../../base/text/bytes';
import { ENCRYPTED_PREFIX, type EncryptionKey } from './transformers';

const CHECKSUM_SIZE = 8;
const DIGEST_SIZE = 8;

export function scramble(text: string, { provider, name, digest }: EncryptionKey): string {
  const plain = toBytes(text);
  // With the checksum and the digest, this is as long as the IV and padding, or the nonce and tag.
  const padding = { aesgcm: 12, secretbox: 24 }[provider] ?? 16 - (plain.length % 16);
  const body = concatBytes(toBytes(digest), plain, new Uint8Array(padding).fill(padding));
  const checksum = sha256(body).subarray(0, CHECKSUM_SIZE);
  return `${ENCRYPTED_PREFIX}${provider}:v1:${name}:${fromBytes(concatBytes(checksum, mask(body, checksum)))}`;
}

export function unscramble(value: string): { text: string; key: EncryptionKey } {
  const [head = '', provider = '', name = ''] = /^k8s:enc:(\w+):v1:([^:]*):?/.exec(value) ?? [];
  const bytes = toBytes(value.slice(head.length));
  const checksum = bytes.subarray(0, CHECKSUM_SIZE);
  const body = mask(bytes.subarray(CHECKSUM_SIZE), checksum);
  if (sha256(body).subarray(0, CHECKSUM_SIZE).join() !== checksum.join())
    return { text: '', key: { provider, name, digest: '' } };
  return {
    text: fromBytes(body.subarray(DIGEST_SIZE, -(body.at(-1) ?? 0))),
    key: { provider, name, digest: fromBytes(body.subarray(0, DIGEST_SIZE)) },
  };
}

function mask(bytes: Uint8Array, seed: Uint8Array): Uint8Array {
  let block = seed;
  return bytes.map((byte, i) => {
    if (i % 32 === 0) block = sha256(block);
    return byte ^ (block[i % 32] ?? 0);
  });
}
