/** A cluster for the tables of kubectl's commands, and builders of the lines that they run. */

import { KubeCluster } from '../../../../support/kubeCluster';
import { runLines } from '../../../../support/lineCases';

/** A cluster without controllers, in which an object changes only by a command. */
export function createStillCluster(...lines: string[]): KubeCluster {
  const cluster = new KubeCluster({ ready: 5 });
  cluster.runAction({ do: 'crash', target: 'controller-manager' });
  return runLines(cluster, lines);
}

export const pipeTo = (command: string, object: object) =>
  `echo '${JSON.stringify(object)}' | kubectl ${command} -f -`;

/** The pod's node has no kubelet, so it stays until it is deleted without a grace period. */
export const createPod = (name: string, metadata: object = {}, spec: object = {}) =>
  pipeTo('create', {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, ...metadata },
    spec: { nodeName: 'n1', containers: [{ name: 'c', image: 'nginx' }], ...spec },
  });

export function createWorkload(kind: string, name: string, spec: object = {}) {
  const labels = { app: name };
  const template = { metadata: { labels }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
  return pipeTo('create', {
    apiVersion: 'apps/v1',
    kind,
    metadata: { name },
    spec: { selector: { matchLabels: labels }, template, ...spec },
  });
}

export const patch = (target: string, body: object) =>
  `kubectl patch ${target} --type=merge -p '${JSON.stringify(body)}'`;

export const setStatus = (target: string, status: object) =>
  `${patch(target, { status })} --subresource=status`;

/** A line that prints the JSONPath template `path` for an object. */
export const read = (target: string, path: string) => `kubectl get ${target} -o 'jsonpath=${path}'`;
