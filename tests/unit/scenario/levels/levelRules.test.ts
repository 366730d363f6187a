/** How a level is read, and what its roles make of given decisions and events, without a run. */

import { describe, expect, test } from 'vitest';
import type { Finding } from '../../../../src/scenario/format/findings';
import type { RawLab } from '../../../../src/scenario/format/labSchema';
import type { RawTakeover } from '../../../../src/scenario/format/levelSchema';
import type { Scenario } from '../../../../src/scenario/format/types';
import { readLevel } from '../../../../src/scenario/labs/readLevel';
import { apiServerRoleObserver } from '../../../../src/scenario/levels/roles/apiserver';
import { controllerRoleObserver } from '../../../../src/scenario/levels/roles/controller';
import { memberRoleObserver } from '../../../../src/scenario/levels/roles/member';
import { replicaRoleObserver } from '../../../../src/scenario/levels/roles/replica';
import { schedulerRoleObserver } from '../../../../src/scenario/levels/roles/scheduler';
import type { ObserverContext } from '../../../../src/scenario/levels/types';
import type { SimEvent, Turn } from '../../../../src/sim/base/kernel/types';
import type { ClusterWorld } from '../../../../src/sim/kube/contract/contract';
import { createEvent } from '../../../support/events';
import { partial } from '../../../support/partial';

const YOU = 'process/you';
const SCENARIO = partial<Scenario>({ timeline: [] });

const createTurn = (fields: Partial<Turn>) =>
  ({ entity: YOU, at: 0, move: null, ...fields }) as Turn;

describe('a takeover', () => {
  function read(fields: Partial<RawTakeover>) {
    const findings: Finding[] = [];
    const level = readLevel(
      { role: 'member', processes: [], decisions: ['vote'], subjects: [], dials: [], ...fields },
      partial<RawLab>({ start: 10, settle: 5, allow: [], variants: [], variables: { n: [3] } }),
      partial<Scenario>({ seed: 1, timeline: [{ at: 30 }, { at: 20 }, { at: null }] }),
      findings,
    );
    return { level, places: findings.map(({ path }) => path.slice(2).join('.')) };
  }
  const withDial = (variable: string, values: number[]) => ({
    dials: [{ variable, values, label: { en: '', ko: '' }, unit: '' }],
  });

  test.each([
    [undefined, 35],
    [12, 12],
    [99, 35],
  ])('until %s lasts to %i, in a level that ends once its timeline has settled', (until, to) => {
    expect(read({ until }).level).toMatchObject({ from: 10, until: to, end: 35 });
  });

  test.each<[Partial<RawTakeover>, string[]]>([
    [{ until: 10, ...withDial('n', [2, 3]) }, []],
    [{ until: 9 }, ['until']],
    [{ decisions: ['vote', 'schedule'] }, ['decisions.1']],
    [withDial('m', [2, 3]), ['dials.0.variable']],
    [withDial('n', [1, 2]), ['dials.0.values']],
  ])('with %j has mistakes at %j', (fields, places) => {
    expect(read(fields).places).toEqual(places);
  });
});

