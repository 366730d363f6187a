import { expect, test } from 'vitest';
import { readYaml } from '../../../../../src/sim/base/text/yamlReader';

// The message is kubectl's, as in https://github.com/jswidler/elasticsearch-kubed/issues/7.
test('a template’s placeholder is rejected at its place', () => {
  const text = 'metadata:\n  name: "{{ quoted }}"\n  namespace: {{ namespace }}\n';
  expect(readYaml(text).error).toMatchObject({
    message: 'yaml: invalid map key: map[interface {}]interface {}{"namespace":interface {}(nil)}',
    offset: text.indexOf('{{ namespace'),
    hint: expect.stringContaining('render the template'),
  });
});

test('a quoted placeholder is text', () => {
  expect(readYaml('name: "{{ name }}"')).toEqual({ value: { name: '{{ name }}' } });
});

test('any other key that is a map is rejected', () => {
  expect(readYaml('{"name": "a", {"b": "c"}: "d"}').error.hint).toContain('a key is itself a map');
});
