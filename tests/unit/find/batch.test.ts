import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { listBundledIds } from '../../../src/cli/packageFiles';
import { type BatchReport, runBatch } from '../../../src/find/batch';
import { createFaultEntry, FAULTS, getAvailableFaults } from '../../../src/find/faults';
import { type PlainDocument, PRESET_GOALS } from '../../../src/find/goals';
import { parseGoal } from '../../../src/find/grammar';
import { type FindRequest, parseScenarioOrThrow, resolveFindJob } from '../../../src/find/request';
import type { FindResult } from '../../../src/find/results';
import {
  actionSchema,
  FAULT_KINDS,
  OPTIONAL_RAFT_RULES,
} from '../../../src/scenario/format/schema';
import { readDocument } from '../../../src/scenario/read/readDocument';
import { getByPath, getOutcome } from '../../../src/scenario/run/outcome';
import { formatFingerprint } from '../../../src/sim/base/kernel/traceDigest';
import { createHistory } from '../../support/components';
import { NIGHTLY } from '../../support/nightly';
import { testCases } from '../../support/testCases';

/**
 * Returns the first match with the number of runs up to it, or the last report if there is none.
 */
async function findFirst(ask: FindRequest): Promise<BatchReport> {
  const job = resolveFindJob(ask);
  let runs = 0;
  for (let number = 0; ; number += 1) {
    const report = await runBatch(job, number);
    runs += report.runs;
    if (report.best.near === 1 || number === job.batchSizes.length - 1) return { ...report, runs };
  }
}

/** Replays a document with the player, independently of the search. */
function replay(document: PlainDocument) {
  const read = readDocument(document);
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  const history = createHistory({ scenario: read.scenario, seed: read.scenario.seed, actions: [] });
  history.complete();
  const at = (eventCount: number, path: string) =>
    getByPath(getOutcome(history.worldAt(eventCount), history.runContext), path);
  return { history, at };
}

/**
 * Expects that the run violates an invariant at its instant and not before, and that removing any
 * one action prevents it.
 */
function expectShrunk({ document, eventCount, fingerprint, addedActions }: FindResult): void {
  const { history, at } = replay(document);
  expect([at(eventCount - 1, 'raft.violations'), at(eventCount, 'raft.violations')]).toEqual([
    0,
    expect.toSatisfy((count) => count > 0),
  ]);
  expect(formatFingerprint(history.digests.at(eventCount))).toBe(fingerprint);
  expect(addedActions.length).toBeLessThanOrEqual(5);
  const timeline = document.timeline as readonly PlainDocument[];
  for (const left of timeline) {
    const without = replay({ ...document, timeline: timeline.filter((one) => one !== left) });
    expect(
      without.at(
        without.history.getEventCountAt(history.getTimeAfterEvents(eventCount)),
        'raft.violations',
      ),
      JSON.stringify(left),
    ).toBe(0);
  }
}

