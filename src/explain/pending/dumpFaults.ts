/** Names the field at fault in a dump that was typed, or that passed through a word processor. */

import { formatCurlyQuotes } from '../../sim/base/text/cleanup';
import { type DecodeResult, decodeAs } from '../../sim/control-plane/apiserver/server/decoding';
import { restoreLaterFields } from '../../sim/control-plane/apiserver/server/laterFields';
import { API_TYPES } from '../../sim/kube/api/fieldTypes';
import { checkLabelValue, checkQualifiedName } from '../../sim/kube/api/nameRules';
import { getQuantityError } from '../../sim/kube/api/quantity';
import type { KubeObject, Pod } from '../../sim/kube/api/types';

export interface DumpFault {
  readonly message: string;
  /** Such as `spec.containers[0].name`; '' if the fault is about the whole object. */
  readonly field: string;
}

export function createFault(message: string, field = ''): DumpFault {
  return { message, field };
}

/** Fields of free text, in which any character may be meant. */
const FREE_TEXT_FIELDS = new Set([
  'annotations',
  'args',
  'command',
  'env',
  'message',
  'description',
]);
const CURLY_QUOTED = /^[“”„‘’].*[“”‘’]$/;
const MAX_DEPTH = 32;

/** Describes the first key or value in curly quotation marks, if there is one. */
export function describeCurlyQuotes(object: unknown): DumpFault | null {
  const field = findField(object, (text) => text.charCodeAt(0) > 0xff && CURLY_QUOTED.test(text));
  if (field === null) return null;
  return createFaultAt(field.path, formatCurlyQuotes(field.text));
}

/** Other kinds are ignored, so one that only looks like a known kind would vanish unnoticed. */
export function describeMisspelledKind(
  kind: string,
  knownKinds: readonly string[],
): DumpFault | null {
  const letters = kind
    .normalize('NFKC')
    .replace(/[^a-z]/gi, '')
    .toLowerCase();
  const meant = knownKinds.find((known) =>
    [letters, letters.replace(/s$/, '')].includes(known.toLowerCase()),
  );
  if (meant === undefined || meant === kind) return null;
  return (
    describeCurlyQuotes({ kind }) ??
    createFault(`there is no kind "${kind}"; write kind: ${meant}`, 'kind')
  );
}

/** Go's error for a quantity names neither the field nor the value. */
export function describeDecodeError(
  object: unknown,
  { error, errorPath }: DecodeResult,
): DumpFault {
  const quantity = findField(
    object,
    (text, path) =>
      RESOURCE_LIST.test(String(path.at(-2))) &&
      text !== path.at(-1) &&
      getQuantityError(text) === error,
  );
  return (
    describeCurlyQuotes(object) ??
    (quantity === null
      ? createFault(error, errorPath)
      : createFaultAt(quantity.path, `"${quantity.text}": ${error}`))
  );
}

const RESOURCE_LIST = /^(?:requests|limits|allocatable|capacity|overhead)$/;
/** IsStandardContainerResourceName in pkg/apis/core/helper, or a name with a domain. */
const CONTAINER_RESOURCE = /^(?:cpu|memory|ephemeral-storage|hugepages-\w+|[\w.-]+\/[\w.-]+)$/;

/**
 * Checks a manifest that no API server has accepted. Its unknown fields are mistakes, whereas those
 * of a stored object come from a newer release.
 */
export function findManifestFaults(kind: string, manifest: object): DumpFault[] {
  if (isStored(kind, manifest) || !Object.hasOwn(API_TYPES, kind)) return [];
  const faults = findUnknownFields(kind, manifest)
    .filter((field) => kind === 'Node' || !field.startsWith('status.'))
    .map((field) =>
      createFault(`unknown field "${field}"; check its spelling and indentation`, field),
    );
  // `{cpu:2}` and `{cpu: 1,5}` each have a key without a value, which would be read as zero.
  findField(manifest, (name, path) => {
    if (name !== path.at(-1) || !RESOURCE_LIST.test(String(path.at(-2)))) return false;
    const value = path.reduce<unknown>((node, step) => Object(node)[step], manifest);
    const isInContainer = /ontainers$/.test(String(path.at(-5)));
    if (value === null)
      faults.push(
        createFaultAt(
          path,
          `"${name}" has no quantity; write a space after the colon and a period in a fraction, as in cpu: 1.5`,
        ),
      );
    else if (isInContainer && !CONTAINER_RESOURCE.test(name))
      faults.push(
        createFaultAt(path, `Invalid value: "${name}": must be a standard resource for containers`),
      );
    return false;
  });
  return faults;
}

function findUnknownFields(kind: string, manifest: object): readonly string[] {
  try {
    return restoreLaterFields(manifest, decodeAs(kind, manifest), null).unknown;
  } catch {
    // The error is reported when the object itself is decoded.
    return [];
  }
}

/** People remove identifiers before they share a dump, so what only a cluster writes counts too. */
function isStored(kind: string, manifest: object): boolean {
  const { metadata, status } = Object(manifest);
  const written = kind === 'Pod' ? status?.conditions : status?.nodeInfo;
  return Boolean(metadata.uid || metadata.resourceVersion || metadata.creationTimestamp || written);
}

/** No API server stores such a label, so a diagnosis that took it literally would mislead. */
export function describeInvalidLabel(object: KubeObject): DumpFault | null {
  const nodeSelector = object.kind === 'Pod' ? (object as Pod).spec.nodeSelector : undefined;
  const fields = { 'metadata.labels': object.metadata.labels, 'spec.nodeSelector': nodeSelector };
  for (const [field, labels = {}] of Object.entries(fields))
    for (const [key, value] of Object.entries(labels)) {
      if (isValidLabel(key, value)) continue;
      const isKeyValid = isValidLabel(key, '');
      const text = isKeyValid ? value : key;
      const cause = CURLY_QUOTED.test(text)
        ? formatCurlyQuotes(text)
        : `${JSON.stringify(text)} must be at most 63 letters, digits, '-', '_' or '.', and begin and end with a letter or digit`;
      const message = isKeyValid
        ? `${field}.${key}: invalid label value: ${cause}`
        : `${field}: invalid label key: ${cause}`;
      return createFault(message, `${field}.${key}`);
    }
  return null;
}

function isValidLabel(key: string, value: string): boolean {
  return checkQualifiedName(key).length + checkLabelValue(value).length === 0;
}

type Path = readonly (string | number)[];

/** Finds the first key or string value that matches. */
function findField(
  node: unknown,
  matches: (text: string, path: Path) => boolean,
  path: (string | number)[] = [],
): { readonly path: Path; readonly text: string } | null {
  if (typeof node === 'string') return matches(node, path) ? { path, text: node } : null;
  if (typeof node !== 'object' || node === null || path.length > MAX_DEPTH) return null;
  for (const key in node) {
    if (FREE_TEXT_FIELDS.has(key)) continue;
    path.push(Array.isArray(node) ? Number(key) : key);
    if (matches(key, path)) return { path: path.slice(0, -1), text: key };
    const found = findField(Reflect.get(node, key), matches, path);
    if (found !== null) return found;
    path.pop();
  }
  return null;
}

/** The message begins with the field, such as `spec.containers[0].name: `. */
function createFaultAt(path: Path, message: string): DumpFault {
  const steps = path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`));
  const field = steps.join('').replace(/^\./, '');
  return createFault(field === '' ? message : `${field}: ${message}`, field);
}
