/** Checks the documented accessibility guarantees and presentation mode. */

import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { load } from 'js-yaml';
import { encode } from 'uqr';
import { nightlyUnless } from '../support/nightly';
import { clickToRule } from './support/experiment';
import { holdMotion } from './support/fastClock';
import {
  expect,
  expectAccessible,
  open,
  pickLessonPerFigure,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';
import { chooseFromMenu } from './support/workspace';

const LESSON = '#/s/minority-leader?step=3&e=8';
const ETCD = '#/s/minority-leader?t=1s&p=raft';
const KUBERNETES = '#/s/apply-journey?t=20s';
const LAB = '#/s/cap-side-by-side?ed=78fd8537&t=3s';
const EXPLORED = [ETCD, KUBERNETES, LAB];
const PAGES = [LESSON, ...EXPLORED, '#/', '#/build'];

async function openWithReducedMotion(page: Page, hash: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(page.locator('html')).toHaveAttribute('data-motion', 'reduced');
  await open(page, hash);
}

async function press(page: Page, key: string): Promise<void> {
  await page.keyboard.press(key);
  await waitUntilReady(page);
}

/** Presses Tab until a matching element has the focus. */
async function tabTo(page: Page, selectors: string): Promise<void> {
  for (
    let presses = 0;
    (await page.locator(`:is(${selectors}):focus`).count()) === 0;
    presses += 1
  ) {
    expect(presses, `Tab reaches ${selectors}`).toBeLessThan(40);
    await page.keyboard.press('Tab');
  }
}

/** Records what a screen reader would announce: visible text added to a live region. */
async function recordAnnouncements(page: Page): Promise<() => Promise<readonly string[]>> {
  const handle = await page.evaluateHandle(() => {
    const announced: string[] = [];
    const observer = new MutationObserver((changes) => {
      for (const { type, target, addedNodes } of changes)
        for (const node of type === 'characterData' ? [target] : addedNodes) {
          const element = node instanceof HTMLElement ? node : node.parentElement;
          const region = element?.closest('[aria-live], [role="status"], [role="alert"]');
          if (element == null || region == null || region.ariaLive === 'off') continue;
          // Orca would announce the button separately from the surrounding text.
          if (element.querySelector('button') !== null) announced.push('(torn)');
          // biome-ignore lint/performance/useDomNodeTextContent: what is hidden is not heard
          const text = (node === element ? element.innerText : node.textContent) ?? '';
          if (text.trim() !== '') announced.push(text.replace(/\s+/g, ' ').trim());
        }
    });
    observer.observe(document.body, { childList: true, characterData: true, subtree: true });
    return announced;
  });
  return () => handle.jsonValue();
}

for (const id of new Set(['first-election', ...pickLessonPerFigure()]))
  test(
    `1.1.1, 2.1.1, 2.3.3, 4.1.3: ${id} can be completed with keyboard and screen reader, without motion`,
    nightlyUnless(id === 'first-election'),
    async ({ page }) => {
      await openWithReducedMotion(page, `#/s/${id}?lang=en`);
      const { lesson } = load(readFileSync(`public/scenarios/${id}.yaml`, 'utf8'));
      const spoken = page.locator('[data-spoken]');
      await expect(spoken).toContainText('In the picture: ');
      const announced = await recordAnnouncements(page);
      const sentences: string[] = [];
      let answers = 0;
      for (let step = 1; (await page.locator('.lesson-summary').count()) === 0; step += 1) {
        const sentence = page.locator(`.step-text p[data-step="${step + 1}"]`);
        if (lesson[step - 1].experiment)
          await clickToRule(page, async () =>
            expect(page.locator('[data-echo]')).toContainText(
              await page.locator('.step-text p').textContent(),
            ),
          );
        expect(await page.evaluate(() => document.getAnimations().length)).toBe(0);
        await expect(page.locator('[data-frame=play]')).toHaveAccessibleName('Play again');
        // Every control in the figure has an accessible name.
        expect(await page.getByRole('main').ariaSnapshot()).not.toMatch(/- (button|group)(:|$)/m);
        const [ask, gesture] = [lesson[step - 1].ask, lesson[step]?.gesture];
        if (ask) {
          await expect(spoken).toContainText(/You can answer 1: .+ 2: /);
          await tabTo(page, '[data-option]');
          await press(page, 'Enter');
          answers += 1;
        }
        if (gesture) {
          if (lesson[step - 1].experiment) await press(page, 'ArrowRight');
          await expect(page.locator('[data-echo]')).toContainText(
            gesture.say.en.replaceAll('`', ''),
          );
          const handles = page.locator('[data-gesture]:not([aria-disabled])');
          await expect(handles.first()).toBeVisible();
          for (let left = await handles.count(); left > 0; left -= 1) {
            await tabTo(page, '[data-gesture]:not([aria-disabled])');
            await press(page, 'Enter');
          }
        }
        if (ask || gesture) await expect(page.locator('[data-frame=forward]')).toBeFocused();
        else await press(page, 'ArrowRight');
        await expect(sentence).toBeVisible();
        if (ask) {
          await expect(spoken).toContainText(/^(Right|Wrong)\. .*your guess/);
          const isRight = await page
            .locator('.option.correct em, .earlier-guess [data-right="true"]')
            .count();
          await expect(spoken).toContainText(isRight > 0 ? 'Right. ' : 'Wrong. ');
        }
        sentences.push(((await sentence.textContent()) ?? '').replace(/\s+/g, ' ').trim());
        await expect(page.locator('[data-echo]')).toContainText(
          sentences.at(-1)?.slice(0, 30) ?? '',
        );
      }
      const all = await announced();
      // A question starts on its own line, which is announced as a space.
      const tight = (text: string) => text.replaceAll(' ', '');
      for (const item of sentences)
        expect(all.filter((text) => tight(text).includes(tight(item)))).toHaveLength(1);
      expect(all).not.toContain('(torn)');
      expect(answers).toBeGreaterThan(0);
      expect(all.filter((text) => /^(Right|Wrong)\./.test(text))).toHaveLength(answers);
      await expect(
        page.getByRole('main').getByRole('heading', { name: 'Try it yourself' }),
      ).toBeVisible();
      await expect(spoken).toContainText('Try it yourself');
    },
  );

test('2.2.2, 4.1.3: a scene can be paused, and its sentence and question are each announced once', async ({
  page,
}) => {
  await holdMotion(page);
  await open(page, '#/s/minority-leader?step=2&e=8&lang=en');
  const announced = await recordAnnouncements(page);
  await page.getByRole('radio', { name: /^Step 3/ }).click();
  await expect(page.locator('.step-text p')).toHaveAttribute('data-step', '3');
  await page.getByRole('button', { name: 'Pause' }).click();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  const question = (await page.locator('.step-text .step-question').textContent()) ?? '';
  await expect(page.locator('[data-echo]')).toContainText('Cut off from');
  expect((await announced()).join()).not.toContain(question);
  await press(page, 'ArrowRight');
  await expect(page.locator('[data-spoken]')).toContainText('You can answer');
  const all = await announced();
  expect(all.filter((text) => text.includes(question))).toEqual([question]);
  expect(new Set(all).size).toBe(all.length);
});

for (const hash of EXPLORED)
  test(`1.1.1, 1.3.1, 1.4.1, 2.2.2, 4.1.3: ${hash} opens paused, names its marks, and has a table`, async ({
    page,
  }) => {
    await open(page, `${hash}&lang=en`);
    // The label of a drawing is its caption.
    if (hash === KUBERNETES)
      await expect(page.locator('#stage .map-drawing')).toHaveAccessibleName(/^Control plane with/);
    else await expect(page.locator('#stage svg').first()).toHaveAccessibleName(/\w+ \w+/);
    expect((await snapshot(page)).playback).toBe('paused');
    // A statechart's note is empty until the user chooses one of its marks.
    await expect(page.locator('[aria-live="polite"]:not([data-statechart] > :empty)')).toHaveCount(
      1,
    );
    await expect(page.locator('[aria-live="assertive"], [role="alert"]')).toHaveCount(0);
    const tree = await page.locator('#stage').ariaSnapshot();
    expect(tree).toMatch(/- '?button "(etcd|node) /);
    expect(tree).not.toMatch(/- button(:|$)/m);
    const stops = await page
      .locator('#stage svg')
      .evaluateAll((all) =>
        all.map((item) => item.querySelectorAll('[tabindex="0"]:not([data-handle])').length),
      );
    expect(Math.max(...stops)).toBe(1);
    await press(page, 'Alt+t');
    await expect(page.locator('#stage').getByRole('table').first()).toBeVisible();
  });

test('2.4.11: the notice of an earlier edition covers nothing of the picture', async ({ page }) => {
  await open(page, LAB);
  const notice = await page.locator('#stage [data-notice="version"]').boundingBox();
  const picture = await page.locator('#stage > .panel-frame').boundingBox();
  expect(notice.y).toBeGreaterThanOrEqual(picture.y + picture.height - 1);
});

for (const hash of PAGES) {
  // Explore has the same controls around every cluster.
  const options = nightlyUnless(hash !== KUBERNETES && hash !== LAB);
  test(
    `2.1.2, 2.4.3, 2.4.7, 2.4.11: Tab cycles through ${hash} once, and the focus is always visible`,
    options,
    async ({ page }) => {
      await openWithReducedMotion(page, hash);
      await page.locator('.skip').first().focus();
      const faults: string[] = [];
      for (let presses = 0; ; presses += 1) {
        expect(presses, 'the focus is trapped').toBeLessThan(150);
        await page.keyboard.press('Tab');
        const fault = await page.evaluate(findFocusProblem);
        if (fault === null) break;
        if (fault !== '') faults.push(fault);
      }
      expect(faults).toEqual([]);
    },
  );

  test(
    `1.4.4, 1.4.10, 1.4.12, 3.1.1, 3.1.2, 3.2.6: ${hash} supports text spacing and 320 px, and marks its languages`,
    options,
    async ({ page }) => {
      await openWithReducedMotion(page, `${hash}${hash.includes('?') ? '&' : '?'}lang=en`);
      await expect(page.locator('html')).toHaveAttribute('lang', 'en');
      expect(await page.evaluate(findUnmarkedKorean)).toEqual([]);
      const [before, after] = await page.evaluate(findClippedText);
      expect(after.filter((words) => !before.includes(words))).toEqual([]);
      // 200 % and 400 % of a window of 1280×1024.
      for (const width of [640, 320]) {
        await page.setViewportSize({ width, height: 0.8 * width });
        await waitUntilReady(page);
        expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
        if (hash !== LESSON) continue;
        // The slide's own scaling does not undo the browser zoom.
        expect(
          await page
            .locator('.step-text')
            .evaluate((text: HTMLElement) => text.getBoundingClientRect().width / text.offsetWidth),
        ).toBe(1);
        await page.getByRole('button', { name: 'Show me' }).click({ trial: true });
      }
      await page.keyboard.press('?');
      const help = page.getByRole('dialog', { name: 'Keyboard' });
      expect(await help.evaluate((item) => item.scrollWidth - item.clientWidth)).toBe(0);
    },
  );
}

/**
 * Describes why the focus is not visible. Returns '' if it is visible and null if it has left the
 * page.
 */
function findFocusProblem(): string | null {
  const item = document.activeElement;
  if (item === null || item === document.body) return null;
  const name = item.outerHTML.slice(0, 90);
  const { x, y, width, height } = item.getBoundingClientRect();
  if (x > innerWidth || y > innerHeight || x + width < 0 || y + height < 0)
    return `out of sight: ${name}`;
  // Marks draw a ring of their own, and a field has its caret.
  if (item instanceof SVGElement || item.matches('input, textarea, [contenteditable]')) return '';
  const isRinged = [item, ...item.querySelectorAll('*')].some((part) =>
    [null, '::before', '::after'].some(
      (pseudo) => getComputedStyle(part, pseudo).outlineStyle !== 'none',
    ),
  );
  if (!isRinged) return `no ring: ${name}`;
  const [first = new DOMRect()] = item.getClientRects();
  const top = document.elementFromPoint(
    first.x + first.width / 2,
    first.y + Math.min(first.height / 2, 8),
  );
  return item.contains(top) || top?.contains(item) ? '' : `covered: ${name}`;
}

function findUnmarkedKorean(): readonly string[] {
  return [...document.querySelectorAll('body *:not(:lang(ko))')].flatMap((item) =>
    [...item.childNodes].flatMap((node) =>
      node instanceof Text && /[가-힣]/.test(node.data) ? node.data : [],
    ),
  );
}

/** Lists the text that is clipped before and after the text spacing of WCAG 1.4.12 is applied. */
function findClippedText(): readonly [string[], string[]] {
  const cut = () =>
    [...document.querySelectorAll('h1, h2, h3, p, button, a, summary, label')]
      // WCAG allows an ellipsis if the whole text is available, as in a milestone's tooltip.
      .filter((item) => item.closest('.sr-only, .tl-milestones [title]') === null)
      .filter((item) => getComputedStyle(item).overflowX === 'hidden')
      .filter(
        (item) =>
          item.scrollWidth > item.clientWidth + 1 || item.scrollHeight > item.clientHeight + 1,
      )
      .map((item) => item.textContent);
  const before = cut();
  const sheet = new CSSStyleSheet();
  sheet.replaceSync(
    '* { line-height: 1.5 !important; letter-spacing: .12em !important; word-spacing: .16em !important } p { margin-bottom: 2em !important }',
  );
  document.adoptedStyleSheets.push(sheet);
  const after = cut();
  document.adoptedStyleSheets.pop();
  return [before, after];
}

test('2.1.1, 2.4.1, 2.5.7: skip links work, Escape closes a glossary card, and keys can replace dragging', async ({
  page,
}) => {
  await openWithReducedMotion(page, `${LESSON}&lang=en`);
  await tabTo(page, '.step-text .term');
  await page.keyboard.press('Enter');
  await expect(page.locator('.term-card:popover-open b')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.locator('.term-card:popover-open')).toHaveCount(0);
  await open(page, `${ETCD}&lang=en`);
  await expect(page.locator('[data-announcer]')).toBeAttached();
  for (const id of ['dock', 'stage', 'timeline']) {
    await page.locator(`.skip[href="#${id}"]`).press('Enter');
    await expect(page.locator(`#${id}`)).toBeFocused();
  }
  const { at } = await snapshot(page);
  await press(page, 'ArrowLeft');
  expect((await snapshot(page)).at).toBeLessThan(at);
  await expect(page.locator('[data-announcer]')).toContainText(/\d\ss: \S/);
});

/**
 * WCAG exempts inline targets in a sentence. The timeline picks the nearest mark and has its own
 * test.
 */
const EXEMPT = '.term, [data-panel="timeline"] *';

/** Lists the controls inside `places` that are shorter or narrower than `minPixels`. */
function findSmallControls(
  page: Page,
  minPixels: number,
  places: string,
): Promise<readonly string[]> {
  const controls = `:is(${places}) :is(button, a, summary, select, input):not(${EXEMPT}):visible`;
  return page.locator(controls).evaluateAll(
    (all, pixels) =>
      all.length === 0
        ? ['nothing was measured']
        : all.flatMap((item) => {
            const { width, height } = item.getBoundingClientRect();
            return Math.min(width, height) < pixels - 0.5
              ? `${item.textContent} ${width}×${height}`
              : [];
          }),
    minPixels,
  );
}

for (const [minPixels, options] of [
  [32, {}],
  [44, { hasTouch: true, viewport: { width: 390, height: 844 } }],
] as const)
  test.describe(() => {
    test.use(options);
    test(`2.5.8: the controls of a lesson and of Explore have ${minPixels} px`, async ({
      page,
    }) => {
      await openWithReducedMotion(page, `${LESSON}&lang=en`);
      await expect(page.locator('[data-option]').first()).toBeVisible();
      expect(await findSmallControls(page, minPixels, '.lesson-page')).toEqual([]);
      await press(page, 'ArrowRight');
      await expect(page.locator('.option.correct')).toBeVisible();
      expect(await findSmallControls(page, minPixels, '.lesson-page')).toEqual([]);
      for (const hash of EXPLORED) {
        await open(page, `${hash}&lang=en`);
        await expect(page.locator('.run-page [data-panel]').first()).toBeVisible();
        expect.soft(await findSmallControls(page, minPixels, '.run-page'), hash).toEqual([]);
      }
    });
  });

test('1.1.1, 2.3.3: a still outlines what changed, and T shows a table that names the partition', async ({
  page,
}) => {
  await openWithReducedMotion(page, '#/s/minority-leader?step=3&e=8&lang=en');
  await expect(page.locator('[data-spoken]')).toContainText('In the picture: ');
  const changed = page.locator('.picture [data-changed]');
  await expect(changed).toHaveCount(0);
  await press(page, 'ArrowRight');
  await expect(changed.and(page.locator('rect')).first()).toHaveCSS('outline-width', '2px');
  const marks = page.locator('.picture svg [role="button"]:not([data-handle])');
  const count = await marks.count();
  const actionCount = await page
    .locator('.picture [data-handle]')
    .evaluateAll((handles) => new Set(handles.map(({ ariaLabel }) => ariaLabel)).size);
  expect(await changed.count()).toBeLessThan(count);
  await press(page, 't');
  const table = page.getByRole('table', { name: /The network is partitioned: e1 e2 \| e3 e4 e5/ });
  await expect(table.getByRole('rowheader')).toHaveCount(count + actionCount);
  await expect(marks.first()).toBeHidden();
  await table.getByRole('button', { name: 'etcd member e1' }).click();
  await expect(page.locator('.thing-card')).toContainText('e1');
  await press(page, 't');
  await expect(marks.first()).toBeVisible();
});

test('2.3.3: without motion Explore outlines what has changed, and plays in stills', async ({
  page,
}) => {
  await openWithReducedMotion(page, '#/s/minority-leader?t=0.4s&p=raft&free=1&lang=en');
  await expect(page.locator('[data-announcer]')).toBeAttached();
  await expect(page.locator('.raft-ring [data-entity="etcd/e1"]').first()).toBeAttached();
  await expect(page.locator('#stage [data-changed]')).toHaveCount(0);
  await page.evaluate(() => window.orrery?.seek({ at: 3_000_000 }));
  await expect(page.locator('#stage [data-state="leader"] [data-changed]').first()).toBeVisible();
  await page.keyboard.press(' ');
  const [first = 0, second = 0] = await page.evaluate(async () => {
    const times = new Set<number>();
    for (; times.size < 2; await new Promise(requestAnimationFrame))
      times.add(Number(document.documentElement.dataset.time));
    return [...times];
  });
  // Half a second at this scenario's rate of 0.5. An animated frame advances a fifth of that at
  // most.
  expect(second - first).toBeGreaterThanOrEqual(250_000);
});

for (const [width, height] of [
  [1920, 1080],
  [1440, 900],
  [1024, 768],
] as const)
  test(
    `1.4.4: at 200 % of ${width}×${height} sentence, options and buttons are twice as large`,
    nightlyUnless(width === 1920),
    async ({ page }) => {
      await page.setViewportSize({ width, height });
      await openWithReducedMotion(page, `${LESSON}&lang=en`);
      await expect(page.locator('[data-option]').first()).toBeVisible();
      const getFontSizes = () =>
        page.locator('.step-text p, .option, .frame-footer .btn, .header h1').evaluateAll((all) =>
          all.map((item) => {
            const lesson = item.closest<HTMLElement>('.lesson-page') ?? document.body;
            const scale = lesson.getBoundingClientRect().width / lesson.offsetWidth;
            return Number.parseFloat(getComputedStyle(item).fontSize) * Number(scale.toFixed(2));
          }),
        );
      const before = await getFontSizes();
      // Emulates Chromium's zoom: half the inner size in pixels, and the same outer size.
      const undo = await page.evaluateHandle(() => {
        const real = Object.getOwnPropertyDescriptors(window);
        Object.assign(window, { outerWidth, outerHeight });
        return () =>
          void Object.defineProperties(window, {
            outerWidth: real.outerWidth,
            outerHeight: real.outerHeight,
          });
      });
      await page.setViewportSize({ width: width / 2, height: height / 2 });
      await waitUntilReady(page);
      expect(await getFontSizes()).toEqual(before);
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width / 2);
      await undo.evaluate((restore) => restore());
    },
  );

for (const id of new Set(['minority-leader', ...pickLessonPerFigure()]))
  test(
    `1.4.10: at 320 px the options of ${id} do not cover its figure`,
    nightlyUnless(id === 'minority-leader'),
    async ({ page }) => {
      await page.setViewportSize({ width: 320, height: 256 });
      await openWithReducedMotion(page, `#/s/${id}?lang=en`);
      const asks = page.locator('.story-marks [title$="question"]').first();
      await asks.dispatchEvent('click');
      await expect(page.locator('[data-spoken]')).toContainText('You can answer');
      const covered = await page.evaluate(() => {
        const top = document.querySelector('.options')?.getBoundingClientRect().top ?? 0;
        return [...document.querySelectorAll('.picture svg :is(text, .body)')]
          .filter(
            (item) =>
              item.checkVisibility({ opacityProperty: true }) &&
              item.getBoundingClientRect().bottom > top,
          )
          .map((item) => item.textContent);
      });
      expect(covered).toEqual([]);
    },
  );

test('1.4.10: a phone with a short window shows the sentence and every option at once', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 664 });
  await openWithReducedMotion(page, '#/s/quorum-loss?lang=en');
  await page.locator('.story-marks [title$="question"]').first().dispatchEvent('click');
  const edge = async (selector: string, side: 'top' | 'bottom') =>
    page
      .locator(selector)
      .last()
      .evaluate((item, name) => item.getBoundingClientRect()[name], side);
  await expect(page.locator('[data-option="3"]')).toBeEnabled();
  await expect
    .poll(async () => (await edge('.option', 'bottom')) - (await edge('.frame-footer', 'top')))
    .toBeLessThanOrEqual(0);
  expect(await edge('.step-text', 'top')).toBeGreaterThanOrEqual(0);
});

