/** Each shipped gesture stands for an action of its step, and has one handle for each thing. */

import { expect, test } from 'vitest';
import {
  getChapterLessons,
  LESSON_PATH,
} from '../../../../src/features/session/catalog/lessonPath';
import { resolveMoment } from '../../../../src/player/moments';
import { areasOverlap } from '../../../../src/viz/geometry';
import { drawLesson } from './drawLesson';
import { getCachedRun, SHIPPED } from './shipped';
import { EXPERIMENTS } from './shippedExperiments';
import { getFinalFrame } from './shippedScenes';

const GESTURES = SHIPPED.flatMap((scenario) =>
  scenario.lesson.flatMap(({ id, gesture }, index) =>
    gesture ? { name: `${scenario.id}, ${id}`, scenario, gesture, index } : [],
  ),
);

test.each(GESTURES)('the gesture of $name', async ({ scenario, gesture, index }) => {
  const { history } = getCachedRun(scenario, scenario.seed);
  const [from, to] = [index - 1, index].map((i) => resolveMoment(history, scenario.lesson[i].stop));
  const isInStep = ({ name, at }) => {
    const event = history.firedEntries[name]?.event;
    if (event !== undefined) return event >= from.eventCount && event < to.eventCount;
    return at !== null && at > from.at && at <= to.at;
  };
  const released = scenario.timeline.filter((it) => it.action.do === gesture.do && isInStep(it));
  expect(released).not.toEqual([]);
  const { things } = gesture;
  const getSubject = (action) =>
    JSON.stringify([action.do, action.target, action.object, action.node, action.groups]);
  for (const screen of ['laptop', 'phone'] as const) {
    const { awaiting } = (await drawLesson(scenario, screen, 'en'))[index - 1];
    expect(awaiting, screen).toMatchObject({ things, haloCount: things.length, problems: [] });
    const otherActions = awaiting.marks.flatMap(({ handle }) => handle?.action ?? []);
    // Such a handle would do what the lesson asks for, and yet leave it.
    for (const { action } of released)
      expect(otherActions.map(getSubject), screen).not.toContain(getSubject(action));
  }
  const deleted =
    gesture.do === 'delete' ? gesture.things.filter((id) => id.startsWith('pod/')) : [];
  for (const id of deleted) {
    const [before, after] = [index - 1, index].map((i) =>
      getFinalFrame(scenario, i).objects.get(id),
    );
    expect(before.isEnding).toBe(false);
    expect(after === undefined || after.isEnding || after.node !== before.node, id).toBe(true);
  }
});

test('no handle covers the message at which custom-controller waits', async () => {
  const scenario = SHIPPED.find(({ id }) => id === 'custom-controller');
  const { marks } = (await drawLesson(scenario, 'phone', 'en'))[2].awaiting;
  const tag = marks.find(({ texts }) => texts?.[0]?.text === 'Create Service');
  expect(marks.filter((mark) => mark.handle && areasOverlap(mark, tag))).toEqual([]);
});

test('at least 42 lessons, 26 of them in the core, ask for an experiment, or a gesture other than Run', () => {
  const asking = LESSON_PATH.flatMap(getChapterLessons).filter(
    ({ id }) =>
      EXPERIMENTS.some(({ scenario }) => scenario.id === id) ||
      GESTURES.some(
        ({ scenario, gesture }) =>
          scenario.id === id && (gesture.button || gesture.things.length > 0),
      ),
  );
  expect(asking.length).toBeGreaterThanOrEqual(42);
  expect(asking.filter(({ isOptional }) => !isOptional).length).toBeGreaterThanOrEqual(26);
});
