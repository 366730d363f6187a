/** Lists the kustomizations of an app, and builds the one that runs. */

import { type BuiltObject, buildFolder } from '../../sim/clients/kubectl/cli/kustomize/build';
import type { Refusal } from '../../sim/clients/kubectl/cli/kustomize/errors';
import { type FileSystem, resolvePath } from '../../sim/clients/kubectl/cli/kustomize/loader';
import { getId } from '../../sim/clients/kubectl/cli/kustomize/resources';
import type { ManifestDocument, ManifestFile } from '../read/manifestDocuments';
import { getAnyCase, isKustomization, splitSections } from './kustomizationSections';
import { listNamedPaths } from './namedFiles';
import { toSafeFileName } from './sortFiles';
import { WORKLOAD_KINDS } from './workloads';

export interface Overlay {
  /** The name of its kustomization file. */
  readonly file: string;
  /** Another kustomization includes it. */
  readonly isBase: boolean;
}

export interface BuiltOverlay {
  readonly file: string;
  /** Empty if it was refused. */
  readonly documents: readonly ManifestDocument[];
  readonly refusal: Refusal | null;
}

/** A repository of many apps has hundreds, and each would be built. */
export const MAX_COMPARED_OVERLAYS = 20;
const LOCAL_OVERLAY = /\b(?:dev|development|local|minikube|kind)\b[^/]*\/[^/]*$/i;

/** Lists the kustomizations that can be built on their own, with the bases last. */
export function listOverlays(files: readonly ManifestFile[]): Overlay[] {
  const kustomizations = files.filter(isKustomization);
  const included = new Set(
    kustomizations.flatMap((file) =>
      listNamedPaths(file)
        .map(({ path }) => path)
        .filter((path) => path !== getFolder(file.name)),
    ),
  );
  const apps = kustomizations.filter((file) => !isComponent(file));
  return (apps.length > 0 ? apps : kustomizations)
    .map(({ name }) => ({ file: name, isBase: included.has(getFolder(name)) }))
    .sort((a, b) => Number(a.isBase) - Number(b.isBase) || (a.file < b.file ? -1 : 1));
}

function isComponent({ text }: ManifestFile): boolean {
  return splitSections(text).some(({ fields }) => getAnyCase(fields, 'kind') === 'Component');
}

/** Returns '' for a file at the top. */
export function getFolder(file: string): string {
  return resolvePath(file, '.');
}

/**
 * Prefers the overlay with the most workloads, and then one for development. An overlay that is
 * refused never gives way to its base, which would run without its changes.
 */
export function buildDefaultOverlay(
  files: readonly ManifestFile[],
  overlays: readonly Overlay[],
): BuiltOverlay | undefined {
  function getRank({ documents, refusal }: BuiltOverlay): number {
    const workloads = documents.filter(({ manifest }) => isWorkload(manifest));
    return refusal === null ? workloads.length : 0.5;
  }
  return overlays
    .filter(({ isBase }) => isBase === overlays[0]?.isBase)
    .sort((a, b) => Number(LOCAL_OVERLAY.test(b.file)) - Number(LOCAL_OVERLAY.test(a.file)))
    .slice(0, MAX_COMPARED_OVERLAYS)
    .map(({ file }) => buildOverlay(files, file))
    .sort((a, b) => getRank(b) - getRank(a))[0];
}

export function isWorkload(manifest: ManifestDocument['manifest']): boolean {
  return WORKLOAD_KINDS.includes(String(manifest?.kind));
}

export function buildOverlay(files: readonly ManifestFile[], file: string): BuiltOverlay {
  const result = buildFolder(createFileSystem(files), getFolder(file));
  if (!('refusal' in result))
    return { file, documents: result.objects.map(toDocument), refusal: null };
  const refusal = { ...result.refusal, file: toSafeFileName(result.refusal.file) };
  return { file, documents: [], refusal };
}

function createFileSystem(files: readonly ManifestFile[]): FileSystem {
  const texts = new Map(files.map(({ name, text }) => [name, text]));
  return {
    read: (path) => texts.get(toSafeFileName(path)),
    isFolder(path) {
      const prefix = path && `${toSafeFileName(path)}/`;
      return !texts.has(path) && files.some(({ name }) => name.startsWith(prefix));
    },
  };
}

function toDocument({ manifest, locate }: BuiltObject): ManifestDocument {
  const { kind, name } = getId(manifest);
  function locateField(field: readonly (string | number)[]) {
    const { file, line } = locate(field);
    return { file: toSafeFileName(file), line };
  }
  return {
    ...locateField([]),
    title: `${kind} ${name}`,
    manifest,
    parseError: '',
    warnings: [],
    lines: new Map(),
    locateField,
  };
}
