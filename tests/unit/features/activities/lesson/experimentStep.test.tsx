// @vitest-environment happy-dom

import { act } from 'react';
import { expect, onTestFinished, test, vi } from 'vitest';
import {
  addDrawnTones,
  splitAtNames,
} from '../../../../../src/features/activities/lesson/nameTones';
import { toLessonPage } from '../../../../../src/features/pages/palette/answers/scenarioPage';
import {
  createMirror,
  publishSharedState,
} from '../../../../../src/features/teaching/classroom/stateSync';
import { buildLessonScript } from '../../../../../src/features/teaching/export/lessonSlides';
import { getPollId } from '../../../../../src/features/tools/activity/poll';
import { showVoteCounts } from '../../../../../src/store/actions/activity';
import { changeView } from '../../../../../src/store/store';
import { press, pressKey, waitUntil } from '../../../../support/controls';
import { addGesture, linkToExperimentLesson } from '../../../../support/experimentLesson';
import { openApp, readDigest } from '../../../../support/testApp';
import { listTriedOutcomes, renderExperiment } from './renderExperiment';

const QUESTION = 'Get web onto the node.';
const RULE = 'The rule: Only the request must fit.';

/** The sentence, each goal's state, and the forward button. */
function readScreen(): string[] {
  const parts = document.querySelectorAll(
    '.step-text p, .experiment-goals li, [data-frame=forward]',
  );
  return [...parts].map((part) => part.getAttribute('data-state') ?? part.textContent.trim());
}

test('a change takes the outcome away at once, the tries stay, and the rule follows a win', async () => {
  const { listTexts, find, click, operate, waitForStatus } = await renderExperiment('s=try-it');
  expect(readScreen()).toEqual([QUESTION, 'open', 'open', 'Run']);
  await press('Run');
  await waitForStatus('judged');
  expect(readScreen()).toEqual(['Only 2 CPUs are free.', 'met', 'missed', 'Show me']);
  expect(listTexts('.experiment-goals + [role=status]')).toEqual([
    'web is stored: met. web has a node: not met.',
  ]);
  expect(find('[data-hint]').getAttribute('data-hint')).toBe('Change a choice.');
  await waitUntil(() => expect(listTexts('.object-name.tone-w0')).toEqual(['web', 'web']));
  await operate('request/0');
  expect(readScreen()).toEqual([QUESTION, 'open', 'open', 'Run']);
  expect(find('.picture [data-entity="pod/default/web"]')).toBeNull();
  expect(find('.experiment-yaml').textContent).toContain('cpu: 1');
  // This win is not the one of "Show me".
  await operate('limit/2');
  await pressKey('Enter');
  await waitForStatus('judged');
  expect(readScreen()).toEqual(['The request fits.', 'met', 'met', 'See the rule']);
  await pressKey('Enter');
  expect(readScreen()).toEqual([RULE, 'met', 'met', 'Next']);
  await click('[data-try="1"]');
  expect(readScreen()[0]).toBe('Only 2 CPUs are free.');
  await press('Next');
  await waitUntil(() => expect(readScreen()[0]).toBe('The node is still empty.'));
  await press('Back');
  await waitForStatus('judged');
  expect(listTriedOutcomes()).toEqual(['Pending', 'placed']);
});

test('votes stand on their control, a tie is announced, and the buttons name the presses', async () => {
  const { store, find, listTexts } = await renderExperiment('s=try-it');
  await act(async () => changeView(store, { classroom: 'joined' }));
  expect(listTexts('[data-frame=back], [data-frame=forward]')).toEqual(['Back', 'Show me']);
  const counts = Object.fromEntries(
    [0, 1].map((option) => [JSON.stringify({ kind: 'choice', option }), 4]),
  );
  await act(async () => showVoteCounts(store, { [`1/${getPollId(store.getState())}`]: counts }));
  await waitUntil(() =>
    expect(listTexts('[data-handle].tone-accent text')).toEqual(['1', '4', '3', '4']),
  );
  expect(find('[data-hint]').getAttribute('data-hint')).toBe('A tie. The next press takes “1”.');
  await press('Next vote');
  expect(listTexts('[data-frame=back], [data-frame=forward]')).toEqual([
    'Previous vote',
    'Run this choice',
  ]);
});

