import type { Page } from '@playwright/test';
import { encodePayload } from '../../src/protocols/link/link';
import { speedUpMotion } from './support/fastClock';
import { expect, open, test } from './support/test';

const WINDOWS = [
  { width: 1440, height: 800 },
  { width: 1366, height: 640 },
  { width: 1024, height: 768 },
  { width: 390, height: 664 },
];
const PART = { kind: 'lab', target: 'oncall-upgrade', minutes: 6 };

/** Resumes a talk whose lab was left two seconds after `commands`, one a second from 43 s on. */
async function resume(page: Page, revision: string, commands: readonly string[]): Promise<void> {
  const talk = `#/talk/${await encodePayload({ version: 1, title: 'On call', parts: [PART] })}/play`;
  const actions = await encodePayload(
    commands.map((command, i) => [i === 0 ? 43_000_000 : 1_000_000, 'kubectl', { command }]),
  );
  await open(page, `${talk}?lang=en`);
  await expect(page.locator('.guided-lab')).toHaveAttribute('data-phase', 'choosing');
  await page.evaluate(() => location.assign('#/course'));
  await expect(page.locator('.guided-lab')).toHaveCount(0);
  await page.evaluate(
    ([link, address = '']) => {
      const key = Object.keys(localStorage).find((name) => name.startsWith('orrery.played/')) ?? '';
      localStorage.setItem(key, JSON.stringify({ ...JSON.parse(localStorage[key]), link }));
      location.assign(address);
    },
    [
      `#/lab/oncall-upgrade?t=${44 + commands.length}s&seed=1&e=20&r=${revision}&a=${actions}`,
      talk,
    ],
  );
}

for (const { revision, commands, choiceCount } of [
  {
    revision: 'b0c15be7',
    commands: ['kubectl get nodes', 'kubectl uncordon node-a node-b'],
    choiceCount: 5,
  },
  {
    revision: '2aa82557',
    commands: ['kubectl uncordon node-a node-b node-c', 'kubectl get nodes'],
    choiceCount: 3,
  },
])
  test(`a resumed outage recovers, names its trial, and shows all ${choiceCount} choices`, async ({
    page,
  }) => {
    await speedUpMotion(page);
    await resume(page, revision, commands);
    const sentence = page.locator('[data-frame="sentence"] p');
    await expect(sentence).toContainText('A test on a copy of the cluster failed:');
    await expect(sentence).toHaveText(/^All users are served\./);
    const choices = page.locator('.frame-choices button');
    await expect(choices).toHaveCount(choiceCount);
    for (const size of WINDOWS) {
      await page.setViewportSize(size);
      await expect(choices.last()).toBeInViewport({ ratio: 0.99 });
      await expect(sentence).toBeInViewport({ ratio: 0.99 });
    }

    const back = page.getByRole('button', { name: 'Back', exact: true });
    await back.click();
    await expect(page.locator('[data-frame="output"]')).toContainText(commands[0] ?? '');
    await expect(page.locator('.guided-lab')).toHaveAttribute('data-phase', 'choosing');
    await back.click();
    await expect(sentence).toHaveText(/No user is served.*What do you do\?/s);
  });
