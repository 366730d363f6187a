import { autoscalerKind, firstAutoscalerKind } from './autoscalerKind';
import { budgetKind } from './budgetKind';
import { configMapKind, secretKind, serviceAccountKind } from './configKinds';
import { definitionKind } from './definitionKind';
import { deploymentKind } from './deploymentKind';
import { endpointSliceKind, endpointsKind } from './endpointKinds';
import { eventKind } from './eventKind';
import { flowSchemaKind, priorityLevelKind } from './flowKinds';
import { cronJobKind, jobKind } from './jobKinds';
import type { Kind } from './kind';
import { leaseKind } from './leaseKind';
import { namespaceKind } from './namespaceKind';
import { ingressClassKind, ingressKind, networkPolicyKind } from './networkKinds';
import { nodeKind } from './nodeKind';
import { podKind } from './podKind';
import { priorityClassKind } from './priorityClassKind';
import { limitRangeKind, resourceQuotaKind } from './quotaKinds';
import {
  clusterRoleBindingKind,
  clusterRoleKind,
  reviewKinds,
  roleBindingKind,
  roleKind,
} from './rbacKinds';
import { replicaSetKind } from './replicaSetKind';
import { runtimeClassKind } from './runtimeClassKind';
import { serviceKind } from './serviceKind';
import {
  controllerRevisionKind,
  daemonSetKind,
  replicationControllerKind,
  statefulSetKind,
} from './setKinds';
import {
  attachmentKind,
  claimKind,
  csiDriverKind,
  csiNodeKind,
  storageClassKind,
  volumeKind,
} from './storageKinds';
import {
  apiServiceKind,
  mutatingWebhookKind,
  policyBindingKind,
  policyKind,
  validatingWebhookKind,
} from './webhookKinds';

/** Everything that this API server serves, in the order in which discovery names it. */
export const KINDS: readonly Kind[] = [
  configMapKind,
  endpointsKind,
  eventKind,
  limitRangeKind,
  namespaceKind,
  nodeKind,
  claimKind,
  volumeKind,
  podKind,
  replicationControllerKind,
  resourceQuotaKind,
  secretKind,
  serviceAccountKind,
  serviceKind,
  apiServiceKind,
  controllerRevisionKind,
  daemonSetKind,
  deploymentKind,
  replicaSetKind,
  statefulSetKind,
  ...reviewKinds,
  autoscalerKind,
  cronJobKind,
  jobKind,
  ingressClassKind,
  ingressKind,
  networkPolicyKind,
  budgetKind,
  clusterRoleBindingKind,
  clusterRoleKind,
  roleBindingKind,
  roleKind,
  csiDriverKind,
  csiNodeKind,
  storageClassKind,
  attachmentKind,
  mutatingWebhookKind,
  policyKind,
  policyBindingKind,
  validatingWebhookKind,
  definitionKind,
  priorityClassKind,
  leaseKind,
  runtimeClassKind,
  endpointSliceKind,
  flowSchemaKind,
  priorityLevelKind,
];

/** With those that are only other versions of them. */
export const VERSIONS: readonly Kind[] = [...KINDS, firstAutoscalerKind];

const byPath = new Map(VERSIONS.map((one) => [`${one.apiVersion}/${one.resource}`, one]));

/** By `apps/v1` and `deployments`; null = it is not served. */
export function kindAt(apiVersion: string, resource: string): Kind | null {
  return byPath.get(`${apiVersion}/${resource}`) ?? null;
}

const byPrefix = new Map(KINDS.map((one) => [one.prefix, one]));

/** Whose object lies under a key of etcd; null = none that is served. */
export function kindOfKey(key: string): Kind | null {
  // A prefix has one part behind `/registry/`, or two.
  const first = key.indexOf('/', '/registry/'.length) + 1;
  return (
    byPrefix.get(key.slice(0, first)) ??
    byPrefix.get(key.slice(0, key.indexOf('/', first) + 1)) ??
    null
  );
}
