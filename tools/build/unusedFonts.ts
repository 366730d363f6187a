/** Ends the range of Hangul in regular expressions, and is in no word. */
const LAST_SYLLABLE = '힣';

/**
 * Returns the Pretendard subsets that have none of a text's recurring characters. A syllable that
 * occurs once is not worth a subset of 35 KB, and gets the system's font without a network.
 */
export function listUnusedFonts(css: string, text: string): string[] {
  const characters = (text.match(/\P{ASCII}/gu) ?? []).join('').replaceAll(LAST_SYLLABLE, '');
  const recurring = [...new Set(characters)].filter(
    (character) => characters.indexOf(character) !== characters.lastIndexOf(character),
  );
  const used = ['a', ...recurring].map((character) => character.codePointAt(0) ?? 0);
  const isUsed = (range: string) => {
    const [from = '', to = from] = range.trim().slice('U+'.length).split('-');
    const first = Number.parseInt(from.replaceAll('?', '0'), 16);
    const last = Number.parseInt(to.replaceAll('?', 'F'), 16);
    return used.some((code) => code >= first && code <= last);
  };
  const faces = css.matchAll(/url\(\.\/(Pretendard[^)]+)\)[^}]*unicode-range:([^;}]+)/g);
  return [...faces].flatMap(([, name = '', ranges = '']) =>
    ranges.split(',').some(isUsed) ? [] : name,
  );
}
