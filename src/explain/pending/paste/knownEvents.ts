/**
 * Events and pod statuses that bear on a Pending pod, other than the lists of reasons that
 * `failedMessage.ts` parses. Sources: pkg/scheduler/schedule_one.go and framework/runtime,
 * pkg/kubelet/events, pkg/controller/volume, and the event recorders of the cluster autoscaler,
 * Karpenter, Volcano, YuniKorn and Kueue. Fargate's and GKE's texts are from public reports.
 */

export type EventRole =
  /** Why the pod has no node, or why a claim, a pod group or a workload is stuck. */
  | 'refused'
  /** The same, but any `refused` row says more. */
  | 'waiting'
  /** A claim or a workload is no longer stuck. */
  | 'resolved'
  | 'scaleUp'
  | 'noScaleUp'
  | 'scheduled'
  /** The pod has a node, and its start is going on or is `blocked`. */
  | 'progress'
  | 'blocked'
  | 'started'
  /** A container has run and has a problem. */
  | 'failing'
  | 'ended'
  /** The pod is Pending, for a reason that the row does not give. */
  | 'pending'
  | 'info';

/** The kubelet's steps in order. Progress at a step shows that earlier failures there are over. */
export const START_STEPS = ['volumes', 'sandbox', 'image', 'container'] as const;

export interface KnownEvent {
  readonly role: EventRole;
  /**
   * Tested against `Reason: message`, with line breaks removed. The first group replaces `*` in the
   * texts.
   */
  readonly pattern: RegExp;
  /** The step that failed, or the last one that is known to be complete. */
  readonly step?: (typeof START_STEPS)[number];
  /** Only the frame of the message is known, so it is used last and counts as not explained. */
  readonly isGeneric?: true;
  readonly en: readonly [title: string, advice?: string];
  readonly ko: readonly [title: string, advice?: string];
}

