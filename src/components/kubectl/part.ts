import { SortedMap } from '../../kernel/sortedMap';
import type { Component } from '../../kernel/types';
import { connect } from '../../kube/client/apiClient';
import type { ClusterWorld, SimPart } from '../contract';
import { apiServersOf, certificate, type KubeSpec } from '../spec';
import { outcomeOfKubectl, viewKubectl } from './observe';
import { refusedObjects } from './refusals';
import { fetchConsole, kubectlProcess } from './sim/kubectl';
import type { KubectlState } from './types';

/** kubectl, as the simulation knows it. */
export const kubectl: SimPart = {
  kinds: ['kubectl'],
  prepare: async (written) => {
    if (JSON.stringify(written).includes('"do":"kubectl"')) await fetchConsole();
  },
  // Whoever is founded here has its state.
  reacting: () => () => kubectlProcess as unknown as Component,
  found: ({ kube }, seed) =>
    kube === null ? [] : [{ id: 'kubectl/kubectl', state: stateOf(kube, seed), starts: true }],
  *view({ world }) {
    for (const [id, slot] of world.entities)
      if (id.startsWith('kubectl/')) yield [id, viewKubectl(id, slot.state as KubectlState)];
  },
  outcome: ({ world }) => outcomeOfKubectl(stateIn(world)),
  outcomeFrom: 'kubectl',
  refused: (world, timeline) => refusedObjects(stateIn(world), timeline),
};

/** It is founded with every run that has this part. */
function stateIn(world: ClusterWorld): KubectlState {
  return world.entities.get('kubectl/kubectl')?.state as KubectlState;
}

function stateOf(kube: KubeSpec, seed: number): KubectlState {
  return {
    status: 'stopped',
    starts: 0,
    inbox: [],
    epoch: kube.epoch,
    seed,
    connection: connect(certificate('kubernetes-admin', 'system:masters'), apiServersOf(kube)),
    spec: kube,
    objects: kube.objects,
    awaited: kube.cloud === undefined ? 0 : kube.kubelets.length,
    files: SortedMap.of(),
    texts: SortedMap.of(),
    commands: [],
  };
}
