import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import type { AnyActionDefinition } from '../../../../src/actions/definition';
import { ACTIONS } from '../../../../src/actions/registry';
import { documentSchema } from '../../../../src/scenario/format/schema';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { parseScenario } from '../../../../src/scenario/read/yaml';
import { formatActions } from '../../../../tools/codegen/reference/actionSections';
import { formatJsonSchema } from '../../../../tools/codegen/reference/jsonSchema';
import { fillPage, REQUIRED_MARKERS } from '../../../../tools/codegen/reference/pages';

const REFERENCE = 'docs/scenario';
/** Examples that the reference does not show. */
const EXAMPLES = 'tests/unit/scenario/format/examples';
const pages = readPages(REFERENCE);
const examples = [
  ...pages.flatMap(({ page, text: markdown }) =>
    [...markdown.matchAll(/```yaml\n(.*?)```/gs)].map(([, text = ''], i) => ({
      page,
      number: i + 1,
      text,
    })),
  ),
  ...readPages(EXAMPLES).map((example) => ({ ...example, number: 1 })),
];

function readPages(folder: string) {
  return readdirSync(folder).map((page) => ({
    page,
    text: readFileSync(`${folder}/${page}`, 'utf8'),
  }));
}

/** The failure message for a generated file that is out of date. */
const UPDATE_HINT =
  'actions, fields, panels or figures have changed; to regenerate, run: UPDATE=1 npx vitest run tests/unit/scenario/format/format.test.ts';

/** Compares without a diff, because the diff of a long text would bury the update hint. */
function expectGenerated(file: string, text: string): void {
  if (removeTablePadding(readFileSync(file, 'utf8')) === removeTablePadding(text)) return;
  if (process.env.UPDATE === '1') writeFileSync(file, text);
  else expect.fail(`${file} is out of date: ${UPDATE_HINT}`);
}

/** The formatter aligns the columns of Markdown tables, and the generator does not. */
function removeTablePadding(text: string): string {
  return text.replace(/^\|.*$/gm, (row) => row.replace(/ +/g, ' ').replace(/-{3,}/g, '---'));
}

const BASE = {
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'example', title: 'Example' },
};

describe('the reference', () => {
  test.each(examples)('example $number of $page is a valid part of a document', ({ text }) => {
    const read = readDocument({ ...BASE, ...parse(text) });
    expect('findings' in read ? read.findings : []).toEqual([]);
  });

  test('has an example of every field of the format', () => {
    const shown = [...examples.map(({ text }) => text), formatActions()].join('\n');
    const missing = [...collectFieldNames(documentSchema)].filter(
      (field) => !new RegExp(`(^|[\\s{,])${field}:`, 'm').test(shown),
    );
    expect(missing, `fields without an example in the reference or in ${EXAMPLES}`).toEqual([]);
  });

  test.each(pages)('$page is up to date', ({ page, text }) => {
    expectGenerated(`${REFERENCE}/${page}`, fillPage(text));
  });

  test('has a place for every generated part', () => {
    const all = pages.map(({ text }) => text).join('\n');
    expect(REQUIRED_MARKERS.filter((marker) => !all.includes(marker))).toEqual([]);
  });
});

/** Collects the names of all fields anywhere in a schema. */
function collectFieldNames(
  schema: unknown,
  names = new Set<string>(),
  seen = new Set<unknown>(),
): Set<string> {
  if (typeof schema !== 'object' || schema === null || seen.has(schema)) return names;
  seen.add(schema);
  const { entries, wrapped, options, item, items, value, pipe } = schema as Record<string, unknown>;
  for (const [name, inner] of Object.entries((entries ?? {}) as Record<string, unknown>)) {
    names.add(name);
    collectFieldNames(inner, names, seen);
  }
  for (const inner of [
    wrapped,
    item,
    value,
    ...((options ?? []) as unknown[]),
    ...((items ?? []) as unknown[]),
    ...((pipe ?? []) as unknown[]),
  ])
    collectFieldNames(inner, names, seen);
  return names;
}

test('the published JSON Schema is up to date', () => {
  expectGenerated('public/schema/orrery-v1.json', formatJsonSchema());
});

/** Documents in past forms of the format; each shows what was new. Never edit one; add another. */
const FOLDER = 'tests/unit/scenario/fixtures';
if (process.env.UPDATE === '1') writeMissingFixtures();
const FIXTURES = readFixtures();

function readFixtures() {
  return readdirSync(FOLDER).map(
    (name) => [name, readFileSync(`${FOLDER}/${name}`, 'utf8')] as const,
  );
}

/** Writes a fixture for each action that has none, from the example in its definition. */
function writeMissingFixtures(): void {
  const all = readFixtures()
    .map(([, text]) => text)
    .join('\n');
  for (const { name, requires, example } of ACTIONS as readonly AnyActionDefinition[]) {
    if (new RegExp(`do: ${name}\\b`).test(all)) continue;
    const cluster = getClusterForTarget(requires);
    const timeline = [{ at: '1s', do: name, ...example }];
    writeFileSync(`${FOLDER}/v1-${name}.yaml`, stringify({ ...BASE, cluster, timeline }));
  }
}

function getClusterForTarget(on: AnyActionDefinition['requires']): object {
  if (on === 'lab') return { lab: { lanes: [{ name: 'store', preset: 'cassandra-one' }] } };
  if (on === 'machine') return { nodes: 1, controlPlane: 1 };
  if (on === 'cloud') return { nodes: 1, cloud: {} };
  return on === 'kubernetes' ? { nodes: 1 } : { clients: [{ name: 'c1' }] };
}

test.each(FIXTURES)('a document that was once valid still loads: %s', (_name, text) => {
  const parsed = parseScenario(text);
  expect('problems' in parsed ? parsed.problems : []).toEqual([]);
});

test('every field and action appears in a fixture', () => {
  const all = FIXTURES.map(([, text]) => text).join('\n');
  const missing = [...collectFieldNames(documentSchema)].filter(
    (field) => !new RegExp(`(^|[\\s{,])${field}:`, 'm').test(all),
  );
  expect(missing, UPDATE_HINT).toEqual([]);
  const verbs = ACTIONS.map(({ name }) => name);
  expect(
    verbs.filter((verb) => !new RegExp(`do: ${verb}\\b`).test(all)),
    UPDATE_HINT,
  ).toEqual([]);
});
