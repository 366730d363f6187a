/**
 * Binary data in ordinary strings, so that it passes through pipes, files and etcd. Valid UTF-8 is
 * text, and any other byte is a lone surrogate, as in Python's `surrogateescape`.
 */

const ESCAPE_BASE = 0xdc00;
const ESCAPED_BYTE = /([\udc80-\udcff])/u;
/** A well-formed sequence of several bytes (RFC 3629), or else one byte that is not ASCII. */
const HIGH_BYTES =
  /(?:[\xc2-\xdf]|\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|(?:[\xe1-\xec\xee\xef]|\xf0[\x90-\xbf]|\xf4[\x80-\x8f]|[\xf1-\xf3][\x80-\xbf])[\x80-\xbf])?[\x80-\xbf]|[\xc0-\xff]/g;

export function toBytes(text: string): Uint8Array {
  const encoder = new TextEncoder();
  if (!ESCAPED_BYTE.test(text)) return encoder.encode(text);
  return Uint8Array.from(
    text
      .split(ESCAPED_BYTE)
      .flatMap((part, i) => (i % 2 ? part.charCodeAt(0) - ESCAPE_BASE : [...encoder.encode(part)])),
  );
}

export function fromBytes(bytes: Uint8Array): string {
  const decoder = new TextDecoder('utf-8', { ignoreBOM: true });
  return toLatin1(bytes).replace(HIGH_BYTES, (found, at: number) =>
    found.length === 1
      ? String.fromCharCode(ESCAPE_BASE + found.charCodeAt(0))
      : decoder.decode(bytes.subarray(at, at + found.length)),
  );
}

/** One character for each byte, as `btoa` takes them. */
export function toLatin1(bytes: Uint8Array): string {
  return Array.from(bytes, (byte) => String.fromCharCode(byte)).join('');
}

export function fromLatin1(text: string): Uint8Array {
  return Uint8Array.from(text, (character) => character.charCodeAt(0));
}
