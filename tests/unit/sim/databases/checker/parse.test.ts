import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { parseHistories } from '../../../../../src/sim/databases/checker/parseHistory';

const op = { id: 0, client: 'a', key: 'x', f: 'write', value: 1, call: 0, ret: 10, outcome: 'ok' };
const getProblems = (document: unknown) => {
  const parsed = parseHistories(document);
  return 'problems' in parsed
    ? parsed.problems.map(({ path, message }) => `${path}: ${message}`)
    : [];
};

describe('a history document', () => {
  test('is one history, a file of histories, or a list of operations', () => {
    const input = { initial: 0, ops: [op] };
    expect(parseHistories(input)).toEqual({ histories: [input] });
    expect(parseHistories({ id: 'h', title: 'more', ...input })).toEqual({
      histories: [{ id: 'h', ...input }],
    });
    expect(parseHistories({ format: 'any', histories: [input, input] })).toEqual({
      histories: [input, input],
    });
    expect(parseHistories([op])).toEqual({ histories: [{ initial: null, ops: [op] }] });
    expect(getProblems(7)).toEqual([': not a history']);
    expect(getProblems({ histories: {} })).toEqual(['histories: not a list']);
    expect(getProblems({ histories: [{ ops: 3 }] })).toEqual([
      'histories[0].initial: is missing',
      'histories[0].ops: not a list',
    ]);
  });

  test('may omit fields whose values are unknown', () => {
    const base = { id: 0, client: 'a', key: 'x', call: 3 };
    expect(
      getProblems([
        { ...base, f: 'read', ret: 5, outcome: 'fail' },
        { ...base, id: 1, client: 'b', f: 'read', ret: null, outcome: 'info' },
        { ...base, id: 2, client: 'c', f: 'cas', from: null, to: 'x', ret: null, outcome: 'info' },
      ]),
    ).toEqual([]);
  });

  test('drops an unanswered read that has no call time', () => {
    const unansweredRead = {
      id: 1,
      client: 'b',
      key: 'x',
      f: 'read',
      call: null,
      ret: null,
      outcome: 'info',
    };
    expect(parseHistories([op, unansweredRead])).toEqual({
      histories: [{ initial: null, ops: [op] }],
    });
  });

  test.each([
    [{ ...op, ret: null }, 'ops[0].ret: null is allowed only with outcome info'],
    [{ ...op, ret: -1 }, 'ops[0].ret: -1 is before the call at 0'],
    [{ ...op, ret: 'soon' }, 'ops[0].ret: "soon" is not allowed here'],
    [{ ...op, call: null }, 'ops[0].call: null is not allowed here'],
    [{ ...op, f: 'put' }, 'ops[0].f: "put" is not allowed here'],
    [{ ...op, outcome: undefined }, 'ops[0].outcome: is missing'],
    [{ ...op, value: {} }, 'ops[0].value: an object or a list is not allowed here'],
    [{ ...op, value: true }, 'ops[0].value: true is not allowed here'],
    [{ ...op, f: 'cas', from: 1, to: 2 }, 'ops[0].swapped: is missing'],
    [{ ...op, f: 'cas', to: 2, swapped: true }, 'ops[0].from: is missing'],
    [{ ...op, id: 1.5 }, 'ops[0].id: 1.5 is not allowed here'],
    [{ ...op, client: '' }, 'ops[0].client: "" is not allowed here'],
    [{ ...op, key: 3 }, 'ops[0].key: 3 is not allowed here'],
    ['w', 'ops[0]: not an operation'],
  ])('is rejected with the path of the error: %j', (input, expected) => {
    expect(getProblems([input])).toEqual([expected]);
  });

  test('needs unique operation IDs and at most one open operation per client', () => {
    expect(getProblems([op, { ...op, client: 'b' }])).toEqual(['ops[1].id: 0 is already in use']);
    expect(getProblems([op, { ...op, id: 1, call: 9 }])).toEqual([
      'ops[1].call: a is still waiting for operation 0 at that time',
    ]);
    expect(getProblems([op, { ...op, id: 1, call: 10 }])).toEqual([]);
    expect(
      getProblems([
        { ...op, ret: null, outcome: 'info' },
        { ...op, id: 1, call: 50, ret: 60 },
      ]),
    ).toEqual(['ops[1].client: a calls again after operation 0, whose outcome is unknown']);
  });

  test('never makes the parser throw, whatever it contains', () => {
    fc.assert(
      fc.property(
        fc.oneof(fc.anything(), fc.array(fc.record({ f: fc.anything() }))),
        (document) => {
          const parsed = parseHistories(document);
          expect('problems' in parsed || 'histories' in parsed).toBe(true);
        },
      ),
    );
    const field = fc.oneof(
      fc.jsonValue(),
      fc.constantFrom('read', 'write', 'cas', 'ok', 'info', 0, 1),
    );
    const fields = [
      'id',
      'client',
      'key',
      'f',
      'value',
      'from',
      'to',
      'swapped',
      'call',
      'ret',
      'outcome',
    ];
    const anyOp = fc.record(Object.fromEntries(fields.map((name) => [name, field])), {
      requiredKeys: [],
    });
    fc.assert(
      fc.property(fc.array(anyOp), (ops) => {
        const parsed = parseHistories({ initial: 0, ops });
        for (const problem of 'problems' in parsed ? parsed.problems : [])
          expect(problem.fix).not.toBe('');
      }),
    );
  });
});
