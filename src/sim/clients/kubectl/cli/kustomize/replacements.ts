/** Copies a field of one object into others (kustomize api/filters/replacement). */

import { asFields, type Fields, getOwn, isJsonObject } from '../../../../base/kernel/json';
import { resolveScalar, toJsonValue } from '../../../../base/text/yamlScalars';
import {
  type Entry,
  getChild,
  getItems,
  getText,
  isSet,
  listItems,
  parseDocuments,
} from './entries';
import { refuse } from './errors';
import { matchesGvk, splitPath } from './fieldSpecs';
import { checkShape, REPLACEMENT } from './kustomization';
import { type FileSystem, loadFile } from './loader';
import { getEffectiveNamespace, listIds, type Resource, refuseIfHuge, revise } from './resources';
import { compilePattern, matchesSelectors } from './selectors';

const DEFAULT_FIELD = 'metadata.name';
/** `[name=web]` finds an item by a field, and `[=web]` by its own value. */
const ITEM_FILTER = /^\[([^=]*)=(.*)\]$/s;
const ID_FIELDS = ['group', 'version', 'kind', 'name', 'namespace'];

export function applyReplacements(
  files: FileSystem,
  kustomization: Entry,
  resources: readonly Resource[],
): void {
  const replacements = getItems(kustomization, 'replacements').flatMap((entry) =>
    loadReplacements(files, entry),
  );
  for (const replacement of replacements) {
    const { source, sourceValue, targets } = asFields(replacement.value);
    if ((source == null) === (sourceValue == null) || targets == null)
      refuse(replacement, 'replacements must specify a source and at least one target', 'field');
    const value = sourceValue ?? readSource(resources, getChild(replacement, 'source'));
    for (const target of getItems(replacement, 'targets'))
      for (const resource of selectResources(resources, target))
        writeTarget(resource, target, value);
  }
}

function loadReplacements(files: FileSystem, entry: Entry): Entry[] {
  if (getText(entry, 'path') === '') return [entry];
  if (Object.keys(asFields(entry.value)).length > 1)
    refuse(entry, 'cannot specify both path and inline replacement', 'field');
  const [document = entry] = parseDocuments(loadFile(files, getChild(entry, 'path')));
  const items = Array.isArray(document.value) ? listItems(document) : [document];
  return items.map((item) => checkShape(item, REPLACEMENT));
}

/** Unlike the target of a patch, these ids are no regular expressions. */
function hasId(resource: Resource, selector: Entry): boolean {
  const [name, namespace] = [getText(selector, 'name'), getText(selector, 'namespace')];
  return listIds(resource).some(
    (id) =>
      matchesGvk(asFields(selector.value), id) &&
      (name === '' || name === id.name) &&
      (namespace === '' || namespace === getEffectiveNamespace(id)),
  );
}

function selectResources(resources: readonly Resource[], target: Entry): Resource[] {
  const select = getChild(target, 'select');
  if (select.value == null) refuse(target, 'target must specify resources to select', 'field');
  const hasAny = (entry: Entry, keys: string[]) => keys.some((key) => getText(entry, key) !== '');
  const isRejected = (resource: Resource, reject: Entry) =>
    (hasAny(reject, ID_FIELDS) && hasId(resource, reject)) ||
    (hasAny(reject, ['labelSelector', 'annotationSelector']) && matchesSelectors(resource, reject));
  return resources.filter(
    (resource) =>
      hasId(resource, select) &&
      matchesSelectors(resource, select) &&
      !getItems(target, 'reject').some((reject) => isRejected(resource, reject)),
  );
}

/** Dots inside brackets do not split, so `[a.b/c]` is one key. */
function parseFieldPath(path: string): string[] {
  const escaped = path.replace(/\[[^\]]*\]/g, (part) => part.replace(/\\?\./g, '\\.'));
  return splitPath(escaped, '.').map((part) => part.replace(/^\[([^=]*)\]$/, '$1'));
}

