/**
 * Turns a scenario's rule into a controller. Kubernetes has no such rules; the reconcile follows
 * kubernetes/sample-controller.
 */

import { isSameJson } from '../../../../base/kernel/json';
import { buildApiPath, getObjectKey } from '../../../../kube/api/api';
import { applyStrategicMergePatch } from '../../../../kube/api/strategicMerge';
import type { KubeObject } from '../../../../kube/api/types';
import type { RequestOptions } from '../../../../kube/client/apiClient';
import type { InformerChange } from '../../../../kube/client/informer';
import type { ControllerRule } from '../../../../kube/config/customSchema';
import { toCanonicalControllerName } from '../../../../kube/config/managerFlags';
import type { RefusedInput } from '../../../../kube/contract/contract';
import {
  type CacheName,
  getCached,
  getControllerRef,
  listControlledBy,
  RESOURCES,
} from '../../../../kube/controller-runtime/caches';
import {
  type Controller,
  type ControllerContext,
  callApi,
  failSync,
  type SyncContext,
  type SyncTask,
  unwrapResponse,
} from '../../../../kube/controller-runtime/controller';
import {
  newControllerRef,
  STRATEGIC_PATCH_HEADERS,
} from '../../../../kube/controller-runtime/controllerRef';
import { compileRule, evaluateRule } from './rule';
import { RuleError } from './template';

/** Tells a controller's objects from those that another controller created for the same owner. */
const MANAGED_BY_LABEL = 'app.kubernetes.io/managed-by';

/** The plural of every kind that a rule can name ends in a plain "s". */
const getCacheName = (kind: string) => `${kind.toLowerCase()}s` as CacheName;

const hasBuiltInName = ({ name }: ControllerRule) => toCanonicalControllerName(name) !== null;

export function createCustomControllers(rules: readonly ControllerRule[] = []): Controller[] {
  return rules.filter((rule) => !hasBuiltInName(rule)).map(createCustomController);
}

/** Returns the mistakes that the schema cannot find, because that takes the CEL library. */
export function findRuleProblems(rules: readonly ControllerRule[] = []): RefusedInput[] {
  return rules.flatMap((rule, i) => {
    const base = ['cluster', 'controllers', 'custom', i];
    if (hasBuiltInName(rule))
      return {
        path: [...base, 'name'],
        message: `${rule.name} is a built-in controller`,
        fix: 'choose another name; until then the rule is ignored',
      };
    return compileRule(rule).errors.map(({ path, message }) => ({
      path: [...base, ...path],
      message,
      fix: 'fix the expression; until then the controller changes nothing',
    }));
  });
}

function createCustomController(rule: ControllerRule): Controller {
  const watched = getCacheName(rule.watch);
  const written = getCacheName(rule.create?.kind ?? rule.watch);
  const onChange = ({ informer, object, before }: InformerChange, ctx: ControllerContext) => {
    if (informer === watched) ctx.enqueue(getObjectKey(object));
    if (informer !== written || rule.create === undefined) return;
    for (const child of [before, object]) {
      const owner = child && isManagedBy(rule, child) ? getControllerRef(child) : null;
      if (owner?.kind !== rule.watch) continue;
      // A rule names a namespace only if the owner has none.
      const isClusterScoped = rule.create.metadata.namespace !== undefined;
      ctx.enqueue(isClusterScoped ? owner.name : `${object.metadata.namespace}/${owner.name}`);
    }
  };
  const verbs = rule.create ? 'create,patch,delete' : rule.delete ? 'delete' : 'patch';
  const group = RESOURCES[written].apiVersion.split('/').at(-2) ?? '';
  return {
    name: rule.name,
    account: `custom-${rule.name}`,
    rules: [`${verbs} ${group} ${written}`],
    workers: 1,
    retries: Number.POSITIVE_INFINITY,
    memory: null,
    eventHandlers: { [watched]: onChange, [written]: onChange },
    sync: (ctx) => reconcile(ctx, rule),
  };
}

function isManagedBy({ name }: ControllerRule, { metadata }: KubeObject): boolean {
  return metadata.labels?.[MANAGED_BY_LABEL] === name;
}

