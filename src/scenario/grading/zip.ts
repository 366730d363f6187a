/** Unpacks zip archives within limits. The layout is that of PKWARE's APPNOTE.TXT, section 4.3. */

import { Inflate } from 'fflate';
import { decodeText } from '../../sim/base/text/decode';

export const MEGABYTE = 1024 * 1024;
/** `megabytes` is what an archive may unpack beyond its own size. */
export const ZIP_LIMITS = { megabytes: 200, entries: 10_000, depth: 3 };

/** What an archive, together with the archives in it, may still unpack. */
export interface ZipBudget {
  bytes: number;
  entries: number;
}

/** An archive is read in pieces, because a class's attachments can be larger than the memory. */
export interface ZipSource {
  readonly size: number;
  readRange(start: number, end: number): Promise<Uint8Array>;
}

export interface ZipEntry {
  readonly path: string;
  readonly size: number;
  readonly packedSize: number;
  read(): Promise<Uint8Array>;
}

export class ZipLimitError extends Error {}

const IN_ZIP64_FIELD = 0xffff_ffff;
/** Inflates to at most 16 MB, which bounds the work on an entry that understates its size. */
const CHUNK_BYTES = 16_384;
/** The end record with the longest comment, and the Zip64 locator before it. */
const TAIL_BYTES = 22 + 0xffff + 20;
const MAX_DIRECTORY_BYTES = 16 * MEGABYTE;

export function createZipBudget(archiveBytes: number): ZipBudget {
  return { bytes: archiveBytes + ZIP_LIMITS.megabytes * MEGABYTE, entries: ZIP_LIMITS.entries };
}

export function isZip(bytes: Uint8Array): boolean {
  return String.fromCharCode(...bytes.subarray(0, 4)) === 'PK\x03\x04';
}

/** Takes the entries that will be read out of the budget, before any is unpacked. */
export function reserveEntries(entries: readonly ZipEntry[], budget: ZipBudget): void {
  const total = entries.reduce((sum, { size, packedSize }) => sum + Math.max(size, packedSize), 0);
  if (total > budget.bytes) throw new ZipLimitError();
  budget.bytes -= total;
}

/** Unpacks nothing. Throws if the archive is damaged or encrypted. */
export async function listEntries(source: ZipSource, budget: ZipBudget): Promise<ZipEntry[]> {
  const records = await readDirectory(source, budget.entries);
  budget.entries -= records.length;
  // One short name says too little about its encoding, so the unmarked names share one guess.
  const unmarked = records.flatMap(({ name, isUtf8 }) => (isUtf8 ? [10] : [...name, 10]));
  const guessed = decodeText(Uint8Array.from(unmarked)).text.split('\n');
  const entries = records.map(({ name, isUtf8, size, packedSize, offset, isStored }, i) => ({
    path: (isUtf8 ? decodeText(name).text : (guessed[i] ?? '')).replaceAll('\\', '/'),
    size,
    packedSize,
    async read() {
      if (budget.bytes < 0) throw new ZipLimitError();
      const { u16 } = await readFields(source, offset, 30);
      const start = offset + 30 + u16(26) + u16(28);
      const data = await source.readRange(start, start + packedSize);
      return isStored ? data : inflate(data, size, budget);
    },
  }));
  return entries.filter(({ path }) => !path.endsWith('/'));
}

/** Reading a number outside the range throws. */
async function readFields(source: ZipSource, start: number, length: number) {
  const bytes = await source.readRange(start, start + length);
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return {
    bytes,
    u16: (at: number) => view.getUint16(at, true),
    u32: (at: number) => view.getUint32(at, true),
    u64: (at: number) => Number(view.getBigUint64(at, true)),
  };
}

async function findDirectory(source: ZipSource): Promise<{ start: number; length: number }> {
  const tail = await readFields(source, Math.max(0, source.size - TAIL_BYTES), TAIL_BYTES);
  let end = tail.bytes.length - 22;
  while (tail.u32(end) !== 0x0605_4b50) end -= 1;
  if (tail.u32(end - 20) !== 0x0706_4b50)
    return { start: tail.u32(end + 16), length: tail.u16(end + 10) };
  const { u64 } = await readFields(source, tail.u64(end - 12), 56);
  return { start: u64(48), length: u64(32) };
}

async function readDirectory(source: ZipSource, maxEntries: number) {
  const { start, length } = await findDirectory(source);
  if (length > maxEntries || source.size - start > MAX_DIRECTORY_BYTES) throw new ZipLimitError();
  const { bytes, u16, u32, u64 } = await readFields(source, start, source.size - start);
  let next = 0;
  return Array.from({ length }, () => {
    const at = next;
    const [flags, method] = [u16(at + 8), u16(at + 10)];
    const isEncrypted = (flags & 1) !== 0;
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
    return {
      size: widen(u32(at + 24)),
      packedSize: widen(u32(at + 20)),
      offset: widen(u32(at + 42)),
      // Control characters become spaces.
      name: bytes.subarray(at + 46, nameEnd).map((byte) => Math.max(byte, 0x20)),
      isUtf8: (flags & 0x800) !== 0,
      isStored: method === 0,
    };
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
