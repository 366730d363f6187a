/** Labels follow apiserver pkg/endpoints/metrics, and the dumps apf_controller_debug.go. */

import { expect, test } from 'vitest';
import {
  listDispatched,
  listFlowGauges,
  listInFlightByKind,
  listResponseCounts,
} from '../../../../../../src/sim/control-plane/apiserver/metrics/serverReadings';
import {
  countDeparture,
  countEtcdCall,
  countResponse,
  EMPTY_COUNTERS,
} from '../../../../../../src/sim/control-plane/apiserver/server/counters';
import type { ApiServerContext } from '../../../../../../src/sim/control-plane/apiserver/server/etcdClient';
import { formatFairnessDump } from '../../../../../../src/sim/control-plane/apiserver/server/fairnessDumps';
import { APPLY_PATCH_TYPE } from '../../../../../../src/sim/control-plane/apiserver/server/mediaTypes';
import { parseRequestInfo } from '../../../../../../src/sim/control-plane/apiserver/server/requestInfo';
import { formatZPage } from '../../../../../../src/sim/control-plane/apiserver/server/zPages';
import type {
  ApiServerState,
  EtcdCall,
  InFlightRequest,
} from '../../../../../../src/sim/control-plane/apiserver/types';
import type { Method } from '../../../../../../src/sim/kube/api/api';
import { partial } from '../../../../../support/partial';

const PODS = '/api/v1/namespaces/default/pods';
const FLOW = { schema: 'agents', level: 'low', queue: 1 };

const createContext = () =>
  partial<ApiServerContext>({ now: 900, state: { counters: EMPTY_COUNTERS } });

/** A request that has reached its handler. */
function createRequest(method: Method, path: string, fields: object = {}): InFlightRequest {
  const request = { method, path, headers: { 'content-type': APPLY_PATCH_TYPE } };
  const info = parseRequestInfo(request);
  return partial<InFlightRequest>({
    request,
    info,
    since: 0,
    kind: {},
    existing: null,
    flow: FLOW,
    ...fields,
  });
}

test.each([
  ['GET', '/api/v1/pods', { verb: 'LIST', scope: 'cluster', component: 'apiserver' }],
  ['GET', PODS, { verb: 'LIST', scope: 'namespace' }],
  ['GET', `${PODS}/a/log`, { verb: 'CONNECT', scope: 'resource', subresource: 'log' }],
  ['POST', `${PODS}?dryRun=All`, { verb: 'POST', scope: 'resource', dry_run: 'All' }],
  ['PATCH', `${PODS}/a?dryRun=yes`, { verb: 'APPLY', dry_run: 'invalid' }],
  ['GET', '/readyz', { verb: 'GET', scope: '', component: '', subresource: '/readyz' }],
] as const)('%s %s is counted as %j', (method, path, labels) => {
  const ctx = createContext();
  countResponse(ctx, createRequest(method, path), { code: 200 });
  expect(ctx.state.counters.responses).toMatchObject([
    { labels, value: { count: 1, sumMicros: 900 } },
  ]);
});

test('a request that is rejected before its handler is not among the responses', () => {
  const ctx = createContext();
  countResponse(ctx, createRequest('GET', PODS, { kind: null }), { code: 403 });
  expect(ctx.state.counters).toMatchObject({ responses: [], dispatched: [{ value: 1 }] });
});

test('the copies that get 429 are terminated, and those that ran before count as served', () => {
  const ctx = createContext();
  const request = createRequest('GET', PODS, { cost: { copies: 3, served: 2 } });
  countResponse(ctx, request, { code: 429, rejectedFor: 'queue-full' });
  expect(ctx.state.counters.rejected).toMatchObject([
    { labels: { reason: 'queue-full' }, value: 3 },
  ]);
  expect(listResponseCounts(ctx.state)).toMatchObject([
    { labels: { code: '200' }, value: 2 },
    { labels: { code: '429' }, value: 3 },
  ]);
});

test('a request that times out in its handler is terminated, but counted only once', () => {
  const ctx = createContext();
  countResponse(ctx, createRequest('GET', PODS), { code: 504, hasTimedOut: true });
  expect(ctx.state.counters.terminations).toHaveLength(1);
  expect(listResponseCounts(ctx.state)).toHaveLength(1);
});

