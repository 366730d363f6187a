import { beforeAll, describe, expect, it, vi } from 'vitest';
import { EVENTS_PER_PAGE, EventPages } from '../../../src/player/eventPages';
import { History } from '../../../src/player/history';
import { DEFAULT_RUN_LIMITS, getRetention } from '../../../src/player/runLimits';
import type { RunInput } from '../../../src/scenario/format/types';
import { readDocument } from '../../../src/scenario/read/readDocument';
import { InProcessPlayer } from '../../../src/worker/inProcessPlayer';
import type { Queries, QueryName, RunView, SeekTarget } from '../../../src/worker/protocol/types';
import { compareWithBranch } from '../../support/comparedPlayer';
import { NIGHTLY } from '../../support/nightly';

const MINUTE = 60_000_000;

function createInput(cluster: object, timeline: readonly object[]): RunInput {
  const metadata = { name: 'long', title: 'long' };
  const head = { apiVersion: 'orrery/v1', kind: 'Scenario', metadata };
  const read = readDocument({ ...head, until: '70m', cluster, timeline });
  if (!('scenario' in read)) throw new Error(JSON.stringify(read));
  return { scenario: read.scenario, seed: 1, actions: [] };
}

/** Creates one player that keeps the whole run and one that evicts all it can. */
function createPlayerPair() {
  const whole = new InProcessPlayer({
    ...DEFAULT_RUN_LIMITS,
    longRunBytes: Number.POSITIVE_INFINITY,
  });
  const long = new InProcessPlayer({ ...DEFAULT_RUN_LIMITS, longRunBytes: 0, retainedBytes: 1 });
  return {
    whole,
    long,
    async load(input: RunInput) {
      await whole.load(input);
      await long.load(input);
    },
    async seek(to: SeekTarget) {
      const frame = await long.seek(to);
      expect(frame).toEqual(await whole.seek(to));
      return frame;
    },
    async ask<Q extends QueryName>(name: Q, ask: Queries[Q]['request']) {
      const answer = await long.query(name, ask);
      expect(answer).toEqual(await whole.query(name, ask));
      return answer;
    },
  };
}

describe('a run that is too long to keep in memory', () => {
  const input = createInput(
    {
      etcd: { members: 3, heartbeat: '1s', election: '10s' },
      clients: [{ name: 'c', member: 'e1', loop: 'open', every: '5s' }],
    },
    [
      {
        at: '5m',
        do: 'partition',
        groups: [['e1'], ['e2', 'e3']],
      },
      { at: '6m', do: 'heal' },
    ],
  );
  const { whole, long, load, seek, ask } = createPlayerPair();
  let countReplays = () => 0;
  beforeAll(async () => {
    const recompute = vi.spyOn(History.prototype as never as { recompute(): void }, 'recompute');
    countReplays = () => recompute.mock.calls.length;
    await load(input);
    return () => recompute.mockRestore();
  });

  it('recomputes what it evicted, with the same result', async () => {
    expect(countReplays()).toBe(0);
    await seek({ at: 35 * MINUTE });
    expect(countReplays()).toBeGreaterThan(0);
    for (const to of ['next', 'previous', 'previousRaw', { at: 5.5 * MINUTE }] as const) {
      await seek(to);
      await ask('fingerprint', {});
    }
  });

  it('has full detail around the cursor, and reports that range', async () => {
    const { at } = await seek({ at: 30 * MINUTE });
    const [partial, all] = [await long.query('timeline', {}), await whole.query('timeline', {})];
    const { from = 0, to = 0 } = partial.detailed ?? {};
    expect([from < at, at < to, to < partial.end]).toEqual([true, true, true]);
    const near = ({ events }: typeof all) =>
      events.filter((event) => event.visible && event.at > from && event.at < to);
    expect(near(partial)).toEqual(near(all));
    expect(partial.events.length).toBeLessThan(
      all.events.filter((event) => event.visible).length / 2,
    );
    const getUserEvents = ({ events }: typeof all) =>
      events.filter(({ shape }) => shape === 'user');
    expect(getUserEvents(all)).not.toEqual([]);
    expect(getUserEvents(partial)).toEqual(getUserEvents(all));
  });

  it('yields to other queries while answering one about the whole run', async () => {
    const order: string[] = [];
    const notes = ask('notes', { reason: 'answer' }).finally(() => order.push('notes'));
    await ask('event', { id: 0 }).finally(() => order.push('event'));
    expect((await notes).length).toBeGreaterThan(800);
    expect(order).toEqual(['event', 'notes']);
  });

  it('finds the same breakpoints and transitions', NIGHTLY, async () => {
    await seek('end');
    expect(await ask('breaks', { specs: [{ kind: 'leader' }] })).not.toEqual([]);
    await ask('chart', { entity: 'etcd/e1' });
    const breaks = [{ kind: 'failed' }] as const;
    let last: RunView | null = null;
    const listener = { onProgress: (run: RunView) => (last = run), onRestarted: () => {} };
    last = (
      await long.open(input, { at: 'start', branch: 'A', otherBranches: {}, breaks }, listener)
    ).run;
    await expect.poll(() => last?.isComplete, { timeout: 60_000 }).toBe(true);
    expect(last.breakpoints).toEqual(await whole.query('breaks', { specs: breaks }));
    expect(last.breakpoints).not.toEqual([]);
  });

  it('notifies the page when a seek brings other events into the timeline', async () => {
    const updates: RunView[] = [];
    const listener = { onProgress: (run: RunView) => updates.push(run), onRestarted: () => {} };
    await long.open(input, { at: 'start', branch: 'A', otherBranches: {}, breaks: [] }, listener);
    await long.seek({ at: 50 * MINUTE });
    expect(updates.at(-1)?.timeline.detailed?.to).toBeGreaterThan(50 * MINUTE);
  });

  it('answers a far seek after replaying one page, and lists the events around it later', async () => {
    const updates: RunView[] = [];
    const listener = { onProgress: (run: RunView) => updates.push(run), onRestarted: () => {} };
    const { long: player } = createPlayerPair();
    await player.load(input);
    await player.open(input, { at: 'start', branch: 'A', otherBranches: {}, breaks: [] }, listener);
    const before = countReplays();
    const { at } = await player.seek({ eventCount: 14_500 });
    expect(countReplays() - before).toBe(1);
    const getDetailed = () => updates.at(-1)?.timeline.detailed ?? expect.fail('no detail');
    const first = getDetailed();
    expect([first.from < at, at < first.to]).toEqual([true, true]);
    await expect.poll(() => getDetailed().to).toBeGreaterThan(first.to);
    expect(getDetailed().from).toBeLessThan(first.from);
    player.close();
  });

  it('has the same branches', NIGHTLY, async () => {
    const action = input.scenario.timeline[0]?.action;
    if (action === undefined) throw new Error('it has a cut');
    await load({ ...input, actions: [{ at: 31 * MINUTE, action }] });
    await seek({ at: 33 * MINUTE });
    await ask('traceHash', {});
    await compareWithBranch({ query: ask }, [], 31 * MINUTE);
    expect(await ask('difference', {})).toMatchObject({ kind: expect.not.stringMatching('none') });
  });
});

