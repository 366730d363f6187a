/**
 * Journeys in Firefox and WebKitGTK. Screenshots go to test-results. To run them:
 *
 *     apt-get install firefox-esr webkit2gtk-driver xvfb
 *     npm run build
 *     ORRERY_NIGHTLY=1 npx playwright test otherBrowsers
 */

import { readFileSync } from 'node:fs';
import { expect as baseExpect } from '@playwright/test';
import { linkToExperimentLesson } from '../support/experimentLesson';
import { NIGHTLY } from '../support/nightly';
import { POLL } from '../unit/scenario/own-app/testApps';
import { Tab } from './support/driverTab';
import { plainTest as test } from './support/plainTest';
import { loadNodeModel } from './support/test';
import { type Driver, ENGINES, findMissingPackages } from './support/webDriver';

const hashes: Record<string, Record<string, string>> = JSON.parse(
  readFileSync('tests/unit/scenario/hashes.json', 'utf8'),
);
const expect = baseExpect.configure({ timeout: 60_000 });
const ESCAPE = '\uE00C';
const ENTER = '\uE006';
const ARROW_RIGHT = '\uE014';

test.describe.configure({ mode: 'parallel' });

let runningDriver: Driver | undefined;
// A hook also runs after a timeout or an interrupt.
test.afterEach(async () => {
  await runningDriver?.stop();
  runningDriver = undefined;
});

const JOURNEYS = {
  'shows home, a lesson, Share and the terminal': async (tab: Tab, driver: Driver) => {
    await walkThroughPages(tab);
    await editInVi(tab);
    await checkScaledPages(tab);
    await test.step('S opens the speaker view', async () => {
      await tab.open('#/s/minority-leader?lang=en');
      await tab.find('.lesson-figure svg');
      await tab.press('s');
      await expect.poll(() => driver.send('GetWindowHandles')).toHaveLength(2);
    });
  },
  'opens each component': openComponents,
  'shares a story, and plays it': shareStory,
  'plays a chapter': playChapter,
  'reads the notes': readNotes,
  'plays a cell of the failure table': playFailure,
  'runs an own app': runOwnApp,
  'tells a typed command’s story': tellCommand,
  'compares two runs': compareRuns,
  'runs an experiment': async (tab: Tab) => {
    await tab.open(await linkToExperimentLesson('s=try-it&lang=en'));
    await tab.click('[data-handle="control/request/0"] .body');
    await tab.click('button', 'Run');
    await tab.find('.setting-table [data-try]', '✓');
    await tab.saveScreenshot('experiment');
  },
};

for (const engine of ENGINES)
  for (const [title, journey] of Object.entries(JOURNEYS))
    test(`${engine.name} ${title}`, NIGHTLY, async ({ baseURL }, testInfo) => {
      const missing = findMissingPackages(engine).join(' ');
      testInfo.skip(missing !== '', `${engine.name} is not installed (apt-get install ${missing})`);
      test.setTimeout(600_000);
      const driver = await engine.start();
      runningDriver = driver;
      const tab = new Tab(driver, baseURL ?? '');
      try {
        await tab.resize(1440, 900);
        await journey(tab, driver);
        expect(await tab.evaluate('page.errors ?? []')).toEqual([]);
      } catch (error) {
        await tab.saveScreenshot('failure').catch(() => undefined);
        throw error;
      }
    });

async function stepUntil(tab: Tab, words: string): Promise<void> {
  async function step(): Promise<string> {
    await tab.evaluate("document.querySelector('#stage').focus()");
    await tab.press(ARROW_RIGHT);
    return tab.evaluate("document.querySelector('.home-live').textContent");
  }
  await expect.poll(step, { intervals: [200] }).toContain(words);
}

/** What to press in each component, and words that its story must then reach. */
const COMPONENT_TRIES = [
  ['etcd', '[data-handle="increase/shop"]', 'wants 4'],
  ['scheduler', '[data-handle="increase/shop"]', '›'],
  ['apiserver', 'form button[type="submit"]', '403 Forbidden'],
  ['controller-manager', '[data-handle="increase/shop"]', 'wants 4, has 4'],
  ['cloud-controller-manager', '[data-handle="add-machine"]', 'node-d is a Node with a route'],
];

async function openComponents(tab: Tab): Promise<void> {
  for (const [component, handle, words] of COMPONENT_TRIES)
    await test.step(component, async () => {
      await tab.open('#/?lang=en');
      await tab.click(`.home-live [data-entity="open/${component}"] text`);
      await tab.find('.opened-frame');
      await tab.click(`.home-live ${handle}`);
      await stepUntil(tab, words);
      await tab.saveScreenshot(component);
      await tab.press(ESCAPE);
      await expect.poll(() => tab.has('.opened-frame')).toBe(false);
    });
}

