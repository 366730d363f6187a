import { describe, expect, test } from 'vitest';
import { STORE_PRESETS } from '../../../../src/sim/databases/presets';

/** Times and counts for which zero means "off". */
const MAY_BE_ZERO = new Set(['fsync', 'commitWait', 'minReplicas', 'hintWindow']);

test('every preset has a unique title and a unique URL-safe ID', () => {
  const ids = STORE_PRESETS.map(({ id }) => id);
  expect(new Set(ids).size).toBe(ids.length);
  expect(ids.filter((id) => !/^[a-z0-9-]+$/.test(id))).toEqual([]);
  expect(new Set(STORE_PRESETS.map(({ title }) => title)).size).toBe(ids.length);
});

test('every system of the popular CAP triangle has the class that the triangle gives it', () => {
  const getCapClasses = (word: string) => [
    ...new Set(STORE_PRESETS.filter(({ title }) => title.includes(word)).map(({ note }) => note)),
  ];
  expect(getCapClasses('Relational database')).toEqual(['CA']);
  for (const name of ['MongoDB', 'HBase', 'Redis', 'etcd'])
    expect(getCapClasses(name), name).toEqual(['CP']);
  for (const name of ['CouchDB', 'Cassandra', 'DynamoDB', 'Riak'])
    expect(getCapClasses(name), name).toEqual(['AP']);
});

test('each protocol kind has at least one preset', () => {
  expect([...new Set(STORE_PRESETS.map(({ protocol }) => protocol.kind))].sort()).toEqual([
    'leaderless',
    'multiMaster',
    'primary',
    'primary2pc',
    'raft',
    'single',
    'timeline',
  ]);
});

describe.each(STORE_PRESETS.map((preset) => [preset.id, preset] as const))('%s', (_id, preset) => {
  test('names its operation', () => {
    expect(preset.operation).not.toBe('');
  });

  test('cites sources for its values', () => {
    expect(preset.sources.length).toBeGreaterThan(0);
    for (const { what, url } of preset.sources) {
      expect(what).not.toBe('');
      expect(() => new URL(url)).not.toThrow();
    }
    const unsure = preset.sources.filter(({ confirmed }) => !confirmed);
    for (const { what } of unsure)
      expect(what).toMatch(/remembered|derived|assumption|simplification|read in/);
    if (preset.paper !== null)
      expect(preset.sources.some(({ what }) => what.startsWith('PACELC class'))).toBe(true);
  });

  test('has only positive integers, or zero where zero means off', () => {
    for (const [name, value] of Object.entries(preset.protocol)) {
      if (typeof value !== 'number') continue;
      expect(Number.isSafeInteger(value), name).toBe(true);
      expect(value, name).toBeGreaterThanOrEqual(MAY_BE_ZERO.has(name) ? 0 : 1);
    }
  });

  test('has settings that agree with each other', () => {
    const { protocol } = preset;
    if (protocol.kind === 'raft') expect(protocol.heartbeat).toBeLessThan(protocol.election);
    if (protocol.kind === 'primary') expect(protocol.heartbeat).toBeLessThan(protocol.downAfter);
    if (protocol.kind === 'leaderless') {
      expect(Math.max(protocol.r, protocol.w)).toBeLessThanOrEqual(protocol.n);
      // Read repair needs at least two responses to compare.
      if (protocol.r === 1) expect(protocol.readRepair).toBe('off');
    }
  });
});
