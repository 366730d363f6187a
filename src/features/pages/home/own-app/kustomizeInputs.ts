/** Reads the kustomizations of a folder, and the files that they name, such as `.env` files. */

import { readTextFile } from '../../../../components/askForEncoding';
import { APP_LIMITS } from '../../../../scenario/own-app/appLimits';
import { isKustomization } from '../../../../scenario/own-app/kustomizationSections';
import { type FileUse, indexNamedPaths } from '../../../../scenario/own-app/namedFiles';
import { toSafeFileName } from '../../../../scenario/own-app/sortFiles';
import type { ManifestFile } from '../../../../scenario/read/manifestDocuments';

/**
 * `manifests` have been read, and `others` have not. Returns the files that it has read of those, or
 * null if they exceed the size limit.
 */
export async function readKustomizeInputs(
  manifests: readonly ManifestFile[],
  others: ReadonlyMap<string, File>,
  signal: AbortSignal,
): Promise<ManifestFile[] | null> {
  const files = [...others].map(([path, file]) => ({ name: toSafeFileName(path), file }));
  const texts: ManifestFile[] = [];
  let size = 0;
  async function read(name: string, file: File, uses: readonly FileUse[]): Promise<void> {
    signal.throwIfAborted();
    size += file.size;
    if (size > APP_LIMITS.characters) return;
    // A Secret's file may be binary, such as a key store, and its content is replaced anyway.
    const isSecret = uses.some(({ role }) => role === 'secretFile');
    const text = await (isSecret ? file.text() : readTextFile(file)).catch(() => null);
    if (text !== null) texts.push({ name, text });
  }
  for (const { name, file } of files.filter(isKustomization)) await read(name, file, []);
  const named = indexNamedPaths([...manifests, ...texts]);
  for (const { name, file } of files) {
    const uses = named.get(name);
    if (uses !== undefined && !isKustomization({ name })) await read(name, file, uses);
  }
  return size > APP_LIMITS.characters ? null : texts;
}
