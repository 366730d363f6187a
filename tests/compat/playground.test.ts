import { expect, test } from 'vitest';
import { loadInput } from '../../src/cli/input';
import { formatLink } from '../../src/protocols/link/link';

async function getStorageDriver(link: string) {
  const loaded = await loadInput(link, { seed: null, until: null });
  if ('errors' in loaded) throw new Error(loaded.errors.join('\n'));
  return loaded.input.scenario.cluster.kube?.storage?.driver;
}

test('a new playground has a default StorageClass, also when its link is opened again', async () => {
  const link = await formatLink({ route: { kind: 'scenario', id: 'playground' }, view: { k: 9 } });
  expect(await getStorageDriver('#/s/playground')).toBe('local');
  expect(await getStorageDriver(link)).toBe('local');
});

test.each(['k=9', 'k=9&e=8'])(
  'an older playground link with %s keeps its cluster',
  async (query) => {
    expect(await getStorageDriver(`#/s/playground?${query}`)).toBeUndefined();
  },
);

test.each([
  ['', 3, 37],
  ['?k=9&e=13', 3, 37],
  ['?t=9s&e=12', 1, 34],
  ['?k=9', 1, 34],
  ['?t=20s', 3, 37],
  ['?t=32.414265s', 1, 34],
])('the playground%s has %i etcd members and release 1.%i', async (query, members, minor) => {
  const loaded = await loadInput(`#/s/playground${query}`, { seed: null, until: null });
  if ('errors' in loaded) throw new Error(loaded.errors.join('\n'));
  expect(loaded.input.scenario.cluster.etcd.members).toHaveLength(members);
  expect(loaded.input.scenario.cluster.kube?.release.minor).toBe(minor);
});

test.each([
  ['?k=9&e=13', 'e1'],
  ['?k=9&e=14', 'cp-1'],
  ['', 'cp-1'],
])('the first etcd member of the playground%s is %s', async (query, member) => {
  const loaded = await loadInput(`#/s/playground${query}`, { seed: null, until: null });
  expect(loaded).toHaveProperty('input.scenario.cluster.etcd.members.0', member);
});
