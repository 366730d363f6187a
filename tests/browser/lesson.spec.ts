import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { load } from 'js-yaml';
import { expect, expectAccessible, open, ready, snapshot, test } from './support/test';

/** Lessons that are watched: every one with scenes, step by step, as somebody who guesses badly goes through it. */
const WATCHED = readdirSync('public/scenarios')
  .filter((name) => name.endsWith('.yaml'))
  .map((name) => ({ name, text: readFileSync(`public/scenarios/${name}`, 'utf8') }))
  .filter(({ text }) => /^figure:/m.test(text))
  .map(({ name }) => name.slice(0, -'.yaml'.length))
  .sort();

const isFull = process.env.ORRERY_FULL === '1';
const SHOWN = [
  { width: 1366, height: 768, theme: 'light' },
  { width: 390, height: 844, theme: 'light' },
  ...(isFull
    ? [
        { width: 1440, height: 900, theme: 'light' },
        { width: 1024, height: 768, theme: 'projector' },
        // Every larger wall is this one, enlarged.
        { width: 1366, height: 768, theme: 'projector' },
      ]
    : []),
];

for (const id of WATCHED)
  for (const { width, height, theme } of SHOWN)
    for (const lang of isFull ? ['en', 'ko'] : [width === 390 ? 'ko' : 'en'])
      test(`${id} fits at ${width}×${height} in every step, ${lang}, ${theme}`, async ({
        page,
      }) => {
        await page.setViewportSize({ width, height });
        // Every step stands at once: what plays first would be pressed to its end instead of on.
        await reduceMotion(page);
        await open(page, `#/s/${id}?lang=${lang}&theme=${theme}`);
        // No key leads on before the first scene has come.
        await expect(page.locator('.picture [data-entity]').first()).toBeAttached();
        const keys = keysThrough(id);
        const faults: string[] = [];
        const heights = new Set<number>();
        for (let step = 1; ; step += 1) {
          const key = keys[step - 1] ?? 'PageDown';
          const awaited =
            key !== 'PageDown'
              ? '[data-option]:enabled'
              : Number(keys[step - 2]) > 0
                ? '.option.was .verdict'
                : null;
          const height = await page.evaluate(reach, { step, awaited });
          const place = height === null ? 'end' : `step ${step}`;
          for (const fault of await faultsOf(page)) faults.push(`${place}: ${fault}`);
          if (height === null) break;
          expect(step).toBeLessThanOrEqual(20);
          heights.add(height);
          await page.keyboard.press(key);
        }
        if (theme === 'projector' && heights.size > 1)
          faults.push(`the stage is ${[...heights]} high`);
        expect(faults).toEqual([]);
      });

/**
 * In the page: waits until a step stands with what is `awaited` in sight, and gives the height of its stage; null = the
 * end has come instead. Asked from outside, each of these conditions costs more than the step does.
 */
async function reach({ step, awaited }: { step: number; awaited: string | null }) {
  const deadline = performance.now() + 15_000;
  async function until(what: string, holds: () => boolean): Promise<void> {
    while (!holds()) {
      if (performance.now() > deadline) throw new Error(`step ${step}: waited in vain for ${what}`);
      await new Promise((resolve) => setTimeout(resolve, 10));
    }
  }
  const shown = () => document.querySelector('.say p')?.getAttribute('data-step');
  await until('the one before to go', () => shown() !== undefined && shown() !== String(step - 1));
  if (document.querySelector('.end') !== null) return null;
  await until('its sentence', () => shown() === String(step));
  // Answers are judged once the run has been asked.
  await window.orrery?.settled();
  if (awaited !== null)
    await until(awaited, () => {
      const one = document.querySelector(awaited);
      if (one === null || getComputedStyle(one).visibility !== 'visible') return false;
      const { width, height } = one.getBoundingClientRect();
      return width > 0 && height > 0;
    });
  const stage = document.querySelector('#stage');
  if (stage === null) throw new Error('there is no stage');
  return stage.clientHeight;
}

