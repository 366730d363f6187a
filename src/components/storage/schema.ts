import * as v from 'valibot';
import { oneOf } from '../cloud/schema';

/** `storage: csi` is short for `{ driver: csi }`. */
export const storage = v.pipe(
  v.unknown(),
  v.transform((said) => (typeof said === 'object' ? said : { driver: said }) as unknown),
  v.strictObject({
    driver: oneOf(['local', 'csi', 'in-tree']),
    volumeBindingMode: v.optional(
      oneOf(['WaitForFirstConsumer', 'Immediate']),
      'WaitForFirstConsumer',
    ),
    reclaimPolicy: v.optional(oneOf(['Delete', 'Retain']), 'Delete'),
  }),
);
