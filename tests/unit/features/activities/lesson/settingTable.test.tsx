// @vitest-environment happy-dom

import { readFileSync } from 'node:fs';
import { load } from 'js-yaml';
import { act } from 'react';
import { describe, expect, test } from 'vitest';
import { layoutSettingTable } from '../../../../../src/features/activities/lesson/experiment/layoutSettingTable';
import { listTries } from '../../../../../src/features/activities/lesson/experiment/useTries';
import {
  recordNewCaseOutcome,
  trackNewCaseGuess,
} from '../../../../../src/features/activities/lesson/lessonMisses';
import { findReopenedVote } from '../../../../../src/features/activities/lesson/trials';
import { toLessonOutline } from '../../../../../src/features/pages/review/lessonOutline';
import { createMissedCards } from '../../../../../src/features/pages/review/missedCards';
import { readHistory } from '../../../../../src/features/session/saved-work/testResults';
import { getOwnVote, getPollId } from '../../../../../src/features/tools/activity/poll';
import { normalizeControl } from '../../../../../src/scenario/experiments/readExperiment';
import { omitStatedSentences } from '../../../../../src/scenario/experiments/summaryRule';
import { readDocument } from '../../../../../src/scenario/read/readDocument';
import { showVoteCounts } from '../../../../../src/store/actions/activity';
import { formatTrial, parseTrial } from '../../../../../src/store/linkedTrial';
import { changeView } from '../../../../../src/store/store';
import { fillCell, runExperiment } from '../../../../../src/worker/experiments/experimentRun';
import { press, pressKey, waitUntil } from '../../../../support/controls';
import { stubLocalStorage } from '../../../../support/fakeStorage';
import { listTriedOutcomes, renderExperiment } from './renderExperiment';

// The page loads the summary lazily, and a test should not spend its time compiling it.
await import('../../../../../src/features/activities/lesson/LessonSummary');

const LESSON = readFileSync('tests/unit/scenario/fixtures/v1-new-case.yaml', 'utf8');
const { scenario } = readDocument(load(LESSON));

function renderLesson(query: string, text = LESSON) {
  return renderExperiment(query, {}, {}, (document) => {
    const { cluster, lesson } = load(text);
    Object.assign(document, { cluster, lesson });
  });
}

const readCells = () =>
  [...document.querySelectorAll<HTMLElement>('.setting-table button')].map(
    ({ dataset }) => dataset.won,
  );
const readSentence = () => document.querySelector('.step-text p').textContent.trim();

