/** Sets namespaces, names, replicas and images (kustomize api/internal/builtins). */

import { asArray, asFields, type Fields, isJsonObject } from '../../../../base/kernel/json';
import { type Entry, getChild, getItems, getText } from './entries';
import { refuse } from './errors';
import { editFields, type FieldSpec, mapItems } from './fieldSpecs';
import {
  getId,
  getOriginalId,
  isClusterScoped,
  listIds,
  type Resource,
  registerIds,
  rememberId,
  revise,
  withMetadata,
} from './resources';
import { compilePattern } from './selectors';

const NAMESPACE_FIELDS: readonly FieldSpec[] = [
  { version: 'v1', kind: 'Namespace', path: 'metadata/name' },
  { kind: 'APIService', path: 'spec/service/namespace', create: true },
  {
    kind: 'CustomResourceDefinition',
    path: 'spec/conversion/webhook/clientConfig/service/namespace',
  },
];
const SUBJECT_FIELDS: readonly FieldSpec[] = [
  { kind: 'RoleBinding', path: 'subjects' },
  { kind: 'ClusterRoleBinding', path: 'subjects' },
];
const KINDS_WITH_FIXED_NAMES = ['CustomResourceDefinition', 'APIService', 'Namespace'];
const SCALED_KINDS = ['Deployment', 'ReplicationController', 'ReplicaSet', 'StatefulSet'];
const IMAGE_FIELDS: readonly FieldSpec[] = ['spec', 'spec/template/spec'].flatMap((pod) =>
  ['containers/image', 'initContainers/image', 'volumes/image/reference'].map((field) => ({
    path: `${pod}/${field}`,
  })),
);

export function setNamespace(kustomization: Entry, resources: readonly Resource[]): void {
  const [namespace, cause] = [
    getText(kustomization, 'namespace'),
    getChild(kustomization, 'namespace'),
  ];
  if (namespace === '') return;
  // Other subjects follow their ServiceAccount, if the build has it.
  const moveDefaultAccount = (subject: unknown) =>
    isJsonObject(subject) && subject.name === 'default' ? { ...subject, namespace } : subject;
  for (const resource of resources) {
    rememberId(resource);
    if (!isClusterScoped(getId(resource.manifest)))
      revise(resource, withMetadata(resource.manifest, { namespace }), cause);
    editFields(resource, NAMESPACE_FIELDS, cause, () => namespace);
    editFields(resource, SUBJECT_FIELDS, cause, (subjects) =>
      mapItems(asArray(subjects), moveDefaultAccount),
    );
  }
  registerIds(new Set(), resources, cause);
}

export function addNameAffixes(kustomization: Entry, resources: readonly Resource[]): void {
  for (const field of ['namePrefix', 'nameSuffix']) {
    const [affix, isPrefix] = [getText(kustomization, field), field === 'namePrefix'];
    if (affix === '') continue;
    for (const resource of resources) {
      if (KINDS_WITH_FIXED_NAMES.includes(getOriginalId(resource).kind)) continue;
      const { name } = getId(resource.manifest);
      rememberId(resource);
      (isPrefix ? resource.prefixes : resource.suffixes).push(affix);
      const renamed = withMetadata(resource.manifest, {
        name: isPrefix ? affix + name : name + affix,
      });
      revise(resource, renamed, getChild(kustomization, field));
    }
  }
}

export function setReplicas(kustomization: Entry, resources: readonly Resource[]): void {
  for (const entry of getItems(kustomization, 'replicas')) {
    const [name, count] = [getText(entry, 'name'), getChild(entry, 'count')];
    const targets = resources.filter((resource) =>
      listIds(resource).some((id) => id.name === name && SCALED_KINDS.includes(id.kind)),
    );
    if (targets.length === 0)
      refuse(
        entry,
        `resource with name ${name} does not match a config with the following GVK [${SCALED_KINDS.join(' ')}]`,
        'target',
      );
    for (const resource of targets)
      editFields(
        resource,
        [{ path: 'spec/replicas', create: true }],
        count,
        () => count.value ?? 0,
      );
  }
}

export function setImages(kustomization: Entry, resources: readonly Resource[]): void {
  for (const entry of getItems(kustomization, 'images', 'imageTags')) {
    const pattern = String.raw`^${getText(entry, 'name')}(:[\w.{}-]*)?(@sha256:[\w.{}-]*)?$`;
    const isNamed = compilePattern(getChild(entry, 'name'), pattern);
    const update = (image: unknown) =>
      typeof image === 'string' && isNamed(image) ? changeImage(image, entry) : image;
    for (const resource of resources) {
      if (resource.manifest.kind === 'CustomResourceDefinition') continue;
      // Kustomize makes both passes, so it adds a `tagSuffix` twice.
      revise(resource, editContainerImages(resource.manifest, update) as Fields, entry);
      editFields(resource, IMAGE_FIELDS, entry, update);
    }
  }
}

/** Finds containers at any depth, so also in a custom resource. */
function editContainerImages(value: unknown, update: (image: unknown) => unknown): unknown {
  if (Array.isArray(value)) return mapItems(value, (item) => editContainerImages(item, update));
  if (!isJsonObject(value)) return value;
  function editContainer(container: unknown): unknown {
    const { image } = asFields(container);
    const updated = update(image);
    return updated === image ? container : { ...asFields(container), image: updated };
  }
  let edited = value;
  for (const [key, before] of Object.entries(value)) {
    const after =
      (key === 'containers' || key === 'initContainers') && Array.isArray(before)
        ? mapItems(before, editContainer)
        : editContainerImages(before, update);
    if (after !== before) edited = { ...edited, [key]: after };
  }
  return edited;
}

function changeImage(image: string, entry: Entry): string {
  // A colon before the first slash belongs to the registry's port.
  const [, name = '', oldTag = '', oldDigest = ''] =
    /^((?:[^/]+\/)?[^:@]*)(?::([^@]*))?(?:@(.*))?$/s.exec(image) ?? [];
  let [tag, digest] = [getText(entry, 'newTag'), getText(entry, 'digest')];
  if (tag === '' && digest === '') {
    const suffix = getText(entry, 'tagSuffix');
    [tag, digest] = [oldTag + suffix, suffix === '' ? oldDigest : ''];
  }
  return (getText(entry, 'newName') || name) + (tag && `:${tag}`) + (digest && `@${digest}`);
}
