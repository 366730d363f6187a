// @vitest-environment happy-dom

import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import CoursePage from '../../../../../src/features/pages/course/CoursePage';
import { courseTexts } from '../../../../../src/features/pages/course/courseTexts';
import PracticePage from '../../../../../src/features/pages/course/PracticePage';
import ResumeLink from '../../../../../src/features/pages/home/ResumeLink';
import InstructorsPage from '../../../../../src/features/pages/instructors/InstructorsPage';
import { ReferenceSheet } from '../../../../../src/features/pages/review/ReferenceSheet';
import { LESSON_PATH } from '../../../../../src/features/session/catalog/lessonPath';
import { loadStoredRevisions } from '../../../../../src/features/session/catalog/storedRevisions';
import { updatePlayedTalk } from '../../../../../src/features/session/saved-work/playedTalks';
import type { Orrery } from '../../../../../src/hooks/useOrrery';
import type { CatalogEntry } from '../../../../../src/store/services/library';
import { storageKey } from '../../../../../src/store/storage/keys';
import { updateStored } from '../../../../../src/store/storage/storage';
import { createOrreryStore, type State } from '../../../../../src/store/store';
import { press, waitUntil } from '../../../../support/controls';
import { partial } from '../../../../support/partial';
import { renderAlone } from '../../../../support/renderAlone';
import { startApp } from '../../../../support/testApp';

/** Two lessons of the overview, one of the chapter on filtering, and two optional ones. */
const ENTRIES = partial<CatalogEntry[]>([
  { id: 'cluster-components', title: { en: 'Components' }, minutes: 20 },
  { id: 'replicas-heal', title: { en: 'Replicas' }, minutes: 30 },
  { id: 'feasible', title: { en: 'Feasible' }, minutes: 45 },
  { id: 'apply-journey', title: { en: 'Journey' }, minutes: 7 },
  { id: 'static-pods', title: { en: 'Static pods' }, minutes: 9 },
]);

const DIGESTS = [
  { id: 'cluster-components', question: { en: 'What is it made of?' }, puzzle: null },
  { id: 'replicas-heal', question: { en: 'What happens?' }, puzzle: { en: 'Keep `web` up.' } },
].map((digest) => ({ ...digest, terms: [] }));

/** The student has finished this many lessons, in order. */
function createStoreAfter(lessonCount: number) {
  const finished =
    lessonCount > 0 ? [{ id: 'picture-overview' }, ...ENTRIES.slice(0, lessonCount)] : [];
  return createOrreryStore(
    {},
    finished.map(({ id }) => ({ lesson: id, step: 0, isFinished: true })),
  );
}

beforeEach(() => localStorage.clear());
afterEach(() => {
  localStorage.clear();
  vi.unstubAllGlobals();
});

describe('the course page', () => {
  async function showCourse(finishedCount: number, topic: string) {
    vi.stubGlobal('fetch', () => new Promise(() => {}));
    const store = createStoreAfter(finishedCount);
    store.setState(partial<State>({ place: { page: 'course', topic, notice: null } }));
    const library = { list: async () => ENTRIES, loadDigests: async () => DIGESTS };
    const page = renderAlone(<CoursePage />, partial<Orrery>({ store, library }));
    await waitUntil(() => expect(page.listTexts('.sheet-title')).not.toEqual([]));
    return page;
  }

  test.each([
    { finished: 0, topic: '', current: 'first hour', start: /Start.*first hour/, next: 0 },
    { finished: 0, topic: 'overview', current: 'Overview', start: /Start.*Delete a pod/, next: 1 },
    { finished: 1, topic: '', current: 'Overview', start: /Continue.*Replicas/, next: 1 },
    { finished: 2, topic: '', current: 'Overview', start: /Continue.*first Deployment/, next: 1 },
    { finished: 0, topic: 'filtering', current: 'filtering', start: /Start.*Add a pod/, next: 1 },
    { finished: 3, topic: '', current: 'filtering', start: /Continue/, next: 1 },
    { finished: 1, topic: 'kubeadm', current: 'kubeadm', start: /Start.*Static pods/, next: 1 },
  ])('after $finished lessons, the topic $topic opens $current', async (row) => {
    const { listTexts } = await showCourse(row.finished, row.topic);
    expect(listTexts('nav [aria-current=true]')).toEqual([expect.stringContaining(row.current)]);
    expect(listTexts('.home-start')).toEqual([expect.stringMatching(row.start)]);
    expect(listTexts('li.next')).toHaveLength(row.next);
  });

  test.each([
    // The first hour 53, lessons 95, pictures 4, levels 4, labs 15 and tests 8.
    [
      0,
      /^The first hour, then 2 chapters with 3 lessons · 2 h 59 min in all, plus 1 optional chapter$/,
      '61 min',
    ],
    [1, /3 lessons \(1 done\)/, '2 of 3 done'],
  ])('after %i lessons, it says %s', async (finishedCount, summary, overview) => {
    const { listTexts } = await showCourse(finishedCount, '');
    expect(listTexts('.contents-head > p')).toEqual([expect.stringMatching(summary)]);
    expect(listTexts('.path-stop a[href="#/course/overview"] + small')).toEqual([overview]);
    expect(listTexts('.stops > .done')).toHaveLength(2 * finishedCount);
  });

  test('a chapter keeps its tick without the test, and optional lessons keep theirs', async () => {
    const { listTexts } = await showCourse(5, 'overview');
    expect(listTexts('.path-stop > .done ~ small')).toEqual(['test to take', '1 of 1 done']);
    expect(listTexts('.path-optional a')).toEqual(['kubeadm clusters']);
    expect(listTexts('.stops-optional .done b')).toEqual(['Journey']);
    expect(listTexts('.course-review')).toEqual([]);
  });

  test('it shows a test’s score, goes on after it, and counts the questions to review', async () => {
    const scores = { overview: { correct: 3, count: 5, takenAt: 1 } };
    updateStored(storageKey('selfTests'), () => ({ missed: ['a', 'b'], latest: {}, scores }));
    const { listTexts } = await showCourse(2, 'overview');
    expect(listTexts('#chapter-1, .course-review b')).toEqual([
      '2 questions to try again',
      'test 3 of 5',
    ]);
    expect(listTexts('.home-start small')).toEqual(['Add a pod']);
  });

  test.each([
    [false, /Continue.*first hour/],
    [true, /Start.*Delete a pod/],
  ])('with the first hour finished: %s, the button says %s', async (isFinished, start) => {
    updatePlayedTalk('first-hour', { chapter: 5, isFinished });
    const { listTexts } = await showCourse(0, '');
    expect(listTexts('.home-start')).toEqual([expect.stringMatching(start)]);
  });

  test('a lesson’s card asks its puzzle, or else its question', async () => {
    const { listTexts } = await showCourse(0, 'overview');
    await waitUntil(() =>
      expect(listTexts('.stops p')).toEqual(['What is it made of?', 'Keep web up.']),
    );
  });

  test('a total below an hour has only minutes', () => {
    expect(courseTexts.en.totalTime(0, 40)).toBe('40 min in all');
    expect([courseTexts.ko.totalTime(0, 40), courseTexts.ko.totalTime(1, 5)]).toEqual([
      '모두 40분',
      '모두 1시간 5분',
    ]);
  });
});

