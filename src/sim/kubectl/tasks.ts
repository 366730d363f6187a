/**
 * The tasks behind the scenario's kubectl actions, following kubectl pkg/cmd/apply, delete and
 * scale.
 */

import { KIND_VERSIONS, KINDS } from '../apiserver/kinds';
import { defineKind as described, type Kind } from '../apiserver/kinds/kind';
import {
  LAST_APPLIED_ANNOTATION,
  toLastAppliedJson,
} from '../apiserver/managed-fields/fieldManager';
import { type FieldPaths, union } from '../apiserver/managed-fields/fieldSets';
import {
  applyMergePatch,
  applyStrategicMergePatch,
  isJsonObject,
} from '../apiserver/server/patching';
import { getApiGroup } from '../apiserver/server/status';
import { canonicalJson } from '../kernel/json';
import type { Micros } from '../kernel/types';
import { buildApiPath } from '../kube/api';
import type { RequestOptions } from '../kube/client/apiClient';
import type { KubeList, KubeObject, Node } from '../kube/types';
import { createClientError, createRequestError, type KubectlError } from './errors';
import { createLabelPatch, createTaintPatch } from './nodePatches';
import { createThreeWayMergePatch, type Fields } from './threeWayPatch';
import type {
  DrainProgress,
  KubectlOperation,
  Manifest,
  ObjectSelector,
  RequestResult,
  SavedFile,
} from './types';

/**
 * A task is a generator that yields effects and resumes with their results. The generator is never
 * stored: it is replayed from the start with all results so far.
 */
export type KubectlTask = Generator<TaskEffect, void, RequestResult>;

export type TaskEffect =
  | { readonly kind: 'answer'; readonly ask: RequestOptions }
  /** Opens a watch and waits for the object's deletion. */
  | { readonly kind: 'deletion'; readonly ask: RequestOptions }
  | { readonly kind: 'pause'; readonly after: Micros };

/** A task's access to files and output. */
export interface TaskTerminal {
  readonly input: SavedFile | undefined;
  /** Call only after the task's last effect: code before an effect runs again on each replay. */
  write(name: string, file: SavedFile): void;
  /** State from the previous task; `carryOver` passes state to the next one. */
  readonly carriedOver: DrainProgress | undefined;
  carryOver(rest: DrainProgress): void;
  /** The lines printed by the command's earlier tasks. */
  readonly printed: readonly string[];
  print(line: string): void;
  fail(fault: KubectlError): void;
}

/**
 * Creates a command's task at an index, or returns null if there are no more. Tasks run in order
 * even if earlier ones failed.
 */
export function createTask(
  operation: Exclude<
    KubectlOperation,
    { verb: 'shell' | 'setImage' | 'rollBack' | 'expose' | 'cordon' | 'uncordon' | 'drain' }
  >,
  taskIndex: number,
  terminal: TaskTerminal,
): KubectlTask | null {
  if (operation.verb === 'apply') {
    const manifest = operation.objects[taskIndex];
    return manifest === undefined ? null : applyAll(terminal, flattenList(manifest), operation);
  }
  if (taskIndex > 0) return null;
  switch (operation.verb) {
    case 'delete':
      return deleteSelected(terminal, operation);
    case 'save':
      return saveToFile(terminal, operation);
    case 'edit':
    case 'replace':
      return editOrReplaceFile(terminal, operation);
    case 'scale':
      return scaleObjects(terminal, operation);
    default:
      return labelOrTaintNode(terminal, operation);
  }
}

type ApplyOperation = Extract<KubectlOperation, { verb: 'apply' }>;

function* applyAll(
  terminal: TaskTerminal,
  manifests: readonly Manifest[],
  operation: ApplyOperation,
): KubectlTask {
  for (const manifest of manifests) yield* applyManifest(terminal, manifest, operation);
}

/** `kubectl get -o yaml` writes several objects as one List. */
function flattenList(manifest: Manifest): readonly Manifest[] {
  const { kind, items } = manifest;
  return kind === 'List' && Array.isArray(items) ? items.filter(isJsonObject) : [manifest];
}

