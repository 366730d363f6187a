import {
  defaultClassIn,
  namedClassOf,
  type PersistentVolumeClaim,
  type StorageClass,
} from '../../../../kube/storage';
import { objectsUnder } from '../cache';
import { REGISTRY } from '../etcd';
import { ALLOWED, type Plugin, withSpec } from './plugin';

/** A claim that says nothing of a class gets the default one (plugin/pkg/admission/storage/storageclass/setdefault). */
export const defaultStorageClass: Plugin<PersistentVolumeClaim> = {
  name: 'DefaultStorageClass',
  handles: ['CREATE persistentvolumeclaims'],
  mutate: ({ turn, object }) => {
    if (namedClassOf(object) !== undefined) return ALLOWED;
    const classes = objectsUnder(turn, `${REGISTRY}storageclasses/`) as StorageClass[];
    const storageClassName = defaultClassIn(classes);
    return storageClassName === undefined
      ? ALLOWED
      : { object: withSpec(object, { storageClassName }) };
  },
};
