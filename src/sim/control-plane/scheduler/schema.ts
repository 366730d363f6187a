/**
 * Scenario schema of the scheduler: the fields of KubeSchedulerConfiguration v1, with the bounds of
 * apis/config/validation.
 */

import * as v from 'valibot';
import type { SchedulerSpec } from '../../kube/config/schedulerSpec';
import { EXTENSION_POINTS } from '../../kube/config/schedulerSpec';
import { MAX_PLUGIN_WEIGHT } from '../../kube/config/scoringLimits';
import { getReplicaNames } from '../../kube/config/spec';
import { integer, name } from '../../kube/config/valueSchemas';
import { API_VERSION, nonEmptyName, percentage } from './framework/pluginArgs';
import { PLUGIN_TABLE, type PluginName } from './plugins';
import { getPluginNamesForPoint, validateProfile } from './profileConfig';
import {
  type ConfigError,
  DEFAULT_CONFIGURATION,
  DEFAULT_SCHEDULER,
  EXPRESSION_PLUGIN,
  findDuplicates,
  getSchedulerName,
  prefixErrorPaths,
} from './schedulerConfig';

/** Keeps the order of the published JSON Schema and of error messages stable. Plugins that are not listed follow in registry order. */
const PUBLISHED_ARGS_ORDER: readonly PluginName[] = [
  'NodeResourcesFit',
  'NodeResourcesBalancedAllocation',
  'NodeAffinity',
  'InterPodAffinity',
  'PodTopologySpread',
  'DefaultPreemption',
  'VolumeBinding',
  'DynamicResources',
  EXPRESSION_PLUGIN,
];

const pluginConfig = v.variant(
  'name',
  [
    ...new Set([
      ...PUBLISHED_ARGS_ORDER.flatMap((plugin) =>
        PLUGIN_TABLE.filter((definition) => definition.name === plugin),
      ),
      ...PLUGIN_TABLE,
    ]),
  ].flatMap((definition) => ('args' in definition ? [definition.args] : [])),
);

function createPluginListSchema(names: readonly string[]) {
  const weight = v.optional(integer(0, MAX_PLUGIN_WEIGHT));
  return v.optional(v.array(v.strictObject({ name: v.picklist(names), weight })));
}

const pluginSet = v.optional(
  v.strictObject({
    enabled: createPluginListSchema(getPluginNamesForPoint('multiPoint')),
    disabled: createPluginListSchema([...getPluginNamesForPoint('multiPoint'), '*']),
  }),
);

export const profileSchema = v.strictObject({
  schedulerName: v.optional(nonEmptyName),
  percentageOfNodesToScore: v.optional(percentage),
  plugins: v.optional(v.record(v.picklist(['multiPoint', ...EXTENSION_POINTS]), pluginSet)),
  pluginConfig: v.optional(v.array(pluginConfig)),
});

const seconds = integer(1, 86_400);

const configuration = {
  replicas: v.optional(integer(1, 5), 1),
  profiles: v.optional(v.pipe(v.array(profileSchema), v.maxLength(16)), []),
  percentageOfNodesToScore: v.optional(percentage, 0),
  podInitialBackoffSeconds: v.optional(seconds, DEFAULT_CONFIGURATION.podInitialBackoffSeconds),
  podMaxBackoffSeconds: v.optional(seconds, DEFAULT_CONFIGURATION.podMaxBackoffSeconds),
  leaderElection: v.optional(
    v.strictObject({ leaderElect: v.optional(v.boolean(), true), resourceName: v.optional(name) }),
    {},
  ),
  apiVersion: API_VERSION,
  kind: v.optional(v.literal('KubeSchedulerConfiguration')),
};

export const scheduler = v.strictObject({
  ...configuration,
  /** Additional scheduler processes. Each one's lease and profile are named after it by default. */
  others: v.optional(
    v.pipe(v.array(v.strictObject({ name, ...configuration })), v.maxLength(4)),
    [],
  ),
});
type RawScheduler = v.InferOutput<typeof scheduler>;
type RawProcess = RawScheduler['others'][number];

