/**
 * The CustomResourceDefinition controllers, which run inside every API server
 * (apiextensions-apiserver pkg/controller: status, establish, finalizer). Each server serves the
 * definitions that its own cache shows as established.
 */

import { isSameJson } from '../../../base/kernel/json';
import { type ApiRequest, buildApiPath } from '../../../kube/api/api';
import { isConditionTrue } from '../../../kube/api/conditions';
import { setProcessTimer } from '../../../kube/api/processLifecycle';
import { formatTimestamp, toRunMicros } from '../../../kube/api/time';
import type { Condition } from '../../../kube/api/types';
import { findKindByEtcdKey } from '../kinds';
import {
  type CrdNames,
  type CustomResourceDefinition,
  crdKind,
  EMPTY_CRD_NAMES,
  getCustomKinds,
} from '../kinds/crdKind';
import type { Kind } from '../kinds/kind';
import type { CacheChange, RequestInfo } from '../types';
import type { ApiServerContext } from './etcdClient';
import { createLoopbackRequest } from './loopback';
import { listCachedByPrefix } from './watchCache';
import { closeWatchers } from './watchers';

function listCrds(ctx: Pick<ApiServerContext, 'state'>): CustomResourceDefinition[] {
  return listCachedByPrefix(ctx, crdKind.prefix) as CustomResourceDefinition[]; // the prefix holds only CRDs
}

function getCrdKinds({ state }: ApiServerContext, resource = '', group = ''): readonly Kind[] {
  return getCustomKinds(
    state.cache.objects.get(`${crdKind.prefix}${resource}.${group}`) as
      | CustomResourceDefinition
      | undefined,
  );
}

/** In discovery order: by group, with the preferred version first. */
export function listServedCustomKinds(ctx: Pick<ApiServerContext, 'state'>): Kind[] {
  const served = listCrds(ctx)
    .flatMap(getCustomKinds)
    .filter(({ custom }) => custom?.isServed);
  return served.sort((a, b) => (getDiscoverySortKey(a) < getDiscoverySortKey(b) ? -1 : 1));
}

/**
 * Sorts as v2, v1, v1beta2, v1beta1, v1alpha1, then all others (CompareKubeAwareVersionStrings).
 */
function getDiscoverySortKey({ apiVersion, resource }: Kind): string {
  const rank = apiVersion.replace(
    /\/v(\d+)(?:(beta|alpha)(\d+))?$/,
    (_, major, stage = '', minor = 0) => `/${stage.length}${9e9 - major}${9e9 - minor}`,
  );
  return `${rank} ${resource}`;
}

/**
 * The server's own requests also reach versions that are not served, because their objects must be
 * deleted.
 */
export function findCustomKindForRequest(
  ctx: ApiServerContext,
  { group, version, resource }: RequestInfo,
  { client }: ApiRequest,
): Kind | null {
  const kind = getCrdKinds(ctx, resource, group).find(
    (candidate) =>
      candidate.apiVersion === `${group}/${version}` && candidate.resource === resource,
  );
  return kind && (kind.custom?.isServed || client === ctx.self) ? kind : null;
}

export function findAnyKindByEtcdKey(ctx: ApiServerContext, key: string): Kind | null {
  const builtIn = findKindByEtcdKey(key);
  if (builtIn !== null) return builtIn;
  const [, , group, resource] = key.split('/');
  const versions = getCrdKinds(ctx, resource, group);
  return versions.find(({ custom }) => custom?.isServed) ?? versions[0] ?? null;
}

/**
 * Closes the watches of kinds whose definition changed. Returns whether the controllers may have
 * work.
 */
export function handleCrdChanges(ctx: ApiServerContext, changes: readonly CacheChange[]): boolean {
  let needsSync = false;
  for (const { key, object, before } of changes) {
    const isDefinition = key.startsWith(crdKind.prefix);
    needsSync ||= isDefinition || findAnyKindByEtcdKey(ctx, key)?.custom?.isEnding === true;
    if (!isDefinition || !before || object?.metadata.generation === before.metadata.generation)
      continue;
    const [old] = getCustomKinds(before as CustomResourceDefinition);
    closeWatchers(ctx, ({ kind }) => kind.prefix === old?.prefix, true);
  }
  return needsSync;
}

