/**
 * The part of Kustomize 5 that tutorials use for configuration: `resources`, and the generators of
 * ConfigMaps and Secrets. Any other field is rejected as not modeled.
 */

import { asFields, type Fields, isJsonObject } from '../../../base/kernel/json';
import { compareStrings } from '../../../base/kernel/lists';
import { sha256Hex } from '../../../base/kernel/sha256';
import { formatGoJson } from '../../../base/text/goFormat';
import { formatYaml } from '../../../base/text/yamlWriter';
import type { Manifest } from '../../../kube/api/types';
import { toBase64 } from '../../etcdctl/ctl/printData';
import { normalizePath, parseYamlDocuments } from './manifestFiles';
import { failNotModeled, fatal, type KubectlCommand, type Shell } from './program';

const FILE_NAMES = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];
const FIELDS = 'apiVersion kind metadata resources generatorOptions';
const GENERATORS = { configMapGenerator: 'ConfigMap', secretGenerator: 'Secret' } as const;
const GENERATOR_FIELDS = 'name literals files envs type options';
const OPTION_FIELDS = 'labels annotations disableNameSuffixHash immutable';
const RENDER_HINT = 'render it with kustomize, and drop the result on the page';
/** Folders that include the next one twice would double the work with each level. */
const MAX_FOLDERS = 50;

interface Resource {
  readonly manifest: Manifest;
  /** The name with its hash, for a generated object. */
  readonly hashedName?: string;
}

const getMetadata = (manifest: Manifest, key: string) =>
  String(asFields(manifest.metadata)[key] ?? '');

function readFields(value: unknown, path: string, known: string): Fields {
  if (value != null && !isJsonObject(value))
    fatal(`invalid Kustomization: ${path || 'the file'} must be a mapping`);
  const other = Object.keys(asFields(value)).find((key) => !known.split(' ').includes(key));
  if (other !== undefined)
    failNotModeled(`"${path && `${path}.`}${other}" in a kustomization`, RENDER_HINT);
  return asFields(value);
}

function readList(fields: Fields, key: string): readonly unknown[] {
  const value = fields[key] ?? [];
  return Array.isArray(value) ? value : fatal(`invalid Kustomization: ${key} must be a list`);
}

function readStrings(fields: Fields, key: string): string[] {
  return readList(fields, key).map((item) =>
    typeof item === 'string' ? item : fatal(`invalid Kustomization: ${key} must hold only strings`),
  );
}

/** Returns the objects of the kustomization in a folder, in the order in which kubectl gets them. */
export function buildKustomization(shell: Shell, folder: string): Manifest[] {
  const resources = loadFolder(shell, folder, []);
  const ids = new Set<string>();
  const hashedNames = new Map<string, string>();
  const getId = (kind: unknown, name: unknown, { manifest }: Resource) =>
    `${kind}/${getMetadata(manifest, 'namespace') || 'default'}/${name}`;
  for (const resource of resources) {
    const { manifest, hashedName } = resource;
    const id = getId(manifest.kind, getMetadata(manifest, 'name'), resource);
    if (ids.has(`${manifest.apiVersion} ${id}`))
      fatal(`may not add resource with an already registered id: ${id}`);
    ids.add(`${manifest.apiVersion} ${id}`);
    if (hashedName !== undefined) hashedNames.set(id, hashedName);
  }
  return resources
    .map((resource): Manifest => {
      const { manifest, hashedName: name } = resource;
      if (name !== undefined)
        return { ...manifest, metadata: { ...asFields(manifest.metadata), name } };
      const rename = (kind: string, old: unknown) =>
        hashedNames.get(getId(kind, old, resource)) ?? old;
      return REFERRING_KINDS.includes(String(manifest.kind))
        ? (renameReferences(manifest, '', rename) as Manifest)
        : manifest;
    })
    .sort(compareManifests);
}

