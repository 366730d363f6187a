/**
 * What a controller is written with: its definition, its contexts and the effects that a sync
 * yields.
 */

import type { NoteData } from '../../base/kernel/noteFields';
import type { decide } from '../../base/kernel/takeover';
import type { Body, EntityId, EventId, Micros } from '../../base/kernel/types';
import type { ManagerKeys } from '../api/managedKeys';
import type { ClusterEnvironment } from '../api/release';
import type { KubeObject, ObjectReference, Status } from '../api/types';
import type { WakeUp } from '../api/wakeUp';
import type { ApiResult, InformerOptions, RequestOptions } from '../client/apiClient';
import type { InformerChange } from '../client/informer';
import type { RateLimiter } from '../client/workqueue';
import type { ManagerFlags, NumberFlag } from '../config/managerFlags';
import type { CachedTypes, CacheName } from './caches';
import type { ReconcileRecorder } from './reconcileRecord';
import type { Caches, ExternalResponse } from './types';

/** Definition of a controller. `M` is the type of its memory. */
export interface Controller<M = unknown> {
  /** Name in `--controllers` and in its Events, such as `deployment-controller`. */
  readonly name: string;
  /** Its service account in kube-system, if that differs from `name`. '' = it uses the manager's identity. */
  readonly account?: string;
  /**
   * RBAC rules for a controller that Kubernetes does not have, written as in `bootstrapPolicy.json`. The API server
   * creates the account, a ClusterRole and its binding. Upstream controllers already have theirs.
   */
  readonly rules?: readonly string[];
  /** Source component of its Events, if that differs from `name`. */
  readonly eventSource?: string;
  /** The controller starts only if this flag is set, regardless of --controllers. */
  readonly requiredFlag?: 'allocate-node-cidrs';
  /** The controller and its informers start only once the process has had this wake-up. */
  readonly wakesOn?: WakeUp['topic'];
  /** If set, `PERIODIC_KEY` is synced at startup and again this long after each such sync. */
  readonly period?: NumberSetting;
  /** Number of keys synced concurrently, or the flag that sets it. */
  readonly workers: NumberSetting;
  /** After this many consecutive failures a key is dropped until the next change. */
  readonly retries: number;
  readonly limiter?: RateLimiter;
  /** Factors applied to --kube-api-qps and --kube-api-burst for this controller's client. */
  readonly rateLimitMultiplier?: { readonly qps: number; readonly burst: number };
  /** Initial memory. */
  readonly memory: M;
  /** Change handlers, by the name of the shared cache to watch. */
  readonly eventHandlers: {
    readonly [C in CacheName]?: (
      change: InformerChange<CachedTypes[C]>,
      ctx: ControllerContext<M>,
    ) => void;
  };
  /** While this cache is empty, no change of a pod concerns the controller, so it is not notified. */
  readonly ignoresPodsWithout?: CacheName;
  /** Informers that start with this controller and are not shared, by name. */
  readonly privateInformers?: Readonly<Record<string, InformerOptions>>;
  /** Handles changes from private informers and from informers that a sync has started. */
  readonly onPrivateChange?: (change: InformerChange, ctx: ControllerContext<M>) => void;
  /** Whether the workers must wait for a private informer. */
  readonly isWaitingForPrivateInformers?: (ctx: ControllerContext<M>) => boolean;
  /** Shared caches that it reads without handling their changes. */
  readonly readOnlyCaches?: readonly CacheName[];
  sync(ctx: SyncContext<M>): SyncTask;
}

/** A number, a flag name, or a function that reads a flag of a different manager. */
export type NumberSetting = number | NumberFlag | ((flags: ManagerFlags) => number);

/** Queue key of a periodic sync. No object can have this key. */
export const PERIODIC_KEY = '*';

/** Erases the memory type, so that each controller's types stay local to it. */
export function defineController<M>(definition: Controller<M>): Controller {
  return definition as unknown as Controller;
}

/** What a controller's event handlers can read and do. */
export interface ControllerContext<M = unknown> extends ClusterEnvironment {
  /** Flags by their real names, such as `flags['node-monitor-period']`. */
  readonly flags: ManagerFlags;
  readonly now: Micros;
  /** The current event. Use it only to record the cause of a later decision. */
  readonly event: EventId;
  readonly caches: Caches;
  readonly memory: M;
  updateMemory(change: (memory: M) => M): void;
  /** Adds a key to this controller's queue, now or after a delay. */
  enqueue(key: string, after?: Micros): void;
}

