/**
 * Cordons and drains nodes. The API has no drain operation: kubectl does all of it (kubectl
 * pkg/drain, pkg/cmd/drain).
 */

import { buildApiPath, getObjectKey } from '../kube/api';
import type { KubeList, Node, Pod, Status } from '../kube/types';
import { formatGoDuration } from '../kubelet/containerStart';
import { aggregateErrors } from '../text/goFormat';
import { createClientError } from './errors';
import {
  checkResponse,
  requestApi,
  STRATEGIC_PATCH_HEADERS,
  type TaskEffect,
  type TaskTerminal,
} from './taskSteps';
import type { DrainProgress, EvictingPod, KubectlOperation, RequestResult } from './types';

type DrainOperation = Extract<KubectlOperation, { verb: 'drain' }>;
type DrainTask<T> = Generator<TaskEffect, T, RequestResult>;

const PODS = { apiVersion: 'v1', resource: 'pods' };
/**
 * Delay after a refused eviction, and the interval between checks that a pod is gone (evictPods).
 */
const [EVICTION_RETRY_SECONDS, DELETION_POLL_SECONDS] = [5, 1];

/** Returns false after reporting a failure. */
export function* cordonNode(terminal: TaskTerminal, name: string, verb: 'cordon' | 'uncordon') {
  const path = buildApiPath({ apiVersion: 'v1', resource: 'nodes' }, { name });
  const nodeResponse = yield* requestApi({ method: 'GET', path });
  if (!checkResponse(terminal, nodeResponse)) return false;
  const isCordoned = (nodeResponse.body as Node).spec?.unschedulable === true; // The request was for a Node.
  if (isCordoned === (verb === 'cordon')) {
    terminal.print(`node/${name} already ${verb}ed`);
    return true;
  }
  const body = { spec: { unschedulable: verb === 'cordon' ? true : null } };
  const patchResponse = yield* requestApi({
    method: 'PATCH',
    path,
    headers: STRATEGIC_PATCH_HEADERS,
    body,
  });
  if (!checkResponse(terminal, patchResponse)) return false;
  terminal.print(`node/${name} ${verb}ed`);
  return true;
}

/**
 * Each round is a separate task, because a drain may never end and a task is replayed with all its
 * results so far.
 */
export function* drainNode(terminal: TaskTerminal, operation: DrainOperation): DrainTask<void> {
  const before = terminal.carriedOver ?? (yield* startDrain(terminal, operation));
  if (before === null) return;
  const { slept } = before;
  const errors = [...before.errors];
  const pods: EvictingPod[] = [];
  for (const pod of before.pods) {
    const next = pod.due > slept ? pod : yield* advanceEviction(terminal, operation, pod, slept);
    if (typeof next === 'string') errors.push(next);
    else if (next !== null) pods.push(next);
  }
  if (pods.length > 0) {
    const due = Math.min(...pods.map((evictingPod) => evictingPod.due));
    yield { kind: 'pause', after: (due - slept) * 1_000_000 };
    return terminal.carryOver({ slept: due, pods, errors });
  }
  if (errors.length === 0) return terminal.print(`node/${operation.node} drained`);
  const pendingPods = (yield* getPodsForDeletion(operation)).pods;
  if (pendingPods.length > 0)
    terminal.print(
      `There are pending pods in node "${operation.node}" when an error occurred: ${aggregateErrors(errors)}`,
    );
  for (const { metadata } of pendingPods) terminal.print(`pod/${metadata.name}`);
  failDrain(terminal, operation, errors);
}

function* startDrain(
  terminal: TaskTerminal,
  operation: DrainOperation,
): DrainTask<DrainProgress | null> {
  if (!(yield* cordonNode(terminal, operation.node, 'cordon'))) return null;
  const { pods, errors, warnings } = yield* getPodsForDeletion(operation);
  if (errors.length > 0) {
    failDrain(terminal, operation, errors);
    return null;
  }
  if (warnings.length > 0) terminal.print(`Warning: ${warnings.join('; ')}`);
  const evictingPods = pods.map(({ metadata: { namespace = '', name, uid } }) => ({
    namespace,
    name,
    uid,
    isEvicted: false,
    due: 0,
  }));
  return { slept: 0, pods: evictingPods, errors: [] };
}

function failDrain(
  terminal: TaskTerminal,
  { node }: DrainOperation,
  errors: readonly string[],
): void {
  terminal.fail(
    createClientError(
      `unable to drain node "${node}" due to error: ${aggregateErrors(errors)}, continuing command...\nThere are pending nodes to be drained:\n ${node}\n${errors.join('\n')}`,
    ),
  );
}