describe('the API server', () => {
  const USER = 'kubectl/a';

  function createExchange(request: { id: string } & Record<string, unknown>, response: object) {
    return [
      createEvent({ body: { type: 'ApiRequest', client: USER, ...request } }),
      createEvent({ to: USER, body: { type: 'ApiResponse', id: request.id, ...response } }),
    ];
  }

  function observe(kind: string, events: SimEvent[], turns: Turn[] = []) {
    return apiServerRoleObserver.observe(partial<ClusterWorld>({ script: { turns } }), {
      ...partial<ObserverContext>({ scenario: { lab: { takeover: { kinds: [kind] } } } }),
      events,
    });
  }

  test.each([
    ['allow', 'allow', ['passed', 'passed']],
    ['unauthorized', 'unauthorized', ['rejected', 'unreached']],
    ['unauthorized', 'allow', ['missed', 'passed']],
    ['allow', 'unauthorized', ['overruled', 'unreached']],
    ['forbidden', null, ['passed', 'rejected']],
    ['forbidden', 'allow', ['passed', 'missed']],
  ])(
    'whose rules say %s, after the move %s, has the stages %j',
    (componentChoice, move, stages) => {
      const known = { request: { id: '1' }, info: {}, namespaceLabels: {} };
      const turn = createTurn({ kind: 'access', componentChoice, move, known, reason: {} });
      expect(observe('access', createExchange({ id: '1' }, {}), [turn])).toMatchObject({
        requests: [{ stages: [...stages, 'unreached'] }],
      });
    },
  );

  test.each([
    [200, { became: '3', undone: ['a: new'] }],
    [409, { became: '', undone: [] }],
  ])('that answers a stale update with %i shows %j', (code, result) => {
    const version = (resourceVersion: string, a: string, b: string) => ({
      metadata: { name: 'settings', resourceVersion },
      data: { a, b },
    });
    const events = [
      ...createExchange({ id: 'read' }, { code: 200, body: version('1', 'old', 'old') }),
      ...createExchange(
        { id: 'first', method: 'PUT', body: version('1', 'new', 'old') },
        { code: 200, body: version('2', 'new', 'old') },
      ),
      ...createExchange(
        { id: 'second', method: 'PUT', body: version('1', 'old', 'new') },
        { code, body: version('3', 'old', 'new') },
      ),
    ];
    expect(observe('update', events)).toMatchObject({
      updates: [
        { isStale: false, changes: ['a: new'], undone: [] },
        { isStale: true, changes: ['b: new'], ...result },
      ],
    });
  });
});

/** Requests of the student's process, each written as `METHOD PATH`. */
const createRequests = (...lines: string[]) =>
  lines.map((line, id) => {
    const [method, path] = line.split(' ');
    return createEvent({ from: YOU, body: { type: 'ApiRequest', id, method, path } });
  });

describe('a controller', () => {
  test.each([
    ['replicas', 'create-1', ['POST /pods']],
    ['replicas', 'delete-2', ['DELETE /pods/a', 'DELETE /pods/b']],
    ['replicas', 'wait', []],
    ['rollout', 'wait', []],
    ['node', 'delete', ['DELETE /nodes/n']],
    ['node', 'ask', ['InstanceExists(n)']],
  ])('at a decision on %s, with the move %s, sends %j', (kind, move, requests) => {
    const later = createRequests(
      'POST /events',
      'POST /pods',
      'POST /pods',
      'DELETE /nodes/n',
      'DELETE /pods/a',
      'DELETE /pods/b',
      'PUT /replicasets/web',
    );
    const turn = createTurn({ kind, move, subject: 'n' });
    expect(controllerRoleObserver.listRequests(turn, later)).toEqual(requests);
  });

  test('sees the old ReplicaSets that have pods, oldest first, and then the new one', () => {
    const createSet = (name: string, day: number, replicas: number) => ({
      metadata: { name, creationTimestamp: `2025-01-0${day}T00:00:00Z` },
      spec: { replicas, template: { spec: { containers: [] } } },
      status: { availableReplicas: 2 },
    });
    const known = {
      deployment: { metadata: { name: 'web' }, spec: { replicas: 4 } },
      old: [createSet('later', 3, 3), createSet('empty', 2, 0), createSet('earlier', 1, 1)],
      newest: createSet('new', 4, 0),
    };
    const turn = createTurn({ kind: 'rollout', known });
    expect(controllerRoleObserver.toPageData?.(turn, SCENARIO, []).known).toMatchObject({
      sets: [
        { name: 'earlier', available: 1 },
        { name: 'later', available: 2 },
        { name: 'new', available: 0 },
      ],
    });
  });

  test('sees the newest event about a pod, but none from before a restart', () => {
    const watch = (type: string, kind: string) =>
      createEvent({
        to: YOU,
        body: { type: 'ApiWatch', events: [{ type, object: { kind, metadata: { name: 'a' } } }] },
      });
    const known = { replicaSet: { metadata: {}, spec: {} }, pods: [] };
    const getBoard = (earlier: SimEvent[]) =>
      controllerRoleObserver.toPageData?.(createTurn({ known }), partial({ cluster: {} }), earlier)
        .known;
    const events = [watch('ADDED', 'Pod'), watch('DELETED', 'Pod'), watch('ADDED', 'Node')];
    const restart = createEvent({ to: YOU, body: { type: 'START' } });
    expect(getBoard(events)).toMatchObject({ news: { type: 'deleted', pod: 'a' } });
    expect(getBoard([...events, restart])).toMatchObject({ news: { type: 'restarted' } });
  });
});

