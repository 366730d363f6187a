import type { Component } from '../../kernel/types';
import type { ClusterWorld, SimPart } from '../contract';
import { managerOf, newManager, viewControllers } from '../controllers/sim/machinery/managing';
import { asStaticPod } from '../controllers/sim/machinery/staticPod';
import type { ControllersState } from '../controllers/types';
import { addressesOf } from '../kubelet/part';
import { ZONE } from '../kubelet/types';
import type { KubeSpec } from '../spec';
import { cloudFlagsOf, runsInCloud } from './cloudFlags';
import { cloudNodeController, cloudNodeLifecycleController } from './sim/cloudNodes';
import { routeController } from './sim/nodeRoutes';
import { provider } from './sim/provider';
import { serviceController } from './sim/serviceBalancers';
import {
  CLOUD_MANAGER,
  type CloudSpec,
  type Machine,
  PROVIDER,
  type ProviderState,
  type ProviderView,
  ZONAL,
} from './types';

const manager = asStaticPod(
  managerOf({
    controllers: [
      cloudNodeController,
      cloudNodeLifecycleController,
      routeController,
      serviceController,
    ],
    flagsOf: cloudFlagsOf,
    isSwitchedOn: runsInCloud,
  }),
);

/** The provider and the cloud-controller-manager, as the simulation knows them. */
export const cloud: SimPart = {
  kinds: ['provider', 'cloud'],
  // Each is founded with the state that it needs.
  reacting: () => (id) => (id === PROVIDER ? provider : manager) as unknown as Component,
  found: ({ kube }, seed) => {
    if (!kube?.cloud) return [];
    const { names, line } = kube.cloud;
    const copy = { line, lease: CLOUD_MANAGER, credentials: { account: CLOUD_MANAGER } };
    return [
      { id: PROVIDER, state: newProvider(kube, kube.cloud), starts: false },
      ...names.map((name) => ({
        id: `cloud/${name}`,
        state: newManager({ ...copy, name }, kube, seed),
        starts: true,
      })),
    ];
  },
  machineOf: (id) => id.slice(id.indexOf('/') + 1),
  *view({ world, watched }) {
    yield [PROVIDER, viewProvider(world)];
    for (const name of watched.cluster.kube?.cloud?.names ?? []) {
      const id = `cloud/${name}`;
      const state = world.entities.get(id)?.state as ControllersState;
      yield [id, kept(state, () => ({ ...viewControllers(id, state), kind: 'cloud' }))];
    }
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
      region: labels[ZONAL.region[0]] ?? region,
      zone,
      instanceType: labels[ZONAL.instanceType[0]] ?? `standard-${capacity.cpu}`,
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
