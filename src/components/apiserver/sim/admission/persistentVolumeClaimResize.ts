import {
  namedClassOf,
  type PersistentVolumeClaim,
  type StorageClass,
  sizeAskedBy,
} from '../../../../kube/storage';
import { ALLOWED, cached, forbid, type Plugin } from './plugin';

/** Only a class can allow a claim to grow (plugin/pkg/admission/storage/persistentvolume/resize). */
export const persistentVolumeClaimResize: Plugin<PersistentVolumeClaim> = {
  name: 'PersistentVolumeClaimResize',
  handles: ['UPDATE persistentvolumeclaims'],
  validate: (attributes) => {
    const { object, before } = attributes;
    if (before === null || sizeAskedBy(object) <= sizeAskedBy(before)) return ALLOWED;
    const own = cached<StorageClass>(attributes, `storageclasses/${namedClassOf(before) ?? ''}`);
    return own?.allowVolumeExpansion
      ? ALLOWED
      : forbid(
          attributes,
          'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize',
        );
  },
};
