import { act } from 'react';
import { afterEach, describe, expect, test, vi } from 'vitest';
import { useAsync } from '../../../src/hooks/useAsync';
import { useRunQuery } from '../../../src/hooks/useRunQuery';
import { showLinkedPage } from '../../../src/store/actions/navigation';
import { requestRun } from '../../../src/store/actions/request';
import { closeRun, extendLiveRun, showRequestedRun } from '../../../src/store/actions/run';
import { INITIAL_BRANCHES } from '../../../src/store/branches';
import { EMPTY_INSTANT } from '../../../src/store/instant';
import { LOADING_PLAYBACK } from '../../../src/store/playback';
import { renderHook } from '../../support/renderAlone';

// @vitest-environment happy-dom

afterEach(() => {
  vi.useRealTimers();
  vi.restoreAllMocks();
});

/** Renders the hook over a worker whose answers the test gives, in any order. */
function renderQuery(options = {}) {
  vi.useFakeTimers();
  const calls = [];
  const query = (_name, request) =>
    new Promise((resolve, reject) => calls.push({ request, resolve, reject }));
  const { store, read, update } = renderHook(
    (id) => useRunQuery('event', id === null ? null : { id }, options),
    null,
    { session: { query } },
  );
  const change = async (work) => {
    await act(async () => work());
    await act(async () => vi.advanceTimersByTime(60));
  };
  const input = { scenario: { id: 'same' }, seed: 1, actions: [{}] };
  const place = { page: 'stage' };
  return {
    store,
    calls,
    read,
    change,
    ask: (id) => change(() => update(id)),
    answer: (index, value) => change(() => calls[index].resolve(value)),
    fail: (index, message) => change(() => calls[index].reject(new Error(message))),
    seek: (eventCount) =>
      change(() => store.setState({ instant: { ...EMPTY_INSTANT, eventCount } })),
    followLink: () => change(() => showLinkedPage(store, { place, view: {}, loadsRun: true })),
    loadRun: () =>
      change(() => {
        requestRun(store, { input, branches: INITIAL_BRANCHES, change: { kind: 'end' } }, 'start');
        const frame = { ...EMPTY_INSTANT, changed: [] };
        showRequestedRun(store, { run: {}, frame, isTargetPending: false });
      }),
  };
}

