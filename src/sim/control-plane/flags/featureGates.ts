/** Reads --feature-gates. The names are those of 1.34.3's `kubernetes_feature_enabled` metric. */

import { parseBool } from '../../apiserver/flags';
import { formatAggregate } from '../configFile';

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

/** Returns the error of a 1.34 component, or ''. */
export function validateFeatureGates(gates: Readonly<Record<string, boolean>>): string {
  const errors = Object.entries(gates).flatMap(([name, isOn]) => {
    const isIn = (names: string) => names.split(/\s+/).includes(name);
    if (isIn(isOn ? LOCKED_OFF : LOCKED_ON))
      return `cannot set feature gate ${name} to ${isOn}, feature is locked to ${!isOn}`;
    return [UNLOCKED, LOCKED_ON, LOCKED_OFF].some(isIn) ? [] : `unrecognized feature gate: ${name}`;
  });
  return formatAggregate(errors);
}
