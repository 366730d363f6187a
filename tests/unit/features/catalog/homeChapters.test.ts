import { expect, test } from 'vitest';
import {
  buildHomeChapters,
  findLessonToOpen,
  getComponentTopic,
  getProgress,
  selectChapters,
} from '../../../../src/features/catalog/homeChapters';
import { getChapterLessons, LESSON_PATH } from '../../../../src/features/catalog/lessonPath';
import { MAP_COMPONENTS } from '../../../../src/views/map/mapModel';

const text = { en: '', ko: '' };
const chapters = buildHomeChapters(
  LESSON_PATH.flatMap(getChapterLessons).map(({ id }) => ({
    id,
    title: text,
    minutes: 3,
  })),
);

test('every lesson after the overview belongs to exactly one component', () => {
  const listIds = (selected: typeof chapters) =>
    selected.flatMap(({ lessons }) => lessons.map(({ id }) => id));
  const byComponent = MAP_COMPONENTS.map((name) =>
    listIds(selectChapters(chapters, getComponentTopic(name))),
  );
  expect(byComponent.flat().toSorted()).toEqual(listIds(chapters.slice(1)).toSorted());
  expect(byComponent).toContainEqual(['cloud', 'cloud-load-balancers']);
  expect(byComponent).not.toContainEqual([]);
});

test('progress counts finished lessons, without the optional ones', () => {
  const visits = [
    { lesson: 'rollout', step: 0, isFinished: true },
    { lesson: 'break-rollout', step: 0, isFinished: true },
    { lesson: 'apply-journey', step: 2, isFinished: false },
  ];
  expect(getProgress(selectChapters(chapters, 'overview'), visits)).toMatchObject({
    count: 7,
    done: 1,
    minutes: 21,
  });
});

test('the lesson to open is the first, the unfinished one, or the first again', () => {
  const cloud = selectChapters(chapters, getComponentTopic('cloud-controller-manager'));
  const open = (...visits: [string, boolean][]) => {
    const progress = visits.map(([lesson, isFinished]) => ({ lesson, step: 1, isFinished }));
    const { lesson, reason } = findLessonToOpen(cloud, progress) ?? {};
    return [lesson?.id, reason];
  };
  expect(open(['rollout', false])).toEqual(['cloud', 'first']);
  expect(open(['cloud', true])).toEqual(['cloud-load-balancers', 'next']);
  expect(open(['cloud', true], ['cloud-load-balancers', true])).toEqual(['cloud', 'again']);
});