test('the time in queues and webhooks is taken out of the SLI histogram', () => {
  const ctx = createContext();
  countResponse(ctx, createRequest('GET', PODS, { dispatchedAt: 100, webhookMicros: 200 }), {
    code: 200,
  });
  expect(ctx.state.counters.sliCorrections).toMatchObject([
    { value: { count: 0, sumMicros: -300 } },
  ]);
});

test('a client that hangs up in the queue counts as timed out', () => {
  const ctx = createContext();
  countDeparture(ctx, createRequest('GET', PODS, { stage: 'fairness' }));
  expect(ctx.state.counters).toMatchObject({
    dispatched: [],
    rejected: [{ labels: { reason: 'time-out' } }],
  });
});

const toTxn = (op: string) => ({ kv: { op: 'txn', success: [{ op }] } });

test.each([
  ['GET', { what: 'page' }, { operation: 'list', resource: 'pods' }],
  [
    'POST',
    { what: 'namespace', kv: { op: 'range' } },
    { operation: 'get', resource: 'namespaces' },
  ],
  ['POST', toTxn('put'), { operation: 'create' }],
  ['PUT', toTxn('put'), { operation: 'update' }],
  ['DELETE', toTxn('delete'), { operation: 'delete' }],
] as const)("a %s request's call %j is counted as %j", (method, call, labels) => {
  const ctx = createContext();
  countEtcdCall(ctx, createRequest(method, PODS), { since: 800, ...call } as unknown as EtcdCall);
  expect(ctx.state.counters.etcdCalls).toMatchObject([{ labels, value: { sumMicros: 100 } }]);
});

/** One write waits, while three lists run on six seats. */
const BUSY_SERVER = partial<ApiServerState>({
  epoch: 0,
  options: { 'enable-priority-and-fairness': true },
  counters: EMPTY_COUNTERS,
  occupancyByLevel: {},
  fairness: {
    levels: [
      { name: 'low', queuing: { queues: 2 } },
      { name: 'exempt', queuing: null },
    ],
  },
  inFlight: [
    createRequest('POST', PODS, { stage: 'fairness' }),
    createRequest('GET', PODS, { flow: { ...FLOW, seatedCopies: 3, seatsPerCopy: 2, seats: 6 } }),
  ],
});

test('the gauges tell waiting requests from executing ones', () => {
  const { inQueue, seats } = listFlowGauges(BUSY_SERVER);
  expect(inQueue.map(({ value }) => value)).toEqual([0, 1]);
  expect(seats.map(({ value }) => value)).toEqual([0, 6]);
  expect(listDispatched(BUSY_SERVER)).toMatchObject([{ value: 3 }]);
  expect(listInFlightByKind(BUSY_SERVER)).toEqual([
    { labels: { request_kind: 'mutating' }, value: 0 },
    { labels: { request_kind: 'readOnly' }, value: 3 },
  ]);
});

/** Returns the rows below the header, without their padding. */
function readDump(name: string): string[] | undefined {
  const info = parseRequestInfo({
    method: 'GET',
    path: `/debug/api_priority_and_fairness/${name}`,
  });
  return formatFairnessDump(BUSY_SERVER, info)?.replaceAll(' ', '').trim().split('\n').slice(1);
}

test('the dumps show each level, each queue and each request', () => {
  expect(readDump('dump_priority_levels')).toEqual([
    'exempt,0,true,false,0,0,0,0,0,0',
    'low,1,false,false,1,3,3,0,0,0',
  ]);
  expect(readDump('dump_queues')).toEqual([
    'low,0,0,0,0,0.00000000ss,0,0,0.00000000ss',
    'low,1,1,3,6,0.00000000ss,1,1,0.00300000ss',
  ]);
  expect(readDump('dump_requests')).toEqual([
    'low,agents,1,0,,1970-01-01T00:00:00Z,1,0,0s,0001-01-01T00:00:00Z',
    'low,agents,1,-1,,1970-01-01T00:00:00Z,2,0,0s,1970-01-01T00:00:00Z',
  ]);
});

test('/statusz exists from 1.36, and counts the time since the start', () => {
  const read = (minor: number) => {
    const state = {
      release: { minor, patch: 2, featureGates: {} },
      epoch: 0,
      counters: { startedAt: 10e6 },
    };
    return formatZPage(partial<ApiServerContext>({ now: 3_735e6, state }), '/statusz');
  };
  expect(read(35)).toBeNull();
  expect(read(36)).toContain(
    'Up: 1 hr 02 min 05 sec\nBinary version: 1.36.2\nEmulation version: 1.36\n',
  );
});