async function shareStory(tab: Tab): Promise<void> {
  await tab.open('#/s/try-cluster?lang=en');
  await tab.click('[data-entity="open/etcd"] text');
  await tab.find('.opened-frame');
  await tab.click('[data-handle="power/e3"]');
  await tab.find('.step-sentence', 'You switched off e3');
  await tab.click('button', 'Share');
  await tab.click('ol.share-story button[aria-label^="Add a note"]');
  await tab.press('Who leads now?');
  await tab.click('dialog.share label', 'Stop and ask');
  await tab.find('dialog.share [aria-busy="false"]');
  await tab.saveScreenshot('share');
  const link = await tab.evaluate<string>(
    `document.querySelector('dialog.share [aria-busy="false"]').value`,
  );

  await tab.open(link.slice(link.indexOf('#')));
  await tab.find('.story-words', 'The sender asks Who leads now?');
  await tab.find('.opened-frame');
  await tab.saveScreenshot('question');
  await tab.click('[data-handle="power/e1"]');
  await tab.click('button', 'Back to the story');
  await tab.find('.step-sentence', 'You switched off e3');
}

async function readNotes(tab: Tab): Promise<void> {
  for (const section of ['pacelc', 'taints', 'csi'])
    await test.step(section, async () => {
      await tab.open(`#/notes/${section}?lang=en`);
      await tab.find(`#${section} .notes-still svg`);
      await tab.saveScreenshot(`${section}-still`);
      await tab.evaluate(
        `document.querySelector('#${section} .notes-claim').scrollIntoView(false)`,
      );
      await tab.click(`#${section} .notes-claim button`);
      await tab.find(`#${section} .notes-live[data-status="judged"] svg`);
      await tab.saveScreenshot(section);
    });
  await tab.expectAccessible();

  await test.step('the map brings a pod back', async () => {
    await tab.open('#/notes?lang=en');
    await tab.find('.notes-map .notes-still svg');
    await tab.evaluate("document.querySelector('.notes-map').scrollIntoView(false)");
    await tab.click('.notes-map [data-handle^="delete/"]');
    await tab.find('.notes-map .notes-live[data-status="paused"] svg');
    await tab.saveScreenshot('map');
    await tab.expectAccessible();
  });

  await test.step('Run opens the terminal', async () => {
    await tab.open('#/notes/filtering?lang=en');
    await tab.click('#filtering .notes-run button');
    await tab.find('.tty-entry', 'Insufficient');
    await tab.saveScreenshot('run');
  });
}

async function playFailure(tab: Tab): Promise<void> {
  await tab.open('#/failures?lang=en');
  await tab.find('[data-cell="nothing/lost-node"]', 'min');
  await tab.expectAccessible();
  await tab.saveScreenshot('table');
  await tab.click('[data-cell="scheduler/scale"]');
  await tab.find('.stage-sentence', 'kube-scheduler is down. You scale the app up by one.');
  await tab.find('#stage', 'Switched off');
  await tab.saveScreenshot('question');
  await tab.click('button:not([data-cell])', 'Yes');
  await tab.find('[data-cell="scheduler/scale"][data-missed]');
  await tab.find('.stage-sentence', 'The scheduler is off, so 1 pod stays Pending');
  await tab.expectAccessible();
  await tab.saveScreenshot('answer');
  await tab.click('[aria-label="Back to the table"]');
  await tab.find('.failures-legend');
}

async function runOwnApp(tab: Tab): Promise<void> {
  await tab.open('#/?lang=en');
  await tab.evaluate(`(() => {
    const dataTransfer = new page.DataTransfer();
    for (const { name, text } of ${JSON.stringify(POLL)})
      dataTransfer.items.add(new File([text], name.split('/').at(-1)));
    const drop = new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true });
    document.body.dispatchEvent(drop);
  })()`);
  await tab.find('#stage', 'all served');
  await tab.expectAccessible();
  await tab.click('#stage [data-handle="increase/ballot"]');
  await tab.find('.step-sentence', 'ballot');
  await tab.saveScreenshot('own-app');
}

async function compareRuns(tab: Tab): Promise<void> {
  await tab.open('#/s/try-election?lang=en');
  await tab.click('[data-handle="power/e3"]');
  await tab.click('[data-compare]');
  await tab.find('[data-difference]', 'Without it, e3 leads');
  await tab.find('.story-buttons .is-play');
  await tab.find('[data-compared="other"] [data-ring="etcd/e3"]');
  await tab.saveScreenshot('comparison');
  await tab.expectAccessible();
}

