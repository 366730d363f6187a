/** What each product does by default with an unconfirmed write and in a power cut. See the presets' sources. */

import { describe, expect, test } from 'vitest';
import { STORE_PRESETS } from '../../../../src/sim/databases/presets';
import { getLaneProtocol } from '../../../../src/sim/databases/runtime/lanes';
import { runTouches } from '../../../support/captions';
import type { Touches } from '../../../support/storeTouches';

const NODES = ['n1', 'n2', 'n3'];
const READ = { do: 'send', node: 'n1', key: 'price' };
const write = (value: string) => ({ ...READ, value, timeout: '1s' });
const CUT_OFF = { do: 'partition', groups: [['n1'], ['n2', 'n3']] };
const off = (target: string) => ({ do: 'crash', target, powerCut: true });
const on = (target: string) => ({ do: 'restart', target });
const forAll = (second: number, toAction: typeof on): Touches =>
  NODES.map((node) => [second, toAction(node)]);

function run(lane: object, touches: Touches, seconds: number, workload: object = { stop: '0s' }) {
  const document = {
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'store', title: 'Store' },
    until: '3s',
    cluster: { lab: { nodes: 3, lanes: [{ name: 's', ...lane }], workload } },
  };
  const history = runTouches(JSON.stringify(document, null, 1), touches, seconds);
  const getState = (name: string, second = seconds) =>
    Object(
      history.worldAt(history.getEventCountAt(second * 1e6)).entities.get(`lab/s/${name}`)?.state,
    );
  return { history, getState };
}

/** Writes 10, plays the touches, and reads at n1. Returns what became of the last write, and the read. */
function readAfter(preset: string, touches: Touches, second: number, set = {}) {
  const { getState } = run(
    { preset, set },
    [[2, write('10')], ...touches, [second, READ]],
    second + 2,
  );
  const [written, read] = getState('u1').requests.slice(-2);
  return [
    written.outcome === 'ok' ? 'OK' : 'no OK',
    read.outcome === 'ok' ? read.value : 'no answer',
  ];
}

/**
 * The answers to a write of 11 and to a read, both at a first node that is cut off, and what a power
 * cut does to a write with an OK. `at risk` is kept here, and the picture says that it may not be.
 */
// biome-ignore format: a table
const DEFAULTS = [
  ['etcd-linearizable', 'no OK', 'no answer', 'kept'],
  ['etcd-serializable', 'no OK', '10', 'kept'],
  ['zookeeper', 'no OK', '10', 'kept'],
  // A leader reads alone while its lease lasts.
  ['cockroachdb', 'no OK', '10', 'kept'],
  ['spanner', 'no OK', '10', 'kept'],
  ['dynamodb-consistent', 'no OK', '10', 'kept'],
  ['dynamodb-default', 'no OK', '10', 'kept'],
  ['dynamodb-global', 'OK', '11', 'kept'],
  ['rdbms-single', 'OK', '11', 'kept'],
  ['rdbms-2pc', 'no OK', '10', 'kept'],
  ['postgresql-async', 'OK', '11', 'kept'],
  ['postgresql-sync', 'no OK', '10', 'kept'],
  ['mysql-async', 'OK', '11', 'kept'],
  ['voltdb', 'no OK', 'no answer', 'at risk'],
  ['voltdb-2s', 'no OK', 'no answer', 'at risk'],
  ['mongodb-4', 'OK', '11', 'at risk'],
  // The default read concern, local, returns data that may be rolled back.
  ['mongodb-5', 'no OK', '11', 'kept'],
  ['mongodb-linearizable', 'no OK', 'no answer', 'kept'],
  ['hbase', 'no OK', '10', 'at risk'],
  ['redis-sentinel', 'OK', '11', 'lost'],
  ['redis-sentinel-5s', 'OK', '11', 'lost'],
  ['redis-sentinel-fenced', 'OK', '11', 'lost'],
  ['cassandra-one', 'OK', '11', 'at risk'],
  ['cassandra-quorum', 'no OK', 'no answer', 'at risk'],
  // A lone machine counts once here. Real Riak would start fallback replicas on it.
  ['riak-siblings', 'no OK', 'no answer', 'at risk'],
  ['riak-lww', 'no OK', 'no answer', 'at risk'],
  ['dynamo-paper', 'no OK', 'no answer', 'kept'],
  ['couchdb', 'OK', '11', 'kept'],
  ['pnuts-any', 'OK', '11', 'kept'],
  ['pnuts-latest', 'OK', '11', 'kept'],
] as const;

test('the table has every preset', () => {
  expect(DEFAULTS.map(([id]) => id).sort()).toEqual(STORE_PRESETS.map(({ id }) => id).sort());
});

