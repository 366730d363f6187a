import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { nextTask } from '../../../../src/player/nextTask';
import type { RunInput, UserAction } from '../../../../src/scenario/format/types';
import { readDocument } from '../../../../src/scenario/read/readDocument';
import { setProgressListener } from '../../../../src/sim/base/kernel/progress';
import { SECOND } from '../../../../src/sim/base/kernel/time';
import { InProcessPlayer } from '../../../../src/worker/inProcessPlayer';
import type { OpenOptions, QueryName, RunView } from '../../../../src/worker/protocol/types';
import { createHistory } from '../../../support/components';

function createInput(actions: UserAction[] = [], extra: object = {}): RunInput {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'small', title: 'Small' },
    until: '40s',
    cluster: { etcd: { members: 1 }, nodes: [{ name: 'node-a' }] },
    ...extra,
  });
  if ('findings' in read) throw new Error(JSON.stringify(read.findings));
  return { scenario: read.scenario, seed: 1, actions };
}

const type = (command: string, seconds = 5): UserAction => ({
  at: seconds * SECOND,
  action: { do: 'kubectl', command },
});

async function open(input: RunInput, options: Partial<OpenOptions> = {}) {
  // Every slice seems to take as long as it should, so all have the same size on any machine.
  let now = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 8));
  onTestFinished(() => clock.mockRestore());
  const player = new InProcessPlayer();
  onTestFinished(() => player.close());
  const reports: RunView[] = [];
  const { run } = await player.open(
    input,
    {
      at: { at: 5 * SECOND },
      branch: 'A',
      otherBranches: {},
      breaks: [],
      computesOnDemand: true,
      omitsHiddenEvents: true,
      waitForTarget: true,
      ...options,
    },
    { onProgress: (view) => reports.push(view), onRestarted() {} },
  );
  const getLatest = () => reports.at(-1) ?? run;
  /** Returns the run once the player has nothing more to do. */
  async function rest(): Promise<RunView> {
    await player.query('compute', { until: 0 });
    return getLatest();
  }
  return { player, reports, getLatest, rest };
}

describe('a playground that is computed on demand', () => {
  test('stops a little after the cursor, and keeps the end that links know', async () => {
    const { rest } = await open(createInput([type('kubectl create cm a')]));
    const run = await rest();
    expect(run).toMatchObject({ isIdle: true, isComplete: false, end: { at: 45 * SECOND } });
    expect(run.computedUntil).toBeGreaterThan(7 * SECOND);
    expect(run.computedUntil).toBeLessThan(11 * SECOND);
  });

  test('keeps ahead of a cursor that moves, without being asked', async () => {
    const { player, getLatest, rest } = await open(createInput());
    const { computedUntil } = await rest();
    await player.seek({ at: computedUntil });
    await expect.poll(() => getLatest().computedUntil).toBeGreaterThan(computedUntil + 2 * SECOND);
  });

  test('goes as far as it is asked, and then gives the run that is computed at once', async () => {
    const input = createInput([type('kubectl create deployment web --image=nginx')]);
    const { player, getLatest } = await open(input, { branch: 'B', otherBranches: { A: [] } });
    await player.query('compute', { until: 20 * SECOND });
    expect(getLatest().isIdle).toBe(true);
    expect(getLatest().computedUntil).toBeGreaterThanOrEqual(20 * SECOND);
    const whole = new InProcessPlayer();
    await whole.load(input);
    expect(await player.query('traceHash', {})).toEqual(await whole.query('traceHash', {}));
    expect(getLatest()).toMatchObject({ isComplete: true });
    expect(getLatest().isIdle).toBeUndefined();
  });

  test('reaches a far target at which it was opened', async () => {
    const { rest } = await open(createInput(), { at: { at: 30 * SECOND } });
    expect((await rest()).computedUntil).toBeGreaterThan(30 * SECOND);
  });

  test.each<[QueryName, object]>([
    ['steps', {}],
    ['commandEnd', { tool: 'kubectl', within: 60 * SECOND }],
  ])('has reported what the query %s computed before it answers', async (name, request) => {
    const line = 'sleep 15; kubectl create cm a';
    const { player, getLatest, rest } = await open(createInput([type(line)]));
    await player.seek({ at: 5 * SECOND + 1 });
    await rest();
    expect(await player.query(name, request as never)).not.toBeNull();
    expect(getLatest().computedUntil).toBeGreaterThanOrEqual(20 * SECOND);
    expect(getLatest().isIdle).toBe(true);
  });

  test('reports a future that nobody waits for rarely, and a time that is asked for at once', async () => {
    const { player, reports, rest } = await open(createInput());
    await rest();
    reports.length = 0;
    await Promise.all([
      player.query('notes', { reason: 'role' }),
      player.query('compute', { until: 12 * SECOND }),
    ]);
    const [awaited, ...later] = reports.filter(({ computedUntil }) => computedUntil >= 12 * SECOND);
    expect(awaited?.computedUntil).toBeLessThan(15 * SECOND);
    expect(later.map(({ isComplete }) => isComplete).slice(-1)).toEqual([true]);
    expect(later.length).toBeLessThan(5);
  });

  test('is not computed further for charts that stop at the cursor', async () => {
    const { player, rest } = await open(createInput());
    await player.query('charts', { until: 5 * SECOND, hidesFuture: true });
    expect((await rest()).isComplete).toBe(false);
  });

  test('is computed whole for a view that shows its future', async () => {
    const { player, rest } = await open(createInput());
    await player.query('charts', { until: 5 * SECOND });
    expect((await rest()).isComplete).toBe(true);
  });
});