test('1.1.1: T shows a generated table for a panel that has none of its own', async ({ page }) => {
  await open(page, '#/s/apply-journey?t=20s&p=heartbeats&free=1&lang=en');
  await press(page, 'Alt+t');
  const twin = page.locator('[data-panel="heartbeats"] .mark-tables');
  await expect(twin.getByRole('rowheader').first()).toBeVisible();
  await twin.getByRole('button', { name: 'show the picture' }).click();
  await expect(page.locator('[data-twinned]')).toHaveCount(0);
});

test('2.3.1: heartbeats that would flash are drawn as a steady bar until the run pauses', async ({
  page,
}) => {
  await open(page, '#/s/minority-leader?t=0.4s&p=raft&free=1&lang=en');
  const bars = page.locator('.raft-ring .beating');
  await expect(bars).toHaveCount(0);
  // Five heartbeats in a second, at this scenario's rate.
  await page.keyboard.press(' ');
  await expect(bars).not.toHaveCount(0);
  const seen = await page.evaluate(async () => {
    const count = (what: string) => document.querySelectorAll(`.raft-ring ${what}`).length;
    const time = () => Number(document.documentElement.dataset.time);
    const frames = new Set<string>();
    for (const from = time(); time() < from + 300_000; await new Promise(requestAnimationFrame))
      frames.add(`${count('.heartbeat')} dots, ${count('.beating') > 0 ? 'bars' : 'no bar'}`);
    return [...frames];
  });
  expect(seen).toEqual(['0 dots, bars']);
  await press(page, ' ');
  await expect(bars).toHaveCount(0);
});

