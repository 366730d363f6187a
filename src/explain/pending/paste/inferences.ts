/** Finds a likely cause in what a pod's rows lack, and in the rows about other objects. */

import type { EventRow } from './eventRow';

export interface Inference {
  readonly id: keyof typeof INFERENCES;
  /** Replaces `*` in the texts. */
  readonly name: string;
}

// biome-ignore format: a table
export const INFERENCES = {
  schedulerDown: { state: 'unscheduled',
    en: ['The likely cause is that the scheduler is down: *.', 'Read its log with kubectl logs -n kube-system, adding --previous after a crash. With kubeadm, its manifest is /etc/kubernetes/manifests/kube-scheduler.yaml.'],
    ko: ['스케줄러가 동작하지 않는 것이 원인으로 보여요: *.', 'kubectl logs -n kube-system으로 로그를 읽으세요. 재시작했다면 --previous를 붙이세요. kubeadm에서는 매니페스트가 /etc/kubernetes/manifests/kube-scheduler.yaml에 있어요.'] },
  schedulerMissing: { state: 'unscheduled',
    en: ['The likely cause is a missing scheduler: the table lists the control plane without kube-scheduler.', "On a control plane node, check /etc/kubernetes/manifests/kube-scheduler.yaml and the kubelet's log."],
    ko: ['스케줄러가 없는 것이 원인으로 보여요. 표의 컨트롤 플레인에 kube-scheduler가 없어요.', '컨트롤 플레인 노드에서 /etc/kubernetes/manifests/kube-scheduler.yaml과 kubelet 로그를 확인하세요.'] },
  unseen: { state: 'unscheduled',
    en: ['No scheduler has looked at it: it has no node, no PodScheduled condition and no scheduling events.', 'Check that kube-scheduler, or the scheduler in spec.schedulerName, is running.'],
    ko: ['어느 스케줄러도 이 파드를 살펴보지 않았어요. 노드도, PodScheduled 컨디션도, 스케줄링 이벤트도 없어요.', 'kube-scheduler나 spec.schedulerName의 스케줄러가 실행 중인지 확인하세요.'] },
  otherScheduler: { state: 'unscheduled',
    en: ['No scheduler has looked at it, and it asks for the scheduler *.', 'Check that a scheduler with this name is running, or recreate the pod without spec.schedulerName.'],
    ko: ['어느 스케줄러도 이 파드를 살펴보지 않았어요. 파드는 * 스케줄러를 지정했어요.', '그 이름의 스케줄러가 실행 중인지 확인하거나 spec.schedulerName 없이 파드를 다시 만드세요.'] },
  expired: { state: 'unknown',
    en: ['Its PodScheduled condition has the reason: paste the output of kubectl get pod -o yaml.', 'Events expire after an hour. A running scheduler would record the event again, so check the scheduler too.'],
    ko: ['이유는 PodScheduled 컨디션에 있어요. kubectl get pod -o yaml 결과를 붙여 넣으세요.', '이벤트는 1시간이 지나면 사라져요. 스케줄러가 실행 중이라면 다시 기록하니 스케줄러도 확인하세요.'] },
  noUsableNode: { state: 'unscheduled',
    en: ['The likely cause is that every listed node is NotReady or cordoned.', 'kubectl describe node shows why.'],
    ko: ['표의 모든 노드가 NotReady이거나 SchedulingDisabled인 것이 원인으로 보여요.', '이유는 kubectl describe node에 있어요.'] },
  nodeDown: { state: 'blocked',
    en: ['The node * is NotReady.', 'On that node, run systemctl status kubelet and journalctl -u kubelet.'],
    ko: ['* 노드가 NotReady예요.', '그 노드에서 systemctl status kubelet과 journalctl -u kubelet을 실행하세요.'] },
  unreported: { state: 'blocked',
    en: ['The kubelet of * has not reported on it: no container has a state.', 'If this lasts more than a few seconds, check that the node exists and is Ready, and run systemctl status kubelet on it.'],
    ko: ['* 노드의 kubelet이 이 파드의 상태를 보고하지 않았어요. 컨테이너 상태가 하나도 없어요.', '몇 초 넘게 이어지면 노드가 있고 Ready인지 확인하고, 그 노드에서 systemctl status kubelet을 실행하세요.'] },
  networkDown: { state: 'blocked',
    en: ['The likely cause is that the network plugin is down: *.', "A pod cannot start without an address. Read the plugin's log."],
    ko: ['네트워크 플러그인이 동작하지 않는 것이 원인으로 보여요: *.', '파드는 주소가 없으면 시작하지 못해요. 플러그인의 로그를 읽으세요.'] },
} as const;

