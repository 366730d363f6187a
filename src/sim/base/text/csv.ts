/** Writes CSV that spreadsheets open safely. */

/** RFC 4180. Without the byte order mark, Excel reads Korean as Latin-1. */
export function toCsv(rows: readonly (readonly string[])[]): string {
  return `\uFEFF${rows.map((row) => `${row.map(quoteCsvCell).join(',')}\r\n`).join('')}`;
}

function quoteCsvCell(cell: string): string {
  // Names and values can come from untrusted links, and a spreadsheet would run them as formulas.
  const isAmount = /^[+-](?:[\d.]+\s?[a-zµ%]*)?$/.test(cell);
  const text = /^[=@+\-\t\r]/.test(cell) && !isAmount ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}