test('an outcome is not told while its run plays', async () => {
  const { waitForStatus } = await renderExperiment('s=try-it', { reducedMotion: false });
  vi.stubGlobal('requestAnimationFrame', () => 0);
  await press('Run');
  await waitForStatus('playing');
  expect([...readScreen(), ...listTriedOutcomes()]).toEqual([QUESTION, 'open', 'open', 'Skip']);
  await pressKey('PageDown');
  expect(readScreen()[0]).toBe('Only 2 CPUs are free.');
});

test('"Show me" plays the tempting choice with its real error, and then a right one', async () => {
  const { find, waitForStatus } = await renderExperiment('s=try-it');
  await press('Show me');
  await waitForStatus('judged');
  expect(find('.experiment-tries pre').textContent).toContain(
    'must be less than or equal to cpu limit',
  );
  expect(find('[data-hint]').getAttribute('data-hint')).toContain('The solution is next.');
  expect(document.querySelector('.experiment-offer')).toBeNull();
  await press('Show a solution');
  await waitForStatus('judged');
  await press('See the rule');
  expect(readScreen()).toEqual([RULE, 'met', 'met', 'Next']);
});

test.each([
  ['request.1,limit.low', ['rejected', 'placed']],
  ['request.3,limit.low', ['rejected', 'placed']],
  ['request.3,limit.none', ['Pending', 'rejected']],
])('after a try with %s, "Show me" repeats no outcome', async (setting, outcomes) => {
  const { operate, waitForStatus } = await renderExperiment(`s=try-it&set=${setting},run`);
  await waitForStatus('judged');
  await operate('limit/2');
  await press('Show me');
  await waitForStatus('judged');
  expect(listTriedOutcomes()).toEqual(outcomes);
});

test("the gesture after an experiment is asked for on the lesson's own picture", async () => {
  const { find, waitForStatus } = await renderExperiment(
    's=try-it&set=request.1,limit.none,rule',
    {},
    {},
    addGesture,
  );
  const waitForSentence = (text: string) => waitUntil(() => expect(readScreen()[0]).toBe(text));
  await waitForStatus('judged');
  await press('Next');
  await waitForSentence('Cordon node-1.');
  await waitUntil(() => expect(find('.other-object')?.textContent).toBe('node-1'));
  await press('Back');
  await waitForSentence(RULE);
  await pressKey('PageDown');
  await waitForSentence('Cordon node-1.');
  await pressKey('PageDown');
  await waitForSentence('The node is still empty.');
  await press('Back');
  await waitForSentence(RULE);
});

test("any drawn object's name is marked, but not the same word in prose", () => {
  const page = document.createElement('div');
  page.innerHTML = `<div class="picture"><i data-entity="storageclass/standard"></i>
    <i data-entity="service/default/web"></i><i data-entity="pod/default/web" class="tone-w1"></i>
    <i data-entity="event/12"></i></div>`;
  const tones = addDrawnTones(new Map(), page);
  expect(Object.fromEntries(tones)).toEqual({ standard: 'other-object', web: 'tone-w1' });
  expect(['standard', 'a standard disk'].map((text) => splitAtNames(text, tones)[1])).toEqual([
    'standard',
    undefined,
  ]);
});

test('a long wait shows progress, and its late answer does not count for a new choice', async () => {
  const { play, find, operate, waitForStatus } = await renderExperiment('s=try-it');
  await waitUntil(() => expect(play).toHaveResolved());
  let answer = (_result: object) => {};
  play.mockReturnValueOnce(
    new Promise((resolve) => {
      answer = resolve;
    }),
  );
  await operate('request/0');
  await press('Run');
  await waitUntil(() => expect(play).toHaveBeenCalledTimes(2));
  await waitUntil(() => expect(find('progress')).not.toBeNull());
  await operate('request/1');
  expect([...readScreen(), find('progress')]).toEqual([QUESTION, 'open', 'open', 'Run', null]);
  await operate('request/0');
  await press('Run');
  await waitForStatus('judged');
  await act(async () => answer({ problem: 'too late' }));
  expect(readScreen()[0]).toBe('The request fits.');
});

