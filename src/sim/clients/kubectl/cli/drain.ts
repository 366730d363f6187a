/**
 * Evicts a node's pods. The API has no drain operation: kubectl does all of it (kubectl pkg/drain).
 *
 * Simplified: `drain` sends one request at a time, and only its pauses count toward `--timeout`. A
 * failed cordon ends the command.
 */

import { SECOND } from '../../../base/kernel/time';
import { aggregateErrors } from '../../../base/text/goFormat';
import { buildApiPath, getObjectKey } from '../../../kube/api/api';
import { formatGoDuration } from '../../../kube/api/goDuration';
import type { KubeList, Pod, Status } from '../../../kube/api/types';
import type { RequestOptions } from '../../../kube/client/apiClient';
import { type Program, type Shell, sendRequest, sleep } from './program';
import { getDryRunMode } from './resources';
import { getDurationFlag, getNumberFlag } from './writeHelpers';

const PODS = { apiVersion: 'v1', resource: 'pods' };
/** The delay after a rejected eviction. */
const EVICTION_RETRY_SECONDS = 5;
/** The interval between checks that a pod is gone. */
const DELETION_POLL_SECONDS = 1;

interface EvictingPod {
  readonly namespace: string;
  readonly name: string;
  readonly uid: string;
  /**
   * True once the eviction has been accepted, and the drain is only waiting for the deletion. Until
   * then, the drain retries the eviction.
   */
  readonly isEvicted: boolean;
  /** When to send this pod's next request, in seconds that the drain has slept since its start. */
  readonly nextRequestAt: number;
}

/**
 * Evicts the node's pods and waits until they are gone. Returns the errors for pods that remain.
 */
export function* evictPods(shell: Shell, node: string): Program<readonly string[]> {
  const selection = yield* getPodsForDeletion(shell, node);
  if (selection.errors.length > 0) return selection.errors;
  if (selection.warnings.length > 0) shell.err(`Warning: ${selection.warnings.join('; ')}\n`);
  const dryRun = getDryRunMode(shell);
  let pods = selection.pods.map(
    ({ metadata: { namespace = '', name, uid } }): EvictingPod => ({
      namespace,
      name,
      uid,
      isEvicted: false,
      nextRequestAt: 0,
    }),
  );
  if (dryRun === 'client') {
    for (const { namespace, name } of pods)
      shell.out(`evicting pod ${namespace}/${name} (dry run)\n`);
    return [];
  }
  // A server-side dry run deletes no pod, so there is nothing to wait for. With --disable-eviction,
  // older kubectl releases wait anyway.
  const skipsWaiting =
    dryRun === 'server' &&
    (!shell.getBool('disable-eviction') || shell.hasChange('kubectlDrainDryRun'));
  const errors: string[] = [];
  // kubectl evicts all pods concurrently. To model that, each iteration sleeps until the earliest
  // `nextRequestAt`, and then advances every pod whose time has come.
  for (let sleptSeconds = 0; pods.length > 0; ) {
    const wakeAt = Math.min(...pods.map((evictingPod) => evictingPod.nextRequestAt));
    if (wakeAt > sleptSeconds) yield* sleep((wakeAt - sleptSeconds) * SECOND);
    sleptSeconds = wakeAt;
    const remainingPods: EvictingPod[] = [];
    for (const pod of pods) {
      const next =
        pod.nextRequestAt > sleptSeconds ? pod : yield* advanceEviction(shell, pod, sleptSeconds);
      if (typeof next === 'string') errors.push(next);
      else if (next !== null && !(next.isEvicted && skipsWaiting)) remainingPods.push(next);
    }
    pods = remainingPods;
  }
  const pendingPods = errors.length === 0 ? [] : (yield* getPodsForDeletion(shell, node)).pods;
  if (pendingPods.length > 0)
    shell.err(
      `There are pending pods in node "${node}" when an error occurred: ${aggregateErrors(errors)}\n${pendingPods.map(({ metadata }) => `pod/${metadata.name}\n`).join('')}`,
    );
  return errors;
}

