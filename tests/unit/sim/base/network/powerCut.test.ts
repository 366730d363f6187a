import { describe, expect, test } from 'vitest';
import { getPowerAction } from '../../../../../src/actions/powerButtons';
import type { History } from '../../../../../src/player/history';
import { listMembers } from '../../../../../src/sim/control-plane/etcd/members';
import { readValue } from '../../../../../src/sim/control-plane/etcd/server/database';
import { runTouches } from '../../../../support/captions';
import { CUT, HEAL, type Touches, write } from '../../../../support/storeTouches';

const ISOLATE = { do: 'isolate', target: 'e3' };
const PUT = { do: 'put', client: 'you', member: 'e3', key: 'x', value: '1' };
const ON = getPowerAction('e3', true);

const listEvents = (history: History) =>
  Array.from({ length: history.length }, (_, id) => history.event(id) ?? []).flat();

describe.each([
  ['a power cut', true],
  ['a kill', false],
])('%s', (_, isPowerCut) => {
  const stop = (target: string) =>
    isPowerCut ? getPowerAction(target, false) : { do: 'crash', target };

  // biome-ignore format: a table
  test.each<[string, Touches]>([
    ['waits at a cut', [[3.1, ISOLATE], [3.2, PUT], [3.4, stop('e3')], [3.5, HEAL]]],
    ['waits until the restart', [[3.1, ISOLATE], [3.2, PUT], [3.4, stop('e3')], [3.45, ON], [3.5, HEAL]]],
    ['is cut on the wire', [[3.2, PUT], [3.208, stop('e3')], [3.209, ISOLATE], [3.3, HEAL]]],
  ])('decides the fate of a write that %s', (_, touches) => {
    const history = runTouches('try-election', touches, 5);
    const copies = listEvents(history).filter(({ kind, from, at, body }) =>
      kind === 'message' && from === 'etcd/e3' && at > 3.2e6 && body.type === 'App' && Object(body).term === 1);
    expect(copies.length === 0).toBe(isPowerCut);
  });

  // biome-ignore format: a table
  test.each<[string, string, number, Touches]>([
    ['try-partition', 'n1', 4, [[3.5, CUT], [3.6, write(11)]]],
    ['try-cluster', 'node-a', 24, [[22, { do: 'delete', object: 'pod' }], [22.5, { do: 'isolate', target: 'node-a' }]]],
    ['playground', 'cp-2', 21, [[20, { do: 'isolate', target: 'cp-2' }]]],
  ])('in %s decides whether %s is heard after a heal', (scenario, host, second, before) => {
    const history = runTouches(scenario, [...before, [second, stop(host)], [second + 0.1, HEAL]], second + 4);
    const late = listEvents(history).filter(({ kind, from, at, body }) =>
      kind === 'message' && from.endsWith(host) && at > (second + 0.1) * 1e6 && !/REACHABLE|Refused/.test(body.type));
    if (isPowerCut) expect(late).toEqual([]);
    else expect(late).not.toEqual([]);
  });
});

test('a member that is switched on again retransmits its new messages', () => {
  const touches: Touches = [
    [3.1, ISOLATE],
    [3.4, getPowerAction('e3', false)],
    [3.5, HEAL],
    [6, ON],
    [9, PUT],
    [9.008, ISOLATE],
    [9.1, HEAL],
  ];
  const history = runTouches('try-election', touches, 11);
  const members = listMembers(history.worldAt(history.length));
  expect(members.map(({ store }) => readValue(store, 'x'))).toEqual(['1', '1', '1', '1', '1']);
});

test('a power cut cannot be graceful', () => {
  const action = { ...getPowerAction('e3', false), signal: 'TERM' };
  expect(() => runTouches('try-election', [[3, action]], 4)).toThrow('no time to handle TERM');
});
