import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { en } from '../../src/i18n/en';
import { ko } from '../../src/i18n/ko';
import { modules } from './projectFiles';

/** Matches a constant that has an `en` and a `ko` table. */
const TEXT_TABLE = /^(export )?const (\w+)(?:: [^=]+)? = \{\s*(?:en|ko)(?:,|: \{)/gm;

const tables = [...modules].flatMap(([file, text]) =>
  [...text.matchAll(TEXT_TABLE)].map(([, exported, name = '']) => ({ file, name, exported })),
);

/** Replaces every leaf by the name of its type. */
function getShape(value: unknown): unknown {
  if (typeof value !== 'object' || value === null) return typeof value;
  return Object.fromEntries(Object.entries(value).map(([key, inner]) => [key, getShape(inner)]));
}

function expectSameKeysAndNoEmptyText(table: { en: unknown; ko: unknown }): void {
  expect(getShape(table.ko)).toEqual(getShape(table.en));
  expect(JSON.stringify([table.en, table.ko])).not.toContain('""');
}

test('text tables are exported, so that they can be checked here', () => {
  expect(tables.length).toBeGreaterThan(10);
  expect(tables.filter(({ exported }) => exported === undefined)).toEqual([]);
});

test.each(tables)('$name of $file is complete in English and Korean', async ({ file, name }) => {
  expectSameKeysAndNoEmptyText((await import(resolve(file)))[name]);
});

test("the shell's texts are complete in English and Korean", () => {
  expectSameKeysAndNoEmptyText({ en, ko });
});