/** The first match wins. Within a role, an earlier entry is the more specific cause. */
// biome-ignore format: a table, three lines for each event
const EVENT_TABLE = {
  alreadyBound: { role: 'scheduled', pattern: /is already assigned to node "([^"]+)"/,
    en: ['Already bound to *', 'A second attempt to bind the pod failed, which does no harm.'],
    ko: ['이미 * 노드에 바인딩됨', '파드를 다시 바인딩하려다 실패한 것이라 문제없어요.'] },
  scheduled: { role: 'scheduled', pattern: /Successfully assigned \S+ to (?:node )?([\w.-]*\w)|bound (?:successfully on|to) node "?([\w.-]*\w)|Successfully bound pod to node.* node="([^"]+)"|^Node: (\S+)|^Scheduled: (?!Successfully assigned \S+ to )/,
    en: ['Scheduled'], ko: ['스케줄링됨'] },

  volumeTimeout: { role: 'refused', pattern: /binding volumes: (?:timed out|context deadline)|Failed to bind volumes: timed out/,
    en: ['A node was chosen, but the volume was not provisioned in time', "Check kubectl describe pvc, and that the StorageClass's provisioner (CSI driver) is installed and running."],
    ko: ['노드는 골랐지만 볼륨이 제때 프로비저닝되지 않음', 'kubectl describe pvc를 보고, 스토리지클래스의 프로비저너(CSI 드라이버)가 실행 중인지 확인하세요.'] },
  volumeConflict: { role: 'refused', pattern: /"VolumeBinding".*the object has been modified/,
    en: ['The claim changed while the scheduler was binding it', 'The scheduler retries. This is usually temporary.'],
    ko: ['바인딩하는 동안 클레임이 바뀜', '스케줄러가 다시 시도해요. 보통은 일시적이에요.'] },
  volumeBinding: { role: 'refused', pattern: /binding volumes: |Failed to bind volumes|[Pp]re[Bb]ind plugin "VolumeBinding"|"VolumeBinding" prebind/,
    en: ['A node was chosen, but the volume could not be bound', "kubectl describe pvc shows the provisioner's error."],
    ko: ['노드는 골랐지만 볼륨을 바인딩하지 못함', '프로비저너의 오류는 kubectl describe pvc에 있어요.'] },
  bindRejected: { role: 'refused', pattern: /plugin "DefaultBinder"|Binding rejected: (?!running)/,
    en: ['A node was chosen, but the API server did not accept the binding', 'The end of the message gives the error. The pod may have been deleted or recreated, or a webhook failed.'],
    ko: ['노드는 골랐지만 API 서버가 바인딩을 받지 않음', '오류는 메시지 끝에 있어요. 파드가 삭제되거나 다시 만들어졌을 수도, 웹훅이 실패했을 수도 있어요.'] },
  permitTimeout: { role: 'refused', pattern: /rejected due to timeout after waiting \S+ at (?:plugin )?(\w+)/,
    en: ['A node was chosen, but * did not permit the binding in time', "With gang scheduling, the rest of the pod group did not fit. Check the other pods' events."],
    ko: ['노드는 골랐지만 * 플러그인이 제때 허가하지 않음', '갱 스케줄링이라면 그룹의 나머지 파드가 맞지 않은 거예요. 다른 파드의 이벤트를 확인하세요.'] },
  gangRejected: { role: 'waiting', pattern: /rejection in (?:PostFilter|Unreserve)/,
    en: ['Another pod of its group could not be scheduled', "The group is placed together or not at all. Check the other pods' events."],
    ko: ['같은 그룹의 다른 파드가 스케줄링되지 않음', '그룹은 모두 함께 배치돼야 해요. 다른 파드의 이벤트를 확인하세요.'] },
  nodeGone: { role: 'refused', pattern: /nodeinfo not found for node name "([^"]+)"/,
    en: ['Its volume or node affinity names the node *, which does not exist', 'For a local volume, bring the node back, or delete the claim and the pod to start with an empty volume.'],
    ko: ['볼륨이나 노드 어피니티가 가리키는 * 노드가 없음', '로컬 볼륨이라면 노드를 복구하거나, 클레임과 파드를 지워 빈 볼륨으로 시작하세요.'] },
  fargateUnsupported: { role: 'refused', pattern: /Pod not supported on Fargate/,
    en: ['Fargate does not support something that the pod uses', 'Remove what the message lists, or run the pod on EC2 nodes.'],
    ko: ['파드가 Fargate에서 지원하지 않는 기능을 씀', '메시지에 나온 설정을 빼거나 EC2 노드에서 실행하세요.'] },
  fargateProfile: { role: 'refused', pattern: /Misconfigured Fargate Profile/,
    en: ['The Fargate profile is misconfigured', 'Check the profile and its pod execution role, then recreate the pod.'],
    ko: ['Fargate 프로파일 설정이 잘못됨', '프로파일과 파드 실행 역할을 확인한 뒤 파드를 다시 만드세요.'] },
  queueFull: { role: 'refused', pattern: /queue resource quota insufficient|resource in cluster is overused|does not fit in queue|exceeds the available user quota/,
    en: ['Its queue has no capacity left', "Wait for other jobs, lower the requests, or raise the queue's limit."],
    ko: ['큐에 남은 용량이 없음', '다른 잡이 끝나기를 기다리거나, 요청량을 줄이거나, 큐의 한도를 늘리세요.'] },
  kueueQuota: { role: 'refused', pattern: /couldn't assign flavors to pod set/,
    en: ['Kueue has no quota or matching flavor for it', 'The message names the resource and the flavor. Check kubectl describe clusterqueue.'],
    ko: ['Kueue에 남은 쿼터나 맞는 플레이버가 없음', '리소스와 플레이버는 메시지에 있어요. kubectl describe clusterqueue를 확인하세요.'] },
  kueueGate: { role: 'waiting', pattern: /^SchedulingGated:.*kueue|^Suspended: Job suspended/,
    en: ['Held back until it is admitted or resumed', 'With Kueue, kubectl describe workload shows what it waits for.'],
    ko: ['어드미션이나 재개를 기다리는 중', 'Kueue를 쓴다면 무엇을 기다리는지 kubectl describe workload에 나와요.'] },
  gated: { role: 'waiting', pattern: /^SchedulingGated:/,
    en: ['Held by a scheduling gate', 'The controller that set spec.schedulingGates, such as Kueue, has to remove the gate.'],
    ko: ['스케줄링 게이트에 막힘', 'Kueue처럼 spec.schedulingGates를 설정한 컨트롤러가 게이트를 지워야 해요.'] },
  gang: { role: 'waiting', pattern: /tasks in gang unschedulable|pod group is not ready|can possibly be ass\w+ to/,
    en: ['Volcano cannot place enough pods of its group', 'It needs minAvailable pods at the same time. Check kubectl describe podgroup and the other pods.'],
    ko: ['Volcano가 그룹의 파드를 충분히 배치하지 못함', '파드 minAvailable개가 동시에 들어가야 해요. kubectl describe podgroup과 다른 파드를 확인하세요.'] },
  yunikornResources: { role: 'waiting', pattern: /is pending for the requested resources/,
    en: ['YuniKorn waits for resources', "Compare the pod's requests with the nodes and with its queue's limit."],
    ko: ['YuniKorn이 리소스를 기다리는 중', '파드의 요청량을 노드와 큐의 한도와 비교하세요.'] },
  yunikornQueued: { role: 'waiting', pattern: /is queued and waiting for allocation|Pod belongs to the taskGroup/,
    en: ['Queued in YuniKorn', "If this lasts, check the queue's capacity."],
    ko: ['YuniKorn 큐에서 대기 중', '오래 걸리면 큐의 용량을 확인하세요.'] },
  untolerated: { role: 'waiting', pattern: /^Untolerated taints: (\S+)/,
    en: ['Each described node has a taint that the pod does not tolerate, such as *', 'Only the taints and tolerations in the text were compared.'],
    ko: ['글에 나온 모든 노드에 톨러레이션이 없는 테인트가 있음(예: *)', '글에 있는 테인트와 톨러레이션만 비교했어요.'] },
  tolerated: { role: 'info', pattern: /^Tolerated on some nodes:/,
    en: ['Taints do not keep the pod off every described node', 'Each node is listed with the taints that the pod does not tolerate. Nothing else was compared.'],
    ko: ['테인트가 모든 노드를 막지는 않음', '노드마다 톨러레이션이 없는 테인트를 적었어요. 다른 조건은 비교하지 않았어요.'] },

  daemonOverhead: { role: 'noScaleUp', pattern: /Excluding instance type \S+ because there are not enough resources for (?:daemons|kubelet)/,
    en: ['Karpenter excluded an instance type that has too few resources for DaemonSets and system overhead', "Check the DaemonSets' requests, or allow larger instance types."],
    ko: ['데몬셋과 시스템 몫의 리소스가 모자라 Karpenter가 인스턴스 타입을 제외함', '데몬셋의 요청량을 확인하거나 더 큰 인스턴스 타입을 허용하세요.'] },
  noInstanceOption: { role: 'noScaleUp', pattern: /Failed to find instance type option/,
    en: ['Karpenter found no instance type for the pod', "Its debug log says why it excluded each type. Compare the requests, with those of DaemonSets, to the allowed types."],
    ko: ['Karpenter가 파드에 맞는 인스턴스 타입을 찾지 못함', '타입을 제외한 이유는 디버그 로그에 있어요. 데몬셋의 몫을 더한 요청량을 허용된 타입과 비교하세요.'] },
  groupFull: { role: 'noScaleUp', pattern: /Skipping node group \S+ - max size reached/,
    en: ['A node group of the cluster autoscaler is at its maximum size', "Raise the maximum size of the pod's node group."],
    ko: ['클러스터 오토스케일러의 노드 그룹이 최대 크기에 도달함', '파드가 쓸 노드 그룹의 최대 크기를 늘리세요.'] },
  groupUnready: { role: 'noScaleUp', pattern: /Node group \S+ is not ready for scale-?up/,
    en: ['A node group is not ready for scale-up', 'It is unhealthy, or in backoff after a failed scale-up. Check cloud quota and the ConfigMap cluster-autoscaler-status.'],
    ko: ['노드 그룹이 스케일 업할 준비가 안 됨', '그룹이 비정상이거나 스케일 업 실패 후 백오프 중이에요. 클라우드 쿼터와 cluster-autoscaler-status 컨피그맵을 확인하세요.'] },
  poolLimits: { role: 'noScaleUp', pattern: /exceed limits for (?:nodepool|provisioner)|node limits have been exhausted/,
    en: ["Karpenter's NodePool has reached its limits", 'Raise spec.limits of the NodePool, or free capacity in it.'],
    ko: ['Karpenter NodePool이 한도에 도달함', 'NodePool의 spec.limits를 늘리거나 용량을 비우세요.'] },
  noInstanceType: { role: 'noScaleUp', pattern: /no instance type (?:satisfied|has|met|which)|filtered out all (?:available )?instance types/,
    en: ["No instance type in Karpenter's NodePool fits the pod", 'Allow larger or other instance types and zones, or lower the requests. DaemonSets count too.'],
    ko: ['Karpenter NodePool에 파드에 맞는 인스턴스 타입이 없음', '더 크거나 다른 인스턴스 타입과 영역을 허용하거나 요청량을 줄이세요. 데몬셋의 몫도 포함돼요.'] },
  poolTopology: { role: 'noScaleUp', pattern: /unsatisfiable topology constraint/,
    en: ["Karpenter cannot satisfy the pod's topology constraints", "Compare the pod's spread and affinity rules with the NodePool's zones."],
    ko: ['Karpenter가 파드의 토폴로지 제약을 맞출 수 없음', '파드의 분산과 어피니티 규칙을 NodePool의 영역과 비교하세요.'] },
  poolRequirements: { role: 'noScaleUp', pattern: /incompatible requirements/,
    en: ["The pod's node requirements do not match Karpenter's NodePool", "Compare the label in the message with the NodePool's requirements and labels."],
    ko: ['파드의 노드 조건이 Karpenter NodePool과 맞지 않음', '메시지에 나온 레이블을 NodePool의 requirements와 레이블과 비교하세요.'] },
  poolTaint: { role: 'noScaleUp', pattern: /did not tolerate (?:taint \(taint=|taint, taint=)?([\w./=:-]*\w)/,
    en: ["The pod does not tolerate the NodePool's taint *", 'Add a toleration if the pod is meant for this NodePool.'],
    ko: ['NodePool의 테인트 *에 대한 톨러레이션이 없음', '이 NodePool에서 실행할 파드라면 톨러레이션을 추가하세요.'] },
  scaleUpFailed: { role: 'noScaleUp', pattern: /Node scale up .{0,200}?failed: ([^.]+)/,
    en: ['The scale-up failed: *', "Check the cloud project's quota, the zone's capacity and free IP addresses."],
    ko: ['스케일 업 실패: *', '클라우드 프로젝트의 쿼터, 영역의 용량, 남은 IP 주소를 확인하세요.'] },
  scaleUpError: { role: 'noScaleUp', pattern: /^(?:FailedScaleUp|FailedToScaleUpGroup|ScaleUpTimedOut|InsufficientCapacityError):/,
    en: ['The cloud provider did not add the node', "Check the cloud project's quota, the zone's capacity and free IP addresses."],
    ko: ['클라우드에서 노드를 추가하지 못함', '클라우드 프로젝트의 쿼터, 영역의 용량, 남은 IP 주소를 확인하세요.'] },
  scaleUp: { role: 'scaleUp', pattern: /[Pp]od triggered scale-up|^TriggeredScaleUp:/,
    en: ['The cluster autoscaler is adding a node', 'This usually takes a few minutes.'],
    ko: ['클러스터 오토스케일러가 노드를 추가하는 중', '보통 몇 분 걸려요.'] },
  nominated: { role: 'scaleUp', pattern: /Pod should schedule on:? ([\w./-]*\w)/,
    en: ['Karpenter expects the pod to run on *', 'If this lasts more than a few minutes, check kubectl describe nodeclaim.'],
    ko: ['Karpenter가 파드를 *에 배치할 예정', '몇 분이 지나도 그대로라면 kubectl describe nodeclaim을 확인하세요.'] },

  noStorageClass: { role: 'refused', pattern: /storageclass\.storage\.k8s\.io "([^"]+)" not found/,
    en: ['The StorageClass * does not exist', 'Create it, or recreate the claim with a class from kubectl get storageclass.'],
    ko: ['* 스토리지클래스가 없음', '클래스를 만들거나, kubectl get storageclass에 있는 클래스로 클레임을 다시 만드세요.'] },
  noDefaultClass: { role: 'refused', pattern: /no persistent volumes available for this claim/,
    en: ['The claim has no StorageClass and no matching volume', 'Set a default StorageClass, name one in the claim, or create a PersistentVolume.'],
    ko: ['클레임에 스토리지클래스도 맞는 볼륨도 없음', '기본 스토리지클래스를 정하거나, 클레임에 클래스를 적거나, 퍼시스턴트볼륨을 만드세요.'] },
  provisioningFailed: { role: 'refused', pattern: /^ProvisioningFailed:|[Ff]ailed to provision volume/,
    en: ['The volume could not be provisioned', "The end of the message is the provisioner's error."],
    ko: ['볼륨을 프로비저닝하지 못함', '메시지 끝에 프로비저너의 오류가 있어요.'] },
  provisioning: { role: 'waiting', pattern: /[Ww]aiting for a volume to be created|^Provisioning:/,
    en: ['The claim waits for its provisioner', 'If this lasts, check that the CSI driver is installed and running.'],
    ko: ['클레임이 프로비저너를 기다리는 중', '오래 걸리면 CSI 드라이버가 설치되어 실행 중인지 확인하세요.'] },
  firstConsumer: { role: 'info', pattern: /waiting for first consumer|^WaitForPodScheduled:/,
    en: ['The claim waits until its pod has a node', 'This is normal for WaitForFirstConsumer.'],
    ko: ['파드에 노드가 정해질 때까지 클레임이 대기 중', 'WaitForFirstConsumer에서는 정상이에요.'] },
  notCreated: { role: 'refused', pattern: /^FailedCreate:/,
    en: ['Its pods could not be created', 'The API server rejected them, so the scheduler has not seen them. The message names the quota or policy.'],
    ko: ['파드를 만들지 못함', 'API 서버가 거부해서 스케줄러까지 가지 않았어요. 원인이 된 쿼터나 정책은 메시지에 있어요.'] },
  resolved: { role: 'resolved', pattern: /^(?:ProvisioningSucceeded|SuccessfulCreate|Admitted|QuotaReserved|Resumed):/,
    en: ['Done'], ko: ['완료됨'] },

  claimUnbound: { role: 'blocked', step: 'volumes', pattern: /PVC \S+ has non-bound phase|error processing PVC .{0,400}?PVC is not bound/,
    en: ['The kubelet found its PersistentVolumeClaim not bound', 'Check kubectl describe pvc. If the claim is Bound by now and the pod still waits, recreate the pod.'],
    ko: ['kubelet이 확인했을 때 클레임이 바인딩되지 않은 상태였음', 'kubectl describe pvc를 확인하세요. 클레임이 Bound인데도 파드가 기다린다면 파드를 다시 만드세요.'] },
  multiAttach: { role: 'blocked', step: 'volumes', pattern: /Multi-Attach error/,
    en: ['Its volume is still attached to another node', 'A ReadWriteOnce volume serves one node. Stop the old pod, or use the Recreate strategy.'],
    ko: ['볼륨이 아직 다른 노드에 연결되어 있음', 'ReadWriteOnce 볼륨은 노드 하나에서만 써요. 이전 파드를 멈추거나 Recreate 전략을 쓰세요.'] },
  missingMount: { role: 'blocked', step: 'volumes', pattern: /MountVolume.{0,300}?((?:configmap|secrets?) "[^"]+") not found/,
    en: ['The * does not exist', "Create it in the pod's namespace, or correct its name in the pod."],
    ko: ['* 오브젝트가 없음', '파드의 네임스페이스에 만들거나 파드에 적힌 이름을 고치세요.'] },
  attachFailed: { role: 'blocked', step: 'volumes', pattern: /^FailedAttachVolume:|AttachVolume\.Attach failed/,
    en: ['A volume cannot be attached to the node', "The end of the message is the storage driver's error."],
    ko: ['볼륨을 노드에 연결하지 못함', '메시지 끝에 스토리지 드라이버의 오류가 있어요.'] },
  mountFailed: { role: 'blocked', step: 'volumes', pattern: /^Failed(?:Mount|MapVolume):|MountVolume\.\w+ failed|Unable to (?:attach or )?mount volumes/,
    en: ['A volume cannot be mounted', "The message names the volume. Check its source and the node's CSI driver."],
    ko: ['볼륨을 마운트하지 못함', '볼륨 이름은 메시지에 있어요. 볼륨의 원본과 노드의 CSI 드라이버를 확인하세요.'] },
  noAddress: { role: 'blocked', step: 'sandbox', pattern: /failed to assign an IP address|no IP addresses available/,
    en: ['The network plugin has no IP address for the pod', "Check for free addresses in the subnet or the node's pod CIDR."],
    ko: ['네트워크 플러그인에 파드에 줄 IP 주소가 없음', '서브넷이나 노드의 파드 CIDR에 남은 주소가 있는지 확인하세요.'] },
  sandboxFailed: { role: 'blocked', step: 'sandbox', pattern: /^(?:FailedCreatePodSandBox|NetworkNotReady):|Failed (?:to )?create pod sandbox|network is not ready/,
    en: ['The pod sandbox cannot be created', "Check the node's network (CNI) plugin and container runtime."],
    ko: ['파드 샌드박스를 만들지 못함', '노드의 네트워크(CNI) 플러그인과 컨테이너 런타임을 확인하세요.'] },
  namedImage: { role: 'blocked', step: 'image', pattern: /(?:Failed to pull|Back-off pulling) image "([^"]+)"/,
    en: ['The image * cannot be pulled', 'Check the name and tag, imagePullSecrets, and that the node can reach the registry.'],
    ko: ['* 이미지를 가져오지 못함', '이름과 태그, imagePullSecrets, 노드에서 레지스트리에 접속되는지 확인하세요.'] },
  image: { role: 'blocked', step: 'image', pattern: /\b(ImagePullBackOff|ErrImagePull|ErrImageNeverPull|InvalidImageName|InspectFailed)\b/,
    en: ['An image cannot be pulled (*)', 'Check the name and tag, imagePullSecrets, and that the node can reach the registry.'],
    ko: ['이미지를 가져오지 못함(*)', '이름과 태그, imagePullSecrets, 노드에서 레지스트리에 접속되는지 확인하세요.'] },
  missingConfig: { role: 'blocked', step: 'container', pattern: /(?:Error|ConfigError): ((?:configmap|secret)s? "[^"]+") not found/,
    en: ['The * does not exist', "Create it in the pod's namespace, or correct its name in the pod."],
    ko: ['* 오브젝트가 없음', '파드의 네임스페이스에 만들거나 파드에 적힌 이름을 고치세요.'] },
  containerFailed: { role: 'blocked', step: 'container', pattern: /(?:Create|Run)Container(?:Config)?Error|^Failed: Error: /,
    en: ['A container cannot be created or started', "Check the container's command, environment and securityContext. The event gives the error."],
    ko: ['컨테이너를 만들거나 시작하지 못함', '컨테이너의 command, 환경 변수, securityContext를 확인하세요. 오류는 이벤트에 있어요.'] },
  initFailed: { role: 'blocked', step: 'container', pattern: /^Init:(?:CrashLoopBackOff|Error|OOMKilled)/,
    en: ['An init container fails', 'See kubectl logs POD -c CONTAINER.'],
    ko: ['초기화 컨테이너가 실패함', 'kubectl logs POD -c CONTAINER를 확인하세요.'] },
  crashing: { role: 'failing', pattern: /Back-off restarting failed container|^(?:CrashLoopBackOff|Error|OOMKilled):/,
    en: ['A container keeps exiting', 'See kubectl logs --previous.'],
    ko: ['컨테이너가 계속 종료됨', 'kubectl logs --previous를 확인하세요.'] },
  probeFailed: { role: 'failing', pattern: /(Liveness|Readiness|Startup) probe (?:failed|errored)/,
    en: ['* probe failed', "Check the probe's port and path, and the container's log."],
    ko: ['* 프로브 실패', '프로브의 포트와 경로, 컨테이너 로그를 확인하세요.'] },
  rejectedByKubelet: { role: 'ended', pattern: /^(OutOf[\w./-]+|UnexpectedAdmissionError|NodeAffinity|NodePorts|TopologyAffinityError):/,
    en: ['The kubelet rejected the pod (*)', 'The node changed after scheduling, or spec.nodeName bypassed the scheduler.'],
    ko: ['kubelet이 파드를 거부함(*)', '스케줄링 뒤에 노드가 바뀌었거나, spec.nodeName 때문에 스케줄러를 거치지 않았어요.'] },
  ended: { role: 'ended', pattern: /^(Completed|Succeeded|Evicted|Terminating|Preempted|ContainerStatusUnknown|DeadlineExceeded):|^(Failed): $/,
    en: ['The pod has ended or is ending (*)'], ko: ['파드가 끝났거나 끝나는 중(*)'] },
  started: { role: 'started', step: 'container', pattern: /^(?:Started|Running):|Started container|^: Container started/,
    en: ['Started'], ko: ['시작됨'] },
  created: { role: 'progress', step: 'image', pattern: /^(?:Pulled|Created):|Successfully pulled image|already present on machine|Created container|^: Container created/,
    en: ['The image is on the node'], ko: ['노드에 이미지가 있음'] },
  pulling: { role: 'progress', step: 'sandbox', pattern: /^(?:Pulling|AddedInterface):|[Pp]ulling image|^: Add \w+ \[/,
    en: ['The kubelet is preparing the containers'], ko: ['kubelet이 컨테이너를 준비하는 중'] },
  attached: { role: 'progress', step: 'volumes', pattern: /^Successful(?:Attach|Mount)Volume:|(?:Attach|Mount|Map)Volume\.\w+ succeeded/,
    en: ['A volume is ready'], ko: ['볼륨이 준비됨'] },
  initializing: { role: 'progress', pattern: /^(?:Init:\d+\/\d+|PodInitializing):/,
    en: ['Its init containers have not finished', 'See kubectl logs POD -c CONTAINER.'],
    ko: ['초기화 컨테이너가 끝나지 않음', 'kubectl logs POD -c CONTAINER를 확인하세요.'] },
  creating: { role: 'progress', pattern: /^(?:ContainerCreating|SandboxChanged):|Pod sandbox changed/,
    en: ['The kubelet is setting up the pod', 'If this lasts, the events in kubectl describe pod show why.'],
    ko: ['kubelet이 파드를 준비하는 중', '오래 걸리면 kubectl describe pod의 이벤트를 확인하세요.'] },
  pending: { role: 'pending', pattern: /^Pending: $/,
    en: ['Pending'], ko: ['Pending'] },
  routine: { role: 'info', pattern: /^(?:Killing|ScalingReplicaSet|SuccessfulDelete|TaintManagerEviction|LoadBalancerNegNotReady|LoggingDisabled|LoggingEnabled|DNSConfigForming|FailedSync|LoadBalancerNegReady|LoadBalancerNegWithoutHealthCheck|SecurityGroupRequested|ResourceAllocated):|^: (?:Stopping container|Killing container|Cancelling deletion of Pod|Scaled (?:up|down) replica set)/,
    en: ['Not a cause'], ko: ['원인이 아님'] },

  pluginFailed: { role: 'refused', isGeneric: true, pattern: /running (?:Pre(?:Filter|Score|Bind)|Filter|Score|Reserve|Permit|Bind) plugin "([^"]+)"|running "([^"]+)" \w+ plugin|rejected by "([^"]+)" at/,
    en: ['The scheduler plugin * failed or rejected the pod', "The rest of the message is the plugin's own text. See the scheduler's log."],
    ko: ['스케줄러의 * 플러그인이 실패했거나 파드를 거부함', '메시지의 나머지는 플러그인이 쓴 문구예요. 스케줄러 로그를 확인하세요.'] },
  karpenterFailed: { role: 'noScaleUp', isGeneric: true, pattern: /(?:Failed to|[Cc]ould not) schedule pod, |incompatible with (?:nodepool|provisioner)/,
    en: ['Karpenter cannot add a node for the pod', "See Karpenter's log."],
    ko: ['Karpenter가 파드에 맞는 노드를 추가하지 못함', 'Karpenter 로그를 확인하세요.'] },
  schedulingFailed: { role: 'refused', isGeneric: true, pattern: /^(?:[Ff]ailedScheduling|Unschedulable|SchedulerError):/,
    en: ["The scheduler's message is not recognized", "It may come from another scheduler, a plugin or an extender. See that scheduler's log."],
    ko: ['스케줄러의 메시지를 해석하지 못함', '다른 스케줄러나 플러그인, 익스텐더가 쓴 것일 수 있어요. 그 스케줄러의 로그를 확인하세요.'] },
} as const satisfies Record<string, KnownEvent>;

export type EventId = keyof typeof EVENT_TABLE;
export const KNOWN_EVENTS: Readonly<Record<EventId, KnownEvent>> = EVENT_TABLE;
/** The table's keys in order. */
export const EVENT_IDS = Object.keys(EVENT_TABLE) as readonly EventId[];

/** No pattern needs more of a message, and the limit bounds the time that matching takes. */
const MAX_MATCHED_CHARS = 2000;

export function recognizeEvent(
  reason: string,
  message: string,
): { readonly id: EventId; readonly name: string } | null {
  const text = `${reason}: ${message.slice(0, MAX_MATCHED_CHARS)}`;
  // A line break replaced a space, or split a word.
  const readings = [...new Set([text.replaceAll('\n', ' '), text.replaceAll('\n', '')])];
  for (const id of EVENT_IDS)
    for (const reading of readings) {
      const match = KNOWN_EVENTS[id].pattern.exec(reading);
      if (match !== null) return { id, name: match.slice(1).find(Boolean) ?? '' };
    }
  return null;
}
