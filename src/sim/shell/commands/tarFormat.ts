/** The bytes of a tar archive (POSIX pax, "ustar Interchange Format"). */

import { fromByteString, toByteString } from '../../text/bytes';
import { getMode } from '../files';
import { UnsimulatedError } from '../limits';
import type { FileEntry } from '../types';

export interface Member {
  /** That of a directory ends with a slash. */
  readonly name: string;
  readonly entry: FileEntry;
}

const BLOCK_BYTES = 512;
const RECORD_BYTES = 20 * BLOCK_BYTES;
const TYPE_FLAGS = { file: '0', link: '2', directory: '5' } as const;

const padTo = (bytes: string, unit: number) =>
  bytes.padEnd(Math.ceil(bytes.length / unit) * unit, '\0');
const formatOctal = (value: number, width: number) =>
  `${value.toString(8).padStart(width - 1, '0')}\0`;

function formatMember({ name, entry }: Member): string {
  const bytes = toByteString(entry.text ?? '');
  const [content, target] = entry.kind === 'link' ? ['', bytes] : [bytes, ''];
  const [, prefix = '', base] = /^(?:(.{1,155})\/)??(.{1,100})$/s.exec(toByteString(name)) ?? [];
  if (base === undefined || target.length > 100)
    throw new UnsimulatedError(`so long a name in an archive (${name})`);
  const start = [
    base.padEnd(100, '\0'),
    ...[getMode(entry), entry.uid ?? 0, entry.gid ?? 0].map((id) => formatOctal(id % 8 ** 7, 8)),
    formatOctal(content.length, 12),
    formatOctal(Math.floor((entry.modifiedAt ?? 0) / 1e6), 12),
  ].join('');
  const end = `${TYPE_FLAGS[entry.kind]}${target.padEnd(100, '\0')}${'ustar\x0000'.padEnd(88, '\0')}${prefix}`;
  const sum = [...`${start}        ${end}`].reduce((all, byte) => all + byte.charCodeAt(0), 0);
  return padTo(`${start}${formatOctal(sum, 7)} ${end}`, BLOCK_BYTES) + padTo(content, BLOCK_BYTES);
}

export function formatArchive(members: readonly Member[]): string {
  const bytes = members.map(formatMember).join('') + '\0'.repeat(2 * BLOCK_BYTES);
  return fromByteString(padTo(bytes, RECORD_BYTES));
}

/** Returns null for a text that is no archive. */
export function parseArchive(text: string): Member[] | null {
  const bytes = toByteString(text);
  const members: Member[] = [];
  for (let at = 0; at < bytes.length && bytes[at] !== '\0'; ) {
    const read = (offset: number, width: number) =>
      fromByteString(bytes.slice(at + offset, at + offset + width).split('\0', 1)[0] ?? '');
    const readOctal = (offset: number, width: number) => Number.parseInt(read(offset, width), 8);
    const [size, seconds] = [readOctal(124, 12), readOctal(136, 12)];
    const [mode, uid, gid] = [readOctal(100, 8), readOctal(108, 8), readOctal(116, 8)];
    const start = at + BLOCK_BYTES;
    const isValid = [size, seconds, mode, uid, gid].every((number) => number >= 0);
    if (read(257, 5) !== 'ustar' || !isValid || start + size > bytes.length) return null;
    const kind = (['file', 'link', 'directory'] as const).find(
      (other) => TYPE_FLAGS[other] === read(156, 1),
    );
    if (kind === undefined) throw new UnsimulatedError(`the type '${read(156, 1)}' in an archive`);
    const content =
      kind === 'link' ? read(157, 100) : fromByteString(bytes.slice(start, start + size));
    members.push({
      name: [read(345, 155), read(0, 100)].filter(Boolean).join('/'),
      entry: {
        ...{ kind, mode: mode & 0o7777, uid, gid, modifiedAt: seconds * 1e6 },
        ...(kind !== 'directory' && { text: content }),
      },
    });
    at = start + Math.ceil(size / BLOCK_BYTES) * BLOCK_BYTES;
  }
  return members;
}
