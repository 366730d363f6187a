import { expect, it } from 'vitest';
import type { Process, Scene } from '../../src/actions/definition';
import { offersOf, verbOf } from '../../src/actions/registry';
import type { ClusterWorld } from '../../src/components/contract';
import { aroundOf } from '../../src/components/machines';
import { Roster } from '../../src/kernel/roster';
import { checkAction } from '../../src/scenario/checkTimeline';

/** A component that names its processes is stopped and started like any other. */
const slot = { state: {}, timers: new Map() };
const ids = ['etcd/e1', 'scheduler/s1', 'client/s1', 'lab/etcd/n1', 'lab/always/n1', 'lab/etcd/c1'];
const world = { entities: Roster.of(ids.map((id) => [id, slot])) } as unknown as ClusterWorld;
const crash = (target: string) => ({ do: 'crash', target, signal: 'KILL' }) as const;

it('is told by its name, in every component that has one of that name', () => {
  const told = (target: string) =>
    verbOf(crash(target))
      .direct(crash(target), aroundOf(world, ['etcd', 'lab', 'scheduler'], {}))
      .map(({ to }) => to);
  expect(told('e1')).toEqual(['etcd/e1']);
  // A client is no process that one can start again.
  expect(told('s1')).toEqual(['scheduler/s1']);
  expect(told('n1')).toEqual(['lab/always/n1', 'lab/etcd/n1']);
});

it('can be named in a document', () => {
  const known = {
    processes: ['e1', 's1'],
    machines: ['e1'],
    members: ['e1'],
    clients: [],
    lab: null,
    kube: null,
  };
  expect(checkAction(crash('s1'), known, [])).toEqual([]);
  expect(checkAction(crash('s2'), known, [])).toMatchObject([
    { message: 'there is no process s2', remedy: expect.stringContaining('s1') },
  ]);
  const [finding] = checkAction({ do: 'transfer', to: 's1' }, known, []);
  expect(finding?.message).toBe('there is no member s1');
});

it('is offered what its status allows', () => {
  const offered = (status: Process['status']) => {
    const one: Process = { kind: 'scheduler', id: 'scheduler/s1', name: 's1', status };
    const scene: Scene = {
      entities: [one],
      members: [],
      leader: null,
      network: null,
      lamp: null,
      key: null,
      nextName: 'e1',
    };
    return offersOf(scene).map(({ id, tool }) => [id, tool?.entity]);
  };
  expect(offered('stopped')).toEqual([['restart/s1', 'scheduler/s1']]);
  expect(offered('running')).toEqual([
    ['crash/s1', 'scheduler/s1'],
    ['pause/s1', 'scheduler/s1'],
  ]);
});
