/** Formats the pieces of Markdown that the reference is made of. */

export function formatTable(
  headings: readonly string[],
  rows: readonly (readonly string[])[],
): string {
  return [headings, headings.map(() => '---'), ...rows]
    .map((cells) => `| ${cells.map((cell) => cell.replaceAll('|', '\\|')).join(' | ')} |`)
    .join('\n');
}

export function formatCode(items: readonly unknown[]): string {
  return items.map((item) => `\`${item}\``).join(', ');
}

/** Links to a heading by the anchor that GitHub gives it. `page` is '' for the same page. */
export function formatLink(text: string, page: string, heading: string): string {
  const anchor = heading
    .toLowerCase()
    .replace(/[^\w -]/g, '')
    .replaceAll(' ', '-');
  return `[${text}](${page}#${anchor})`;
}
