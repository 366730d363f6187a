import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import type { Action } from '../../src/actions/registry';
import { loadInput } from '../../src/cli/input';
import { formatLink, type LinkView } from '../../src/link/link';
import { packBranches } from '../../src/scenario/packing';

const crash = (target: string): Action => ({ do: 'crash', target, signal: 'KILL' });
const grown = (['B', 'C'] as const).map((name, i) => ({
  name,
  label: '',
  actions: [{ at: 2_000_000, action: crash(`e${i + 2}`) }],
  parent: 'A',
  from: 2_000_000,
}));

async function targets(id: string | object, view: LinkView): Promise<unknown> {
  const link = await formatLink({
    route: typeof id === 'string' ? { kind: 'scenario', id } : { kind: 'custom', document: id },
    view,
  });
  const loaded = await loadInput(link, { seed: null, until: null });
  if ('errors' in loaded) throw new Error(loaded.errors.join('\n'));
  return loaded.input.actions.map(({ action }) => action);
}

test('a link of several branches runs the one that the page would open', async () => {
  const actions = packBranches(grown);
  expect(await targets('first-election', { actions })).toEqual([crash('e3')]);
  expect(await targets('first-election', { actions, branch: 'B' })).toEqual([crash('e2')]);
  expect(await targets('first-election', { actions, branch: 'A' })).toEqual([]);
});

test("a scenario's own branch runs by its letter", async () => {
  const document = parse(readFileSync('tests/scenario/older/figure-8.yaml', 'utf8'));
  expect(await targets(document, {})).toEqual([]);
  expect(await targets(document, { branch: 'B' })).not.toEqual([]);
});
