/**
 * Resolves the objects that a command targets (cli-runtime resource.Builder) and prints them
 * (PrintFlags).
 */

import { isJsonObject } from '../../../base/kernel/json';
import { formatGoJson } from '../../../base/text/goFormat';
import { KINDS } from '../../../control-plane/apiserver/kinds';
import type { Kind } from '../../../control-plane/apiserver/kinds/kind';
import { decodeAs } from '../../../control-plane/apiserver/server/decoding';
import { buildApiPath } from '../../../kube/api/api';
import { getGoJsonTypeName } from '../../../kube/api/fieldTypes';
import type { KubeList, KubeObject, Manifest } from '../../../kube/api/types';
import { describeUnservedKind } from '../../unmodeled/unmodeledRelease';
import { createRequestError, type KubectlError } from '../errors';
import { discoverKind, matchKindName, resolveManifestKind } from '../resourceLookup';
import { formatObjectName } from '../taskSteps';
import type { RequestResult } from '../types';
import { tryDiscovery } from './discoveryCache';
import { expandFilePath, parseYamlDocuments, readManifestText } from './manifestFiles';
import {
  createTaskTerminal,
  type FlagSpecs,
  fatal,
  getFormats,
  type Program,
  type Shell,
  sendRequest,
  toWellFormed,
} from './program';
import { describeRemovedApi, findRemovedApi } from './removedApis';

/** Resolves a kind by any of its names. Kinds that are not built in are looked up on the server. */
export function* resolveKind(shell: Shell, typeArg: string): Program<Kind> {
  const failure = yield* tryDiscovery(shell, 5);
  if (failure !== null) fatal(failure);
  warnOfAmbiguousName(shell, typeArg);
  warnOfUnservedKind(shell, typeArg);
  // Matches the fully qualified form, such as `deployments.v1.apps`.
  const [, type, version, group = ''] = /^([^.]+)\.(v\d\w*)\.(.*)$/.exec(typeArg) ?? [];
  const match = yield* discoverKind(createTaskTerminal(shell), (kind) =>
    type === undefined
      ? matchKindName(typeArg)(kind)
      : matchKindName(type)(kind) && kind.apiVersion === `${group}${group && '/'}${version}`,
  );
  return match ?? fatal(`the server doesn't have a resource type "${typeArg.split('.')[0]}"`);
}

/** `ev` is the only short name of two built-in kinds (client-go restmapper/shortcut.go). */
export function warnOfAmbiguousName(shell: Shell, typeArg: string): void {
  if (typeArg === 'ev')
    shell.err(
      'Warning: short name "ev" could also match lower priority resource events.events.k8s.io\n',
    );
}

/**
 * An empty `name` means all objects of the kind that match the selectors. An undefined `namespace`
 * means cluster-scoped, or all namespaces.
 */
export interface ResourceTarget {
  readonly kind: Kind;
  readonly name: string;
  readonly namespace: string | undefined;
  /** Set if the target comes from a file. */
  readonly source?: { readonly file: string; readonly manifest: Manifest };
}

export const FILE_FLAGS: FlagSpecs = {
  'filename,f': 'list',
  'kustomize,k': 'text',
  'recursive,R': 'switch',
};
export const SELECTION_FLAGS: FlagSpecs = { ...FILE_FLAGS, 'selector,l': 'text', all: 'switch' };

/** Resolves `pods`, `pods,svc`, `all`, `pod a b`, `pod/a svc/b`, or the files of `-f`. */
export function* resolveTargets(shell: Shell, args = shell.args): Program<ResourceTarget[]> {
  const targets: ResourceTarget[] = [];
  const createTarget = (kind: Kind, name: string): ResourceTarget => {
    const hasNoNamespace = !kind.isNamespaced || shell.getBool('all-namespaces');
    if (kind.isNamespaced && hasNoNamespace && name !== '')
      fatal('a resource cannot be retrieved by name across all namespaces');
    return { kind, name, namespace: hasNoNamespace ? undefined : shell.namespace };
  };
  const sources = readManifests(shell);
  if (args.length > 0 && sources.length > 0)
    fatal(
      'when paths, URLs, or stdin is provided as input, you may not specify resource arguments as well',
    );
  for (const source of sources) {
    const error =
      validateKindIsSet(shell, source) ||
      validateMetadataTypes(source.file, source.manifest.metadata);
    if (error !== '') {
      shell.fail(error);
      continue;
    }
    const kind = yield* resolveManifestKind(
      createTaskTerminal(shell),
      source.manifest,
      source.file,
    );
    if (kind === null) {
      warnOfUnservedKind(shell, source.manifest.kind);
      yield* warnOfRemovedApi(shell, source.manifest);
    }
    const metadata: Partial<KubeObject['metadata']> = Object(source.manifest.metadata);
    const [name, namespace] = [
      toWellFormed(metadata.name ?? ''),
      toWellFormed(metadata.namespace || shell.namespace),
    ];
    if (kind !== null)
      targets.push({ kind, name, namespace: kind.isNamespaced ? namespace : undefined, source });
  }
  const [types = '', ...names] = args;
  if (args.some((arg) => arg.includes('/'))) {
    if (!args.every((arg) => arg.includes('/')))
      fatal(
        "there is no need to specify a resource type as a separate argument when passing arguments in resource/name form (e.g. 'kubectl get resource/<resource_name>' instead of 'kubectl get resource resource/<resource_name>'",
      );
    if (shell.getString('selector') !== '')
      fatal('selectors and the all flag cannot be used when passing resource/name arguments');
    for (const arg of args) {
      const [type, name, extra] = arg.split('/');
      if (extra !== undefined)
        fatal('arguments in resource/name form may not have more than one slash');
      if (!type || !name)
        fatal('arguments in resource/name form must have a single resource and name');
      targets.push(createTarget(yield* resolveKind(shell, type), name));
    }
    return targets;
  }
  if (names.length > 0 && shell.getString('selector') !== '')
    fatal('name cannot be provided when a selector is specified');
  for (const type of new Set(types.split(',').filter(Boolean))) {
    const category = KINDS.filter(({ categories }) => categories.includes(type));
    for (const kind of category.length > 0 ? category : [yield* resolveKind(shell, type)])
      targets.push(...(names.length > 0 ? names : ['']).map((name) => createTarget(kind, name)));
  }
  return targets;
}

