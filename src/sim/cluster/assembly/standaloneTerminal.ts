/** The terminal's entity in a cluster that has only etcd. */

import * as v from 'valibot';
import type { Component } from '../../base/kernel/types';
import { createKubectlState } from '../../clients/kubectl/component';
import { createKubectlProcess } from '../../clients/kubectl/kubectl';
import type { KubectlState } from '../../clients/kubectl/types';
import type { ClusterSpec, KubeSpec } from '../../kube/config/spec';
import { getTerminal, loadTerminal } from '../loaders/terminalLoader';
import { clusterSchema, kubernetesFields, toClusterSpec } from '../settings/schema';

export { loadExplainer } from '../../clients/kubectl/explainer';

export const terminalProcess = createKubectlProcess({
  loadTerminal,
  getTerminal,
}) as unknown as Component;

/** It runs from the start, so that the events before the first line keep their numbers. */
export function createStandaloneState(cluster: ClusterSpec, seed: number): KubectlState {
  // The tools take the calendar from Kubernetes' settings, so they get the default ones.
  const { kube } = toClusterSpec(
    v.parse(clusterSchema, { nodes: 1 }),
    v.parse(v.object(kubernetesFields), {}),
  );
  const defaults = { ...(kube as KubeSpec), kubelets: [] };
  return { ...createKubectlState(cluster, defaults, seed), status: 'running' };
}
