/** Runs one controller without a cluster: the test fills its caches and sees what a sync sends. */
import { expect, test } from 'vitest';
import { applyMergePatch } from '../../src/sim/base/kernel/json';
import { OrderedMap } from '../../src/sim/base/kernel/orderedMap';
import { SortedMap } from '../../src/sim/base/kernel/sortedMap';
import { decide } from '../../src/sim/base/kernel/takeover';
import { KINDS } from '../../src/sim/control-plane/apiserver/kinds';
import { getObjectKey } from '../../src/sim/kube/api/api';
import type { KubeObject } from '../../src/sim/kube/api/types';
import type { Informer, RequestOptions } from '../../src/sim/kube/client/apiClient';
import type { InformerChange } from '../../src/sim/kube/client/informer';
import { type ManagerFlags, parseManagerFlags } from '../../src/sim/kube/config/managerFlags';
import { RESOURCES, updateOwnerIndex } from '../../src/sim/kube/controller-runtime/caches';
import type {
  Controller,
  SyncContext,
  SyncEffect,
  SyncTask,
} from '../../src/sim/kube/controller-runtime/controller';
import type { Caches } from '../../src/sim/kube/controller-runtime/types';
import { EPOCH, RELEASE } from './kubeObjects';

/** What a sync did. A request is named like `PUT pods/a/status`, a call to the cloud by its name. */
export interface SyncOutcome {
  readonly writes: string[];
  /** The last body of each write. */
  readonly sent: Record<string, unknown>;
  /** The reasons of its Events. */
  readonly events: string[];
  /** The keys that it queued, with their delay in seconds: `default/web +10`. */
  readonly queued: string[];
  /** Whether the sync returned an error, after which the work queue retries the key. */
  failed: boolean;
}

export interface BenchOptions {
  /**
   * Replies by the name of a request: an error's code, a Status or a body. Any other request is
   * answered from the caches.
   */
  readonly replies?: Readonly<Record<string, number | boolean | object>>;
  /** Flags of kube-controller-manager that differ from the defaults, as parsed values. */
  readonly flags?: object;
  readonly featureGates?: Readonly<Record<string, boolean>>;
}

const DEFAULT_FLAGS = parseManagerFlags({}, RELEASE) as ManagerFlags;
const SIGNING_KEYS = { rootCa: 'the CA', tokenKey: 'key', signers: {}, maxDuration: 0 };

function createOutcome(): SyncOutcome {
  return { writes: [], sent: {}, events: [], queued: [], failed: false };
}

function getResource(object: KubeObject): string | undefined {
  return KINDS.find(({ kind }) => kind === object.kind)?.resource;
}

export class ControllerBench {
  private caches: Caches;
  private memory: unknown;
  private seconds = 0;
  private changeCount = 0;

  constructor(
    private readonly controller: Controller,
    objects: readonly KubeObject[],
    private readonly options: BenchOptions = {},
  ) {
    const informers = Object.entries({ ...RESOURCES, ...controller.privateInformers }).map(
      ([name, watch]) =>
        [name, { ...watch, objects: SortedMap.of(), hasSynced: true } as Informer] as const,
    );
    this.caches = { informers: OrderedMap.of(informers), controlled: OrderedMap.of([]) };
    this.memory = controller.memory;
    for (const object of objects) this.see(object);
  }

  /** Sets the clock. It starts at 0. */
  at(seconds: number): this {
    this.seconds = seconds;
    return this;
  }

  /** Puts an object into the caches, or takes it out. Returns the keys that this queues. */
  see(object: KubeObject, isDeleted = false): string[] {
    const outcome = createOutcome();
    const key = getObjectKey(object);
    this.changeCount += 1;
    for (const [informer, cache] of this.caches.informers) {
      if (cache.resource !== getResource(object)) continue;
      const before = cache.objects.get(key) ?? null;
      const type = isDeleted ? 'deleted' : before ? 'updated' : 'added';
      const change: InformerChange = { informer, type, object, before };
      const objects = cache.objects.withAll([[key, isDeleted ? null : object]]);
      this.caches = {
        informers: this.caches.informers.with(informer, { ...cache, objects }),
        controlled: updateOwnerIndex(this.caches.controlled, change),
      };
      const { eventHandlers, onPrivateChange } = this.controller;
      // A shared informer has a handler of its own, and the controller's private ones share one.
      const handler = informer in RESOURCES ? Object(eventHandlers)[informer] : onPrivateChange;
      const ctx = this.createContext('', outcome);
      // The getter lets a handler read the memory that it has just updated.
      handler?.(change, Object.defineProperty(ctx, 'memory', { get: () => this.memory }));
    }
    return [...new Set(outcome.queued)];
  }

  /** Syncs a key once. Its writes do not reach the caches. */
  sync(key: string): SyncOutcome {
    const outcome = createOutcome();
    this.run(this.controller.sync(this.createContext(key, outcome)), outcome);
    return outcome;
  }

