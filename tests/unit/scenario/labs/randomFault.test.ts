/** The lab `random-fault` and its hard setting. `labProofs.test.ts` plays the repairs. */

import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { listProblems } from '../../../../src/explain/why/problems';
import { explainSubjects } from '../../../../src/explain/why/subjects';
import { variationSchema } from '../../../../src/scenario/format/labSchema';
import { getStudentDocument } from '../../../../src/scenario/grading/grades';
import { FIRST_HARD_SEED, listProofSeeds } from '../../../../src/scenario/labs/seedRanges';
import { withSeed } from '../../../../src/scenario/labs/seeds';
import { chooseBySeed } from '../../../../src/scenario/labs/variation';
import { withoutSolution } from '../../../../src/scenario/labs/withoutSolution';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { createHistory } from '../../../support/components';
import { findFailedProofs, readLabText } from '../../../support/labs';
import { readValid } from '../../../support/personalLabs';
import { testCases } from '../../../support/testCases';
import { WhyRun } from '../../../support/whyRuns';

const TEXT = readFileSync('public/labs/random-fault.yaml', 'utf8');
const DOCUMENT = parse(TEXT);
const VARIATION = v.parse(variationSchema, DOCUMENT).lab;
const { variants } = VARIATION;
const TWO_FAULTS = readFileSync('tests/unit/scenario/fixtures/v1-lab-groups.yaml', 'utf8');

const countFrom = (first: number, length: number) => Array.from({ length }, (_, i) => first + i);
const choose = (seed: number) => chooseBySeed(VARIATION, seed);

test('at least 40 faults cover the five components and the nodes', () => {
  expect(variants.length).toBeGreaterThanOrEqual(40);
  expect([...new Set(variants.map(({ group }) => group))]).toEqual([
    'etcd',
    'apiserver',
    'controller-manager',
    'scheduler',
    'cloud-controller-manager',
    'node',
  ]);
});

describe('seeds', () => {
  test('the proofs meet every fault once, out of order, and then five pairs', () => {
    const choices = listProofSeeds(DOCUMENT).map(choose);
    const single = choices.filter(({ second }) => second === undefined).map((it) => it.variant);
    expect(single).not.toEqual([...variants.keys()]);
    expect(single.toSorted((a, b) => a - b)).toEqual([...variants.keys()]);
    expect(choices.length - single.length).toBe(5);
  });

  test('only the hard range gives pairs, each of two groups and in the written order', () => {
    for (const seed of [0, 999_999, 1_000_000, 2_000_000, 4_294_967_295])
      expect(choose(seed).second).toBeUndefined();
    const pairs = [...countFrom(FIRST_HARD_SEED, 100), 1_999_999].map(choose);
    for (const { variant, second = -1 } of pairs) {
      expect(second).toBeGreaterThan(variant);
      expect(variants[second]?.group).not.toBe(variants[variant]?.group);
    }
    expect(new Set(pairs.slice(0, 100).map((it) => `${it.variant} ${it.second}`)).size).toBe(100);
  });

  test('a lab without groups takes its variants in turn, also in the hard range', () => {
    const plain = { variables: {}, variants: variants.map(({ group: _, ...rest }) => rest) };
    for (const seed of [1, 7, FIRST_HARD_SEED]) {
      const { variant, second } = chooseBySeed(plain, seed);
      expect([variant, second]).toEqual([(seed - 1) % variants.length, undefined]);
    }
  });
});

describe('a pair', () => {
  test("has the first symptom and both causes, and its repairs in the variants' order", async () => {
    const { lab } = readLabText(TWO_FAULTS, FIRST_HARD_SEED);
    expect(lab.task.en).toBe(
      'A pod is Pending, and has no events. There are two faults.\n\nGet the pod running.',
    );
    expect(lab.cause.en).toBe('The scheduler had stopped.\n\nThe only node was cordoned.');
    expect(lab.solution.map(({ at, action }) => [(at - lab.start) / 1e6, action.do])).toEqual([
      [0, 'restart'],
      [30, 'kubectl'],
    ]);
    expect(await findFailedProofs(TWO_FAULTS, FIRST_HARD_SEED)).toEqual([]);
  });

  test('is not solved by one of its repairs', async () => {
    const half = TWO_FAULTS.replace('kubectl uncordon node-a', 'kubectl get nodes');
    expect(await findFailedProofs(half, FIRST_HARD_SEED)).toEqual([
      'the solution passes: it does not meet every goal',
    ]);
  });

  test("reports a variant's error at its own place", () => {
    const document = parse(TWO_FAULTS.replace('command: kubectl cordon', 'comand: kubectl cordon'));
    const read = readDocument(withSeed(document, FIRST_HARD_SEED));
    const places = 'findings' in read ? read.findings.map(({ path }) => path.slice(0, 3)) : [];
    expect(new Set(places.map(String))).toEqual(new Set(['lab,variants,1']));
  });
});

test.each([
  ['one fault', DOCUMENT, false],
  ['two faults', withoutSolution(withSeed(DOCUMENT, FIRST_HARD_SEED)), true],
])(
  'homework with %s keeps its setting for every student, and names no fault',
  (_, document, isHard) => {
    for (const seed of [7, FIRST_HARD_SEED, 3_000_000_000]) {
      const own = getStudentDocument({ document, isShipped: !isHard, isPersonal: true }, seed);
      expect(readValid(own).lab?.task.en.includes('two faults')).toBe(isHard);
      const json = JSON.stringify(own);
      expect(json).not.toMatch(/"(cause|solution|wrong)"|"group":"(?!group-)/);
      expect(variants.filter(({ name }) => json.includes(`"${name}"`))).toEqual([]);
    }
  },
);

/** With seed 27, a correct later command is as necessary for the symptom as the fault is. */
const SEEDS_IN_CI = [1, 2, 27];

testCases(countFrom(1, variants.length), (seed) => SEEDS_IN_CI.includes(seed))(
  'the chain ends at the fault of seed %i',
  (seed) => {
    const scenario = readLabText(TEXT, seed);
    const now = scenario.lab.start;
    const run = new WhyRun(createHistory({ scenario, seed, actions: [], now })).wait(0);
    const chains = listProblems(run.scope).map(({ id }) => explainSubjects(run.scope, [id]));
    const blamed = new Set(
      chains.flatMap(({ actions }) => actions.map(({ at }) => `${at / 1e6}s`)),
    );
    const [fault] = variants[choose(seed).variant]?.timeline ?? [];
    const necessary = chains
      .flatMap(({ links }) => links)
      .flatMap(({ origin }) => (origin?.proof === 'necessary' ? `${origin.at / 1e6}s` : []));
    // If no replay can choose, nothing is blamed, and the fault is the first action shown.
    const named = blamed.size > 0 ? [...blamed] : necessary.slice(0, 1);
    expect(named, scenario.lab.variant).toEqual([fault?.at]);
    if (seed === 27) expect([blamed.size, new Set(necessary).size]).toEqual([0, 2]);
  },
);
