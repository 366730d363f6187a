import { memoizeByIdentity, memoizeByText } from '../../../base/kernel/memoize';
import type { Kind } from '../kinds/kind';
import { disruptionBudgetCheck } from '../server/eviction';
import { formatGroupResource } from '../server/status';
import type { ApiServerState } from '../types';
import { alwaysDeny } from './alwaysDeny';
import { alwaysPullImages } from './alwaysPullImages';
import {
  certificateApproval,
  certificateSigning,
  certificateSubjectRestriction,
} from './certificates';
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
import type { AdmissionPlugin } from './plugin';
import { podNodeSelector } from './podNodeSelector';
import { podResizeValidator } from './podResizeValidator';
import { podSecurity } from './podSecurity';
import { podTolerationRestriction } from './podTolerationRestriction';
import { podTopologyLabels } from './podTopologyLabels';
import { priorityPlugin } from './priority';
import { resourceQuota } from './resourceQuota';
import { runtimeClass } from './runtimeClass';
import { serviceAccount } from './serviceAccount';
import { storageObjectInUseProtection } from './storageObjectInUseProtection';
import { taintNodesByCondition } from './taintNodesByCondition';
import { validatingAdmissionPolicy } from './validatingAdmissionPolicy';
import { mutatingAdmissionWebhook, validatingAdmissionWebhook } from './webhooks';

/**
 * All admission plugins in the order in which the server runs them, regardless of the order in its
 * flags (pkg/kubeapiserver/options/plugins.go).
 */
export const ADMISSION_PLUGINS: readonly AdmissionPlugin[] = [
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
  createUnmodeledPlugin('ImagePolicyWebhook'),
  podSecurity,
  podNodeSelector,
  priorityPlugin,
  defaultTolerationSeconds,
  podTolerationRestriction,
  createUnmodeledPlugin('EventRateLimit'),
  extendedResourceToleration,
  defaultStorageClass,
  storageObjectInUseProtection,
  createUnmodeledPlugin('OwnerReferencesPermissionEnforcement'),
  persistentVolumeClaimResize,
  runtimeClass,
  certificateApproval,
  certificateSigning,
  createUnmodeledPlugin('ClusterTrustBundleAttest'),
  certificateSubjectRestriction,
  defaultIngressClass,
  denyServiceExternalIPs,
  podTopologyLabels,
  podResizeValidator,
  createUnmodeledPlugin('MutatingAdmissionPolicy'),
  mutatingAdmissionWebhook,
  validatingAdmissionPolicy,
  validatingAdmissionWebhook,
  resourceQuota,
  alwaysDeny,
];

/** If enabled by name, the plugin warns on every write that it does nothing here. */
function createUnmodeledPlugin(name: string): AdmissionPlugin {
  const warnings = [`The admission plugin ${name} is not modeled, so it lets everything pass`];
  return { name, isOptional: true, validate: () => ({ warnings }) };
}

export type AdmissionPhase = 'mutate' | 'validate';
type WriteDescriptor = NonNullable<AdmissionPlugin['handles']>[number];

/** Returns the plugins that the flags enable for writes to an endpoint, by operation and phase. */
export function getEnabledPlugins({ options }: ApiServerState, kind: Kind, subresource: string) {
  return getEndpointPlugins(options)(kind)(subresource);
}

const getEndpointPlugins = memoizeByIdentity((options: ApiServerState['options']) => {
  const isEnabled = ({ name, isOptional }: AdmissionPlugin) =>
    isOptional
      ? options['enable-admission-plugins'].includes(name)
      : !options['disable-admission-plugins'].includes(name);
  const enabled = [...ADMISSION_PLUGINS.filter(isEnabled), disruptionBudgetCheck];
  return memoizeByIdentity((kind: Kind) =>
    memoizeByText((subresource) => {
      const endpoint = formatGroupResource(kind) + (subresource && `/${subresource}`);
      return {
        CREATE: selectPlugins(enabled, `CREATE ${endpoint}`),
        UPDATE: selectPlugins(enabled, `UPDATE ${endpoint}`),
        DELETE: selectPlugins(enabled, `DELETE ${endpoint}`),
      };
    }),
  );
});

function selectPlugins(
  enabled: readonly AdmissionPlugin[],
  write: WriteDescriptor,
): Readonly<Record<AdmissionPhase, readonly AdmissionPlugin[]>> {
  const plugins = enabled.filter(({ handles }) => handles?.includes(write) ?? true);
  return {
    mutate: plugins.filter((plugin) => 'mutate' in plugin),
    validate: plugins.filter((plugin) => 'validate' in plugin),
  };
}
