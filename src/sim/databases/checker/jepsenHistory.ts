/**
 * Converts a Jepsen history of registers into the checker's format. The entry types are those of
 * knossos/history.clj, and the functions those of the CASRegister in knossos/model.clj.
 */

import { findClosestMatch } from '../../base/text/suggest';
import { EdnError, type EdnValue, readEdnForm, readEdnItems } from './edn';
import type { HistoryOperation, OperationHistory, RegisterValue } from './types';

/** An invocation or a completion by a client. */
interface Entry {
  readonly offset: number;
  /** The position among all entries, which is how Jepsen assigns `:index`. */
  readonly position: number;
  readonly index: number | null;
  /** In nanoseconds. */
  readonly time: number | null;
  readonly process: string;
  readonly type: 'invoke' | HistoryOperation['outcome'];
  readonly f: HistoryOperation['f'];
  readonly key: EdnValue | undefined;
  readonly value: EdnValue;
}

interface Call {
  readonly invocation: Entry;
  completion: Entry | null;
}

const TYPES = new Map<unknown, Entry['type']>([
  [':invoke', 'invoke'],
  [':ok', 'ok'],
  [':fail', 'fail'],
  [':info', 'info'],
]);
/** `:get` and `:put` are the names in Porcupine's key-value histories. */
const FUNCTIONS = new Map<unknown, Entry['f']>([
  [':read', 'read'],
  [':get', 'read'],
  [':write', 'write'],
  [':put', 'write'],
  [':cas', 'cas'],
]);
const OTHER_WORKLOADS = new Map<unknown, string>([
  [':txn', 'transaction (Elle)'],
  [':append', 'append'],
  [':add', 'set or counter'],
  [':transfer', 'bank'],
  [':enqueue', 'queue'],
  [':dequeue', 'queue'],
  [':acquire', 'lock'],
  [':release', 'lock'],
]);
const REGISTERS_ONLY = 'only registers with :read, :write and :cas can be checked';
/** The name of the register in a history without keys. */
const SINGLE_KEY = 'register';

