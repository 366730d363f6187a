/** Expected values follow kubectl's pkg/polymorphichelpers/rollback.go. */

import { expect, test } from 'vitest';
import { getBuiltInKind } from '../../../../../src/sim/clients/kubectl/cli/generators';
import type { Shell } from '../../../../../src/sim/clients/kubectl/cli/program';
import type { RequestEffect, TaskTerminal } from '../../../../../src/sim/clients/kubectl/taskSteps';
import {
  undoRollout,
  warnOfAppliedWorkload,
} from '../../../../../src/sim/clients/kubectl/undoTask';
import type { Deployment } from '../../../../../src/sim/kube/api/types';
import { annotated, ownedBy, spec, stored, WORKLOAD } from '../../../../support/kubeObjects';
import { partial } from '../../../../support/partial';

const REVISION = 'deployment.kubernetes.io/revision';

const ofRevision = (revision: number) => [
  WORKLOAD,
  spec({ template: { spec: { containers: [{ name: 'app', image: `web:${revision}` }] } } }),
  annotated({ [REVISION]: String(revision), note: `of ${revision}` }),
];
const DEPLOYMENT = stored<Deployment>('Deployment', 'web', ...ofRevision(10));
const REPLICA_SETS = [
  ...[10, 2, 9].map((revision) =>
    stored('ReplicaSet', `web-${revision}`, ...ofRevision(revision), ownedBy(DEPLOYMENT)),
  ),
  stored('ReplicaSet', 'without-owner', ...ofRevision(11)),
];

function undo(toRevision: number, live = DEPLOYMENT, items: object[] = REPLICA_SETS) {
  const output: string[] = [];
  const terminal = partial<TaskTerminal>({
    print: (line) => void output.push(line),
    fail: (error) => void output.push(JSON.stringify(error)),
  });
  const task = undoRollout(terminal, { live, path: '/web', title: 'web' }, toRevision);
  task.next();
  const step = task.next({ code: 200, body: { items }, error: '', warnings: [] });
  return { patch: (step.value as RequestEffect | undefined)?.request.body, output: output.join() };
}

test.each([
  [0, 9],
  [2, 2],
])(
  '--to-revision=%i restores the template and the annotations of revision %i, but not its number',
  (toRevision, restored) => {
    expect(undo(toRevision).patch).toMatchObject([
      { value: { spec: { containers: [{ image: `web:${restored}` }] } } },
      { value: { [REVISION]: '10', note: `of ${restored}` } },
    ]);
  },
);

test('nothing is written for the current revision, a missing one or a paused Deployment', () => {
  const paused = { ...DEPLOYMENT, spec: { ...DEPLOYMENT.spec, paused: true } };
  expect(undo(10)).toEqual({ output: expect.stringContaining('skipped rollback') });
  expect(undo(11)).toEqual({
    output: expect.stringContaining('unable to find specified revision 11'),
  });
  expect(undo(0, paused)).toEqual({ output: expect.stringContaining('cannot rollback a paused') });
});

test('a StatefulSet is patched with the data of a ControllerRevision', () => {
  const ofImage = (image: number) => stored<Deployment>('StatefulSet', 'db', ...ofRevision(image));
  const live = ofImage(2);
  const [first, second] = [1, 2].map((revision) => ({
    ...ownedBy(live),
    revision,
    data: { spec: { template: { ...ofImage(revision).spec.template, $patch: 'replace' } } },
  })) as unknown as [{ data: object }, { data: object }];
  expect(undo(0, live, [second, first]).patch).toEqual(first.data);
  expect(undo(2, live, [second, first]).output).toContain('skipped rollback');
  expect(undo(0, live, [second]).output).toContain('no last revision to roll back to');
});

test('a Deployment with one revision has no history', () => {
  expect(undo(0, DEPLOYMENT, REPLICA_SETS.slice(0, 1)).output).toContain('no rollout history');
});

test.each([
  [true, true, 1],
  [true, false, 0],
  [false, true, 0],
])('applied: %s, with a kubectl that warns: %s, gives %i warnings', (isApplied, warns, count) => {
  const warnings: string[] = [];
  const shell = partial<Shell>({ hasChange: () => warns, err: (text) => void warnings.push(text) });
  const annotations = isApplied ? { 'kubectl.kubernetes.io/last-applied-configuration': '{}' } : {};
  const deployment = stored('Deployment', 'web', WORKLOAD, annotated(annotations));
  warnOfAppliedWorkload(shell, getBuiltInKind('Deployment'), deployment);
  expect(warnings).toHaveLength(count);
});
