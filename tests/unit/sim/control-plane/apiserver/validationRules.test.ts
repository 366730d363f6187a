import { expect, test } from 'vitest';
import { validateRuleDefinitions } from '../../../../../src/sim/control-plane/apiserver/cel/ruleDefinitions';
import { evaluateValidationRules } from '../../../../../src/sim/control-plane/apiserver/cel/validationRules';
import type { CrdSchema } from '../../../../../src/sim/control-plane/apiserver/kinds/schemaRules';

const [STRING, INTEGER] = [{ type: 'string', maxLength: 63 }, { type: 'integer' }];

function createSchema(rule: string): CrdSchema {
  const port = { type: 'object', properties: { name: STRING, port: INTEGER } };
  const properties = {
    count: INTEGER,
    host: STRING,
    ports: { type: 'array', maxItems: 100, items: port },
    labels: { type: 'object', additionalProperties: STRING },
    numbers: { type: 'array', items: INTEGER },
  };
  return { type: 'object', properties, 'x-kubernetes-validations': [{ rule }] };
}

const OBJECT = {
  count: 3,
  ports: [
    { name: 'a', port: 80 },
    { name: 'b', port: 81 },
  ],
  labels: { app: 'web' },
};

test.each([
  'self.ports.all(a, self.ports.exists_one(b, a.name == b.name))',
  'self.ports.filter(p, p.port > 80).all(p, p.name == "b")',
  'self.ports.map(p, p.port).max() == 81',
  'self.ports.all(i, p, p.port > i)',
  'self.labels.all(key, self.labels[key].size() < 5) && self.labels.app == "web"',
  '(has(self.host) ? 1 : 0) + (has(self.count) ? 1 : 0) == 1',
  'self.?host.orValue("") == ""',
])('the rule %s compiles and holds', (rule) => {
  const schema = createSchema(rule);
  expect(validateRuleDefinitions(schema, 'schema', [], true)).toEqual([]);
  expect(evaluateValidationRules(schema, OBJECT, null).errors).toEqual([]);
});

test('an unchanged object may go on breaking a rule, but not a transition rule', () => {
  expect(evaluateValidationRules(createSchema('self.count < 3'), OBJECT, OBJECT)).toMatchObject({
    errors: [],
    ratcheted: [{ message: 'Invalid value: "object": failed rule: self.count < 3' }],
  });
  const growing = createSchema('self.count > oldSelf.count');
  expect(evaluateValidationRules(growing, OBJECT, OBJECT).errors).toHaveLength(1);
});

test('a rule that costs too much is stopped', () => {
  const schema = createSchema(
    'self.numbers.all(a, self.numbers.all(b, self.numbers.all(c, a + b + c >= 0)))',
  );
  const numbers = Array.from({ length: 1_000 }, (_, i) => i);
  expect(evaluateValidationRules(schema, { numbers }, null).errors).toMatchObject([
    { message: expect.stringContaining('call cost exceeds limit') },
  ]);
});
