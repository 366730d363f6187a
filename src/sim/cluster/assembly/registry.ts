import { clientObserver } from '../../clients/etcdctl/observer';
import { kubectlObserver } from '../../clients/kubectl/observer';
import { apiserverObserver } from '../../control-plane/apiserver/observer';
import { cloudObserver } from '../../control-plane/cloud-controller-manager/observer';
import { createControllersObserver } from '../../control-plane/controller-manager/observer';
import { etcdObserver } from '../../control-plane/etcd/observer';
import { schedulerObserver } from '../../control-plane/scheduler/observer';
import { consistencyObserver } from '../../databases/observer';
import type { ClusterSpec } from '../../kube/config/spec';
import type {
  ComponentModule,
  ComponentModules,
  ComponentObserver,
  QueryContext,
  QueryHandlers,
} from '../../kube/contract/contract';
import { proxyObserver } from '../../nodes/kube-proxy/observer';
import { kubeletObserver, machineObserver } from '../../nodes/kubelet/observer';
import { getTerminal, loadTerminal, NODE_ENVIRONMENT } from '../loaders/terminalLoader';
import { networkObserver } from './network/observer';

/**
 * Registry of the components that a cluster can be made of. A component's code is loaded only for
 * runs that use it.
 */
const REGISTRY = [
  {
    isEnabled: isEtcdCluster,
    observer: etcdObserver,
    loadModule: async () => (await import('../../control-plane/etcd/component')).etcd,
    loadQueryHandlers: async () => (await import('../inspection/etcd/queries')).queryHandlers,
  },
  {
    isEnabled: isEtcdCluster,
    observer: clientObserver,
    loadModule: async () => (await import('../../clients/etcdctl/component')).client,
    loadQueryHandlers: null,
  },
  {
    isEnabled: (cluster) => isEtcdCluster(cluster) && !isKubernetes(cluster),
    observer: kubectlObserver,
    loadModule: async () => (await import('./terminalComponent')).terminal,
    loadQueryHandlers: null,
  },
  {
    isEnabled: isKubernetes,
    observer: apiserverObserver,
    loadModule: async () => (await import('./apiServerComponent')).apiserver,
    loadQueryHandlers: async () => (await import('../inspection/apiserver/queries')).queryHandlers,
  },
  {
    isEnabled: isKubernetes,
    observer: schedulerObserver,
    loadModule: async () => (await import('../../control-plane/scheduler/component')).scheduler,
    loadQueryHandlers: async () => (await import('../inspection/scheduler/queries')).queryHandlers,
  },
  {
    isEnabled: isKubernetes,
    observer: createControllersObserver('controllers', cloudObserver),
    loadModule: async () =>
      (await import('../../control-plane/controller-manager/component')).controllers,
    loadQueryHandlers: async () =>
      (await import('../inspection/controller-manager/queries')).queryHandlers,
  },
  {
    isEnabled: isKubernetes,
    observer: kubeletObserver,
    loadModule: async () =>
      (await import('../../nodes/kubelet/component')).createKubeletModule(NODE_ENVIRONMENT),
    loadQueryHandlers: async () => (await import('../inspection/kubelet/queries')).queryHandlers,
  },
  {
    isEnabled: ({ kube }) => kube?.controlPlane !== undefined,
    observer: machineObserver,
    loadModule: async () =>
      (await import('../../machines/os/component')).createMachinesModule(NODE_ENVIRONMENT),
    loadQueryHandlers: null,
  },
  {
    isEnabled: isKubernetes,
    observer: proxyObserver,
    loadModule: async () => (await import('../../nodes/kube-proxy/component')).kubeProxy,
    loadQueryHandlers: async () => (await import('../../nodes/kube-proxy/queries')).queryHandlers,
  },
  {
    isEnabled: isKubernetes,
    observer: kubectlObserver,
    loadModule: async () =>
      (await import('../../clients/kubectl/component')).createKubectlModule({
        loadTerminal,
        getTerminal,
      }),
    loadQueryHandlers: async () => (await import('../inspection/kubectl/queries')).queryHandlers,
  },
  {
    isEnabled: ({ kube }) => kube?.cloud !== undefined,
    observer: cloudObserver,
    loadModule: async () =>
      (await import('../../control-plane/cloud-controller-manager/component')).cloud,
    loadQueryHandlers: async () =>
      (await import('../inspection/cloud-controller-manager/queries')).queryHandlers,
  },
  {
    isEnabled: ({ kube }) => kube?.storage !== undefined,
    observer: createControllersObserver('storage', cloudObserver),
    loadModule: async () => (await import('../../nodes/storage/component')).storage,
    loadQueryHandlers: null,
  },
  {
    isEnabled: isKubernetes,
    observer: null,
    loadModule: async () => (await import('./metricsComponent')).metrics,
    loadQueryHandlers: null,
  },
  {
    isEnabled: ({ lab }) => lab !== null,
    observer: consistencyObserver,
    loadModule: async () => (await import('../../databases/component')).consistencyCluster,
    loadQueryHandlers: async () => (await import('../../databases/queries')).queryHandlers,
  },
  {
    isEnabled: () => true,
    observer: networkObserver,
    loadModule: async () => (await import('./network/component')).network,
    loadQueryHandlers: null,
  },
] as const satisfies readonly ComponentRegistration[];
export const COMPONENTS: readonly ComponentRegistration[] = REGISTRY;

