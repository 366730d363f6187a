import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { load } from 'js-yaml';
import { isChosenContent, nightlyUnless } from '../support/nightly';
import { clickToRule, measureExperiment } from './support/experiment';
import { holdMotion, resumeMotion, speedUpMotion } from './support/fastClock';
import { linkToButtonLesson } from './support/links';
import { findPageProblems } from './support/pageShapes';
import { pickByName } from './support/pickByName';
import { ROTATING } from './support/plainTest';
import {
  expect,
  expectAccessible,
  open,
  pickLessonPerFigure,
  reduceMotion,
  SMOKE,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';
import { chooseFromMenu } from './support/workspace';

/**
 * Every lesson with scenes. The tests go through each step by step, choosing the options with the
 * longest explanations.
 */
const LESSONS_WITH_SCENES = readdirSync('public/scenarios')
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => ({ name, text: readFileSync(`public/scenarios/${name}`, 'utf8') }))
  .filter(({ text }) => /^figure:/m.test(text))
  .map(({ name }) => name.slice(0, -'.yaml'.length))
  .sort();

/** Each run's trace in Node, by scenario and seed. Chromium's worker must produce the same. */
const NODE_HASHES = JSON.parse(readFileSync('tests/unit/scenario/hashes.json', 'utf8'));

const VIEWPORTS = [
  { width: 1366, height: 640, theme: 'light' },
  { width: 390, height: 664, theme: 'light' },
  { width: 1440, height: 900, theme: 'light' },
  { width: 1024, height: 768, theme: 'projector' },
  // Every larger projector is this one, scaled up.
  { width: 1366, height: 768, theme: 'projector' },
];

const WALKS = VIEWPORTS.flatMap((viewport) => ['en', 'ko'].map((lang) => ({ ...viewport, lang })));

/** CI walks these. The others have their recordings and layouts in Node. */
const LESSONS_IN_CI = ['first-election', ...pickLessonPerFigure()];

// All workers take lessons. One lesson's walks stay in one worker, whose page has its run.
test.describe(() => {
  test.describe.configure({ mode: 'parallel' });
  for (const id of LESSONS_WITH_SCENES) test.describe(() => declareWalks(id));
});

function declareWalks(id: string): void {
  test.describe.configure({ mode: 'default' });
  for (const walk of WALKS) {
    const { width, height, theme, lang } = walk;
    const isMainWalk = walk === pickByName(id, WALKS);
    const runsInCi = isMainWalk && (LESSONS_IN_CI.includes(id) || isChosenContent(id));
    test(
      `${id} fits at ${width}×${height} in every step, ${lang}, ${theme}`,
      id === 'first-election' && runsInCi ? SMOKE : nightlyUnless(runsInCi),
      async ({ page }) => {
        await page.setViewportSize({ width, height });
        // With reduced motion each step appears at once. Otherwise a key press would finish the
        // animation and not advance.
        await reduceMotion(page);
        await open(page, `#/s/${id}?lang=${lang}&theme=${theme}`);
        await expect(page.locator('.picture [data-entity]').first()).toBeAttached();
        const keys = getStepKeys(id);
        const { lesson, seed } = load(readFileSync(`public/scenarios/${id}.yaml`, 'utf8'));
        if (isMainWalk)
          expect(await page.evaluate(() => window.orrery?.traceHash())).toBe(NODE_HASHES[id][seed]);
        const minFontSize = theme === 'projector' ? 18 : width < 640 ? 12 : 14;
        const faults: string[] = [];
        const heights = new Set<number>();
        for (let step = 1; ; step += 1) {
          const key = keys[step - 1] ?? 'PageDown';
          const awaited =
            key !== 'PageDown'
              ? '[data-option]:enabled'
              : Number(keys[step - 2]) > 0
                ? '.option.correct .verdict'
                : null;
          const height = await page.evaluate(waitForStep, { step, awaited, last: keys.length });
          const place = height === null ? 'end' : `step ${step}`;
          if (lesson[step - 1]?.experiment) {
            faults.push(...(await findExperimentProblems(page, minFontSize)));
            await page.keyboard.press(key);
            if (!lesson[step]?.gesture) continue;
            await page.locator('[data-gesture]').first().waitFor();
            await page.keyboard.press(key);
            continue;
          }
          for (const fault of await findLayoutProblems(page, height === null ? 0 : minFontSize))
            faults.push(`${place}: ${fault}`);
          if (height === null) break;
          expect(step).toBeLessThanOrEqual(20);
          heights.add(height);
          await page.keyboard.press(key);
          if (key !== 'PageDown' && lesson[step]?.gesture)
            await page.locator('[data-gesture]').click();
        }
        if (theme === 'projector' && heights.size > 1)
          faults.push(`the figure area changes height: ${[...heights]}`);
        expect(faults).toEqual([]);
      },
    );
  }
}

