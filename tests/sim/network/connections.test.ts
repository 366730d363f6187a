import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import type { ClientState } from '../../../src/components/client/types';
import type { MemberState } from '../../../src/components/etcd/types';
import { runUntil } from '../../../src/kernel/run';
import { Runs } from '../../../src/player/runs';
import { viewEvent } from '../../../src/player/viewEvent';
import { readDocument } from '../../../src/scenario/read';
import { compiled, partsFor } from '../../support/parts';

const clientIn = (state: unknown) => state as ClientState;

/** A cluster that e2 leads, and a client that writes through e3, one after the other. */
function written(loss: number, seed: number, more: readonly object[] = []) {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'connections', title: 'Connections' },
    until: '60s',
    cluster: {
      network: { loss },
      clients: [
        {
          name: 'c1',
          loop: 'closed',
          op: 'put',
          every: '1ms',
          start: '5s',
          stop: '20s',
          member: 'e3',
        },
      ],
    },
    timeline: [
      { when: { leader: { members: 'any', known: 'majority' } }, do: 'transfer', to: 'e2' },
      ...more,
    ],
  });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  const { system, world } = compiled({ scenario: read.scenario, seed, actions: [] });
  return runUntil(system, world, { at: 40_000_000 });
}

describe('connections', () => {
  test.each([
    ['05-short-cut-loses-write', 'OK'],
    ['10-one-way-cut', ''],
  ])('%s', (name, text) => {
    const read = readDocument(parse(readFileSync(`tests/situations/etcd/${name}.yaml`, 'utf8')));
    if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
    const { scenario } = read;
    const { system, world } = compiled({ scenario, seed: scenario.seed, actions: [] });
    const last = runUntil(system, world, { at: scenario.until });
    expect(clientIn(last.entities.get('client/c1')?.state).done.at(-1)?.text).toBe(text);
  });

  test('say what their own timers are about, where nobody has to look', () => {
    const text = readFileSync('tests/situations/etcd/10-one-way-cut.yaml', 'utf8');
    const read = readDocument(parse(text));
    if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
    const { scenario } = read;
    const history = new Runs(scenario, scenario.seed, partsFor(scenario.cluster)).open([]);
    const own = [...history.all()].filter(({ to, kind }) => to === 'network' && kind === 'timer');
    const told = own.map(viewEvent);
    expect(told.map(({ label }) => label)).toContain('e2–e3 connection broken');
    expect(told.filter(({ visible }) => visible)).toEqual([]);
  });

  test.each([1, 2, 3])(
    'make writes slower where packets are lost, not absent (seed %i)',
    (seed) => {
      const { counts } = clientIn(written(0.2, seed).entities.get('client/c1')?.state);
      expect(counts.ok).toBeGreaterThan(50);
      expect(counts).toMatchObject({ failed: 0, unknown: 0 });
    },
  );

  test.each([
    ['e3', 'e2'],
    ['e2', 'e3'],
  ])('are silent both ways when packets from %s to %s are lost', (from, to) => {
    const world = written(0, 1, [{ at: '10s', do: 'cut', from, to, oneWay: true }]);
    const member = world.entities.get('etcd/e3')?.state as MemberState;
    expect(member.raft.lead).toBeNull();
    expect(world.network.connections.get('etcd/e2~etcd/e3')?.chart.value).toBe('broken');
  });
});
