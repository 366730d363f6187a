/** The order of the subfolders in four folders of `src`, which each one's README lists. */

import { readdirSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { buildImportGraph, findCycles } from './importGraph';
import { modules } from './projectFiles';

/** A folder's own files are the base of `explain`, and the entry points of `worker`. */
const OWN_FILES = { explain: 'lowest', worker: 'highest', scenario: 'none', features: 'none' };

/** Reads the first column of the README's table under "Folders", lowest first. */
function listSubfolders(folder: string): string[] {
  const [, section] = readFileSync(`src/${folder}/README.md`, 'utf8').split(/^## Folders$/m);
  const [table] = section.split(/^## /m);
  return [...table.matchAll(/^\| \[?`([\w-]+)`/gm)].map(([, name]) => name);
}

/** Lists the imports within `root`, each with the subfolders of its two files, or '' for none. */
function listImports(root: string, sources: ReadonlyMap<string, string>) {
  const getSubfolder = (path: string) => /^([^/]+)\//.exec(path.slice(root.length + 1))?.[1] ?? '';
  return [
    ...buildImportGraph(new Map([...sources].filter(([file]) => file.startsWith(`${root}/`)))),
  ]
    .flatMap(([file, targets]) => targets.map((target) => [file, target]))
    .filter((paths) => paths.every((path) => path.startsWith(`${root}/`)))
    .map((paths) => ({ text: paths.join(' -> '), folders: paths.map(getSubfolder) }));
}

function findUpwardImports(folder: string, sources: ReadonlyMap<string, string>): string[] {
  const listed = listSubfolders(folder);
  const order = OWN_FILES[folder] === 'lowest' ? ['', ...listed] : [...listed, ''];
  return listImports(`src/${folder}`, sources)
    .filter(({ folders: [from, to] }) => order.indexOf(from) < order.indexOf(to))
    .map(({ text }) => text);
}

function findFolderCycles(root: string, sources: ReadonlyMap<string, string>) {
  const graph = new Map<string, string[]>();
  for (const { folders } of listImports(root, sources))
    graph.set(folders[0], [...(graph.get(folders[0]) ?? []), folders[1]]);
  return findCycles(graph);
}

describe.each(Object.keys(OWN_FILES))('src/%s', (folder) => {
  test('has the subfolders that its README lists', () => {
    const entries = readdirSync(`src/${folder}`).filter(
      (name) =>
        !/^\.|^README\.md$/.test(name) && !(OWN_FILES[folder] !== 'none' && /\.ts$/.test(name)),
    );
    expect(listSubfolders(folder).sort()).toEqual(entries.sort());
  });

  test('has no import from a higher subfolder', () => {
    expect(findUpwardImports(folder, modules)).toEqual([]);
  });
});

test.each(listSubfolders('features'))('the features in %s form no cycle', (group) => {
  expect(findFolderCycles(`src/features/${group}`, modules)).toEqual([]);
});

test.each([
  ['features', 'activities/labs/a.ts', "import { a } from '../../teaching/talk/a';"],
  ['features', 'activities/labs/a.ts', "import type { A } from '../../teaching/talk/slide/a';"],
  ['features', 'activities/labs/a.ts', "export { a } from '../../teaching/talk/a';"],
  ['features', 'activities/labs/a.ts', "const a = () => import('../../teaching/talk/a');"],
  ['features', 'activities/labs/a.ts', "import '../../teaching/talk/talk.css';"],
  ['explain', 'a.ts', "import { a } from './feed/a';"],
  ['explain', 'feed/a.ts', "import { a } from '../captions/a';"],
  ['worker', 'lessons/a.ts', "import { a } from '../inProcessPlayer';"],
  ['scenario', 'format/a.ts', "import type { A } from '../labs/a';"],
])('in %s, %s may not contain %s', (folder, file, line) => {
  expect(findUpwardImports(folder, new Map([[`src/${folder}/${file}`, line]]))).toHaveLength(1);
});

test('a cycle of folders is found although their files form none', () => {
  const sources = new Map([
    ['src/features/activities/labs/a.ts', "import type { B } from '../guides/b';"],
    ['src/features/activities/guides/c.ts', "const d = () => import('../labs/d');"],
  ]);
  expect(findFolderCycles('src/features/activities', sources)).toEqual([['guides', 'labs']]);
});