function loadFolder(shell: Shell, path: string, visited: string[]): Resource[] {
  if (/^(https?:|git@|github\.com\/)/.test(path))
    failNotModeled('fetching a kustomization: no request leaves this page', RENDER_HINT);
  const folder = normalizePath(path);
  if (visited.push(folder) > MAX_FOLDERS)
    fatal(`cycle detected, or more than ${MAX_FOLDERS} folders, at '${path}'`);
  const resolve = (name: string) => normalizePath(`${folder || '.'}/${name}`);
  const read = (name: string) =>
    shell.read(resolve(name)) ?? fatal(`loading KV pairs: ${name}: no such file or directory`);
  const file =
    FILE_NAMES.map(resolve).find((name) => shell.read(name) !== undefined) ??
    fatal(
      `unable to find one of 'kustomization.yaml', 'kustomization.yml' or 'Kustomization' in directory '${path}'`,
    );
  // A broken document must stop the whole build, where `-f` goes on with the other files.
  const parse = (name: string) =>
    parseYamlDocuments({ ...shell, fail: fatal }, name, shell.read(name) ?? '');
  const [document = fatal('kustomization.yaml is empty')] = parse(file);
  const fields = readFields(document, '', [FIELDS, ...Object.keys(GENERATORS)].join(' '));
  const listed = readStrings(fields, 'resources').flatMap((name) => {
    if (shell.read(resolve(name)) !== undefined)
      return parse(resolve(name)).map((manifest) => ({ manifest }));
    if (/^(https?:|git@|github\.com\/)/.test(name)) return loadFolder(shell, name, visited);
    const prefix = resolve(name) && `${resolve(name)}/`;
    return shell.files(prefix).length > 0
      ? loadFolder(shell, resolve(name), visited)
      : fatal(`accumulating resources from '${name}': no such file or directory`);
  });
  const shared = readFields(fields.generatorOptions, 'generatorOptions', OPTION_FIELDS);
  const generated = Object.entries(GENERATORS).flatMap(([key, kind]) =>
    readList(fields, key).map((item) =>
      generate(kind, readFields(item, key, GENERATOR_FIELDS), shared, read),
    ),
  );
  return [...listed, ...generated];
}

function splitPair(text: string): [key: string, value?: string] {
  const at = text.indexOf('=');
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)];
}