/** Returns the node's pods to evict, with errors and warnings (GetPodsForDeletion). */
function* getPodsForDeletion(shell: Shell, node: string) {
  const selector = encodeURIComponent(shell.getString('pod-selector'));
  const path = `${buildApiPath(PODS, {})}?fieldSelector=spec.nodeName%3D${node}&limit=500${selector && `&labelSelector=${selector}`}`;
  const response = yield* sendRequest(shell, { method: 'GET', path });
  if (response.error !== '') return { pods: [], errors: [response.error], warnings: [] };
  const decisions: (PodDeleteStatus & { readonly pod: Pod })[] = [];
  for (const pod of (response.body as KubeList<Pod>).items)
    decisions.push({ pod, ...(yield* filterPod(shell, pod)) });
  // Each distinct message is followed by the pods that it concerns.
  const formatMessages = (severity: 'error' | 'warning') => {
    const messages = new Set(decisions.flatMap((decision) => decision[severity] ?? []));
    return [...messages].map((message) => {
      const concerned = decisions.filter((decision) => decision[severity] === message);
      return `${message}: ${concerned.map(({ pod }) => getObjectKey(pod)).join(', ')}`;
    });
  };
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
 * Decides whether to evict a pod, skip it, or fail (filters.go). As in kubectl, the first error
 * wins and only the last filter's warning is kept, so the emptyDir warning never appears.
 */
function* filterPod(shell: Shell, { metadata, spec, status }: Pod): Program<PodDeleteStatus> {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  const isLive = status.phase !== 'Succeeded' && status.phase !== 'Failed';
  if (isLive && owner?.kind === 'DaemonSet') {
    const daemonSets = { apiVersion: 'apps/v1', resource: 'daemonsets' };
    const path = buildApiPath(daemonSets, { namespace: metadata.namespace, name: owner.name });
    const { code, error } = yield* sendRequest(shell, { method: 'GET', path });
    if (error === '')
      return shell.getBool('ignore-daemonsets')
        ? { skip: true, warning: 'ignoring DaemonSet-managed Pods' }
        : { error: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' };
    // With --force, a pod whose DaemonSet is gone is evicted like any other.
    if (code !== 404 || !shell.getBool('force')) return { error };
  }
  if (metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return { skip: true };
  if (!isLive) return {};
  if (
    !shell.getBool('delete-emptydir-data') &&
    spec.volumes?.some((volume) => 'emptyDir' in volume)
  )
    return { error: 'Pods with local storage (use --delete-emptydir-data to override)' };
  if (owner !== undefined) return {};
  if (shell.getBool('force')) return { warning: 'deleting Pods that declare no controller' };
  // Older releases print "cannot delete" twice: here, and in the prefix that the caller adds.
  const repeatedWords = shell.hasChange('kubectlDrainMessage') ? '' : 'cannot delete ';
  return { error: `${repeatedWords}Pods that declare no controller (use --force to override)` };
}

/**
 * Advances one pod's eviction. Returns null once the pod is gone, or an error message if the drain
 * gives up on it.
 */
function* advanceEviction(
  shell: Shell,
  pod: EvictingPod,
  sleptSeconds: number,
): Program<EvictingPod | string | null> {
  const { namespace, name, uid } = pod;
  const timeout = getDurationFlag(shell, 'timeout');
  const isTimedOut = timeout > 0 && sleptSeconds * SECOND >= timeout;
  const usesEviction = !shell.getBool('disable-eviction');
  const dryRunSuffix = getDryRunMode(shell) === 'server' ? ' (server dry run)' : '';
  const getPod = () =>
    sendRequest(shell, { method: 'GET', path: buildApiPath(PODS, { namespace, name }) });
  if (!pod.isEvicted) {
    const evictionError = `error when evicting pods/"${name}" -n "${namespace}"`;
    if (usesEviction) shell.out(`evicting pod ${namespace}/${name}${dryRunSuffix}\n`);
    if (isTimedOut) return `${evictionError}: global timeout reached: ${formatGoDuration(timeout)}`;
    const { code, body, error } = yield* sendRequest(shell, buildEviction(shell, pod));
    const retryLater = (message: string) => {
      shell.err(`${message} (will retry after ${EVICTION_RETRY_SECONDS}s): ${error}\n`);
      return { ...pod, nextRequestAt: sleptSeconds + EVICTION_RETRY_SECONDS };
    };
    if (code === 404) return null;
    // A PodDisruptionBudget does not allow the eviction yet.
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
  // A pod with the same name and another UID is a replacement.
  const stillExists = code !== 404 && (body as Pod).metadata.uid === uid;
  if (stillExists)
    return { ...pod, isEvicted: true, nextRequestAt: sleptSeconds + DELETION_POLL_SECONDS };
  shell.out(`pod/${name} ${usesEviction ? `evicted${dryRunSuffix}` : 'deleted'}\n`);
  return null;
}

function buildEviction(shell: Shell, { namespace, name }: EvictingPod): RequestOptions {
  // A negative value keeps the pod's own grace period.
  const grace = getNumberFlag(shell, 'grace-period', -1);
  const deleteOptions = {
    ...(grace >= 0 && { gracePeriodSeconds: grace }),
    ...(getDryRunMode(shell) === 'server' && { dryRun: ['All'] }),
  };
  const path = buildApiPath(PODS, { namespace, name });
  if (shell.getBool('disable-eviction')) return { method: 'DELETE', path, body: deleteOptions };
  const metadata = { name, namespace };
  const body = { apiVersion: 'policy/v1', kind: 'Eviction', metadata, deleteOptions };
  return { method: 'POST', path: `${path}/eviction`, body };
}
