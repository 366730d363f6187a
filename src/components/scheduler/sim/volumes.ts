import { keyOf } from '../../../kube/api';
import {
  claimsOf,
  classOf,
  type PersistentVolume,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../../kube/storage';
import type { Pod } from '../../../kube/types';
import type { ClusterEvent, Refusal, Snapshot } from '../types';
import { unresolvable } from './framework';

/** What the four volume plugins look up. Each cache holds its own kind. */

export function claimIn({ objects }: Snapshot, key: string) {
  return objects.persistentvolumeclaims.get(key) as PersistentVolumeClaim | undefined;
}

export function volumeIn({ objects }: Snapshot, name = '') {
  return objects.persistentvolumes.get(name) as PersistentVolume | undefined;
}

export function classIn({ objects }: Snapshot, claim: PersistentVolumeClaim) {
  return objects.storageclasses.get(classOf(claim)) as StorageClass | undefined;
}

/** It gets its volume only when a node is found for its first pod. */
export function isDelayed(snapshot: Snapshot, claim: PersistentVolumeClaim): boolean {
  return (
    !claim.spec.volumeName && classIn(snapshot, claim)?.volumeBindingMode === 'WaitForFirstConsumer'
  );
}

/** Those that it names, without those that it describes itself. */
export function namedClaimsOf(pod: Pod) {
  return claimsOf(pod).filter(({ template }) => template === undefined);
}

export function noClaim(claim: string): Refusal {
  return unresolvable(`persistentvolumeclaim "${claim}" not found`, { why: 'noClaim', claim });
}

export function isOwnClaim(pod: Pod, { after }: ClusterEvent): boolean {
  return after !== null && claimsOf(pod).some(({ key }) => key === keyOf(after));
}