async function playChapter(tab: Tab): Promise<void> {
  await tab.open('#/course/etcd?lang=en');
  await tab.find('[data-scenario="first-election"]');
  await tab.saveScreenshot('chapter');
  const stops = await tab.evaluate<string[][]>(
    `[...document.querySelector('[data-scenario="first-election"]').parentElement.children]
      .map((stop) => [stop.dataset.stop, stop.querySelector('a').hash])`,
  );
  await tab.expectAccessible();
  expect(stops.length).toBeGreaterThan(5);
  for (const [kind, hash] of stops)
    await test.step(hash, async () => {
      const id = hash.split(/[/?]/)[2];
      await tab.open(hash);
      if (kind === 'lesson') await playLesson(tab);
      else if (kind === 'level') await playLevel(tab, id);
      else await tab.find(kind === 'test' ? '.self-test' : 'svg [data-handle]');
      await tab.saveScreenshot(id);
      // A picture never rests, and the other kinds are checked once each.
      if (kind !== 'picture' && hash === stops.find(([other]) => other === kind)[1])
        await tab.expectAccessible();
    });
}

/** Makes each gesture, answers each question, tries each experiment, and goes on until the lesson's ending. */
async function playLesson(tab: Tab): Promise<void> {
  await tab.find('.lesson-figure svg');
  async function advance(): Promise<boolean> {
    if (await tab.has('.lesson-summary')) return true;
    const controls = [
      '[data-gesture]:not([aria-disabled])',
      '[data-option]:enabled',
      '[data-frame=forward]',
    ];
    await tab.clickFirstOf(controls);
    return false;
  }
  await expect.poll(advance, { intervals: [300], timeout: 180_000 }).toBe(true);
}

async function playLevel(tab: Tab, id: string): Promise<void> {
  const { parseScenario, listMoves } = await loadNodeModel();
  const { scenario } = parseScenario(readFileSync(`public/labs/${id}.yaml`, 'utf8'));
  for (const [index, move] of listMoves(scenario.lab.solution).entries()) {
    await tab.find('.labs-workspace[data-busy="false"] .level[data-phase="turn"]');
    const handle = `.level svg [data-move="${move}"]`;
    await tab.find(`${handle}, .level svg [data-pick="${move}"]`);
    if (!(await tab.has(handle))) await tab.click(`.level svg [data-pick="${move}"]`);
    await tab.click(handle);
    // The film is not skipped: if it had just ended, the key would make the next move.
    await tab.find(`.level[data-moves="${index + 1}"]`);
  }
  await tab.find('.level[data-status="solved"]');
}

async function walkThroughPages(tab: Tab): Promise<void> {
  await test.step('home leads to a lesson', async () => {
    await tab.open('#/?lang=en');
    await tab.find('.home-live [data-handle]');
    await tab.saveScreenshot('home');
    await tab.click('.home-live .stage-tries a');
    await tab.find('.lesson-figure svg');
    await tab.find('.frame-footer .place', '1 of');
    await expect(async () => {
      await tab.click('[data-frame=forward]');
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

async function enterLine(tab: Tab, line: string): Promise<void> {
  await tab.find('[data-console="ready"]');
  await tab.click('[aria-label="Command line"]');
  await tab.press(line + ENTER);
}

async function tellCommand(tab: Tab): Promise<void> {
  await tab.open('#/s/two-nodes?lang=en');
  await enterLine(tab, 'kubectl create deployment web --image=nginx');
  await tab.find('.tty-entry', 'deployment.apps/web created');
  await tab.find('.steps-card', 'ReplicaSet');
  await tab.click('.steps-card button', 'The scheduler');
  await tab.find('.step-sentence', 'The scheduler');
  await tab.find('.steps-diff', 'nodeName');
  await tab.find('.board', 'NodeResourcesFit');
  await tab.expectAccessible();
  await tab.saveScreenshot('command');
  await tab.click('.story-marks > :last-child');
  await tab.find('.step-sentence', 'Ready');
  await tab.saveScreenshot('last-step');
}

async function editInVi(tab: Tab): Promise<void> {
  await test.step('vi saves a file', async () => {
    await tab.open('#/s/two-nodes?lang=en');
    await enterLine(tab, 'vi note.txt');
    await expect
      .poll(() => tab.evaluate('document.activeElement.shadowRoot?.activeElement?.className'))
      .toContain('cm-content');
    await tab.press(`ihello${ESCAPE}:wq${ENTER}`);
    await enterLine(tab, 'tr a-z A-Z < note.txt');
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
