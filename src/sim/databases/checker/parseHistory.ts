/** Parses and validates history files for the linearizability checker. */

import { isJsonObject } from '../../base/kernel/json';
import {
  cleanDocument,
  findCurlyQuotes,
  formatCurlyQuotes,
  MAX_CLEANED_CHARS,
} from '../../base/text/cleanup';
import { EdnError } from './edn';
import { isJepsenHistory, parseJepsenHistory, removeReplLines } from './jepsenHistory';
import type { HistoryOperation, OperationHistory, RegisterValue } from './types';

/** An error in a document, with its location and fix. */
export interface HistoryProblem {
  /** Such as `histories[2].ops[3].ret`; '' = the document itself. */
  readonly path: string;
  /** In a JSON text, the line of `path`, or of the object that lacks it. */
  readonly line?: number;
  readonly message: string;
  readonly fix: string;
}

type ParseResult =
  | { readonly histories: readonly OperationHistory[] }
  | { readonly problems: readonly HistoryProblem[] };

/** Further problems are not reported. */
const MAX_PROBLEMS = 50;

/**
 * Reads histories from parsed JSON: one history, a test vector file (`histories`), or a bare list
 * of operations on initially absent registers. Never throws. Unanswered reads without a call time
 * are omitted, so `call` is always a number afterward.
 */
export function parseHistories(document: unknown): ParseResult {
  const problems: HistoryProblem[] = [];
  const report: ReportProblem = (path, message, fix) => {
    if (problems.length < MAX_PROBLEMS) problems.push({ path, message, fix });
  };
  const histories = readDocument(document, report);
  return problems.length > 0 ? { problems } : { histories };
}

function readDocument(document: unknown, report: ReportProblem): OperationHistory[] {
  if (Array.isArray(document))
    return [{ initial: null, ops: readOperations(document, 'ops', report) }];
  if (!isJsonObject(document)) {
    report('', 'not a history', 'write an object with initial and ops, or a list of operations');
    return [];
  }
  if (!('histories' in document)) return readHistory(document, '', report);
  if (Array.isArray(document.histories))
    return document.histories.flatMap((rawHistory, i) =>
      readHistory(rawHistory, `histories[${i}]`, report),
    );
  report('histories', 'not a list', 'write a list of histories');
  return [];
}

function readHistory(raw: unknown, path: string, report: ReportProblem): OperationHistory[] {
  const fieldPath = (field: string) => (path === '' ? field : `${path}.${field}`);
  if (!isJsonObject(raw)) {
    report(path, 'not a history', 'write an object with initial and ops');
    return [];
  }
  if (!isValue(raw.initial))
    report(
      fieldPath('initial'),
      'initial' in raw ? 'not a value' : 'is missing',
      'write the initial value of every register: a string, a number, or null for absent',
    );
  if (!Array.isArray(raw.ops)) {
    report(
      fieldPath('ops'),
      'ops' in raw ? 'not a list' : 'is missing',
      'write a list of operations',
    );
    return [];
  }
  const ops = readOperations(raw.ops, fieldPath('ops'), report);
  const initial = isValue(raw.initial) ? raw.initial : null;
  const isOwnRecording = isJsonObject(raw.source) && raw.source.product === 'Orrery';
  return [
    {
      ...(typeof raw.id === 'string' && { id: raw.id }),
      initial,
      ops,
      ...(isOwnRecording && { timeUnit: 'ms' as const }),
    },
  ];
}

function readOperations(
  raw: readonly unknown[],
  path: string,
  report: ReportProblem,
): HistoryOperation[] {
  const ops: { readonly op: HistoryOperation; readonly path: string }[] = [];
  raw.forEach((rawOp, i) => {
    const opPath = `${path}[${i}]`;
    if (!isJsonObject(rawOp)) {
      report(opPath, 'not an operation', 'write an object with id, client, key, f, …');
      return;
    }
    const op = readOperation(rawOp, opPath, report);
    if (op !== null) ops.push({ op, path: opPath });
  });
  checkIds(ops, report);
  checkClients(ops, report);
  return ops.map(({ op }) => op);
}

type LocatedOps = readonly { readonly op: HistoryOperation; readonly path: string }[];

function checkIds(ops: LocatedOps, report: ReportProblem): void {
  const seen = new Set<number>();
  for (const { op, path } of ops) {
    if (seen.has(op.id))
      report(`${path}.id`, `${op.id} is already in use`, 'give every operation a unique id');
    seen.add(op.id);
  }
}