describe('an invariant violation', () => {
  const asks = OPTIONAL_RAFT_RULES.flatMap((rule) =>
    [1, 2, 3].map((seed) => [rule, seed] as const),
  );
  testCases(asks, ([rule, seed]) => rule === 'oneVotePerTerm' && seed === 1)(
    'is found within 2,000 runs without %s, and shrunk (seed %i)',
    async (rule, seed) => {
      const { best, runs } = await findFirst({
        goal: 'broken-promise',
        off: [rule],
        budget: 2_000,
        seed,
      });
      expect([best.near, runs <= 2_000]).toEqual([1, true]);
      expect(best.settings[`cluster.etcd.rules.${rule}`]).toBe(false);
      expectShrunk(best);
    },
  );

  it('is shrunk to one disabled rule of three, and three members of five', NIGHTLY, async () => {
    const document = { until: '10s', cluster: { etcd: { members: 5 } } };
    const { best } = await findFirst({
      goal: 'broken-promise',
      off: OPTIONAL_RAFT_RULES,
      document,
      actions: 8,
    });
    expect(Object.keys(best.settings).filter((path) => path.includes('rules'))).toHaveLength(1);
    expect(best.settings['cluster.etcd.members']).toBe(3);
    expectShrunk(best);
  });

  it('is searched for again when removing actions leaves more than five', NIGHTLY, async () => {
    const job = resolveFindJob({
      goal: 'broken-promise',
      off: ['persistBeforeAnswer'],
      actions: 10,
      budget: 6_000,
    });
    const { best, actionsBefore } = await runBatch(job, 10);
    expect(actionsBefore).toBeGreaterThan(5);
    expectShrunk(best);
  });

  it('names the member that voted twice', async () => {
    const { best } = await findFirst({ goal: 'broken-promise', off: ['oneVotePerTerm'] });
    const [, one, other, voter] =
      /^(e\d) and (e\d) both lead .*: (e\d) has voted for both/.exec(best.summary.en) ?? [];
    const given = [...replay(best.document).history.iterateEvents()]
      .slice(0, best.eventCount)
      .filter(({ to }) => to === `etcd/${voter}`)
      .flatMap(({ notes }) => notes)
      .filter(({ reason, data }) => reason === 'vote' && data.granted === true && data.pre !== true)
      .map(({ data }) => data.to);
    expect([voter, ...given]).toEqual(expect.arrayContaining([one, other]));
    expect(best.summary.ko).toContain(`${voter}의 표`);
  });

  it('is not found with all rules on, and the nearest run is returned', async () => {
    const { best, runs } = await findFirst({ goal: 'broken-promise', budget: 40 });
    expect([runs, best.near > 0, best.near < 1]).toEqual([40, true, true]);
    const { history, at } = replay(best.document);
    expect(at(history.length, 'raft.violations')).toBe(0);
  });
});

