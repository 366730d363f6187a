import type { Micros } from '../../kernel/types';
import { keyOf } from '../../kube/api';
import { sinceStart } from '../../kube/time';
import type { Deployment, KubeEvent, Node, Pod } from '../../kube/types';
import { storedObjects } from '../apiserver/objects';
import type { Moment } from '../contract';
import { membersIn, newestStore } from '../etcd/members';
import { runIndex } from '../noted';
import { snapshotFrom } from './review';
import { requestsOf } from './sim/podRequests';
import type { Amounts, Review } from './types';

/** What lessons about placing are drawn from: nodes and pods as they stand in etcd, and what was decided about them. */
export interface PlacementView {
  readonly kind: 'placement';
  readonly id: 'placement';
  /** By name. */
  readonly nodes: readonly StagedNode[];
  /** In the order in which they got their nodes; those without one last, the oldest first. */
  readonly pods: readonly StagedPod[];
  readonly deployments: readonly Deployment[];
  /** The lesson's first search that found no node, though its pod may be gone; null = none so far. */
  readonly firstRefusal: Review | null;
}
export interface StagedNode {
  /** `node/node-1`. */
  readonly id: string;
  readonly name: string;
  readonly node: Node;
  readonly allocatable: Amounts;
  readonly requested: Amounts;
}
export interface StagedPod {
  /** `pod/default/web`. */
  readonly id: string;
  readonly pod: Pod;
  readonly requests: Amounts;
  /** In whole seconds, as objects say it. */
  readonly createdAt: Micros;
  /** It had no node when the lesson began. */
  readonly isNew: boolean;
  /** The newest search for its node, and the event in which that ended; null and -1 = there was none. */
  readonly review: Review | null;
  readonly decided: number;
  /** The time that it has left on its node; null = nobody counts. */
  readonly countdown: Countdown | null;
  /** Reasons of the Events about it. */
  readonly events: readonly string[];
}
interface Countdown {
  readonly of: 'grace' | 'toleration';
  readonly seconds: number;
  readonly until: Micros;
}

interface Noted {
  readonly event: number;
  readonly at: Micros;
  /** Of an eviction that is planned. */
  readonly seconds: unknown;
}

const TOPICS: Readonly<Record<string, string>> = {
  scheduled: 'search',
  unschedulable: 'search',
  evictionPlanned: 'eviction',
  evictionCancelled: 'eviction',
};

/** By topic and pod, whichever process has noted it. */
const notedIn = runIndex(
  () => new Map<string, Noted[]>(),
  (index, { id, at, notes }) => {
    for (const { reason, data } of notes) {
      if (TOPICS[reason] === undefined) continue;
      const key = `${TOPICS[reason]} ${data.pod}`;
      index.set(key, [...(index.get(key) ?? []), { event: id, at, seconds: data.seconds }]);
    }
  },
);

const refusalsIn = runIndex(
  (): number[] => [],
  (events, { id, notes }) => {
    if (notes.some(({ reason }) => reason === 'unschedulable')) events.push(id);
  },
);

interface Sources {
  /** Events delivered before the lesson began. */
  readonly since: number;
  readonly epoch: Micros;
  readonly reviewAt: (event: number) => Review | null;
}

export function placementAt(
  { history, world, step }: Moment,
  { since, epoch, reviewAt }: Sources,
): PlacementView {
  const stored = storedObjects(newestStore(membersIn(world)));
  const newest = (topic: string, pod: Pod) =>
    notedIn(history)
      .get(`${topic} ${keyOf(pod)}`)
      ?.findLast(({ event }) => event < step);
  const events = stored.filter((one): one is KubeEvent => one.kind === 'Event');
  const refused = refusalsIn(history).find((event) => event >= since && event < step);
  const pods = stored
    .filter((one): one is Pod => one.kind === 'Pod')
    .map((pod): StagedPod => {
      const event = newest('search', pod)?.event ?? -1;
      const found = event < 0 ? null : reviewAt(event);
      // An earlier pod may have had its name.
      const review = found?.pod.metadata.uid === pod.metadata.uid ? found : null;
      const decided = review === null ? -1 : event;
      return {
        id: `pod/${keyOf(pod)}`,
        pod,
        requests: requestsOf(pod).requests,
        createdAt: sinceStart(epoch, pod.metadata.creationTimestamp),
        isNew: !pod.spec.nodeName || decided >= since,
        review,
        decided,
        countdown: countdownOf(pod, epoch, newest('eviction', pod)),
        events: events
          .filter(({ involvedObject }) => involvedObject.uid === pod.metadata.uid)
          .map(({ reason }) => reason),
      };
    });
  const rank = ({ pod, decided }: StagedPod) => (pod.spec.nodeName ? decided : step);
  return {
    kind: 'placement',
    id: 'placement',
    nodes: [...snapshotFrom(stored).nodes.values()].flatMap(
      ({ name, node, allocatable, requested }) =>
        node === null ? [] : { id: `node/${name}`, name, node, allocatable, requested },
    ),
    pods: pods.sort((a, b) => rank(a) - rank(b) || a.createdAt - b.createdAt),
    deployments: stored.filter((one): one is Deployment => one.kind === 'Deployment'),
    firstRefusal: refused === undefined ? null : reviewAt(refused),
  };
}

function countdownOf({ metadata }: Pod, epoch: Micros, plan: Noted | undefined): Countdown | null {
  const { deletionTimestamp, deletionGracePeriodSeconds: seconds = 0 } = metadata;
  if (deletionTimestamp !== undefined)
    return { of: 'grace', seconds, until: sinceStart(epoch, deletionTimestamp) };
  if (typeof plan?.seconds !== 'number') return null;
  return { of: 'toleration', seconds: plan.seconds, until: plan.at + plan.seconds * 1_000_000 };
}