describe.each(DEFAULTS)('%s', (preset, written, read, fate) => {
  test(`alone, a write gets ${written}, and a read ${read}`, () => {
    expect(
      readAfter(
        preset,
        [
          [3, CUT_OFF],
          [3.01, write('11')],
        ],
        3.1,
      ),
    ).toEqual([written, read]);
  });

  test(`in a power cut, a write is ${fate}`, () => {
    // VoltDB's nodes wait for an operator, who is not simulated.
    const kept = preset.startsWith('voltdb') ? 'no answer' : '10';
    const second = preset === 'hbase' ? 120 : 30;
    expect(readAfter(preset, [...forAll(3, off), ...forAll(4, on)], second)).toEqual([
      'OK',
      fate === 'lost' ? null : kept,
    ]);
    expect(STORE_PRESETS.find(({ id }) => id === preset)?.syncsLater ?? false).toBe(
      fate !== 'kept',
    );
  });
});

test.each<[string, Touches, string, object?]>([
  ['its client has gone', [], '10'],
  ['a second write', [[6, write('12')]], '10'],
  ['reads go to any node', [], '10', { reads: 'any' }],
  ['a standby has returned', [[6, { do: 'heal' }]], '11'],
  [
    'the primary has restarted',
    [
      [6, off('n1')],
      [7, on('n1')],
    ],
    '11',
  ],
])("PostgreSQL's waiting commit, when %s", (_, touches, value, set) => {
  expect(
    readAfter('postgresql-sync', [[3, CUT_OFF], [4, write('11')], ...touches], 25, set),
  ).toEqual(['no OK', value]);
});

test.each([
  ['postgresql-async', 'no OK'],
  ['mysql-async', 'no OK'],
  ['mongodb-4', 'OK'],
])('%s gives %s for a write that has not reached a disk', (preset, answer) => {
  expect(
    readAfter(preset, [[3, write('11')], ...forAll(3.0002, off), ...forAll(4, on)], 30),
  ).toEqual([answer, '10']);
});

test.each<[string, Touches, string | null, object?]>([
  [
    'its primary restarts before a failover',
    [
      [3, off('n1')],
      [4, on('n1')],
    ],
    null,
  ],
  [
    'its primary restarts after a failover',
    [
      [3, off('n1')],
      [15, on('n1')],
    ],
    '10',
  ],
  [
    'it is shut down',
    [
      [3, { do: 'crash', target: 'n1', signal: 'TERM' }],
      [4, on('n1')],
    ],
    '10',
  ],
  ['it logs every write', [...forAll(3, off), ...forAll(4, on)], '10', { inMemory: false }],
])('Redis, when %s', (_, touches, value, set) => {
  expect(readAfter('redis-sentinel-5s', touches, 20, set)).toEqual(['OK', value]);
});

test.each([
  [3_500, null],
  [3_800, '10'],
])('Redis saves one change after an hour: killed at %i s, it has %s', (second, value) => {
  const quiet = { heartbeat: '100s', downAfter: '1000s' };
  expect(
    readAfter(
      'redis-sentinel',
      [
        [second, off('n1')],
        [second + 1, on('n1')],
      ],
      second + 2,
      quiet,
    ),
  ).toEqual(['OK', value]);
});

test('a Redis replica keeps the snapshot of its full resynchronization', () => {
  const { getState } = run(
    { preset: 'redis-sentinel-5s' },
    [
      [2, write('10')],
      [3, off('n1')],
      [15, on('n1')],
      [20, write('11')],
      [21, off('n1')],
    ],
    22,
  );
  expect([...getState('n1').inner.log.entries].flatMap(({ value }) => value || [])).toEqual(['10']);
});

test("at QUORUM, the list of a node that was cut off overwrites the majority's additions", () => {
  const workload = { every: '500ms', adds: '500ms', stop: '24s' };
  const { history, getState } = run(
    { preset: 'cassandra-quorum' },
    [
      [3, CUT_OFF],
      [20, { do: 'heal' }],
    ],
    36,
    workload,
  );
  const { elements } = getLaneProtocol(history.runContext.cluster.lab.lanes[0]);
  const saved = ['s1', 's2', 's3']
    .flatMap((name) => [...getState(name).done])
    .filter(({ outcome }) => outcome === 'ok');
  const listLost = (node: string, second: number) => {
    const held = new Set(elements(getState(node, second), 'set'));
    return saved.filter(({ ret, operation }) => ret < second * 1e6 && !held.has(operation.value));
  };
  // After the heal, the majority still has every addition.
  expect(listLost('n2', 20.99)).toEqual([]);
  const unknownToN1 = listLost('n1', 20.99);
  expect([unknownToN1.length, saved.length]).toEqual([72, 105]);
  // At 21 s, n1 adds to its own old list, and writes that with the newest timestamp.
  expect(listLost('n2', 21.01)).toEqual(unknownToN1);
  expect(listLost('n2', 36)).toEqual(unknownToN1);
});
