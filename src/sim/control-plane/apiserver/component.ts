import { SortedMap } from '../../base/kernel/sortedMap';
import type { Component } from '../../base/kernel/types';
import { getObjectOutcome } from '../../cluster/inspection/apiserver/objectOutcome';
import { buildObjectViews } from '../../cluster/inspection/apiserver/objectViews';
import { buildUnlistedView } from '../../cluster/inspection/apiserver/unlistedObjects';
import { createProcessState } from '../../kube/api/processLifecycle';
import { getApiServerIds, type KubeSpec } from '../../kube/config/spec';
import { isUnusedOnSpare, listControlPlaneNodes, listSpareIds } from '../../kube/config/topology';
import type { ComponentModule, ComponentModules } from '../../kube/contract/contract';
import { hostServer } from '../../machines/programs/apiserver/hostedServer';
import { CLOUD_MANAGER, CLOUD_MANAGER_RULES } from '../cloud-controller-manager/types';
import { toMemberId } from '../etcd/members';
import { loadAdmissionCel } from './cel';
import { mayReadComponentLogs, withComponentLogs } from './component-logs/componentLogs';
import { createLoad } from './load/processor';
import type { CostSettings, LoadSettings } from './load/types';
import { buildApiServerView } from './observer';
import { loadRealValues } from './server/etcdClient';
import { withSharedCounts } from './server/objectIdentity';
import { DEFAULT_SERVER_OPTIONS } from './server/options';
import { apiServer, EMPTY_MEMORY } from './server/server';
import type { ApiServerHost, ApiServerState } from './types';
import { withWakeUps } from './wakeUps';

/** The component module of kube-apiserver. */
export const apiserver: ComponentModule = {
  kinds: ['apiserver'],
  // Every entity that this module creates has an ApiServerState.
  createResolver: ({ kube }) => {
    const server = withSharedCounts(withWakeUps(apiServer, kube as KubeSpec), [
      ...new Set([
        ...getApiServerIds(kube as KubeSpec),
        ...listSpareIds(kube?.controlPlane, 'kube-apiserver'),
      ]),
    ]);
    const hosted = kube?.controlPlane ? hostServer(server, kube.controlPlane) : server;
    return () => hosted as unknown as Component;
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
    yield* buildObjectViews(world);
    const unlisted = buildUnlistedView(world);
    if (unlisted !== null) yield ['unlisted', unlisted];
    for (const [id, slot] of world.entities)
      if (id.startsWith('apiserver/') && !isUnusedOnSpare(slot.state))
        yield [id, buildApiServerView(id, slot.state as ApiServerState)];
  },
  outcome: ({ world }) => getObjectOutcome(world),
  outcomeSourceKind: 'etcd',
};

/** The accounts to install beside the bootstrap policy. The field is absent when there are none. */
function collectAddOns(
  kube: KubeSpec,
  parts?: ComponentModules,
): Pick<ApiServerState, 'addonAccountRules'> {
  const addOns = {
    ...(kube.cloud && { [CLOUD_MANAGER]: CLOUD_MANAGER_RULES }),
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
