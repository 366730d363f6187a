/** Reads --feature-gates. The names are those of 1.34.3's `kubernetes_feature_enabled` metric. */

import { formatAggregate } from '../../../kube/component-base/configFile';
import { parseBool } from '../../../kube/config/flags';

const UNLOCKED = `APIResponseCompression APIServerIdentity APIServingWithRoutine
  AggregatedDiscoveryRemoveBetaType AllAlpha AllBeta AllowDNSOnlyNodeCSR
  AllowInsecureKubeletCertificateSigningRequests AllowOverwriteTerminationGracePeriodSeconds
  AllowParsingUserUIDFromCertAuth AllowUnsafeMalformedObjectDeletion CBORServingAndStorage
  CPUManagerPolicyAlphaOptions CPUManagerPolicyBetaOptions CSIVolumeHealth
  ClearingNominatedNodeNameAfterBinding ClientsAllowCBOR ClientsPreferCBOR
  CloudControllerManagerWebhook ClusterTrustBundle ClusterTrustBundleProjection ComponentFlagz
  ComponentStatusz ConcurrentWatchObjectDecode ContainerCheckpoint ContainerRestartRules
  ContainerStopSignals ContextualLogging CoordinatedLeaderElection CrossNamespaceVolumeDataSource
  CustomCPUCFSQuotaPeriod DRAAdminAccess DRAConsumableCapacity DRADeviceBindingConditions
  DRADeviceTaints DRAExtendedResource DRAPartitionableDevices DRAPrioritizedList
  DRAResourceClaimDeviceStatus DRASchedulerFilterTimeout DeclarativeValidation
  DeclarativeValidationTakeover DeploymentReplicaSetTerminatingReplicas DetectCacheInconsistency
  DisableAllocatorDualWrite DisableCPUQuotaWithExclusiveCPUs DisableNodeKubeProxyVersion
  DynamicResourceAllocation EnvFiles EventedPLEG ExecProbeTimeout ExternalServiceAccountTokenSigner
  GitRepoVolumeDriver GracefulNodeShutdown GracefulNodeShutdownBasedOnPodPriority
  HPAConfigurableTolerance HPAScaleToZero HostnameOverride ImageMaximumGCAge ImageVolume
  InOrderInformers InPlacePodVerticalScaling InPlacePodVerticalScalingAllocatedStatus
  InPlacePodVerticalScalingExclusiveCPUs InPlacePodVerticalScalingExclusiveMemory
  InTreePluginPortworxUnregister InformerResourceVersion JobManagedBy KMSv1
  KubeletCrashLoopBackOffMax KubeletEnsureSecretPulledImages KubeletFineGrainedAuthz
  KubeletInUserNamespace KubeletPSI KubeletPodResourcesDynamicResources KubeletPodResourcesGet
  KubeletPodResourcesListUseActivePods KubeletRegistrationGetOnExistsOnly KubeletSeparateDiskGC
  KubeletServiceAccountTokenForCredentialProviders ListFromCacheSnapshot
  LocalStorageCapacityIsolationFSQuotaMonitoring LoggingAlphaOptions LoggingBetaOptions
  MatchLabelKeysInPodTopologySpread MatchLabelKeysInPodTopologySpreadSelectorMerge
  MaxUnavailableStatefulSet MemoryQoS MutableCSINodeAllocatableCount MutatingAdmissionPolicy
  NodeLogQuery NominatedNodeNameForExpectation OpenAPIEnums PodAndContainerStatsFromCRI
  PodCertificateRequest PodDeletionCost PodLevelResources PodLogsQuerySplitStreams
  PodObservedGenerationTracking PodReadyToStartContainersCondition PodTopologyLabelsAdmission
  PortForwardWebsockets PreferSameTrafficDistribution PreventStaticPodAPIReferences ProcMountType
  QOSReserved ReduceDefaultCrashLoopBackOffDecay RelaxedServiceNameValidation
  ReloadKubeletServerCertificateFile RemoteRequestHeaderUID ResourceHealthStatus
  RotateKubeletServerCertificate RuntimeClassInImageCriApi SELinuxChangePolicy SELinuxMount
  SELinuxMountReadWriteOncePod SchedulerAsyncAPICalls SchedulerAsyncPreemption
  SchedulerPopFromBackoffQ SeparateCacheWatchRPC ServiceAccountNodeAudienceRestriction
  SizeBasedListCostEstimate StatefulSetSemanticRevisionComparison StorageCapacityScoring
  StorageNamespaceIndex StorageVersionAPI StorageVersionHash StorageVersionMigrator
  StrictIPCIDRValidation StructuredAuthenticationConfigurationEgressSelector
  SupplementalGroupsPolicy SystemdWatchdog TokenRequestServiceAccountUIDValidation
  TopologyManagerPolicyAlphaOptions TopologyManagerPolicyBetaOptions TopologyManagerPolicyOptions
  TranslateStreamCloseWebsocketRequests UnauthenticatedHTTP2DOSMitigation
  UnknownVersionInteroperabilityProxy UserNamespacesPodSecurityStandards UserNamespacesSupport
  VolumeAttributesClass WatchCacheInitializationPostStartHook WatchList WatchListClient
  WindowsCPUAndMemoryAffinity WindowsGracefulNodeShutdown WindowsHostNetwork`;
