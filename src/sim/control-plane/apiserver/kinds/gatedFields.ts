/**
 * Fields behind feature gates. The server drops them without a warning while their gate is off
 * (dropDisabledFields in each kind's strategy).
 */

import { isFeatureEnabled, type Release } from '../../../kube/api/release';
import { type FeatureGate, RELEASE_CHANGES } from '../../../kube/api/releaseChanges';
import type { Labels } from '../../../kube/api/types';

/** The gate of each field, by type. A gate that is not in releaseChanges.ts is always off. */
const FIELD_GATES: Readonly<Record<string, Labels>> = {
  AllocatedDeviceStatus: { shareID: 'DRAConsumableCapacity' },
  AllocationResult: { allocationTimestamp: 'DRADeviceBindingConditions' },
  ContainerStatus: { allocatedResourcesStatus: 'ResourceHealthStatus' },
  DeploymentStatus: { terminatingReplicas: 'DeploymentReplicaSetTerminatingReplicas' },
  Device: {
    allNodes: 'DRAPartitionableDevices',
    allowMultipleAllocations: 'DRAConsumableCapacity',
    bindingConditions: 'DRADeviceBindingConditions',
    bindingFailureConditions: 'DRADeviceBindingConditions',
    bindsToNode: 'DRADeviceBindingConditions',
    consumesCounters: 'DRAPartitionableDevices',
    nodeName: 'DRAPartitionableDevices',
    nodeSelector: 'DRAPartitionableDevices',
    taints: 'DRADeviceTaints',
  },
  DeviceCapacity: { requestPolicy: 'DRAConsumableCapacity' },
  DeviceClassSpec: { extendedResourceName: 'DRAExtendedResource' },
  DeviceRequestAllocationResult: {
    bindingConditions: 'DRADeviceBindingConditions',
    bindingFailureConditions: 'DRADeviceBindingConditions',
    consumedCapacity: 'DRAConsumableCapacity',
    shareID: 'DRAConsumableCapacity',
  },
  DeviceSubRequest: { capacity: 'DRAConsumableCapacity' },
  EnvVarSource: { fileKeyRef: 'EnvFiles' },
  ExactDeviceRequest: { capacity: 'DRAConsumableCapacity' },
  LeaseSpec: {
    preferredHolder: 'CoordinatedLeaderElection',
    strategy: 'CoordinatedLeaderElection',
  },
  Lifecycle: { stopSignal: 'ContainerStopSignals' },
  NodeSpec: { configSource: 'DynamicKubeletConfig' },
  NodeStatus: { config: 'DynamicKubeletConfig' },
  PodSpec: { hostnameOverride: 'HostnameOverride' },
  PodStatus: { extendedResourceClaimStatus: 'DRAExtendedResource' },
  ReplicaSetStatus: { terminatingReplicas: 'DeploymentReplicaSetTerminatingReplicas' },
  ResourceSliceSpec: {
    perDeviceNodeSelection: 'DRAPartitionableDevices',
    sharedCounters: 'DRAPartitionableDevices',
  },

  Volume: { image: 'ImageVolume' },
  VolumeError: { errorCode: 'MutableCSINodeAllocatableCount' },
  CSIDriverSpec: { nodeAllocatableUpdatePeriodSeconds: 'MutableCSINodeAllocatableCount' },
  VolumeProjection: {
    clusterTrustBundle: 'ClusterTrustBundleProjection',
    podCertificate: 'PodCertificateRequest',
  },
};

export function isGatedField(type: string, name: string): boolean {
  return FIELD_GATES[type]?.[name] !== undefined;
}

export function isFieldEnabled(release: Release, type: string, name: string): boolean {
  const gate = FIELD_GATES[type]?.[name];
  return (
    gate === undefined ||
    (gate in RELEASE_CHANGES && isFeatureEnabled(release, gate as FeatureGate))
  );
}
