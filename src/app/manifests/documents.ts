import { Composer, isMap, isNode, isScalar, isSeq, LineCounter, Parser, stringify } from 'yaml';
import type { Fate } from '../../components/kubectl/cli/rehearsal';
import type { Manifest } from '../../components/kubectl/types';

/** Texts taken apart into objects, with the line of every field; and from a message of the server back to its line. */

export interface Text {
  readonly name: string;
  readonly text: string;
}

/** A document, or an item of a List. */
export interface Piece {
  readonly file: string;
  readonly line: number;
  /** `Deployment web`; '' = it does not say. */
  readonly title: string;
  /** null = it cannot be read, and `wrong` says why. */
  readonly manifest: Manifest | null;
  readonly wrong: string;
  /** By paths such as `spec.containers.0.image`. */
  readonly lines: ReadonlyMap<string, number>;
}

/** kubectl reads YAML 1.1, in which `0755` is octal and `no` is false. */
const DIALECT = { version: '1.1', uniqueKeys: false, logLevel: 'silent' } as const;

/** One at a time, so that whoever reads can say how far he is. A broken document does not hide those behind it. */
export function* piecesOf({ name: file, text }: Text): Generator<Piece> {
  const counter = new LineCounter();
  const lineAt = (offset = 0) => Math.max(1, counter.linePos(offset).line);
  const bad = (line: number, wrong: string): Piece => ({
    file,
    line,
    title: '',
    manifest: null,
    wrong,
    lines: new Map(),
  });
  function pieceOf(value: unknown, node: unknown): Piece {
    const line = lineAt(isNode(node) ? node.range?.[0] : 0);
    if (!isObject(value)) return bad(line, 'a document must be a mapping');
    const { kind, metadata } = value;
    const title = [kind, isObject(metadata) && metadata.name].filter(
      (one) => typeof one === 'string',
    );
    return {
      file,
      line,
      title: title.join(' '),
      manifest: value,
      wrong: '',
      lines: new Map(linesOf(node, '', lineAt)),
    };
  }
  if (text.includes('\0')) return yield bad(1, 'yaml: control characters are not allowed');
  const composer = new Composer({
    ...DIALECT,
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
        yield bad(lineAt(error.pos[0]), `yaml: ${error.message}`);
        continue;
      }
      const value: unknown = JSON.parse(JSON.stringify(document.toJS() ?? null));
      const items = isObject(value) && String(value.kind).endsWith('List') ? value.items : null;
      const nodes = document.get('items');
      if (Array.isArray(items))
        yield* items.map((one, i) => pieceOf(one, isSeq(nodes) ? nodes.items[i] : contents));
      else if (value !== null) yield pieceOf(value, contents);
    } catch (thrown) {
      // Aliases that lead nowhere, in a circle, or to more than fits into a memory.
      yield bad(
        lineAt(contents?.range[0] ?? range[0]),
        `yaml: ${(thrown as Error).message.split('\n')[0]}`,
      );
    }
  }
}

function isObject(value: unknown): value is Manifest {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function* linesOf(
  node: unknown,
  path: string,
  lineAt: (offset?: number) => number,
): Generator<[string, number]> {
  const children = isMap(node)
    ? node.items.map(({ key, value }) => [isScalar(key) ? key.value : '', key, value])
    : isSeq(node)
      ? node.items.map((one, i) => [i, one, one])
      : [];
  for (const [name, head, value] of children) {
    if (isNode(head)) yield [`${path}${name}`, lineAt(head.range?.[0])];
    yield* linesOf(value, `${path}${name}.`, lineAt);
  }
}

export interface Finding {
  readonly file: string;
  readonly line: number;
  readonly title: string;
  readonly message: string;
  readonly isWarning: boolean;
}

/** What is wrong with a piece, in the words of whoever has found it. */
export function findingsOf(piece: Piece, fate: Fate | undefined): Finding[] {
  const { file, title, wrong } = piece;
  const placed = (isWarning: boolean) => (message: string) =>
    linesFor(piece, message).map((line) => ({ file, line, title, message, isWarning }));
  return [
    ...(wrong === '' ? (fate?.errors ?? []) : [wrong]).flatMap(placed(false)),
    ...(fate?.warnings ?? []).flatMap(placed(true)),
  ];
}

/** The lines of the fields that a message names. For one that is missing, that of the nearest one above it. */
function linesFor({ line, lines }: Piece, message: string): number[] {
  const named = (pattern: RegExp) => [...message.matchAll(pattern)].map((found) => found[1] ?? '');
  // Go's decoder leaves out the positions in lists.
  const bare = (path: string) => path.replace(/\.\d+(?=\.|$)/g, '');
  const paths = [
    named(/unknown field \\?"([^"\\]+)/g),
    named(/Go struct field \w*\.(\S+) of type/g).map(
      (path) => [...lines.keys()].find((one) => bare(one) === path) ?? path,
    ),
    named(
      /(?:^|[\s[])([a-z][\w.[\]/-]*): (?:Invalid|Required|Unsupported|Forbidden|Duplicate|Not found|Too )/g,
    ),
    named(/^Warning: ([a-z]\w*[.[]\S+):/g),
    named(/no matches for (kind)/g),
    named(/^(namespace)s "[^"]*" not found/g).map(() => 'metadata.namespace'),
    named(/(the object has been modified)/g).map(() => 'metadata.resourceVersion'),
  ].find((some) => some.length > 0);
  const found = (paths ?? ['']).map((path) => {
    const parts = path.replace(/\[([^\]]*)\]/g, '.$1').split('.');
    while (parts.length > 0 && !lines.has(parts.join('.'))) parts.pop();
    return lines.get(parts.join('.')) ?? line;
  });
  return [...new Set(found)];
}