function warnOfUnservedKind(shell: Shell, type: unknown): void {
  const text = shell.release && describeUnservedKind(type, shell.release);
  if (text !== undefined) shell.err(`Warning: Orrery: ${text}\n`);
}

function* warnOfRemovedApi(shell: Shell, { apiVersion, kind }: Manifest): Program {
  const removed = findRemovedApi(apiVersion, kind);
  if (removed === undefined) return;
  const { body } = yield* sendRequest(shell, { method: 'GET', path: '/version' });
  shell.err(`Warning: Orrery: ${describeRemovedApi(removed, Number(Object(body).minor))}\n`);
}

/** Without validation, which reports this in other words, decoding fails. */
function validateKindIsSet(
  shell: Shell,
  { file, manifest }: NonNullable<ResourceTarget['source']>,
) {
  const isValidated = !['false', 'ignore'].includes(shell.getString('validate'));
  return isValidated || manifest.kind
    ? ''
    : `unable to decode "${file}": Object 'Kind' is missing in '${formatGoJson(manifest)}'`;
}

/** kubectl decodes the metadata itself, so its type errors never reach the server. */
function validateMetadataTypes(file: string, metadata: unknown): string {
  if (metadata == null) return '';
  const error = isJsonObject(metadata)
    ? decodeAs('Namespace', { metadata }).error
    : `json: cannot unmarshal ${getGoJsonTypeName(metadata)} into Go struct field metadataOnlyObject.metadata of type v1.ObjectMeta`;
  return error && `unable to decode "${file}": ${error}`;
}

/** Builds the path of one object, or of a list with the command's selectors. */
export function buildTargetPath(
  shell: Shell,
  { kind, namespace, name }: ResourceTarget,
  ...extraParams: readonly string[]
): string {
  const selectors = Object.entries({
    labelSelector: shell.getString('selector'),
    fieldSelector: shell.getString('field-selector'),
  })
    .filter(([, value]) => value !== '' && name === '')
    .map(([key, value]) => `${key}=${encodeURIComponent(value)}`);
  const query = [...selectors, ...extraParams].join('&');
  const location = name === '' ? { namespace } : { namespace, name: encodeURIComponent(name) };
  return `${buildApiPath(kind, location)}${query === '' ? '' : `?${query}`}`;
}

export interface ResourceInfo extends ResourceTarget {
  readonly object: KubeObject;
}

/** Fetches the targets in order. A failed one is reported and the rest continue. */
export function* fetchObjects(
  shell: Shell,
  targets: readonly ResourceTarget[],
): Program<ResourceInfo[]> {
  const infos: ResourceInfo[] = [];
  for (const target of targets) {
    const response = yield* sendRequest(shell, {
      method: 'GET',
      path: buildTargetPath(shell, target),
    });
    if (response.error !== '') {
      const failed = yield* checkMissingNamespace(shell, target, response);
      shell.fail(enhanceListError(shell, target, failed));
      continue;
    }
    const { apiVersion, kind } = target.kind;
    // List items have no apiVersion or kind.
    for (const item of target.name === ''
      ? (response.body as KubeList).items
      : [response.body as KubeObject]) {
      const { name, namespace } = item.metadata;
      infos.push({ ...target, name, namespace, object: { ...item, apiVersion, kind } });
    }
  }
  return infos;
}

/**
 * For a list, kubectl adds what it requested to the error (cli-runtime resource.EnhanceListError).
 */
