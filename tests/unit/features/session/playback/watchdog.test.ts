import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import type { RunInput } from '../../../../../src/scenario/format/types';
import { MAX_LOADING_SILENCE_MS, MAX_SILENCE_MS } from '../../../../../src/worker/client/watchdog';
import { createPlayer } from '../../../../../src/worker/client/workerPlayer';
import { createHeartbeat, MAX_HEARTBEATS_PER_TASK } from '../../../../../src/worker/heartbeat';
import type { OpenOptions } from '../../../../../src/worker/protocol/types';
import type { WorkerRequest } from '../../../../../src/worker/protocol/wire';

beforeEach(() => void vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] }));
afterEach(() => {
  vi.restoreAllMocks();
  vi.useRealTimers();
});

/** A worker that says only what the test makes it say. */
class FakeWorker {
  readonly received: WorkerRequest[] = [];
  onmessage: ((event: { data: unknown }) => void) | null = null;
  postMessage = (request: WorkerRequest) => this.received.push(request);
  terminate() {}
  say = (data: object) => this.onmessage?.({ data });
  answerOpen(run: object) {
    const { id } = this.received.findLast(({ call }) => call === 'open') as WorkerRequest;
    const frame = { at: 7, eventCount: 3 };
    this.say({
      id,
      answer: { frame, run: { patch: { v: run } } },
    });
    return vi.advanceTimersByTimeAsync(0);
  }
}

function startOpening() {
  const workers: FakeWorker[] = [];
  const player = createPlayer(() => workers[workers.push(new FakeWorker()) - 1] as never);
  const listener = {
    onProgress: vi.fn(),
    onRestarted: vi.fn(),
    onFailed: vi.fn(),
    onSearch: vi.fn(),
  };
  void player.open({ actions: [] } as RunInput, {} as OpenOptions, listener);
  return { workers, worker: workers[0] as FakeWorker, player, listener };
}

async function open(run: object = { isComplete: true }) {
  const opening = startOpening();
  await opening.worker.answerOpen(run);
  return opening;
}

describe('a worker is kept', () => {
  test('as long as it reports progress, although it answers no ping', async () => {
    const { workers, worker, player } = await open();
    void player.seek('end');
    for (let i = 0; i < 50; i += 1) {
      vi.advanceTimersByTime(MAX_SILENCE_MS - 500);
      worker.say({ id: -1, isLoading: false });
    }
    expect(workers).toHaveLength(1);
  });

  test('while `orrery why` searches, whose progress ends if the worker dies', async () => {
    const { workers, worker, player, listener } = await open();
    void player.seek('end');
    for (const replays of [1, 2, 3]) {
      vi.advanceTimersByTime(MAX_SILENCE_MS - 500);
      worker.say({ id: -1, search: { replays } });
      expect(listener.onSearch).toHaveBeenLastCalledWith({ replays });
    }
    expect(workers).toHaveLength(1);
    vi.advanceTimersByTime(MAX_SILENCE_MS + 500);
    expect(listener.onSearch).toHaveBeenLastCalledWith(null);
  });

  test('while it starts, and while it says that it loads code', async () => {
    const { workers, worker, player } = startOpening();
    vi.advanceTimersByTime(MAX_LOADING_SILENCE_MS - 500);
    await worker.answerOpen({ isComplete: true });
    void player.seek('end');
    worker.say({ id: -1, isLoading: true });
    vi.advanceTimersByTime(MAX_LOADING_SILENCE_MS - 500);
    expect(workers).toHaveLength(1);
    vi.advanceTimersByTime(1_000);
    expect(workers).toHaveLength(2);
  });

  test.each([
    ['is suspended for an hour at a time', 3_600_000, 100 * 3_600_000],
    ['runs only every 120 ms', 120, 4 * MAX_SILENCE_MS],
  ])('while the page %s', async (_, gapMs, totalMs) => {
    const { setTimeout: setFakeTimeout } = globalThis;
    vi.spyOn(globalThis, 'setTimeout').mockImplementation((callback, delay = 0) =>
      setFakeTimeout(callback, Math.ceil(delay / gapMs) * gapMs),
    );
    const { workers, player } = await open();
    void player.seek('end');
    vi.advanceTimersByTime(totalMs);
    expect(workers).toHaveLength(1);
  });

  test.each([{ isComplete: true }, { isIdle: true }])(
    'and left alone with a run that %j',
    async (run) => {
      const { workers, worker } = await open(run);
      vi.advanceTimersByTime(10 * MAX_LOADING_SILENCE_MS);
      expect([workers.length, worker.received.length, vi.getTimerCount()]).toEqual([1, 1, 0]);
    },
  );
});

