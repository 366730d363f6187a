import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { ALL_FORMATS, BufferSource, EncodedPacketSink, Input } from 'mediabunny';
import { FIGURES } from '../../src/scenario/figures';
import { PANELS } from '../../src/scenario/panels';
import {
  expect,
  expectAccessible,
  FULL_RUN,
  lessonsByFigure,
  open,
  ready,
  snapshot,
  test,
} from './support/test';

/** Handouts, pictures, tables and videos. The full run goes over every figure and every panel. */

const isFull = process.env.ORRERY_FULL === '1';

async function files(page: Page): Promise<void> {
  if ((await page.locator('html').getAttribute('data-page')) === 'lesson') {
    await page.getByText('More', { exact: true }).click();
    await page.getByRole('button', { name: 'Handout, video' }).click();
  } else {
    await page.getByRole('button', { name: 'Share', exact: true }).click();
    await page.getByLabel('Picture, data').check();
  }
}

async function taken(page: Page, name: string | RegExp): Promise<Buffer> {
  const [download] = await Promise.all([
    page.waitForEvent('download', { timeout: 0 }),
    page.getByRole('button', { name }).first().click(),
  ]);
  return readFileSync(await download.path());
}

async function demuxed(webm: Buffer) {
  const input = new Input({ source: new BufferSource(webm), formats: ALL_FORMATS });
  const track = await input.getPrimaryVideoTrack();
  if (track === null) throw new Error('no video in it');
  const times: number[] = [];
  for await (const packet of new EncodedPacketSink(track).packets()) times.push(packet.timestamp);
  return {
    frames: times.map((time) => Math.round(time * 24)),
    seconds: await input.computeDuration(),
  };
}

/** `seconds` of 24 frames, none missing and none twice. */
async function expectWhole(webm: Buffer, seconds: number): Promise<void> {
  const film = await demuxed(webm);
  expect(film.frames).toEqual(Array.from({ length: seconds * 24 }, (_, frame) => frame));
  expect(film.seconds).toBeCloseTo(seconds, 1);
}

/** Hundredths of a second for each frame: GIF89a, §23. */
function delaysOf(gif: Buffer): number[] {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: the bytes of a graphic control extension
  const found = gif.toString('latin1').matchAll(/!\xf9\x04.(..).\x00,/gs);
  return [...found].map(([, delay = '']) => Buffer.from(delay, 'latin1').readUInt16LE());
}

async function promised(page: Page): Promise<number> {
  const chosen = page.getByLabel('What the video shows').locator('option:checked');
  await expect(chosen).toContainText(/\d+ s$/);
  return Number(/(\d+) s$/.exec((await chosen.textContent()) ?? '')?.[1]);
}

