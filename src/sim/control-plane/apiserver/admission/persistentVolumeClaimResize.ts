import {
  getExplicitStorageClass,
  getRequestedBytes,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../../kube/api/storage';
import { type AdmissionPlugin, ALLOWED, forbid, getCachedByKey } from './plugin';

/**
 * A claim can grow only if its storage class allows expansion
 * (plugin/pkg/admission/storage/persistentvolume/resize).
 */
export const persistentVolumeClaimResize: AdmissionPlugin<PersistentVolumeClaim> = {
  name: 'PersistentVolumeClaimResize',
  handles: ['UPDATE persistentvolumeclaims'],
  validate: (attributes) => {
    const { object, before } = attributes;
    if (before === null || getRequestedBytes(object) <= getRequestedBytes(before)) return ALLOWED;
    const storageClass = getCachedByKey<StorageClass>(
      attributes,
      `storageclasses/${getExplicitStorageClass(before) ?? ''}`,
    );
    return storageClass?.allowVolumeExpansion
      ? ALLOWED
      : forbid(
          attributes,
          'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
        );
  },
};
