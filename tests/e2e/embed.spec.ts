import { readdirSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import sirv from 'sirv';
import { linkToExperimentLesson } from '../support/experimentLesson';
import { CODE_BLOCKS, findRunner } from '../support/manualExamples';
import { plainTest } from './support/plainTest';
import { expect, open, SMOKE, test } from './support/test';

/**
 * A second origin: a static host with the site under `/sub/`, and a page that frames the URLs in
 * its query.
 */
const files = sirv('dist', { dev: true });
const server = createServer((request, response) => {
  if (request.url?.startsWith('/sub/')) {
    request.url = request.url.slice('/sub'.length);
    return files(request, response);
  }
  response.setHeader('Content-Type', 'text/html');
  response.end(`<link rel="icon" href="data:,"><body style="height:3000px"><script>
    received = [];
    addEventListener('message', ({ data }) => received.push(data));
    for (const src of new URLSearchParams(location.search).getAll('frame'))
      document.body.append(Object.assign(document.createElement('iframe'), { src, width: 400, height: 300 }));
  </script>`);
});
let secondOrigin = '';
test.beforeAll(async () => {
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  secondOrigin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
});
test.afterAll(() => {
  server.closeAllConnections();
  server.close();
});

type HostMessage = Record<string, unknown>;
const getReceived = (page: Page) => page.evaluate<HostMessage[]>('received');
const send = (page: Page, message: HostMessage) =>
  page.evaluate((item) => window[0]?.postMessage({ orrery: 1, ...item }, '*'), message);
const expectMessage = (page: Page, expected: HostMessage) =>
  expect.poll(() => getReceived(page)).toContainEqual(expect.objectContaining(expected));

function openHostPage(page: Page, ...frames: string[]) {
  return page.goto(
    `${secondOrigin}/?${new URLSearchParams(frames.map((item) => ['frame', item]))}`,
  );
}

// These tests use `plainTest`, because the shared fixtures forbid requests to another origin.
plainTest(
  "a host on another origin can seek and step, and receives the viewer's answer",
  async ({ page, baseURL }) => {
    const consoleOutput: string[] = [];
    page.on('console', (message) => consoleOutput.push(message.text()));
    page.on('pageerror', ({ message }) => consoleOutput.push(message));
    await openHostPage(
      page,
      `${baseURL}/?mode=embed&origin=${secondOrigin}#/s/minority-leader?s=partition`,
      `${secondOrigin}/`,
    );
    const entries = await page.evaluate(() => history.length);
    const frame = page.frameLocator('iframe >> nth=0');
    await expectMessage(page, { type: 'ready', view: 'lesson', step: 2, playing: false });
    await expectMessage(page, { type: 'height', height: 664 });
    for (const part of [
      '[data-entity="etcd/e1"] .body',
      '[data-entity="etcd/e3"] .body',
      '.step-text p',
      '[data-frame=forward]',
    ])
      await expect(frame.locator(part).first()).toBeInViewport({ ratio: 0.99 });

    // A sibling frame has the host's origin but is not the host.
    await page.frames()[2]?.evaluate(() => {
      parent[0]?.postMessage({ orrery: 1, type: 'setLang', lang: 'ko' }, '*');
    });
    await send(page, { type: 'seek', step: 3 });
    await frame.getByRole('button', { name: /Nothing, until/ }).click();
    await expectMessage(page, {
      type: 'answer',
      step: 3,
      guess: { kind: 'choice', option: 2 },
      right: true,
    });
    await expectMessage(page, { type: 'step', step: 4 });
    await send(page, { type: 'step', by: -1 });
    await send(page, { type: 'getState', id: 'back' });
    await expectMessage(page, { id: 'back', step: 3, lang: 'en', playing: false });

    await send(page, { type: 'seek', t: 3.5 });
    await send(page, { type: 'getState', id: 'after-seek' });
    await expectMessage(page, { id: 'after-seek', view: 'explore', t: 3.5 });
    await expect(frame.locator('[data-entity="etcd/e4"]').first()).toBeInViewport();
    await expect(frame.getByRole('link', { name: /full window/ })).toHaveAttribute(
      'href',
      /^[^?]+#\/s\/minority-leader\?t=3\.5s/,
    );
    await send(page, { type: 'seek', t: 9_999, id: 'far' });
    await expectMessage(page, { type: 'error', id: 'far', path: 't' });
    await send(page, { type: 'step', by: 2, id: 'bad' });
    await expectMessage(page, { type: 'error', id: 'bad', path: 'by', remedy: 'write 1 or -1' });

    // Every documented command can be sent, and every documented message has arrived with its
    // fields.
    const reference = readFileSync('docs/embedding.md', 'utf8');
    for (const [, json = ''] of reference.matchAll(/^\| `(\{.+?\})`/gm))
      await send(page, JSON.parse(json));
    await expectMessage(page, { type: 'state', id: 7, lang: 'ko', theme: 'dark', playing: false });
    await expectMessage(page, { type: 'event' });
    const all = await getReceived(page);
    expect(all.filter(({ type }) => type === 'error')).toHaveLength(2);
    const listFields = ({ orrery: _orrery, type, ...rest }: HostMessage) => [
      type,
      Object.keys(rest).sort(),
    ];
    const documented = [...reference.matchAll(/^\| `(\w+)` +\| (`.+?`) +\|/gm)].map(
      ([, type, fields = '']) => [type, fields.match(/\w+/g)?.sort()],
    );
    expect(Object.fromEntries(all.map(listFields))).toEqual(Object.fromEntries(documented));

    expect(await page.evaluate(() => history.length)).toBe(entries);
    expect(
      await page.frames()[1]?.evaluate(() => localStorage.length + sessionStorage.length),
    ).toBe(0);
    expect(consoleOutput).toEqual([]);
  },
);

plainTest(
  'a host that the URL does not name can neither send commands nor receive messages',
  async ({ page, baseURL }) => {
    await openHostPage(
      page,
      `${baseURL}/?mode=embed&origin=https://course.example#/s/minority-leader?s=minority-write`,
    );
    const frame = page.frameLocator('iframe');
    const option = frame.getByRole('button', { name: /An immediate error/ });
    await expect(option).toBeVisible();
    // Until the user interacts with the frame, the wheel scrolls the page.
    await page.mouse.move(100, 100);
    await page.mouse.wheel(0, 4);
    await expect.poll(() => page.evaluate(() => scrollY)).toBeGreaterThan(0);
    await send(page, { type: 'setLang', lang: 'ko' });
    await send(page, { type: 'getState' });
    await option.click();
    await expect(frame.locator('.option.correct')).toContainText('Nothing, until');
    // Messages from one window arrive in order.
    await page.frames()[1]?.evaluate(() => parent.postMessage({ type: 'last' }, '*'));
    await expect.poll(() => getReceived(page)).toEqual([{ type: 'last' }]);
  },
);

test('the example page controls its frame and shows the answer', async ({ cold }) => {
  await cold.goto('/host/');
  await cold.getByRole('button', { name: 'To the question' }).click();
  await cold
    .frameLocator('iframe')
    .getByRole('button', { name: /An immediate error/ })
    .click();
  await expect(cold.locator('output')).toContainText('step 3 was answered wrongly');
});

plainTest(
  "under a sub-path, a lesson's page is an article without JavaScript and opens the lesson with it",
  async ({ browser, page }) => {
    const address = `${secondOrigin}/sub/s/minority-leader/`;
    const reader = await browser.newPage({ javaScriptEnabled: false });
    const missing: string[] = [];
    reader.on('response', (item) => item.ok() || missing.push(item.url()));
    await reader.goto(address);
    await expect(reader.locator('#ko figure svg svg')).toBeVisible();
    const right = reader.locator('#en .right').first();
    await expect(right).toBeHidden();
    await reader.locator('summary').first().click();
    await expect(right).toHaveText('Nothing, until it times out');
    await expect(right).toBeVisible();
    expect(missing).toEqual([]);
    await reader.close();

    await page.goto(`${address}?step=3&mode=embed`);
    await page.waitForURL(`${secondOrigin}/sub/?mode=embed#/s/minority-leader?step=3`);
    await expect(page.locator('.embed .step-text')).toContainText('What will the client receive?');

    for (const file of [...readdirSync('public/scenarios'), ...readdirSync('public/examples')]) {
      const png = readFileSync(`dist/s/${file.replace('.yaml', '')}/card.png`);
      expect([png.toString('latin1', 1, 4), png.readUInt32BE(16)]).toEqual(['PNG', 1200]);
    }
  },
);

test("Share gives the lesson's own page for an unmodified lesson", async ({ page, baseURL }) => {
  await open(page, '#/s/minority-leader?step=2');
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByRole('textbox', { name: 'Link' })).toHaveValue(
    new RegExp(`^${baseURL}/s/minority-leader/\\?n=2&s=partition&ed=[0-9a-f]{8}$`),
  );
});

