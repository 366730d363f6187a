/** Makes references follow the objects that a build has renamed (kustomize api/filters/nameref). */

import { asArray, asFields, isJsonObject } from '../../../../base/kernel/json';
import { refuse } from './errors';
import { editFields, type FieldSpec, mapItems, matchesGvk } from './fieldSpecs';
import {
  formatId,
  getEffectiveNamespace,
  getId,
  getOriginalId,
  isClusterScoped,
  type Resource,
} from './resources';

const POD_SPECS: Readonly<Record<string, string>> = {
  Pod: 'spec',
  PodTemplate: 'template/spec',
  Deployment: 'spec/template/spec',
  ReplicaSet: 'spec/template/spec',
  ReplicationController: 'spec/template/spec',
  DaemonSet: 'spec/template/spec',
  StatefulSet: 'spec/template/spec',
  Job: 'spec/template/spec',
  CronJob: 'spec/jobTemplate/spec/template/spec',
};

function inKind(kind: string, ...paths: string[]): FieldSpec[] {
  return paths.map((path) => ({ kind, path }));
}

/** Kustomize's own list overlooks some kinds for each field, so those keep the old name. */
function inPods(overlooked: readonly string[], ...paths: string[]): FieldSpec[] {
  return Object.entries(POD_SPECS)
    .filter(([kind]) => !overlooked.includes(kind))
    .flatMap(([kind, spec]) => inKind(kind, ...paths.map((path) => `${spec}/${path}`)));
}

function listDataReferences(source: 'configMap' | 'secret', ...paths: string[]): FieldSpec[] {
  const variables = ['containers', 'initContainers'].flatMap((list) => [
    `${list}/env/valueFrom/${source}KeyRef/name`,
    `${list}/envFrom/${source}Ref/name`,
  ]);
  const projected = `volumes/projected/sources/${source}/name`;
  return [
    ...inPods(['ReplicationController'], ...variables, projected, ...paths),
    ...inKind('Role', 'rules/resourceNames'),
    ...inKind('ClusterRole', 'rules/resourceNames'),
  ];
}

const SCALE_TARGET = inKind('HorizontalPodAutoscaler', 'spec/scaleTargetRef/name');
const NGINX_ANNOTATION = String.raw`metadata/annotations/nginx.ingress.kubernetes.io\/`;
const TEMPLATE_KINDS = ['PodTemplate', 'ReplicaSet'];

/** The fields that name an object, by its kind. */
const REFERENCES: Readonly<Record<string, readonly FieldSpec[]>> = {
  Deployment: SCALE_TARGET,
  ReplicationController: SCALE_TARGET,
  ReplicaSet: SCALE_TARGET,
  StatefulSet: SCALE_TARGET,
  ConfigMap: [
    ...listDataReferences('configMap', 'volumes/configMap/name'),
    ...inKind('Ingress', `${NGINX_ANNOTATION}fastcgi-params-configmap`),
  ],
  Secret: [
    ...listDataReferences('secret', 'volumes/secret/secretName', 'imagePullSecrets/name'),
    ...inKind(
      'Ingress',
      'spec/tls/secretName',
      String.raw`metadata/annotations/ingress.kubernetes.io\/auth-secret`,
      `${NGINX_ANNOTATION}auth-secret`,
      `${NGINX_ANNOTATION}auth-tls-secret`,
    ),
    ...inKind('ServiceAccount', 'imagePullSecrets/name'),
    ...inKind(
      'StorageClass',
      'parameters/secretName',
      'parameters/adminSecretName',
      'parameters/userSecretName',
      'parameters/secretRef',
    ),
    ...inKind('Service', 'spec/template/spec/containers/env/valueFrom/secretKeyRef/name'),
    ...inKind('PersistentVolume', 'spec/azureFile/secretName'),
  ],
  Service: [
    ...inKind('StatefulSet', 'spec/serviceName'),
    ...inKind(
      'Ingress',
      'spec/rules/http/paths/backend/service/name',
      'spec/rules/http/paths/backend/serviceName',
      'spec/defaultBackend/service/name',
      'spec/backend/serviceName',
    ),
    ...inKind('APIService', 'spec/service/name'),
    ...inKind('ValidatingWebhookConfiguration', 'webhooks/clientConfig/service'),
    ...inKind('MutatingWebhookConfiguration', 'webhooks/clientConfig/service'),
  ],
  Role: inKind('RoleBinding', 'roleRef/name'),
  ClusterRole: [
    ...inKind('RoleBinding', 'roleRef/name'),
    ...inKind('ClusterRoleBinding', 'roleRef/name'),
  ],
  ServiceAccount: [
    ...inKind('RoleBinding', 'subjects'),
    ...inKind('ClusterRoleBinding', 'subjects'),
    ...inPods(TEMPLATE_KINDS, 'serviceAccountName'),
  ],
  PersistentVolumeClaim: inPods(TEMPLATE_KINDS, 'volumes/persistentVolumeClaim/claimName'),
  PersistentVolume: [
    ...inKind('PersistentVolumeClaim', 'spec/volumeName'),
    ...inKind('ClusterRole', 'rules/resourceNames'),
  ],
  StorageClass: [
    ...inKind('PersistentVolume', 'spec/storageClassName'),
    ...inKind('PersistentVolumeClaim', 'spec/storageClassName'),
    ...inKind('StatefulSet', 'spec/volumeClaimTemplates/spec/storageClassName'),
  ],
  PriorityClass: inPods(TEMPLATE_KINDS, 'priorityClassName'),
  ValidatingAdmissionPolicy: inKind('ValidatingAdmissionPolicyBinding', 'spec/policyName'),
};