function* reconcile(ctx: SyncContext, rule: ControllerRule): SyncTask {
  const object: KubeObject | null = getCached(ctx.caches, getCacheName(rule.watch), ctx.key);
  // The garbage collector deletes what a deleted object owns.
  if (object === null || object.metadata.deletionTimestamp !== undefined) return;
  const result = evaluateRule(rule, object);
  if (result instanceof RuleError) {
    const message = `${result.path.join('.')}: ${result.message}`;
    ctx.recordEvent(object, 'Warning', 'FailedRule', message);
    // A retry would fail the same way until the object changes.
    return yield* failSync(message, true);
  }
  if (rule.create !== undefined)
    yield* reconcileChild(ctx, rule, object, rule.create.kind, result.body as KubeObject);
  else if (result.matches && rule.delete) yield* deleteObject(ctx, object, object);
  else if (result.matches) yield* patchObject(ctx, object, object, result.body);
}

/** Makes `manifest` the owner's only object from this rule. Without a manifest it has none. */
function* reconcileChild(
  ctx: SyncContext,
  rule: ControllerRule,
  owner: KubeObject,
  kind: string,
  manifest: KubeObject | undefined,
): SyncTask {
  const cache = getCacheName(kind);
  const desired = manifest && {
    ...manifest,
    apiVersion: manifest.apiVersion ?? RESOURCES[cache].apiVersion,
    metadata: {
      ...manifest.metadata,
      namespace: owner.metadata.namespace ?? manifest.metadata.namespace ?? '',
      labels: { ...manifest.metadata.labels, [MANAGED_BY_LABEL]: rule.name },
      ownerReferences: [newControllerRef(owner)],
    },
  };
  const key = desired && getObjectKey(desired);
  for (const child of listControlledBy(ctx.caches, cache, owner.metadata.uid))
    if (isManagedBy(rule, child) && getObjectKey(child) !== key)
      yield* deleteObject(ctx, owner, child);
  if (desired === undefined) return;

  const { name, namespace } = desired.metadata;
  const existing: KubeObject | null = getCached(ctx.caches, cache, getObjectKey(desired));
  if (existing === null) {
    const path = buildApiPath(RESOURCES[cache], { namespace });
    return yield* write(ctx, owner, 'Create', desired, { method: 'POST', path, body: desired });
  }
  const manager = existing.metadata.labels?.[MANAGED_BY_LABEL] ?? rule.name;
  if (getControllerRef(existing)?.uid === owner.metadata.uid && manager === rule.name)
    return yield* patchObject(ctx, owner, existing, desired);
  const message = `${kind} "${name}" already exists and is not managed by ${rule.name}`;
  ctx.recordEvent(owner, 'Warning', 'ErrResourceExists', message);
  yield* failSync(message);
}

/** Sends nothing if the target already has the patch's values. */
function* patchObject(ctx: SyncContext, watched: KubeObject, target: KubeObject, body: unknown) {
  const { value, error } = applyStrategicMergePatch(target.kind, target, body);
  if (error === '' && isSameJson(value, target)) return;
  const request = { path: buildObjectPath(target), headers: STRATEGIC_PATCH_HEADERS, body };
  yield* write(ctx, watched, 'Patch', target, { ...request, method: 'PATCH' });
}

function* deleteObject(ctx: SyncContext, watched: KubeObject, target: KubeObject) {
  const { uid, deletionTimestamp } = target.metadata;
  if (deletionTimestamp !== undefined) return;
  const body = { propagationPolicy: 'Background', preconditions: { uid } };
  const path = buildObjectPath(target);
  yield* write(ctx, watched, 'Delete', target, { method: 'DELETE', path, body });
}

function buildObjectPath({ kind, metadata: { namespace, name } }: KubeObject): string {
  return buildApiPath(RESOURCES[getCacheName(kind)], { namespace, name });
}

const PAST_TENSE = { Create: 'Created', Patch: 'Patched', Delete: 'Deleted' } as const;

/** Sends a request, and records its result as an Event of the watched object. */
function* write(
  ctx: SyncContext,
  watched: KubeObject,
  verb: keyof typeof PAST_TENSE,
  target: KubeObject,
  request: RequestOptions,
): SyncTask {
  const response = yield* callApi(request);
  // A stale cache causes these responses, and the retry finds a newer one.
  const isStale = response.code === 409 || (response.code === 404 && verb !== 'Create');
  if (response.error !== '' && !isStale)
    ctx.recordEvent(watched, 'Warning', `Failed${verb}`, response.error);
  const { metadata } = yield* unwrapResponse<Partial<KubeObject>>(response);
  // The API server does not store a patch that changes nothing, such as `cpu: 1` over `"1"`.
  if (verb === 'Patch' && metadata?.resourceVersion === target.metadata.resourceVersion) return;
  const message = `${PAST_TENSE[verb]} ${target.kind}: ${target.metadata.name}`;
  ctx.recordEvent(watched, 'Normal', `Successful${verb}`, message);
}
