import { autoscalerKind, autoscalerV1Kind } from './autoscalerKind';
import { budgetKind } from './budgetKind';
import { configMapKind, secretKind, serviceAccountKind } from './configKinds';
import { crdKind } from './crdKind';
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

/** All built-in kinds that the API server serves, in discovery order. */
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
  crdKind,
  priorityClassKind,
  leaseKind,
  runtimeClassKind,
  endpointSliceKind,
  flowSchemaKind,
  priorityLevelKind,
];

/** The built-in kinds plus their additional API versions. */
export const KIND_VERSIONS: readonly Kind[] = [...KINDS, autoscalerV1Kind];

const kindsByPath = new Map(
  KIND_VERSIONS.map((kind) => [`${kind.apiVersion}/${kind.resource}`, kind]),
);

/** Looks up a kind by, for example, `apps/v1` and `deployments`; null = not served. */
export function findKindByResource(apiVersion: string, resource: string): Kind | null {
  return kindsByPath.get(`${apiVersion}/${resource}`) ?? null;
}

const kindsByPrefix = new Map(KINDS.map((kind) => [kind.prefix, kind]));

/** Returns the built-in kind stored under an etcd key, or null. */
export function findKindByEtcdKey(key: string): Kind | null {
  // A prefix has one or two segments after `/registry/`.
  const first = key.indexOf('/', '/registry/'.length) + 1;
  return (
    kindsByPrefix.get(key.slice(0, first)) ??
    kindsByPrefix.get(key.slice(0, key.indexOf('/', first) + 1)) ??
    null
  );
}
