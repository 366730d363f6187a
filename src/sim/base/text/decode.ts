/** Decodes the bytes of a text file, in the encodings that editors and shells write. */

import { decodeCp949 } from './cp949';

export interface DecodedText {
  /** Without a byte order mark, and with `\n` as the only line end. */
  readonly text: string;
  /** Set if the bytes are neither valid UTF-8 nor UTF-16, so that the encoding is a guess. */
  readonly guess: EncodingGuess | null;
}

export interface EncodingGuess {
  readonly encoding: 'UTF-8' | 'CP949' | 'Windows-1252';
  /** The first line that is not valid UTF-8. */
  readonly line: number;
}

export function decodeText(bytes: Uint8Array): DecodedText {
  const exact = decodeUtf16(bytes) ?? decodeUtf8(bytes);
  if (exact !== null) return { text: normalizeLineEnds(exact), guess: null };
  const lossy = normalizeLineEnds(new TextDecoder().decode(bytes));
  const line = lossy.slice(0, lossy.indexOf('\ufffd')).split('\n').length;
  const [encoding, text] = guessEncoding(bytes, lossy);
  return { text: normalizeLineEnds(text), guess: { encoding, line } };
}

/** Use this in place of `Blob.text()`, which assumes UTF-8. */
export async function decodeBlob(blob: Blob): Promise<DecodedText> {
  return decodeText(new Uint8Array(await blob.arrayBuffer()));
}

export function formatEncodingGuess({ encoding, line }: EncodingGuess): string {
  const reading =
    encoding === 'UTF-8' ? 'its invalid bytes were replaced' : `the file was read as ${encoding}`;
  return `line ${line} is not valid UTF-8, so ${reading}; if letters look wrong, save the file as UTF-8`;
}

/** `\r\r\n` is what a Windows program makes of a line that already ends in `\r\n`. */
export function normalizeLineEnds(text: string): string {
  if (!text.includes('\r')) return text;
  // One replacement of a dump's millions of line ends would need gigabytes of memory.
  const pieces: string[] = [];
  for (let start = 0; start < text.length; ) {
    const end = text.indexOf('\n', start + PIECE_CHARS) + 1 || text.length;
    pieces.push(
      text
        .slice(start, end)
        .split(/\r\r\n|\r\n?/)
        .join('\n'),
    );
    start = end;
  }
  return pieces.join('');
}

const PIECE_CHARS = 1_000_000;

const SAMPLE_BYTES = 512;

/** PowerShell's `>` writes UTF-16. Without a byte order mark, it shows in the zero bytes of ASCII. */
function decodeUtf16(bytes: Uint8Array): string | null {
  const sample = bytes.subarray(0, SAMPLE_BYTES);
  const countZeros = (parity: number) =>
    sample.filter((byte, i) => byte === 0 && i % 2 === parity).length;
  const [even, odd] = [countZeros(0), countZeros(1)];
  const [first, second] = sample;
  if ((first === 0xff && second === 0xfe) || odd > 4 * even + sample.length / 16)
    return new TextDecoder('utf-16le').decode(bytes);
  if ((first === 0xfe && second === 0xff) || even > 4 * odd + sample.length / 16)
    return new TextDecoder('utf-16be').decode(bytes);
  return null;
}

function decodeUtf8(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

/** Bytes 0x80 to 0x9f of Windows-1252. Some Node releases decode them as control characters. */
const WINDOWS_1252_EXTRAS = '€\ufffd‚ƒ„…†‡ˆ‰Š‹Œ\ufffdŽ\ufffd\ufffd‘’“”•–—˜™š›œ\ufffdžŸ';

function guessEncoding(bytes: Uint8Array, lossy: string): [EncodingGuess['encoding'], string] {
  const count = (text: string, pattern: RegExp) => text.length - text.replace(pattern, '').length;
  // A curly quote before a letter is a rare syllable too, so a common one has to be present.
  const hasCommonSyllable = bytes.some(
    (byte, i) => byte >= 0xb0 && byte <= 0xc8 && (bytes[i + 1] ?? 0) > 0xa0,
  );
  const korean = (hasCommonSyllable && decodeCp949(bytes)) || '';
  // Western letters next to each other can form a Hangul syllable, but hardly two in a row.
  if (/[\uac00-\ud7a3]{2}/.test(korean)) return ['CP949', korean];
  if (count(lossy, /[\u0080-\ufffc]/g) > count(lossy, /\ufffd/g)) return ['UTF-8', lossy];
  // Nor do they form one that is a word of its own.
  if (/(?:^|[^a-z])[\uac00-\ud7a3](?![a-z])/i.test(korean)) return ['CP949', korean];
  const western = new TextDecoder('windows-1252')
    .decode(bytes)
    .replace(/[\u0080-\u009f]/g, (char) => WINDOWS_1252_EXTRAS.charAt(char.charCodeAt(0) - 0x80));
  return ['Windows-1252', western];
}
