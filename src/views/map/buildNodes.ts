/** Builds the map's pods and nodes. Unchanged ones keep their identity, so they are not redrawn. */

import type {
  NodeView,
  PodView,
  WorkloadView,
} from '../../sim/cluster/inspection/apiserver/objectViews';
import { toMilliValue } from '../../sim/kube/api/quantity';
import type { KubeletView } from '../../sim/nodes/host/kubeletTypes';
import { compareNames } from '../../viz/compareNames';
import { describeClusterPods } from './clusterPods';
import type { MapLink, MapNode, MapPod } from './mapModel';

export interface PodIndex {
  readonly views: readonly PodView[];
  readonly workloads: readonly WorkloadView[];
  readonly byId: ReadonlyMap<string, MapPod>;
  readonly byName: ReadonlyMap<string, MapPod>;
  /** Pods without a node are under ''. */
  readonly byNode: ReadonlyMap<string, readonly MapPod[]>;
}

export function indexPods(
  views: readonly PodView[],
  workloads: readonly WorkloadView[],
  previous?: PodIndex,
): PodIndex {
  if (
    previous &&
    hasSameItems(views, previous.views) &&
    hasSameItems(workloads, previous.workloads)
  )
    return previous;
  const revisions = new Map(workloads.map(({ id, revision }) => [id, revision]));
  const oldSets = workloads.flatMap(({ id, owner, revision = 0 }) =>
    revision < (revisions.get(owner) ?? 0) ? id : [],
  );
  const items = describeClusterPods(views, workloads);
  const [byId, byName] = [new Map<string, MapPod>(), new Map<string, MapPod>()];
  const byNode = new Map<string, MapPod[]>();
  // Oldest first, so that a new pod does not push the others aside.
  for (const { id, name, node, milliCpu, owner } of views.toSorted(compareByAge)) {
    const item = items.get(id);
    if (item === undefined) continue;
    const isOld = oldSets.includes(owner);
    const pod = reuse({ ...item, milliCpu, isOld }, previous?.byId.get(id));
    byId.set(id, pod);
    byName.set(name, pod);
    if (byNode.get(node)?.push(pod) === undefined) byNode.set(node, [pod]);
  }
  return { views, workloads, byId, byName, byNode };
}

function compareByAge(a: PodView, b: PodView): number {
  return a.createdAt < b.createdAt ? -1 : Number(a.createdAt > b.createdAt);
}

interface NodeSources {
  readonly kubelets: readonly KubeletView[];
  readonly nodeViews: readonly NodeView[];
  readonly pods: PodIndex;
  readonly systemPods: readonly PodView[];
  /** The IDs of the kubelets that have never run. */
  readonly neverStarted: ReadonlySet<string>;
  /** By name, of the machines that began without a cluster. */
  readonly addresses: ReadonlyMap<string, string>;
  /** The names of the machines that the provider has deleted. */
  readonly deleted: readonly string[];
  readonly getLink: (name: string) => MapLink;
}

const NO_PODS: readonly MapPod[] = [];
const milliCpuCache = new WeakMap<NodeView, number>();

export function buildNodes(
  { kubelets, nodeViews, pods, systemPods, neverStarted, addresses, deleted, getLink }: NodeSources,
  previous: readonly MapNode[] = [],
): readonly MapNode[] {
  const viewsByName = new Map(nodeViews.map((view) => [view.name, view]));
  const kubeletsByName = new Map(kubelets.map((kubelet) => [kubelet.name, kubelet]));
  const buildNode = (name: string, old?: MapNode): MapNode => {
    const [view, kubelet] = [viewsByName.get(name), kubeletsByName.get(name)];
    const ownPods = pods.byNode.get(name) ?? NO_PODS;
    const node: MapNode = {
      // A Node object that was created by hand has no kubelet.
      id: kubelet?.id ?? `node/${name}`,
      name,
      ...(addresses.has(name) && { address: addresses.get(name) }),
      zone: kubelet?.zone || view?.zone || '',
      condition: view === undefined ? 'unregistered' : view.isReady ? 'ready' : 'notReady',
      kubelet:
        kubelet === undefined || kubelet.isOff
          ? 'off'
          : neverStarted.has(kubelet.id)
            ? 'notStarted'
            : kubelet.status,
      isDeleted: kubelet?.isOff === true && deleted.includes(name),
      isCordoned: view?.isCordoned ?? false,
      taint: view?.taints[0] ?? '',
      milliCpu: view === undefined ? 0 : getMilliCpu(view),
      ...(systemPods.length > 0 && {
        systemMilliCpu: systemPods.reduce(
          (sum, pod) => sum + (pod.node === name ? pod.milliCpu : 0),
          0,
        ),
      }),
      pods: old !== undefined && hasSameItems(ownPods, old.pods) ? old.pods : ownPods,
      link: reuse(getLink(name), old?.link),
    };
    return reuse(node, old);
  };
  const names = new Set([...kubeletsByName.keys(), ...viewsByName.keys()]);
  const kept = previous.filter(({ name }) => names.delete(name));
  const nodes = [
    ...kept.map((old) => buildNode(old.name, old)),
    ...[...names].map((name) => buildNode(name)),
  ];
  if (hasSameItems(nodes, previous)) return previous;
  const isSorted = names.size === 0 && nodes.every(({ zone }, i) => zone === kept[i]?.zone);
  if (isSorted) return nodes;
  return nodes.sort((a, b) => compareNames(a.zone, b.zone) || compareNames(a.name, b.name));
}

function getMilliCpu(view: NodeView): number {
  const milliCpu = milliCpuCache.get(view) ?? toMilliValue(view.allocatable.cpu);
  milliCpuCache.set(view, milliCpu);
  return milliCpu;
}

function hasSameItems<T>(a: readonly T[], b: readonly T[]): boolean {
  return a.length === b.length && a.every((item, i) => item === b[i]);
}

/** Returns the old object if all its fields are the same. */
function reuse<T extends object>(next: T, old: T | undefined): T {
  if (old === undefined) return next;
  for (const key in next) if (next[key] !== old[key]) return next;
  return old;
}
