import type { Component } from '../../kernel/types';
import type { SimPart } from '../contract';
import { releaseOf } from '../etcd/members';
import type { EtcdSpec } from '../etcd/types';
import { askingClients } from './names';
import { outcomeOfClient, viewClient } from './observe';
import { fetchEtcdctl, client as reacting } from './sim/client';
import type { ClientSpec, ClientState } from './types';

/** Clients of etcd, as the simulation knows them. */
export const client: SimPart = {
  kinds: ['client'],
  prepare: async (written) => {
    if (JSON.stringify(written).includes('"etcdctl"')) await fetchEtcdctl();
  },
  // Whoever is founded here has a client's state.
  reacting: () => () => reacting as unknown as Component,
  found: ({ clients, etcd }, _seed, later) => [
    ...clients.map((spec) => ({
      id: `client/${spec.name}`,
      state: clientState(spec, etcd),
      starts: true,
    })),
    ...later.map((name) => ({
      id: `client/${name}`,
      state: clientState(handClient(name), etcd),
      starts: false,
    })),
  ],
  joining: ({ clients }, done) =>
    [...new Set(askingClients(done))].filter((name) => clients.every((one) => one.name !== name)),
  *view({ world }) {
    for (const [id, slot] of world.entities)
      if (id.startsWith('client/')) yield [id, viewClient(id, slot.state as ClientState)];
  },
  outcome({ world }) {
    const clients: Record<string, unknown> = {};
    for (const [id, slot] of world.entities)
      if (id.startsWith('client/'))
        clients[id.slice('client/'.length)] = outcomeOfClient(slot.state as ClientState);
    return { clients };
  },
};

/** A client without a load of its own. */
function handClient(name: string): ClientSpec {
  return {
    name,
    member: 'leader',
    loop: 'none',
    every: 0,
    start: 0,
    stop: null,
    op: 'put',
    key: 'x',
    consistency: 'linearizable',
    timeout: null,
  };
}

function clientState(spec: ClientSpec, etcd: EtcdSpec): ClientState {
  return {
    spec,
    release: releaseOf(etcd),
    commands: [],
    files: [],
    members: etcd.members,
    sent: 0,
    looped: 0,
    waiting: [],
    watches: [],
    keepAlives: [],
    done: [],
    counts: { ok: 0, failed: 0, unknown: 0 },
  };
}