plainTest('an embedded lab reports its goals and its result', async ({ page, baseURL }) => {
  await openHostPage(page, `${baseURL}/?mode=embed&origin=${secondOrigin}#/lab/first-deployment`);
  await expectMessage(page, { type: 'ready', view: 'lab', step: 0, steps: 2 });
  const prompt = page.frameLocator('iframe').locator('[data-console] textarea');
  await prompt.fill('kubectl create deployment shop --image=nginx:1.27 --replicas=3');
  await prompt.press('Enter');
  await expectMessage(page, { type: 'step', step: 2, steps: 2 });
  await expectMessage(page, { type: 'answer', scenario: 'first-deployment', right: true });
  await send(page, { type: 'getState', id: 1 });
  await expectMessage(page, { type: 'state', id: 1, url: expect.stringContaining('&a=') });
  expect(await getReceived(page)).not.toContainEqual(expect.objectContaining({ type: 'error' }));
});

test(
  'a run in a 700×400 frame shows the five components and the pods',
  SMOKE,
  async ({ cold: page }) => {
    await page.setViewportSize({ width: 700, height: 400 });
    await page.goto('/?mode=embed#/s/node-dies?ed=1920a349&t=30s');
    const stage = page.locator('#stage');
    for (const name of [
      'kube-apiserver',
      'etcd',
      'kube-scheduler',
      'kube-controller-manager',
      'cloud-controller-manager',
    ])
      await expect(stage.getByText(name, { exact: true })).toBeInViewport({ ratio: 0.99 });
    const pods = stage.locator('[data-entity^="pod/"]');
    await expect(pods).toHaveCount(4);
    await expect(stage.getByText('all served')).toBeInViewport({ ratio: 0.99 });
    for (const pod of await pods.all()) await expect(pod).toBeInViewport({ ratio: 0.99 });
  },
);

