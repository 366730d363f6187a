/** `npm run sim -- ID --prove` prints the names that the files in right-mutants list. */

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { createLabChecker } from '../../../src/scenario/labs/checker';
import { listMutants, tryMutants } from '../../../src/scenario/labs/mutants';
import { readLabText, SHIPPED_LABS, toLabText } from '../../support/labs';
import { SHIPPED } from './shipped';

const FOLDER = 'tests/unit/scenario/right-mutants';
const RIGHT: Record<string, Record<string, string>> = Object.assign(
  {},
  ...readdirSync(FOLDER).map((file) => parse(readFileSync(`${FOLDER}/${file}`, 'utf8'))),
);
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

test('files are mutated too', () => {
  const { lab } = readLabText(TASKS.find(({ id }) => id === 'affinity')?.text ?? '');
  const names = listMutants(lab.solution).map(({ name }) => name);
  expect(names).toContain('step 1: pod.yaml: operator: In → NotIn');
  expect(names).toContain('step 1: pod.yaml: key: disk → diskx');
});

test.runIf(process.env.ORRERY_FULL === '1').each([...TASKS, ...SHIPPED_LABS])(
  'each mutant that passes $id is a right answer',
  async ({ id, text }) => {
    const variants = new Set<string>();
    const passed: string[] = [];
    for (const seed of [1, 2, 3, 4, 5]) {
      const scenario = readLabText(text, seed);
      if (variants.has(scenario.lab.variant)) break;
      variants.add(scenario.lab.variant);
      passed.push(...(await tryMutants(scenario.lab, await createLabChecker(scenario))).passed);
    }
    expect(passed.filter((name) => !RIGHT[id]?.[name])).toEqual([]);
  },
  600_000,
);
