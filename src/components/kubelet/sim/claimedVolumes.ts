import { pathOf } from '../../../kube/api';
import { type Answer, call } from '../../../kube/client/apiClient';
import { cachedOne } from '../../../kube/client/informer';
import {
  type ClaimUse,
  isMadeFor,
  notMadeFor,
  type PersistentVolume,
  type PersistentVolumeClaim,
  reaches,
} from '../../../kube/storage';
import type { KubeObject, Node, Pod } from '../../../kube/types';
import type { Fetched } from '../types';
import type { KubeletTurn } from './kubeletTurn';

/**
 * From a pod's claim to its volume (pkg/kubelet/volumemanager/populator). The original asks for both ten times in a
 * second until they are bound; here once for each try to mount. No node may watch them.
 */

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
export function hearFetched(turn: KubeletTurn, { what, body, error }: Answer): boolean {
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
