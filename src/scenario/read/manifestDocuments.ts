/** Parses manifest files into objects with the line of every field. */

import { isJsonObject } from '../../sim/base/kernel/json';
import { cleanDocument, findCurlyQuotes, formatCurlyQuotes } from '../../sim/base/text/cleanup';
import { findCommandNamespaces, withDefaultNamespace } from '../../sim/base/text/hereDocuments';
import type { YamlPosition } from '../../sim/base/text/yamlPositions';
import {
  createLineIndex,
  formatYamlError,
  readYamlDocuments,
} from '../../sim/base/text/yamlReader';
import type { Manifest } from '../../sim/kube/api/types';

export interface ManifestFile {
  readonly name: string;
  readonly text: string;
}

export interface FieldPlace {
  readonly file: string;
  readonly line: number;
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
  /** A likely cause of the error, if `parseError` does not make it clear. */
  readonly hint?: string;
  /** Warns of text that may have been parsed differently than the user intended. */
  readonly warnings: readonly { readonly line: number; readonly message: string }[];
  /** Line numbers, keyed by paths such as `spec.containers.0.image`. */
  readonly lines: ReadonlyMap<string, number>;
  /** Replaces `lines` in an object that Kustomize has built from several files. */
  readonly locateField?: (path: readonly (string | number)[]) => FieldPlace;
}

/**
 * A generator, so that the caller can report progress. An invalid document does not hide the ones
 * after it.
 */
export function* parseManifestDocuments(source: ManifestFile): Generator<ManifestDocument> {
  const { name: file } = source;
  const text = cleanDocument(source.text);
  const namespaces = findCommandNamespaces(source.text);
  const locate = createLineIndex(text);
  const getLineAt = (offset: number) => locate(offset).line;
  const pendingWarnings = findCurlyQuotes(text).map(({ line, text }) => ({
    line,
    message: formatCurlyQuotes(text),
  }));
  /** Takes the warnings about the text before an offset. */
  function takeWarnings(end: number) {
    const later = pendingWarnings.findIndex(({ line }) => line > getLineAt(end - 1));
    return pendingWarnings.splice(0, later < 0 ? pendingWarnings.length : later);
  }
  function createInvalidDocument(offset: number, parseError: string): ManifestDocument {
    const line = getLineAt(Math.min(offset, text.trimEnd().length));
    return { file, line, title: '', manifest: null, parseError, warnings: [], lines: new Map() };
  }
  function createDocument(value: unknown, position: YamlPosition, end: number): ManifestDocument {
    const warnings = takeWarnings(end);
    if (!isJsonObject(value))
      return {
        ...createInvalidDocument(position.offset, 'a document must be a mapping'),
        warnings,
      };
    const { kind, metadata } = value;
    const title = [kind, isJsonObject(metadata) && metadata.name].filter(
      (item) => typeof item === 'string',
    );
    return {
      file,
      line: getLineAt(position.offset),
      title: title.join(' '),
      manifest: Object(withDefaultNamespace(value, namespaces.get(getLineAt(position.offset)))),
      parseError: '',
      warnings,
      lines: new Map(walkFieldLines(position, '', getLineAt)),
    };
  }
  if (text.includes('\0'))
    return yield createInvalidDocument(0, 'yaml: control characters are not allowed');
  for (const document of readYamlDocuments(text)) {
    if ('error' in document) {
      const { offset, hint } = document.error;
      takeWarnings(document.end);
      const message = `error converting YAML to JSON: ${formatYamlError(document.error, text)}`;
      yield { ...createInvalidDocument(offset, message), ...(hint !== '' && { hint }) };
      continue;
    }
    const { value, position, end } = document;
    const items = isJsonObject(value) && String(value.kind).endsWith('List') ? value.items : null;
    const places = new Map(new Map(position.children).get('items')?.children);
    if (Array.isArray(items))
      yield* items.map((item, i) =>
        createDocument(
          withItemKind(item, Object(value)),
          places.get(i) ?? position,
          places.get(i + 1)?.offset ?? end,
        ),
      );
    else yield createDocument(value, position, end);
  }
}

/** The API server writes a list such as a PodList without the kind and version of its items. */
function withItemKind(item: unknown, { apiVersion, kind }: Manifest): unknown {
  const isBare = isJsonObject(item) && item.kind === undefined && item.apiVersion === undefined;
  return isBare && kind !== 'List'
    ? { apiVersion, kind: String(kind).slice(0, -4), ...item }
    : item;
}

function* walkFieldLines(
  { children }: YamlPosition,
  path: string,
  getLineAt: (offset: number) => number,
): Generator<[string, number]> {
  for (const [name, child] of children) {
    yield [`${path}${name}`, getLineAt(child.offset)];
    yield* walkFieldLines(child, `${path}${name}.`, getLineAt);
  }
}

/** Like `findFieldLine`, for a document whose fields may come from other files. */
export function findFieldPlace(
  document: ManifestDocument,
  path: readonly (string | number)[],
): FieldPlace {
  const { file, locateField } = document;
  return locateField?.(path) ?? { file, line: findFieldLine(document, path) };
}

/** Returns the line of a field, or of its nearest ancestor if the field is missing. */
export function findFieldLine(
  { line, lines }: ManifestDocument,
  path: readonly (string | number)[],
): number {
  const depth = path.findLastIndex((_, i) => lines.has(path.slice(0, i + 1).join('.')));
  return lines.get(path.slice(0, depth + 1).join('.')) ?? line;
}
