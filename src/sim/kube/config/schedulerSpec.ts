/** The settings of kube-scheduler, with the types of KubeSchedulerConfiguration. */

/** Configuration of kube-scheduler, which assigns a node to each unscheduled pod. */
export interface SchedulerSpec {
  /**
   * Short names of all scheduler processes. Among those that share a lease, one leads and the
   * others are on standby.
   */
  readonly names: readonly string[];
  /** Configurations by process name. */
  readonly configurations: Readonly<Record<string, SchedulerConfiguration>>;
  /**
   * CEL expressions with their paths under `scheduler`. They are validated later, because only a
   * run loads the CEL library.
   */
  readonly expressions: readonly {
    readonly path: readonly (string | number)[];
    readonly source: string;
  }[];
}

export interface SchedulerConfiguration {
  readonly profiles: readonly ProfileConfig[];
  readonly podInitialBackoffSeconds: number;
  readonly podMaxBackoffSeconds: number;
  readonly leaderElection: { readonly leaderElect: boolean; readonly resourceName: string };
}

export interface ProfileConfig {
  readonly schedulerName?: string | undefined;
  /**
   * The profile's own value, or else the configuration's. 0 means adaptive: the more nodes, the
   * smaller the share.
   */
  readonly percentageOfNodesToScore?: number | undefined;
  readonly plugins?:
    | { readonly [P in ExtensionPoint | 'multiPoint']?: PluginSet | undefined }
    | undefined;
  readonly pluginConfig?: readonly { readonly name: string; readonly args: object }[] | undefined;
}

export interface PluginSet {
  readonly enabled?: readonly PluginRef[] | undefined;
  readonly disabled?: readonly PluginRef[] | undefined;
}

export interface PluginRef {
  readonly name: string;
  readonly weight?: number | undefined;
}

export const EXTENSION_POINTS = [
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

export type ExtensionPoint = (typeof EXTENSION_POINTS)[number];
