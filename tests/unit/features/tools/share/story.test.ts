import { expect, test } from 'vitest';
import { formatStoryLink } from '../../../../../src/content/stories/shippedStory';
import { SHIPPED_STORIES } from '../../../../../src/content/stories/stories';
import { toIframeTag, toMarkdownImage } from '../../../../../src/features/tools/share/markup';
import { toLessonSteps } from '../../../../../src/features/tools/share/storyLesson';
import { getSentStory } from '../../../../../src/features/tools/share/storyLink';
import { followViews } from '../../../../../src/features/tools/story/followViews';
import { replayStory } from '../../../../../src/features/tools/story/replayStory';
import { findNoteMark, getNotePlace } from '../../../../../src/features/tools/story/storyNotes';
import { loadStoryMarks } from '../../../../../src/features/tools/story/useWholeStory';
import { parseLink } from '../../../../../src/protocols/link/link';
import { encodePayload } from '../../../../../src/protocols/link/payload';
import { EMPTY_STORY, formatStory, parseStory } from '../../../../../src/protocols/link/story';
import { setStoryNote, setStoryTitle } from '../../../../../src/store/actions/sharedStory';
import { showMainPanel } from '../../../../../src/store/panelSelectors';
import {
  isFollowingStory,
  listValidNotes,
  toLinkStory,
} from '../../../../../src/store/sharedStory';
import { getUserActions } from '../../../../../src/store/store';
import { openApp } from '../../../../support/testApp';

const STORY = {
  title: '누가 <b>이길까요</b>? 🗳',
  notes: [
    { at: 5, order: 0, text: 'a & b' },
    { at: 5, order: 1, text: 'Who?', options: ['e1', 'e2'] },
    { at: 9, order: 0, text: 'Why?', options: [] },
  ],
  views: [
    { at: 0, panel: 'cluster' },
    { at: 7, panel: 'raft' },
  ],
};

test('a story’s words survive its link', async () => {
  expect(await parseStory(await formatStory(STORY))).toEqual({ story: STORY });
  expect(await formatStory(EMPTY_STORY)).toBe('1');
});

test('limits count characters, not UTF-16 units', async () => {
  const story = { ...EMPTY_STORY, title: '🗳'.repeat(80) };
  expect(await parseStory(await formatStory(story))).toEqual({ story });
});

test.each([
  { t: 'x'.repeat(81) },
  { t: 7 },
  { n: [[1, 0, 'x'.repeat(141)]] },
  { n: [[-1, 0, 'x']] },
  { n: [[1, 0, 'x', ['a', 'b', 'c', 'd', 'e']]] },
  { n: [null] },
  { v: [[0, '<svg>']] },
  { b: 'Z' },
  [[]],
])('the words %j are reported, and the story plays without them', async (value) => {
  expect(await parseStory(await encodePayload(value))).toMatchObject({
    story: EMPTY_STORY,
    problem: { part: 'story' },
  });
});

test('markup stays text in Markdown and in the iframe tag', () => {
  expect(toMarkdownImage('https://e.org/#/s/x', 'a b.gif', '](x) <i>\n*')).toBe(
    '[![\\](x) \\<i\\> \\*](a%20b.gif)](https://e.org/#/s/x)',
  );
  expect(toIframeTag('https://e.org/#/s/x', '"><script>')).toContain(
    'title="&quot;&gt;&lt;script&gt;"',
  );
});

const [first, second] = [{ at: 10 }, { at: 50 }];
const MARKS = [10, 10, 20, 30, 50, 60].map((at) => ({ at, action: at < 50 ? first : second }));

test('a note returns to the sentence at which it was written', () => {
  for (const index of MARKS.keys())
    expect(findNoteMark(MARKS, getNotePlace(MARKS, index), 0)).toBe(index);
});

test.each([
  ['the next sentence of its action', { at: 15, order: 3 }, 0, 2],
  ['the last sentence of its time', { at: 10, order: 5 }, 0, 1],
  ['the last sentence of its action', { at: 40, order: 0 }, 40, 3],
  ['no sentence while more may come', { at: 70, order: 0 }, 65, -1],
])('a note whose sentence is gone goes to %s', (_, place, knownUntil, index) => {
  expect(findNoteMark(MARKS, place, knownUntil)).toBe(index);
});

