/** Checks that each shipped experiment is a fair puzzle, and that each outcome is told and drawn. */

import { expect, test } from 'vitest';
import { formatSetting, listSettings } from '../../../../src/scenario/experiments/settings';
import type { Experiment } from '../../../../src/scenario/format/types';
import { isChosenContent, NIGHTLY } from '../../../support/nightly';
import { drawExperiment, EXPERIMENT_SCREENS } from './drawExperiment';
import { findPlayProblems, findPuzzleProblems, formatVerdict, isWin } from './experimentRules';
import {
  EXPERIMENTS,
  getSamplePlays,
  getVerdicts,
  type Played,
  playNewCase,
  playSettings,
} from './shippedExperiments';

type Layout = readonly [screen: string, lang: 'en' | 'ko'];

const LAYOUTS = Object.keys(EXPERIMENT_SCREENS).flatMap((screen): Layout[] => [
  [screen, 'en'],
  [screen, 'ko'],
]);
/** Each screen and each language. */
const LAYOUTS_IN_CI: readonly Layout[] = [
  ['phone', 'en'],
  ['laptop', 'ko'],
  ['projector', 'en'],
];

async function findDrawingProblems(
  experiment: Experiment,
  play: Played,
  moment: 'setup' | 'end',
  layouts: readonly Layout[],
) {
  const problems: string[] = [];
  for (const [screen, lang] of layouts) {
    const drawn = await drawExperiment(experiment, play, moment, screen, lang);
    problems.push(...drawn.problems.map((it) => `${moment}, ${screen}, ${lang}: ${it}`));
  }
  return problems;
}

for (const shipped of EXPERIMENTS) {
  const { scenario, experiment } = shipped;

  /** Of the plays, the first `setupCount` are also drawn as they are before the run. */
  async function expectSoundPlays(
    plays: readonly Played[],
    setupCount: number,
    layouts: readonly Layout[],
  ): Promise<void> {
    const recorded = (await getVerdicts(shipped)).map((it) => formatVerdict(experiment, it));
    const problems: string[] = [];
    for (const [i, play] of plays.entries()) {
      expect(recorded).toContain(formatVerdict(experiment, play));
      const own = [
        ...findPlayProblems(experiment, play),
        ...(i < setupCount ? await findDrawingProblems(experiment, play, 'setup', layouts) : []),
        ...(await findDrawingProblems(experiment, play, 'end', layouts)),
      ];
      problems.push(...own.map((it) => `${formatSetting(experiment, play.setting)}: ${it}`));
    }
    expect(problems).toEqual([]);
  }

  test(`${scenario.id} has an experiment that is a fair puzzle`, async () => {
    expect(findPuzzleProblems(experiment, await getVerdicts(shipped))).toEqual([]);
  });

  test(`${scenario.id} tells and draws each outcome of its experiment`, async () => {
    const layouts = isChosenContent(scenario.id) ? LAYOUTS : LAYOUTS_IN_CI;
    await expectSoundPlays(await getSamplePlays(shipped), 1, layouts);
  });

  test(`${scenario.id} draws its new case, and answers it with a sentence of its own`, async () => {
    const play = await playNewCase(shipped);
    expect([
      ...findPlayProblems(experiment, play),
      ...(await findDrawingProblems(experiment, play, 'setup', LAYOUTS)),
      ...(await findDrawingProblems(experiment, play, 'end', LAYOUTS)),
    ]).toEqual([]);
    const wasSeen = (await getVerdicts(shipped)).some(({ outcome }) => outcome === play.outcome);
    if (wasSeen) expect(experiment.outcomes[play.outcome].newCaseText).toBeDefined();
  });

  test(`${scenario.id} tells and draws every setting of its experiment`, NIGHTLY, async () => {
    await expectSoundPlays(
      await playSettings(shipped, listSettings(experiment)),
      Infinity,
      LAYOUTS,
    );
  });
}

const HALF = Math.ceil(EXPERIMENTS.length / 2);

test.each([
  ['first', HALF, () => 0],
  ['second', 2, () => 1],
  ['last', HALF, (count: number) => count - 1],
])('always choosing the %s value wins at most %i experiments', async (_, limit, choose) => {
  const won: string[] = [];
  for (const shipped of EXPERIMENTS) {
    const guess = shipped.experiment.controls.map(({ values }) => choose(values.length)).join();
    const wins = (await getVerdicts(shipped)).filter(isWin);
    if (wins.some(({ setting }) => setting.join() === guess)) won.push(shipped.scenario.id);
  }
  expect(won.length, won.join()).toBeLessThanOrEqual(limit);
});

test('in about a third of the new cases, the winning setting still wins', async () => {
  const won: string[] = [];
  for (const shipped of EXPERIMENTS)
    if (isWin(await playNewCase(shipped))) won.push(shipped.scenario.id);
  expect(won.length / EXPERIMENTS.length, won.join()).toBeGreaterThan(1 / 4);
  expect(won.length / EXPERIMENTS.length, won.join()).toBeLessThan(2 / 5);
});
