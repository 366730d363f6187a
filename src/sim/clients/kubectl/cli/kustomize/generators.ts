/** Generates ConfigMaps and Secrets (kustomize api/internal/generators, api/kv). */

import { asFields, type Fields } from '../../../../base/kernel/json';
import { toBase64 } from '../../../etcdctl/ctl/printData';
import { type Entry, getChild, getItems, getText, isSet } from './entries';
import { refuse } from './errors';
import { type FileSystem, loadFile } from './loader';
import {
  createResource,
  findById,
  formatId,
  getId,
  type Resource,
  revise,
  withMetadata,
} from './resources';
import { toStrings } from './selectors';

const GENERATED_KINDS = { configMapGenerator: 'ConfigMap', secretGenerator: 'Secret' };

interface Pair {
  readonly key: string;
  readonly value: string;
  readonly cause: Entry;
}

/** Adds the generated objects to `resources`, or merges them into those of a base. */
export function runGenerators(
  files: FileSystem,
  kustomization: Entry,
  resources: Resource[],
): void {
  const shared = getChild(kustomization, 'generatorOptions');
  for (const [field, kind] of Object.entries(GENERATED_KINDS))
    for (const generator of getItems(kustomization, field))
      absorb(resources, generate(files, kind, generator, shared), generator);
}

function generate(files: FileSystem, kind: string, generator: Entry, shared: Entry): Resource {
  const [name, namespace] = [getText(generator, 'name'), getText(generator, 'namespace')];
  if (name === '') refuse(generator, `a ${kind.toLowerCase()} must have a name`, 'field');
  const data = new Map<string, string>();
  for (const { key, value, cause } of readPairs(files, generator)) {
    if (data.has(key))
      refuse(cause, `configmap ${name} illegally repeats the key \`${key}\``, 'field');
    data.set(key, kind === 'Secret' ? encodeSecretValue(value) : value);
  }
  const own = getChild(generator, 'options');
  const hasOption = (option: string) => isSet(own, option) || isSet(shared, option);
  const manifest = {
    apiVersion: 'v1',
    kind,
    metadata: {
      name,
      ...(namespace !== '' && { namespace }),
      ...mergeMaps(['labels', 'annotations'], shared.value, own.value),
    },
    ...((data.size > 0 || kind === 'Secret') && { data: Object.fromEntries(data) }),
    ...(kind === 'Secret' && { type: getText(generator, 'type') || 'Opaque' }),
    ...(hasOption('immutable') && { immutable: true }),
  };
  return { ...createResource(manifest, generator), needsHash: !hasOption('disableNameSuffixHash') };
}

/** Merges the maps in these fields of two objects, and leaves out those that are empty. */
function mergeMaps(fields: readonly string[], earlier: unknown, later: unknown): Fields {
  return Object.fromEntries(
    fields.flatMap((field) => {
      const merged = {
        ...toStrings(asFields(earlier)[field]),
        ...toStrings(asFields(later)[field]),
      };
      return Object.keys(merged).length > 0 ? [[field, merged]] : [];
    }),
  );
}

function absorb(resources: Resource[], generated: Resource, generator: Entry): void {
  const id = getId(generated.manifest);
  const behavior = getText(generator, 'behavior');
  const changesBase = behavior === 'merge' || behavior === 'replace';
  const [base, another] = findById(resources, id);
  const fail = (problem: string) =>
    refuse(getChild(generator, 'behavior'), `id ${formatId(id)} ${problem}`, 'behavior');
  if (base === undefined) {
    if (changesBase) fail('does not exist; cannot merge or replace');
    resources.push(generated);
    return;
  }
  if (another !== undefined) fail('matches multiple objects that could accept the merge');
  if (!changesBase) fail('exists; behavior must be merge or replace');
  const { data, metadata, ...rest } = generated.manifest;
  const { name, namespace } = getId(base.manifest);
  const content =
    behavior === 'merge'
      ? mergeMaps(['data', 'binaryData'], base.manifest, { data })
      : data !== undefined && { data };
  const merged = withMetadata(
    { ...rest, ...content },
    {
      name,
      ...(namespace !== '' && { namespace }),
      ...mergeMaps(['labels', 'annotations'], base.manifest.metadata, metadata),
    },
  );
  revise(base, merged, generator);
  base.needsHash &&= generated.needsHash;
}

export function splitPair(text: string): [key: string, value?: string] {
  const at = text.indexOf('=');
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
}

function readPairs(files: FileSystem, generator: Entry): Pair[] {
  const envFiles = getItems(generator, 'envs');
  if (getText(generator, 'env') !== '') envFiles.push(getChild(generator, 'env'));
  return [
    ...envFiles.flatMap((entry) => readEnvFile(files, entry)),
    ...getItems(generator, 'literals').map(readLiteral),
    ...getItems(generator, 'files').map((entry) => readWholeFile(files, entry)),
  ];
}

/** Unlike a shell, Kustomize keeps the quotes and comments in a value. */
function readEnvFile(files: FileSystem, entry: Entry): Pair[] {
  const { file, text } = loadFile(files, entry, String(entry.value), 'generatorInput');
  return text.split(/\r?\n|\r$/).flatMap((line, i) => {
    const [key, value = ''] = splitPair(line.trimStart());
    const cause = { ...entry, file, line: i + 1, field: '' };
    return key === '' || key.startsWith('#') ? [] : { key, value, cause };
  });
}

function readLiteral(cause: Entry): Pair {
  const [key, value] = splitPair(String(cause.value));
  if (key === '' || value === undefined)
    refuse(cause, `invalid literal source ${cause.value}, expected key=value`, 'field');
  return { key, value: value.replace(/^(["'])(.*)\1$/s, '$2'), cause };
}

function readWholeFile(files: FileSystem, cause: Entry): Pair {
  const [first, second] = splitPair(String(cause.value));
  if (first === '' || second === '' || second?.includes('='))
    refuse(cause, `invalid file source ${cause.value}, expected path or key=path`, 'field');
  const key = second === undefined ? first.slice(first.lastIndexOf('/') + 1) : first;
  return { key, value: loadFile(files, cause, second ?? first, 'generatorInput').text, cause };
}

/** Kustomize folds a Secret's longer values, and the line breaks count in the hash. */
function encodeSecretValue(text: string): string {
  const encoded = toBase64(text);
  return encoded.length < 70 ? encoded : encoded.replace(/.{1,70}/g, '$&\n');
}