const LOCKED_ON = `APIServerTracing AnonymousAuthConfigurableEndpoints AnyVolumeDataSource
  AuthorizeNodeWithSelectors AuthorizeWithSelectors BtreeWatchCache CPUManagerPolicyOptions
  CRDValidationRatcheting CSIMigrationPortworx ComponentSLIs ConsistentListFromCache
  CronJobsScheduledAnnotation CustomResourceFieldSelectors HonorPVReclaimPolicy
  JobBackoffLimitPerIndex JobPodReplacementPolicy JobSuccessPolicy KubeletCgroupDriverFromCRI
  KubeletTracing LoadBalancerIPMode LogarithmicScaleDown MatchLabelKeysInPodAffinity MemoryManager
  MultiCIDRServiceAllocator NFTablesProxyMode NodeInclusionPolicyInPodTopologySpread NodeSwap
  OrderedNamespaceDeletion PodIndexLabel PodLifecycleSleepAction PodLifecycleSleepActionAllowZero
  PodSchedulingReadiness ProbeHostPodSecurityStandards RecoverVolumeExpansionFailure
  RecursiveReadOnlyMounts RelaxedDNSSearchValidation RelaxedEnvironmentVariableValidation
  ResilientWatchCacheInitialization RetryGenerateName SchedulerQueueingHints
  SeparateTaintEvictionController ServiceAccountTokenJTI ServiceAccountTokenNodeBinding
  ServiceAccountTokenNodeBindingValidation ServiceAccountTokenPodNodeInfo ServiceTrafficDistribution
  SidecarContainers SizeMemoryBackedVolumes StatefulSetAutoDeletePVC
  StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf
  StrictCostEnforcementForVAP StrictCostEnforcementForWebhooks StructuredAuthenticationConfiguration
  StructuredAuthorizationConfiguration TopologyAwareHints WinDSR WinOverlay`;
const LOCKED_OFF = `AllowServiceLBStatusOnNonLB WatchFromStorageWithoutResourceVersion`;