export function* requestApi(
  request: RequestOptions,
): Generator<TaskEffect, RequestResult, RequestResult> {
  return yield { kind: 'answer', ask: request };
}

function buildWriteParams(manager: string): string {
  return `fieldManager=${encodeURIComponent(manager)}&fieldValidation=Strict`;
}

/**
 * A conflict is retried this many times, with a one-second backoff from the second retry on
 * (patcher.go).
 */
const MAX_CONFLICT_RETRIES = 5;
const CONFLICT_BACKOFF_US = 1_000_000;

export function* applyManifest(
  terminal: TaskTerminal,
  manifest: Manifest,
  operation: ApplyOperation,
): KubectlTask {
  const {
    file,
    serverSide,
    manager = serverSide ? 'kubectl' : 'kubectl-client-side-apply',
  } = operation;
  const kind = yield* resolveManifestKind(terminal, manifest, file);
  if (kind === null) return;
  const object = withNamespace(manifest, kind);
  const { name = '', namespace, generateName = '' } = object.metadata;
  const groupVersion = `${kind.apiVersion.includes('/') ? '' : '/'}${kind.apiVersion}`;
  const info = `Resource: "${groupVersion}, Resource=${kind.resource}", GroupVersionKind: "${groupVersion}, Kind=${kind.kind}"\nName: ${JSON.stringify(name)}, Namespace: ${JSON.stringify(namespace ?? '')}`;
  const readErrorPrefix = `error when retrieving current configuration of:\n${info}\nfrom server for: ${JSON.stringify(file)}`;
  if (name === '') {
    terminal.fail(
      createClientError(
        generateName === ''
          ? `${readErrorPrefix}: resource name may not be empty`
          : `from ${generateName}: cannot use generate name with apply`,
      ),
    );
    return;
  }
  const path = buildApiPath(kind, { namespace, name });
  if (serverSide) {
    const isDone = yield* applyServerSide(terminal, object, {
      path,
      manager,
      force: operation.force ?? false,
    });
    if (isDone) terminal.print(`${formatObjectName(kind, name)} serverside-applied`);
    return;
  }
  let current = yield* requestApi({ method: 'GET', path });
  const desired = withLastApplied(object);
  if (current.code === 404) {
    const created = yield* requestApi({
      method: 'POST',
      path: `${buildApiPath(kind, { namespace })}?${buildWriteParams(manager)}`,
      body: desired,
    });
    const context = `error when creating ${JSON.stringify(file)}`;
    if (checkResponse(terminal, created, context))
      terminal.print(`${formatObjectName(kind, name)} created`);
    return;
  }
  if (current.error !== '') {
    terminal.fail(createRequestError(current, readErrorPrefix));
    return;
  }
  if (getLastApplied(current.body as KubeObject) === null)
    terminal.print(
      `Warning: resource ${kind.resource}/${name} is missing the ${LAST_APPLIED_ANNOTATION} annotation which is required by kubectl apply. kubectl apply should only be used on resources created declaratively by either kubectl create --save-config or kubectl apply. The missing annotation will be patched automatically.`,
    );
  for (let tries = 0; ; tries += 1) {
    const patch = createApplyPatch(kind, current.body as KubeObject, desired);
    if (Object.keys(patch).length === 0) {
      terminal.print(`${formatObjectName(kind, name)} unchanged`);
      return;
    }
    const response = yield* requestApi({
      method: 'PATCH',
      path: `${path}?${buildWriteParams(manager)}`,
      headers:
        kind.type === ''
          ? { 'content-type': 'application/merge-patch+json' }
          : STRATEGIC_PATCH_HEADERS,
      body: patch,
    });
    if (response.code !== 409 || tries >= MAX_CONFLICT_RETRIES) {
      const context = `error when applying patch:\n${canonicalJson(patch)}\nto:\n${info}\nfor: ${JSON.stringify(file)}`;
      if (checkResponse(terminal, response, context))
        terminal.print(`${formatObjectName(kind, name)} configured`);
      return;
    }
    if (tries > 0) yield { kind: 'pause', after: CONFLICT_BACKOFF_US };
    current = yield* requestApi({ method: 'GET', path });
    if (current.error !== '') {
      terminal.fail(createRequestError(current));
      return;
    }
  }
}

