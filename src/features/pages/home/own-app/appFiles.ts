/** Reads the files of a user's app, and keeps only its manifests, without their credentials. */

import { APP_LIMITS } from '../../../../scenario/own-app/appLimits';
import { type App, readApp } from '../../../../scenario/own-app/readApp';
import { PASTED_FILE, sortFiles, type ToolSource } from '../../../../scenario/own-app/sortFiles';
import type { ManifestFile } from '../../../../scenario/read/manifestDocuments';
import { memoizeByIdentity } from '../../../../sim/base/kernel/memoize';
import { formatYaml } from '../../../../sim/base/text/yamlWriter';
import type { Manifest } from '../../../../sim/kube/api/types';
import { readManifestFiles } from '../../../tools/manifests/documents';

export interface AppFiles {
  /** The folder's or the file's name, or ''. */
  readonly title: string;
  readonly files: readonly ManifestFile[];
  /** The names of the other files that came with them. */
  readonly unread: readonly string[];
  /** Those of the other files from which a tool makes manifests. */
  readonly sources?: readonly ToolSource[] | undefined;
}

export const NO_FILES: AppFiles = { title: '', files: [], unread: [] };

export const getApp = memoizeByIdentity(({ files, unread, sources = [] }: AppFiles): App => {
  const app = readApp(files, unread);
  return { ...app, sources: mergeSources(app.sources, sources) };
});

export function listManifests({ objects }: App): Manifest[] {
  return objects.map(({ manifest }) => manifest);
}

/** Reads the app's files. Returns null if the manifests exceed the size limit. */
export async function readAppFiles(
  entries: readonly (File | FileSystemEntry)[],
  signal: AbortSignal,
  onProgress: (done: number) => void,
): Promise<AppFiles | null> {
  const { texts, skipped, isCut } = await readManifestFiles(entries, signal, onProgress);
  if (isCut) return null;
  const roots = new Set(
    [...texts.map(({ name }) => name), ...skipped].map((name) => name.split('/')[0]),
  );
  const [root = ''] = roots.size === 1 && !roots.has(PASTED_FILE) ? roots : [];
  const title = root.replace(/\.(?:ya?ml|json)$/, '').slice(0, 60);
  const kept = keepManifests({ title, files: texts, unread: skipped });
  const size = kept.files.reduce((total, { text }) => total + text.length, 0);
  return size > APP_LIMITS.characters ? null : kept;
}

/** Of any other file, only the name stays. */
export function keepManifests({ title, files, unread, sources = [] }: AppFiles): AppFiles {
  const sorted = sortFiles(files, unread);
  return {
    title,
    files: sorted.manifests,
    unread: sorted.skipped,
    sources: mergeSources(sorted.sources, sources),
  };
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