export function enhanceListError(
  { getString }: Shell,
  { kind, name }: { kind: Pick<ResourceTarget['kind'], 'apiVersion' | 'resource'>; name: string },
  response: RequestResult,
): KubectlError {
  const error = createRequestError(response);
  if (name !== '' || (response.code !== 400 && response.code !== 404)) return error;
  const resourceLabel = `"${kind.apiVersion.includes('/') ? '' : '/'}${kind.apiVersion}, Resource=${kind.resource}"`;
  const [labels, fields] = [getString('selector'), getString('field-selector')];
  const context =
    labels + fields === ''
      ? `Unable to list ${resourceLabel}`
      : `Unable to find ${resourceLabel} that match label selector ${JSON.stringify(labels)}, field selector ${JSON.stringify(fields)}`;
  return { ...error, context };
}

/** If an object is not found, checks whether its namespace is missing (cli-runtime Info.Get). */
export function* checkMissingNamespace(
  shell: Shell,
  { namespace = 'default' }: ResourceTarget,
  response: RequestResult,
): Program<RequestResult> {
  if (response.code !== 404 || namespace === 'default') return response;
  const namespaceResponse = yield* sendRequest(shell, {
    method: 'GET',
    path: `/api/v1/namespaces/${namespace}`,
  });
  return namespaceResponse.code === 404 ? namespaceResponse : response;
}

/**
 * Reads the documents of the `-f` files and folders or of `-k`, flattening lists. Unreadable documents are
 * reported.
 */
function readManifests(shell: Shell): { readonly file: string; readonly manifest: Manifest }[] {
  if (shell.hasFlag('kustomize')) {
    if (shell.hasFlag('filename')) fatal('only one of -f or -k can be specified');
    if (shell.getBool('recursive')) fatal("the -k flag can't be used with -f or -R");
    const file = shell.getString('kustomize');
    return getFormats(shell)
      .buildKustomization(shell, file)
      .map((manifest) => ({ file, manifest }));
  }
  return shell
    .getStrings('filename')
    .flatMap((value) => value.split(','))
    .flatMap((path) => expandFilePath(shell, path))
    .flatMap((path) => {
      const file = path === '-' ? 'STDIN' : path;
      return parseYamlDocuments(shell, file, readManifestText(shell, path)).map((manifest) => ({
        file,
        manifest,
      }));
    });
}

export const OUTPUT_FLAGS: FlagSpecs = {
  'output,o': 'text',
  'show-managed-fields': 'switch',
  template: 'text',
  'allow-missing-template-keys': 'switch',
};
export const WRITE_FLAGS: FlagSpecs = {
  ...OUTPUT_FLAGS,
  'dry-run': 'optional',
  'field-manager': 'text',
};

export function getDryRunMode(shell: Shell): 'none' | 'client' | 'server' {
  const value = shell.getString('dry-run', 'none') || 'client';
  if (value === 'none' || value === 'client' || value === 'server') return value;
  return fatal(`Invalid dry-run value (${value}). Must be "none", "server", or "client".`);
}

/** Builds the query string of a write: `fieldManager=…`, plus `dryRun=All` for a server dry run. */
export function buildWriteQuery(shell: Shell, manager: string): string {
  const dryRunParam = getDryRunMode(shell) === 'server' ? 'dryRun=All&' : '';
  return `${dryRunParam}fieldManager=${encodeURIComponent(shell.getString('field-manager', manager))}`;
}

/** Prints `deployment.apps/web created`, or the object in the `-o` format. */
export function printResult(
  shell: Shell,
  kind: Kind,
  object: KubeObject,
  operation: string,
  dryRun = getDryRunMode(shell),
): void {
  const dryRunSuffix = { none: '', client: ' (dry run)', server: ' (server dry run)' }[dryRun];
  if (shell.getString('output') === '' && !shell.hasFlag('template'))
    shell.out(
      `${formatObjectName(kind, object.metadata.name || '<unknown>')} ${operation}${dryRunSuffix}\n`,
    );
  else shell.out(formatObject(shell, kind, object));
}

/** Formats one object in the `-o` format. */
export function formatObject(shell: Shell, { apiVersion, kind }: Kind, object: KubeObject): string {
  return getFormats(shell).createPrinter(shell)({ ...{ apiVersion, kind }, ...object });
}

export function toJson(value: unknown): string {
  return `${formatGoJson(value, '    ')}\n`;
}

/**
 * Aligns rows like Go's tabwriter: columns at least `minWidth` wide and `gap` apart. The last cell
 * of a row is not padded.
 */
export function formatTable(rows: readonly (readonly string[])[], gap = 3, minWidth = 6): string {
  return createTableWriter(gap, minWidth)(rows);
}

/** Aligns rows like kubectl's tabwriter during a watch: a column never shrinks. */
export function createTableWriter(
  gap = 3,
  minWidth = 6,
): (rows: readonly (readonly string[])[]) => string {
  const widths: number[] = [];
  return (rows) => {
    for (const row of rows)
      row.slice(0, -1).forEach((cell, i) => {
        widths[i] = Math.max(widths[i] ?? minWidth, cell.length + gap);
      });
    const padCell = (cell: string, i: number, row: readonly string[]) =>
      i < row.length - 1 ? cell.padEnd(widths[i] ?? 0) : cell;
    return rows.map((row) => `${row.map(padCell).join('')}\n`).join('');
  };
}
