import { groups } from 'd3-array';
import { describe, expect, it } from 'vitest';
import { CORE_STOPS } from '../../../../src/features/session/catalog/coursePath';
import type { Scenario } from '../../../../src/scenario/format/types';
import { buildExperimentInput } from '../../../../src/worker/experiments/experimentInput';
import { createHistory } from '../../../support/components';
import { NIGHTLY, nightlyUnless } from '../../../support/nightly';
import { getCachedRun, SHIPPED } from '../../scenario/shipped/shipped';
import { findFalseClauses } from './claimChecks';
import { compareAction, compareNamed, cutLesson, readSource } from './comparedRuns';
import { listWhatIfs, type WhatIf } from './lessonHandles';

const LONG = { timeout: 600_000 };
const CORE_LESSONS = SHIPPED.filter(({ id }) =>
  CORE_STOPS.some((stop) => stop.kind === 'lesson' && stop.id === id),
);

const toInput = (scenario: Scenario) => ({ scenario, seed: scenario.seed, actions: [] });

/** Plays the middle one of each group of what-ifs. */
async function listFalseClauses(
  scenario: Scenario,
  whatIfs: readonly WhatIf[],
  getGroup: (whatIf: WhatIf) => string,
): Promise<string[]> {
  const { history } = getCachedRun(scenario, scenario.seed);
  const problems: string[] = [];
  for (const [, group] of groups(whatIfs, getGroup)) {
    const { step, at, action } = group[Math.floor(group.length / 2)];
    const compared = await compareAction(cutLesson(history, at), at, action, scenario.figure);
    const place = `${scenario.id}, step ${step + 1}, ${JSON.stringify(action)}`;
    problems.push(...findFalseClauses(compared).map((problem) => `${place}: ${problem}`));
  }
  return problems;
}

describe('a run compared with itself has no difference', () => {
  for (const scenario of SHIPPED) {
    const runsInCi = ['taints', 'log-replication', 'ca-illusion'].includes(scenario.id);
    it(scenario.id, { ...LONG, ...nightlyUnless(runsInCi) }, async () => {
      const history = createHistory(toInput(scenario));
      const { difference } = await compareNamed(history, history, scenario.figure ?? 'cluster');
      expect(difference.kind, difference.sentence.en).toBe('none');
    });
  }
});

describe('the sentence is true of both runs', () => {
  for (const [figure, lessons] of groups(CORE_LESSONS, (scenario) => scenario.figure))
    it(`for each kind of handle of the figure ${figure}`, LONG, async () => {
      const played = new Set<string>();
      for (const scenario of lessons) {
        const whatIfs = (await listWhatIfs(scenario)).filter(
          ({ kind }) => !played.has(kind) && (figure === 'placement' || !kind.startsWith('typed')),
        );
        for (const { kind } of whatIfs) played.add(kind);
        expect(await listFalseClauses(scenario, whatIfs, ({ kind }) => kind)).toEqual([]);
      }
    });

  it.each([
    ['a second problem follows the first', 4, /--replicas=5$/, /fits no node\. Without it/],
    ['a failing pod’s replacement fails too', 5, /delete pod web-64666b7df4/, /^(?!.*ready for)/],
  ])('in a rollout, when %s', LONG, async (_, index, command, sentence) => {
    const scenario = SHIPPED.find(({ id }) => id === 'rollout');
    const { at, action } = (await listWhatIfs(scenario)).find(
      ({ step, action }) => step === index && command.test(action.command),
    );
    const { history } = getCachedRun(scenario, scenario.seed);
    const compared = await compareAction(cutLesson(history, at), at, action, scenario.figure);
    expect(compared.difference.sentence.en).toMatch(sentence);
    expect(findFalseClauses(compared)).toEqual([]);
  });

  for (const scenario of CORE_LESSONS)
    it(`at each step of ${scenario.id}`, { ...LONG, ...NIGHTLY }, async () => {
      const whatIfs = await listWhatIfs(scenario);
      const getGroup = ({ step, kind }: WhatIf) => `${step} ${kind}`;
      expect(await listFalseClauses(scenario, whatIfs, getGroup)).toEqual([]);
    });

  for (const scenario of SHIPPED)
    for (const { experiment } of scenario.lesson) {
      if (!experiment?.showMe) continue;
      const options = { ...LONG, ...nightlyUnless(scenario.id === 'taints') };
      it(`for two tries of ${scenario.id}`, options, async () => {
        const [own, other] = [experiment.showMe.right, experiment.showMe.tempting].map((setting) =>
          createHistory(buildExperimentInput(toInput(scenario), experiment, setting)),
        );
        const compared = await compareNamed(own, other, experiment.figure);
        expect(compared.difference.kind).not.toBe('none');
        expect(findFalseClauses(compared)).toEqual([]);
      });
    }

  it('for two releases', async () => {
    const input = toInput(readSource('releases').scenario);
    const [{ actions }] = input.scenario.branches;
    const compared = await compareNamed(
      createHistory({ ...input, actions }),
      createHistory(input),
      'cluster',
    );
    expect(compared.difference.kind).toBe('placement');
    expect(findFalseClauses(compared)).toEqual([]);
  });
});
