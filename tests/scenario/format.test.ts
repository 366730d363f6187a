import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { toJsonSchema } from '@valibot/to-json-schema';
import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import type { AnyVerb } from '../../src/actions/definition';
import { VERBS } from '../../src/actions/registry';
import { FIGURES } from '../../src/scenario/figures';
import { readDocument } from '../../src/scenario/read';
import { document } from '../../src/scenario/schema';
import { parseScenario } from '../../src/scenario/yaml';

const REFERENCE = 'docs/scenario-format.md';
const reference = readFileSync(REFERENCE, 'utf8');
const examples = [...reference.matchAll(/```yaml\n([\s\S]*?)```/g)].map((match) => match[1] ?? '');
/** What one sees when something that is written from the code is behind it. */
const RENEW =
  'verbs, fields, panels or figures have changed; to write what follows from them, run: UPDATE=1 npx vitest run tests/scenario/format.test.ts';

/** Long texts are compared first: their difference would bury what there is to do. */
function expectWritten(file: string, text: string): void {
  if (process.env.UPDATE === '1') writeFileSync(file, text);
  if (readFileSync(file, 'utf8') !== text) expect.fail(`${file} is behind: ${RENEW}`);
}
const BASE = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'example', title: 'Example' },
};

describe('the reference', () => {
  test.each(examples.map((text, i) => [i + 1, text] as const))(
    'example %i is a valid part of a document',
    (_i, text) => {
      const read = readDocument({ ...BASE, ...parse(text) });
      expect('findings' in read ? read.findings : []).toEqual([]);
    },
  );

  test('shows every field of the format', () => {
    const shown = [...examples, tableOfVerbs()].join('\n');
    const missing = [...fieldsOf(document)].filter(
      (field) => !new RegExp(`(^|[\\s{,])${field}:`, 'm').test(shown),
    );
    expect(missing, 'fields without an example in the reference').toEqual([]);
  });

  test('shows every verb as its record says it', () => {
    const between = /(<!-- verbs: [^\n]* -->\n)[\s\S]*?(<!-- \/verbs -->)/;
    const written = reference.replace(
      between,
      (_all, head, foot) => `${head}\n${tableOfVerbs()}\n\n${foot}`,
    );
    expectWritten(REFERENCE, written);
  });
});

function tableOfVerbs(): string {
  const rows = (VERBS as readonly AnyVerb[]).map(({ verb, about, example }) => [
    `\`${flow({ do: verb, ...example })}\``,
    about,
  ]);
  const width = Math.max(...rows.map(([entry = '']) => entry.length));
  const depth = Math.max(...rows.map(([, said = '']) => said.length));
  const line = ([entry = '', said = '']: readonly string[]) =>
    `| ${entry.padEnd(width)} | ${said.padEnd(depth)} |`;
  return [
    line(['an entry', 'what it does']),
    line(['-'.repeat(width), '-'.repeat(depth)]),
    ...rows.map(line),
  ].join('\n');
}

/** A value in one line of YAML. */
function flow(value: object): string {
  return stringify(value, { collectionStyle: 'flow', lineWidth: 0 }).trim();
}

/** Names of all fields anywhere in a schema. */
function fieldsOf(
  schema: unknown,
  found = new Set<string>(),
  seen = new Set<unknown>(),
): Set<string> {
  if (typeof schema !== 'object' || schema === null || seen.has(schema)) return found;
  seen.add(schema);
  const { entries, wrapped, options, item, items, value, pipe } = schema as Record<string, unknown>;
  for (const [name, inner] of Object.entries((entries ?? {}) as Record<string, unknown>)) {
    found.add(name);
    fieldsOf(inner, found, seen);
  }
  for (const inner of [
    wrapped,
    item,
    value,
    ...((options ?? []) as unknown[]),
    ...((items ?? []) as unknown[]),
    ...((pipe ?? []) as unknown[]),
  ])
    fieldsOf(inner, found, seen);
  return found;
}

test('the JSON Schema is the schema', () => {
  const schema = toJsonSchema(document, { typeMode: 'input', errorMode: 'ignore' });
  const text = `${JSON.stringify({ $id: 'orrery-v1.json', title: 'Orrery scenario, orrery/v1', ...schema })}\n`;
  expectWritten('public/schema/orrery-v1.json', text);
});

/** Documents as they were once written; each shows what was new. Never edit one, add another. */
const FOLDER = 'tests/scenario/fixtures';
if (process.env.UPDATE === '1') writeMissingFixtures();
const FIXTURES = fixtures();

function fixtures() {
  return readdirSync(FOLDER).map(
    (name) => [name, readFileSync(`${FOLDER}/${name}`, 'utf8')] as const,
  );
}

/** A new verb gets a document of its own, from the example in its record. */
function writeMissingFixtures(): void {
  const all = fixtures()
    .map(([, text]) => text)
    .join('\n');
  for (const { verb, on, example } of VERBS as readonly AnyVerb[]) {
    if (new RegExp(`do: ${verb}\\b`).test(all)) continue;
    const cluster = homeOf(on);
    const timeline = [{ at: '1s', do: verb, ...example }];
    writeFileSync(`${FOLDER}/v1-${verb}.yaml`, stringify({ ...BASE, cluster, timeline }));
  }
}

function homeOf(on: AnyVerb['on']): object {
  if (on === 'laboratory') return { lab: {} };
  if (on === 'cloud') return { nodes: 1, cloud: {} };
  return on === 'kubernetes' ? { nodes: 1 } : { clients: [{ name: 'c1' }] };
}

test.each(FIXTURES)('a document that was once valid loads for ever: %s', (_name, text) => {
  const parsed = parseScenario(text);
  expect('problems' in parsed ? parsed.problems : []).toEqual([]);
});

test('every field and verb stands in one of these documents', () => {
  const all = FIXTURES.map(([, text]) => text).join('\n');
  const missing = [...fieldsOf(document)].filter(
    (field) => !new RegExp(`(^|[\\s{,])${field}:`, 'm').test(all),
  );
  expect(missing, RENEW).toEqual([]);
  const verbs = VERBS.map(({ verb }) => verb);
  expect(
    verbs.filter((verb) => !new RegExp(`do: ${verb}\\b`).test(all)),
    RENEW,
  ).toEqual([]);
});

test('the reference lists the layers of every figure', () => {
  const rows = FIGURES.map(({ name, layers }) => `| \`${name}\` | \`${layers.join('`, `')}\` |`);
  expect(rows.filter((row) => !reference.replace(/ +/g, ' ').includes(row))).toEqual([]);
});