/** For each step the key that leads on. Of a choice it is the option whose reason needs the most room. */
function keysThrough(id: string): readonly string[] {
  const { lesson } = load(readFileSync(`public/scenarios/${id}.yaml`, 'utf8')) as {
    lesson: { ask?: { kind: string; options?: { because?: { en: string } }[] } }[];
  };
  return lesson.map(({ ask }) => {
    if (ask?.kind === 'entity') return '1';
    const lengths = ask?.options?.map(({ because }) => because?.en.length ?? 0);
    return lengths === undefined ? 'PageDown' : String(lengths.indexOf(Math.max(...lengths)) + 1);
  });
}

/** What a reader would miss: a thing that the words name, a way on, a letter under another one. */
function faultsOf(page: Page): Promise<readonly string[]> {
  return page.evaluate(() => {
    const faults: string[] = [];
    const all = (selectors: string, inside: ParentNode = document) => [
      ...inside.querySelectorAll(selectors),
    ];
    const stage = document.querySelector('.lesson-stage');
    const next = document.querySelector('.steps .next');
    if (stage === null || next === null) return ['there is no stage'];
    const isInside = (one: DOMRect, other: DOMRect) =>
      one.left >= other.left - 1 &&
      one.right <= other.right + 1 &&
      one.top >= other.top - 1 &&
      one.bottom <= other.bottom + 1;
    const root = document.documentElement;
    const window_ = new DOMRect(0, 0, root.clientWidth, root.clientHeight);
    if (root.scrollHeight > root.clientHeight || root.scrollWidth > root.clientWidth)
      faults.push('the page scrolls');
    if (!isInside(next.getBoundingClientRect(), window_)) faults.push('Next is out of sight');
    if (all('[data-missing]').length > 0) faults.push('a fact is missing');
    const said = document.querySelector('.say')?.textContent ?? '';
    if (said.trim() === '') faults.push('nothing is said');
    for (const term of all('.say button.term')) {
      const tail = term.nextSibling?.nextSibling;
      if (!(tail instanceof Text) || !/^\S/.test(tail.data)) continue;
      const letter = new Range();
      letter.setStart(tail, 0);
      letter.setEnd(tail, 1);
      if (letter.getBoundingClientRect().left < term.getBoundingClientRect().right - 2)
        faults.push(`a line begins with "${tail.data}"`);
    }
    const ground = stage.getBoundingClientRect();
    // Where a phone has no room for both, the end's words stand alone.
    const picture = stage.querySelector('.picture');
    const hasPicture = picture !== null && getComputedStyle(picture).visibility === 'visible';
    for (const mark of hasPicture ? all('[data-entity]', stage) : []) {
      const name = mark.getAttribute('data-entity')?.split('/')[1] ?? '';
      const body = mark.querySelector('.body, .plate, rect') ?? mark;
      const isNamed = new RegExp(`(^|[^\\w])${name}([^\\w]|$)`).test(said);
      if (isNamed && !isInside(body.getBoundingClientRect(), ground))
        faults.push(`${name} is out of sight`);
    }
    const texts = all(
      'svg text, .option, .pick, .end h2, .end p, .end .btn, .numbers > button',
      stage,
    )
      .filter((one) => (one.textContent ?? '').trim() !== '')
      .filter((one) => getComputedStyle(one).visibility === 'visible')
      .map((one) => ({ words: (one.textContent ?? '').trim(), box: one.getBoundingClientRect() }))
      .filter(({ box }) => box.width > 0 && box.height > 0);
    for (const [i, one] of texts.entries()) {
      if (!isInside(one.box, ground)) faults.push(`"${one.words}" leaves the stage`);
      for (const other of texts.slice(i + 1)) {
        const across =
          Math.min(one.box.right, other.box.right) - Math.max(one.box.left, other.box.left);
        const down =
          Math.min(one.box.bottom, other.box.bottom) - Math.max(one.box.top, other.box.top);
        // A line's box is higher than its letters.
        if (across > 2 && down > 8) faults.push(`"${one.words}" lies on "${other.words}"`);
      }
    }
    return faults;
  });
}

/** The page hears of it with its next frame: a lesson that was opened before that would play. */
async function reduceMotion(page: Page): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await expect(page.locator('html')).toHaveAttribute('data-motion', 'reduced');
}

function sentence(page: Page) {
  return page.locator('.say p').first();
}

const next = (page: Page) => page.locator('.steps .next');