async function findExperimentProblems(page: Page, minFontSize: number): Promise<string[]> {
  const problems: string[] = [];
  const layouts = new Set<string>();
  await clickToRule(page, async (screen) => {
    await page.evaluate(() => document.fonts.ready);
    const { faults, boxes } = await measureExperiment(page);
    // The new case, which stays under the rule, has options in place of the controls.
    if ((await page.locator('.experiment[data-new-case]').count()) === 0) layouts.add(boxes);
    for (const fault of [...faults, ...(await findLayoutProblems(page, minFontSize))])
      problems.push(`experiment, ${screen}: ${fault}`);
  });
  return layouts.size > 1
    ? [...problems, `the experiment moves: ${[...layouts].join('\n')}`]
    : problems;
}

/**
 * Runs in the page. Waits until a step is shown with `awaited` visible, and returns its figure's
 * height, or null at the summary. Checking these conditions from outside the page would take longer
 * than the step.
 */
async function waitForStep({
  step,
  awaited,
  last,
}: {
  step: number;
  awaited: string | null;
  last: number;
}) {
  const deadline = performance.now() + 60_000;
  async function until(what: string, holds: () => boolean): Promise<void> {
    while (!holds()) {
      if (performance.now() > deadline)
        throw new Error(`step ${step}: timed out waiting for ${what}`);
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }
  const shown = () => document.querySelector('.step-text p')?.getAttribute('data-step');
  await until(
    'the previous step to disappear',
    () => shown() !== undefined && shown() !== String(step - 1),
  );
  if (step > last) {
    await until('the summary', () => document.querySelector('.lesson-summary h2') !== null);
    // The figure is laid out again when it learns of its new size.
    for (let frame = 0; frame < 3; frame += 1) await new Promise(requestAnimationFrame);
    return null;
  }
  await until('its narration', () => shown() === String(step));
  // A font that arrives can change the narration's height, and with it the figure's.
  await document.fonts.ready;
  // Guesses are graded after the run has been queried.
  await window.orrery?.settled();
  if (awaited !== null)
    await until(awaited, () => {
      const item = document.querySelector(awaited);
      if (item === null || getComputedStyle(item).visibility !== 'visible') return false;
      const { width, height } = item.getBoundingClientRect();
      return width > 0 && height > 0;
    });
  const stage = document.querySelector('#stage');
  if (stage === null) throw new Error('the figure area is missing');
  return stage.clientHeight;
}

/**
 * Lists the key that advances each step. For a choice it is the option with the longest
 * explanation.
 */
function getStepKeys(id: string): readonly string[] {
  const { lesson } = load(readFileSync(`public/scenarios/${id}.yaml`, 'utf8')) as {
    lesson: { ask?: { kind: string; options?: { because?: { en: string } }[] } }[];
  };
  return lesson.map(({ ask }) => {
    if (ask?.kind === 'entity') return '1';
    const lengths = ask?.options?.map(({ because }) => because?.en.length ?? 0);
    return lengths === undefined ? 'PageDown' : String(lengths.indexOf(Math.max(...lengths)) + 1);
  });
}

async function findLayoutProblems(page: Page, minFontSize = 0): Promise<readonly string[]> {
  const texts = '.lesson-figure svg text, .option, .pick, .earlier-guess';
  const found = await Promise.all([
    findHiddenParts(page),
    findPageProblems(page, { frame: '.lesson-figure', texts }, minFontSize),
  ]);
  return found.flat();
}

/** Lists what a step must show but does not, such as a named entity or the Next button. */
function findHiddenParts(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const faults: string[] = [];
    const all = (selectors: string, inside: ParentNode = document) => [
      ...inside.querySelectorAll(selectors),
    ];
    const stage = document.querySelector('.lesson-figure');
    const next = document.querySelector('[data-frame=forward]');
    if (stage === null || next === null) return ['the figure area is missing'];
    const isInside = (item: DOMRect, other: DOMRect) =>
      item.left >= other.left - 1 &&
      item.right <= other.right + 1 &&
      item.top >= other.top - 1 &&
      item.bottom <= other.bottom + 1;
    const root = document.documentElement;
    const viewport = new DOMRect(0, 0, root.clientWidth, root.clientHeight);
    if (root.scrollHeight > root.clientHeight || root.scrollWidth > root.clientWidth)
      faults.push('the page scrolls');
    if (!isInside(next.getBoundingClientRect(), viewport)) faults.push('Next is out of view');
    if (all('[data-missing]').length > 0) faults.push('a fact is missing');
    const narration = document.querySelector('.step-text')?.textContent ?? '';
    if (narration.trim() === '') faults.push('the narration is empty');
    for (const term of all('.step-text button.term')) {
      const tail = term.nextSibling?.nextSibling;
      if (!(tail instanceof Text) || !/^\S/.test(tail.data)) continue;
      const letter = new Range();
      letter.setStart(tail, 0);
      letter.setEnd(tail, 1);
      if (letter.getBoundingClientRect().left < term.getBoundingClientRect().right - 2)
        faults.push(`a line begins with "${tail.data}"`);
    }
    const figureBounds = stage.getBoundingClientRect();
    for (const mark of all('[data-entity]', stage)) {
      const name = mark.getAttribute('data-entity')?.split('/')[1] ?? '';
      const body = mark.querySelector('.body, .plate, rect') ?? mark;
      const isNamed = new RegExp(`(^|[^\\w])${name}([^\\w]|$)`).test(narration);
      if (isNamed && !isInside(body.getBoundingClientRect(), figureBounds))
        faults.push(`${name} is out of view`);
    }
    // The side panel scrolls, so only its edge counts.
    const panelLeft = document
      .querySelector('.lesson-step:not([data-phone]) :is(.lesson-side, .lesson-summary)')
      ?.getBoundingClientRect().left;
    for (const text of all('svg text, .option, .pick, .earlier-guess', stage))
      if (
        getComputedStyle(text).visibility === 'visible' &&
        text.getBoundingClientRect().right > (panelLeft ?? Number.POSITIVE_INFINITY) + 1
      )
        faults.push(`"${text.textContent}" is under the side panel`);
    return faults;
  });
}