/** Returns the requests that the controllers need and that are not already in flight. */
export function syncCrds(ctx: ApiServerContext): ApiRequest[] {
  const definitions = listCrds(ctx).sort(
    (a, b) => Number(a.metadata.resourceVersion) - Number(b.metadata.resourceVersion),
  );
  const groupsBeingNamed = new Set<string>();
  const requests = definitions.flatMap((definition) => {
    const { metadata, spec } = definition;
    if (metadata.deletionTimestamp !== undefined) return finalizeCrd(ctx, definition);
    const next = acceptNames(
      ctx,
      definition,
      definitions.filter((other) => other.spec.group === spec.group),
    );
    if (isSameJson(next, definition)) return syncEstablished(ctx, definition);
    // Handle one definition per group at a time, or two could get the same name.
    if (groupsBeingNamed.has(spec.group)) return [];
    groupsBeingNamed.add(spec.group);
    return [createStatusUpdate(ctx, next)];
  });
  return requests.filter(({ id }) => !ctx.state.inFlight.some(({ request }) => request.id === id));
}

function createStatusUpdate(ctx: ApiServerContext, body: CustomResourceDefinition): ApiRequest {
  const { name, resourceVersion } = body.metadata;
  return createLoopbackRequest(ctx, `${ctx.self}#${name}@${resourceVersion}`, {
    method: 'PUT',
    path: buildApiPath(crdKind, { name, sub: 'status' }),
    body,
  });
}

/** The type, status and message of each condition. */
const CONDITIONS_BY_REASON = {
  NoConflicts: ['NamesAccepted', 'True', 'no conflicts found'],
  NotAccepted: ['Established', 'False', 'not all names are accepted'],
  Installing: ['Established', 'False', 'the initial names have been accepted'],
  InitialNamesAccepted: ['Established', 'True', 'the initial names have been accepted'],
  InstanceDeletionPending: [
    'Terminating',
    'True',
    'CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon',
  ],
  InstanceDeletionInProgress: ['Terminating', 'True', 'CustomResource deletion is in progress'],
  InstanceDeletionCompleted: ['Terminating', 'False', 'removed all instances'],
} as const;

function createCondition(reason: keyof typeof CONDITIONS_BY_REASON): Condition {
  const [type, status, message] = CONDITIONS_BY_REASON[reason];
  return { type, status, reason, message };
}

function setCondition(
  { state, now }: ApiServerContext,
  definition: CustomResourceDefinition,
  condition: Condition,
): CustomResourceDefinition {
  const conditionsByType = new Map(
    definition.status.conditions?.map((existing) => [existing.type, existing]),
  );
  const old = conditionsByType.get(condition.type);
  const lastTransitionTime =
    (old?.status === condition.status && old.lastTransitionTime) ||
    formatTimestamp(state.epoch, now);
  conditionsByType.set(condition.type, { ...condition, lastTransitionTime });
  return {
    ...definition,
    status: { ...definition.status, conditions: [...conditionsByType.values()] },
  };
}

const NAME_CONFLICT_REASONS = [
  ['plural', 'PluralConflict'],
  ['singular', 'SingularConflict'],
  ['shortNames', 'ShortNamesConflict'],
  ['kind', 'KindConflict'],
  ['listKind', 'ListKindConflict'],
] as const;

/**
 * Accepts each name that no other definition in the group has. Of several conflicts, the last is
 * reported.
 */
