/**
 * The many default objects that every cluster starts with. The real server creates each with a
 * loopback request. Here they are written to etcd in batches, bypassing the pipeline, which keeps
 * startup cheap and the timeline clear.
 */

import { memoizeByIdentity } from '../../../base/kernel/memoize';
import { extend } from '../../../base/kernel/update';
import { setProcessTimer, updateState } from '../../../kube/api/processLifecycle';
import { hasChange } from '../../../kube/api/release';
import { formatTimestamp } from '../../../kube/api/time';
import type { KubeObject } from '../../../kube/api/types';
import type { ServerHosting } from '../../../kube/component-base/hosting';
import { MAX_TXN_OPS } from '../../../kube/etcd-api/requests';
import type { TxnResponse } from '../../../kube/etcd-api/types';
import { BOOTSTRAP_POLICY, createAddOnPolicy, reconcileRbacObject } from '../auth/bootstrapRoles';
import { AUTHENTICATION_CONFIG_MAP, addAuthenticationInfo } from '../auth/frontProxy';
import { KINDS } from '../kinds';
import { flowSchemaKind } from '../kinds/flowKinds';
import {
  FLOW_CONSUMER,
  FLOW_OBJECTS,
  FLOW_PRODUCER,
  type FlowSchema,
  reconcileFlowObject,
} from '../kinds/flowObjects';
import { type Kind, withField } from '../kinds/kind';
import { getCreatedFields } from '../managed-fields/fieldManager';
import { createManagedFieldsEntry, fieldSetFromPaths, LEAF } from '../managed-fields/fieldSets';
import { getWriteKey } from '../storage/transformers';
import { createBuiltInApiServices } from './aggregator';
import { type ApiServerContext, buildOptimisticTxn, callEtcd } from './etcdClient';
import { pickIdentity, spendIdentity } from './objectIdentity';
import { getRegistryKey } from './reading';

interface DefaultObjectSet {
  /** Complete except for the UID, creation time and generation. */
  readonly objects: readonly DesiredObject[];
  /** Reconciles an object that was modified. Returning the same object leaves it as is. */
  reconcile?(existing: KubeObject, desired: DesiredObject): KubeObject;
}
interface DesiredObject {
  readonly kind: string;
  readonly metadata: { readonly name: string; readonly namespace?: string };
}

/** Called at each start, and every minute while the server is serving. */
function listDefaultObjectSets({
  state: { options, isServing, epoch, release, addonAccountRules = {}, addons = [], hosting },
  now,
}: ApiServerContext): readonly DefaultObjectSet[] {
  // Roles are reconciled only at startup, so a deleted binding stays deleted until the next start.
  const hasRoles = !isServing && options['authorization-mode'].includes('RBAC');
  return [
    { objects: hasRoles ? BOOTSTRAP_POLICY : [], reconcile: reconcileRbacObject },
    { objects: hasRoles ? Object.entries(addonAccountRules).flatMap(createAddOnPolicy) : [] },
    {
      objects: addons.flatMap(({ isComplete, object }) =>
        isComplete ? (object as DesiredObject) : [],
      ),
    },
    {
      objects: hosting ? [createAuthenticationConfigMap(hosting)] : [],
      reconcile: addAuthenticationInfo,
    },
    { objects: FLOW_OBJECTS, reconcile: reconcileFlowObject },
    { objects: isServing ? [] : createBuiltInApiServices(epoch) },
    {
      objects: hasChange(release, 'legacyTokenTracking')
        ? [createTokenTrackingConfigMap(formatTimestamp(epoch, now))]
        : [],
    },
  ];
}

/**
 * Records since when the use of legacy token Secrets has been tracked
 * (pkg/controlplane/controller/legacytokentracking).
 */
function createTokenTrackingConfigMap(now: string) {
  const metadata = {
    name: 'kube-apiserver-legacy-service-account-token-tracking',
    namespace: 'kube-system',
  };
  return { kind: 'ConfigMap', metadata, data: { since: now.slice(0, 10) } };
}

/** For extension API servers (pkg/controlplane/controller/clusterauthenticationtrust). */
function createAuthenticationConfigMap({ authenticationInfo: data }: ServerHosting) {
  return { kind: 'ConfigMap', metadata: AUTHENTICATION_CONFIG_MAP, data };
}

