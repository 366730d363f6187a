/** Keeps the namespace of a copied command such as `cat <<EOF | kubectl apply -n prod -f -`. */

import { cleanDocument, isPromptOrFence, MAX_CLEANED_CHARS } from './cleanup';
import { createLineIndex, readYamlDocuments } from './yamlReader';

const DELIMITER = /<<-? *['"]?(\w+)/;
const NAMESPACE_FLAG =
  /\b(?:kubectl|k|oc) (?:[^|]* )?(?:-n[ =]?|--namespace[ =])['"]?([a-z\d][a-z\d-]*)/;

/** Maps each one-based line inside a here-document to the namespace that its command names. */
export function findCommandNamespaces(raw: string): ReadonlyMap<number, string> {
  const namespaces = new Map<number, string>();
  if (raw.length > MAX_CLEANED_CHARS || !raw.includes('<<')) return namespaces;
  let open: { readonly delimiter: string; readonly namespace: string } | null = null;
  for (const [i, line] of raw.split(/\r\n?|\n/).entries()) {
    if (open === null) {
      const [, delimiter] = DELIMITER.exec(line) ?? [];
      if (delimiter === undefined || !isPromptOrFence(line)) continue;
      open = { delimiter, namespace: NAMESPACE_FLAG.exec(line.slice(0, 400))?.[1] ?? '' };
    } else if (line.replace(/^>/, '').trim() === open.delimiter) open = null;
    else if (open.namespace !== '') namespaces.set(i + 1, open.namespace);
  }
  return namespaces;
}

/** Cleans text that replaces the user's own, and writes each command's namespace into its manifests. */
export function cleanAndKeepNamespaces(raw: string): string {
  const text = cleanDocument(raw);
  const namespaces = findCommandNamespaces(raw);
  if (namespaces.size === 0) return text;
  const locate = createLineIndex(text);
  return [...readYamlDocuments(text)].reduceRight((result, document) => {
    if ('error' in document) return result;
    const metadata = document.position.children.find(([key]) => key === 'metadata')?.[1];
    const offset = metadata?.children[0]?.[1].offset;
    if (metadata === undefined || offset === undefined) return result;
    const { line, column } = locate(offset);
    const namespace = namespaces.get(line);
    if (!namespace || metadata.children.some(([key]) => key === 'namespace')) return result;
    const separator = text[metadata.valueOffset] === '{' ? ', ' : `\n${' '.repeat(column - 1)}`;
    return `${result.slice(0, offset)}namespace: "${namespace}"${separator}${result.slice(offset)}`;
  }, text);
}

/** Gives a manifest, or each item of a list, the namespace unless it has one. */
export function withDefaultNamespace(
  value: unknown,
  namespace: string | undefined,
  isNamespaced?: (kind: unknown) => boolean,
): unknown {
  if (namespace === undefined || typeof value !== 'object' || value === null) return value;
  const update = (item: unknown) => withDefaultNamespace(item, namespace, isNamespaced);
  if (Array.isArray(value)) return value.map(update);
  const { kind, metadata, items }: Record<string, unknown> = { ...value };
  if (Array.isArray(items)) return { ...value, items: items.map(update) };
  if (typeof metadata !== 'object' || metadata === null || isNamespaced?.(kind) === false)
    return value;
  return { ...value, metadata: { namespace, ...metadata } };
}