function sentence(page: Page) {
  return page.locator('.step-text p').first();
}

const next = (page: Page) => page.locator('[data-frame=forward]');

/** Opens a step at its question or its final frame. */
async function openStepEnd(page: Page, step: number, id = 'first-election'): Promise<void> {
  await reduceMotion(page);
  // The tests count the steps of this edition.
  const edition = id === 'first-election' ? '&ed=06d29790' : '';
  await open(page, `#/s/${id}?lang=en&step=${step}&e=8${edition}`);
  await expect(sentence(page)).toHaveAttribute('data-step', String(step));
}

test('a summary shows the moment and the layers of the step that it names', async ({ page }) => {
  await reduceMotion(page);
  await open(page, '#/s/score?lang=en&s=summary');
  await expect(page.locator('.lesson-summary h2').first()).toBeVisible();
  // The last step places another pod.
  const picture = page.locator('.picture svg').first();
  await expect(picture).toContainText('model → node-1');
  await expect(picture).not.toContainText('report');
});

test('a step plays by itself and reveals its sentence clause by clause', async ({ page }) => {
  await open(page, '#/s/first-election?ed=06d29790&lang=en');
  await expect(next(page)).toHaveClass(/primary/);
  await holdMotion(page);
  await next(page).click();
  await expect(next(page)).toHaveText('Skip');
  await next(page).click();
  await expect(next(page)).toHaveText('Show me');
  // One clause is gray for less than a second, which an assertion's polling can miss.
  const oneGrayClause = page.evaluate(async () => {
    while (document.querySelectorAll('.step-text span.later').length !== 1)
      await new Promise(requestAnimationFrame);
  });
  await next(page).click();
  // Space controls playback, not the button that was clicked.
  await expect(page.locator('[data-frame=play]')).toHaveText('Pause');
  await page.keyboard.press('Space');
  await expect(page.locator('[data-frame=play]')).toHaveText('Play');
  await page.keyboard.press('Space');
  await resumeMotion(page);
  await oneGrayClause;
  await expect(page.locator('.step-text span.later')).toHaveCount(0);
  await expect(sentence(page)).toHaveAttribute('data-step', '3');
});

