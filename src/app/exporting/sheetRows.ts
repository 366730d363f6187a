/** What is on the stage, as rows: a cluster's pods and nodes, a panel's tables, or what its marks tell a screen reader. */

export type Rows = readonly (readonly string[])[];

export const TABLES = 'table, [role="grid"], [role="table"]';
const MARKS = '[data-entity][aria-label]';

/** RFC 4180. Without the mark at its head Excel reads Korean as Latin-1. */
export function csvOf(rows: Rows): string {
  return `\uFEFF${rows.map((row) => `${row.map(quoted).join(',')}\r\n`).join('')}`;
}

/** One object a row. A cell that is a number or a truth value is one here; of two columns with one name the later is numbered. */
export function jsonOf([head = [], ...rows]: Rows): string {
  const names = head.map((name, x) =>
    name !== '' && head.indexOf(name) === x ? name : `${name} ${x + 1}`.trim(),
  );
  const typed = (cell = '') =>
    cell === 'true' ||
    cell === 'false' ||
    (Number.isFinite(Number(cell)) && String(Number(cell)) === cell)
      ? JSON.parse(cell)
      : cell;
  const records = rows.map((row) =>
    Object.fromEntries(names.map((name, x) => [name, typed(row[x])])),
  );
  return `${JSON.stringify(records, null, 2)}\n`;
}

function quoted(cell: string): string {
  // Names and values come from strangers' links, and a spreadsheet would run them as formulas.
  const isAmount = /^[+-](?:[\d.]+\s?[a-zµ%]*)?$/.test(cell);
  const text = /^[=@+\-\t\r]/.test(cell) && !isAmount ? `'${cell}` : cell;
  return /[",\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/** Where nothing in it is a thing of the run, the lines that it says. */
export function rowsOfMarks(part: HTMLElement): Rows {
  if (part.querySelector(MARKS) === null) {
    // biome-ignore lint/performance/useDomNodeTextContent: only what is seen, line by line
    const lines = part.innerText.split('\n').filter((line) => line.trim() !== '');
    return [['description'], ...lines.map((line) => [line])];
  }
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
  const found: Cell[][] = [];
  const read = () => {
    for (const [i, row] of [...table.querySelectorAll('[role="row"]')].entries())
      found[Number(row.getAttribute('aria-rowindex') ?? i + 1) - 1] = [...row.children].map(
        valuesOf,
      );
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
  return unfolded(found);
}

/** A cell that is a picture of several values names them in `data-columns`. */
type Cell = string | Readonly<Record<string, unknown>>;

function valuesOf(cell: Element): Cell {
  return JSON.parse(cell.getAttribute('data-columns') ?? 'null') ?? said(cell);
}

/** One value a column. */
function unfolded([head = [], ...rows]: readonly (readonly Cell[])[]): Rows {
  const columns = head.flatMap((title, x) => {
    const names = new Set(
      rows.flatMap(({ [x]: cell }) => (typeof cell === 'object' ? Object.keys(cell) : [])),
    );
    return (names.size > 0 ? [...names] : [String(title)]).map((name) => ({ x, name }));
  });
  const line = (row: readonly Cell[]) =>
    columns.map(({ x, name }) => {
      const cell = row[x];
      return String((typeof cell === 'object' ? cell[name] : cell) ?? '');
    });
  return [columns.map(({ name }) => name), ...rows.map(line)];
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
  const shown = cell instanceof HTMLElement ? cell.innerText : '';
  const text = shown.replaceAll('\u200b', '').replace(/\s+/g, ' ').trim();
  if (/[\p{L}\p{N}]/u.test(text)) return text;
  const named = cell.matches('[aria-label]') ? cell : cell.querySelector('[aria-label]');
  return named?.getAttribute('aria-label') ?? text;
}
