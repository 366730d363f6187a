import {
  type PersistentVolume,
  type PersistentVolumeClaim,
  withProtection,
} from '../../../../kube/storage';
import type { Plugin } from './plugin';

/** Volumes and claims go only when a controller has seen that nobody uses them (storageobjectinuseprotection). */
export const storageObjectInUseProtection: Plugin<PersistentVolume | PersistentVolumeClaim> = {
  name: 'StorageObjectInUseProtection',
  handles: ['CREATE persistentvolumes', 'CREATE persistentvolumeclaims'],
  mutate: ({ object }) => ({ object: withProtection(object, true) }),
};
