import { expect, test } from 'vitest';
import type { Problem } from '../../../src/explain/why/types';
import type { ViewObject } from '../../../src/sim/cluster/inspection/viewObject';
import { INITIAL_BRANCHES } from '../../../src/store/branches';
import { findTrouble } from '../../../src/store/diagnosis';
import { addReplayBranch } from '../../../src/store/replayBranch';
import { partial } from '../../support/partial';

test.each([
  { status: 'running', phase: 'Running', isTrouble: true },
  { status: 'stopped', phase: 'CrashLoopBackOff', isTrouble: true },
  { status: 'stopped', phase: 'Error', isTrouble: true },
  { status: 'stopped', phase: 'Pending', isTrouble: false },
])('a $status process in a pod that is $phase shows its symptom: $isTrouble', (row) => {
  const entity = 'kube-proxy/node-a';
  const pods = [
    { entity: 'coredns/node-a', phase: 'Error' },
    { entity, phase: row.phase },
  ];
  const objects = new Map<string, object>([
    [entity, { status: row.status }],
    ['machine/node-a', { kind: 'machine', pods }],
  ]) as Map<string, ViewObject>;
  const problems = partial<Problem[]>([{ symptoms: [{ subject: entity }] }]);
  expect(findTrouble(problems, objects, entity) !== undefined).toBe(row.isTrouble);
});

test('a replay opens as a child of the current branch, with a label of one short line', () => {
  const replay = { actions: [], forkedAt: 5, label: `without\n  ${'x'.repeat(80)}` };
  const { list, current, past } = addReplayBranch(INITIAL_BRANCHES, replay, partial({}));
  expect(list).toMatchObject([
    { name: 'A' },
    { name: 'B', parent: 'A', forkedAt: 5, label: 'without '.padEnd(60, 'x') },
  ]);
  expect([current, past.length]).toEqual(['B', 1]);
});
