import {
  type PersistentVolume,
  type PersistentVolumeClaim,
  withProtectionFinalizer,
} from '../../kube/storage';
import type { AdmissionPlugin } from './plugin';

/**
 * Adds the finalizer that keeps a volume or claim until a controller has seen that it is unused
 * (storageobjectinuseprotection).
 */
export const storageObjectInUseProtection: AdmissionPlugin<
  PersistentVolume | PersistentVolumeClaim
> = {
  name: 'StorageObjectInUseProtection',
  handles: ['CREATE persistentvolumes', 'CREATE persistentvolumeclaims'],
  mutate: ({ object }) => ({ object: withProtectionFinalizer(object, true) }),
};
