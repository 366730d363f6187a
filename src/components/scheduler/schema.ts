import * as v from 'valibot';
import { copiesOf } from '../spec';
import { integer, name } from '../values';
import {
  DEFAULT_CONFIGURATION,
  DEFAULT_SCHEDULER,
  EXPRESSION,
  extending,
  type Fault,
  faultsOfProfile,
  type PluginName,
  POINTS,
  repeated,
  STRATEGIES,
  schedulerNameOf,
  under,
} from './schedulerConfig';
import { expression, HEAVIEST } from './scoringLimits';
import type { SchedulerSpec } from './types';

/** The fields of KubeSchedulerConfiguration v1, within the bounds of apis/config/validation. */

const word = v.pipe(v.string(), v.nonEmpty('write a name'));
const words = v.optional(v.array(word));
const percentage = integer(0, 100);
const API_VERSION = v.optional(v.literal('kubescheduler.config.k8s.io/v1'));

function isDistinct(values: readonly string[]): boolean {
  return new Set(values).size === values.length;
}

function resources(heaviest: number) {
  return v.array(v.strictObject({ name: word, weight: v.optional(integer(0, heaviest)) }));
}

const shape = v.pipe(
  v.array(v.strictObject({ utilization: percentage, score: integer(0, 10) })),
  v.minLength(1, 'at least one point must be specified'),
  v.check(
    (points) => points.every((one, i) => one.utilization > (points[i - 1]?.utilization ?? -1)),
    'values must be sorted in increasing order',
  ),
);

const requirement = v.pipe(
  v.strictObject({
    key: word,
    operator: v.picklist(['In', 'NotIn', 'Exists', 'DoesNotExist', 'Gt', 'Lt']),
    values: v.optional(v.array(v.string())),
  }),
  v.check(({ operator, values = [] }) => {
    if (operator === 'Gt' || operator === 'Lt') return /^-?\d+$/.test(values.join());
    return operator.endsWith('In') === values.length > 0;
  }, 'write values for In and NotIn, one whole number for Gt and Lt, none for the others'),
);
const term = v.strictObject({
  matchExpressions: v.optional(v.array(requirement)),
  matchFields: v.optional(v.array(requirement)),
});

const policy = v.optional(v.picklist(['Honor', 'Ignore']));
/** Without a selector: that is deduced for each pod. */
const constraints = v.pipe(
  v.array(
    v.strictObject({
      maxSkew: integer(1, 2 ** 31 - 1),
      topologyKey: word,
      whenUnsatisfiable: v.picklist(['DoNotSchedule', 'ScheduleAnyway']),
      minDomains: v.optional(integer(1, 2 ** 31 - 1)),
      nodeAffinityPolicy: policy,
      nodeTaintsPolicy: policy,
    }),
  ),
  v.check(
    (all) => isDistinct(all.map((one) => `${one.topologyKey} ${one.whenUnsatisfiable}`)),
    'write each pair of topologyKey and whenUnsatisfiable once',
  ),
);

function argsFor<const N extends PluginName, F extends v.ObjectEntries>(plugin: N, fields: F) {
  const kind = v.optional(v.literal(`${plugin}Args`));
  return v.strictObject({
    name: v.literal(plugin),
    args: v.strictObject({ ...fields, apiVersion: API_VERSION, kind }),
  });
}

const pluginConfig = v.variant('name', [
  argsFor('NodeResourcesFit', {
    ignoredResources: words,
    ignoredResourceGroups: v.optional(
      v.array(v.pipe(word, v.regex(/^[^/]*$/, "resource group name can't contain '/'"))),
    ),
    scoringStrategy: v.optional(
      v.strictObject({
        type: v.picklist(STRATEGIES),
        resources: v.optional(resources(100)),
        requestedToCapacityRatio: v.optional(v.strictObject({ shape })),
      }),
    ),
  }),
  argsFor('NodeResourcesBalancedAllocation', {
    resources: v.optional(
      v.pipe(
        resources(1),
        v.check((all) => isDistinct(all.map((one) => one.name)), 'name each resource once'),
      ),
    ),
  }),
  argsFor('NodeAffinity', {
    addedAffinity: v.optional(
      v.strictObject({
        requiredDuringSchedulingIgnoredDuringExecution: v.optional(
          v.strictObject({ nodeSelectorTerms: v.array(term) }),
        ),
        preferredDuringSchedulingIgnoredDuringExecution: v.optional(
          v.array(v.strictObject({ weight: percentage, preference: term })),
        ),
      }),
    ),
  }),
  argsFor('InterPodAffinity', {
    hardPodAffinityWeight: v.optional(percentage),
    ignorePreferredTermsOfExistingPods: v.optional(v.boolean()),
  }),
  v.pipe(
    argsFor('PodTopologySpread', {
      defaultingType: v.optional(v.picklist(['System', 'List'])),
      defaultConstraints: v.optional(constraints),
    }),
    v.check(
      ({ args }) => args.defaultingType === 'List' || (args.defaultConstraints ?? []).length === 0,
      'write defaultingType: List beside defaultConstraints',
    ),
  ),
  v.pipe(
    argsFor('DefaultPreemption', {
      minCandidateNodesPercentage: v.optional(percentage),
      minCandidateNodesAbsolute: v.optional(integer(0, 2 ** 31 - 1)),
    }),
    v.check(
      ({ args }) => args.minCandidateNodesPercentage !== 0 || args.minCandidateNodesAbsolute !== 0,
      'minCandidateNodesPercentage cannot be zero at the same time as minCandidateNodesAbsolute',
    ),
  ),
  argsFor('VolumeBinding', { bindTimeoutSeconds: v.optional(integer(0, 86_400)) }),
  // Without claims of devices its filter takes no time; kube-scheduler writes this into every configuration.
  argsFor('DynamicResources', { filterTimeout: v.optional(v.string()) }),
  argsFor(EXPRESSION, { expression }),
]);

/** Plugins that a document can give `args`. */
export type Configurable = v.InferOutput<typeof pluginConfig>['name'];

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
