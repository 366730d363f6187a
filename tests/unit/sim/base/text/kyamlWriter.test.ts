import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { formatKyaml } from '../../../../../src/sim/base/text/kyamlWriter';

test('maps are sorted, and a list of maps shares its lines with their braces', () => {
  expect(formatKyaml({ c: [1, 'x'], b: [{ a: null }, {}], a: [] })).toBe(`---
{
  a: [],
  b: [{
    a: null,
  }, {}],
  c: [
    1,
    "x",
  ],
}
`);
});

test.each(['no', 'On', '1_000', '1e3', '0x1f', '2026-01-01', '-a', 'a.', 'a b', ''])(
  'the key %j is quoted',
  (key) => {
    expect(formatKyaml({ [key]: 1 })).toContain(` "${key}": 1,`);
  },
);

test.each(['app.kubernetes.io/name', 'nothing', '1a', '_a'])('the key %j is not quoted', (key) => {
  expect(formatKyaml({ [key]: 1 })).toContain(` ${key}: 1,`);
});

test.each(['a "b" \\', 'one\n  two\n', '\ta\nb', '\x01\x1b\u200b\u{e0001}'])(
  'a YAML parser reads %j back',
  (text) => {
    expect(parse(formatKyaml({ text }))).toEqual({ text });
  },
);
