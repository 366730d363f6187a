/** Reads the scheduler's --config file (pkg/scheduler/apis/config). */

import * as v from 'valibot';
import {
  getPluginNamesForPoint,
  validateProfile,
} from '../../control-plane/scheduler/profileConfig';
import {
  DEFAULT_CONFIGURATION,
  getSchedulerName,
  getScoringStrategy,
  SCORING_STRATEGIES,
} from '../../control-plane/scheduler/schedulerConfig';
import { profileSchema } from '../../control-plane/scheduler/schema';
import { decodeDocument, formatAggregate, type Shape } from '../../kube/component-base/configFile';
import { parseGoDuration } from '../../kube/config/flags';
import {
  EXTENSION_POINTS,
  type ProfileConfig,
  type SchedulerConfiguration,
} from '../../kube/config/schedulerSpec';

const SCHEDULER_FILE_TYPE = {
  apiVersion: 'kubescheduler.config.k8s.io/v1',
  kind: 'KubeSchedulerConfiguration',
};

type ElectionField =
  | 'leaseDuration'
  | 'renewDeadline'
  | 'retryPeriod'
  | 'resourceLock'
  | 'resourceName'
  | 'resourceNamespace';

export interface SchedulerFile extends Omit<SchedulerConfiguration, 'leaderElection'> {
  readonly percentageOfNodesToScore?: number;
  readonly clientConnection?: { readonly kubeconfig?: string };
  readonly leaderElection: { readonly leaderElect?: boolean } & {
    readonly [F in ElectionField]?: string;
  };
  readonly parallelism?: number;
  readonly extenders?: unknown;
}

const fields = (names: readonly string[], shape: Shape) =>
  Object.fromEntries(names.map((name) => [name, shape]));

const PLUGIN_SET = {
  $: 'PluginSet',
  ...fields(['enabled', 'disabled'], [{ $: 'Plugin', name: 'string', weight: 'int32' }]),
};
const SHAPE = {
  ...fields(['parallelism', 'percentageOfNodesToScore'], 'int32'),
  ...fields(['podInitialBackoffSeconds', 'podMaxBackoffSeconds'], 'int64'),
  ...fields(['enableProfiling', 'enableContentionProfiling', 'delayCacheUntilActive'], 'bool'),
  extenders: 'any',
  clientConnection: {
    $: 'ClientConnectionConfiguration',
    ...fields(['kubeconfig', 'acceptContentTypes', 'contentType'], 'string'),
    qps: 'float32',
    burst: 'int32',
  },
  leaderElection: {
    $: 'LeaderElectionConfiguration',
    leaderElect: 'bool',
    ...fields(['leaseDuration', 'renewDeadline', 'retryPeriod'], 'string'),
    ...fields(['resourceLock', 'resourceName', 'resourceNamespace'], 'string'),
  },
  profiles: [
    {
      $: 'KubeSchedulerProfile',
      schedulerName: 'string',
      percentageOfNodesToScore: 'int32',
      plugins: { $: 'Plugins', ...fields([...EXTENSION_POINTS, 'multiPoint'], PLUGIN_SET) },
      pluginConfig: [{ $: 'PluginConfig', name: 'string', args: 'any' }],
    },
  ],
} satisfies Shape;

export function parseSchedulerFile(text: string): SchedulerFile | Error {
  const decoded = decodeDocument<Partial<SchedulerFile>>(text, {
    ...SCHEDULER_FILE_TYPE,
    scheme: 'pkg/scheduler/apis/config/scheme/scheme.go:29',
    fields: SHAPE,
    isStrict: true,
  });
  if (decoded instanceof Error) return decoded;
  const file = { ...DEFAULT_CONFIGURATION, ...decoded };
  const errors = [...file.profiles.flatMap(findUnknownArgs), ...validateFile(file)];
  if (errors.length > 0) return new Error(formatAggregate(errors));
  const { percentageOfNodesToScore = 0 } = file;
  const profiles: ProfileConfig[] = [];
  for (const written of file.profiles.length > 0 ? file.profiles : [{}]) {
    const schedulerName = getSchedulerName(written);
    const profile = createProfile({ schedulerName, percentageOfNodesToScore, ...written });
    if (typeof profile === 'string')
      return new Error(
        `initializing profiles: creating profile for scheduler name ${schedulerName}: ${profile}`,
      );
    profiles.push(profile);
  }
  return { ...file, profiles };
}

