/** A short journey in Firefox and WebKitGTK, in the full run only. Screenshots go to test-results. */

import { readFileSync, writeFileSync } from 'node:fs';
import { expect as baseExpect, test } from '@playwright/test';
import { type Driver, ENGINES, type Engine, findMissingPackages } from './support/webDriver';

const hashes: Record<string, Record<string, string>> = JSON.parse(
  readFileSync('tests/unit/scenario/hashes.json', 'utf8'),
);
const expect = baseExpect.configure({ timeout: 60_000 });
const ESCAPE = '\uE00C';
const ENTER = '\uE006';

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

class Tab {
  constructor(
    private readonly driver: Driver,
    private readonly baseURL: string,
  ) {}

  /** Evaluates an expression in the page, and awaits it. */
  async evaluate<T>(expression: string): Promise<T> {
    // Firefox runs scripts in a sandbox, from which the page's own globals are only reachable so.
    const script = `const page = window.wrappedJSObject ?? window; return ${expression};`;
    return (await this.driver.send('ExecuteScript', { script, args: [] })) as T;
  }

  /** Loads the page again, so that nothing of the previous one can satisfy a check. */
  async open(hash: string): Promise<void> {
    expect(await this.evaluate('page.errors ?? []')).toEqual([]);
    await this.driver.send('Navigate', { url: 'about:blank' });
    await this.driver.send('Navigate', { url: `${this.baseURL}/${hash}` });
    await this.evaluate(
      "void (page.errors = [], addEventListener('error', ({ message }) => page.errors.push(message)))",
    );
    await expect.poll(() => this.evaluate('page.orrery !== undefined')).toBe(true);
    await this.evaluate('page.orrery.ready.then(() => page.orrery.settled())');
  }

  /** Sets the size of the viewport, which is smaller than the window. */
  async resize(width: number, height: number): Promise<void> {
    const getSize = () => this.evaluate<[number, number]>('[innerWidth, innerHeight]');
    const rect = { width, height };
    await expect(async () => {
      await this.driver.send('SetWindowRect', rect);
      await expect.poll(() => this.evaluate('outerHeight'), { timeout: 5_000 }).toBe(rect.height);
      const size = await getSize();
      rect.width += width - size[0];
      rect.height += height - size[1];
      expect(size).toEqual([width, height]);
    }).toPass({ timeout: 30_000 });
  }

  /** Waits for a visible element that contains the text, and returns its box. */
  async find(selector: string, text = ''): Promise<Box> {
    const query = () =>
      this.evaluate<Box | null>(`[...document.querySelectorAll(${JSON.stringify(selector)})]
        .filter((element) => element.textContent.includes(${JSON.stringify(text)}))
        .map((element) => element.getBoundingClientRect().toJSON())
        .find(({ width }) => width > 0) ?? null`);
    await expect.poll(query, `${selector} ${text}`).not.toBeNull();
    return (await query()) as Box;
  }

