/** Instantiates the plugins of a scheduler profile. */

import type { Release } from '../../../kube/api/release';
import { isFeatureEnabled } from '../../../kube/api/release';
import type { Pod } from '../../../kube/api/types';
import {
  EXTENSION_POINTS,
  type ExtensionPoint,
  type ProfileConfig,
  type SchedulerConfiguration,
} from '../../../kube/config/schedulerSpec';
import { PLUGINS } from '../plugins';
import { getEnabledPlugins, getMultiPointPlugins, getPluginNamesForPoint } from '../profileConfig';
import { getPluginArgs, getSchedulerName } from '../schedulerConfig';
import type { Plugin, PluginPreFilterResult } from './framework';

/** A profile's plugin and its score weight. */
export interface EnabledPlugin {
  readonly plugin: Plugin;
  readonly weight: number;
}

/** Plugins in execution order, each with only the extension points at which it is enabled. */
export type Profile = readonly EnabledPlugin[] &
  Pick<ProfileConfig, 'schedulerName' | 'percentageOfNodesToScore'>;

const DEFAULT_PROFILE_CONFIG: ProfileConfig = {};
const profileCache = new WeakMap<Release, WeakMap<ProfileConfig, Profile>>();

/** Builds a profile for a release. Without a configuration it is the stock `default-scheduler`. */
export function buildProfile(release: Release, config = DEFAULT_PROFILE_CONFIG): Profile {
  const cache = profileCache.get(release) ?? new WeakMap<ProfileConfig, Profile>();
  let profile = cache.get(config);
  if (profile === undefined) {
    profile = Object.assign(createPlugins(release, config), {
      schedulerName: getSchedulerName(config),
      percentageOfNodesToScore: config.percentageOfNodesToScore,
    });
    profileCache.set(release, cache.set(config, profile));
  }
  return profile;
}

export interface ConfiguredScheduler {
  readonly release: Release;
  readonly configuration: SchedulerConfiguration;
}

function findProfileConfig(
  { configuration }: ConfiguredScheduler,
  { spec }: Pod,
): ProfileConfig | undefined {
  return configuration.profiles.find(
    (config) => getSchedulerName(config) === getSchedulerName(spec),
  );
}

/** A scheduler ignores pods whose schedulerName matches none of its profiles. */
export function isResponsibleForPod(scheduler: ConfiguredScheduler, pod: Pod): boolean {
  return findProfileConfig(scheduler, pod) !== undefined;
}

/** The scheduler must be responsible for the pod. */
export function getProfileForPod(scheduler: ConfiguredScheduler, pod: Pod): Profile {
  return buildProfile(scheduler.release, findProfileConfig(scheduler, pod));
}

function createPlugins(release: Release, config: ProfileConfig): EnabledPlugin[] {
  const pluginsByPoint = new Map(
    EXTENSION_POINTS.map((point) => [point, getEnabledPlugins(config, point)]),
  );
  const names = new Set(
    [getMultiPointPlugins(config), ...pluginsByPoint.values()].flat().map(({ name }) => name),
  );
  const enabled = [...names].flatMap((name) => {
    const { create, featureGate } = PLUGINS.find((definition) => definition.name === name) ?? {};
    if (featureGate !== undefined && !isFeatureEnabled(release, featureGate)) return [];
    // The schema validated that the args belong to this plugin.
    const plugin = create?.(release, getPluginArgs(config, name) as never);
    if (plugin === undefined) return [];
    const findEntry = (point: ExtensionPoint) =>
      pluginsByPoint.get(point)?.find((item) => item.name === name);
    const disabledPoints = EXTENSION_POINTS.filter(
      (point) => getPluginNamesForPoint(point).includes(name) && !findEntry(point),
    );
    return {
      plugin: withoutHooks(disabledPoints, plugin),
      weight: findEntry('score')?.weight ?? 0,
    };
  });
  const getPluginsInOrder = (point: ExtensionPoint) =>
    getEnabledPlugins(config, point).flatMap(({ name }) =>
      enabled.filter(({ plugin }) => plugin.name === name),
    );
  // Order matters at filter and postFilter, where the first result wins. One list can hold both
  // orders as long as no plugin has hooks at both, which a test checks.
  const filters = getPluginsInOrder('filter').filter(
    ({ plugin }) => plugin.postFilter === undefined,
  );
  return reorderSubset(reorderSubset(enabled, filters), getPluginsInOrder('postFilter'));
}

/** Reorders the items of `subset` among themselves. The others keep their positions. */
function reorderSubset<T>(items: readonly T[], subset: readonly T[]): T[] {
  const next = [...subset];
  return items.map((item) => (subset.includes(item) ? (next.shift() ?? item) : item));
}

/**
 * Hooks are named after their points, but `preScore` may return the scorer and `preFilter` the
 * filter.
 */
function withoutHooks(disabledPoints: readonly ExtensionPoint[], plugin: Plugin): Plugin {
  if (disabledPoints.length === 0) return plugin;
  const removedHooks: readonly string[] = disabledPoints.includes('score')
    ? [...disabledPoints, 'preScore']
    : disabledPoints;
  const hooks = Object.entries(plugin).filter(([hook]) => !removedHooks.includes(hook));
  const rest = { ...Object.fromEntries(hooks), name: plugin.name };
  const { preFilter } = plugin;
  if (
    preFilter === undefined ||
    disabledPoints.includes('filter') === disabledPoints.includes('preFilter')
  )
    return rest;
  const restrict = disabledPoints.includes('filter') ? withoutFilter : withoutPreFilter;
  return { ...rest, preFilter: (pod, snapshot) => restrict(preFilter(pod, snapshot)) };
}

/** The plugin may still reject the pod or restrict its nodes, but filters no node. */
function withoutFilter(result: PluginPreFilterResult): PluginPreFilterResult {
  return typeof result === 'string' || 'filter' in result ? 'skip' : result;
}

/** The plugin filters nodes but decides nothing beforehand. */
function withoutPreFilter(result: PluginPreFilterResult): PluginPreFilterResult {
  return typeof result === 'string' || 'filter' in result ? result : 'pass';
}
