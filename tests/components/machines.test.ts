import { describe, expect, it } from 'vitest';
import type { Process } from '../../src/actions/definition';
import { type Action, offersOf } from '../../src/actions/registry';
import type { SimPart } from '../../src/components/contract';
import { machinesOf } from '../../src/components/machines';
import type { Component } from '../../src/kernel/types';
import { History } from '../../src/player/history';
import { checkAction } from '../../src/scenario/checkTimeline';
import { readDocument } from '../../src/scenario/read';
import { sceneOf } from '../../src/store/selectors';
import { partsFor } from '../support/parts';

/** The network knows machines by what components say of them, and no component by its kind. */

const EVERY = 10_000;
const KUBELETS = ['kubelet/k1', 'kubelet/k2'];

/** Asks both kubelets, again and again. */
const asking: Component = {
  react: (state) => [
    state,
    [
      { kind: 'timer', key: 'ask', after: EVERY, body: { type: 'ASK' } },
      ...KUBELETS.map((to) => ({ kind: 'send', to, body: { type: 'Ping' } }) as const),
    ],
  ],
};
const hearing: Component = { react: (state) => [state, []] };

/** Stands on a machine that is called like it. */
const apiserver: SimPart = {
  kinds: ['apiserver'],
  reacting: () => () => asking,
  found: () => [{ id: 'apiserver/api', state: null, starts: true }],
  machineOf: (id) => id.slice('apiserver/'.length),
  *view() {
    const api: Process = { kind: 'apiserver', id: 'apiserver/api', name: 'api', status: 'running' };
    yield [api.id, api];
  },
};

/** `k1` stands beside the member `e1`, `k2` beside `e2`. */
const kubelet: SimPart = {
  kinds: ['kubelet'],
  reacting: () => () => hearing,
  found: () => KUBELETS.map((id) => ({ id, state: null, starts: true })),
  machineOf: (id) => `e${id.slice('kubelet/k'.length)}`,
  *view() {},
};

const read = readDocument({
  apiVersion: 'orrery/v1',
  kind: 'Scenario',
  metadata: { name: 'machines', title: 'Machines' },
  until: '2s',
  cluster: { etcd: { members: 3 }, network: { latency: '1ms' } },
});
if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
const { scenario } = read;
const parts = { ...partsFor(scenario.cluster), apiserver, kubelet };
const DONE = 1_000_000;

function runWith(...done: readonly Action[]): History {
  const actions = done.map((action, i) => ({ at: DONE + i, action }));
  const run = new History({ scenario, seed: 1, actions }, parts);
  run.complete();
  expect(run.failure).toBeNull();
  return run;
}

/** Who still hears the API server after it was done, and how long a question is under way. */
function heardIn(run: History): Readonly<Record<string, number>> {
  const heard = [...run.all()].filter(
    ({ kind, body, sentAt }) => kind === 'message' && body.type === 'Ping' && sentAt > DONE + EVERY,
  );
  return Object.fromEntries(heard.map(({ to, at, sentAt }) => [to, at - sentAt]));
}

const BOTH = { 'kubelet/k1': 1_000, 'kubelet/k2': 1_000 };
const parted: Action = {
  do: 'partition',
  groups: [
    ['e1', 'api'],
    ['e2', 'e3'],
  ],
};

describe('a component that names its machines', () => {
  it('is parted, cut off, healed and slowed down like any other', () => {
    expect(heardIn(runWith())).toEqual(BOTH);
    expect(heardIn(runWith(parted))).toEqual({ 'kubelet/k1': 1_000 });
    expect(heardIn(runWith(parted, { do: 'heal' }))).toEqual(BOTH);
    const cut: Action = { do: 'cut', from: 'api', to: 'e1', oneWay: true };
    expect(heardIn(runWith(cut))).toEqual({ 'kubelet/k2': 1_000 });
    expect(heardIn(runWith({ do: 'isolate', target: 'api' }))).toEqual({});
    const latency = { kind: 'constant', value: 50_000 } as const;
    const slow: Action = { do: 'link', from: 'api', to: 'e2', oneWay: false, latency };
    expect(heardIn(runWith(slow))).toEqual({ 'kubelet/k1': 1_000, 'kubelet/k2': 50_000 });
  });

  it('stands on a side, and has no vote', () => {
    const run = runWith(parted);
    expect(machinesOf(run.last, run.watched)).toEqual({
      names: ['e1', 'e2', 'e3', 'api'],
      voters: ['e1', 'e2', 'e3'],
    });
    expect(run.cuts.at(-1)?.sides).toEqual([
      { letter: 'A', members: ['e1', 'api'], majority: false },
      { letter: 'B', members: ['e2', 'e3'], majority: true },
    ]);
  });

  it('can be cut off where it is seen to run', () => {
    const run = runWith();
    const look = { world: run.last, at: run.endAt, recall: () => undefined, watched: run.watched };
    const objects = new Map(
      [...new Set(Object.values(parts))].flatMap((part) => [...part.view(look)]),
    );
    const offered = offersOf(sceneOf(objects as unknown as Parameters<typeof sceneOf>[0]));
    expect(offered.map(({ id }) => id)).toContain('isolate/api');
  });

  it('is told where a document names a machine that is not there', () => {
    const known = {
      processes: [],
      machines: ['e1', 'api'],
      members: ['e1'],
      clients: [],
      lab: null,
      kube: null,
    };
    expect(checkAction({ do: 'isolate', target: 'api' }, known, [])).toEqual([]);
    expect(checkAction({ do: 'isolate', target: 'apo' }, known, [])).toMatchObject([
      { message: 'there is no machine apo', remedy: expect.stringContaining('api') },
    ]);
  });
});
