/**
 * The reasons that a scheduling message can list, with their meaning. `*` is a placeholder for a
 * name. Sources: the ErrReason constants of pkg/scheduler/framework/plugins (those of 1.34 are read
 * from its binary) and, before 1.18, pkg/scheduler/algorithm/predicates/error.go; Volcano's
 * unschedule_info.go; Coscheduling in scheduler-plugins; the cluster autoscaler's skippedreasons.go.
 */

import type { ByPlugin } from '../../sim/control-plane/scheduler/plugins';
import { getPluginNamesForPoint } from '../../sim/control-plane/scheduler/profileConfig';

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
  NodeDeclaredFeatures: 'features',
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
export const EARLY_FILTER_STAGES: readonly FilterStage[] = ['pod', 'named', 'open', 'room', 'name', 'ports', 'labels', 'disks', 'taints', 'attach', 'volumes', 'zone', 'spread', 'company', 'devices', 'features', 'other'];

type ReasonExplanation = readonly [title: string, advice: string];
interface KnownReason {
  /** The filter stage that reports the reason, or null if it is about preemption. */
  readonly stage: FilterStage | null;
  readonly forms: readonly string[];
  /** Removing pods from the node can fix it. */
  readonly isFixedByEviction?: true;
  /** The simulated scheduler never reports it, so a dump can neither confirm nor rule it out. */
  readonly isNotModeled?: true;
  /** Which `*` of a form the texts show, if not the first. */
  readonly nameIndex?: number;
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
  cordoned: { stage: 'open', forms: ['node(s) were unschedulable', ...buildTaintForms('node.kubernetes.io/unschedulable')],
    en: ['Cordoned', 'kubectl uncordon makes a node schedulable again.'],
    ko: ['통제 상태', 'kubectl uncordon으로 풀어요.'] },
  unknownConditions: { stage: 'open', forms: ['node(s) had unknown conditions'],
    en: ['Unknown node state', 'The scheduler had no information about the node.'],
    ko: ['노드 상태를 알 수 없음', '스케줄러에 그 노드의 정보가 없었어요.'] },
  notReady: { stage: 'open', forms: ['node(s) were not ready', 'node(s) had unavailable network', 'node(s) were out of disk space'],
    en: ['Node not ready', 'See Conditions in kubectl describe node.'],
    ko: ['노드가 준비되지 않음', 'kubectl describe node의 Conditions를 확인하세요.'] },
  pressure: { stage: 'open', forms: ['node(s) had * pressure'],
    en: ['Node under * pressure', 'See Conditions in kubectl describe node.'],
    ko: ['노드의 * 압박', 'kubectl describe node의 Conditions를 확인하세요.'] },
  name: { stage: 'name', forms: ["node(s) didn't match the requested node name", "node(s) didn't match the requested hostname"],
    en: ['The node name does not match', 'Check spec.nodeName.'],
    ko: ['지정한 노드가 아님', 'spec.nodeName을 확인하세요.'] },
  controlPlane: { stage: 'taints', forms: buildTaintForms(...['control-plane', 'controlplane', 'master', 'etcd'].map((role) => `node-role.kubernetes.io/${role}`)),
    en: ['Reserved for the control plane', 'This is normal. If the cluster has no other nodes, add a worker or remove the taint.'],
    ko: ['컨트롤 플레인 전용 노드', '정상이에요. 다른 노드가 없다면 워커를 추가하거나 테인트를 지우세요.'] },
  unwell: { stage: 'taints', forms: buildTaintForms('node.kubernetes.io/*', 'node.cloudprovider.kubernetes.io/*'),
    en: ['Unhealthy node: *', 'See Conditions in kubectl describe node. The taint is removed when the node recovers.'],
    ko: ['노드 이상: *', 'kubectl describe node의 Conditions를 확인하세요. 노드가 복구되면 테인트는 사라져요.'] },
  leaving: { stage: 'taints', forms: buildTaintForms('ToBeDeletedByClusterAutoscaler', 'karpenter.sh/disrupted', 'karpenter.sh/disruption'),
    en: ['About to be removed', 'An autoscaler is removing these nodes.'],
    ko: ['곧 제거될 노드', '오토스케일러가 없애는 중이에요.'] },
  taint: { stage: 'taints', forms: buildTaintForms('*'),
    en: ['Untolerated taint *', 'Add a toleration if the pod is meant to run on these nodes.'],
    ko: ['톨러레이션이 없는 테인트 *', '이 노드에서 실행할 파드라면 톨러레이션을 추가하세요.'] },
  taints: { stage: 'taints', forms: ['node(s) had untolerated taint(s)', "node(s) had taints that the pod didn't tolerate"],
    en: ['Untolerated taint', 'This release does not name the taint. See Taints in kubectl describe nodes.'],
    ko: ['톨러레이션이 없는 테인트', '이 버전은 테인트 이름을 적지 않아요. kubectl describe nodes의 Taints를 확인하세요.'] },
  labels: { stage: 'labels', forms: ["node(s) didn't match Pod's node affinity/selector", "node(s) didn't match Pod's node affinity", "node(s) didn't match node selector"],
    en: ['Node labels do not match', "Compare the pod's nodeSelector and node affinity with kubectl get nodes --show-labels."],
    ko: ['노드 레이블이 맞지 않음', '파드의 nodeSelector와 노드 어피니티를 kubectl get nodes --show-labels 결과와 비교하세요.'] },
  enforced: { stage: 'labels', forms: ["node(s) didn't match scheduler-enforced node affinity", "node(s) didn't have the requested labels", "node(s) didn't match service affinity"],
    en: ['The profile excludes these nodes', "The scheduler's own configuration rules them out."],
    ko: ['프로파일이 제외한 노드', '스케줄러 설정이 이 노드를 제외해요.'] },
  named: { stage: 'named', forms: ["node(s) didn't satisfy plugin(s) [*]", 'node is filtered out by the prefilter result'],
    en: ['Not evaluated', 'The pod or its volume is tied to other nodes. This is normal for a DaemonSet.'],
    ko: ['확인하지 않은 노드', '데몬셋처럼 파드나 볼륨이 다른 노드를 지정했어요.'] },
  conflict: { stage: 'pod', forms: ['pod affinity terms conflict', "node(s) didn't satisfy plugin(s) [*] simultaneously", "node(s) didn't satisfy plugin *"],
    en: ['Its node requirements conflict', 'No node has all the names that the pod and its volumes require.'],
    ko: ['조건이 서로 어긋남', '파드와 볼륨이 지정한 노드 이름이 겹치지 않아요.'] },
  ports: { stage: 'ports', isFixedByEviction: true, forms: ["node(s) didn't have free ports for the requested pod ports"],
    en: ['Its host port is taken', 'Use a Service instead of hostPort, or remove the pod that has the port.'],
    ko: ['호스트 포트 사용 중', '서비스를 쓰거나 그 포트를 쓰는 파드를 끝내세요.'] },
  pods: { stage: 'room', isFixedByEviction: true, forms: ['Too many pods', 'Insufficient pods', 'node(s) pod number exceeded'],
    en: ['Pod limit reached', "Add a node, remove pods, or raise the kubelet's maxPods."],
    ko: ['파드 수가 가득 참', '다른 파드를 끝내거나 kubelet의 maxPods를 늘리세요.'] },
  cpu: { stage: 'room', isFixedByEviction: true, forms: ['Insufficient cpu'],
    en: ['Not enough CPU', 'The scheduler counts requests, not usage. Lower the request, remove pods or add a node.'],
    ko: ['CPU 부족', '사용량이 아니라 요청량 기준이에요. 요청량을 줄이거나 노드를 추가하세요.'] },
  memory: { stage: 'room', isFixedByEviction: true, forms: ['Insufficient memory'],
    en: ['Not enough memory', 'The scheduler counts requests, not usage. Lower the request, remove pods or add a node.'],
    ko: ['메모리 부족', '사용량이 아니라 요청량 기준이에요. 요청량을 줄이거나 노드를 추가하세요.'] },
  resource: { stage: 'room', isFixedByEviction: true, forms: ['Insufficient *'],
    en: ['Not enough *', 'Other pods have requested it, or the node offers none. See Allocatable in kubectl describe node.'],
    ko: ['* 부족', '다른 파드가 요청했거나 노드에 아예 없어요. kubectl describe node의 Allocatable을 확인하세요.'] },
  resources: { stage: 'room', isFixedByEviction: true, forms: ['node(s) resource fit failed'],
    en: ['Not enough resources', "Compare the pod's requests with Allocated resources in kubectl describe nodes. The node's pod limit counts too."],
    ko: ['리소스 부족', '파드의 요청량을 kubectl describe nodes의 Allocated resources와 비교하세요. 노드의 파드 수 한도도 포함돼요.'] },
  disk: { stage: 'disks', isFixedByEviction: true, forms: ['node(s) had no available disk'],
    en: ['Its disk is in use there', 'Another pod on the node has mounted the same disk.'],
    ko: ['디스크 사용 중', '그 노드의 다른 파드가 같은 디스크를 쓰고 있어요.'] },
  once: { stage: 'disks', isFixedByEviction: true, forms: ['node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode already in-use by another pod', 'node has pod using PersistentVolumeClaim with the same name and ReadWriteOncePod access mode'],
    en: ['Its claim is for one pod only', 'The pod that has it must end first.'],
    ko: ['파드 하나만 쓰는 클레임', '쓰고 있는 파드가 먼저 끝나야 해요.'] },
  attach: { stage: 'attach', isFixedByEviction: true, forms: ['node(s) exceed max volume count'],
    en: ['No more volumes can be attached', 'Move pods with volumes away, or add a node.'],
    ko: ['볼륨을 더 연결할 수 없음', '볼륨을 쓰는 파드를 옮기거나 노드를 늘리세요.'] },
  noDriver: { stage: 'attach', isNotModeled: true, forms: ['* CSI driver is not installed on the node'],
    en: ['The CSI driver * is not installed', "Check that the driver's DaemonSet runs on these nodes."],
    ko: ['* CSI 드라이버가 설치되지 않음', '드라이버의 데몬셋이 이 노드에서 실행 중인지 확인하세요.'] },
  volumeElsewhere: { stage: 'volumes', forms: ["node(s) didn't match PersistentVolume's node affinity", 'node(s) had volume node affinity conflict'],
    en: ['Its volume is tied to another node or zone', "Check why the volume's own nodes reject the pod, or whether any are left."],
    ko: ['볼륨이 다른 노드나 영역에 묶여 있음', '볼륨이 있는 노드가 파드를 왜 거부하는지, 그런 노드가 남아 있는지 확인하세요.'] },
  noVolume: { stage: 'volumes', forms: ["node(s) didn't find available persistent volumes to bind"],
    en: ['No volume for its claim', 'Create a PersistentVolume of that class and size that these nodes can use.'],
    ko: ['클레임에 맞는 볼륨 없음', '클래스와 크기가 맞는 볼륨을 만드세요.'] },
  storage: { stage: 'volumes', forms: ['node(s) did not have enough free storage'],
    en: ['The CSI driver reports too little storage for a new volume', 'The scheduler goes by the capacity that the CSI driver reports, which may be stale or wrong. Compare kubectl get csistoragecapacities -A with the claim and the real free space.'],
    ko: ['CSI 드라이버가 새 볼륨을 만들 공간이 부족하다고 보고함', '스케줄러는 CSI 드라이버가 보고한 용량을 따르는데, 이 값은 오래됐거나 틀릴 수 있어요. kubectl get csistoragecapacities -A 결과를 클레임과 실제 남은 공간과 비교하세요.'] },
  lostVolume: { stage: 'volumes', forms: ['node(s) unavailable due to one or more pvc(s) bound to non-existent pv(s)', 'pvc(s) bound to non-existent pv(s)', 'persistentvolumeclaim "*" bound to non-existent persistentvolume "*"', 'persistentvolume "*" not found'],
    en: ['Its volume no longer exists', 'Restore the PersistentVolume, or recreate the claim.'],
    ko: ['볼륨이 사라짐', '볼륨을 복구하거나 클레임을 새로 만드세요.'] },
  volumeZone: { stage: 'zone', forms: ['node(s) had no available volume zone'],
    en: ['Its volume is in another zone', "It needs a node in the volume's zone."],
    ko: ['볼륨이 다른 영역에 있음', '볼륨과 같은 영역의 노드가 필요해요.'] },
  unbound: { stage: 'pod', forms: ['pod has unbound immediate PersistentVolumeClaims', 'pod has unbound immediate PersistentVolumeClaims (repeated * times)', 'pod has unbound PersistentVolumeClaims', 'pod has unbound PersistentVolumeClaims (repeated * times)', 'PersistentVolumeClaim is not bound: "*"', 'PersistentVolumeClaim is not bound: "*" (repeated * times)'],
    en: ['Its PersistentVolumeClaim is not bound', 'The nodes are not the cause. kubectl describe pvc shows why.'],
    ko: ['클레임에 아직 볼륨이 없음', '노드 탓이 아니에요. kubectl describe pvc를 보세요.'] },
  noClaim: { stage: 'pod', forms: ['persistentvolumeclaim "*" not found', 'resourceclaim.resource.k8s.io "*" not found', 'could not find ResourceClaim "*"', 'could not find v1.PersistentVolumeClaim "*"'],
    en: ['The claim * does not exist', "Create it in the pod's namespace, or correct its name in the pod."],
    ko: ['* 클레임이 없음', '파드와 같은 네임스페이스에 만드세요.'] },
  claimLeaves: { stage: 'pod', forms: ['persistentvolumeclaim "*" is being deleted', 'resourceclaim "*" is being deleted'],
    en: ['The claim * is being deleted', 'Wait until it is deleted, then recreate it.'],
    ko: ['* 클레임 삭제 중', '삭제가 끝나면 새로 만드세요.'] },
  claimComes: { stage: 'pod', forms: ['waiting for ephemeral volume controller to create the persistentvolumeclaim "*"', 'waiting for dynamic resource controller to create the resourceclaim "*"'],
    en: ['The claim * has not been created yet', 'This takes a moment, unless a quota prevents it.'],
    ko: ['* 클레임 생성 대기', '쿼터에 막히지 않았다면 곧 만들어져요.'] },
  noBindingMode: { stage: 'pod', isNotModeled: true, forms: ['VolumeBindingMode not set for StorageClass "*"'],
    en: ['The StorageClass * has no volumeBindingMode', 'Recreate the class with Immediate or WaitForFirstConsumer.'],
    ko: ['* 스토리지클래스에 volumeBindingMode가 없음', 'Immediate나 WaitForFirstConsumer로 클래스를 다시 만드세요.'] },
  spreadLabel: { stage: 'spread', forms: ["node(s) didn't match pod topology spread constraints (missing required label)"],
    en: ['Missing topology label', 'Label the nodes with the topologyKey of the spread constraint, or use another key.'],
    ko: ['토폴로지 레이블 없음', '노드에 topologyKey 레이블을 붙이거나 키를 바꾸세요.'] },
  spread: { stage: 'spread', isFixedByEviction: true, forms: ["node(s) didn't match pod topology spread constraints"],
    en: ['Topology spread would exceed maxSkew', 'The emptiest domain counts, even if its nodes are tainted or full.'],
    ko: ['토폴로지 분배가 maxSkew를 넘음', '테인트가 있거나 가득 찬 도메인도 기준에 들어가요.'] },
  seeks: { stage: 'company', forms: ["node(s) didn't match pod affinity rules"],
    en: ['Pod affinity is not met', 'Start the pod that it must be near, or make the rule preferred.'],
    ko: ['파드 어피니티 불일치', '그 파드를 먼저 띄우거나 선호 조건으로 바꾸세요.'] },
  shuns: { stage: 'company', isFixedByEviction: true, forms: ["node(s) didn't match pod anti-affinity rules"],
    en: ['Pod anti-affinity is not met', 'A pod that it must avoid runs there. Add a node, or make the rule preferred.'],
    ko: ['파드 안티어피니티 불일치', '피해야 하는 파드가 그 노드에 있어요. 노드를 늘리거나 선호 조건으로 바꾸세요.'] },
  shunned: { stage: 'company', isFixedByEviction: true, forms: ["node(s) didn't satisfy existing pods anti-affinity rules"],
    en: ["Another pod's anti-affinity excludes it", "The rule is in the other pod's manifest."],
    ko: ['그곳의 파드가 이 파드를 피함', '규칙은 상대 파드의 매니페스트에 있어요.'] },
  company: { stage: 'company', forms: ["node(s) didn't match pod affinity/anti-affinity"],
    en: ['Pod affinity or anti-affinity is not met', 'Older releases report this in addition to the exact reason.'],
    ko: ['파드 어피니티나 안티어피니티 불일치', '예전 버전은 정확한 이유와 함께 이 문구도 적어요.'] },
  devices: { stage: 'devices', forms: ['cannot allocate all claims', 'resourceclaim not available on the node', 'timed out trying to allocate devices', 'resourceclaim cannot be allocated for the node (unsuitable)', 'resourceclaim in use', 'unallocated immediate resourceclaim'],
    en: ['Its devices cannot be allocated', 'Check its ResourceClaims and the ResourceSlices.'],
    ko: ['장치를 할당할 수 없음', 'ResourceClaim과 ResourceSlice를 확인하세요.'] },
  noDeviceClass: { stage: 'pod', isNotModeled: true, forms: ['request *: device class * does not exist'], nameIndex: 1,
    en: ['The DeviceClass * does not exist', 'Install the DRA driver that provides it, or correct deviceClassName in the claim.'],
    ko: ['* DeviceClass가 없음', '이 클래스를 제공하는 DRA 드라이버를 설치하거나 클레임의 deviceClassName을 고치세요.'] },
  allocating: { stage: 'pod', isNotModeled: true, forms: ['resource claim * is in the process of being allocated'],
    en: ['The ResourceClaim * is being allocated', 'Another pod that shares the claim is being bound. The scheduler retries afterward.'],
    ko: ['* ResourceClaim 할당 중', '클레임을 함께 쓰는 다른 파드를 바인딩하는 중이에요. 끝나면 스케줄러가 다시 시도해요.'] },
  features: { stage: 'features', forms: ["node(s) didn't match Pod's required features"],
    en: ['The kubelet lacks a feature that the pod uses', "See the node's status.declaredFeatures. Upgrade the kubelet or enable the feature gate."],
    ko: ['파드가 쓰는 기능이 kubelet에 없음', '노드의 status.declaredFeatures를 확인하세요. kubelet을 업그레이드하거나 기능 게이트를 켜세요.'] },
  gangIncomplete: { stage: 'pod', isNotModeled: true, forms: ['waiting for minCount pods from a gang to appear in scheduling queue', 'pre-filter pod * cannot find enough sibling pods, current pods number: *, minMember of group: *'],
    en: ['Its pod group has too few pods', 'Gang scheduling starts when minCount or minMember pods exist. Check why the others are missing.'],
    ko: ['파드 그룹의 파드가 모자람', '갱 스케줄링은 파드가 minCount나 minMember만큼 있어야 시작해요. 나머지 파드가 왜 없는지 확인하세요.'] },
  gangWaits: { stage: 'pod', isNotModeled: true, forms: ['waiting for minCount pods from a gang to be scheduled', 'pod with pgName: * last failed in 3s, deny'],
    en: ['The rest of its pod group is not scheduled', "The group is placed together or not at all. Check the other pods' events."],
    ko: ['파드 그룹의 나머지가 스케줄링되지 않음', '그룹은 모두 함께 배치돼야 해요. 다른 파드의 이벤트를 확인하세요.'] },
  groupAtMax: { stage: 'other', isNotModeled: true, forms: ['max node group size reached', 'max limit reached'],
    en: ['At maximum size', "Raise the maximum size of the pod's node group."],
    ko: ['최대 크기에 도달함', '파드가 쓸 노드 그룹의 최대 크기를 늘리세요.'] },
  groupBackoff: { stage: 'other', isNotModeled: true, forms: ['in backoff after failed scale-up'],
    en: ['In backoff after a failed scale-up', 'Check cloud quota, capacity and IP addresses. The ConfigMap cluster-autoscaler-status has the error.'],
    ko: ['스케일 업 실패 후 백오프 중', '클라우드 쿼터, 용량, IP 주소를 확인하세요. 오류는 cluster-autoscaler-status 컨피그맵에 있어요.'] },
  groupNotReady: { stage: 'other', isNotModeled: true, forms: ['not ready for scale-up'],
    en: ['Not ready for scale-up', 'The ConfigMap cluster-autoscaler-status shows the health of each group.'],
    ko: ['스케일 업할 준비가 안 됨', '그룹별 상태는 cluster-autoscaler-status 컨피그맵에 있어요.'] },
  clusterAtMax: { stage: 'other', isNotModeled: true, forms: ['max cluster * limit reached', 'max cluster *, * limit reached', 'max cluster size reached', 'max total nodes in cluster reached'],
    en: ["The cluster's limit is reached", "Raise the autoscaler's limit on total nodes, CPU, memory or GPUs."],
    ko: ['클러스터 한도에 도달함', '오토스케일러의 전체 노드, CPU, 메모리, GPU 한도를 늘리세요.'] },
  noNodes: { stage: 'pod', forms: ['no nodes available to schedule pods'],
    en: ['The cluster has no schedulable nodes', 'Check kubectl get nodes. An autoscaler may still be adding the first one.'],
    ko: ['클러스터에 스케줄링할 노드가 없음', 'kubectl get nodes를 확인하세요. 오토스케일러가 첫 노드를 추가하는 중일 수도 있어요.'] },
  gated: { stage: 'pod', forms: ['Scheduling is blocked due to non-empty scheduling gates', 'waiting for scheduling gates: [*]'],
    en: ['Held by a scheduling gate', 'The controller that set spec.schedulingGates, such as Kueue, has to remove the gate.'],
    ko: ['스케줄링 게이트에 막힘', 'Kueue처럼 spec.schedulingGates를 설정한 컨트롤러가 게이트를 지워야 해요.'] },
  deleting: { stage: 'pod', forms: ['skip schedule deleting pod: *'],
    en: ['The pod is being deleted', 'It no longer needs a node.'],
    ko: ['파드 삭제 중', '더는 노드가 필요 없어요.'] },
  hopeless: { stage: null, forms: ['Preemption is not helpful for scheduling'],
    en: ['Eviction cannot help', 'These nodes would reject the pod even if they were empty.'],
    ko: ['축출해도 소용없음', '노드가 비어 있어도 거부해요.'] },
  noVictims: { stage: null, forms: ['No preemption victims found for incoming pod', 'No victims found on node * for preemptor pod *'],
    en: ['No lower-priority pods to evict', 'With a higher priority, the pod could preempt others.'],
    ko: ['더 낮은 우선순위의 파드가 없음', '우선순위가 더 높으면 선점을 시도할 수 있어요.'] },
  never: { stage: null, forms: ['not eligible due to preemptionPolicy=Never'],
    en: ['Preemption is turned off', 'Its PriorityClass has preemptionPolicy: Never.'],
    ko: ['선점이 꺼져 있음', '파드의 PriorityClass에 preemptionPolicy: Never가 설정되어 있어요.'] },
  waits: { stage: null, forms: ['not eligible due to a terminating pod on the nominated node', 'not eligible due to terminating pod on the nominated node'],
    en: ['Preempted pods are terminating', 'The pod waits until they are gone.'],
    ko: ['선점된 파드가 종료 중', '그 파드들이 끝나기를 기다려요.'] },
  placed: { stage: null, forms: ['found a potential placement for pod on node *, preempting * victims'],
    en: ['Preemption found a node', 'The pod waits until the lower-priority pods there are gone.'],
    ko: ['선점할 노드를 찾음', '그 노드의 우선순위가 낮은 파드들이 끝나기를 기다려요.'] },
  noDevices: { stage: null, forms: ['no new claims to deallocate', 'still not schedulable', 'not found'],
    en: ['Not a cause', 'The DynamicResources plugin had no claims to release.'],
    ko: ['원인이 아님', 'DynamicResources 플러그인이 해제할 클레임이 없었다는 뜻이에요.'] },
  deallocated: { stage: null, forms: ['deallocation of ResourceClaim completed'],
    en: ['Its devices were released', 'The next attempt may choose others.'],
    ko: ['장치를 반납함', '다음 시도에서 다른 장치를 고를 수 있어요.'] },
  gangRejected: { stage: null, forms: ['PodGroup * gets rejected due to Pod * is unschedulable even after PostFilter', 'Gang "*" gets rejected due to pod is unschedulable'],
    en: ['Its whole pod group was rejected', 'One pod of the group does not fit, so none is placed.'],
    ko: ['파드 그룹 전체가 거부됨', '그룹의 파드 하나가 맞지 않아서 아무 파드도 배치되지 않아요.'] },
  cut: { stage: 'other', forms: [],
    en: ['Cut off', "The pod's PodScheduled condition has the whole message."],
    ko: ['잘린 부분', '파드의 PodScheduled 컨디션에 전체가 있어요.'] },
  unknown: { stage: 'other', forms: [],
    en: ['Not recognized', 'It may come from a scheduler plugin or an extender in your cluster.'],
    ko: ['알 수 없는 문구', '클러스터의 스케줄러 플러그인이나 익스텐더가 쓴 것일 수 있어요.'] },
} as const satisfies Record<string, KnownReason>;

