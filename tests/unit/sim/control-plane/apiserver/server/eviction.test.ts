/** The expected answers are those of kube-apiserver 1.34. */

import { expect, test } from 'vitest';
import type { Pod, PodDisruptionBudget } from '../../../../../../src/sim/kube/api/types';
import { BareApi, getRefusal, inGroup, named, PODS, podWith, refusalWith } from '../bareApi';

const BUDGETS = inGroup('policy', 'poddisruptionbudgets');
const VIOLATION = "would violate the pod's disruption budget";
const NOT_READY = { conditions: [{ type: 'Ready', status: 'False' }] };
const ONE_LEFT = { disruptionsAllowed: 1, currentHealthy: 3 };

/** Changes to the pod's status, and to the spec and status of its budget. */
interface Situation {
  readonly pod?: object;
  readonly spec?: object;
  readonly status?: object;
}

/** By default the pod is ready, and its budget is used up. */
function prepare({ pod, spec, status }: Situation): BareApi {
  const api = new BareApi();
  api.create(PODS, podWith({ nodeName: 'n1' }, {}, { labels: { app: 'web' } }), {
    phase: 'Running',
    conditions: [{ type: 'Ready', status: 'True' }],
    ...pod,
  });
  api.create(
    BUDGETS,
    named('b', { spec: { minAvailable: 2, selector: { matchLabels: { app: 'web' } }, ...spec } }),
    {
      observedGeneration: 1,
      disruptionsAllowed: 0,
      currentHealthy: 2,
      desiredHealthy: 2,
      expectedPods: 3,
      ...status,
    },
  );
  return api;
}

const evict = (api: BareApi, query = '', deleteOptions?: object) =>
  api.send(
    'POST',
    `${PODS}/p/eviction${query}`,
    named('p', {
      apiVersion: 'policy/v1',
      kind: 'Eviction',
      ...(deleteOptions && { deleteOptions }),
    }),
  );
const getBudget = (api: BareApi) => api.must<PodDisruptionBudget>('GET', `${BUDGETS}/b`).status;
const getPod = (api: BareApi) => api.must<Pod>('GET', `${PODS}/p`);

test.each<[title: string, situation: Situation, refusal: string, disruptionsLeft: number]>([
  ['a succeeded pod spends no budget', { pod: { phase: 'Succeeded' }, status: ONE_LEFT }, '', 1],
  ['a failed pod ignores the budget', { pod: { phase: 'Failed' } }, '', 0],
  [
    "another app's budget does not count",
    { spec: { selector: { matchLabels: { app: 'db' } } } },
    '',
    0,
  ],
  ['an empty selector covers every pod', { spec: { selector: {} } }, VIOLATION, 0],
  ['no selector covers no pod', { spec: { selector: undefined } }, '', 0],
  ['an unhealthy pod may go while the app is healthy', { pod: NOT_READY }, '', 0],
  ['an unhealthy pod spends no budget then', { pod: NOT_READY, status: ONE_LEFT }, '', 1],
  [
    'an unhealthy pod stays while the app is disrupted',
    { pod: NOT_READY, status: { currentHealthy: 1 } },
    VIOLATION,
    0,
  ],
  [
    'an unhealthy pod stays while no pod is desired',
    { pod: NOT_READY, status: { currentHealthy: 0, desiredHealthy: 0 } },
    VIOLATION,
    0,
  ],
  [
    'AlwaysAllow lets an unhealthy pod go',
    {
      pod: NOT_READY,
      spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' },
      status: { currentHealthy: 1 },
    },
    '',
    0,
  ],
  [
    'AlwaysAllow still protects a healthy pod',
    { spec: { unhealthyPodEvictionPolicy: 'AlwaysAllow' } },
    VIOLATION,
    0,
  ],
  [
    'a budget whose status is outdated allows nothing',
    { status: { ...ONE_LEFT, observedGeneration: 0 } },
    VIOLATION,
    1,
  ],
])('%s', (_, situation, refusal, disruptionsLeft) => {
  const api = prepare(situation);
  expect(getRefusal(evict(api))).toEqual(refusalWith(refusal));
  expect(getBudget(api)?.disruptionsAllowed).toBe(disruptionsLeft);
});

test.each<[title: string, query: string, options: object | undefined]>([
  ['the query', '?dryRun=All', undefined],
  ['the delete options', '', { dryRun: ['All'] }],
])(
  'a dry run in %s checks the budget, but spends none and deletes nothing',
  (_, query, options) => {
    const api = prepare({ status: ONE_LEFT });
    expect(evict(api, query, options).code).toBe(201);
    expect(getBudget(api)?.disruptionsAllowed).toBe(1);
    expect(getPod(api).metadata.deletionTimestamp).toBeUndefined();
    expect(evict(prepare({}), query, options).code).toBe(429);
  },
);

test('an eviction is recorded on the pod and the budget, and a repeated one costs nothing', () => {
  const api = prepare({
    status: { disruptionsAllowed: 2, disruptedPods: { other: '2026-01-01T00:00:00Z' } },
  });
  expect([evict(api, '', { gracePeriodSeconds: 20 }).code, evict(api).code]).toEqual([201, 201]);
  expect(getBudget(api)).toMatchObject({
    disruptionsAllowed: 1,
    disruptedPods: { other: expect.any(String), p: expect.any(String) },
  });
  expect(getPod(api)).toMatchObject({
    metadata: { deletionGracePeriodSeconds: 20 },
    status: {
      conditions: [
        { type: 'Ready' },
        { type: 'DisruptionTarget', reason: 'EvictionByEvictionAPI' },
      ],
    },
  });
});

test('a plain deletion ignores the budget', () => {
  const api = prepare({});
  expect(api.must<Pod>('DELETE', `${PODS}/p`).status.conditions).toHaveLength(1);
});