/** The next two lists follow pkg/features/kube_features.go and the API server's help of 1.37. */
const ADDED_LATER = `APIServerWebhookAuthenticationToken AllowServiceExternalIPs AtomicFIFO
  AtomicWriteVolumeUserFields AuthorizePodWebsocketUpgradeCreatePermission
  CRDObservedGenerationTracking CRIListStreaming CSIServiceAccountTokenSecrets
  ChangeContainerStatusOnKubeletRestart ClientsAllowCARotation ClientsAllowTLSCacheGC
  CloudControllerManagerWatchBasedRoutesReconciliation CompositePodGroup
  ConsistentListFromCacheSkipTimeoutFallback ConstrainedImpersonation
  ControllerManagerReleaseLeaderElectionLockOnExit DRADerivedAttributes
  DRADeviceCompatibilityGroups DRADeviceTaintRules DRAFractionalCapacityRange
  DRAListTypeAttributes DRANodeAllocatableResources DRAOptionalNodeOperations
  DRAPartitionableDevicesType DRAResourceClaimGranularStatusAuthorization DRAResourcePoolStatus
  DRAWorkloadResourceClaims DeclarativeValidationBeta DefaultPodSysctls EmptyDirVolumeMode
  EtcdRangeStream EvictionRequestAPI ExcludeAdmissionWebhookVirtualResources
  ExtendWebSocketsToKubelet GRPCContainerProbeTLS GangScheduling GenericWorkload H2CContainerProbe
  HPAGeneration HPAOptimizedSelectorStore HugepageAwareEviction ImageVolumeWithDigest
  InOrderInformersBatchProcess InPlacePodLevelResourcesVerticalScaling
  InPlacePodVerticalScalingInitContainers InPlacePodVerticalScalingMemoryBackedVolumes
  InPlacePodVerticalScalingSchedulerPreemption InterPodAffinityHostnameFastPath KubeProxyIPVS
  KubeProxyNFTablesLocalhostNodePorts KubeletAllocatedPodsEndpoint
  ManifestBasedAdmissionControlConfig MutablePVNodeAffinity MutablePodResourcesForSuspendedJobs
  MutableSchedulingDirectivesForSuspendedJobs NFTablesNetlink NativeHistograms
  NodeControllerLeaseCircuitBreaker NodeDeclaredFeatures NodeLifecycleConditions
  OpportunisticBatching PLEGOnDemandRelist PersistentVolumeClaimUnusedSinceTime
  PodGroupPreemptionPolicy PodLevelResourceManagers PodLevelResourcesFixDefaulting
  PodLevelResourcesFixKubeletQOSClass PodsAPI ReloadKubeletClientCAFile
  ResourceHealthStatusMessage RestartAllContainersOnContainerExits SchedulerPreQueueingHints
  ServiceCIDRStatusFieldWiping ShardedListAndWatch StaleControllerConsistencyDaemonSet
  StaleControllerConsistencyHPA StaleControllerConsistencyJob StaleControllerConsistencyReplicaSet
  StaleControllerConsistencyStatefulSet StatefulSetRecreateStrategy
  StructuredAuthenticationConfigurationJWKSMetrics TaintTolerationComparisonOperators
  TopologyAwareWorkloadScheduling UnlockWhileProcessingFIFO UserNamespacesHostNetworkSupport
  VolumeBindMountOptions VolumeLimitScaling WatchListCompression WebhookRoundTripLoadBalancing
  WorkloadAwarePreemption WorkloadWithJob`;
const REMOVED_BY_37 = `APIServerTracing AllowServiceLBStatusOnNonLB
  AnonymousAuthConfigurableEndpoints AnyVolumeDataSource AuthorizeNodeWithSelectors
  AuthorizeWithSelectors BtreeWatchCache CSIMigrationPortworx ComponentSLIs
  ConsistentListFromCache CronJobsScheduledAnnotation GangScheduling HonorPVReclaimPolicy
  InPlacePodVerticalScalingAllocatedStatus InTreePluginPortworxUnregister JobBackoffLimitPerIndex
  JobPodReplacementPolicy JobSuccessPolicy LoadBalancerIPMode LogarithmicScaleDown MemoryManager
  OrderedNamespaceDeletion PodIndexLabel PodLifecycleSleepAction PodLifecycleSleepActionAllowZero
  PreventStaticPodAPIReferences ProbeHostPodSecurityStandards RelaxedDNSSearchValidation
  ResilientWatchCacheInitialization RetryGenerateName SchedulerQueueingHints
  ServiceTrafficDistribution SidecarContainers SizeMemoryBackedVolumes StatefulSetAutoDeletePVC
  StreamingCollectionEncodingToJSON StreamingCollectionEncodingToProtobuf
  StrictCostEnforcementForVAP StrictCostEnforcementForWebhooks
  StructuredAuthenticationConfiguration StructuredAuthorizationConfiguration TopologyAwareHints
  UserNamespacesPodSecurityStandards WatchFromStorageWithoutResourceVersion
  WorkloadAwarePreemption`;

