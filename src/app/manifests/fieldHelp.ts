import type { FieldTable } from '../../components/kubectl/cli/rehearsal';
import type { Completions, Hovered } from '../../ui/CodeEditor';

/** Completion and hover from the field table. They go by indentation, because a text that is being typed is no YAML. */

/** Indentation with its dashes, and a key. */
const LINE = /^((?: *- )* *)(?:([\w./-]+):(?: +|$))?/;

interface Place {
  /** The type whose fields stand in this line; '' = not known. */
  readonly type: string;
  /** Keys that stand beside it already, with their values. */
  readonly siblings: ReadonlyMap<string, string>;
  readonly isTop: boolean;
}

function placeOf(table: FieldTable, text: string, start: number): Place {
  const rows = text.split('\n').map((row) => {
    const [head = '', lead = '', key = ''] = LINE.exec(row) ?? [];
    const value = row
      .slice(head.length)
      .replace(/\s+#.*|["']/g, '')
      .trim();
    return {
      depth: lead.length,
      isItem: lead.includes('-'),
      key,
      value,
      isEdge: row.startsWith('---'),
    };
  });
  const siblingsOf = (at: number) => {
    const { depth = 0, isItem = false } = rows[at] ?? {};
    const found = new Map<string, string>();
    for (const way of isItem ? [1] : [-1, 1])
      for (
        let i = at + way, row = rows[i];
        row !== undefined && !row.isEdge;
        i += way, row = rows[i]
      ) {
        if (row.key === '' || row.depth > depth) continue;
        if (row.depth < depth || (row.isItem && way > 0)) break;
        found.set(row.key, row.value);
        if (row.isItem) break;
      }
    return found;
  };
  const here = text.slice(0, start).split('\n').length - 1;
  const path: string[] = [];
  let top = here;
  for (let i = here - 1, row = rows[i]; row !== undefined && !row.isEdge; i -= 1, row = rows[i]) {
    if (row.key === '' || row.depth >= (rows[top]?.depth ?? 0)) continue;
    // The items of a List begin anew.
    if (row.key === 'items' && row.depth === 0) break;
    path.unshift(row.key);
    top = i;
  }
  const head = siblingsOf(top).set(rows[top]?.key ?? '', rows[top]?.value ?? '');
  const kinds = table.kinds.filter(({ kind }) => kind === head.get('kind'));
  const root = kinds.find(({ apiVersion }) => apiVersion === head.get('apiVersion')) ?? kinds[0];
  const type = path.reduce(
    (outer, key) =>
      outer.startsWith('map[string]')
        ? outer.slice(11)
        : bare(fieldsOf(table, outer).get(key) ?? ''),
    root?.type ?? '',
  );
  return { type, siblings: siblingsOf(here), isTop: path.length === 0 };
}

function bare(type: string): string {
  return type.replace(/^(\[\])+|!$/g, '');
}

function fieldsOf({ types }: FieldTable, type: string): ReadonlyMap<string, string> {
  const found = Object.hasOwn(types, type) ? types[type] : undefined;
  return new Map(found === undefined || Array.isArray(found) ? [] : Object.entries(found));
}

function valuesOf({ types }: FieldTable, type: string): readonly string[] {
  const found = types[bare(type)];
  return Array.isArray(found) ? found : bare(type) === 'boolean' ? ['true', 'false'] : [];
}

/** As `kubectl explain` writes a type. */
function told(type: string): string {
  return `<${type.replace('!', '')}>${type.endsWith('!') ? ' -required-' : ''}`;
}

const ANY_OBJECT = new Map(
  Object.entries({ apiVersion: 'string', kind: 'string', metadata: 'ObjectMeta' }),
);

export function completionsAt(table: FieldTable, text: string, at: number): Completions | null {
  const start = text.slice(0, at).lastIndexOf('\n') + 1;
  const [head = '', lead = '', key] = LINE.exec(text.slice(start, at)) ?? [];
  const from = start + head.length;
  if (!/^[\w./-]*$/.test(text.slice(from, at)) || head.endsWith(':')) return null;
  const { type, siblings, isTop } = placeOf(table, text, start);
  const fields = isTop && type === '' ? ANY_OBJECT : fieldsOf(table, type);
  if (key !== undefined) {
    const other = key === 'kind' ? 'apiVersion' : 'kind';
    const fitting = table.kinds.filter((one) => one[other] === siblings.get(other));
    const values =
      isTop && (key === 'kind' || key === 'apiVersion')
        ? (fitting.length > 0 ? fitting : table.kinds).map((one) => one[key])
        : valuesOf(table, fields.get(key) ?? '');
    return { from, options: [...new Set(values)].map((label) => ({ label })) };
  }
  const hasColon = /^\w*:/.test(text.slice(at, at + 80));
  const indent = `\n${' '.repeat(lead.length + 2)}`;
  const behind = (its: string) =>
    its.startsWith('[]')
      ? `${indent}- `
      : its.startsWith('map[') || fieldsOf(table, bare(its)).size > 0
        ? indent
        : ' ';
  const options = [...fields]
    .filter(([label]) => !siblings.has(label))
    .map(([label, its]) => ({
      label,
      detail: told(its),
      apply: hasColon ? label : `${label}:${behind(its)}`,
      boost: Number(its.endsWith('!')),
    }));
  return { from, options };
}

export function hoverAt(table: FieldTable, text: string, at: number): Hovered | null {
  const start = text.slice(0, at).lastIndexOf('\n') + 1;
  const [, lead = '', key = ''] = LINE.exec(text.slice(start).split('\n', 1)[0] ?? '') ?? [];
  const [from, to] = [start + lead.length, start + lead.length + key.length];
  if (key === '' || at < from || at > to) return null;
  const { type } = placeOf(table, text, start);
  const its = fieldsOf(table, type).get(key);
  if (its === undefined) return null;
  const inside =
    [...fieldsOf(table, bare(its)).keys()].join(', ') || valuesOf(table, its).join(' | ');
  return { from, to, title: `${type}.${key} ${told(its)}`, text: inside };
}