test('a fork keeps every sentence in at most 20 steps', () => {
  const lines = Array.from({ length: 45 }, (_, i) => ({ at: i * 1e6, en: `s${i}`, ko: `{${i}}` }));
  const steps = toLessonSteps(lines);
  expect(steps).toHaveLength(20);
  expect(steps.map(({ clauses }) => clauses[0].en).join(' ')).toBe(
    lines.map(({ en }) => en).join(' '),
  );
  expect(steps.map(({ clauses }) => clauses[0].ko).join()).not.toContain('{');
});

async function openStory(id: string) {
  const story = SHIPPED_STORIES.find((it) => it.id === id);
  return openApp(await formatStoryLink(story, 'en'), story.scenario);
}

test('a shipped story’s link has no problem, and fits the title’s limit', async () => {
  for (const story of SHIPPED_STORIES)
    for (const lang of ['en', 'ko'] as const) {
      const { link, problems } = await parseLink(await formatStoryLink(story, lang));
      expect([problems, link.view.story.title]).toEqual([[], story.question[lang]]);
    }
});

test('a receiver starts before the first action, takes over, and returns', async () => {
  const app = await openStory('cut-off-leader');
  const { store, session } = app;
  const sent = getUserActions(store.getState());
  expect(store.getState().instant.at).toBe(3_099_999);
  expect(isFollowingStory(store.getState())).toBe(true);
  session.pauseAndSeek({ at: 5e6 });
  await session.act([{ do: 'isolate', target: 'e1' }]);
  await session.waitUntilSettled();
  expect(isFollowingStory(store.getState())).toBe(false);
  expect(toLinkStory(store.getState())).toMatchObject({ branch: 'B', actionCount: 3 });
  await replayStory(app);
  expect(getUserActions(store.getState())).toEqual(sent);
  expect(store.getState().instant.at).toBe(3_099_999);
});

test('a note is sent only while the run still has its sentence', async () => {
  const app = await openStory('cut-off-leader');
  const { store, session } = app;
  const marks = await loadStoryMarks(app, new AbortController().signal);
  expect(marks.filter(({ actor }) => actor === 'user')).toHaveLength(3);
  expect(marks.at(-1).at).toBeGreaterThan(12e6);
  setStoryTitle(store, ' Mine ');
  setStoryNote(store, getNotePlace(marks, 0), { text: ' Sure? ', options: ['Yes', ' '] });
  setStoryNote(store, getNotePlace(marks, 1), { text: '  ' });
  setStoryNote(store, getNotePlace(marks, marks.length - 1), { text: 'Late' });
  expect(store.getState().story.isReceived).toBe(false);
  expect(getSentStory(store.getState())).toMatchObject({
    title: 'Mine',
    notes: [{ text: 'Sure?', options: ['Yes'] }, { text: 'Late' }],
  });
  session.pauseAndSeek({ at: 5e6 });
  await session.act([{ do: 'isolate', target: 'e1' }]);
  await session.waitUntilSettled();
  expect(listValidNotes(store.getState()).map(({ text }) => text)).not.toContain('Late');
});

test('a note goes with the action that is replaced at its own moment', () => {
  const toActions = (target) => [{ at: 9, action: { do: 'isolate', target } }];
  const story = { ...STORY, actions: toActions('e1') };
  const notes = listValidNotes({ story, run: { input: { actions: toActions('e2') } } });
  expect(notes.map(({ at }) => at)).toEqual([5, 5]);
});

test('a component that is opened in mid-story is sent, from the sentence after', async () => {
  const app = await openApp('#/s/try-cluster?t=22s', 'try-cluster');
  const { store, session } = app;
  const stop = followViews(store);
  await session.playAction({ do: 'crash', target: 'scheduler', signal: 'KILL', powerCut: true });
  session.pause();
  await session.waitUntilSettled();
  await session.waitForCaptions();
  const { at } = store.getState().instant;
  showMainPanel(store, 'placement');
  stop();
  expect(getSentStory(store.getState()).views).toEqual([
    { at: 0, panel: 'cluster' },
    { at: at + 1, panel: 'placement' },
  ]);
});