test(
  'a member is guessed with a click or a key, and the run grades the guess',
  SMOKE,
  async ({ page }) => {
    await openStepEnd(page, 2);
    await expect(next(page)).toHaveText('Show me');
    await expect(page.locator('.option')).toHaveCount(0);
    await expect(page.locator('.candidates button')).toHaveText(['1', '2', '3', '4', '5']);
    // A click on the entity below the candidate button is not a guess, and opens no card.
    await expect(page.locator('.picture.asking')).toBeAttached();
    await page.locator('[data-entity="etcd/e4"]').dispatchEvent('click');
    await expect(sentence(page)).toHaveAttribute('data-step', '2');
    await expect(page.locator('.thing-card')).toHaveCount(0);
    await page.getByRole('button', { name: 'e4', exact: true }).last().click();
    await expect(sentence(page)).toHaveAttribute('data-step', '3');
    await expect(page.locator('.earlier-guess')).toHaveText(/✗ e4.*e2 had the least time left/);
    await page.keyboard.press('PageUp');
    await expect(page.locator('.option')).toHaveText(/e4, your guess/);
    await page.keyboard.press('PageDown');
    await expect(page.locator('.option.correct')).toHaveCount(0);
    await page.keyboard.press('PageUp');
    await page.keyboard.press('2');
    await page.keyboard.press('PageUp');
    await expect(page.locator('.option')).toHaveText(/e2, your guess/);
    const pressed = page.getByRole('list', { name: 'Your guess' }).locator('[aria-pressed="true"]');
    await expect(pressed).toHaveAttribute('aria-label', 'e2');
    await pressed.focus();
    await page.keyboard.press('Tab');
    await page.keyboard.press('Enter');
    await expect(sentence(page)).toHaveAttribute('data-step', '3');
    await page.keyboard.press('PageUp');
    await expect(pressed).toHaveAttribute('aria-label', 'e3');
  },
);

test('on a phone a question marker is shown until the viewer has guessed', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const [id, step] of [
    ['minority-leader', 3],
    ['revisions-watch', 3],
  ] as const) {
    await openStepEnd(page, step, id);
    await expect(page.locator('.unknown')).toHaveText('?');
    await page.keyboard.press('1');
    await expect(page.locator('.unknown')).toHaveCount(0);
  }
});

test('a guess survives a reload, and a wrong option shows its explanation', async ({
  reloading: page,
}) => {
  await openStepEnd(page, 3);
  await expect(page.locator('.option')).toHaveCount(3);
  await expect(page.locator('.option:is(.correct, .incorrect)')).toHaveCount(0);
  await page.keyboard.press('2');
  await expect(sentence(page)).toHaveAttribute('data-step', '4');
  await expect(page.locator('.option.correct')).toContainText('Three');
  await expect(page.locator('.option .verdict')).toHaveText(['✓', '✗']);
  await expect(page.locator('.option.incorrect small')).toHaveText(
    'Then one failed member would block every election.',
  );
  await expect.poll(() => page.url()).toContain('?n=3&');
  await page.reload();
  await waitUntilReady(page);
  await expect(sentence(page)).toHaveAttribute('data-step', '4');
  await page.keyboard.press('PageUp');
  await expect(page.locator('.option[aria-pressed="true"]')).toContainText('Five');
});

test('answered options stay under the figure when the window is resized', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openStepEnd(page, 3);
  await expect(page.locator('.option')).toHaveCount(3);
  await page.keyboard.press('2');
  await expect(page.locator('.option.correct')).toBeVisible();
  await page.setViewportSize({ width: 1366, height: 768 });
  await expect(page.locator('#stage [data-statechart]')).toBeVisible();
  // The narration gets its new height a frame later, which resizes the figure again.
  await waitUntilReady(page);
  expect(await findLayoutProblems(page)).toEqual([]);
});

