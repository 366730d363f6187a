import { suggestion } from '../suggest';

/**
 * KubeSchedulerConfiguration: which plugins a written profile has at each extension point, and why kube-scheduler
 * would not start with it. By names alone, since a document is judged before any plugin is fetched.
 */

export interface Configuration {
  readonly profiles: readonly WrittenProfile[];
  readonly podInitialBackoffSeconds: number;
  readonly podMaxBackoffSeconds: number;
  readonly leaderElection: { readonly leaderElect: boolean; readonly resourceName: string };
}
export interface WrittenProfile {
  readonly schedulerName?: string | undefined;
  /** Its own, else that of the whole configuration; 0 = the more nodes, the smaller a part of them. */
  readonly percentageOfNodesToScore?: number | undefined;
  readonly plugins?: { readonly [P in Point | 'multiPoint']?: PluginSet | undefined } | undefined;
  readonly pluginConfig?: readonly { readonly name: string; readonly args: object }[] | undefined;
}
interface PluginSet {
  readonly enabled?: readonly Named[] | undefined;
  readonly disabled?: readonly Named[] | undefined;
}
interface Named {
  readonly name: string;
  readonly weight?: number | undefined;
}

export const DEFAULT_SCHEDULER = 'default-scheduler';

/** apis/config/v1/defaults.go. */
export const DEFAULT_CONFIGURATION: Configuration = {
  profiles: [{ schedulerName: DEFAULT_SCHEDULER }],
  podInitialBackoffSeconds: 1,
  podMaxBackoffSeconds: 10,
  leaderElection: { leaderElect: true, resourceName: 'kube-scheduler' },
};

export const POINTS = [
  'preEnqueue',
  'queueSort',
  'preFilter',
  'filter',
  'postFilter',
  'preScore',
  'score',
  'reserve',
  'permit',
  'preBind',
  'bind',
  'postBind',
] as const;
export type Point = (typeof POINTS)[number];

/** A viewer's own score plugin; kube-scheduler has none like it. */
export const EXPRESSION = 'Expression';
export const STRATEGIES = ['LeastAllocated', 'MostAllocated', 'RequestedToCapacityRatio'] as const;

const FILTERS = ['preFilter', 'filter'] as const;
const SCORES = ['preScore', 'score'] as const;

interface Registered extends Named {
  /** false = only a profile that enables it has it. */
  readonly isDefault: boolean;
  readonly points: readonly Point[];
}

/** In their default order, with their weights and the points that the real ones extend (apis/config/v1/default_plugins.go). */
const REGISTERED = [
  { name: 'SchedulingGates', isDefault: true, points: ['preEnqueue'] },
  { name: 'PrioritySort', isDefault: true, points: ['queueSort'] },
  { name: 'NodeUnschedulable', isDefault: true, points: ['filter'] },
  { name: 'NodeName', isDefault: true, points: ['filter'] },
  { name: 'TaintToleration', isDefault: true, weight: 3, points: ['filter', ...SCORES] },
  { name: 'NodeAffinity', isDefault: true, weight: 2, points: [...FILTERS, ...SCORES] },
  { name: 'NodePorts', isDefault: true, points: FILTERS },
  { name: 'NodeResourcesFit', isDefault: true, points: [...FILTERS, ...SCORES] },
  { name: 'VolumeRestrictions', isDefault: true, points: FILTERS },
  { name: 'NodeVolumeLimits', isDefault: true, points: FILTERS },
  { name: 'VolumeBinding', isDefault: true, points: [...FILTERS, ...SCORES, 'reserve', 'preBind'] },
  { name: 'VolumeZone', isDefault: true, points: FILTERS },
  { name: 'PodTopologySpread', isDefault: true, weight: 2, points: [...FILTERS, ...SCORES] },
  { name: 'InterPodAffinity', isDefault: true, weight: 2, points: [...FILTERS, ...SCORES] },
  {
    name: 'DynamicResources',
    isDefault: true,
    points: ['preEnqueue', ...FILTERS, 'postFilter', 'reserve', 'preBind'],
  },
  { name: 'DefaultPreemption', isDefault: true, points: ['preEnqueue', 'postFilter'] },
  { name: 'NodeResourcesBalancedAllocation', isDefault: true, points: SCORES },
  { name: 'ImageLocality', isDefault: true, points: ['score'] },
  { name: 'DefaultBinder', isDefault: true, points: ['bind'] },
  { name: EXPRESSION, isDefault: false, points: ['score'] },
] as const satisfies readonly Registered[];
const REGISTRY: readonly Registered[] = REGISTERED;

