import { SortedMap } from '../../base/kernel/sortedMap';
import type { Component } from '../../base/kernel/types';
import { toMemberId } from '../../base/network/memberId';
import { createProcessState } from '../../kube/api/processLifecycle';
import type { ApiServerHost, CostSettings } from '../../kube/config/apiServerSpec';
import { getApiServerIds, type KubeSpec } from '../../kube/config/spec';
import { isUnusedOnSpare, listControlPlaneNodes, listSpareIds } from '../../kube/config/topology';
import type { ComponentModule, ComponentModules } from '../../kube/contract/contract';
import { loadAdmissionCel } from './cel';
import { mayReadComponentLogs, withComponentLogs } from './component-logs/componentLogs';
import type { ApiServerEnvironment } from './environment';
import { KIND_VERSIONS } from './kinds';
import { createLoad } from './load/processor';
import type { LoadSettings } from './load/types';
import { buildApiServerView } from './observer';
import { withSharedCounts } from './server/objectIdentity';
import { DEFAULT_SERVER_OPTIONS } from './server/options';
import { createApiServer, EMPTY_MEMORY } from './server/server';
import { loadRealValues } from './storage/loadRealValues';
import type { ApiServerState } from './types';
import { withWakeUps } from './wakeUps';

/** The component module of kube-apiserver. */
export const createApiServerModule = (environment: ApiServerEnvironment): ComponentModule => ({
  kinds: ['apiserver'],
  // Every entity that this module creates has an ApiServerState.
  createResolver: ({ kube }) => {
    const server = withSharedCounts(withWakeUps(createApiServer(environment), kube as KubeSpec), [
      ...new Set([
        ...getApiServerIds(kube as KubeSpec),
        ...listSpareIds(kube?.controlPlane, 'kube-apiserver'),
      ]),
    ]);
    return () => server as unknown as Component;
  },
  bootstrap: ({ kube, etcd }, seed, _, parts) =>
    (kube?.apiserver.names ?? []).map((name, i) => ({
      id: `apiserver/${name}`,
      // `kube` is not null if there are server names.
      state: {
        ...(parts?.storage?.addons && { addons: parts.storage.addons(kube as KubeSpec) }),
        ...createInitialState(name, kube as KubeSpec, seed, {
          endpoints: etcd.members.map(toMemberId),
          at: i,
        }),
        ...collectAddOns(kube as KubeSpec, parts),
      },
      autoStart: true,
    })),
  // The logs are kept from time 0, so a branch that first reads them cannot share its parent's past.
  getLateJoiners: ({ kube }, actions) =>
    !kube?.controlPlane && mayReadComponentLogs(actions) ? ['logs'] : [],
  extendRun: (run, { kube }, actions) =>
    kube !== null && !kube.controlPlane && (actions === null || mayReadComponentLogs(actions))
      ? withComponentLogs(run, kube)
      : run,
  prepare: async (scenario) => {
    const text = JSON.stringify(scenario);
    // The API group appears in a request's path or in a manifest's apiVersion.
    if (/admissionregistration|resource\.k8s\.io|x-kubernetes-validations/.test(text))
      await loadAdmissionCel();
    if (/etcdctl|\/registry/.test(text)) await loadRealValues();
  },
  getHost: (id) => id.slice(id.indexOf('/') + 1),
  *view({ world }) {
    for (const [id, slot] of world.entities)
      if (id.startsWith('apiserver/') && !isUnusedOnSpare(slot.state))
        yield [id, buildApiServerView(id, slot.state as ApiServerState)];
  },
  builtInKinds: KIND_VERSIONS,
});

/** The accounts to install beside the bootstrap policy. The field is absent when there are none. */
function collectAddOns(
  kube: KubeSpec,
  parts?: ComponentModules,
): Pick<ApiServerState, 'addonAccountRules'> {
  const addOns = {
    ...parts?.cloud?.getAccountRules?.(kube),
    ...parts?.controllers?.getAccountRules?.(kube),
  };
  return Object.keys(addOns).length === 0 ? {} : { addonAccountRules: addOns };
}

function createInitialState(
  name: string,
  kube: KubeSpec,
  seed: number,
  { endpoints, at }: Pick<ApiServerState['etcd'], 'endpoints' | 'at'>,
): ApiServerState {
  const { epoch, release, apiserver, kubelets, hasMetrics, requestCosts } = kube;
  return {
    ...createProcessState(epoch, seed),
    name,

    release,
    machine: apiserver.machines[at] as ApiServerHost, // There is one host per name.
    options: DEFAULT_SERVER_OPTIONS,
    failure: null,
    etcd: {
      endpoints,
      at: at % endpoints.length,
      isOpen: false,
      failures: 0,
      sent: 0,
      calls: [],
    },
    nodes: kubelets.map((kubelet) => kubelet.name),
    ...(hasMetrics && { metrics: {} }),
    ...(requestCosts && { load: createLoad(getLoadSettings(kube, requestCosts)) }),
    createCounts: SortedMap.of(),
    ...EMPTY_MEMORY,
  };
}

function getLoadSettings(
  { kubelets, controlPlane, standsFor = { worker: 1, objects: [] } }: KubeSpec,
  costs: CostSettings,
): LoadSettings {
  const hosts = controlPlane ? listControlPlaneNodes(controlPlane).map(({ name }) => name) : [];
  const workers = kubelets.map(({ name }) => name).filter((name) => !hosts.includes(name));
  return { ...costs, standsFor, workers };
}
