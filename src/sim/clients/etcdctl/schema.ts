/** Scenario schema of an etcd client. */

import * as v from 'valibot';
import {
  bilingual,
  duration,
  durationOrNone,
  name,
  positiveDuration,
} from '../../kube/config/valueSchemas';

export const client = v.strictObject({
  name,
  /** Display name in lessons. The simulation uses only `name`. */
  title: v.optional(bilingual),
  member: v.optional(name, 'leader'),
  loop: v.optional(v.picklist(['open', 'closed', 'none'], 'write open, closed or none'), 'none'),
  every: v.optional(positiveDuration, '500ms'),
  start: v.optional(duration, '0s'),
  stop: v.optional(v.nullable(duration), null),
  op: v.optional(v.picklist(['put', 'get'], 'write put or get'), 'put'),
  key: v.optional(v.pipe(v.string(), v.minLength(1), v.maxLength(256)), 'x'),
  consistency: v.optional(
    v.picklist(
      ['linearizable', 'serializable', 'leader-local'],
      'write linearizable, serializable or leader-local',
    ),
    'linearizable',
  ),
  timeout: v.optional(durationOrNone, '5s'),
});
