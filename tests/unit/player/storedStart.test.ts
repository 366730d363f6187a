import { readFileSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { readClusters } from '../../../src/cli/course';
import { BranchCache } from '../../../src/player/branchCache';
import { History } from '../../../src/player/history';
import { createStoredStartLoader } from '../../../src/player/stored-start/loadStoredStart';
import { canContinueFrom, type StoredStart } from '../../../src/player/stored-start/storedStart';
import type { RunInput, Scenario, UserAction } from '../../../src/scenario/format/types';
import { readGuides } from '../../../src/scenario/guides/readGuides';
import { createLabChecker } from '../../../src/scenario/labs/checker';
import { readDocument } from '../../../src/scenario/read/readDocument';
import { canonicalJson } from '../../../src/sim/base/kernel/json';
import { setProgressListener } from '../../../src/sim/base/kernel/progress';
import { SECOND } from '../../../src/sim/base/kernel/time';
import { addToDigest, EMPTY_DIGEST } from '../../../src/sim/base/kernel/traceDigest';
import { InProcessPlayer } from '../../../src/worker/inProcessPlayer';
import type { Player, SeekTarget } from '../../../src/worker/protocol/types';
import { listStoredStarts, planStart } from '../../../tools/build/precomputedFiles';
import { storeStart as storePlannedStart } from '../../../tools/build/storeStart';
import { compareWithBranch } from '../../support/comparedPlayer';
import { createHistory, getComponentModules } from '../../support/components';
import { parseScenarioOnce } from '../../support/parsedScenarios';
import { testCases } from '../../support/testCases';

function readExample(id: string, extraYaml = ''): Scenario {
  const parsed = parseScenarioOnce(readFileSync(`public/examples/${id}.yaml`, 'utf8') + extraYaml);
  if ('problems' in parsed) throw new Error(JSON.stringify(parsed.problems));
  return parsed.scenario;
}

async function storeStart(scenario: Scenario, until: number) {
  const start = planStart(scenario, until, 'any engine');
  return { ...start, bytes: await storePlannedStart(start) };
}
type PackedStart = Awaited<ReturnType<typeof storeStart>>;

const type = (seconds: number, command: string): UserAction => ({
  at: seconds * SECOND,
  action: { do: 'kubectl', command },
});
/** A command makes a run go on for `until`, so that is short. */
const toInput = (scenario: Scenario, ...actions: UserAction[]): RunInput => ({
  scenario: { ...scenario, until: 10 * SECOND },
  seed: scenario.seed,
  actions,
});
/** A busy machine must not make a test's download time out. */
const PATIENT_WAIT_MS = 60_000;
const createLoader = (
  packed: PackedStart,
  respond = async () => new Response(Buffer.from(packed.bytes)),
) => createStoredStartLoader([packed], respond, PATIENT_WAIT_MS);

const twoNodes = readExample('two-nodes');
const modules = getComponentModules(twoNodes.cluster);
// If this throws "cannot store", make that state plain data, or add it to stored-start/vocabulary.ts.
const packed = await storeStart(twoNodes, 10 * SECOND);
const start = (await createLoader(packed)(toInput(twoNodes))) as StoredStart;

function expectSameRun(actual: History, expected: History): void {
  actual.complete();
  expected.complete();
  expect(actual.length).toBe(expected.length);
  const hashEvents = (run: History) => [...run.iterateEvents()].reduce(addToDigest, EMPTY_DIGEST);
  expect(hashEvents(actual)).toBe(hashEvents(expected));
  expect(actual.digests.at(actual.length)).toBe(expected.digests.at(expected.length));
  // A failure would print megabytes if the texts themselves were compared.
  expect(canonicalJson(actual.lastWorld) === canonicalJson(expected.lastWorld)).toBe(true);
  const listSamples = (run: History) =>
    run.samples.slots.map(({ at, eventCount }) => [at, eventCount]);
  expect(listSamples(actual)).toEqual(listSamples(expected));
  expect(actual.bytes).toBe(expected.bytes);
}

test('the playground continues from its stored start as if it had computed it', {
  timeout: 120_000,
}, async () => {
  const playground = readExample('playground');
  const input = toInput(
    playground,
    type(10, 'kubectl create deployment web --image=nginx --replicas=3'),
    type(12, 'kubectl expose deployment web --port=80 --type=LoadBalancer'),
    type(13, 'ssh cp-1 mv /etc/kubernetes/manifests/kube-apiserver.yaml /root/'),
  );
  const stored = await createLoader(await storeStart(playground, 10 * SECOND))(input);
  expect(stored?.events.length).toBeGreaterThan(1_000);
  const components = getComponentModules(playground.cluster);
  expectSameRun(new History(input, components, null, undefined, stored), createHistory(input));
});

describe('a player with a stored start', () => {
  const commands = [
    type(10, 'kubectl create deployment web --image=nginx:1.91'),
    type(11, 'mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/'),
  ];
  const [plain, resumed] = [
    new InProcessPlayer(),
    new InProcessPlayer(undefined, async () => start),
  ];

  /** Compares what the two players say. `canonicalJson` also reads the kernel's collections. */
  async function expectSame(ask: (player: Player) => Promise<unknown>): Promise<void> {
    const [actual, expected] = [await ask(resumed), await ask(plain)];
    expect(JSON.parse(canonicalJson(actual))).toEqual(JSON.parse(canonicalJson(expected)));
  }

  async function expectSameAt(target: SeekTarget): Promise<void> {
    await expectSame((player) => player.seek(target));
    await expectSame((player) => player.query('fingerprint', {}));
    await expectSame((player) => player.query('feed', { limit: 500, hasRoutine: true }));
    await expectSame((player) => player.query('transcript', {}));
    await expectSame((player) => player.query('problems', {}));
  }

  test('shows the same after it, before it, and in every query about the past', {
    timeout: 60_000,
  }, async () => {
    const input = toInput(twoNodes, ...commands);
    await expectSame((player) => (player as InProcessPlayer).load(input));
    // The very objects of the stored start: nothing was computed again.
    expect((await resumed.query('event', { id: 0 }))?.body).toBe(start.events[0]?.body);
    await expectSameAt('end');
    const problems = (await plain.query('problems', {})) ?? [];
    expect(problems.length).toBeGreaterThan(1);
    for (const { id } of problems)
      await expectSame((player) => player.query('why', { subject: id }));
    await expectSame((player) => player.query('traceHash', {}));
    await expectSame((player) => player.query('timeline', {}));
    const pod = 'pod/kube-system/etcd-controlplane';
    expect(await plain.query('fieldWrites', { id: pod })).not.toBeNull();
    await expectSame((player) => player.query('charts', { until: 20 * SECOND }));
    await expectSame((player) => player.query('objectLife', { id: pod, until: 20 * SECOND }));
    await expectSame((player) => player.query('fieldWrites', { id: pod }));
    await expectSame((player) => player.query('changes', { from: SECOND, hasRoutine: true }));
    await expectSame((player) => player.query('chain', { selection: 'node/node01' }));
    for (const eventCount of [start.events.length, start.events.length - 1, 1_000, 950, 420, 1])
      await expectSameAt({ eventCount });
  });

  test('gives the same branches, also one that acts before the stored time', {
    timeout: 60_000,
  }, async () => {
    for (const action of [type(12, 'kubectl get pods -A'), type(1.5, 'systemctl stop kubelet')]) {
      await expectSame((player) => (player as InProcessPlayer).load(toInput(twoNodes, action)));
      await expectSame((player) => player.query('traceHash', {}));
      await expectSame(async (player) => {
        await compareWithBranch(player, commands);
        const { compared } = await player.seek({ at: 15e6 });
        await player.query('compare', null);
        return compared?.other.changed;
      });
      await expectSameAt('end');
    }
  });
});

describe('an on-call lab', () => {
  const planned = listStoredStarts('any engine').filter(({ scenario }) => scenario.lab);

  test('has a stored start, up to the time at which the student takes over', () => {
    expect(planned).toHaveLength(8);
    for (const { scenario, until } of planned) {
      expect([until, scenario.lab?.outage]).toEqual([scenario.lab?.start, expect.anything()]);
      const [first, ...rest] = scenario.timeline;
      const changed = { ...scenario, timeline: [{ ...first, at: 1 }, ...rest] } as Scenario;
      expect(planStart(changed, until, 'any engine').key).not.toBe(
        planStart(scenario, until, 'any engine').key,
      );
    }
  });

  // The build fails for a lab that cannot be stored, so CI compares two.
  testCases(planned, ({ name }) => /rush|some-fail/.test(name))(
    '$scenario.id continues from it as if it had computed it',
    async (plan) => {
      const { scenario: whole, until } = plan;
      const load = createLoader({ ...plan, bytes: await storePlannedStart(plan) });
      const scenario = { ...whole, until: until + 5 * SECOND };
      const actions = [
        { at: until + SECOND, action: whole.lab?.solution[0]?.action },
      ] as UserAction[];
      const input = { scenario, seed: scenario.seed, actions: [] };
      const [plain, resumed] = [new InProcessPlayer(), new InProcessPlayer(undefined, load)];
      async function expectSame(ask: (player: InProcessPlayer) => Promise<unknown>) {
        expect(
          canonicalJson(await ask(resumed)) === canonicalJson(await ask(plain)),
          `${ask}`,
        ).toBe(true);
      }
      await expectSame((player) => player.load(input));
      await expectSame((player) => player.seek({ at: until }));

      // What the page asks first must not compute the stored time again.
      const { events } = await resumed.query('traceHash', {});
      const recompute = vi.spyOn(History.prototype as never as { recompute(): void }, 'recompute');
      let reports = 0;
      setProgressListener(() => (reports += 1));
      onTestFinished(() => setProgressListener(null));
      await resumed.query('charts', { until });
      const checklist = await resumed.query('labChecklist', { judge: false });
      expect(recompute).not.toHaveBeenCalled();
      expect(reports).toBeLessThan(events / 4);
      recompute.mockRestore();
      expect(checklist).toEqual(await (await createLabChecker(scenario)).preview([], until));

      await expectSame((player) => player.query('timeline', {}));
      await expectSame((player) => player.query('traceHash', {}));
      await expectSame((player) =>
        player.query('charts', { until: scenario.until, reveals: true }),
      );
      // A command makes the run go on for as long as the scenario lasts, so only its start is opened.
      const options = {
        at: { at: until + 8 * SECOND },
        branch: 'A',
        otherBranches: {},
        breaks: [],
      };
      const listener = { onProgress() {}, onRestarted() {} };
      await expectSame(async (player) => {
        const onDemand = { ...options, computesOnDemand: true, waitForTarget: true } as const;
        const { frame } = await player.open({ ...input, actions }, onDemand, listener);
        return frame.changed;
      });
      await expectSame((player) => player.query('fingerprint', {}));
      await expectSame((player) => player.query('transcript', {}));
      await expectSame((player) => player.query('problems', { reveals: true }));
      for (const player of [plain, resumed]) player.close();
    },
  );
});

describe('which runs use a stored start', () => {
  const input = toInput(twoNodes);
  const withYaml = (yaml: string) => toInput(readExample('two-nodes', yaml));
  const withAction = (action: UserAction['action']) =>
    toInput(twoNodes, { at: 20 * SECOND, action });

  test('a guide takes the shorter start of its cluster, because it acts early', async () => {
    const bytes = new TextEncoder().encode('# Pods\n\n```sh\nkubectl get pods\n```\n');
    const [guide] = readGuides([{ path: 'pods/README.md', bytes }], readClusters()).guides;
    const read = readDocument(guide?.document);
    if (!('scenario' in read)) throw new Error('the guide is invalid');
    const guideInput = { ...input, scenario: read.scenario };
    const shorter = await storeStart(twoNodes, 2 * SECOND);
    const respond = async () => new Response(Buffer.from(shorter.bytes));
    const load = createStoredStartLoader([packed, shorter], respond, PATIENT_WAIT_MS);
    const guideStart = (await load(guideInput)) ?? expect.fail('the guide has no stored start');
    expect(canContinueFrom(guideInput, modules, guideStart)).toBe(true);
    expectSameRun(
      new History(guideInput, modules, null, undefined, guideStart),
      createHistory(guideInput),
    );
  });

  test.each<[string, RunInput]>([
    ['another seed', { ...input, seed: input.seed + 1 }],
    ['another cluster', withYaml('  metrics: true\n')],
    ['another release', withAction({ do: 'useKubernetes', version: '1.35.0' })],
    [
      'an action just before the stored time',
      toInput(twoNodes, { ...type(0, 'ls'), at: 10 * SECOND - 1 }),
    ],
    [
      'an early entry in the timeline',
      withYaml('timeline: [{ at: 9s, do: kubectl, command: ls }]'),
    ],
    [
      'an entry that waits',
      withYaml('timeline: [{ when: { event: { type: Vote } }, do: kubectl, command: ls }]'),
    ],
    ['a moment', withYaml('moments: { elected: { when: { event: { type: Vote } } } }')],
    ['an entity that a later action needs', toInput(twoNodes, type(20, 'etcdctl version'))],
    ['an earlier end', { ...input, scenario: { ...twoNodes, until: 9 * SECOND } }],
    ['a live clock', { ...input, now: 20 * SECOND }],
  ])('a run with %s does not', (_, other) => {
    expect(canContinueFrom(other, modules, start)).toBe(false);
  });

  test('each branch is checked by itself', () => {
    const branches = new BranchCache(input.scenario, input.seed, modules, undefined, null, start);
    expect(branches.getOrCreate([type(5, 'ls')]).length).toBe(0);
    expect(branches.getOrCreate([type(10, 'ls')]).length).toBe(start.events.length);
  });
});

describe('loading', () => {
  const input = toInput(twoNodes);
  const damaged = Buffer.from(packed.bytes);
  damaged.writeUInt8(damaged.readUInt8(5_000) ^ 1, 5_000);

  test.each<[string, () => Promise<Response>]>([
    ['no network', () => Promise.reject(new TypeError('Failed to fetch'))],
    ['a missing file', async () => new Response(null, { status: 404 })],
    ["a host's fallback page", async () => new Response('<!doctype html>')],
    ['a truncated file', async () => new Response(Buffer.from(packed.bytes.subarray(0, 5_000)))],
    ['one changed bit', async () => new Response(damaged)],
  ])('gives no start with %s', async (_, respond) => {
    expect(await createLoader(packed, respond)(input)).toBeNull();
  });

  test("rejects another build's file", async () => {
    expect(await createLoader({ ...packed, name: 'two-nodes-00000000.bin' })(input)).toBeNull();
  });

  test('fetches nothing for another seed', async () => {
    const respond = vi.fn();
    expect(await createLoader(packed, respond)({ ...input, seed: input.seed + 1 })).toBeNull();
    expect(respond).not.toHaveBeenCalled();
  });

  test('fetches once for two runs, and stops waiting for a stalled download', async () => {
    const respond = vi.fn(() => new Promise<Response>(() => {}));
    const load = createStoredStartLoader([packed], respond, 1);
    expect(await Promise.all([load(input), load(input)])).toEqual([null, null]);
    expect(respond).toHaveBeenCalledOnce();
  });
});
