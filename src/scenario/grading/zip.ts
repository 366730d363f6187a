/** Unpacks zip archives within limits. The layout is that of PKWARE's APPNOTE.TXT, section 4.3. */

import { Inflate } from 'fflate';
import { decodeText } from '../../sim/text/decode';

export const ZIP_LIMITS = { megabytes: 200, entries: 10_000, depth: 3 };

/** What an archive, together with the archives in it, may still unpack. */
export interface ZipBudget {
  bytes: number;
  entries: number;
}

export class ZipLimitError extends Error {}

const IN_ZIP64_FIELD = 0xffff_ffff;
/** Inflates to at most 16 MB, which bounds the work on an entry that understates its size. */
const CHUNK_BYTES = 16_384;

export function createZipBudget(): ZipBudget {
  return { bytes: ZIP_LIMITS.megabytes * 1024 * 1024, entries: ZIP_LIMITS.entries };
}

export function isZip(bytes: Uint8Array): boolean {
  return String.fromCharCode(...bytes.subarray(0, 4)) === 'PK\x03\x04';
}

/** Checks the limits before it unpacks anything. Throws if the archive is damaged or encrypted. */
export function unzip(bytes: Uint8Array, budget: ZipBudget): [path: string, data: Uint8Array][] {
  const entries = readDirectory(bytes, budget.entries);
  const total = entries.reduce((sum, { size, data }) => sum + Math.max(size, data.length), 0);
  if (total > budget.bytes) throw new ZipLimitError();
  budget.bytes -= total;
  budget.entries -= entries.length;
  return entries
    .filter(({ path }) => !path.endsWith('/'))
    .map(({ path, size, data, isStored }) => [path, isStored ? data : inflate(data, size, budget)]);
}

function readDirectory(bytes: Uint8Array, maxEntries: number) {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const u16 = (at: number) => view.getUint16(at, true);
  const u32 = (at: number) => view.getUint32(at, true);
  const u64 = (at: number) => Number(view.getBigUint64(at, true));
  let end = bytes.length - 22;
  while (u32(end) !== 0x0605_4b50) {
    end -= 1;
    if (end < bytes.length - 22 - 0xffff) throw new Error('the directory is missing');
  }
  const end64 = u32(end - 20) === 0x0706_4b50 ? u64(end - 12) : null;
  const length = end64 === null ? u16(end + 10) : u64(end64 + 32);
  if (length > maxEntries) throw new ZipLimitError();
  let next = end64 === null ? u32(end + 16) : u64(end64 + 48);
  return Array.from({ length }, () => {
    const at = next;
    const [isEncrypted, method] = [u16(at + 8) & 1, u16(at + 10)];
    if (u32(at) !== 0x0201_4b50 || isEncrypted || (method !== 0 && method !== 8))
      throw new Error('an entry cannot be read');
    const nameEnd = at + 46 + u16(at + 28);
    const extraEnd = nameEnd + u16(at + 30);
    next = extraEnd + u16(at + 32);
    let zip64 = nameEnd;
    while (zip64 < extraEnd && u16(zip64) !== 1) zip64 += 4 + u16(zip64 + 2);
    let wideCount = 0;
    const widen = (value: number) =>
      value === IN_ZIP64_FIELD ? u64(zip64 + 4 + 8 * wideCount++) : value;
    const [size, packed, header] = [widen(u32(at + 24)), widen(u32(at + 20)), widen(u32(at + 42))];
    const start = header + 30 + u16(header + 26) + u16(header + 28);
    const path = decodeText(bytes.subarray(at + 46, nameEnd)).text.replaceAll('\\', '/');
    return { path, size, data: bytes.subarray(start, start + packed), isStored: method === 0 };
  });
}

function inflate(data: Uint8Array, size: number, budget: ZipBudget): Uint8Array {
  const result = new Uint8Array(size);
  let filled = 0;
  const stream = new Inflate((chunk) => {
    if (filled + chunk.length > size) {
      budget.bytes -= chunk.length;
      throw new Error('an entry is larger than it says');
    }
    result.set(chunk, filled);
    filled += chunk.length;
  });
  for (let at = 0; at < data.length && filled < size; at += CHUNK_BYTES)
    stream.push(data.subarray(at, at + CHUNK_BYTES), at + CHUNK_BYTES >= data.length);
  return result;
}
