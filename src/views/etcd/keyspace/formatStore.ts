/** Formatting of numbers and values for the etcd browser. */

/** Groups digits in threes with a thin space: `1 088`. */
export function formatThousands(count: number): string {
  return String(count).replace(/\B(?=(\d{3})+$)/g, THIN_SPACE);
}

const THIN_SPACE = '\u202f';

/** Microseconds as `5.801 s`. */
export function formatStoreTime(micros: number): string {
  return `${(micros / 1_000_000).toFixed(3)} s`;
}

const BYTE_UNITS = ['B', 'kB', 'MB', 'GB'];

/** Bytes in powers of 1000, as `etcdctl endpoint status` prints them (dustin/go-humanize, Bytes). */
export function formatByteSize(bytes: number): string {
  let [value, unit] = [bytes, 0];
  while (value >= 999.5 && unit < BYTE_UNITS.length - 1) {
    value /= 1000;
    unit += 1;
  }
  const digits = unit === 0 || value >= 9.95 ? value.toFixed(0) : value.toFixed(1);
  return `${digits}${THIN_SPACE}${BYTE_UNITS[unit]}`;
}

/** Formats a percentage such as `0.3 %`. A nonzero share is never shown as zero. */
export function formatShare(part: number, total: number): string {
  const share = total === 0 ? 0 : (100 * part) / total;
  if (share > 0 && share < 0.1) return `<${THIN_SPACE}0.1${THIN_SPACE}%`;
  return `${share >= 10 || share === 0 ? Math.floor(share) : share.toFixed(1)}${THIN_SPACE}%`;
}

/** Formats a lease ID in hexadecimal, as etcdctl does. */
export function formatLeaseId(id: number): string {
  return id === 0 ? '0' : id.toString(16);
}

/**
 * Converts a value to bytes, one per character. A value with characters above 0xff is encoded as
 * UTF-8.
 */
export function toBytes(value: string): Uint8Array {
  for (let i = 0; i < value.length; i += 1)
    if (value.charCodeAt(i) > 0xff) return new TextEncoder().encode(value);
  return Uint8Array.from(value, (char) => char.charCodeAt(0));
}

/** Returns a value as readable text, or null if it is binary. */
export function decodeAsText(value: string): string | null {
  const decoded = decodeUtf8(value);
  return isReadable(decoded) ? decoded : null;
}

function decodeUtf8(value: string): string {
  const codes = Array.from(value, (char) => char.charCodeAt(0));
  if (codes.every((code) => code < 0x80) || codes.some((code) => code > 0xff)) return value;
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(toBytes(value));
  } catch {
    return value;
  }
}

function isReadable(text: string): boolean {
  for (let i = 0; i < text.length; i += 1) {
    const code = text.charCodeAt(i);
    const isControl = code < 0x20 || (code >= 0x7f && code < 0xa0);
    if (isControl && code !== 0x09 && code !== 0x0a && code !== 0x0d) return false;
  }
  return true;
}

/** Formats a value on one line, for lists. */
export function formatValuePreview(value: string): string {
  const text = decodeAsText(value);
  if (text !== null) return text.replace(/\s+/g, ' ');
  const start = [...toBytes(value).slice(0, 12)].map(toHexByte).join(' ');
  return value.length > 12 ? `${start} …` : start;
}

interface HexRow {
  /** Offset of the row's first byte. */
  readonly offset: string;
  readonly bytes: string;
  /** The same bytes as characters, with a dot for unprintable ones. */
  readonly text: string;
}

/** Splits a value into rows like `hexdump -C`. */
export function toHexRows(value: string, perRow = 16): readonly HexRow[] {
  const bytes = toBytes(value);
  const rows: HexRow[] = [];
  for (let position = 0; position < bytes.length; position += perRow) {
    const row = [...bytes.slice(position, position + perRow)];
    rows.push({
      offset: position.toString(16).padStart(8, '0'),
      bytes: row.map(toHexByte).join(' '),
      text: row
        .map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : '.'))
        .join(''),
    });
  }
  return rows;
}

function toHexByte(byte: number): string {
  return byte.toString(16).padStart(2, '0');
}
