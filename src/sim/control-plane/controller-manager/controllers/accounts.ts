/** The ServiceAccount, root CA publisher and ClusterRole aggregation controllers. */

import { isSameJson } from '../../../base/kernel/json';
import { buildApiPath } from '../../../kube/api/api';
import { selectorMatches } from '../../../kube/api/labelSelectors';
import type { PolicyRule } from '../../../kube/api/rbac';
import type { Namespace } from '../../../kube/api/types';
import { ROOT_CA_CONFIG_MAP } from '../../../kube/api/wellKnownNames';
import type { InformerChange } from '../../../kube/client/informer';
import { getCached, listCached, RESOURCES } from '../../../kube/controller-runtime/caches';
import {
  type ControllerContext,
  callApi,
  defineController,
  isNamespaceTerminatingError,
  type SyncContext,
  unwrapResponse,
} from '../../../kube/controller-runtime/controller';
import { buildUpdateRequest } from '../../../kube/controller-runtime/controllerRef';
import { setupReconcile } from '../../../kube/controller-runtime/reconcileChart';

/**
 * Creates the default ServiceAccount. No pod can be created in a new namespace until it exists
 * (pkg/controller/serviceaccount).
 */
export const serviceAccountController = defineController<{ readonly managed: readonly string[] }>({
  name: 'serviceaccount-controller',
  account: 'service-account-controller',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: { managed: ['default'] },
  eventHandlers: {
    namespaces: onNamespaceChange,
    serviceaccounts: ({ type, object }: InformerChange, ctx) => {
      if (type === 'deleted') ctx.enqueue(object.metadata.namespace ?? '');
    },
  },
  sync: (ctx) => serviceAccountChart.run(ctx, ctx),
});

type AccountContext = SyncContext<{ readonly managed: readonly string[] }>;

/** The reconcile of one namespace's accounts (serviceaccounts_controller.go, syncNamespace). */
export const serviceAccountChart = setupReconcile<AccountContext>().createMachine({
  id: 'serviceAccount',
  controllers: ['serviceaccount-controller'],
  initial: 'getNamespace',
  states: {
    getNamespace: {
      tags: 'compare',
      on: { DONE: [{ guard: 'isActive', target: 'getAccounts' }, { target: 'done' }] },
    },
    getAccounts: {
      tags: 'compare',
      on: { DONE: [{ guard: 'isAccountMissing', target: 'createAccounts' }, { target: 'done' }] },
    },
    createAccounts: { tags: 'act', on: { DONE: 'done' } },
  },
  steps: {
    *createAccounts(ctx) {
      const { key: namespace } = ctx;
      for (const name of listMissingAccounts(ctx)) {
        const response = yield* callApi({
          method: 'POST',
          path: buildApiPath(RESOURCES.serviceaccounts, { namespace }),
          body: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } },
        });
        if (response.code !== 409 && !isNamespaceTerminatingError(response.body))
          yield* unwrapResponse(response);
      }
    },
  },
  guards: {
    isActive: ({ caches, key }) => ({
      answer: getCached(caches, 'namespaces', key)?.status?.phase === 'Active',
    }),
    isAccountMissing: (ctx) => {
      const names = listMissingAccounts(ctx).join(', ');
      return { answer: names !== '', names };
    },
  },
});

function listMissingAccounts({ caches, key, memory }: AccountContext): string[] {
  return memory.managed.filter(
    (name) => getCached(caches, 'serviceaccounts', `${key}/${name}`) === null,
  );
}

function onNamespaceChange(
  { type, object }: InformerChange<Namespace>,
  ctx: Pick<ControllerContext, 'enqueue'>,
): void {
  if (type !== 'deleted' && object.status?.phase === 'Active') ctx.enqueue(object.metadata.name);
}

const DESCRIPTION_ANNOTATION = 'kubernetes.io/description';
const ROOT_CA_DESCRIPTION =
  'Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.';

/**
 * Publishes to every namespace the CA certificate that pods use to verify the API server
 * (certificates/rootcacertpublisher).
 */
export const rootCaPublisher = defineController<null>({
  name: 'root-ca-certificate-publisher-controller',
  account: 'root-ca-cert-publisher',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  eventHandlers: {
    namespaces: onNamespaceChange,
    configmaps: ({ type, object: { metadata } }: InformerChange, ctx) => {
      if (type !== 'added' && metadata.name === ROOT_CA_CONFIG_MAP)
        ctx.enqueue(metadata.namespace ?? '');
    },
  },
  *sync({ caches, key: namespace, keys }) {
    const data = { 'ca.crt': keys.rootCa };
    const existing = getCached(caches, 'configmaps', `${namespace}/${ROOT_CA_CONFIG_MAP}`);
    const annotations = {
      ...existing?.metadata.annotations,
      [DESCRIPTION_ANNOTATION]: ROOT_CA_DESCRIPTION,
    };
    if (existing === null) {
      const response = yield* callApi({
        method: 'POST',
        path: buildApiPath(RESOURCES.configmaps, { namespace }),
        body: {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: ROOT_CA_CONFIG_MAP, annotations },
          data,
        },
      });
      if (response.code !== 404 && !isNamespaceTerminatingError(response.body))
        yield* unwrapResponse(response);
    } else if (
      !isSameJson(existing.data, data) ||
      !existing.metadata.annotations?.[DESCRIPTION_ANNOTATION]
    ) {
      const repaired = {
        ...existing,
        metadata: { ...existing.metadata, annotations },
        data,
      };
      yield* unwrapResponse(yield* callApi(buildUpdateRequest('configmaps', repaired)));
    }
  },
});

/**
 * Fills aggregated ClusterRoles such as `view`, `edit` and `admin`, which have no rules of their
 * own (pkg/controller/clusterroleaggregation).
 */
export const clusterRoleAggregationController = defineController<readonly string[]>({
  name: 'clusterrole-aggregation-controller',
  workers: 5,
  retries: Number.POSITIVE_INFINITY,
  // Names of the ClusterRoles that have an aggregation rule.
  memory: [],
  eventHandlers: {
    clusterroles: ({ type, object }: InformerChange, ctx) => {
      const { name } = object.metadata;
      const isAggregated = type !== 'deleted' && 'aggregationRule' in object;
      if (isAggregated !== ctx.memory.includes(name))
        ctx.updateMemory((names) =>
          isAggregated ? [...names, name] : names.filter((item) => item !== name),
        );
      for (const item of ctx.memory) ctx.enqueue(item);
    },
  },
  *sync({ caches, key }) {
    const role = getCached(caches, 'clusterroles', key);
    if (role?.aggregationRule === undefined) return;
    const rules: PolicyRule[] = [];
    for (const selector of role.aggregationRule.clusterRoleSelectors ?? [])
      for (const other of listCached(caches, 'clusterroles')) {
        if (other === role || !selectorMatches(selector, other.metadata.labels)) continue;
        for (const rule of other.rules ?? [])
          if (!rules.some((item) => isSameJson(item, rule))) rules.push(rule);
      }
    if (isSameJson(rules, role.rules ?? [])) return;
    const response = yield* callApi({
      method: 'PATCH',
      path: `${buildApiPath(RESOURCES.clusterroles, { name: key })}?fieldManager=clusterrole-aggregation-controller&force=true`,
      headers: { 'content-type': 'application/apply-patch+yaml' },
      body: { apiVersion: role.apiVersion, kind: role.kind, metadata: { name: key }, rules },
    });
    yield* unwrapResponse(response);
  },
});
