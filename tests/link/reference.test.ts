import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { encodePayload, formatLink, KNOWN, parseLink, type Route } from '../../src/link/link';

/** The first column of the table under a heading of docs/links.md. */
async function examplesUnder(heading: string): Promise<string[]> {
  const text = readFileSync('docs/links.md', 'utf8').split(`\n## ${heading}\n`)[1] ?? '';
  const payload = await encodePayload('a text');
  return [...(text.split('\n## ')[0] ?? '').matchAll(/^\| `(.+?)`/gm)].map(([, one = '']) =>
    one.replace('PAYLOAD', payload),
  );
}

test('the reference has every kind of address, and each is written back as it stands there', async () => {
  const kinds: Record<Exclude<Route['kind'], 'unknown'>, 1> = {
    gallery: 1,
    scenario: 1,
    custom: 1,
    build: 1,
    pending: 1,
    live: 1,
  };
  const found: Record<string, 1> = {};
  for (const address of await examplesUnder('Addresses')) {
    const { link } = await parseLink(address);
    expect(await formatLink(link)).toBe(address);
    found[link.route.kind] = 1;
  }
  expect(found).toEqual(kinds);
});

test('the reference has every parameter and no other, each with an example that can be read', async () => {
  const examples = await examplesUnder('Parameters of a moment');
  expect(new Set(examples.map((one) => one.split('=')[0]))).toEqual(KNOWN);
  for (const example of examples) {
    const { link, problems } = await parseLink(`#/s/a?${example}`);
    expect(problems).toEqual([]);
    expect(await formatLink(link)).toBe(`#/s/a?${example}`);
  }
});
