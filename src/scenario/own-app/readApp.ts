/** Turns an app's files into the objects to apply. */

import type { Refusal } from '../../sim/clients/kubectl/cli/kustomize/errors';
import type { Manifest } from '../../sim/kube/api/types';
import {
  type ManifestDocument,
  type ManifestFile,
  parseManifestDocuments,
} from '../read/manifestDocuments';
import { APP_LIMITS } from './appLimits';
import { type ChosenObjects, chooseObjects, NO_OBJECTS } from './chooseObjects';
import { keepFiles } from './keepFiles';
import { isKustomization } from './kustomizationSections';
import { indexNamedPaths } from './namedFiles';
import {
  buildDefaultOverlay,
  buildOverlay,
  isWorkload,
  listOverlays,
  type Overlay,
} from './overlays';
import { makeUpData } from './removeSecrets';
import type { ToolSource } from './sortFiles';

export interface App extends ChosenObjects {
  readonly sources: readonly ToolSource[];
  readonly skipped: readonly string[];
  /** Null if the app has no kustomization. */
  readonly kustomize: KustomizeOutcome | null;
}

export interface KustomizeChoice {
  /** The kustomization file to build, or `PLAIN_FILES`. Without it, a default is chosen. */
  readonly overlay?: string | undefined;
  /** The files that were added to the running app. They apply although no kustomization names them. */
  readonly added?: readonly string[] | undefined;
}

export interface KustomizeOutcome {
  readonly overlays: readonly Overlay[];
  /** The kustomization file that was built, or `PLAIN_FILES`. */
  readonly overlay: string;
  /** If it is set, the app has no objects. */
  readonly refusal: Refusal | null;
  /** The files that no kustomization names. */
  readonly unnamed: readonly string[];
  /** Whether those files have a workload, so that they are an app of their own. */
  readonly hasPlainApp: boolean;
}

/** In place of an overlay: runs the manifests that no kustomization names. */
export const PLAIN_FILES = '';

interface AppDocuments {
  readonly documents: readonly ManifestDocument[];
  readonly kustomize: KustomizeOutcome | null;
}

/** `unread` names the files whose text was not worth reading. */
export function readApp(
  files: readonly ManifestFile[],
  unread: readonly string[] = [],
  choice: KustomizeChoice = {},
): App {
  const { manifests, sources, skipped } = keepFiles(files, unread);
  if (manifests.reduce((total, { text }) => total + text.length, 0) > APP_LIMITS.characters)
    return { ...NO_OBJECTS, sources, skipped, kustomize: null, exceededLimit: 'characters' };
  const { documents, kustomize } = readDocuments(manifests, choice);
  const masked = kustomize === null ? documents : documents.map(makeUpBuiltSecret);
  return { ...chooseObjects(masked), sources, skipped, kustomize };
}

/**
 * Returns the objects of files whose Secrets still have their real values, so the result must not
 * be stored. The hash in a generated Secret's name differs from that in `readApp`'s objects.
 */
export function readUnmaskedManifests(
  files: readonly ManifestFile[],
  choice: KustomizeChoice = {},
): Manifest[] {
  const kept = new Set(keepFiles(files, []).manifests.map(({ name }) => name));
  const unmasked = files.filter(({ name }) => kept.has(name));
  const { objects } = chooseObjects(readDocuments(unmasked, choice).documents);
  return objects.map(({ manifest }) => manifest);
}

/** Lists the values that `overlay` can have. */
export function listOverlayChoices({ kustomize }: App): string[] {
  const files = kustomize?.overlays.map(({ file }) => file) ?? [];
  return kustomize?.hasPlainApp ? [...files, PLAIN_FILES] : files;
}

function readDocuments(files: readonly ManifestFile[], choice: KustomizeChoice): AppDocuments {
  const overlays = listOverlays(files);
  if (overlays.length === 0) return { documents: parseFiles(files), kustomize: null };
  const named = indexNamedPaths(files);
  const loose = files.filter((file) => !isKustomization(file) && !named.has(file.name));
  const isAdded = ({ name }: ManifestFile) => choice.added?.includes(name) ?? false;
  const unnamed = loose.filter((file) => !isAdded(file));
  const hasPlainApp = parseFiles(unnamed).some(({ manifest }) => isWorkload(manifest));
  const outcome = { overlays, hasPlainApp, unnamed: unnamed.map(({ name }) => name) };
  const chosen = overlays.find(({ file }) => file === choice.overlay);
  const built = chosen ? buildOverlay(files, chosen.file) : buildDefaultOverlay(files, overlays);
  // A kustomization without workloads beside plain manifests is an add-on, such as for monitoring.
  const isAddOn =
    !chosen && !built?.refusal && !built?.documents.some(({ manifest }) => isWorkload(manifest));
  if (built === undefined || (hasPlainApp && (choice.overlay === PLAIN_FILES || isAddOn))) {
    const kustomize = { ...outcome, overlay: PLAIN_FILES, refusal: null };
    return { documents: parseFiles(loose), kustomize };
  }
  return {
    documents: built.refusal ? [] : [...built.documents, ...parseFiles(loose.filter(isAdded))],
    kustomize: { ...outcome, overlay: built.file, refusal: built.refusal },
  };
}

function parseFiles(files: readonly ManifestFile[]): ManifestDocument[] {
  return files.flatMap((file) => [...parseManifestDocuments(file)]);
}

/** A replacement can copy any field into a Secret, and a registry login must be JSON. */
function makeUpBuiltSecret(document: ManifestDocument): ManifestDocument {
  const { manifest } = document;
  return manifest?.kind === 'Secret'
    ? { ...document, manifest: { ...manifest, ...makeUpData(manifest) } }
    : document;
}
