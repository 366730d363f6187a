/** State and view types of a process that runs controllers. */

import type { AppendList } from '../../base/kernel/appendList';
import type { OrderedMap } from '../../base/kernel/orderedMap';
import type { SortedMap } from '../../base/kernel/sortedMap';
import type { EventId, Micros } from '../../base/kernel/types';
import type { FailableProcessState } from '../api/processLifecycle';
import type { Release } from '../api/release';
import type { KubeObject } from '../api/types';
import type { ApiConnection, ApiResult, Informer } from '../client/apiClient';
import type { Election } from '../client/leaderElection';
import type { EventRecorder } from '../client/recorder';
import type { TokenBucket, WorkQueue } from '../client/workqueue';
import type { ManagerHosting } from '../component-base/hosting';
import type { ControllersSpec } from '../config/controllersSpec';
import type { RawManagerFlags } from '../config/managerFlagNames';
import type { ManagerFlags } from '../config/managerFlags';

export interface ControllersState
  extends FailableProcessState,
    Pick<ControllersSpec, 'line' | 'syncTime' | 'watchDelay'> {
  /** The topics of the wake-ups so far. They survive a restart. */
  readonly wakeUps?: readonly string[];
  /** Flags parsed from the command line at startup. */
  readonly flags: ManagerFlags;
  /** Node of the manager's mirror pod, or '' if it has none. */
  readonly node: string;
  /** Number of starts under earlier command lines. They do not count as restarts of this pod. */
  readonly startsOfEarlierPods: number;
  readonly startedAt: Micros;
  readonly name: string;
  readonly release: Release;
  /** Absent on a managed cluster. */
  readonly hosting?: ManagerHosting | undefined;
  readonly connection: ApiConnection;
  readonly election: Election;
  readonly recorder: EventRecorder;
  readonly controlled: OwnerIndex;
  /** Controller states by name. Empty until this replica becomes the leader. */
  readonly controllers: OrderedMap<ControllerState>;
}

/**
 * Objects of each cache, indexed by controller: the key is `UID|NAMESPACE/NAME`, or
 * `|NAMESPACE/NAME` for orphans (controller_utils.go, AddPodControllerIndexer).
 */
export type OwnerIndex = OrderedMap<SortedMap<KubeObject>>;

/** The controllers' informer caches, which may be stale. */
export interface Caches {
  readonly informers: OrderedMap<Informer>;
  readonly controlled: OwnerIndex;
}

export interface ControllerState {
  readonly queue: WorkQueue;
  /** Time of the next check for delayed keys, or 0 if none is scheduled. */
  readonly delayedKeysCheckAt: Micros;
  /**
   * For each key, the events that enqueued it since a worker last took it. A key may have to wait
   * for a free worker.
   */
  readonly because: SortedMap<AppendList<EventId>>;
  readonly workers: readonly Worker[];
  /** Controller-specific state kept between syncs, such as expectations. */
  readonly memory: unknown;
  /** Client-side rate limiter of this controller's API requests. */
  readonly throttle: TokenBucket;
  /** Number of syncs started. */
  readonly syncs: number;
}

/** States of `workerChart`. */
export type WorkerStage = 'idle' | 'syncing' | 'waiting';

export interface Worker {
  readonly stage: WorkerStage;
  /** The sync in progress, or null while the worker is idle. */
  readonly syncing: ActiveSync | null;
}

/**
 * A sync in progress for one key. Replaying it with the same inputs and responses reaches the same
 * point.
 */
export interface ActiveSync {
  readonly key: string;
  readonly number: number;
  readonly since: Micros;
  /** Start time of the sync and its inputs at that time, or null if it has not started. */
  readonly capturedInputs: {
    readonly at: Micros;
    readonly caches: Caches;
    readonly memory: unknown;
  } | null;
  /** Responses received so far, in order of arrival. */
  readonly recordedResponses: readonly RecordedResponse[];
  /** A student's moves that differ from the controller's own, by the decision's index in the sync. */
  readonly recordedMoves?: Readonly<Record<number, string>> | undefined;
}
export interface RecordedResponse {
  /** Index of the request within the sync. */
  readonly asked: number;
  readonly at: Micros;
  readonly answer: ApiResult | ExternalResponse;
  readonly caches: Caches;
}
/** Response from a service other than the API server. `code` is 0 if it did not respond. */
export type ExternalResponse = Pick<ApiResult, 'code' | 'body' | 'error'>;

/** View model of a kube-controller-manager replica. */
export interface ControllersView {
  readonly kind: 'controllers';
  /** Entity ID, such as `controllers/controller-manager`. */
  readonly id: string;
  readonly name: string;
  readonly line: RawManagerFlags;
  /** Startup error, or '' if the manager starts. */
  readonly failure: string;
  readonly status: 'running' | 'stopped' | 'paused';
  readonly isLeading: boolean;
  readonly controllers: readonly ControllerView[];
  /** The controllers that the scenario defines, whether or not they run. */
  readonly customNames?: readonly string[];
  /** Size and staleness of each informer cache. */
  readonly caches: readonly {
    readonly name: string;
    readonly objects: number;
    readonly version: string;
    /** When the informer last received data. */
    readonly heardAt: Micros;
  }[];
}
export interface ControllerView {
  /** Controller name, such as `deployment-controller`. */
  readonly name: string;
  /** Set if the scenario defines the controller. */
  readonly isCustom?: true;
  /** Keys waiting for a worker, in queue order. */
  readonly waiting: readonly string[];
  /** Keys scheduled to be requeued, with their due times. */
  readonly delayed: readonly { readonly key: string; readonly at: Micros }[];
  readonly workers: readonly { readonly stage: WorkerStage; readonly key: string }[];
}