/** What a sync can read and do. Caches and memory are snapshots from the start of the sync. */
export interface SyncContext<M = unknown> extends ControllerContext<M> {
  readonly key: string;
  readonly keys: ManagerKeys;
  /** Set only in the replay that records a reconcile's path (see `recordReconciles`). */
  readonly recorder: ReconcileRecorder | null;
  /** The caches as of the latest response, for a sync that reads them again. */
  readonly latestCaches: Caches;
  /** Records a Kubernetes Event about an object, with the controller as its source. */
  recordEvent(
    object: KubeObject | ObjectReference,
    type: 'Normal' | 'Warning',
    reason: string,
    message: string,
  ): void;
  /** Adds a note to the trace. `cause` is an earlier event that led to it. */
  note<Reason extends string>(
    reason: Reason,
    data: NoteData<Reason, 'controller'>,
    cause?: EventId,
  ): void;
  /** Starts an informer unless one with this name exists. */
  startInformer(name: string, watchSpec: InformerOptions): void;
  /** Requeues the current key with a backoff that grows until a sync succeeds. */
  enqueueRateLimited(): void;
  /** The kernel's `decide`, with the same answer when the sync is replayed. */
  readonly decide: typeof decide;
}

/** A sync or a part of one, written as a generator of effects. */
export type SyncTask<T = void> = Generator<SyncEffect, T, unknown>;
export type SyncEffect =
  | { readonly type: 'ask'; readonly request: RequestOptions; readonly after?: Micros }
  | {
      readonly type: 'party';
      readonly to: EntityId;
      /** `call` names the method, if one message type serves several. */
      readonly question: Body & { readonly call?: string };
      readonly timeout: Micros;
    }
  | { readonly type: 'together'; readonly tasks: readonly SyncTask<unknown>[] }
  | { readonly type: 'fail'; readonly error: string; readonly isFinal: boolean };

export function* callApi(request: RequestOptions): SyncTask<ApiResult> {
  // The runner resumes the generator with the response.
  return (yield { type: 'ask', request }) as ApiResult;
}

/**
 * Sends a request of a loop that retries within one sync, after `failures` failed attempts. A real
 * loop waits for `pause` before every retry (client-go util/retry). Here the first retry is
 * immediate, because one conflict is part of ordinary work and should not slow a lesson down.
 */
export function* callApiWithBackoff(
  request: RequestOptions,
  failures: number,
  pause: Micros,
): SyncTask<ApiResult> {
  return (yield { type: 'ask', request, after: failures > 1 ? pause : 0 }) as ApiResult;
}

/**
 * Sends a request to a service other than the API server. The request gets a `ticket`, which the
 * reply must include.
 */
export function* callExternalService(
  to: EntityId,
  question: Body,
  timeout: Micros,
): SyncTask<ExternalResponse> {
  return (yield { type: 'party', to, question, timeout }) as ExternalResponse;
}

export interface ExternalReply extends Body, ExternalResponse {
  readonly ticket: SyncRequestTag & { readonly starts: number };
}

/** Runs tasks concurrently and resumes when all have finished. */
export function* runConcurrently<T>(tasks: readonly SyncTask<T>[]): SyncTask<T[]> {
  return (yield { type: 'together', tasks }) as T[]; // one result per task
}

/**
 * Ends the sync with an error, to be retried unless `isFinal` is set. Do not call it inside
 * `runConcurrently`.
 */
export function* failSync(error: string, isFinal = false): SyncTask<never> {
  yield { type: 'fail', error, isFinal };
  throw new Error('nobody goes on with a sync that has failed');
}

/** Returns the response body, or fails the sync if the response is an error. */
export function* unwrapResponse<O>({
  error,
  body,
}: Pick<ApiResult, 'error' | 'body'>): SyncTask<O> {
  if (error !== '') yield* failSync(error, isNamespaceTerminatingError(body));
  return body as O;
}

/** Nothing can be created in a terminating namespace, so a retry is pointless. */
export function isNamespaceTerminatingError(body: unknown): boolean {
  const causes = (body as Status | null)?.details?.causes ?? [];
  return causes.some(({ reason }) => reason === 'NamespaceTerminating');
}

/** Body of a controller's timer or request. */
export interface ControllerBody extends Body {
  readonly controller: string;
}
export interface SyncBody extends ControllerBody {
  readonly type: 'SYNC';
  readonly worker: number;
  readonly number: number;
}
/** Identifies the sync and the request (index `asked`) that a response belongs to. */
export interface SyncRequestTag extends SyncBody {
  readonly asked: number;
}
