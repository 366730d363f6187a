/** The expected answers are those of kube-apiserver 1.34. */

import { expect, test } from 'vitest';
import type { ConfigMap } from '../../../../../../src/sim/kube/api/types';
import { webDeployment } from '../../../../../support/kubeCluster';
import { BareApi, getRefusal, inGroup, named, TEAM } from '../bareApi';

const MAP = `${TEAM}/configmaps/m`;
const APPLY = { 'content-type': 'application/apply-patch+yaml' };

/** The managers `a` and `b` apply the data, and `b!` is `b` with force. `u` sends a merge patch. */
type Write = [manager: string, data: Record<string, string | null>];

function write(api: BareApi, [manager, data]: Write): number {
  const path = `${MAP}?fieldManager=${manager.replace('!', '&force=true')}`;
  if (manager === 'u') return api.send('PATCH', path, { data }).code;
  return api.send(
    'PATCH',
    path,
    named('m', { apiVersion: 'v1', kind: 'ConfigMap', data }),
    undefined,
    APPLY,
  ).code;
}

// Each case starts after `a` has applied x=1 and y=1. `code` is that of the last write.
test.each<[title: string, writes: Write[], code: number, data: object, managers: string[]]>([
  ['a field that is no longer applied is removed', [['a', { x: '1' }]], 200, { x: '1' }, ['a']],
  [
    'a shared field stays when one owner gives it up',
    [
      ['b', { y: '1' }],
      ['a', { x: '1' }],
    ],
    200,
    { x: '1', y: '1' },
    ['a', 'b'],
  ],
  [
    'a shared field cannot be changed by its first owner',
    [
      ['b', { y: '1' }],
      ['a', { x: '1', y: '2' }],
    ],
    409,
    { x: '1', y: '1' },
    ['a', 'b'],
  ],
  [
    'force takes a field from its owner',
    [
      ['b!', { y: '2' }],
      ['b', { y: '3' }],
    ],
    200,
    { x: '1', y: '3' },
    ['a', 'b'],
  ],
  [
    'a manager that owns nothing is not listed',
    [['b!', { x: '2', y: '2' }]],
    200,
    { x: '2', y: '2' },
    ['b'],
  ],
  [
    'an update takes a field without a conflict',
    [
      ['u', { y: '2' }],
      ['a', { x: '1' }],
    ],
    200,
    { x: '1', y: '2' },
    ['a', 'u'],
  ],
  [
    'an update to the same value takes nothing',
    [['u', { y: '1' }]],
    200,
    { x: '1', y: '1' },
    ['a'],
  ],
  [
    'an updater keeps its earlier fields',
    [
      ['u', { y: '2' }],
      ['u', { z: '2' }],
      ['a', { x: '1', y: '1' }],
    ],
    409,
    { x: '1', y: '2', z: '2' },
    ['a', 'u'],
  ],
  [
    'a removed field has no owner',
    [
      ['u', { y: null }],
      ['b', { y: '2' }],
    ],
    200,
    { x: '1', y: '2' },
    ['a', 'b'],
  ],
])('%s', (_, writes, code, data, managers) => {
  const api = new BareApi();
  expect(write(api, ['a', { x: '1', y: '1' }])).toBe(201);
  expect(writes.map((step) => write(api, step)).at(-1)).toBe(code);
  const stored = api.must<ConfigMap>('GET', MAP);
  expect([
    stored.data,
    stored.metadata.managedFields?.map(({ manager }) => manager).sort(),
  ]).toEqual([data, managers]);
});

test('one empty entry clears the managers, and an apply then meets before-first-apply', () => {
  const api = new BareApi();
  write(api, ['a', { x: '1' }]);
  api.must('PATCH', MAP, { metadata: { managedFields: [{}] } });
  expect(api.must('PATCH', MAP, { data: { y: '1' } }).metadata.managedFields).toBeUndefined();
  expect(write(api, ['a', { x: '2' }])).toBe(409);
});

test('scaling takes the replicas from the applier, who can then leave them out', () => {
  const [api, path] = [new BareApi(), inGroup('apps', 'deployments/web')];
  const manifest = webDeployment(3);
  const apply = (replicas?: number) =>
    api.send(
      'PATCH',
      `${path}?fieldManager=a`,
      { ...manifest, spec: { ...manifest.spec, replicas } },
      undefined,
      APPLY,
    );
  apply(3);
  api.must('PATCH', `${path}/scale?fieldManager=hpa`, { spec: { replicas: 5 } });
  expect(getRefusal(apply(3))).toContain('conflict with "hpa" with subresource "scale"');
  expect(apply().body).toMatchObject({ spec: { replicas: 5 } });
});