const CONFLICT_ADVICE = `Please review the fields above--they currently have other managers. Here
are the ways you can resolve this warning:
* If you intend to manage all of these fields, please re-run the apply
  command with the \`--force-conflicts\` flag.
* If you do not intend to manage all of the fields, please edit your
  manifest to remove references to the fields that should keep their
  current managers.
* You may co-own fields by updating your manifest to match the existing
  value; in this case, you'll become the manager if the other manager(s)
  stop managing the field (remove it from their configuration).
See https://kubernetes.io/docs/reference/using-api/server-side-apply/#conflicts`;

/**
 * Sends one request, or four for an object previously applied client-side. In that case the
 * client-side manager's fields are migrated to this manager; otherwise removing them from the file
 * would never remove them from the object (apply.go, migrateToSSAIfNecessary).
 */
function* applyServerSide(
  terminal: TaskTerminal,
  object: KubeObject,
  { path, manager, force }: { path: string; manager: string; force: boolean },
): Generator<TaskEffect, boolean, RequestResult> {
  const patch = (type: string, query: string, body: object) =>
    requestApi({
      method: 'PATCH',
      path: `${path}?${query}`,
      headers: { 'content-type': `application/${type}` },
      body,
    });
  const applyAs = (fieldManager: string, body: object) =>
    patch('apply-patch+yaml', `${buildWriteParams(fieldManager)}&force=${force}`, body);
  let response = yield* applyAs(manager, object);
  if (response.code === 409)
    terminal.fail(createClientError(`${response.error}\n${CONFLICT_ADVICE}`));
  if (response.code === 409 || !checkResponse(terminal, response)) return false;

  const { apiVersion, kind, metadata } = response.body as KubeObject;
  const text = metadata.annotations?.[LAST_APPLIED_ANNOTATION];
  if (text !== undefined && findLastAppliedOwners(metadata, 'Apply').length === 0)
    response = yield* applyAs('kubectl-last-applied', {
      apiVersion,
      kind,
      metadata: { name: metadata.name, annotations: { [LAST_APPLIED_ANNOTATION]: text } },
    });
  for (let tries = 0; tries < MAX_CONFLICT_RETRIES && response.error === ''; tries += 1) {
    const liveMetadata = (response.body as KubeObject).metadata;
    const clientSideEntries = findLastAppliedOwners(liveMetadata, 'Update');
    if (clientSideEntries.length === 0) break;
    const entries = liveMetadata.managedFields ?? [];
    const applyEntries = entries.filter(
      (item) => item.manager === manager && item.operation === 'Apply' && !item.subresource,
    );
    const mergedEntries = [...applyEntries, ...clientSideEntries];
    const fieldsV1 = mergedEntries.reduce<FieldPaths>(
      (set, item) => union(set, item.fieldsV1),
      undefined,
    );
    const value = [
      ...entries.filter((item) => !mergedEntries.includes(item)),
      { ...mergedEntries[0], manager, operation: 'Apply', fieldsV1 },
    ];
    response = yield* patch('json-patch+json', buildWriteParams(manager), [
      { op: 'replace', path: '/metadata/managedFields', value },
      { op: 'replace', path: '/metadata/resourceVersion', value: liveMetadata.resourceVersion },
    ]);
    if (response.code === 409) response = yield* requestApi({ method: 'GET', path });
    else if (response.error === '') response = yield* applyAs(manager, object);
  }
  if (response.error !== '')
    terminal.print(
      `Warning: server rejected managed fields migration to Server-Side Apply. This is non-fatal and will be retried next time you apply. Error: ${response.error}`,
    );
  return true;
}

/** Returns the managedFields entries that own the last-applied annotation. */
function findLastAppliedOwners(
  { managedFields = [] }: KubeObject['metadata'],
  operationType: 'Apply' | 'Update',
) {
  return managedFields.filter(
    ({ operation, subresource, fieldsV1 }) =>
      operation === operationType &&
      !subresource &&
      fieldsV1['f:metadata']?.['f:annotations']?.[`f:${LAST_APPLIED_ANNOTATION}`],
  );
}

