/** The expected answers are those of kube-apiserver 1.34. */

import { expect, test } from 'vitest';
import type { KubeList, KubeObject, ObjectMeta } from '../../../../../../src/sim/kube/api/types';
import { batchJob } from '../../../../../support/kubeCluster';
import { BareApi, getRefusal, inGroup, named, PODS, podWith, TEAM } from '../bareApi';

const MAPS = `${TEAM}/configmaps`;
const HOLD = 'example.com/hold';
const BOUND = { nodeName: 'n1' };

/** Returns null if the object is gone. */
function getMetadata(api: BareApi, path: string): ObjectMeta | null {
  const { code, body } = api.send('GET', path);
  return code === 404 ? null : (body as KubeObject).metadata;
}

// Each number in `requests` is the grace period of one deletion. `seconds` is null if the pod is
// gone.
test.each<
  [
    title: string,
    spec: object,
    phase: string | null,
    requests: (number | undefined)[],
    seconds: number | null,
  ]
>([
  ['an unscheduled pod has none', {}, null, [20], null],
  ['a succeeded pod has none', BOUND, 'Succeeded', [20], null],
  ['a failed pod has none', BOUND, 'Failed', [20], null],
  [
    "the pod's own is the default",
    { ...BOUND, terminationGracePeriodSeconds: 50 },
    null,
    [undefined],
    50,
  ],
  ["the request may exceed the pod's own", BOUND, null, [90], 90],
  ['zero removes the pod at once', BOUND, null, [0], null],
  ['a negative one counts as 1 s', BOUND, null, [-5], 1],
  ['a second request can shorten it', BOUND, null, [60, 20], 20],
  ['a negative second request shortens it to 1 s', BOUND, null, [60, -5], 1],
  ['a second request cannot extend it', BOUND, null, [20, 60], 20],
  ['a second request without one leaves it', BOUND, null, [60, undefined], 60],
  ['a second request can end it', BOUND, null, [60, 0], null],
])('the grace period: %s', (_, spec, phase, requests, seconds) => {
  const api = new BareApi();
  api.create(PODS, podWith(spec), phase ? { phase } : undefined);
  for (const gracePeriodSeconds of requests)
    api.must('DELETE', `${PODS}/p`, { gracePeriodSeconds });
  const metadata = getMetadata(api, `${PODS}/p`);
  expect(metadata === null ? null : metadata.deletionGracePeriodSeconds).toBe(seconds);
});

test('a shorter grace period counts from the first request, which alone raises the generation', () => {
  const api = new BareApi();
  api.create(PODS, podWith(BOUND));
  const remove = (gracePeriodSeconds: number) => {
    const { metadata } = api.must('DELETE', `${PODS}/p`, { gracePeriodSeconds });
    expect(metadata.generation).toBe(2);
    return Date.parse(metadata.deletionTimestamp ?? '');
  };
  const first = remove(60);
  api.wait(2);
  expect(first - remove(20)).toBe(40_000);
});

test.each<[title: string, finalizers: string[], options: object, left: string[] | null]>([
  ['no policy keeps an earlier one', ['orphan'], {}, ['orphan']],
  [
    'Background drops an earlier policy',
    ['foregroundDeletion'],
    { propagationPolicy: 'Background' },
    null,
  ],
  [
    'Foreground replaces Orphan',
    [HOLD, 'orphan'],
    { propagationPolicy: 'Foreground' },
    [HOLD, 'foregroundDeletion'],
  ],
  ['orphanDependents means Orphan', [], { orphanDependents: true }, ['orphan']],
  ['orphanDependents: false drops Orphan', [HOLD, 'orphan'], { orphanDependents: false }, [HOLD]],
  ['a grace period of zero skips no finalizer', [HOLD], { gracePeriodSeconds: 0 }, [HOLD]],
])('finalizers: %s', (_, finalizers, options, left) => {
  const api = new BareApi();
  api.create(MAPS, named('m', {}, { finalizers }));
  api.must('DELETE', `${MAPS}/m`, options);
  const metadata = getMetadata(api, `${MAPS}/m`);
  expect(metadata === null ? null : metadata.finalizers?.toSorted()).toEqual(left);
});

