/** The mutants of shipped labs are tried in labProofs.test.ts, where they reuse the proofs' runs. */

import { expect, test } from 'vitest';
import { createLabChecker } from '../../../../src/scenario/labs/checker';
import { listMutants, tryMutants } from '../../../../src/scenario/labs/mutants';
import { readLabText, toLabText } from '../../../support/labs';
import { testCases } from '../../../support/testCases';
import { SHIPPED } from '../shipped/shipped';
import { findWrongPasses } from './rightMutants';

const TASKS = SHIPPED.map(({ id, summary }) => ({
  id,
  text: JSON.stringify(summary?.task?.document),
}));

test('the mutants that pass show what the goals do not check', async () => {
  const scenario = readLabText(
    toLabText(`cluster: { nodes: 1, etcd: { members: 1 } }
lab:
  start: 5s
  settle: 1s
  task: Run two pods of nginx.
  cause: None.
  goals: [{ id: a, text: A, expect: [{ path: objects.deployments.default/web.spec.replicas, atLeast: 2 }] }]
  solution: [kubectl create deployment web --image=nginx --replicas=2]`),
  );
  expect(await tryMutants(scenario.lab, await createLabChecker(scenario))).toEqual({
    tried: 5,
    passed: ['step 1: --image=nginx → redis:7', 'step 1: --replicas=2 → 3'],
  });
});

test('stopping at a broken constraint gives each mutant the verdict of a whole judgment', async () => {
  const scenario = readLabText(
    toLabText(`cluster: { nodes: 1, etcd: { members: 1 } }
lab:
  start: 5s
  settle: 1s
  task: Create the ConfigMap a without ever creating ax.
  cause: None.
  goals:
    - { id: a, text: A, expect: [{ path: objects.configmaps.default/a, exists: true }] }
    - { id: b, text: B, always: [{ path: objects.configmaps.default/ax, exists: false }] }
  solution: [kubectl create configmap a, kubectl get pods, kubectl create configmap a]`),
  );
  const checker = await createLabChecker(scenario);
  const passed: string[] = [];
  const broken: string[] = [];
  for (const { name, actions } of listMutants(scenario.lab.solution)) {
    const checklist = await checker.judge({ actions });
    if (checklist.passed) passed.push(name);
    if (checklist.goals[1]?.status === 'unmet') broken.push(name);
  }
  expect(broken).toContainEqual(expect.stringMatching(/^step 1: .*a → ax/));
  expect(passed).not.toEqual([]);
  expect((await tryMutants(scenario.lab, await createLabChecker(scenario))).passed).toEqual(passed);
});

test('files are mutated too', () => {
  const { lab } = readLabText(TASKS.find(({ id }) => id === 'affinity')?.text ?? '');
  const names = listMutants(lab.solution).map(({ name }) => name);
  expect(names).toContain('step 1: pod.yaml: operator: In → NotIn');
  expect(names).toContain('step 1: pod.yaml: key: disk → diskx');
});

testCases(TASKS, ({ id }) => id === 'taints')(
  'each mutant that passes $id is a right answer',
  async ({ id, text }) => {
    const variants = new Set<string>();
    const passed: string[] = [];
    for (const seed of [1, 2, 3, 4, 5]) {
      const scenario = readLabText(text, seed);
      if (variants.has(scenario.lab.variant)) break;
      variants.add(scenario.lab.variant);
      passed.push(...(await findWrongPasses(id, scenario.lab, await createLabChecker(scenario))));
    }
    expect(passed).toEqual([]);
  },
);
