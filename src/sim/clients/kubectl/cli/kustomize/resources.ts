/** The objects of a build, with the names that they had before (kustomize api/resource). */

import { asFields, type Fields, getOwn, isJsonObject } from '../../../../base/kernel/json';
import { type Entry, getChild, getItems, parseDocuments, type Source } from './entries';
import { refuse } from './errors';
import { readAsObject } from './objectYaml';

export interface ResourceId {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  /** '' if it is not set. */
  readonly namespace: string;
  readonly name: string;
}

/** An object as a file, a patch or a field of a kustomization has left it. */
export interface Revision {
  readonly manifest: Fields;
  readonly cause: Entry;
}

export interface Resource {
  manifest: Fields;
  /** Oldest first. The last one has `manifest`. */
  readonly revisions: [Revision, ...Revision[]];
  /** Oldest first. Patches and references may still use them. */
  readonly previousIds: ResourceId[];
  readonly prefixes: string[];
  readonly suffixes: string[];
  needsHash: boolean;
}

/** The kinds that Kustomize's built-in schema knows to have no namespace. */
const CLUSTER_KINDS: Readonly<Record<string, readonly string[]>> = {
  v1: ['ComponentStatus', 'Namespace', 'Node', 'PersistentVolume'],
  'admissionregistration.k8s.io/v1': [
    'MutatingWebhookConfiguration',
    'ValidatingWebhookConfiguration',
  ],
  'apiextensions.k8s.io/v1': ['CustomResourceDefinition'],
  'apiregistration.k8s.io/v1': ['APIService'],
  'certificates.k8s.io/v1': ['CertificateSigningRequest'],
  'networking.k8s.io/v1': ['IngressClass'],
  'node.k8s.io/v1': ['RuntimeClass'],
  'policy/v1': ['PodSecurityPolicy'],
  'rbac.authorization.k8s.io/v1': ['ClusterRole', 'ClusterRoleBinding'],
  'scheduling.k8s.io/v1': ['PriorityClass'],
  'storage.k8s.io/v1': ['CSIDriver', 'CSINode', 'StorageClass', 'VolumeAttachment'],
};

const MAX_OBJECT_CHARS = 3_000_000;

export function createResource(manifest: Fields, cause: Entry): Resource {
  const revisions: [Revision] = [{ manifest, cause }];
  return { manifest, revisions, previousIds: [], prefixes: [], suffixes: [], needsHash: false };
}

export function revise(resource: Resource, manifest: Fields, cause: Entry): void {
  if (manifest === resource.manifest) return;
  resource.manifest = manifest;
  resource.revisions.push({ manifest, cause });
}

/** Copies of a field into itself would double an object with each step. */
export function refuseIfHuge({ manifest }: Resource, cause: Entry): void {
  if (JSON.stringify(manifest).length > MAX_OBJECT_CHARS)
    refuse(cause, `Orrery builds objects of at most ${MAX_OBJECT_CHARS} characters`, 'field');
}

export function withMetadata(manifest: Fields, fields: Fields): Fields {
  return { ...manifest, metadata: { ...asFields(manifest.metadata), ...fields } };
}

/** Call it before a change that may rename the resource. */
export function rememberId(resource: Resource): void {
  resource.previousIds.push(getId(resource.manifest));
}

export function getId({ apiVersion, kind, metadata }: Fields): ResourceId {
  const [version = '', group = ''] = String(apiVersion ?? '')
    .split('/')
    .reverse();
  const { name, namespace } = asFields(metadata);
  return {
    group,
    version,
    kind: String(kind ?? ''),
    namespace: String(namespace ?? ''),
    name: String(name ?? ''),
  };
}

/** The original id comes first, and the current one last. */
export function listIds({ previousIds, manifest }: Resource): ResourceId[] {
  return [...previousIds, getId(manifest)];
}

export function getOriginalId({ previousIds, manifest }: Resource): ResourceId {
  return previousIds[0] ?? getId(manifest);
}

export function isClusterScoped({ group, version, kind }: ResourceId): boolean {
  const apiVersion = [group, version.replace('beta1', '')].filter(Boolean).join('/');
  return getOwn(CLUSTER_KINDS, apiVersion)?.includes(kind) ?? false;
}

export function getEffectiveNamespace(id: ResourceId): string {
  return isClusterScoped(id) ? '_non_namespaceable_' : id.namespace || 'default';
}

/** Equal for two ids of the same object. */
export function getKey(id: ResourceId): string {
  return formatId({ ...id, namespace: getEffectiveNamespace(id) });
}

export function formatId({ group, version, kind, namespace, name }: ResourceId): string {
  return `${kind}.${version || '[noVer]'}.${group || '[noGrp]'}/${name}.${namespace || '[noNs]'}`;
}

/** Finds the resources that have or had an id. */
export function findById(resources: readonly Resource[], id: ResourceId): Resource[] {
  const isSame = (other: ResourceId) => other.name === id.name && getKey(other) === getKey(id);
  return resources.filter((resource) => listIds(resource).some(isSame));
}

/** `keys` has those of the resources so far, and gets the new ones. `cause` has added them. */
export function registerIds(keys: Set<string>, added: readonly Resource[], cause: Entry): void {
  for (const { manifest } of added) {
    const id = getId(manifest);
    if (keys.has(getKey(id)))
      refuse(
        cause,
        `may not add resource with an already registered id: ${formatId(id)}`,
        'duplicate',
      );
    keys.add(getKey(id));
  }
}

/** Reads the objects of a file or a strategic merge patch, with the items of a List in its place. */
export function parseObjects(source: Source): Entry[] {
  return parseDocuments(source).map(readAsObject).flatMap(listObjects);
}

function listObjects(entry: Entry): Entry[] {
  const { value } = entry;
  if (!isJsonObject(value)) refuse(entry, 'a document must be a mapping', 'object');
  if (Object.keys(value).length === 0) return [];
  const { kind, name } = getId(value);
  if (kind.endsWith('List') && 'items' in value)
    return getItems(entry, 'items').flatMap(listObjects);
  if (kind === '') refuse(entry, 'missing kind in object', 'object');
  if (name === '')
    refuse(getChild(entry, 'metadata'), `missing metadata.name in object ${kind}`, 'object');
  return [entry];
}