test('E opens Explore at the same instant and selection, and returns', SMOKE, async ({ page }) => {
  await openStepEnd(page, 4);
  await page.locator('[data-entity="etcd/e3"] .body').click();
  await expect(page.locator('.thing-card')).toContainText('e3');
  await page.evaluate(() => window.orrery?.settled());
  const { at } = await snapshot(page);
  await page.keyboard.press('e');
  await expect(page.locator('[data-panel="raft"]').first()).toBeVisible();
  await page.evaluate(() => window.orrery?.settled());
  const there = (await snapshot(page)) as unknown as { at: number; selection: string };
  expect([there.at, there.selection]).toEqual([at, 'etcd/e3']);
  await page.keyboard.press('Alt+e');
  await expect(sentence(page)).toHaveAttribute('data-step', '4');
  await expect(next(page)).toHaveClass(/primary/);
  // The card opens before its figure, and has a place once that is drawn.
  await expect(page.locator('.thing-card')).toHaveCSS('translate', /px/);
  await page.keyboard.press('Escape');
  await expect(page.locator('.thing-card')).toHaveCount(0);
});

test('the summary has terms and a misconception, and its task can fail and be solved', async ({
  page,
}) => {
  await openStepEnd(page, 7, 'replicas-heal');
  const summary = page.locator('.lesson-summary');
  await expect(summary.getByRole('listitem').first()).toHaveText('ReplicaSet');
  await expect(summary.locator('.summary-reference').first()).toHaveAttribute(
    'href',
    /^https:..kubernetes.io/,
  );
  await expect(summary).toContainText(/A common misconception.*spare nodes.*In fact/);
  await expectAccessible(page);
  await page.getByRole('link', { name: 'Start the task' }).click();
  const prompt = page.locator('[data-console="ready"] textarea');
  await prompt.fill('kubectl delete pods -l app=web');
  await prompt.press('Enter');
  await expect(page.locator('[data-goal]')).toContainText(
    /3 pods .* are active.*The controller restores/,
  );
  await prompt.fill('kubectl scale rs/web --replicas 1');
  await prompt.press('Enter');
  await page.getByRole('link', { name: 'Continue' }).click();
  await expect(page).not.toHaveURL(/replicas-heal/);
});

test('on a phone, the last step has the task in view and its count in the bar', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '#/s/cluster-components?s=summary');
  await expect(page.getByRole('link', { name: 'Start the task' })).toBeInViewport();
  await expect(page.locator('.frame-footer .place')).toBeInViewport();
  await expect(page.locator('[data-labs] a')).toBeInViewport();
  await expect(page.locator('[data-labs] a')).toHaveText(['Your first Deployment']);
});

test('"In a real cluster" waits for the answer, and its command runs in the terminal', async ({
  page,
}) => {
  const panel = page.locator('.real-cluster');
  await open(page, '#/s/replicas-heal?lang=en');
  await expect(panel.locator('mark').first()).toHaveText('replicas: 3');
  await expectAccessible(page);
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-option]:enabled')).toHaveCount(3);
  await expect(panel).toContainText('From step 1');
  await expect(panel).not.toContainText('READY');
  await holdMotion(page);
  await page.keyboard.press('2');
  await expect(panel).not.toContainText('From step 1');
  await expect(panel).not.toContainText('Pending');
  await speedUpMotion(page);
  await expect(panel).toContainText('Pending');
  // The statechart has the column in this step.
  await panel.getByText('In a real cluster').click();
  await panel.getByRole('button', { name: 'Run in the terminal' }).first().click();
  await expect(page.locator('[data-console]')).toContainText(/--wait=false.*pod "web-\w+" deleted/);
});

