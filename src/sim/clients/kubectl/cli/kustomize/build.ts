/**
 * Builds a kustomization in the order of Kustomize 5.7 (api/internal/target).
 *
 * Simplified: A patch's list item without its merge key is refused, where Kustomize empties the
 * list. An unquoted key such as `on` or `y` is read as `true`.
 */

import { asFields, type Fields, isJsonObject } from '../../../../base/kernel/json';
import { omitKey } from '../../../../base/kernel/update';
import type { Manifest } from '../../../../kube/api/types';
import { normalizePath } from '../manifestFiles';
import { createFileSource, type Entry, getItems, getText } from './entries';
import { type Refusal, RefusalError, refuse } from './errors';
import { runGenerators } from './generators';
import { listDeprecations, readKustomization } from './kustomization';
import { setLabelsAndAnnotations } from './labels';
import {
  type FileSystem,
  isInFolder,
  KUSTOMIZATION_NAMES,
  loadFile,
  refuseRemote,
  resolvePath,
} from './loader';
import { locateField } from './locateField';
import { hashGenerated } from './nameHash';
import { updateReferences } from './nameReferences';
import { refuseRepeatedKeys } from './objectYaml';
import { applyJson6902Patches, applyPatches } from './patches';
import { applyReplacements } from './replacements';
import {
  createResource,
  getId,
  parseObjects,
  type Resource,
  registerIds,
  rememberId,
  revise,
  withMetadata,
} from './resources';
import { toStrings } from './selectors';
import { sortResources } from './sortResources';
import { addNameAffixes, setImages, setNamespace, setReplicas } from './transformers';

export interface BuiltObject {
  readonly manifest: Manifest;
  /** Finds the line that set a field. The empty path is the object's own start. */
  locate(field: readonly (string | number)[]): { readonly file: string; readonly line: number };
}

export type BuildResult =
  | { readonly objects: readonly BuiltObject[]; readonly warnings: readonly string[] }
  | { readonly refusal: Refusal };

interface Build {
  readonly files: FileSystem;
  readonly warnings: string[];
  folders: number;
  objects: number;
}

type Place = Pick<Entry, 'file' | 'line' | 'field'>;

/** Folders that include the next one twice would double the work with each level. */
const MAX_FOLDERS = 200;
const MAX_OBJECTS = 5_000;
const LOCAL_CONFIG = 'config.kubernetes.io/local-config';
const NO_PLACE: Place = { file: '', line: 0, field: '' };

export function buildFolder(files: FileSystem, folder: string): BuildResult {
  const build: Build = { files, warnings: [], folders: 0, objects: 0 };
  try {
    refuseRemote(NO_PLACE, folder);
    const kustomization = loadKustomization(build, normalizePath(folder), NO_PLACE);
    const resources: Resource[] = [];
    accumulate(build, kustomization, resources, []);
    for (const resource of resources) addNameHash(resource);
    updateReferences(resources);
    const kept = resources.filter((resource) => !isLocalConfig(resource));
    registerIds(new Set(), kept, kustomization);
    const objects = sortResources(kustomization, kept).map(toBuiltObject);
    return { objects, warnings: build.warnings };
  } catch (error) {
    if (error instanceof RefusalError) return { refusal: error.refusal };
    throw error;
  }
}

/** `namedAt` is where the folder is included. */
function loadKustomization(build: Build, folder: string, namedAt: Place): Entry {
  build.folders += 1;
  if (build.folders > MAX_FOLDERS)
    refuse(namedAt, `Orrery builds at most ${MAX_FOLDERS} folders`, 'tooLarge');
  const [source, another] = KUSTOMIZATION_NAMES.flatMap((name) => {
    const file = normalizePath(`${folder || '.'}/${name}`);
    const text = build.files.read(file);
    return text === undefined ? [] : createFileSource(file, text);
  });
  if (source === undefined)
    refuse(
      namedAt,
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${folder || '.'}'`,
      'path',
    );
  if (another !== undefined)
    refuse(
      { file: another.file, line: 1, field: '' },
      `Found multiple kustomization files under: ${folder || '.'}`,
      'oneFile',
    );
  const kustomization = readKustomization(source);
  build.warnings.push(...listDeprecations(kustomization));
  return kustomization;
}