/** Returns the node's pods to evict, with errors and warnings (GetPodsForDeletion). */
export function* getPodsForDeletion(operation: DrainOperation) {
  const path = `${buildApiPath(PODS, {})}?fieldSelector=spec.nodeName%3D${operation.node}&limit=500`;
  const response = yield* requestApi({ method: 'GET', path });
  if (response.error !== '') return { pods: [], errors: [response.error], warnings: [] };
  const decisions: (PodDeleteStatus & { readonly pod: Pod })[] = [];
  for (const pod of (response.body as KubeList<Pod>).items)
    decisions.push({ pod, ...(yield* filterPod(pod, operation)) });
  const formatMessages = (severity: 'error' | 'warning') =>
    [...new Set(decisions.flatMap((decision) => decision[severity] ?? []))].map(
      (message) =>
        `${message}: ${decisions.flatMap((decision) => (decision[severity] === message ? getObjectKey(decision.pod) : [])).join(', ')}`,
    );
  return {
    pods: decisions.filter(({ skip, error }) => !skip && !error).map(({ pod }) => pod),
    errors: formatMessages('error').map((message) => `cannot delete ${message}`),
    warnings: formatMessages('warning'),
  };
}

interface PodDeleteStatus {
  readonly skip?: true;
  readonly error?: string;
  readonly warning?: string;
}

/**
 * The first error wins. Only the last filter's warning is kept, so the emptyDir warning never
 * appears (filters.go).
 */
function* filterPod(
  { metadata, spec, status }: Pod,
  operation: DrainOperation,
): DrainTask<PodDeleteStatus> {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  const isLive = status.phase !== 'Succeeded' && status.phase !== 'Failed';
  if (isLive && owner?.kind === 'DaemonSet') {
    const daemonSets = { apiVersion: 'apps/v1', resource: 'daemonsets' };
    const path = buildApiPath(daemonSets, { namespace: metadata.namespace, name: owner.name });
    const { code, error } = yield* requestApi({ method: 'GET', path });
    if (error === '')
      return operation.ignoreDaemonSets
        ? { skip: true, warning: 'ignoring DaemonSet-managed Pods' }
        : { error: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' };
    if (code !== 404 || !operation.force) return { error };
  }
  if (metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return { skip: true };
  if (!isLive) return {};
  if (!operation.deleteEmptyDirData && spec.volumes?.some((volume) => 'emptyDir' in volume))
    return { error: 'Pods with local storage (use --delete-emptydir-data to override)' };
  if (owner !== undefined) return {};
  // The real kubectl also prints "cannot delete" twice.
  return operation.force
    ? { warning: 'deleting Pods that declare no controller' }
    : { error: 'cannot delete Pods that declare no controller (use --force to override)' };
}

/**
 * Advances one pod's eviction. Returns null once the pod is gone, or an error message if the drain
 * gives up on it.
 */
export function* advanceEviction(
  terminal: TaskTerminal,
  { timeout }: DrainOperation,
  pod: EvictingPod,
  slept: number,
): DrainTask<EvictingPod | string | null> {
  const { namespace, name, uid } = pod;
  const isTimedOut = timeout > 0 && slept >= timeout;
  const getPod = () => requestApi({ method: 'GET', path: buildApiPath(PODS, { namespace, name }) });
  if (!pod.isEvicted) {
    const evictionError = `error when evicting pods/"${name}" -n "${namespace}"`;
    terminal.print(`evicting pod ${namespace}/${name}`);
    if (isTimedOut)
      return `${evictionError}: global timeout reached: ${formatGoDuration(timeout * 1_000_000)}`;
    const { code, body, error } = yield* requestApi({
      method: 'POST',
      path: buildApiPath(PODS, { namespace, name, sub: 'eviction' }),
      body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } },
    });
    const retryLater = (message: string) => {
      terminal.print(`${message} (will retry after ${EVICTION_RETRY_SECONDS}s): ${error}`);
      return { ...pod, due: slept + EVICTION_RETRY_SECONDS };
    };
    if (code === 404) return null;
    if (code === 429) return retryLater(evictionError);
    // A terminating namespace rejects evictions, but the namespace controller deletes the pod.
    if ((body as Status | null)?.details?.causes?.[0]?.reason === 'NamespaceTerminating') {
      if (!((yield* getPod()).body as Pod | null)?.metadata?.deletionTimestamp)
        return retryLater(
          `error when evicting pod "${name}" from terminating namespace "${namespace}"`,
        );
    } else if (error !== '') return `${evictionError}: ${error}`;
  }
  const waitError = `error when waiting for pod "${name}" in namespace "${namespace}" to terminate`;
  if (isTimedOut) return `${waitError}: context deadline exceeded`;
  const { code, body, error } = yield* getPod();
  if (code !== 404 && error !== '') return `${waitError}: ${error}`;
  if (code !== 404 && (body as Pod).metadata.uid === uid)
    return { ...pod, isEvicted: true, due: slept + DELETION_POLL_SECONDS };
  terminal.print(`pod/${name} evicted`);
  return null;
}
