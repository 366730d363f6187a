/** What each difference between releases means, in English and Korean. */

import type { ChangeName } from '../sim/kube/releaseChanges';

// biome-ignore format: a table
export const CHANGE_TEXTS: Readonly<Record<ChangeName, { readonly en: string; readonly ko: string }>> = {
  cronJobControllerV2: {
    en: 'CronJobs start on time instead of at the next 10 s poll, and continue after 100 missed starts.',
    ko: '크론잡이 10초 주기의 폴링을 기다리지 않고 제시간에 시작하며, 시작을 100번 놓쳐도 계속 동작해요.' },
  podDeletionCost: {
    en: 'A ReplicaSet that scales down honors the deletion cost and compares pod ages on a logarithmic scale.',
    ko: '레플리카셋이 축소할 때 삭제 비용을 따르고, 파드의 나이를 로그 척도로 비교해요.' },
  jobSyncBatching: {
    en: 'The Job controller batches pod updates for a second.',
    ko: '잡 컨트롤러가 파드 변경을 1초 동안 모아서 처리해요.' },
  untoleratedTaintMessage: {
    en: 'The scheduler reports `had untolerated taint {key: value}`.',
    ko: '스케줄러가 `had untolerated taint {key: value}`라고 보고해요.' },
  scalingEventOldSize: {
    en: "A Deployment's scaling event also gives the old size.",
    ko: '디플로이먼트의 스케일링 이벤트에 이전 크기도 나와요.' },
  noForcedDetachFromHealthyNode: {
    en: 'A volume is not detached by force from a healthy node.',
    ko: '정상인 노드에서는 볼륨을 강제로 분리하지 않아요.' },
  outOfServiceTaint: {
    en: "The `out-of-service` taint detaches a node's volumes immediately.",
    ko: '`out-of-service` 테인트가 노드의 볼륨을 즉시 분리해요.' },
  spreadInclusionPolicies: {
    en: 'Topology spread constraints accept `nodeTaintsPolicy` and `nodeAffinityPolicy`.',
    ko: '토폴로지 분배 제약 조건에 `nodeTaintsPolicy`, `nodeAffinityPolicy` 필드를 쓸 수 있어요.' },
  jobBackoffFromFirstFailure: {
    en: 'A Job backs off from its first failed pod.',
    ko: '잡이 첫 파드 실패부터 백오프해요.' },
  jobBackoffRecords: {
    en: "A Job's backoff grows to 10 minutes instead of 6.",
    ko: '잡의 백오프가 6분이 아니라 10분까지 늘어나요.' },
  staleDiscoveryMessage: {
    en: 'A namespace that waits for an unavailable API reports `stale GroupVersion discovery`.',
    ko: '응답 없는 API를 기다리는 네임스페이스가 `stale GroupVersion discovery`라고 보고해요.' },
  legacyTokenTracking: {
    en: 'The API server creates a ConfigMap that tracks legacy tokens.',
    ko: 'API 서버가 레거시 토큰을 추적하는 컨피그맵을 만들어요.' },
  cronJobScheduledAnnotation: {
    en: "A CronJob's Jobs have their scheduled time as an annotation.",
    ko: '크론잡이 만든 잡에 예정 시각이 어노테이션으로 붙어요.' },
  noMountTimeoutEvent: {
    en: 'The kubelet only logs that waiting for volumes timed out.',
    ko: 'kubelet이 볼륨 대기 타임아웃을 로그에만 남겨요.' },
  taintEvictionController: {
    en: 'Taint-based eviction is a controller of its own.',
    ko: '테인트 기반 축출을 별도의 컨트롤러가 맡아요.' },
  jobWaitsForPods: {
    en: 'A Job is Complete or Failed only after its pods have stopped.',
    ko: '파드가 모두 멈춘 뒤에야 잡이 Complete 또는 Failed 상태가 돼요.' },
  cronJobConditionEvent: {
    en: 'The SawCompletedJob event says `condition` instead of `status`.',
    ko: 'SawCompletedJob 이벤트가 `status` 대신 `condition`이라고 적어요.' },
  scalingEventFromTo: {
    en: "A Deployment's scaling event says `from 1 to 2`.",
    ko: '디플로이먼트의 스케일링 이벤트가 `from 1 to 2` 형식이에요.' },
  taintsByCurrentNodeStatus: {
    en: 'The NoExecute taint is decided from the node status just written, not the cached one.',
    ko: 'NoExecute 테인트를 캐시가 아니라 방금 기록한 노드 상태로 결정해요.' },
  longerNodeGracePeriod: {
    en: 'A silent node is marked Unknown after 50 s instead of 40 s.',
    ko: '응답 없는 노드를 40초가 아니라 50초 뒤에 Unknown으로 표시해요.' },
  orderedNamespaceDeletion: {
    en: 'Deleting a namespace removes its pods before everything else.',
    ko: '네임스페이스를 삭제하면 파드를 가장 먼저 지워요.' },
  endpointsManagedByLabel: {
    en: 'Endpoints have a `managed-by` label.',
    ko: '엔드포인트에 `managed-by` 레이블이 붙어요.' },
  volumeAffinityMessage: {
    en: "The scheduler reports `didn't match PersistentVolume's node affinity`.",
    ko: "스케줄러가 `didn't match PersistentVolume's node affinity`라고 보고해요." },
  noBetaAggregatedDiscovery: {
    en: 'Aggregated discovery is not served as `v2beta1`.',
    ko: '통합 디스커버리의 `v2beta1` 버전을 제공하지 않아요.' },
  SchedulerPopFromBackoffQ: {
    en: 'An idle scheduler retries pods before their backoff ends.',
    ko: '할 일이 없는 스케줄러는 백오프가 끝나기 전에 파드를 다시 시도해요.' },
  DynamicResourceAllocation: {
    en: 'The DynamicResources plugin adds a clause to every FailedScheduling message.',
    ko: 'DynamicResources 플러그인이 모든 FailedScheduling 메시지에 문구를 덧붙여요.' },
  podObservedGeneration: {
    en: "A pod's status and conditions have `observedGeneration`.",
    ko: '파드의 상태와 컨디션에 `observedGeneration` 필드가 있어요.' },
  separateErrorBackoff: {
    en: 'The scheduler counts errors and rejections separately for its backoff.',
    ko: '스케줄러가 백오프를 계산할 때 오류와 거부를 따로 집계해요.' },
  noPreemptionOnSmallNodes: {
    en: 'Preemption skips nodes that are smaller than the pod.',
    ko: '파드보다 작은 노드에서는 선점을 시도하지 않아요.' },
  unnamedTaintMessage: {
    en: 'The scheduler reports `had untolerated taint(s)` without naming the taint.',
    ko: '스케줄러가 테인트 이름 없이 `had untolerated taint(s)`라고 보고해요.' },
  shortContainerEvents: {
    en: 'The kubelet reports `Container created` and `Container started`.',
    ko: 'kubelet이 `Container created`, `Container started`라고 보고해요.' },
  accessibleImageEvent: {
    en: 'The event for a cached image adds `and can be accessed by the pod`.',
    ko: '노드에 이미 있는 이미지의 이벤트에 `and can be accessed by the pod` 문구가 붙어요.' },
  routeEventNodeUid: {
    en: "The FailedToCreateRoute event refers to the node's real UID.",
    ko: 'FailedToCreateRoute 이벤트가 노드의 실제 UID를 가리켜요.' },
  sidecarStorageLimit: {
    en: 'A pod is evicted when a sidecar exceeds its own ephemeral storage limit.',
    ko: '사이드카가 자신의 임시 스토리지 limit을 넘으면 파드가 축출돼요.' },
  MaxUnavailableStatefulSet: {
    en: 'A StatefulSet may replace several pods at a time (`maxUnavailable`).',
    ko: '스테이트풀셋이 파드를 한 번에 여러 개 교체할 수 있어요(`maxUnavailable`).' },
  ReduceDefaultCrashLoopBackOffDecay: {
    en: 'Crashing containers restart after 1 to 60 s instead of 10 to 300 s.',
    ko: '계속 종료되는 컨테이너가 10~300초가 아니라 1~60초 뒤에 재시작해요.' },
};