test.each<[options: object, finalizers: string[] | null, warnings: number]>([
  [{}, ['orphan'], 1],
  [{ propagationPolicy: 'Background' }, null, 0],
])(
  'a Job that is deleted with %j is left with %j and %i warnings',
  (options, finalizers, warnings) => {
    const [api, jobs] = [new BareApi(), inGroup('batch', 'jobs')];
    api.create(jobs, batchJob('j', 'true'));
    expect(api.send('DELETE', `${jobs}/j`, options).warnings ?? []).toHaveLength(warnings);
    expect(getMetadata(api, `${jobs}/j`)?.finalizers ?? null).toEqual(finalizers);
  },
);

test('a terminating object takes no new finalizer, keeps its name, and goes with its last finalizer', () => {
  const api = new BareApi();
  const setFinalizers = (...finalizers: string[]) =>
    getRefusal(api.send('PATCH', `${MAPS}/m`, { metadata: { finalizers } }));
  api.create(MAPS, named('m', {}, { finalizers: [HOLD, `${HOLD}2`] }));
  api.must('DELETE', `${MAPS}/m`);
  expect(setFinalizers(HOLD, `${HOLD}3`)).toContain('no new finalizers can be added');
  expect(setFinalizers(HOLD)).toBe('');
  for (const query of ['', '?dryRun=All'])
    expect(getRefusal(api.send('POST', MAPS + query, named('m')))).toBe(
      'object is being deleted: configmaps "m" already exists',
    );
  expect(
    api.must('PATCH', `${MAPS}/m`, { metadata: { deletionTimestamp: null } }).metadata,
  ).toHaveProperty('deletionTimestamp');
  setFinalizers();
  expect(getMetadata(api, `${MAPS}/m`)).toBeNull();
});

test('a pod outlasts its last finalizer until its grace period is ended', () => {
  const api = new BareApi();
  api.create(PODS, podWith(BOUND, {}, { finalizers: [HOLD] }));
  api.must('DELETE', `${PODS}/p`);
  api.must('PATCH', `${PODS}/p`, { metadata: { finalizers: null } });
  expect(getMetadata(api, `${PODS}/p`)).not.toBeNull();
});

test('all preconditions must hold, and a dry run deletes nothing', () => {
  const api = new BareApi();
  const { uid, resourceVersion } = api.create(MAPS, named('m')).metadata;
  const remove = (options: object) => api.send('DELETE', `${MAPS}/m`, options).code;
  expect(remove({ preconditions: { uid, resourceVersion: '1' } })).toBe(409);
  expect(remove({ dryRun: ['All'] })).toBe(200);
  expect(remove({ preconditions: { resourceVersion } })).toBe(200);
  expect(remove({})).toBe(404);
});

test('deleting a collection respects its selector, dry run and finalizers', () => {
  const api = new BareApi();
  const listNames = () =>
    api.must<KubeList>('GET', MAPS).items.map(({ metadata }) => metadata.name);
  api.create(MAPS, named('a', {}, { labels: { old: '1' } }));
  api.create(MAPS, named('b', {}, { labels: { old: '1' }, finalizers: [HOLD] }));
  api.create(MAPS, named('c'));
  api.must('DELETE', `${MAPS}?dryRun=All`);
  expect(listNames()).toEqual(['a', 'b', 'c']);
  api.must('DELETE', `${MAPS}?labelSelector=old`);
  expect(listNames()).toEqual(['b', 'c']);
});

test('a terminating namespace allows updates and deletions, and stays until it is finalized', () => {
  const api = new BareApi();
  api.create(MAPS, named('m'));
  api.must('DELETE', TEAM);
  expect(api.send('POST', MAPS, named('n')).code).toBe(403);
  api.must('PATCH', `${MAPS}/m`, { data: { a: '1' } });
  api.must('DELETE', `${MAPS}/m`);
  api.send('DELETE', TEAM);
  const namespace = api.must('PATCH', TEAM, { spec: { finalizers: [] } });
  expect(namespace).toMatchObject({
    spec: { finalizers: ['kubernetes'] },
    status: { phase: 'Terminating' },
  });
  api.must('PUT', `${TEAM}/finalize`, { ...namespace, spec: {} });
  expect(getMetadata(api, TEAM)).toBeNull();
});

test.each([
  '/api/v1/namespaces/default',
  '/api/v1/namespaces/kube-public',
  '/apis/scheduling.k8s.io/v1/priorityclasses/system-node-critical',
])('%s may not be deleted', (path) => expect(new BareApi().send('DELETE', path).code).toBe(403));