/** More files than this are one, or the line that names them could not be read. */
const NAMED = 6;

/** What one deed takes. */
export const MOST = 4_000_000;

/**
 * The one deed that applies the good pieces. A file without a bad one goes as it was written. What is left of another
 * has a name of its own, and the whole lies beside it: whoever applies that again must not get a part for it.
 */
export function deedFor(
  texts: readonly Text[],
  pieces: readonly Piece[],
  good: ReadonlySet<Piece>,
) {
  const kept = texts.flatMap(({ name, text }): [string, string][] => {
    const its = pieces.filter(({ file }) => file === name);
    const taken = its.filter((one) => good.has(one));
    if (taken.length === 0) return [];
    const isWhole = taken.length === its.length && texts.length <= NAMED;
    return [
      [
        isWhole ? name : name.replace(/(\.\w+)?$/, '.good.yaml'),
        isWhole ? text : taken.map(({ manifest }) => stringify(manifest, DIALECT)).join('---\n'),
      ],
    ];
  });
  const files: [string, string][] =
    texts.length <= NAMED ? kept : [['manifests.yaml', kept.map(([, text]) => text).join('---\n')]];
  const command = `kubectl apply ${files.map(([name]) => `-f ${name}`).join(' ')}`;
  const written = texts.length <= NAMED ? texts.map(({ name, text }) => [name, text]) : [];
  const all = Object.fromEntries([...written, ...files]) as Record<string, string>;
  const fits = Object.values(all).join('').length <= MOST;
  return { do: 'kubectl', command, files: fits ? all : Object.fromEntries(files) } as const;
}

/** The manifests among files and folders, in the order of their paths, but those that make a namespace first; `passed` = files that are none, or too much. */
export async function textsOf(
  given: readonly (File | FileSystemEntry)[],
  signal: AbortSignal,
  tell: (done: number) => void,
) {
  const [texts, passed]: [Text[], string[]] = [[], []];
  let size = 0;
  async function take(one: File | FileSystemEntry, isNamed: boolean): Promise<void> {
    signal.throwIfAborted();
    const path =
      one instanceof File ? one.webkitRelativePath || one.name : one.fullPath.replace(/^\//, '');
    if (/(^|\/)(\.git|node_modules)(\/|$)/.test(path)) return;
    if (!(one instanceof File) && one.isDirectory) {
      const reader = (one as FileSystemDirectoryEntry).createReader();
      const more = () =>
        new Promise<FileSystemEntry[]>((resolve, reject) => reader.readEntries(resolve, reject));
      for (let some = await more(); some.length > 0; some = await more())
        for (const entry of some) await take(entry, false);
      return;
    }
    const file =
      one instanceof File
        ? one
        : await new Promise<File>((resolve, reject) =>
            (one as FileSystemFileEntry).file(resolve, reject),
          );
    // As kubectl: in a folder by its ending, by name whatever it is called.
    const isManifest =
      (isNamed && !path.includes('/')) || /(?<!kustomization)\.(ya?ml|json)$/.test(path);
    if (!isManifest || size + file.size > MOST) return void passed.push(path);
    size += file.size;
    // It will stand in a command line.
    const name = path.replace(/[^\p{L}\p{N}./_-]|^-/gu, '_').slice(-200);
    tell(texts.push({ name, text: (await file.text()).replace(/\r\n?/g, '\n') }));
  }
  for (const one of given)
    await take(one, true).catch(() => {
      signal.throwIfAborted();
      passed.push(one.name);
    });
  const turn = ({ name, text }: Text) => `${/^kind: *Namespace\b/m.test(text) ? 0 : 1}${name}`;
  return { texts: texts.sort((a, b) => (turn(a) < turn(b) ? -1 : 1)), passed };
}

/** It says that it is one, be it right or not. */
export const SCENARIO = /orrery\/v|kind"?: *"?Scenario/;

/** Objects of Kubernetes, with no scenario around them. */
export function isManifests(text: string): boolean {
  return /apiVersion"?: *"?([\w.-]+\/)?v\d/.test(text) && !SCENARIO.test(text);
}
