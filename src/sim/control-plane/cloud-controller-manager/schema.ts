/** Schema of a scenario's `cloud` section, and its compilation into a CloudSpec. */

import * as v from 'valibot';
import { CLOUD_MANAGER, CLOUD_RESOURCE_TYPES, type CloudSpec } from '../../kube/config/cloudSpec';
import { applyFlagChanges, commandLineSchema } from '../../kube/config/commandLine';
import { MANAGER_FLAGS } from '../../kube/config/managerFlagNames';
import { getReplicaNames } from '../../kube/config/spec';
import { duration, integer, name } from '../../kube/config/valueSchemas';

export const CLOUD_ONLY_FLAGS = [
  'configure-cloud-routes',
  'route-reconciliation-period',
  'cluster-cidr',
  'node-status-update-frequency',
  'concurrent-node-syncs',
  'concurrent-service-syncs',
] as const;
/** The flags shared with kube-controller-manager are at the start of its list. */
export const CLOUD_FLAGS: readonly string[] = [
  ...MANAGER_FLAGS.slice(0, MANAGER_FLAGS.indexOf('node-monitor-period') + 1),
  ...CLOUD_ONLY_FLAGS,
];

export const choiceSchema = <const W extends readonly string[]>(choices: W) =>
  v.picklist(choices, `write one of ${choices.join(', ')}`);

/** The `cloud` action has the same fields. */
export const providerSettingFields = {
  latency: v.optional(duration),
  provisioning: v.optional(duration),
  outage: v.optional(v.boolean('write true or false')),
  rights: v.optional(
    v.record(choiceSchema(CLOUD_RESOURCE_TYPES), choiceSchema(['granted', 'denied', 'hidden'])),
  ),
  quota: v.optional(
    v.record(choiceSchema(CLOUD_RESOURCE_TYPES.slice(1)), v.nullable(integer(0, 10_000))),
  ),
};

export const cloudSchema = v.strictObject({
  region: v.optional(name, 'region-1'),
  ...providerSettingFields,
  carriesTraffic: v.optional(v.boolean('write true or false')),
  replicas: v.optional(integer(0, 5), 1),
  flags: v.optional(commandLineSchema(CLOUD_FLAGS), {}),
});

/** `clusterCidr` is the pod address range that kube-controller-manager was given. */
export function compileCloudSpec(
  raw: v.InferOutput<typeof cloudSchema>,
  clusterCidr?: string | null,
): CloudSpec {
  const {
    latency = 100_000,
    provisioning = 2_000_000,
    outage = false,
    rights = {},
    quota = {},
  } = raw;
  return {
    region: raw.region,
    ...(raw.carriesTraffic && { carriesTraffic: true }),
    terms: { latency, provisioning, outage, rights, quota },
    names: getReplicaNames(CLOUD_MANAGER, raw.replicas),
    line: applyFlagChanges(
      { 'cluster-cidr': clusterCidr ?? '10.244.0.0/16', 'use-service-account-credentials': 'true' },
      raw.flags,
    ),
  };
}
