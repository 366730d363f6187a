/** Syntax and functions of cel-go that the CEL library lacks. */

import { expect, test } from 'vitest';
import { compileSchemaExpression } from '../../../../../src/sim/control-plane/apiserver/cel/schemaPrograms';
import { evaluateWithBudget } from '../../../../../src/sim/kube/api/cel/meteredCel';
import { formatRuntimeError, toCelValue } from '../../../../../src/sim/kube/api/cel/programs';

function evaluate(rule: string): unknown {
  const { program } = compileSchemaExpression(rule, {
    kind: 'map',
    key: { kind: 'string' },
    element: { kind: 'int' },
  });
  if (typeof program === 'string') return program;
  const { value, error } = evaluateWithBudget(
    program.run,
    { self: toCelValue({ a: 1, b: 2 }) },
    10_000,
  );
  return error === undefined ? value : formatRuntimeError(error as Error);
}

test.each([
  '[?self.?a, ? (self.?z), 3] == [1, 3]',
  "{?'x': self.?a, ?'y': self[?'z'], '[?': 2} == {'x': 1, '[?': 2}",
  '[[?self.?b]][0][0] == 2',
  "self.transformMapEntry(k, v, {v: k}) == {1: 'a', 2: 'b'}",
  "self.transformMapEntry(k, v, v > 1, {v: k})[2] == 'b'",
  "{1: 'a'}.all(k, k == 1) && 1 in {1: 'a'}",
  'optional.unwrap([self.?a, self.?z]) == [1]',
  '[self.?z, self.?b].unwrapOpt() == [2]',
  'sets.contains([1], [1])',
])('%s holds', (rule) => expect(evaluate(rule)).toBe(true));

test.each([
  ['[?self.a] == []', "expected type 'optional_type(int)' but found 'int'"],
  ['sets.contains([1], ?[1])', 'Syntax error'],
  ['[??self.?a] == []', 'Syntax error'],
  ['[?] == []', 'Syntax error'],
  ['[1].unwrapOpt() == []', 'no matching overload'],
  ['format.contains([1], [1])', 'compilation failed'],
  ['self.transformMapEntry(k, v, v) == 1', 'compilation failed'],
  ["self.transformMapEntry(k, v, {'x': v}) == {}", 'insert failed: key x already exists'],
])('%s fails with: %s', (rule, message) => expect(evaluate(rule)).toContain(message));
