import { readFileSync } from 'node:fs';
import { chromium as browsers } from '@playwright/test';
import { preview } from 'vite';
import { findChromium } from '../test/chromium';

/**
 * Regenerates the pictures of the README and the manual from the build in `dist`. Arguments choose
 * some of them by name: `npx tsx tools/codegen/pictures.mjs notes notes.ko`.
 */

const FOLDER = 'docs/pictures';

const COMMANDS = [
  'kubectl create deployment cache --image=redis --replicas=2',
  'kubectl create deployment web --image=nginx --replicas=3',
];

/** A statechart's tokens move by the wall clock, which `settle` does not wait for. */
const STATECHART_MOTION_MS = 1_500;

const LIVE_PAGE = { width: 1200, height: 680, isCropped: true };

/** `prepare` brings the page to the moment of a PNG. With `isStory`, it is exported as a GIF instead. */
const PICTURES = {
  ...inBothLanguages('cluster', {
    ...LIVE_PAGE,
    isCropped: false,
    prepare: makeStory,
    isStory: true,
  }),
  ...inBothLanguages('election', { ...LIVE_PAGE, prepare: showElection }),
  ...inBothLanguages('partition', { ...LIVE_PAGE, prepare: showIsolatedLeader }),
  ...inBothLanguages('pacelc', { ...LIVE_PAGE, prepare: showStaleRead }),
  ...inBothLanguages('placement', { ...LIVE_PAGE, prepare: showPlacement }),
  ...inBothLanguages('failures', { width: 1280, height: 720, prepare: showFailureTable }),
  ...inBothLanguages('compare', { width: 1366, height: 720, prepare: showNodeOutage }),
  ...inBothLanguages('notes', { width: 1366, height: 870, prepare: showClaim }),
  map: { width: 1366, height: 768, prepare: showCommandSteps },
  ...inBothLanguages('lesson', { width: 1024, height: 640, prepare: showQuestion }),
  ...inBothLanguages('guide', { width: 1280, height: 720, prepare: showHandout }),
  level: { width: 1366, height: 768, prepare: showSolvedLevel },
};

function inBothLanguages(name, picture) {
  return { [name]: picture, [`${name}.ko`]: { ...picture, lang: 'ko' } };
}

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

const getHandle = (page, key) => page.locator(`.home-live [data-handle^="${key}"]`).first();

/** Opens one of the home page's live pictures. */
async function openLivePicture(page, site, id) {
  await page.goto(`${site}#/s/${id}`);
  await getHandle(page, 'power/').waitFor();
}

/** Presses a handle, and steps through `sentenceCount` of the sentences that tell what follows. */
async function touch(page, key, sentenceCount) {
  await getHandle(page, key).click();
  await page.mouse.move(0, 0);
  await settle(page);
  for (let count = 0; count < sentenceCount; count += 1) {
    await page.locator('#stage').press('ArrowRight');
    await settle(page);
  }
  if (sentenceCount > 0) await page.waitForTimeout(STATECHART_MOTION_MS);
}

/** Asks for one more pod, opens etcd, and switches its leader off. */
async function makeStory(page, site) {
  await openLivePicture(page, site, 'try-cluster');
  await touch(page, 'increase/', 1);
  await page
    .locator('.home-live .kit-component[data-entity="open/etcd"]')
    .click({ position: { x: 20, y: 14 } });
  await page.locator('.opened-frame').waitFor();
  await touch(page, 'power/e3', 0);
}

/** Saves the story as a user does, in Share. */
async function exportStory(page, path) {
  const press = (name) => page.getByRole('button', { name }).click();
  await press(/^(Share|공유)$/);
  await press(/^GIF( or video|·영상)/);
  const download = page.waitForEvent('download', { timeout: 0 });
  await press(/^(Save the GIF|GIF.* 저장)/);
  await (await download).saveAs(path);
}

async function showElection(page, site) {
  await openLivePicture(page, site, 'try-election');
  await touch(page, 'power/e3', 2);
}

async function showIsolatedLeader(page, site) {
  await openLivePicture(page, site, 'try-election');
  await touch(page, 'cut/e3', 0);
  await touch(page, 'write', 5);
}

async function showStaleRead(page, site) {
  await openLivePicture(page, site, 'try-partition');
  await touch(page, 'cut/sites', 0);
  await touch(page, 'write', 0);
  await touch(page, 'read', 3);
}

async function showPlacement(page, site) {
  await openLivePicture(page, site, 'try-placement');
  await touch(page, 'add-pod', 2);
}

async function showFailureTable(page, site) {
  await page.goto(`${site}#/failures`);
  await page.getByRole('button', { name: /^(Show all|모두 보기)$/ }).click();
  await page
    .locator('[data-cell]:is([data-state="hidden"], [data-state="computing"])')
    .first()
    .waitFor({ state: 'detached' });
  await page.mouse.move(0, 0);
}

/** Switches a node off, and waits until Compare has paused at the consequence. */
async function showNodeOutage(page, site) {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openLivePicture(page, site, 'try-cluster');
  await touch(page, 'power/node-b', 0);
  await page.locator('button[data-compare]').click();
  await page.locator('[data-compared="own"] [data-ring]').waitFor();
  await page.mouse.move(0, 0);
}

/** Returns the area of a live picture with its sentence, without the page's header and controls. */
async function measureLivePicture(page) {
  const margin = 8;
  const sentence = await page.locator('.home-live .stage-sentence').boundingBox();
  const picture = await page.locator('.home-live .panel-space').boundingBox();
  const y = Math.round(sentence.y - margin);
  const height = Math.round(picture.y + picture.height + margin - y);
  return { x: 0, y, width: page.viewportSize().width, height };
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
  await page
    .locator('.map-drawing .kit-message', { hasText: /^web.* → / })
    .waitFor({ timeout: 90_000 });
  await page
    .locator('.map-drawing [data-layer="nodes"][data-entity^="pod/default/web"]')
    .first()
    .waitFor();
  await page.keyboard.press('Alt+k');
}

async function showClaim(page, site) {
  await page.goto(`${site}#/notes/pacelc`);
  await page.locator('#pacelc .notes-claim button').first().click();
  await page.locator('.notes-live[data-status="judged"]').waitFor();
  await page
    .locator('#pacelc .notes-claim')
    .first()
    .evaluate((claim) => {
      claim.scrollIntoView(false);
      scrollBy(0, 14);
    });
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

/** Solves a level with the digit keys, which choose nodes, until the real scheduler is compared. */
async function showSolvedLevel(page, site) {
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
  args: [
    '--font-render-hinting=none',
    '--disable-lcd-text',
    '--disable-gpu',
    ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
  ],
});

try {
  const names = process.argv.length > 2 ? process.argv.slice(2) : Object.keys(PICTURES);
  for (const name of names) {
    if (!Object.hasOwn(PICTURES, name))
      throw new Error(`There is no picture "${name}". Use ${Object.keys(PICTURES).join(', ')}.`);
    const { width, height, isCropped, prepare, isStory, lang = 'en' } = PICTURES[name];
    const page = await browser.newPage({ viewport: { width, height }, locale: lang });
    await prepare(page, server.resolvedUrls.local[0], lang);
    await settle(page);
    await waitForFont(page);
    const clip = isCropped ? await measureLivePicture(page) : undefined;
    if (isStory) await exportStory(page, `${FOLDER}/${name}.gif`);
    else await page.screenshot({ path: `${FOLDER}/${name}.png`, clip, animations: 'disabled' });
    await page.close();
  }
} finally {
  await browser.close();
  await server.close();
}
