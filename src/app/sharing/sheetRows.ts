/** What a panel says, as rows: its tables as they stand on the page, or what its marks tell a screen reader. */

type Rows = readonly (readonly string[])[];

export const TABLES = 'table, [role="grid"], [role="table"]';
export const MARKS = '[data-entity][aria-label]';

/** RFC 4180. Without the mark at its head Excel reads Korean as Latin-1. */
export function csvOf(rows: Rows): string {
  return `\uFEFF${rows.map((row) => `${row.map(quoted).join(',')}\r\n`).join('')}`;
}

function quoted(cell: string): string {
  // Names and values come from strangers' links, and a spreadsheet would run them as formulas.
  const text = /^(?:[=@]|[+-].*[(|!])/.test(cell) ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

export function rowsOfMarks(part: Element): Rows {
  const rows = [...part.querySelectorAll(MARKS)].map((mark) =>
    ['data-entity', 'data-state', 'aria-label'].map((name) => mark.getAttribute(name) ?? ''),
  );
  // One thing may be drawn as several marks.
  const once = new Map(rows.map((row) => [row.join('\n'), row]));
  return [['entity', 'state', 'description'], ...once.values()];
}

export async function rowsOfTable(table: Element): Promise<Rows> {
  if (table instanceof HTMLTableElement) return spread(table);
  const count = Number(table.getAttribute('aria-rowcount'));
  const found: string[][] = [];
  const read = () => {
    for (const [i, row] of [...table.querySelectorAll('[role="row"]')].entries())
      found[Number(row.getAttribute('aria-rowindex') ?? i + 1) - 1] = [...row.children].map(said);
  };
  const isWhole = () => Object.keys(found).length >= count;
  read();
  // A long grid has only the rows that are in view.
  const before = table.scrollTop;
  for (let top = 0; !isWhole() && top < table.scrollHeight; top += table.clientHeight || 1_000) {
    table.scrollTop = top;
    await frames(2);
    read();
  }
  table.scrollTop = before;
  if (!isWhole()) throw new Error('not all rows could be read');
  return found;
}

export async function frames(count: number): Promise<void> {
  for (let i = 0; i < count; i += 1) await new Promise(requestAnimationFrame);
}

/** A cell over several rows or columns stands in the first of them. */
function spread({ rows }: HTMLTableElement): Rows {
  const all = [...rows].map((): string[] => []);
  for (const [y, row] of [...rows].entries()) {
    let x = 0;
    for (const cell of row.cells) {
      while (all[y]?.[x] !== undefined) x += 1;
      for (const [down, line] of all.slice(y, y + Math.max(1, cell.rowSpan)).entries())
        for (let right = 0; right < cell.colSpan; right += 1)
          line[x + right] = down + right === 0 ? said(cell) : '';
    }
  }
  return all.map((row) => Array.from(row, (cell) => cell ?? ''));
}

/** A sign or a bar has its meaning in its name. */
function said(cell: Element): string {
  // biome-ignore lint/performance/useDomNodeTextContent: words in blocks of their own must not run together
  const text = cell instanceof HTMLElement ? cell.innerText.replace(/\s+/g, ' ').trim() : '';
  if (/[\p{L}\p{N}]/u.test(text)) return text;
  const named = cell.matches('[aria-label]') ? cell : cell.querySelector('[aria-label]');
  return named?.getAttribute('aria-label') ?? text;
}