  private createContext(key: string, { events, queued }: SyncOutcome): SyncContext {
    const { flags, featureGates = {} } = this.options;
    return {
      key,
      keys: SIGNING_KEYS,
      release: { ...RELEASE, featureGates },
      epoch: EPOCH,
      now: this.seconds * 1e6,
      event: this.changeCount,
      flags: { ...DEFAULT_FLAGS, ...flags },
      caches: this.caches,
      latestCaches: this.caches,
      memory: this.memory,
      recorder: null,
      updateMemory: (change) => {
        this.memory = change(this.memory);
      },
      enqueue: (item, after = 0) => queued.push(after === 0 ? item : `${item} +${after / 1e6}`),
      enqueueRateLimited: () => queued.push(`${key} +backoff`),
      recordEvent: (_object, _type, reason) => events.push(reason),
      note: () => undefined,
      decide,
      startInformer: () => undefined,
    };
  }

  /** Steps through a sync, and answers each of its effects at once. */
  private run(task: SyncTask<unknown>, outcome: SyncOutcome): unknown {
    let step = task.next();
    while (!step.done) {
      if (step.value.type === 'fail') {
        outcome.failed = true;
        return undefined;
      }
      step = task.next(this.perform(step.value, outcome));
    }
    return step.value;
  }

  /** Records an effect in the outcome, and returns the reply that the sync receives. */
  private perform(effect: Exclude<SyncEffect, { type: 'fail' }>, outcome: SyncOutcome): unknown {
    if (effect.type === 'together') return effect.tasks.map((task) => this.run(task, outcome));
    const { name, isRead, body, reply } =
      effect.type === 'ask' ? this.serve(effect.request) : describeCloudCall(effect.question);
    if (!isRead) {
      outcome.writes.push(name);
      outcome.sent[name] = body;
    }
    const answer = this.options.replies?.[name] ?? reply;
    const status = typeof answer === 'number' ? { kind: 'Status', code: answer } : Object(answer);
    return status.kind === 'Status'
      ? { code: status.code, error: status.message ?? `error ${status.code}`, body: status }
      : { code: 200, error: '', body: answer };
  }

  /** Names a request, and makes up the reply of an API server that holds the cached objects. */
  private serve({ method, path, body }: RequestOptions) {
    // Drops the API group, the namespace and the query, which leaves `pods/a/status`.
    const target = path.replace(
      /^\/(api|apis\/[^/]+)\/v\w+\/(namespaces\/[^/]+\/(?!status|finalize))?|\?.*/g,
      '',
    );
    const [resource, name] = target.split('/');
    const cache = this.caches.informers.values().find((item) => item.resource === resource);
    const items = [...(cache?.objects.values() ?? [])];
    const found = items.find(({ metadata }) => metadata.name === name);
    const { metadata } = Object(body);
    const createdName = method === 'POST' && metadata?.name ? `/${metadata.name}` : '';
    const reply = {
      GET: name === undefined ? { items } : (found ?? 404),
      DELETE: name === undefined ? { items } : (found ?? 404),
      POST: { status: {}, ...Object(body), metadata: { name: 'new', uid: 'uid-new', ...metadata } },
      PUT: body,
      PATCH: applyMergePatch(found, body),
    }[method as string];
    return { name: `${method} ${target}${createdName}`, isRead: method === 'GET', body, reply };
  }
}

/** The same as `serve` for a call to the cloud, whose default reply is its own argument. */
function describeCloudCall(question: { readonly call?: string; readonly given?: unknown }) {
  const { call: name = '', given: body } = question;
  return { name, isRead: /^(Get|List|Instance)/.test(name), body, reply: body };
}

/**
 * `objects` fill the caches. `expected` is the list of writes of a sync that succeeds, or a part of
 * the outcome.
 */
type SyncCase = readonly [
  rule: string,
  objects: readonly KubeObject[],
  expected: readonly string[] | Partial<SyncOutcome>,
  options?: BenchOptions,
];

/**
 * Declares a test for each case, in which the controller syncs the key. If it only writes a status,
 * a second sync that sees this status must write nothing.
 */
export function testSyncs(
  controller: Controller,
  key: string,
  cases: readonly SyncCase[],
  shared: BenchOptions = {},
): void {
  for (const [rule, objects, expected, options] of cases)
    test(rule, () => {
      const replies = { ...shared.replies, ...options?.replies };
      const bench = new ControllerBench(controller, objects, { ...shared, ...options, replies });
      const outcome = bench.sync(key);
      expect(outcome).toMatchObject(
        Array.isArray(expected) ? { writes: expected, failed: false } : expected,
      );
      const [write = '', ...others] = outcome.writes;
      const writesOnlyStatus = others.length === 0 && /^PUT .*status$/.test(write);
      const isStored = !outcome.failed && !(write in replies);
      if (!writesOnlyStatus || !isStored) return;
      bench.see(outcome.sent[write] as KubeObject);
      expect(bench.sync(key).writes, 'the second sync').toEqual([]);
    });
}

/** `objects` fill the caches. `change` is an object that is then added, updated or deleted. */
type ChangeCase = readonly [
  rule: string,
  objects: readonly KubeObject[],
  change: KubeObject | { readonly deleted: KubeObject },
  queued: readonly string[],
];

/** Declares a test for each case, in which the controller sees one change and queues keys. */
export function testChanges(controller: Controller, cases: readonly ChangeCase[]): void {
  for (const [rule, objects, change, queued] of cases)
    test(rule, () => {
      const bench = new ControllerBench(controller, objects);
      const keys = 'deleted' in change ? bench.see(change.deleted, true) : bench.see(change);
      expect(keys).toEqual(queued);
    });
}

/** Matches an object without this field. */
export function lacking(field: string): unknown {
  return expect.not.objectContaining({ [field]: expect.anything() });
}
