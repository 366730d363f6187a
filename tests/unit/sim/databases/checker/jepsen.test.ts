import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { checkHistory } from '../../../../../src/sim/databases/checker/checkHistory';
import { readEdnForm } from '../../../../../src/sim/databases/checker/edn';
import { parseHistoryFile } from '../../../../../src/sim/databases/checker/parseHistory';
import { countRuns, getSeed } from '../../../../support/seeds';

type Entry = readonly [process: number | string, type: string, f: string, value: string];

const toMap = ([process, type, f, value]: Entry, extra = '') =>
  `{:process ${process}, :type :${type}, :f :${f}, :value ${value}${extra}}`;
const toLines = (entries: readonly Entry[]) => entries.map((entry) => toMap(entry)).join('\n');
const toColumns = ([process, type, f, value]: Entry) => `${process}\t:${type}\t:${f}\t${value}`;

const FORMATS: Readonly<Record<string, (entries: readonly Entry[]) => string>> = {
  'one map per line': toLines,
  'a vector after a comment': (entries) => `; from a test\n[${toLines(entries)}]\n`,
  'a list': (entries) => `(${toLines(entries)}\n)`,
  'tagged records': (entries) =>
    entries.map((entry, i) => `#jepsen.history.Op${toMap(entry, `, :index ${i}`)}`).join('\r\n'),
  'a fence and a prompt': (entries) => `\`\`\`\n$ cat history.edn\n${toLines(entries)}\n\`\`\`\n`,
  'history.txt': (entries) => entries.map(toColumns).join('\n'),
  'jepsen.log': (entries) =>
    `INFO  jepsen.core - Running\n${entries.map((entry) => `INFO  jepsen.util - ${toColumns(entry)}\n`).join('')}`,
};

function read(text: string) {
  const parsed = parseHistoryFile(text);
  if ('problems' in parsed) throw new Error(JSON.stringify(parsed.problems));
  return parsed.histories[0] ?? expect.fail('no history');
}

function getProblem(text: string): string {
  const parsed = parseHistoryFile(text);
  const [problem] = 'problems' in parsed ? parsed.problems : [];
  return `${problem?.path}: ${problem?.message}`;
}

const call = (process: number, f: string, value: string, type = 'ok'): Entry[] => [
  [process, 'invoke', f, f === 'read' ? value.replace(/\w+(?=\]?$)/, 'nil') : value],
  [process, type, f, value],
];
const isLinearizable = (...calls: Entry[][]) =>
  checkHistory(read(toLines(calls.flat()))).linearizable;

const MIXED: readonly Entry[] = [
  ...call(0, 'write', '1'),
  [':nemesis', 'info', 'start', '[:isolated {"n1" #{"n2" "n3"}}]'],
  [1, 'invoke', 'cas', '[1 2]'],
  [2, 'invoke', 'write', '3'],
  [1, 'ok', 'cas', '[1 2]'],
  [2, 'info', 'write', ':timed-out'],
  ...call(0, 'cas', '[4 0]', 'fail'),
  ...call(1, 'read', '3'),
  [0, 'invoke', 'read', 'nil'],
];

test.each(Object.entries(FORMATS))('a Jepsen history is read as %s', (_, format) => {
  const key = 'register';
  // biome-ignore format: a table
  expect(read(format(MIXED)).ops).toEqual([
    { id: 0, client: '0', key, f: 'write', value: 1, call: 0, ret: 1, outcome: 'ok' },
    { id: 3, client: '1', key, f: 'cas', from: 1, to: 2, swapped: true, call: 3, ret: 5, outcome: 'ok' },
    { id: 4, client: '2', key, f: 'write', value: 3, call: 4, ret: null, outcome: 'info' },
    { id: 7, client: '0', key, f: 'cas', from: 4, to: 0, call: 7, ret: 8, outcome: 'fail' },
    { id: 9, client: '1', key, f: 'read', value: 3, call: 9, ret: 10, outcome: 'ok' },
    { id: 11, client: '0', key, f: 'read', call: 11, ret: null, outcome: 'info' },
  ]);
});

