import { expect, test } from 'vitest';
import { buildImportGraph } from './importGraph';
import { modules } from './projectFiles';

const TYPE_IMPORT = /^(?:import|export) type \{[^}]*\} from '[^']+';/gm;

test("a run's first picture does not wait for the schemas of actions and scenarios", () => {
  const graph = buildImportGraph(
    new Map([...modules].map(([file, text]) => [file, text.replace(TYPE_IMPORT, '')])),
    { includeDynamic: false },
  );
  const reached = new Set([
    'src/app/main.tsx',
    'src/features/pages/explore/RunPage.tsx',
    'src/views/map/MapPanel.tsx',
  ]);
  // A Set's iterator also visits what is added meanwhile, so this follows all imports.
  for (const file of reached) for (const next of graph.get(file) ?? []) reached.add(next);
  expect(reached).toContain('src/features/tools/console/consoleController.ts');
  expect([...reached].filter((file) => modules.get(file)?.includes("from 'valibot'"))).toEqual([]);
});

test("only the builder's hints load the descriptions of the scenario format, and lazily", () => {
  const hints = 'src/features/teaching/builder/fieldHints.ts';
  const isDescription = (file: string) =>
    /^src\/scenario\/(reference\/|run\/pathDescriptions)/.test(file);
  const listImporters = (isTarget: (file: string) => boolean, includeDynamic: boolean) =>
    [...buildImportGraph(modules, { includeDynamic })]
      .filter(([file, targets]) => !isTarget(file) && targets.some(isTarget))
      .map(([file]) => file);
  expect(listImporters(isDescription, true)).toEqual([hints]);
  expect(listImporters((file) => file === hints, false)).toEqual([]);
});
