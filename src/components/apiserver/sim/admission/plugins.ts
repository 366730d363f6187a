import type { ApiServerState } from '../../types';
import { disruptionBudget } from '../eviction';
import { alwaysDeny } from './alwaysDeny';
import { alwaysPullImages } from './alwaysPullImages';
import { defaultIngressClass } from './defaultIngressClass';
import { defaultStorageClass } from './defaultStorageClass';
import { defaultTolerationSeconds } from './defaultTolerationSeconds';
import { denyServiceExternalIPs } from './denyServiceExternalIPs';
import { extendedResourceToleration } from './extendedResourceToleration';
import { limitPodHardAntiAffinityTopology } from './limitPodHardAntiAffinityTopology';
import { limitRanger } from './limitRanger';
import { namespaceAutoProvision } from './namespaceAutoProvision';
import { namespaceExists } from './namespaceExists';
import { namespaceLifecycle } from './namespaceLifecycle';
import { nodeRestriction } from './nodeRestriction';
import { persistentVolumeClaimResize } from './persistentVolumeClaimResize';
import type { Plugin } from './plugin';
import { podNodeSelector } from './podNodeSelector';
import { podSecurity } from './podSecurity';
import { podTolerationRestriction } from './podTolerationRestriction';
import { priority } from './priority';
import { resourceQuota } from './resourceQuota';
import { runtimeClass } from './runtimeClass';
import { serviceAccount } from './serviceAccount';
import { storageObjectInUseProtection } from './storageObjectInUseProtection';
import { taintNodesByCondition } from './taintNodesByCondition';
import { validatingAdmissionPolicy } from './validatingAdmissionPolicy';
import { mutatingAdmissionWebhook, validatingAdmissionWebhook } from './webhooks';

/** In the order in which the server runs them, whatever the order of its flags (pkg/kubeapiserver/options/plugins.go). */
export const PLUGINS: readonly Plugin[] = [
  { name: 'AlwaysAdmit', isOptional: true },
  namespaceAutoProvision,
  namespaceLifecycle,
  namespaceExists,
  limitPodHardAntiAffinityTopology,
  limitRanger,
  serviceAccount,
  nodeRestriction,
  taintNodesByCondition,
  alwaysPullImages,
  unmodelled('ImagePolicyWebhook'),
  podSecurity,
  podNodeSelector,
  priority,
  defaultTolerationSeconds,
  podTolerationRestriction,
  unmodelled('EventRateLimit'),
  extendedResourceToleration,
  defaultStorageClass,
  storageObjectInUseProtection,
  unmodelled('OwnerReferencesPermissionEnforcement'),
  persistentVolumeClaimResize,
  runtimeClass,
  ...[
    'CertificateApproval',
    'CertificateSigning',
    'ClusterTrustBundleAttest',
    'CertificateSubjectRestriction',
  ].map(unmodelled),
  defaultIngressClass,
  denyServiceExternalIPs,
  unmodelled('PodTopologyLabels'),
  unmodelled('MutatingAdmissionPolicy'),
  mutatingAdmissionWebhook,
  validatingAdmissionPolicy,
  validatingAdmissionWebhook,
  resourceQuota,
  alwaysDeny,
];

/** Whoever asks for it by name hears with each write that it does nothing here. */
function unmodelled(name: string): Plugin {
  const warnings = [`The admission plugin ${name} is not modelled, so it lets everything pass`];
  return { name, isOptional: true, validate: () => ({ warnings }) };
}

export type Phase = 'mutate' | 'validate';
type Write = NonNullable<Plugin['handles']>[number];

const chosen = new WeakMap<ApiServerState['options'], Map<string, readonly Plugin[]>>();

/** Those that the flags leave on, and that are asked about such a write. */
export function pluginsFor(
  { options }: ApiServerState,
  phase: Phase,
  write: Write,
): readonly Plugin[] {
  const known = chosen.get(options) ?? new Map<string, readonly Plugin[]>();
  let plugins = known.get(phase + write);
  if (plugins === undefined) {
    const isOn = ({ name, isOptional }: Plugin) =>
      isOptional
        ? options['enable-admission-plugins'].includes(name)
        : !options['disable-admission-plugins'].includes(name);
    plugins = [...PLUGINS.filter(isOn), disruptionBudget].filter(
      (plugin) => phase in plugin && (plugin.handles?.includes(write) ?? true),
    );
    chosen.set(options, known.set(phase + write, plugins));
  }
  return plugins;
}
