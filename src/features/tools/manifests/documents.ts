/** Reads manifest files, and maps API server messages back to their lines. */

import { readTextFile } from '../../../components/askForEncoding';
import { keepManifestText } from '../../../scenario/own-app/manifestText';
import { toSafeFileName } from '../../../scenario/own-app/sortFiles';
import {
  findFieldLine,
  type ManifestDocument,
  type ManifestFile,
} from '../../../scenario/read/manifestDocuments';
import {
  createLineIndex,
  formatYamlError,
  readYamlDocuments,
} from '../../../sim/base/text/yamlReader';
import { formatYaml } from '../../../sim/base/text/yamlWriter';
import type { DryRunOutcome } from '../../../sim/cluster/inspection/kubectl/editorQueries';
import { getEntryPath, getFile, listFolder } from '../../session/files/fileEntries';

export interface ManifestFinding {
  readonly file: string;
  readonly line: number;
  readonly title: string;
  readonly message: string;
  readonly hint?: string;
  readonly isWarning: boolean;
}

/**
 * Returns a document's parse error or the server's errors and warnings, verbatim, with their lines.
 */
export function getManifestFindings(
  doc: ManifestDocument,
  outcome: DryRunOutcome | undefined,
): ManifestFinding[] {
  const { file, title, parseError, hint } = doc;
  const toFindings = (isWarning: boolean) => (message: string) =>
    findMessageLines(doc, message).map((line) => ({
      file,
      line,
      title,
      message,
      isWarning,
      ...(hint && { hint }),
    }));
  return [
    ...(parseError === '' ? (outcome?.errors ?? []) : [parseError]).flatMap(toFindings(false)),
    ...(outcome?.warnings ?? []).flatMap(toFindings(true)),
    ...doc.warnings.map((warning) => ({ file, title, ...warning, isWarning: true })),
  ];
}

/** Checks a file exactly as it is, since not every program that reads it forgives what kubectl does. */
export function findSyntaxErrors(text: string): ManifestFinding[] {
  const locate = createLineIndex(text);
  return [...readYamlDocuments(text)].flatMap((document) => {
    if (!('error' in document)) return [];
    const { offset, hint } = document.error;
    const { line } = locate(Math.min(offset, text.trimEnd().length));
    const message = formatYamlError(document.error, text);
    return { file: '', line, title: '', message, hint, isWarning: false };
  });
}

/**
 * Returns the lines of the fields that a message names. A missing field maps to its nearest
 * ancestor.
 */
function findMessageLines(doc: ManifestDocument, message: string): number[] {
  const matchPaths = (pattern: RegExp) =>
    [...message.matchAll(pattern)].map((found) => found[1] ?? '');
  // Go's decoder omits list indices.
  const stripIndices = (path: string) => path.replace(/\.\d+(?=\.|$)/g, '');
  const paths = [
    matchPaths(/unknown field \\?"([^"\\]+)/g),
    matchPaths(/Go struct field \w*\.(\S+) of type/g).map(
      (path) => [...doc.lines.keys()].find((linePath) => stripIndices(linePath) === path) ?? path,
    ),
    matchPaths(
      /(?:^|[\s[])([a-z][\w.[\]/-]*): (?:Invalid|Required|Unsupported|Forbidden|Duplicate|Not found|Too )/g,
    ),
    matchPaths(/^Warning: ([a-z]\w*[.[]\S+):/g),
    matchPaths(/no matches for (kind)/g),
    matchPaths(/^(namespace)s "[^"]*" not found/g).map(() => 'metadata.namespace'),
    matchPaths(/(the object has been modified)/g).map(() => 'metadata.resourceVersion'),
  ].find((matches) => matches.length > 0);
  const found = (paths ?? ['']).map((path) =>
    findFieldLine(doc, path.replace(/\[([^\]]*)\]/g, '.$1').split('.')),
  );
  return [...new Set(found)];
}

/** More files than this are merged into one, to keep the command line readable. */
const MAX_NAMED_FILES = 6;

/** The size limit of one action. */
export const MAX_MANIFEST_CHARS = 4_000_000;

/**
 * Builds the action that applies the accepted documents. A fully accepted file is sent verbatim.
 * The accepted part of any other file gets a new name, and the original is included too, so that
 * applying it later gets the whole file. A file without an accepted document stays behind.
 */
