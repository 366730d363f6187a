/** The API server's CPU, its samples, and the work that it charges to clients. */

import { expect, test } from 'vitest';
import { SortedMap } from '../../../../../../src/sim/base/kernel/sortedMap';
import { startBatch } from '../../../../../../src/sim/control-plane/apiserver/load/batches';
import { recordDemand } from '../../../../../../src/sim/control-plane/apiserver/load/demands';
import {
  advanceLoad,
  cancelJob,
  createLoad,
  getActiveLoad,
  startJob,
  takeFinishedJobs,
} from '../../../../../../src/sim/control-plane/apiserver/load/processor';
import { compileCostSettings } from '../../../../../../src/sim/control-plane/apiserver/load/schema';
import type { LoadSettings } from '../../../../../../src/sim/control-plane/apiserver/load/types';
import {
  isFillingCache,
  sampleUsage,
  startCacheFill,
  withCosts,
} from '../../../../../../src/sim/control-plane/apiserver/load/usage';
import { chargeWatchEvents } from '../../../../../../src/sim/control-plane/apiserver/load/watchEvents';
import type { ApiServerContext } from '../../../../../../src/sim/control-plane/apiserver/server/etcdClient';
import type {
  ApiServerState,
  InFlightRequest,
  Watcher,
} from '../../../../../../src/sim/control-plane/apiserver/types';
import type { WatchedChange } from '../../../../../../src/sim/kube/api/api';
import type { KubeObject } from '../../../../../../src/sim/kube/api/types';
import { partial } from '../../../../../support/partial';

const MEBIBYTE = 2 ** 20;
const SETTINGS: LoadSettings = {
  from: 0,
  milliCpu: 2_000,
  bytes: 512 * MEBIBYTE,
  workers: [],
  standsFor: { worker: 1, objects: [] },
};

function createContext(settings = SETTINGS) {
  const cache = { isReady: true, objects: SortedMap.of<KubeObject>() };
  const state = partial<ApiServerState>({ load: createLoad(settings), cache });
  return partial<ApiServerContext & { now: number }>({
    self: 'apiserver/a',
    now: 0,
    state,
    effects: [],
  });
}

function addJob(ctx: ApiServerContext, id: string, threads: number, cpuMicros: number, bytes = 0) {
  startJob(ctx, { id, threads, copies: 1 }, { cpuMicros, bytes });
}

test.each([
  [1, 800],
  [2, 400],
  [8, 400],
])('on two cores, 800 µs of work in %i threads end after %i µs', (threads, after) => {
  const ctx = createContext();
  addJob(ctx, 'a', threads, 800);
  expect(ctx.effects).toMatchObject([{ key: 'cpu', after }]);
});

test('the shortest job ends first, and a canceled one never', () => {
  const ctx = createContext();
  addJob(ctx, 'long', 1, 900);
  addJob(ctx, 'short', 1, 100);
  expect(ctx.effects.at(-1)).toMatchObject({ after: 100 });
  ctx.now = 100;
  expect(takeFinishedJobs(ctx)).toMatchObject([{ id: 'short' }]);
  expect(ctx.effects.at(-1)).toMatchObject({ after: 800 });
  cancelJob(ctx, 'long');
  expect(ctx.state.load?.jobs).toEqual([]);
});

test("a job's memory grows evenly, and its threads wait for a core", () => {
  const job = { id: 'a', threads: 4, copies: 1, startsAt: 0, endsAt: 200, bytes: 1_000 };
  const load = advanceLoad({ ...createLoad(SETTINGS), jobs: [job] }, 100);
  expect(load).toMatchObject({ cpuMicros: 200, runnableMicros: 400, peakBytes: 250 });
});

test('costs begin at the time that the settings give', () => {
  const ctx = createContext({ ...SETTINGS, from: 5 });
  expect(getActiveLoad(ctx)).toBeUndefined();
  expect(getActiveLoad({ ...ctx, now: 5 })).toBeDefined();
  expect(withCosts(ctx.state, 2)[0].load?.settings.from).toBe(2);
  expect(withCosts(ctx.state, 9)[0].load?.settings.from).toBe(5);
});

test('only a running server starts sampling when costs are turned on', () => {
  expect(withCosts(partial<ApiServerState>({ status: 'running' }), 0)[1]).toHaveLength(1);
  expect(withCosts(partial<ApiServerState>({ status: 'stopped' }), 0)[1]).toEqual([]);
});

test('a setting that is left out has its default', () => {
  expect(compileCostSettings({ cpu: '500m' })).toEqual({
    from: 10e6,
    milliCpu: 500,
    bytes: 2 ** 33,
  });
  expect(compileCostSettings({ from: 0, memory: '1Gi' })).toEqual({
    from: 0,
    milliCpu: 4_000,
    bytes: 2 ** 30,
  });
});

