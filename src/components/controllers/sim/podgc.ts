import { SortedMap } from '../../../kernel/sortedMap';
import type { Micros } from '../../../kernel/types';
import { keyOf } from '../../../kube/api';
import type { Change } from '../../../kube/client/informer';
import { parseTime } from '../../../kube/time';
import type { Node, Pod, PodStatus } from '../../../kube/types';
import { allKnown, known } from './machinery/caches';
import { getting } from './machinery/owning';
import { dismiss, disruption, hasEnded, isReady } from './machinery/pods';
import {
  ask,
  controller,
  type Desk,
  ROUND,
  type Sync,
  type SyncContext,
  together,
} from './machinery/syncing';

/** gc_controller.go, gcCheckPeriod and quarantineTime. In microseconds. */
const PERIOD = 20_000_000;
const QUARANTINE = 40_000_000;

/** Removes pods that no kubelet will ever remove (pkg/controller/podgc). */
export const podGarbageCollector = controller<Missed>({
  name: 'pod-garbage-collector-controller',
  account: 'pod-garbage-collector',
  period: PERIOD,
  workers: 1,
  retries: 0,
  memory: SortedMap.of(),
  // No round comes earlier for these changes, but they are among the causes of the next.
  hears: {
    nodes: ({ type, object }: Change<Node>, desk) => {
      if (type === 'deleted' || isOutOfService(object)) desk.queue(ROUND, PERIOD);
    },
    pods: ({ object }: Change<Pod>, desk) => {
      if (isOrphan(desk, object)) desk.queue(ROUND, PERIOD);
    },
  },
  sync,
});

/** Since when pods have been found on a node that is not known, by its name. */
type Missed = SortedMap<Micros>;

function isOrphan({ caches }: Desk<Missed>, { spec: { nodeName = '' } }: Pod): boolean {
  return nodeName !== '' && known(caches, 'nodes', nodeName) === null;
}

/** Somebody vouches that the machine is off. */
function isOutOfService(node: Node | null): boolean {
  if (node === null || isReady(node)) return false;
  return (node.spec?.taints ?? []).some(({ key }) => key === 'node.kubernetes.io/out-of-service');
}

/** Of pods that have ended, those that are too many: evicted ones first, then the oldest. 0 = no limit. */
export function surplus(pods: readonly Pod[], threshold: number): Pod[] {
  const ended = pods.filter(hasEnded);
  if (threshold <= 0 || ended.length <= threshold) return [];
  const rank = ({ status }: Pod) =>
    status.phase === 'Failed' && status.reason === 'Evicted' ? 0 : 1;
  const birth = ({ metadata }: Pod) => parseTime(metadata.creationTimestamp);
  return ended.sort((a, b) => rank(a) - rank(b) || birth(a) - birth(b)).slice(0, -threshold);
}

function* sync(job: SyncContext<Missed>): Sync {
  const pods = allKnown(job.caches, 'pods');
  yield* together(
    surplus(pods, job.flags['terminated-pod-gc-threshold']).map((pod) =>
      remove(job, pod, 'too many have ended'),
    ),
  );
  yield* removeOrphans(
    job,
    pods.filter((pod) => isOrphan(job, pod)),
  );
  for (const pod of pods) {
    if (pod.metadata.deletionTimestamp === undefined) continue;
    const { nodeName = '' } = pod.spec;
    if (nodeName === '') yield* remove(job, pod, 'it never had a node');
    else if (isOutOfService(known(job.caches, 'nodes', nodeName)))
      yield* remove(job, pod, 'node is out of service');
  }
}

/** The node may be on its way, or the cache behind: it waits, and then asks the server. */
function* removeOrphans(job: SyncContext<Missed>, pods: readonly Pod[]): Sync {
  const missed: Missed = SortedMap.of(
    [...new Set(pods.map(({ spec }) => spec.nodeName ?? ''))].map((name) => [
      name,
      job.memory.get(name) ?? job.now,
    ]),
  );
  job.remember(() => missed);
  for (const [name, since] of missed) {
    if (job.now < since + QUARANTINE) continue;
    job.remember((all) => all.without(name));
    if ((yield* ask(getting('nodes', name))).code !== 404) continue;
    const why = 'node no longer exists';
    for (const pod of pods.filter(({ spec }) => spec.nodeName === name))
      yield* remove(job, pod, why, disruption(job, pod, 'DeletionByPodGC', `PodGC: ${why}`));
  }
}

/** It fails first, so that whoever waits for its end sees one (markFailedAndDeletePodWithCondition). */
function* remove(job: SyncContext<Missed>, pod: Pod, why: string, status: PodStatus = {}): Sync {
  job.note('podCollected', { pod: keyOf(pod), why });
  yield* dismiss(pod, hasEnded(pod) ? null : { ...status, phase: 'Failed' }, {
    gracePeriodSeconds: 0,
  });
}
