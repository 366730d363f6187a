import { act } from 'react';
import { createRoot, type Root } from 'react-dom/client';
import { renderToStaticMarkup } from 'react-dom/server';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import {
  StorePanel,
  type StorePanelProps,
} from '../../../../../src/views/etcd/keyspace/StorePanel';
import { EMPTY_VIEW, ETCD_VIEW, LAGGING_VIEW } from './worlds';

// @vitest-environment happy-dom

const createProps = (overrides: Partial<StorePanelProps> = {}): StorePanelProps => ({
  view: ETCD_VIEW,
  position: { member: null, revision: null },
  onPositionChange: () => {},
  run: 'A',
  scale: 1,
  queryKey: async () => ({
    current: {
      key: '/config/mode',
      value: 'black',
      size: 5,
      create: 6,
      mod: 12,
      version: 3,
      lease: 0,
      isWhole: true,
    },
    versions: [
      { key: '/config/mode', value: 'black', size: 5, create: 6, mod: 12, version: 3, lease: 0 },
      { key: '/config/mode', value: 'blue', size: 4, create: 6, mod: 6, version: 1, lease: 0 },
    ],
  }),
  toYaml: async () => '',
  onGoTo: async () => true,
  onWrite: null,
  now: 10_000_000,
  selection: null,
  onSelect: () => {},
  lang: 'en',
  variant: 'study',
  tableView: false,
  width: 720,
  ...overrides,
});
const render = (overrides: Partial<StorePanelProps> = {}) =>
  renderToStaticMarkup(<StorePanel {...createProps(overrides)} />);
/** Strips the tags, leaving the visible text. */
const optionalNames = (html: string) => html.replaceAll(/<[^>]+>/g, ' ').replaceAll(/\s+/g, ' ');

describe("the panel's text", () => {
  test("names the member, each member's revision, and the database size", () => {
    const text = optionalNames(render());
    expect(text).toContain('e2 at revision 12');
    expect(text).toContain('e3 Revision 9 3 behind');
    expect(text).toContain('21 kB of 8.4 MB (0.3 %)');
    expect(text).toContain('7b 60 s 60 s (e2) /leases/scheduler');
  });

  test("says the same in Korean, and leaves etcd's errors untranslated", () => {
    const view = {
      ...ETCD_VIEW,
      revision: 3,
      keys: [],
      error: 'etcdserver: mvcc: required revision has been compacted',
    };
    const text = optionalNames(render({ lang: 'ko', view }));
    expect(text).toContain('etcdserver: mvcc: required revision has been compacted');
    expect(text).toContain('리비전 5 이전은 컴팩션으로');
    expect(text).not.toMatch(/behind|Leases|Transactions|newest/);
  });

  test('highlights the transaction branch that was taken and dims the other', () => {
    const html = render();
    expect(html).toMatch(/class="etcd-box taken" data-branch="success" data-taken="true"/);
    expect(html).toMatch(/class="etcd-box receded" data-branch="failure" data-taken="false"/);
  });

  test('says what raises the alarm and what it means', () => {
    const stores = ETCD_VIEW.stores.map((store) => ({
      ...store,
      alarms: ['e1'],
      size: store.quota,
    }));
    const text = optionalNames(render({ view: { ...ETCD_VIEW, stores } }));
    expect(text).toContain('alarm:NOSPACE raised by e1');
    expect(text).toContain('etcdserver: mvcc: database space exceeded');
    expect(text).toContain('(100 %)');
  });

  test("shows a lagging member's error for a revision that it does not have", () => {
    const error = 'etcdserver: mvcc: required revision is a future revision';
    const text = optionalNames(
      render({ view: { ...LAGGING_VIEW, revision: 12, keys: [], error } }),
    );
    expect(text).toContain(error);
    expect(text).toContain('e3 has applied up to revision 9');
  });

  test('says when the run has no etcd, and when the store is still loading', () => {
    expect(optionalNames(render({ view: null }))).toContain('This run has no etcd.');
    expect(optionalNames(render({ view: undefined }))).toContain('Reading the store');
  });

  test('explains an empty store, with a write button when writing is possible', () => {
    const text = optionalNames(render({ view: EMPTY_VIEW, onWrite: () => {} }));
    expect(text).toContain('No key yet.');
    expect(text).toContain('Write a key');
    expect(optionalNames(render({ view: EMPTY_VIEW }))).not.toContain('Write a key');
  });
});

