import { describe, expect, test } from 'vitest';
import { runSimCommand } from '../../../../src/cli/sim';
import type { Checklist, TimedAction } from '../../../../src/scenario/format/labTypes';
import { createLabChecker } from '../../../../src/scenario/labs/checker';
import { InProcessPlayer } from '../../../../src/worker/inProcessPlayer';
import { findFailedProofs, LAB_TEMPLATE, readLabText, toLabText } from '../../../support/labs';

const getStatuses = (checklist: Checklist | null) => checklist?.goals.map(({ status }) => status);

describe('an etcd lab with all three kinds of goal', () => {
  const scenario = readLabText(
    toLabText(`until: 20s
timeline: [{ at: 3s, do: crash, target: e3 }]
lab:
  start: 4s
  settle: 3s
  task: t
  cause: c
  allow: [{ do: restart, target: [e2, e3] }, { do: crash, target: e2 }]
  goals:
    - { id: up, text: t, expect: [{ path: etcd.members.e3.status, equals: running }] }
    - { id: kept, text: t, always: [{ path: etcd.members.e2.status, equals: running }] }
    - id: writes
      text: t
      trial: [{ do: crash, target: e1 }, { do: etcdctl, client: you, member: e2, command: put x 1 }]
      expect: [{ path: etcd.members.e2.keys.x, equals: "1" }]
  solution: [{ do: restart, target: e3 }]
`),
  );
  const restart: TimedAction = { at: 5e6, action: { do: 'restart', target: 'e3' } };
  const bounce: TimedAction[] = [
    { at: 6e6, action: { do: 'crash', target: 'e2', signal: 'KILL' } },
    { at: 7e6, action: { do: 'restart', target: 'e2' } },
  ];

  test('is judged after the settling time, or at a later hand-in', async () => {
    const checker = await createLabChecker(scenario);
    expect(await checker.judge({ actions: [restart] })).toMatchObject({ at: 8e6, passed: true });
    expect((await checker.judge({ actions: [restart], at: 9e6 })).at).toBe(9e6);
    expect(getStatuses(await checker.judge({ actions: [] }))).toEqual(['unmet', 'met', 'unmet']);
  });

  test('remembers a broken constraint on its own branch only', async () => {
    const checker = await createLabChecker(scenario);
    const broken = await checker.judge({ actions: [restart, ...bounce] });
    expect(broken.goals[1]).toMatchObject({ status: 'unmet', brokenAt: 6e6 });
    const fresh = await (await createLabChecker(scenario)).judge({ actions: [restart], at: 10e6 });
    expect(await checker.judge({ actions: [restart], at: 10e6 })).toEqual(fresh);
    expect(fresh.passed).toBe(true);
  });

  test.each<[string, TimedAction]>([
    ['beforeStart', { ...restart, at: 3.5e6 }],
    ['notAllowed', { at: 5e6, action: { do: 'restart', target: 'e1' } }],
    ['notAllowed', { at: 5e6, action: { do: 'heal' } }],
  ])('leaves out an action that is %s', async (reason, action) => {
    const checklist = await (await createLabChecker(scenario)).judge({ actions: [action] });
    expect(checklist).toMatchObject({ passed: false, refused: [{ reason }] });
  });

  test('the player reports the checklist at its cursor, and agrees with the checker', async () => {
    const player = new InProcessPlayer();
    const actions = [restart, ...bounce];
    const listener = { onProgress() {}, onRestarted() {} };
    await player.open(
      { scenario, seed: 1, actions },
      { at: { at: 9e6 }, branch: 'A', otherBranches: {}, breaks: [], waitForTarget: true },
      listener,
    );
    const query = async (at: number, judge: boolean) => {
      await player.seek({ at });
      return player.query('labChecklist', { judge });
    };
    expect(getStatuses(await query(8e6, false))).toEqual(['met', 'unmet', 'unchecked']);
    expect(getStatuses(await query(4.5e6, false))).toEqual(['unmet', 'met', 'unchecked']);
    expect(await query(5.5e6, true)).toEqual(
      await (await createLabChecker(scenario)).judge({ actions: [restart] }),
    );
  });
});

test('a lab can ask for read and write quorums', async () => {
  const text = toLabText(`cluster:
  lab: { nodes: 3, lanes: [{ name: store, preset: cassandra-one }], workload: { every: 200ms } }
lab:
  start: 1s
  settle: 1s
  task: t
  cause: c
  allow: [{ do: quorums, lane: store, r: [1, 2, 3], w: [1, 2, 3] }]
  goals:
    - id: minority
      text: t
      trial: [{ do: partition, groups: [[n1, n2], [n3]] }, { wait: 4s }]
      expect: [{ path: lab.store.B.write.ok, equals: 0 }]
    - id: majority
      text: t
      trial: [{ do: partition, groups: [[n1, n2], [n3]] }, { wait: 4s }]
      expect: [{ path: lab.store.A.read.ok, atLeast: 1 }]
  solution: [{ do: quorums, lane: store, r: 2, w: 2 }]
  wrong: [{ name: all, fails: majority, steps: [{ do: quorums, lane: store, r: 3, w: 3 }] }]
`);
  expect(await findFailedProofs(text, 1)).toEqual([]);
});

describe('the template of the guide', () => {
  async function sim(text: string, ...args: string[]) {
    let output = '';
    const write = (chunk: string) => {
      output += chunk;
    };
    const io = { out: write, err: write, readStdin: () => text };
    return { code: await runSimCommand(['-', ...args], io), output };
  }

  test('has proofs that hold', async () => {
    expect(await findFailedProofs(LAB_TEMPLATE, 2)).toEqual([]);
  });

  test('passes with --solution', async () => {
    const { code, output } = await sim(LAB_TEMPLATE, '--solution');
    expect(output).toContain('✓ running: Both pods keep running while you work.\npassed at 25 s');
    expect(code).toBe(0);
  });

  test('fails when the workload is deleted, and shows the value found', async () => {
    const { code, output } = await sim(LAB_TEMPLATE, '--command', 'kubectl delete deploy --all');
    expect(output).toMatch(/✕ running: .*broken at 15/);
    expect(output).toContain('.ready equals 2, but is 0');
    expect(code).toBe(1);
  });

  test.each([
    [['--solution', '--events', '5'], "note: --events has no effect on a lab's check"],
    [['--prove', '--seed', '1', '--hash'], 'note: --hash has no effect with --prove'],
  ])('%j names the option that it does not use', async (args, note) => {
    const { code, output } = await sim(LAB_TEMPLATE, ...args);
    expect([code, output.match(/^note: .*/gm)]).toEqual([0, [note]]);
  });

  test('--prove needs a lab', async () => {
    expect(await sim(toLabText(''), '--prove')).toMatchObject({ code: 2 });
  });
});
