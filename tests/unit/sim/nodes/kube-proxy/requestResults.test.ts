/** What curl gets from the API server, and how the requests of a Service's users are counted. */

import { expect, test } from 'vitest';
import type { HttpClient } from '../../../../../src/sim/kube/component-base/networkRequests';
import type {
  RequestRecord,
  RequestResult,
  TrafficState,
  UserTraffic,
} from '../../../../../src/sim/nodes/host/serviceTypes';
import {
  type HttpRequest,
  toApiCall,
  toCredentials,
  toDirectReply,
  toReply,
} from '../../../../../src/sim/nodes/kube-proxy/apiCalls';
import { getUserOutcome, withUserRequest } from '../../../../../src/sim/nodes/kube-proxy/users';
import { partial } from '../../../../support/partial';

test.each([
  ['GET', '/api/v1/pods?watch=false', { method: 'GET', retries: 0 }],
  ['GET', '/api/v1/pods?limit=1&watch=1', { kind: 'unsimulated' }],
  ['POST', '/api/v1/namespaces/a/pods/b/exec', { kind: 'unsimulated' }],
  ['BREW', '/api', { kind: 'unsimulated' }],
])('%s %s becomes %j', (method, path, expected) => {
  expect(toApiCall(partial<HttpRequest>({ method, path }))).toMatchObject(expected);
});

test('a client without a certificate sends its token, or is anonymous', () => {
  const withToken = (token: string) =>
    toCredentials(partial<HttpClient>({ certificate: '', key: '', token }));
  expect(withToken('abc')).toEqual({ token: 'abc' });
  expect(withToken('')).toBeNull();
});

test.each([
  [
    'x509: certificate has expired',
    { kind: 'refused', certificateProblem: 'certificate has expired' },
  ],
  [
    'x509: certificate signed by unknown authority',
    { certificateProblem: 'unable to get local issuer certificate' },
  ],
  [
    'x509: certificate is valid for a, not api',
    { certificateProblem: expect.stringMatching(/hostname 'api'$/) },
  ],
  ['context deadline exceeded', { kind: 'timeout' }],
  ['connect: connection refused', { kind: 'refused' }],
])('curl reports the error "%s" in its own way', (error, expected) => {
  const request = partial<HttpRequest>({ hostHeader: 'api:6443' });
  expect(toDirectReply(request, { code: 0, body: null, error })).toMatchObject(expected);
});

test('an object is sent as indented JSON, and a text as it is', () => {
  expect(
    toReply({ code: 429, body: { a: 1 }, error: '', headers: { 'retry-after': '1' } }),
  ).toEqual({
    kind: 'response',
    status: 429,
    body: '{\n  "a": 1\n}',
    headers: { 'Content-Type': 'application/json', 'Retry-After': '1' },
  });
  expect(toReply({ code: 200, body: 'ok', error: '' })).toMatchObject({
    body: 'ok',
    headers: { 'Content-Type': 'text/plain; charset=utf-8' },
  });
});

/** Each request stands for ten, and ends at one of the given seconds. */
function summarizeUsers(seconds: number[], failedSeconds: number[], rate = 1) {
  let users: UserTraffic | undefined;
  for (const second of seconds) {
    const outcome = failedSeconds.includes(second) ? 'refused' : 'served';
    const result = { outcome, at: second * 1e6 } as RequestResult;
    users = withUserRequest(users, partial<RequestRecord>({ weight: 10 }), result);
  }
  const traffic = partial<TrafficState>({
    loads: { web: { rate, weight: 10 } },
    services: { web: { users } },
  });
  return getUserOutcome(traffic, 'web', Math.max(...seconds) * 1e6);
}

test.each([
  [
    'all are served',
    [0, 0.5, 2.5],
    [],
    { served: 30, rate: 10, servedFor: 2, successPercent: 100 },
  ],
  ['one fails', [0, 1, 2], [0], { served: 20, failed: 10, servedFor: 1, successPercent: 66 }],
  ['the last one fails', [0, 1, 2], [2], { servedFor: 0 }],
  ['they pause for 3 s', [0, 3, 4], [], { servedFor: 1 }],
  ['one failed 9 s ago', [0, 9], [0], { successPercent: 50 }],
  ['one failed 10 s ago', [0, 10], [0], { failed: 10, successPercent: 100 }],
])("the users' requests when %s", (_case, seconds, failedSeconds, expected) => {
  expect(summarizeUsers(seconds, failedSeconds)).toMatchObject(expected);
});

test('a load that has stopped serves no users', () => {
  expect(summarizeUsers([0, 1], [], 0)).toMatchObject({ servedFor: 0, successPercent: 0 });
});
