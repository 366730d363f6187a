import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Page } from '@playwright/test';
import { addBroker, BROKER_PATH } from '../../src/cli/start';
import { FIRST_HOUR, LECTURE_CUTS } from '../../src/features/talk/firstHour';
import { POLL, readActivity, Student, toSeconds } from './support/hour';
import { enableSaveData, expect, expectAccessible, open, test } from './support/test';

const STUDENTS = [
  { lang: 'en', width: 1366, height: 768 },
  { lang: 'ko', width: 390, height: 844 },
] as const;

const expectActivity = (page: Page, activity: string) =>
  expect.poll(() => readActivity(page), POLL).toBe(activity);

test.beforeEach(({ context }) => enableSaveData(context));

for (const { lang, ...size } of STUDENTS)
  test(`the whole hour in ${lang} at ${size.width}x${size.height} fits an hour, and never goes two minutes without a decision`, async ({
    cold: page,
  }) => {
    test.slow();
    page.setDefaultTimeout(30_000);
    await page.setViewportSize(size);
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await open(page, `${FIRST_HOUR.link}?lang=${lang}`);
    const student = new Student(page);
    while (await student.playActivity());

    const { counts, longestStretch } = student;
    const minutes = counts.map((count) => toSeconds(count) / 60);
    // The count is the test's report.
    console.table(
      counts.map((count, i) => ({
        ...count,
        animationSeconds: Math.round(count.animationSeconds),
        minutes: Number(minutes[i]?.toFixed(1)),
      })),
    );
    console.log(
      `Longest stretch without a decision: ${longestStretch.seconds} s, in ${longestStretch.where}`,
    );
    // The student has lost two levels once, and begun the outage with a restart.
    await expect(page.locator('.ending-mistakes')).toContainText('rollout restart');
    await expect(page.locator('.ending-mistakes')).toContainText('OutOfcpu');
    await expect(page.locator('.ending-lessons a')).toHaveCount(3);
    const keys = await page.evaluate(() => Object.keys(localStorage));
    expect(keys.filter((key) => key.startsWith('orrery.labs'))).toEqual([]);
    expect(minutes.reduce((sum, part) => sum + part)).toBeLessThanOrEqual(60);
    expect(longestStretch.seconds).toBeLessThan(120);
    if (lang === 'en')
      for (const [i, { minutes: listed }] of FIRST_HOUR.chapters.entries())
        expect(Math.abs((minutes[i] ?? 0) - listed), `part ${i + 1}`).toBeLessThan(1);
  });

