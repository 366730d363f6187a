/** Compares the YAML reader and writer with a real kubectl, which reads all cases in one call. */

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { devNull, tmpdir } from 'node:os';
import { join } from 'node:path';
import fc from 'fast-check';
import { beforeAll, describe, expect, it } from 'vitest';
import { cleanDocument } from '../../../../../src/sim/base/text/cleanup';
import { formatYamlError, readYaml } from '../../../../../src/sim/base/text/yamlReader';
import { formatYaml, UNFOLDED_STYLE } from '../../../../../src/sim/base/text/yamlWriter';
import { findKubectl } from '../../../../support/kubectl';
import { countRuns, getSeed } from '../../../../support/seeds';
import { skipIfMissing } from '../../../../support/skipping';

const sample = <T>(arbitrary: fc.Arbitrary<T>, count: number) =>
  fc.sample(arbitrary, { seed: getSeed(35), numRuns: countRuns(count) });
const joinParts = (parts: readonly string[], maxLength: number) =>
  fc.array(fc.constantFrom(...parts), { minLength: 1, maxLength }).map((items) => items.join(''));

const WORDS =
  `y n on off yEs No TRUE tRue ~ null nULL 0o644 0644 0648 0x 0x1F 0X1f 0b 0b101 0b-1 1_000 1e3 e1 .
  12:30 123e456 2026-01-01 2026-01-01T10:00:00Z .inf -.Inf .nan .iNf 1. .5 -.5 +1 -0 -0.0 1.10 1e-7 =
  << 1000000.0 9223372036854775807 9223372036854775808 -9223372036854775809 18446744073709551616
  0xffffffffffffffff 0x1ffffffffffffffff 3.14159265358979 1e39`.split(/\s+/);
const NUMBER_PARTS = [...'000112789..__eE-+xXobf:', '0x', '0o', '0b', '308', '4294967296'];
const SCALARS = [...WORDS, ...sample(joinParts(NUMBER_PARTS, 5), 300)].filter(
  (text) => text !== '-' && !text.endsWith(':'),
);

const STRUCTURES = [
  'a: 1\na: 2',
  // With both `on` and `"true"` as keys, the order of a Go map decides which one kubectl keeps.
  'on: 1\n"on": 3',
  'b: &b {x: 1, z: 1}\nc: {x: 2, <<: *b, z: 2}',
  'b: &b {x: 1}\nd: &d {x: 2, w: 2}\nc: {<<: [*b, *d]}\ne:\n  <<: *b\n  <<: *d',
  'c: {"<<": {x: 1}, __proto__: 1}',
  'c: {<<: 1}',
  'c: *none',
  ...['str 1', 'str', 'int "0x10"', 'int a', 'float 1', 'bool "yes"', 'null ""', 'binary aGk=']
    .concat('timestamp 2026-01-01', 'set {a, b}', 'map {a: 1}')
    .map((tagged) => `a: !!${tagged}`),
  'a: !Ref 1\nb: !Join [1]\nc: ! 1',
  'a:\n  b: [\n  1,\n  2\n]',
  'a:\n  b: "one\n  two\nthree"',
  'a: >\n  one\n  two\n\n  three\nb: |+\n  one\n\nc: |2-\n    one',
  'a: [http://x:80, b:c, {d: e}, f: g]',
  'a:\tb\nc: [1,\t2]',
];
const SYNTAX_ERRORS = [
  'a:\n  - name: x\n   image: y',
  'a:\n- name: x\n image: y',
  'a:\n  b:\n  - name: x\n   image: y',
  'a:\n  - name: x\n  image: y',
  'a:\n  b: 1\n   c: 2',
  'a:\n    b: 1\n  c: 2',
  'a: b: c',
  'a: - b',
  'a:\n\tb: 1',
  'a: 1\n\tb: 1',
  'a: 1\nb:2\nc: 3',
  'a: 1\nb\n\n',
  'a: @b',
  'a: "b\nc: 1',
  'a: "\\d"',
  'a: "b" c',
  'a: [1, 2\nb: 1',
  'a: {b: 1\nc: 1',
  'a: [1,',
  'a: *',
];

