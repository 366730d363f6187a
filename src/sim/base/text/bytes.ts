/**
 * Binary data in the strings of files and pipes. A byte that is not part of valid UTF-8 is held as
 * the lone surrogate U+DC00 plus its value, as in Python's `surrogateescape`.
 */

const ESCAPE_BASE = 0xdc00;
const VALID_SEQUENCES =
  /((?:[\xc2-\xdf]|\xe0[\xa0-\xbf]|\xed[\x80-\x9f]|(?:[\xe1-\xec\xee\xef]|\xf0[\x90-\xbf]|[\xf1-\xf3][\x80-\xbf]|\xf4[\x80-\x8f])[\x80-\xbf])[\x80-\xbf])|[\x80-\xff]/g;

/** Returns one character for each byte, as `btoa` takes them. */
export function toByteString(text: string): string {
  return text.replace(/\P{ASCII}/gu, (char) => {
    const byte = char.charCodeAt(0) - ESCAPE_BASE;
    return String.fromCharCode(
      ...(byte >= 0x80 && byte <= 0xff ? [byte] : new TextEncoder().encode(char)),
    );
  });
}

/** The inverse of `toByteString`. */
export function fromByteString(bytes: string): string {
  return bytes.replace(VALID_SEQUENCES, (byte, sequence?: string) =>
    sequence === undefined
      ? String.fromCharCode(ESCAPE_BASE + byte.charCodeAt(0))
      : decodeURIComponent(
          sequence.replace(/./gs, (char) => `%${char.charCodeAt(0).toString(16)}`),
        ),
  );
}

export function toBytes(text: string): Uint8Array {
  return Uint8Array.from(toByteString(text), (char) => char.charCodeAt(0));
}

export function fromBytes(bytes: Uint8Array): string {
  return fromByteString(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(''));
}

/** Escapes what is not ASCII, such as the name of an RBAC object, because `btoa` takes only bytes. */
export function encodeBase64Url(json: string): string {
  const ascii = json.replace(
    /[^ -~]/g,
    (char) => `\\u${char.charCodeAt(0).toString(16).padStart(4, '0')}`,
  );
  return btoa(ascii).replace(/=+$/, '').replaceAll('+', '-').replaceAll('/', '_');
}
