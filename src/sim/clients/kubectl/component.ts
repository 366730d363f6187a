import { SortedMap } from '../../base/kernel/sortedMap';
import type { Component } from '../../base/kernel/types';
import { createProcessState } from '../../kube/api/processLifecycle';
import { createConnection } from '../../kube/client/apiClient';
import type { ClusterSpec } from '../../kube/config/spec';
import { createClientCertificate, getApiServerIds, type KubeSpec } from '../../kube/config/spec';
import type { ClusterWorld, ComponentModule } from '../../kube/contract/contract';
import { mayRunEtcdToolsInPod } from '../etcdctl/metadata';
import { loadApiDescriptions } from './cli/descriptions';
import { loadExplainer } from './explainer';
import { createKubectlProcess } from './kubectl';
import { getKubectlOutcome, toKubectlView } from './observer';
import { findRejectedObjects } from './rejectedObjects';
import type { TerminalLoader } from './terminal';
import type { KubectlState } from './types';

/** The kubectl component module. */
export const createKubectlModule = (loader: TerminalLoader): ComponentModule => ({
  kinds: ['kubectl'],
  prepare: async (settings) => {
    const text = JSON.stringify(settings);
    const hasKubectl = /"do":"(kubectl|input)"|(bitnami\w*|alpine|rancher|k8s\.io)\/kubectl\b/.test(
      text,
    );
    if (!hasKubectl && !mayRunEtcdToolsInPod(text)) return;
    await Promise.all([
      loader.loadTerminal({ needsJq: text.includes('jq') }),
      loadExplainer(text),
      text.includes('explain') && loadApiDescriptions(),
    ]);
  },
  // The cast is safe: the only entity created here has a `KubectlState`.
  createResolver: () => () => createKubectlProcess(loader) as unknown as Component,
  bootstrap: (cluster, seed) =>
    cluster.kube === null
      ? []
      : [
          {
            id: 'kubectl/kubectl',
            state: createKubectlState(cluster, cluster.kube, seed),
            autoStart: true,
          },
        ],
  *view({ world }) {
    for (const [id, slot] of world.entities)
      if (id.startsWith('kubectl/')) yield [id, toKubectlView(id, slot.state as KubectlState)];
  },
  outcome: ({ world }) => getKubectlOutcome(getKubectlState(world)),
  outcomeSourceKind: 'kubectl',
  getRefusedInputs: (world, timeline) => findRejectedObjects(getKubectlState(world), timeline),
});

/** The entity exists in every run that has this component. */
function getKubectlState(world: ClusterWorld): KubectlState {
  return world.entities.get('kubectl/kubectl')?.state as KubectlState;
}

export function createKubectlState(
  cluster: ClusterSpec,
  kube: KubeSpec,
  seed: number,
): KubectlState {
  const node = kube.controlPlane?.terminal;
  return {
    ...(node !== undefined && { location: { node, prompt: `root@${node}:~#` } }),
    ...createProcessState(kube.epoch, seed),

    connection: createConnection(
      createClientCertificate('kubernetes-admin', 'system:masters'),
      getApiServerIds(kube),
    ),
    spec: kube,
    cluster,
    objects: kube.objects,
    awaitedNodeCount:
      kube.cloud === undefined
        ? 0
        : kube.kubelets.filter(({ joinsLater }) => !(joinsLater && kube.controlPlane)).length,
    files: SortedMap.of(),
    commands: [],
  };
}
