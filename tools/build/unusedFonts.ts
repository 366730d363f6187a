/** Returns the files of the font subsets in a built style sheet that have no character of `text`. */
export function listUnusedFonts(css: string, text: string): string[] {
  const characters = new Set(['a', ...(text.match(/\P{ASCII}/gu) ?? [])]);
  const used = [...characters].map((character) => character.codePointAt(0) ?? 0);
  const isUsed = (range: string) => {
    const [from = '', to = from] = range.trim().slice('U+'.length).split('-');
    const first = Number.parseInt(from.replaceAll('?', '0'), 16);
    const last = Number.parseInt(to.replaceAll('?', 'F'), 16);
    return used.some((code) => code >= first && code <= last);
  };
  const faces = css.matchAll(/url\(\.\/([^)]+)\)[^}]*unicode-range:([^;}]+)/g);
  return [...faces].flatMap(([, name = '', ranges = '']) =>
    ranges.split(',').some(isUsed) ? [] : name,
  );
}
