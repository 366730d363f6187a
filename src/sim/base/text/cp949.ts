/**
 * Decodes CP949, the encoding of Korean Windows. CP949 extends EUC-KR by 8,822 rarer syllables,
 * which Node's `euc-kr` decoder lacks.
 */

/** Maps each two-byte code to its character. Built on first use. */
let characters: ReadonlyMap<number, string> | undefined;

const FIRST_NON_ASCII_BYTE = 0x80;
/** EUC-KR uses only bytes from this one up, in both positions. */
const FIRST_EUC_KR_BYTE = 0xa1;
/** Matches what decoders return for an unassigned byte pair: U+FFFD or a private-use character. */
const UNASSIGNED_PATTERN = /[\ufffd\p{Co}]/u;

const FIRST_HANGUL_SYLLABLE = 0xac00;
const LAST_HANGUL_SYLLABLE = 0xd7a3;

const toCode = (lead: number, trail: number): number => 256 * lead + trail;

const range = (first: number, last: number): number[] =>
  Array.from({ length: last - first + 1 }, (_, i) => first + i);

/** Returns null if the bytes are not valid. */
export function decodeCp949(bytes: Uint8Array): string | null {
  characters ??= listCharacters();
  const codeUnits = new Uint16Array(bytes.length);
  let length = 0;
  let position = 0;
  while (position < bytes.length) {
    const lead = bytes[position] ?? 0;
    const isAscii = lead < FIRST_NON_ASCII_BYTE;
    const trail = bytes[position + 1] ?? 0;
    const codeUnit = isAscii ? lead : characters.get(toCode(lead, trail))?.charCodeAt(0);
    if (codeUnit === undefined) return null;
    codeUnits[length] = codeUnit;
    length += 1;
    position += isAscii ? 1 : 2;
  }
  return new TextDecoder('utf-16le').decode(codeUnits.subarray(0, length));
}

/**
 * Builds the table from two-byte codes to characters. CP949 assigns the syllables that EUC-KR
 * lacks, in Unicode order, to the byte pairs outside EUC-KR's range.
 */
function listCharacters(): Map<number, string> {
  // The ranges that CP949 allows for the first and the second byte of a character.
  const leadBytes = range(0x81, 0xfd);
  const trailBytes = [...range(0x41, 0x5a), ...range(0x61, 0x7a), ...range(0x81, 0xfe)];
  const eucKr = new TextDecoder('euc-kr');
  // These two were added to the standard later, and Node's decoder lacks them.
  const table = new Map([
    [0xa2e6, '€'],
    [0xa2e7, '®'],
  ]);
  const freeCodes: number[] = [];
  for (const lead of leadBytes)
    for (const trail of trailBytes) {
      if (lead < FIRST_EUC_KR_BYTE || trail < FIRST_EUC_KR_BYTE) {
        freeCodes.push(toCode(lead, trail));
        continue;
      }
      const character = eucKr.decode(Uint8Array.of(lead, trail));
      if (!UNASSIGNED_PATTERN.test(character)) table.set(toCode(lead, trail), character);
    }
  const eucKrCharacters = new Set(table.values());
  const allSyllables = [
    ...String.fromCharCode(...range(FIRST_HANGUL_SYLLABLE, LAST_HANGUL_SYLLABLE)),
  ];
  const rareSyllables = allSyllables.filter((syllable) => !eucKrCharacters.has(syllable));
  for (const [i, syllable] of rareSyllables.entries()) table.set(freeCodes[i] ?? 0, syllable);
  return table;
}
