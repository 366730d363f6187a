import { expect, test } from 'vitest';
import { STORE_PRESETS } from '../../../../src/sim/databases/presets';
import { countResponses } from '../../../../src/sim/databases/protocols/leaderless/takenOver';
import { getRequestOptions } from '../../../../src/sim/databases/requestOptions';
import { type UserClientState, userClient } from '../../../../src/sim/databases/runtime/userClient';
import type { LaneSpec } from '../../../../src/sim/kube/config/consistencySpec';
import { createEvent } from '../../../support/events';

const CLIENT = 'lab/store/u1';
const FIRST_REQUEST = `${CLIENT}#0`;

function getLane(preset: string): LaneSpec {
  const { protocol } = STORE_PRESETS.find(({ id }) => id === preset) ?? {};
  return { name: 'store', preset, protocol } as LaneSpec;
}

const sendWrite = (option = '') => ({
  type: 'SEND',
  operation: { op: 'put', key: 'x', value: '7' },
  option,
  timeout: 5_000,
});
const respond = (fields: object) => ({
  type: 'Response',
  id: FIRST_REQUEST,
  value: null,
  ...fields,
});
const TIMEOUT = { type: 'GIVE_UP', id: FIRST_REQUEST };
const SUCCESS = respond({ ok: true, certain: false, error: '' });

/** Returns the client's requests after some messages, and the effects of the last one. */
function deliver(...bodies: readonly { readonly type: string }[]) {
  let state: UserClientState = {
    lane: getLane('cassandra-one'),
    node: 'lab/store/n1',
    nodeCount: 3,
    requests: [],
  };
  let effects: readonly unknown[] = [];
  for (const [id, body] of bodies.entries())
    [state, effects] = userClient.react(state, createEvent({ id, at: id * 10, to: CLIENT, body }));
  return { requests: state.requests, effects };
}

test('a write that timed out is not counted as certainly failed', () => {
  expect(deliver(sendWrite(), TIMEOUT).requests).toMatchObject([
    { f: 'write', outcome: 'info', error: expect.stringContaining('deadline'), call: 0, ret: 10 },
  ]);
});

test.each([
  ['ok', SUCCESS],
  ['fail', respond({ ok: false, certain: true, error: 'unavailable' })],
  ['info', respond({ ok: false, certain: false, error: 'timed out' })],
])('a response gives the outcome %s, and cancels the timeout', (outcome, response) => {
  const { requests, effects } = deliver(sendWrite(), response);
  expect(requests).toMatchObject([{ outcome }]);
  expect(effects).toMatchObject([{ kind: 'cancel', key: FIRST_REQUEST }, { data: { outcome } }]);
});

test('a response after the timeout changes nothing', () => {
  const { requests, effects } = deliver(sendWrite(), TIMEOUT, SUCCESS);
  expect(requests).toMatchObject([{ outcome: 'info' }]);
  expect(effects).toEqual([]);
});

test('a response ends only its own request', () => {
  const { requests } = deliver(sendWrite(), sendWrite(), SUCCESS);
  expect(requests.map((request) => 'outcome' in request)).toEqual([true, false]);
});

test('ALL follows the number of replicas, and an option of another store is dropped', () => {
  const { effects } = deliver({ type: 'QUORUMS', ...{ n: 2 } }, sendWrite('CONSISTENCY ALL'));
  expect(effects).toMatchObject([
    { kind: 'send', body: { acks: 2 } },
    { kind: 'timer', after: 5_000, body: TIMEOUT },
  ]);
  expect(deliver(sendWrite('--consistency=s')).requests).toMatchObject([{ option: '' }]);
});

test('each product spells its options in its own way', () => {
  const leaderless = { kind: 'leaderless', n: 4 };
  const riak = { preset: 'riak', protocol: leaderless } as LaneSpec;
  expect(getRequestOptions(riak, 'read', 5)).toEqual({
    'r=one': { acks: 1 },
    'r=quorum': { acks: 3 },
    'r=all': { acks: 4 },
  });
  expect(getRequestOptions(riak, 'write', 5)).toHaveProperty(['w=one']);
  expect(getRequestOptions(getLane('mongodb-5'), 'write', 5)).toEqual({
    'writeConcern: {w: 1}': { acks: 1 },
    'writeConcern: {w: "majority"}': { acks: 3 },
  });
});

test.each([
  ['answer', 3, 1],
  ['wait', 1, 3],
  ['wait', 4, 4],
  ['2', 1, 2],
])('the move %s with %i of 5 replicas required waits for %i', (move, required, count) => {
  expect(countResponses(move, required, 5)).toBe(count);
});
