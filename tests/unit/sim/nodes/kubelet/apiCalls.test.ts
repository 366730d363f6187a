/** The kubelet's Lease and access reviews, and the tokens and requests of its pods. */

import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { type TokenClaims, verifyToken } from '../../../../../src/sim/kube/api/accountTokens';
import type { KubeletRequest } from '../../../../../src/sim/kube/api/podStreams';
import { type ApiResult, createConnection } from '../../../../../src/sim/kube/client/apiClient';
import { apiRequestsSchema } from '../../../../../src/sim/kube/config/apiRequestSchema';
import type { KubeletContext } from '../../../../../src/sim/nodes/host/kubeletContext';
import type { PodSnapshot } from '../../../../../src/sim/nodes/host/runtime/types';
import {
  handleReviewResponse,
  holdStreamMessage,
  reviewAccess,
} from '../../../../../src/sim/nodes/kubelet/accessReviews';
import { handleLeaseResponse, renewLease } from '../../../../../src/sim/nodes/kubelet/nodeLease';
import { createPodToken } from '../../../../../src/sim/nodes/kubelet/runtime/accountVolume';
import type { PodRun } from '../../../../../src/sim/nodes/kubelet/runtime/podRun';
import { partial } from '../../../../support/partial';

const LEASE = { spec: {} };

function createContext(): KubeletContext {
  const connection = createConnection(null, ['apiserver/a']);
  const state = {
    seed: 1,
    epoch: 0,
    release: {},
    spec: { name: 'a' },
    node: { lease: LEASE },
    connection,
  };
  const event = { id: 1, from: 'apiserver/b' };
  return { self: 'kubelet/a', now: 0, event, state, effects: [] } as unknown as KubeletContext;
}

/** Returns the result of the kubelet's latest request. */
function answerLatest(ctx: KubeletContext, code: number, body: object): ApiResult {
  const error = code < 400 ? '' : 'failed';
  return { ...ctx.state.connection.calls.at(-1), code, error, body } as unknown as ApiResult;
}

function renewWithCodes(codes: number[]): KubeletContext {
  const ctx = createContext();
  renewLease(ctx);
  for (const code of codes) handleLeaseResponse(ctx, answerLatest(ctx, code, LEASE));
  return ctx;
}

const FAILED_ROUND = [500, 500, 500, 500, 500];

test.each([
  [[200], 'PUT'],
  [[500, 200], 'PUT PUT'],
  [[409, 200, 200], 'PUT GET PUT'],
  [[...FAILED_ROUND, 200, ...FAILED_ROUND], 'PUT PUT PUT PUT PUT GET PUT PUT PUT PUT PUT'],
])(
  'a renewal with the responses %j sends %s, and the next follows in about 10 s',
  (codes, methods) => {
    const { state, effects } = renewWithCodes(codes);
    expect(state.connection.calls.map(({ request }) => request.method).join(' ')).toBe(methods);
    const { key, after } = Object(effects.at(-1));
    expect(key).toBe('lease');
    expect(after).toBeGreaterThanOrEqual(10e6);
    expect(after).toBeLessThanOrEqual(10.4e6);
  },
);

test.each([
  [0, 200_000],
  [2, 800_000],
  [6, 7_000_000],
])(
  'after %i earlier failures to read the Lease, the kubelet waits %i µs',
  (failedEnsures, after) => {
    const ctx = createContext();
    const what = { type: 'LEASE_FOUND', renewal: { failedEnsures } };
    handleLeaseResponse(ctx, {
      what,
      request: { method: 'GET' },
      code: 500,
      error: 'failed',
    } as unknown as ApiResult);
    expect(ctx.effects).toMatchObject([
      { after, body: { what: { renewal: { failedEnsures: failedEnsures + 1 } } } },
    ]);
  },
);

describe('a Lease that is not found', () => {
  function reportMissingLease(nodes: Record<string, object>): KubeletContext {
    const ctx = createContext();
    const informers = new Map([['nodes', { objects: new Map(Object.entries(nodes)) }]]);
    Object.assign(ctx.state.connection, { informers });
    Object.assign(ctx, { now: 3e6 });
    renewLease(ctx);
    // The conflict makes the kubelet read the Lease again.
    for (const code of [409, 404]) handleLeaseResponse(ctx, answerLatest(ctx, code, {}));
    return ctx;
  }

  test('is created for 40 s, with the Node as its owner', () => {
    const ctx = reportMissingLease({ a: { metadata: { uid: 'node-uid' } } });
    expect(ctx.state.connection.calls.at(-1)?.request).toMatchObject({
      method: 'POST',
      path: '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases',
      body: {
        kind: 'Lease',
        metadata: {
          name: 'a',
          namespace: 'kube-node-lease',
          ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name: 'a', uid: 'node-uid' }],
        },
        spec: {
          holderIdentity: 'a',
          leaseDurationSeconds: 40,
          renewTime: '1970-01-01T00:00:03.000000Z',
        },
      },
    });
    const created = { spec: { holderIdentity: 'a' } };
    handleLeaseResponse(ctx, answerLatest(ctx, 201, created));
    expect(ctx.state.node.lease).toBe(created);
    expect(ctx.effects.at(-1)).toMatchObject({ key: 'lease' });
  });

  test('is forgotten until the next renewal if the Node does not exist', () => {
    const { state, effects } = reportMissingLease({});
    expect(state.connection.calls.map(({ request }) => request.method)).toEqual(['PUT', 'GET']);
    expect(state.node.lease).toBeNull();
    expect(effects.at(-1)).toMatchObject({ key: 'lease' });
  });
});