/** Runs one second of work in each thread, and samples the usage after one second. */
function sampleAfterWork(threads: number, bytes = 0) {
  const ctx = createContext();
  addJob(ctx, 'a', threads, threads * 1e6, bytes);
  ctx.now = 1e6;
  sampleUsage(ctx);
  return ctx.state.load;
}

test('a sample finds the server saturated only if it uses its whole CPU', () => {
  expect(sampleAfterWork(1)).toMatchObject({
    usage: { milliCpu: 1_000 },
    slowdown: 1,
    saturatedSince: null,
  });
  expect(sampleAfterWork(8)).toMatchObject({
    usage: { milliCpu: 2_000 },
    slowdown: 4,
    saturatedSince: 1e6,
  });
});

test('a managed server is killed when its idle 250 Mi and its work exceed its 512 Mi', () => {
  expect(sampleAfterWork(1, 262 * MEBIBYTE)?.killedAt).toBeUndefined();
  expect(sampleAfterWork(1, 263 * MEBIBYTE)?.killedAt).toBe(1e6);
});

test('a starting server fills its cache in four threads, and then holds that memory', () => {
  const objects = [{ kind: 'ConfigMap', count: 100_000 }];
  const ctx = createContext({ ...SETTINGS, standsFor: { worker: 1, objects } });
  const stored = partial<KubeObject>({ kind: 'ConfigMap', metadata: { name: 'a' } });
  const cache = { ...ctx.state.cache, objects: ctx.state.cache.objects.with('a', stored) };
  ctx.state = { ...ctx.state, cache };
  startCacheFill(ctx);
  expect(ctx.state.load?.jobs).toMatchObject([{ threads: 4 }]);
  expect(isFillingCache(ctx.state)).toBe(true);
  ctx.now = 60e6;
  takeFinishedJobs(ctx);
  expect(isFillingCache(ctx.state)).toBe(false);
  // The first sample still has the job's peak.
  sampleUsage(ctx);
  sampleUsage(ctx);
  const { cacheBytes = 0, usage } = ctx.state.load ?? {};
  expect(cacheBytes).toBeGreaterThan(100_000 * JSON.stringify(stored).length);
  expect(usage?.bytes).toBe(Math.round(cacheBytes / MEBIBYTE) * MEBIBYTE);
});

test("a user's demands add up, and only the eight largest users are kept", () => {
  const ctx = createContext();
  const record = (user: string, cpuMicros: number, request = 'list pods') =>
    recordDemand(ctx, { user, cpuMicros, request, pod: '', client: '', bytes: 0 });
  for (let i = 1; i <= 9; i += 1) record(`user-${i}`, i);
  record('user-2', 9_998);
  record('user-2', 1, 'a request too small to be recorded');
  expect(ctx.state.load?.demands).toHaveLength(8);
  expect(ctx.state.load?.demands[0]).toMatchObject({
    user: 'user-2',
    cpuMicros: 10_000,
    request: 'list pods',
  });
  expect(ctx.state.load?.demands.at(-1)?.user).toBe('user-3');
});

test.each([
  [1e6, 2],
  [50_000, 10],
  [1_000, 40],
])('of 40 copies of %i µs on two seats, one batch of 250 ms serves %i', (cpuMicros, copies) => {
  const ctx = createContext();
  const request = partial<InFlightRequest>({
    request: { id: 'r' },
    info: { verb: 'list' },
    flow: { seatedCopies: 2 },
    cost: { copies: 40, cpuMicros, bytes: 7, progress: 'waiting' },
  });
  expect(startBatch(ctx, request)?.cost?.progress).toBe('running');
  expect(ctx.state.load?.jobs).toMatchObject([{ threads: 2, copies, bytes: 14 }]);
});

test.each([
  ['', 50],
  ['spec.nodeName!=a', 50],
  ['spec.nodeName=', 50],
  ['spec.nodeName=a', 1],
  ['status.phase=Running,metadata.name==a', 1],
])('of 50 watchers that select "%s", a change reaches %i', (fieldSelector, events) => {
  const ctx = createContext();
  const watcher = partial<Watcher>({ id: 'w', weight: 50, info: { query: { fieldSelector } } });
  chargeWatchEvents(ctx, watcher, [
    partial<WatchedChange>({ object: { kind: 'ConfigMap', metadata: {} } }),
  ]);
  expect(ctx.state.load?.jobs).toMatchObject([{ threads: events, bytes: events * 100 }]);
});
