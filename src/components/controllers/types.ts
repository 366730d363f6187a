import type { SortedMap } from '../../kernel/sortedMap';
import type { EventId, Micros } from '../../kernel/types';
import type { Answer, Connection, Informer } from '../../kube/client/apiClient';
import type { Election } from '../../kube/client/leaderElection';
import type { Recorder } from '../../kube/client/recorder';
import type { Bucket, WorkQueue } from '../../kube/client/workqueue';
import type { Failing } from '../../kube/daemon';
import type { Release } from '../../kube/release';
import type { KubeObject } from '../../kube/types';
import type { CommandLine } from './flagNames';
import type { ManagerFlags } from './managerFlags';

/** kube-controller-manager: one process, many controllers. */

export interface ControllersSpec {
  /** Short names of its copies; one of them works, the others stand by. */
  readonly names: readonly string[];
  readonly line: CommandLine;
  /** For each copy, the node whose kubelet shows it as a mirror pod. */
  readonly mirrorOn: readonly string[];
  /** How long a worker takes from reading its caches to acting, by the names of controllers. */
  readonly syncTime: Readonly<Record<string, Micros>>;
}

export interface ControllersState extends Failing, Pick<ControllersSpec, 'line' | 'syncTime'> {
  /** What it has made of its command line when it started. */
  readonly flags: ManagerFlags;
  /** Where its mirror pod stands; '' = it has none. */
  readonly node: string;
  /** Starts under earlier command lines: they are no restarts of this pod. */
  readonly formerStarts: number;
  readonly name: string;
  readonly release: Release;
  readonly connection: Connection;
  readonly election: Election;
  readonly recorder: Recorder;
  readonly controlled: Controlled;
  /** By their names; there are none before it leads. */
  readonly controllers: Readonly<Record<string, ControllerState>>;
}

/**
 * Objects of each cache by who controls them: `UID|NAMESPACE/NAME`, and `|NAMESPACE/NAME` for those that nobody does
 * (controller_utils.go, AddPodControllerIndexer).
 */
export type Controlled = Readonly<Record<string, SortedMap<KubeObject>>>;

/** What controllers know of the cluster: it may be old. */
export interface Caches {
  readonly informers: Readonly<Record<string, Informer>>;
  readonly controlled: Controlled;
}

export interface ControllerState {
  readonly queue: WorkQueue;
  /** When it will look at its delayed keys; 0 = never. */
  readonly alarm: Micros;
  /** Events that have put a key into the queue since it was taken last: it may have to wait for a worker. */
  readonly because: SortedMap<readonly EventId[]>;
  readonly workers: readonly Worker[];
  /** What it keeps between two syncs, such as its expectations. */
  readonly memory: unknown;
  /** Its client asks no faster than this allows. */
  readonly throttle: Bucket;
  /** Syncs that it has begun. */
  readonly syncs: number;
}

/** States of `workerChart`. */
export type WorkerStage = 'idle' | 'syncing' | 'waiting';

export interface Worker {
  readonly stage: WorkerStage;
  /** null while it is idle. */
  readonly syncing: Syncing | null;
}

/** A key that is looked at: with the same facts and answers, a sync comes to the same point again. */
export interface Syncing {
  readonly key: string;
  readonly number: number;
  readonly since: Micros;
  /** When it began, and what was known then; null = it has not begun yet. */
  readonly known: {
    readonly at: Micros;
    readonly caches: Caches;
    readonly memory: unknown;
  } | null;
  /** In the order in which they came. */
  readonly heard: readonly Heard[];
}
export interface Heard {
  /** Position of the request among those of the sync. */
  readonly asked: number;
  readonly at: Micros;
  readonly answer: Answer | Reply;
  readonly caches: Caches;
}
/** Of a party that is no API server; `code` 0 = it has not answered. */
export type Reply = Pick<Answer, 'code' | 'body' | 'error'>;

/** As a bystander sees it. */
export interface ControllersView {
  readonly kind: 'controllers';
  /** `controllers/controller-manager`. */
  readonly id: string;
  readonly name: string;
  readonly line: CommandLine;
  /** Why it does not start; '' = it does. */
  readonly failure: string;
  readonly status: 'running' | 'stopped' | 'paused';
  readonly isLeading: boolean;
  readonly controllers: readonly ControllerView[];
  /** How old what it knows may be, by the names of its caches. */
  readonly caches: readonly {
    readonly name: string;
    readonly objects: number;
    readonly version: string;
    readonly heardAt: Micros;
  }[];
}
export interface ControllerView {
  /** `deployment-controller`. */
  readonly name: string;
  /** Keys that wait for a worker, in their order. */
  readonly waiting: readonly string[];
  /** Keys that will come again at an instant. */
  readonly delayed: readonly { readonly key: string; readonly at: Micros }[];
  readonly workers: readonly { readonly stage: WorkerStage; readonly key: string }[];
}
