import { expect, test } from 'vitest';
import { proveLab } from '../../../../src/scenario/labs/proofs';
import { loadComponents } from '../../../../src/sim/cluster/assembly/registry';
import { readLabText, toLabText } from '../../../support/labs';
import { BriefChecker } from './briefChecker';

const LAB = toLabText(`cluster: { etcd: { members: 3 } }
timeline: [{ at: 1s, do: crash, target: e1 }]
lab:
  start: 2s
  settle: 2s
  task: Restart e1.
  hints: [{ text: Look. }]
  cause: It crashed.
  allow: [{ do: restart }, { do: crash }]
  goals:
    - { id: runs, text: A, expect: [{ path: etcd.members.e1.status, equals: running }] }
    - { id: keeps, text: B, always: [{ path: etcd.members.e2.status, equals: running }] }
    - { id: lasts, text: C, trial: [{ wait: 1s }], expect: [{ path: etcd.members.e3.status, equals: running }] }
  solution: [{ do: restart, target: e1 }]
  wrong:
    - { name: a, fails: lasts, steps: [{ do: crash, target: e3 }] }
    - { name: b, fails: runs, steps: [{ do: crash, target: e2 }, { do: restart, target: e1 }] }
`);

test('a wrong fix is judged by its own goal, even if another fails first', async () => {
  const scenario = readLabText(LAB);
  const checker = new BriefChecker({ scenario, seed: 1 }, await loadComponents(scenario.cluster));
  const proofs = await proveLab(scenario.lab, checker, false);
  expect(proofs.map(({ problem }) => problem)).toEqual([
    null,
    null,
    null,
    'it meets the goal runs',
  ]);
});
