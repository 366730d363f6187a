import { readdirSync, readFileSync } from 'node:fs';
import { act } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LEVEL_IDS } from '../../../../src/features/catalog/levelIds';
import CoursePage from '../../../../src/features/course/CoursePage';
import { Home } from '../../../../src/features/home/Home';
import { updatePlayedTalk } from '../../../../src/features/talk/playedTalks';
import { OrreryContext } from '../../../../src/hooks/useOrrery';
import type { CatalogEntry } from '../../../../src/store/services/library';
import { WAIT_OPTIONS } from '../../../support/mountApp';
import { openApp, type TestApp } from '../../../support/testApp';

// @vitest-environment happy-dom

let root: Root;
let container: HTMLElement;
let app: TestApp;

beforeEach(async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  container = document.createElement('div');
  document.body.append(container);
  root = createRoot(container);
  app = await openApp('#/');
});
afterEach(() => {
  act(() => root.unmount());
  container.remove();
  vi.unstubAllGlobals();
  localStorage.clear();
});

async function show(
  list: () => Promise<readonly CatalogEntry[]>,
  Page = CoursePage,
): Promise<void> {
  const library = { ...app.library, list };
  await act(async () =>
    root.render(
      <OrreryContext value={{ ...app, library }}>
        <Page />
      </OrreryContext>,
    ),
  );
}

async function press(name: string): Promise<void> {
  const button = [...container.querySelectorAll('button')].find(
    ({ textContent }) => textContent === name,
  );
  if (button === undefined) throw new Error(`there is no button ${name}`);
  await act(async () => button.click());
}

test('chapters without lessons are hidden, and the others are numbered from 1', async () => {
  await show(() => app.library.list());
  expect(
    [...container.querySelectorAll('.path-stop')].map(({ textContent }) => textContent),
  ).toEqual([expect.stringMatching(/^1etcd and Raft\d+ min2 lessons$/)]);
  expect(container.querySelector('.home-start')?.getAttribute('href')).toBe('#/s/first-election');
});

test('the index leads from a term to the step that introduces it', async () => {
  app = await openApp('#/course/terms', 'replicas-heal');
  await show(() => app.library.list());
  const findLink = () =>
    [...container.querySelectorAll('.term-group a')].find(
      ({ textContent }) => textContent === 'reconcile',
    ) ?? expect.fail('the term is not listed');
  const link = await vi.waitFor(findLink, WAIT_OPTIONS);
  expect(link.closest('section')?.querySelector('h4')?.textContent).toBe('kube-controller-manager');
  expect(link.getAttribute('href')).toBe('#/s/replicas-heal?s=pod-created');
});

test('a list that failed to load can be retried', async () => {
  let isOnline = false;
  await show(() => (isOnline ? app.library.list() : Promise.reject(new Error('no network'))));
  expect(container.querySelector('[role="alert"]')).not.toBeNull();
  isOnline = true;
  await press('Try again');
  expect(container.querySelector('[role="alert"]')).toBeNull();
  expect(container.querySelectorAll('.path-stop')).toHaveLength(1);
});

test.each([
  [null, 'Start', undefined],
  [{ chapter: 2 }, 'Continue', '#/talk/first-hour/3'],
  [{ chapter: 5, isFinished: true }, 'See what you found', undefined],
])('with the progress %j, the first hour offers "%s"', async (progress, label, currentPart) => {
  if (progress !== null) updatePlayedTalk('first-hour', progress);
  await show(() => app.library.list(), Home);
  expect(container.querySelector('.home-start')?.textContent).toContain(label);
  const current = container.querySelector('.hour-card [aria-current]');
  expect(current?.getAttribute('href')).toBe(currentPart);
});

test('the file names that the home page counts as levels are those of the levels', () => {
  const levels = readdirSync('public/labs')
    .filter((file) => /^ +takeover:/m.test(readFileSync(`public/labs/${file}`, 'utf8')))
    .map((file) => file.replace('.yaml', ''));
  expect(LEVEL_IDS.toSorted()).toEqual(levels.toSorted());
});
