/** Checks that the pictures of the cloud and storage experiments show what decided each run. */

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { getStartSetting } from '../../../../src/scenario/experiments/settings';
import type { Experiment } from '../../../../src/scenario/format/types';
import { sheets as cloud } from '../../../../src/views/cloud-controller-manager/provider/CloudProviderFigure';
import { sheets as disks } from '../../../../src/views/storage/DisksFigure';
import type { Mark } from '../../../../src/viz/marks';
import { ScenePlayback } from '../../../../src/worker/lessons/sceneTiming';
import { getMark, readText } from '../../../support/drawnMarks';
import { parseScenarioOnce } from '../../../support/parsedScenarios';
import { SHIPPED } from './shipped';
import {
  EXPERIMENTS,
  getSamplePlays,
  type Played,
  playNewCase,
  playSettings,
} from './shippedExperiments';
import { getFinalFrame } from './shippedScenes';

/** Returns the picture at each point of the film that ends in the outcome with this short text. */
async function drawFilm(id: string, short: string): Promise<Mark[][]> {
  const shipped = EXPERIMENTS.find(({ scenario }) => scenario.id === id);
  const { outcomes } = shipped.experiment;
  const play = (await getSamplePlays(shipped)).find(
    (it) => outcomes[it.outcome].short.en === short,
  );
  return drawPlay(shipped.experiment, play);
}

function drawPlay({ figure, show }: Experiment, play: Played): Mark[][] {
  const film = new ScenePlayback(play.scene, 0);
  return film.timing.times.map((time) =>
    ({ cloud, disks })[figure].layout({
      instant: film.getFrame(time),
      show: new Set(show),
      lang: 'en',
      isNarrow: false,
    }),
  );
}

function readRedTexts(marks: readonly Mark[]): string {
  return marks
    .flatMap(({ className, texts = [] }) =>
      texts.filter((text) => className.includes('tone-fail') || /\bno\b/.test(text.className)),
    )
    .map(({ text }) => text)
    .join(', ');
}

test.each([
  ['cloud-load-balancers', 'they cross', /^\d+ crossed, \d+ crossed$/],
  ['cloud-load-balancers', 'idle node', /^fails health check/],
  ['cloud-load-balancers', 'one gets half', /^20 of 40$/],
  ['persistent-volumes', 'left on node-a', /^pv-5gi, node-c’s folder, empty$/],
  ['persistent-volumes', 'left in db-1', /^emptyDir, part of db-2, empty$/],
  ['persistent-volumes', 'wrong zone', /^Wrong zone, west ≠ east$/],
  ['persistent-volumes', 'cannot attach', /^Cannot attach, node-a has it$/],
])('%s marks the cause of "%s" in red, but not before the run', async (id, short, cause) => {
  const film = (await drawFilm(id, short)).map(readRedTexts);
  expect(film[0]).toBe('');
  expect(film.at(-1)).toMatch(cause);
});

test.each([
  ['cloud-load-balancers', 'shared'],
  ['persistent-volumes', 'file moved'],
])('%s shows no fault on the way to "%s"', async (id, short) => {
  const [, ...film] = await drawFilm(id, short);
  expect(new Set(film.map(readRedTexts))).toEqual(new Set(['']));
});

test.each([
  ['still Ready', /stopped .* silent for 1\d s .*still Ready: no check$/],
  ['shutdown taint', /NotReady taint: shutdown .* silent for 9\d s .* Is it off\? it is off$/],
  ['machine exists', /cut off .* NotReady taint: unreachable .* Does it exist\? it exists$/],
  [
    'Node deleted',
    /deleted Node deleted .* grace period: 50 s .* Does it exist\? no such machine$/,
  ],
])('cloud starts with nothing in red, and shows the reason for "%s"', async (short, reason) => {
  const film = await drawFilm('cloud', short);
  const texts = film.at(-1).flatMap((mark) => mark.texts ?? []);
  expect(readRedTexts(film[0])).toBe('');
  expect(texts.map(({ text }) => text).join(' ')).toMatch(reason);
});

test("cloud's new case marks the provider as down, and the manager only as failing to call it", async () => {
  const shipped = EXPERIMENTS.find(({ scenario }) => scenario.id === 'cloud');
  const end = drawPlay(shipped.experiment, await playNewCase(shipped)).at(-1);
  expect(readRedTexts(end)).toMatch(/^provider: API down, its calls fail, deleted, NotReady/);
  expect(getMark(end, 'failed checks').parts[1].path).toMatch(/^(M[^M]+){5,}$/);
  expect(getMark(end, 'checks').parts[1].path).toBe('');
});

test('the requests that a missing route loses are counted once, in red', async () => {
  const file = 'public/archive/editions/cloud-load-balancers.c1d809cc.yaml';
  const { scenario } = parseScenarioOnce(readFileSync(file, 'utf8'));
  const lessonStep = scenario.lesson.findIndex(({ experiment }) => experiment);
  const { experiment } = scenario.lesson[lessonStep];
  const [play] = await playSettings({ scenario, lessonStep, experiment }, [
    getStartSetting(experiment),
  ]);
  const end = drawPlay(experiment, play).at(-1);
  const keys = [1, 2, 3, 4].map((i) => `served by pod/default/shop-${i}`);
  const counts = [...keys, 'lost before node-2'].map((key) =>
    Number.parseInt(readText(end, key), 10),
  );
  expect(counts.reduce((sum, count) => sum + count)).toBe(40);
  expect(readRedTexts(end)).toMatch(/^no route to node-2, \d+ lost$/);
});

test('cloud-load-balancers keeps users on their node with externalTrafficPolicy: Local', async () => {
  const end = (await drawFilm('cloud-load-balancers', 'one gets half')).at(-1);
  expect(end.map(({ key }) => key).filter((key) => key.startsWith('flow node'))).toEqual([
    'flow node-1 to node-1',
    'flow node-2 to node-2',
  ]);
});

test('persistent-volumes draws sizes to scale, and a bound volume as wholly taken', () => {
  const scenario = SHIPPED.find(({ id }) => id === 'persistent-volumes');
  const step = scenario.lesson.findIndex(({ id }) => id === 'binding');
  const show = new Set(scenario.lesson[step].scene.show);
  const marks = disks.layout({
    instant: getFinalFrame(scenario, step),
    show,
    lang: 'en',
    isNarrow: true,
  });
  const free = getMark(marks, 'pv-1gi size of persistentvolume/pv-1gi');
  const bound = getMark(marks, 'default/data size of persistentvolume/pv-5gi');
  expect(bound.width / free.width).toBeCloseTo(5);
  expect([free.body.fill, bound.body.fill]).toEqual(['tint', 'tone']);
});
