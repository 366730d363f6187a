/**
 * The API versions that Kubernetes has removed, and what replaces them
 * (kubernetes.io/docs/reference/using-api/deprecation-guide).
 */

import { KIND_VERSIONS } from '../../../control-plane/apiserver/kinds';

interface RemovedApi {
  readonly apiVersion: string;
  readonly kinds: readonly string[];
  /** The first minor release without it. */
  readonly removedIn: number;
  /** The API version to use; '' = the kind itself is gone. */
  readonly replacement: string;
}

const RBAC_KINDS = 'ClusterRole ClusterRoleBinding Role RoleBinding';
const FLOW_KINDS = 'FlowSchema PriorityLevelConfiguration';
const REVIEW_KINDS =
  'LocalSubjectAccessReview SelfSubjectAccessReview SelfSubjectRulesReview SubjectAccessReview';
const WEBHOOK_KINDS = 'MutatingWebhookConfiguration ValidatingWebhookConfiguration';

/** Without a last entry, the replacement is `v1` of the same group. */
const TABLE: readonly (readonly [string, string, number, string?])[] = [
  ['apps/v1beta1', 'ControllerRevision Deployment StatefulSet', 16],
  ['apps/v1beta2', 'ControllerRevision DaemonSet Deployment ReplicaSet StatefulSet', 16],
  ['extensions/v1beta1', 'DaemonSet Deployment ReplicaSet', 16, 'apps/v1'],
  ['extensions/v1beta1', 'NetworkPolicy', 16, 'networking.k8s.io/v1'],
  ['extensions/v1beta1', 'PodSecurityPolicy', 16, ''],
  ['extensions/v1beta1', 'Ingress', 22, 'networking.k8s.io/v1'],
  ['admissionregistration.k8s.io/v1beta1', WEBHOOK_KINDS, 22],
  ['apiextensions.k8s.io/v1beta1', 'CustomResourceDefinition', 22],
  ['apiregistration.k8s.io/v1beta1', 'APIService', 22],
  ['authentication.k8s.io/v1beta1', 'TokenReview', 22],
  ['authorization.k8s.io/v1beta1', REVIEW_KINDS, 22],
  ['certificates.k8s.io/v1beta1', 'CertificateSigningRequest', 22],
  ['coordination.k8s.io/v1beta1', 'Lease', 22],
  ['networking.k8s.io/v1beta1', 'Ingress IngressClass', 22],
  ['rbac.authorization.k8s.io/v1beta1', RBAC_KINDS, 22],
  ['scheduling.k8s.io/v1beta1', 'PriorityClass', 22],
  ['storage.k8s.io/v1beta1', 'CSIDriver CSINode StorageClass VolumeAttachment', 22],
  ['autoscaling/v2beta1', 'HorizontalPodAutoscaler', 25, 'autoscaling/v2'],
  ['batch/v1beta1', 'CronJob', 25],
  ['discovery.k8s.io/v1beta1', 'EndpointSlice', 25],
  ['events.k8s.io/v1beta1', 'Event', 25],
  ['node.k8s.io/v1beta1', 'RuntimeClass', 25],
  ['policy/v1beta1', 'PodDisruptionBudget', 25],
  ['policy/v1beta1', 'PodSecurityPolicy', 25, ''],
  ['autoscaling/v2beta2', 'HorizontalPodAutoscaler', 26, 'autoscaling/v2'],
  ['flowcontrol.apiserver.k8s.io/v1beta1', FLOW_KINDS, 26],
  ['storage.k8s.io/v1beta1', 'CSIStorageCapacity', 27],
  ['flowcontrol.apiserver.k8s.io/v1beta2', FLOW_KINDS, 29],
  ['flowcontrol.apiserver.k8s.io/v1beta3', FLOW_KINDS, 32],
];

export const REMOVED_APIS: readonly RemovedApi[] = TABLE.map(
  ([apiVersion, kinds, removedIn, replacement = apiVersion.replace(/\/.*/, '/v1')]) => ({
    apiVersion,
    kinds: kinds.split(' '),
    removedIn,
    replacement,
  }),
);

export function findRemovedApi(apiVersion: unknown, kind: unknown): RemovedApi | undefined {
  if (typeof kind !== 'string') return undefined;
  const api = REMOVED_APIS.find(
    (candidate) => candidate.apiVersion === apiVersion && candidate.kinds.includes(kind),
  );
  return api && { ...api, kinds: [kind] };
}

/** Returns the removed APIs at a request's path. `resource` is '' for a whole group version. */
export function findRemovedApisAt(path: string, resource: string): readonly RemovedApi[] {
  const [, apiVersion = ''] = /^(?:\/openapi\/v3)?\/apis\/([^/]+\/[^/]+)/.exec(path) ?? [];
  if (resource === '') return REMOVED_APIS.filter((api) => api.apiVersion === apiVersion);
  const kind =
    resource === 'podsecuritypolicies'
      ? 'PodSecurityPolicy'
      : KIND_VERSIONS.find((candidate) => candidate.resource === resource)?.kind;
  const api = findRemovedApi(apiVersion, kind);
  return api === undefined ? [] : [api];
}

/**
 * Adds the removed versions to the OpenAPI index. kubectl rejects a manifest of an unknown version
 * without naming it to the server. With these paths it first asks for that version's document, and
 * the 404 carries the warning.
 */
export function withRemovedApiPaths(index: object): object {
  const removedPaths = REMOVED_APIS.map(({ apiVersion }) => [
    `apis/${apiVersion}`,
    { serverRelativeURL: `/openapi/v3/apis/${apiVersion}` },
  ]);
  return { paths: { ...Object.fromEntries(removedPaths), ...Object(index).paths } };
}

/** A real cluster of a minor release before the removal would still serve the version. */
export function describeRemovedApi(
  { apiVersion, kinds, removedIn, replacement }: RemovedApi,
  clusterMinor: number,
): string {
  const subject = `${kinds.join(', ')} in ${apiVersion}`;
  const fact =
    clusterMinor < removedIn
      ? `A real cluster may serve ${subject} before 1.${removedIn}, but that version is not modeled`
      : `Kubernetes 1.${removedIn} removed ${subject}`;
  return `${fact}; use ${replacement === '' ? 'Pod Security Admission' : `apiVersion: ${replacement}`}`;
}