type Row = (typeof REGISTERED)[number];
export type PluginName = Row['name'];
export type Extending<P extends Point, R = Row> = R extends Row
  ? [P & R['points'][number]] extends [never]
    ? never
    : R['name']
  : never;

/** A table that does not compile without each plugin of those points. Any name can be looked up in it. */
export type ByPlugin<P extends Point, V> = Readonly<Record<Extending<P>, V> & Record<string, V>>;

/** Names of all plugins that can stand at a point. */
export function extending(point: Point | 'multiPoint'): string[] {
  return REGISTRY.filter(({ points }) => point === 'multiPoint' || points.includes(point)).map(
    ({ name }) => name,
  );
}

export function schedulerNameOf(one: Pick<WrittenProfile, 'schedulerName'>): string {
  return one.schedulerName ?? DEFAULT_SCHEDULER;
}

export function argsOf({ pluginConfig }: WrittenProfile, plugin: string): object | undefined {
  return pluginConfig?.find(({ name }) => name === plugin)?.args;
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

/** What the verb `reconfigure` changes in a profile; what it leaves out stays. */
export interface Tuning {
  readonly weights?: Readonly<Record<string, number | undefined>> | undefined;
  readonly strategy?: (typeof STRATEGIES)[number] | undefined;
  readonly expression?: string | undefined;
}

interface FitArgs {
  readonly scoringStrategy?: {
    readonly type?: Tuning['strategy'];
    readonly requestedToCapacityRatio?: object;
  };
}

/** The schema has let nothing else through under these names. */
export function strategyOf(profile: WrittenProfile): NonNullable<FitArgs['scoringStrategy']> {
  return (argsOf(profile, 'NodeResourcesFit') as FitArgs | undefined)?.scoringStrategy ?? {};
}

export function expressionOf(profile: WrittenProfile): string | undefined {
  return (argsOf(profile, EXPRESSION) as Tuning | undefined)?.expression;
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

export interface Fault {
  readonly path: readonly (string | number)[];
  readonly message: string;
  readonly remedy: string;
}

export function under(path: Fault['path'], faults: readonly Fault[]): Fault[] {
  return faults.map((fault) => ({ ...fault, path: [...path, ...fault.path] }));
}

/** Each name that has stood in the list before. */
export function repeated(names: readonly string[], field: string, remedy: string): Fault[] {
  return names.flatMap((name, i) =>
    names.indexOf(name) === i
      ? []
      : { path: [i, field], message: `Duplicate value: "${name}"`, remedy },
  );
}

/** Those that do without what their first half would have counted; the others end each search with an error. */
const HALVES = [
  [...FILTERS, ['NodeAffinity', 'NodeVolumeLimits', 'VolumeZone']],
  [
    ...SCORES,
    ['NodeAffinity', 'NodeResourcesFit', 'NodeResourcesBalancedAllocation', 'VolumeBinding'],
  ],
] as const satisfies readonly (readonly [Point, Point, readonly PluginName[]])[];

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
  for (const [first, second, lenient] of HALVES) {
    const served = [...at(first), ...lenient];
    for (const name of at(second))
      if (extending(first).includes(name) && !served.includes(name))
        refuse(
          `${name} fails at ${second} without what it notes at ${first}`,
          `enable it at ${first} as well, or at neither`,
        );
  }
  if (at('score').includes(EXPRESSION) && expressionOf(profile) === undefined)
    refuse(`${EXPRESSION} has no expression`, 'give it one');
  const { type, requestedToCapacityRatio } = strategyOf(profile);
  if (type === 'RequestedToCapacityRatio' && requestedToCapacityRatio === undefined)
    faults.push({
      path: ['pluginConfig'],
      message: `${type} has no shape`,
      remedy: "add requestedToCapacityRatio: { shape: […] } to the profile's scoringStrategy",
    });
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
