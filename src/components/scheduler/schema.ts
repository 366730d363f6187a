import * as v from 'valibot';
import { copiesOf } from '../spec';
import { integer, name } from '../values';
import { extending, faultsOfProfile } from './profileConfig';
import {
  DEFAULT_CONFIGURATION,
  DEFAULT_SCHEDULER,
  EXPRESSION,
  type Fault,
  POINTS,
  repeated,
  schedulerNameOf,
  under,
} from './schedulerConfig';
import { HEAVIEST } from './scoringLimits';
import { API_VERSION, percentage, word } from './sim/pluginArgs';
import { type PluginName, REGISTERED } from './sim/plugins';
import type { SchedulerSpec } from './types';

/** The fields of KubeSchedulerConfiguration v1, within the bounds of apis/config/validation. */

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
  EXPRESSION,
];

const pluginConfig = v.variant(
  'name',
  [
    ...new Set([
      ...PUBLISHED_ARGS_ORDER.flatMap((plugin) =>
        REGISTERED.filter((definition) => definition.name === plugin),
      ),
      ...REGISTERED,
    ]),
  ].flatMap((definition) => ('args' in definition ? [definition.args] : [])),
);

function pluginList(names: readonly string[]) {
  const weight = v.optional(integer(0, HEAVIEST));
  return v.optional(v.array(v.strictObject({ name: v.picklist(names), weight })));
}

const pluginSet = v.optional(
  v.strictObject({
    enabled: pluginList(extending('multiPoint')),
    disabled: pluginList([...extending('multiPoint'), '*']),
  }),
);

const profile = v.strictObject({
  schedulerName: v.optional(word),
  percentageOfNodesToScore: v.optional(percentage),
  plugins: v.optional(v.record(v.picklist(['multiPoint', ...POINTS]), pluginSet)),
  pluginConfig: v.optional(v.array(pluginConfig)),
});

const seconds = integer(1, 86_400);

const configuration = {
  replicas: v.optional(integer(1, 5), 1),
  profiles: v.optional(v.pipe(v.array(profile), v.maxLength(16)), []),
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
  /** Further processes. Lease and profile of each have its name, unless it says otherwise. */
  others: v.optional(
    v.pipe(v.array(v.strictObject({ name, ...configuration })), v.maxLength(4)),
    [],
  ),
});
type RawScheduler = v.InferOutput<typeof scheduler>;
type RawProcess = RawScheduler['others'][number];

const FIRST = 'scheduler';

export function schedulerOf(raw: RawScheduler): SchedulerSpec {
  const copies = [{ ...raw, name: FIRST }, ...raw.others].flatMap((one) =>
    copiesOf(one.name, one.replicas).map((copy) => [copy, configurationOf(one)] as const),
  );
  const expressions = [raw, ...raw.others].flatMap(({ profiles }, n) =>
    profiles.flatMap(({ pluginConfig = [] }, i) =>
      pluginConfig.flatMap((one, k) => {
        if (one.name !== EXPRESSION) return [];
        const path = ['profiles', i, 'pluginConfig', k, 'args'];
        return { path: n === 0 ? path : ['others', n - 1, ...path], source: one.args.expression };
      }),
    ),
  );
  return {
    expressions,
    names: copies.map(([copy]) => copy),
    configurations: Object.fromEntries(copies),
  };
}

function configurationOf(raw: RawProcess) {
  const { podInitialBackoffSeconds, podMaxBackoffSeconds, percentageOfNodesToScore } = raw;
  const [schedulerName, lease] =
    raw.name === FIRST
      ? [DEFAULT_SCHEDULER, DEFAULT_CONFIGURATION.leaderElection.resourceName]
      : [raw.name, raw.name];
  const { leaderElect, resourceName = lease } = raw.leaderElection;
  const profiles = raw.profiles.length === 0 ? [{}] : raw.profiles;
  return {
    profiles: profiles.map((one) => ({ schedulerName, percentageOfNodesToScore, ...one })),
    podInitialBackoffSeconds,
    podMaxBackoffSeconds,
    leaderElection: { leaderElect, resourceName },
  };
}

/** Why a scheduler would not start; `processes` = the names of all in the cluster, with repetitions. */
export function faultsOfScheduler(raw: RawScheduler, processes: readonly string[]): Fault[] {
  const isTaken = (copy: string) => processes.indexOf(copy) !== processes.lastIndexOf(copy);
  const ofOthers = raw.others.flatMap((one, i) => {
    const faults = faultsOf(one);
    if (one.name === FIRST || copiesOf(one.name, one.replicas).some(isTaken)) {
      const remedy = 'give it a name of its own, such as my-scheduler';
      faults.push({ path: ['name'], message: `the name ${one.name} is taken`, remedy });
    }
    return under(['others', i], faults);
  });
  return [...faultsOf({ ...raw, name: FIRST }), ...ofOthers];
}

function faultsOf(raw: RawProcess): Fault[] {
  const { profiles } = configurationOf(raw);
  const own = 'give each profile a schedulerName of its own';
  const nameless = raw.profiles.flatMap(({ schedulerName }, i) =>
    schedulerName === undefined && profiles.length > 1
      ? { path: [i], message: '"schedulerName" is missing', remedy: own }
      : [],
  );
  const faults = under(
    ['profiles'],
    [
      ...(nameless.length > 0
        ? nameless
        : repeated(profiles.map(schedulerNameOf), 'schedulerName', own)),
      ...profiles.flatMap((one, i) => under([i], faultsOfProfile(one))),
    ],
  );
  if (raw.podMaxBackoffSeconds < raw.podInitialBackoffSeconds)
    faults.push({
      path: ['podInitialBackoffSeconds'],
      message: `this is more than podMaxBackoffSeconds, ${raw.podMaxBackoffSeconds}`,
      remedy: 'write less here, or more there',
    });
  return faults;
}
