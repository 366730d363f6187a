/** Reads a kustomization file, and checks its fields (kustomize api/types). */

import { asFields, getOwn, isJsonObject } from '../../../../base/kernel/json';
import { findClosestMatch } from '../../../../base/text/suggest';
import { getGoJsonTypeName } from '../../../../kube/api/fieldTypes';
import { type Entry, getChild, getText, listItems, parseDocuments, type Source } from './entries';
import { refuse } from './errors';

/** `unbuilt` is a field of the real Kustomize that is refused unless it is empty. */
type Shape = 'string' | 'bool' | 'int' | 'strings by key' | 'any' | 'unbuilt' | [Shape] | Struct;
type Struct = { readonly [field: string]: Shape };

const GVK: Struct = { group: 'string', version: 'string', kind: 'string' };
const ID: Struct = { ...GVK, name: 'string', namespace: 'string' };
const SELECTOR: Struct = { ...ID, labelSelector: 'string', annotationSelector: 'string' };
const PATCH: Struct = {
  path: 'string',
  patch: 'string',
  target: SELECTOR,
  options: { allowNameChange: 'bool', allowKindChange: 'bool' },
};
const IMAGE: Struct = {
  name: 'string',
  newName: 'string',
  newTag: 'string',
  tagSuffix: 'string',
  digest: 'string',
};
const GENERATOR_OPTIONS: Struct = {
  labels: 'strings by key',
  annotations: 'strings by key',
  disableNameSuffixHash: 'bool',
  immutable: 'bool',
};
const GENERATOR: Struct = {
  name: 'string',
  namespace: 'string',
  behavior: 'string',
  literals: ['string'],
  files: ['string'],
  envs: ['string'],
  env: 'string',
  options: GENERATOR_OPTIONS,
};
const FIELD_OPTIONS: Struct = {
  delimiter: 'string',
  index: 'int',
  create: 'bool',
  encoding: 'string',
};
export const REPLACEMENT: Struct = {
  source: { ...ID, fieldPath: 'string', options: FIELD_OPTIONS },
  sourceValue: 'string',
  targets: [
    { select: SELECTOR, reject: [SELECTOR], fieldPaths: ['string'], options: FIELD_OPTIONS },
  ],
};
const KUSTOMIZATION: Struct = {
  apiVersion: 'string',
  kind: 'string',
  metadata: 'any',
  resources: ['string'],
  bases: ['string'],
  components: ['string'],
  namespace: 'string',
  namePrefix: 'string',
  nameSuffix: 'string',
  commonLabels: 'strings by key',
  commonAnnotations: 'strings by key',
  labels: [
    {
      pairs: 'strings by key',
      includeSelectors: 'bool',
      includeTemplates: 'bool',
      fields: [{ ...GVK, path: 'string', create: 'bool' }],
    },
  ],
  images: [IMAGE],
  imageTags: [IMAGE],
  replicas: [{ name: 'string', count: 'int' }],
  patches: [PATCH],
  patchesJson6902: [PATCH],
  patchesStrategicMerge: ['string'],
  replacements: [{ ...REPLACEMENT, path: 'string' }],
  configMapGenerator: [GENERATOR],
  secretGenerator: [{ ...GENERATOR, type: 'string' }],
  generatorOptions: GENERATOR_OPTIONS,
  sortOptions: {
    order: 'string',
    legacySortOptions: { orderFirst: ['string'], orderLast: ['string'] },
  },
  buildMetadata: 'unbuilt',
  configurations: 'unbuilt',
  crds: 'unbuilt',
  generators: 'unbuilt',
  helmCharts: 'unbuilt',
  helmChartInflationGenerator: 'unbuilt',
  helmGlobals: 'unbuilt',
  openapi: 'unbuilt',
  transformers: 'unbuilt',
  validators: 'unbuilt',
  vars: 'unbuilt',
};

const API_VERSIONS: Readonly<Record<string, string>> = {
  Kustomization: 'kustomize.config.k8s.io/v1beta1',
  Component: 'kustomize.config.k8s.io/v1alpha1',
};

