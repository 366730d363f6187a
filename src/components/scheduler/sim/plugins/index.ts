import type { Release } from '../../../../kube/release';
import { isEnabled } from '../../../../kube/release';
import type { Pod } from '../../../../kube/types';
import {
  argsOf,
  type Configuration,
  extending,
  multiPointOf,
  POINTS,
  type Point,
  pluginsAt,
  schedulerNameOf,
  type WrittenProfile,
} from '../../schedulerConfig';
import type { Plugin, PluginFactory } from '../framework';
import { balancedAllocation } from './balancedAllocation';
import { defaultPreemption } from './defaultPreemption';
import { dynamicResources } from './dynamicResources';
import { expression } from './expression';
import { imageLocality } from './imageLocality';
import { interPodAffinity } from './interPodAffinity';
import { nodeAffinity } from './nodeAffinity';
import { nodeName } from './nodeName';
import { nodePorts } from './nodePorts';
import { nodeResourcesFit } from './nodeResourcesFit';
import { nodeUnschedulable } from './nodeUnschedulable';
import { nodeVolumeLimits } from './nodeVolumeLimits';
import { podTopologySpread } from './podTopologySpread';
import { prioritySort } from './prioritySort';
import { schedulingGates } from './schedulingGates';
import { taintToleration } from './taintToleration';
import { volumeBinding } from './volumeBinding';
import { volumeRestrictions } from './volumeRestrictions';
import { volumeZone } from './volumeZone';

/** A plugin of a profile, and how much its scores count. */
export interface Enabled {
  readonly plugin: Plugin;
  readonly weight: number;
}

/** Their order, weights and extension points stand in `schedulerConfig.ts`. DefaultBinder is `binding.ts` itself. */
export const PLUGINS: readonly PluginFactory<never>[] = [
  schedulingGates,
  prioritySort,
  nodeUnschedulable,
  nodeName,
  taintToleration,
  nodeAffinity,
  nodePorts,
  nodeResourcesFit,
  volumeRestrictions,
  nodeVolumeLimits,
  volumeBinding,
  volumeZone,
  podTopologySpread,
  interPodAffinity,
  dynamicResources,
  defaultPreemption,
  balancedAllocation,
  imageLocality,
  expression,
];

/** Plugins in the order in which they are asked, each with only those extension points at which it is enabled. */
export type Profile = readonly Enabled[] &
  Pick<WrittenProfile, 'schedulerName' | 'percentageOfNodesToScore'>;

const UNWRITTEN: WrittenProfile = {};
const profiles = new WeakMap<Release, WeakMap<WrittenProfile, Profile>>();

/** What a release makes of a written profile; without one, `default-scheduler` as it comes. */
export function profileOf(release: Release, written = UNWRITTEN): Profile {
  const known = profiles.get(release) ?? new WeakMap<WrittenProfile, Profile>();
  let profile = known.get(written);
  if (profile === undefined) {
    profile = Object.assign(pluginsOf(release, written), {
      schedulerName: schedulerNameOf(written),
      percentageOfNodesToScore: written.percentageOfNodesToScore,
    });
    profiles.set(release, known.set(written, profile));
  }
  return profile;
}

export interface Configured {
  readonly release: Release;
  readonly configuration: Configuration;
}

function writtenFor({ configuration }: Configured, { spec }: Pod): WrittenProfile | undefined {
  return configuration.profiles.find((one) => schedulerNameOf(one) === schedulerNameOf(spec));
}

/** Pods that ask for a name which none of its profiles has are nothing to a scheduler. */
export function isResponsible(scheduler: Configured, pod: Pod): boolean {
  return writtenFor(scheduler, pod) !== undefined;
}

/** Of a pod that the scheduler is responsible for. */
export function profileFor(scheduler: Configured, pod: Pod): Profile {
  return profileOf(scheduler.release, writtenFor(scheduler, pod));
}

function pluginsOf(release: Release, written: WrittenProfile): Enabled[] {
  const hasClaims = isEnabled(release, 'DynamicResourceAllocation');
  const factories = new Map(PLUGINS.map((create) => [create(release).name, create]));
  const at = new Map(POINTS.map((point) => [point, pluginsAt(written, point)]));
  let names = [...new Set([multiPointOf(written), ...at.values()].flat().map(({ name }) => name))];
  // The order decides where the first answer counts. No plugin here answers at both points, so one list does.
  for (const point of ['filter', 'postFilter'] as const) {
    const order = (at.get(point) ?? [])
      .map(({ name }) => name)
      .filter((name) => point === 'postFilter' || factories.get(name) !== dynamicResources);
    const next = order.values();
    names = names.map((name) => (order.includes(name) ? (next.next().value ?? name) : name));
  }
  return names.flatMap((name) => {
    const create = factories.get(name);
    if (create === undefined || (create === dynamicResources && !hasClaims)) return [];
    const entryAt = (point: Point) => at.get(point)?.find((one) => one.name === name);
    const off = POINTS.filter((point) => extending(point).includes(name) && !entryAt(point));
    // The schema has seen to it that they are this plugin's.
    const plugin = create(release, argsOf(written, name) as never);
    return { plugin: without(plugin, off), weight: entryAt('score')?.weight ?? 0 };
  });
}

function without(plugin: Plugin, off: readonly Point[]): Plugin {
  if (off.length === 0) return plugin;
  // PreScore has no effect but on Score, whereas PreFilter may refuse a pod by itself.
  const gone: readonly string[] = off.includes('score') ? [...off, 'preScore'] : off;
  const hooks = Object.entries(plugin).filter(([hook]) => !gone.includes(hook));
  const rest = { ...Object.fromEntries(hooks), name: plugin.name };
  const { preFilter } = plugin;
  const filters = !off.includes('filter');
  if (preFilter === undefined || filters === !off.includes('preFilter')) return rest;
  return {
    ...rest,
    preFilter: (pod, snapshot) => {
      const said = preFilter(pod, snapshot);
      if (typeof said === 'string' || 'filter' in said) return filters ? said : 'skip';
      return filters ? 'pass' : said;
    },
  };
}
