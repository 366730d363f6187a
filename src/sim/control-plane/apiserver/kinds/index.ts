import { autoscalerKind, autoscalerV1Kind } from './autoscalerKind';
import { budgetKind } from './budgetKind';
import { certificateRequestKind } from './certificateKind';
import { componentStatusKind } from './componentStatusKind';
import { configMapKind, secretKind, serviceAccountKind } from './configKinds';
import { crdKind } from './crdKind';
import { deploymentKind } from './deploymentKind';
import {
  deviceClassKind,
  resourceClaimKind,
  resourceClaimTemplateKind,
  resourceSliceKind,
} from './deviceKinds';
import { endpointSliceKind, endpointsKind } from './endpointKinds';
import { eventKind, eventsApiKind } from './eventKind';
import { flowSchemaKind, priorityLevelKind } from './flowKinds';
import { cronJobKind, jobKind } from './jobKinds';
import { defineKind, type Kind } from './kind';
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
  ipAddressKind,
  podTemplateKind,
  serviceCidrKind,
  storageCapacityKind,
  volumeAttributesClassKind,
} from './storedOnlyKinds';
import {
  apiServiceKind,
  mutatingWebhookKind,
  policyBindingKind,
  policyKind,
  validatingWebhookKind,
} from './webhookKinds';

/** Kinds that real components list at startup and that no simulated one reads until there is an object. */
export const STORED_ONLY_KINDS: readonly Kind[] = [
  podTemplateKind,
  certificateRequestKind,
  ipAddressKind,
  serviceCidrKind,
  storageCapacityKind,
  volumeAttributesClassKind,
  deviceClassKind,
  resourceClaimKind,
  resourceClaimTemplateKind,
  resourceSliceKind,
];

/** Kinds that discovery lists, and that have no storage of their own. */
export const UNSERVED_KINDS: readonly Kind[] = [
  defineKind({
    apiVersion: 'v1',
    kind: 'Binding',
    resource: 'bindings',
    isNamespaced: true,
    subresources: [],
    verbs: ['create'],
  }),
  componentStatusKind,
];

/** All built-in kinds that the API server serves. */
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
  ...STORED_ONLY_KINDS,
];

/** All built-in kinds in all their API versions, as discovery lists them. */
export const KIND_VERSIONS: readonly Kind[] = [
  ...KINDS,
  autoscalerV1Kind,
  eventsApiKind,
  ...UNSERVED_KINDS,
];

const kindsByPath = new Map(
  KIND_VERSIONS.filter((kind) => !UNSERVED_KINDS.includes(kind)).map((kind) => [
    `${kind.apiVersion}/${kind.resource}`,
    kind,
  ]),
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