export const STRATEGIC_PATCH_HEADERS = { 'content-type': 'application/strategic-merge-patch+json' };

/** Returns null after reporting that the manifest cannot be applied. */
export function* resolveManifestKind(
  terminal: TaskTerminal,
  manifest: Manifest,
  file: string,
): Generator<TaskEffect, Kind | null, RequestResult> {
  const { apiVersion, kind, metadata } = manifest;
  const unset = Object.entries({ apiVersion, kind }).flatMap(([field, value]) =>
    typeof value === 'string' && value !== '' ? [] : `${field} not set`,
  );
  if (unset.length > 0) {
    const details = unset.length === 1 ? unset[0] : `[${unset.join(', ')}]`;
    terminal.fail(
      createClientError(
        `error validating ${JSON.stringify(file)}: error validating data: ${details}; if you choose to ignore these errors, turn validation off with --validate=false`,
      ),
    );
    return null;
  }
  const match = yield* discoverKind(
    terminal,
    (item) => item.kind === kind && item.apiVersion === apiVersion,
  );
  if (match !== undefined) return match;
  const { name = '', namespace = '' } = isJsonObject(metadata) ? metadata : {};
  terminal.fail(
    createClientError(
      `resource mapping not found for name: "${name}" namespace: "${namespace}" from "${file}": no matches for kind "${kind}" in version "${apiVersion}"\nensure CRDs are installed first`,
    ),
  );
  return null;
}

interface DiscoveryList {
  readonly items?: readonly {
    readonly versions: readonly {
      readonly resources?: readonly {
        readonly resource: string;
        readonly singularResource: string;
        readonly shortNames?: readonly string[];
        readonly scope: string;
        readonly responseKind: Readonly<Record<'group' | 'version' | 'kind', string>>;
      }[];
    }[];
  }[];
}

/**
 * Built-in kinds come from kubectl's cache, others from discovery. Discovered kinds have no Go type
 * with list merge keys.
 */
export function* discoverKind(
  { printed }: TaskTerminal,
  matches: (kind: Kind) => boolean,
): Generator<TaskEffect, Kind | undefined, RequestResult> {
  const builtIn = KIND_VERSIONS.find(matches);
  if (builtIn !== undefined) return builtIn;
  const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
  const { body } = yield* requestApi({ method: 'GET', path: '/apis', headers: { accept } });
  return (
    (body as DiscoveryList | null)?.items
      ?.flatMap(({ versions }) => versions.flatMap(({ resources }) => resources ?? []))
      // The real kubectl maps a whole file before applying any of it, so CRDs from the same file
      // are not known yet.
      .filter(
        ({ resource, responseKind }) =>
          !printed.some((line) =>
            line.includes(`apiextensions.k8s.io/${resource}.${responseKind.group} created`),
          ),
      )
      .map(
        ({
          resource,
          singularResource: singular,
          shortNames = [],
          scope,
          responseKind: { group, version, kind },
        }) =>
          described({
            apiVersion: `${group}/${version}`,
            kind,
            type: '',
            resource,
            singular,
            shortNames,
            isNamespaced: scope === 'Namespaced',
          }),
      )
      .find(matches)
  );
}

function withNamespace(manifest: Manifest, { isNamespaced }: Kind): KubeObject {
  const metadata = isJsonObject(manifest.metadata) ? manifest.metadata : {};
  // Manifests often give a cluster-scoped object a namespace, which kubectl drops (cli-runtime,
  // FilterNamespace).
  const { namespace: _, ...clusterScoped } = metadata;
  const resolvedMetadata = isNamespaced ? { namespace: 'default', ...metadata } : clusterScoped;
  // The server validates the rest.
  return { ...manifest, metadata: resolvedMetadata } as unknown as KubeObject;
}

