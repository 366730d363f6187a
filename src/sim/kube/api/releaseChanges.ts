/**
 * The differences between releases of Kubernetes (1.x) and of etcd (3.x). Code asks for a row by its
 * name, with `hasChange` or `isFeatureEnabled`. Each row has a text in src/explain/releaseTexts.ts,
 * and `npm run regenerate` writes both to docs/releases.md.
 *
 * The changelogs of 1.35.0, 1.36.0 and 1.37.0 also have the following changes, which are not
 * followed. Each line says what the real program does. Alpha features, metrics' names and DRA are
 * left out.
 *
 * - 1.35, all: exits if `--log-flush-frequency` is not positive, or if a gate needs another that is
 *   off. It validates `--min-compatibility-version`, which here is only accepted.
 * - 1.35, clients: fill an informer's cache from a watch instead of a list (`WatchListClient`).
 * - 1.35, API server: needs `--requestheader-allowed-names` if the front proxy's CA is also a
 *   client CA.
 * - 1.35, API server: gives a CRD's conditions an `observedGeneration`, names the value in a failed
 *   CEL rule, and has a separate error for an eviction while a budget is in fail-safe mode.
 * - 1.35, kubelet: keeps its pods' status when it restarts, checks the credentials for an image
 *   that it already has, and rewords `FreeDiskSpaceFailed`.
 * - 1.35, scheduler: reuses its ranking for identical pods, and clears `nominatedNodeName` after a
 *   failure.
 * - 1.35, kube-proxy: warns that the mode `ipvs` is deprecated.
 * - 1.36, API server: has constrained impersonation, enforces a CRD's `int32` and `float` ranges,
 *   rejects `v1alpha1` webhook configuration, and has wider default roles.
 * - 1.36, all: serves `/statusz` and `/flagz`, also as JSON. Here only the API server does, as
 *   text, without the Go version.
 * - 1.36, kubelet, clients: read a changed CA file again.
 * - 1.36, scheduler: puts a pod that is preempted while it is being bound back in the queue.
 * - 1.37, API server: rejects an `--advertise-address` that Endpoints cannot hold, keeps webhooks
 *   away from reviews, and lets objects be updated after their namespace is gone.
 * - 1.37, API server: knows more alpha fields, such as `emptyDir.mode`, and drops them. Here they
 *   are unknown fields.
 * - 1.37, controller manager: reads a node's Lease afresh before it marks the node, and gives a
 *   claim an `Unused` condition.
 * - 1.37, kubelet: gives a false `PodReadyToStartContainers` a message, writes the
 *   `ephemeral-storage` capacity in decimal, and logs its configuration as it starts.
 * - 1.37, scheduler: retries a binding after a transient error.
 * - 1.37, kube-proxy: warns if no mode is set, and exits when its Node is deleted or changes its
 *   address.
 * - 1.37, kubeadm: installs CoreDNS 1.14.6 instead of 1.14.2, checks a port only on the address
 *   that will use it, and warns of `ipvs`.
 *
 * In every release, a scheduler plugin skips scoring by the rules of 1.34. kubeadm 1.34 and 1.35
 * never create `kubeadm:apiserver-kubelet-client`, although their later patches do.
 *
 * Two cases of required pod anti-affinity were observed on real programs. 1.25.3 evicts one pod and
 * binds, where Orrery can preempt without end. When such a pod is deleted, 1.34.3 wakes only the
 * pods that have a matching required rule of their own, where Orrery wakes all that it kept out.
 */

export interface ReleaseChange {
  /** The first release with the change; null for a gate that is off in every known release. */
  readonly since: string | null;
  /** An earlier minor release had the change too, until this patch release took it back. */
  readonly withdrawn?: { readonly minor: number; readonly patch: number };
  /** A patch of an earlier etcd release that also has the change. */
  readonly backport?: string;
  /** A path in kubernetes/kubernetes or etcd-io/etcd. */
  readonly source: string;
  /**
   * `binary`: the behavior was compared with a real program, for a later gate by turning it on in
   * 1.34.3. `source`: it was only read.
   */
  readonly evidence: 'binary' | 'source';
  /** The name is that of a feature gate, which a document may set. */
  readonly isGate?: true;
  /** Orrery runs the same with and without the change. */
  readonly isNotSimulated?: true;
}

