/** Each shipped gesture stands for an action of its step, and its things are drawn when it is asked for. */

import { expect, test } from 'vitest';
import { getChapterLessons, LESSON_PATH } from '../../../src/features/catalog/lessonPath';
import { resolveMoment } from '../../../src/player/lessonResolver';
import { drawLesson } from './drawLesson';
import { getCachedRun, SHIPPED } from './shipped';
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
  if (gesture.things.length === 0) return;
  for (const screen of ['laptop', 'phone'] as const) {
    const { entities } = (await drawLesson(scenario, screen, 'en'))[index - 1];
    expect(
      gesture.things.filter((id) => !entities.includes(id)),
      screen,
    ).toEqual([]);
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

test('at least 42 required lessons ask for a gesture other than Run', () => {
  const required = LESSON_PATH.flatMap(getChapterLessons).filter(({ isOptional }) => !isOptional);
  const asking = required.filter(({ id }) =>
    GESTURES.some(
      ({ scenario, gesture }) =>
        scenario.id === id && (gesture.button || gesture.things.length > 0),
    ),
  );
  expect(asking.length).toBeGreaterThanOrEqual(42);
});
