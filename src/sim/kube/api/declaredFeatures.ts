/**
 * The features that a kubelet declares in its Node, and those that a pod requires
 * (component-helpers nodedeclaredfeatures/features).
 */

import { isFeatureEnabled, type Release } from './release';
import type { PodSpec } from './types';

/** Each is declared if the gate of the same name is on. The list is sorted, as in a Node. */
const DECLARABLE_FEATURES = [
  'ExtendWebSocketsToKubelet',
  'InPlacePodLevelResourcesVerticalScaling',
  'InPlacePodVerticalScalingInitContainers',
  'RestartAllContainersOnContainerExits',
] as const;

export function getDeclaredFeatures(release: Release): string[] {
  return isFeatureEnabled(release, 'NodeDeclaredFeatures')
    ? DECLARABLE_FEATURES.filter((gate) => isFeatureEnabled(release, gate))
    : [];
}

export function getRequiredFeatures(spec: PodSpec): string[] {
  const restartsAll = [...spec.containers, ...(spec.initContainers ?? [])].some((container) =>
    container.restartPolicyRules?.some(({ action }) => action === 'RestartAllContainers'),
  );
  return [
    ...(restartsAll ? ['RestartAllContainersOnContainerExits'] : []),
    ...(spec.hostNetwork && spec.hostUsers === false ? ['UserNamespacesHostNetworkSupport'] : []),
  ];
}