// biome-ignore format: a table
const CHANGE_TABLE = {
  cronJobControllerV2: { since: '1.21', evidence: 'source', source: 'pkg/controller/cronjob/cronjob_controllerv2.go' },
  podDeletionCost: { since: '1.22', evidence: 'source', source: 'pkg/controller/controller_utils.go' },
  jobSyncBatching: { since: '1.24', evidence: 'source', source: 'pkg/controller/job/job_controller.go' },
  untoleratedTaintMessage: { since: '1.24', evidence: 'source', source: 'pkg/scheduler/framework/plugins/tainttoleration' },
  scalingEventOldSize: { since: '1.25', evidence: 'source', source: 'pkg/controller/deployment/sync.go' },
  noForcedDetachFromHealthyNode: { since: '1.25', evidence: 'source', source: 'pkg/controller/volume/attachdetach/reconciler' },
  outOfServiceTaint: { since: '1.26', evidence: 'source', source: 'pkg/controller/volume/attachdetach/reconciler' },
  spreadInclusionPolicies: { since: '1.26', evidence: 'source', source: 'pkg/scheduler/framework/plugins/podtopologyspread' },
  jobBackoffFromFirstFailure: { since: '1.26', evidence: 'source', source: 'pkg/controller/job/job_controller.go' },
  jobBackoffRecords: { since: '1.27', evidence: 'source', source: 'pkg/controller/job/backoff_utils.go' },
  staleDiscoveryMessage: { since: '1.27', evidence: 'source', source: 'staging/src/k8s.io/client-go/discovery' },
  legacyTokenTracking: { since: '1.27', evidence: 'source', source: 'pkg/controlplane/controller/legacytokentracking' },
  cronJobScheduledAnnotation: { since: '1.28', evidence: 'source', source: 'pkg/controller/cronjob/utils.go' },
  noMountTimeoutEvent: { since: '1.28', evidence: 'source', source: 'pkg/kubelet/kubelet.go' },
  taintEvictionController: { since: '1.29', evidence: 'source', source: 'pkg/controller/tainteviction' },
  jobWaitsForPods: { since: '1.31', evidence: 'source', source: 'pkg/controller/job/job_controller.go' },
  cronJobConditionEvent: { since: '1.31', evidence: 'source', source: 'pkg/controller/cronjob/cronjob_controllerv2.go' },
  taintsByCurrentNodeStatus: { since: '1.31', evidence: 'source', source: 'pkg/controller/nodelifecycle' },
  consistentListsFromCache: { since: '1.31', evidence: 'source', source: 'staging/src/k8s.io/apiserver/pkg/storage/cacher' },
  scalingEventFromTo: { since: '1.32', evidence: 'source', source: 'pkg/controller/deployment/sync.go' },
  longerNodeGracePeriod: { since: '1.32', evidence: 'source', source: 'pkg/controller/nodelifecycle/config/v1alpha1/defaults.go' },
  certificateCredentialId: { since: '1.32', evidence: 'binary', source: 'staging/src/k8s.io/apiserver/pkg/authentication/request/x509' },
  orderedNamespaceDeletion: { since: '1.33', evidence: 'source', source: 'pkg/controller/namespace/deletion' },
  endpointsManagedByLabel: { since: '1.33', evidence: 'source', source: 'pkg/controller/endpoint/endpoints_controller.go' },
  volumeAffinityMessage: { since: '1.33', evidence: 'source', source: 'pkg/scheduler/framework/plugins/volumebinding/binder.go' },
  noBetaAggregatedDiscovery: { since: '1.33', evidence: 'source', source: 'staging/src/k8s.io/apiserver/pkg/endpoints/discovery/aggregated' },
  streamedLists: { since: '1.33', evidence: 'binary', source: 'staging/src/k8s.io/apiserver/pkg/endpoints/handlers/responsewriters' },
  SchedulerPopFromBackoffQ: { since: '1.33', isGate: true, evidence: 'source', source: 'pkg/scheduler/backend/queue' },
  InPlacePodVerticalScaling: { since: '1.33', isGate: true, evidence: 'binary', source: 'pkg/kubelet/allocation' },
  DynamicResourceAllocation: { since: '1.34', isGate: true, evidence: 'binary', source: 'pkg/scheduler/framework/plugins/dynamicresources' },
  podObservedGeneration: { since: '1.34', evidence: 'source', source: 'pkg/api/v1/pod/util.go' },
  separateErrorBackoff: { since: '1.34', evidence: 'source', source: 'pkg/scheduler/backend/queue/backoff_queue.go' },
  noPreemptionOnSmallNodes: { since: '1.34', evidence: 'binary', source: 'pkg/scheduler/framework/plugins/noderesources/fit.go' },
  sizeBasedListSeats: { since: '1.34', evidence: 'binary', source: 'staging/src/k8s.io/apiserver/pkg/util/flowcontrol/request' },
  listsFromSnapshots: { since: '1.34', evidence: 'source', source: 'staging/src/k8s.io/apiserver/pkg/storage/cacher' },
  unnamedTaintMessage: { since: '1.34.2', evidence: 'binary', source: 'pkg/scheduler/framework/plugins/tainttoleration' },
  plainWatchSeats: { since: '1.35', evidence: 'source', source: 'staging/src/k8s.io/apiserver/pkg/util/flowcontrol/request' },
  shortContainerEvents: { since: '1.35', evidence: 'source', source: 'pkg/kubelet/kuberuntime/kuberuntime_container.go' },
  accessibleImageEvent: { since: '1.35', evidence: 'source', source: 'pkg/kubelet/images/image_manager.go' },
  restartAtBackoffEnd: { since: '1.35', evidence: 'source', source: 'pkg/kubelet/pod_workers.go' },
  resizeProgressEvents: { since: '1.35', evidence: 'source', source: 'pkg/kubelet/events/resize.go' },
  gangAndFeatureFields: { since: '1.35', evidence: 'source', source: 'staging/src/k8s.io/api/core/v1/types.go' },
  minCompatibilityFlag: { since: '1.35', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.35.md' },
  noPodInfraImageFlag: { since: '1.35', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.35.md' },
  noSecretsColumn: { since: '1.35', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.35.md' },
  preferCloseWarning: { since: '1.35', evidence: 'source', source: 'pkg/api/service/warnings.go' },
  kubeadmHttpEndpoints: { since: '1.35', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.35.md' },
  ClearingNominatedNodeNameAfterBinding: { since: '1.35', isGate: true, evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.35.md' },
  AuthorizePodWebsocketUpgradeCreatePermission: { since: '1.35', isGate: true, evidence: 'source', source: 'pkg/registry/core/pod/rest' },
  ContainerRestartRules: { since: '1.35', isGate: true, evidence: 'binary', source: 'pkg/api/v1/pod/util.go' },
  DeploymentReplicaSetTerminatingReplicas: { since: '1.35', isGate: true, evidence: 'source', source: 'pkg/controller/replicaset/replica_set_utils.go' },
  HPAConfigurableTolerance: { since: '1.35', isGate: true, evidence: 'binary', source: 'pkg/controller/podautoscaler/horizontal.go' },
  PodTopologyLabelsAdmission: { since: '1.35', isGate: true, evidence: 'binary', source: 'plugin/pkg/admission/podtopologylabels' },
  EnvFiles: { since: '1.35', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  HostnameOverride: { since: '1.35', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  ImageVolume: { since: '1.35', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  NominatedNodeNameForExpectation: { since: '1.35', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  kubeadmExtraArgsLast: { since: '1.35.1', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.35.md' },
  routeConditionReason: { since: '1.36', evidence: 'source', source: 'staging/src/k8s.io/cloud-provider/controllers/route' },
  routeEventNodeUid: { since: '1.36', evidence: 'source', source: 'staging/src/k8s.io/cloud-provider/controllers/route' },
  balanceChangeScore: { since: '1.36', evidence: 'source', source: 'pkg/scheduler/framework/plugins/noderesources/balanced_allocation.go' },
  resizeAdmission: { since: '1.36', evidence: 'source', source: 'plugin/pkg/admission/podresize' },
  tlsCurveFlag: { since: '1.36', evidence: 'source', source: 'staging/src/k8s.io/apiserver/pkg/server/options/serving.go' },
  claimWorkersFlag: { since: '1.36', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.36.md' },
  moreCloudManagerFlags: { since: '1.36', evidence: 'source', source: 'staging/src/k8s.io/cloud-provider/options' },
  nodeArchitectureCell: { since: '1.36', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.36.md' },
  defaultIngressClassMark: { since: '1.36', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.36.md' },
  externalIpsWarning: { since: '1.36', evidence: 'source', source: 'pkg/api/service/warnings.go' },
  kubeadmNoFlexVolumes: { since: '1.36', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.36.md' },
  kubeadmValidateWarns: { since: '1.36', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.36.md' },
  ComponentStatusz: { since: '1.36', isGate: true, evidence: 'source', source: 'staging/src/k8s.io/apiserver/pkg/server/statusz' },
  ComponentFlagz: { since: '1.36', isGate: true, evidence: 'source', source: 'staging/src/k8s.io/apiserver/pkg/server/flagz' },
  NodeDeclaredFeatures: { since: '1.36', isGate: true, evidence: 'source', source: 'pkg/scheduler/framework/plugins/nodedeclaredfeatures' },
  RelaxedServiceNameValidation: { since: '1.36', isGate: true, evidence: 'binary', source: 'pkg/apis/core/validation/validation.go' },
  StrictIPCIDRValidation: { since: '1.36', isGate: true, evidence: 'binary', source: 'staging/src/k8s.io/apimachinery/pkg/util/validation/ip.go' },
  InPlacePodVerticalScalingInitContainers: { since: '1.36', isGate: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  InPlacePodLevelResourcesVerticalScaling: { since: '1.36', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  RestartAllContainersOnContainerExits: { since: '1.36', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  ExtendWebSocketsToKubelet: { since: '1.36', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  MutatingAdmissionPolicy: { since: '1.36', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  DRAExtendedResource: { since: '1.36', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  MutablePodResourcesForSuspendedJobs: { since: '1.36', isGate: true, evidence: 'source', source: 'pkg/registry/batch/job/strategy.go' },
  MutableSchedulingDirectivesForSuspendedJobs: { since: '1.36', isGate: true, evidence: 'source', source: 'pkg/registry/batch/job/strategy.go' },
  StaleControllerConsistencyReplicaSet: { since: '1.36', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  kubeadmKubeletClientBinding: { since: '1.36.1', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.36.md' },
  kubeadmEtcdQuorumCheck: { since: '1.36.1', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.36.md' },
  noIdleClaimsMessage: { since: '1.37', evidence: 'source', source: 'pkg/scheduler/framework/plugins/dynamicresources' },
  sidecarStorageLimit: { since: '1.37', evidence: 'source', source: 'pkg/kubelet/eviction/eviction_manager.go' },
  noCadvisorFlags: { since: '1.37', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.37.md' },
  managerWorkerFlags: { since: '1.37', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.37.md' },
  crdColumns: { since: '1.37', evidence: 'source', source: 'staging/src/k8s.io/apiextensions-apiserver/pkg/registry/customresourcedefinition' },
  oneDefaultStorageClassMark: { since: '1.37', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.37.md' },
  onDeleteCurrentRevision: { since: '1.37', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.37.md' },
  preemptionPlacementMessage: { since: '1.37', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.37.md' },
  kubeadmNoV1beta3: { since: '1.37', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.37.md' },
  kubeadmNamesProxyMode: { since: '1.37', evidence: 'source', source: 'CHANGELOG/CHANGELOG-1.37.md' },
  MaxUnavailableStatefulSet: { since: '1.37', withdrawn: { minor: 35, patch: 4 }, isGate: true, evidence: 'source', source: 'pkg/controller/statefulset/stateful_set_control.go' },
  HPAGeneration: { since: '1.37', isGate: true, evidence: 'source', source: 'pkg/registry/autoscaling/horizontalpodautoscaler/strategy.go' },
  HPAScaleToZero: { since: '1.37', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  StorageCapacityScoring: { since: '1.37', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  VolumeLimitScaling: { since: '1.37', isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/features/kube_features.go' },
  ReduceDefaultCrashLoopBackOffDecay: { since: null, isGate: true, evidence: 'source', source: 'pkg/kubelet/kubelet.go' },
  TaintTolerationComparisonOperators: { since: null, isGate: true, evidence: 'source', source: 'staging/src/k8s.io/api/core/v1/toleration.go' },
  GenericWorkload: { since: null, isGate: true, isNotSimulated: true, evidence: 'source', source: 'pkg/scheduler/framework/plugins/gangscheduling' },
  kubectlKyaml: { since: '1.35', evidence: 'binary', source: 'staging/src/k8s.io/cli-runtime/pkg/printers/kyaml.go' },
  kubectlEventFieldPath: { since: '1.35', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/describe' },
  kubectlShortServiceAccount: { since: '1.35', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/describe' },
  kubectlTitleCaseFields: { since: '1.35', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/describe' },
  kubectlScaleNotFound: { since: '1.35', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/scale' },
  kubectlAutoscaleNamespace: { since: '1.35', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/autoscale' },
  kubectlContextShorthand: { since: '1.35', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/config' },
  kubectlUserExtra: { since: '1.35', evidence: 'binary', source: 'staging/src/k8s.io/cli-runtime/pkg/genericclioptions' },
  kubectlEventsOfOneObject: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/describe' },
  kubectlDescribeFields: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/describe' },
  kubectlWaitsForAll: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/wait' },
  kubectlMergedDryRun: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/apply' },
  kubectlScaledOutput: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/scale' },
  kubectlLabelModified: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/label' },
  kubectlUndoWarning: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/rollout' },
  kubectlDrainMessage: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/drain' },
  kubectlListsContainers: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/util/podcmd' },
  kubectlLogsRetry: { since: '1.36', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/cmd/logs' },
  kubectlLogBeforeAttach: { since: '1.36', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/cmd/run' },
  kubectlReattachMessage: { since: '1.36', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/cmd/attach' },
  kubectlGeneralProfile: { since: '1.36', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/cmd/debug' },
  kubectlShowSecrets: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/diff' },
  kubectlExplainShorthand: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd/explain' },
  kubectlSuggestions: { since: '1.36', evidence: 'binary', source: 'staging/src/k8s.io/kubectl/pkg/cmd' },
  kubectlKubercAndDetachKeys: { since: '1.36', isNotSimulated: true, evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/cmd' },
  kubectlStableKyaml: { since: '1.37', evidence: 'source', source: 'staging/src/k8s.io/cli-runtime/pkg/genericclioptions' },
  kubectlProbeThresholds: { since: '1.37', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/describe' },
  kubectlStatefulSetFields: { since: '1.37', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/describe' },
  kubectlExplainDepth: { since: '1.37', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/cmd/explain' },
  kubectlRunRewrite: { since: '1.37', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/cmd/run' },
  kubectlStrictExec: { since: '1.37', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/cmd/exec' },
  kubectlStrictLabelColumns: { since: '1.37', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/cmd/get' },
  kubectlDrainDryRun: { since: '1.37', evidence: 'source', source: 'staging/src/k8s.io/kubectl/pkg/drain' },
  etcdPreVote: { since: '3.5', evidence: 'binary', source: 'server/embed/config.go' },
  etcdReadIndexRetry: { since: '3.5', evidence: 'binary', source: 'server/etcdserver/v3_server.go' },
  etcdDeadlineCode: { since: '3.5', evidence: 'binary', source: 'server/etcdserver/api/v3rpc/util.go' },
  etcdLinearizableMemberList: { since: '3.5', evidence: 'binary', source: 'client/v3/cluster.go' },
  etcdLearnerSnapshot: { since: '3.5', evidence: 'binary', source: 'server/etcdserver/api/v3rpc/interceptor.go' },
  etcdHealthChecksAlarms: { since: '3.5', evidence: 'binary', source: 'etcdctl/ctlv3/command/ep_command.go' },
  etcdCtlAdditions: { since: '3.5', evidence: 'binary', source: 'etcdctl/ctlv3/command' },
  etcdWatchAuthReason: { since: '3.5.6', backport: '3.4.22', evidence: 'source', source: 'server/etcdserver/api/v3rpc/watch.go' },
  etcdRangeDeleteNotice: { since: '3.5.6', evidence: 'source', source: 'etcdctl/ctlv3/command/del_command.go' },
  etcdRejectsEmptyPermission: { since: '3.5.8', backport: '3.4.25', evidence: 'source', source: 'server/auth/range_perm_cache.go' },
  etcdKeepsCompactedDeletion: { since: '3.5.16', evidence: 'binary', source: 'server/storage/mvcc/key_index.go' },
  etcdCtlOnlySaves: { since: '3.6', evidence: 'source', source: 'etcdctl/ctlv3/command/snapshot_command.go' },
  etcdPeerPortOnlyForPeers: { since: '3.6', evidence: 'source', source: 'server/embed/etcd.go' },
  etcdDowngradeCommands: { since: '3.6', evidence: 'source', isNotSimulated: true, source: 'etcdutl/ctl.go' },
  etcdLowerSnapshotCount: { since: '3.6', evidence: 'source', source: 'server/etcdserver/server.go' },
  etcdStorageVersion: { since: '3.6', evidence: 'source', source: 'etcdctl/ctlv3/command/printer.go' },
  etcdSnapshotCountsLiveKeys: { since: '3.6', evidence: 'source', source: 'etcdutl/snapshot/v3_snapshot.go' },
  etcdRangeDeleteDelay: { since: '3.6', evidence: 'source', source: 'etcdctl/ctlv3/command/del_command.go' },
  etcdSerializableMemberList: { since: '3.6', evidence: 'source', source: 'etcdctl/ctlv3/command/member_command.go' },
  etcdCtlOutputDetails: { since: '3.6', evidence: 'source', source: 'etcdctl/ctlv3/command/printer_fields.go' },
  etcdStatusNeedsRoot: { since: '3.6', evidence: 'source', source: 'server/etcdserver/api/v3rpc/maintenance.go' },
  etcdStatusDefaultQuota: { since: '3.6.6', evidence: 'source', source: 'server/etcdserver/api/v3rpc/maintenance.go' },
  etcdMoreAuthChecks: { since: '3.6.9', backport: '3.5.28', evidence: 'source', source: 'server/etcdserver/api/v3rpc' },
  etcdListsWithoutRoot: { since: '3.6.10', backport: '3.5.29', evidence: 'source', source: 'server/etcdserver/server.go' },
  etcdMemberAddNeedsQuorum: { since: '3.6.11', backport: '3.5.30', evidence: 'source', source: 'server/etcdserver/util.go' },
  etcdStatusWithoutRoot: { since: '3.6.12', evidence: 'source', source: 'CHANGELOG/CHANGELOG-3.6.md' },
  etcdLeaseCompare: { since: '3.6.16', evidence: 'source', source: 'etcdctl/ctlv3/command/txn_command.go' },
} as const satisfies Record<string, ReleaseChange>;

export type ChangeName = keyof typeof CHANGE_TABLE;
/** The rows that follow the release of kubectl, which may differ from the cluster's. */
export type KubectlChange = Extract<ChangeName, `kubectl${string}`>;
export type FeatureGate = {
  [Name in ChangeName]: (typeof CHANGE_TABLE)[Name] extends { isGate: true } ? Name : never;
}[ChangeName];

export const RELEASE_CHANGES: Readonly<Record<ChangeName, ReleaseChange>> = CHANGE_TABLE;
export const CHANGE_NAMES = Object.keys(CHANGE_TABLE) as readonly ChangeName[];
export const FEATURE_GATES = CHANGE_NAMES.filter(
  (name): name is FeatureGate => RELEASE_CHANGES[name].isGate === true,
);
