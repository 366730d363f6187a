/** Plays the runs that show where a lesson's rule ends, and checks that its summary respects them. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { ENGINE } from '../../../../src/protocols/link/link';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { checkExpectations } from '../../../../src/worker/lessons/scenarioChecks';
import { getCachedRun, SHIPPED } from './shipped';

interface Counterexample {
  readonly lesson: string;
  readonly refutes: string;
  readonly says: string;
  readonly cluster?: object;
}

const COUNTEREXAMPLES: readonly Counterexample[] = parse(
  readFileSync('tests/unit/scenario/shipped/counterexamples.yaml', 'utf8'),
  { maxAliasCount: -1 },
);

test.each(COUNTEREXAMPLES)('$lesson does not teach that $refutes', (counterexample) => {
  const { lesson, refutes, says, cluster = { nodes: 1 }, ...fields } = counterexample;
  // One etcd member saves the heartbeats, which would be most of a run.
  const isManaged = 'nodes' in cluster && !('controlPlane' in cluster);
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    engine: Number(ENGINE),
    metadata: { name: 'counterexample', title: refutes },
    cluster: isManaged ? { etcd: { members: 1 }, ...cluster } : cluster,
    until: '25s',
    ...fields,
  });
  if ('findings' in read) expect.fail(JSON.stringify(read.findings));
  const { history, branchOf } = getCachedRun(read.scenario, read.scenario.seed);
  const results = checkExpectations(history, branchOf);
  expect(results).not.toEqual([]);
  expect(results.filter(({ ok }) => !ok)).toEqual([]);

  const summary = SHIPPED.find(({ id }) => id === lesson)?.summary;
  expect(`${summary?.takeaway.en} ${summary?.misconception?.correction.en}`).toContain(says);
});
