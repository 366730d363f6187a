/**
 * Reads Kubernetes YAML and JSON as kubectl does. Text from a user goes through `cleanDocument`
 * first.
 */

import { loadAll, YAMLException } from 'js-yaml';
import { bisect } from '../kernel/lists';
import { findEntityError, toGoSyntaxError, type YamlError } from './yamlErrors';
import { createPositionRecorder, type YamlPosition } from './yamlPositions';
import { KUBERNETES_SCHEMA, toJson } from './yamlSchema';

/** Offsets count from the start of the whole text. */
export type YamlDocument = { readonly start: number; readonly end: number } & (
  | { readonly value: unknown; readonly position: YamlPosition }
  | { readonly error: YamlError }
);

/** Yields every document that is not empty. A broken one does not hide those after it. */
export function* readYamlDocuments(text: string): Generator<YamlDocument> {
  for (const [start, end] of splitDocuments(text)) {
    const source = text.slice(start, end);
    // Directives precede the separator, and none of them changes how kubectl reads a document.
    if (source.startsWith('%YAML') && !/^[^%#\n]/m.test(source)) continue;
    const recorder = createPositionRecorder(source, start);
    const result = loadDocuments(source, recorder.listener);
    if ('error' in result)
      yield { start, end, error: { ...result.error, offset: start + result.error.offset } };
    else
      for (const [i, value] of result.values.entries())
        if (value !== null) yield { start, end, value, position: recorder.getRoot(i) };
  }
}

/** Reads the first document without recording positions, which is faster. Empty text is null. */
export function readYaml(
  text: string,
): { readonly value: unknown } | { readonly error: YamlError } {
  const result = loadDocuments(text);
  return 'error' in result ? result : { value: result.values[0] ?? null };
}

/** Formats an error as go-yaml does, but counts lines from the start of the file. */
export function formatYamlError({ message, offset, goLineShift }: YamlError, text: string): string {
  const line = createLineIndex(text)(offset).line;
  return goLineShift === null || line === 1
    ? message
    : message.replace('yaml: ', `yaml: line ${line + goLineShift}: `);
}

/** Returns a function from an offset to its one-based line and column. */
export function createLineIndex(text: string) {
  const starts = [0];
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
  return (offset: number): { readonly line: number; readonly column: number } => {
    const line = bisect(starts.length, (i) => (starts[i] ?? 0) <= offset, 1);
    return { line, column: offset - (starts[line - 1] ?? 0) + 1 };
  };
}

/** Aliases may add this many nodes for each character of a document, and this many in all. */
const MAX_ALIAS_NODES_PER_CHAR = 100;
const MAX_ALIAS_NODES = 400_000;

function loadDocuments(
  text: string,
  listener?: ReturnType<typeof createPositionRecorder>['listener'],
): { readonly values: readonly unknown[] } | { readonly error: YamlError } {
  const entityError = findEntityError(text);
  if (entityError !== null) return { error: entityError };
  try {
    // With `json`, the last of two equal keys wins, as in kubectl.
    const options = { schema: KUBERNETES_SCHEMA, json: true, ...(listener && { listener }) };
    const maxNodes =
      text.length + Math.min(MAX_ALIAS_NODES_PER_CHAR * text.length, MAX_ALIAS_NODES);
    return { values: loadAll(text, null, options).map((loaded) => toJson(loaded, maxNodes)) };
  } catch (error) {
    if (error instanceof YAMLException)
      return { error: toGoSyntaxError(text, error.reason, error.mark?.position ?? 0) };
    const offset = Math.max(0, text.search(/^(?!---)[ \t]*[^\s#]/m));
    return { error: { message: (error as Error).message, offset, goLineShift: null, hint: '' } };
  }
}

/** Like kubectl, splits before each `---` line, and between JSON objects that follow each other. */
function* splitDocuments(text: string): Generator<readonly [number, number]> {
  let start = 0;
  for (const piece of text.split(/^(?=---(?:\s|$))/m)) {
    const pieceStart = start;
    let depth = 0;
    if (/^(?:---)?\s*\{\s*"/.test(piece))
      for (const { 0: token, index } of piece.matchAll(JSON_BRACES)) {
        if (token === '{' && depth === 0 && piece.slice(0, index).trimEnd().endsWith('}')) {
          yield [start, pieceStart + index];
          start = pieceStart + index;
        }
        depth += Number(token === '{') - Number(token === '}');
      }
    yield [start, pieceStart + piece.length];
    start = pieceStart + piece.length;
  }
}

const JSON_BRACES = /"[^"\\\n]*(?:\\.[^"\\\n]*)*"|[{}]/g;
