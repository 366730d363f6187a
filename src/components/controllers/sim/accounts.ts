import { isSameJson } from '../../../kernel/json';
import { pathOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import { selects } from '../../../kube/labelSelectors';
import type { PolicyRule } from '../../../kube/rbac';
import type { Namespace } from '../../../kube/types';
import { allKnown, known, RESOURCES } from './machinery/caches';
import { updating } from './machinery/owning';
import { ask, controller, type Desk, isTerminating, must } from './machinery/syncing';

/** What a pod needs to talk to the API server, and the roles that people are usually given. */

/** Until it has come by, no pod can be created in a new namespace (pkg/controller/serviceaccount). */
export const serviceAccountController = controller<{ readonly managed: readonly string[] }>({
  name: 'serviceaccount-controller',
  account: 'service-account-controller',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: { managed: ['default'] },
  hears: {
    namespaces: hearNamespace,
    serviceaccounts: ({ type, object }: Change, desk) => {
      if (type === 'deleted') desk.queue(object.metadata.namespace ?? '');
    },
  },
  *sync({ caches, key: namespace, memory }) {
    if (known(caches, 'namespaces', namespace)?.status?.phase !== 'Active') return;
    for (const name of memory.managed) {
      if (known(caches, 'serviceaccounts', `${namespace}/${name}`) !== null) continue;
      const answer = yield* ask({
        method: 'POST',
        path: pathOf(RESOURCES.serviceaccounts, { namespace }),
        body: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name, namespace } },
      });
      if (answer.code !== 409 && !isTerminating(answer.body)) yield* must(answer);
    }
  },
});

function hearNamespace({ type, object }: Change<Namespace>, desk: Pick<Desk, 'queue'>): void {
  if (type !== 'deleted' && object.status?.phase === 'Active') desk.queue(object.metadata.name);
}

const ROOT_CA = 'kube-root-ca.crt';
const DESCRIPTION = 'kubernetes.io/description';
const PURPOSE =
  'Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes clusters.';
const BUNDLE = { 'ca.crt': 'The authority of a simulated cluster has no certificate to show.\n' };

/** Every namespace gets the certificate by which its pods know the API server (certificates/rootcacertpublisher). */
export const rootCaPublisher = controller<null>({
  name: 'root-ca-certificate-publisher-controller',
  account: 'root-ca-cert-publisher',
  workers: 1,
  retries: Number.POSITIVE_INFINITY,
  memory: null,
  hears: {
    namespaces: hearNamespace,
    configmaps: ({ type, object: { metadata } }: Change, desk) => {
      if (type !== 'added' && metadata.name === ROOT_CA) desk.queue(metadata.namespace ?? '');
    },
  },
  *sync({ caches, key: namespace }) {
    const there = known(caches, 'configmaps', `${namespace}/${ROOT_CA}`);
    const annotations = { ...there?.metadata.annotations, [DESCRIPTION]: PURPOSE };
    if (there === null) {
      const answer = yield* ask({
        method: 'POST',
        path: pathOf(RESOURCES.configmaps, { namespace }),
        body: {
          apiVersion: 'v1',
          kind: 'ConfigMap',
          metadata: { name: ROOT_CA, annotations },
          data: BUNDLE,
        },
      });
      if (answer.code !== 404 && !isTerminating(answer.body)) yield* must(answer);
    } else if (!isSameJson(there.data, BUNDLE) || !there.metadata.annotations?.[DESCRIPTION]) {
      const mended = { ...there, metadata: { ...there.metadata, annotations }, data: BUNDLE };
      yield* must(yield* ask(updating('configmaps', mended)));
    }
  },
});

/** `view`, `edit` and `admin` have no rules but those that it gathers for them (pkg/controller/clusterroleaggregation). */
export const roleAggregation = controller<readonly string[]>({
  name: 'clusterrole-aggregation-controller',
  workers: 5,
  retries: Number.POSITIVE_INFINITY,
  // The names of those that gather.
  memory: [],
  hears: {
    clusterroles: ({ type, object }: Change, desk) => {
      const { name } = object.metadata;
      const gathers = type !== 'deleted' && 'aggregationRule' in object;
      if (gathers !== desk.memory.includes(name))
        desk.remember((names) =>
          gathers ? [...names, name] : names.filter((one) => one !== name),
        );
      for (const one of desk.memory) desk.queue(one);
    },
  },
  *sync({ caches, key }) {
    const role = known(caches, 'clusterroles', key);
    if (role?.aggregationRule === undefined) return;
    const rules: PolicyRule[] = [];
    for (const selector of role.aggregationRule.clusterRoleSelectors ?? [])
      for (const other of allKnown(caches, 'clusterroles')) {
        if (other === role || !selects(selector, other.metadata.labels)) continue;
        for (const rule of other.rules ?? [])
          if (!rules.some((one) => isSameJson(one, rule))) rules.push(rule);
      }
    if (isSameJson(rules, role.rules ?? [])) return;
    const answer = yield* ask({
      method: 'PATCH',
      path: `${pathOf(RESOURCES.clusterroles, { name: key })}?fieldManager=clusterrole-aggregation-controller&force=true`,
      headers: { 'content-type': 'application/apply-patch+yaml' },
      body: { apiVersion: role.apiVersion, kind: role.kind, metadata: { name: key }, rules },
    });
    yield* must(answer);
  },
});