describe('the meaning of a Jepsen history', () => {
  test('a failed write has no effect, and one that timed out may have', () => {
    expect(isLinearizable(call(0, 'write', '3', 'fail'), call(1, 'read', '3'))).toBe(false);
    expect(isLinearizable(call(0, 'write', '3', 'info'), call(1, 'read', '3'))).toBe(true);
  });

  test('a failed cas says nothing about the value', () => {
    expect(isLinearizable(call(0, 'write', '1'), call(1, 'cas', '[1 2]', 'fail'))).toBe(true);
  });

  test('a read of nil after a write is a lost write', () => {
    expect(isLinearizable(call(0, 'write', '1'), call(1, 'read', 'nil'))).toBe(false);
  });

  test('tuples and :key fields name independent registers', () => {
    const tuples = [
      call(0, 'write', '[7 1]'),
      call(0, 'cas', '[7 [1 2]]'),
      call(0, 'write', '[8 5]'),
      call(1, 'read', '[8 5]'),
      call(1, 'read', '[7 1]'),
    ];
    expect(checkHistory(read(toLines(tuples.flat()))).violatingKeys).toEqual(['7']);
    const keyed = [...call(0, 'put', '"x"'), ...call(0, 'get', '""')];
    const history = read(keyed.map((entry, i) => toMap(entry, `, :key "${i >> 1}"`)).join('\n'));
    expect([history.initial, checkHistory(history).linearizable]).toEqual(['', true]);
  });

  test('0 is the initial value only if it is read before it is written, and nil never is', () => {
    const getInitial = (...calls: Entry[][]) => read(toLines(calls.flat())).initial;
    expect(getInitial(call(0, 'read', '0'), call(0, 'write', '0'))).toBe(0);
    expect(getInitial(call(0, 'cas', '[0 0]'))).toBe(0);
    expect(getInitial(call(0, 'write', '0'), call(0, 'read', '0'))).toBeNull();
    expect(getInitial(call(0, 'read', 'nil'), call(0, 'read', '0'))).toBeNull();
  });

  test('times are milliseconds if they agree with the order of the entries', () => {
    const readTimed = (...times: number[]) =>
      read(
        call(0, 'write', '1')
          .map((entry, i) => toMap(entry, `, :time ${times[i]}`))
          .join(''),
      );
    expect(readTimed(1_500_000, 4_000_000)).toMatchObject({
      timeUnit: 'ms',
      ops: [{ call: 1.5, ret: 4 }],
    });
    expect(readTimed(9, 8)).toMatchObject({ timeUnit: 'entries', ops: [{ call: 0, ret: 1 }] });
  });
});

test.each([
  [
    toLines(call(0, 'txn', '[[:append 1 2]]')),
    'line 1, column 1: :f :txn, of the transaction (Elle) workload, is not supported',
  ],
  [
    toLines([...call(0, 'read', '1'), ...call(0, 'add', '1')]),
    'line 3, column 1: :f :add, of the set or counter workload',
  ],
  [toLines(call(0, 'poll', 'nil')), ':f :poll is not supported'],
  [toLines(call(0, 'read', '#{1 2 3}')), 'line 2, column 1: this :read has a collection'],
  [toLines(call(0, 'cas', '1')), 'the :value of a :cas is not a pair'],
  [toLines(MIXED).slice(0, -1), 'line 12, column 1: this { is never closed'],
  [`[${toLines(MIXED)}`, 'line 1, column 1: this [ is never closed'],
  [toLines(MIXED.slice(1)), 'process 0 completes a :write that it has not invoked'],
  [toLines([...MIXED, ...MIXED]), 'process 0 invokes :write while its :read is still open'],
  [toLines(MIXED.slice(2, 3)), 'the history has no client operations'],
  ['{:valid? true}', ':process is missing'],
  [`{:a ${'['.repeat(10_000)}`, 'nested more than 200 levels deep'],
  [`{:a ${'#_'.repeat(10_000)}`, 'nested more than 200 levels deep'],
])('a history is refused with its cause: %#', (text, problem) => {
  expect(getProblem(text)).toContain(problem);
});

