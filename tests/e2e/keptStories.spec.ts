/** The stories, talk, gestures and progress of release 1.9.0 that only a page can show. */

import type { Page } from '@playwright/test';
import { parse } from 'yaml';
import { encodePayload } from '../../src/protocols/link/payload';
import { readRecorded, readRecordedText } from '../compat/recorded';
import { holdMotion, playUntil } from './support/fastClock';
import { expect, open, test } from './support/test';

const TITLE = 'Who leads <next>? 다음 리더';
const QUESTION = ['Is the fourth pod placed?', 'Surely', '아니요'];
const expected = readRecorded<Record<string, Record<string, unknown>>>('engine-22/expected.json');
const links = readRecorded<{ name: string; link: string }[]>('engine-22/links.json');
const findLink = (name: string) =>
  links.find((it) => it.name === name)?.link.replace(/&[chkw]=[^&]*/g, '') ?? '';
const getHandle = (page: Page, handle: string) => page.locator(`[data-handle="${handle}"]`).first();
const seek = (page: Page, at: number) => page.evaluate((to) => window.orrery?.seek({ at: to }), at);

async function openStill(page: Page, link: string): Promise<void> {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, link);
}

async function expectTexts(page: Page, ...texts: string[]): Promise<void> {
  for (const text of texts)
    await expect(page.getByText(text).filter({ visible: true }).first()).toBeVisible();
}

function readPosition(page: Page) {
  return page.evaluate(async () => {
    await window.orrery?.settled();
    const { scenario, at, branches } = Object(window.orrery?.snapshot());
    return { scenario, at, actions: branches.at(-1).actions };
  });
}

test("a story keeps the sender's words, and opens etcd", async ({ page }) => {
  await openStill(page, findLink('story'));
  await expectTexts(page, ...QUESTION);
  expect({ asks: await readPosition(page) }).toEqual(expected['page: a story and its words']);
  await holdMotion(page);
  await page.getByRole('button', { name: 'Surely' }).click();
  await playUntil(page, '.story-words', TITLE);
  await expectTexts(page, TITLE);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await seek(page, 26e6 - 1);
  await page.keyboard.press('ArrowRight');
  await expectTexts(page, 'Mind the term & the votes.');
  await expect(getHandle(page, 'cut/e3')).toBeVisible();
});

test('a story opens the other four components at their times', async ({ page }) => {
  await openStill(page, findLink('components'));
  for (const [at, handle] of [
    [43e6, 'leave/replicaSet'],
    [46e6, 'add-node'],
    [52e6, 'rule/authorization'],
    [61e6, 'add-machine'],
  ] as const) {
    await seek(page, at);
    await expect(getHandle(page, handle)).toBeVisible();
  }
  expect(await readPosition(page)).toEqual(expected['page: opened components']);
});

test('a talk keeps its story', async ({ page }) => {
  await openStill(page, `${readRecordedText('engine-22/talk.txt').trim()}/play`);
  await expect(page.locator('.story-words')).toContainText(TITLE);
  await seek(page, 22e6);
  await expectTexts(page, ...QUESTION);
  expect(await readPosition(page)).toEqual(expected['page: a talk with a story']);
});

test("both kinds of gesture lead on in a user's Korean lesson", async ({ page }) => {
  const lesson = parse(readRecordedText('engine-22/documents/gestures.yaml'));
  await openStill(page, `#/x/${await encodePayload(lesson)}?lang=ko`);
  await expectTexts(page, '플러그 두 개를 뽑으세요.');
  for (const member of ['e1', 'e2']) await page.locator(`[data-gesture="etcd/${member}"]`).click();
  await expectTexts(page, '멤버 하나만 남았어요.');
  await page.getByRole('button', { name: '하나 꽂기' }).click();
  await expectTexts(page, '둘이면 충분해요.');
  const { scenario } = await readPosition(page);
  expect({ scenario }).toEqual(expected['page: gestures in Korean']);
});

test("the course, a talk's draft and the first hour keep their progress", async ({
  cold: page,
}) => {
  const stored = readRecorded<{ localStorage: Record<string, string> }>('engine-22/storage.json');
  await page.addInitScript((entries) => {
    for (const [key, value] of entries) localStorage[key] ??= value;
  }, Object.entries(stored.localStorage));
  await openStill(page, '#/course/etcd');
  await expect(
    page.locator('a[href*="quorum-loss"][href*="s=two-members-stop"]').first(),
  ).toBeVisible();
  const kept = await page
    .locator('[data-stop].done a')
    .evaluateAll((all: HTMLAnchorElement[]) => all.map(({ hash }) => `done ${hash.split('?')[0]}`));
  await open(page, '#/talk');
  await expectTexts(page, TITLE);
  await open(page, '#/talk/first-hour');
  const hour = await page
    .locator('[data-slide-step][data-busy="false"]')
    .evaluate(({ dataset }) => `${dataset.slideId} ${dataset.slideStep}`);
  expect({ hour, kept }).toEqual(expected['page: stored progress']);
});
