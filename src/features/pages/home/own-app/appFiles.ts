/** Reads the files of a user's app, and keeps those that make its objects, without their credentials. */

import { APP_LIMITS } from '../../../../scenario/own-app/appLimits';
import { getAppGraph } from '../../../../scenario/own-app/calls/appGraph';
import { type AppCall, mergeCalls } from '../../../../scenario/own-app/calls/findCalls';
import { findSecretCalls } from '../../../../scenario/own-app/calls/secretCalls';
import { keepFiles } from '../../../../scenario/own-app/keepFiles';
import { isKustomization } from '../../../../scenario/own-app/kustomizationSections';
import { type App, type KustomizeChoice, readApp } from '../../../../scenario/own-app/readApp';
import { shrinkExports } from '../../../../scenario/own-app/shrinkExports';
import {
  PASTED_FILE,
  type ToolSource,
  toSafeFileName,
} from '../../../../scenario/own-app/sortFiles';
import type { ManifestFile } from '../../../../scenario/read/manifestDocuments';
import { memoizeByIdentity } from '../../../../sim/base/kernel/memoize';
import { formatYaml } from '../../../../sim/base/text/yamlWriter';
import type { Manifest } from '../../../../sim/kube/api/types';
import { readManifestFiles } from '../../../tools/manifests/documents';
import { readKustomizeInputs } from './kustomizeInputs';

export interface AppFiles extends KustomizeChoice {
  /** The folder's or the file's name, or ''. */
  readonly title: string;
  readonly files: readonly ManifestFile[];
  /** The names of the other files that came with them. */
  readonly unread: readonly string[];
  /** Those of the other files from which a tool makes manifests. */
  readonly sources?: readonly ToolSource[] | undefined;
  /** The calls that only the replaced values of its Secrets have named. */
  readonly secretCalls?: readonly AppCall[] | undefined;
}

export const NO_FILES: AppFiles = { title: '', files: [], unread: [] };

export const getApp = memoizeByIdentity((appFiles: AppFiles): App => {
  const { files, unread, sources = [] } = appFiles;
  const app = readApp(files, unread, appFiles);
  return { ...app, sources: mergeSources(app.sources, sources) };
});

export function listManifests({ objects }: App): Manifest[] {
  return objects.map(({ manifest }) => manifest);
}

/** The files that were just read, with their credentials. No app holds them, so none can store them. */
const unmaskedFiles = new WeakMap<AppFiles, readonly ManifestFile[]>();

/** A Secret that joins an app may name its Services. The result is only for `keepManifests`. */
export function withRealSecrets(arrived: AppFiles): AppFiles {
  return { ...arrived, files: unmaskedFiles.get(arrived) ?? arrived.files };
}

/** Reads the app's files. Returns null if the manifests exceed the size limit. */
export async function readAppFiles(
  entries: readonly (File | FileSystemEntry)[],
  signal: AbortSignal,
  onProgress: (done: number) => void,
): Promise<AppFiles | null> {
  const { texts, skipped, others, isCut } = await readManifestFiles(entries, signal, onProgress);
  const inputs = isCut ? null : await readKustomizeInputs(texts, others, signal);
  if (inputs === null) return null;
  const inputNames = new Set(inputs.map(({ name }) => name));
  const unread = skipped.filter((path) => !inputNames.has(toSafeFileName(path)));
  const files = [...texts, ...inputs];
  const roots = new Set(
    [...files.map(({ name }) => name), ...unread].map((name) => name.split('/')[0]),
  );
  const [root = ''] = roots.size === 1 && !roots.has(PASTED_FILE) ? roots : [];
  const title = root.replace(/\.(?:ya?ml|json)$/, '').slice(0, 60);
  const shrunk = shrinkExports(files);
  const kept = keepManifests({ title, files: shrunk, unread });
  const names = new Set(kept.files.map(({ name }) => name));
  const size = kept.files.reduce((total, { text }) => total + text.length, 0);
  unmaskedFiles.set(
    kept,
    shrunk.filter(({ name }) => names.has(name)),
  );
  return size > APP_LIMITS.characters ? null : kept;
}

/** Of any other file, only the name stays. `earlier` is what was kept before an edit. */
export function keepManifests(app: AppFiles, earlier?: AppFiles): AppFiles {
  const kept = maskApp(app, earlier?.files ?? []);
  const texts = new Map(app.files.map(({ name, text }) => [name, text]));
  const isMasked = kept.files.some(({ name, text }) => texts.get(name) !== text);
  const found = isMasked ? findSecretCalls(app.files, getApp(kept), kept) : [];
  // A Secret that was typed again replaces a call to a Service that does not exist.
  const exists = ({ to }: AppCall) => getAppGraph(listManifests(getApp(kept))).services.has(to);
  const remaining = earlier?.secretCalls?.filter((call) => found.length === 0 || exists(call));
  const secretCalls = mergeCalls(remaining ?? [], found);
  return secretCalls.length > 0 ? { ...kept, secretCalls } : kept;
}

function maskApp(app: AppFiles, earlier: readonly ManifestFile[]): AppFiles {
  const { title, files, unread, sources = [], overlay, added } = app;
  const sorted = keepFiles(files, unread, earlier);
  const kept = {
    title,
    files: sorted.manifests,
    unread: sorted.skipped,
    sources: mergeSources(sorted.sources, sources),
  };
  if (!kept.files.some(isKustomization)) return kept;
  // The default is stored too. Otherwise an edit that breaks it would run another overlay.
  const chosen = overlay ?? getApp(kept).kustomize?.overlay;
  return { ...kept, overlay: chosen, added };
}

/** An added file whose name is taken gets a number, so that it replaces nothing. */
export function addFiles(app: AppFiles, added: AppFiles): AppFiles {
  const files = [...app.files];
  for (const file of added.files) {
    let name = file.name;
    for (let i = 2; files.some((other) => other.name === name); i += 1)
      name = file.name.replace(/(\.\w+)?$/, `-${i}$1`);
    files.push({ ...file, name });
  }
  return {
    title: app.title,
    files,
    unread: [...new Set([...app.unread, ...added.unread])],
    sources: mergeSources(app.sources ?? [], added.sources ?? []),
    overlay: app.overlay,
    added: [...(app.added ?? []), ...files.slice(app.files.length).map(({ name }) => name)],
  };
}

/** Writes one file for manifests whose own files are not known, as with someone else's link. */
export function writeAppFiles(title: string, manifests: readonly Manifest[]): AppFiles {
  const text = manifests.map((manifest) => formatYaml(manifest)).join('---\n');
  return { title, files: [{ name: 'manifests.yaml', text }], unread: [] };
}

function mergeSources(...lists: (readonly ToolSource[])[]): ToolSource[] {
  return [...new Map(lists.flat().map((source) => [source.command, source])).values()];
}
