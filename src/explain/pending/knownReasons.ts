/**
 * Every reason that kube-scheduler has reported since 1.18, with its meaning (the ErrReason
 * constants of pkg/scheduler/framework/plugins; those of 1.34 are read from its binary). `*` is a
 * placeholder for a name.
 */

import type { ByPlugin } from '../../sim/scheduler/plugins';
import { getPluginNamesForPoint } from '../../sim/scheduler/profileConfig';

const STAGE_BY_PLUGIN = {
  NodeUnschedulable: 'open',
  NodeName: 'name',
  TaintToleration: 'taints',
  NodeAffinity: 'labels',
  NodePorts: 'ports',
  NodeResourcesFit: 'room',
  VolumeRestrictions: 'disks',
  NodeVolumeLimits: 'attach',
  VolumeBinding: 'volumes',
  VolumeZone: 'zone',
  PodTopologySpread: 'spread',
  InterPodAffinity: 'company',
  DynamicResources: 'devices',
} as const;
export type FilterStage =
  | 'pod'
  | 'named'
  | (typeof STAGE_BY_PLUGIN)[keyof typeof STAGE_BY_PLUGIN]
  | 'other';
const stagesByPlugin: ByPlugin<'filter', FilterStage> = STAGE_BY_PLUGIN;

/** Whether this file has texts for the reasons of a filter plugin. */
export function isKnownFilter(plugin: string): boolean {
  return Object.hasOwn(STAGE_BY_PLUGIN, plugin);
}

/** Filter stages in execution order. `pod` and `named` come before any node is evaluated. */
export const FILTER_STAGES: readonly FilterStage[] = [
  'pod',
  'named',
  ...getPluginNamesForPoint('filter').flatMap(
    (name) => stagesByPlugin[name as keyof typeof stagesByPlugin] ?? [],
  ),
  'other',
];
/**
 * Up to 1.19, resources (`room`) were checked early and taints late (scheduler
 * algorithmprovider/registry.go).
 */
// biome-ignore format: a row
export const EARLY_FILTER_STAGES: readonly FilterStage[] = ['pod', 'named', 'open', 'room', 'name', 'ports', 'labels', 'disks', 'taints', 'attach', 'volumes', 'zone', 'spread', 'company', 'devices', 'other'];

type ReasonExplanation = readonly [title: string, advice: string];
interface KnownReason {
  /** The filter stage that reports the reason, or null if it is about preemption. */
  readonly hurdle: FilterStage | null;
  readonly forms: readonly string[];
  /** Removing pods from the node can fix it. */
  readonly isFixedByEviction?: true;
  readonly en: ReasonExplanation;
  readonly ko: ReasonExplanation;
}

const buildTaintForms = (...keys: string[]) =>
  keys.flatMap((key) => [
    `node(s) had untolerated taint {${key}: *}`,
    `node(s) had taint {${key}: *}, that the pod didn't tolerate`,
  ]);

