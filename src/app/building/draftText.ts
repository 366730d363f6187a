import {
  type Document,
  isCollection,
  isMap,
  isNode,
  isScalar,
  isSeq,
  parseDocument,
  visit,
} from 'yaml';

/** A draft is its text. The form reads values out of it and writes single ones back; the rest is left alone. */

export type Where = readonly (string | number)[];
/** undefined = the field is taken out, and its default holds. */
export type Change = readonly [Where, unknown];

/** Manifests behind the scenario are never written anew: they are YAML 1.1, and somebody's own. */
function piecesOf(text: string): { readonly pieces: string[]; readonly at: number } {
  const pieces = text.split(/^(?=---(?:\s|$))/m);
  const at = pieces.findIndex((piece) => /apiVersion["']?\s*:\s*["']?orrery\//.test(piece));
  return { pieces, at: Math.max(0, at) };
}

/** What the scenario says, right or wrong; null = it is no YAML, or no map. */
export function writtenIn(text: string): object | null {
  const { pieces, at } = piecesOf(text);
  try {
    const document = parseDocument(pieces[at] ?? '', { logLevel: 'error' });
    return document.errors.length === 0 && isMap(document.contents) ? document.toJS() : null;
  } catch {
    // Aliases without an anchor, or too many.
    return null;
  }
}

/** The step in whose lines an offset lies, counted from 0; the one behind the last is `closing`. null = in none. */
export function stepAt(text: string, offset: number): number | null {
  const { pieces, at } = piecesOf(text);
  const own = pieces[at] ?? '';
  const inside = offset - pieces.slice(0, at).join('').length;
  const { contents, errors } = parseDocument(own, { logLevel: 'error' });
  if (errors.length > 0 || !isMap(contents) || inside < 0 || inside > own.length) return null;
  // A step begins at its dash, and so with its line; of several in one line, each at its brace.
  const beginsBefore = (node: unknown) => {
    const start = isNode(node) ? (node.range?.[0] ?? 0) : 0;
    return own.slice(0, start).replace(/(?<=\n)[ -]*$/, '').length <= inside;
  };
  const field = String(contents.items.findLast(({ key }) => beginsBefore(key))?.key);
  const steps: unknown = contents.get('lesson');
  if (!isSeq(steps)) return null;
  if (field === 'closing') return steps.items.length;
  return field === 'lesson' ? Math.max(0, steps.items.findLastIndex(beginsBefore)) : null;
}

export function valueAt(written: unknown, where: Where): unknown {
  return where.reduce(
    (value, key) => (isRecord(value) || Array.isArray(value) ? Reflect.get(value, key) : undefined),
    written,
  );
}

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** null = the text has something else in the way, such as an alias. */
export function rewritten(text: string, changes: readonly Change[]): string | null {
  const { pieces, at } = piecesOf(text);
  try {
    const document: Document = parseDocument(pieces[at] ?? '');
    for (const [where, value] of changes)
      if (value === undefined) takeOut(document, where);
      else put(document, where, value);
    return pieces.with(at, document.toString({ lineWidth: 100 })).join('');
  } catch {
    return null;
  }
}

function put(document: Document, where: Where, value: unknown): void {
  const above = where.slice(0, -1);
  // `network:` with nothing behind it is as good as absent.
  if (above.length > 0 && (document.getIn(above) ?? null) === null) put(document, above, {});
  const old = document.getIn(where, true);
  if (isScalar(old) && typeof value !== 'object') {
    // Its comments stay with it; how the old value was spelled does not.
    Object.assign(old, { value, source: undefined, format: undefined, minFractionDigits: 0 });
    if (typeof value !== 'string') old.type = 'PLAIN';
    return;
  }
  const node = document.createNode(value, { aliasDuplicateObjects: false });
  // One line for each thing, as the shipped scenarios have it.
  const isLong = ['cluster', 'cluster.nodes'].includes(where.join('.'));
  visit(node, {
    Collection(_key, one) {
      one.flow = !(isLong && one === node);
    },
  });
  const said = commentsIn(old);
  if (said !== '') node[isLong || said.includes('\n') ? 'commentBefore' : 'comment'] = said;
  document.setIn(where, node);
}

/** What was said about a field is handed to its neighbour; an entry of a list takes its comments along. */
function takeOut(document: Document, where: Where): void {
  const above = where.slice(0, -1);
  const parent = document.getIn(above, true);
  if (!isCollection(parent) || !parent.has(where.at(-1))) return;
  if (isMap(parent)) {
    const place = parent.items.findIndex(({ key }) => isScalar(key) && key.value === where.at(-1));
    const { key, value } = parent.items[place] ?? {};
    const said = [commentsIn(key), commentsIn(value)];
    const next = parent.items[place + 1]?.key;
    if (isNode(next)) next.commentBefore = joined([...said, next.commentBefore]) || null;
    else parent.comment = joined([...said, parent.comment]) || null;
  }
  parent.delete(where.at(-1));
  if (isMap(parent) && parent.items.length === 0 && above.length > 1) takeOut(document, above);
}

function commentsIn(node: unknown): string {
  const found: (string | null | undefined)[] = [];
  if (isNode(node))
    visit(node, { Node: (_key, one) => void found.push(one.commentBefore, one.comment) });
  return joined(found);
}

function joined(comments: readonly (string | null | undefined)[]): string {
  return comments.filter(Boolean).join('\n');
}

/** How a value stands in a field of one line. */
export interface Spelling {
  /** null = it is more than a line can say. */
  readonly show: (value: unknown) => string | null;
  /** null = it cannot be read. Whether what was read is allowed, the scenario's own reader says. */
  readonly read: (text: string) => unknown;
}

const plain = (value: unknown) => (typeof value === 'object' ? null : String(value));
const number = (text: string) => (/^\d+(?:\.\d+)?$/.test(text) ? Number(text) : text);
const listed = (text: string) => text.split(/[\s,]+/).filter(Boolean);
const all = <T>(items: readonly (T | null)[]) => (items.includes(null) ? null : (items as T[]));

export const SPELLINGS = {
  text: { show: plain, read: (text) => text },
  number: { show: plain, read: number },
  /** `3`, or `e1, e2, e3`. */
  members: {
    show: (value) => (Array.isArray(value) ? value.join(', ') : plain(value)),
    read: (text) => (/^[a-z]/i.test(text) ? listed(text) : number(text)),
  },
  /** `5ms`, or `1ms-5ms`. */
  latency: {
    show(value) {
      if (!isRecord(value)) return plain(value);
      return Object.keys(value).sort().join() === 'max,min' ? `${value.min}-${value.max}` : null;
    },
    read(text) {
      const [min, max, ...more] = text.split(/\s*[-–~]\s*/);
      return more.length > 0 ? null : max === undefined ? min : { min, max };
    },
  },
  /** As `kubectl label` takes them. */
  labels: {
    show: (value) =>
      isRecord(value)
        ? Object.entries(value)
            .map((pair) => pair.join('='))
            .join(', ')
        : null,
    read(text) {
      const pairs = all(listed(text).map((one) => /^([\w./-]+)=([\w.-]*)$/.exec(one)));
      return pairs && Object.fromEntries(pairs.map(([, key, value]) => [key, value]));
    },
  },
  /** As `kubectl taint` takes them. */
  taints: {
    show: (value) =>
      Array.isArray(value) && value.every(isRecord)
        ? value
            .map((one) => `${one.key}${one.value ? `=${one.value}` : ''}:${one.effect}`)
            .join(', ')
        : null,
    read: (text) =>
      all(listed(text).map((one) => /^([\w./-]+)(?:=([\w.-]*))?:(\w+)$/.exec(one)))?.map(
        ([, key, value, effect]) => ({ key, ...(value && { value }), effect }),
      ) ?? null,
  },
} as const satisfies Readonly<Record<string, Spelling>>;