function acceptNames(
  ctx: ApiServerContext,
  definition: CustomResourceDefinition,
  group: readonly CustomResourceDefinition[],
): CustomResourceDefinition {
  const { spec, status } = definition;
  const takenNames = group
    .filter((other) => other !== definition)
    .flatMap((other) =>
      NAME_CONFLICT_REASONS.flatMap(([nameField]) => other.status.acceptedNames?.[nameField] ?? []),
    );
  const names = new Map<string, unknown>(Object.entries(spec.names));
  let namesCondition = createCondition('NoConflicts');
  for (const [nameField, reason] of NAME_CONFLICT_REASONS) {
    const previous = (status.acceptedNames ?? EMPTY_CRD_NAMES)[nameField];
    const conflicts = [spec.names[nameField] ?? []]
      .flat()
      .filter((name) => takenNames.includes(name))
      .map((name) => `"${name}" is already in use`);
    if (conflicts.length === 0) continue;
    if (previous === undefined) names.delete(nameField);
    else names.set(nameField, previous);
    namesCondition = {
      ...namesCondition,
      status: 'False',
      reason,
      message: conflicts.length === 1 ? conflicts.join() : `[${conflicts.join(', ')}]`,
    };
  }
  const acceptedNames = Object.fromEntries(names) as unknown as CrdNames; // each name comes from the spec or from the accepted names
  const next = setCondition(
    ctx,
    { ...definition, status: { ...status, acceptedNames } },
    namesCondition,
  );
  return isConditionTrue(next.status.conditions, 'Established')
    ? next
    : setCondition(
        ctx,
        next,
        createCondition(namesCondition.status === 'True' ? 'Installing' : 'NotAccepted'),
      );
}

/**
 * Gives the other servers time to see a definition before clients are told that it is usable
 * (customresource_handler.go).
 */
const ESTABLISH_DELAY_MICROS = 5_000_000;

function syncEstablished(
  ctx: ApiServerContext,
  definition: CustomResourceDefinition,
): ApiRequest[] {
  const namesAccepted = definition.status.conditions?.find(({ type }) => type === 'NamesAccepted');
  if (
    namesAccepted?.status !== 'True' ||
    isConditionTrue(definition.status.conditions, 'Established')
  )
    return [];
  const { epoch, options } = ctx.state;
  const remainingMicros =
    toRunMicros(epoch, namesAccepted.lastTransitionTime ?? '') + ESTABLISH_DELAY_MICROS - ctx.now;
  if (options['apiserver-count'] <= 1 || remainingMicros <= 0)
    return [
      createStatusUpdate(
        ctx,
        setCondition(ctx, definition, createCondition('InitialNamesAccepted')),
      ),
    ];
  setProcessTimer(ctx, `establish/${definition.metadata.name}`, remainingMicros, {
    type: 'ESTABLISH',
  });
  return [];
}

const CLEANUP_FINALIZER = 'customresourcecleanup.apiextensions.k8s.io';

/**
 * A deleted definition stays until its objects are gone (registry/customresourcedefinition/etcd.go,
 * Delete).
 */
export function markCrdTerminating(
  ctx: ApiServerContext,
  before: CustomResourceDefinition,
): CustomResourceDefinition {
  const finalizers = [...new Set([...(before.metadata.finalizers ?? []), CLEANUP_FINALIZER])];
  const metadata = {
    ...before.metadata,
    finalizers,
    deletionTimestamp: formatTimestamp(ctx.state.epoch, ctx.now),
  };
  return setCondition(ctx, { ...before, metadata }, createCondition('InstanceDeletionPending'));
}

function finalizeCrd(ctx: ApiServerContext, definition: CustomResourceDefinition): ApiRequest[] {
  const { finalizers = [] } = definition.metadata;
  if (!finalizers.includes(CLEANUP_FINALIZER)) return [];
  const inProgress = setCondition(ctx, definition, createCondition('InstanceDeletionInProgress'));
  if (!isSameJson(inProgress, definition)) return [createStatusUpdate(ctx, inProgress)];
  const [kind] = getCustomKinds(definition);
  // Objects of a built-in kind with the same prefix do not belong to the definition.
  const remaining =
    kind && findKindByEtcdKey(kind.prefix) === null ? listCachedByPrefix(ctx, kind.prefix) : [];
  if (kind && remaining.length > 0)
    return remaining
      .filter(({ metadata }) => metadata.deletionTimestamp === undefined)
      .map(({ metadata }) =>
        createLoopbackRequest(ctx, `${ctx.self}#${metadata.uid}`, {
          method: 'DELETE',
          path: buildApiPath(kind, metadata),
        }),
      );
  const metadata = {
    ...definition.metadata,
    finalizers: finalizers.filter((finalizer) => finalizer !== CLEANUP_FINALIZER),
  };
  return [
    createStatusUpdate(
      ctx,
      setCondition(ctx, { ...definition, metadata }, createCondition('InstanceDeletionCompleted')),
    ),
  ];
}