/**
 * Adds the object's own JSON as the last-applied annotation (kubectl pkg/util/apply.go,
 * GetModifiedConfiguration).
 */
export function withLastApplied(object: KubeObject): KubeObject {
  const { [LAST_APPLIED_ANNOTATION]: _, ...annotations } = object.metadata.annotations ?? {};
  const plain = { ...object, metadata: { ...object.metadata, annotations } };
  const text = toLastAppliedJson(plain);
  return {
    ...object,
    metadata: {
      ...object.metadata,
      annotations: { ...annotations, [LAST_APPLIED_ANNOTATION]: text },
    },
  };
}

function getLastApplied({ metadata }: KubeObject): Fields | null {
  const text = metadata.annotations?.[LAST_APPLIED_ANNOTATION];
  // Only kubectl writes this annotation.
  return text === undefined ? null : (JSON.parse(text) as Fields);
}

/**
 * Returns the patch that `apply` sends to make a live object match the file; `{}` if nothing
 * changes.
 */
function createApplyPatch({ type }: Kind, live: KubeObject, desired: KubeObject): Fields {
  return createThreeWayMergePatch(
    type,
    getLastApplied(live) ?? {},
    desired as unknown as Fields,
    live as unknown as Fields,
  );
}

/** Like `createApplyPatch`, for a raw manifest. Returns `{}` unless the kind is built in. */
export function createPatchForManifest(live: KubeObject, file: Manifest): Fields {
  const kind = KINDS.find((item) => item.kind === live.kind && item.apiVersion === live.apiVersion);
  return kind === undefined
    ? {}
    : createApplyPatch(kind, live, withLastApplied(withNamespace(file, kind)));
}

type DeleteOperation = Extract<KubectlOperation, { verb: 'delete' }>;
export const FORCE_DELETE_WARNING =
  'Warning: Immediate deletion does not wait for confirmation that the running resource has been terminated. The resource may continue to run on the cluster indefinitely.';

export const PROPAGATION_POLICIES = {
  background: 'Background',
  foreground: 'Foreground',
  orphan: 'Orphan',
};

function* deleteSelected(
  terminal: TaskTerminal,
  { object, gracePeriod, cascade }: DeleteOperation,
): KubectlTask {
  if (gracePeriod === 0) terminal.print(FORCE_DELETE_WARNING);
  const selection = yield* selectObjects(terminal, object);
  if (selection === null) return;
  const { kind, names, namespace } = selection;
  const uids = new Map<string, string>();
  const body = {
    propagationPolicy: PROPAGATION_POLICIES[cascade ?? 'background'],
    ...(gracePeriod !== null && { gracePeriodSeconds: gracePeriod }),
  };
  const namespaceSuffix = namespace === undefined ? '' : ` from ${namespace} namespace`;
  for (const name of names) {
    const response = yield* requestApi({
      method: 'DELETE',
      path: buildApiPath(kind, { namespace, name }),
      body,
    });
    if (!checkResponse(terminal, response)) continue;
    uids.set(name, getResponseUid(response.body));
    const outcome = gracePeriod === 0 ? 'force deleted' : 'deleted';
    terminal.print(`${formatQualifiedKind(kind)} "${name}" ${outcome}${namespaceSuffix}`);
  }
  for (const [name, uid] of uids) yield* waitUntilDeleted(kind, { namespace, name }, uid);
}

/**
 * kubectl does not return until the object is gone or replaced by another with the same name
 * (pkg/cmd/wait/delete.go).
 */
function* waitUntilDeleted(
  kind: Kind,
  { namespace, name }: { readonly namespace: string | undefined; readonly name: string },
  uid: string,
): KubectlTask {
  for (;;) {
    const current = yield* requestApi({
      method: 'GET',
      path: buildApiPath(kind, { namespace, name }),
    });
    if (current.error !== '' || getResponseUid(current.body) !== uid) return;
    const { resourceVersion } = (current.body as KubeObject).metadata;
    const query = `fieldSelector=metadata.name%3D${name}&resourceVersion=${resourceVersion}&watch=true`;
    const path = `${buildApiPath(kind, { namespace })}?${query}`;
    yield { kind: 'deletion', ask: { method: 'GET', path } };
  }
}