/** Like somebody who wants to see how it ends: to the question, or to the last picture. */
async function toTheEndOf(page: Page, step: number, id = 'first-election'): Promise<void> {
  await reduceMotion(page);
  await open(page, `#/s/${id}?lang=en&step=${step}`);
  await expect(sentence(page)).toHaveAttribute('data-step', String(step));
}

test('a step plays by itself, its words turn to ink one by one, and then Next is filled', async ({
  page,
}) => {
  await open(page, '#/s/first-election?lang=en');
  await expect(next(page)).toHaveClass(/primary/);
  await next(page).click();
  await next(page).click();
  await next(page).click();
  // Space is the film's, not the button's that was clicked.
  await expect(page.locator('.steps .again')).toHaveText('Pause');
  await expect(page.locator('.say span.later')).toHaveCount(1);
  await page.keyboard.press('Space');
  await expect(page.locator('.steps .again')).toHaveText('Play');
  await page.keyboard.press('Space');
  await expect(page.locator('.say span.later')).toHaveCount(0);
  await expect(sentence(page)).toHaveAttribute('data-step', '3');
});

test('a member is guessed by a click, and judged by the run', async ({ page }) => {
  await toTheEndOf(page, 2);
  await expect(next(page)).toHaveText('Show me');
  await expect(page.locator('.option')).toHaveCount(0);
  await expect(page.locator('.candidates button')).toHaveText(['1', '2', '3', '4', '5']);
  await page.getByRole('button', { name: 'e4', exact: true }).last().click();
  await expect(sentence(page)).toHaveAttribute('data-step', '3');
  await expect(page.locator('.earlier-guess')).toHaveText(/✗ e4.*e2 had the shortest arc/);
  await page.keyboard.press('PageUp');
  await expect(page.locator('.option')).toHaveText(/e4, your guess/);
  await page.keyboard.press('PageDown');
  await expect(page.locator('.option.was')).toHaveCount(0);
  await page.keyboard.press('PageUp');
  await page.keyboard.press('2');
  await page.keyboard.press('PageUp');
  await expect(page.locator('.option')).toHaveText(/e2, your guess/);
});

test('what cannot be the answer is no guess, and tells nothing while the question is open', async ({
  page,
}) => {
  await toTheEndOf(page, 2);
  await expect(page.locator('.picture.asking')).toBeAttached();
  // The thing itself lies under what can be pressed.
  await page.locator('[data-entity="etcd/e4"]').dispatchEvent('click');
  await expect(sentence(page)).toHaveAttribute('data-step', '2');
  await expect(page.locator('.why-card')).toHaveCount(0);
  await page.getByRole('list', { name: 'Your guess' }).getByRole('button').first().focus();
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toHaveAttribute('data-step', '3');
  await page.keyboard.press('PageUp');
  await expect(page.locator('.candidates [aria-pressed="true"]')).toHaveAttribute(
    'aria-label',
    'e2',
  );
});

test('on a phone the thing that will answer has a box for it until one has guessed', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  for (const [id, step] of [
    ['minority-leader', 3],
    ['revisions-watch', 3],
    ['pacelc-else', 5],
  ] as const) {
    await toTheEndOf(page, step, id);
    await expect(page.locator('.unknown')).toHaveText('?');
    await page.keyboard.press('1');
    await expect(page.locator('.unknown')).toHaveCount(0);
  }
});

test('a guess is kept through a reload, and its reason stands where it was wrong', async ({
  reloading: page,
}) => {
  await toTheEndOf(page, 3);
  await expect(page.locator('.option')).toHaveCount(3);
  await expect(page.locator('.option:is(.was, .not)')).toHaveCount(0);
  await page.keyboard.press('2');
  await expect(sentence(page)).toHaveAttribute('data-step', '4');
  await expect(page.locator('.option.was')).toContainText('Three');
  await expect(page.locator('.option .verdict')).toHaveText(['✓', '✗']);
  await expect(page.locator('.option.not small')).toHaveText(
    'Then one dead member would stop them all.',
  );
  await expect.poll(() => page.url()).toContain('?n=3&');
  await page.reload();
  await ready(page);
  await expect(sentence(page)).toHaveAttribute('data-step', '4');
  await page.keyboard.press('PageUp');
  await expect(page.locator('.option[aria-pressed="true"]')).toContainText('Five');
});