export function createApplyAction(
  texts: readonly ManifestFile[],
  docs: readonly ManifestDocument[],
  accepted: ReadonlySet<ManifestDocument>,
  makesUpSecrets = false,
) {
  const appliedFiles = texts.flatMap(({ name, text }): [string, string][] => {
    const fileDocs = docs.filter(({ file }) => file === name);
    const acceptedDocs = fileDocs.filter((doc) => accepted.has(doc));
    if (acceptedDocs.length === 0) return [];
    const isWhole = acceptedDocs.length === fileDocs.length && texts.length <= MAX_NAMED_FILES;
    return [
      [
        isWhole ? name : name.replace(/(\.\w+)?$/, '.good.yaml'),
        isWhole ? text : acceptedDocs.map(({ manifest }) => formatYaml(manifest)).join('---\n'),
      ],
    ];
  });
  const files: [string, string][] =
    texts.length <= MAX_NAMED_FILES
      ? appliedFiles
      : [['manifests.yaml', appliedFiles.map(([, text]) => text).join('---\n')]];
  const command = `kubectl apply ${files.map(([name]) => `-f ${name}`).join(' ')}`;
  const usedNames = new Set([...accepted].map(({ file }) => file));
  const originals = (texts.length <= MAX_NAMED_FILES ? texts : [])
    .filter(({ name }) => usedNames.has(name))
    .map(({ name, text }): [string, string] => [name, text]);
  const allFiles = new Map([...originals, ...files]);
  const fits = [...allFiles.values()].join('').length <= MAX_MANIFEST_CHARS;
  const sent = [...(fits ? allFiles : files)].map(([name, text]): [string, string] => [
    name,
    makesUpSecrets ? keepManifestText(text) : text,
  ]);
  return { do: 'kubectl', command, files: Object.fromEntries(sent) } as const;
}

/**
 * Reads the manifests in files and folders, sorted by path with Namespace files first. `skipped`
 * lists files that are not manifests or exceed the size limit, and `isCut` tells of the latter.
 * `others` has the skipped files by their paths.
 */
export async function readManifestFiles(
  entries: readonly (File | FileSystemEntry)[],
  signal: AbortSignal,
  onProgress: (done: number) => void,
) {
  const [texts, skipped]: [ManifestFile[], string[]] = [[], []];
  const others = new Map<string, File>();
  let [size, isCut] = [0, false];
  async function readEntry(item: File | FileSystemEntry, isTopLevel: boolean): Promise<void> {
    signal.throwIfAborted();
    const path = getEntryPath(item);
    if (/(^|\/)(\.git|node_modules)(\/|$)/.test(path)) return;
    if (!(item instanceof File) && item.isDirectory) {
      for (const entry of await listFolder(item)) await readEntry(entry, false);
      return;
    }
    const file = await getFile(item);
    // Like kubectl: files in a folder are filtered by extension, and explicitly named files are
    // always read.
    const isManifest =
      (isTopLevel && !path.includes('/')) || /(?<!kustomization)\.(ya?ml|json)$/.test(path);
    const fits = size + file.size <= MAX_MANIFEST_CHARS;
    isCut ||= isManifest && !fits;
    if (!isManifest || !fits) {
      others.set(path, file);
      skipped.push(path);
      return;
    }
    size += file.size;
    onProgress(texts.push({ name: toSafeFileName(path), text: await readTextFile(file) }));
  }
  for (const item of entries)
    await readEntry(item, true).catch(() => {
      signal.throwIfAborted();
      skipped.push(item.name);
    });
  const getSortKey = ({ name, text }: ManifestFile) =>
    `${/^kind: *Namespace\b/m.test(text) ? 0 : 1}${name}`;
  texts.sort((a, b) => (getSortKey(a) < getSortKey(b) ? -1 : 1));
  return { texts, skipped, others, isCut };
}

/** Matches text that claims to be a scenario, valid or not. */
export const SCENARIO_PATTERN = /orrery\/v|kind"?: *"?Scenario/;

/** Whether the text contains Kubernetes objects and no scenario. */
export function isManifestText(text: string): boolean {
  return /apiVersion"?: *"?([\w.-]+\/)?v\d/.test(text) && !SCENARIO_PATTERN.test(text);
}