/** A client waits for each response, and a client whose write timed out makes no further calls. */
function checkClients(ops: LocatedOps, report: ReportProblem): void {
  const last = new Map<string, HistoryOperation>();
  const inOrder = [...ops].sort(
    (a, b) =>
      a.op.call - b.op.call ||
      (a.op.ret ?? Number.POSITIVE_INFINITY) - (b.op.ret ?? Number.POSITIVE_INFINITY),
  );
  for (const { op, path } of inOrder) {
    // A read without an answer constrains nothing.
    if (op.outcome === 'info' && op.f === 'read') continue;
    const before = last.get(op.client);
    if (before?.outcome === 'info')
      report(
        `${path}.client`,
        `${op.client} calls again after operation ${before.id}, whose outcome is unknown`,
        'give the client a new name after a write or cas with outcome info',
      );
    else if (before !== undefined && before.ret !== null && op.call < before.ret)
      report(
        `${path}.call`,
        `${op.client} is still waiting for operation ${before.id} at that time`,
        'use several clients, because each can have only one open operation',
      );
    last.set(op.client, op);
  }
}

/** Records a problem. */
type ReportProblem = (path: string, message: string, fix: string) => void;

type RawObject = Readonly<Record<string, unknown>>;

const FUNCTIONS = ['read', 'write', 'cas'] as const;
const OUTCOMES = ['ok', 'fail', 'info'] as const;
const VALUE_FIX = 'write a string, a number, or null for absent';

/**
 * Reads one operation and reports its problems. Returns null if it is invalid or carries no
 * information.
 */
function readOperation(
  raw: RawObject,
  path: string,
  report: ReportProblem,
): HistoryOperation | null {
  const fieldPath = (field: string) => `${path}.${field}`;
  const f = findAllowed(FUNCTIONS, raw.f);
  if (f === undefined)
    report(fieldPath('f'), describeBadField(raw, 'f'), 'write read, write or cas');
  const outcome = findAllowed(OUTCOMES, raw.outcome);
  if (outcome === undefined)
    report(
      fieldPath('outcome'),
      describeBadField(raw, 'outcome'),
      'write ok, fail (certainly no effect) or info (unknown)',
    );
  const id = asWholeNumber(raw.id);
  if (id === undefined)
    report(
      fieldPath('id'),
      describeBadField(raw, 'id'),
      'write the position in the list: 0, 1, 2, …',
    );
  const client = asNonEmptyString(raw.client);
  if (client === undefined)
    report(fieldPath('client'), describeBadField(raw, 'client'), 'write a name');
  const key = asNonEmptyString(raw.key);
  if (key === undefined)
    report(fieldPath('key'), describeBadField(raw, 'key'), 'write the name of a register');
  if (f === undefined || outcome === undefined) return null;

  const isUnansweredRead = f === 'read' && outcome === 'info';
  const times = readTimes(raw, outcome, isUnansweredRead, path, report);
  const values = readValues(raw, { f, outcome }, path, report);
  if (id === undefined || client === undefined || key === undefined) return null;
  if (times === null || values === null) return null;
  return { id, client, key, f, ...values, ...times, outcome };
}

function readTimes(
  raw: RawObject,
  outcome: HistoryOperation['outcome'],
  isUnansweredRead: boolean,
  path: string,
  report: ReportProblem,
): { call: number; ret: number | null } | null {
  const { call, ret } = raw;
  if (isUnansweredRead && call === null) return null;
  if (!isNumber(call)) {
    report(`${path}.call`, describeBadField(raw, 'call'), 'write the time of the call as a number');
    return null;
  }
  if (ret === null && outcome !== 'info') {
    report(
      `${path}.ret`,
      'null is allowed only with outcome info',
      'write the time of the response, or set outcome to info',
    );
    return null;
  }
  if (ret !== null && !isNumber(ret)) {
    report(
      `${path}.ret`,
      describeBadField(raw, 'ret'),
      'write the time of the response as a number, or null with outcome info',
    );
    return null;
  }
  if (ret !== null && ret < call) {
    report(
      `${path}.ret`,
      `${ret} is before the call at ${call}`,
      'write a time at or after the call',
    );
    return null;
  }
  return { call, ret };
}

type ValueFields = Pick<HistoryOperation, 'value' | 'from' | 'to' | 'swapped'>;

/** The value of a read that did not succeed may be missing. */
function readValues(
  raw: RawObject,
  { f, outcome }: Pick<HistoryOperation, 'f' | 'outcome'>,
  path: string,
  report: ReportProblem,
): ValueFields | null {
  if (f === 'read' && outcome !== 'ok') return {};
  if (f !== 'cas') return readFields(raw, ['value'], path, report);
  const values = readFields(raw, ['from', 'to'], path, report);
  if (outcome !== 'ok') return values;
  const { swapped } = raw;
  if (typeof swapped === 'boolean') return values === null ? null : { ...values, swapped };
  report(
    `${path}.swapped`,
    describeBadField(raw, 'swapped'),
    'write true, or false when the value did not match',
  );
  return null;
}

