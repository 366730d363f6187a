import * as v from 'valibot';
import { changed, commandLineOf } from '../apiserver/commandLine';
import { MANAGER_FLAGS } from '../controllers/flagNames';
import { copiesOf } from '../spec';
import { duration, integer, name } from '../values';
import { CLOUD_MANAGER, type CloudSpec, WARES } from './types';

export const OWN_FLAGS = [
  'configure-cloud-routes',
  'route-reconciliation-period',
  'cluster-cidr',
  'node-status-update-frequency',
  'concurrent-node-syncs',
  'concurrent-service-syncs',
] as const;
/** Those that it shares with kube-controller-manager stand first in that one's list. */
export const CLOUD_FLAGS: readonly string[] = [
  ...MANAGER_FLAGS.slice(0, MANAGER_FLAGS.indexOf('node-monitor-period') + 1),
  ...OWN_FLAGS,
];

export const oneOf = <const W extends readonly string[]>(words: W) =>
  v.picklist(words, `write one of ${words.join(', ')}`);

/** The verb `cloud` has the same fields. */
export const terms = {
  latency: v.optional(duration),
  provisioning: v.optional(duration),
  outage: v.optional(v.boolean('write true or false')),
  rights: v.optional(v.record(oneOf(WARES), oneOf(['granted', 'denied', 'hidden']))),
  quota: v.optional(v.record(oneOf(WARES.slice(1)), v.nullable(integer(0, 10_000)))),
};

export const cloud = v.strictObject({
  region: v.optional(name, 'region-1'),
  ...terms,
  replicas: v.optional(integer(0, 5), 1),
  flags: v.optional(commandLineOf(CLOUD_FLAGS), {}),
});

/** `range` = what kube-controller-manager has been told that pods' addresses come from. */
export function cloudOf(raw: v.InferOutput<typeof cloud>, range?: string | null): CloudSpec {
  const {
    latency = 100_000,
    provisioning = 2_000_000,
    outage = false,
    rights = {},
    quota = {},
  } = raw;
  return {
    region: raw.region,
    terms: { latency, provisioning, outage, rights, quota },
    names: copiesOf(CLOUD_MANAGER, raw.replicas),
    line: changed(
      { 'cluster-cidr': range ?? '10.244.0.0/16', 'use-service-account-credentials': 'true' },
      raw.flags,
    ),
  };
}
