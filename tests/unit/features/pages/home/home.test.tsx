import { act } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import CoursePage from '../../../../../src/features/pages/course/CoursePage';
import TermIndex from '../../../../../src/features/pages/notes/TermIndex';
import { OrreryContext } from '../../../../../src/hooks/useOrrery';
import type { CatalogEntry } from '../../../../../src/store/services/library';
import { WAIT_OPTIONS } from '../../../../support/mountApp';
import { openApp, type TestApp } from '../../../../support/testApp';

// @vitest-environment happy-dom

let root: Root;
let container: HTMLElement;
let app: TestApp;

beforeEach(async () => {
  localStorage.clear();
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  container = document.createElement('div');
  document.body.append(container);
  vi.stubGlobal('fetch', () => new Promise(() => {}));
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

test('chapters without lessons are hidden', async () => {
  await show(() => app.library.list());
  expect(
    [...container.querySelectorAll('.path-stop')].map(({ textContent }) => textContent),
  ).toEqual(['The first hour53 min', expect.stringMatching(/^etcd and Raft\d+ min$/)]);
  expect(container.querySelector('.home-start')?.getAttribute('href')).toBe('#/talk/first-hour');
});

test('the index leads from a term to the step that introduces it', async () => {
  app = await openApp('#/notes/terms', 'replicas-heal');
  await show(() => app.library.list(), TermIndex);
  const findLink = () =>
    [...container.querySelectorAll('.term-group a')].find(
      ({ textContent }) => textContent === 'reconcile',
    ) ?? expect.fail('the term is not listed');
  const link = await vi.waitFor(findLink, WAIT_OPTIONS);
  expect(link.closest('section')?.querySelector('h3')?.textContent).toBe('kube-controller-manager');
  expect(link.getAttribute('href')).toBe('#/s/replicas-heal?s=pod-created');
});

test('a list that failed to load can be retried', async () => {
  let isOnline = false;
  await show(() => (isOnline ? app.library.list() : Promise.reject(new Error('no network'))));
  expect(container.querySelector('[role="alert"]')).not.toBeNull();
  isOnline = true;
  await press('Try again');
  expect(container.querySelector('[role="alert"]')).toBeNull();
  expect(container.querySelectorAll('.path-stop')).toHaveLength(2);
});