test('answered options follow the stage when the window changes', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await toTheEndOf(page, 3);
  await expect(page.locator('.option')).toHaveCount(3);
  await page.keyboard.press('2');
  await expect(page.locator('.option.was')).toBeVisible();
  await page.setViewportSize({ width: 1366, height: 768 });
  const left = async () => (await page.locator('.option.was').boundingBox())?.x;
  await expect.poll(left).toBeGreaterThan(1366 / 2);
  expect(await faultsOf(page)).toEqual([]);
});

test('E looks closer at the same instant and the same thing, and comes back', async ({ page }) => {
  await toTheEndOf(page, 4);
  await page.locator('[data-entity="etcd/e3"] .body').click();
  await expect(page.locator('.why-card')).toContainText('e3');
  await page.evaluate(() => window.orrery?.settled());
  const { at } = await snapshot(page);
  await page.keyboard.press('e');
  await expect(page.locator('[data-panel="raft"]').first()).toBeVisible();
  await page.evaluate(() => window.orrery?.settled());
  const there = (await snapshot(page)) as unknown as { at: number; selection: string };
  expect([there.at, there.selection]).toEqual([at, 'etcd/e3']);
  await page.keyboard.press('e');
  await expect(sentence(page)).toHaveAttribute('data-step', '4');
  await expect(next(page)).toHaveClass(/primary/);
  await expect(page.locator('.lines .to-card')).toHaveCount(1);
  await page.keyboard.press('Escape');
  await expect(page.locator('.why-card')).toHaveCount(0);
});

test('the end sets the note apart from its correction, and its task goes along into Explore', async ({
  page,
}) => {
  await toTheEndOf(page, 7, 'replicas-heal');
  await expect(page.locator('.end blockquote')).toHaveText(/with a mistake.*spare nodes ready.”$/);
  await expect(page.locator('.end del')).toContainText('spare nodes');
  await expect(page.locator('.end .holds')).toHaveText('In fact');
  await page.getByRole('button', { name: 'Explore from here' }).click();
  await expect(page.locator('.challenge')).toContainText('Delete all three pods');
});

test('a pod in the picture is an answer, and a wrong one gets its own reason', async ({ page }) => {
  await reduceMotion(page);
  await open(page, '#/s/preemption?lang=en');
  const pods = page.locator('.candidates').getByRole('button');
  await expect(pods).toHaveCount(3);
  await pods.last().click();
  await expect(page.locator('.option.was')).toContainText('report-');
  await expect(page.locator('.option.not')).toContainText('mail matters more');
});

test('a task offers to play once something was done while time stands', async ({ page }) => {
  await toTheEndOf(page, 8);
  await page.getByRole('button', { name: 'Explore from here' }).click();
  await page.locator('[data-panel="raft"] [data-entity="etcd/e2"] .body').first().click();
  const play = page.locator('.challenge').getByRole('button', { name: 'Play' });
  await expect(play).toBeHidden();
  await page.getByRole('button', { name: /^Stop/ }).first().click();
  await play.click();
  await expect(play).toBeHidden();
});

test('picture and board say that a kubelet has rejected the pod of a task', async ({ page }) => {
  await open(page, '#/s/custom-scheduler?step=6&lang=en');
  await page.getByRole('button', { name: 'Explore from here' }).click();
  await page.getByRole('button', { name: 'One pod for each, at once' }).click();
  await expect(page.locator('.placement')).toContainText('OutOfcpu');
  await expect(page.locator('[data-own-run]')).toContainText('The kubelet has the last word');
  await page.getByTitle('Views').click();
  await page.getByRole('button', { name: 'Show the scheduler’s board' }).click();
  await expect(page.locator('.board')).toContainText('OutOfcpu');
  await page.getByRole('button', { name: 'picture', exact: true }).click();
  await expect(page.locator('.panel-space')).toHaveAttribute('data-panel', 'placement');
});