/** By minor release, the gates that its changelog removes or locks. */
const LATER_GATE_CHANGES = [
  {
    minor: 35,
    removed: `ComponentSLIs SizeMemoryBackedVolumes StrictCostEnforcementForVAP
      StrictCostEnforcementForWebhooks UserNamespacesPodSecurityStandards`,
    lockedOn: `AggregatedDiscoveryRemoveBetaType DynamicResourceAllocation ExecProbeTimeout
      JobManagedBy SystemdWatchdog`,
    lockedOff: 'AllowOverwriteTerminationGracePeriodSeconds',
  },
  {
    minor: 36,
    removed: `CSIMigrationPortworx HonorPVReclaimPolicy InTreePluginPortworxUnregister
      WatchFromStorageWithoutResourceVersion`,
    lockedOn: 'DisableNodeKubeProxyVersion MutableCSINodeAllocatableCount VolumeAttributesClass',
    lockedOff: 'GitRepoVolumeDriver SeparateCacheWatchRPC',
  },
  {
    minor: 37,
    removed: REMOVED_BY_37,
    lockedOn: 'DRAPrioritizedList HostnameOverride',
    lockedOff: 'DeclarativeValidationTakeover',
  },
];

/** The gates of older releases are not known. */
const RECORDED_MINOR = 34;

export function parseFeatureGates(text: string): Record<string, boolean> | Error {
  const gates: [string, boolean][] = [];
  for (const pair of text.split(',').filter(Boolean)) {
    const [name = '', value] = pair
      .replace(/^kube:/, '')
      .split(/=(.*)/)
      .map((part) => part.trim());
    if (value === undefined) return new Error(`missing bool value for ${name}`);
    const isOn = parseBool(value);
    if (isOn instanceof Error)
      return new Error(`invalid value of ${name}=${value}, err: ${isOn.message}`);
    gates.push([name, isOn]);
  }
  return Object.fromEntries(gates);
}

/** Returns the error with which a program of this release exits, or ''. */
export function validateFeatureGates(
  gates: Readonly<Record<string, unknown>>,
  minor: number,
): string {
  const changes = LATER_GATE_CHANGES.filter((change) => change.minor <= minor);
  const lockedOn = [LOCKED_ON, ...changes.map((change) => change.lockedOn)];
  const lockedOff = [LOCKED_OFF, ...changes.map((change) => change.lockedOff)];
  const errors = Object.entries(gates).flatMap(([name, isOn]) => {
    const isIn = (names: string) => names.split(/\s+/).includes(name);
    const exists = isIn(ADDED_LATER)
      ? minor > RECORDED_MINOR
      : minor < RECORDED_MINOR || [UNLOCKED, LOCKED_ON, LOCKED_OFF].some(isIn);
    if (!exists || changes.some(({ removed }) => isIn(removed)))
      return `unrecognized feature gate: ${name}`;
    return minor >= RECORDED_MINOR && (isOn ? lockedOff : lockedOn).some(isIn)
      ? `cannot set feature gate ${name} to ${isOn}, feature is locked to ${!isOn}`
      : [];
  });
  return formatAggregate(errors);
}
