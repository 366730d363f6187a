/** Finds the files and folders that a kustomization names (kustomize api/internal/loader). */

import { normalizePath } from '../manifestFiles';
import { createFileSource, type Entry, type Source } from './entries';
import { type Fix, refuse } from './errors';

export interface FileSystem {
  /** Returns undefined if there is no such file. */
  read(path: string): string | undefined;
  isFolder(path: string): boolean;
}

export const KUSTOMIZATION_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

const REMOTE_PATH = /^(?:\w+:\/\/|git::|[\w-]+@[\w.-]+[:/]|github\.com[:/])/;

/** Resolves a path that is written in the file `from`. */
export function resolvePath(from: string, path: string): string {
  return normalizePath(path.startsWith('/') ? path : `${from}/../${path}`);
}

export function isInFolder(path: string, folder: string): boolean {
  const rest = folder === '' ? path : path.slice(folder.length + 1);
  return (folder === '' || `${path}/`.startsWith(`${folder}/`)) && !/^\.\.(?:\/|$)/.test(rest);
}

export function refuseRemote(entry: Pick<Entry, 'file' | 'line' | 'field'>, path: string): void {
  if (REMOTE_PATH.test(path))
    refuse(entry, `Orrery does not fetch ${path}: no request leaves this page`, 'download');
}

/** Reads the file that `entry` names, which must be in or below its kustomization's folder. */
export function loadFile(
  files: FileSystem,
  entry: Entry,
  name = String(entry.value),
  fixIfMissing: Fix = 'path',
): Source {
  refuseRemote(entry, name);
  const [path, folder] = [resolvePath(entry.file, name), resolvePath(entry.file, '.')];
  const text = files.read(path);
  if (text === undefined && files.isFolder(path))
    refuse(entry, `'${name}' must resolve to a file`, 'path');
  if (text === undefined) refuse(entry, `${name}: no such file or directory`, fixIfMissing, path);
  if (!isInFolder(path, folder))
    refuse(entry, `security; file '${path}' is not in or below '${folder || '.'}'`, 'outside');
  return createFileSource(path, text);
}
