/** The order of the folders in `src/sim`, which that folder's README lists. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { buildImportGraph } from './importGraph';
import { files, modules } from './projectFiles';

/** The folders in the first column of the README's table, from the lowest. */
const ORDER = [...readFileSync('src/sim/README.md', 'utf8').matchAll(/^\| \[([\w/-]+)\]/gm)].map(
  ([, folder]) => folder,
);

const findFolder = (path: string) => ORDER.find((name) => path.startsWith(`src/sim/${name}/`));
const isComponent = (folder = '') => folder.startsWith('control-plane/');

function mayImport(importer: string, target: string): boolean {
  const [from, to] = [findFolder(importer), findFolder(target)];
  if (from === undefined || to === undefined) return false;
  if (isComponent(from) && isComponent(to)) return from === to;
  return ORDER.indexOf(to) <= ORDER.indexOf(from);
}

/** Checks static, type-only and dynamic imports. */
function findForbiddenImports(sources: ReadonlyMap<string, string>): string[] {
  const simulation = new Map([...sources].filter(([file]) => file.startsWith('src/sim/')));
  return [...buildImportGraph(simulation)].flatMap(([from, targets]) =>
    targets.filter((to) => !mayImport(from, to)).map((to) => `${from} -> ${to}`),
  );
}

test('every file of the simulation is in one listed folder', () => {
  const sources = files.filter((file) => /^src\/sim\/(?!.*README\.md$)/.test(file));
  expect([...new Set(sources.map((file) => findFolder(file) ?? file))].sort()).toEqual(
    ORDER.toSorted(),
  );
});

test('control-plane holds exactly the five components', () => {
  expect(readdirSync('src/sim/control-plane').filter((name) => name !== 'README.md')).toEqual([
    'apiserver',
    'cloud-controller-manager',
    'controller-manager',
    'etcd',
    'scheduler',
  ]);
});

test('a folder imports only those listed before it, and no component imports another', () => {
  expect(findForbiddenImports(modules)).toEqual([]);
});

test.each([
  "import { a } from '../etcd/a';",
  "import type { A } from '../controller-manager/a';",
  "export { a } from '../../nodes/kubelet/a';",
  "const a = () => import('../../cluster/assembly/a');",
  "type A = typeof import('../../machines/os/a');",
  "import a from '../apiserver/a.json';",
])('the scheduler may not contain %s', (line) => {
  const sources = new Map([['src/sim/control-plane/scheduler/a.ts', line]]);
  expect(findForbiddenImports(sources)).toHaveLength(1);
});

test("the simulation's tests are in the folder of what they test", () => {
  const folders = files.flatMap(
    (file) => /^tests\/unit\/(sim\/.*)\/\w+\.test\.ts$/.exec(file)?.[1] ?? [],
  );
  expect([...new Set(folders)].filter((folder) => !existsSync(`src/${folder}`))).toEqual([]);
});
