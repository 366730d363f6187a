import { expect, test } from 'vitest';
import { showLabStage } from '../../../src/store/actions/navigation';
import { createNestedStore } from '../../../src/store/nestedStore';
import { changeView, createOrreryStore, type State, select } from '../../../src/store/store';
import { LAB_PAGE_KEYS } from '../../../src/store/view';
import { partial } from '../../support/partial';

function createStores() {
  const page = createOrreryStore({ lang: 'ko', dock: 'inspect' });
  const lab = createNestedStore(page, LAB_PAGE_KEYS);
  const updates: (readonly [State, State])[] = [];
  lab.subscribe((state, before) => updates.push([state, before]));
  return { page, lab, updates };
}

test("a lab has the page's settings, and a dock of its own", () => {
  const { page, lab, updates } = createStores();
  expect(lab.getState().view).toMatchObject({ lang: 'ko', dock: null });
  changeView(page, { dock: 'why' });
  changeView(page, { theme: 'dark' });
  expect(updates.flat().map(({ view }) => view.theme)).toEqual(['dark', 'light']);
});

test('a change in the lab sets the setting in the page, and is one update in the lab', () => {
  const { page, lab, updates } = createStores();
  changeView(lab, { pace: 'real', dock: 'terminal' });
  expect(page.getState().view).toMatchObject({ pace: 'real', dock: 'inspect' });
  expect(updates).toMatchObject([
    [{ view: { pace: 'real', dock: 'terminal' } }, { view: { pace: 'steps', dock: null } }],
  ]);
});

test("the lab's run does not reach the page, and its view keeps its identity", () => {
  const { page, lab } = createStores();
  const [pageBefore, { view }] = [page.getState(), lab.getState()];
  select(lab, { kind: 'entity', id: 'etcd/e1' });
  expect(page.getState()).toBe(pageBefore);
  expect(lab.getState().view).toBe(view);
});

test("opening the next lab resets its view, but not the page's settings", () => {
  const { page, lab } = createStores();
  changeView(lab, { tableView: true, presenting: 'dark' });
  showLabStage(lab, partial({ page: 'stage' }), { rate: 1, dock: null });
  expect(lab.getState().view.tableView).toBe(false);
  expect(page.getState().view).toMatchObject({ lang: 'ko', presenting: 'dark' });
});
