import {
  EARLY_HURDLES,
  HURDLES,
  type Hurdle,
  REASONS,
  type ReasonId,
  type Recognised,
} from './knownReasons';

/** What `0/25 nodes are available: …` tells by itself, wherever it was copied from. */
export interface FailedLine {
  /** null = the text does not say how many there are. */
  readonly nodes: number | null;
  readonly fragments: readonly LineFragment[];
  /** What stands behind them, about preemption. */
  readonly tail: readonly LineFragment[];
  readonly isCut: boolean;
  /** Other messages in the same text; the last one is explained. */
  readonly earlier: number;
  /** The sum of the fragments' numbers. */
  readonly counted: number;
  /** Nodes of which no fragment speaks, at least. */
  readonly silent: number;
  /** Nodes that are left behind each filter that has refused some. */
  readonly funnel: readonly (Between & { readonly hurdle: Hurdle })[];
  /** Of the filters. `unsure`: the words are those of releases with either order, and the present one is taken. */
  readonly order: 'present' | 'early' | 'unsure';
}
export interface LineFragment extends Recognised {
  /** null = it is said of the pod, not of some nodes. */
  readonly count: number | null;
  /** Verbatim, without the breaks of lines. */
  readonly reason: string;
  /** What stands before it: `preemption: 0/3 nodes are available: `. */
  readonly lead?: string;
}
export interface Between {
  readonly least: number;
  readonly most: number;
}

/** A terminal may break a line anywhere, in a word too. */
function loose(words: string): string {
  return [...words.replaceAll(' ', '')]
    .map((letter) => letter.replace(/[.()[\]{}]/, '\\$&'))
    .join('\\s*');
}

