/** Expected values follow kubectl's pkg/polymorphichelpers/rollback.go. */

import { expect, test } from 'vitest';
import type { Deployment } from '../../../../src/sim/kube/types';
import type { RequestEffect, TaskTerminal } from '../../../../src/sim/kubectl/taskSteps';
import { undoRollout } from '../../../../src/sim/kubectl/undoTask';
import { annotated, ownedBy, spec, stored, WORKLOAD } from '../../../support/kubeObjects';
import { partial } from '../../../support/partial';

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

function undo(toRevision: number, live = DEPLOYMENT) {
  const output: string[] = [];
  const terminal = partial<TaskTerminal>({
    print: (line) => void output.push(line),
    fail: (error) => void output.push(JSON.stringify(error)),
  });
  const task = undoRollout(terminal, { live, path: '/web', title: 'web' }, toRevision);
  task.next();
  const step = task.next({ code: 200, body: { items: REPLICA_SETS }, error: '', warnings: [] });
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
