import type { Component } from '../../kernel/types';
import type { ClusterWorld, SimPart } from '../contract';
import { addressesOf } from '../kubelet/part';
import { ZONE } from '../kubelet/types';
import type { KubeSpec } from '../spec';
import { provider } from './sim/provider';
import {
  type CloudSpec,
  type Machine,
  PROVIDER,
  type ProviderState,
  type ProviderView,
} from './types';

/** The provider and the cloud-controller-manager, as the simulation knows them. */
export const cloud: SimPart = {
  kinds: ['provider', 'cloud'],
  // Each is founded with the state that it needs.
  reacting: () => () => provider as unknown as Component,
  found: ({ kube }) => {
    if (!kube?.cloud) return [];
    return [{ id: PROVIDER, state: newProvider(kube, kube.cloud), starts: false }];
  },
  machineOf: (id) => id.slice(id.indexOf('/') + 1),
  *view({ world }) {
    yield [PROVIDER, viewProvider(world)];
  },
  outcome: ({ world }) => ({
    get cloud() {
      const { machines, routes, loadBalancers, volumes } = viewProvider(world);
      // Elements of lists are looked up by `name`.
      return {
        machines,
        routes: routes.map((one) => ({ ...one, name: one.targetNode })),
        loadBalancers: loadBalancers.map((one) => ({
          ...one,
          name: one.service.replace(/^default\//, ''),
        })),
        volumes,
      };
    },
  }),
};

function newProvider({ kubelets }: KubeSpec, { region, terms }: CloudSpec): ProviderState {
  const machines = kubelets.map(({ name, labels, capacity, joinsLater }, i): Machine => {
    const zone = labels[ZONE] ?? 'a';
    return {
      name,
      state: joinsLater ? 'unborn' : 'running',
      providerID: `orrery://${region}/${zone}/${name}`,
      region: labels['topology.kubernetes.io/region'] ?? region,
      zone,
      instanceType: labels['node.kubernetes.io/instance-type'] ?? `standard-${capacity.cpu}`,
      addresses: [
        { type: 'InternalIP', address: addressesOf(i).address },
        { type: 'Hostname', address: name },
      ],
    };
  });
  return {
    region,
    terms,
    machines,
    routes: [],
    loadBalancers: [],
    volumes: [],
    calls: [],
    changedBy: {},
  };
}

const views = new WeakMap<object, object>();

/** Views of equal states are the same object. */
function kept<V extends object>(state: object, make: () => V): V {
  if (!views.has(state)) views.set(state, make());
  return views.get(state) as V;
}

function viewProvider({ entities }: ClusterWorld): ProviderView {
  const state = entities.get(PROVIDER)?.state as ProviderState;
  return kept(state, () => ({
    ...state,
    kind: 'provider',
    id: PROVIDER,
    name: 'cloud',
    machines: state.machines.filter((one) => one.state !== 'unborn'),
  }));
}
