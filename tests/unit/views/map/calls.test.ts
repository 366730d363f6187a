/** The calls between pods on the map. */

import { expect, test } from 'vitest';
import { buildCalls } from '../../../../src/views/map/calls/buildCalls';
import { chainCalls } from '../../../../src/views/map/calls/chainCalls';
import { layoutCalls } from '../../../../src/views/map/calls/layoutCalls';
import { areasOverlap } from '../../../../src/viz/geometry';

const toCalls = (text, failing = '') =>
  text.split(' ').map((id) => {
    const [from, to] = id.split('>');
    return { id, from, to, service: `service/${to}`, isOptional: false, isFailing: id === failing };
  });
const MANY = Array.from({ length: 30 }, (_, i) => `frontend>a-rather-long-name-${i}`).join(' ');
const layOut = (calls, size, more = {}) =>
  layoutCalls({ model: { calls }, lang: 'en', ...more }, size);

test('chains begin where nothing calls, and hold each call once, also in a cycle', () => {
  const chains = chainCalls(toCalls('api>db api>cache shop>api db>disk a>b b>a'));
  expect(chains.map((chain) => chain.map(({ id }) => id).join(' '))).toEqual([
    'shop>api api>db api>cache',
    'db>disk',
    'a>b b>a',
  ]);
});

test.each([
  { width: 750, height: 380 },
  { width: 356, height: 300 },
])('in a map of %j, each call is drawn or counted, and a failing one is drawn', (size) => {
  const failing = 'frontend>a-rather-long-name-29';
  const calls = toCalls(MANY, failing);
  const { marks, height } = layOut(calls, size);
  const tags = marks.filter(({ className }) => className.includes('kit-tag'));
  const shown = tags.flatMap(({ key, standsFor }) => standsFor ?? key);
  expect(calls.filter(({ id }) => !shown.includes(id))).toEqual([]);
  expect(tags.map(({ key }) => key)).toContain(failing);
  expect(height).toBe(layOut(toCalls(MANY), size).height);
  for (const tag of tags) {
    expect(tags.filter((other) => areasOverlap(tag, other))).toEqual([tag]);
    expect(tag.x + tag.width).toBeLessThanOrEqual(size.width);
    expect(tag.y).toBeGreaterThanOrEqual(size.height - height - 2);
  }
});

test('a failing call does not show before a prediction', () => {
  const size = { width: 750, height: 380 };
  expect(layOut(toCalls('a>b', 'a>b'), size, { hidesEffects: true })).toEqual(
    layOut(toCalls('a>b'), size),
  );
});

test('a call fails without endpoints, or where the users’ latest request has', () => {
  const failedCall = { workload: 'default/web', host: 'slow' };
  const listFailing = (verdict) =>
    buildCalls(
      {
        calls: { 'default/web': ['ok', 'empty', 'gone', 'slow'].map((host) => ({ host })) },
        statuses: { web: { verdict } },
        services: { web: { users: { lastFailure: { result: { failedCall } } } } },
      },
      ['ok', 'empty', 'slow'].map((name) => ({
        id: `service/default/${name}`,
        endpointCount: name === 'empty' ? 0 : 1,
      })),
    ).flatMap(({ to, isFailing }) => (isFailing ? to : []));
  expect(listFailing('noneServed')).toEqual(['empty', 'gone', 'slow']);
  expect(listFailing('allServed')).toEqual(['empty', 'gone']);
});
