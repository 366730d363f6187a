/** Applies `patches`, `patchesStrategicMerge` and `patchesJson6902` (kustomize api/internal/builtins). */

import { asFields, type Fields, isJsonObject } from '../../../../base/kernel/json';
import { omitKey } from '../../../../base/kernel/update';
import { applyJsonPatch } from '../../../../control-plane/apiserver/server/jsonPatch';
import {
  createInlineSource,
  type Entry,
  getChild,
  getItems,
  getText,
  isSet,
  listItems,
  parseDocuments,
  type Source,
} from './entries';
import { refuse } from './errors';
import { type FileSystem, loadFile } from './loader';
import { mergeObjects } from './mergeObjects';
import {
  findById,
  formatId,
  getId,
  parseObjects,
  type Resource,
  refuseIfHuge,
  rememberId,
  revise,
  withMetadata,
} from './resources';
import { selectTargets } from './selectors';

/** An item of `patchesStrategicMerge` is a path, or else the patch itself. */
export function isInlinePatch(text: string): boolean {
  return /\n|:\s|^\s*\{/.test(text);
}

/** Applies the patches that precede all other transformers. They may delete from `resources`. */
export function applyPatches(files: FileSystem, kustomization: Entry, resources: Resource[]): void {
  for (const entry of getItems(kustomization, 'patchesStrategicMerge')) {
    const isInline = isInlinePatch(String(entry.value));
    const source = isInline ? createInlineSource(entry) : loadFile(files, entry);
    const patches = parseObjects(source);
    if (patches.length === 0) refuse(entry, 'patch appears to be empty', 'field');
    for (const patch of patches)
      mergeInto(resources, findTarget(resources, patch), patch, getChild(entry, 'options'));
  }
  for (const entry of getItems(kustomization, 'patches')) {
    const source = loadPatch(files, entry);
    const [first] = parseDocuments(source);
    if (first === undefined && getChild(entry, 'target').value == null)
      refuse(entry, 'patch appears to be empty', 'field');
    if (first !== undefined && Array.isArray(first.value))
      for (const resource of selectJsonTargets(resources, entry)) {
        rememberId(resource);
        applyOperations(resource, first);
      }
    else applyMergePatches(resources, parseObjects(source), entry);
  }
}

/** These come after the namespace, names and labels have been set. */
export function applyJson6902Patches(
  files: FileSystem,
  kustomization: Entry,
  resources: readonly Resource[],
): void {
  for (const entry of getItems(kustomization, 'patchesJson6902')) {
    const target = getChild(entry, 'target');
    if (getText(target, 'name') === '') refuse(target, 'must specify the target name', 'target');
    const [operations] = parseDocuments(loadPatch(files, entry));
    if (operations === undefined || listItems(operations).length === 0)
      refuse(operations ?? entry, 'a JSON patch must be a list of operations', 'field');
    for (const resource of selectTargets(resources, target)) applyOperations(resource, operations);
  }
}

function loadPatch(files: FileSystem, entry: Entry): Source {
  const [hasPath, hasText] = [getText(entry, 'path') !== '', getText(entry, 'patch').trim() !== ''];
  if (hasPath && hasText) refuse(entry, "patch and path can't be set at the same time", 'field');
  if (!hasPath && !hasText) refuse(entry, 'must specify one of patch and path', 'field');
  return hasPath
    ? loadFile(files, getChild(entry, 'path'))
    : createInlineSource(getChild(entry, 'patch'));
}

function selectJsonTargets(resources: readonly Resource[], entry: Entry): Resource[] {
  const target = getChild(entry, 'target');
  if (target.value == null) refuse(entry, 'must specify a target for JSON patch', 'target');
  return selectTargets(resources, target);
}

function applyMergePatches(resources: Resource[], patches: readonly Entry[], entry: Entry): void {
  const [target, options] = [getChild(entry, 'target'), getChild(entry, 'options')];
  if (target.value != null && patches.length > 1)
    refuse(
      target,
      'Multiple Strategic-Merge Patches in one `patches` entry is not allowed to set `patches.target` field',
      'field',
    );
  for (const patch of patches) {
    const targets =
      target.value == null ? [findTarget(resources, patch)] : selectTargets(resources, target);
    for (const resource of targets) mergeInto(resources, resource, patch, options);
  }
}

function findTarget(resources: readonly Resource[], patch: Entry): Resource {
  const id = getId(asFields(patch.value));
  const [target, another] = findById(resources, id);
  if (target !== undefined && another === undefined) return target;
  const problem = `${target ? 'multiple' : 'no'} matches for Id ${formatId(id)}`;
  return refuse(patch, `${problem}; failed to find unique target for patch`, 'target');
}

function mergeInto(resources: Resource[], resource: Resource, patch: Entry, options: Entry): void {
  const merged = mergeObjects(resource, patch);
  if (merged === null) {
    resources.splice(resources.indexOf(resource), 1);
    return;
  }
  const [mayRename, mayChangeKind] = [
    isSet(options, 'allowNameChange'),
    isSet(options, 'allowKindChange'),
  ];
  if (mayRename || mayChangeKind) rememberId(resource);
  const { apiVersion, kind } = resource.manifest;
  const { name, namespace } = getId(resource.manifest);
  const metadata = {
    ...omitKey(asFields(merged.metadata), 'namespace'),
    ...(!mayRename && { name }),
    ...(namespace !== '' && { namespace }),
  };
  revise(resource, { ...merged, apiVersion, ...(!mayChangeKind && { kind }), metadata }, patch);
}

function applyOperations(resource: Resource, operations: Entry): void {
  let manifest: unknown = withBuildAnnotations(resource);
  for (const operation of listItems(operations)) {
    manifest = applyJsonPatch(manifest, [asFields(operation.value)]);
    if (!isJsonObject(manifest)) {
      const [op, path] = [getText(operation, 'op'), getText(operation, 'path')];
      const target = formatId(getId(resource.manifest));
      refuse(operation, `${op} operation does not apply to ${target}: ${path}`, 'operation');
    }
    revise(resource, manifest, operation);
    if (getText(operation, 'op') === 'copy') refuseIfHuge(resource, operation);
  }
}

/** Kustomize keeps its own notes in annotations, so a patch can add to a map that no file has. */
function withBuildAnnotations({ manifest, previousIds, needsHash }: Resource): Fields {
  const hasNotes = previousIds.length > 0 || needsHash;
  const { annotations } = asFields(manifest.metadata);
  return hasNotes && annotations == null ? withMetadata(manifest, { annotations: {} }) : manifest;
}