const SPEC_LINES = `spec:
  containers:
  - name: web
    image: "nginx"
    ports:
      - containerPort: 80
        name: http
      - containerPort: 81
    args: [a, b]
    command:
    - sh
    - |
      echo a
      echo b
  nodeSelector:
    disk: ssd
  priority: 1`.split('\n');
/** Each line in turn is indented wrongly, or loses its colon or the space after it. */
const TYPOS = SPEC_LINES.flatMap((line, i) =>
  [` ${line}`, `  ${line}`, line.replace(/^ /, ''), line.replace(/^ {2}/, '')]
    .concat(line.replace(/^ +/, '\t'), line.replace(':', ''), line.replace(': ', ':'))
    .map((typo) => SPEC_LINES.with(i, typo).join('\n')),
);

const TEXT_PARTS = [
  ...WORDS,
  ...'  \n\n\t\r"\'\\#:-?,[]{}&*!|>%@`$é한😀\0\x1b\x85\xa0\u200b\u2028\ufeff“',
  ...['---', '...', '```', '$ cat a', 'EOF', 'some words '.repeat(9)],
];
const text = joinParts(TEXT_PARTS, 5);
const { value: json } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    text,
    text,
    fc.constantFrom(null, true, 0, -7, 1.5, 1e-7, 1e21),
    fc.array(tie('value'), { maxLength: 3 }),
    fc.dictionary(text, tie('value'), { maxKeys: 3, noNullPrototype: true }),
  ),
}));
const VALUES = sample(json, 300).map((value) => ({ a: value }));

const CASES = {
  values: SCALARS.map((scalar) => `a: ${scalar}`),
  keys: SCALARS.map((scalar) => `a:\n  ${scalar}: {}`),
  structures: STRUCTURES,
  errors: [...SYNTAX_ERRORS, ...TYPOS],
  written: VALUES.map((value) => formatYaml(value)),
};
const BODIES = Object.values(CASES).flat();
const toFile = (body: string) =>
  `apiVersion: v1\nkind: Case\nmetadata: {name: "${BODIES.indexOf(body)}"}\n${body.replace(/\n?$/, '\n')}`;

function withoutHeader(object: unknown): unknown {
  const { apiVersion: _version, kind: _kind, metadata: _metadata, ...rest } = Object(object);
  return rest;
}

/** Returns the value, or the error message. */
function readOwn(body: string): unknown {
  const result = readYaml(cleanDocument(toFile(body)));
  return 'value' in result
    ? withoutHeader(result.value)
    : formatYamlError(result.error, toFile(body));
}

it('reads back whatever it writes, in both styles', () => {
  for (const value of VALUES)
    for (const written of [formatYaml(value), formatYaml(value, UNFOLDED_STYLE)])
      expect(readOwn(written), written).toEqual(value);
});

const kubectl = findKubectl();

describe('a real kubectl', skipIfMissing(kubectl), () => {
  const realResults = new Map<string | undefined, unknown>();
  beforeAll(() => {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-yaml-'));
    for (const body of new Set(BODIES))
      writeFileSync(join(folder, `${BODIES.indexOf(body)}.yaml`), toFile(body));
    const { stdout, stderr } = spawnSync(
      'path' in kubectl ? kubectl.path : '',
      ['label', '--local', `--kubeconfig=${devNull}`, '-f', '.', 'a=b', '-o', 'json'],
      { cwd: folder, encoding: 'utf8', maxBuffer: 2 ** 28 },
    );
    rmSync(folder, { recursive: true });
    for (const printed of stdout.split(/^(?=\{)/m)) {
      const object = JSON.parse(printed, (_, value) => (value === 0 ? 0 : value));
      realResults.set(BODIES[object.metadata.name], withoutHeader(object));
    }
    const failures = /(\d+)\.yaml: error converting YAML to JSON: (.*?)(?:, value: .*)?$/gm;
    for (const [, name, message] of stderr.matchAll(failures))
      realResults.set(BODIES[Number(name)], message);
  });

  it.each(['values', 'keys', 'structures', 'errors'] as const)('reads the same %s', (group) => {
    for (const body of CASES[group])
      expect.soft(readOwn(body), body).toEqual(realResults.get(body));
  });

  it('reads back whatever Orrery writes', () => {
    for (const value of VALUES)
      expect(realResults.get(formatYaml(value)), formatYaml(value)).toEqual(value);
  });
});