function readSource(resources: readonly Resource[], source: Entry): unknown {
  const [resource, another] = resources.filter((candidate) => hasId(candidate, source));
  if (resource === undefined) refuse(source, 'nothing selected by this source', 'target');
  if (another !== undefined) refuse(source, 'multiple matches for this source', 'target');
  const path = getText(source, 'fieldPath') || DEFAULT_FIELD;
  const value = parseFieldPath(path).reduce<unknown>(readPart, resource.manifest);
  if (value == null || (value instanceof Object && Object.keys(value).length === 0))
    refuse(source, `fieldPath \`${path}\` is missing for replacement source`, 'field');
  const options = getChild(source, 'options');
  if (getText(options, 'delimiter') === '') return value;
  const index = Number(getText(options, 'index'));
  return (
    splitValue(value, options)[index] ??
    refuse(options, `options.index ${index} is out of bounds for value ${value}`, 'field')
  );
}

function readPart(holder: unknown, part: string): unknown {
  if (!Array.isArray(holder)) return getOwn(asFields(holder), part);
  const [, key, wanted] = ITEM_FILTER.exec(part) ?? [];
  if (key === undefined) return part === '-' ? holder.at(-1) : holder[Number(part)];
  return holder.find((item) => readItemKey(item, key) === wanted);
}

function readItemKey(item: unknown, key: string): string {
  return String((key === '' ? item : getOwn(asFields(item), key)) ?? '');
}

function splitValue(value: unknown, options: Entry): string[] {
  if (value instanceof Object)
    refuse(options, 'delimiter option can only be used with scalar nodes', 'field');
  return String(value ?? '').split(getText(options, 'delimiter'));
}

function writeTarget(resource: Resource, target: Entry, value: unknown): void {
  const options = getChild(target, 'options');
  const paths = getItems(target, 'fieldPaths');
  for (const path of paths.length > 0 ? paths : [{ ...target, value: DEFAULT_FIELD }]) {
    let isFound = false;
    const parts = parseFieldPath(String(path.value));
    const manifest = editMatches(
      resource.manifest,
      parts,
      path,
      isSet(options, 'create'),
      (old) => {
        isFound = true;
        return replaceValue(old, value, options);
      },
    );
    if (!isFound)
      refuse(path, `unable to find field "${path.value}" in replacement target`, 'field');
    revise(resource, manifest as Fields, path);
    refuseIfHuge(resource, path);
  }
}

/** A scalar keeps its type. One that is created gets the type that its text has in YAML. */
function replaceValue(old: unknown, value: unknown, options: Entry): unknown {
  const delimiter = getText(options, 'delimiter');
  if (delimiter === '' && (old instanceof Object || (old == null && value instanceof Object)))
    return value;
  let text = value instanceof Object ? '' : String(value);
  if (delimiter !== '') {
    const [parts, index] = [splitValue(old, options), Number(getText(options, 'index'))];
    parts.splice(Math.max(index, 0), index < 0 ? 0 : 1, text);
    text = parts.join(delimiter);
  }
  if (typeof old === 'string') return text;
  const typed = toJsonValue(resolveScalar(text));
  if (old != null && typeof typed !== typeof old)
    refuse(options, `cannot decode \`${text}\` as a ${typeof old}`, 'field');
  return typeof typed === 'boolean' && !/^(?:true|false)$/i.test(text) ? text : typed;
}

function editMatches(
  holder: unknown,
  [part, ...rest]: readonly string[],
  path: Entry,
  create: boolean,
  edit: (old: unknown) => unknown,
): unknown {
  if (part === undefined) return edit(holder);
  const descend = (child: unknown) => editMatches(child, rest, path, create, edit);
  const [, key, wanted = ''] = ITEM_FILTER.exec(part) ?? [];
  if (key === undefined && !/^(?:\d+|\*)$/.test(part)) {
    if (holder != null && !isJsonObject(holder)) return holder;
    const fields = asFields(holder);
    const exists = create || Object.hasOwn(fields, part);
    return exists ? { ...fields, [part]: descend(getOwn(fields, part)) } : holder;
  }
  const list = holder ?? [];
  if (!Array.isArray(list)) return holder;
  const isWanted = key === undefined ? null : compilePattern(path, wanted);
  const matches = list.map((item, i) =>
    isWanted ? isWanted(readItemKey(item, key ?? '')) : part === '*' || Number(part) === i,
  );
  if (matches.includes(true)) return list.map((item, i) => (matches[i] ? descend(item) : item));
  if (!create || (key === undefined && Number(part) !== list.length)) return holder;
  return [...list, descend(key ? { [key]: wanted } : undefined)];
}
