/** KubeSchedulerConfiguration: its types, defaults and accessors. `profileConfig.ts` has what depends on the registered plugins. */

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
export interface PluginSet {
  readonly enabled?: readonly Named[] | undefined;
  readonly disabled?: readonly Named[] | undefined;
}
export interface Named {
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

export function schedulerNameOf(one: Pick<WrittenProfile, 'schedulerName'>): string {
  return one.schedulerName ?? DEFAULT_SCHEDULER;
}

export function argsOf({ pluginConfig }: WrittenProfile, plugin: string): object | undefined {
  return pluginConfig?.find(({ name }) => name === plugin)?.args;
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