describe('the table of settings', () => {
  test('fills one cell with a try and the rest with a win, which the summary then shows', async () => {
    const { store, find, click, waitForStatus } = await renderLesson(
      's=try-it&set=request.4,limit.8,run',
    );
    await waitForStatus('judged');
    expect(readCells().filter(Boolean)).toEqual(['false']);
    await click('.setting-table button');
    await waitUntil(() =>
      expect(readCells().sort().join()).toBe('false,false,true,true,true,true'),
    );
    expect(listTriedOutcomes()).toEqual(['Pending', 'placed']);
    expect(find('.setting-question').textContent).toContain('in common?');

    // A reload brings an equal input, and another seed another run.
    const { input } = store.getState().run;
    expect(listTries(structuredClone(input), 1, true).map(({ isWon }) => isWon)).toEqual([
      false,
      true,
    ]);
    expect(listTries({ ...input, seed: input.seed + 1 }, 1, true)).toEqual([]);

    await click('[data-won="false"]:not([data-try])');
    await waitForStatus('judged');
    expect(find('[data-frame=forward]').textContent).toContain('Try a new case');
    await press('Next');
    await waitUntil(() => expect(readSentence()).toBe('The node is still empty.'));
    await pressKey('PageDown');
    await waitUntil(() =>
      expect(find('.summary-result')?.textContent).toMatch(
        /^Your result: Request:\s1 · Limit:\s4 → placedThe rule: The request must fit/,
      ),
    );
  });

  test('leads on with the winning setting after a look at a losing cell', async () => {
    const { store, click, waitForStatus } = await renderLesson(
      's=try-it&set=request.2,limit.8,run',
    );
    await waitUntil(() => expect(readCells()).toContain('false'));
    await click('[data-won="false"]');
    await waitForStatus('judged');
    await press('Try a new case');
    expect(formatTrial(scenario, store.getState().place.trial)).toBe('request.2,limit.8,ask');
  });

  test('is filled by "Show me", whose win the summary does not call the student’s', async () => {
    const { find, click } = await renderLesson('s=try-it&set=request.2,limit.8,show');
    await waitUntil(() => expect(readCells().filter(Boolean)).toHaveLength(6));
    await click('.story-marks [title="Step 4"]');
    await waitUntil(() =>
      expect(find('.summary-result')?.textContent).toMatch(/^A solution: Request:\s2 .* → placed/),
    );
  });

  test('is filled when a link opens the new case, and stays so after a losing cell', async () => {
    const { click, waitForStatus } = await renderLesson('s=try-it&set=request.2,limit.8,ask');
    await waitUntil(() => expect(readCells().filter(Boolean)).toHaveLength(6));
    await click('[data-won="false"]');
    await waitForStatus('judged');
    expect(readCells().filter(Boolean)).toHaveLength(6);
  });

  test('has only the tries if there are more than 36 settings', async () => {
    const { find, waitForStatus } = await renderLesson(
      's=try-it&set=request.2,limit.8,run',
      LESSON.replace('[1, 2, 4]', '[1, 2, 3, 4, 5, 6, 7]').replace('[4, 8]', '[4, 5, 6, 7, 8, 9]'),
    );
    await waitForStatus('judged');
    expect(readCells()).toEqual(['true']);
    expect(find('.setting-table').getAttribute('aria-busy')).toBe('false');
    expect(find('.experiment-tries h2').textContent).toBe('Your tries');
  });

  test('gives way to a requested run, and cancels none', async () => {
    const input = { scenario, seed: scenario.seed, actions: [] };
    const cell = { lessonStep: 1, setting: [2, 0] };
    const interrupted = fillCell(input, cell);
    const requested = runExperiment(input, { lessonStep: 1, setting: [0, 0] });
    const later = fillCell(input, cell);
    expect(await interrupted).toMatchObject({ isCancelled: true });
    expect(await Promise.race([later, requested])).toMatchObject({ goals: [true], scene: {} });
    expect(await later).toEqual({ goals: [false], outcome: 1, facts: {} });
  });

  const layOut = (counts: number[], atMost?: string, width = 30, height = 24) => {
    const controls = counts.map((count, i) =>
      normalizeControl({
        name: `c${i}`,
        label: { en: 'Control' },
        values: Array.from({ length: count }, (_, value) => value),
        start: 0,
        atMost: i > 0 ? atMost : undefined,
      }),
    );
    const experiment = { controls, outcomes: [{ short: { en: 'far too late' } }] };
    return layoutSettingTable(experiment, [counts.map(() => 1)], 'en', { width, height });
  };

  test.each([
    [[4], undefined, 4, 4],
    [[3, 4], undefined, 3, 12],
    [[2, 3, 2], undefined, 4, 12],
    [[3, 3], 'c0', 3, 6],
    [[6, 7], undefined, 1, 1],
  ])(
    'with %j values and the limit %s has %i rows and %i cells',
    (counts, atMost, rowCount, cellCount) => {
      const { rows } = layOut(counts, atMost);
      const settings = new Set(rows.flatMap(({ cells }) => cells.filter(Boolean).map(String)));
      expect([rows.length, settings.size]).toEqual([rowCount, cellCount]);
    },
  );

  test('gives up the line for the number of a try before the words', () => {
    const layOutIn = (height: number) => layOut([4, 4], undefined, 40, height);
    expect(layOutIn(24)).toMatchObject({ hasTryLine: true });
    expect(layOutIn(12)).toMatchObject({ hasTryLine: false, wordCellHeight: expect.any(Number) });
    expect(layOutIn(9).wordCellHeight).toBeDefined();
    expect(layOut([4, 4], undefined, 30, 9).wordCellHeight).toBeUndefined();
  });

  test('has letters if the words do not fit', () => {
    expect(layOut([4, 4]).wordCellHeight).toBeDefined();
    expect(layOut([4, 4], undefined, 15).wordCellHeight).toBeUndefined();
  });
});