describe('a search', () => {
  const ask: FindRequest = {
    goal: 'event role to=leader 2 times and etcd.term >= 2 for 1s',
    budget: 60,
  };

  it('is deterministic, and its match satisfies the goal', async () => {
    const report = await findFirst(ask);
    expect(await findFirst(ask)).toEqual(report);
    const { history, at } = replay(report.best.document);
    expect(report.best.addedActions).toHaveLength(1);
    const elections = history.timeline.events.filter(({ label }) => label.includes('leader, term'));
    expect(elections.length).toBeGreaterThan(1);
    expect(at(history.getEventCountAt(report.best.at - 1_000_000), 'etcd.term')).toBeGreaterThan(1);
  });

  it('varies only what it is allowed to', async () => {
    const { best } = await findFirst({
      ...ask,
      keepsSeed: true,
      settings: {},
      kinds: ['crashes'],
      actions: 1,
    });
    expect([best.near, best.document.seed, best.settings]).toEqual([1, 1, {}]);
    expect(best.addedActions.map(({ action }) => action.do)).toEqual(['crash']);
  });

  it('does not count a condition that holds from the start as a match', async () => {
    const { best } = await findFirst({ goal: 'etcd.leaderCount = 0', budget: 40 });
    expect(best.addedActions).toHaveLength(1);
    expect(getByPath(best.document, 'metadata.summary.en')).toMatch(
      / s: .*\n.* s: etcd.leaderCount is 0$/,
    );
  });

  const withCrashes = (at: string, ...targets: string[]) => ({
    until: '10s',
    timeline: targets.map((target) => ({ at, do: 'crash', target })),
  });
  it.each<[string, PlainDocument, boolean]>([
    ['no-write', withCrashes('1ms', 'e1', 'e2'), true],
    ['etcd.leaderCount = 0 for 5s', withCrashes('3s', 'e1', 'e2', 'e3'), true],
    ['etcd.leader < 1', withCrashes('3s', 'e1', 'e2'), false],
    ['etcd.term > 0 and no-write for 3s', withCrashes('1s'), false],
    // The writer waits a second between its writes.
    ['no-write for 900ms', withCrashes('1s'), false],
  ])('evaluates an unmodified run: %s', async (goal, document, isFound) => {
    expect((await findFirst({ goal, document, budget: 1 })).best.near === 1).toBe(isFound);
  });

  it('counts no pods of another namespace', NIGHTLY, async () => {
    const { document } = resolveFindJob({ goal: 'stuck-namespace' });
    const [namespace, web] = document.objects as readonly PlainDocument[];
    const objects = [namespace, web, { ...web, metadata: { name: 'web' } }];
    const two = { ...document, objects, timeline: [] };
    expect((await findFirst({ goal: 'too-many-pods', document: two, budget: 1 })).best.near).toBe(
      0,
    );
  });

  it('injects control plane faults into Kubernetes only for goals about etcd', () => {
    const document = { cluster: { nodes: 2 } };
    const kinds = (goal: string) => resolveFindJob({ goal, document }).kinds;
    for (const goal of ['two-leaders', 'etcd.term > 2'])
      expect(kinds(goal)).toEqual(['control-plane']);
    expect(kinds('pods.pending > 2')).not.toContain('control-plane');
  });

  it.each<[FindRequest, RegExp]>([
    [
      {
        goal: 'two-leaders',
        document: { until: '40s', cluster: { nodes: 2, etcd: { members: 3 } } },
      },
      /^e\d$/,
    ],
    [{ goal: 'pending-with-room', kinds: ['control-plane'] }, /^(?!node)/],
  ])('finds the effect of a control plane fault: %j', NIGHTLY, async (request, targetPattern) => {
    const { best } = await findFirst(request);
    expect([best.near, best.addedActions]).toMatchObject([
      1,
      [{ action: { target: expect.stringMatching(targetPattern) } }],
    ]);
  });

  it("also lists the scenario's own actions that happened before the match", async () => {
    const timeline = [
      { at: '1ms', do: 'crash', target: 'e1' },
      { at: '9s', do: 'heal' },
    ];
    const { best } = await findFirst({
      goal: 'no-write for 2s',
      document: { until: '10s', timeline },
      kinds: ['crashes'],
      budget: 40,
    });
    const lines = String(getByPath(best.document, 'metadata.summary.en')).split('\n');
    expect(lines.filter((line) => line.includes('part of the scenario'))).toEqual([
      '0.001 s: stop e1 (part of the scenario)',
    ]);
    expect(best.addedActions).toHaveLength(1);
  });

  it('returns a run whose steps stop after each action, and last at the match', async () => {
    const { best } = await findFirst({
      goal: 'no-write for 30s',
      kinds: ['crashes'],
      settings: {},
      budget: 100,
    });
    expect(best.addedActions.map(({ action }) => action.do)).toEqual(['crash', 'crash']);
    const { lesson } = parseScenarioOrThrow(best.document);
    const instants = [...new Set([0, ...best.addedActions.map(({ at }) => at), best.at])];
    const stops = lesson.map(({ stop }) => ('at' in stop ? stop.at : -1));
    expect(stops.map((stop) => instants.findLast((at) => at <= stop))).toEqual(instants);
    expect(stops.at(-1)).toBe(best.at);
    expect(lesson.at(-1)?.say[0]?.text.en).toMatch(/since it sent “put count=\d+”/);
  });

  it('combines the requirements of each part of a goal', () => {
    const alone = resolveFindJob({ goal: 'stale-read' }).settings;
    expect(resolveFindJob({ goal: 'two-leaders and stale-read' }).settings).toEqual(alone);
    const { document, kinds, goal } = resolveFindJob({ goal: 'no-write and stuck-rollout' });
    expect(goal.holdMicros).toBe(parseGoal('stuck-rollout').holdMicros);
    expect([document.timeline, kinds]).toMatchObject([
      [{ do: 'setImage' }],
      ['kubectl', 'control-plane'],
    ]);
    expect(resolveFindJob({ goal: 'event evicted', until: '8m' }).scenario).toMatchObject({
      until: 480_000_000,
      cluster: { kube: expect.any(Object) },
    });
  });

  it('varies settings that etcd does not offer only for Raft goals, and says so', async () => {
    const path = 'cluster.etcd.checkQuorum';
    expect(
      ['no-write', 'broken-promise'].map((goal) => path in resolveFindJob({ goal }).settings),
    ).toEqual([false, true]);
    const { best } = await findFirst({ goal: 'two-leaders for 5s', settings: { [path]: [false] } });
    expect(getByPath(best.document, 'metadata.summary.en')).toContain(
      'quorum check: off (a setting of Raft that etcd does not offer)',
    );
  });

  it('counts the runs that ended early', NIGHTLY, async () => {
    const document = { cluster: { etcd: { heartbeat: '1ms' } } };
    const { failed } = await findFirst({ goal: 'two-leaders', document, until: '5m', budget: 1 });
    expect(failed).toEqual({
      runs: 1,
      message: expect.stringContaining('at most'),
      isOfModel: false,
    });
  });

  it('reports an event that never occurred with such fields', async () => {
    const goal = 'event role too=leader and event role to=nobody and event vote';
    expect((await findFirst({ goal, budget: 1 })).blind).toEqual(['event role too=leader']);
  });

  it('reports a condition that always held, and how near the nearest run came', async () => {
    expect((await findFirst({ goal: 'etcd.term < 3', budget: 1 })).isConstant).toBe(true);
    const { best, isConstant } = await findFirst({ goal: 'etcd.term > 3', budget: 1 });
    expect([isConstant, best.summary.en]).toEqual([false, 'closest moment: etcd.term is 1']);
  });

  it('sees pods end while etcd is down', NIGHTLY, async () => {
    const { document } = resolveFindJob({ goal: 'too-many-pods' });
    const timeline = [
      ...(document.timeline as PlainDocument[]),
      { at: '30100ms', do: 'crash', target: 'e1' },
    ];
    const { best } = await findFirst({
      goal: 'too-many-pods',
      document: { ...document, timeline },
      budget: 1,
    });
    const { history, at } = replay(best.document);
    expect([best.near < 1, at(history.length, 'reallyRunning.total')]).toEqual([true, 1]);
  });

  it('makes one run when nothing may vary', () => {
    expect(
      resolveFindJob({ goal: 'two-leaders', actions: 0, keepsSeed: true, settings: {} }).batchSizes,
    ).toEqual([1]);
  });

  it('reports a path that never resolved', async () => {
    const { blind } = await findFirst({
      goal: 'etcd.members.e9.term > 3 and etcd.term > 0',
      budget: 2,
    });
    expect(blind).toEqual(['etcd.members.e9.term']);
  });

  it.each<[FindRequest, RegExp]>([
    [{ goal: '' }, /the question is empty/],
    [{ goal: 'two-leader' }, /two-leaders/],
    [{ goal: 'no-write for 3' }, /not a duration/],
    [{ goal: 'etcd.term > many' }, /write a number/],
    [{ goal: 'ectd.term > 3' }, /starts with "ectd".*etcd/],
    [{ goal: 'etcd.leadercount = 0' }, /did you mean "leaderCount"/],
    [{ goal: 'etcd.members != 3' }, /not a single value.*e1/],
    [{ goal: 'event rol' }, /no event "rol".*role/],
    [{ goal: 'moment cut' }, /no moment "cut"/],
    [{ goal: 'stuck-rollout', document: {} }, /cluster with kubernetes/],
    [
      { goal: 'two-leaders', kinds: ['kubectl'] },
      /supports no faults of kind kubectl; choose from crashes/,
    ],
    [{ goal: 'too-many-pods and stuck-rollout' }, /need different scenarios/],
    [{ goal: 'no-write', settings: { seed: [7, 8] } }, /seed is not a setting that can vary/],
    [{ goal: 'no-write', settings: { until: ['1s'] } }, /until is not a setting that can vary/],
    [{ goal: 'no-write', budget: 0 }, /budget cannot be 0/],
    [{ goal: 'no-write', settings: { 'cluster.etcd.members': [99] } }, /cluster\.etcd\.members/],
  ])('rejects %j', async (wrong, message) => {
    await expect(findFirst(wrong)).rejects.toThrow(message);
    // Errors from the document reader are in English only.
    if (wrong.settings === undefined)
      await expect(findFirst(wrong)).rejects.toMatchObject({
        refusal: { problem: { ko: expect.stringMatching(/[가-힣]/) } },
      });
  });

  const listLessonRequests = () =>
    listBundledIds().flatMap((id) => {
      const text = readFileSync(`public/scenarios/${id}.yaml`, 'utf8');
      return text.includes('\n  find:') ? parse(text).summary.find : [];
    });

  it("accepts the search in each lesson's summary", () => {
    const lessonRequests = listLessonRequests();
    expect(lessonRequests.length).toBeGreaterThan(2);
    for (const ask of lessonRequests) {
      expect(resolveFindJob(ask).goal.presets).toHaveLength(1);
    }
  });

  it('finds the match that a lesson promises in a plain cluster', NIGHTLY, async () => {
    for (const ask of listLessonRequests().filter(({ here }) => !here))
      expect((await findFirst(ask)).best.near, ask.goal).toBe(1);
  });

  it('reads a label within a path', () => {
    for (const sentence of ['pods.labels.app=web.ready <= 1', 'pods.labels.app=web.ready<=1'])
      expect(parseGoal(sentence).parts[0]?.path).toBe('pods.labels.app=web.ready');
  });
});

