import { isSameJson } from '../../base/kernel/json';
import { LinkedMap } from '../../base/kernel/linkedMap';
import { sumBy } from '../../base/kernel/lists';
import type { Component } from '../../base/kernel/types';
import { createProcessState } from '../../kube/api/processLifecycle';
import { createConnection } from '../../kube/client/apiClient';
import {
  createClientCertificate,
  getApiServerIds,
  getNearestApiServerIndex,
  type KubeSpec,
} from '../../kube/config/spec';
import type { ComponentModule } from '../../kube/contract/contract';
import { coreDnsComponent, type DnsState } from '../dial/coredns/server';
import { readCurrentCalls } from '../host/currentCalls';
import { EMPTY_CACHE } from '../host/serviceCache';
import {
  DNS_ID_PREFIX,
  PROXY_ID_PREFIX,
  type ProxyState,
  TRAFFIC_ID,
  type TrafficState,
  type TrafficView,
} from '../host/serviceTypes';
import { getServiceOutcomes } from './outcome';
import { proxyComponent } from './proxy';
import { INITIAL_TRAFFIC_STATE, trafficComponent } from './traffic';
import { readUserCounts } from './users';
import { readUsersStatus } from './usersStatus';

const viewCache = new WeakMap<TrafficState, TrafficView>();

/** The component module of cluster DNS, kube-proxy and the clients of Services. */
export const kubeProxy: ComponentModule = {
  kinds: ['kube-proxy', 'traffic', 'coredns'],
  // The cast is safe because each entity is bootstrapped with the matching state.
  createResolver: () => (id) =>
    (id === TRAFFIC_ID
      ? trafficComponent
      : id.startsWith(DNS_ID_PREFIX)
        ? coreDnsComponent
        : proxyComponent) as unknown as Component,
  bootstrap: ({ kube }, seed) => [
    { id: TRAFFIC_ID, state: INITIAL_TRAFFIC_STATE, autoStart: false, isFleetMember: true },
    ...(kube?.kubelets ?? []).map(({ name }, position) => ({
      id: `${PROXY_ID_PREFIX}${name}`,
      state: createProxyState(kube as KubeSpec, name, position, seed), // Only Kubernetes has nodes.
      autoStart: false,
      isFleetMember: true,
    })),
    ...(kube?.controlPlane?.machines ?? []).map(({ name }, position) => {
      const { connection, epoch } = createProxyState(kube as KubeSpec, name, position, seed);
      const state: DnsState = { ...createProcessState(epoch, seed), connection, servers: {} };
      return { id: DNS_ID_PREFIX + name, state, autoStart: false, isFleetMember: true };
    }),
  ],
  getHost: (id) => (id === TRAFFIC_ID ? null : id.slice(id.indexOf('/') + 1)),
  *view({ world }) {
    const state = world.entities.get(TRAFFIC_ID)?.state as TrafficState;
    if (state === INITIAL_TRAFFIC_STATE) return;
    const statuses = Object.fromEntries(
      Object.keys(state.loads).map((key) => [key, readUsersStatus(world.entities, key)]),
    );
    const cached = viewCache.get(state);
    const calls = cached ? cached.calls : readCurrentCalls(world.entities);
    const view: TrafficView =
      cached && isSameJson(cached.statuses, statuses)
        ? cached
        : {
            ...state,
            statuses,
            ...(calls && { calls }),
            kind: 'traffic',
            id: TRAFFIC_ID,
            name: 'clients',
          };
    viewCache.set(state, view);
    yield [TRAFFIC_ID, view];
  },
  outcome: ({ world, at }) => ({
    get services() {
      return getServiceOutcomes(world.entities, at);
    },
    get users() {
      const counts = Object.values(readUserCounts(world.entities));
      return {
        served: sumBy(counts, ({ served }) => served),
        failed: sumBy(counts, ({ failed }) => failed),
      };
    },
  }),
};

function createProxyState(
  kube: KubeSpec,
  node: string,
  position: number,
  seed: number,
): ProxyState {
  return {
    ...createProcessState(kube.epoch, seed),

    connection: createConnection(
      createClientCertificate('system:kube-proxy'),
      getApiServerIds(kube),
      getNearestApiServerIndex(kube, node, position),
    ),
    boot: 0,
    ...(kube.controlPlane && { isFrozen: true }),
    initialCache: EMPTY_CACHE,
    sentCount: 0,
    openRequests: LinkedMap.empty(),
    affinities: {},
  };
}