/** The first line with a picture and the first with a table. */
async function expectFourFiles(page: Page): Promise<string> {
  const svg = (await taken(page, /: SVG$/)).toString();
  expect((await taken(page, /: SVG$/)).toString()).toBe(svg);
  expect(svg).toMatch(/<text/);
  expect(svg.replace(/base64,[^)]*/g, '')).not.toMatch(/var\(--|class=|url\((?!#|data:)|NaN/);
  await page.getByLabel('Size of a PNG').selectOption('3');
  const png = await taken(page, /: PNG$/);
  expect(png.readUInt32BE(16)).toBe(3 * Number(/ width="(\d+)"/.exec(svg)?.[1]));
  const lines = (await taken(page, /: CSV$/)).toString().trimEnd().split('\r\n');
  expect(lines.length).toBeGreaterThan(1);
  expect(JSON.parse((await taken(page, /: JSON$/)).toString())).toHaveLength(lines.length - 1);
  return svg;
}

test(
  'a step is the same SVG twice, and after a reload in another window',
  FULL_RUN,
  async ({ reloading: page }) => {
    await open(page, '#/s/minority-leader?step=5');
    await files(page);
    const svg = await expectFourFiles(page);
    expect(svg).toMatch(/>They elect e\d\./);
    // Links count the step that answers as well; viewers and files do not.
    expect(svg).toContain(' · 4/8<');
    await expect(page.getByRole('dialog')).toContainText('minority-leader-picture-step4.json');
    await page.setViewportSize({ width: 390, height: 844 });
    await page.reload();
    await ready(page);
    await files(page);
    expect((await taken(page, /: SVG$/)).toString()).toBe(svg);
  },
);

test('a handout asks first and answers overleaf, on paper and as a file', async ({ page }) => {
  await open(page, '#/s/minority-leader?theme=dark');
  await files(page);
  const file = (await taken(page, /: HTML$/)).toString();
  expect(file).not.toMatch(/<script| src=|url\((?!#|data:)/);
  // The dark theme's ink.
  expect(file).not.toContain('rgb(236, 234, 228)');
  const parts = file.split('<section>').map((one) => one.replace(/<svg.*?<\/svg>|<[^>]*>/gs, ''));
  expect(parts[1]).toMatch(/What will the writer hear\?1.*2.*3Nothing, until it gives up\s*$/);
  const labels = [...file.matchAll(/<figcaption><b>(\w+)/g)].map(([, label]) => label);
  expect(labels.join(' ')).toBe('1 2 3a 3b 4a 4b 5 6a 6b 6c 6d 7');
  const pageOf = (said: string) => parts.findIndex((part) => part.includes(said));
  expect(['The writer hears nothing', 'x=1 is erased.'].map(pageOf)).toEqual([2, 3]);
  expect(parts[2]).toMatch(/^3b\s*The writer hears nothing/);
  expect(file.split('<section>').at(-1)).not.toContain('<figure>');
  const answers = parts.pop();
  for (const said of ['✓ 3', 'e1 does not know', 'can promise nothing']) {
    expect(parts.join()).not.toContain(said);
    expect(answers).toContain(said);
  }
  expect(answers).toContain('#/s/minority-leader?lang=en');
  expect(file).toContain('aria-label="They elect');

  // Nobody can close the browser's own dialog, and newer Chromiums make no PDF while it is open.
  const printed = page.evaluate(
    () =>
      new Promise((resolve) => {
        window.print = () => resolve(document.querySelector('#handout') !== null);
      }),
  );
  await page.getByRole('button', { name: /: Print$/ }).click();
  expect(await printed).toBe(true);
  await expect(page.getByRole('dialog')).toContainText('print dialog');
  // Letter is shorter: the second question and its stills get a page of their own there.
  for (const [format, pages] of Object.entries(isFull ? { A4: 4, Letter: 5 } : { A4: 4 })) {
    const pdf = (await page.pdf({ format })).toString('latin1');
    expect(pdf.match(/\/Type \/Page\b/g), format).toHaveLength(pages);
  }
  await page.keyboard.press('Escape');
  await expect(page.locator('#handout, .studio')).toHaveCount(0);
});

test('a video has duration × rate frames, and so has a GIF', async ({ page }) => {
  // Every day a step in which nothing moves: one picture is drawn.
  await open(page, `#/s/minority-leader?step=${isFull ? 8 : 9}`);
  await files(page);
  const seconds = await promised(page);
  await expectWhole(await taken(page, 'Video: WebM'), seconds);
  const delays = delaysOf(await taken(page, 'Video: GIF'));
  expect(delays).toHaveLength(seconds * 12);
  expect(delays.reduce((sum, one) => sum + one)).toBe(seconds * 100);
});

test('who cancels a video is where he was, with his guess', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/s/minority-leader?step=3');
  await page.locator('[data-option="1"]').click();
  await expect(page.locator('.option.was')).toBeVisible();
  await files(page);
  await page.getByLabel('What the video shows').selectOption('1');
  await expect(page.getByRole('dialog')).toContainText('A GIF holds only the first 10 s.');
  if (isFull) await expectAccessible(page);
  const where = async () => [await snapshot(page), await page.locator('.options').textContent()];
  const before = await where();
  await page.getByRole('button', { name: 'Video: WebM' }).click();
  await page.locator('progress[value]').waitFor();
  await page.getByRole('button', { name: 'Cancel' }).click();
  await expect(page.getByRole('dialog')).toContainText('Cancelled. Nothing was saved.');
  await expect(page.getByRole('button', { name: 'Video: WebM' })).toBeFocused();
  await expect(page.locator('.studio')).toHaveCount(0);
  expect(await where()).toEqual(before);
});

test('Explore is filmed to the end of its run while the cursor stays; without an encoder there is the GIF', async ({
  page,
}) => {
  await open(page, '#/s/first-election?free=1&rate=100');
  const { end } = await snapshot(page);
  await page.evaluate((at) => window.orrery?.seek({ at }), end.at - 1_000);
  await files(page);
  const before = await snapshot(page);
  await expectWhole(await taken(page, 'Video: WebM'), 1);
  expect(await snapshot(page)).toEqual(before);

  const encoder = await page.evaluateHandle(() => VideoEncoder);
  await page.evaluate(() => Reflect.deleteProperty(window, 'VideoEncoder'));
  await page.getByLabel('What the video shows').selectOption('1');
  await expect(page.getByRole('dialog')).toContainText('cannot encode WebM. A GIF works here.');
  await expect(page.getByRole('button', { name: /^Video: / })).toHaveText(['GIF']);
  await encoder.evaluate((VideoEncoder) => void Object.assign(window, { VideoEncoder }));
});

if (isFull)
  test('the scheduler’s scores are there while its board is closed', async ({ page }) => {
    await open(page, '#/s/score?mode=explore&t=30s&p=cluster');
    await files(page);
    const [best] = JSON.parse((await taken(page, /^Scheduler: .*JSON$/)).toString());
    expect(best).toMatchObject({ pod: 'model', node: 'node-1', total: 586, chosen: true });
    await expect(page.locator('[data-panel="scheduler"]')).toHaveCount(0);
  });

if (isFull) {
  const lessons = lessonsByFigure();
  const textOf = (id: string) => readFileSync(`public/scenarios/${id}.yaml`, 'utf8');
  const lessonOn = (figure: string) =>
    lessons.find((id) => textOf(id).includes(`\nfigure: ${figure}\n`));

  for (const { name } of FIGURES)
    test(`the figure ${name} gives a handout, a picture and a table`, async ({ page }) => {
      await open(page, `#/s/${lessonOn(name)}?step=2`);
      await files(page);
      await expectFourFiles(page);
      const file = (await taken(page, /: HTML$/)).toString();
      const stills = file.match(/<figure>.*?<\/figure>/gs) ?? [];
      expect(stills.length).toBeGreaterThanOrEqual(5);
      expect(stills.filter((still) => !still.includes('<text') || still.includes('NaN'))).toEqual(
        [],
      );
      expect(file.match(/class="right"/g)?.length).toBe(file.match(/class="question"/g)?.length);
    });

  /** Panels that are no figure's and need more than a plain cluster. */
  const RUNS: Readonly<Record<string, string>> = {
    raft: 'minority-leader',
    network: 'minority-leader',
    etcd: 'revisions-watch',
    latency: 'minority-leader',
    cap: 'cap-side-by-side',
  };
  for (const { name, figure } of PANELS)
    test(`the panel ${name} gives a picture and a table`, async ({ page }) => {
      await open(
        page,
        `#/s/${RUNS[name] ?? lessonOn(figure ?? 'replicas')}?mode=explore&free=1&p=${name}`,
      );
      await page.evaluate(() => window.orrery?.seek('end'));
      await expect(page.locator(`.panel-space[data-panel="${name}"] > *`).first()).toBeVisible();
      await files(page);
      await expectFourFiles(page);
    });

  test('a whole lesson is one video, and its GIF ends after ten seconds', async ({ page }) => {
    test.slow();
    await open(page, '#/s/minority-leader');
    await files(page);
    await page.getByLabel('What the video shows').selectOption('1');
    const seconds = await promised(page);
    expect(seconds).toBeGreaterThan(30);
    await expectWhole(await taken(page, 'Video: WebM'), seconds);
    expect(delaysOf(await taken(page, 'Video: GIF'))).toHaveLength(120);
  });
}

if (isFull)
  test('a cluster without pods gives a table of its columns alone', async ({ page }) => {
    await open(page, '#/s/playground?lang=en&t=10s');
    await files(page);
    const linesOf = async (name: RegExp) =>
      (await taken(page, name)).toString().trim().split('\r\n');
    expect(await linesOf(/pods.*: CSV$/i)).toEqual([
      'namespace,pod,node,phase,ready,cpu requested (cores),memory requested (MiB),priority,image,labels',
    ]);
    expect((await linesOf(/nodes.*: CSV$/i))[1]).toMatch(/^[\w-]+,\w*,true,0,0,0,\d/);
  });
