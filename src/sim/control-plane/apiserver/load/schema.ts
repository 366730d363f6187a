/**
 * Schemas of two scenario settings: `requestCosts` makes requests use the API server's CPU and
 * memory, and `standsFor` lets one simulated node or object count as many real ones.
 */

import * as v from 'valibot';
import { toMilliValue, toWholeUnits } from '../../../kube/api/quantity';
import type { CostSettings } from '../../../kube/config/apiServerSpec';
import { label, quantity } from '../../../kube/config/objectSchemas';
import { duration, integer } from '../../../kube/config/valueSchemas';

const MEBIBYTE = 2 ** 20;
const GIBIBYTE = 2 ** 30;

/** By default, requests are free for the first 10 s, and the server has 4 CPUs and 8 GiB. */
export const DEFAULT_COSTS: CostSettings = {
  from: 10_000_000,
  milliCpu: 4_000,
  bytes: 8 * GIBIBYTE,
};

const MIN_MILLI_CPU = 100;
const MIN_BYTES = 512 * MEBIBYTE;

export const requestCostsSchema = v.union(
  [
    v.literal(true),
    v.strictObject({
      from: v.optional(duration),
      cpu: v.optional(
        v.pipe(
          quantity,
          v.check(
            (text) => toMilliValue(text) >= MIN_MILLI_CPU,
            'write a quantity of at least 100m, such as 2',
          ),
        ),
      ),
      memory: v.optional(
        v.pipe(
          quantity,
          v.check(
            (text) => toWholeUnits(text) >= MIN_BYTES,
            'write a quantity of at least 512Mi, such as 4Gi',
          ),
        ),
      ),
    }),
  ],
  'write true, or settings such as { cpu: 2, memory: 4Gi }',
);

export function compileCostSettings(
  raw: v.InferOutput<typeof requestCostsSchema> = true,
): CostSettings {
  if (raw === true) return DEFAULT_COSTS;
  return {
    from: raw.from ?? DEFAULT_COSTS.from,
    milliCpu: toMilliValue(raw.cpu) || DEFAULT_COSTS.milliCpu,
    bytes: toWholeUnits(raw.memory) || DEFAULT_COSTS.bytes,
  };
}

const MAX_WORKER_WEIGHT = 10_000;
const MAX_OBJECT_WEIGHT = 10_000_000;
const KIND_HELP = 'write a kind as in a manifest, such as Pod or ConfigMap';
const nameSchema = v.string('write a name');

export const standsForSchema = v.strictObject({
  worker: v.optional(integer(1, MAX_WORKER_WEIGHT), 1),
  objects: v.optional(
    v.array(
      v.strictObject({
        kind: v.pipe(v.string(KIND_HELP), v.regex(/^[A-Z][A-Za-z\d]*$/, KIND_HELP)),
        namespace: v.optional(nameSchema),
        name: v.optional(nameSchema),
        label: v.optional(label),
        count: integer(1, MAX_OBJECT_WEIGHT),
      }),
      'write a list such as [{ kind: Pod, label: app=web, count: 100 }]',
    ),
    [],
  ),
});
