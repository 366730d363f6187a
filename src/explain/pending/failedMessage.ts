/** Parses a message that lists why nodes, or an autoscaler's node groups, reject a pod. */

import { sumBy } from '../../sim/base/kernel/lists';
import {
  EARLY_FILTER_STAGES,
  FILTER_STAGES,
  type FilterStage,
  KNOWN_REASONS,
  REASON_BY_PREDICATE,
  type ReasonId,
  type RecognizedReason,
} from './knownReasons';

/**
 * What can be derived from a `0/25 nodes are available: …` message alone, wherever it was copied
 * from.
 */
export interface ParsedFailedMessage {
  /**
   * `predicates` is kube-scheduler up to 1.8, which lists every failed check of a node. In an
   * `autoscaler` message the counts are node groups. `partial` has reasons but no beginning.
   */
  readonly format: 'scheduler' | 'volcano' | 'predicates' | 'autoscaler' | 'partial';
  /** Null if the text does not give the node count. */
  readonly nodes: number | null;
  readonly fragments: readonly ParsedFragment[];
  /** The fragments about preemption that follow. */
  readonly tail: readonly ParsedFragment[];
  readonly isCut: boolean;
  /** Number of earlier messages in the same text. Only the last one is explained. */
  readonly earlier: number;
  /** Sum of the fragments' counts. */
  readonly counted: number;
  /** Minimum number of nodes that no fragment accounts for. */
  readonly silent: number;
  /** Nodes remaining after each filter stage that rejected some. `hurdle` is its key in `--json`. */
  readonly funnel: readonly (CountRange & { readonly hurdle: FilterStage })[];
  /**
   * Order of the filters. `unsure`: the wording fits releases with either order, and the present
   * order is assumed.
   */
  readonly order: 'present' | 'early' | 'unsure';
}
export interface ParsedFragment extends RecognizedReason {
  /** Null if the reason is about the pod rather than about nodes. */
  readonly count: number | null;
  /** The reason verbatim, without line breaks. */
  readonly reason: string;
  /** The text before the fragment, such as `preemption: 0/3 nodes are available: `. */
  readonly lead?: string;
}
/** Inclusive bounds on a number of nodes. The field names are part of `explain --json`. */
export interface CountRange {
  readonly least: number;
  readonly most: number;
}

/** A terminal may break a line anywhere, even inside a word. */
function toLoosePattern(text: string): string {
  return [...text.replaceAll(' ', '')]
    .map((letter) => letter.replace(/[.()[\]{}]/, '\\$&'))
    .join('\\s*');
}

/** Names may contain periods but do not end with one. */
const NAME_PATTERN =
  '\\s{0,9}((?:[\\w/-]|\\.(?=\\w|\\n[\\w.-]+/)|\\n(?=[\\w./-]*[,.])){1,320})\\s*?';