test('a student shares a part, stops in a level, continues there, and goes on after losing it', async ({
  cold: page,
}) => {
  const level = page.locator('[data-busy="false"] .level');
  const readOwnWork = () =>
    page.evaluate(() =>
      Object.entries(localStorage).filter(([key]) => key.startsWith('orrery.labs')),
    );
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/lab/be-member-vote?seed=1&lang=en');
  await page.locator('[data-move="reject"]').click();
  await expect(level).toHaveAttribute('data-moves', '1');
  await open(page, `${FIRST_HOUR.link}/4`);
  await expectActivity(page, 'slide raft');
  const ownWork = await readOwnWork();
  expect(ownWork).not.toEqual([]);
  await page.keyboard.press('2');
  await expect(page.locator('.slide-result')).toContainText('half is not a majority');
  await expectAccessible(page);
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect(level).toHaveAttribute('data-moves', '0');
  await page.locator('[data-move="grant"]').click();
  await expect(page).toHaveURL(/&a=/);

  await page.getByText('Part 4 of 6').click();
  await expect(page.locator('[data-link]')).toHaveAttribute('data-link', /#\/talk\/first-hour\/4$/);
  await page.getByRole('button', { name: 'Stop, and continue later' }).click();
  await page.getByRole('button', { name: 'Stop', exact: true }).click();
  await page.reload();
  await page.locator('.home-hour').click();
  await expect(level).toHaveAttribute('data-moves', '1');
  await page.locator('[data-move="grant"]').click();
  await expect(level).toHaveAttribute('data-status', 'lost');
  await page.getByRole('button', { name: /^Let .* try/ }).click();
  await page.getByRole('button', { name: 'Continue' }).click();
  await expect.poll(() => readActivity(page), POLL).toMatch(/^slide/);
  expect(await readOwnWork()).toEqual(ownWork);

  await open(page, '#/talk/slide/ending');
  await expect(page.locator('.ending-mistakes summary')).toHaveText([
    /would four/,
    'Elect a leader',
  ]);
  await expectAccessible(page);
  await expect(page.locator('.ending-lessons a').nth(1)).toHaveAttribute(
    'href',
    '#/s/first-election',
  );
  await page.getByRole('link', { name: 'Take the next lesson' }).click();
  await expectActivity(page, 'lesson quorum-loss');
  await expect(page.locator('.talk-menu')).toHaveCount(0);
});

test('the 50-minute lecture is three clicks from home, and a clicker plays all of it', async ({
  cold: page,
}) => {
  test.slow();
  await page.setViewportSize({ width: 1024, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, '#/?lang=en');
  await page.getByRole('link', { name: 'For instructors' }).click();
  await page.locator(`a[href="${LECTURE_CUTS[0].link}"]`).click();
  await expect(page.locator('output')).toHaveText('50 min');
  const partCount = await page.locator('.talk-parts li').count();
  await page.getByRole('button', { name: 'Present', exact: true }).click();
  await expect(page.locator('html')).toHaveAttribute('data-clicker');
  await expectActivity(page, 'slide shop');

  // A press that has waited can leave the guide's last answer between two looks, so the page watches.
  const guide = await page.evaluateHandle(() => {
    const seen = { isFinished: false };
    new MutationObserver(() => {
      seen.isFinished ||=
        document.querySelector('.guide[data-part="7"] [data-state="answered"]') !== null;
    }).observe(document.body, { subtree: true, childList: true, attributeFilter: ['data-state'] });
    return seen;
  });
  const shown = new Set<string>();
  // The labs that were finished, and the two detours with PageUp: `undone` and `returned`.
  const results = new Set<string>();
  for (let activity = ''; activity !== 'slide ending'; activity = await readActivity(page)) {
    if (activity !== '' && !shown.has(activity)) {
      shown.add(activity);
      if (await guide.evaluate(({ isFinished }) => isFinished))
        results.add('lab control-plane-by-hand');
      await page.keyboard.press('.');
      await expect(page.locator('.blackout')).toBeVisible();
      await page.keyboard.press('.');
      await expect(page.locator('.blackout')).toHaveCount(0);
    }
    if (activity === 'lab be-member-vote' && !results.has('undone')) {
      for (const [key, moves] of [
        ['PageDown', '1'],
        ['PageUp', '0'],
      ] as const) {
        await page.locator('[data-busy="false"] .level').waitFor();
        await page.keyboard.press(key);
        await expect(page.locator('.level')).toHaveAttribute('data-moves', moves);
      }
      results.add('undone');
    }
    if (activity === 'slide scheduler' && !results.has('returned')) {
      await expect(async () => {
        await page.keyboard.press('PageUp');
        // `page.url()` can lag, and one press too many would undo the level's last move.
        expect(await page.evaluate(() => location.hash)).toContain('#/lab/be-controller-count');
      }).toPass({ intervals: [500] });
      await expect(page.locator('.level')).toHaveAttribute('data-status', 'solved');
      results.add('returned');
      continue;
    }
    const done = '.level[data-status="solved"], .labs-debrief';
    if (activity !== '' && (await page.locator(done).count()) > 0) results.add(activity);
    if (activity !== '') await page.keyboard.press('PageDown');
    await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 40)));
  }
  expect(shown.size + 1).toBe(partCount);
  expect([...results]).toEqual([
    'lab control-plane-by-hand',
    'lab be-controller-count',
    'returned',
    'lab be-scheduler-requests',
    'undone',
    'lab be-member-vote',
    'lab be-replica-cap',
    'lab oncall-upgrade',
  ]);
});

test('phones vote on a slide and on a move, the speaker has notes, and the clicker plays the vote', async ({
  cold: wall,
  context,
}) => {
  const server = createServer();
  const endBroker = await addBroker(server);
  await new Promise<void>((done) => server.listen(0, '127.0.0.1', done));
  const { port } = server.address() as AddressInfo;
  await wall.setViewportSize({ width: 1024, height: 768 });
  await open(wall, `${LECTURE_CUTS[1].link}?lang=en`);
  await wall.getByRole('button', { name: /^All of this is on one disk/ }).click();
  await expectActivity(wall, 'slide raft');
  await wall.keyboard.press('Shift+S');
  await wall.getByLabel('Address of an MQTT broker').fill(`ws://127.0.0.1:${port}${BROKER_PATH}`);
  await wall.keyboard.press('Enter');
  const join = await wall.locator('[data-join]').textContent();
  await wall.keyboard.press('Escape');
  const phone = await context.newPage();
  await phone.setViewportSize({ width: 390, height: 844 });
  await phone.goto(join ?? '');
  await phone.getByRole('button', { name: 'Follow', exact: true }).click();
  await phone.locator('[data-option="1"]').click();
  await expect(wall.locator('.class-count')).toHaveText('1 of 1 have answered');
  await expect(phone.locator('.slide-result')).toBeEmpty();

  const opening = context.waitForEvent('page');
  await wall.keyboard.press('s');
  const speaker = await opening;
  await expect(speaker.locator('.speaker-notes')).toContainText('their majorities');
  await expect(speaker.locator('.vote[data-right="true"]')).toContainText('Still one');
  await expect(speaker.frameLocator('iframe').locator('.slide-story')).toContainText('Raft');
  await expect(speaker.locator('html')).toHaveAttribute('data-clicker');
  await speaker.keyboard.press('PageDown');
  await expect(wall.locator('.slide-result')).toContainText('half is not a majority');
  await expect(phone.locator('.slide-result')).toContainText('three or five');
  await speaker.close();

  await wall.keyboard.press('PageDown');
  // The real member would grant this vote.
  await expect(wall.locator('.level')).toHaveAttribute('data-moves', '0');
  await phone.locator('[data-move="reject"]').click();
  await expect(wall.locator('.class-count')).toHaveText('1 of 1 have answered');
  await wall.keyboard.press('PageDown');
  await expect(wall.locator('.level-moves')).toContainText('reject e1');
  await phone.close();
  await endBroker();
  server.close();
});
