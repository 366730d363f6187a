import {
  findDefaultClassName,
  getExplicitStorageClass,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../../kube/api/storage';
import { REGISTRY_PREFIX } from '../server/etcdClient';
import { listCachedByPrefix } from '../server/watchCache';
import { type AdmissionPlugin, ALLOWED, withSpec } from './plugin';

/**
 * A claim without a storage class gets the default class
 * (plugin/pkg/admission/storage/storageclass/setdefault).
 */
export const defaultStorageClass: AdmissionPlugin<PersistentVolumeClaim> = {
  name: 'DefaultStorageClass',
  handles: ['CREATE persistentvolumeclaims'],
  mutate: ({ ctx, object }) => {
    if (getExplicitStorageClass(object) !== undefined) return ALLOWED;
    const classes = listCachedByPrefix(ctx, `${REGISTRY_PREFIX}storageclasses/`) as StorageClass[];
    const storageClassName = findDefaultClassName(classes);
    return storageClassName === undefined
      ? ALLOWED
      : { object: withSpec(object, { storageClassName }) };
  },
};
