/** Chooses the files of an app that are worth keeping, and takes the credentials out of them. */

import type { ManifestFile } from '../read/manifestDocuments';
import { isKustomization } from './kustomizationSections';
import { createSecretTest, maskKustomization, maskNamedFile } from './kustomizeSecrets';
import { keepManifestText } from './manifestText';
import { indexNamedPaths } from './namedFiles';
import { type SortedFiles, sortFiles } from './sortFiles';

/**
 * Keeps manifests, kustomizations and the files that those name. `earlier` are the files that were
 * kept before an edit. They stay even if the edit no longer names them, so that it can be undone.
 */
export function keepFiles(
  files: readonly ManifestFile[],
  unread: readonly string[],
  earlier: readonly ManifestFile[] = [],
): SortedFiles {
  if (![...files, ...earlier].some(isKustomization)) return sortFiles(files, unread);
  const mask = createKustomizeMask(files, earlier);
  const masked = new Map(files.map((file) => [file.name, mask(file)]));
  const others = files.filter(({ name }) => masked.get(name) === undefined);
  const sorted = sortFiles(others, unread);
  for (const { name, text } of sorted.manifests) masked.set(name, text);
  const manifests = files.flatMap(({ name }) => {
    const text = masked.get(name);
    return text === undefined ? [] : { name, text };
  });
  return { ...sorted, manifests };
}

/** Takes the credentials out of `draft`, which has versions of the kept `files`. None is dropped. */
export function maskFiles(
  draft: readonly ManifestFile[],
  files: readonly ManifestFile[],
): ManifestFile[] {
  const edited = new Map([...files, ...draft].map((file) => [file.name, file]));
  const mask = createKustomizeMask([...edited.values()], files);
  return draft.map((file) => ({
    name: file.name,
    text: mask(file) ?? maskOtherText(file.text),
  }));
}

/** A kustomization may have been pasted into another file. */
function maskOtherText(text: string): string {
  const isPasted = /^secretGenerator:/m.test(text);
  return keepManifestText(isPasted ? maskKustomization(text, () => true) : text);
}

/** The function returns undefined for a file that Kustomize has no use for. */
function createKustomizeMask(
  files: readonly ManifestFile[],
  earlier: readonly ManifestFile[],
): (file: ManifestFile) => string | undefined {
  const [uses, earlierUses] = [indexNamedPaths(files), indexNamedPaths(earlier)];
  const maySelectSecret = createSecretTest(files);
  const inputs = earlier.some(isKustomization) ? earlier : [];
  const earlierTexts = new Map(inputs.map(({ name, text }) => [name, text]));
  return (file) => {
    if (isKustomization(file)) return maskKustomization(file.text, maySelectSecret);
    const fileUses = uses.get(file.name) ?? earlierUses.get(file.name);
    if (fileUses !== undefined) return maskNamedFile(file.text, fileUses, maySelectSecret);
    return earlierTexts.get(file.name) === file.text ? file.text : undefined;
  };
}
