import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  encodePayload,
  formatLink,
  KNOWN_PARAMS,
  parseLink,
  type Route,
} from '../../../../src/protocols/link/link';

/** Reads the first column of the table under a heading of docs/links.md. */
async function readExamples(heading: string): Promise<string[]> {
  const text = readFileSync('docs/links.md', 'utf8').split(`\n## ${heading}\n`)[1] ?? '';
  const payload = await encodePayload('a text');
  return [...(text.split('\n## ')[0] ?? '').matchAll(/^\| `(.+?)`/gm)].map(([, cell = '']) =>
    cell.replace('PAYLOAD', payload),
  );
}

test('the reference lists every kind of address, and each formats back unchanged', async () => {
  const kinds: Record<Exclude<Route['kind'], 'unknown'>, 1> = {
    home: 1,
    stories: 1,
    course: 1,
    instructors: 1,
    levels: 1,
    scenario: 1,
    custom: 1,
    build: 1,
    pending: 1,
    'own-app': 1,
    live: 1,
    review: 1,
    'self-test': 1,
    notes: 1,
    labs: 1,
    'hard-way': 1,
    lab: 1,
    exam: 1,
    assign: 1,
    assignment: 1,
    'hand-in': 1,
    grade: 1,
    talk: 1,
  };
  const found: Record<string, 1> = {};
  for (const address of await readExamples('Addresses')) {
    const { link } = await parseLink(address);
    expect(await formatLink(link)).toBe(address);
    found[link.route.kind] = 1;
  }
  expect(found).toEqual(kinds);
});

test('the reference lists exactly the known parameters, each with an example that parses', async () => {
  const examples = await readExamples('Parameters of a moment');
  expect(new Set(examples.map((cell) => cell.split('=')[0]))).toEqual(KNOWN_PARAMS);
  for (const example of examples) {
    const { link, problems } = await parseLink(`#/s/a?${example}`);
    // `c` and `story` are only written beside actions.
    expect(problems).toMatchObject(/^(c|story)=/.test(example) ? [{ kind: 'cutShort' }] : []);
    expect(await formatLink(link)).toBe(`#/s/a?${example}`);
  }
});