export type ReasonId = keyof typeof REASON_TABLE;
export const KNOWN_REASONS: Readonly<Record<ReasonId, KnownReason>> = REASON_TABLE;

export interface RecognizedReason {
  readonly id: ReasonId;
  /** The text that matched a `*`. */
  readonly name: string;
}

/** Up to 1.9, a message named the predicate that failed instead of giving a reason. */
// biome-ignore format: a table
export const REASON_BY_PREDICATE: ReadonlyMap<string, RecognizedReason> = new Map(
  ([
    ['MatchNodeSelector', 'labels'], ['PodToleratesNodeTaints', 'taints'], ['MatchInterPodAffinity', 'company'],
    ['PodAffinityRulesNotMatch', 'seeks'], ['PodAntiAffinityRulesNotMatch', 'shuns'], ['ExistingPodsAntiAffinityRulesNotMatch', 'shunned'],
    ['PodFitsHostPorts', 'ports'], ['PodFitsPorts', 'ports'], ['HostName', 'name'], ['NoDiskConflict', 'disk'], ['MaxVolumeCount', 'attach'],
    ['NoVolumeZoneConflict', 'volumeZone'], ['NoVolumeNodeConflict', 'volumeElsewhere'], ['VolumeNodeAffinityConflict', 'volumeElsewhere'], ['VolumeBindingNoMatch', 'noVolume'],
    ['CheckNodeLabelPresence', 'enforced'], ['CheckServiceAffinity', 'enforced'], ['NodeUnschedulable', 'cordoned'], ['NodeUnknownCondition', 'unknownConditions'],
    ['NodeNotReady', 'notReady'], ['NodeOutOfDisk', 'notReady'], ['NodeNetworkUnavailable', 'notReady'],
    ['NodeUnderDiskPressure', 'pressure', 'disk'], ['NodeUnderMemoryPressure', 'pressure', 'memory'],
    ['PodExceedsFreeCPU', 'cpu'], ['PodExceedsFreeMemory', 'memory'], ['PodExceedsMaxPodNumber', 'pods'],
    ['PodFitsResources', 'resources'], ['Insufficient CPU', 'cpu'], ['Insufficient Memory', 'memory'], ['Insufficient PodCount', 'pods'],
  ] as const).map(([predicate, id, name = '']) => [predicate, { id, name }]),
);

