// @vitest-environment happy-dom

import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { act } from 'react';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { parse } from 'yaml';
import { GuideOpener } from '../../../../../src/features/activities/guides/GuideOpener';
import { handedGuide } from '../../../../../src/features/activities/guides/homework';
import ReportDialog from '../../../../../src/features/activities/guides/ReportDialog';
import { recordGuide } from '../../../../../src/features/activities/guides/recordGuide';
import { ownCourse } from '../../../../../src/features/session/catalog/courses';
import type { OpenedLab } from '../../../../../src/features/session/saved-work/openLab';
import { HandInButton } from '../../../../../src/features/teaching/assignments/HandInButton';
import {
  GuideMenu,
  OwnGuideNotice,
} from '../../../../../src/features/teaching/lab-pages/GuideTools';
import { consoleStore } from '../../../../../src/features/tools/console/consoleStore';
import type { Orrery } from '../../../../../src/hooks/useOrrery';
import { formatLink } from '../../../../../src/protocols/link/link';
import { MAX_TALK_PARTS } from '../../../../../src/protocols/talk';
import type { Scenario, UserAction } from '../../../../../src/scenario/format/types';
import { summarizeReport } from '../../../../../src/scenario/guides/reportSummary';
import type { Course, ReportEntry } from '../../../../../src/scenario/guides/types';
import { readDocument } from '../../../../../src/scenario/read/readDocument';
import { SECOND } from '../../../../../src/sim/base/kernel/time';
import { createOrreryStore, type State } from '../../../../../src/store/store';
import type { IncomingInput } from '../../../../../src/store/view';
import { findControl, press, waitUntil } from '../../../../support/controls';
import { partial } from '../../../../support/partial';
import { createRecordingPage } from '../../../../support/recordingPage';
import { renderAlone } from '../../../../support/renderAlone';

vi.mock('../../../../../src/features/session/catalog/shippedLabs', () => ({
  LAB_ENTRIES: [],
  LEVEL_ENTRIES: [],
  GUIDE_ENTRIES: [],
}));
// The lab shares the page's store and session, because its own would start a worker.
vi.mock('../../../../../src/features/activities/labs/labRun', () => ({
  getLabServices: (page: Orrery) => page,
}));

const readExample = (file: string) => parse(readFileSync(`public/examples/${file}`, 'utf8'));
// The build turns these imports into documents. For a DOM environment, Vite adds `import`.
for (const file of readdirSync('public/examples'))
  vi.doMock(`${resolve('public/examples', file)}?import&document`, () => ({
    default: readExample(file),
  }));

afterEach(() => {
  vi.restoreAllMocks();
  localStorage.clear();
  act(() => ownCourse.setState(null, true));
  location.hash = '';
});

/** Returns a page whose session has these methods. */
function createPage(methods: object): Orrery {
  const enqueue = async (task: (turn: object) => unknown) => task(session);
  const session: object = { waitUntilSettled: async () => {}, enqueue, ...methods };
  return partial<Orrery>({ store: createOrreryStore(), session });
}

