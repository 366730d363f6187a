/** The scheduler, opened on the map of `try-cluster`: its bins hold the shop's own pods. */

import { expect, test } from 'vitest';
import { observeWorld } from '../../../../../src/sim/inspection/observer';
import { buildMapModel } from '../../../../../src/views/map/buildMapModel';
import { layoutSmallMap } from '../../../../../src/views/map/opened/layoutSmallMap';
import { checkRuns, findFalseClaims, type PictureAdapter } from '../../../../support/claims';
import { bootPicture, playPresses } from '../../../../support/gestures';
import { bins } from './bins';

const OPENED_SCHEDULER: PictureAdapter = {
  ...bins,
  scenario: 'try-cluster',
  startSeconds: 22,
  draw(history, now, random) {
    const world = history.worldAt(history.getEventCountAt(now));
    const objects = observeWorld(world, now, (id) => history.event(id), history.runContext);
    const { marks } = layoutSmallMap({
      model: buildMapModel(objects),
      size: { width: 180, height: 330 },
      ...{ opened: 'scheduler', isRow: false, lang: 'en', cannotScale: false },
    });
    return [...bins.draw(history, now, random), ...marks];
  },
};

test('+ on the shop makes a pod that is filtered, scored and bound', () => {
  const booted = bootPicture(OPENED_SCHEDULER);
  const run = playPresses(OPENED_SCHEDULER, booted, [[22.2, 'increase/']]);
  expect(checkRuns(OPENED_SCHEDULER, [['+', run]])).toEqual({});
  expect(run.captions.map(({ kind }) => kind).join(' ')).toMatch(/filter.*score.*bind/);
});

test('random gestures in the opened scheduler get true sentences, and their outcomes', () => {
  expect(findFalseClaims(OPENED_SCHEDULER)).toEqual({});
}, 3_600_000);
