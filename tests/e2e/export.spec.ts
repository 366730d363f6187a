/** Handouts, pictures, tables and videos. */

import { readdirSync, readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { ALL_FORMATS, BufferSource, EncodedPacketSink, Input } from 'mediabunny';
import { FIGURES } from '../../src/scenario/format/figures';
import { PANELS } from '../../src/scenario/format/panels';
import { linkToExperimentLesson } from '../support/experimentLesson';
import { NIGHTLY, nightlyUnless } from '../support/nightly';
import {
  expect,
  expectAccessible,
  open,
  pickLessonPerFigure,
  snapshot,
  test,
  waitUntilReady,
} from './support/test';

async function openExportList(page: Page): Promise<void> {
  if ((await page.locator('html').getAttribute('data-page')) === 'lesson') {
    await page.getByTitle('More', { exact: true }).click();
    await page.getByRole('button', { name: 'Handout, video' }).click();
  } else {
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    await page.getByRole('button', { name: 'Files' }).click();
  }
}

async function downloadFile(page: Page, name: string | RegExp): Promise<Buffer> {
  const [download] = await Promise.all([
    page.waitForEvent('download', { timeout: 0 }),
    page.getByRole('button', { name }).first().click(),
  ]);
  return readFileSync(await download.path());
}

/**
 * A test cannot close the browser's print dialog, and newer Chromiums create no PDF while it is
 * open.
 */
async function printHandout(page: Page): Promise<void> {
  const printed = page.evaluate(
    () =>
      new Promise((resolve) => {
        window.print = () => resolve(document.querySelector('#handout') !== null);
      }),
  );
  await page.locator('[data-file="print"]').click();
  expect(await printed).toBe(true);
}

/** On A4 and on Letter. */
async function countPrintedPages(page: Page): Promise<number[]> {
  const counts: number[] = [];
  for (const format of ['A4', 'Letter']) {
    const pdf = (await page.pdf({ format })).toString('latin1');
    counts.push(pdf.match(/\/Type \/Page\b/g)?.length ?? 0);
  }
  return counts;
}

async function demux(webm: Buffer) {
  const input = new Input({ source: new BufferSource(webm), formats: ALL_FORMATS });
  const track = await input.getPrimaryVideoTrack();
  if (track === null) throw new Error('the file has no video track');
  const times: number[] = [];
  for await (const packet of new EncodedPacketSink(track).packets()) times.push(packet.timestamp);
  return {
    frames: times.map((time) => Math.round(time * 24)),
    seconds: await input.computeDuration(),
  };
}

/** Expects `seconds` seconds at 24 frames per second, with no frame missing or repeated. */
async function expectCompleteVideo(webm: Buffer, seconds: number): Promise<void> {
  const video = await demux(webm);
  expect(video.frames).toEqual(Array.from({ length: seconds * 24 }, (_, frame) => frame));
  expect(video.seconds).toBeCloseTo(seconds, 1);
}

/** Reads each frame's delay in hundredths of a second (GIF89a, §23). */
function readGifDelays(gif: Buffer): number[] {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the bytes of a graphic control extension
  const found = gif.toString('latin1').matchAll(/!\xf9\x04.(..).\x00,/gs);
  return [...found].map(([, delay = '']) => Buffer.from(delay, 'latin1').readUInt16LE());
}

async function readStatedSeconds(page: Page): Promise<number> {
  const chosen = page.getByLabel('What the video shows').locator('option:checked');
  await expect(chosen).toContainText(/\d+ s$/);
  return Number(/(\d+) s$/.exec((await chosen.textContent()) ?? '')?.[1]);
}

/** Downloads and checks SVG and PNG of the first picture, and CSV and JSON of the first table. */
async function expectFourFiles(page: Page): Promise<string> {
  const svg = (await downloadFile(page, /: SVG$/)).toString();
  expect((await downloadFile(page, /: SVG$/)).toString()).toBe(svg);
  expect(svg).toMatch(/<text/);
  expect(svg.replace(/base64,[^)]*/g, '')).not.toMatch(/var\(--|class=|url\((?!#|data:)|NaN/);
  await page.getByLabel('Size of a PNG').selectOption('3');
  const png = await downloadFile(page, /: PNG$/);
  expect(png.readUInt32BE(16)).toBe(3 * Number(/ width="(\d+)"/.exec(svg)?.[1]));
  const lines = (await downloadFile(page, /: CSV$/)).toString().trimEnd().split('\r\n');
  expect(lines.length).toBeGreaterThan(1);
  expect(JSON.parse((await downloadFile(page, /: JSON$/)).toString())).toHaveLength(
    lines.length - 1,
  );
  return svg;
}

test('a step exports the same SVG twice, and after a reload at another window size', async ({
  reloading: page,
}) => {
  await open(page, '#/s/minority-leader?step=5&e=8');
  await openExportList(page);
  const svg = await expectFourFiles(page);
  expect(svg).toMatch(/>They are a quorum, so they elect e\d in a higher term\./);
  // Links count the answer step as well; the UI and the files do not.
  expect(svg).toContain(' · 4/8<');
  await expect(page.getByRole('dialog')).toContainText('minority-leader-picture-step4.json');
  await page.setViewportSize({ width: 390, height: 844 });
  await page.reload();
  await waitUntilReady(page);
  await openExportList(page);
  expect((await downloadFile(page, /: SVG$/)).toString()).toBe(svg);
});

test('a handout puts answers on the page after their questions, in print and as a file', async ({
  page,
}) => {
  await open(page, '#/s/minority-leader?theme=dark');
  await openExportList(page);
  const file = (await downloadFile(page, /: HTML$/)).toString();
  expect(file).not.toMatch(/<script| src=|url\((?!#|data:)/);
  // The dark theme's text and card colors.
  expect(file).not.toMatch(/rgb\(236, 234, 228\)|rgb\(16, 18, 21\)/);
  const parts = file.split('<section>').map((item) => item.replace(/<svg.*?<\/svg>|<[^>]*>/gs, ''));
  expect(parts[1]).toMatch(/What will the client receive\?1.*2.*3Nothing, until it times out\s*$/);
  const labels = [...file.matchAll(/<figcaption><b>(\w+)/g)].map(([, label]) => label);
  expect(labels.join(' ')).toBe('1 2 3a 3b 4 5 6a 6b 7');
  const findPage = (phrase: string) => parts.findIndex((part) => part.includes(phrase));
  expect(
    ['The client receives no response', 'overwrite the uncommitted x=1'].map(findPage),
  ).toEqual([2, 3]);
  expect(parts[2]).toMatch(/^3b\s*The client receives no response/);
  expect(file.split('<section>').at(-1)).not.toContain('<figure>');
  const answers = parts.pop();
  for (const phrase of ['✓ 3', 'e1 has not detected', 'prevents split brain']) {
    expect(parts.join()).not.toContain(phrase);
    expect(answers).toContain(phrase);
  }
  expect(answers).toContain('#/s/minority-leader?lang=en');
  expect(file).toContain('aria-label="They are a quorum');

  await printHandout(page);
  await expect(page.getByRole('dialog')).toContainText('print dialog');
  expect(await countPrintedPages(page)).toEqual([4, 4]);
  await page.keyboard.press('Escape');
  await expect(page.locator('#handout, .offscreen')).toHaveCount(0);
});

for (const id of readdirSync('public/scenarios').map((file) => file.replace('.yaml', '')))
  for (const lang of ['en', 'ko'])
    test(`the handout of ${id} has at most four pages in ${lang}`, NIGHTLY, async ({ page }) => {
      await open(page, `#/s/${id}?lang=${lang}`);
      await page.locator('.header-more summary').click();
      await page.getByRole('button', { name: /^(Handout|유인물)/ }).click();
      await printHandout(page);
      expect(Math.max(...(await countPrintedPages(page)))).toBeLessThanOrEqual(4);
    });

test('a handout poses an experiment, and solves it only among its answers', async ({ page }) => {
  await open(page, await linkToExperimentLesson('s=try-it&lang=en'));
  await openExportList(page);
  const [pages, answers] = (await downloadFile(page, /: HTML$/)).toString().split('<h2>');
  expect(pages).toMatch(/Get web onto the node.*<text.*Request: 1 \/ 3/s);
  expect(pages).not.toContain('The request fits');
  expect(answers).toContain('The request fits. The rule: Only the request must fit.');
});

test("an experiment's slide has its goals, and a GIF has time for the outcome", async ({
  page,
}) => {
  await open(page, await linkToExperimentLesson('s=try-it&lang=en&set=request.1,limit.none,run'));
  await openExportList(page);
  const svg = (await downloadFile(page, /: SVG$/)).toString();
  for (const words of ['The request fits.', 'web has a node', 'Limit'])
    expect(svg).toContain(words);
  expect(await readStatedSeconds(page)).toBeLessThanOrEqual(10);
  const sentences = await page.evaluateHandle(() => {
    const seen = new Set<string>();
    new MutationObserver(() => {
      const slide = document.querySelector('.experiment-slide');
      const metCount = slide?.querySelectorAll('.goal-icon[data-state="met"]').length;
      if (slide) seen.add(`${slide.querySelector('p')?.textContent} ${metCount}`);
    }).observe(document.body, { subtree: true, childList: true, characterData: true });
    return seen;
  });
  const delays = readGifDelays(await downloadFile(page, 'Video: GIF'));
  expect(await sentences.evaluate((seen) => [...seen])).toEqual([
    'Get web onto the node. 0',
    'The request fits. 2',
  ]);
  expect(delays.at(-1)).toBeGreaterThanOrEqual(390);
});

test('a video has duration × rate frames, and a GIF lasts as long', async ({ page }) => {
  await open(page, '#/s/minority-leader?step=8&e=8');
  await openExportList(page);
  const seconds = await readStatedSeconds(page);
  await expectCompleteVideo(await downloadFile(page, 'Video: WebM'), seconds);
  const delays = readGifDelays(await downloadFile(page, 'Video: GIF'));
  // Frames that are alike are one longer frame.
  expect(delays.length).toBeLessThanOrEqual(seconds * 12);
  expect(delays.reduce((sum, item) => sum + item)).toBe(seconds * 100);
});

test('canceling a video keeps the position and the guess', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/minority-leader?step=3&e=8');
  await page.locator('[data-option="1"]').click();
  await expect(page.locator('.option.correct')).toBeVisible();
  await openExportList(page);
  await page.getByLabel('What the video shows').selectOption('1');
  await expect(page.getByRole('dialog')).toContainText('A GIF holds only the first 10 s.');
  await expectAccessible(page);
  const getViewState = async () => [
    await snapshot(page),
    await page.locator('.options').textContent(),
  ];
  const before = await getViewState();
  await page.getByRole('button', { name: 'Video: WebM' }).click();
  await page.locator('progress[value]').waitFor();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('dialog')).toContainText('Canceled. Nothing was saved.');
  await expect(page.getByRole('button', { name: 'Video: WebM' })).toBeFocused();
  await expect(page.locator('.offscreen')).toHaveCount(0);
  expect(await getViewState()).toEqual(before);
});

test('Explore is recorded to the end of its run without moving the cursor; without an encoder only GIF is offered', async ({
  page,
}) => {
  await open(page, '#/s/first-election?free=1&rate=100');
  const { end } = await snapshot(page);
  await page.evaluate((at) => window.orrery?.seek({ at }), end.at - 1_000);
  await openExportList(page);
  const before = await snapshot(page);
  await expectCompleteVideo(await downloadFile(page, 'Video: WebM'), 1);
  expect(await snapshot(page)).toEqual(before);

  const encoder = await page.evaluateHandle(() => VideoEncoder);
  await page.evaluate(() => Reflect.deleteProperty(window, 'VideoEncoder'));
  await page.getByLabel('What the video shows').selectOption('1');
  await expect(page.getByRole('dialog')).toContainText('cannot encode WebM. A GIF works here.');
  await expect(page.getByRole('button', { name: /^Video: / })).toHaveText(['GIF']);
  await encoder.evaluate((VideoEncoder) => void Object.assign(window, { VideoEncoder }));
});

test("the scheduler's scores can be exported while its board is closed", async ({ page }) => {
  await open(page, '#/s/score?ed=44ce1382&mode=explore&t=30s&p=cluster');
  await openExportList(page);
  const [best] = JSON.parse((await downloadFile(page, /^Scheduler: .*JSON$/)).toString());
  expect(best).toMatchObject({ pod: 'model', node: 'node-1', total: 586, chosen: true });
  await expect(page.locator('[data-panel="scheduler"]')).toHaveCount(0);
});

const lessons = pickLessonPerFigure();
const readScenario = (id: string) => readFileSync(`public/scenarios/${id}.yaml`, 'utf8');
const findLessonWithFigure = (figure: string) =>
  lessons.find((id) => readScenario(id).includes(`\nfigure: ${figure}\n`));

for (const { name } of FIGURES.filter((figure) => findLessonWithFigure(figure.name)))
  test(
    `the figure ${name} exports a handout, a picture and a table`,
    nightlyUnless(name === 'replicas'),
    async ({ page }) => {
      await open(page, `#/s/${findLessonWithFigure(name)}?step=2&e=8`);
      await openExportList(page);
      await expectFourFiles(page);
      const file = (await downloadFile(page, /: HTML$/)).toString();
      const stills = file.match(/<\/figcaption><svg.*?<\/figure>/gs) ?? [];
      expect(stills.length).toBeGreaterThanOrEqual(5);
      expect(stills.filter((still) => !still.includes('<text') || still.includes('NaN'))).toEqual(
        [],
      );
      expect(file.match(/class="right"/g)?.length).toBe(file.match(/class="question"/g)?.length);
    },
  );

/** Scenarios for the panels that no lesson's figure leads to, unless a plain cluster will do. */
const RUNS: Readonly<Record<string, string>> = {
  raft: 'minority-leader',
  network: 'minority-leader',
  etcd: 'revisions-watch',
  latency: 'minority-leader',
  cap: 'cap-side-by-side',
  reconcile: 'rollout',
  'cloud-reconcile': 'cloud',
  provider: 'cloud',
  attempts: 'rollout',
  charts: 'rollout',
};
for (const { name, figure } of PANELS)
  test(
    `the panel ${name} exports a picture and a table`,
    nightlyUnless(name === 'etcd'),
    async ({ page }) => {
      await open(
        page,
        `#/s/${RUNS[name] ?? findLessonWithFigure(figure ?? 'replicas')}?mode=explore&free=1&p=${name}`,
      );
      await page.evaluate(() => window.orrery?.seek('end'));
      await expect(page.locator(`.panel-space[data-panel="${name}"] > *`).first()).toBeVisible();
      await openExportList(page);
      await expectFourFiles(page);
    },
  );

test(
  'a whole lesson is one video, and its GIF ends after ten seconds',
  NIGHTLY,
  async ({ page }) => {
    test.slow();
    await open(page, '#/s/minority-leader');
    await openExportList(page);
    await page.getByLabel('What the video shows').selectOption('1');
    const seconds = await readStatedSeconds(page);
    expect(seconds).toBeGreaterThan(30);
    await expectCompleteVideo(await downloadFile(page, 'Video: WebM'), seconds);
    const delays = readGifDelays(await downloadFile(page, 'Video: GIF'));
    expect(delays.reduce((sum, item) => sum + item)).toBe(1000);
  },
);

test('a cluster without pods exports a table with only its header', async ({ page }) => {
  await open(page, '#/s/playground?lang=en&t=10s&e=13');
  await openExportList(page);
  const downloadLines = async (name: RegExp) =>
    (await downloadFile(page, name)).toString().trim().split('\r\n');
  expect(await downloadLines(/pods.*: CSV$/i)).toEqual([
    'namespace,pod,node,phase,ready,cpu requested (cores),memory requested (MiB),priority,image,labels',
  ]);
  expect((await downloadLines(/nodes.*: CSV$/i))[1]).toMatch(/^node-a,zone-a,true,0,0,0,\d/);
});
