/** Plays the nodes through the API alone. The same script serves the real cluster and Orrery. */

import type { KubeList, Pod } from '../../../src/sim/kube/api/types';
import type { RawRequest, RawResponse } from '../kubernetes/apiClient';

export type Send = (request: RawRequest) => Promise<Pick<RawResponse, 'code' | 'body'>>;

/** The nodes send no heartbeats and no metrics, so neither controller manager waits for them. */
export const MANAGER_FLAGS = {
  'node-monitor-grace-period': '24h',
  'node-startup-grace-period': '24h',
  'horizontal-pod-autoscaler-sync-period': '24h',
};

/** The scheduler breaks ties at random. With this taint, n2 gets a pod only if n1 cannot take it. */
const NODES = [
  { name: 'n1', zone: 'a', cpu: '8', taints: [] },
  { name: 'n2', zone: 'b', cpu: '4', taints: [{ key: 'spare', effect: 'PreferNoSchedule' }] },
];
const CONDITIONS = [
  ['MemoryPressure', 'False', 'KubeletHasSufficientMemory'],
  ['DiskPressure', 'False', 'KubeletHasNoDiskPressure'],
  ['PIDPressure', 'False', 'KubeletHasSufficientPID'],
  ['Ready', 'True', 'KubeletReady'],
];
const PATCH_HEADERS = { 'content-type': 'application/strategic-merge-patch+json' };

export class NodeScript {
  private addresses = 1;

  /** `now` returns the cluster's time as a Kubernetes timestamp. */
  constructor(
    private readonly send: Send,
    private readonly now: () => string,
  ) {}

  async registerNodes(): Promise<void> {
    const time = this.now();
    for (const [index, { name, zone, cpu, taints }] of NODES.entries()) {
      const capacity = { cpu, memory: '16Gi', pods: '110' };
      const times = { lastHeartbeatTime: time, lastTransitionTime: time };
      const node = {
        metadata: { name, labels: { 'kubernetes.io/hostname': name, zone } },
        spec: { taints },
        status: {
          capacity,
          allocatable: capacity,
          addresses: [{ type: 'InternalIP', address: `192.0.2.${index + 1}` }],
          conditions: CONDITIONS.map(([type, status, reason]) => ({
            type,
            status,
            reason,
            ...times,
          })),
          nodeInfo: { kubeletVersion: 'v1.34.3', operatingSystem: 'linux', architecture: 'amd64' },
        },
      };
      await this.send({ method: 'POST', path: '/api/v1/nodes', body: node });
      await this.send({
        method: 'POST',
        path: '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases',
        body: {
          metadata: { name },
          spec: { holderIdentity: name, renewTime: time.replace('Z', '.000000Z') },
        },
      });
    }
  }

  /** Starts each new pod at once, as ready, and removes each terminating one. */
  async syncPods(): Promise<void> {
    const { body } = await this.send({ method: 'GET', path: '/api/v1/pods' });
    for (const pod of (body as KubeList).items as Pod[]) {
      const { metadata, spec, status } = pod;
      const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
      if (!NODES.some(({ name }) => name === spec.nodeName)) continue;
      if (metadata.deletionGracePeriodSeconds) {
        const options = { gracePeriodSeconds: 0, preconditions: { uid: metadata.uid } };
        await this.send({ method: 'DELETE', path, body: options });
      } else if (status.phase === 'Pending' && metadata.deletionTimestamp === undefined) {
        const patch = { status: this.buildStatus(pod) };
        await this.send({
          method: 'PATCH',
          path: `${path}/status`,
          body: patch,
          headers: PATCH_HEADERS,
        });
      }
    }
  }

  /** A pod that may end, and whose containers all run `true`, has succeeded. Any other one runs. */
  private buildStatus({ spec }: Pod): object {
    const time = this.now();
    this.addresses += 1;
    const isOver =
      spec.restartPolicy !== 'Always' &&
      spec.containers.every(({ command }) => command?.join() === 'true');
    const readiness = isOver ? { status: 'False', reason: 'PodCompleted' } : { status: 'True' };
    const terminated = { exitCode: 0, reason: 'Completed', startedAt: time, finishedAt: time };
    const toStatus = (hasEnded: boolean) => (container: { name: string; image?: string }) => ({
      name: container.name,
      image: container.image,
      imageID: 'x',
      ready: !hasEnded,
      started: !hasEnded,
      restartCount: 0,
      state: hasEnded ? { terminated } : { running: { startedAt: time } },
    });
    return {
      phase: isOver ? 'Succeeded' : 'Running',
      podIP: `10.244.${(this.addresses >> 8) & 255}.${this.addresses & 255}`,
      startTime: time,
      conditions: [
        { type: 'Initialized', status: 'True' },
        { type: 'Ready', ...readiness },
        { type: 'ContainersReady', ...readiness },
      ].map((condition) => ({ ...condition, lastTransitionTime: time })),
      ...(spec.initContainers && {
        initContainerStatuses: spec.initContainers.map(toStatus(true)),
      }),
      containerStatuses: spec.containers.map(toStatus(isOver)),
    };
  }
}
