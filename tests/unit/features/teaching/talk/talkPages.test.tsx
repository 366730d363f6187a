// @vitest-environment happy-dom

import { act, type ReactNode } from 'react';
import { afterEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { ENDING } from '../../../../../src/content/first-hour/talks';
import GuidedLab from '../../../../../src/features/activities/labs/GuidedLab';
import { useLabWork } from '../../../../../src/features/activities/labs/labActivity';
import type { ChecklistState } from '../../../../../src/features/activities/labs/useChecklist';
import type { OpenedLab } from '../../../../../src/features/session/saved-work/openLab';
import {
  readPlayedTalk,
  updatePlayedTalk,
} from '../../../../../src/features/session/saved-work/playedTalks';
import ChapterBar from '../../../../../src/features/teaching/talk/ChapterBar';
import Ending from '../../../../../src/features/teaching/talk/Ending';
import { followActivity } from '../../../../../src/features/teaching/talk/followActivity';
import TalkPlan from '../../../../../src/features/teaching/talk/TalkPlan';
import { TalkScreen } from '../../../../../src/features/teaching/talk/TalkScreen';
import { buildTalkHandout } from '../../../../../src/features/teaching/talk/talkHandout';
import { leftParts } from '../../../../../src/features/teaching/talk/talkNavigation';
import { useTalkLab } from '../../../../../src/features/teaching/talk/useTalkLab';
import { ActivityFrame } from '../../../../../src/features/tools/activity/ActivityFrame';
import { ChapterBarContext } from '../../../../../src/features/tools/activity/chapterBarContext';
import { useActivity } from '../../../../../src/features/tools/activity/useActivity';
import type { Orrery } from '../../../../../src/hooks/useOrrery';
import { encodePayload, formatLink, parseLink } from '../../../../../src/protocols/link/link';
import type { RunningTalk, Talk, TalkPart } from '../../../../../src/protocols/talk';
import { findCurrentEdition } from '../../../../../src/scenario/editions/editions';
import type { Scenario, UserAction } from '../../../../../src/scenario/format/types';
import { showVoteCounts } from '../../../../../src/store/actions/activity';
import { type ActivityRules, DEFAULT_RULES, TALK_RULES } from '../../../../../src/store/activity';
import type { CatalogEntry } from '../../../../../src/store/services/library';
import { createOrreryStore, type State } from '../../../../../src/store/store';
import type { View } from '../../../../../src/store/view';
import { pressClicker } from '../../../../support/activity';
import {
  captureDownloads,
  findControl,
  press,
  pressKey,
  waitUntil,
} from '../../../../support/controls';
import { partial } from '../../../../support/partial';
import { createRecordingPage } from '../../../../support/recordingPage';
import { renderAlone, renderHook } from '../../../../support/renderAlone';

vi.mock('../../../../../src/features/session/catalog/shippedLabs', () => ({
  LAB_ENTRIES: [{ id: 'drain', title: { en: 'Drain' }, chapter: 'nodes', lessons: ['node-dies'] }],
  LEVEL_ENTRIES: [],
  GUIDE_ENTRIES: [],
}));
// The lab shares the page's store and session, because its own would start a worker.
vi.mock('../../../../../src/features/activities/labs/labRun', () => ({
  getLabServices: (page: Orrery) => page,
}));
vi.mock('../../../../../src/features/teaching/talk/talkHandout', () => ({
  buildTalkHandout: vi.fn(),
}));

/** A part that names no edition plays the one from before talks named them. */
const EDITION = '06d29790';
const LESSONS = partial<CatalogEntry[]>([
  { id: 'first-election', title: { en: 'An election' }, minutes: 4 },
  { id: 'node-dies', title: { en: 'A node dies' }, minutes: 6 },
]);
const LESSON: TalkPart = { kind: 'lesson', target: 'first-election', minutes: 10 };
const LAB: TalkPart = { kind: 'lab', target: 'drain', minutes: 5 };
const TALK: Talk = { version: 1, title: 'Week 1', parts: [LESSON, LAB] };
const ALONE = { name: 'mine', payload: 'mine' };
const slide = (target: string): TalkPart => ({ kind: 'slide', target, minutes: 1 });
const command = (line: string): UserAction => ({ at: 0, action: { do: 'kubectl', command: line } });

afterEach(() => {
  localStorage.clear();
  location.hash = '';
});

async function renderPage(element: ReactNode, view: Partial<View> = {}) {
  const open = vi.fn<Orrery['address']['open']>();
  const services = partial<Orrery>({
    store: createOrreryStore(view),
    address: { open, toUrl: (link) => formatLink(link) },
    library: { list: async () => LESSONS, find: async () => null, loadDigests: async () => [] },
  });
  const page = renderAlone(element, services);
  await waitUntil(() => expect(page.listTexts('main')).toHaveLength(1));
  return { ...page, listOpenedLinks: () => open.mock.calls.map(([link]) => link) };
}

describe("a slide's frame", () => {
  const frame = (
    <ChapterBarContext value={ChapterBar}>
      <TalkScreen title="Shop">
        <ActivityFrame sentence="">picture</ActivityFrame>
      </TalkScreen>
    </ChapterBarContext>
  );

  test.each([
    [1, ['now', 'later'], 'Meet your shop'],
    [2, ['done', 'now'], 'Build a control plane'],
    [3, ['done', 'done'], ''],
  ])('at part %i, the chapters are %j', async (index, states, title) => {
    const talk = { ...TALK, parts: [slide('shop'), LAB, slide('build'), ENDING], index };
    const { container, listTexts } = await renderPage(frame, { talk });
    const getState = (mark: Element) =>
      mark.matches('[aria-checked=true]')
        ? 'now'
        : mark.querySelector('[data-ahead]')
          ? 'later'
          : 'done';
    expect([...container.querySelectorAll('.story-marks button')].map(getState)).toEqual(states);
    expect(listTexts('h1, .track-caption')).toEqual(['Week 1', title]);
    expect(document.activeElement?.id).toBe('stage');
  });

  test('a phone that follows the class has no buttons, and keeps its focus', async () => {
    const { listTexts } = await renderPage(frame, { role: 'follower', isLed: true });
    expect(listTexts('h1, footer')).toEqual(['The first hour']);
    expect(document.activeElement).toBe(document.body);
  });
});

describe("a talk's last page", () => {
  const atEnding = (parts: readonly TalkPart[]): RunningTalk => ({
    ...TALK,
    parts: [...parts, ENDING],
    index: parts.length,
  });
  const answer = (id: string, isRight: boolean) => ({
    part: 'lab drain',
    id,
    question: `question ${id}`,
    chosen: 'mine',
    correct: 'theirs',
    isRight,
  });

  test('a class sees the titles of the parts, and can go back', async () => {
    const page = await renderPage(<Ending />, { talk: atEnding(TALK.parts) });
    expect(page.listTexts('main :is(h2, h3, li)')).toEqual([
      'That was the last part',
      'What we covered',
      'An election',
      'Drain',
    ]);
    await page.click('footer button');
    expect(page.listOpenedLinks()).toEqual(['#/lab/drain']);
  });

  test('a talk with slides lists the findings of those that have one', async () => {
    const talk = atEnding([slide('shop'), slide('partition'), LAB]);
    expect((await renderPage(<Ending />, { talk })).listTexts('main :is(h3, li)')).toEqual([
      'What you found',
      'The control plane decides, and kubelets run the pods.',
      'A write is committed once a quorum has stored it.',
    ]);
  });

  test('a student sees their score, three mistakes with the rest folded, and a lesson for them', async () => {
    const mistakes = ['level', 'b', 'c', 'd', 'e'].map((id) => answer(id, false));
    updatePlayedTalk('mine', { answers: [answer('a', true), ...mistakes], isFinished: true });
    const page = await renderPage(<Ending />, { talk: { ...atEnding(TALK.parts), alone: ALONE } });
    expect(page.listTexts('.ending-mistakes > p')).toEqual(['Right at the first try: 1 of 6.']);
    expect(page.listTexts('.ending-mistakes summary')).toEqual([
      ...['question level', 'question b', 'question c'],
      '2 more',
      'question d',
      'question e',
    ]);
    expect(page.listTexts('[data-verdict]').slice(0, 4)).toEqual([
      'Why you lost: mine',
      'The rule: theirs',
      'You: mine',
      'Answer: theirs',
    ]);
    expect(page.listTexts('.ending-lessons small')).toEqual(['for 5 of your mistakes · 6 min']);
    await press('Next lesson');
    expect(location.hash).toBe('#/s/node-dies');
    await press('Play again');
    expect(readPlayedTalk('mine')).toMatchObject({ answers: [], isFinished: false });
    expect(page.listOpenedLinks()).toEqual([`#/s/first-election?ed=${EDITION}`]);
  });

  test('without answers or lessons to take, a student is led home', async () => {
    const page = await renderPage(<Ending />, { talk: { ...atEnding([LESSON]), alone: ALONE } });
    expect(page.listTexts('.ending-lessons, .ending-mistakes :is(p, details)')).toEqual([
      'You have not answered a question yet.',
    ]);
    await press('Home');
    expect(location.hash).toBe('#/');
  });
});

describe("a talk's plan", () => {
  const readDraft = () => JSON.parse(localStorage.getItem('orrery.talk') ?? '');
  const writeDraft = (talk: Talk) => localStorage.setItem('orrery.talk', JSON.stringify(talk));

  test('an empty draft starts from a ready talk, keeps its own title, and takes more parts', async () => {
    writeDraft({ ...TALK, parts: [] });
    const { listTexts } = await renderPage(<TalkPlan source="" />);
    // In class, a lesson takes two and a half times as long.
    await press('+Raft10 min');
    expect(readDraft()).toEqual({
      ...TALK,
      parts: [{ ...LESSON, edition: findCurrentEdition('first-election').id }],
    });
    await press('+A node dies15 min');
    expect(readDraft().parts).toMatchObject([LESSON, { target: 'node-dies' }]);
    expect(listTexts('output')).toEqual(['25 min']);
  });

  test('removing all parts can be undone once', async () => {
    writeDraft(TALK);
    const { listTexts } = await renderPage(<TalkPlan source="" />);
    await press('Remove all');
    expect([readDraft().parts, listTexts('.talk-buttons .link')]).toEqual([[], ['Undo']]);
    await press('Undo');
    expect([readDraft(), listTexts('.talk-buttons .link')]).toEqual([TALK, ['Remove all']]);
  });

  test('a linked talk is read only, until it is copied to the draft', async () => {
    const payload = await encodePayload(TALK);
    const { listTexts } = await renderPage(<TalkPlan source={payload} />);
    await waitUntil(() =>
      expect(findControl('Play alone').getAttribute('href')).toBe(`#/talk/${payload}/play`),
    );
    expect(listTexts('main h2, output, .talk-part-tools')).toEqual(['Week 1', '15 min']);
    await press('Edit as my draft');
    expect([readDraft(), location.hash]).toEqual([TALK, '#/talk']);
  });

  test("a shipped lecture's link holds only its name", async () => {
    const { listTexts } = await renderPage(<TalkPlan source="first-hour-50" />);
    await waitUntil(() =>
      expect(listTexts('a[href="#/talk/first-hour-50/play"]')).toEqual(['Play alone']),
    );
    expect(listTexts('output')).toEqual(['50 min']);
    expect(listTexts('.talk-about')).toHaveLength(1);
  });

  test('a damaged link says so, and shows no plan', async () => {
    const { listTexts } = await renderPage(<TalkPlan source="damaged" />);
    await waitUntil(() => expect(listTexts('[role=alert]').join()).toContain('cut off, damaged'));
    expect(listTexts('.talk-plan')).toEqual([]);
  });

  const [part] = TALK.parts;
  test.each([
    ['at most 60 parts', 'en', { parts: Array(61).fill(part) }],
    ['항목을 60개까지', 'ko', { parts: Array(61).fill(part) }],
    ['at most 240 minutes', 'en', { parts: [{ ...part, minutes: 241 }] }],
    ['240분까지', 'ko', { parts: [{ ...part, minutes: 241 }] }],
    ['at most 5 MB', 'en', { title: 'x'.repeat(6_000_000) }],
    ['newer version', 'en', { version: 2, parts: Array(61).fill(part) }],
    ['damaged', 'en', { parts: [null] }],
  ] as const)('a link beyond a limit says "%s"', async (words, lang, changes) => {
    const source = await encodePayload({ ...TALK, ...changes });
    const { listTexts } = await renderPage(<TalkPlan source={source} />, { lang });
    await waitUntil(() => expect(listTexts('[role=alert]').join()).toContain(words));
    expect(listTexts('.talk-plan')).toEqual([]);
  });

  test('a link at the limits opens', async () => {
    const parts = Array(60).fill({ ...part, minutes: 240 });
    const source = await encodePayload({ ...TALK, parts });
    const { listTexts } = await renderPage(<TalkPlan source={source} />);
    await waitUntil(() => expect(listTexts('main h2')).toEqual(['Week 1']));
  });

  test.each([null, 'dark'] as const)(
    'Present opens the title slide on the projector (presenting: %s)',
    async (presenting) => {
      writeDraft(TALK);
      const theme = presenting === null ? 'light' : 'projector';
      const page = await renderPage(<TalkPlan source="" />, { presenting, theme });
      await page.click('.talk-buttons .primary');
      expect(page.store.getState().view.theme).toBe('projector');
      expect(page.listOpenedLinks()).toEqual(['#/talk/slide/title']);
    },
  );

  test('a talk without a title starts at its first part', async () => {
    writeDraft({ ...TALK, title: '' });
    const page = await renderPage(<TalkPlan source="" />);
    await page.click('.talk-buttons .primary');
    expect(page.listOpenedLinks()).toEqual([`#/s/first-election?ed=${EDITION}`]);
  });

  test('the handout shows its progress, reports a failure, and can be tried again', async () => {
    writeDraft(TALK);
    const downloads = captureDownloads();
    let failFirstTry = (_error: Error) => {};
    const firstTry = new Promise<string>((_resolve, reject) => {
      failFirstTry = reject;
    });
    const build = vi.mocked(buildTalkHandout).mockReturnValueOnce(firstTry);
    build.mockResolvedValue('<html>');
    const { listTexts } = await renderPage(<TalkPlan source="" />);
    await press('Download handout');
    await waitUntil(() => expect(build).toHaveBeenCalledOnce());
    expect(findControl('Part 1 of 2…')).toHaveProperty('disabled', true);
    expect(build.mock.lastCall?.[1]).toMatchObject({
      title: 'Week 1',
      parts: [{ title: 'An election' }, { title: 'Drain' }],
    });
    failFirstTry(new Error('a part does not open'));
    await waitUntil(() => expect(listTexts('[role=alert]').join()).toContain('could not be made'));
    await press('Download handout');
    await waitUntil(() => expect(downloads).toMatchObject([{ name: 'talk-handout.html' }]));
    expect(listTexts('[role=alert]')).toEqual([]);
  });
});

describe('a guided lab in a talk', () => {
  const [UNCORDON, SCALE, DELETE] = ['kubectl uncordon a', 'kubectl scale b', 'kubectl delete c'];
  const scenario = partial<Scenario>({
    id: 'drain',
    title: { en: 'Drain' },
    cluster: { kube: {} },
  });
  const opened = partial<OpenedLab>({
    source: { kind: 'lab', id: 'drain' },
    seed: 3,
    scenario,
    lab: {
      start: 0,
      goals: [],
      task: { en: 'Fix it.' },
      cause: { en: 'A drain.' },
      files: {},
      solution: [UNCORDON, SCALE].map(command),
      wrong: [{ actions: [UNCORDON, DELETE].map(command) }],
    },
  });

  async function drive(checks: Parameters<typeof partial<ChecklistState>>[0] = {}) {
    const lab = createRecordingPage(scenario, { talk: { ...TALK, index: 1, alone: ALONE } });
    const page = createOrreryStore({ classroom: 'joined' });
    const state = partial<ChecklistState>({
      actions: [],
      checklist: { at: Number.POSITIVE_INFINITY, goals: [] },
      judgment: null,
      judge: vi.fn(),
      ...checks,
    });
    const driver = renderAlone(<GuidedLab {...{ opened, state }} rules={TALK_RULES} />, {
      ...lab,
      pageStore: page,
      labRules: partial<NonNullable<Orrery['labRules']>>({ start: 0 }),
    });
    await waitUntil(() => expect(page.getState().view.levelPoll).not.toBeNull());
    const press = (direction: 1 | -1) => pressClicker(page, direction);
    return { ...driver, ...lab, page, state, pressClicker: press };
  }

  test('without votes, the clicker runs the solution and then checks it; Back undoes a step', async () => {
    const { pressClicker, listCommands, state } = await drive();
    expect(await pressClicker(-1)).toBe(false);
    await pressClicker(1);
    await pressClicker(1);
    expect(listCommands()).toEqual([UNCORDON, SCALE]);
    expect(state.judge).not.toHaveBeenCalled();
    expect(await pressClicker(1)).toBe(true);
    expect(state.judge).toHaveBeenCalledOnce();
    expect([await pressClicker(-1), listCommands()]).toEqual([true, [UNCORDON]]);
  });

  test("the clicker runs the class's choice even if it is wrong, and a click runs any step", async () => {
    const lab = await drive({ actions: [command(UNCORDON)] });
    const steps = lab.listTexts('code');
    expect(steps.toSorted()).toEqual([DELETE, SCALE, UNCORDON]);
    expect(lab.page.getState().view.levelPoll).toMatchObject({
      id: 'p1/3/drain',
      options: steps.map((step) => `\`${step}\``),
    });
    const guess = JSON.stringify({ kind: 'choice', option: steps.indexOf(DELETE) });
    showVoteCounts(lab.page, { '1/p1/3/drain': { [guess]: 9 } });
    await pressKey('h');
    expect(lab.page.getState().view.votesOpen).toBe(true);
    await lab.pressClicker(1);
    await press(`${steps.indexOf(SCALE) + 1}${SCALE}`);
    expect(lab.listCommands()).toEqual([DELETE, SCALE]);
  });

  test('a press runs nothing while the goals are being checked', async () => {
    const { pressClicker, listCommands } = await drive({ isJudging: true });
    expect([await pressClicker(1), listCommands()]).toEqual([true, []]);
  });

  test('a solved lab closes its poll and its list, and the next press leaves it', async () => {
    const { pressClicker, listTexts, page } = await drive({ judgment: { passed: true } });
    expect([page.getState().view.levelPoll?.id, listTexts('[data-option]')]).toEqual(['', []]);
    expect(await pressClicker(1)).toBe(false);
  });

  test('a lab that fails its check after all steps is left too', async () => {
    const { pressClicker, setActions } = await drive({ judgment: { passed: false } });
    act(() => setActions([UNCORDON, SCALE].map(command)));
    expect(await pressClicker(1)).toBe(false);
  });

  test.each([
    { lines: [UNCORDON, 'kubectl get pods'], passed: false, answers: [] },
    { lines: [UNCORDON, SCALE], passed: true, answers: [{ chosen: '', isRight: true }] },
    {
      lines: [DELETE],
      passed: false,
      answers: [
        { chosen: `\`${DELETE}\``, correct: `\`${UNCORDON}\`, \`${SCALE}\``, isRight: false },
      ],
    },
  ])('after $lines, the last page gets $answers', async ({ lines, passed, answers }) => {
    const { page } = await drive({ actions: lines.map(command), judgment: { passed } });
    expect(page.getState().activity?.answers).toMatchObject(answers);
  });
});

function useLabInTalk({ opened, rules }: { opened: OpenedLab; rules: ActivityRules }) {
  useActivity({ ...useLabWork(opened), kind: 'lab', rules });
  return useTalkLab(opened);
}

describe('a lab as a part of a talk', () => {
  const opened = partial<OpenedLab>({
    source: { kind: 'lab', id: 'drain' },
    seed: 3,
    scenario: { id: 'drain' },
    lab: { parts: [{}, {}, {}], goals: [{ part: 1 }, { part: 2 }, { part: 3 }, {}] },
  });

  function openInTalk(part: TalkPart, rules: ActivityRules, alone?: RunningTalk['alone']) {
    const talk = { ...TALK, parts: [part], index: 0, ...(alone && { alone }) };
    const page = partial<Orrery>({
      store: createOrreryStore({ talk }),
      session: { async waitUntilSettled() {} },
    });
    onTestFinished(followActivity(page, talk));
    const { read } = renderHook(useLabInTalk, { opened, rules }, page);
    const setActions = (actions: readonly UserAction[]) =>
      act(() =>
        page.store.setState(
          partial<State>({ run: { input: { scenario: opened.scenario, actions } } }),
        ),
      );
    return { lab: read().lab, setActions, page };
  }

  test.each([
    [{ to: '1' }, 1, 1],
    [{ to: '2' }, 2, 2],
    [{ to: '3' }, 3, 4],
    [{ to: '0' }, 3, 4],
    [{}, 3, 4],
    [{ to: '2', target: 'other' }, 3, 4],
  ])('with %j, a guide has %i parts and %i goals', (changes, partCount, goalCount) => {
    const { lab } = openInTalk({ ...LAB, ...changes }, TALK_RULES);
    expect([lab.parts?.length, lab.goals.length]).toEqual([partCount, goalCount]);
  });

  test("a student's work is kept in the address and in their progress", async () => {
    location.hash = '#/lab/drain';
    const { setActions } = openInTalk(LAB, TALK_RULES, ALONE);
    // Opening the part leaves these behind.
    history.replaceState({ returnTo: `#/talk/${ALONE.payload}/play/1` }, '');
    updatePlayedTalk('mine', { part: 'lab drain' });
    setActions([]);
    setActions([command('kubectl get pods')]);
    await waitUntil(() => expect(readPlayedTalk('mine').link).toBe(location.hash));
    const { link } = await parseLink(location.hash);
    expect(link.view.seed).toBe(3);
    expect(JSON.stringify(link.view.actions)).toContain('kubectl get pods');
  });

  test('the work with which a lab opens is not kept again', async () => {
    location.hash = '#/lab/drain';
    const { setActions, page } = openInTalk(LAB, TALK_RULES, ALONE);
    setActions([command('kubectl get pods')]);
    expect(page.store.getState().activity?.changeCount).toBe(0);
  });

  test("a presenter's work is remembered for Back and a reload, and practice not at all", async () => {
    location.hash = '#/lab/drain';
    leftParts.clear();
    for (const [rules, line] of [
      [TALK_RULES, 'kubectl get pods'],
      [DEFAULT_RULES, 'kubectl get nodes'],
    ] as const) {
      const { setActions } = openInTalk(LAB, rules);
      setActions([]);
      setActions([command(line)]);
    }
    await waitUntil(() => expect(leftParts.get(0)?.link).toMatch(/^#\/lab\/drain\?/));
    expect(location.hash).toBe(leftParts.get(0)?.link);
    const { link } = await parseLink(location.hash);
    expect(JSON.stringify(link.view.actions)).toContain('kubectl get pods');
  });
});
