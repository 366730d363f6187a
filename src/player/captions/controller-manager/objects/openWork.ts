/** Finds what each controller has yet to do, by comparing the stored objects as it would. */

import { type ControllerId, nameController } from '../../../../actions/controllerSwitches';
import {
  buildObjectViews,
  type ListedObjectView,
  type ObjectView,
  type PodView,
} from '../../../../sim/cluster/inspection/apiserver/objectViews';
import { listUnlistedIds } from '../../../../sim/cluster/inspection/apiserver/unlistedObjects';
import { listSilentNodes } from '../../map/nodeFailures';
import type { Status } from '../../map/status';
import type { Sentence } from '../../sentences';
import { say } from './texts';

export interface OpenWork {
  readonly controller: ControllerId;
  /** What stays undone without the controller. */
  readonly undone: Sentence;
}

export interface StoredObjects {
  readonly all: readonly ObjectView[];
  /** Without those that have finished or are being deleted. */
  readonly livePods: readonly PodView[];
}

export function readObjects({ world }: Status): StoredObjects {
  const all = [...buildObjectViews(world)]
    .map(([, view]) => view)
    .filter((view) => !('namespace' in view && view.namespace.startsWith('kube-')));
  const livePods = all
    .filter((view) => view.kind === 'pod')
    .filter(({ isEnding, phase }) => !isEnding && phase !== 'Succeeded' && phase !== 'Failed');
  return { all, livePods };
}

export function listOfType({ all }: StoredObjects, type: ListedObjectView['type']) {
  return all.filter((view) => view.kind === 'listed').filter((view) => view.type === type);
}

function listOwned({ all }: StoredObjects, owner: string): ObjectView[] {
  return all.filter((view) => 'owner' in view && view.owner === owner);
}

/** In the order in which one controller's work follows from another's. */
export function listOpenWork(status: Status, objects: StoredObjects): OpenWork[] {
  const work: OpenWork[] = [];
  const add = (controller: ControllerId, undone: Sentence): void => {
    work.push({ controller, undone });
  };
  const { all, livePods } = objects;
  const compare = (
    controller: ControllerId,
    { id, type: kind, wanted: wants = 0 }: ScaledView,
  ): void => {
    // A StatefulSet cannot use a name again while its pod is still stored.
    const pods = controller === 'statefulSet' ? listOwned(objects, id) : livePods;
    const has = pods.filter((pod) => 'owner' in pod && pod.owner === id).length;
    if (has !== wants) add(controller, say('countDiffers', { kind, wants, has }));
  };
  const workloads = all.filter((view) => view.kind === 'workload');
  for (const { id, image, wanted } of workloads.filter(({ type }) => type === 'Deployment')) {
    const sets = workloads.filter(({ owner }) => owner === id);
    const current = sets.find((set) => set.image === image);
    const isAlone = sets.every((set) => set === current || set.wanted === 0);
    if (current === undefined || (isAlone ? current.wanted !== wanted : current.wanted === 0))
      add('deployment', say('noSetFollows'));
  }
  for (const set of workloads) if (set.type === 'ReplicaSet') compare('replicaSet', set);
  for (const set of listOfType(objects, 'StatefulSet')) compare('statefulSet', set);
  for (const set of listOfType(objects, 'ReplicationController')) compare('replication', set);
  if (listOfType(objects, 'CronJob').some(({ id }) => listOwned(objects, id).length === 0))
    add('cronJob', say('noJobFollows'));
  if (listOfType(objects, 'Job').some(({ isInTheWay }) => isInTheWay)) add('job', say('jobOpen'));
  const ids = new Set(all.map(({ id }) => id));
  const isOrphan = (view: ObjectView) => 'owner' in view && view.owner && !ids.has(view.owner);
  if (all.some((view) => isOrphan(view) && !(view.kind === 'pod' && view.isEnding)))
    add('garbageCollector', say('orphansStay'));
  const outdated = listOfType(objects, 'Service').find((it) => isListOutdated(it, livePods));
  const count = outdated?.endpoints?.filter((id) => !ids.has(id)).length ?? 0;
  if (outdated) add('endpointSlice', count > 0 ? say('listsGone', { count }) : say('listOutdated'));
  addStorageWork(objects, add);
  const accounts = listUnlistedIds(status.world);
  for (const { name, gist } of listOfType(objects, 'Namespace'))
    if (gist === 'Terminating') add('namespace', say('staysTerminating', { name }));
    else if (!accounts.includes(`serviceaccount/${name}/default`))
      add('serviceAccount', say('noAccount', { name }));
  const [node] = listSilentNodes(status);
  if (node !== undefined) add('node', say('staysReady', { node }));
  return work;
}

type ScaledView = { readonly id: string; readonly type: string; readonly wanted?: number };

function addStorageWork(
  objects: StoredObjects,
  add: (controller: ControllerId, undone: Sentence) => void,
): void {
  const claims = listOfType(objects, 'PersistentVolumeClaim');
  const volumes = listOfType(objects, 'PersistentVolume');
  const pending = claims.find(({ gist }) => gist === 'Pending');
  const hasFreeVolume = volumes.some(({ gist }) => gist === 'Available' || gist === 'Pending');
  if (pending && hasFreeVolume) add('binder', say('staysPending', { name: pending.name }));
  const deleted = volumes.find(({ gist }) => gist === 'Terminating');
  if (deleted && !claims.some(({ name, gist }) => name === 'data' && gist === 'Bound'))
    add('protection', say('staysTerminating', { name: deleted.name }));
}

/** The pictures' Services all select the shop's pods by their label `app`. */
function isListOutdated({ endpoints = [] }: ListedObjectView, pods: readonly PodView[]): boolean {
  const ready = pods.filter(({ isReady, labels }) => isReady && labels.app === 'shop');
  return ready.length !== endpoints.length || ready.some(({ id }) => !endpoints.includes(id));
}

export function describeLeftOut({ controller, undone }: OpenWork): Sentence {
  return say('leftOut', { name: nameController(controller), undone });
}
