import { suggestion } from '../suggest';
import {
  EXPRESSION,
  type Fault,
  type Named,
  type PluginSet,
  POINTS,
  type Point,
  repeated,
  schedulerNameOf,
  strategyOf,
  type Tuning,
  under,
  type WrittenProfile,
} from './schedulerConfig';
import { FILTERS, SCORES } from './sim/pluginDefinition';
import { REGISTRY } from './sim/plugins';

/** Resolves a profile against the plugin registry: which plugins run at each extension point, and why kube-scheduler would reject it. */

/** Names of all plugins that can stand at a point. */
export function extending(point: Point | 'multiPoint'): string[] {
  return REGISTRY.filter(({ points }) => point === 'multiPoint' || points.includes(point)).map(
    ({ name }) => name,
  );
}

function named(list: readonly Named[] | undefined, name: string): Named | undefined {
  return list?.find((one) => one.name === name);
}

function isDisabled(set: PluginSet | undefined, name: string): boolean {
  return (named(set?.disabled, name) ?? named(set?.disabled, '*')) !== undefined;
}

/** A default that is written again keeps its place and loses its weight (mergePluginSet). */
export function multiPointOf({ plugins: { multiPoint } = {} }: WrittenProfile): readonly Named[] {
  const own = multiPoint?.enabled ?? [];
  const kept = REGISTRY.filter(({ name, isDefault }) => isDefault && !isDisabled(multiPoint, name));
  return [...new Set([...kept.map((one) => named(own, one.name) ?? one), ...own])];
}

/**
 * Who is asked at a point: first those of multiPoint that it names again, then the others of multiPoint, then the
 * rest that it names (framework/runtime, expandMultiPointPlugins). A weight of 0 is read as 1.
 */
export function pluginsAt(
  profile: WrittenProfile,
  point: Point,
): readonly { readonly name: string; readonly weight: number }[] {
  const set = profile.plugins?.[point];
  const own = set?.enabled ?? [];
  const able = extending(point);
  const common = multiPointOf(profile).filter(
    ({ name }) => able.includes(name) && !isDisabled(set, name),
  );
  return [
    ...own.filter(({ name }) => named(common, name) !== undefined),
    ...common.filter(({ name }) => named(own, name) === undefined),
    ...own.filter(({ name }) => named(common, name) === undefined),
  ].map(({ name, weight }) => ({ name, weight: weight || 1 }));
}

export function tuned(
  profile: WrittenProfile,
  { weights = {}, strategy, expression }: Tuning,
): WrittenProfile {
  const args = new Map(profile.pluginConfig?.map(({ name, args }) => [name, args]));
  if (expression !== undefined) args.set(EXPRESSION, { expression });
  if (strategy !== undefined) {
    const scoringStrategy = { ...strategyOf(profile), type: strategy };
    args.set('NodeResourcesFit', { ...args.get('NodeResourcesFit'), scoringStrategy });
  }
  const scoring = new Map(pluginsAt(profile, 'score').map(({ name, weight }) => [name, weight]));
  if (expression !== undefined && !scoring.has(EXPRESSION)) scoring.set(EXPRESSION, 1);
  for (const [name, weight = 1] of Object.entries(weights)) scoring.set(name, weight);
  const enabled = [...scoring].map(([name, weight]) => ({ name, weight }));
  return {
    ...profile,
    plugins: { ...profile.plugins, score: { disabled: [{ name: '*' }], enabled } },
    pluginConfig: [...args].map(([name, args]) => ({ name, args })),
  };
}

/** What a schema cannot see (apis/config/validation, framework/runtime NewFramework). */
export function faultsOfProfile(profile: WrittenProfile): Fault[] {
  const at = (point: Point) => pluginsAt(profile, point).map(({ name }) => name);
  const faults = [...POINTS, 'multiPoint' as const].flatMap((point) =>
    under(['plugins', point, 'enabled'], faultsAt(point, profile.plugins?.[point]?.enabled ?? [])),
  );
  const refuse = (message: string, remedy: string) =>
    faults.push({ path: ['plugins'], message, remedy });
  const whose = `for profile with scheduler name "${schedulerNameOf(profile)}"`;
  if (at('queueSort').length === 0)
    refuse(`only one queue sort plugin required ${whose}, but got 0`, 'enable PrioritySort');
  if (at('bind').length === 0)
    refuse(`at least one bind plugin is needed ${whose}`, 'enable DefaultBinder');
  for (const [first, second] of [FILTERS, SCORES]) {
    const lenient = REGISTRY.filter(({ optionalPoints }) => optionalPoints?.includes(first)).map(
      ({ name }) => name,
    );
    const served = [...at(first), ...lenient];
    for (const name of at(second))
      if (extending(first).includes(name) && !served.includes(name))
        refuse(
          `${name} fails at ${second} without what it notes at ${first}`,
          `enable it at ${first} as well, or at neither`,
        );
  }
  const pluginFaults = REGISTRY.flatMap(
    ({ name, validate }) => validate?.(profile, (point) => at(point).includes(name)) ?? [],
  );
  // Faults of the plugin lists are reported before those of the args.
  faults.push(
    ...pluginFaults.filter(({ path }) => path[0] === 'plugins'),
    ...pluginFaults.filter(({ path }) => path[0] !== 'plugins'),
  );
  const configured = (profile.pluginConfig ?? []).map(({ name }) => name);
  return [...faults, ...under(['pluginConfig'], repeated(configured, 'name', 'make one of both'))];
}

function faultsAt(point: Point | 'multiPoint', enabled: readonly Named[]): Fault[] {
  const names = enabled.map(({ name }) => name);
  const able = extending(point);
  return names.flatMap((name, i) => {
    // kube-scheduler names the Go interface; for multiPoint that of a point which the plugin extends.
    const at = point === 'multiPoint' ? POINTS.find((one) => extending(one).includes(name)) : point;
    const kind = `${at?.replace(/^./, (first) => first.toUpperCase())}Plugin`;
    const fault = (what: string, remedy: string) => ({
      path: [i, 'name'],
      message: `plugin "${name}" ${what}`,
      remedy,
    });
    if (!able.includes(name))
      return fault(
        `does not extend ${kind} plugin`,
        suggestion(name, able) || 'leave it out: no plugin does',
      );
    return names.indexOf(name) === i
      ? []
      : fault(`already registered as "${kind}"`, 'name it once');
  });
}
