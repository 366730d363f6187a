import { expect, onTestFinished, test, vi } from 'vitest';
import type { RunInput } from '../../../src/scenario/format/types';
import { readDocument } from '../../../src/scenario/read/readDocument';
import { InProcessPlayer } from '../../../src/worker/inProcessPlayer';
import type { RunView } from '../../../src/worker/protocol/types';

function createInput(commands: readonly string[]): RunInput {
  const read = readDocument({
    apiVersion: 'orrery/v1',
    kind: 'Scenario',
    metadata: { name: 'commands', title: 'Commands' },
    until: '10s',
    cluster: { nodes: 1, etcd: { members: 1 } },
  });
  if ('findings' in read) throw new Error(JSON.stringify(read.findings));
  const actions = commands.map((command, i) => ({
    at: (5 + i) * 1e6,
    action: { do: 'kubectl', command } as const,
  }));
  return { scenario: read.scenario, seed: 1, actions };
}

async function readRun(player: InProcessPlayer, commands: readonly string[]) {
  const start = await player.load(createInput(commands));
  await player.seek('end');
  return {
    start,
    transcript: await player.query('transcript', {}),
    feed: await player.query('feed', { limit: 100, hasRoutine: false }),
    timeline: await player.query('timeline', {}),
    fingerprint: await player.query('fingerprint', {}),
  };
}

const CREATE = 'kubectl create deployment web --image=nginx:1.29';

test('a branch that replaces commands reads as if it had been run alone', async () => {
  const player = new InProcessPlayer();
  await readRun(player, [CREATE, 'kubectl delete deployment web', 'kubectl get nodes']);
  const commands = [CREATE, 'kubectl get pods'];
  expect(await readRun(player, commands)).toEqual(await readRun(new InProcessPlayer(), commands));
});

test('a distant target is reported when it is reached, and the timeline follows', async () => {
  // Opening gives up at its first look at the clock. Then the clock stands, so no periodic report is due.
  const clock = vi.spyOn(performance, 'now');
  onTestFinished(() => clock.mockRestore());
  const player = new InProcessPlayer();
  await player.load({ ...createInput([CREATE]), seed: 2 });
  clock.mockReturnValue(1_000).mockReturnValueOnce(0);
  const reports: RunView[] = [];
  const options = { at: { at: 6e6 }, branch: 'A', otherBranches: {}, breaks: [] };
  const opened = await player.open({ ...createInput([CREATE]), until: 200e6 }, options, {
    onProgress: (run) => reports.push(run),
    onRestarted: () => {},
  });
  expect([opened.isTargetPending, player.isAwaitingTarget]).toEqual([true, true]);
  const timeline = await player.query('timeline', {});
  expect(reports.map(({ isComplete }) => isComplete)).toEqual([false, true]);
  expect(reports[0]?.computedUntil).toBeGreaterThanOrEqual(6e6);
  expect(reports.map((report) => report.timeline)).toEqual([opened.run.timeline, timeline]);
  expect(player.isAwaitingTarget).toBe(false);
});

test('a replay opens as far as it is computed, and any other run at its start', async () => {
  const clock = vi.spyOn(performance, 'now');
  onTestFinished(() => clock.mockRestore());
  async function openUnfinished(replay: { isReplay?: true }) {
    const player = new InProcessPlayer();
    await player.load(createInput([]));
    // Opening gives up at its first look at the clock, with the five seconds that it inherits.
    clock.mockReturnValue(1_000).mockReturnValueOnce(0);
    const options = { at: { at: 9e6 }, branch: 'A', otherBranches: {}, breaks: [], ...replay };
    const listener = { onProgress: () => {}, onRestarted: () => {} };
    const { frame, isTargetPending } = await player.open(createInput([CREATE]), options, listener);
    player.close();
    return [isTargetPending, Math.round(frame.at / 1e6)];
  }
  expect(await openUnfinished({ isReplay: true })).toEqual([true, 5]);
  expect(await openUnfinished({})).toEqual([true, 0]);
});