function readFields(
  raw: RawObject,
  fields: readonly ('value' | 'from' | 'to')[],
  path: string,
  report: ReportProblem,
): ValueFields | null {
  let values: ValueFields | null = {};
  for (const field of fields) {
    const value = raw[field];
    if (isValue(value)) {
      if (values !== null) values = { ...values, [field]: value };
      continue;
    }
    report(`${path}.${field}`, describeBadField(raw, field), VALUE_FIX);
    values = null;
  }
  return values;
}

function isValue(value: unknown): value is RegisterValue {
  return value === null || typeof value === 'string' || isNumber(value);
}

function describeBadField(raw: RawObject, field: string): string {
  const value = raw[field];
  if (value === undefined) return 'is missing';
  const shown =
    typeof value === 'object' && value !== null
      ? 'an object or a list'
      : typeof value === 'string'
        ? JSON.stringify(value)
        : String(value);
  const isNumberAsText =
    ['id', 'call', 'ret'].includes(field) && typeof value === 'string' && /^-?[\d.]+$/.test(value);
  return isNumberAsText
    ? `${shown} is a string, because of its quotation marks`
    : `${shown} is not allowed here`;
}

function findAllowed<T>(allowed: readonly T[], value: unknown): T | undefined {
  return allowed.find((item) => item === value);
}

function isNumber(value: unknown): value is number {
  return typeof value === 'number' && Number.isFinite(value);
}

function asWholeNumber(value: unknown): number | undefined {
  return typeof value === 'number' && Number.isSafeInteger(value) && value >= 0 ? value : undefined;
}

