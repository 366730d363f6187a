/** The script that played the nodes in the kubectl recordings. It acts through the API alone. */

import type { LiveRun } from '../../../../src/cli/serve/liveRun';
import { formatTimestamp } from '../../../../src/sim/kube/api/time';
import type { Node, Pod } from '../../../../src/sim/kube/api/types';
import { getApiServerState, listCachedObjects } from './cluster';
import { type PodTiming, USUAL_TIMING } from './prose';
import { SECOND } from './recording';
import { buildNodeStatus, buildPodStatus, isDetailedNode, type PodStage } from './scriptedStatus';

const LEASE_INTERVAL = 10 * SECOND;

export class NodeScript {
  timing: PodTiming = USUAL_TIMING;
  /** The time at which each task is due; infinity once it is done. */
  private readonly due = new Map<string, number>();
  private readonly podIps = new Map<string, string>();
  private eventCount = 0;
  /** Whether a pod was about to start or to stop at the last `act`. */
  isBusy = false;

  /** Without `followsCommands`, every container runs until its pod is deleted. */
  constructor(
    private readonly live: LiveRun,
    private readonly followsCommands: boolean,
  ) {}

  act(): void {
    const nodes = listCachedObjects<Node>(this.live, '/registry/minions/');
    for (const node of nodes) this.updateNode(node);
    this.isBusy = false;
    for (const pod of listCachedObjects<Pod>(this.live, '/registry/pods/')) {
      const node = nodes.find(({ metadata }) => metadata.name === pod.spec.nodeName);
      if (node !== undefined) this.updatePod(pod, node);
    }
  }

  private get time(): string {
    return formatTimestamp(getApiServerState(this.live).epoch, this.live.now);
  }

  private updateNode(node: Node): void {
    const { name, uid } = node.metadata;
    if (!this.isDue(`${uid} ${Math.floor(this.live.now / LEASE_INTERVAL)}`, 0)) return;
    const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
    const spec = { holderIdentity: name, renewTime: this.time.replace('Z', '.000000Z') };
    if (this.isDue(`${uid} registers`, 0)) {
      const status = buildNodeStatus(node, this.time);
      this.send('PATCH', `/api/v1/nodes/${name}/status`, { status });
      this.send('POST', leases, { metadata: { name }, spec });
    } else this.send('PATCH', `${leases}/${name}`, { spec });
  }

  private updatePod(pod: Pod, node: Node): void {
    const { uid, deletionTimestamp, deletionGracePeriodSeconds } = pod.metadata;
    const { phase = 'Pending' } = pod.status;
    const hasEnded = phase === 'Succeeded' || phase === 'Failed';
    if (deletionTimestamp !== undefined) {
      // After a deletion without grace, only finalizers keep the pod.
      this.isBusy ||= deletionGracePeriodSeconds !== 0;
      if (!hasEnded && this.isDue(`${uid} stops`, this.timing.stop))
        this.report(pod, node, { kind: 'ended', exitCode: 0 });
      if (hasEnded && this.isDue(`${uid} is removed`, 0))
        this.send('DELETE', getPodPath(pod), { gracePeriodSeconds: 0, preconditions: { uid } });
    } else if (phase === 'Pending') {
      this.isBusy = true;
      if (this.isDue(`${uid} is created`, 0)) this.report(pod, node, { kind: 'creating' });
      if (this.isDue(`${uid} starts`, this.timing.start)) this.start(pod, node);
    } else if (!hasEnded) {
      const end = this.getEnd(pod);
      if (end !== null && this.isDue(`${uid} exits`, end.after))
        this.report(pod, node, { kind: 'ended', exitCode: end.exitCode });
    }
  }

  private start(pod: Pod, node: Node): void {
    const end = this.getEnd(pod);
    const { exitCode = 0 } = end ?? {};
    this.report(pod, node, end?.after === 0 ? { kind: 'ended', exitCode } : { kind: 'running' });
    if (!isDetailedNode(node)) return;
    for (const { name, image } of pod.spec.containers) {
      this.recordEvent(
        pod,
        name,
        'Pulled',
        `Container image "${image}" already present on machine`,
      );
      this.recordEvent(pod, name, 'Created', `Created container: ${name}`);
      this.recordEvent(pod, name, 'Started', `Started container ${name}`);
    }
  }

  /** Returns when and how the pod's command ends it, or null if the pod keeps running. */
  private getEnd({ spec }: Pod): { readonly after: number; readonly exitCode: number } | null {
    if (!this.followsCommands || spec.restartPolicy === 'Always') return null;
    const { command = [], args = [] } = spec.containers[0] ?? {};
    const line = [...command, ...args].join(' ');
    if (line === '' || /\bsleep inf|\bwhile\b/.test(line)) return null;
    const sleeps = [...line.matchAll(/\bsleep ([\d.]+)/g)].map(([, seconds]) => Number(seconds));
    const [, code = /\bfalse$/.test(line) ? 1 : 0] = /\bexit (\d+)/.exec(line) ?? [];
    const after = sleeps.reduce((sum, seconds) => sum + seconds * SECOND, 0);
    return { after, exitCode: Number(code) };
  }

  private report(pod: Pod, node: Node, stage: PodStage): void {
    const { uid } = pod.metadata;
    const { podCIDR = '10.244.0.0/24' } = node.spec ?? {};
    const podIP = this.podIps.get(uid) ?? podCIDR.replace(/\d+\/\d+$/, `${this.podIps.size + 2}`);
    this.podIps.set(uid, podIP);
    const status = buildPodStatus(pod, { node, stage, podIP, time: this.time });
    this.send('PATCH', `${getPodPath(pod)}/status`, { metadata: { uid }, status });
  }

  private recordEvent(pod: Pod, container: string, reason: string, message: string): void {
    const { name, namespace, uid } = pod.metadata;
    const { time } = this;
    const fieldPath = `spec.containers{${container}}`;
    this.eventCount += 1;
    this.send('POST', `/api/v1/namespaces/${namespace}/events`, {
      metadata: { name: `${name}.${this.eventCount.toString(16).padStart(16, 'f')}` },
      involvedObject: { apiVersion: 'v1', kind: 'Pod', namespace, name, uid, fieldPath },
      type: 'Normal',
      reason,
      message,
      source: { component: 'kubelet', host: pod.spec.nodeName },
      reportingComponent: 'kubelet',
      reportingInstance: pod.spec.nodeName,
      firstTimestamp: time,
      lastTimestamp: time,
      count: 1,
    });
  }

  /** Returns true once, `after` microseconds after the first call for this task. */
  private isDue(task: string, after: number): boolean {
    const at = this.due.get(task) ?? this.live.now + after;
    this.due.set(task, at <= this.live.now ? Number.POSITIVE_INFINITY : at);
    return at <= this.live.now;
  }

  private send(method: 'POST' | 'PATCH' | 'DELETE', path: string, body: object): void {
    const type = method === 'PATCH' ? 'merge-patch+json' : 'json';
    this.live.request(
      { do: 'request', method, path, body, headers: { 'content-type': `application/${type}` } },
      { onResponse: () => {}, onWatchEvents: () => {}, onConnectionLost: () => {} },
    );
  }
}

function getPodPath({ metadata }: Pod): string {
  return `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
}
