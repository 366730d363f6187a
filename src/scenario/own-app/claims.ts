/** Reads an app's claims, and chooses the storage that can serve them. */

import { asFields } from '../../sim/base/kernel/json';
import type { Manifest } from '../../sim/kube/api/types';
import { PROVISIONERS, type StorageSpec } from '../../sim/kube/config/storageSpec';
import { getField, getName, getPodSpecPath, toList } from './workloads';

export interface Claim {
  /** Null asks for the default class. */
  readonly className: string | null;
  /** Pods on several nodes can mount it. */
  readonly isShared: boolean;
  /** It names its volume, or selects it by labels. */
  readonly picksVolume: boolean;
}

export type AppStorage = Pick<
  StorageSpec,
  'className' | 'isDefaultClass' | 'otherProvisioners' | 'fileShares'
>;

const OWN_PROVISIONERS = [PROVISIONERS.csi, 'kubernetes.io/no-provisioner'];

/** Includes the templates of StatefulSets and of ephemeral volumes. */
export function listClaims(manifests: readonly Manifest[]): Claim[] {
  return manifests.flatMap(listClaimObjects).map((claim) => {
    const { storageClassName, accessModes, volumeName, selector } = asFields(
      getField(claim, 'spec'),
    );
    const className =
      getField(claim, 'metadata', 'annotations', 'volume.beta.kubernetes.io/storage-class') ??
      storageClassName;
    return {
      className: typeof className === 'string' ? className : null,
      isShared: toList(accessModes).some((mode) => String(mode).endsWith('Many')),
      picksVolume: Boolean(volumeName ?? selector),
    };
  });
}

function listClaimObjects(manifest: Manifest): unknown[] {
  if (manifest.kind === 'PersistentVolumeClaim') return [manifest];
  const path = getPodSpecPath(manifest);
  if (path === null) return [];
  return [
    ...toList(getField(manifest, 'spec', 'volumeClaimTemplates')),
    ...toList(getField(manifest, ...path, 'volumes')).flatMap(
      (volume) => getField(volume, 'ephemeral', 'volumeClaimTemplate') ?? [],
    ),
  ];
}

/** Returns what the app needs beyond the cloud's disks. */
export function chooseStorage(manifests: readonly Manifest[]): AppStorage {
  const classes = manifests.filter(({ kind }) => kind === 'StorageClass');
  const names = new Set(classes.map(getName));
  const otherProvisioners = [...new Set(classes.map(({ provisioner }) => provisioner))]
    .filter((name) => typeof name === 'string')
    .filter((name) => !OWN_PROVISIONERS.includes(name));
  const volumeClasses = new Set(
    manifests
      .filter(({ kind }) => kind === 'PersistentVolume')
      .map((volume) => getField(volume, 'spec', 'storageClassName') ?? ''),
  );
  const isProvisioned = ({ className }: Claim) =>
    className === null ||
    className === 'standard' ||
    names.has(className) ||
    !volumeClasses.has(className);
  const claims = listClaims(manifests);
  // With a default class, such a claim would no longer match its volume.
  const needsNoDefault =
    volumeClasses.has('') &&
    claims.some(({ className, picksVolume }) => className === null && picksVolume);
  const needsShares = claims.some((claim) => claim.isShared && isProvisioned(claim));
  return {
    // A class cannot be changed, so the cluster's own makes way for the app's.
    ...(names.has('standard') && { className: 'orrery-default' }),
    ...(needsNoDefault && { isDefaultClass: false }),
    ...(otherProvisioners.length > 0 && { otherProvisioners }),
    ...(needsShares && { fileShares: true }),
  };
}