test('Play waits for a run, and the main button alone leads through the experiment', async () => {
  const { find, click, waitForStatus } = await renderExperiment('s=try-it');
  expect(find('[data-frame=play]').matches(':disabled')).toBe(true);
  await click('[data-frame=forward]');
  await waitForStatus('judged');
  expect(find('[data-frame=play]').matches(':disabled')).toBe(false);
  for (let presses = 0; presses < 4 && !readScreen()[0]?.startsWith(RULE); presses += 1) {
    await click('[data-frame=forward]');
    await waitForStatus('judged');
  }
  expect(readScreen()).toEqual([RULE, 'met', 'met', 'Next']);
});

test('a run that fails can be passed or tried again, and a cancelled one is asked for again', async () => {
  const { play, listTexts, operate, waitForStatus } = await renderExperiment('s=try-it');
  await waitUntil(() => expect(play).toHaveResolved());
  play
    .mockRejectedValueOnce(new Error('offline'))
    .mockResolvedValueOnce({ problem: '', isCancelled: true });
  await operate('request/0');
  await press('Run');
  await waitForStatus('failed');
  expect(listTexts('.step-text p, .experiment-offer')).toEqual([
    'These values cannot be run: offline',
    'Next',
  ]);
  await press('Run again');
  await waitForStatus('judged');
});

test.each([
  ['en', { path: 'objects.pods.default/web.spec.nodename' }, 'Did you mean “nodeName”?'],
  ['ko', { path: 'objects.pods.default/web.spec.nodename' }, '혹시 “nodeName”인가요?'],
  ['en', { equals: 'node-9' }, 'no outcome holds. Moments that never came: bound.'],
] as const)('a run without an outcome says why, in %s: %o', async (lang, mistake, words) => {
  const misspell = (document) =>
    Object.assign(document.lesson[1].experiment.moments.bound.when, mistake);
  const page = await renderExperiment('s=try-it', { lang }, {}, misspell);
  await page.operate('request/0');
  await page.click('[data-frame=forward]');
  await page.waitForStatus('failed');
  expect(page.listTexts('.step-text p')).toEqual([expect.stringContaining(words)]);
});

test("a clicker goes through both choices and the rule before it leaves a talk's part, and a follower with it", async () => {
  const talk = { index: 0, parts: [{ kind: 'lesson', target: 'experiment', to: 'try-it' }, {}] };
  const app = await renderExperiment('s=try-it', { talk });
  const publish = vi.fn();
  onTestFinished(publishSharedState(app, { round: () => 1 }, publish).stop);
  const presses: boolean[] = [];
  for (const trial of [
    '3,limit.low,show',
    '1,limit.none,show',
    '1,limit.none,rule',
    '1,limit.none,rule',
  ]) {
    await act(async () => presses.push(await app.store.getState().activity.next()));
    await waitUntil(() => expect(publish.mock.lastCall[0].link).toContain(`&set=request.${trial}`));
  }
  expect(presses).toEqual([true, true, true, false]);
  const open = vi.fn();
  await act(() => createMirror({ ...app, address: { open } }).show(publish.mock.lastCall[0]));
  expect(open.mock.lastCall[0]).toContain('&set=request.1,limit.none,rule');
});

test('exports pose and solve an experiment, and the search and the summary sheet know it', async () => {
  const app = await openApp(await linkToExperimentLesson('s=try-it&set=request.3,limit.none,run'));
  onTestFinished(() => app.session.close());
  const { steps, scenario } = await buildLessonScript(app, 'en');
  const { posed, shown, tasks, answers } = steps[1].experiment;
  expect([...posed.clauses, ...tasks]).toEqual([
    QUESTION,
    'Goals: web is stored · web has a node',
    'Request: 1 / 3',
    'Limit: no limit / low / same',
  ]);
  expect(shown.clauses[1]).toBe('Only 2 CPUs are free.');
  expect(answers.slice(1)).toEqual(['The request fits.', RULE]);
  const { passages } = toLessonPage(scenario, { steps: [], summary: {}, real: [] });
  expect(passages.find(({ step }) => step === 'try-it')?.en).toBe('Only the request must fit.');
  const { keywords, snippets } = readDigest(scenario);
  expect(keywords).toContain('limits');
  expect(snippets[0].lines.at(-1).text).toBe('    cpu: 1');
});