interface ComponentRegistration {
  /** Whether a run with this cluster uses the component. */
  readonly isEnabled: (cluster: ClusterSpec) => boolean;
  /** Null if the component has no entities. */
  readonly observer: ComponentObserver | null;
  readonly loadModule: () => Promise<ComponentModule>;
  /**
   * Loads the component's query handlers; null if it has none or another component handles its
   * queries.
   */
  readonly loadQueryHandlers: (() => Promise<QueryHandlers>) | null;
}

/** All components' queries by name, each with its request and response type. */
export type QueryMap = {
  readonly [Q in AnyQuery['name']]: Extract<AnyQuery, { readonly name: Q }>;
};
type AnyQuery = ExtractQueries<AnyQueryHandlers['queries']>;
type AnyQueryHandlers = Awaited<
  ReturnType<NonNullable<(typeof REGISTRY)[number]['loadQueryHandlers']>>
>;
type ExtractQueries<T> = T extends unknown
  ? {
      [Q in keyof T]: T[Q] extends (moment: QueryContext, request: infer A) => infer R
        ? { readonly name: Q; readonly request: A; readonly response: Awaited<R> }
        : never;
    }[keyof T]
  : never;

/** Any explanation that a component can return. */
export type AnyExplanation = NonNullable<ExtractExplanation<AnyQueryHandlers>>;
type ExtractExplanation<T> = T extends { explain: unknown } | { explainEvent: unknown }
  ? T[keyof T & ('explain' | 'explainEvent')] extends (...args: never[]) => infer E
    ? E
    : never
  : never;

/** False for a consistency cluster, whose hosts run only its stores. */
function isEtcdCluster({ lab }: ClusterSpec): boolean {
  return lab === null;
}

function isKubernetes({ kube }: ClusterSpec): boolean {
  return kube !== null;
}

const moduleCache = new Map<() => Promise<unknown>, unknown>();

/**
 * Caches loaded modules. Every query needs them, and `import()` is slow even for a module that is
 * already loaded.
 */
async function loadOnce<T>(load: () => Promise<T>): Promise<T> {
  if (!moduleCache.has(load)) moduleCache.set(load, await load());
  return moduleCache.get(load) as T; // The cache is keyed by the loader that produced the value.
}

/**
 * Loads the component modules of a run. `settings` holds the run's settings and every action that
 * may occur in it.
 */
export async function loadComponents(
  cluster: ClusterSpec,
  settings: object = cluster,
): Promise<ComponentModules> {
  const modules = await Promise.all(
    COMPONENTS.filter(({ isEnabled }) => isEnabled(cluster)).map(({ loadModule }) =>
      loadOnce(loadModule),
    ),
  );
  await Promise.all(modules.map((module) => module.prepare?.(settings)));
  return Object.fromEntries(
    modules.flatMap((module) => module.kinds.map((kind) => [kind, module])),
  );
}

/**
 * Loads the query handlers of a cluster's components, or of all components if no cluster is given.
 */
export async function loadQueryHandlersForCluster(
  cluster?: ClusterSpec,
): Promise<readonly QueryHandlers[]> {
  const registrations = COMPONENTS.filter(
    ({ isEnabled }) => cluster === undefined || isEnabled(cluster),
  );
  return Promise.all(
    registrations.flatMap(({ loadQueryHandlers }) =>
      loadQueryHandlers === null ? [] : loadOnce(loadQueryHandlers),
    ),
  );
}