test.each<[string, RunInput, Partial<OpenOptions>]>([
  [
    'a timeline of its own',
    createInput([], { timeline: [{ at: '30s', do: 'kubectl', command: 'ls' }] }),
    {},
  ],
  ['a breakpoint', createInput(), { breaks: [{ kind: 'leader' }] }],
])('a run with %s is computed whole', async (_, input, options) => {
  const { rest } = await open(input, options);
  expect((await rest()).isComplete).toBe(true);
});

test('hidden events are reported only while they are asked for', async () => {
  const { player, getLatest } = await open(createInput());
  const { events } = await player.query('timeline', {});
  const visible = events.filter((event) => event.visible);
  expect(visible.length).toBeLessThan(events.length);
  expect(getLatest().timeline.events).toEqual(visible);
  await player.query('hiddenEvents', { areListed: true });
  expect(getLatest().timeline.events).toEqual(events);
  await player.query('hiddenEvents', { areListed: false });
  expect(getLatest().timeline.events).toEqual(visible);
});

describe('long work', () => {
  const commands = [
    type('kubectl create deployment web --image=nginx', 2),
    type('kubectl set image deployment/web nginx=nginx:1.91', 6),
    type('kubectl set env deployment/web A=b', 8),
  ];

  test.each<[string, QueryName, object]>([['another branch', 'missedActions', {}]])(
    'on %s lets other work run',
    async (_, name, request) => {
      const player = new InProcessPlayer();
      await player.load(createInput(commands));
      await player.seek('end');
      await player.query('problems', {});
      let [events, eventsInTask, mostInTask, isDone] = [0, 0, 0, false];
      setProgressListener(() => {
        events += 1;
        eventsInTask += 1;
      });
      onTestFinished(() => setProgressListener(null));
      const answer = player.query(name, request as never).finally(() => (isDone = true));
      for (; !isDone; eventsInTask = 0) {
        await nextTask();
        mostInTask = Math.max(mostInTask, eventsInTask);
      }
      expect(await answer).not.toBeNull();
      expect(events).toBeGreaterThan(500);
      expect(mostInTask).toBeLessThan(events * 0.75);
    },
  );

  test('on the search of "Why?" comes in slices, each with its progress', async () => {
    const player = new InProcessPlayer();
    await player.load(createInput(commands));
    await player.seek('end');
    let now = performance.now();
    const clock = vi.spyOn(performance, 'now').mockImplementation(() => (now += 20));
    onTestFinished(() => clock.mockRestore());
    const ask = () => player.query('whySearch', { subject: 'deployment/default/web' });
    const counts: number[] = [];
    let response = await ask();
    for (; response?.chain === null; response = await ask()) counts.push(response.progress.events);
    expect(new Set(counts).size).toBeGreaterThan(3);
    expect(response?.chain?.verdict).toBe('explained');
  });

  test('reports progress while it simulates, and while it only reads', async () => {
    await open(createInput());
    const history = createHistory(createInput());
    let reports = 0;
    setProgressListener(() => (reports += 1));
    onTestFinished(() => setProgressListener(null));
    history.extend(500);
    expect(reports).toBe(500);
    expect([...history.iterateEvents()]).toHaveLength(500);
    expect(reports).toBeGreaterThan(505);
  });
});
