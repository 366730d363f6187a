import { act } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { Home } from '../../src/app/gallery/Home';
import type { CatalogueEntry } from '../../src/store/services/library';
import { OrreryContext } from '../../src/ui/orrery';
import { stage, type TestStage } from './support/stage';

// @vitest-environment happy-dom

let root: Root;
let box: HTMLElement;
let on: TestStage;

beforeEach(async () => {
  vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
  box = document.createElement('div');
  document.body.append(box);
  root = createRoot(box);
  on = await stage('#/');
});
afterEach(() => {
  act(() => root.unmount());
  box.remove();
  vi.unstubAllGlobals();
});

async function show(list: () => Promise<readonly CatalogueEntry[]>): Promise<void> {
  const library = { ...on.library, list };
  await act(async () =>
    root.render(
      <OrreryContext value={{ ...on, library }}>
        <Home />
      </OrreryContext>,
    ),
  );
}

async function press(name: string): Promise<void> {
  const button = [...box.querySelectorAll('button')].find(
    ({ textContent }) => textContent === name,
  );
  if (button === undefined) throw new Error(`there is no button ${name}`);
  await act(async () => button.click());
}

test('chapters without lessons are not there, and the others are numbered from 1', async () => {
  await show(() => on.library.list());
  expect([...box.querySelectorAll('.path-stop')].map(({ textContent }) => textContent)).toEqual([
    expect.stringMatching(/^1One truth, several copies.*2 lessons, \d+ min$/),
  ]);
  expect(box.querySelector('.home-begin')?.getAttribute('href')).toBe('#/s/first-election');
});

test('a scenario that stands in no chapter can be reached', async () => {
  const [entry] = await on.library.list();
  if (entry === undefined) throw new Error('the library has lessons');
  const stranger = { ...entry, id: 'stranger', title: { en: 'A stranger', ko: '낯선 것' } };
  await show(async () => [entry, stranger]);
  await press('The study note');
  expect(box.querySelector('a[href="#/s/stranger"]')?.textContent).toBe('A stranger');
});

test('a list that could not be read can be asked for again', async () => {
  let isThere = false;
  await show(() => (isThere ? on.library.list() : Promise.reject(new Error('no network'))));
  expect(box.querySelector('[role="alert"]')).not.toBeNull();
  isThere = true;
  await press('Try again');
  expect(box.querySelector('[role="alert"]')).toBeNull();
  expect(box.querySelectorAll('.path-stop')).toHaveLength(1);
});