/** Writes the missing objects, until the server's own cache shows that none is missing. */
export function ensureDefaultObjects(ctx: ApiServerContext): void {
  const { defaultObjectsSync, cache, etcd } = ctx.state;
  if (
    typeof defaultObjectsSync !== 'number' ||
    !cache.isReady ||
    cache.revision < defaultObjectsSync
  )
    return;
  if (etcd.calls.some(({ what }) => what === 'stock')) return;
  const writes = listDefaultObjectSets(ctx).flatMap((objectSet) => buildWrites(ctx, objectSet));
  if (writes.length === 0) updateState(ctx, { defaultObjectsSync: 'done' });
  while (writes.length > 0) {
    const batch = writes.splice(0, MAX_TXN_OPS);
    const compare = batch.flatMap((write) => write.compare);
    const success = batch.flatMap((write) => write.success);
    callEtcd(ctx, { op: 'txn', compare, success, failure: [] }, 'stock');
  }
}

function buildWrites(ctx: ApiServerContext, { objects, reconcile }: DefaultObjectSet) {
  const creationTimestamp = formatTimestamp(ctx.state.epoch, ctx.now);
  return objects.flatMap((desired) => {
    const kind = KINDS.find((candidate) => candidate.kind === desired.kind) as Kind; // every default object has a served kind
    const key = getRegistryKey(kind, desired.metadata.namespace ?? '', desired.metadata.name);
    if (ctx.state.cache.unreadable.some((failure) => failure.key === key)) return [];
    const writeKey = getWriteKey(ctx.state.options.encryption, kind);
    const existing = ctx.state.cache.objects.get(key);
    if (existing !== undefined) {
      const object = reconcile?.(existing, desired) ?? existing;
      return object === existing
        ? []
        : buildOptimisticTxn(key, object, Number(existing.metadata.resourceVersion), 0, writeKey);
    }
    const identity = pickIdentity(ctx, kind, desired.metadata);
    spendIdentity(ctx, identity);
    const metadata = extend(desired.metadata, {
      uid: identity.uid,
      managedFields: listManagers(kind, desired, creationTimestamp),
      creationTimestamp,
      resourceVersion: '',
      ...(kind.bumpsGeneration !== null && { generation: 1 }),
    });
    const object = { apiVersion: kind.apiVersion, ...desired, metadata };
    return buildOptimisticTxn(
      key,
      kind === flowSchemaKind ? stampConditions(object) : object,
      0,
      0,
      writeKey,
    );
  });
}

function stampConditions(object: KubeObject): KubeObject {
  const { status, metadata } = object as FlowSchema;
  const time = { lastTransitionTime: metadata.creationTimestamp };
  const conditions = status?.conditions?.map((condition) => ({ ...time, ...condition }));
  return withField(object, 'status', { conditions });
}

const getOwnedFields = memoizeByIdentity(
  (object: DesiredObject) => getCreatedFields(object.kind, object) ?? LEAF,
);
const CONDITION_FIELDS = fieldSetFromPaths(
  'lastTransitionTime',
  'message',
  'reason',
  'status',
  'type',
);
const DANGLING_FIELDS = {
  'f:status': { 'f:conditions': { 'k:{"type":"Dangling"}': { '.': LEAF, ...CONDITION_FIELDS } } },
};

/** Returns the managed fields that the real server's requests leave. */
function listManagers(kind: Kind, object: DesiredObject, time: string) {
  const { apiVersion } = kind;
  const manager = apiVersion === flowSchemaKind.apiVersion ? FLOW_PRODUCER : 'kube-apiserver';
  const creator = { manager, operation: 'Update', apiVersion } as const;
  const created = createManagedFieldsEntry(creator, time, getOwnedFields(object));
  if (kind !== flowSchemaKind) return [created];
  const consumer = { manager: FLOW_CONSUMER, operation: 'Apply', subresource: 'status' } as const;
  return [createManagedFieldsEntry({ ...consumer, apiVersion }, time, DANGLING_FIELDS), created];
}

/**
 * If another server wrote first, the cache will soon show it. After an error, wait one second
 * before retrying.
 */
export function onDefaultObjectsWritten(
  ctx: ApiServerContext,
  response: TxnResponse | undefined,
): void {
  const stocking = response?.succeeded === true ? response.rev : 'paused';
  updateState(ctx, { defaultObjectsSync: stocking });
  if (stocking === 'paused')
    setProcessTimer(ctx, 'stock', response === undefined ? 1_000_000 : 10_000, { type: 'STOCK' });
}