it('a run of any length stores at most 192 worlds for far seeks', () => {
  const { scenario } = createInput({ etcd: { members: 1 } }, []);
  const createWorld = (eventCount: number) =>
    ({ eventCount, at: eventCount, entities: new Map([['e1', {}]]) }) as never;
  const event = { kind: 'timer', body: { type: 'TICK' }, causes: [], notes: [] };
  const createEvent = (id: number) => ({ ...event, id, at: id }) as never;
  let replays = 0;
  const pages = new EventPages(createWorld(0), null, (from, eventCount, onEvent) => {
    replays += 1;
    for (let id = from.eventCount; id < eventCount; id += 1)
      onEvent(createEvent(id), createWorld(id + 1));
  });
  const { anchors } = getRetention(createWorld(0), scenario, DEFAULT_RUN_LIMITS);
  pages.retention = { bytes: 0, pinnedPages: 1, anchors, hasCheckpoints: false };
  const pageCount = 300;
  for (let id = 0; id < pageCount * EVENTS_PER_PAGE; id += 1) {
    pages.append(createEvent(id), createWorld(id), createWorld(id + 1));
    if (pages.length % EVENTS_PER_PAGE === 0) pages.evict();
  }
  // A page that one replay restores has a stored world.
  let stored = 0;
  for (let page = pageCount - 2; page > 1; page -= 1) {
    replays = 0;
    pages.event(page * EVENTS_PER_PAGE);
    if (replays === 1) stored += 1;
  }
  expect(stored).toBeGreaterThan(150);
  expect(stored).toBeLessThanOrEqual(192);
});

describe('runs of several hours', NIGHTLY, () => {
  it('of Kubernetes give the same answers after eviction', async () => {
    const { load, seek, ask } = createPlayerPair();
    const scale = {
      do: 'kubectl',
      command: 'kubectl create deployment web --image=nginx --replicas=3',
    };
    await load(createInput({ nodes: 3, etcd: { members: 1 } }, [{ at: '20m', ...scale }]));
    await seek({ at: 40 * MINUTE });
    expect(await ask('kubeObject', { id: 'deployment/default/web' })).not.toBeNull();
    expect(await ask('transcript', { tool: 'kubectl' })).toHaveLength(1);
    await ask('explain', { selection: 'deployment/default/web' });
  });
});