/** Groups mark states by the mark's kind and its appearance, ignoring hue and numbers. */
function groupStatesByAppearance(): Record<string, string[]> {
  const canvasContext = document
    .createElement('canvas')
    .getContext('2d', { willReadFrequently: true });
  if (canvasContext === null) throw new Error('no canvas');
  const getTone = (paint: string) => {
    if (!/^(rgb|color|ok)/.test(paint)) return paint;
    for (const color of ['white', paint]) {
      canvasContext.fillStyle = color;
      canvasContext.fillRect(0, 0, 1, 1);
    }
    return Math.min(...canvasContext.getImageData(0, 0, 1, 1).data) > 170 ? 'hollow' : 'filled';
  };
  const found: Record<string, string[]> = {};
  for (const mark of document.querySelectorAll<SVGElement>('#stage svg [data-state]')) {
    const parts = [mark, ...mark.querySelectorAll(':not(title)')].flatMap((part) => {
      const { fill, stroke, strokeDasharray, display } = getComputedStyle(part);
      if (display === 'none' || part.matches('g')) return [];
      if (part.matches('text, tspan')) return part.textContent.replace(/\d+/g, '');
      const shape = part.getAttribute('d')?.replace(/[^a-z]/gi, '') ?? '';
      return [part.tagName, shape, getTone(fill), stroke === 'none', strokeDasharray].join();
    });
    const appearance = `${mark.classList[0]}: ${parts.join(' ')}`;
    found[appearance] = [...new Set([...(found[appearance] ?? []), mark.dataset.state ?? ''])];
  }
  return found;
}

