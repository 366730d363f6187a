import type { Micros } from '../../../kernel/types';
import { pathOf } from '../../../kube/api';
import { type Answer, call, callAfter } from '../../../kube/client/apiClient';
import { type Change, cachedOne, follow } from '../../../kube/client/informer';
import { isSince } from '../../../kube/release';
import {
  type ClaimUse,
  type CSIDriver,
  diskNameOf,
  isMadeFor,
  notMadeFor,
  type PersistentVolume,
  type PersistentVolumeClaim,
  reaches,
} from '../../../kube/storage';
import type { KubeObject, Node, Pod } from '../../../kube/types';
import { PROVISIONERS } from '../../storage/types';
import { type Fetched, ZONE } from '../types';
import { type KubeletTurn, say } from './kubeletTurn';
import { tendNode } from './nodeStatus';

/**
 * From a pod's claim to its volume (pkg/kubelet/volumemanager/populator). The original asks for both ten times in a
 * second until they are bound; here once for each try to mount. No node may watch them.
 */

const STORAGE = 'storage.k8s.io/v1';
/** Between two tries to write its CSINode: an assumption. */
const REGISTERING: Micros = 5_000_000;
/** podAttachAndMountTimeout. */
const ATTACHING: Micros = 123_000_000;

function prefixOf(uid: string): string {
  return `volumes/${uid}/`;
}

export function volumeFor(
  turn: KubeletTurn,
  pod: Pod,
  { key, template }: ClaimUse,
): Fetched<PersistentVolume> {
  const failed = (why: string) => ({ error: `error processing PVC ${key}: ${why}` });
  const claim = look<PersistentVolumeClaim>(turn, pod, 'persistentvolumeclaims', key);
  if ('error' in claim) return failed(`failed to fetch PVC from API server: ${claim.error}`);
  if ('asked' in claim) return claim;
  const { volumeName } = claim.spec;
  if (claim.metadata.deletionTimestamp !== undefined) return failed('PVC is being deleted');
  if (claim.status?.phase !== 'Bound') return failed('PVC is not bound');
  if (!volumeName) return failed('PVC has empty pvc.Spec.VolumeName');
  if (template && !isMadeFor(claim, pod)) return { error: notMadeFor(claim, pod) };
  const volume = look<PersistentVolume>(turn, pod, 'persistentvolumes', volumeName);
  return 'error' in volume
    ? failed(`failed to fetch PV ${volumeName} from API server: ${volume.error}`)
    : volume;
}

interface Fetching {
  readonly type: 'FETCHING';
  readonly own: string;
}

function look<O extends KubeObject>(
  turn: KubeletTurn,
  pod: Pod,
  resource: string,
  key: string,
): Fetched<O> {
  const own = prefixOf(pod.metadata.uid) + key;
  const known = turn.state.fetched[own];
  if (known !== undefined) return known as Fetched<O>; // of that resource
  const [name = '', namespace] = key.split('/').reverse();
  const what: Fetching = { type: 'FETCHING', own };
  call(
    turn,
    { method: 'GET', path: pathOf({ apiVersion: 'v1', resource }, { namespace, name }) },
    what,
  );
  keep(turn, own, { asked: turn.now });
  return { asked: turn.now };
}

function keep(turn: KubeletTurn, own: string, found: Fetched): void {
  turn.state = { ...turn.state, fetched: { ...turn.state.fetched, [own]: found } };
}

/** Returns whether the answer was for this. */
export function hearFetched(
  turn: KubeletTurn,
  { what, body, error, code, request }: Answer,
): boolean {
  if (what.type === 'CSINODE') {
    const { method, path } = request;
    if (error !== '' && code !== 409)
      callAfter(turn, REGISTERING, { method, path, body: request.body }, what);
    return true;
  }
  if (what.type !== 'FETCHING') return false;
  const { own } = what as Fetching;
  if (own in turn.state.fetched) keep(turn, own, error === '' ? (body as KubeObject) : { error });
  return true;
}