export function blamesScheduler(inference: Inference | undefined): boolean {
  return inference?.id === 'schedulerDown' || inference?.id === 'schedulerMissing';
}

const NODE_ROW =
  /^([a-z\d][\w.-]*) +((?:Ready|NotReady|Unknown)(?:,SchedulingDisabled)?) +\S+ +\d/gm;

/** What a paste shows about the rest of the cluster. */
export function readSurroundings(rows: readonly EventRow[]) {
  const statuses = rows.filter(({ format, reason }) => format === 'status' && reason !== 'Node');
  const pods = [...new Map(statuses.map((row) => [row.name, row])).values()];
  const select = (pattern: RegExp) => pods.filter(({ name }) => pattern.test(name));
  const schedulers = select(/^(openshift-)?kube-scheduler\b/);
  const hasControlPlane = [/^kube-apiserver\b/, /^(etcd|kube-controller-manager)\b/].every(
    (pattern) => select(pattern).length > 0,
  );
  const nodes = new Map(
    rows.flatMap(({ message }) =>
      [...message.matchAll(NODE_ROW)].map(([, name = '', status = '']) => [name, status] as const),
    ),
  );
  return {
    nodes,
    hasNoUsableNode: nodes.size > 0 && ![...nodes.values()].includes('Ready'),
    isSchedulerMissing: hasControlPlane && schedulers.length === 0,
    scheduler: findOutage(schedulers),
    network: findOutage(
      select(
        /^(calico-node|kube-flannel-ds(-amd64)?|weave-net|cilium|aws-node|kindnet|canal)-\w{5}$/,
      ),
    ),
  };
}

/** One healthy replica is enough to clear a component. */
function findOutage(replicas: readonly EventRow[]): EventRow | undefined {
  return replicas.some(({ reason, isUnready }) => reason === 'Running' && !isUnready)
    ? undefined
    : replicas[0];
}

function blame(id: Inference['id'], { name, reason }: EventRow): Inference {
  return { id, name: `${name} (${reason === 'Running' ? 'Ready=False' : reason})` };
}

/** Takes the rows of a pod that has not started, none of which says why. */
export function inferCause(
  rows: readonly EventRow[],
  node: string,
  around: ReturnType<typeof readSurroundings>,
): Inference | null {
  const status = rows.findLast(({ format }) => format === 'status');
  const { absence, schedulerName } = rows.findLast((row) => row.absence) ?? {};
  const { scheduler, network, nodes } = around;
  if (/^(NotReady|Unknown)/.test(nodes.get(node) ?? '')) return { id: 'nodeDown', name: node };
  if (status?.reason === 'ContainerCreating' && network && network.reason !== status.reason)
    return blame('networkDown', network);
  if (node !== '') {
    const isSilent = rows.every(({ reason }) =>
      /^(Node|Pending|Scheduled|FailedScheduling)$/.test(reason),
    );
    return absence === 'unreported' && isSilent ? { id: absence, name: node } : null;
  }
  if (status?.reason !== 'Pending' || rows.some(({ reason }) => reason === 'Scheduled'))
    return null;
  if (absence === 'unseen' && schedulerName && schedulerName !== 'default-scheduler')
    return { id: 'otherScheduler', name: schedulerName };
  if (scheduler && scheduler.name !== status.name) return blame('schedulerDown', scheduler);
  if (around.isSchedulerMissing) return { id: 'schedulerMissing', name: '' };
  if (absence !== 'unseen' && around.hasNoUsableNode) return { id: 'noUsableNode', name: '' };
  return absence ? { id: absence, name: '' } : null;
}
