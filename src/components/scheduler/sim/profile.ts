import type { Release } from '../../../kube/release';
import { isEnabled } from '../../../kube/release';
import type { Pod } from '../../../kube/types';
import { extending, multiPointOf, pluginsAt } from '../profileConfig';
import {
  argsOf,
  type Configuration,
  POINTS,
  type Point,
  schedulerNameOf,
  type WrittenProfile,
} from '../schedulerConfig';
import type { Plugin, PreFiltered } from './framework';
import { REGISTRY } from './plugins';

/** A plugin of a profile, and how much its scores count. */
export interface Enabled {
  readonly plugin: Plugin;
  readonly weight: number;
}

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
  const at = new Map(POINTS.map((point) => [point, pluginsAt(written, point)]));
  const names = new Set([multiPointOf(written), ...at.values()].flat().map(({ name }) => name));
  const all = [...names].flatMap((name) => {
    const { create, featureGate } = REGISTRY.find((definition) => definition.name === name) ?? {};
    if (featureGate !== undefined && !isEnabled(release, featureGate)) return [];
    // The schema has seen to it that they are this plugin's.
    const plugin = create?.(release, argsOf(written, name) as never);
    if (plugin === undefined) return [];
    const entryAt = (point: Point) => at.get(point)?.find((one) => one.name === name);
    const off = POINTS.filter((point) => extending(point).includes(name) && !entryAt(point));
    return { plugin: disabledAt(off, plugin), weight: entryAt('score')?.weight ?? 0 };
  });
  const askedAt = (point: Point) =>
    pluginsAt(written, point).flatMap(({ name }) =>
      all.filter(({ plugin }) => plugin.name === name),
    );
  // Order matters at these two points, where the first answer counts. One list can hold both orders as long as no
  // plugin has hooks at both, which schedulerPlugins.test.ts sees to.
  const filters = askedAt('filter').filter(({ plugin }) => plugin.postFilter === undefined);
  return reordered(reordered(all, filters), askedAt('postFilter'));
}

/** `some` change places among themselves; the others keep theirs. */
function reordered<T>(all: readonly T[], some: readonly T[]): T[] {
  const next = [...some];
  return all.map((one) => (some.includes(one) ? (next.shift() ?? one) : one));
}

/** Hooks have the names of their points. But `preScore` may return the scorer, and `preFilter` the filter. */
function disabledAt(off: readonly Point[], plugin: Plugin): Plugin {
  if (off.length === 0) return plugin;
  const gone: readonly string[] = off.includes('score') ? [...off, 'preScore'] : off;
  const hooks = Object.entries(plugin).filter(([hook]) => !gone.includes(hook));
  const rest = { ...Object.fromEntries(hooks), name: plugin.name };
  const { preFilter } = plugin;
  if (preFilter === undefined || off.includes('filter') === off.includes('preFilter')) return rest;
  const half = off.includes('filter') ? preFilterAlone : filterAlone;
  return { ...rest, preFilter: (pod, snapshot) => half(preFilter(pod, snapshot)) };
}

/** It may still refuse the pod or name its nodes, and is asked about no node. */
function preFilterAlone(said: PreFiltered): PreFiltered {
  return typeof said === 'string' || 'filter' in said ? 'skip' : said;
}

/** It is asked about nodes, and decides nothing before that. */
function filterAlone(said: PreFiltered): PreFiltered {
  return typeof said === 'string' || 'filter' in said ? said : 'pass';
}