describe.each([
  ['etcd', 'two-leaders', 2_000_000],
  ['Kubernetes', 'stuck-namespace', 5_000_000],
])('in a cluster with %s', (_, goal, at) => {
  // An action that the schema rejects would be silently left out of a run.
  it('every kind of fault is a valid action, and the action that undoes it exists', () => {
    const { scenario } = resolveFindJob({ goal, until: '30s' });
    const history = createHistory({ scenario, seed: 1, actions: [] });
    history.complete();
    const world = history.worldAt(history.getEventCountAt(at));
    for (const fault of getAvailableFaults(scenario.cluster, FAULT_KINDS)) {
      const entry = createFaultEntry(fault, { actor: '', further: 0 }, world, history.runContext);
      expect(v.safeParse(actionSchema, entry).issues, fault.name).toBeUndefined();
      expect(FAULTS.map(({ name }) => name)).toContain(fault.undoneBy ?? fault.name);
    }
  });
});

/**
 * For each goal, what holds at the matching instant, checked through paths that the probes do not
 * read.
 */
const MATCH_CHECKS: Readonly<
  Record<string, (at: (path: string) => unknown, shown: FindResult) => boolean>
> = {
  'two-leaders': (at) => at('etcd.leaderCount') === 2,
  'broken-promise': (at) => Number(at('raft.violations')) > 0,
  'lost-write': (at) =>
    Number(at('raft.violations')) > 0 && Number(at('clients.steady-writer.ok')) > 0,
  'stale-read': (_, { settings }) => /lease|serializable/.test(JSON.stringify(settings)),
  'no-write': (at) => at('clients.steady-writer.last.outcome') !== 'ok',
  'pending-with-room': (at) => at('pods.scheduled') !== at('pods.total'),
  'too-many-pods': (at) =>
    Number(at('reallyRunning.total')) > Number(at('objects.deployments.default/web.spec.replicas')),
  'stuck-rollout': (at) => Number(at('pods.images.web:1.active')) + Number(at('pods.pending')) > 0,
  'stuck-namespace': (at) => at('objects.namespaces.shop.status.phase') === 'Terminating',
};

it('every predefined goal has an independent check of its match', () => {
  expect(Object.keys(MATCH_CHECKS)).toEqual(PRESET_GOALS.map(({ name }) => name));
});

describe('a predefined goal', () => {
  testCases(
    PRESET_GOALS.map(({ name }) => name),
    (_, i) => i === 0,
  )('%s finds a match within the default budget', async (goal) => {
    const off = /promise|lost/.test(goal) ? (['persistBeforeAnswer'] as const) : [];
    const { best } = await findFirst({ goal, off });
    expect(best.near).toBe(1);
    const { at } = replay(best.document);
    expect(MATCH_CHECKS[goal]?.((path) => at(best.eventCount, path), best)).toBe(true);
  });

  it.each<FindRequest>([{ goal: 'lost-write' }, { goal: 'stale-read', settings: {} }])(
    "finds nothing where etcd's guarantees hold: %j",
    NIGHTLY,
    async (ask) => {
      expect((await findFirst(ask)).best.near).toBeLessThan(1);
    },
  );
});