const PRIMARY_SCHEDULER = 'scheduler';

export function compileSchedulerSpec(raw: RawScheduler): SchedulerSpec {
  const replicas = [{ ...raw, name: PRIMARY_SCHEDULER }, ...raw.others].flatMap((item) =>
    getReplicaNames(item.name, item.replicas).map(
      (replicaName) => [replicaName, compileConfiguration(item)] as const,
    ),
  );
  const expressions = [raw, ...raw.others].flatMap(({ profiles }, n) =>
    profiles.flatMap(({ pluginConfig = [] }, i) =>
      pluginConfig.flatMap((item, k) => {
        if (item.name !== EXPRESSION_PLUGIN) return [];
        const path = ['profiles', i, 'pluginConfig', k, 'args'];
        return { path: n === 0 ? path : ['others', n - 1, ...path], source: item.args.expression };
      }),
    ),
  );
  return {
    expressions,
    names: replicas.map(([replicaName]) => replicaName),
    configurations: Object.fromEntries(replicas),
  };
}

function compileConfiguration(raw: RawProcess) {
  const { podInitialBackoffSeconds, podMaxBackoffSeconds, percentageOfNodesToScore } = raw;
  const [schedulerName, lease] =
    raw.name === PRIMARY_SCHEDULER
      ? [DEFAULT_SCHEDULER, DEFAULT_CONFIGURATION.leaderElection.resourceName]
      : [raw.name, raw.name];
  const { leaderElect, resourceName = lease } = raw.leaderElection;
  const profiles = raw.profiles.length === 0 ? [{}] : raw.profiles;
  return {
    profiles: profiles.map((profileConfig) => ({
      schedulerName,
      percentageOfNodesToScore,
      ...profileConfig,
    })),
    podInitialBackoffSeconds,
    podMaxBackoffSeconds,
    leaderElection: { leaderElect, resourceName },
  };
}

/**
 * Returns the errors that would keep a scheduler from starting. `processes` lists all process names
 * in the cluster, including duplicates.
 */
export function validateSchedulers(raw: RawScheduler, processes: readonly string[]): ConfigError[] {
  const isTaken = (replicaName: string) =>
    processes.indexOf(replicaName) !== processes.lastIndexOf(replicaName);
  const otherErrors = raw.others.flatMap((other, i) => {
    const errors = validateProcess(other);
    if (
      other.name === PRIMARY_SCHEDULER ||
      getReplicaNames(other.name, other.replicas).some(isTaken)
    ) {
      const fix = 'give it a unique name, such as my-scheduler';
      errors.push({ path: ['name'], message: `the name ${other.name} is already in use`, fix });
    }
    return prefixErrorPaths(['others', i], errors);
  });
  return [...validateProcess({ ...raw, name: PRIMARY_SCHEDULER }), ...otherErrors];
}

function validateProcess(raw: RawProcess): ConfigError[] {
  const { profiles } = compileConfiguration(raw);
  const nameFix = 'give each profile a unique schedulerName';
  const nameless = raw.profiles.flatMap(({ schedulerName }, i) =>
    schedulerName === undefined && profiles.length > 1
      ? { path: [i], message: '"schedulerName" is missing', fix: nameFix }
      : [],
  );
  const errors = prefixErrorPaths(
    ['profiles'],
    [
      ...(nameless.length > 0
        ? nameless
        : findDuplicates(profiles.map(getSchedulerName), 'schedulerName', nameFix)),
      ...profiles.flatMap((profileConfig, i) =>
        prefixErrorPaths([i], validateProfile(profileConfig)),
      ),
    ],
  );
  if (raw.podMaxBackoffSeconds < raw.podInitialBackoffSeconds)
    errors.push({
      path: ['podInitialBackoffSeconds'],
      message: `this is greater than podMaxBackoffSeconds (${raw.podMaxBackoffSeconds})`,
      fix: 'decrease this value, or increase podMaxBackoffSeconds',
    });
  return errors;
}
