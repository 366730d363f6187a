import * as v from 'valibot';
import { choiceSchema } from '../../control-plane/cloud-controller-manager/schema';

/** Schema of a scenario's `storage` section. `storage: csi` is short for `{ driver: csi }`. */
export const storageSchema = v.pipe(
  v.unknown(),
  v.transform((input) => (typeof input === 'object' ? input : { driver: input }) as unknown),
  v.strictObject({
    driver: choiceSchema(['local', 'local-path', 'csi', 'in-tree']),
    volumeBindingMode: v.optional(
      choiceSchema(['WaitForFirstConsumer', 'Immediate']),
      'WaitForFirstConsumer',
    ),
    reclaimPolicy: v.optional(choiceSchema(['Delete', 'Retain']), 'Delete'),
  }),
);
