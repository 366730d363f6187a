/**
 * The tasks behind the scenario's kubectl actions, following kubectl pkg/cmd. Apply is in
 * `applyTask.ts`.
 */

import type { Kind } from '../apiserver/kinds/kind';
import { LAST_APPLIED_ANNOTATION } from '../apiserver/managed-fields/fieldManager';
import { applyMergePatch, applyStrategicMergePatch } from '../apiserver/server/patching';
import { isJsonObject } from '../kernel/json';
import { buildApiPath } from '../kube/api';
import type { KubeObject, Node } from '../kube/types';
import { applyAll, flattenList, withLastApplied, withNamespace } from './applyTask';
import { createClientError } from './errors';
import { createLabelPatch, createTaintPatch } from './nodePatches';
import { resolveManifestKind, selectObjects } from './resourceLookup';
import {
  buildWriteParams,
  checkResponse,
  formatObjectName,
  formatQualifiedKind,
  type KubectlTask,
  requestApi,
  STRATEGIC_PATCH_HEADERS,
  type TaskTerminal,
} from './taskSteps';
import type { KubectlOperation, Manifest } from './types';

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
    yield { kind: 'deletion', request: { method: 'GET', path } };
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