test('V unfolds the numbers behind the picture, Esc closes them, and a question hides them', async ({
  page,
}) => {
  await toTheEndOf(page, 4);
  const numbers = page.locator('.numbers table');
  await expect(page.getByRole('button', { name: 'Numbers' })).toBeVisible();
  await page.keyboard.press('v');
  await expect(numbers.getByRole('row', { name: /^e2/ })).toHaveText('e2leader110');
  await page.keyboard.press('v');
  await expect(numbers).toHaveCount(0);
  await page.keyboard.press('v');
  await expect(numbers).toHaveCount(1);
  await page.keyboard.press('Escape');
  await expect(numbers).toHaveCount(0);
  await toTheEndOf(page, 3);
  await expect(page.locator('.option')).toHaveCount(3);
  await expect(page.getByRole('button', { name: 'Numbers' })).toHaveCount(0);
  await open(page, '#/s/cap-side-by-side?lang=en&step=4');
  await page.getByRole('button', { name: 'Numbers' }).click();
  await expect(numbers.getByRole('row', { name: /^etcd n4 n5/ })).toContainText('0 of ');
  // The axis of revisions has all its numbers on it.
  await open(page, '#/s/revisions-watch?lang=en');
  await expect(page.getByRole('button', { name: 'Numbers' })).toHaveCount(0);
});

test('More shows the document that the lesson is made of', async ({ page }) => {
  await open(page, '#/s/quorum-loss?lang=en');
  await page.getByText('More', { exact: true }).click();
  await page.getByRole('button', { name: 'Source' }).click();
  const dialog = page.getByRole('dialog', { name: 'quorum-loss.yaml' });
  await expect(dialog.getByRole('textbox', { name: 'Source' })).toHaveValue(
    readFileSync('public/scenarios/quorum-loss.yaml', 'utf8'),
  );
  await expect(dialog.getByRole('button', { name: 'Copy' })).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(dialog).toHaveCount(0);
});

test('on a phone the last picture stands above the words of the end', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await open(page, '#/s/etc-to-etcd?lang=en&step=8');
  const picture = page.locator('.picture.small');
  await expect(picture.getByText('port=443').first()).toBeVisible();
  const lowest = await picture.locator('[data-entity="client/app"] .body').boundingBox();
  const words = await page.locator('.end').boundingBox();
  expect((lowest?.y ?? 0) + (lowest?.height ?? 0)).toBeLessThanOrEqual(words?.y ?? 0);
});

test('whatever is clicked has something to say, in the words of the lesson', async ({ page }) => {
  await reduceMotion(page);
  for (const [hash, thing, said] of [
    ['minority-leader?lang=en&step=4', 'client/writer', 'writer does not learn what became of'],
    ['minority-leader?lang=ko&step=4', 'client/writer', '쓰는 쪽'],
    ['cap-side-by-side?lang=en&step=4', 'lab/etcd/c5', 'reader beside n5: no answer'],
    ['rollout?lang=en&step=6', 'deployment/default/web', 'web, wants 4'],
  ] as const) {
    await open(page, `#/s/${hash}`);
    await page.locator(`[data-entity="${thing}"]`).dispatchEvent('click');
    await expect(page.locator('.why-card p').first()).toContainText(said);
  }
});

test('a word of the sentence is explained where it comes first, with the lesson that shows it', async ({
  page,
}) => {
  await open(page, '#/s/rollout?lang=en&step=3');
  await expect(sentence(page).locator('.term')).toHaveText(['ReplicaSet']);
  await page.getByRole('button', { name: 'ReplicaSet', exact: true }).click();
  const card = page.locator('.term-card:popover-open');
  await expect(card).toContainText('keeps a number of equal pods.');
  await card.getByRole('link', { name: 'Always three' }).click();
  await expect(page).toHaveURL(/#\/s\/replicas-heal/);
});

test('a clicker makes the screen black, and the next press brings the light back', async ({
  page,
}) => {
  await open(page, '#/s/first-election?lang=en');
  await page.keyboard.press('.');
  await expect(page.locator('.black')).toBeVisible();
  await page.keyboard.press('PageDown');
  await expect(page.locator('.black')).toHaveCount(0);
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
    await open(page, `#/s/first-election?theme=${theme}&step=${step}`);
    await expect(sentence(page)).toHaveAttribute('data-step', String(step));
    await expectAccessible(page);
  }
});
