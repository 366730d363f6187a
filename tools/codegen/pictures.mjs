import { readFileSync } from 'node:fs';
import { chromium as browsers } from '@playwright/test';
import { preview } from 'vite';
import { findChromium } from '../test/chromium';

/**
 * Regenerates the pictures of the README and the manual from the build in `dist`. Arguments choose
 * some of them by name.
 */

const FOLDER = 'docs/pictures';

const COMMANDS = [
  'kubectl create deployment cache --image=redis --replicas=2',
  'kubectl create deployment web --image=nginx --replicas=3',
];

const PICTURES = {
  home: { width: 1366, height: 768, prepare: showHome },
  'home.ko': { width: 1366, height: 768, prepare: showHome, lang: 'ko' },
  'first-hour': { width: 1366, height: 768, prepare: showFirstHour },
  'first-hour.ko': { width: 1366, height: 768, prepare: showFirstHour, lang: 'ko' },
  outage: { width: 1366, height: 768, prepare: showOutage },
  map: { width: 1366, height: 768, prepare: showCommandSteps },
  lesson: { width: 1024, height: 640, prepare: showQuestion },
  'lesson.ko': { width: 1024, height: 640, prepare: showQuestion, lang: 'ko' },
  guide: { width: 1280, height: 720, prepare: showHandout },
  'guide.ko': { width: 1280, height: 720, prepare: showHandout, lang: 'ko' },
  level: { width: 1366, height: 768, prepare: showComparison },
  'by-hand': { width: 1366, height: 768, prepare: showMissingControllers },
  'by-hand.ko': { width: 1366, height: 768, prepare: showMissingControllers, lang: 'ko' },
};

const HANDOUTS = {
  en: {
    page: 'docs/write-a-guide.md',
    run: 'Run',
    next: 'Next',
    solution: 'Solution',
    pause: /^Pause/,
  },
  ko: {
    page: 'docs/write-a-guide.ko.md',
    run: '실행',
    next: '다음',
    solution: '정답',
    pause: /^(멈춤|일시 ?정지)/,
  },
};

const settle = (page) => page.evaluate(() => window.orrery.settled());

async function showHome(page, site) {
  await page.goto(site);
  await page.locator('.home-live [data-handle]').first().waitFor();
}

/** Opens the slide that leads into the part on Raft. */
async function showFirstHour(page, site) {
  await page.goto(`${site}#/talk/first-hour/4`);
  await page.locator('[data-gesture] [data-handle]').last().waitFor();
}

/** An on-call lab opens on its charts, after the outage has begun. */
async function showOutage(page, site) {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`${site}#/lab/oncall-new-team`);
  await page.locator('[data-goal][data-status="unmet"]').first().waitFor({ timeout: 90_000 });
  await page.locator('[data-panel="charts"] svg text').first().waitFor({ timeout: 90_000 });
  // A lab has its own session, which `settle` does not wait for.
  await page.waitForTimeout(2_000);
}

/** The web font is requested after the first picture. */
async function waitForFont(page) {
  await page.waitForFunction(() => [...document.fonts].some(({ status }) => status === 'loaded'));
  await page.evaluate(() => document.fonts.ready);
}

async function showCommandSteps(page, site) {
  await page.goto(`${site}#/s/playground`);
  const prompt = page.locator('[data-console] textarea');
  for (const command of COMMANDS) {
    await prompt.fill(command);
    await settle(page);
    await prompt.press('Enter');
  }
  // The picture is taken when the scheduler has chosen a node for the first web pod.
  await page.locator('.map-drawing .kit-message', { hasText: 'Bind web' }).waitFor();
  await page
    .locator('.map-drawing [data-layer="nodes"][data-entity^="pod/default/web"]')
    .first()
    .waitFor();
  await page.keyboard.press('Alt+k');
}

async function showQuestion(page, site) {
  await page.goto(`${site}#/s/minority-leader?s=minority-write`);
  await page.locator('[data-option]').last().waitFor();
}

/** Opens the example of docs/write-a-guide.md, and runs the commands of both its parts. */
async function showHandout(page, site, lang) {
  const handout = HANDOUTS[lang];
  const blocks = readFileSync(handout.page, 'utf8').matchAll(/^````markdown\n(.*?)^````$/gms);
  const buffer = Buffer.from([...blocks].map(([, text]) => text).join('\n'));
  const press = (name) => page.locator('.guide').getByRole('button', { name, exact: true }).click();
  await page.goto(`${site}#/labs`);
  await page.getByRole('button', { name: /^(Open your own|내 가이드 열기)/ }).click();
  await page
    .getByLabel(/^(Choose a file|파일 고르기)…/)
    .setInputFiles({ name: 'scaling.md', mimeType: '', buffer });
  await press(handout.run);
  await page.locator('.tty-entry', { hasText: 'deployment.apps/web created' }).waitFor();
  await press(handout.next);
  await page.locator('.guide').getByText(handout.solution, { exact: true }).click();
  await press(handout.run);
  await page.locator('[data-goal][data-status="met"]').waitFor();
  // Playback pauses after the command's last step.
  const pause = page.getByRole('button', { name: handout.pause });
  await pause.waitFor();
  await pause.waitFor({ state: 'detached', timeout: 90_000 });
}

/** Follows the first guide until a Deployment waits for the controller manager. */
async function showMissingControllers(page, site, lang) {
  const { next } = HANDOUTS[lang];
  const getButton = (name) => page.locator('.guide').getByRole('button', { name, exact: true });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`${site}#/lab/control-plane-by-hand`);
  const run = '[data-run=new]';
  const [second, third] = ['[data-option="1"]', '[data-option="2"]'];
  // What is clicked in each of the first four parts: Run, or an option of a question.
  const parts = [[run, second], [run, second], [third, second], [second]];
  for (const [part, clicks] of parts.entries()) {
    if (part > 0) await getButton(next).click();
    for (const selector of clicks) {
      await page.locator(`.guide[data-busy=false] ${selector}`).click();
      await page.waitForTimeout(3_000);
    }
  }
}

/** Solves a level with the digit keys, which choose nodes, until the real scheduler is compared. */
async function showComparison(page, site) {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(`${site}#/lab/be-scheduler-packing`);
  for (const [count, key] of [...'11123'].entries()) {
    await page.waitForSelector(`[data-busy=false] [data-moves="${count}"]`);
    await page.keyboard.press(key);
    // During a film, a digit skips it.
    await page.waitForSelector('[data-phase=film]');
    await page.keyboard.press(key);
  }
  await page.waitForSelector('.level-drawing + .level-drawing svg');
}

const executablePath = findChromium();
if (executablePath === null)
  throw new Error('The pictures need Chromium or Chrome: install it or set CHROME_PATH.');
const server = await preview({ configFile: false, base: './', preview: { port: 0 } });
const browser = await browsers.launch({
  executablePath,
  args: ['--font-render-hinting=none', ...(process.getuid?.() === 0 ? ['--no-sandbox'] : [])],
});

try {
  const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PICTURES);
  for (const name of names) {
    if (!Object.hasOwn(PICTURES, name))
      throw new Error(`There is no picture "${name}". Use ${Object.keys(PICTURES).join(', ')}.`);
    const { width, height, prepare, lang = 'en' } = PICTURES[name];
    const page = await browser.newPage({ viewport: { width, height }, locale: lang });
    await prepare(page, server.resolvedUrls.local[0], lang);
    await settle(page);
    await waitForFont(page);
    await page.screenshot({ path: `${FOLDER}/${name}.png`, animations: 'disabled' });
    await page.close();
  }
} finally {
  await browser.close();
  await server.close();
}
