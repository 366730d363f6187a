/** Building blocks for the schemas of plugin args. */

import * as v from 'valibot';
import { integer } from '../../../kube/config/valueSchemas';

/** Builds the schema of one `pluginConfig` entry from the fields of the plugin's args. */
export function createArgsSchema<const N extends string, F extends v.ObjectEntries>(
  plugin: N,
  fields: F,
) {
  const kind = v.optional(v.literal(`${plugin}Args`));
  return v.strictObject({
    name: v.literal(plugin),
    args: v.strictObject({ ...fields, apiVersion: API_VERSION, kind }),
  });
}

export const nonEmptyName = v.pipe(v.string(), v.nonEmpty('write a name'));
export const optionalNames = v.optional(v.array(nonEmptyName));
export const percentage = integer(0, 100);
export const API_VERSION = v.optional(v.literal('kubescheduler.config.k8s.io/v1'));

export function isDistinct(values: readonly string[]): boolean {
  return new Set(values).size === values.length;
}

export function createResourcesSchema(maxWeight: number) {
  return v.array(v.strictObject({ name: nonEmptyName, weight: v.optional(integer(0, maxWeight)) }));
}