function findUnknownArgs({ pluginConfig = [] }: ProfileConfig, profile: number): string[] {
  return pluginConfig.flatMap((entry, i) => {
    const { issues = [] } = v.safeParse(profileSchema, { pluginConfig: [entry] });
    const unknown = issues.find(({ expected }) => expected === 'never');
    if (unknown === undefined) return [];
    const field = v
      .getDotPath(unknown)
      ?.replace('pluginConfig.0.args.', '')
      .replace(/\.(\d+)/g, '[$1]');
    return [
      `decoding .profiles[${profile}].pluginConfig[${i}]`,
      `decoding args for plugin ${entry.name}`,
      `unknown field "${field}"`,
    ]
      .map((part) => `strict decoding error: ${part}`)
      .join(': ');
  });
}

function validateFile(file: SchedulerFile): string[] {
  const {
    percentageOfNodesToScore: share = 0,
    podInitialBackoffSeconds: initial,
    podMaxBackoffSeconds: max,
  } = file;
  const names = file.profiles.map(({ schedulerName }) => schedulerName);
  const { parallelism = 1 } = file;
  const { leaderElect = true, leaseDuration = '15s', renewDeadline = '10s' } = file.leaderElection;
  return [
    leaderElect &&
      Number(parseGoDuration(leaseDuration)) <= Number(parseGoDuration(renewDeadline)) &&
      `leaderElection.leaseDuration: Invalid value: "${renewDeadline}": must be greater than \`RenewDeadline\``,
    parallelism <= 0 &&
      `parallelism: Invalid value: ${parallelism}: should be an integer value greater than zero`,
    ...names.map((name, i) =>
      name
        ? names.indexOf(name) < i && `profiles[${i}].schedulerName: Duplicate value: {}`
        : names.length > 1 && `profiles[${i}].schedulerName: Required value`,
    ),
    (share < 0 || share > 100) &&
      `percentageOfNodesToScore: Invalid value: ${share}: not in valid range [0-100]`,
    initial <= 0 && `podInitialBackoffSeconds: Invalid value: ${initial}: must be greater than 0`,
    max < initial &&
      `podMaxBackoffSeconds: Invalid value: ${max}: must be greater than or equal to PodInitialBackoffSeconds`,
  ].filter((error) => error !== false);
}

/** A string result is the error of the framework's constructor. */
function createProfile(written: ProfileConfig): ProfileConfig | string {
  const known = getPluginNamesForPoint('multiPoint');
  const sets = Object.entries(written.plugins ?? {});
  for (const [point, set] of sets) {
    const unknown = set?.enabled?.find(({ name }) => !known.includes(name));
    // multiPoint is expanded into one extension point after another.
    const reported = point === 'multiPoint' ? 'preFilter' : point;
    if (unknown)
      return `${reported.replace(/^./, (first) => first.toUpperCase())}Plugin "${unknown.name ?? ''}" does not exist`;
  }
  const { type = 'LeastAllocated' } = getScoringStrategy(written);
  if (!SCORING_STRATEGIES.includes(type))
    return `initializing plugin "NodeResourcesFit": scoringStrategy.type: Unsupported value: ${JSON.stringify(type)}: supported values: "${SCORING_STRATEGIES.join('", "')}"`;
  // Disabling or configuring a plugin that does not exist is no error.
  const exists = ({ name }: { readonly name: string }) => name === '*' || known.includes(name);
  const { success, output, issues } = v.safeParse(profileSchema, {
    ...written,
    plugins: Object.fromEntries(
      sets.map(([point, set]) => [point, { ...set, disabled: set?.disabled?.filter(exists) }]),
    ),
    pluginConfig: written.pluginConfig?.filter((entry) => exists(entry) && entry.args),
  });
  if (!success) return `${v.getDotPath(issues[0])}: ${issues[0].message}`;
  return validateProfile(output)[0]?.message ?? output;
}
