import type { Component } from '../../base/kernel/types';
import type { ComponentModule } from '../../kube/contract/contract';
import { client as clientComponent, loadEtcdctl } from './client';
import { createClientState, createIdleClientSpec } from './clientState';
import { getActionClients, mayRunEtcdToolsInPod } from './metadata';
import { getClientOutcome, viewClient } from './observer';
import type { ClientState } from './types';

/** Component module of the etcd clients. */
export const client: ComponentModule = {
  kinds: ['client'],
  prepare: async (source) => {
    const text = JSON.stringify(source);
    if (/"etcdctl"|"do":"kubectl"/.test(text) || mayRunEtcdToolsInPod(text)) await loadEtcdctl();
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