/** A map whose first key is a keyword, possibly tagged and in a list, after comments. */
const EDN_START = /^(?:[\s,]|;.*\n)*(?:[[(](?:[\s,]|;.*\n)*)?(?:#[\w./-]+\s*)?\{\s*:/;
/**
 * Process, type and function, as in history.txt and at the end of a prefix in jepsen.log. A
 * misspelled type before a register's function matches too, so that its line is not skipped.
 */
const LOG_ENTRY =
  /(?:^|[^\S\n])(\d+|:nemesis)[^\S\n]+(:invoke|:ok|:fail|:info|:(?!(?:f|op|type)\s)\w+(?=[^\S\n]+:(?:read|write|cas)\s))[^\S\n]+(:\S+)/gm;
/** Any other keyword is allowed in an entry, so only these count as a misspelled `:key`. */
const MISSPELLED_KEY = /^:?(?:k|ke|ky|kye|eky|kee?yy?s?)$/i;

export function isJepsenHistory(text: string): boolean {
  return isEdn(text) || text.search(LOG_ENTRY) >= 0;
}

function isEdn(text: string): boolean {
  return EDN_START.test(text.slice(0, 10_000));
}

/** `user=>`, Leiningen's continuation `#_=>`, CIDER's `user>`, or a bare `=>` before a result. */
const REPL_PROMPT = /^(?:[\w.-]*=>|[\w.-]+>| *#_=>)(?: |$)/;

/**
 * Blanks the prompts of a Clojure REPL, the expressions typed at them, and results that are no
 * history. Every line keeps its number, and a history its columns.
 */
export function removeReplLines(text: string): string {
  const lines = text.split('\n');
  if (!lines.some((line) => REPL_PROMPT.test(line))) return text;
  return lines
    .map((line) => {
      const rest = line.replace(REPL_PROMPT, (prompt) => ' '.repeat(prompt.length));
      if (rest !== line) return isEdn(rest) || rest.trim() === '[' ? rest : '';
      return /^(?:nil|#'\S+)\s*$/.test(line) ? '' : line;
    })
    .join('\n');
}

/** Throws an `EdnError`. `onProgress` receives the fraction of the text that has been read. */
export function parseJepsenHistory(
  text: string,
  onProgress: (fraction: number) => void,
): OperationHistory {
  const entries: Entry[] = [];
  let position = 0;
  for (const { value, offset } of isEdn(text) ? readEdnItems(text) : readLogEntries(text)) {
    const entry = toEntry(value, offset, position);
    // A REPL echoes a history that is typed at its prompt.
    if (entry !== null && entries[0] !== undefined && isRepeated(entry, entries[0]))
      throw new EdnError(offset, 'the history starts again here', 'keep only one copy of it');
    if (entry !== null) entries.push(entry);
    position += 1;
    if (position % 1_000 === 0) onProgress(offset / text.length);
  }
  if (entries.length === 0)
    throw new EdnError(0, 'the history has no client operations', 'check another file');
  const calls = pairEntries(entries);
  checkKeys(calls);
  const isIndependent = calls.every(hasKeyTuple);
  // Jepsen's checkers go by the order of the entries, so `:time` is used only if it agrees.
  const isTimed = entries.every(({ time }, i) => (time ?? -1) > (entries[i - 1]?.time ?? -1));
  const getTime = (entry: Entry) => (isTimed ? (entry.time ?? 0) / 1_000_000 : entry.position);
  const isIndexed = entries.every(({ index }, i) => (index ?? -1) > (entries[i - 1]?.index ?? -1));
  const ops = calls.map((call): HistoryOperation => {
    const { invocation, completion } = call;
    const outcome = completion === null || completion.type === 'invoke' ? 'info' : completion.type;
    return {
      id: (isIndexed ? invocation.index : null) ?? invocation.position,
      client: invocation.process,
      f: invocation.f,
      ...readArguments(call, isIndependent),
      call: getTime(invocation),
      ret: completion === null || outcome === 'info' ? null : getTime(completion),
      outcome,
    };
  });
  const initial = inferInitialValue(ops);
  return {
    initial,
    ops,
    timeUnit: isTimed ? 'ms' : 'entries',
    assumptions: [
      ...(initial === null ? [] : (['initialValue'] as const)),
      ...(ops.some(isReadOfNil) ? (['nilIsAbsent'] as const) : []),
    ],
  };
}

function isRepeated({ index, time, process, type }: Entry, first: Entry): boolean {
  const isSameMoment = index !== null && index === first.index && time === first.time;
  return isSameMoment && process === first.process && type === first.type;
}

function* readLogEntries(text: string): Generator<{ value: EdnValue; offset: number }> {
  for (const { 0: head, 1: process = '', 2: type = '', 3: f = '', index } of text.matchAll(
    LOG_ENTRY,
  )) {
    const offset = index + head.search(/\S/);
    const start = index + head.length;
    const lineEnd = text.indexOf('\n', start);
    const line = text.slice(0, lineEnd < 0 ? undefined : lineEnd);
    // A nemesis logs prose, which is not EDN.
    const value = process === ':nemesis' ? null : readEdnForm(line, start);
    const fields = { ':process': readEdnForm(process, 0), ':type': type, ':f': f, ':value': value };
    yield { offset, value: new Map(Object.entries(fields)) };
  }
}

/** Returns null for an entry of the nemesis, which injects faults and touches no register. */
function toEntry(form: EdnValue, offset: number, position: number): Entry | null {
  if (!(form instanceof Map))
    throw new EdnError(offset, 'not an operation', 'write a map with :process, :type and :f');
  const process = form.get(':process');
  if (process === ':nemesis') return null;
  if (typeof process !== 'number' && typeof process !== 'string')
    throw new EdnError(offset, ':process is missing', 'use the history.edn of a Jepsen test');
  const type = TYPES.get(form.get(':type'));
  if (type === undefined)
    throw new EdnError(offset, ':type is missing or unknown', 'write :invoke, :ok, :fail or :info');
  // Jepsen's clients are numbered; other processes only report.
  if (typeof process === 'string' && process.startsWith(':') && type === 'info') return null;
  const name = form.get(':f');
  const f = FUNCTIONS.get(name);
  if (f === undefined) throw new EdnError(offset, describeUnsupported(name), REGISTERS_ONLY);
  const needsValue = type === (f === 'read' ? 'ok' : 'invoke');
  if (needsValue && !form.has(':value')) {
    const similar = listKeys(form).find(
      (key) => /^:?v(?:al|$)/i.test(key) || findClosestMatch(key, [':value'], 2) !== null,
    );
    const fix = similar ? `write :value for ${similar}` : 'add it; nil means absent';
    throw new EdnError(offset, `:value is missing in this ${name}`, fix);
  }
  const misspelled = !form.has(':key') && listKeys(form).find((key) => MISSPELLED_KEY.test(key));
  if (misspelled) throw new EdnError(offset, ':key is missing', `write :key for ${misspelled}`);
  const [index, time] = [form.get(':index'), form.get(':time')];
  return {
    offset,
    position,
    index: typeof index === 'number' ? index : null,
    time: typeof time === 'number' ? time : null,
    process: String(process),
    type,
    f,
    key: form.get(':key'),
    value: form.get(':value') ?? null,
  };
}

function listKeys(form: ReadonlyMap<EdnValue, EdnValue>): string[] {
  return [...form.keys()].filter((key) => typeof key === 'string');
}

/** An operation without a key among others with one would go to a register of its own. */
function checkKeys(calls: readonly Call[]): void {
  const keyless = calls.find(({ invocation }) => invocation.key === undefined);
  if (keyless !== undefined && calls.some(({ invocation }) => invocation.key !== undefined))
    throw new EdnError(
      keyless.invocation.offset,
      ':key is missing, but other operations have one',
      'name the register of every operation',
    );
}

function describeUnsupported(name: EdnValue | undefined): string {
  if (typeof name !== 'string') return ':f is missing';
  const workload = OTHER_WORKLOADS.get(name);
  return `:f ${name}${workload === undefined ? '' : `, of the ${workload} workload,`} is not supported`;
}

/** An invocation without a completion has an unknown outcome, like one with `:info`. */
function pairEntries(entries: readonly Entry[]): Call[] {
  const calls: Call[] = [];
  const openCalls = new Map<string, Call>();
  for (const entry of entries) {
    const { process, type, f, offset } = entry;
    const open = openCalls.get(process);
    if (type === 'invoke') {
      if (open !== undefined)
        throw new EdnError(
          offset,
          `process ${process} invokes :${f} while its :${open.invocation.f} is still open`,
          'complete that one with :ok, :fail or :info first',
        );
      const call = { invocation: entry, completion: null };
      calls.push(call);
      openCalls.set(process, call);
    } else if (open?.invocation.f === f) {
      open.completion = entry;
      openCalls.delete(process);
    } else
      throw new EdnError(
        offset,
        `process ${process} completes a :${f} that it has not invoked`,
        'add the :invoke entry, or copy the history from its start',
      );
  }
  return calls;
}

/** A read's value is in its completion. Other completions may hold an error instead of the value. */
function getValueEntry({ invocation, completion }: Call): Entry {
  return invocation.f === 'read' && completion?.type === 'ok' ? completion : invocation;
}

/** Whether the value is a `[key value]` tuple of jepsen.independent, as far as it can be told. */
function hasKeyTuple(call: Call): boolean {
  const { f, key, value, type } = getValueEntry(call);
  if (key !== undefined) return false;
  if (f === 'read' && type === 'invoke') return true;
  return isPair(value) && (f !== 'cas' || isPair(value[1]));
}

function readArguments(
  call: Call,
  isIndependent: boolean,
): Pick<HistoryOperation, 'key' | 'value' | 'from' | 'to' | 'swapped'> {
  const entry = getValueEntry(call);
  const [rawKey, value] =
    isIndependent && isPair(entry.value)
      ? entry.value
      : [call.invocation.key ?? SINGLE_KEY, entry.value];
  const key = String(toScalar(rawKey, entry));
  const isOk = call.completion?.type === 'ok';
  if (entry.f === 'read' && !isOk) return { key };
  if (entry.f !== 'cas') return { key, value: toScalar(value, entry) };
  if (!isPair(value))
    throw new EdnError(entry.offset, 'the :value of a :cas is not a pair', 'write [old new]');
  // A cas that did not match is a `:fail`, which Jepsen takes as no observation at all.
  const [from, to] = [toScalar(value[0], entry), toScalar(value[1], entry)];
  return { key, from, to, ...(isOk && { swapped: true }) };
}

function isPair(value: EdnValue | undefined): value is [EdnValue, EdnValue] {
  return Array.isArray(value) && value.length === 2;
}

function toScalar(value: EdnValue, { f, offset }: Entry): RegisterValue {
  if (typeof value === 'boolean') return String(value);
  if (value === null || typeof value !== 'object') return value;
  throw new EdnError(
    offset,
    `this :${f} has a collection as its value, as in a set, bank, multi-register or versioned register workload`,
    'only registers that hold a number, string, keyword or nil can be checked',
  );
}

function isReadOfNil({ f, outcome, value }: HistoryOperation): boolean {
  return f === 'read' && outcome === 'ok' && value === null;
}

/**
 * The initial value is part of a test's model and not of its history. It is usually nil, but 0 in
 * `(cas-register 0)` and "" in Porcupine's key-value model. One of those is assumed if nil is never
 * observed, and that value is observed before a write of it was invoked.
 */
function inferInitialValue(ops: readonly HistoryOperation[]): RegisterValue {
  const observers = ops.filter(({ f, outcome }) => f !== 'write' && outcome === 'ok');
  const getObserved = ({ f, value, from }: HistoryOperation) => (f === 'cas' ? from : value);
  if (observers.some((op) => getObserved(op) === null)) return null;
  const isObservedUnwritten = (candidate: RegisterValue) => {
    const firstWrites = new Map<string, HistoryOperation>();
    for (const op of ops) {
      const isWrite = op.f !== 'read' && (op.f === 'cas' ? op.to : op.value) === candidate;
      // A cas from the candidate to itself cannot be its source.
      if (isWrite && op.from !== candidate && !firstWrites.has(op.key)) firstWrites.set(op.key, op);
    }
    return observers.some(
      (op) =>
        getObserved(op) === candidate &&
        (op.ret ?? 0) < (firstWrites.get(op.key)?.call ?? Number.POSITIVE_INFINITY),
    );
  };
  return [0, ''].find(isObservedUnwritten) ?? null;
}