/** A pod that has named its node itself may be far from its data; '' = it is not. */
export function affinityError({ state }: KubeletTurn, volume: PersistentVolume): string {
  const node = cachedOne<Node>(state, 'nodes', state.spec.name);
  return node === null || reaches(node, volume)
    ? ''
    : `MountVolume.NodeAffinity check failed for volume "${volume.metadata.name}" : no matching NodeSelectorTerms`;
}

/** A try is over, or the pod has gone. */
export function releaseClaims(turn: KubeletTurn, uid: string): void {
  const all = Object.entries(turn.state.fetched);
  const others = all.filter(([own]) => !own.startsWith(prefixOf(uid)));
  if (others.length < all.length)
    turn.state = { ...turn.state, fetched: Object.fromEntries(others) };
}

/** Its Node is there: it says what the driver calls this machine (pkg/volume/csi/nodeinfomanager). */
export function registerDriver(turn: KubeletTurn, { informer, type, object }: Change): void {
  const { storage, connection } = turn.state;
  if (informer !== 'nodes' || type !== 'added') return;
  if (!('csidrivers' in connection.informers))
    follow(turn, 'csidrivers', { apiVersion: STORAGE, resource: 'csidrivers', query: '' });
  if (storage !== 'csi') return;
  const { name, uid } = object.metadata;
  const body = {
    apiVersion: STORAGE,
    kind: 'CSINode',
    metadata: { name, ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }] },
    spec: { drivers: [{ name: PROVISIONERS.csi, nodeID: name, topologyKeys: [ZONE] }] },
  };
  const path = pathOf({ apiVersion: STORAGE, resource: 'csinodes' });
  call(turn, { method: 'POST', path, body }, { type: 'CSINODE' });
}

function isAttachable({ state }: KubeletTurn, { spec }: PersistentVolume): boolean {
  return spec.csi
    ? cachedOne<CSIDriver>(state, 'csidrivers', spec.csi.driver)?.spec.attachRequired !== false
    : state.storage === 'in-tree' && spec.gcePersistentDisk !== undefined;
}

/**
 * A disk is mounted only when the Node says both that it is in use, so that nobody pulls it, and that it is attached
 * (VerifyControllerAttachedVolume). Returns until when the pod waits for that; null = it need not.
 */
export function awaitDisks(
  turn: KubeletTurn,
  pod: Pod,
  volumes: readonly (PersistentVolume & { readonly name: string })[],
): Micros | null {
  const { state, now } = turn;
  const disks = state.storage ? volumes.filter((one) => isAttachable(turn, one)) : [];
  if (disks.length === 0) return null;
  const { uid } = pod.metadata;
  const { volumesInUse = [], volumesAttached = [] } =
    cachedOne<Node>(state, 'nodes', state.spec.name)?.status ?? {};
  const usable = volumesInUse.filter((one) => volumesAttached.some(({ name }) => name === one));
  const missing = disks
    .flatMap((one) => (usable.includes(diskNameOf(one)) ? [] : one.name))
    .join(' ');
  const before = state.disks?.[uid];
  const due = before?.awaitedUntil ?? now + ATTACHING;
  // Later releases only log it.
  if (missing !== '' && now >= due && !isSince(state.release, 28))
    say(
      turn,
      pod,
      'Warning',
      'FailedMount',
      `Unable to attach or mount volumes: unmounted volumes=[${missing}], unattached volumes=[${missing}]: timed out waiting for the condition`,
    );
  const awaitedUntil = missing === '' ? null : now < due ? due : now + ATTACHING;
  turn.state = {
    ...turn.state,
    disks: { ...state.disks, [uid]: { names: disks.map(diskNameOf), awaitedUntil } },
  };
  if (before === undefined) tendNode(turn);
  return awaitedUntil;
}

/** None of the pod's containers runs any more. The Node says so with its next status. */
export function unmountDisks(turn: KubeletTurn, uid: string): void {
  if (turn.state.disks?.[uid] === undefined) return;
  const { [uid]: _unmounted, ...disks } = turn.state.disks;
  turn.state = { ...turn.state, disks };
  tendNode(turn);
}
