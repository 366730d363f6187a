/** Finds and parses the console's manifest files. */

import { isJsonObject } from '../../../base/kernel/json';
import { cleanDocument, findCurlyQuotes, formatCurlyQuotes } from '../../../base/text/cleanup';
import { findMapKeyError } from '../../../base/text/yamlErrors';
import { createLineIndex, formatYamlError, readYamlDocuments } from '../../../base/text/yamlReader';
import type { Manifest } from '../../../kube/api/types';
import { findModeledAddon } from '../../unmodeled/modeledAddons';
import { failNotModeled, fatal, type Shell } from './program';

/** Resolves `.` and `..`. The working directory is ''. */
export function normalizePath(path: string): string {
  const parts: string[] = [];
  for (const part of path.split('/'))
    if (part === '..' && parts.length > 0 && parts.at(-1) !== '..') parts.pop();
    else if (part !== '' && part !== '.') parts.push(part);
  return `${path.startsWith('/') ? '/' : ''}${parts.join('/')}`;
}

export function expandFilePath(shell: Shell, path: string): string[] {
  if (findModeledAddon(path) !== undefined) return [path];
  if (/^https?:/.test(path) && shell.read(path) === undefined)
    failNotModeled(
      'fetching a file: no request leaves this page',
      /\/(k8s|kubernetes)\.io\/examples\//.test(path)
        ? "download it and drop it here, or open a guide together with the site's folder examples"
        : 'download it, and drop it here',
    );
  if (path === '-' || shell.read(path) !== undefined) return [path];
  const folder = path.replace(/^\.(\/|$)/, '').replace(/([^/])$/, '$1/');
  const folderFiles = shell
    .files(folder)
    .map((name) => folder + name)
    .filter((name) => /\.(json|ya?ml)$/.test(name));
  if (folderFiles.length === 0) fatal(`the path "${path}" does not exist`);
  return folderFiles.filter(
    (name) => shell.getBool('recursive') || !name.slice(folder.length).includes('/'),
  );
}

/** Reads a path that `expandFilePath` has returned. */
export function readManifestText(shell: Shell, path: string): string {
  const text = shell.read(path);
  const substitute = findModeledAddon(path);
  if (text !== undefined || substitute === undefined) return text ?? '';
  shell.err(`Warning: Orrery: ${substitute.notice}\n`);
  return substitute.text;
}

export function parseYamlDocuments(shell: Shell, file: string, raw: string): Manifest[] {
  const text = cleanDocument(raw);
  const warn = (line: number, message: string) =>
    shell.err(`Warning: Orrery: ${file}, line ${line}: ${message}\n`);
  const [curly] = findCurlyQuotes(text);
  if (curly !== undefined) warn(curly.line, formatCurlyQuotes(curly.text));
  const manifests: Manifest[] = [];
  // kubectl stops reading after a broken document, and after one without kind or apiVersion.
  for (const document of readYamlDocuments(text)) {
    const fail = (message: string) =>
      shell.fail(`error parsing ${file}: error converting YAML to JSON: ${message}`);
    const { start, end } = document;
    const value = 'value' in document ? document.value : null;
    const error =
      'error' in document ? document.error : findMapKeyError(value, text.slice(start, end), start);
    if (error !== null) {
      const { hint, offset } = error;
      if (hint !== '' && curly === undefined) warn(createLineIndex(text)(offset).line, hint);
      fail(formatYamlError(error, text));
      break;
    }
    if (!isJsonObject(value)) {
      fail('yaml: a document must be a mapping');
      break;
    }
    const isList = String(value.kind).endsWith('List') && Array.isArray(value.items);
    manifests.push(...(isList ? (value.items as unknown[]).filter(isJsonObject) : [value]));
    if (!value.kind || !value.apiVersion) break;
  }
  return manifests;
}