/** If two entries match equally, the first wins. */
// biome-ignore format: a table, three lines for each reason
const REASON_TABLE = {
  cordoned: { hurdle: 'open', forms: ['node(s) were unschedulable', ...buildTaintForms('node.kubernetes.io/unschedulable')],
    en: ['Cordoned', 'Ends with kubectl uncordon.'],
    ko: ['cordon 상태', 'kubectl uncordon으로 풀어요.'] },
  unknownConditions: { hurdle: 'open', forms: ['node(s) had unknown conditions'],
    en: ['Node not known', 'It was removed while it was asked.'],
    ko: ['알 수 없는 노드', '확인하는 사이에 노드가 사라졌어요.'] },
  name: { hurdle: 'name', forms: ["node(s) didn't match the requested node name", "node(s) didn't match the requested hostname"],
    en: ['Not the node it names', 'Look at spec.nodeName.'],
    ko: ['지정한 노드가 아님', 'spec.nodeName을 확인하세요.'] },
  controlPlane: { hurdle: 'taints', forms: buildTaintForms(...['control-plane', 'controlplane', 'master', 'etcd'].map((role) => `node-role.kubernetes.io/${role}`)),
    en: ['Control plane', 'Leave these alone, unless there are no others.'],
    ko: ['컨트롤 플레인', '다른 노드가 있다면 그대로 두세요.'] },
  unwell: { hurdle: 'taints', forms: buildTaintForms('node.kubernetes.io/*', 'node.cloudprovider.kubernetes.io/*'),
    en: ['The node is unwell: *', 'Fix the node; the taint then goes by itself.'],
    ko: ['노드 이상: *', '노드를 고치면 테인트는 저절로 사라져요.'] },
  leaving: { hurdle: 'taints', forms: buildTaintForms('ToBeDeletedByClusterAutoscaler', 'karpenter.sh/disrupted', 'karpenter.sh/disruption'),
    en: ['About to be removed', 'An autoscaler is taking these away.'],
    ko: ['곧 제거될 노드', '오토스케일러가 없애는 중이에요.'] },
  taint: { hurdle: 'taints', forms: buildTaintForms('*'),
    en: ['Kept for other work', 'A toleration for * would open them.'],
    ko: ['다른 용도의 노드', '* 톨러레이션이 있으면 열려요.'] },
  taints: { hurdle: 'taints', forms: ['node(s) had untolerated taint(s)', "node(s) had taints that the pod didn't tolerate"],
    en: ['A taint it does not tolerate', 'This release does not say which; the nodes do.'],
    ko: ['허용하지 않는 테인트', '이 버전은 어떤 테인트인지 적지 않아요. 노드를 보세요.'] },
  labels: { hurdle: 'labels', forms: ["node(s) didn't match Pod's node affinity/selector", "node(s) didn't match Pod's node affinity", "node(s) didn't match node selector"],
    en: ['Other labels than it asks for', 'Change the selector or label a node.'],
    ko: ['원하는 라벨이 아님', '셀렉터를 바꾸거나 노드에 라벨을 붙이세요.'] },
  enforced: { hurdle: 'labels', forms: ["node(s) didn't match scheduler-enforced node affinity", "node(s) didn't have the requested labels", "node(s) didn't match service affinity"],
    en: ['The profile excludes these nodes', "The scheduler's own configuration rules them out."],
    ko: ['프로파일이 제외한 노드', '스케줄러 설정이 이 노드를 제외해요.'] },
  named: { hurdle: 'named', forms: ["node(s) didn't satisfy plugin(s) [*]", 'node is filtered out by the prefilter result'],
    en: ['Not asked at all', 'The pod or its volume names other nodes, as in a DaemonSet.'],
    ko: ['확인하지 않은 노드', '데몬셋처럼 파드나 볼륨이 다른 노드를 지정했어요.'] },
  conflict: { hurdle: 'pod', forms: ['pod affinity terms conflict', "node(s) didn't satisfy plugin(s) [*] simultaneously", "node(s) didn't satisfy plugin *"],
    en: ['Its wishes contradict each other', 'No node has all the names that it and its volumes ask for.'],
    ko: ['조건이 서로 어긋남', '파드와 볼륨이 지정한 노드 이름이 겹치지 않아요.'] },
  ports: { hurdle: 'ports', isFixedByEviction: true, forms: ["node(s) didn't have free ports for the requested pod ports"],
    en: ['Its host port is taken', 'Use a Service instead, or end the pod that has it.'],
    ko: ['호스트 포트 사용 중', '서비스를 쓰거나 그 포트를 쓰는 파드를 끝내세요.'] },
  pods: { hurdle: 'room', isFixedByEviction: true, forms: ['Too many pods', 'Insufficient pods'],
    en: ['No place for one more pod', "End others, or raise the kubelet's maxPods."],
    ko: ['파드 수가 가득 참', '다른 파드를 끝내거나 kubelet의 maxPods를 늘리세요.'] },
  cpu: { hurdle: 'room', isFixedByEviction: true, forms: ['Insufficient cpu'],
    en: ['Too little CPU free', 'Requests count, not use. Ask for less, or end others.'],
    ko: ['남은 CPU 부족', '사용량이 아니라 요청량 기준이에요. 요청을 줄여 보세요.'] },
  memory: { hurdle: 'room', isFixedByEviction: true, forms: ['Insufficient memory'],
    en: ['Too little memory free', 'Requests count, not use. Ask for less, or end others.'],
    ko: ['남은 메모리 부족', '사용량이 아니라 요청량 기준이에요. 요청을 줄여 보세요.'] },
  resource: { hurdle: 'room', isFixedByEviction: true, forms: ['Insufficient *'],
    en: ['Too little * free', 'Others have it, or the node offers none.'],
    ko: ['남은 * 부족', '다른 파드가 쓰고 있거나 노드에 아예 없어요.'] },
  disk: { hurdle: 'disks', isFixedByEviction: true, forms: ['node(s) had no available disk'],
    en: ['Its disk is in use there', 'Another pod on the node has mounted the same disk.'],
    ko: ['디스크 사용 중', '그 노드의 다른 파드가 같은 디스크를 쓰고 있어요.'] },
  once: { hurdle: 'disks', isFixedByEviction: true, forms: ['node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod', 'node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode'],
    en: ['Its claim is for one pod only', 'The pod that has it must end first.'],
    ko: ['파드 하나만 쓰는 클레임', '쓰고 있는 파드가 먼저 끝나야 해요.'] },
  attach: { hurdle: 'attach', isFixedByEviction: true, forms: ['node(s) exceed max volume count'],
    en: ['No more volumes can be attached', 'Move pods with volumes away, or add a node.'],
    ko: ['볼륨을 더 붙일 수 없음', '볼륨을 쓰는 파드를 옮기거나 노드를 늘리세요.'] },
  volumeElsewhere: { hurdle: 'volumes', forms: ["node(s) didn't match PersistentVolume's node affinity", 'node(s) had volume node affinity conflict'],
    en: ['Its volume is elsewhere', "See what refuses it on the volume's own nodes."],
    ko: ['볼륨이 다른 곳에 있음', '볼륨이 있는 노드가 왜 거절하는지 보세요.'] },
  noVolume: { hurdle: 'volumes', forms: ["node(s) didn't find available persistent volumes to bind"],
    en: ['No volume for its claim', 'Make one of that class and size, within their reach.'],
    ko: ['클레임에 맞는 볼륨 없음', '클래스와 크기가 맞는 볼륨을 만드세요.'] },
  storage: { hurdle: 'volumes', forms: ['node(s) did not have enough free storage'],
    en: ['Too little storage for a new volume', 'Claim less, or add capacity there.'],
    ko: ['새 볼륨을 만들 공간 부족', '클레임을 줄이거나 용량을 늘리세요.'] },
  lostVolume: { hurdle: 'volumes', forms: ['node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)', 'pvc(s) bound to non-existent pv(s)', 'persistentvolumeclaim "*" bound to non-existent persistentvolume "*"', 'persistentvolume "*" not found'],
    en: ['Its volume is gone', 'Restore the volume, or make the claim anew.'],
    ko: ['볼륨이 사라짐', '볼륨을 복구하거나 클레임을 새로 만드세요.'] },
  volumeZone: { hurdle: 'zone', forms: ['node(s) had no available volume zone'],
    en: ['Its volume is in another zone', "It needs a node in the volume's zone."],
    ko: ['볼륨이 다른 존에 있음', '볼륨과 같은 존의 노드가 필요해요.'] },
  unbound: { hurdle: 'pod', forms: ['pod has unbound immediate PersistentVolumeClaims', 'pod has unbound immediate PersistentVolumeClaims (repeated * times)'],
    en: ['Its claim has no volume yet', 'No node is at fault: kubectl describe pvc says why.'],
    ko: ['클레임에 아직 볼륨이 없음', '노드 탓이 아니에요. kubectl describe pvc를 보세요.'] },
  noClaim: { hurdle: 'pod', forms: ['persistentvolumeclaim "*" not found', 'resourceclaim.resource.k8s.io "*" not found', 'could not find ResourceClaim "*"'],
    en: ['The claim * does not exist', "Make it, in the pod's namespace."],
    ko: ['* 클레임이 없음', '파드와 같은 네임스페이스에 만드세요.'] },
  claimLeaves: { hurdle: 'pod', forms: ['persistentvolumeclaim "*" is being deleted', 'resourceclaim "*" is being deleted'],
    en: ['The claim * is being deleted', 'Let it go, then make it anew.'],
    ko: ['* 클레임 삭제 중', '삭제가 끝나면 새로 만드세요.'] },
  claimComes: { hurdle: 'pod', forms: ['waiting for ephemeral volume controller to create the persistentvolumeclaim "*"', 'waiting for dynamic resource controller to create the resourceclaim "*"'],
    en: ['The claim * is not made yet', 'That takes a moment, unless a quota forbids it.'],
    ko: ['* 클레임 생성 대기', '쿼터에 막히지 않았다면 곧 만들어져요.'] },
  spreadLabel: { hurdle: 'spread', forms: ["node(s) didn't match pod topology spread constraints (missing required label)"],
    en: ['No label to spread by', 'Give the nodes its topologyKey, or use another.'],
    ko: ['분산 기준 라벨 없음', '노드에 topologyKey 라벨을 붙이거나 키를 바꾸세요.'] },
  spread: { hurdle: 'spread', isFixedByEviction: true, forms: ["node(s) didn't match pod topology spread constraints"],
    en: ['It would be spread unevenly', 'The emptiest domain counts, even if tainted or full.'],
    ko: ['분산이 치우치게 됨', '테인트가 있거나 가득 찬 도메인도 기준에 들어가요.'] },
  seeks: { hurdle: 'company', forms: ["node(s) didn't match pod affinity rules"],
    en: ['A pod it needs is not there', 'Start that one first, or only prefer it.'],
    ko: ['함께할 파드가 없음', '그 파드를 먼저 띄우거나 선호 조건으로 바꾸세요.'] },
  shuns: { hurdle: 'company', isFixedByEviction: true, forms: ["node(s) didn't match pod anti-affinity rules"],
    en: ['A pod it avoids is there', 'All else fits. Add a node, or only prefer to be apart.'],
    ko: ['피하는 파드가 있음', '나머지는 다 맞아요. 노드를 늘리거나 선호 조건으로 바꾸세요.'] },
  shunned: { hurdle: 'company', isFixedByEviction: true, forms: ["node(s) didn't satisfy existing pods anti-affinity rules"],
    en: ['A pod there avoids it', "The rule stands in the other pod's manifest."],
    ko: ['그곳의 파드가 이 파드를 피함', '규칙은 상대 파드의 매니페스트에 있어요.'] },
  company: { hurdle: 'company', forms: ["node(s) didn't match pod affinity/anti-affinity"],
    en: ['Rules between pods', 'Older releases say this beside the exact reason.'],
    ko: ['파드 사이의 규칙', '예전 버전은 정확한 이유와 함께 이 문구도 적어요.'] },
  devices: { hurdle: 'devices', forms: ['cannot allocate all claims', 'resourceclaim not available on the node', 'timed out trying to allocate devices', 'resourceclaim cannot be allocated for the node (unsuitable)', 'resourceclaim in use', 'unallocated immediate resourceclaim'],
    en: ['Its devices are not to be had', 'Look at its ResourceClaims and the ResourceSlices.'],
    ko: ['장치를 할당할 수 없음', 'ResourceClaim과 ResourceSlice를 확인하세요.'] },
  noNodes: { hurdle: 'pod', forms: ['no nodes available to schedule pods'],
    en: ['The cluster has no nodes', 'None has joined, or all were removed.'],
    ko: ['클러스터에 노드가 없음', '합류한 노드가 없거나 모두 제거됐어요.'] },
  gated: { hurdle: 'pod', forms: ['Scheduling is blocked due to non-empty scheduling gates', 'waiting for scheduling gates: [*]'],
    en: ['Held by a gate', 'Whoever set spec.schedulingGates has to empty it.'],
    ko: ['게이트에 막힘', 'spec.schedulingGates를 설정한 쪽이 비워야 해요.'] },
  deleting: { hurdle: 'pod', forms: ['skip schedule deleting pod: *'],
    en: ['The pod is being deleted', 'It needs no node any more.'],
    ko: ['파드 삭제 중', '더는 노드가 필요 없어요.'] },
  hopeless: { hurdle: null, forms: ['Preemption is not helpful for scheduling'],
    en: ['Eviction cannot help', 'They would refuse it even if they were empty.'],
    ko: ['축출해도 소용없음', '노드가 비어 있어도 거절해요.'] },
  noVictims: { hurdle: null, forms: ['No preemption victims found for incoming pod', 'No victims found on node * for preemptor pod *'],
    en: ['Nobody there ranks lower', 'With a higher priority it could try to evict others.'],
    ko: ['더 낮은 우선순위의 파드가 없음', '우선순위가 더 높으면 축출을 시도할 수 있어요.'] },
  never: { hurdle: null, forms: ['not eligible due to preemptionPolicy=Never'],
    en: ['It may evict nobody', 'Its PriorityClass says so.'],
    ko: ['축출이 금지됨', 'PriorityClass가 그렇게 정했어요.'] },
  waits: { hurdle: null, forms: ['not eligible due to a terminating pod on the nominated node', 'not eligible due to terminating pod on the nominated node'],
    en: ['Others are leaving for it', 'It waits until they have ended.'],
    ko: ['다른 파드가 비켜 주는 중', '그 파드들이 끝나기를 기다려요.'] },
  noDevices: { hurdle: null, forms: ['no new claims to deallocate', 'still not schedulable', 'not found'],
    en: ['No cause', 'The plugin for devices had nothing to take back.'],
    ko: ['원인이 아님', '장치 플러그인이 회수할 것이 없었다는 뜻이에요.'] },
  deallocated: { hurdle: null, forms: ['deallocation of ResourceClaim completed'],
    en: ['Its devices were given back', 'The next attempt may choose others.'],
    ko: ['장치를 반납함', '다음 시도에서 다른 장치를 고를 수 있어요.'] },
  cut: { hurdle: 'other', forms: [],
    en: ['Cut off', "The pod's condition PodScheduled has all of it."],
    ko: ['잘린 부분', '파드의 PodScheduled 컨디션에 전체가 있어요.'] },
  unknown: { hurdle: 'other', forms: [],
    en: ['Not known yet', 'Perhaps from a plugin or an extender of your cluster.'],
    ko: ['아직 모르는 문구', '클러스터의 플러그인이나 익스텐더가 쓴 것일 수 있어요.'] },
} as const satisfies Record<string, KnownReason>;

export type ReasonId = keyof typeof REASON_TABLE;
export const KNOWN_REASONS: Readonly<Record<ReasonId, KnownReason>> = REASON_TABLE;

export interface RecognizedReason {
  readonly id: ReasonId;
  /** The text that matched the first `*`. */
  readonly name: string;
}

export function explainReason({ id, name }: RecognizedReason, lang: 'en' | 'ko') {
  const [title = '', advice = ''] = KNOWN_REASONS[id][lang].map((text) =>
    text.replace('*', () => name),
  );
  return { title, advice };
}