/** Returns the UID from an object, or from the Status returned in its place. */
export function getResponseUid(body: unknown): string {
  const { metadata, details } = body as {
    readonly metadata?: { readonly uid?: string };
    readonly details?: { readonly uid?: string };
  };
  return metadata?.uid ?? details?.uid ?? '';
}

interface ObjectSelection {
  readonly kind: Kind;
  /** Undefined for a cluster-scoped kind. */
  readonly namespace: string | undefined;
  readonly names: readonly string[];
}

/**
 * Resolves a command's objects, listing them if it uses a selector. Returns null after reporting
 * that there are none.
 */
export function* selectObjects(
  terminal: TaskTerminal,
  objectSelector: ObjectSelector,
): Generator<TaskEffect, ObjectSelection | null, RequestResult> {
  const kind = yield* resolveTypeArg(terminal, objectSelector.type);
  if (kind === null) return null;
  const namespace = kind.isNamespaced ? objectSelector.namespace : undefined;
  if (objectSelector.name !== '') return { kind, namespace, names: [objectSelector.name] };
  const selector =
    objectSelector.selector === ''
      ? ''
      : `labelSelector=${encodeURIComponent(objectSelector.selector)}&`;
  const path = `${buildApiPath(kind, { namespace })}?${selector}limit=500`;
  const response = yield* requestApi({ method: 'GET', path });
  if (!checkResponse(terminal, response)) return null;
  const names = (response.body as KubeList).items
    .map(({ metadata }) => metadata.name)
    .slice(0, objectSelector.first ?? undefined);
  if (names.length > 0) return { kind, namespace, names };
  terminal.print('No resources found');
  return null;
}

/** Matches a kind by any of its names, optionally with the group: `deployments.apps`. */
export function matchKindName(typeArg: string): (kind: Kind) => boolean {
  const [type = '', ...group] = typeArg.toLowerCase().split('.');
  return (kind) =>
    [kind.resource, kind.singular, ...kind.shortNames].includes(type) &&
    [getApiGroup(kind.apiVersion), ''].includes(group.join('.'));
}

function* resolveTypeArg(
  terminal: TaskTerminal,
  typeArg: string,
): Generator<TaskEffect, Kind | null, RequestResult> {
  const match = yield* discoverKind(terminal, matchKindName(typeArg));
  if (match !== undefined) return match;
  terminal.fail(createClientError(`the server doesn't have a resource type "${typeArg}"`));
  return null;
}

function* saveToFile(
  terminal: TaskTerminal,
  { object, file }: Extract<KubectlOperation, { verb: 'save' }>,
): KubectlTask {
  const selection = yield* selectObjects(terminal, object);
  if (selection === null) return;
  const { kind, namespace } = selection;
  const current = yield* requestApi({
    method: 'GET',
    path: buildApiPath(kind, { namespace, name: object.name }),
  });
  if (!checkResponse(terminal, current)) return;
  // managedFields are printed only with --show-managed-fields.
  const read = applyMergePatch(current.body, { metadata: { managedFields: null } }) as KubeObject;
  terminal.write(file, { read, content: { ...read } });
}

function* editOrReplaceFile(
  terminal: TaskTerminal,
  operation: Extract<KubectlOperation, { verb: 'edit' | 'replace' }>,
): KubectlTask {
  const { input } = terminal;
  if (input === undefined)
    return terminal.fail(createClientError(`the path "${operation.file}" does not exist`));
  if (operation.verb === 'replace')
    return yield* replaceObject(terminal, input.content, operation.file);
  const { value, error } = applyStrategicMergePatch(
    input.read.kind,
    input.content,
    operation.patch,
  );
  if (error !== '') return terminal.fail(createClientError(error));
  terminal.write(operation.file, { ...input, content: isJsonObject(value) ? value : {} });
}

/**
 * If the file has no resourceVersion, the current one is used (cli-runtime,
 * resource.Helper.Replace).
 */
