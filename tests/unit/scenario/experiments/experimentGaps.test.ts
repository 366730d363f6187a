import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runSimCommand } from '../../../../src/cli/sim';
import { findKeyTypo, findMissingKey } from '../../../../src/scenario/run/misspelledPath';
import {
  findExperimentWarnings,
  playExperiments,
} from '../../../../src/worker/experiments/experimentChecks';
import { testCases } from '../../../support/testCases';
import { EXPERIMENTS } from '../shipped/shippedExperiments';

const MISSPELLED = readFileSync('tests/unit/scenario/read/situations/misspelled-path.yaml', 'utf8');
const CORRECT = MISSPELLED.replace('nodename', 'nodeName');
const SECOND_IF = /if: \{ path: events.*\n +/;
const GOAL = /(?<=집이 있어요 \}\s+if: ).*/;
const NODE_NAME = 'objects.pods.default/kiosk.spec.nodeName';

/** Each finding is shortened to `LINE PLACE: MESSAGE`, with the place within the experiment. */
async function check(text: string) {
  const output = { out: '', err: '' };
  const status = await runSimCommand(['-', '--lesson', 'en'], {
    out: (line) => {
      output.out += line;
    },
    err: (line) => {
      output.err += line;
    },
    readStdin: () => text,
  });
  const listFindings = (printed: string) =>
    [...printed.matchAll(/(\d+):\d+: lesson\[1\]\.experiment\.(.*)/g)].map(
      ([, line, rest]) => `${line} ${rest}`,
    );
  return {
    status,
    errors: listFindings(output.out),
    warnings: listFindings(output.err),
    ...output,
  };
}

describe("an experiment's path or moment that no run has", () => {
  test('is reported at its own line, before the outcome that it prevents', async () => {
    const { status, errors, warnings, out } = await check(MISSPELLED);
    expect([status, warnings]).toEqual([1, []]);
    expect(errors).toEqual([
      '49 moments.bound.when.path: there is no objects.pods.default/kiosk.spec.nodename with any setting that was played; did you mean "nodeName"?',
      '55 outcomes: no outcome holds (with ask: 1, cap: none); first correct moments.bound.when.path',
    ]);
    expect(out).toContain('The path in moments.bound has “nodename”. Did you mean “nodeName”?');
  });

  test.each([
    [
      'a goal behind a catch-all outcome',
      MISSPELLED.replace(SECOND_IF, ''),
      [/^49 moments.bound.when.path: .*"nodeName"/, /^32 showMe.right: .*first correct moments/],
    ],
    [
      'a goal',
      CORRECT.replace(
        GOAL,
        `{ all: [{ path: ${NODE_NAME.replace('osk', 'sok')}, exists: true }] }`,
      ),
      [/^21 goals\[0\].if.all\[0\].path: .*"default\/kiosk"/, /^32 showMe.right/],
    ],
    [
      'an outcome',
      CORRECT.replace('FailedScheduling', 'FailedSchedulng'),
      [/^58 outcomes\[1\].if.path: .*"FailedScheduling"/, /^55 outcomes: .*first correct/],
    ],
    [
      'a fact',
      CORRECT.replace('cpu.free', 'cpu.fre'),
      [/^53 facts.free.path: .*"free"/, /^53 facts.free: .*first correct facts.free.path/],
    ],
    [
      'a moment with a wrong value',
      CORRECT.replace('equals: small', 'equals: smal'),
      [
        /^49 moments.bound: the moment bound does not happen/,
        /^55 outcomes: .*check moments.bound/,
      ],
    ],
    [
      'a path that is like no other',
      CORRECT.replace('spec.nodeName', 'spec.machine'),
      [/^49 moments.bound.when.path: .*correct the path/, /^55 outcomes: .*check moments.bound/],
    ],
  ])('is an error in %s', async (_, text, expected) => {
    const { status, errors } = await check(text);
    expect([status, errors]).toEqual([1, expected.map((line) => expect.stringMatching(line))]);
  });

  test('is only a warning if a catch-all outcome hides it', async () => {
    const typo = `- if: { path: ${NODE_NAME.toLowerCase()}, equals: small }`;
    const text = CORRECT.replace('- if: { moment: bound }', typo).replace(SECOND_IF, '');
    expect(await check(text)).toMatchObject({
      status: 0,
      errors: [],
      warnings: [expect.stringMatching(/^55 outcomes\[0\].if.path: .*"nodeName"/)],
    });
  });

  test.each([
    ['only some settings have it', CORRECT],
    [
      'its absence is tested',
      CORRECT.replace(
        GOAL,
        '{ all: [{ moment: bound }, { path: objects.pods.default/shop, exists: false }] }',
      ),
    ],
  ])('is not reported if %s', async (_, text) => {
    expect(await check(text)).toMatchObject({ status: 0, errors: [], err: '' });
  });

  testCases(EXPERIMENTS, ({ scenario }) => scenario.id === 'first-election')(
    'is not in $scenario.id',
    async ({ scenario }) => {
      const played = await playExperiments({ scenario, seed: scenario.seed, actions: [] }, 36);
      expect(played.flatMap(findExperimentWarnings)).toEqual([]);
    },
  );
});

test.each([
  ['pods.redy', 'ready'],
  ['pod.ready', 'pods'],
  ['nodes.*.Active', 'active'],
  ['containers.wbe.image', 'web'],
  ['containers[0].imag', 'image'],
  ['nodes.node-2.active', undefined],
  ['zones.zone-b', undefined],
  ['reasons.SuccessfulDelete', undefined],
  ['pods.ready.count', undefined],
])('the path %s is a misspelling of %s', (path, meant) => {
  const outcome = {
    pods: { ready: 1 },
    nodes: { 'node-1': { active: 1 } },
    zones: { 'zone-a': 1 },
    reasons: { SuccessfulCreate: 1 },
    containers: [{ name: 'web', image: 'nginx' }],
  };
  expect(findKeyTypo(findMissingKey(outcome, path))?.meant).toBe(meant);
});

test.each([
  [
    'default/kiosk.spec.nodeName',
    'kiosk.spec.nodeName',
    /objects.pods has no "kiosk".* default\/kiosk/,
  ],
  ['spec.nodeName', 'status.nodeName', /kiosk.status has no "nodeName", but it has .*phase/],
  ['timeline.create.', 'timeline.creat.', /yaml\[0\].path: .*did you mean "create"/],
  ['spec.containers.0', 'spec.container.0', /yaml\[0\].path: .*did you mean "containers"/],
])('with %s written as %s, the fix names what is there', async (right, wrong, fix) => {
  const { out, err } = await check(CORRECT.replace(right, wrong));
  expect(out + err).toMatch(fix);
});
