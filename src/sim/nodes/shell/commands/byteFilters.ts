/** Filters that show binary data. */

import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { bytesToHex } from '@noble/hashes/utils.js';
import { toByteString } from '../../../base/text/bytes';
import { UnsimulatedError } from '../limits';
import { type FilterFactory, type FilterIo, mapText, parseCount } from './filter';
import { parseOptions } from './options';

const toHex = (value: number, width: number) => value.toString(16).padStart(width, '0');
const listHex = (bytes: string) => [...bytes].map((byte) => toHex(byte.charCodeAt(0), 2));
const toPrintable = (bytes: string) => bytes.replace(/[^ -~]/g, '.');
const splitRows = (bytes: string): string[] => bytes.match(/.{1,16}/gs) ?? [];

function mapBytes(io: FilterIo, files: readonly string[], toLines: (bytes: string) => string[]) {
  return mapText(io, files, (text) => {
    io.charge(text.length * 2);
    return toLines(toByteString(text))
      .map((line) => `${line}\n`)
      .join('');
  });
}

function defineChecksum(hash: (bytes: Uint8Array) => Uint8Array): FilterFactory {
  return (io) => ({
    files: parseOptions(io, '').operands,
    needsWholeInput: true,
    push(text, file) {
      const bytes = Uint8Array.from(toByteString(text), (byte) => byte.charCodeAt(0));
      io.out(`${bytesToHex(hash(bytes))}  ${file ?? '-'}\n`);
      return false;
    },
  });
}

export const BYTE_FILTERS: Readonly<Record<string, FilterFactory>> = {
  md5sum: defineChecksum(md5),
  sha1sum: defineChecksum(sha1),
  sha256sum: defineChecksum(sha256),
  hexdump(io) {
    const options = parseOptions(io, 'C,canonical v n=');
    if (!options.has('C')) throw new UnsimulatedError('hexdump without -C');
    return mapBytes(io, options.operands, (all) => {
      const bytes = all.slice(0, parseCount(options.get('n') ?? `${all.length}`));
      const lines = splitRows(bytes).flatMap((row, i, rows) => {
        if (row === rows[i - 1] && !options.has('v')) return row === rows[i - 2] ? [] : '*';
        const hex = listHex(row).toSpliced(8, 0, '').join(' ');
        return `${toHex(i * 16, 8)}  ${hex.padEnd(48)}  |${toPrintable(row)}|`;
      });
      return bytes === '' ? [] : [...lines, toHex(bytes.length, 8)];
    });
  },
  strings(io) {
    const options = parseOptions(io, 'a n=');
    const shortest = parseCount(options.get('n') ?? '4');
    return mapBytes(io, options.operands, (bytes) =>
      (bytes.match(/[\t -~]+/g) ?? []).filter(({ length }) => length >= shortest),
    );
  },
  xxd(io) {
    const options = parseOptions(io, 'p');
    return mapBytes(io, options.operands, (bytes) =>
      options.has('p')
        ? (bytes.match(/.{1,30}/gs) ?? []).map((row) => listHex(row).join(''))
        : splitRows(bytes).map((row, i) => {
            const hex = listHex(row).join('').replace(/.{4}/g, '$& ');
            return `${toHex(i * 16, 8)}: ${hex.padEnd(40)} ${toPrintable(row)}`;
          }),
    );
  },
};
