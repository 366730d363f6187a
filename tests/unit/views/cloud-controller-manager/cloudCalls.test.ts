import { expect, test } from 'vitest';
import type { FlightView } from '../../../../src/sim/base/network/types';
import type {
  CallExchange,
  ResourceBand,
} from '../../../../src/sim/cluster/inspection/cloud-controller-manager/queries';
import { describeCloudMessage } from '../../../../src/sim/control-plane/cloud-controller-manager/observer';
import {
  type CallInput,
  describeCall,
  findCall,
  layoutCall,
} from '../../../../src/views/cloud-controller-manager/cloudCalls';
import { cloudTexts } from '../../../../src/views/cloud-controller-manager/cloudTexts';
import { area } from '../../../../src/viz/geometry';
import { getMark, hasMark, readStyles, readText } from '../../../support/drawnMarks';
import { partial } from '../../../support/partial';

const INPUT: CallInput = {
  at: 10e6,
  inFlightMessages: [],
  show: new Set(['calls']),
  labels: cloudTexts.en,
  isNarrow: false,
};
const CALL = { call: 'EnsureLoadBalancer', about: 'default/shop' } as const;

function createBand(exchange?: Partial<CallExchange>): ResourceBand {
  const last = exchange && { ...CALL, at: 7e6, isLost: false, answer: null, ...exchange };
  return partial<ResourceBand>({
    resourceType: 'loadBalancers',
    last: last ?? null,
  });
}

function draw(exchange: Partial<CallExchange>) {
  const marks = layoutCall(INPUT, createBand(exchange), area(0, 0, 600, 30));
  const arrow = marks.find(({ key }) => key.startsWith('to '));
  return {
    text: readText(marks, 'answer call loadBalancers'),
    isRed: readStyles(marks, 'answer call loadBalancers').includes('no'),
    isDashed: arrow?.parts?.some(({ dash }) => dash !== undefined),
  };
}

function createFlight(body: { type: string } & Record<string, unknown>): FlightView {
  return partial<FlightView>({
    ...describeCloudMessage({ ...CALL, ...body }),
    sentAt: 9e6,
    dueAt: 13e6,
  });
}

test('a response with 200 is drawn as a success', () => {
  const answer = { code: 200, said: '203.0.113.1', at: 8e6 };
  expect(draw({ answer })).toEqual({ text: '203.0.113.1', isRed: false, isDashed: false });
});

test.each([403, 404, 409, 429, 503])('a response with %i is drawn as a failure', (code) => {
  const answer = { code, said: 'refused', at: 8e6 };
  expect(draw({ answer })).toEqual({ text: 'refused', isRed: true, isDashed: true });
});

test('the error of an outage is translated', () => {
  const answer = { code: 503, said: 'the provider is unavailable', at: 8e6 };
  const state = findCall(INPUT, createBand({ answer }));
  expect(describeCall(state, cloudTexts.ko)[0]).toBe('공급자를 쓸 수 없어요');
});

test('a lost call is a failure, and an unanswered one counts its seconds', () => {
  expect(draw({ isLost: true })).toEqual({ text: 'lost', isRed: true, isDashed: true });
  expect(draw({})).toEqual({ text: 'no response for 3 s', isRed: false, isDashed: true });
});

test('a message in flight replaces the last call, but only for its kind of resource', () => {
  const find = (flight: FlightView) =>
    findCall({ ...INPUT, inFlightMessages: [flight] }, createBand());
  expect(find(createFlight({ type: 'CloudCall' }))).toMatchObject({
    requestProgress: 0.25,
    responseProgress: 0,
    isFailure: false,
  });
  expect(
    find(createFlight({ type: 'CloudReply', said: 'quota: 0', error: 'quota: 0' })),
  ).toMatchObject({
    result: 'quota: 0',
    requestProgress: 1,
    responseProgress: 0.25,
    isFailure: true,
  });
  expect(find(createFlight({ type: 'CloudCall', call: 'CreateRoute' }))).toBeNull();
});

const ANSWER = { code: 200, said: '203.0.113.1', at: 8e6 };

function layOut(exchange: Partial<CallExchange> | undefined, input: Partial<CallInput> = {}) {
  return layoutCall({ ...INPUT, ...input }, createBand(exchange), area(0, 0, 600, 30));
}

test.each([
  [12e6 - 1, 'call loadBalancers'],
  [12e6, 'past call loadBalancers'],
])('a call is a message for 4 s after its response: at %i it is the mark %s', (at, key) => {
  expect(readText(layOut({ answer: ANSWER }, { at }), key)).toBe('EnsureLoadBalancer shop');
});

test('only the layer `calls` tells how long ago a call was answered', () => {
  const readLabel = (layer: string) =>
    getMark(layOut({ answer: ANSWER }, { show: new Set([layer]) }), 'call loadBalancers').target
      ?.label;
  expect(readLabel('calls')).toContain(cloudTexts.en.ago(2));
  expect(readLabel('call')).not.toContain(cloudTexts.en.ago(2));
});

test('a request on its way has no result yet', () => {
  const marks = layOut(undefined, { inFlightMessages: [createFlight({ type: 'CloudCall' })] });
  expect([
    hasMark(marks, 'call loadBalancers'),
    hasMark(marks, 'answer call loadBalancers'),
  ]).toEqual([true, false]);
});

test('a call has an arrow only on a wide canvas, and there is no line without a call', () => {
  const hasArrow = (isNarrow: boolean) =>
    hasMark(layOut({}, { isNarrow }), 'from call loadBalancers');
  expect([hasArrow(true), hasArrow(false)]).toEqual([false, true]);
  expect(layOut(undefined)).toEqual([]);
});

test("an error's short wording is its name", () => {
  const answer = { code: 403, said: 'QuotaExceeded: no more addresses', at: 8e6 };
  const call = findCall(INPUT, createBand({ answer })) ?? expect.fail('no call');
  expect(describeCall(call, cloudTexts.en)).toEqual([answer.said, 'QuotaExceeded']);
});