test.each([
  ['schedule', 'node-a', ['POST /pods/web/binding']],
  ['schedule', 'leave-pending', []],
  ['preempt', 'victim', ['DELETE /pods/victim']],
])('the scheduler, asked to %s, with the move %s, sends %j', (kind, move, requests) => {
  const later = createRequests(
    'POST /pods/other/binding',
    'PATCH /pods/victim',
    'DELETE /pods/victim',
    'POST /pods/web/binding',
  );
  const turn = createTurn({ kind, move, subject: 'default/web' });
  expect(schedulerRoleObserver.listRequests(turn, later)).toEqual(requests);
});

describe('an etcd member', () => {
  test.each([
    [{ kind: 'vote', candidate: 'e2' }, 'grant', ['MsgVoteResp → e2 term=2 reject=false']],
    [{ kind: 'read', acks: ['e1'] }, 'wait', ['MsgHeartbeat → e2']],
    [{ kind: 'read', acks: ['e1', 'e2'] }, 'wait', []],
    [{ kind: 'read' }, 'answer', ['RangeResponse value=1']],
    [{ kind: 'commit' }, 'commit', ['PutResponse revision=7']],
  ])('deciding %j, with the move %s, sends %j', (pending, move, requests) => {
    const sentAtOnce = [
      { type: 'VoteResp', to: 'e2', term: 2 },
      { type: 'VoteResp', to: 'e3', term: 2 },
      { type: 'Heartbeat', to: 'e2', context: 'this read' },
      { type: 'Heartbeat', to: 'e3', context: 'another read' },
      { type: 'Response', value: '1', revision: 7 },
    ].map((body) => createEvent({ from: YOU, body }));
    const sentLater = createEvent({ from: YOU, at: 1_000_000, body: { type: 'Response' } });
    const turn = createTurn({ move, subject: 'this read', known: { pending } });
    expect(memberRoleObserver.listRequests(turn, [...sentAtOnce, sentLater])).toEqual(requests);
  });

  test.each([
    ['commit', { command: 'put x=2', pair: '' }],
    ['read', { command: 'get x', pair: 'x=2' }],
  ])('deciding a %s sees its log only up to the index in question', (kind, board) => {
    const log = [1, 2, 3].map((index) => ({
      index,
      data: { op: 'put', origin: 'c1', key: 'x', value: index },
    }));
    const scenario = partial<Scenario>({
      timeline: [
        { at: 0, action: { do: 'get', key: 'x' } },
        { at: 1, action: { do: 'get', key: 'later' } },
      ],
    });
    const turn = createTurn({ known: { pending: { kind, index: 2 }, log } });
    expect(memberRoleObserver.toPageData?.(turn, scenario, []).known).toMatchObject(board);
  });
});

test.each([
  ['answer', ['Response x=1']],
  ['wait', ['GET x → b c', 'Response x=1']],
])('a replica, with the move %s, sends %j', (move, requests) => {
  const later = [
    createEvent({ body: { type: 'Request', id: 1 } }),
    createEvent({ from: YOU, to: 'lane/c', body: { type: 'GET' } }),
    createEvent({ from: YOU, to: 'lane/b', body: { type: 'GET' } }),
    createEvent({ from: YOU, to: 'lane/d', at: 5, body: { type: 'GET' } }),
    createEvent({ from: YOU, body: { type: 'Response', id: 2, ok: true, value: 'other' } }),
    createEvent({ from: YOU, body: { type: 'Response', id: 1, ok: true, value: '1' } }),
  ];
  const turn = createTurn({
    move,
    known: { key: 'x', peers: ['b', 'c'] },
    reason: { required: 1 },
  });
  expect(replicaRoleObserver.listRequests(turn, later)).toEqual(requests);
});
