import { type ProtectedObject, withProtectionFinalizer } from '../../../kube/api/storage';
import type { AdmissionPlugin } from './plugin';

/**
 * Adds the finalizer that keeps a volume, a claim or a VolumeAttributesClass until a controller has
 * seen that it is unused (storageobjectinuseprotection).
 */
export const storageObjectInUseProtection: AdmissionPlugin<ProtectedObject> = {
  name: 'StorageObjectInUseProtection',
  handles: [
    'CREATE persistentvolumes',
    'CREATE persistentvolumeclaims',
    'CREATE volumeattributesclasses.storage.k8s.io',
  ],
  mutate: ({ object }) => ({ object: withProtectionFinalizer(object, true) }),
};
