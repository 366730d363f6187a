/**
 * Defaults and accessors of KubeSchedulerConfiguration. `profileConfig.ts` has what depends on the
 * registered plugins.
 */

import type { ProfileConfig, SchedulerConfiguration } from '../../kube/config/schedulerSpec';

export const DEFAULT_SCHEDULER = 'default-scheduler';

/** apis/config/v1/defaults.go. */
export const DEFAULT_CONFIGURATION: SchedulerConfiguration = {
  profiles: [{ schedulerName: DEFAULT_SCHEDULER }],
  podInitialBackoffSeconds: 1,
  podMaxBackoffSeconds: 10,
  leaderElection: { leaderElect: true, resourceName: 'kube-scheduler' },
};

/** A user-defined score plugin. The real kube-scheduler has no equivalent. */
export const EXPRESSION_PLUGIN = 'Expression';
export const SCORING_STRATEGIES = [
  'LeastAllocated',
  'MostAllocated',
  'RequestedToCapacityRatio',
] as const;

export function getSchedulerName(owner: Pick<ProfileConfig, 'schedulerName'>): string {
  return owner.schedulerName ?? DEFAULT_SCHEDULER;
}

export function getPluginArgs({ pluginConfig }: ProfileConfig, plugin: string): object | undefined {
  return pluginConfig?.find(({ name }) => name === plugin)?.args;
}

/** Changes that the `reconfigure` action makes to a profile. Omitted fields stay unchanged. */
export interface ProfileChanges {
  readonly weights?: Readonly<Record<string, number | undefined>> | undefined;
  readonly strategy?: (typeof SCORING_STRATEGIES)[number] | undefined;
  readonly expression?: string | undefined;
}

interface FitArgs {
  readonly scoringStrategy?: {
    readonly type?: ProfileChanges['strategy'];
    readonly requestedToCapacityRatio?: object;
  };
}

/** The cast is safe because the schema validated the args. */
export function getScoringStrategy(
  profile: ProfileConfig,
): NonNullable<FitArgs['scoringStrategy']> {
  return (getPluginArgs(profile, 'NodeResourcesFit') as FitArgs | undefined)?.scoringStrategy ?? {};
}

export function getScoreExpression(profile: ProfileConfig): string | undefined {
  return (getPluginArgs(profile, EXPRESSION_PLUGIN) as ProfileChanges | undefined)?.expression;
}

export interface ConfigError {
  readonly path: readonly (string | number)[];
  readonly message: string;
  readonly fix: string;
}

export function prefixErrorPaths(
  path: ConfigError['path'],
  errors: readonly ConfigError[],
): ConfigError[] {
  return errors.map((error) => ({ ...error, path: [...path, ...error.path] }));
}

/** Returns an error for each name that appears earlier in the list. */
export function findDuplicates(
  names: readonly string[],
  field: string,
  fix: string,
): ConfigError[] {
  return names.flatMap((name, i) =>
    names.indexOf(name) === i
      ? []
      : { path: [i, field], message: `Duplicate value: "${name}"`, fix },
  );
}