export function updateReferences(resources: readonly Resource[]): void {
  for (const [kind, specs] of Object.entries(REFERENCES)) {
    const renamed = indexByPreviousName(resources, kind);
    if (renamed.size === 0) continue;
    for (const referrer of resources) {
      const { roleRef } = referrer.manifest;
      if (/Role$/.test(kind) && asFields(roleRef).kind !== kind) continue;
      const [{ cause }] = referrer.revisions;
      editFields(referrer, specs, cause, (field) => updateField(field, referrer, renamed));
    }
  }
}

function indexByPreviousName(
  resources: readonly Resource[],
  kind: string,
): Map<unknown, Resource[]> {
  const index = new Map<unknown, Resource[]>();
  for (const resource of resources) {
    if (!resource.previousIds.some((id) => matchesGvk({ kind }, id))) continue;
    for (const name of new Set(resource.previousIds.map((id) => id.name)))
      index.set(name, [...(index.get(name) ?? []), resource]);
  }
  return index;
}

/** A field has a name, a name with a namespace, or a list of either. */
function updateField(
  field: unknown,
  referrer: Resource,
  renamed: ReadonlyMap<unknown, readonly Resource[]>,
): unknown {
  if (Array.isArray(field)) return mapItems(field, (item) => updateField(item, referrer, renamed));
  const isMapping = isJsonObject(field);
  const visible = (renamed.get(isMapping ? field.name : field) ?? []).filter((candidate) =>
    isVisible(candidate, referrer),
  );
  const candidates = isMapping ? filterByNamespace(visible, field.namespace) : visible;
  const ids = narrowByAffixes(candidates, referrer).map(({ manifest }) => getId(manifest));
  const [id] = ids;
  if (id === undefined) return field;
  const { name, namespace } = id;
  if (ids.some((other) => other.name !== name || (isMapping && other.namespace !== namespace)))
    refuse(
      referrer.revisions[0].cause,
      `found multiple possible referrals: ${ids.map(formatId).join(', ')}`,
      'ambiguous',
    );
  return isMapping ? { ...field, name, ...(namespace !== '' && { namespace }) } : name;
}

/** Only a RoleBinding's subjects reach into another namespace. */
function isVisible(candidate: Resource, { manifest }: Resource): boolean {
  const [id, referrer] = [getId(candidate.manifest), getId(manifest)];
  if (isClusterScoped(id) || isClusterScoped(referrer)) return true;
  if (getEffectiveNamespace(id) === getEffectiveNamespace(referrer)) return true;
  return (
    id.kind === 'ServiceAccount' &&
    asArray(manifest.subjects).some((subject) => asFields(subject).namespace === id.namespace)
  );
}

function filterByNamespace(candidates: readonly Resource[], namespace: unknown) {
  if (namespace === undefined) return candidates;
  const original = candidates.filter(
    (resource) => getEffectiveNamespace(getOriginalId(resource)) === namespace,
  );
  return original.length > 0
    ? original
    : candidates.filter(({ manifest }) => getEffectiveNamespace(getId(manifest)) === namespace);
}

/** If a base is included twice, each copy refers to the objects with its own prefix and suffix. */
function narrowByAffixes(candidates: readonly Resource[], referrer: Resource): readonly Resource[] {
  const keep = (list: readonly Resource[], allowsNone: boolean) =>
    list.filter(
      ({ prefixes, suffixes }) =>
        haveSameEnd(prefixes, referrer.prefixes, allowsNone) &&
        haveSameEnd(suffixes, referrer.suffixes, allowsNone),
    );
  if (candidates.length <= 1) return candidates;
  const likely = keep(candidates, true);
  return likely.length > 1 ? keep(likely, false) : likely;
}

function haveSameEnd(a: readonly string[], b: readonly string[], allowsNone: boolean): boolean {
  const shared = Math.min(a.length, b.length);
  if (shared === 0) return allowsNone || a.length === b.length;
  return a.slice(-shared).join() === b.slice(-shared).join();
}
