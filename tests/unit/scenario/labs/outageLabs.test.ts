/** `labProofs.test.ts` proves the shipped on-call labs. These tests show that such a proof can fail. */

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { createLabChecker } from '../../../../src/scenario/labs/checker';
import { proveOutage } from '../../../../src/scenario/labs/outageProofs';
import { withoutSolution } from '../../../../src/scenario/labs/withoutSolution';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { computeRevision } from '../../../../src/scenario/saved-work/revisions';
import { readLabText, SHIPPED_LABS } from '../../../support/labs';

const EXAMPLE = readFileSync('tests/unit/scenario/fixtures/v1-outage.yaml', 'utf8');

function edit(written: string | RegExp, replacement: string): string {
  expect(EXAMPLE).toMatch(written);
  return EXAMPLE.replace(written, replacement);
}

async function listFailedProofs(text: string): Promise<string[]> {
  const scenario = readLabText(text);
  const results = await proveOutage(scenario.lab, await createLabChecker(scenario));
  return results.flatMap(({ name, problem }) => (problem === null ? [] : name));
}

describe('the proofs of an outage', () => {
  test('hold for the example in the reference', async () => {
    expect(await listFailedProofs(EXAMPLE)).toEqual([]);
  });

  test.each([
    ['trigger: [20s]', 'trigger: [5s]', 'without the trigger, no request fails'],
    ['do: drain, node: node-a }', 'do: cordon, node: node-a }', "users' requests fail"],
    ['rollout restart deployment shop', 'uncordon node-a', 'a restart is no cure'],
    ['overload: false', 'overload: true', 'at a tenth of the scale, no request fails'],
  ])('fail if %s becomes %s', async (written, replacement, proof) => {
    expect(await listFailedProofs(edit(written, replacement))).toContain(proof);
  });
});

test('a quick repair lets fewer requests fail than a late one', async () => {
  const scenario = readLabText(EXAMPLE);
  const checker = await createLabChecker(scenario);
  const { solution } = scenario.lab;
  const late = solution.map(({ at, action }) => ({ at: at + 10_000_000, action }));
  const failed = await checker.countFailedRequests({ actions: solution });
  expect(failed).toBeGreaterThan(0);
  // Ten seconds at two requests a second.
  expect((await checker.countFailedRequests({ actions: late })) - failed).toBeCloseTo(20, -1);
});

test.each([
  ['trigger: [20s]', 'trigger: [21s]', 'the timeline has no entry at 21s'],
  ['trigger: [20s]', '', 'the trigger is missing'],
  [/ +report:.*\n/, '', 'the report is missing'],
  [/ +- .*do: traffic.*\n/, '', 'the outage has no users'],
  [/overload: false\n.*/, 'overload: true', 'an overload must outlast a restart'],
  [/ +trial:.*\n/, '', 'no goal says that the outage cannot return'],
  ['https://example.org', 'javascript:example.org', 'https://'],
])('an outage in which %s becomes "%s" is rejected', (written, replacement, message) => {
  const read = readDocument(parse(edit(written, replacement)));
  expect(JSON.stringify('findings' in read ? read.findings : [])).toContain(message);
});

test('the copy in an assignment is still on call, and names neither report nor trigger', () => {
  const copy = withoutSolution(parse(EXAMPLE));
  expect(readLabText(JSON.stringify(copy)).lab.outage).toEqual({
    trigger: [],
    isOverload: false,
    restart: [],
  });
});

test('rewording what was simplified makes no new revision', () => {
  const reworded = edit('had many nodes', 'was larger');
  expect(computeRevision(parse(reworded))).toBe(computeRevision(parse(EXAMPLE)));
});

test('every shipped outage says in both languages what it simplifies', () => {
  const outages = SHIPPED_LABS.filter(({ id }) => id.startsWith('oncall-'));
  expect(outages.length).toBeGreaterThan(0);
  for (const { id, text } of outages)
    expect(readLabText(text).lab.outage?.simplified?.ko, id).toMatch(/[가-힣]/);
});