test.each([
  { isInHour: false, isFinished: false, main: 'Continue →' },
  { isInHour: true, isFinished: false, main: 'The hour' },
  { isInHour: true, isFinished: true, main: 'The hour' },
])('the home page’s main button after one lesson: %j', async ({ isInHour, isFinished, main }) => {
  if (isInHour) updatePlayedTalk('first-hour', { chapter: 2 });
  const store = createOrreryStore({}, [{ lesson: 'cluster-components', step: 1, isFinished }]);
  const { listTexts } = renderAlone(
    <>
      <ResumeLink className="titled" />
      <p>
        <ResumeLink isMain>The hour</ResumeLink>
      </p>
    </>,
    partial<Orrery>({ store, library: { list: async () => ENTRIES } }),
  );
  await waitUntil(() => expect(listTexts('.titled, p')).toEqual([expect.any(String), main]));
});

test("the instructors' page leads to each tool, and opens the two dialogs", async () => {
  const { container, store } = renderAlone(<InstructorsPage />);
  const links = [...container.querySelectorAll('main a')].map((link) => [
    link.textContent.replace(' →', ''),
    link.getAttribute('href'),
  ]);
  expect(Object.fromEntries(links)).toEqual({
    '50 minutes': '#/talk/first-hour-50',
    '75 minutes': '#/talk/first-hour-75',
    'Build a talk': '#/talk',
    'Set an assignment': '#/assign',
    'Grade hand-ins': '#/grade',
    'Write a lesson': '#/write-a-lesson',
    'Write a lab': '#/write-a-lab',
    'Build a cluster': '#/build',
  });
  await press('Teach offline…');
  expect(store.getState().view).toMatchObject({ offlineOpen: true, incoming: null });
  await press('Open your handout…');
  expect(store.getState().view.incoming).toEqual({ name: '', text: '' });
});

test("a chapter's reference sheet sets commands and ports, but not terms, in a fixed-width font", () => {
  const chapter = LESSON_PATH.find(({ slug }) => slug === 'etcd') ?? expect.fail();
  const { listTexts } = renderAlone(<ReferenceSheet chapter={chapter} />);
  expect(listTexts('h2')).toEqual(['Definitions', 'Commands', 'Default ports']);
  expect(listTexts('.is-ports div')).toEqual([
    '2379 etcd, for clients',
    '2380 etcd, between members',
  ]);
  expect(listTexts('.is-commands .mono')).toContain('$ etcdctl snapshot save FILE\n');
  expect(listTexts('.is-definitions dt.mono')).toEqual([]);
});

test("a lab's earlier revisions are found by its id", async () => {
  const [oldest] = await loadStoredRevisions('admission-plugin');
  expect(oldest?.document).toMatchObject({ metadata: { name: 'admission-plugin' } });
  expect(await loadStoredRevisions('not-shipped')).toEqual([]);
});

test.each([
  ['#/levels', 'Levels', '[data-level=be-member-vote]', '[data-lab]'],
  ['#/labs', 'Labs and guides', '[data-lab=restore-etcd]', '[data-level]'],
])('%s is a list of Practice, under the header of the course', async (hash, tab, shown, absent) => {
  vi.stubGlobal('fetch', () => new Promise(() => {}));
  const { listTexts } = renderAlone(<PracticePage />, await startApp(hash));
  expect(listTexts('.place-links [aria-current], .practice-tabs [aria-current]')).toEqual([
    'Practice',
    tab,
  ]);
  expect([listTexts(shown).length, listTexts(absent).length]).toEqual([1, 0]);
});
