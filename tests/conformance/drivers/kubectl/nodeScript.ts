/** A stand-in for kubelets that behaves like the script used to make the kubectl recordings. */

import type { LiveRun } from '../../../../src/cli/serve/liveRun';
import type { ApiServerState } from '../../../../src/sim/apiserver/types';
import { formatTimestamp } from '../../../../src/sim/kube/time';
import type { KubeObject, Pod } from '../../../../src/sim/kube/types';

const SECOND = 1_000_000;

function getApiServerState({ currentWorld }: LiveRun): ApiServerState {
  return currentWorld.entities.get('apiserver/apiserver')?.state as ApiServerState;
}

export function listCachedObjects<O extends KubeObject>(live: LiveRun, resource: string): O[] {
  const found = getApiServerState(live).cache.objects.range(
    `/registry/${resource}/`,
    `/registry/${resource}0`,
  );
  return found.map(([, item]) => item as O);
}

/** The conditions that the script reported for each node. */
const CONDITIONS = [
  ['MemoryPressure', 'False', 'KubeletHasSufficientMemory'],
  ['DiskPressure', 'False', 'KubeletHasNoDiskPressure'],
  ['PIDPressure', 'False', 'KubeletHasSufficientPID'],
  ['Ready', 'True', 'KubeletReady'],
];
const NODE_INFO = {
  machineID: 'm',
  systemUUID: 's',
  bootID: 'b',
  kernelVersion: '6.12.0',
  osImage: 'Debian GNU/Linux 13 (trixie)',
  operatingSystem: 'linux',
  architecture: 'amd64',
  containerRuntimeVersion: 'containerd://2.1.4',
  kubeletVersion: 'v1.34.9',
};

/**
 * Drives nodes and pods through the API alone, like the script in the recordings' README. It
 * replaces the kubelets only for recordings that had none, because kubelets report events and more
 * status.
 */
export class NodeScript {
  /** The time at which each task is due; infinity once it is done. */
  private readonly due = new Map<string, number>();
  private addresses = 1;

  constructor(
    private readonly live: LiveRun,
    private readonly stopsAfter: number,
  ) {}

  act(): void {
    const { live } = this;
    const time = formatTimestamp(getApiServerState(live).epoch, live.now);
    for (const { metadata } of listCachedObjects(live, 'minions'))
      this.updateNode(metadata.name, time);
    for (const pod of listCachedObjects<Pod>(live, 'pods'))
      if (pod.spec.nodeName) this.updatePod(pod, time);
  }

  private updateNode(name: string, time: string): void {
    if (this.isDue(name, 0)) {
      const times = { lastHeartbeatTime: time, lastTransitionTime: time };
      const conditions = CONDITIONS.map(([type, status, reason]) => ({
        type,
        status,
        reason,
        ...times,
      }));
      this.send('PATCH', `/api/v1/nodes/${name}/status`, {
        status: { conditions, nodeInfo: NODE_INFO },
      });
    }
    const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
    const spec = { holderIdentity: name, renewTime: time.replace('Z', '.000000Z') };
    if (this.isDue(`${name} lease`, 0)) this.send('POST', leases, { metadata: { name }, spec });
    if (this.isDue(`${name} ${Math.floor(this.live.now / (10 * SECOND))}`, SECOND))
      this.send('PATCH', `${leases}/${name}`, { spec });
  }

  private updatePod(pod: Pod, time: string): void {
    const { metadata, spec } = pod;
    const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
    if (metadata.deletionTimestamp !== undefined) {
      if (this.isDue(`${metadata.uid} stops`, this.stopsAfter))
        this.send('DELETE', path, { gracePeriodSeconds: 0 });
      return;
    }
    if (!this.isDue(`${metadata.uid} starts`, SECOND)) return;
    this.addresses += 1;
    // `true` is the only command that exits in these recordings.
    const isOver = spec.containers.every(({ command }) => command?.join(' ') === 'true');
    const readiness = isOver ? { status: 'False', reason: 'PodCompleted' } : { status: 'True' };
    const container = {
      imageID: 'x',
      ready: !isOver,
      started: !isOver,
      restartCount: 0,
      state: isOver
        ? { terminated: { exitCode: 0, reason: 'Completed', startedAt: time, finishedAt: time } }
        : { running: { startedAt: time } },
    };
    const conditions = [
      { type: 'PodReadyToStartContainers', status: 'True' },
      { type: 'Initialized', status: 'True' },
      { type: 'Ready', ...readiness },
      { type: 'ContainersReady', ...readiness },
    ].map((item) => ({ ...item, lastTransitionTime: time }));
    const status = {
      phase: isOver ? 'Succeeded' : 'Running',
      hostIP: '127.0.0.1',
      podIP: `10.244.0.${this.addresses}`,
      startTime: time,
      conditions: [...(pod.status.conditions ?? []), ...conditions],
      containerStatuses: spec.containers.map(({ name, image }) => ({ name, image, ...container })),
    };
    this.send('PATCH', `${path}/status`, { status });
  }

  /** Returns true once, `after` microseconds after the first call for this task. */
  private isDue(what: string, after: number): boolean {
    const at = this.due.get(what) ?? this.live.now + after;
    this.due.set(what, at <= this.live.now ? Number.POSITIVE_INFINITY : at);
    return at <= this.live.now;
  }

  private send(method: 'POST' | 'PATCH' | 'DELETE', path: string, body: object): void {
    const type = method === 'PATCH' ? 'strategic-merge-patch+json' : 'json';
    this.live.request(
      { do: 'request', method, path, body, headers: { 'content-type': `application/${type}` } },
      { onResponse: () => {}, onWatchEvents: () => {}, onConnectionLost: () => {} },
    );
  }
}
