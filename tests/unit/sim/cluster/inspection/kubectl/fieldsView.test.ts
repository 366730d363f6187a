/** What the figure of field managers is told while two of them compete for `replicas`. */

import { expect, test } from 'vitest';
import { buildFieldsView } from '../../../../../../src/sim/cluster/inspection/kubectl/fieldsView';
import { webDeployment } from '../../../../../support/kubeCluster';
import { getMoment, runCommands, SMALL_CLUSTER } from '../../../../../support/stepRuns';
import { pipeTo } from '../../../clients/kubectl/stillCluster';

const apply = (flags = '') => ({
  do: 'kubectl',
  command: pipeTo(`apply --server-side --field-manager=ana ${flags}`, {
    ...webDeployment(1),
    metadata: { name: 'web', labels: { team: 'a' } },
  }),
});

const run = runCommands(SMALL_CLUSTER, [
  ['create deployment web --image=httpd --replicas=0 -n kube-public', 1], // at 10 s
  [apply(), 1], // at 11 s
  [`patch deployment web -p '{"spec":{"replicas":3}}'`, 1], // at 12 s
  [apply(), 1], // at 13 s
  [apply('--force-conflicts'), 1], // at 14 s
  ['label deployment web a=b -n kube-public', 1], // at 15 s
  ['delete deployment web', 1], // at 16 s
]);

/** The view once the command of this second has ended. */
const getViewAfter = (second: number) => buildFieldsView(getMoment(run, second + 0.9));

test("there is no figure before the first apply on the server's side", () => {
  expect(getViewAfter(10)).toBeNull();
});

test('the figure shows the replicas, then the images, then the labels', () => {
  const fields = [
    { name: 'replicas', value: '1' },
    { name: 'image', value: 'nginx:1' },
    { name: 'team', value: 'a' },
  ];
  expect(getViewAfter(11)).toMatchObject({
    type: 'Deployment',
    name: 'web',
    managers: ['ana'],
    stored: fields.map((field) => ({ ...field, managers: ['ana'] })),
    request: { operation: 'apply', fields, response: { code: 201, message: '' } },
  });
});

const ACCEPTED = { code: 200, message: '' };
const CONFLICT = { code: 409, message: expect.stringContaining('conflict with "kubectl-patch"') };

test.each([
  ['a patch takes the field', 12, 'patch', 'kubectl-patch', ACCEPTED, '3', 'kubectl-patch'],
  ['an apply then conflicts', 13, 'apply', 'ana', CONFLICT, '3', 'kubectl-patch'],
  ['a forced apply takes it back', 14, 'forcedApply', 'ana', ACCEPTED, '1', 'ana'],
  ['a write to another object is left out', 15, 'forcedApply', 'ana', ACCEPTED, '1', 'ana'],
])('%s', (_rule, second, operation, manager, response, replicas, owner) => {
  const view = getViewAfter(second);
  expect(view?.request).toMatchObject({ operation, manager, response });
  expect(view?.stored[0]).toMatchObject({ value: replicas, managers: [owner] });
  expect(view?.managers).toEqual(['ana', 'kubectl-patch']);
});

test('a deletion empties the object, and is not shown as a write', () => {
  expect(getViewAfter(16)).toMatchObject({ stored: [], request: { operation: 'forcedApply' } });
});