for (const [id, lang, width, height] of [
  ['cluster-components', 'en', 1366, 768],
  ['cluster-components', 'ko', 390, 844],
  ['deployments', 'en', 1024, 768],
] as const)
  test(
    `the figure of ${id} holds still at ${width}×${height}`,
    nightlyUnless(width === 1366),
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await reduceMotion(page);
      // This edition has six steps in a row without an experiment, which has its own layout.
      const edition = id === 'cluster-components' ? '&ed=3dd443c3' : '';
      await open(page, `#/s/${id}?lang=${lang}${edition}`);
      const places = new Set<string>();
      for (let step = 1; step <= 6; step += 1) {
        await expect(sentence(page)).toHaveAttribute('data-step', String(step));
        const drawing = page.locator('.picture svg').first();
        await expect(drawing).toBeVisible();
        await page.evaluate(() => document.fonts.ready);
        // The figure follows the narration's height a frame later.
        await waitUntilReady(page);
        places.add(JSON.stringify(await drawing.boundingBox()));
        const [text, header] = [sentence(page), page.locator('.header')];
        const [textBox, headerBox] = [await text.boundingBox(), await header.boundingBox()];
        expect(textBox?.y).toBeGreaterThanOrEqual(Number(headerBox?.height) + 6);
        await next(page).click();
      }
      expect([...places]).toHaveLength(1);
    },
  );

test('"In a real cluster" is folded on a phone', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await openStepEnd(page, 1, 'replicas-heal');
  const yaml = page.locator('.real-cluster').getByText('replicas: 3');
  await expect(yaml).toBeAttached();
  await expect(yaml).toBeHidden();
  await page.getByText('In a real cluster').click();
  await expect(yaml).toBeVisible();
});

test('a pod in the figure can be the answer, and a wrong pod gets its own explanation', async ({
  page,
}) => {
  await reduceMotion(page);
  await open(page, '#/s/preemption?lang=en');
  const pods = page.locator('.candidates').getByRole('button');
  await expect(pods).toHaveCount(3);
  await page.locator('.candidates').getByRole('button', { name: /mail/ }).click();
  await expect(page.locator('.option.correct')).toContainText('report-');
  await expect(page.locator('.option.incorrect')).toContainText('mail has a higher priority');
});

test('a challenge offers Play after an action while paused', ROTATING, async ({ page }) => {
  await open(page, `${await linkToButtonLesson('first-election')}?step=8&lang=en`);
  await expect(page.locator('.summary-task')).toBeVisible();
  await chooseFromMenu(page, 'Other controls', 'Explore');
  await page.locator('[data-panel="raft"] [data-entity="etcd/e2"] .body').first().click();
  const play = page.locator('.challenge').getByRole('button', { name: 'Play' });
  await expect(play).toBeHidden();
  const stop = page.getByRole('button', { name: /^Stop/ });
  await stop.and(page.locator(':not(.challenge-action)')).first().click();
  await play.click();
  await expect(play).toBeHidden();
});

test(
  'figure and board show that a kubelet has rejected the pod of a challenge',
  ROTATING,
  async ({ page }) => {
    await open(page, `${await linkToButtonLesson('custom-scheduler')}?step=6&lang=en`);
    await expect(page.locator('.summary-task')).toBeVisible();
    await chooseFromMenu(page, 'Other controls', 'Explore');
    await page.getByRole('button', { name: 'Give each scheduler a pod' }).click();
    await expect(page.locator('[data-panel="placement"]')).toContainText('OutOfcpu');
    await expect(page.locator('[data-own-run]')).toContainText(
      'The kubelet rejects the second pod',
    );
    await chooseFromMenu(page, 'More', 'Components');
    await page.locator('[data-entity="open/scheduler"]').press('Enter');
    await expect(page.locator('.board')).toContainText('OutOfcpu');
    await chooseFromMenu(page, 'More', 'Lesson picture');
    await expect(page.locator('.panel-space')).toHaveAttribute('data-panel', 'placement');
  },
);