plainTest("a host's play runs an experiment, and one step passes it", async ({ page, baseURL }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const link = await linkToExperimentLesson('s=try-it&lang=en');
  await openHostPage(page, `${baseURL}/?mode=embed&ui=none&origin=${secondOrigin}${link}`);
  const frame = page.frameLocator('iframe');
  await expectMessage(page, { type: 'ready', step: 2, playing: false });
  await send(page, { type: 'play' });
  await expect(frame.locator('.step-text')).toHaveText('Only 2 CPUs are free.');
  await expect(frame.getByRole('button', { name: 'Play again' })).toBeInViewport();
  await send(page, { type: 'step', by: 1 });
  await expectMessage(page, { type: 'step', step: 3 });
  await send(page, { type: 'seek', step: 'summary' });
  await expectMessage(page, { type: 'step', step: 4 });
});

plainTest(
  'a host walks through a lesson by its numbers, in both directions',
  async ({ page, baseURL }) => {
    await openHostPage(page, `${baseURL}/?mode=embed&origin=${secondOrigin}#/s/requests-limits`);
    await expectMessage(page, { type: 'ready', step: 1, steps: 7 });
    const walk = [2, 3, 4, 5, 6, 7, 6, 5, 4, 3, 2, 1];
    for (const [id, step] of walk.entries()) {
      await send(page, { type: 'seek', step });
      await send(page, { type: 'getState', id });
      await expectMessage(page, { type: 'state', id, step, steps: 7 });
    }
    const steps = (await getReceived(page)).filter(({ type }) => type === 'step');
    expect(steps.map(({ step }) => step)).toEqual([1, ...walk]);
    await expectMessage(page, { type: 'step', step: 7, stepId: 'summary' });
    await expectMessage(page, { step: 6, url: expect.stringContaining('s=request-protects') });
  },
);

