/**
 * Tasks for `set image`, `rollout undo` and `expose`. Starting and undoing a rollout both just
 * write a template; the API has no undo (kubectl pkg/cmd/set/set_image.go,
 * pkg/polymorphichelpers/rollback.go). `expose` reads the same template to create a Service.
 */

import { formatLabelSelector } from '../apiserver/kinds/columns';
import { LAST_APPLIED_ANNOTATION } from '../apiserver/managed-fields/fieldManager';
import { applyMergePatch } from '../apiserver/server/patching';
import { isSameJson } from '../kernel/json';
import { buildApiPath } from '../kube/api';
import type { RequestOptions } from '../kube/client/apiClient';
import type {
  ControllerRevision,
  Deployment,
  KubeList,
  KubeObject,
  Pod,
  ReplicaSet,
} from '../kube/types';
import { createClientError } from './errors';
import { selectObjects } from './resourceLookup';
import {
  checkResponse,
  formatObjectName,
  type KubectlTask,
  requestApi,
  STRATEGIC_PATCH_HEADERS,
  type TaskTerminal,
} from './taskSteps';
import type { KubectlOperation } from './types';

type SetImageOperation = Extract<KubectlOperation, { verb: 'setImage' }>;
type ExposeOperation = Extract<KubectlOperation, { verb: 'expose' }>;
type UndoOperation = Extract<KubectlOperation, { verb: 'rollBack' }>;

interface WorkloadInfo {
  /**
   * Typed as a Deployment; StatefulSets and DaemonSets have their selector and template in the same
   * place.
   */
  readonly live: Deployment;
  readonly path: string;
  /** For example `deployment.apps/web`. */
  readonly title: string;
}

export function* runWorkloadTask(
  terminal: TaskTerminal,
  operation: SetImageOperation | UndoOperation | ExposeOperation,
): KubectlTask {
  const selection = yield* selectObjects(terminal, operation.object);
  if (selection === null) return;
  const { name } = operation.object;
  const path = buildApiPath(selection.kind, { namespace: selection.namespace, name });
  const response = yield* requestApi({ method: 'GET', path });
  if (!checkResponse(terminal, response)) return;
  // The casts are safe: the actions accept no other kinds.
  if (operation.verb === 'expose')
    return yield* expose(terminal, response.body as Pod | Deployment, operation);
  const workload = {
    live: response.body as Deployment,
    path,
    title: formatObjectName(selection.kind, name),
  };
  yield* operation.verb === 'setImage'
    ? setImage(terminal, workload, operation)
    : undoRollout(terminal, workload, operation);
}

function* setImage(
  terminal: TaskTerminal,
  { live, path, title }: WorkloadInfo,
  { container, image }: SetImageOperation,
): KubectlTask {
  const spec: Record<string, object> = {};
  let isFound = false;
  for (const listName of ['initContainers', 'containers'] as const) {
    const containers = live.spec.template.spec[listName] ?? [];
    const matching = containers.filter(({ name }) => container === '*' || name === container);
    const changed = matching.filter((candidate) => candidate.image !== image);
    isFound ||= matching.length > 0;
    if (changed.length === 0) continue;
    spec[`$setElementOrder/${listName}`] = containers.map(({ name }) => ({ name }));
    spec[listName] = changed.map(({ name }) => ({ image, name }));
  }
  if (!isFound) terminal.fail(createClientError(`unable to find container named "${container}"`));
  if (Object.keys(spec).length === 0) return;
  const response = yield* requestApi({
    method: 'PATCH',
    path: `${path}?fieldManager=kubectl-set`,
    headers: STRATEGIC_PATCH_HEADERS,
    body: { spec: { template: { spec } } },
  });
  if (response.error !== '')
    terminal.fail(
      createClientError(`failed to patch image update to pod template: ${response.error}`),
    );
  else if (checkResponse(terminal, response)) terminal.print(`${title} image updated`);
}

export function* undoRollout(
  terminal: TaskTerminal,
  { live, path, title }: WorkloadInfo,
  { toRevision }: UndoOperation,
): KubectlTask {
  const fail = (text: string) => terminal.fail(createClientError(text));
  const { name, namespace, uid } = live.metadata;
  const usesReplicaSets = live.kind === 'Deployment';
  const resource = usesReplicaSets ? 'replicasets' : 'controllerrevisions';
  const query = `labelSelector=${encodeURIComponent(formatLabelSelector(live.spec.selector))}`;
  const listResponse = yield* requestApi({
    method: 'GET',
    path: `${buildApiPath({ apiVersion: 'apps/v1', resource }, { namespace })}?${query}`,
  });
  if (!checkResponse(terminal, listResponse)) return;
  const history = (listResponse.body as KubeList).items
    .filter(({ metadata }) =>
      metadata.ownerReferences?.some((item) => item.controller && item.uid === uid),
    )
    .map((item) =>
      usesReplicaSets
        ? fromReplicaSet(live, item as ReplicaSet)
        : fromControllerRevision(live, item as ControllerRevision),
    )
    .sort((a, b) => a.number - b.number);
  const target =
    toRevision === 0 ? history.at(-2) : history.find(({ number }) => number === toRevision);
  if (target === undefined) {
    if (toRevision > 0) return fail(`unable to find specified revision ${toRevision} in history`);
    return fail(
      usesReplicaSets
        ? `no rollout history found for deployment "${name}"`
        : 'no last revision to roll back to',
    );
  }
  if (live.spec.paused)
    return fail(
      "you cannot rollback a paused deployment; resume it first with 'kubectl rollout resume' and try again",
    );
  if (target.isCurrent)
    return terminal.print(
      `${title} skipped rollback (current template already matches revision ${toRevision})`,
    );
  const response = yield* requestApi({ method: 'PATCH', path, ...target.patch });
  if (response.error !== '') fail(`failed restoring revision ${toRevision}: ${response.error}`);
  else if (checkResponse(terminal, response)) terminal.print(`${title} rolled back`);
}

