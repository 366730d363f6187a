/** The hint for the field under the pointer. It brings all descriptions, so import it lazily. */

import { isMap, isNode, isScalar, isSeq, parseAllDocuments } from 'yaml';
import type { HoverInfo } from '../../../components/YamlEditor';
import { type DocumentPath, getSchemasAt } from '../../../scenario/format/findings';
import { API_VERSION, documentSchema } from '../../../scenario/format/schema';
import { findField } from '../../../scenario/reference/fieldDescriptions';
import { parseDraft } from './draftText';

interface Key {
  /** The path of the map that has the key. */
  readonly path: DocumentPath;
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

export function getFieldHint(text: string, at: number): HoverInfo | null {
  // Manifests may follow the scenario, each as a document of its own.
  const scenario = parseAllDocuments(text, { logLevel: 'silent' }).find(
    (document) => document.get('apiVersion') === API_VERSION,
  );
  const key = findKey(scenario?.contents, at, []);
  if (key === null) return null;
  const { path, name, from, to } = key;
  const field = getSchemasAt(documentSchema, path, parseDraft(text))
    .map(({ entries }) => entries && findField(entries, name))
    .find((found) => found !== undefined);
  return field ? { from, to, title: name, text: field.description.replaceAll('`', '') } : null;
}

function findKey(node: unknown, at: number, path: DocumentPath): Key | null {
  if (isSeq(node)) {
    const index = node.items.findIndex((item) => contains(item, at));
    return findKey(node.items[index], at, [...path, index]);
  }
  if (!isMap(node)) return null;
  const pair = node.items.findLast(({ key, value }) => contains(key, at) || contains(value, at));
  if (!isScalar(pair?.key)) return null;
  const name = String(pair.key.value);
  const [from = 0, to = 0] = pair.key.range ?? [];
  return at <= to ? { path, name, from, to } : findKey(pair.value, at, [...path, name]);
}

function contains(node: unknown, at: number): boolean {
  const range = isNode(node) ? node.range : null;
  return range ? range[0] <= at && at <= range[1] : false;
}
