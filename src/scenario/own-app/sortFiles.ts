/** Sorts an app's files into manifests, inputs of tools such as Helm, and everything else. */

import { type ManifestFile, parseManifestDocuments } from '../read/manifestDocuments';
import { keepManifestText, OBJECT_KEY } from './manifestText';

export interface ToolSource {
  readonly tool: 'helm' | 'kompose' | 'kustomize';
  /** The file by which the tool was recognized. */
  readonly file: string;
  /** The shell command that prints the manifests. */
  readonly command: string;
}

export interface SortedFiles {
  /** Their Secrets have made-up values. */
  readonly manifests: readonly ManifestFile[];
  readonly sources: readonly ToolSource[];
  /** The names of all files that are not manifests. */
  readonly skipped: readonly string[];
}

/** The name of text that was pasted or typed. */
export const PASTED_FILE = 'pasted.yaml';

/** Returns the name under which a file is kept. It will appear in a command line. */
export function toSafeFileName(path: string): string {
  return path.replace(/[^\p{L}\p{N}./_-]|^-/gu, '_').slice(-200);
}

const CHART_PATH = /(?:^|\/)Chart\.ya?ml$/;
const KUSTOMIZATION_PATH = /(?:^|\/)(?:kustomization\.ya?ml|Kustomization)$/;
const KUSTOMIZATION = /^apiVersion: *["']?kustomize\.config\.k8s\.io\//m;
/**
 * Matches only Helm's own template expressions, because a ConfigMap may hold other Go templates,
 * such as an alert's. There, `.Values` may follow another name, as in `.CommonLabels.Values`.
 */
const HELM_ACTION =
  /^[^#\n]{0,300}\{\{[^}\n]{0,200}(?:(?<![\w)\]])\.(?:Values|Release|Chart)\b|\$\w+\.(?:Values|Release|Chart)\.|include ")/m;
const COMPOSE_SERVICES = /^services:[ \t]*\r?$/m;
/** `items` is that of a List whose kind is misspelled. */
const OBJECT_FIELDS = ['metadata', 'spec', 'items'];

/** `unread` names the files whose text was not worth reading. */
export function sortFiles(files: readonly ManifestFile[], unread: readonly string[]): SortedFiles {
  const all = [...files, ...unread.map((name): ManifestFile => ({ name, text: '' }))];
  const charts = all.filter(({ name }) => CHART_PATH.test(name)).map(({ name }) => getFolder(name));
  const [manifests, skipped]: [ManifestFile[], string[]] = [[], []];
  const sources = new Map<string, ToolSource>();
  for (const file of all) {
    const source = findSource(file, charts);
    if (source !== null && (!sources.has(source.command) || CHART_PATH.test(file.name)))
      sources.set(source.command, source);
    const manifest = source === null ? toManifestFile(file) : null;
    if (manifest === null) skipped.push(file.name);
    else manifests.push(manifest);
  }
  return { manifests, sources: [...sources.values()], skipped };
}

/** Returns the file without its credentials, or null if it is no part of the app. */
function toManifestFile(file: ManifestFile): ManifestFile | null {
  // Typed text was surely meant as a manifest, so its errors are reported.
  const isTyped = file.name === PASTED_FILE;
  if (!isTyped && !OBJECT_KEY.test(file.text)) return null;
  const cleaned = { ...file, text: keepManifestText(file.text) };
  for (const { manifest } of parseManifestDocuments(cleaned))
    if (isTyped || manifest === null || OBJECT_FIELDS.some((field) => field in manifest))
      return cleaned;
  return null;
}

/** Whether a tool makes manifests from this file. */
export function isToolSource(file: ManifestFile): boolean {
  return findSource(file, []) !== null;
}

function findSource({ name, text }: ManifestFile, charts: readonly string[]): ToolSource | null {
  const chart = CHART_PATH.test(name)
    ? getFolder(name)
    : charts.find((folder) => name.startsWith(`${folder}templates/`));
  if (chart !== undefined || HELM_ACTION.test(text)) {
    const folder = chart ?? getFolder(name).replace(/(?<=^|\/)templates\/.*/, '');
    return { tool: 'helm', file: name, command: `helm template ${formatFolder(folder)}` };
  }
  if (KUSTOMIZATION_PATH.test(name) || KUSTOMIZATION.test(text)) {
    const command = `kubectl kustomize ${formatFolder(getFolder(name))}`;
    return { tool: 'kustomize', file: name, command };
  }
  const isCompose =
    COMPOSE_SERVICES.test(text) && /^[ \t]+(?:image|build):/m.test(text) && !OBJECT_KEY.test(text);
  return isCompose
    ? { tool: 'kompose', file: name, command: `kompose convert -f ${name} --stdout` }
    : null;
}

/** Returns the path's folder with a trailing slash, or '' if it has none. */
function getFolder(path: string): string {
  return path.slice(0, path.lastIndexOf('/') + 1);
}

/** Quotes the folder if necessary, because the user will paste the command into a shell. */
function formatFolder(folder: string): string {
  const path = `./${folder}`.slice(0, -1);
  return /^[\p{L}\p{N}./_-]+$/u.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`;
}
