import type { ComponentModule } from '../cluster/contract';
import { getEtcdRelease } from '../etcd/release';
import type { EtcdSpec } from '../etcd/types';
import type { Component } from '../kernel/types';
import { client as clientComponent, loadEtcdctl } from './client';
import { getActionClients } from './metadata';
import { getClientOutcome, viewClient } from './observer';
import type { ClientSpec, ClientState } from './types';

export { terminal } from './terminalComponent';

/** Component module of the etcd clients. */
export const client: ComponentModule = {
  kinds: ['client'],
  prepare: async (source) => {
    if (/"etcdctl"|"do":"kubectl"/.test(JSON.stringify(source))) await loadEtcdctl();
  },
  // The cast is safe: every entity that this module creates has a client state.
  createResolver: () => () => clientComponent as unknown as Component,
  bootstrap: ({ clients, etcd }, _seed, lateClients) => [
    ...clients.map((spec) => ({
      id: `client/${spec.name}`,
      state: createClientState(spec, etcd),
      autoStart: true,
    })),
    ...lateClients.map((name) => ({
      id: `client/${name}`,
      state: createClientState(createIdleClientSpec(name), etcd),
      autoStart: false,
    })),
  ],
  getLateJoiners: ({ clients }, actions) =>
    [...new Set(getActionClients(actions))].filter((name) =>
      clients.every((spec) => spec.name !== name),
    ),
  *view({ world }) {
    for (const [id, slot] of world.entities)
      if (id.startsWith('client/')) yield [id, viewClient(id, slot.state as ClientState)];
  },
  outcome({ world }) {
    const clients: Record<string, unknown> = {};
    for (const [id, slot] of world.entities)
      if (id.startsWith('client/'))
        clients[id.slice('client/'.length)] = getClientOutcome(slot.state as ClientState);
    return { clients };
  },
};

/** Returns the spec of a client that generates no load. */
function createIdleClientSpec(name: string): ClientSpec {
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

function createClientState(spec: ClientSpec, etcd: EtcdSpec): ClientState {
  return {
    spec,
    release: getEtcdRelease(etcd),
    commands: [],
    files: [],
    members: etcd.members,
    sent: 0,
    loopRequestCount: 0,
    waiting: [],
    watches: [],
    keepAlives: [],
    done: [],
    counts: { ok: 0, failed: 0, unknown: 0 },
  };
}
