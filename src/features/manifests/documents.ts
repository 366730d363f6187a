/**
 * Parses manifest files into objects with the line of every field, and maps API server messages
 * back to lines.
 */

import { Composer, isMap, isNode, isScalar, isSeq, LineCounter, Parser, stringify } from 'yaml';
import type { DryRunOutcome } from '../../sim/kubectl/cli/editorQueries';
import type { Manifest } from '../../sim/kubectl/types';

export interface ManifestFile {
  readonly name: string;
  readonly text: string;
}

/** A YAML document, or an item of a List. */
export interface ManifestDocument {
  readonly file: string;
  readonly line: number;
  /** For example `Deployment web`; '' if it has no kind or name. */
  readonly title: string;
  /** Null if parsing failed; see `parseError`. */
  readonly manifest: Manifest | null;
  readonly parseError: string;
  /** Line numbers, keyed by paths such as `spec.containers.0.image`. */
  readonly lines: ReadonlyMap<string, number>;
}

/** kubectl reads YAML 1.1, in which `0755` is octal and `no` is false. */
const YAML_OPTIONS = { version: '1.1', uniqueKeys: false, logLevel: 'silent' } as const;

/**
 * A generator, so that the caller can report progress. An invalid document does not hide the ones
 * after it.
 */
export function* parseManifestDocuments({
  name: file,
  text,
}: ManifestFile): Generator<ManifestDocument> {
  const counter = new LineCounter();
  const getLineAt = (offset = 0) => Math.max(1, counter.linePos(offset).line);
  const createInvalidDocument = (line: number, parseError: string): ManifestDocument => ({
    file,
    line,
    title: '',
    manifest: null,
    parseError,
    lines: new Map(),
  });
  function createDocument(value: unknown, node: unknown): ManifestDocument {
    const line = getLineAt(isNode(node) ? node.range?.[0] : 0);
    if (!isObject(value)) return createInvalidDocument(line, 'a document must be a mapping');
    const { kind, metadata } = value;
    const title = [kind, isObject(metadata) && metadata.name].filter(
      (item) => typeof item === 'string',
    );
    return {
      file,
      line,
      title: title.join(' '),
      manifest: value,
      parseError: '',
      lines: new Map(walkFieldLines(node, '', getLineAt)),
    };
  }
  if (text.includes('\0'))
    return yield createInvalidDocument(1, 'yaml: control characters are not allowed');
  const composer = new Composer({
    ...YAML_OPTIONS,
    customTags: (tags) =>
      tags.filter((tag) => typeof tag === 'string' || !tag.tag.endsWith(':timestamp')),
  });
  for (const document of composer.compose(new Parser(counter.addNewLine).parse(text))) {
    const {
      errors: [error],
      contents,
      range,
    } = document;
    try {
      if (error !== undefined) {
        yield createInvalidDocument(getLineAt(error.pos[0]), `yaml: ${error.message}`);
        continue;
      }
      const value: unknown = JSON.parse(JSON.stringify(document.toJS() ?? null));
      const items = isObject(value) && String(value.kind).endsWith('List') ? value.items : null;
      const nodes = document.get('items');
      if (Array.isArray(items))
        yield* items.map((item, i) =>
          createDocument(item, isSeq(nodes) ? nodes.items[i] : contents),
        );
      else if (value !== null) yield createDocument(value, contents);
    } catch (caughtError) {
      // Thrown for undefined, circular or excessively expanding aliases.
      yield createInvalidDocument(
        getLineAt(contents?.range[0] ?? range[0]),
        `yaml: ${(caughtError as Error).message.split('\n')[0]}`,
      );
    }
  }
}

function isObject(value: unknown): value is Manifest {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function* walkFieldLines(
  node: unknown,
  path: string,
  getLineAt: (offset?: number) => number,
): Generator<[string, number]> {
  const children = isMap(node)
    ? node.items.map(({ key, value }) => [isScalar(key) ? key.value : '', key, value])
    : isSeq(node)
      ? node.items.map((item, i) => [i, item, item])
      : [];
  for (const [name, keyNode, value] of children) {
    if (isNode(keyNode)) yield [`${path}${name}`, getLineAt(keyNode.range?.[0])];
    yield* walkFieldLines(value, `${path}${name}.`, getLineAt);
  }
}

export interface ManifestFinding {
  readonly file: string;
  readonly line: number;
  readonly title: string;
  readonly message: string;
  readonly isWarning: boolean;
}

/**
 * Returns a document's parse error or the server's errors and warnings, verbatim, with their lines.
 */
export function getManifestFindings(
  doc: ManifestDocument,
  outcome: DryRunOutcome | undefined,
): ManifestFinding[] {
  const { file, title, parseError } = doc;
  const toFindings = (isWarning: boolean) => (message: string) =>
    findMessageLines(doc, message).map((line) => ({ file, line, title, message, isWarning }));
  return [
    ...(parseError === '' ? (outcome?.errors ?? []) : [parseError]).flatMap(toFindings(false)),
    ...(outcome?.warnings ?? []).flatMap(toFindings(true)),
  ];
}

/**
 * Returns the lines of the fields that a message names. A missing field maps to its nearest
 * ancestor.
 */
function findMessageLines({ line, lines }: ManifestDocument, message: string): number[] {
  const matchPaths = (pattern: RegExp) =>
    [...message.matchAll(pattern)].map((found) => found[1] ?? '');
  // Go's decoder omits list indices.
  const stripIndices = (path: string) => path.replace(/\.\d+(?=\.|$)/g, '');
  const paths = [
    matchPaths(/unknown field \\?"([^"\\]+)/g),
    matchPaths(/Go struct field \w*\.(\S+) of type/g).map(
      (path) => [...lines.keys()].find((linePath) => stripIndices(linePath) === path) ?? path,
    ),
    matchPaths(
      /(?:^|[\s[])([a-z][\w.[\]/-]*): (?:Invalid|Required|Unsupported|Forbidden|Duplicate|Not found|Too )/g,
    ),
    matchPaths(/^Warning: ([a-z]\w*[.[]\S+):/g),
    matchPaths(/no matches for (kind)/g),
    matchPaths(/^(namespace)s "[^"]*" not found/g).map(() => 'metadata.namespace'),
    matchPaths(/(the object has been modified)/g).map(() => 'metadata.resourceVersion'),
  ].find((matches) => matches.length > 0);
  const found = (paths ?? ['']).map((path) => {
    const parts = path.replace(/\[([^\]]*)\]/g, '.$1').split('.');
    while (parts.length > 0 && !lines.has(parts.join('.'))) parts.pop();
    return lines.get(parts.join('.')) ?? line;
  });
  return [...new Set(found)];
}

