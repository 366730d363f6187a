import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { describe, expect, it } from 'vitest';
import { parse } from 'yaml';
import { shippedIds } from '../../src/cli/input';
import { formatFingerprint } from '../../src/kernel/traceDigest';
import { lookUp, outcomeOf } from '../../src/scenario/outcome';
import { readDocument } from '../../src/scenario/read';
import { action, KINDS, RULES } from '../../src/scenario/schema';
import { explore, type Report } from '../../src/search/expedition';
import type { Shown } from '../../src/search/finds';
import { READY, type Written } from '../../src/search/goals';
import { parseGoal } from '../../src/search/grammar';
import { entryOf, MISCHIEF, mischiefIn } from '../../src/search/mischief';
import { type Ask, scenarioOf, searchOf } from '../../src/search/question';
import { historyFor } from '../support/parts';

const IS_FULL = process.env.ORRERY_FULL === '1';
const LONG = { timeout: 900_000 };

/** The first find, and the runs of the budget up to it; without one, the last report. */
async function first(ask: Ask): Promise<Report> {
  const search = searchOf(ask);
  let runs = 0;
  for (let number = 0; ; number += 1) {
    const report = await explore(search, number);
    runs += report.runs;
    if (report.best.near === 1 || number === search.expeditions.length - 1)
      return { ...report, runs };
  }
}

/** Played by the player, which knows nothing of the search. */
function played(document: Written) {
  const read = readDocument(document);
  if (!('scenario' in read)) throw new Error(JSON.stringify(read.findings));
  const history = historyFor({ scenario: read.scenario, seed: read.scenario.seed, actions: [] });
  history.complete();
  const at = (step: number, path: string) =>
    lookUp(outcomeOf(history.worldAt(step), history.watched), path);
  return { history, at };
}

/** It breaks a promise at its instant and not before, and without any one of its deeds it breaks none. */
function expectShrunk({ document, step, fingerprint, deeds }: Shown): void {
  const { history, at } = played(document);
  expect([at(step - 1, 'raft.violations'), at(step, 'raft.violations')]).toEqual([
    0,
    expect.toSatisfy((count) => count > 0),
  ]);
  expect(formatFingerprint(history.digests.at(step))).toBe(fingerprint);
  expect(deeds.length).toBeLessThanOrEqual(5);
  const timeline = document.timeline as readonly Written[];
  for (const left of timeline) {
    const without = played({ ...document, timeline: timeline.filter((one) => one !== left) });
    expect(
      without.at(without.history.stepAt(history.timeOf(step)), 'raft.violations'),
      JSON.stringify(left),
    ).toBe(0);
  }
}

