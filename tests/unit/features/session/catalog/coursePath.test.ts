import { group } from 'd3-array';
import { expect, test, vi } from 'vitest';
import {
  CORE_STOPS,
  COURSE_STOPS,
  findStopAfter,
  findStopToResume,
  getStopLink,
  getStopPicture,
  isPictureStop,
  isReachedByPath,
} from '../../../../../src/features/session/catalog/coursePath';
import {
  getChapterLessons,
  LESSON_PATH,
} from '../../../../../src/features/session/catalog/lessonPath';
import {
  LAB_ENTRIES,
  LEVEL_ENTRIES,
} from '../../../../../src/features/session/catalog/shippedLabs';
import { parseLink } from '../../../../../src/protocols/link/link';
import { findPanel } from '../../../../../src/scenario/format/panels';
import { readScenarioFile } from '../../../../support/testApp';

const listIds = (kind) => COURSE_STOPS.filter((stop) => stop.kind === kind).map(({ id }) => id);
const visit = (lesson, isFinished = true) => ({ lesson, isFinished, step: 0 });

test('the path has every lesson and every level once, each in its own chapter', () => {
  expect(listIds('lesson')).toEqual(LESSON_PATH.flatMap(getChapterLessons).map(({ id }) => id));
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

test('Continue leads through the core alone, and ends each of its chapters with the test', () => {
  const walked = [];
  for (let stop = COURSE_STOPS[0]; stop; stop = findStopAfter(stop.id)) walked.push(stop);
  expect(walked).toEqual(CORE_STOPS);
  expect(walked.filter(({ kind }) => kind === 'lesson').length).toBeLessThanOrEqual(36);
  const chapters = [...group(walked, ({ chapter }) => chapter).values()];
  expect(chapters.map((stops) => stops.at(-1).kind)).toEqual(Array(8).fill('test'));
});

test('a level or lab of the core comes after the first lesson that it names, and skips no level', () => {
  const passed = [];
  for (const { id } of CORE_STOPS) {
    const entry = [...LEVEL_ENTRIES, ...LAB_ENTRIES].find((it) => it.id === id);
    const earlier = LEVEL_ENTRIES.filter((it) => it.role === entry?.role && it.order < entry.order);
    if (entry)
      expect(passed, id).toEqual(
        expect.arrayContaining([entry.lessons[0], ...earlier.map((it) => it.id)]),
      );
    passed.push(id);
  }
});

test('a plan leads from lesson to lesson, optional or not, without levels and tests', ({
  onTestFinished,
}) => {
  onTestFinished(() => void vi.unstubAllGlobals());
  vi.stubGlobal('location', { search: '?plan=quorum-loss,upgrades,stateful' });
  const next = ['quorum-loss', 'upgrades', 'stateful'].map((id) => findStopAfter(id)?.id);
  expect(next).toEqual(['upgrades', 'stateful', undefined]);
});

test('the stored visit of an optional chapter’s picture does not count as a lesson', () => {
  expect(['picture-load', 'autoscaler'].map(isPictureStop)).toEqual([true, false]);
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
  ['picture-etcd', '#/s/etc-to-etcd'],
  ['first-election', '#/lab/be-member-vote'],
  ['be-member-vote', '#/s/log-replication'],
  ['split-vote', '#/s/log-replication'],
  ['disturbing-rejoin', '#/lab/restore-etcd'],
  ['first-deployment', '#/self-test/overview'],
  ['test-overview', '#/s/try-placement'],
  ['be-member-read', '#/self-test/etcd'],
  ['test-etcd', '#/s/try-partition'],
  ['two-writers', '#/lab/be-apiserver-conflict'],
  ['static-pods', '#/s/high-availability'],
  ['upgrades', '#/lab/crashing-scheduler'],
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
  expect(resume([visit('quorum-loss')])).toBe('be-member-log');
  expect(resume([visit('quorum-loss'), visit('figure-8')], listIds('level'))).toBe('test-etcd');
  expect(resume([visit('service-endpoints')])).toBe('first-deployment');
  expect(resume([visit('service-endpoints')], ['test-overview'])).toBe('picture-filtering');
  // An optional lesson is resumed if it was left halfway, but not after one look.
  const opened = visit('static-pods', false);
  expect(resume([visit('deployments'), opened])).toBe('rollout');
  expect(resume([visit('deployments'), { ...opened, step: 2 }])).toBe('static-pods');
  const all = [...listIds('picture'), ...listIds('lesson')].map((id) => visit(id));
  const solved = [...listIds('level'), ...listIds('test')];
  expect(
    resume(
      all.filter(({ lesson }) => lesson !== 'rollout'),
      solved,
    ),
  ).toBe('rollout');
  expect(resume(all, solved)).toBeUndefined();
});

test.each([
  ['be-member-commit', ['quorum-loss'], true],
  ['be-member-commit', ['first-election'], false],
  ['be-member-vote', ['log-replication'], false],
  ['be-member-vote', [], false],
  ['be-member-vote', ['first-election', 'upgrades'], true],
  ['crashing-scheduler', ['upgrades'], true],
  ['restore-etcd', ['quorum-loss'], false],
  ['etcd-out-of-space', ['disturbing-rejoin'], false],
])('%s, after %j, is reached by the path: %s', (id, lessons, expected) => {
  expect(
    isReachedByPath(
      id,
      lessons.map((lesson) => visit(lesson)),
    ),
  ).toBe(expected);
});
