import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { getHistoryWriter } from '../../../src/store/historyWriter';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'performance'] }));
afterEach(() => void vi.useRealTimers());

/** A tab that rejects writes as Safari does. */
function openTab(limit = 100) {
  const location = { hash: '#start' };
  const tab = { location, earlier: [] as string[], times: [] as number[], rejected: 0 };
  const history = {
    state: null,
    replaceState(state: { isHuge?: true } | null, _title: string, hash = location.hash) {
      if (state?.isHuge) throw new DOMException('too large', 'QuotaExceededError');
      if (tab.times.filter((at) => performance.now() - at <= 30_000).length >= limit) {
        tab.rejected += 1;
        throw new DOMException('too often', 'SecurityError');
      }
      tab.times.push(performance.now());
      Object.assign(history, { state });
      location.hash = hash;
    },
    pushState(state: null, title: string, hash: string) {
      const left = location.hash;
      history.replaceState(state, title, hash);
      tab.earlier.push(left);
    },
  };
  return Object.assign(tab, { history, writer: getHistoryWriter({ location, history }) });
}

function openBusyTab() {
  const tab = openTab();
  for (let i = 1; i <= 200; i++) tab.writer.update(`#${i}`);
  return tab;
}

test.each([
  [['update'], 10],
  [['update'], 250],
  [['push'], 30],
  [['update', 'update', 'push', 'replace'], 10],
  [['update', 'push'], 200],
] as const)('%j every %i ms stays within the limit, and the last one arrives', (methods, gap) => {
  const tab = openTab();
  for (let i = 1; i <= 4_000; i++) {
    tab.writer[methods[i % methods.length] ?? 'update'](`#${i}`);
    vi.advanceTimersByTime(gap);
  }
  vi.advanceTimersByTime(1_000);
  expect([tab.rejected, tab.location.hash]).toEqual([0, '#4000']);
});

test('a waiting address can be read, and a change of state keeps it', () => {
  const { writer, location, history } = openBusyTab();
  writer.update(undefined, { returnTo: '#talk' });
  expect([location.hash, writer.hash, writer.state?.returnTo]).toEqual(['#35', '#200', '#talk']);
  vi.advanceTimersByTime(1_000);
  expect([location.hash, history.state]).toEqual(['#200', { returnTo: '#talk' }]);
});

test('a new entry does not wait for updates, and Back finds the last of them', () => {
  const { writer, location, earlier } = openBusyTab();
  writer.push('#next');
  expect([earlier, location.hash]).toEqual([['#200'], '#next']);
});

test('a waiting write does not overwrite a link that was followed', () => {
  const { location } = openBusyTab();
  location.hash = '#followed';
  vi.runAllTimers();
  expect(location.hash).toBe('#followed');
});

test('a rejected entry is added later, with its latest address', () => {
  const { writer, location, earlier } = openTab(1);
  writer.update('#first');
  writer.push('#next');
  writer.update('#touched');
  vi.runAllTimers();
  expect([earlier, location.hash]).toEqual([['#first'], '#touched']);
});

test('a state that is too large does not cost the address', () => {
  const { writer, location } = openTab();
  writer.update('#work', { isHuge: true });
  expect([location.hash, vi.getTimerCount()]).toEqual(['#work', 0]);
});