/** Taints that call for other advice than the rest of their reason, by `id/name`. */
// biome-ignore format: a table
const TEXTS_BY_TAINT: Readonly<Record<string, Pick<KnownReason, 'en' | 'ko'>>> = {
  'unwell/uninitialized': {
    en: ['Waiting for the cloud-controller-manager to initialize the node', 'This takes seconds on a new node. If it lasts, check that a cloud-controller-manager is running.'],
    ko: ['cloud-controller-manager의 노드 초기화를 기다리는 중', '새 노드라면 몇 초면 끝나요. 계속되면 cloud-controller-manager가 실행 중인지 확인하세요.'] },
  'unwell/not-ready': {
    en: ['Node not ready', 'See Conditions in kubectl describe node. A new cluster often lacks its network (CNI) plugin.'],
    ko: ['노드가 준비되지 않음', 'kubectl describe node의 Conditions를 확인하세요. 새 클러스터라면 네트워크(CNI) 플러그인이 없는 경우가 많아요.'] },
  'unwell/unreachable': {
    en: ['Node unreachable', 'The kubelet has stopped reporting. Check the machine and its kubelet.'],
    ko: ['노드에 연결할 수 없음', 'kubelet의 보고가 끊겼어요. 머신과 kubelet을 확인하세요.'] },
  'unwell/disk-pressure': {
    en: ['Node low on disk space (disk-pressure)', 'Free disk space on the node. The taint is then removed.'],
    ko: ['노드의 디스크 공간 부족(disk-pressure)', '노드의 디스크 공간을 확보하면 테인트가 사라져요.'] },
  'taint/eks.amazonaws.com/compute-type': {
    en: ['Reserved for Fargate', 'A Fargate node runs only the pod it was created for. Match a Fargate profile and recreate the pod, or add EC2 nodes.'],
    ko: ['Fargate 전용 노드', 'Fargate 노드는 파드 하나만 실행해요. Fargate 프로파일에 맞춘 뒤 파드를 다시 만들거나 EC2 노드를 추가하세요.'] },
};

export function explainReason({ id, name }: RecognizedReason, lang: 'en' | 'ko') {
  const texts = TEXTS_BY_TAINT[`${id}/${name}`] ?? KNOWN_REASONS[id];
  const [title = '', advice = ''] = texts[lang].map((text) => text.replace('*', () => name));
  return { title, advice };
}