describe('a new case', () => {
  test.each([
    [1, 'As predicted. The request fits.', '0'],
    [2, 'Not as predicted. db has left too little room.', '1'],
  ])('is answered by the run of the request %i', async (request, sentence, right) => {
    const { store, find, click, waitForStatus } = await renderLesson(
      `s=try-it&set=request.${request},limit.8,run`,
    );
    await waitForStatus('judged');
    await press('Try a new case');
    expect(readSentence()).toBe('A new case: db now requests 3 CPUs. What becomes of web?');
    expect(find('[data-verdict]')).toBeNull();
    await click('[data-option="0"]');
    await waitForStatus('judged');
    expect([readSentence(), find('[data-verdict="right"]').dataset.option]).toEqual([
      sentence,
      right,
    ]);
    expect(listTriedOutcomes()).toEqual(['placed']);
    const { trial } = store.getState().place;
    expect(formatTrial(scenario, trial)).toBe(`request.${request},limit.8,answer-1`);
    expect(parseTrial(scenario, 1, formatTrial(scenario, trial))).toEqual(trial);
    await press('See the rule');
    expect(readSentence()).toContain('The rule:');
  });

  test("takes a class's vote as the guess, and a clicker leads on to the rule", async () => {
    const { store, waitForStatus } = await renderLesson('s=try-it&set=request.2,limit.8,ask');
    await act(async () => changeView(store, { classroom: 'joined' }));
    const poll = getPollId(store.getState());
    const vote = { kind: 'choice', option: 1 };
    const view = {
      ...store.getState().view,
      role: 'follower',
      isLed: true,
      levelVote: { poll, option: 1 },
    };
    expect(getOwnVote({ ...store.getState(), view })).toEqual(vote);
    await act(async () => showVoteCounts(store, { [`1/${poll}`]: { [JSON.stringify(vote)]: 3 } }));
    await pressKey('PageDown');
    await waitForStatus('judged');
    expect(readSentence()).toBe('As predicted. db has left too little room.');
    expect(getOwnVote({ ...store.getState(), view })).toBeNull();
    expect(findReopenedVote(store.getState()).phase).toBe('ask');
    await pressKey('PageDown');
    expect(readSentence()).toContain('The rule:');
  });

  test('is described to a screen reader without the picture of the run before it', async () => {
    const { find, waitForStatus } = await renderLesson('s=try-it&set=request.2,limit.8,run');
    await waitForStatus('judged');
    const readPicture = () =>
      /In the picture: (.*?)(You can answer|$)/.exec(find('[data-spoken]').textContent)?.[1];
    await waitUntil(() => expect(readPicture()).toBeDefined());
    const before = readPicture();
    await press('Try a new case');
    expect(readPicture()).toBeUndefined();
    await waitUntil(() => expect(readPicture()).toContain('db'));
    expect(readPicture()).not.toContain(before);
  });

  test('has no guess if the vote is tied', async () => {
    const { store, waitForStatus } = await renderLesson('s=try-it&set=request.2,limit.8,ask');
    await act(async () => changeView(store, { classroom: 'joined' }));
    const votes = [0, 1].map((option) => [JSON.stringify({ kind: 'choice', option }), 2]);
    const round = `1/${getPollId(store.getState())}`;
    await act(async () => showVoteCounts(store, { [round]: Object.fromEntries(votes) }));
    await pressKey('PageDown');
    await waitForStatus('judged');
    expect(readSentence()).toBe('A new case: db has left too little room.');
  });

  test('that was missed returns in Review with the same setting, unless its run has changed', () => {
    stubLocalStorage();
    const lesson = { ...scenario, id: 'taints' };
    const state = {
      place: { route: { kind: 'scenario', id: lesson.id } },
      run: { input: { scenario: lesson } },
      view: { role: 'own', classroom: null, talk: null, presenting: null },
    };
    for (const [setting, outcome] of [
      [[0, 1], 0],
      [[1, 1], 1],
    ]) {
      const trial = { step: 1, setting, phase: 'answer', guess: 0 };
      trackNewCaseGuess(state, trial);
      recordNewCaseOutcome(lesson.lesson[1].experiment, trial, outcome);
    }
    const review = (edition) =>
      createMissedCards(
        readHistory().missed,
        [toLessonOutline(edition, { steps: [], answers: [] })],
        () => 0,
      );
    const [card, ...others] = review(lesson);
    expect(others).toEqual([]);
    expect(card.prompt.en).toMatch(/Request: 2 · Limit: 8\. A new case: `db` now/);
    expect(card.options.find(({ isRight }) => isRight).label.en).toBe('It stays Pending.');
    const changed = readDocument(load(LESSON.replace('changed: 3', 'changed: 4'))).scenario;
    expect(review({ ...changed, id: lesson.id })[0]?.prompt).not.toEqual(card.prompt);
  });
});

test("a summary's rule leaves out what the summary says, and the misconceptions", () => {
  const rule = 'Run `a. b` first. Waits add up. Not true: “Limits count.”';
  expect(omitStatedSentences(rule, ['So it is. Waits `add` up!'])).toBe('Run `a. b` first.');
});