test('a kubelet that never had a Lease reads it first, and tries again after 7 s', () => {
  const ctx = createContext();
  Object.assign(ctx.state.node, { lease: null });
  renewLease(ctx);
  handleLeaseResponse(ctx, answerLatest(ctx, 500, {}));
  expect(ctx.state.connection.calls.map(({ request }) => request.method)).toEqual(['GET']);
  expect(ctx.effects.at(-1)).toMatchObject({ key: 'lease', after: 7e6 });
});

function startReview(kind: string): KubeletContext {
  const ctx = createContext();
  reviewAccess(ctx, { id: 'stream', options: { kind } } as unknown as KubeletRequest, {
    user: 'ana',
    groups: [],
  });
  return ctx;
}

test.each([
  ['log', 201, 403, 'Forbidden (user=ana, verb=get, resource=nodes, subresource(s)=[proxy])'],
  [
    'exec',
    503,
    500,
    'Authorization error (user=ana, verb=create, resource=nodes, subresource=proxy)',
  ],
])(
  'a request for %s whose review gets %i without a grant is rejected with %i',
  (kind, reviewCode, code, message) => {
    const ctx = startReview(kind);
    handleReviewResponse(ctx, answerLatest(ctx, reviewCode, { status: { allowed: false } }));
    expect(ctx.effects.at(-1)).toMatchObject({
      to: 'apiserver/b',
      body: { result: { code, message } },
    });
  },
);

test('only the input of a stream under review is held back', () => {
  const ctx = startReview('exec');
  const isHeld = (id: string) => {
    const body = { type: 'ApiStreamInput', id };
    return holdStreamMessage({ ...ctx, event: { ...ctx.event, body } });
  };
  expect(['stream', 'other'].map(isHeld)).toEqual([true, false]);
});

test.each([
  [1_000, 799, { iat: 0, exp: 1_000 }],
  [1_000, 800, { iat: 800, exp: 1_800 }],
  [3_607, 5_000, { iat: 0, exp: 365 * 86_400 }],
])("a pod's token of %i s has, after %i s, the times %j", (expirationSeconds, seconds, times) => {
  const run = partial<PodRun>({
    now: seconds * 1e6,
    state: { seed: 1, epoch: 0, release: {}, spec: { name: 'a' } },
  });
  const snapshot = partial<PodSnapshot>({
    pod: { metadata: { name: 'web', namespace: 'shop', uid: 'u' }, spec: {} },
  });
  const token = createPodToken(run, snapshot, {
    path: 'token',
    audience: 'vault',
    expirationSeconds,
  });
  expect(verifyToken(token, [1]) as TokenClaims).toMatchObject({
    ...times,
    aud: ['vault'],
    sub: 'system:serviceaccount:shop:default',
  });
  expect(verifyToken(token, [2])).toBeNull();
});

test.each([
  [{ verb: 'list', every: '100ms' }, undefined],
  [{ verb: 'list', every: '$(INTERVAL)' }, undefined],
  [
    { verb: 'list', every: '99ms' },
    'write a duration of at least 100ms, or a variable such as $(INTERVAL)',
  ],
  [{ verb: 'list', atStart: false }, 'add every, such as every: 10s'],
  [{ verb: 'list', expires: '5s' }, 'add every, such as every: 10s'],
  [{ verb: 'watch', limit: 5 }, 'remove limit, which the verb watch does not use'],
  [{ verb: 'patch', body: {} }, 'add the name of the object to patch'],
  [{ verb: 'create' }, 'add a body for the verb create'],
  [{ verb: 'delete' }, undefined],
])("an image's request %j gets the error %s", (request, message) => {
  const { issues } = v.safeParse(apiRequestsSchema, [{ resource: 'pods', ...request }]);
  expect(issues?.[0].message).toBe(message);
});
