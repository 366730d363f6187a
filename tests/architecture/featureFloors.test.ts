/** The order of the folders in `src/features`, which that folder's README lists. */

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { buildImportGraph, findCycles } from './importGraph';
import { modules } from './projectFiles';

/** Each folder of the README's table, with its floor. */
const LISTED = [
  ...readFileSync('src/features/README.md', 'utf8').matchAll(/^\| (\d)\. .*$/gm),
].flatMap(([row, floor]) =>
  [...row.matchAll(/`([\w-]+)`/g)].map(([, folder = '']) => [folder, Number(floor)] as const),
);
const FLOORS = new Map(LISTED);

const getFolder = (path: string) => /^src\/features\/([^/]+)\//.exec(path)?.[1] ?? '';
const getFloor = (path: string) => FLOORS.get(getFolder(path)) ?? 0;

/** Static, type-only and dynamic imports from one feature to another, style sheets included. */
function listFeatureImports(sources: ReadonlyMap<string, string>): [from: string, to: string][] {
  return [...buildImportGraph(sources)]
    .flatMap(([file, targets]) => targets.map((target): [string, string] => [file, target]))
    .filter(([from, to]) => new Set(['', getFolder(from), getFolder(to)]).size === 3);
}

function findUpwardImports(sources: ReadonlyMap<string, string>): string[] {
  return listFeatureImports(sources)
    .filter(([from, to]) => getFloor(from) < getFloor(to))
    .map(([from, to]) => `${from} -> ${to}`);
}

function findFolderCycles(sources: ReadonlyMap<string, string>): readonly (readonly string[])[] {
  const graph = new Map<string, string[]>();
  for (const [from, to] of listFeatureImports(sources))
    graph.set(getFolder(from), [...(graph.get(getFolder(from)) ?? []), getFolder(to)]);
  return findCycles(graph);
}

test('every feature is a folder on one floor', () => {
  const entries = readdirSync('src/features').filter((name) => !/^\.|^README\.md$/.test(name));
  expect(LISTED.map(([folder]) => folder).sort()).toEqual(entries.sort());
});

test('no feature imports from a higher floor', () => {
  expect(findUpwardImports(modules)).toEqual([]);
});

test('no features import each other in a cycle', () => {
  expect(findFolderCycles(modules)).toEqual([]);
});

test.each([
  "import { a } from '../talk/a';",
  "import type { A } from '../talk/story/a';",
  "export { a } from '../talk/a';",
  "const a = () => import('../talk/a');",
  "import '../talk/talk.css';",
])('a lab may not contain %s', (line) => {
  expect(findUpwardImports(new Map([['src/features/labs/a.ts', line]]))).toHaveLength(1);
});

test('a cycle of folders is found although their files form none', () => {
  const sources = new Map([
    ['src/features/labs/a.ts', "import type { B } from '../guides/b';"],
    ['src/features/guides/c.ts', "const d = () => import('../labs/d');"],
  ]);
  expect(findFolderCycles(sources)).toEqual([['guides', 'labs']]);
});