  /** Clicks the middle of an element, and returns that point. */
  async click(selector: string, text = '', button = 0): Promise<{ x: number; y: number }> {
    const { x, y, width, height } = await this.find(selector, text);
    const point = { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
    await this.perform('pointer', [
      { type: 'pointerMove', ...point },
      { type: 'pointerDown', button },
      { type: 'pointerUp', button },
    ]);
    return point;
  }

  press(keys: string): Promise<void> {
    return this.perform(
      'key',
      [...keys].flatMap((value) => [
        { type: 'keyDown', value },
        { type: 'keyUp', value },
      ]),
    );
  }

  async saveScreenshot(name: string): Promise<void> {
    const image = String(await this.driver.send('TakeScreenshot'));
    writeFileSync(test.info().outputPath(`${name}.png`), image, 'base64');
  }

  private async perform(type: string, actions: readonly object[]): Promise<void> {
    await this.driver.send('PerformActions', { actions: [{ id: type, type, actions }] });
  }
}

function isInstalled(engine: Engine): boolean {
  const missing = findMissingPackages(engine).join(' ');
  // Playwright's workers load this file too; one message is enough.
  if (missing !== '' && process.env.TEST_WORKER_INDEX === undefined)
    process.stderr.write(`${engine.name} is not tested. To test it: apt-get install ${missing}\n`);
  return missing === '';
}

let runningDriver: Driver | undefined;
// A hook also runs after a timeout or an interrupt.
test.afterEach(async () => {
  await runningDriver?.stop();
  runningDriver = undefined;
});

for (const engine of process.env.ORRERY_FULL === '1' ? ENGINES.filter(isInstalled) : [])
  test(`${engine.name} shows home, a lesson, Share and the terminal`, async ({ baseURL }) => {
    test.setTimeout(600_000);
    const driver = await engine.start();
    runningDriver = driver;
    const tab = new Tab(driver, baseURL ?? '');
    try {
      await tab.resize(1440, 900);
      await walkThroughPages(tab);
      await typeCommands(tab);
      await checkScaledPages(tab);
      await test.step('S opens the speaker view', async () => {
        await tab.open('#/s/minority-leader?lang=en');
        await tab.find('.lesson-figure svg');
        await tab.press('s');
        await expect.poll(() => driver.send('GetWindowHandles')).toHaveLength(2);
      });
    } catch (error) {
      await tab.saveScreenshot('failure').catch(() => undefined);
      throw error;
    }
  });

async function walkThroughPages(tab: Tab): Promise<void> {
  await test.step('home leads to a lesson', async () => {
    await tab.open('#/?lang=en');
    await tab.find('.home-live [data-handle]');
    await tab.saveScreenshot('home');
    await tab.click('.home-live .stage-tries a');
    await tab.find('.lesson-figure svg');
    await tab.find('.frame-footer .place', '1 of');
    await expect(async () => {
      await tab.click('.steps .next');
      expect(
        await tab.evaluate("document.querySelector('.frame-footer .place').textContent"),
      ).toMatch(/^2 of/);
    }).toPass({ timeout: 30_000 });
    await tab.saveScreenshot('lesson');
  });

  await test.step('Explore computes the same trace as Node', async () => {
    await tab.open('#/s/replicas-heal?seed=42&t=12s&mode=explore&lang=en');
    await tab.find('.map-drawing [data-entity="kubelet/node-a"]');
    expect(await tab.evaluate('page.orrery.traceHash()')).toBe(hashes['replicas-heal']?.['42']);
    await tab.saveScreenshot('explore');
  });

  await test.step('Share copies a link', async () => {
    await tab.click('button', 'Share');
    await tab.click('dialog.share button:enabled', 'Copy link');
    await tab.find('dialog.share', 'Copied');
    await tab.saveScreenshot('share');
  });

  await test.step('the builder copies a link that it computes after the click', async () => {
    await tab.open('#/write-a-lesson?lang=en');
    await tab.find('.bd-lesson .lesson-figure svg');
    await tab.click('.bd-bar button', 'Copy link');
    await tab.find('.bd-bar button', 'Copied');
    await tab.saveScreenshot('builder');
  });
}

async function typeCommands(tab: Tab): Promise<void> {
  async function enter(line: string): Promise<void> {
    await tab.find('[data-console="ready"]');
    await tab.click('[aria-label="Command line"]');
    await tab.press(line + ENTER);
  }

  await test.step('a command unfolds into steps', async () => {
    await tab.open('#/s/two-nodes?lang=en');
    await enter('kubectl create deployment web --image=nginx');
    await tab.find('.tty-entry', 'deployment.apps/web created');
    await tab.find('.steps-card', 'ReplicaSet');
    await tab.saveScreenshot('command');
  });

  await test.step('vi saves a file', async () => {
    await enter('vi note.txt');
    await expect
      .poll(() => tab.evaluate('document.activeElement.shadowRoot?.activeElement?.className'))
      .toContain('cm-content');
    await tab.press(`ihello${ESCAPE}:wq${ENTER}`);
    await enter('tr a-z A-Z < note.txt');
    await tab.find('.tty-entry', 'HELLO');
    await tab.saveScreenshot('vi');
  });
}

async function checkScaledPages(tab: Tab): Promise<void> {
  const getOverflow = () =>
    tab.evaluate(
      '[document.documentElement.scrollWidth - innerWidth, document.documentElement.scrollHeight - innerHeight]',
    );

  await test.step('presenting at 1920×1120 enlarges a lesson', async () => {
    await tab.resize(1920, 1120);
    await tab.open('#/s/minority-leader?theme=projector&lang=en');
    await tab.find('.lesson-figure svg');
    const { width, height } = await tab.find('.lesson-page');
    expect([Math.round(width), Math.round(height)]).toEqual([1920, 1120]);
    expect(await tab.evaluate("document.querySelector('.lesson-page').offsetWidth")).toBe(1366);
    expect(await getOverflow()).toEqual([0, 0]);
    await tab.saveScreenshot('presenting');
  });

  await test.step('a menu opens at the pointer on an enlarged page', async () => {
    await tab.open('#/s/replicas-heal?t=12s&mode=explore&theme=projector&lang=en');
    const point = await tab.click('.map-drawing [data-entity="kubelet/node-a"] text', '', 2);
    const menu = await tab.find('[data-menu="kubelet/node-a"]');
    expect(menu.x).toBeCloseTo(point.x, -1);
    expect(menu.y).toBeCloseTo(Math.min(point.y, 1120 - menu.height - 8), -1);
    await tab.saveScreenshot('menu');
    await tab.press(ESCAPE);
    await expect.poll(() => tab.evaluate("document.querySelector('[data-menu]')")).toBeNull();
  });

  await test.step('a button of the map fits its card on an enlarged home page', async () => {
    await tab.resize(2400, 1300);
    await tab.open('#/?lang=en');
    const frame = await tab.find('.home-live .kit-component.tone-scheduler .body');
    const label = await tab.find('.home-live [data-handle="power/scheduler"] .body');
    await tab.saveScreenshot('large-home');
    expect(label.x).toBeGreaterThan(frame.x);
    expect(label.x + label.width).toBeLessThan(frame.x + frame.width);
    expect(label.y).toBeGreaterThan(frame.y);
    expect(label.y + label.height).toBeLessThan(frame.y + frame.height);
  });
}
