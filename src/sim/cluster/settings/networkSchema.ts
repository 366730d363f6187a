/** Schema of a scenario's network settings. */

import * as v from 'valibot';
import { duration, latency, linkFields, probability } from '../../kube/config/valueSchemas';

const linkSchema = v.strictObject(linkFields);

export const networkSchema = v.strictObject({
  latency: v.optional(latency, { min: '1ms', max: '5ms' }),
  clientLatency: v.optional(latency, '1ms'),
  jitter: v.optional(duration, '0s'),
  loss: v.optional(probability, 0),
  duplicate: v.optional(probability, 0),
  reorder: v.optional(v.boolean('write true or false'), false),
  raw: v.optional(v.boolean('write true or false'), false),
  links: v.optional(v.pipe(v.array(linkSchema), v.maxLength(200)), []),
});