function* replaceObject(terminal: TaskTerminal, manifest: Manifest, file: string): KubectlTask {
  const kind = yield* resolveManifestKind(terminal, manifest, file);
  if (kind === null) return;
  const object = withNamespace(manifest, kind);
  const { name, namespace, resourceVersion, annotations } = object.metadata;
  const context = `error when replacing ${JSON.stringify(file)}`;
  if (!name) return terminal.fail(createClientError(`${context}: resource name may not be empty`));
  const path = buildApiPath(kind, { namespace, name });
  let body =
    annotations?.[LAST_APPLIED_ANNOTATION] === undefined ? object : withLastApplied(object);
  const current = resourceVersion ? null : yield* requestApi({ method: 'GET', path });
  if (current?.error === '') {
    const { metadata } = current.body as KubeObject;
    body = { ...body, metadata: { ...body.metadata, resourceVersion: metadata.resourceVersion } };
  }
  const query = buildWriteParams('kubectl-replace');
  const response = yield* requestApi({ method: 'PUT', path: `${path}?${query}`, body });
  if (checkResponse(terminal, response, context))
    terminal.print(`${formatObjectName(kind, name)} replaced`);
}

type ScaleOperation = Extract<KubectlOperation, { verb: 'scale' }>;

function* scaleObjects(terminal: TaskTerminal, { object, replicas }: ScaleOperation): KubectlTask {
  const selection = yield* selectObjects(terminal, object);
  if (selection === null) return;
  const { kind, namespace, names } = selection;
  for (const name of names) {
    const current = yield* requestApi({
      method: 'GET',
      path: buildApiPath(kind, { namespace, name }),
    });
    if (current.code === 404) {
      terminal.fail(createClientError(`no objects passed to scale ${current.error}`));
      continue;
    }
    if (!checkResponse(terminal, current)) continue;
    const response = yield* requestApi({
      method: 'PATCH',
      path: buildApiPath(kind, { namespace, name, sub: 'scale' }),
      headers: { 'content-type': 'application/merge-patch+json' },
      body: { spec: { replicas } },
    });
    if (checkResponse(terminal, response)) terminal.print(`${formatObjectName(kind, name)} scaled`);
  }
}

type LabelOrTaintOperation = Extract<KubectlOperation, { verb: 'label' | 'taint' }>;
function* labelOrTaintNode(
  terminal: TaskTerminal,
  { verb, node, changes }: LabelOrTaintOperation,
): KubectlTask {
  const path = buildApiPath({ apiVersion: 'v1', resource: 'nodes' }, { name: node });
  const current = yield* requestApi({ method: 'GET', path });
  if (!checkResponse(terminal, current)) return;
  const live = current.body as Node; // The request was for a Node.
  const nodePatch =
    verb === 'label' ? createLabelPatch(terminal, live, changes) : createTaintPatch(live, changes);
  if (typeof nodePatch === 'string') return terminal.fail(createClientError(nodePatch));
  const response = yield* requestApi({
    method: 'PATCH',
    path: `${path}?fieldManager=kubectl-${verb}`,
    headers:
      verb === 'label'
        ? { 'content-type': 'application/merge-patch+json' }
        : STRATEGIC_PATCH_HEADERS,
    body: nodePatch.body,
  });
  if (checkResponse(terminal, response)) terminal.print(`node/${node} ${nodePatch.done}`);
}

/** Prints the response's warnings, reports its error, and returns whether it succeeded. */
export function checkResponse(
  terminal: TaskTerminal,
  response: RequestResult,
  context = '',
): boolean {
  for (const warning of response.warnings) terminal.print(`Warning: ${warning}`);
  if (response.error !== '') terminal.fail(createRequestError(response, context));
  return response.error === '';
}

/** For example `deployment.apps`. */
export function formatQualifiedKind(kind: Kind): string {
  const group = getApiGroup(kind.apiVersion);
  return group === '' ? kind.singular : `${kind.singular}.${group}`;
}

/** For example `deployment.apps/web`. */
export function formatObjectName(kind: Kind, name: string): string {
  return `${formatQualifiedKind(kind)}/${name}`;
}
