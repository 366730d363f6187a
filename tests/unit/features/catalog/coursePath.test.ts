import { group } from 'd3-array';
import { expect, test, vi } from 'vitest';
import {
  COURSE_STOPS,
  findStopAfter,
  findStopToResume,
  getStopLink,
  getStopPicture,
  isReachedByPath,
} from '../../../../src/features/catalog/coursePath';
import { getChapterLessons, LESSON_PATH } from '../../../../src/features/catalog/lessonPath';
import { LAB_ENTRIES, LEVEL_ENTRIES } from '../../../../src/features/catalog/shippedLabs';
import { parseLink } from '../../../../src/protocols/link/link';
import { findPanel } from '../../../../src/scenario/panels';
import { readScenarioFile } from '../../../support/testApp';

vi.mock(
  '../../../../src/features/catalog/shippedLabs',
  () => import('../../../support/labEntries'),
);

const listIds = (kind) => COURSE_STOPS.filter((stop) => stop.kind === kind).map(({ id }) => id);
const visit = (lesson, isFinished = true) => ({ lesson, isFinished, step: 0 });

test('the path has every required lesson and every level once, each in its own chapter', () => {
  const required = LESSON_PATH.flatMap(getChapterLessons).filter(({ isOptional }) => !isOptional);
  expect(listIds('lesson')).toEqual(required.map(({ id }) => id));
  expect(listIds('level').sort()).toEqual(LEVEL_ENTRIES.map(({ id }) => id).sort());
  for (const { id, chapter } of COURSE_STOPS.filter(({ kind }) => ['level', 'lab'].includes(kind)))
    expect([...LEVEL_ENTRIES, ...LAB_ENTRIES].find((it) => it.id === id)?.chapter, id).toBe(
      chapter,
    );
});

test('the path has the levels of each role in the order of their numbers', () => {
  const getRole = (id) => id.split('-')[1];
  const getOrder = (id) => LEVEL_ENTRIES.find((level) => level.id === id).order;
  for (const [role, ids] of group(listIds('level'), getRole))
    expect(ids.map(getOrder), role).toEqual(ids.map((_, i) => i + 1));
});

test('each picture has a valid link and a thumbnail', async () => {
  for (const picture of COURSE_STOPS.flatMap((stop) => getStopPicture(stop) ?? [])) {
    const { link, problems } = await parseLink(picture.link);
    expect(problems).toEqual([]);
    for (const panel of link.view.panels ?? []) expect(findPanel(panel)).not.toBeNull();
    for (const id of [link.route.id, picture.thumbnail]) expect(readScenarioFile(id)).toContain(id);
  }
});

test.each([
  ['picture-etcd', '#/s/first-election'],
  ['first-election', '#/lab/be-member-vote'],
  ['be-member-vote', '#/s/log-replication'],
  ['split-vote', '#/s/log-replication'],
  ['disturbing-rejoin', '#/lab/restore-etcd'],
  ['first-deployment', '#/s/try-placement'],
])('after %s comes %s', (id, link) => {
  expect(getStopLink(findStopAfter(id), [])).toBe(link);
});

test('nothing follows the last stop, or a lesson of the user’s', () => {
  expect([COURSE_STOPS.at(-1).id, 'mine'].map(findStopAfter)).toEqual([undefined, undefined]);
});

test('the path resumes where it was left, and does not return to a skipped lab', () => {
  const resume = (visits, solved = []) =>
    findStopToResume(
      visits,
      ({ id }) => solved.includes(id) || visits.some((it) => it.lesson === id && it.isFinished),
    )?.id;
  expect(resume([])).toBe('picture-overview');
  expect(resume([visit('quorum-loss', false)])).toBe('quorum-loss');
  expect(resume([visit('quorum-loss')])).toBe('be-member-read');
  expect(resume([visit('quorum-loss'), visit('figure-8')], ['be-member-read'])).toBe('etcd-backup');
  const all = [...listIds('picture'), ...listIds('lesson')].map((id) => visit(id));
  const solved = [...listIds('level'), COURSE_STOPS.at(-1).id];
  expect(
    resume(
      all.filter(({ lesson }) => lesson !== 'rollout'),
      solved,
    ),
  ).toBe('rollout');
  expect(resume(all, solved)).toBeUndefined();
});

test.each([
  ['be-member-commit', ['log-replication'], true],
  ['be-member-commit', ['first-election'], false],
  ['be-member-vote', ['log-replication'], false],
  ['be-member-vote', [], false],
  ['etcd-out-of-space', ['disturbing-rejoin'], false],
])('%s, after %j, is reached by the path: %s', (id, lessons, expected) => {
  expect(
    isReachedByPath(
      id,
      lessons.map((lesson) => visit(lesson)),
    ),
  ).toBe(expected);
});
