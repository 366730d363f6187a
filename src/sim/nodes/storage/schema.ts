import * as v from 'valibot';
import { choiceSchema } from '../../control-plane/cloud-controller-manager/schema';

const CLASS_HELP = 'write a name such as standard';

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
    className: v.optional(
      v.pipe(v.string(CLASS_HELP), v.regex(/^[a-z][a-z0-9-]{0,62}$/, CLASS_HELP)),
    ),
    isDefaultClass: v.optional(v.boolean('write true or false')),
    otherProvisioners: v.optional(
      v.array(v.string('write a name such as ebs.csi.aws.com'), 'write a list of provisioners'),
    ),
    fileShares: v.optional(v.boolean('write true or false')),
  }),
);