test('V shows the numbers behind the figure, Esc closes them, and a question hides them', async ({
  page,
}) => {
  await openStepEnd(page, 4);
  const numbers = page.locator('.numbers table');
  async function expectNoNumbers(): Promise<void> {
    await chooseFromMenu(page, 'Other controls');
    await expect(page.getByRole('button', { name: /^Explore/ })).toBeVisible();
    await expect(page.getByRole('button', { name: 'Numbers' })).toHaveCount(0);
    await page.keyboard.press('Escape');
  }
  await expect(page.locator('.numbers')).toBeAttached();
  await page.keyboard.press('v');
  await expect(numbers.getByRole('row', { name: /^e2/ })).toHaveText('e2leader110');
  await page.keyboard.press('v');
  await expect(numbers).toHaveCount(0);
  await page.keyboard.press('v');
  await expect(numbers).toHaveCount(1);
  await page.keyboard.press('Escape');
  await expect(numbers).toHaveCount(0);
  await openStepEnd(page, 3);
  await expect(page.locator('.option')).toHaveCount(3);
  await expectNoNumbers();
  await open(page, '#/s/cap-side-by-side?lang=en&step=4&e=8');
  await chooseFromMenu(page, 'Other controls', 'Numbers');
  await expect(numbers.getByRole('row', { name: /^etcd n4 n5/ })).toContainText('0 of ');
  // The revision axis already shows all its numbers.
  await open(page, '#/s/revisions-watch?lang=en');
  await expectNoNumbers();
});

test('on a phone the last figure is above the summary text', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '#/s/etc-to-etcd?lang=en&s=summary&ed=9e32acde');
  const picture = page.locator('.picture');
  await expect(picture.getByText('port=443').first()).toBeVisible();
  // The summary replaces a placeholder, and the figure learns of its new size a frame later.
  await expect(page.locator('.summary-task')).toBeAttached();
  await waitUntilReady(page);
  const lowest = await picture.locator('[data-entity="client/app"] .body').boundingBox();
  const words = await page.locator('.lesson-summary').boundingBox();
  expect((lowest?.y ?? 0) + (lowest?.height ?? 0)).toBeLessThanOrEqual(words?.y ?? 0);
});

test("every clicked entity gets a card that uses the lesson's terms", async ({ page }) => {
  await reduceMotion(page);
  for (const [hash, entity, narration] of [
    ['minority-leader?lang=en&step=4&e=8', 'client/writer', 'writer does not learn the outcome of'],
    ['minority-leader?lang=ko&step=4&e=8', 'client/writer', '클라이언트'],
    ['cap-side-by-side?lang=en&step=4&e=8', 'lab/etcd/c5', 'reader beside n5: no answer'],
    ['rollout?lang=en&s=max-surge', 'deployment/default/web', 'web asks for 4 pods'],
  ] as const) {
    await open(page, `#/s/${hash}`);
    await page.locator(`[data-entity="${entity}"]`).dispatchEvent('click');
    await expect(page.locator('.thing-card p').first()).toContainText(narration);
  }
});

test('a glossary term is explained at its first use, with a link to its lesson', async ({
  page,
}) => {
  await open(page, '#/s/rollout?lang=en&step=3');
  await expect(sentence(page).locator('.term')).toHaveText(['readiness probe', 'ReplicaSet']);
  await page.getByRole('button', { name: 'ReplicaSet', exact: true }).click();
  const card = page.locator('.term-card:popover-open');
  await expect(card).toContainText('keeps a specified number of identical pods running.');
  await card.getByRole('link', { name: 'ReplicaSets and desired state' }).click();
  await expect(page).toHaveURL(/#\/s\/replicas-heal/);
});

test('a clicker blacks out the screen, and the next press restores it', async ({ page }) => {
  await open(page, '#/s/first-election?lang=en');
  await page.keyboard.press('.');
  await expect(page.locator('.blackout')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.locator('.blackout')).toHaveCount(0);
  await expect(sentence(page)).toHaveAttribute('data-step', '1');
  await page.keyboard.press('l');
  await expect(sentence(page)).toHaveAttribute('lang', 'ko');
  await page.keyboard.press('?');
  await expect(page.getByRole('dialog')).toContainText('PageDown');
  await expect(page.getByRole('dialog').locator('kbd', { hasText: 'Home' })).toHaveCount(0);
});

test('a lesson is accessible in both themes', async ({ page }) => {
  await reduceMotion(page);
  for (const [theme, step] of [
    ['light', 3],
    ['dark', 4],
    ['light', 8],
  ] as const) {
    await open(page, `#/s/first-election?theme=${theme}&step=${step}&e=8&ed=06d29790`);
    await expect(sentence(page)).toHaveAttribute('data-step', String(step));
    await expectAccessible(page);
  }
});
