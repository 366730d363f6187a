/** Resolves a profile against the plugin registry: which plugins run at each extension point, and why kube-scheduler would reject it. */

import { formatSuggestion } from '../../base/text/suggest';
import {
  EXTENSION_POINTS,
  type ExtensionPoint,
  type PluginRef,
  type PluginSet,
  type ProfileConfig,
  type SchedulerConfiguration,
} from '../../kube/config/schedulerSpec';
import { FILTER_POINTS, SCORE_POINTS } from './framework/pluginDefinition';
import { PLUGINS } from './plugins';
import {
  type ConfigError,
  EXPRESSION_PLUGIN,
  findDuplicates,
  getSchedulerName,
  getScoringStrategy,
  type ProfileChanges,
  prefixErrorPaths,
} from './schedulerConfig';

export function getPluginNamesForPoint(point: ExtensionPoint | 'multiPoint'): string[] {
  return PLUGINS.filter(({ points }) => point === 'multiPoint' || points.includes(point)).map(
    ({ name }) => name,
  );
}

function findPlugin(list: readonly PluginRef[] | undefined, name: string): PluginRef | undefined {
  return list?.find((plugin) => plugin.name === name);
}

function isDisabled(set: PluginSet | undefined, name: string): boolean {
  return (findPlugin(set?.disabled, name) ?? findPlugin(set?.disabled, '*')) !== undefined;
}

/**
 * A default plugin that is listed again keeps its position and loses its default weight
 * (mergePluginSet).
 */
export function getMultiPointPlugins({
  plugins: { multiPoint } = {},
}: ProfileConfig): readonly PluginRef[] {
  const explicit = multiPoint?.enabled ?? [];
  const defaults = PLUGINS.filter(
    ({ name, isDefault }) => isDefault && !isDisabled(multiPoint, name),
  );
  return [
    ...new Set([
      ...defaults.map((plugin) => findPlugin(explicit, plugin.name) ?? plugin),
      ...explicit,
    ]),
  ];
}

/**
 * Returns a point's plugins in order: multiPoint plugins that the point lists again, other
 * multiPoint plugins, then the point's remaining plugins (framework/runtime,
 * expandMultiPointPlugins). A weight of 0 counts as 1.
 */
export function getEnabledPlugins(
  profile: ProfileConfig,
  point: ExtensionPoint,
): readonly { readonly name: string; readonly weight: number }[] {
  const set = profile.plugins?.[point];
  const explicit = set?.enabled ?? [];
  const supported = getPluginNamesForPoint(point);
  const fromMultiPoint = getMultiPointPlugins(profile).filter(
    ({ name }) => supported.includes(name) && !isDisabled(set, name),
  );
  return [
    ...explicit.filter(({ name }) => findPlugin(fromMultiPoint, name) !== undefined),
    ...fromMultiPoint.filter(({ name }) => findPlugin(explicit, name) === undefined),
    ...explicit.filter(({ name }) => findPlugin(fromMultiPoint, name) === undefined),
  ].map(({ name, weight }) => ({ name, weight: weight || 1 }));
}

/** Changes the profile that `changes` names, or else the first one. */
export function reconfigureProfiles(
  file: SchedulerConfiguration,
  changes: ProfileChanges & { readonly profile?: string },
): SchedulerConfiguration {
  const profiles = file.profiles.map((profile, i) => {
    const isTarget =
      changes.profile === undefined ? i === 0 : getSchedulerName(profile) === changes.profile;
    return isTarget ? applyProfileChanges(profile, changes) : profile;
  });
  return { ...file, profiles };
}