describe('a broken promise', () => {
  const asks = RULES.flatMap((rule) => [1, 2, 3].map((seed) => [rule, seed] as const));
  it.each(IS_FULL ? asks : [['oneVotePerTerm', 1] as const])(
    'is found within 2,000 runs without %s, and shrunk (seed %i)',
    LONG,
    async (rule, seed) => {
      const { best, runs } = await first({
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

  it.runIf(IS_FULL)('needs one rule off of three, and three members of five', LONG, async () => {
    const document = { until: '10s', cluster: { etcd: { members: 5 } } };
    const { best } = await first({ goal: 'broken-promise', off: RULES, document, deeds: 8 });
    expect(Object.keys(best.settings).filter((path) => path.includes('rules'))).toHaveLength(1);
    expect(best.settings['cluster.etcd.members']).toBe(3);
    expectShrunk(best);
  });

  it.runIf(IS_FULL)(
    'is sought again where leaving deeds out ends at more than five',
    LONG,
    async () => {
      const search = searchOf({
        goal: 'broken-promise',
        off: ['persistBeforeAnswer'],
        deeds: 10,
        budget: 6_000,
      });
      const { best, deedsBefore } = await explore(search, 10);
      expect(deedsBefore).toBeGreaterThan(5);
      expectShrunk(best);
    },
  );

  it('says who has voted twice', async () => {
    const { best } = await first({ goal: 'broken-promise', off: ['oneVotePerTerm'] });
    const [, one, other, voter] =
      /^(e\d) and (e\d) both lead .*: (e\d) has voted for both/.exec(best.says.en) ?? [];
    const given = [...played(best.document).history.all()]
      .slice(0, best.step)
      .filter(({ to }) => to === `etcd/${voter}`)
      .flatMap(({ notes }) => notes)
      .filter(({ reason, data }) => reason === 'vote' && data.granted === true && data.pre !== true)
      .map(({ data }) => data.to);
    expect([voter, ...given]).toEqual(expect.arrayContaining([one, other]));
    expect(best.says.ko).toContain(`${voter}의 표`);
  });

  it('is not found with all rules on; the nearest run is handed back', async () => {
    const { best, runs } = await first({ goal: 'broken-promise', budget: 40 });
    expect([runs, best.near > 0, best.near < 1]).toEqual([40, true, true]);
    const { history, at } = played(best.document);
    expect(at(history.length, 'raft.violations')).toBe(0);
  });
});

describe('a search', () => {
  const ask: Ask = { goal: 'event role to=leader 2 times and etcd.term >= 2 for 1s', budget: 60 };

  it('finds the same each time, and what its sentence says', async () => {
    const report = await first(ask);
    expect(await first(ask)).toEqual(report);
    const { history, at } = played(report.best.document);
    expect(report.best.deeds).toHaveLength(1);
    expect(history.timeline.bands.length).toBeGreaterThan(1);
    expect(at(history.stepAt(report.best.at - 1_000_000), 'etcd.term')).toBeGreaterThan(1);
  });

  it('varies only what it may', async () => {
    const { best } = await first({
      ...ask,
      keepsSeed: true,
      settings: {},
      kinds: ['crashes'],
      deeds: 1,
    });
    expect([best.near, best.document.seed, best.settings]).toEqual([1, 1, {}]);
    expect(best.deeds.map(({ action }) => action.do)).toEqual(['crash']);
  });

  it('does not take for a find what is so from the start', async () => {
    const { best } = await first({ goal: 'etcd.leaderCount = 0', budget: 40 });
    expect(best.deeds).toHaveLength(1);
    expect(lookUp(best.document, 'metadata.summary.en')).toMatch(
      / s: .*\n.* s: etcd.leaderCount is 0$/,
    );
  });

  const dead = (at: string, ...targets: string[]) => ({
    until: '10s',
    timeline: targets.map((target) => ({ at, do: 'crash', target })),
  });
  it.each<[string, Written, boolean]>([
    ['no-write', dead('1ms', 'e1', 'e2'), true],
    ['etcd.leaderCount = 0 for 5s', dead('3s', 'e1', 'e2', 'e3'), true],
    ['etcd.leader < 1', dead('3s', 'e1', 'e2'), false],
    ['etcd.term > 0 and no-write for 3s', dead('1s'), false],
    // The writer rests for a second between its writes.
    ['no-write for 900ms', dead('1s'), false],
  ])('judges a run that is left alone: %s', async (goal, document, isFound) => {
    expect((await first({ goal, document, budget: 1 })).best.near === 1).toBe(isFound);
  });

  it.runIf(IS_FULL)('counts no pods of another namespace', async () => {
    const { document } = searchOf({ goal: 'stuck-namespace' });
    const [namespace, web] = document.objects as readonly Written[];
    const objects = [namespace, web, { ...web, metadata: { name: 'web' } }];
    const two = { ...document, objects, timeline: [] };
    expect((await first({ goal: 'too-many-pods', document: two, budget: 1 })).best.near).toBe(0);
  });

  it('strikes the control plane of Kubernetes where etcd is asked about, and only there', () => {
    const document = { cluster: { nodes: 2 } };
    const kinds = (goal: string) => searchOf({ goal, document }).kinds;
    for (const goal of ['two-leaders', 'etcd.term > 2'])
      expect(kinds(goal)).toEqual(['control-plane']);
    expect(kinds('pods.pending > 2')).not.toContain('control-plane');
  });

  it.runIf(IS_FULL).each<[Ask, RegExp]>([
    [
      {
        goal: 'two-leaders',
        document: { until: '40s', cluster: { nodes: 2, etcd: { members: 3 } } },
      },
      /^e\d$/,
    ],
    [{ goal: 'pending-with-room', kinds: ['control-plane'] }, /^(?!node)/],
  ])('finds what a fault of the control plane does: %j', LONG, async (asked, whom) => {
    const { best } = await first(asked);
    expect([best.near, best.deeds]).toMatchObject([
      1,
      [{ action: { target: expect.stringMatching(whom) } }],
    ]);
  });

  it('tells what the scenario does by itself, too, as far as it has happened', async () => {
    const timeline = [
      { at: '1ms', do: 'crash', target: 'e1' },
      { at: '9s', do: 'heal' },
    ];
    const { best } = await first({
      goal: 'no-write for 2s',
      document: { until: '10s', timeline },
      kinds: ['crashes'],
      budget: 40,
    });
    const lines = String(lookUp(best.document, 'metadata.summary.en')).split('\n');
    expect(lines.filter((line) => line.includes('part of the scenario'))).toEqual([
      '0.001 s: stop e1 (part of the scenario)',
    ]);
    expect(best.deeds).toHaveLength(1);
  });

  it('hands back a run whose steps stop behind each deed, and last at its instant', async () => {
    const { best } = await first({
      goal: 'no-write for 30s',
      kinds: ['crashes'],
      settings: {},
      budget: 100,
    });
    expect(best.deeds.map(({ action }) => action.do)).toEqual(['crash', 'crash']);
    const { lesson } = scenarioOf(best.document);
    const instants = [...new Set([0, ...best.deeds.map(({ at }) => at), best.at])];
    const stops = lesson.map(({ stop }) => ('at' in stop ? stop.at : -1));
    expect(stops.map((stop) => instants.findLast((at) => at <= stop))).toEqual(instants);
    expect(stops.at(-1)).toBe(best.at);
    expect(lesson.at(-1)?.say[0]?.text.en).toMatch(/since it sent “put count=\d+”/);
  });

  it('gives each part of a sentence what it needs', () => {
    const alone = searchOf({ goal: 'stale-read' }).settings;
    expect(searchOf({ goal: 'two-leaders and stale-read' }).settings).toEqual(alone);
    const { document, kinds, goal } = searchOf({ goal: 'no-write and stuck-rollout' });
    expect(goal.lasts).toBe(parseGoal('stuck-rollout').lasts);
    expect([document.timeline, kinds]).toMatchObject([
      [{ do: 'setImage' }],
      ['kubectl', 'control-plane'],
    ]);
    expect(searchOf({ goal: 'event evicted', until: '8m' }).scenario).toMatchObject({
      until: 480_000_000,
      cluster: { kube: expect.any(Object) },
    });
  });

  it('varies what etcd does not offer only where Raft is asked about, and says so', async () => {
    const path = 'cluster.etcd.checkQuorum';
    expect(
      ['no-write', 'broken-promise'].map((goal) => path in searchOf({ goal }).settings),
    ).toEqual([false, true]);
    const { best } = await first({ goal: 'two-leaders for 5s', settings: { [path]: [false] } });
    expect(lookUp(best.document, 'metadata.summary.en')).toContain(
      'quorum check: off (a setting of Raft that etcd does not offer)',
    );
  });

  it.runIf(IS_FULL)('counts the runs that have ended before their time', async () => {
    const document = { cluster: { etcd: { heartbeat: '1ms' } } };
    const { failed } = await first({ goal: 'two-leaders', document, until: '5m', budget: 1 });
    expect(failed).toEqual({
      runs: 1,
      message: expect.stringContaining('at most'),
      isOfModel: false,
    });
  });

  it('says which event has never come with such fields', async () => {
    const goal = 'event role too=leader and event role to=nobody and event vote';
    expect((await first({ goal, budget: 1 })).blind).toEqual(['event role too=leader']);
  });

  it('says what was so all along, and how near the nearest has come', async () => {
    expect((await first({ goal: 'etcd.term < 3', budget: 1 })).isConstant).toBe(true);
    const { best, isConstant } = await first({ goal: 'etcd.term > 3', budget: 1 });
    expect([isConstant, best.says.en]).toEqual([false, 'here it comes nearest: etcd.term is 1']);
  });

  it.runIf(IS_FULL)('sees pods end while etcd is down', async () => {
    const { document } = searchOf({ goal: 'too-many-pods' });
    const timeline = [
      ...(document.timeline as Written[]),
      { at: '30100ms', do: 'crash', target: 'e1' },
    ];
    const { best } = await first({
      goal: 'too-many-pods',
      document: { ...document, timeline },
      budget: 1,
    });
    const { history, at } = played(best.document);
    expect([best.near < 1, at(history.length, 'reallyRunning.total')]).toEqual([true, 1]);
  });

  it('makes one run where nothing may vary', () => {
    expect(
      searchOf({ goal: 'two-leaders', deeds: 0, keepsSeed: true, settings: {} }).expeditions,
    ).toEqual([1]);
  });

  it('says which path has led nowhere', async () => {
    const { blind } = await first({
      goal: 'etcd.members.e9.term > 3 and etcd.term > 0',
      budget: 2,
    });
    expect(blind).toEqual(['etcd.members.e9.term']);
  });

  it.each<[Ask, RegExp]>([
    [{ goal: '' }, /nothing is asked for/],
    [{ goal: 'two-leader' }, /two-leaders/],
    [{ goal: 'no-write for 3' }, /no duration/],
    [{ goal: 'etcd.term > many' }, /write a number/],
    [{ goal: 'ectd.term > 3' }, /begins with "ectd".*etcd/],
    [{ goal: 'etcd.leadercount = 0' }, /did you mean "leaderCount"/],
    [{ goal: 'etcd.members != 3' }, /no single value.*e1/],
    [{ goal: 'event rol' }, /no event "rol".*role/],
    [{ goal: 'moment cut' }, /no moment "cut"/],
    [{ goal: 'stuck-rollout', document: {} }, /cluster with kubernetes/],
    [
      { goal: 'two-leaders', kinds: ['kubectl'] },
      /no deed of the kind kubectl; choose among crashes/,
    ],
    [{ goal: 'too-many-pods and stuck-rollout' }, /each bring a scenario/],
    [{ goal: 'no-write', settings: { seed: [7, 8] } }, /seed is no setting/],
    [{ goal: 'no-write', settings: { until: ['1s'] } }, /until is no setting/],
    [{ goal: 'no-write', budget: 0 }, /budget cannot be 0/],
    [{ goal: 'no-write', settings: { 'cluster.etcd.members': [99] } }, /cluster\.etcd\.members/],
  ])('refuses %j', async (wrong, said) => {
    await expect(first(wrong)).rejects.toThrow(said);
    // What the reader of documents says is English only.
    if (wrong.settings === undefined)
      await expect(first(wrong)).rejects.toMatchObject({
        refusal: { problem: { ko: expect.stringMatching(/[가-힣]/) } },
      });
  });

  it('can be asked what each lesson asks at its end', LONG, async () => {
    const asking = shippedIds().flatMap((id) => {
      const text = readFileSync(`public/scenarios/${id}.yaml`, 'utf8');
      return text.includes('\n  find:') ? parse(text).closing.find : [];
    });
    expect(asking.length).toBeGreaterThan(2);
    for (const ask of asking) {
      expect(searchOf(ask).goal.ready).toHaveLength(1);
      // Who is asked in a plain cluster has been promised a find.
      if (IS_FULL && !ask.here) expect((await first(ask)).best.near, ask.goal).toBe(1);
    }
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
  // A deed that the format refuses is left out of a run without a word.
  it('every kind of deed can be done, and what takes it back exists', () => {
    const { scenario } = searchOf({ goal, until: '30s' });
    const history = historyFor({ scenario, seed: 1, actions: [] });
    history.complete();
    const world = history.worldAt(history.stepAt(at));
    for (const mischief of mischiefIn(scenario.cluster, KINDS)) {
      const entry = entryOf(mischief, { actor: '', further: 0 }, world, history.watched);
      expect(v.safeParse(action, entry).issues, mischief.name).toBeUndefined();
      expect(MISCHIEF.map(({ name }) => name)).toContain(mischief.undone ?? mischief.name);
    }
  });
});

/** What is so at the telling instant, by paths that the probes do not read. */
const SEEN: Readonly<Record<string, (at: (path: string) => unknown, shown: Shown) => boolean>> = {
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

it('every ready question says how its find is seen from outside', () => {
  expect(Object.keys(SEEN)).toEqual(READY.map(({ name }) => name));
});

describe.runIf(IS_FULL)('a ready question', LONG, () => {
  it.each(READY.map(({ name }) => name))(
    '%s finds its run within the usual budget',
    async (goal) => {
      const off = /promise|lost/.test(goal) ? (['persistBeforeAnswer'] as const) : [];
      const { best } = await first({ goal, off });
      expect(best.near).toBe(1);
      const { at } = played(best.document);
      expect(SEEN[goal]?.((path) => at(best.step, path), best)).toBe(true);
    },
  );

  it.each<Ask>([{ goal: 'lost-write' }, { goal: 'stale-read', settings: {} }])(
    'finds nothing where etcd keeps its word: %j',
    async (ask) => {
      expect((await first(ask)).best.near).toBeLessThan(1);
    },
  );
});
