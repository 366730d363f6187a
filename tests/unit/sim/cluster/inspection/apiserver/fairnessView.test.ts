/** What the figure of API Priority and Fairness is told about a server. */

import { expect, test } from 'vitest';
import { buildFairnessView } from '../../../../../../src/sim/cluster/inspection/apiserver/fairnessView';
import type { QueryContext } from '../../../../../../src/sim/kube/contract/contract';
import { toEntities } from '../../../../../support/toolBench';

const buildView = (states: Record<string, object>) =>
  buildFairnessView({ world: { entities: toEntities(states) } } as QueryContext);

const createRequest = (name: string, stage: string, flow: object, cost?: object) => ({
  user: { name },
  stage,
  flow: { level: 'low', ...flow },
  cost,
});

const runningList = (source: string, copies: number) => ({ progress: 'running', source, copies });

const SERVER = {
  name: 'a',
  fairness: {
    levels: [
      { name: 'low', seats: 30, bounds: { nominal: 20 }, rejected: 7, queuing: { queues: 2 } },
      { name: 'exempt', seats: null, bounds: { nominal: 0 }, rejected: 0, queuing: null },
    ],
  },
  inFlight: [
    // Of ten lists, three run on six seats.
    createRequest('zoe', 'handler', { seats: 6, seatedCopies: 3 }, runningList('cache', 10)),
    createRequest('zoe', 'handler', {}),
    createRequest('ana', 'fairness', {}, { progress: 'waiting', source: 'etcd', copies: 4 }),
    createRequest('root', 'handler', { level: 'exempt' }, runningList('etcd', 1)),
  ],
  load: { milliCpu: 4_000, usage: { milliCpu: 1_500 } },
  watchers: new Map([
    ['pods', [{ weight: 200 }, { weight: 1 }]],
    ['nodes', [{ weight: 1 }]],
  ]),
};

test("each level shows its users' seats and waiting requests, in order of their names", () => {
  expect(buildView({ 'apiserver/a': SERVER })?.levels).toEqual([
    {
      name: 'low',
      seats: 30,
      nominalSeats: 20,
      rejected: 7,
      hasQueues: true,
      flows: [
        { user: 'ana', seats: 0, waiting: 4 },
        { user: 'zoe', seats: 7, waiting: 7 },
      ],
    },
    {
      name: 'exempt',
      seats: null,
      nominalSeats: 0,
      rejected: 0,
      hasQueues: false,
      flows: [{ user: 'root', seats: 1, waiting: 0 }],
    },
  ]);
});

test('the server shows its cores, the lists that run, and all the watches that it stands for', () => {
  expect(buildView({ 'apiserver/a': SERVER })).toMatchObject({
    id: 'apiserver/a',
    cpu: { used: 1.5, limit: 4 },
    lists: { cache: 3, etcd: 1 },
    watches: 202,
  });
});

test('a cluster without an API server has no figure', () => {
  expect(buildView({})).toBeNull();
});