describe('opening files', () => {
  const GUIDE = '# Look\n\n```bash\nkubectl get nodes\n```\n';
  const CHECK_ONLY = '# Task\n\nCreate it.\n\n```bash check\nkubectl get ns shop\n```\n';
  const PROSE = '# Manifests\n\nThey start the shop.\n';
  const BROKEN = `---\ncluster: nowhere\n---\n${GUIDE}`;
  const MANIFEST = 'apiVersion: v1\nkind: Namespace\nmetadata: { name: shop }\n';
  const paste = (text: string): IncomingInput => ({ name: '', text });
  function drop(texts: Record<string, string>): IncomingInput {
    const files = Object.entries(texts).map(([name, text]) =>
      Object.defineProperty(new File([text], name), 'webkitRelativePath', { value: '' }),
    );
    return { name: files[0]?.name ?? '', text: '', files };
  }
  function open(incoming: IncomingInput, takesManifests = true) {
    const onOther = vi.fn();
    const opener = (
      <GuideOpener {...{ incoming, takesManifests, onOther }}>
        <p id="retry" />
      </GuideOpener>
    );
    return { onOther, ...renderAlone(opener, { store: createOrreryStore({ incoming }) }) };
  }

  test.each([
    ['a pasted guide', paste(GUIDE), /^#\/x\//],
    ['a text without commands', drop({ 'a.md': PROSE }), /^#\/x\//],
    ['two guides', drop({ 'a.md': GUIDE, 'b.md': GUIDE }), /^#\/labs$/],
    ['a guide beside a broken one', drop({ 'a.md': GUIDE, 'b.md': BROKEN }), /^#\/labs$/],
  ])('%s closes the dialog, and opens the guide or the list', async (_, incoming, link) => {
    const { store } = open(incoming);
    await waitUntil(() => expect(store.getState().view.incoming).toBeNull());
    expect(location.hash).toMatch(link);
    expect(ownCourse.getState()?.guides).not.toHaveLength(0);
  });

  test.each([
    ['a manifest', drop({ 'ns.yaml': MANIFEST })],
    ['manifests with a README', drop({ 'README.md': PROSE, 'ns.yml': MANIFEST })],
  ])('%s is left to the other readers', async (_, incoming) => {
    const { onOther } = open(incoming);
    await waitUntil(() => expect(onOther).toHaveBeenCalledOnce());
    expect(ownCourse.getState()).toBeNull();
  });

  test.each([
    ['commands', drop({ 'README.md': GUIDE, 'ns.yaml': MANIFEST })],
    ['a check', drop({ 'README.md': CHECK_ONLY, 'ns.yaml': MANIFEST })],
    ['a pasted block', paste(`${GUIDE}\n\`\`\`yaml\n${MANIFEST}\`\`\`\n`)],
  ])('with %s beside manifests, the user chooses', async (_, incoming) => {
    const { listTexts, store } = open(incoming);
    await waitUntil(() =>
      expect(listTexts('button')).toEqual(['Open the guide', 'Apply the manifests']),
    );
    await press('Open the guide');
    await waitUntil(() => expect(store.getState().view.incoming).toBeNull());
  });

  test('a page without a cluster does not offer to apply the manifests', async () => {
    open(drop({ 'README.md': GUIDE, 'ns.yaml': MANIFEST }), false);
    await waitUntil(() => expect(location.hash).toMatch(/^#\/x\//));
  });

  test('a broken guide says where its error is, and replaces nothing', async () => {
    const { listTexts } = open(drop({ 'a.md': BROKEN }));
    await waitUntil(() =>
      expect(listTexts('[role=alert] li')).toEqual([expect.stringMatching(/^a\.md:2 .*nowhere/)]),
    );
    expect([listTexts('button'), listTexts('#retry')]).toEqual([[], ['']]);
    expect(ownCourse.getState()).toBeNull();
  });
});

const createOpened = (id: string, partCount = 2) =>
  partial<OpenedLab>({
    source: { kind: 'lab', id },
    scenario: { id: 'shop', title: { en: 'Shop' } },
    lab: { parts: Array(partCount).fill({ text: { en: '' } }) },
  });

function dropShopWithWarnings(count: number): void {
  const warnings = Array(count).fill({ file: 'a.md', line: 4, message: 'odd', fix: 'check it' });
  const guides = [
    { id: 'other', warnings: [] },
    { id: 'shop', warnings },
  ];
  act(() => ownCourse.setState(partial<Course>({ guides }), true));
}

describe("the author's tools", () => {
  const renderMenu = (opened: OpenedLab, onTest = () => {}) =>
    renderAlone(
      <GuideMenu opened={opened} onTest={onTest} />,
      partial<Orrery>({ address: { toUrl: (link) => formatLink(link) } }),
    );

  test('the menu tests, links, presents and assigns the guide', async () => {
    const onTest = vi.fn();
    const writeText = vi.spyOn(navigator.clipboard, 'writeText').mockResolvedValue();
    const { store } = renderMenu(createOpened('shop'), onTest);
    vi.stubGlobal('ClipboardItem', undefined);
    await press('Test every command');
    expect(onTest).toHaveBeenCalledOnce();
    await press('Copy link to the guide');
    await waitUntil(() => findControl('Copied'));
    expect(writeText).toHaveBeenCalledWith('#/lab/shop');
    await press('Present');
    expect(store.getState().view.theme).toBe('projector');
    await press('Stop presenting');
    await press('Set as homework');
    expect(handedGuide.getState()).toEqual({ kind: 'lab', id: 'shop' });
    expect(location.hash).toBe('#/assign');
  });

  test('a guide that is too large for a link is neither copied nor added to a talk', () => {
    expect(renderMenu(createOpened('dropped-shop')).listTexts('button')).toEqual([
      'Test every command',
      'Present',
      'Set as homework',
    ]);
  });

  test.each([
    [4, 12],
    [40, 90],
  ])('a guide of %i parts is planned with %i minutes of a talk', async (partCount, minutes) => {
    renderMenu(createOpened('shop', partCount));
    await press('Add to talk');
    await press('Added. Open the talk');
    expect(JSON.parse(localStorage.getItem('orrery.talk') ?? '').parts).toEqual([
      { kind: 'lab', target: 'shop', title: 'Shop', minutes },
    ]);
    expect(location.hash).toBe('#/talk');
  });

  test('a full talk takes no guide', () => {
    const parts = Array(MAX_TALK_PARTS).fill({ kind: 'lab', target: 'drain', minutes: 1 });
    localStorage.setItem('orrery.talk', JSON.stringify({ version: 1, title: '', parts }));
    renderMenu(createOpened('shop'));
    expect(findControl('Add to talk')).toHaveProperty('disabled', true);
  });

  test('only a dropped guide has a notice, which returns when its files are dropped again', async () => {
    const { listTexts } = renderAlone(
      <OwnGuideNotice opened={createOpened('shop')} onTest={() => {}} />,
    );
    expect(listTexts('p')).toEqual([]);
    dropShopWithWarnings(2);
    expect(listTexts('.link')).toEqual([
      'Test every command (2 warnings)',
      'Copy link to the guide',
    ]);
    expect(listTexts('p').join()).not.toContain('too large');
    await press('Close');
    expect(listTexts('p')).toEqual([]);
    dropShopWithWarnings(0);
    expect(listTexts('.link')[0]).toBe('Test every command');
  });
});

describe("a guide's report", () => {
  const createEntry = (fields: Partial<ReportEntry>) =>
    partial<ReportEntry>({
      file: 'a.md',
      line: 1,
      kind: 'command',
      text: 'ls',
      status: 'ok',
      output: [],
      ...fields,
    });

  async function showReport(...changes: Partial<ReportEntry>[]) {
    const entries = changes.map(createEntry);
    const query = async () => ({ ok: true, summary: summarizeReport(entries), entries });
    const dialog = renderAlone(
      <ReportDialog opened={createOpened('shop')} onClose={() => {}} />,
      createPage({ query }),
    );
    expect(dialog.listTexts('progress')).toHaveLength(1);
    await waitUntil(() => expect(dialog.listTexts('progress')).toEqual([]));
    const listSummary = () =>
      [...dialog.container.querySelectorAll('.guide-report-summary p')].map(
        (row) => `${row.querySelector('svg')?.classList[1]}: ${row.textContent.trim()}`,
      );
    return { ...dialog, listSummary };
  }

  test('a guide that ran well has no rows for its setups and questions', async () => {
    const report = await showReport({}, { kind: 'setup' }, { kind: 'question' });
    expect(report.listSummary()).toEqual([
      'untested: The guide has no check, so it cannot be graded.',
      'done: Commands: 1 of 1 ran.',
    ]);
  });

  test('each kind of entry is counted, and marked by its worst status', async () => {
    const report = await showReport(
      { kind: 'check', passesWithoutWork: true },
      { status: 'skipped' },
      { kind: 'setup', status: 'unsimulated' },
      { kind: 'setup' },
      { kind: 'question', status: 'failed' },
      { kind: 'question', status: 'unsimulated' },
      { kind: 'block', status: 'skipped' },
    );
    expect(report.listSummary()).toEqual([
      'done: Checks: 1 of 1 passed.',
      'half: 1 check passes on the untouched cluster, so a student can skip that work.',
      'untested: Commands: 0 of 1 ran. 1 left to the student.',
      'half: Setups: 1 of 2 ran. 1 not simulated.',
      'failed: Questions: 0 of 2 have a true answer. 1 failed. 1 not simulated.',
      'untested: No command was found in 1 shell block.',
    ]);
  });

  test('entries without a problem are shown on request, and no remark repeats the output', async () => {
    dropShopWithWarnings(1);
    const { listTexts, click } = await showReport(
      {},
      { status: 'failed', output: ['denied'], remark: 'denied' },
      { kind: 'check', text: 'It exists', passesWithoutWork: true, remark: 'too easy' },
      { isExpectedError: true },
    );
    expect(listTexts('.guide-problems b')).toEqual(['1 warning']);
    expect(listTexts('ol div > b')).toEqual(['Failed', 'Check · Passes without work']);
    expect(listTexts('ol p, ol pre')).toEqual(['$ ls\ndenied', 'too easy', 'It exists']);
    await click('[type=checkbox]');
    expect(listTexts('ol div > b')).toEqual([
      'Ran',
      'Failed',
      'Check · Passes without work',
      'Expected error',
    ]);
  });

  test('a report is computed once, but again after a failure', async () => {
    const query = vi.fn().mockRejectedValueOnce(new Error('the worker died'));
    query.mockResolvedValue({ ok: true, summary: summarizeReport([]), entries: [] });
    const opened = createOpened('shop');
    const { rerender, listTexts } = renderAlone(null, createPage({ query }));
    async function reopen(visit: number) {
      rerender(<ReportDialog key={visit} opened={opened} onClose={() => {}} />);
      await waitUntil(() => expect(listTexts('progress')).toEqual([]));
      return listTexts('[role=alert] code');
    }
    expect([await reopen(1), await reopen(2), await reopen(3)]).toEqual([
      ['the worker died'],
      [],
      [],
    ]);
    expect(query).toHaveBeenCalledTimes(2);
  });
});

describe('saving a session as a guide', () => {
  const document = readExample('two-nodes.yaml');
  const { scenario } = readDocument(document) as { scenario: Scenario };
  const command = (seconds: number): UserAction => ({
    at: seconds * SECOND,
    action: { do: 'kubectl', command: 'kubectl get nodes' },
  });

  async function save(route: object, actions: readonly UserAction[], played = scenario) {
    const page = createRecordingPage(played);
    page.store.setState({ place: { page: 'stage', route } } as State);
    page.setActions(actions);
    const [, settings = '', text] = (await recordGuide(page)).split('---\n');
    return { settings: parse(settings), text };
  }

  test('the guide names the cluster, the chosen release and the seed, and has the commands', async () => {
    const release = { at: 0, action: { do: 'useKubernetes', version: '1.34.2' } } as UserAction;
    const saved = await save({ kind: 'scenario', id: 'two-nodes' }, [release, command(30)]);
    expect(saved.settings).toEqual({ cluster: 'two-nodes', kubeVersion: '1.34.2', seed: 1 });
    expect(saved.text).toContain('```bash\nkubectl get nodes\n```');
    expect(saved.text).not.toContain('useKubernetes');
  });

  test("the user's own scenario brings its cluster, and nothing else", async () => {
    const { settings } = await save({ kind: 'custom', document }, []);
    expect(settings).toEqual({ cluster: document.cluster, kubeVersion: '1.37.0', seed: 1 });
  });

  test.each([
    [15.9, undefined],
    [16, '16s'],
    [42.7, '42s'],
    [4_000, '1800s'],
  ])('after scripted events, a first command at %d s gives the start %s', async (at, start) => {
    const scripted = { ...scenario, timeline: [command(1)] } as unknown as Scenario;
    const route = { kind: 'scenario', id: 'two-nodes' };
    expect((await save(route, [command(at)], scripted)).settings.start).toBe(start);
  });
});

describe('handing in', () => {
  const RUNNING = { line: 'kubectl drain node01', source: '', isRunning: true };

  /** It is 10 s into a lab whose grading lets the cluster settle for 30 s. */
  async function handIn(query: (name: string) => Promise<unknown>, settled = Promise.resolve()) {
    const [pauseAndSeek, onReady] = [vi.fn(), vi.fn()];
    const page = createPage({ query, pauseAndSeek, waitUntilSettled: () => settled });
    page.store.setState(
      partial<State>({
        run: { input: { actions: [{}], scenario: { lab: { settle: 30 * SECOND } } } },
        instant: { at: 10 * SECOND, end: { at: 1_000 * SECOND } },
      }),
    );
    renderAlone(<HandInButton onReady={onReady} />, page);
    expect(onReady).not.toHaveBeenCalled();
    await press('Hand in');
    return async () => {
      await waitUntil(() => expect(onReady).toHaveBeenCalledOnce());
      const seekedTo = pauseAndSeek.mock.lastCall?.[0].at;
      return { unfinished: onReady.mock.lastCall?.[0], second: seekedTo && seekedTo / SECOND };
    };
  }

  test.each([
    ['that has ended', { isRunning: false }, null, { unfinished: null }],
    ['that watches', { isStreaming: true }, null, { unfinished: null }],
    ['of the setup', { source: 'setup' }, null, { unfinished: null }],
    ['that never ends', {}, null, { unfinished: RUNNING.line }],
    ['that ends at 40.5 s', {}, 40.5 * SECOND, { unfinished: null, second: 71 }],
  ])('a command %s', async (_, entry, end, expected) => {
    const transcript = [{ ...RUNNING, ...entry }];
    const getResult = await handIn(async (name) => (name === 'transcript' ? transcript : end));
    expect(await getResult()).toEqual(expected);
  });

  test('a waiting line is waited for, and named if the terminal refuses it', async () => {
    consoleStore.setState({ isBusy: true });
    let endLine = () => {};
    const lineEnded = new Promise<void>((resolve) => {
      endLine = resolve;
    });
    const getResult = await handIn(async () => [], lineEnded);
    expect(findControl('Waiting…').getAttribute('aria-busy')).toBe('true');
    consoleStore.setState({ isBusy: false, rejectedLine: { line: 'oops', message: '', fix: '' } });
    endLine();
    expect(await getResult()).toEqual({ unfinished: 'oops', second: 40 });
  });

  test('a line that was refused earlier is not named again', async () => {
    consoleStore.setState({ rejectedLine: { line: 'oops', message: '', fix: '' } });
    expect(await (await handIn(async () => []))()).toEqual({ unfinished: null });
  });

  test('if the run has crashed, the last waiting line is named', async () => {
    const lines = { enteredLine: { command: 'first' }, queuedLines: [{ command: 'last' }] };
    consoleStore.setState(partial<ReturnType<typeof consoleStore.getState>>(lines));
    const getResult = await handIn(() => Promise.reject(new Error('crashed')));
    expect(await getResult()).toEqual({ unfinished: 'last' });
  });
});
