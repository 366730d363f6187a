/** Conventions that the linter cannot express. */

import { createHash } from 'node:crypto';
import { readFileSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { files, modules } from './projectFiles';

/** This file spells what it looks for. */
const SELF = 'tests/architecture/conventions.test.ts';
const MAX_LINES = 600;

const sources = files.filter((file) => /^(src|tests|tools)\/.*\.(tsx?|mjs|css)$/.test(file));
const read = (file: string) => modules.get(file) ?? readFileSync(file, 'utf8');

test(`a source file of more than ${MAX_LINES} lines says in its first comment why it is so long`, () => {
  const unexplained = sources
    .filter((file) => file.startsWith('src/') && read(file).split('\n').length > MAX_LINES + 1)
    .filter(
      (file) => !/\blong\b[\s\S]*\bbecause\b/i.test(/\/\*[\s\S]*?\*\//.exec(read(file))?.[0] ?? ''),
    );
  expect(unexplained).toEqual([]);
});

test('no file has an unfinished-work marker, a type-check escape or a disabled test', () => {
  const marker =
    /\b(TODO|FIXME|XXX|HACK)\b|@ts-(ignore|nocheck)|dangerouslySetInnerHTML|\b(it|test|describe)\.(skip|only|todo)\b/;
  expect(sources.filter((file) => file !== SELF && marker.test(read(file)))).toEqual([]);
});

test('a test is skipped with a reason, as in tests/support/skipping.ts', () => {
  expect(sources.filter((file) => /\w\.(runIf|skipIf)\(/.test(read(file)))).toEqual([]);
});

test('no file has a machine path or a download address', () => {
  const offenders = files
    .filter((file) => file !== SELF && !file.startsWith('tests/conformance/vectors/'))
    .filter((file) => statSync(file).size < 2_000_000)
    .filter((file) => /\/(work|farm)\/|"resolved": *"http/.test(read(file)));
  expect(offenders).toEqual([]);
});

test('no two modules differ only in case, which would break imports on macOS and Windows', () => {
  const specifiers = sources.map((file) => file.replace(/\.tsx?$/, '').toLowerCase());
  const seen = new Set<string>();
  expect(specifiers.filter((specifier) => seen.size === seen.add(specifier).size)).toEqual([]);
});

test("the 404 page's content security policy has the hash of its script", () => {
  const page = read('public/404.html');
  const [, script = ''] = /<script>([\s\S]*?)<\/script>/.exec(page) ?? [];
  expect(page).toContain(`'sha256-${createHash('sha256').update(script).digest('base64')}'`);
});

test("only one file writes to the browser's history, whose rate is limited", () => {
  const writers = sources.filter(
    (file) => file.startsWith('src/') && /\b(push|replace)State\b/.test(read(file)),
  );
  expect(writers).toEqual(['src/store/historyWriter.ts']);
});
