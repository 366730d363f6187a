import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { en } from '../../src/i18n/en';
import { ko } from '../../src/i18n/ko';
import { files, modules } from './projectFiles';
import { findOtherNotations } from './textNotation';

/** Matches a constant that has an `en` and a `ko` table. */
const TEXT_TABLE = /^(export )?const (\w+)(?:: [^=]+)? = \{\s*(?:en|ko)(?:,|: \{)/gm;
/** Other modules need not be parsed. */
const MENTIONS_LANGUAGE = /[가-힣]|(\b(en|ko)|En|Ko|_EN|_KO)\b/;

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

test.each([
  ['tuple', "const a = ['Stop', '정지'];"],
  ['tuple', "const a = [/stop/, 'id', 'Stop', '정지', 3];"],
  ['tuple', "const a = [(n) => n + ' pods', (n) => (n ? `파드` : '')];"],
  ['tuple', "const a = [['Stop', 'Start'], ['정지', '시작']];"],
  ['positional helper', "text('Stop', '정지');"],
  ['positional helper', 'new Problem(404, `Not found`, `없어요`);'],
  ['language by position', 'function text(en: string, ko: string) {}'],
  ['language by position', 'const text = (name, ko = name) => name;'],
  ['language by position', 'const [id, en, ko] = row;'],
  ['language by position', 'type Pair = readonly [en: string, ko: string];'],
  ['language in a name', "const a = { title: 'Stop', titleKo: '정지' };"],
  ['language in a name', 'const NAMES_EN = {};'],
  ['comparison of the language', "pair[lang === 'en' ? 0 : 1];"],
  ['comparison of the language', "const a = <p>{'ko' !== view.lang && 's'}</p>;"],
  ['comparison of the language', "switch (lang) { case 'ko': }"],
])('the check finds a %s in %s', (problem, source) => {
  expect(findOtherNotations('a.tsx', source)).toEqual([`a.tsx:1: ${problem}`]);
});

test.each([
  "const a = ['id', { en: 'Stop', ko: '정지' }[lang]];",
  "const a = { en: ['Ready', 'It runs.'], ko: ['Ready', '실행 중이에요.'] };",
  "const a = { aliases: ['master', '마스터'] };",
  'const join = ({ en, ko }: LocalizedText) => en + ko;',
  "withParticle('etcd', '이/가');",
  'const hasChanged = before.lang !== after.lang;',
])('the check accepts %s', (source) => {
  expect(findOtherNotations('a.tsx', source)).toEqual([]);
});

test('every text is written as { en, ko }, and chosen by lookup', () => {
  const tools = files
    .filter((file) => /^tools\/.*\.tsx?$/.test(file))
    .map((file) => [file, readFileSync(file, 'utf8')] as const);
  const textModules = [...modules, ...tools].filter(([, source]) => MENTIONS_LANGUAGE.test(source));
  expect(textModules.length).toBeGreaterThan(100);
  expect(textModules.flatMap(([file, source]) => findOtherNotations(file, source))).toEqual([]);
});