/** Each deprecated field with its successor. */
const DEPRECATED_FIELDS = {
  bases: 'resources',
  commonLabels: 'labels',
  imageTags: 'images',
  patchesJson6902: 'patches',
  patchesStrategicMerge: 'patches',
};

export function readKustomization(source: Source): Entry {
  const [document] = parseDocuments(source);
  const start = { file: source.file, line: 1, field: '' };
  if (document === undefined) refuse(start, 'kustomization.yaml is empty', 'field');
  const kustomization = checkShape(document, KUSTOMIZATION);
  const { apiVersion: _, kind: __, ...content } = asFields(kustomization.value);
  if (Object.values(content).every((value) => value === null || value === ''))
    refuse(start, 'kustomization.yaml is empty', 'field');
  const kind = getText(kustomization, 'kind') || 'Kustomization';
  const apiVersion =
    getOwn(API_VERSIONS, kind) ??
    refuse(getChild(kustomization, 'kind'), 'kind should be Kustomization or Component', 'field');
  if (!['', apiVersion].includes(getText(kustomization, 'apiVersion')))
    refuse(
      getChild(kustomization, 'apiVersion'),
      `apiVersion for ${kind} should be ${apiVersion}`,
      'field',
    );
  return kustomization;
}

export function listDeprecations({ value }: Entry): string[] {
  return Object.entries(DEPRECATED_FIELDS)
    .filter(([field]) => asFields(value)[field] != null)
    .map(
      ([field, successor]) =>
        `# Warning: '${field}' is deprecated. Please use '${successor}' instead. Run 'kustomize edit fix' to update your Kustomization automatically.`,
    );
}

/** Returns the entry with its fields spelled as in `shape`, because Go ignores their case. */
export function checkShape(entry: Entry, shape: Shape): Entry {
  return { ...entry, value: readValue(entry, shape) };
}

function readValue(entry: Entry, shape: Shape): unknown {
  const { value } = entry;
  if (value === null || shape === 'any') return value;
  if (shape === 'unbuilt')
    return value instanceof Object && Object.keys(value).length === 0
      ? value
      : refuse(entry, 'Orrery does not model this field of a kustomization', 'render');
  if (shape === 'string') return typeof value === 'string' ? value : refuseType(entry, 'a string');
  if (shape === 'int') return Number.isInteger(value) ? value : refuseType(entry, 'an integer');
  if (shape === 'bool') return typeof value === 'boolean' ? value : refuseType(entry, 'a bool');
  if (Array.isArray(shape))
    return Array.isArray(value)
      ? listItems(entry).map((item) => readValue(item, shape[0]))
      : refuseType(entry, 'a list');
  if (!isJsonObject(value)) return refuseType(entry, 'a mapping');
  return Object.fromEntries(
    Object.keys(value).map((key) => {
      const child = getChild(entry, key);
      if (shape === 'strings by key') return [key, readValue(child, 'string') ?? ''];
      const name = findFieldName(child, key, Object.keys(shape));
      return [name, readValue(child, shape[name] ?? 'any')];
    }),
  );
}

function findFieldName(entry: Entry, key: string, names: readonly string[]): string {
  const name = names.find((known) => known.toLowerCase() === key.toLowerCase());
  if (name !== undefined) return name;
  const closest = findClosestMatch(key, names);
  const suggestion = closest === null ? '' : ` (did you mean "${closest}"?)`;
  return refuse(entry, `invalid Kustomization: json: unknown field "${key}"${suggestion}`, 'field');
}

function refuseType(entry: Entry, expected: string): never {
  const found = getGoJsonTypeName(entry.value);
  const needsQuotes = expected === 'a string' && typeof entry.value !== 'object';
  const message = `invalid Kustomization: cannot unmarshal ${found} into ${expected}`;
  return refuse(entry, message, needsQuotes ? 'quote' : 'field');
}
