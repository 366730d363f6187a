import { SortedMap } from '../../kernel/sortedMap';
import type { Component } from '../../kernel/types';
import { CLOUD_MANAGER, CLOUD_RIGHTS } from '../cloud/types';
import type { Parts, SimPart } from '../contract';
import { memberId } from '../etcd/members';
import type { KubeSpec } from '../spec';
import { fetchAdmissionCel } from './cel';
import { outcomeOfObjects } from './objectOutcome';
import { viewObjects } from './objects';
import { viewApiServer } from './observe';
import { fetchYaml } from './sim/bodyText';
import { NO_CACHE } from './sim/cache';
import { NO_FAIRNESS } from './sim/fairness';
import { NO_OPTIONS } from './sim/options';
import { apiServer } from './sim/server';
import type { ApiServerState, Machine } from './types';

/** kube-apiserver, as the simulation knows it. */
export const apiserver: SimPart = {
  kinds: ['apiserver'],
  // Whoever is founded here has an API server's state.
  reacting: () => () => apiServer as unknown as Component,
  found: ({ kube, etcd }, seed, _, parts) =>
    (kube?.apiserver.names ?? []).map((name, i) => ({
      id: `apiserver/${name}`,
      // There are names only where there is a cluster.
      state: {
        ...(parts?.storage?.addons && { addons: parts.storage.addons(kube as KubeSpec) }),
        ...stateOf(name, kube as KubeSpec, seed, {
          endpoints: etcd.members.map(memberId),
          at: i,
        }),
        ...collectAddOns(kube as KubeSpec, parts),
      },
      starts: true,
    })),
  prepare: async (written) => {
    const text = JSON.stringify(written);
    // A request names the group in its path, a manifest in its version.
    if (text.includes('admissionregistration')) await fetchAdmissionCel();
    if (/application\/(apply-patch\+)?yaml/.test(text)) await fetchYaml();
  },
  machineOf: (id) => id.slice(id.indexOf('/') + 1),
  *view({ world }) {
    yield* viewObjects(world);
    for (const [id, slot] of world.entities)
      if (id.startsWith('apiserver/')) yield [id, viewApiServer(id, slot.state as ApiServerState)];
  },
  outcome: ({ world }) => outcomeOfObjects(world),
  outcomeFrom: 'etcd',
};

/** The accounts to install beside the bootstrap policy. The field is absent when there are none. */
function collectAddOns({ cloud }: KubeSpec, parts?: Parts): Pick<ApiServerState, 'addOns'> {
  const addOns = {
    ...(cloud && { [CLOUD_MANAGER]: CLOUD_RIGHTS }),
    ...parts?.controllers?.accountRules,
  };
  return Object.keys(addOns).length === 0 ? {} : { addOns };
}

function stateOf(
  name: string,
  { epoch, release, apiserver, kubelets, hasMetrics }: KubeSpec,
  seed: number,
  { endpoints, at }: Pick<ApiServerState['etcd'], 'endpoints' | 'at'>,
): ApiServerState {
  return {
    status: 'stopped',
    starts: 0,
    inbox: [],
    name,
    epoch,
    seed,
    release,
    machine: apiserver.machines[at] as Machine, // each name has one
    options: NO_OPTIONS,
    failure: null,
    etcd: {
      endpoints,
      at: at % endpoints.length,
      isOpen: false,
      failures: 0,
      sent: 0,
      calls: [],
    },
    nodes: kubelets.map((one) => one.name),
    ...(hasMetrics && { metrics: {} }),
    cache: NO_CACHE,
    inFlight: [],
    seating: {},
    watchers: SortedMap.of(),
    draws: 0,
    eventLease: null,
    compactor: { time: 0, revision: 0 },
    founded: 0,
    stocking: 0,
    masterLease: 0,
    unseen: [],
    fairness: NO_FAIRNESS,
    isServing: false,
  };
}