describe('a worker in an endless loop', () => {
  test('is replaced at the same position, and the new one gets the unanswered call', async () => {
    const { workers, worker, player, listener } = await open();
    const answer = player.query('event', { id: 1 });
    vi.advanceTimersByTime(MAX_SILENCE_MS + 100);
    expect(worker.received.map(({ call }) => call)).toEqual(['open', 'query', 'ping']);
    const replacement = workers[1] as FakeWorker;
    expect(replacement.received).toMatchObject([{ options: { at: { at: 7, eventCount: 3 } } }]);
    await replacement.answerOpen({ isComplete: true });
    expect(listener.onRestarted).toHaveBeenCalledOnce();
    replacement.say({ id: replacement.received[1]?.id, answer: 'the event' });
    expect(await answer).toBe('the event');
  });

  test('is noticed when it goes on with an idle run, although no call is waiting', async () => {
    const { workers, worker } = await open({ isIdle: true });
    vi.advanceTimersByTime(MAX_SILENCE_MS);
    worker.say({ id: 0, progress: { patch: { f: {}, x: ['isIdle'] } } });
    vi.advanceTimersByTime(MAX_SILENCE_MS + 100);
    expect(workers).toHaveLength(2);
  });

  test('is given up on after three replacements, and the listener is told', async () => {
    const { workers, listener } = await open({ isComplete: false });
    await vi.advanceTimersByTimeAsync(5 * MAX_LOADING_SILENCE_MS);
    expect(workers).toHaveLength(4);
    expect(listener.onFailed).toHaveBeenCalledExactlyOnceWith(
      new Error('the simulation does not respond'),
    );
    expect(vi.getTimerCount()).toBe(0);
  });
});

describe('heartbeats', () => {
  /** Works without yielding, so no timer fires. */
  function createWork() {
    let now = 0;
    vi.spyOn(performance, 'now').mockImplementation(() => now);
    const send = vi.fn();
    const onProgress = createHeartbeat(send);
    const work = (steps: number, stepMs: number) => {
      for (let i = 0; i < steps; i += 1) {
        now += stepMs;
        onProgress();
      }
    };
    return { send, work };
  }

  test('are sent four times a second, however many events that is', () => {
    const { send, work } = createWork();
    work(2_000, 1);
    expect(send).toHaveBeenCalledTimes(8);
  });

  test('end if work never yields, and go on once it has', () => {
    const { send, work } = createWork();
    work(2 * MAX_HEARTBEATS_PER_TASK, 250);
    expect(send).toHaveBeenCalledTimes(MAX_HEARTBEATS_PER_TASK);
    vi.advanceTimersByTime(1);
    work(1, 250);
    expect(send).toHaveBeenCalledTimes(MAX_HEARTBEATS_PER_TASK + 1);
  });
});

describe('a search that the user gives up', () => {
  const interruption = { at: 9, action: { do: 'interrupt' } } as const;
  const reopened = { call: 'open', input: { actions: [interruption] } };

  test('ends its worker, and the next one computes the run with Ctrl+C', async () => {
    const { workers, player, listener } = await open();
    player.abandonSearch(interruption);
    expect(workers[1].received).toMatchObject([reopened]);
    expect(listener.onSearch).toHaveBeenLastCalledWith(null);
    await workers[1].answerOpen({ isComplete: true });
    expect(listener.onProgress).toHaveBeenCalled();
    expect(listener.onRestarted).not.toHaveBeenCalled();
  });

  test('is not repeated by a run that was still opening', () => {
    const { workers, player } = startOpening();
    player.abandonSearch(interruption);
    expect(workers[1].received).toMatchObject([reopened]);
  });
});
