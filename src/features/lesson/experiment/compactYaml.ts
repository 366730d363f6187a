/** A key, and then the items of its list, each of which is one plain word. */
const WORD_LIST = /^( *)([\w-]+):\n((?:\1- \w[\w.-]*\n)+)(?!\1[- ])/gm;

/** Writes each list of plain words on its key's line, as in `values: [ssd]`. */
export function compactYaml(lines: readonly string[]): string[] {
  const text = lines.map((line) => `${line}\n`).join('');
  const toFlow = (_: string, indent: string, key: string, items: string) =>
    `${indent}${key}: [${items.match(/\w\S*/g)?.join(', ')}]\n`;
  return text.replace(WORD_LIST, toFlow).split('\n').slice(0, -1);
}