/** kustomize api/kv/kv.go. */
function readPairs(generator: Fields, read: (file: string) => string): [string, string][] {
  const fromEnvs = readStrings(generator, 'envs')
    .flatMap((file) => read(file).split(/\r?\n/))
    .map((line) => line.trimStart())
    .filter((line) => line !== '' && !line.startsWith('#'))
    .map(splitPair)
    .map(([key, value = '']): [string, string] => [key, value]);
  const fromLiterals = readStrings(generator, 'literals').map((text): [string, string] => {
    const [key, value] = splitPair(text);
    return key && value !== undefined
      ? [key, value.replace(/^(["'])(.*)\1$/s, '$2')]
      : fatal(`loading KV pairs: invalid literal source ${text}, expected key=value`);
  });
  const fromFiles = readStrings(generator, 'files').map((text): [string, string] => {
    const [key, file] = splitPair(text);
    return file === undefined
      ? [key.slice(key.lastIndexOf('/') + 1), read(key)]
      : [key, read(file)];
  });
  return [...fromEnvs, ...fromLiterals, ...fromFiles];
}

/** Kustomize folds a Secret's longer values, and the line breaks count in the hash. */
function encodeSecretValue(text: string): string {
  const encoded = toBase64(text);
  return encoded.length < 70 ? encoded : encoded.replace(/.{1,70}/g, '$&\n');
}

function generate(
  kind: 'ConfigMap' | 'Secret',
  generator: Fields,
  shared: Fields,
  read: (file: string) => string,
): Resource {
  const { name } = generator;
  if (typeof name !== 'string' || name === '') fatal(`a ${kind.toLowerCase()} must have a name`);
  const data = new Map<string, string>();
  for (const [key, value] of readPairs(generator, read)) {
    if (data.has(key)) fatal(`configmap ${name} illegally repeats the key \`${key}\``);
    data.set(key, kind === 'Secret' ? encodeSecretValue(value) : value);
  }
  const own = readFields(generator.options, 'options', OPTION_FIELDS);
  const isSet = (option: string) => own[option] === true || shared[option] === true;
  const merge = (key: string) => {
    const merged = { ...asFields(shared[key]), ...asFields(own[key]) };
    return Object.keys(merged).length > 0 && { [key]: merged };
  };
  const content = {
    kind,
    ...((data.size > 0 || kind === 'Secret') && { data: Object.fromEntries(data) }),
    ...(kind === 'Secret' && { type: generator.type ?? 'Opaque' }),
  };
  const manifest = {
    apiVersion: 'v1',
    ...content,
    metadata: { name, ...merge('labels'), ...merge('annotations') },
    ...(isSet('immutable') && { immutable: true }),
  };
  if (isSet('disableNameSuffixHash')) return { manifest };
  // kustomize api/hasher/hasher.go. The name is always hashed as empty.
  return { manifest, hashedName: `${name}-${hashContent({ data: '', ...content, name: '' })}` };
}

/** The suffix of a generated name. The letters replace characters that could spell words. */
export function hashContent(content: object): string {
  return sha256Hex(formatGoJson(content))
    .slice(0, 10)
    .replace(/[013ae]/g, (char) => 'ghkmt'.charAt('013ae'.indexOf(char)));
}

const REFERRING_KINDS =
  'Pod PodTemplate Deployment ReplicaSet ReplicationController DaemonSet StatefulSet Job CronJob Ingress ServiceAccount'.split(
    ' ',
  );
/** The kind that a `parent.field` names. */
const REFERENCES: ReadonlyMap<string, string> = new Map([
  ['configMap.name', 'ConfigMap'],
  ['configMapRef.name', 'ConfigMap'],
  ['configMapKeyRef.name', 'ConfigMap'],
  ['secret.name', 'Secret'],
  ['secret.secretName', 'Secret'],
  ['secretRef.name', 'Secret'],
  ['secretKeyRef.name', 'Secret'],
  ['imagePullSecrets.name', 'Secret'],
  ['tls.secretName', 'Secret'],
]);

function renameReferences(
  value: unknown,
  parent: string,
  rename: (kind: string, name: unknown) => unknown,
): unknown {
  if (Array.isArray(value)) return value.map((item) => renameReferences(item, parent, rename));
  if (!isJsonObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => {
      const kind = REFERENCES.get(`${parent}.${key}`);
      return [key, kind === undefined ? renameReferences(item, key, rename) : rename(kind, item)];
    }),
  );
}

/** The legacy order of kustomize's SortOrderTransformer. `*` is any other kind. */
const KIND_ORDER =
  'Namespace ResourceQuota StorageClass CustomResourceDefinition ServiceAccount Role ClusterRole RoleBinding ClusterRoleBinding ConfigMap Secret Endpoints Service LimitRange PriorityClass PersistentVolume PersistentVolumeClaim Deployment StatefulSet CronJob PodDisruptionBudget * MutatingWebhookConfiguration ValidatingWebhookConfiguration'.split(
    ' ',
  );

function compareManifests(a: Manifest, b: Manifest): number {
  const getRank = ({ kind }: Manifest) =>
    KIND_ORDER.indexOf(KIND_ORDER.includes(String(kind)) ? String(kind) : '*');
  const getKey = (manifest: Manifest) => {
    const [version, group = '~G'] = String(manifest.apiVersion).split('/').reverse();
    const namespace = getMetadata(manifest, 'namespace') || '~X';
    return `${group}_${version}_${manifest.kind} ${namespace}|${getMetadata(manifest, 'name')}`;
  };
  return getRank(a) - getRank(b) || compareStrings(getKey(a), getKey(b));
}

export const KUSTOMIZE_COMMAND: KubectlCommand = {
  name: 'kustomize',
  description: 'Print the objects of a kustomization',
  usage: '[FOLDER]',
  flags: {},
  unmodeledFlags:
    'output o enable-helm load-restrictor as-current-user enable-alpha-plugins env e helm-api-versions helm-command helm-debug helm-kube-version mount network network-name'.split(
      ' ',
    ),
  *run(shell) {
    if (shell.args.length > 1) fatal('specify one path to kustomization.yaml');
    const manifests = buildKustomization(shell, shell.args[0] ?? '.');
    shell.out(manifests.map((manifest) => formatYaml(manifest)).join('---\n'));
  },
};