export function applyProfileChanges(
  profile: ProfileConfig,
  { weights = {}, strategy, expression }: ProfileChanges,
): ProfileConfig {
  const args = new Map(profile.pluginConfig?.map(({ name, args }) => [name, args]));
  if (expression !== undefined) args.set(EXPRESSION_PLUGIN, { expression });
  if (strategy !== undefined) {
    const scoringStrategy = { ...getScoringStrategy(profile), type: strategy };
    args.set('NodeResourcesFit', { ...args.get('NodeResourcesFit'), scoringStrategy });
  }
  const scoring = new Map(
    getEnabledPlugins(profile, 'score').map(({ name, weight }) => [name, weight]),
  );
  if (expression !== undefined && !scoring.has(EXPRESSION_PLUGIN))
    scoring.set(EXPRESSION_PLUGIN, 1);
  for (const [name, weight = 1] of Object.entries(weights)) scoring.set(name, weight);
  const enabled = [...scoring].map(([name, weight]) => ({ name, weight }));
  return {
    ...profile,
    plugins: { ...profile.plugins, score: { disabled: [{ name: '*' }], enabled } },
    pluginConfig: [...args].map(([name, args]) => ({ name, args })),
  };
}

/** Checks what the schema cannot (apis/config/validation, framework/runtime NewFramework). */
export function validateProfile(profile: ProfileConfig): ConfigError[] {
  const getNamesAt = (point: ExtensionPoint) =>
    getEnabledPlugins(profile, point).map(({ name }) => name);
  const errors = [...EXTENSION_POINTS, 'multiPoint' as const].flatMap((point) =>
    prefixErrorPaths(
      ['plugins', point, 'enabled'],
      validateEnabledPlugins(point, profile.plugins?.[point]?.enabled ?? []),
    ),
  );
  const addError = (message: string, fix: string) =>
    errors.push({ path: ['plugins'], message, fix });
  const profileSuffix = `for profile with scheduler name "${getSchedulerName(profile)}"`;
  if (getNamesAt('queueSort').length === 0)
    addError(
      `only one queue sort plugin required ${profileSuffix}, but got 0`,
      'enable PrioritySort',
    );
  if (getNamesAt('bind').length === 0)
    addError(`at least one bind plugin is needed ${profileSuffix}`, 'enable DefaultBinder');
  for (const [first, second] of [FILTER_POINTS, SCORE_POINTS]) {
    const lenient = PLUGINS.filter(({ optionalPoints }) => optionalPoints?.includes(first)).map(
      ({ name }) => name,
    );
    const satisfied = [...getNamesAt(first), ...lenient];
    for (const name of getNamesAt(second))
      if (getPluginNamesForPoint(first).includes(name) && !satisfied.includes(name))
        addError(
          `${name} fails at ${second} without the state that it computes at ${first}`,
          `enable it at ${first} as well, or at neither`,
        );
  }
  const pluginErrors = PLUGINS.flatMap(
    ({ name, validate }) => validate?.(profile, (point) => getNamesAt(point).includes(name)) ?? [],
  );
  // Errors in the plugin lists are reported before errors in the args.
  errors.push(
    ...pluginErrors.filter(({ path }) => path[0] === 'plugins'),
    ...pluginErrors.filter(({ path }) => path[0] !== 'plugins'),
  );
  const configured = (profile.pluginConfig ?? []).map(({ name }) => name);
  return [
    ...errors,
    ...prefixErrorPaths(
      ['pluginConfig'],
      findDuplicates(configured, 'name', 'merge the two entries'),
    ),
  ];
}

function validateEnabledPlugins(
  point: ExtensionPoint | 'multiPoint',
  enabled: readonly PluginRef[],
): ConfigError[] {
  const names = enabled.map(({ name }) => name);
  const supported = getPluginNamesForPoint(point);
  return names.flatMap((name, i) => {
    // kube-scheduler's error names the Go interface. For multiPoint it names that of a point which
    // the plugin extends.
    const reportedPoint =
      point === 'multiPoint'
        ? EXTENSION_POINTS.find((candidate) => getPluginNamesForPoint(candidate).includes(name))
        : point;
    const kind = `${reportedPoint?.replace(/^./, (first) => first.toUpperCase())}Plugin`;
    const createError = (problem: string, fix: string) => ({
      path: [i, 'name'],
      message: `plugin "${name}" ${problem}`,
      fix,
    });
    if (!supported.includes(name))
      return createError(
        `does not extend ${kind} plugin`,
        formatSuggestion(name, supported) || 'remove it; no plugin implements this extension point',
      );
    return names.indexOf(name) === i
      ? []
      : createError(`already registered as "${kind}"`, 'list it only once');
  });
}
