/** Decodes CP949, the encoding of Korean Windows. Node's `euc-kr` lacks its 8,822 rarer syllables. */

/** By the two bytes as one number. */
let characters: ReadonlyMap<number, string> | undefined;

/** Returns null if the bytes are not valid. */
export function decodeCp949(bytes: Uint8Array): string | null {
  characters ??= listCharacters();
  const units = new Uint16Array(bytes.length);
  let length = 0;
  for (let at = 0; at < bytes.length; at += 1) {
    const byte = bytes[at] ?? 0;
    const unit =
      byte < 0x80 ? byte : characters.get(256 * byte + (bytes[++at] ?? 0))?.charCodeAt(0);
    if (unit === undefined) return null;
    units[length++] = unit;
  }
  return new TextDecoder('utf-16le').decode(units.subarray(0, length));
}

/** The syllables that EUC-KR lacks fill the byte pairs that it leaves free, in Unicode's order. */
function listCharacters(): Map<number, string> {
  const range = (first: number, last: number) =>
    Array.from({ length: last - first + 1 }, (_, i) => first + i);
  const eucKr = new TextDecoder('euc-kr');
  const table = new Map([
    [0xa2e6, '€'],
    [0xa2e7, '®'],
  ]);
  const free: number[] = [];
  for (const lead of range(0x81, 0xfd))
    for (const trail of [...range(0x41, 0x5a), ...range(0x61, 0x7a), ...range(0x81, 0xfe)]) {
      const char = Math.min(lead, trail) < 0xa1 ? null : eucKr.decode(Uint8Array.of(lead, trail));
      if (char === null) free.push(256 * lead + trail);
      else if (!/[\ufffd\p{Co}]/u.test(char)) table.set(256 * lead + trail, char);
    }
  const common = new Set(table.values());
  const rare = [...String.fromCharCode(...range(0xac00, 0xd7a3))].filter((it) => !common.has(it));
  for (const [i, syllable] of rare.entries()) table.set(free[i] ?? 0, syllable);
  return table;
}