test("Share's frame names its edition, whose steps count from 1", async ({
  page: author,
  context,
  baseURL,
}) => {
  await open(author, '#/s/taints?lang=en');
  await author.getByRole('button', { name: 'Share' }).click();
  await author.getByRole('button', { name: 'Embed' }).click();
  const address = author.getByLabel('For a site that asks for an address');
  await expect(address).toHaveValue(/#\/s\/taints\?ed=[0-9a-f]{8}/);
  const { hash } = new URL(await address.inputValue());
  const page = await context.newPage();
  await openHostPage(page, `${baseURL}/?mode=embed&origin=${secondOrigin}${hash}`);
  await expectMessage(page, { type: 'ready', step: 1, steps: 7 });
  await send(page, { type: 'seek', step: 2 });
  await expectMessage(page, { type: 'step', step: 2, stepId: 'new-pod-avoids-node' });
  await send(page, { type: 'seek', step: 'pods-stay', id: 'removed' });
  await expectMessage(page, { type: 'error', id: 'removed', remedy: 'write 1 to 7' });
  await expect.poll(() => page.frames()[1]?.url()).toMatch(/&s=new-pod-avoids-node&ed=/);
});

for (const [link, first, count, seeks] of [
  ['work-queue', 'key-queued', 9, [9, 1]],
  ['taints?s=second-taint', 'second-taint', 7, [3, 7]],
  // Only earlier editions have these steps.
  ['taints?s=pods-stay', 'pods-stay', 9, [9, 'operator-equal', 1]],
  ['taints?step=5', 'no-execute', 8, [2, 'reserve-gpu', 8]],
] as const)
  plainTest(`${link} has one step count from \`ready\` on`, async ({ page, baseURL }) => {
    await openHostPage(page, `${baseURL}/?mode=embed&origin=${secondOrigin}#/s/${link}`);
    await expectMessage(page, { type: 'ready', steps: count, stepId: first });
    for (const step of seeks) await send(page, { type: 'seek', step });
    await send(page, { type: 'seek', step: count + 1, id: 'far' });
    await expectMessage(page, { type: 'error', id: 'far', remedy: `write 1 to ${count}` });
    await send(page, { type: 'seek', t: 1 });
    await send(page, { type: 'getState', id: 'last' });
    await expectMessage(page, { id: 'last', t: 1 });
    const received = await getReceived(page);
    expect(received.filter(({ type }) => type === 'error')).toHaveLength(1);
    expect(new Set(received.flatMap(({ steps }) => steps ?? []))).toEqual(new Set([count]));
  });

plainTest(
  "the manual's frame and script show step 3, and log the answer",
  async ({ page, baseURL }) => {
    const [html = '', address = '', script = '', ...others] = CODE_BLOCKS.filter(
      (block) => findRunner(block) === 'embed' || block.code.includes('mode=embed&origin='),
    ).map(({ code }) =>
      code
        .replace(/https:\/\/example\.org(\/orrery)?/, String(baseURL))
        .replace('https://course.example', secondOrigin),
    );
    expect(others, 'run each example of embedding').toEqual([]);
    const frame = page.frameLocator('iframe');
    await openHostPage(page);
    await page.evaluate((text) => document.body.insertAdjacentHTML('beforeend', text), html);
    await expect(frame.locator('.place')).toHaveText(/^2 of /);

    const logged: string[] = [];
    page.on('console', (message) => logged.push(message.text()));
    await openHostPage(page);
    await page.evaluate(
      ([text, code]) => {
        document.body.insertAdjacentHTML('beforeend', text);
        document.body.append(Object.assign(document.createElement('script'), { text: code }));
      },
      [html.replace(/src="[^"]+"/, `src="${address.trim()}"`), script] as const,
    );
    await expectMessage(page, { type: 'ready', step: 2 });
    await frame.getByRole('button', { name: /Nothing, until/ }).click();
    await expect.poll(() => logged).toEqual(['3 true']);
  },
);