test('1.4.1: marks in different states differ in more than color', async ({ page }) => {
  const states = new Set<string>();
  const divided = '#/s/minority-leader?t=3s&p=raft,network&free=1';
  for (const hash of [divided, '#/s/cap-side-by-side?ed=78fd8537&t=6s&free=1']) {
    await open(page, `${hash}&lang=en`);
    await expect(
      page.locator(`#stage svg [data-state${hash === divided ? '="cut"' : ''}]`).first(),
    ).toBeAttached();
    const appearances = Object.entries(await page.evaluate(groupStatesByAppearance));
    expect(appearances.filter(([, sharedStates]) => sharedStates.length > 1)).toEqual([]);
    for (const state of appearances.flatMap(([, sharedStates]) => sharedStates)) states.add(state);
  }
  expect([...states]).toEqual(expect.arrayContaining(['leader', 'follower', 'open', 'cut']));
});

test.describe('in presentation mode', () => {
  test('P starts presenting, Q shows the QR code of the moment, and Escape restores everything', async ({
    page,
  }) => {
    await openWithReducedMotion(page, `${LESSON}&lang=en`);
    const root = page.locator('html');
    const isFullScreen = () => page.evaluate(() => document.fullscreenElement !== null);
    await page.keyboard.press('p');
    await expect(root).toHaveAttribute('data-theme', 'projector');
    await expect.poll(isFullScreen).toBe(true);
    await page.keyboard.press('q');
    const code = page.getByRole('dialog').getByRole('img');
    const url = /http.+/.exec((await code.getAttribute('aria-label')) ?? '')?.[0] ?? '';
    expect(url).toMatch(/#\/s\/minority-leader\?n=3&s=minority-write&ed=[0-9a-f]{8}$/);
    const dark = encode(url, { ecc: 'M' }).data.flat().filter(Boolean);
    expect((await code.locator('path').getAttribute('d'))?.match(/M/g)).toHaveLength(dark.length);
    expect((await code.boundingBox())?.height).toBeGreaterThan(700);
    await expectAccessible(page);
    await page.keyboard.press('PageDown');
    await expect(code).toHaveCount(0);
    await expect(page.locator('.step-text p')).toHaveAttribute('data-step', '3');
    await expect(page.locator('[data-frame=forward]')).toHaveCSS('opacity', '0');
    await expect(page.locator('#stage')).toHaveCSS('cursor', 'none');
    // The buttons hide again once the pointer has rested for two seconds.
    await expect(async () => {
      await page.mouse.move(200, 200);
      await expect(page.locator('[data-frame=forward]')).toHaveCSS('opacity', '1', {
        timeout: 2_000,
      });
    }).toPass();
    await press(page, 'e');
    await page.keyboard.press('b');
    await expect(page.locator('.blackout')).toBeVisible();
    await page.keyboard.press('b');
    await expect(page.locator('.blackout')).toHaveCount(0);
    expect(
      await page.evaluate(() => localStorage.getItem('orrery.preferences') ?? ''),
    ).not.toContain('projector');
    // The first Escape may only clear a selection.
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
    await expect(root).toHaveAttribute('data-theme', 'light');
    await expect.poll(isFullScreen).toBe(false);
  });

  test('a large projector shows the same as a small one, and the pointer hits the same instant', async ({
    page,
  }) => {
    const seen: number[][] = [];
    for (const zoom of [1, 1.5]) {
      await page.setViewportSize({ width: 1366 * zoom, height: 768 * zoom });
      await open(page, `${ETCD}&theme=projector&lang=en`);
      const plot = await page.locator('.tl-scrubber').boundingBox();
      const words = await page.locator('#narration p').first().boundingBox();
      if (plot === null || words === null) throw new Error('the presentation is not drawn');
      expect(await page.evaluate(() => document.documentElement.scrollHeight)).toBe(768 * zoom);
      await page.mouse.move(plot.x + 10 * zoom, plot.y + plot.height * 0.8);
      await page.mouse.down();
      await page.mouse.move(plot.x + plot.width * 0.2, plot.y + plot.height * 0.8, { steps: 2 });
      await page.mouse.up();
      await waitUntilReady(page);
      seen.push([words.height / zoom, (await snapshot(page)).at]);
    }
    const [small = [], large = []] = seen;
    for (const i of [0, 1]) expect(Number(large[i]) / Number(small[i])).toBeCloseTo(1, 1);
  });

  for (const hash of EXPLORED)
    test(
      `at 1024×768 ${hash} keeps its panel height through questions and branches, and compares two branches`,
      nightlyUnless(hash === ETCD),
      async ({ page }) => {
        await page.setViewportSize({ width: 1024, height: 768 });
        await openWithReducedMotion(
          page,
          `${hash.replace(/t=\w+/, 't=1s')}&theme=projector&lang=en`,
        );
        const height = () => page.locator('#stage').evaluate((stage) => stage.clientHeight);
        const before = await height();
        for (
          let presses = 0;
          (await page.locator('.question .choices').count()) === 0;
          presses += 1
        ) {
          expect(presses).toBeLessThan(8);
          await press(page, 'PageDown');
        }
        expect(await height()).toBe(before);
        await press(page, '1');
        expect(await height()).toBe(before);
        if (hash === LAB) {
          await chooseFromMenu(page, 'Break', 'Partition the network', /n1 \| n2 n3 n4 n5/);
        } else {
          await page.keyboard.press('/');
          await page.getByRole('dialog').getByRole('combobox').fill('stop e1');
          await press(page, 'Enter');
        }
        await expect(page.getByTitle('Branches')).toBeVisible();
        expect(await height()).toBe(before);
        await press(page, 'Alt+d');
        await expect(page.locator('.compare')).toHaveAttribute('data-split', 'both');
        for (const side of ['own', 'other'])
          await expect(page.locator(`[data-compared="${side}"] svg`).first()).toBeInViewport({
            ratio: 0.95,
          });
        // The comparison has a sentence of its own, and gives that room back.
        await press(page, 'Alt+d');
        await expect(page.locator('.compare')).toHaveCount(0);
        expect(await height()).toBe(before);
      },
    );
});