/**
 * Adds a kustomization's objects to `resources`, and changes all of them. Only a Component starts
 * with any. `parents` are the folders that include this one.
 */
function accumulate(
  build: Build,
  kustomization: Entry,
  resources: Resource[],
  parents: readonly string[],
): void {
  const { files } = build;
  const folders = [...parents, resolvePath(kustomization.file, '.')];
  const keys = new Set<string>();
  registerIds(keys, resources, kustomization);
  for (const entry of getItems(kustomization, 'resources', 'bases')) {
    const added = loadResources(build, entry, folders);
    registerIds(keys, added, entry);
    resources.push(...added);
  }
  runGenerators(files, kustomization, resources);
  for (const entry of getItems(kustomization, 'components'))
    accumulate(build, loadIncluded(build, entry, folders, true), resources, folders);
  applyPatches(files, kustomization, resources);
  setNamespace(kustomization, resources);
  addNameAffixes(kustomization, resources);
  setLabelsAndAnnotations(kustomization, resources);
  applyJson6902Patches(files, kustomization, resources);
  setReplicas(kustomization, resources);
  setImages(kustomization, resources);
  applyReplacements(files, kustomization, resources);
}

function loadResources(build: Build, entry: Entry, folders: readonly string[]): Resource[] {
  if (build.files.isFolder(resolvePath(entry.file, String(entry.value)))) {
    const resources: Resource[] = [];
    accumulate(build, loadIncluded(build, entry, folders, false), resources, folders);
    return resources;
  }
  const objects = parseObjects(loadFile(build.files, entry));
  for (const object of objects) refuseRepeatedKeys(object);
  build.objects += objects.length;
  if (build.objects > MAX_OBJECTS)
    refuse(entry, `Orrery builds at most ${MAX_OBJECTS} objects`, 'tooLarge');
  return objects.map((object) => createResource(asFields(object.value), object));
}

function loadIncluded(
  build: Build,
  entry: Entry,
  folders: readonly string[],
  isComponent: boolean,
): Entry {
  const name = String(entry.value);
  const folder = resolvePath(entry.file, name);
  refuseRemote(entry, name);
  if (!build.files.isFolder(folder)) refuse(entry, `${name}: no such directory`, 'path', folder);
  const visited = folders.find((parent) => isInFolder(parent, folder));
  if (visited !== undefined)
    refuse(
      entry,
      `cycle detected: candidate root '${folder || '.'}' contains visited root '${visited || '.'}'`,
      'cycle',
    );
  const kustomization = loadKustomization(build, folder, entry);
  if (isComponent !== (getText(kustomization, 'kind') === 'Component'))
    refuse(
      entry,
      `expected kind ${isComponent ? '' : '!= '}'Component' for path '${folder}'`,
      'component',
    );
  return kustomization;
}

function addNameHash(resource: Resource): void {
  if (!resource.needsHash) return;
  const { manifest, revisions } = resource;
  const name = `${getId(manifest).name}-${hashGenerated(manifest)}`;
  rememberId(resource);
  revise(resource, withMetadata(manifest, { name }), revisions[0].cause);
}

function isLocalConfig({ manifest }: Resource): boolean {
  return (toStrings(asFields(manifest.metadata).annotations)[LOCAL_CONFIG] ?? 'false') !== 'false';
}

function toBuiltObject(resource: Resource): BuiltObject {
  const written = asFields(resource.manifest.metadata);
  const annotations = toStrings(written.annotations);
  const metadata: Fields = {
    ...omitKey(written, 'annotations'),
    ...(Object.keys(annotations).length > 0 && { annotations }),
  };
  return {
    manifest: fillEmptyFields({ ...resource.manifest, metadata }) as Manifest,
    locate(field) {
      const { file, line } = locateField(resource, field);
      return { file, line };
    },
  };
}

/** A field without a value is null in the output. */
function fillEmptyFields(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(fillEmptyFields);
  if (!isJsonObject(value)) return value ?? null;
  return Object.fromEntries(
    Object.entries(value).map(([key, field]) => [key, fillEmptyFields(field)]),
  );
}
