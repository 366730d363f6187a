import { keyOf, pathOf } from '../../../kube/api';
import type { KubeList, Node, Pod, Status } from '../../../kube/types';
import { aggregate } from '../../apiserver/sim/admission/plugin';
import { goDuration } from '../../kubelet/sim/starting';
import type { Draining, Heard, Leaving, Order } from '../types';
import { ownWords } from './complaints';
import { ask, hasGoneWell, STRATEGIC, type Terminal, type Wish } from './errands';

/** How a node is closed and emptied. No server knows "drain": kubectl does all of it (kubectl pkg/drain, pkg/cmd/drain). */

type Drain = Extract<Order, { verb: 'drain' }>;
type Finding<T> = Generator<Wish, T, Heard>;

const PODS = { apiVersion: 'v1', resource: 'pods' };
/** Seconds after a refusal, and between two looks whether a pod has gone (evictPods). */
const [RETRY, POLL] = [5, 1];

/** false = it has failed, and that is told. */
export function* cordon(terminal: Terminal, name: string, verb: 'cordon' | 'uncordon') {
  const path = pathOf({ apiVersion: 'v1', resource: 'nodes' }, { name });
  const seen = yield* ask({ method: 'GET', path });
  if (!hasGoneWell(terminal, seen)) return false;
  const isCordoned = (seen.body as Node).spec?.unschedulable === true; // it was asked for
  if (isCordoned === (verb === 'cordon')) {
    terminal.print(`node/${name} already ${verb}ed`);
    return true;
  }
  const body = { spec: { unschedulable: verb === 'cordon' ? true : null } };
  const done = yield* ask({ method: 'PATCH', path, headers: STRATEGIC, body });
  if (!hasGoneWell(terminal, done)) return false;
  terminal.print(`node/${name} ${verb}ed`);
  return true;
}

/** Each round is an errand of its own: a drain may never end, and an errand is played again with all that it has heard. */
export function* drain(terminal: Terminal, order: Drain): Finding<void> {
  const before = terminal.left ?? (yield* begin(terminal, order));
  if (before === null) return;
  const { slept } = before;
  const errors = [...before.errors];
  const pods: Leaving[] = [];
  for (const pod of before.pods) {
    const next = pod.due > slept ? pod : yield* urge(terminal, order, pod, slept);
    if (typeof next === 'string') errors.push(next);
    else if (next !== null) pods.push(next);
  }
  if (pods.length > 0) {
    const due = Math.min(...pods.map((one) => one.due));
    yield { kind: 'pause', after: (due - slept) * 1_000_000 };
    return terminal.leave({ slept: due, pods, errors });
  }
  if (errors.length === 0) return terminal.print(`node/${order.node} drained`);
  const still = (yield* sorted(order)).pods;
  if (still.length > 0)
    terminal.print(
      `There are pending pods in node "${order.node}" when an error occurred: ${aggregate(errors)}`,
    );
  for (const { metadata } of still) terminal.print(`pod/${metadata.name}`);
  giveUp(terminal, order, errors);
}

function* begin(terminal: Terminal, order: Drain): Finding<Draining | null> {
  if (!(yield* cordon(terminal, order.node, 'cordon'))) return null;
  const { pods, errors, warnings } = yield* sorted(order);
  if (errors.length > 0) {
    giveUp(terminal, order, errors);
    return null;
  }
  if (warnings.length > 0) terminal.print(`Warning: ${warnings.join('; ')}`);
  const leaving = pods.map(({ metadata: { namespace = '', name, uid } }) => ({
    namespace,
    name,
    uid,
    isEvicted: false,
    due: 0,
  }));
  return { slept: 0, pods: leaving, errors: [] };
}

function giveUp(terminal: Terminal, { node }: Drain, errors: readonly string[]): void {
  terminal.fail(
    ownWords(
      `unable to drain node "${node}" due to error: ${aggregate(errors)}, continuing command...\nThere are pending nodes to be drained:\n ${node}\n${errors.join('\n')}`,
    ),
  );
}

