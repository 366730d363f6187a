import type { Micros } from '../../../kernel/types';
import { cachedOne, follow, unfollow } from '../../../kube/client/informer';
import {
  type ClaimUse,
  isMadeFor,
  notMadeFor,
  type PersistentVolume,
  type PersistentVolumeClaim,
  reaches,
} from '../../../kube/storage';
import type { KubeObject, Node, Pod } from '../../../kube/types';
import type { KubeletTurn } from './kubeletTurn';

/**
 * From a pod's claim to its volume (pkg/kubelet/volumemanager/populator). The original asks for both ten times in a
 * second until they are bound; here they are watched for that long.
 */

export type Claimed =
  | PersistentVolume
  | { readonly error: string }
  /** The API server has not answered since then. */
  | { readonly asked: Micros };

function prefixOf(uid: string): string {
  return `volumes/${uid}/`;
}

export function volumeFor(turn: KubeletTurn, pod: Pod, { key, name, template }: ClaimUse): Claimed {
  const failed = (why: string) => ({ error: `error processing PVC ${key}: ${why}` });
  const claim = look<PersistentVolumeClaim>(turn, pod, 'persistentvolumeclaims', key);
  if (claim === undefined)
    return failed(
      `failed to fetch PVC from API server: persistentvolumeclaims "${name}" not found`,
    );
  if ('asked' in claim) return claim;
  const { volumeName } = claim.spec;
  if (claim.metadata.deletionTimestamp !== undefined) return failed('PVC is being deleted');
  if (claim.status?.phase !== 'Bound') return failed('PVC is not bound');
  if (!volumeName) return failed('PVC has empty pvc.Spec.VolumeName');
  if (template && !isMadeFor(claim, pod)) return { error: notMadeFor(claim, pod) };
  return (
    look<PersistentVolume>(turn, pod, 'persistentvolumes', volumeName) ??
    failed(
      `failed to fetch PV ${volumeName} from API server: persistentvolumes "${volumeName}" not found`,
    )
  );
}

function look<O extends KubeObject>(
  turn: KubeletTurn,
  pod: Pod,
  resource: string,
  key: string,
): O | { readonly asked: Micros } | undefined {
  const own = prefixOf(pod.metadata.uid) + key;
  const cache = turn.state.connection.informers[own];
  if (cache?.hasSynced) return cache.objects.get(key) as O | undefined; // of that resource
  const [name = '', namespace] = key.split('/').reverse();
  const query = `fieldSelector=metadata.name%3D${encodeURIComponent(name)}`;
  if (cache === undefined)
    follow(turn, own, { apiVersion: 'v1', resource, query, ...(namespace && { namespace }) });
  return { asked: cache?.heardAt ?? turn.now };
}

/** A pod that has named its node itself may be far from its data; '' = it is not. */
export function affinityError({ state }: KubeletTurn, volume: PersistentVolume): string {
  const node = cachedOne<Node>(state, 'nodes', state.spec.name);
  return node === null || reaches(node, volume)
    ? ''
    : `MountVolume.NodeAffinity check failed for volume "${volume.metadata.name}" : no matching NodeSelectorTerms`;
}

/** The pod has its volumes, or has gone. */
export function releaseClaims(turn: KubeletTurn, uid: string): void {
  for (const name in turn.state.connection.informers)
    if (name.startsWith(prefixOf(uid))) unfollow(turn, name);
}
