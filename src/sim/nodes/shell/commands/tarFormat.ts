/** Encodes and decodes tar archives (POSIX pax, "ustar Interchange Format"). */

import { SECOND } from '../../../base/kernel/time';
import { fromByteString, toByteString } from '../../../base/text/bytes';
import type { FileEntry } from '../../../kube/component-base/files';
import { getMode } from '../files';
import { UnsimulatedError } from '../limits';

/** A file, link or directory in an archive. */
export interface Member {
  /** A directory's name ends with a slash. */
  readonly name: string;
  readonly entry: FileEntry;
}

const BLOCK_BYTES = 512;
const RECORD_BYTES = 20 * BLOCK_BYTES;
const TYPE_FLAGS = { file: '0', link: '2', directory: '5' } as const;

/** The fields of a member's header block that are used here. Numbers are written in octal. */
const HEADER = {
  name: { offset: 0, width: 100 },
  mode: { offset: 100, width: 8 },
  uid: { offset: 108, width: 8 },
  gid: { offset: 116, width: 8 },
  size: { offset: 124, width: 12 },
  mtime: { offset: 136, width: 12 },
  checksum: { offset: 148, width: 8 },
  typeFlag: { offset: 156, width: 1 },
  linkName: { offset: 157, width: 100 },
  magic: { offset: 257, width: 5 },
  version: { offset: 263, width: 2 },
  prefix: { offset: 345, width: 155 },
} as const;
type HeaderField = keyof typeof HEADER;

/** A path that is too long for `name` is split at a slash, and its start goes into `prefix`. */
const PREFIX_AND_NAME = /^(?:(.{1,155})\/)??(.{1,100})$/s;
/** A mode, UID or GID is stored modulo this, because its field holds seven octal digits. */
const ID_RANGE = 0o10000000;
const PERMISSION_MASK = 0o7777;

const roundUp = (bytes: number, unit: number) => Math.ceil(bytes / unit) * unit;
const padTo = (bytes: string, unit: number) => bytes.padEnd(roundUp(bytes.length, unit), '\0');
const formatOctal = (value: number, width: number) =>
  `${value.toString(8).padStart(width - 1, '0')}\0`;

function formatHeader(fields: Readonly<Record<HeaderField, string>>): string {
  let block = '';
  for (const [field, { offset }] of Object.entries(HEADER))
    block = block.padEnd(offset, '\0') + fields[field as HeaderField];
  return padTo(block, BLOCK_BYTES);
}

function formatMember({ name, entry }: Member): string {
  const bytes = toByteString(entry.text ?? '');
  const content = entry.kind === 'link' ? '' : bytes;
  const linkName = entry.kind === 'link' ? bytes : '';
  const [, prefix = '', shortName] = PREFIX_AND_NAME.exec(toByteString(name)) ?? [];
  if (shortName === undefined || linkName.length > HEADER.linkName.width)
    throw new UnsimulatedError(`so long a name in an archive (${name})`);
  const fields = {
    name: shortName,
    mode: formatOctal(getMode(entry) % ID_RANGE, HEADER.mode.width),
    uid: formatOctal((entry.uid ?? 0) % ID_RANGE, HEADER.uid.width),
    gid: formatOctal((entry.gid ?? 0) % ID_RANGE, HEADER.gid.width),
    size: formatOctal(content.length, HEADER.size.width),
    mtime: formatOctal(Math.floor((entry.modifiedAt ?? 0) / SECOND), HEADER.mtime.width),
    // The checksum is the sum of the header's bytes, with spaces in its own place.
    checksum: ' '.repeat(HEADER.checksum.width),
    typeFlag: TYPE_FLAGS[entry.kind],
    linkName,
    magic: 'ustar',
    version: '00',
    prefix,
  };
  const sum = [...formatHeader(fields)].reduce((total, byte) => total + byte.charCodeAt(0), 0);
  // Unlike the other numeric fields, the checksum ends with a NUL and a space.
  const checksum = `${formatOctal(sum, HEADER.checksum.width - 1)} `;
  return formatHeader({ ...fields, checksum }) + padTo(content, BLOCK_BYTES);
}

export function formatArchive(members: readonly Member[]): string {
  // Two empty blocks end an archive.
  const bytes = members.map(formatMember).join('') + '\0'.repeat(2 * BLOCK_BYTES);
  return fromByteString(padTo(bytes, RECORD_BYTES));
}

function readField(header: string, field: HeaderField): string {
  const { offset, width } = HEADER[field];
  const [value = ''] = header.slice(offset, offset + width).split('\0', 1);
  return fromByteString(value);
}

/** Returns the archive's members, or null if `text` is not a valid tar archive. */
export function parseArchive(text: string): Member[] | null {
  const bytes = toByteString(text);
  const members: Member[] = [];
  let headerStart = 0;
  while (headerStart < bytes.length && bytes[headerStart] !== '\0') {
    const contentStart = headerStart + BLOCK_BYTES;
    const header = bytes.slice(headerStart, contentStart);
    const readOctal = (field: HeaderField) => Number.parseInt(readField(header, field), 8);
    const [size, mtime] = [readOctal('size'), readOctal('mtime')];
    const [mode, uid, gid] = [readOctal('mode'), readOctal('uid'), readOctal('gid')];
    const hasNumbers = [size, mtime, mode, uid, gid].every((number) => number >= 0);
    const isTruncated = contentStart + size > bytes.length;
    if (readField(header, 'magic') !== 'ustar' || !hasNumbers || isTruncated) return null;
    const typeFlag = readField(header, 'typeFlag');
    const kind = (['file', 'link', 'directory'] as const).find(
      (candidate) => TYPE_FLAGS[candidate] === typeFlag,
    );
    if (kind === undefined) throw new UnsimulatedError(`the type '${typeFlag}' in an archive`);
    const content =
      kind === 'link'
        ? readField(header, 'linkName')
        : fromByteString(bytes.slice(contentStart, contentStart + size));
    members.push({
      name: [readField(header, 'prefix'), readField(header, 'name')].filter(Boolean).join('/'),
      entry: {
        kind,
        mode: mode & PERMISSION_MASK,
        uid,
        gid,
        modifiedAt: mtime * SECOND,
        ...(kind !== 'directory' && { text: content }),
      },
    });
    headerStart = contentStart + roundUp(size, BLOCK_BYTES);
  }
  return members;
}