describe('useRunQuery', () => {
  test.each([{}, { keepsPrevious: true }, { intervalMs: 0 }, { position: null }])(
    "a second link with as many actions never shows the first one's answer, with %o",
    async (options) => {
      const page = renderQuery(options);
      await page.loadRun();
      await page.ask(7);
      await page.answer(0, 'red');
      expect(page.read().data).toBe('red');
      await page.followLink();
      await page.loadRun();
      expect(page.read()).toMatchObject({ data: undefined, isStale: true });
      await page.answer(1, 'green');
      expect(page.read()).toMatchObject({ data: 'green', isStale: false });
    },
  );

  test('a late answer of the run before neither delays nor replaces that of the open run', async () => {
    const page = renderQuery({ intervalMs: 0 });
    await page.ask(7);
    await page.followLink();
    await page.loadRun();
    await page.answer(1, 'green');
    await page.seek(1);
    await page.answer(0, 'red');
    expect(page.read().data).toBe('green');
  });

  test('nothing is asked while a run loads, or without a run', async () => {
    const page = renderQuery();
    await page.change(() => page.store.setState({ playback: LOADING_PLAYBACK }));
    await page.ask(7);
    await page.change(() => closeRun(page.store));
    expect(page.calls).toHaveLength(0);
    await page.loadRun();
    expect(page.calls).toHaveLength(1);
  });

  test('a kept answer outlasts an action as stale, and names its request', async () => {
    const page = renderQuery({ keepsPrevious: true });
    await page.ask(7);
    await page.answer(0, 'before');
    await page.loadRun();
    await page.ask(8);
    expect(page.read()).toMatchObject({ data: 'before', request: { id: 7 }, isStale: true });
    await page.change(() => closeRun(page.store));
    expect(page.read().data).toBeUndefined();
  });

  test('one query is in flight, and only the latest question follows it', async () => {
    const page = renderQuery({ intervalMs: 0 });
    for (const id of [1, 2, 3]) await page.ask(id);
    await page.answer(0, 'first');
    await page.ask(3);
    expect(page.calls.map(({ request }) => request.id)).toEqual([1, 3]);
  });

  test('queries keep their interval while the cursor moves', async () => {
    const page = renderQuery({ intervalMs: 200 });
    await page.ask(7);
    await page.answer(0, 'first');
    await page.seek(1);
    expect(page.calls).toHaveLength(1);
    await page.seek(2);
    expect(page.calls).toHaveLength(2);
  });

  test('an answer during which the cursor moved is not taken for its first position', async () => {
    const page = renderQuery();
    await page.ask(7);
    await page.seek(1);
    await act(async () => page.calls[0].resolve('perhaps of event 1'));
    await page.seek(0);
    expect(page.read().data).toBeUndefined();
    expect(page.calls).toHaveLength(2);
  });

  test('a late answer does not replace the one for the request that the user went back to', async () => {
    const page = renderQuery({ intervalMs: 0 });
    await page.ask(7);
    await page.answer(0, 'seven');
    await page.ask(8);
    await page.ask(7);
    await page.answer(1, 'eight');
    expect(page.read()).toMatchObject({ data: 'seven', isStale: false });
  });

  test('a live run is asked again when it gets an action, but not when only its time passes', async () => {
    const page = renderQuery();
    await page.loadRun();
    await page.ask(7);
    await page.answer(0, 'before');
    await page.change(() => extendLiveRun(page.store, [], 5));
    expect(page.read().data).toBe('before');
    await page.change(() => extendLiveRun(page.store, [{ at: 6 }], 6));
    expect(page.read().data).toBeUndefined();
    expect(page.calls).toHaveLength(2);
  });

  test('a question that ignores actions is not asked again after one', async () => {
    const page = renderQuery({ ignoresActions: true, position: null });
    await page.loadRun();
    await page.ask(7);
    await page.answer(0, 'level');
    await page.loadRun();
    expect(page.read()).toMatchObject({ data: 'level', isStale: false });
    expect(page.calls).toHaveLength(1);
  });

  test('a failure is returned and logged once, but a superseded query is no failure', async () => {
    const log = vi.spyOn(console, 'error').mockImplementation(() => {});
    const page = renderQuery();
    await page.ask(7);
    await page.fail(0, 'another run was opened');
    expect(page.read().error).toBeNull();
    await page.loadRun();
    await page.fail(1, 'no such event');
    expect(page.read().error.message).toBe('no such event');
    expect(log.mock.calls).toEqual([[page.read().error]]);
    expect(page.calls).toHaveLength(2);
  });
});

describe('useAsync', () => {
  function renderLoads(options) {
    const loads = {};
    const load = (name, signal) =>
      new Promise((resolve, reject) => {
        loads[name] = { signal, resolve, reject };
      });
    const hook = renderHook(
      (name) => useAsync((signal) => load(name, signal), [name], options),
      'a',
    );
    return { loads, ...hook };
  }

  test('a result that arrives late is dropped, and its signal is aborted', async () => {
    const { loads, read, update } = renderLoads();
    update('b');
    await act(async () => loads.b.resolve('B'));
    await act(async () => loads.a.resolve('A'));
    expect(read()).toEqual({ data: 'B', error: null, isStale: false });
    expect([loads.a.signal.aborted, loads.b.signal.aborted]).toEqual([true, false]);
  });

  test('an error that the caller shows is not logged as well', async () => {
    const log = vi.spyOn(console, 'error').mockImplementation(() => {});
    const { loads, read } = renderLoads({ showsError: true });
    await act(async () => loads.a.reject(new Error('broken')));
    expect(read().error.message).toBe('broken');
    expect(log).not.toHaveBeenCalled();
  });

  test.each([
    [false, undefined],
    [true, 'A'],
  ])(
    'with keepsPrevious %s, %s is shown during and after a failed load',
    async (keepsPrevious, data) => {
      const log = vi.spyOn(console, 'error').mockImplementation(() => {});
      const { loads, read, update } = renderLoads({ keepsPrevious });
      await act(async () => loads.a.resolve('A'));
      update('b');
      expect(read()).toEqual({ data, error: null, isStale: true });
      await act(async () => loads.b.reject('broken'));
      expect(read()).toEqual({ data, error: new Error('broken'), isStale: true });
      expect(log).toHaveBeenCalledExactlyOnceWith('broken');
    },
  );
});
