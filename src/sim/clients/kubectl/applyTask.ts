/** Client-side and server-side apply, following kubectl pkg/cmd/apply. */

import { canonicalJson, type Fields, isJsonObject } from '../../base/kernel/json';
import { KINDS } from '../../control-plane/apiserver/kinds';
import type { Kind } from '../../control-plane/apiserver/kinds/kind';
import {
  LAST_APPLIED_ANNOTATION,
  toLastAppliedJson,
} from '../../control-plane/apiserver/managed-fields/fieldManager';
import { type FieldPaths, union } from '../../control-plane/apiserver/managed-fields/fieldSets';
import { buildApiPath } from '../../kube/api/api';
import type { KubeObject, Manifest } from '../../kube/api/types';
import { createClientError, createRequestError } from './errors';
import { resolveManifestKind } from './resourceLookup';
import {
  buildWriteParams,
  checkResponse,
  formatObjectName,
  type KubectlTask,
  requestApi,
  STRATEGIC_PATCH_HEADERS,
  type TaskEffect,
  type TaskTerminal,
} from './taskSteps';
import { createThreeWayMergePatch } from './threeWayPatch';
import type { KubectlOperation, RequestResult } from './types';

type ApplyOperation = Extract<KubectlOperation, { verb: 'apply' }>;

export function* applyAll(
  terminal: TaskTerminal,
  manifests: readonly Manifest[],
  operation: ApplyOperation,
): KubectlTask {
  for (const manifest of manifests) yield* applyManifest(terminal, manifest, operation);
}

/** `kubectl get -o yaml` writes several objects as one List. */
export function flattenList(manifest: Manifest): readonly Manifest[] {
  const { kind, items } = manifest;
  return kind === 'List' && Array.isArray(items) ? items.filter(isJsonObject) : [manifest];
}

/**
 * A conflict is retried this many times, with a one-second backoff from the second retry on
 * (patcher.go).
 */
const MAX_CONFLICT_RETRIES = 5;
const CONFLICT_BACKOFF_MICROS = 1_000_000;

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
  const info = formatInfo(kind, name, namespace);
  const readErrorPrefix = `error when retrieving current configuration of:\n${info}\nfrom server for: ${JSON.stringify(file)}`;
  if (name === '') {
    terminal.fail(
      createClientError(
        generateName === ''
          ? `${serverSide ? '' : `${readErrorPrefix}: `}resource name may not be empty`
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
      const context = `error when applying patch:\n${canonicalJson(patch)}\nto:\n${info}\nfor: ${JSON.stringify(file)}: error when patching ${JSON.stringify(file)}`;
      if (checkResponse(terminal, response, context))
        terminal.print(`${formatObjectName(kind, name)} configured`);
      return;
    }
    if (tries > 0) yield { kind: 'pause', after: CONFLICT_BACKOFF_MICROS };
    current = yield* requestApi({ method: 'GET', path });
    if (current.error !== '') {
      terminal.fail(createRequestError(current));
      return;
    }
  }
}

/** Names an object in an error (cli-runtime, Info.String). */
export function formatInfo(kind: Kind, name: string, namespace = ''): string {
  const groupVersion = `${kind.apiVersion.includes('/') ? '' : '/'}${kind.apiVersion}`;
  return `Resource: "${groupVersion}, Resource=${kind.resource}", GroupVersionKind: "${groupVersion}, Kind=${kind.kind}"\nName: ${JSON.stringify(name)}, Namespace: ${JSON.stringify(namespace)}`;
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
      (entry) => entry.manager === manager && entry.operation === 'Apply' && !entry.subresource,
    );
    const mergedEntries = [...applyEntries, ...clientSideEntries];
    const fieldsV1 = mergedEntries.reduce<FieldPaths>(
      (set, entry) => union(set, entry.fieldsV1),
      undefined,
    );
    const value = [
      ...entries.filter((entry) => !mergedEntries.includes(entry)),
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

export function withNamespace(manifest: Manifest, { isNamespaced }: Kind): KubeObject {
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
  const kind = KINDS.find(
    (candidate) => candidate.kind === live.kind && candidate.apiVersion === live.apiVersion,
  );
  return kind === undefined
    ? {}
    : createApplyPatch(kind, live, withLastApplied(withNamespace(file, kind)));
}