interface Revision {
  readonly number: number;
  readonly isCurrent: boolean;
  /** The patch that restores this revision. */
  readonly patch: Pick<RequestOptions, 'headers' | 'body'>;
}

function fromControllerRevision(
  { spec }: Deployment,
  { revision, data }: ControllerRevision,
): Revision {
  return {
    number: revision,
    isCurrent: isSameJson(data, { spec: { template: { ...spec.template, $patch: 'replace' } } }),
    patch: { headers: STRATEGIC_PATCH_HEADERS, body: data },
  };
}

/**
 * These annotations keep the Deployment's current values; all others are restored with the template
 * (annotationsToSkip).
 */
const ANNOTATIONS_TO_SKIP = [
  LAST_APPLIED_ANNOTATION,
  'deprecated.deployment.rollback.to',
  ...['revision', 'revision-history', 'desired-replicas', 'max-replicas'].map(
    (name) => `deployment.kubernetes.io/${name}`,
  ),
];

function fromReplicaSet(live: Deployment, replicaSet: ReplicaSet): Revision {
  const template = applyMergePatch(replicaSet.spec.template, {
    metadata: { labels: { 'pod-template-hash': null } },
  });
  const pickAnnotations = ({ metadata }: KubeObject, isKept: boolean) =>
    Object.entries(metadata.annotations ?? {}).filter(
      ([key]) => ANNOTATIONS_TO_SKIP.includes(key) === isKept,
    );
  const annotations = Object.fromEntries([
    ...pickAnnotations(live, true),
    ...pickAnnotations(replicaSet, false),
  ]);
  return {
    number: Number(replicaSet.metadata.annotations?.['deployment.kubernetes.io/revision'] ?? 0),
    isCurrent: isSameJson(template, live.spec.template),
    patch: {
      headers: { 'content-type': 'application/json-patch+json' },
      body: [
        { op: 'replace', path: '/spec/template', value: template },
        { op: 'replace', path: '/metadata/annotations', value: annotations },
      ],
    },
  };
}

/**
 * Follows pkg/cmd/expose and pkg/polymorphichelpers, mapBasedSelectorForObject. A ReplicaSet has
 * the same shape as a Deployment.
 */
function* expose(
  terminal: TaskTerminal,
  live: Pod | Deployment,
  operation: ExposeOperation,
): KubectlTask {
  const { labels, namespace } = live.metadata;
  const isPod = live.kind === 'Pod';
  const { matchLabels: selector, matchExpressions = [] } = isPod
    ? { matchLabels: labels }
    : live.spec.selector;
  const failNoSelector = (reason: string) =>
    terminal.fail(
      createClientError(
        `couldn't retrieve selectors via --selector flag or introspection: ${reason}`,
      ),
    );
  if (Object.keys(selector ?? {}).length === 0)
    return failNoSelector(
      isPod
        ? 'the pod has no labels and cannot be exposed'
        : `invalid ${live.kind.toLowerCase()}: no selectors, therefore cannot be exposed`,
    );
  const terms = matchExpressions.map(
    ({ key, operator, values = [] }) =>
      `{Key:${key} Operator:${operator} Values:[${values.join(' ')}]}`,
  );
  if (terms.length > 0)
    return failNoSelector(
      `couldn't convert expressions - "[${terms.join(' ')}]" to map-based selector format`,
    );
  const ports = getExposedPorts(isPod ? live.spec : live.spec.template.spec, operation.port);
  if (ports.length === 0)
    return terminal.fail(createClientError("couldn't find port via --port flag or introspection"));
  const { type, service: name = live.metadata.name.slice(0, 63) } = operation;
  const response = yield* requestApi({
    method: 'POST',
    path: `/api/v1/namespaces/${namespace}/services?fieldManager=kubectl-expose`,
    body: {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { ...(labels && { labels }), name },
      spec: { ports, selector, ...(type && { type }) },
    },
  });
  if (checkResponse(terminal, response)) terminal.print(`service/${name} exposed`);
}

/** Returns one port per number and protocol. Ports get names only if there are several. */
function getExposedPorts({ containers }: Pod['spec'], requestedPort: number | undefined) {
  const declaredPorts = containers.flatMap(({ ports = [] }) => ports);
  const numbers = requestedPort
    ? [requestedPort]
    : [...new Set(declaredPorts.map((declared) => declared.containerPort))];
  return numbers.flatMap((port, i) => {
    const samePort = declaredPorts.filter((declared) => declared.containerPort === port);
    return (samePort.length > 0 ? samePort : [{ protocol: 'TCP' }]).map(({ protocol = 'TCP' }) => ({
      ...(numbers.length > 1 && { name: `port-${i + 1}` }),
      ...(samePort.length > 1 && { name: `port-${i + 1}-${protocol.toLowerCase()}` }),
      port,
      protocol,
      targetPort: port,
    }));
  });
}