/** Names have full stops in them, but none at their end. */
const NAME = '\\s*((?:[\\w/-]|\\.(?=\\w|\\n[\\w.-]+/)|\\n(?=[\\w./-]*[,.]))+)';
const ENCLOSED = '([^"{}[\\]]{0,400}?)';
const FORMS = Object.entries(REASONS).flatMap(([id, { forms }]) =>
  forms.map((form) => {
    const source = form
      .split('*')
      .map(loose)
      .join(form.endsWith('*') ? `${NAME}\\s*?` : ENCLOSED);
    const pattern = new RegExp(`${source}(?= *(?:[,.;"'\`…\\n]|$)|  )`, 'y');
    return { id: id as ReasonId, form, pattern }; // the keys of the table
  }),
);
const HEAD = `0\\s*/\\s*(\\d[\\d\\n]{0,8})\\s*${loose('nodes are available')}\\s*:?`;
const PREEMPTION = loose('preemption:');
/** Where words that nobody knows end: before the next number, with their sentence, or with their row of a table. */
const UNKNOWN_END = /,\s+\d+\s|\.+(?:[\s"']|$)|…|\n\s*(?:\n|(?:\S+ +){0,2}(?:Warning|Normal) )|$/;

/** null = there is no such message in the text. */
export function readLine(given: string): FailedLine | null {
  const text = unquoted(given);
  const heads = [...text.matchAll(new RegExp(`(${PREEMPTION}\\s*)?${HEAD}`, 'g'))];
  const own = heads.filter(([, before]) => before === undefined);
  const head = own.at(-1);
  const start =
    head === undefined
      ? (bareStart(text.slice(0, heads[0]?.index)) ?? heads[0]?.index)
      : head.index + head[0].length;
  if (start === undefined) return null;
  const cursor = { rest: text.slice(start), isCut: false };
  const fragments = listAt(cursor);
  const tail = tailAt(cursor);
  const total = (head ?? heads[0])?.[2];
  const nodes = total === undefined ? null : Number(total.replaceAll('\n', ''));
  const says = (words: string) => fragments.some(({ reason }) => reason.includes(words));
  const isOld = says("pod didn't tolerate") && !says("Pod's node affinity") && tail.length === 0;
  const order = says('match node selector') ? 'early' : isOld ? 'unsure' : 'present';
  return {
    nodes,
    fragments,
    tail,
    isCut: cursor.isCut,
    earlier: Math.max(0, own.length - 1),
    counted: sum(fragments.map(({ count }) => count ?? 0)),
    order,
    ...funnelOf(
      nodes,
      fragments,
      order === 'early' ? EARLY_HURDLES : HURDLES,
      cursor.isCut && tail.length === 0,
    ),
  };
}

/** One reason, as a plugin gives it. */
export function recognise(reason: string): Recognised {
  const { id, name } = knownAt(reason) ?? { id: 'unknown' as const, name: '' };
  return { id, name };
}

/** Out of JSON, YAML, a page, a mail or the frame of a terminal's dashboard. */
function unquoted(text: string): string {
  return text
    .replace(/\r\n?|\\n/g, '\n')
    .replace(/\\\n\s*\\?/g, '')
    .replace(/''|[‘’]|\\u0027|&#39;|&apos;|\\'/g, "'")
    .replace(/\\+"|[“”]|&quot;/g, '"')
    .replace(/[│┃|\u00a0\t]/g, ' ')
    .split('\n')
    .map((line) => line.replace(/^[ >]+/, '').trimEnd())
    .join('\n');
}

/** Some messages count no nodes, and some people copy one fragment alone. */
function bareStart(text: string): number | undefined {
  const from = Math.max(0, text.length - 20_000);
  for (const { index, 0: count } of text.slice(from).matchAll(/\b(?:\d+ )?(?=[A-Za-z])/g)) {
    const found = knownAt(text.slice(from + index + count.length));
    if (found !== undefined && REASONS[found.id].hurdle !== null) return from + index;
  }
  return undefined;
}

interface Cursor {
  rest: string;
  isCut: boolean;
}

function take(cursor: Cursor, source: string): string | undefined {
  const taken = new RegExp(`^\\s*(?:${source})\\s*`).exec(cursor.rest)?.[0];
  cursor.rest = cursor.rest.slice(taken?.length ?? 0);
  return taken;
}

function listAt(cursor: Cursor): LineFragment[] {
  const found: LineFragment[] = [];
  if (new RegExp(`^\\s*${PREEMPTION}`).test(cursor.rest)) return found;
  do {
    const number = take(cursor, '\\d[\\d\\n]{0,8}(?=\\s|$)');
    const count = number === undefined ? null : Number(number.replace(/\s/g, ''));
    const text = cursor.rest.trimStart();
    const { length, ...reason } = reasonAt(text);
    cursor.rest = text.slice(length);
    cursor.isCut ||= reason.id === 'cut';
    if (length > 0) found.push({ count, ...reason });
  } while (take(cursor, ',') !== undefined);
  if (take(cursor, '\\.{3}|…') !== undefined) cursor.isCut = true;
  take(cursor, '\\.*');
  return found;
}

function tailAt(cursor: Cursor): LineFragment[] {
  const found: LineFragment[] = [];
  const aside = () => {
    take(cursor, ',?');
    const known = knownAt(cursor.rest);
    if (known === undefined || REASONS[known.id].hurdle !== null) return;
    const { length, ...reason } = known;
    found.push({ count: null, ...reason });
    cursor.rest = cursor.rest.slice(length);
  };
  aside();
  // A plugin that nobody knows may have had its say before.
  const other = take(cursor, `,? ?[^\\n]{1,200}?,(?=\\s*${PREEMPTION})`)?.replace(
    /^[,\s]+|[,\s]+$/g,
    '',
  );
  if (other) found.push({ count: null, id: 'unknown', name: '', reason: other });
  const head = take(cursor, `,?\\s*${PREEMPTION}\\s*(?:${HEAD})?`)?.replace(/[^\d/]/g, '');
  const lead = `preemption: ${head && `${head} nodes are available: `}`;
  if (head !== undefined)
    found.push(...listAt(cursor).map((one, i) => (i === 0 ? { ...one, lead } : one)));
  aside();
  return found;
}

type Found = Omit<LineFragment, 'count'> & { readonly length: number };

function reasonAt(text: string): Found {
  const known = knownAt(text);
  const length = known?.length ?? text.search(UNKNOWN_END);
  const reason = known?.reason ?? text.slice(0, length).replace(/\s+/g, ' ').trim();
  const behind = text.slice(length);
  const hasDots = /^\.?\s*(?:\.{3}|…)/.test(behind);
  const isBegun = ({ form }: { readonly form: string }) =>
    (form !== reason && form.startsWith(reason)) ||
    (known === undefined && form.includes('*') && reason.startsWith(form.split('*')[0] ?? ''));
  // `Insufficient mem…` names no resource.
  const isWhole = known !== undefined && known.id !== 'resource';
  const isCut = !isWhole && (hasDots || (behind.trim() === '' && FORMS.some(isBegun)));
  if (isCut) return { id: 'cut', name: '', reason, length };
  return known ?? { id: 'unknown', name: '', reason, length };
}

/** The longest wording that the text begins with. */
function knownAt(text: string): Found | undefined {
  let best: Found | undefined;
  for (const { id, form, pattern } of FORMS) {
    pattern.lastIndex = 0;
    const [whole = '', ...holes] = pattern.exec(text) ?? [];
    const { length } = whole.trimEnd();
    if (length <= (best?.length ?? 0)) continue;
    const names = holes.map((name) => name.replaceAll('\n', '').trim());
    const [name = ''] = names;
    best = { id, name, length, reason: form.replaceAll('*', () => names.shift() ?? '') };
  }
  return best;
}

/** Filters that may give several reasons for one node. */
const SEVERAL: readonly Hurdle[] = ['room', 'volumes', 'other'];

/**
 * A node is counted by the first filter that refuses it, and by no other. So those behind a filter are all but the
 * refused so far, and they are the refused from there on: two bounds, which mostly meet.
 */
function funnelOf(
  nodes: number | null,
  fragments: readonly LineFragment[],
  order: readonly Hurdle[],
  isCut: boolean,
): Pick<FailedLine, 'funnel' | 'silent'> {
  if (nodes === null) return { funnel: [], silent: 0 };
  const refused = order.flatMap((hurdle) => {
    const own = fragments.filter(({ id }) => id !== 'cut' && REASONS[id].hurdle === hurdle);
    const all = own.find(({ id }) => id === 'company');
    const counts = (all === undefined ? own : [all]).map(({ count }) => count ?? nodes);
    const most = sum(counts);
    return own.length === 0
      ? []
      : { hurdle, most, least: SEVERAL.includes(hurdle) ? Math.max(...counts) : most };
  });
  const total = (bound: keyof Between, from: number, to?: number) =>
    sum(refused.slice(from, to).map((one) => one[bound]));
  const silent = Math.max(0, nodes - total('most', 0));
  // No scheduler that stops at a node's first refusal has written this.
  if (total('least', 0) > nodes) return { funnel: [], silent };
  const open = isCut || silent > 0 ? nodes : 0;
  const funnel = refused.map(({ hurdle }, i) => ({
    hurdle,
    least: Math.max(total('least', i + 1), nodes - total('most', 0, i + 1) - open),
    most: Math.min(total('most', i + 1) + open, nodes - total('least', 0, i + 1)),
  }));
  return { funnel, silent };
}

function sum(numbers: readonly number[]): number {
  return numbers.reduce((all, one) => all + one, 0);
}