/** The node's pods that are to go, and what is said of them and of the others (GetPodsForDeletion). */
export function* sorted(order: Drain) {
  const path = `${pathOf(PODS, {})}?fieldSelector=spec.nodeName%3D${order.node}&limit=500`;
  const listed = yield* ask({ method: 'GET', path });
  if (listed.error !== '') return { pods: [], errors: [listed.error], warnings: [] };
  const judged: (Verdict & { readonly pod: Pod })[] = [];
  for (const pod of (listed.body as KubeList<Pod>).items)
    judged.push({ pod, ...(yield* verdictOn(pod, order)) });
  const told = (sort: 'error' | 'warning') =>
    [...new Set(judged.flatMap((one) => one[sort] ?? []))].map(
      (words) =>
        `${words}: ${judged.flatMap((one) => (one[sort] === words ? keyOf(one.pod) : [])).join(', ')}`,
    );
  return {
    pods: judged.filter(({ stays, error }) => !stays && !error).map(({ pod }) => pod),
    errors: told('error').map((words) => `cannot delete ${words}`),
    warnings: told('warning'),
  };
}

interface Verdict {
  readonly stays?: true;
  readonly error?: string;
  readonly warning?: string;
}

/** The first objection counts, and the last filter's warning: that of an emptyDir is never seen (filters.go). */
function* verdictOn({ metadata, spec, status }: Pod, order: Drain): Finding<Verdict> {
  const owner = metadata.ownerReferences?.find(({ controller }) => controller);
  const isLive = status.phase !== 'Succeeded' && status.phase !== 'Failed';
  if (isLive && owner?.kind === 'DaemonSet') {
    const sets = { apiVersion: 'apps/v1', resource: 'daemonsets' };
    const path = pathOf(sets, { namespace: metadata.namespace, name: owner.name });
    const { code, error } = yield* ask({ method: 'GET', path });
    if (error === '')
      return order.ignoreDaemonSets
        ? { stays: true, warning: 'ignoring DaemonSet-managed Pods' }
        : { error: 'DaemonSet-managed Pods (use --ignore-daemonsets to ignore)' };
    if (code !== 404 || !order.force) return { error };
  }
  if (metadata.annotations?.['kubernetes.io/config.mirror'] !== undefined) return { stays: true };
  if (!isLive) return {};
  if (!order.deleteEmptyDirData && spec.volumes?.some((one) => 'emptyDir' in one))
    return { error: 'Pods with local storage (use --delete-emptydir-data to override)' };
  if (owner !== undefined) return {};
  // The real one says "cannot delete" twice, too.
  return order.force
    ? { warning: 'deleting Pods that declare no controller' }
    : { error: 'cannot delete Pods that declare no controller (use --force to override)' };
}

/** One pod's next step; null = it has gone, words = why it is given up. */
export function* urge(
  terminal: Terminal,
  { timeout }: Drain,
  pod: Leaving,
  slept: number,
): Finding<Leaving | string | null> {
  const { namespace, name, uid } = pod;
  const isLate = timeout > 0 && slept >= timeout;
  const look = () => ask({ method: 'GET', path: pathOf(PODS, { namespace, name }) });
  if (!pod.isEvicted) {
    const failed = `error when evicting pods/"${name}" -n "${namespace}"`;
    terminal.print(`evicting pod ${namespace}/${name}`);
    if (isLate) return `${failed}: global timeout reached: ${goDuration(timeout * 1_000_000)}`;
    const { code, body, error } = yield* ask({
      method: 'POST',
      path: pathOf(PODS, { namespace, name, sub: 'eviction' }),
      body: { apiVersion: 'policy/v1', kind: 'Eviction', metadata: { name, namespace } },
    });
    const later = (words: string) => {
      terminal.print(`${words} (will retry after ${RETRY}s): ${error}`);
      return { ...pod, due: slept + RETRY };
    };
    if (code === 404) return null;
    if (code === 429) return later(failed);
    // A namespace that is deleted takes no eviction, but its controller deletes the pod.
    if ((body as Status | null)?.details?.causes?.[0]?.reason === 'NamespaceTerminating') {
      if (!((yield* look()).body as Pod | null)?.metadata?.deletionTimestamp)
        return later(`error when evicting pod "${name}" from terminating namespace "${namespace}"`);
    } else if (error !== '') return `${failed}: ${error}`;
  }
  const waiting = `error when waiting for pod "${name}" in namespace "${namespace}" to terminate`;
  if (isLate) return `${waiting}: context deadline exceeded`;
  const { code, body, error } = yield* look();
  if (code !== 404 && error !== '') return `${waiting}: ${error}`;
  if (code !== 404 && (body as Pod).metadata.uid === uid)
    return { ...pod, isEvicted: true, due: slept + POLL };
  terminal.print(`pod/${name} evicted`);
  return null;
}