const ENCLOSED_PATTERN = '([^"{}[\\]]{0,400}?)';
const REASON_PATTERNS = Object.entries(KNOWN_REASONS).flatMap(([id, { forms }]) =>
  forms.map((form) => {
    const source = form
      .split('*')
      .map(toLoosePattern)
      .join(/["{[]|\(repeated/.test(form) ? ENCLOSED_PATTERN : NAME_PATTERN);
    const pattern = new RegExp(`${source}(?= *(?:[,.;"'\`…\\n)\\]]|$)|  )`, 'y');
    return { id: id as ReasonId, form, pattern }; // these are the table's keys
  }),
);
const COUNT_PATTERN = '0\\s{0,9}/\\s{0,9}(\\d[\\d\\n]{0,8})\\s{0,9}';
const HEAD_PATTERN = `${COUNT_PATTERN}${toLoosePattern('nodes are available')}\\s*:?`;
const PREEMPTION_PATTERN = toLoosePattern('preemption:');
const STARTS_WITH_PREEMPTION = new RegExp(`^\\s*${PREEMPTION_PATTERN}`);
const SCHEDULER_HEAD = new RegExp(`(${PREEMPTION_PATTERN}\\s*)?${HEAD_PATTERN}`, 'g');
const anyOf = (...texts: string[]) => `(?:${texts.map(toLoosePattern).join('|')})`;
/** The beginnings of the other formats. Only Volcano gives the number of nodes. */
const OTHER_HEADS = Object.entries({
  volcano: `(?:${COUNT_PATTERN}|all\\s)${anyOf('nodes are unavailable')}\\s*:?`,
  predicates: `${anyOf('No nodes are available that match all of the')}\\s*(?:following\\s*)?predicates:+|${anyOf('failed to fit in any node')}(?:\\s*${anyOf('fit failure summary on nodes :')})?|Failed for reason(?= [A-Z])`,
  autoscaler: `[Pp]${anyOf("od didn't trigger scale-up")}(?:\\s*${anyOf("(it wouldn't fit if a new node is added)")})?\\s*:?`,
}).map(([format, source]) => ({
  format: format as ParsedFailedMessage['format'], // these are the keys above
  pattern: new RegExp(source, 'g'),
}));
/**
 * An unknown reason ends before the next count, at the end of its sentence, or at the end of its
 * table row.
 */
const UNKNOWN_END =
  /,\s+\d+\s|\.{1,3}(?:[\s"']|$)|…|\n *(?:\n|(?:\S+ +){0,2}(?:Warning|Normal) )|$/;

/** Returns null if the text contains no such message. */
export function parseFailedMessage(raw: string): ParsedFailedMessage | null {
  return readFailedMessage(unescapePastedText(raw))?.message ?? null;
}

/** Returns the offset of each message in a text that went through `unescapePastedText`. */
export function findMessageStarts(text: string): number[] {
  return [
    ...[...text.matchAll(SCHEDULER_HEAD)].filter(([, preemption]) => preemption === undefined),
    ...OTHER_HEADS.flatMap(({ pattern }) => [...text.matchAll(pattern)]),
  ]
    .map(({ index }) => index)
    .sort((a, b) => a - b);
}

/** Parses unescaped text, and also returns the text before and after the message. */
export function readFailedMessage(text: string) {
  const head = findHead(text);
  if (head === null) return null;
  const { format, nodes } = head;
  const body = text.slice(head.end);
  const cursor = { rest: format === 'predicates' ? moveCountsFirst(body) : body, isCut: false };
  const isEmpty = format !== 'scheduler' && /^[\s."']*$/.test(body);
  const fragments = isEmpty ? [] : parseFragments(cursor);
  const tail = parsePreemptionTail(cursor);
  // The cluster autoscaler's log repeats the reason with the plugin's name.
  if (/^;\s*predicateName=/.test(cursor.rest)) cursor.rest = cursor.rest.replace(/^.*/, '');
  const mentions = (phrase: string) => fragments.some(({ reason }) => reason.includes(phrase));
  const isOld =
    mentions("pod didn't tolerate") && !mentions("Pod's node affinity") && tail.length === 0;
  const isEarly = mentions('match node selector') || mentions('had taints that');
  const hasOrder = format === 'scheduler' || format === 'partial';
  const order = !hasOrder ? 'present' : isEarly ? 'early' : isOld ? 'unsure' : 'present';
  const message: ParsedFailedMessage = {
    format,
    nodes,
    fragments,
    tail,
    isCut: cursor.isCut,
    earlier: head.earlier,
    counted: sumBy(fragments, ({ count }) => count ?? 0),
    order,
    ...computeFunnel(
      hasOrder ? nodes : null,
      fragments,
      order === 'early' ? EARLY_FILTER_STAGES : FILTER_STAGES,
      cursor.isCut && tail.length === 0,
    ),
  };
  return { message, before: text.slice(0, head.start), after: cursor.rest };
}

interface MessageHead extends Pick<ParsedFailedMessage, 'format' | 'nodes' | 'earlier'> {
  readonly start: number;
  readonly end: number;
}

/** Prefers the last message of kube-scheduler to any other. */
function findHead(text: string): MessageHead | null {
  const toCount = (digits?: string) => (digits ? Number(digits.replaceAll('\n', '')) : null);
  const heads = [...text.matchAll(SCHEDULER_HEAD)];
  const candidates = [
    { format: 'scheduler' as const, matches: heads.filter(([, before]) => before === undefined) },
    ...OTHER_HEADS.map(({ format, pattern }) => ({ format, matches: [...text.matchAll(pattern)] })),
  ];
  for (const { format, matches } of candidates) {
    const last = matches.at(-1);
    if (last === undefined) continue;
    const nodes = toCount(last[format === 'scheduler' ? 2 : 1]);
    const end = last.index + last[0].length;
    return { format, nodes, earlier: matches.length - 1, start: last.index, end };
  }
  const start = findHeadlessStart(text.slice(0, heads[0]?.index)) ?? heads[0]?.index;
  if (start === undefined) return null;
  return { format: 'partial', nodes: toCount(heads[0]?.[2]), earlier: 0, start, end: start };
}

/** Rewrites `Insufficient cpu (3)`, or one `fit failure on node` line per node, as `3 Insufficient cpu`. */
function moveCountsFirst(text: string): string {
  const perNode = /^fit failure on node \([^)\n]*\): (.+)\n?/gm;
  const counts = new Map<string, number>();
  for (const [, reasons = ''] of text.matchAll(perNode))
    for (const reason of reasons.split(', ')) counts.set(reason, (counts.get(reason) ?? 0) + 1);
  if (counts.size === 0)
    return text
      .replace(/\sand\spossibly\sothers/, '')
      .replace(/\b([A-Z][^,():]{0,80}?)\s?\((\d{1,9})\)/g, '$2 $1');
  const list = [...counts].map(([reason, count]) => `${count} ${reason}`).join(', ');
  return `${list}.${text.replace(perNode, '')}`;
}

/** Identifies a single reason as a plugin reports it. */
export function recognizeReason(reason: string): RecognizedReason {
  const { id, name } = matchKnownReason(reason) ?? { id: 'unknown' as const, name: '' };
  return { id, name };
}

/** Removes the escaping and framing of JSON, YAML, HTML, email or a terminal dashboard. */
export function unescapePastedText(text: string): string {
  return text
    .replace(/\r\n?|\\n/g, '\n')
    .replace(/\\\n\s*\\?/g, '')
    .replace(/''|[‘’]|\\u0027|&#39;|&apos;|\\'/g, "'")
    .replace(/\\{1,7}"|[“”]|&quot;/g, '"')
    .replace(/[│┃|\u00a0\t]/g, ' ')
    .split('\n')
    .map((line) => line.replace(/^[ >]+/, '').trimEnd())
    .join('\n');
}

/** Some messages have no node count, and some users copy only one fragment. */
function findHeadlessStart(text: string): number | undefined {
  const from = Math.max(0, text.length - 20_000);
  for (const { index, 0: count } of text.slice(from).matchAll(/\b(?:\d+ )?(?=[A-Za-z])/g)) {
    const match = matchKnownReason(text.slice(from + index + count.length));
    if (match === undefined) continue;
    if (KNOWN_REASONS[match.id].stage !== null || match.id === 'gangRejected') return from + index;
  }
  return undefined;
}

interface Cursor {
  rest: string;
  isCut: boolean;
}

function consume(cursor: Cursor, source: string): string | undefined {
  const consumed = new RegExp(`^\\s*(?:${source})\\s*`).exec(cursor.rest)?.[0];
  cursor.rest = cursor.rest.slice(consumed?.length ?? 0);
  return consumed;
}

const VOLCANO_PLUGIN_PREFIX = 'plugin\\s\\w+\\spredicates\\sfailed';

function parseFragments(cursor: Cursor): ParsedFragment[] {
  const fragments: ParsedFragment[] = [];
  do {
    if (STARTS_WITH_PREEMPTION.test(cursor.rest)) break;
    const number = consume(cursor, '\\d[\\d\\n]{0,8}(?=\\s|$)');
    const count = number === undefined ? null : Number(number.replace(/\s/g, ''));
    consume(cursor, VOLCANO_PLUGIN_PREFIX);
    const text = cursor.rest.trimStart();
    const { length, ...reason } = matchReason(text);
    cursor.rest = text.slice(length);
    cursor.isCut ||= reason.id === 'cut';
    if (length > 0) fragments.push({ count, ...reason });
  } while (consume(cursor, ',') !== undefined);
  if (consume(cursor, '\\.{3}|…') !== undefined) cursor.isCut = true;
  consume(cursor, '\\.*');
  return fragments;
}

function parsePreemptionTail(cursor: Cursor): ParsedFragment[] {
  const fragments: ParsedFragment[] = [];
  const parseAside = () => {
    consume(cursor, ',?');
    const known = matchKnownReason(cursor.rest);
    if (known === undefined || KNOWN_REASONS[known.id].stage !== null) return;
    const { length, ...reason } = known;
    fragments.push({ count: null, ...reason });
    cursor.rest = cursor.rest.slice(length);
    consume(cursor, '\\.');
  };
  parseAside();
  // An unknown plugin's message may precede the preemption part.
  const other = consume(cursor, `,? ?[^\\n]{1,200}?,(?=\\s*${PREEMPTION_PATTERN})`)?.replace(
    /^[,\s]+|[,\s]+$/g,
    '',
  );
  if (other) fragments.push({ count: null, id: 'unknown', name: '', reason: other });
  const head = consume(cursor, `,?\\s*${PREEMPTION_PATTERN}\\s*(?:${HEAD_PATTERN})?`)?.replace(
    /[^\d/]/g,
    '',
  );
  if (head === '' && consume(cursor, '0/?\\d*[a-z ]{0,20}$') !== undefined) cursor.isCut = true;
  const lead = `preemption: ${head && `${head} nodes are available: `}`;
  if (head !== undefined)
    fragments.push(
      ...parseFragments(cursor).map((fragment, i) => (i === 0 ? { ...fragment, lead } : fragment)),
    );
  parseAside();
  parseAside();
  return fragments;
}

type ReasonMatch = Omit<ParsedFragment, 'count'> & { readonly length: number };

function matchReason(text: string): ReasonMatch {
  const known = matchPredicate(text) ?? matchKnownReason(text);
  const length = known?.length ?? text.search(UNKNOWN_END);
  const reason = known?.reason ?? text.slice(0, length).replace(/\s+/g, ' ').trim();
  const remainder = text.slice(length);
  const hasDots = /^\.?\s*(?:\.{3}|…)/.test(remainder);
  const isPrefixOfForm = ({ form }: { readonly form: string }) =>
    (form !== reason && form.startsWith(reason)) ||
    (known === undefined && form.indexOf('*') > 0 && reason.startsWith(form.split('*')[0] ?? ''));
  // `Insufficient mem…` is truncated, not a resource name.
  const isComplete = known !== undefined && known.id !== 'resource';
  const isCut =
    !isComplete && (hasDots || (remainder.trim() === '' && REASON_PATTERNS.some(isPrefixOfForm)));
  if (isCut) return { id: 'cut', name: '', reason, length };
  return known ?? { id: 'unknown', name: '', reason, length };
}

function matchPredicate(text: string): ReasonMatch | undefined {
  const [reason = ''] = /^(?:Insufficient )?[A-Z]\w+/.exec(text) ?? [];
  const recognized = REASON_BY_PREDICATE.get(reason);
  return recognized && { ...recognized, reason, length: reason.length };
}

/** Returns the longest known reason that the text starts with. */
function matchKnownReason(text: string): ReasonMatch | undefined {
  let best: ReasonMatch | undefined;
  for (const { id, form, pattern } of REASON_PATTERNS) {
    if (form[0] !== text[0] && form[0] !== '*') continue;
    pattern.lastIndex = 0;
    const [matchedText = '', ...captures] = pattern.exec(text) ?? [];
    const { length } = matchedText.trimEnd();
    if (length <= (best?.length ?? 0)) continue;
    const names = captures.map((name) => name.replaceAll('\n', '').trim());
    const name = names[KNOWN_REASONS[id].nameIndex ?? 0] ?? '';
    best = { id, name, length, reason: form.replaceAll('*', () => names.shift() ?? '') };
  }
  return best;
}

/** Filter stages that may report several reasons for one node. */
const MULTI_REASON_STAGES: readonly FilterStage[] = ['room', 'volumes', 'other'];

/**
 * A node is counted only by the first filter that rejects it. So the nodes that pass a filter are
 * all nodes minus those rejected so far, and also those rejected later. That gives two bounds,
 * which usually coincide.
 */
function computeFunnel(
  nodes: number | null,
  fragments: readonly ParsedFragment[],
  order: readonly FilterStage[],
  isCut: boolean,
): Pick<ParsedFailedMessage, 'funnel' | 'silent'> {
  if (nodes === null) return { funnel: [], silent: 0 };
  const refused = order.flatMap((stage) => {
    const stageFragments = fragments.filter(
      ({ id }) => id !== 'cut' && KNOWN_REASONS[id].stage === stage,
    );
    const summaryFragment = stageFragments.find(({ id }) => id === 'company');
    const counts = (summaryFragment === undefined ? stageFragments : [summaryFragment]).map(
      ({ count }) => count ?? nodes,
    );
    const max = sumBy(counts, Number);
    return stageFragments.length === 0
      ? []
      : {
          stage,
          most: max,
          least: MULTI_REASON_STAGES.includes(stage)
            ? counts.reduce((a, b) => Math.max(a, b))
            : max,
        };
  });
  const total = (bound: keyof CountRange, from: number, to?: number) =>
    sumBy(refused.slice(from, to), (item) => item[bound]);
  const silent = Math.max(0, nodes - total('most', 0));
  // A scheduler that stops at a node's first rejection cannot have written these counts.
  if (total('least', 0) > nodes) return { funnel: [], silent };
  const slack = isCut || silent > 0 ? nodes : 0;
  const funnel = refused.map(({ stage }, i) => ({
    hurdle: stage,
    least: Math.max(total('least', i + 1), nodes - total('most', 0, i + 1) - slack),
    most: Math.min(total('most', i + 1) + slack, nodes - total('least', 0, i + 1)),
  }));
  return { funnel, silent };
}
