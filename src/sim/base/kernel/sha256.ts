/** SHA-256 helpers for strings. */

import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js';

/** Returns the SHA-256 of a string as 64 hex digits. */
export function sha256Hex(text: string): string {
  return bytesToHex(sha256(utf8ToBytes(text)));
}

/** Hashes lines incrementally, appending `end` to each. */
export function createLineHasher(end = '\n'): { add(line: string): void; digest(): string } {
  const hash = sha256.create();
  return {
    add: (line) => {
      hash.update(utf8ToBytes(line + end));
    },
    digest: () => bytesToHex(hash.digest()),
  };
}