/** More files than this are merged into one, to keep the command line readable. */
const MAX_NAMED_FILES = 6;

/** The size limit of one action. */
export const MAX_MANIFEST_CHARS = 4_000_000;

/**
 * Builds the action that applies the accepted documents. A fully accepted file is sent verbatim.
 * The accepted part of any other file gets a new name, and the original is included too, so that
 * applying it later gets the whole file.
 */
export function createApplyAction(
  texts: readonly ManifestFile[],
  docs: readonly ManifestDocument[],
  accepted: ReadonlySet<ManifestDocument>,
) {
  const appliedFiles = texts.flatMap(({ name, text }): [string, string][] => {
    const fileDocs = docs.filter(({ file }) => file === name);
    const acceptedDocs = fileDocs.filter((doc) => accepted.has(doc));
    if (acceptedDocs.length === 0) return [];
    const isWhole = acceptedDocs.length === fileDocs.length && texts.length <= MAX_NAMED_FILES;
    return [
      [
        isWhole ? name : name.replace(/(\.\w+)?$/, '.good.yaml'),
        isWhole
          ? text
          : acceptedDocs.map(({ manifest }) => stringify(manifest, YAML_OPTIONS)).join('---\n'),
      ],
    ];
  });
  const files: [string, string][] =
    texts.length <= MAX_NAMED_FILES
      ? appliedFiles
      : [['manifests.yaml', appliedFiles.map(([, text]) => text).join('---\n')]];
  const command = `kubectl apply ${files.map(([name]) => `-f ${name}`).join(' ')}`;
  const originals =
    texts.length <= MAX_NAMED_FILES ? texts.map(({ name, text }) => [name, text]) : [];
  const allFiles = Object.fromEntries([...originals, ...files]) as Record<string, string>;
  const fits = Object.values(allFiles).join('').length <= MAX_MANIFEST_CHARS;
  return { do: 'kubectl', command, files: fits ? allFiles : Object.fromEntries(files) } as const;
}

/**
 * Reads the manifests in files and folders, sorted by path with Namespace files first. `skipped`
 * lists files that are not manifests or exceed the size limit.
 */
export async function readManifestFiles(
  entries: readonly (File | FileSystemEntry)[],
  signal: AbortSignal,
  onProgress: (done: number) => void,
) {
  const [texts, skipped]: [ManifestFile[], string[]] = [[], []];
  let size = 0;
  async function readEntry(item: File | FileSystemEntry, isTopLevel: boolean): Promise<void> {
    signal.throwIfAborted();
    const path =
      item instanceof File
        ? item.webkitRelativePath || item.name
        : item.fullPath.replace(/^\//, '');
    if (/(^|\/)(\.git|node_modules)(\/|$)/.test(path)) return;
    if (!(item instanceof File) && item.isDirectory) {
      const reader = (item as FileSystemDirectoryEntry).createReader();
      const readBatch = () =>
        new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
      for (let batch = await readBatch(); batch.length > 0; batch = await readBatch())
        for (const entry of batch) await readEntry(entry, false);
      return;
    }
    const file =
      item instanceof File
        ? item
        : await new Promise<File>((resolve, reject) =>
            (item as FileSystemFileEntry).file(resolve, reject),
          );
    // Like kubectl: files in a folder are filtered by extension, and explicitly named files are
    // always read.
    const isManifest =
      (isTopLevel && !path.includes('/')) || /(?<!kustomization)\.(ya?ml|json)$/.test(path);
    if (!isManifest || size + file.size > MAX_MANIFEST_CHARS) return void skipped.push(path);
    size += file.size;
    // The name will appear in a command line.
    const name = path.replace(/[^\p{L}\p{N}./_-]|^-/gu, '_').slice(-200);
    onProgress(texts.push({ name, text: (await file.text()).replace(/\r\n?/g, '\n') }));
  }
  for (const item of entries)
    await readEntry(item, true).catch(() => {
      signal.throwIfAborted();
      skipped.push(item.name);
    });
  const getSortKey = ({ name, text }: ManifestFile) =>
    `${/^kind: *Namespace\b/m.test(text) ? 0 : 1}${name}`;
  return { texts: texts.sort((a, b) => (getSortKey(a) < getSortKey(b) ? -1 : 1)), skipped };
}

/** Matches text that claims to be a scenario, valid or not. */
export const SCENARIO_PATTERN = /orrery\/v|kind"?: *"?Scenario/;

/** Whether the text contains Kubernetes objects and no scenario. */
export function isManifestText(text: string): boolean {
  return /apiVersion"?: *"?([\w.-]+\/)?v\d/.test(text) && !SCENARIO_PATTERN.test(text);
}