describe('the mounted panel', () => {
  let root: Root;
  let container: HTMLElement;
  beforeEach(() => {
    vi.stubGlobal('IS_REACT_ACT_ENVIRONMENT', true);
    container = document.createElement('div');
    document.body.append(container);
    root = createRoot(container);
  });
  afterEach(() => {
    act(() => root.unmount());
    container.remove();
  });
  const show = (overrides: Partial<StorePanelProps> = {}) =>
    act(async () => root.render(<StorePanel {...createProps(overrides)} />));
  const press = (element: Element | null, key: string) =>
    act(async () => {
      element?.dispatchEvent(
        new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }),
      );
    });

  test.each([
    ['ArrowLeft', 11],
    ['PageDown', 11],
    ['Home', 1],
  ])('%s moves the slider to revision %i', async (key, revision) => {
    const onPlace = vi.fn();
    await show({ onPositionChange: onPlace });
    await press(container.querySelector('input[type="range"]'), key);
    expect(onPlace).toHaveBeenCalledWith({ member: 'e2', revision });
  });

  test('End goes to the newest revision and follows it', async () => {
    const onPlace = vi.fn();
    await show({ onPositionChange: onPlace, view: { ...ETCD_VIEW, revision: 7 } });
    await press(container.querySelector('input[type="range"]'), 'End');
    expect(onPlace).toHaveBeenCalledWith({ member: 'e2', revision: null });
  });

  test('clicking a revision goes to it, and clicking a watch selects its event', async () => {
    const [onPlace, onSelect] = [vi.fn(), vi.fn()];
    await show({ onPositionChange: onPlace, onSelect });
    const click = (id: string) =>
      act(async () => {
        container
          .querySelector(`[data-entity="${id}"] .body`)
          ?.dispatchEvent(new MouseEvent('click', { bubbles: true }));
      });
    await click('revision/8');
    expect(onPlace).toHaveBeenCalledWith({ member: 'e2', revision: 8 });
    await click('watch/client/c2#1');
    expect(onSelect).toHaveBeenCalledWith('event/380');
  });

  test('the tree has one Tab stop, and arrow keys open, close and move', async () => {
    await show();
    const stops = () => [...container.querySelectorAll('[role="treeitem"][tabindex="0"]')];
    expect(stops()).toHaveLength(1);
    const folder = container.querySelector('[data-path="/registry/pods/default/"]');
    await act(async () => (folder as HTMLElement).focus());
    await press(folder, 'ArrowLeft');
    expect(folder?.getAttribute('aria-expanded')).toBe('false');
    expect(container.querySelector('[data-path="/registry/pods/default/db"]')).toBeNull();
    await press(folder, 'ArrowRight');
    await press(folder, 'ArrowDown');
    expect(document.activeElement?.getAttribute('data-path')).toBe('/registry/pods/default/db');
    await press(document.activeElement, 'Enter');
    expect(container.querySelector('.etcd-key')?.getAttribute('data-key')).toBe(
      '/registry/pods/default/db',
    );
    await press(document.activeElement, 'ArrowLeft');
    expect(document.activeElement).toBe(folder);
  });

  test('the value comes with its revisions, and with its bytes on demand', async () => {
    await show();
    const text = optionalNames(container.querySelector('.etcd-key')?.innerHTML ?? '');
    expect(text).toContain('create_revision 6 mod_revision 12 version 3 lease 0');
    const hex = [...container.querySelectorAll('.etcd-forms button')].find(
      ({ textContent }) => textContent === 'hex',
    );
    await act(async () => (hex as HTMLElement).click());
    expect(container.querySelector('.etcd-value pre')?.textContent).toContain('62 6c 61 63 6b');
  });

  test('where a revision has no event, it says so', async () => {
    await show({ onGoTo: async () => false });
    const goTo = [...container.querySelectorAll('button')].find(
      ({ textContent }) => textContent === 'go to its event',
    );
    await act(async () => goTo?.click());
    expect(container.querySelector('.etcd-position')?.textContent).toContain(
      'no event of this run',
    );
  });
});