test('EDN is read as Clojure prints it', () => {
  const text = String.raw`["a\"]\n\u00e9" \] \a #_ skipped 12N -1.5e3 2/3 9007199254740993 ##Inf
    #uuid "u" #object[java.lang.Object 0x1f "x"] #"a\d" #:ns{:a true} ; comment ]
    :a/b]`;
  // biome-ignore format: a row
  expect(readEdnForm(text, 0)).toEqual(['a"]\né', '\\]', '\\a', 12, -1500, '2/3', '9007199254740993', '##Inf', 'u', ['java.lang.Object', '0x1f', 'x'], 'ad', new Map([[':a', true]]), ':a/b']);
});

test('a damaged history is read or refused with a position, and never throws', () => {
  const piece = fc.constantFrom(
    ...'{}[]()"\\#;:, \n',
    '',
    '#_',
    '#{',
    'nil',
    ':ok',
    ':cas',
    '[1 2]',
    '1e999',
  );
  const edits = fc.array(fc.tuple(fc.nat(), fc.nat(12), piece), { minLength: 1, maxLength: 4 });
  const outcomes = new Set<boolean>();
  fc.assert(
    fc.property(fc.constantFrom(...Object.values(FORMATS)), edits, (format, changes) => {
      const text = changes.reduce((before, [at, removed, inserted]) => {
        const start = at % before.length;
        return before.slice(0, start) + inserted + before.slice(start + removed);
      }, format(MIXED));
      const parsed = parseHistoryFile(text);
      outcomes.add('problems' in parsed);
      if ('problems' in parsed) expect(parsed.problems[0]?.path).toMatch(/^line \d+, column \d+$/);
      else for (const history of parsed.histories) checkHistory(history);
    }),
    { seed: getSeed(), numRuns: countRuns(500) },
  );
  expect(outcomes.size).toBe(2);
});

const STALE_READ = [...call(0, 'write', '1'), ...call(0, 'write', '2'), ...call(1, 'read', '1')];
const STALE_EDN = toLines(STALE_READ);
const INDEXED = STALE_READ.map((entry, i) => toMap(entry, `, :index ${i}`)).join('\n');

test.each([
  [STALE_EDN.replaceAll(':value', ':val'), 'line 1, column 1: :value is missing in this :write'],
  [STALE_EDN.replace(/, :value 1}$/, '}'), 'line 6, column 1: :value is missing in this :read'],
  [STALE_EDN.replaceAll('}', ', :kye 1}'), 'line 1, column 1: :key is missing'],
  [STALE_EDN.replace('}', ', :key 1}'), 'line 3, column 1: :key is missing, but other'],
  ['0 :invoke :read nil\n0 :OK :read 1', 'line 2, column 1: :type is missing or unknown'],
  [`user=> [${INDEXED}]\n[${INDEXED}]`, 'line 7, column 2: the history starts again here'],
])(
  'a missing or misspelled key, or a second copy, is refused with its line: %#',
  (text, problem) => {
    expect(getProblem(text)).toContain(problem);
  },
);

test.each([
  STALE_EDN.replace(', :value nil', ''),
  `user=> (pprint h)\n[${STALE_EDN}\n]\nnil\nuser=> `,
  `jepsen.etcd=> (def h\n  #_=> (load))\n#'jepsen.etcd/h\njepsen.etcd=> h\n(${STALE_EDN})`,
  `\`\`\`\nuser> [${STALE_EDN}]\n\`\`\``,
])('REPL prompts and the value of an invoked read are not needed: %#', (text) => {
  expect(read(text)).toEqual(read(STALE_EDN));
});

test('a problem in a JSON history has its line', () => {
  const op = '{"id": 0, "client": "a", "key": "x", "f": "write", "call": 0, "outcome": "ok",';
  const ops = `[\n${op} "val": 1,\n"ret": "1"}]`;
  for (const text of [ops, `{"histories": [{"initial": 0, "ops": ${ops}}]}`])
    expect(parseHistoryFile(text)).toMatchObject({ problems: [{ line: 3 }, { line: 2 }] });
});