function asNonEmptyString(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/**
 * Parses a history file: JSON, or a Jepsen history. A syntax error is reported as a problem with its
 * line and column. `onProgress` receives the fraction that has been read.
 */
export function parseHistoryFile(
  text: string,
  onProgress: (fraction: number) => void = () => {},
): ParseResult {
  const result = parseText(text, onProgress);
  const mayBePasted = 'problems' in result && text.length <= MAX_CLEANED_CHARS;
  return mayBePasted ? parseText(removeReplLines(cleanDocument(text)), onProgress) : result;
}

function parseText(text: string, onProgress: (fraction: number) => void): ParseResult {
  let document: unknown;
  try {
    document = JSON.parse(text);
  } catch {
    if (isJepsenHistory(text)) return parseJepsenFile(text, onProgress);
    const fix = findJsonFix(text) ?? "save the history as JSON, or use a Jepsen test's history.edn";
    return createSyntaxProblem(locateJsonError(text), 'this is not valid JSON', fix);
  }
  const result = parseHistories(document);
  return 'problems' in result ? { problems: addLines(result.problems, text) } : result;
}

function addLines(problems: readonly HistoryProblem[], text: string): HistoryProblem[] {
  const getParent = (path: string) => path.replace(/\.?\w+$/, '');
  const offsets = findPathOffsets(
    text,
    new Set(problems.flatMap(({ path }) => [path, getParent(path)])),
  );
  return problems.map((problem) => {
    const offset = offsets.get(problem.path) ?? offsets.get(getParent(problem.path));
    return offset === undefined ? problem : { ...problem, line: locateOffset(text, offset).line };
  });
}

/** Finds where the values at these paths start in valid JSON. A top-level list is `ops`. */
function findPathOffsets(text: string, paths: ReadonlySet<string>): Map<string, number> {
  const offsets = new Map<string, number>();
  const open: { readonly path: string; item: number | string | null }[] = [];
  JSON_TOKEN.lastIndex = 0;
  for (let token = JSON_TOKEN.exec(text); token !== null; token = JSON_TOKEN.exec(text)) {
    const [, punctuation, quoted = ''] = token;
    const parent = open.at(-1);
    if (punctuation === '}' || punctuation === ']') open.pop();
    else if (parent !== undefined && punctuation === ',')
      parent.item = typeof parent.item === 'number' ? parent.item + 1 : null;
    else if (parent?.item === null) parent.item = quoted.slice(1, -1);
    else if (punctuation !== ':') {
      const { path: base = '', item = '' } = parent ?? {};
      const path =
        typeof item === 'number' ? `${base || 'ops'}[${item}]` : `${base}${base && '.'}${item}`;
      if (path !== '' && paths.has(path)) offsets.set(path, JSON_TOKEN.lastIndex - 1);
      // No problem is reported deeper than `histories[0].ops[0].value`.
      if (punctuation !== undefined)
        open.push({ path: open.length < 5 ? path : '?', item: punctuation === '[' ? 0 : null });
    }
  }
  return offsets;
}

/** Names the usual causes of invalid JSON. */
function findJsonFix(text: string): string | null {
  const offset = findJsonErrorOffset(text);
  const rest = text.slice(offset, offset + 200);
  const [curly] = findCurlyQuotes(rest.split(/[,:\n]/, 1)[0] ?? '');
  const [word] = /^(?:-?Infinity|NaN|None|True|False|undefined)\b/.exec(rest) ?? [];
  if (curly !== undefined) return formatCurlyQuotes(curly.text);
  if (word !== undefined) return `JSON has no ${word}; write a number, true, false or null`;
  if (/^(?:\/[/*]|#)/.test(rest)) return 'remove the comment';
  if (rest.startsWith("'")) return 'use double quotation marks';
  if (rest === '') return text.trim() === '' ? 'the file is empty' : 'the file is cut off here';
  const hasTrailingComma = /^[}\]]/.test(rest) && text.slice(0, offset).trimEnd().endsWith(',');
  return hasTrailingComma ? 'remove the comma before this bracket' : null;
}

function parseJepsenFile(text: string, onProgress: (fraction: number) => void): ParseResult {
  try {
    return { histories: [parseJepsenHistory(text, onProgress)] };
  } catch (error) {
    if (!(error instanceof EdnError)) throw error;
    return createSyntaxProblem(locateOffset(text, error.offset), error.message, error.fix);
  }
}

interface TextPosition {
  readonly line: number;
  readonly column: number;
}

function createSyntaxProblem(
  { line, column }: TextPosition,
  message: string,
  fix: string,
): ParseResult {
  return { problems: [{ path: `line ${line}, column ${column}`, message, fix }] };
}

/** Any JSON token (RFC 8259) after white space: punctuation, a string, or another scalar. */
const JSON_TOKEN =
  /[ \t\r\n]*(?:([{}[\],:])|("(?:[^"\\\p{Cc}]|\\(?:["\\/bfnrt]|u[\da-fA-F]{4}))*")|(?:-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?|true|false|null))/uy;
const JSON_WHITESPACE = /[ \t\r\n]*/y;

/**
 * What may come next. `item` is a value or the end of an empty list, `member` is a key or the end
 * of an empty object, and `more` is a comma or a closing bracket.
 */
type ExpectedToken = 'value' | 'item' | 'key' | 'member' | 'colon' | 'more' | 'nothing';

/**
 * Returns the 1-based line and column at which a text stops being valid JSON. JavaScript engines
 * word their errors differently and do not always give a position.
 */
export function locateJsonError(text: string): TextPosition {
  return locateOffset(text, findJsonErrorOffset(text));
}

function locateOffset(text: string, offset: number): TextPosition {
  let [line, lineStart] = [1, 0];
  for (let end = text.indexOf('\n'); end >= 0 && end < offset; end = text.indexOf('\n', lineStart))
    [line, lineStart] = [line + 1, end + 1];
  return { line, column: offset - lineStart + 1 };
}

function findJsonErrorOffset(text: string): number {
  const open: ('{' | '[')[] = [];
  let next: ExpectedToken = 'value';
  let offset = 0;
  for (;;) {
    JSON_TOKEN.lastIndex = offset;
    const token: RegExpExecArray | null = JSON_TOKEN.exec(text);
    const after: ExpectedToken | null = token === null ? null : getNextExpected(next, token, open);
    if (after === null) {
      JSON_WHITESPACE.lastIndex = offset;
      return offset + (JSON_WHITESPACE.exec(text)?.[0].length ?? 0);
    }
    next = after;
    offset = JSON_TOKEN.lastIndex;
  }
}

/**
 * Returns what may follow a token, or null if the token is not allowed here. `open` is the stack of
 * unclosed brackets.
 */
function getNextExpected(
  next: ExpectedToken,
  [, punctuation, text]: RegExpExecArray,
  open: ('{' | '[')[],
): ExpectedToken | null {
  const afterValue = (): ExpectedToken => (open.length === 0 ? 'nothing' : 'more');
  if (next === 'colon') return punctuation === ':' ? 'value' : null;
  if (next === 'nothing') return null;
  if (next === 'more') {
    if (punctuation === ',') return open.at(-1) === '{' ? 'key' : 'value';
    if (punctuation !== (open.at(-1) === '{' ? '}' : ']')) return null;
    open.pop();
    return afterValue();
  }
  if (next === 'key' || next === 'member') {
    if (text !== undefined) return 'colon';
    if (punctuation !== '}' || next === 'key') return null;
    open.pop();
    return afterValue();
  }
  if (punctuation === '{' || punctuation === '[') {
    open.push(punctuation);
    return punctuation === '{' ? 'member' : 'item';
  }
  if (punctuation === undefined) return afterValue();
  if (punctuation !== ']' || next !== 'item') return null;
  open.pop();
  return afterValue();
}
