/**
 * Tests of operator tasks on etcd. The expected output and timing were observed on 3.4.23 and
 * 3.5.16.
 */

import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { validateCtlCommand } from '../../../../../src/sim/clients/etcdctl/ctl/parseCtl';
import { runEtcdScenario } from '../../../../support/etcdScenario';
import { countRuns } from '../../../../support/seeds';

const at = (seconds: number, action: object) => ({
  at: `${Math.round(seconds * 1000)}ms`,
  ...action,
});
const ctl = (seconds: number, command: string, member = 'e1', more = {}) =>
  at(seconds, { do: 'etcdctl', client: 'c1', member, command, ...more });
const on = (seconds: number, actionName: string, ...targets: string[]) =>
  targets.map((target) => at(seconds, { do: actionName, target }));
const ALL = ['e1', 'e2', 'e3'];

/** Runs the entries on a cluster where e1 is the leader and a=1 is already written. */
function runOperations(
  seconds: number,
  entries: readonly (object | object[])[],
  etcd = {},
  cluster = {},
) {
  const timeline = [
    { when: { leader: { members: 'any', known: 'majority' } }, do: 'transfer', to: 'e1' },
    ctl(3, 'put a 1'),
    ...entries.flat(),
  ];
  const run = runEtcdScenario({ until: `${seconds}s`, timeline, etcd, cluster });
  expect(run.outcome.raft.broken).toEqual([]);
  const outputs = run.outputs.slice(1);
  return {
    ...run,
    outputs,
    texts: outputs.map(({ text }) => text),
    members: run.outcome.etcd.members,
  };
}

const UNHEALTHY = 'etcdserver: unhealthy cluster';
const REMOVED = 'the member has been permanently removed from the cluster';
const DEADLINE = 'context deadline exceeded';
const ADDED_OUTPUT = expect.stringMatching(/^Member [0-9a-f]{16} added to cluster [0-9a-f]{16}\n/);
const REMOVED_OUTPUT = expect.stringMatching(
  /^Member [0-9a-f]{16} removed from cluster [0-9a-f]{16}$/,
);

describe('the strict reconfiguration check', () => {
  const down = on(7, 'crash', 'e3');
  const back = [...down, ...on(8, 'restart', 'e3')];
  const apart = [at(6, { do: 'isolate', target: 'e3' })];
  test.each([
    ['a voter while one is down', down, ctl(8, 'member add e4', 'e2'), UNHEALTHY],
    ['a learner while one is down', down, ctl(8, 'member add e4 --learner'), UNHEALTHY],
    ['a voter 3 s after one is back', back, ctl(11, 'member add e4', 'e2'), UNHEALTHY],
    ['a voter 6 s after one is back', back, ctl(14, 'member add e4', 'e2'), ADDED_OUTPUT],
    ['a voter while one is cut off', apart, ctl(14, 'member add e4', 'e2'), UNHEALTHY],
    [
      'a voter long after a cut',
      [...apart, at(14, { do: 'heal' })],
      ctl(22, 'member add e4', 'e2'),
      ADDED_OUTPUT,
    ],
    ['a voter while one is frozen', on(6, 'pause', 'e3'), ctl(13, 'member add e4'), UNHEALTHY],
    ['removing a living one of the last two', down, ctl(8, 'member remove e2'), UNHEALTHY],
    ['removing the dead one', down, ctl(8, 'member remove e3', 'e2'), REMOVED_OUTPUT],
    ['removing the one that is asked', [], ctl(8, 'member remove e2', 'e2'), REMOVED_OUTPUT],
    ['removing the leader', [], ctl(8, 'member remove e1'), REMOVED_OUTPUT],
  ])("gives etcd's response for %s", (_, before, command, text) => {
    expect(runOperations(23, [before, command]).texts).toEqual([text]);
  });

  test('counts only members that have started', () => {
    const lines = [
      'member remove e3',
      'member remove e2',
      'member remove e1',
      'member add e4',
      'put b 1',
    ];
    const { texts } = runOperations(
      20,
      lines.map((line, i) => ctl(7 + i, line)),
    );
    const tooFew = 'etcdserver: re-configuration failed due to not enough started members';
    // The check lets a one-member cluster grow, which then needs the new member for every write.
    expect(texts).toEqual([REMOVED_OUTPUT, REMOVED_OUTPUT, tooFew, ADDED_OUTPUT, DEADLINE]);
  });

  test('lets an operator destroy the quorum when it is disabled', () => {
    const { outcome } = runOperations(14, [down, ctl(8, 'member add e4')], {
      strictReconfigCheck: false,
    });
    expect(outcome.etcd).toMatchObject({ voters: 4, quorum: 3, leaderCount: 0 });
  });

  test('also rejects the addMember action, and the new member exits', () => {
    const { findNotes, members } = runOperations(12, [
      down,
      at(8, { do: 'addMember', member: 'e4' }),
    ]);
    expect(findNotes('refused').map(({ data }) => data.error)).toEqual([UNHEALTHY]);
    expect(members.e4?.exit).toMatch(/^error validating peerURLs .* member count is unequal$/);
  });
});

describe('a removed member exits', () => {
  const remove = at(8, { do: 'removeMember', member: 'l1' });
  test.each([
    ['at once while it runs', [remove], 8.1],
    ['after every start', [remove, ...on(9, 'restart', 'l1'), ...on(10, 'restart', 'l1')], 10.1],
    [
      'when a cut has healed',
      [at(7, { do: 'isolate', target: 'l1' }), remove, at(15, { do: 'heal' })],
      16.2,
    ],
    ['when it is resumed', [...on(7, 'pause', 'l1'), remove, ...on(9, 'resume', 'l1')], 9.1],
  ])('%s', (_, timeline, by) => {
    expect(runOperations(by, timeline, { learners: ['l1'] }).members.l1).toMatchObject({
      status: 'stopped',
      exit: REMOVED,
    });
  });

  test('and the others elect a new leader', () => {
    const { outcome } = runOperations(12, [at(8, { do: 'removeMember', member: 'e1' })]);
    expect(outcome.etcd).toMatchObject({ leaderCount: 1, members: { e1: { exit: REMOVED } } });
  });
});

test("move-leader works only on the leader's endpoint", () => {
  const { texts, outcome } = runOperations(
    9,
    [
      ctl(4, 'move-leader e3', 'e2'),
      ctl(5, 'move-leader l1'),
      ctl(6, 'move-leader e3 --endpoints=e2,e1'),
      ctl(7, 'member promote l1', 'e2'),
    ],
    { learners: ['l1'] },
  );
  expect(texts).toEqual([
    'no leader endpoint given at [e2:2379]',
    'etcdserver: bad leader transferee',
    expect.stringMatching(/^Leadership transferred from [0-9a-f]{16} to [0-9a-f]{16}$/),
    expect.stringMatching(/^Member [0-9a-f]{16} promoted in cluster/),
  ]);
  expect(outcome.etcd).toMatchObject({ leader: 'e3', voters: 4 });
});

test('a leader that is blocked on its disk still reports itself as leader', () => {
  const stall = [at(4, { do: 'slow', target: 'e1', disk: '20s' }), ctl(5, 'put a 2')];
  const [table = ''] = runOperations(9.5, [
    stall,
    ctl(9, 'endpoint status --endpoints=e1,e2,e3'),
  ]).texts;
  expect(table.match(/B, true/g)).toHaveLength(2);
});

test.each([
  ['snapshot save b.db --endpoints=l1', 'Snapshot saved at b.db'],
  [
    'snapshot restore b.db --name e1',
    'couldn\'t find local name "e1" in the initial cluster configuration',
  ],
])('%s prints %s', (line, text) => {
  expect(runOperations(5, [ctl(4, line)], { learners: ['l1'] }).texts).toEqual([text]);
});

test('a member can be addressed by the ID that member list prints', () => {
  const id = /^(\w+), started, e3,/m.exec(
    runOperations(5, [ctl(4, 'member list')]).texts[0] ?? '',
  )?.[1];
  expect(runOperations(8, [ctl(7, `member remove ${id}`)]).members.e3?.exit).toBe(REMOVED);
});

describe('a starting member', () => {
  const blackout = [...on(5, 'crash', ...ALL), ...on(6, 'restart', 'e1')];

  test('serves clients only once it has a quorum, and returns nothing older than it acknowledged', () => {
    const { outputs } = runOperations(12, [
      blackout,
      ctl(7, 'get a --consistency=s'),
      on(8, 'restart', 'e2'),
    ]);
    expect(outputs).toMatchObject([{ text: 'a\n1' }]);
    expect(outputs[0]?.at).toBeGreaterThan(8);
  });

  test('ignores a request whose client has already given up', () => {
    const { texts, members } = runOperations(18, [
      blackout,
      ctl(7, 'put a 2'),
      on(13, 'restart', 'e2'),
    ]);
    expect(texts).toEqual([DEADLINE]);
    expect(members.e1).toMatchObject({ serving: true, keys: { a: '1' } });
  });

  test('serves no client in a new cluster without a quorum', () => {
    const timeline = [...on(0.01, 'crash', 'e2', 'e3'), ctl(2, 'endpoint status')];
    expect(runEtcdScenario({ until: '8s', timeline }).outputs).toMatchObject([
      { text: `Failed to get the status of endpoint e1:2379 (${DEADLINE})` },
    ]);
  });

  test('is reached by a command that was already dialing it', () => {
    expect(
      runOperations(10, [on(4, 'crash', 'e3'), ctl(5, 'put a 2', 'e3'), on(6.5, 'restart', 'e3')])
        .texts,
    ).toEqual(['OK']);
  });
});

describe('a lost data directory', () => {
  const lost = on(6, 'wipe', 'e3');
  const join = (seconds: number) => at(seconds, { do: 'startMember', target: 'e3' });
  const removeAndAdd = [ctl(7, 'member remove e3'), ctl(8, 'member add e3 --learner')];

  test.each([
    [
      'with the old flags',
      on(7, 'restart', 'e3'),
      /^member [0-9a-f]{16} has already been bootstrapped$/,
    ],
    [
      'as the old member',
      [join(7)],
      /^tocommit\(\d+\) is out of range \[lastIndex\(0\)\]\. Was the raft log corrupted, truncated, or lost\?$/,
    ],
    ['before it is added', [ctl(7, 'member remove e3'), join(8)], /member count is unequal$/],
    [
      'added, but with the old flags',
      [...removeAndAdd, ...on(9, 'restart', 'e3')],
      /permanently removed/,
    ],
    ['with nobody to ask', [...on(7, 'crash', 'e1', 'e2'), join(8)], /^cannot fetch cluster info/],
  ])('is not fixed by a start %s', (_, timeline, exit) => {
    const { e3 } = runOperations(12, [lost, timeline]).members;
    expect(e3).toMatchObject({ status: 'stopped', exit: expect.stringMatching(exit) });
  });

  test.each([{}, { snapshotCount: 2, snapshotCatchUp: 1 }])(
    'is fixed by removing and re-adding the member (%j)',
    (etcd) => {
      const after = [
        join(9),
        ctl(10, 'member promote e3'),
        ...on(11, 'crash', 'e1'),
        ctl(14, 'put b 2', 'e3'),
      ];
      const { texts, members } = runOperations(15, [lost, removeAndAdd, after], etcd);
      expect(texts.at(-1)).toBe('OK');
      expect(members.e3?.keys).toEqual({ a: '1', b: '2' });
    },
  );

  test('on all members results in an empty cluster', () => {
    const { members } = runOperations(14, [
      on(6, 'wipe', ...ALL),
      on(7, 'restart', ...ALL),
      ctl(13, 'put b 2'),
    ]);
    expect(members.e2?.keys).toEqual({ b: '2' });
  });
});

describe('disaster recovery', () => {
  const saved = [ctl(4, 'snapshot save b.db'), ctl(5, 'put a 2')];
  const restore = (seconds: number, flags = '') =>
    ALL.map((name) =>
      ctl(
        seconds,
        `etcdutl snapshot restore b.db --name ${name} --initial-cluster ${ALL.map((one) => `${one}=http://${one}:2380`)} ${flags}`,
      ),
    );

  test('restoring a snapshot brings back its contents and nothing later', () => {
    const timeline = [
      saved,
      on(6, 'wipe', ...ALL),
      restore(7),
      on(8, 'restart', ...ALL),
      ctl(11, 'put b 1'),
    ];
    expect(runOperations(12, timeline).members.e3).toMatchObject({
      keys: { a: '1', b: '1' },
      revision: 3,
    });
  });

  test('a restore to a new directory takes effect once a start uses it, and can bump the revision', () => {
    const flags = '--data-dir /var/lib/restored --bump-revision 1000 --mark-compacted';
    const { texts, members } = runOperations(20, [
      saved,
      restore(6, flags),
      ctl(7, 'get a'),
      on(8, 'crash', ...ALL),
      on(9, 'restart', ...ALL),
      ctl(12, 'get a'),
      restore(13, flags),
      on(14, 'crash', ...ALL),
      ALL.map((target) => ({ at: '15s', do: 'startMember', target, dataDir: '/var/lib/restored' })),
      ctl(18, 'get a --rev=2'),
      ctl(19, 'put b 1'),
    ]);
    expect(texts.slice(-7)).toEqual([
      'a\n2',
      'a\n2',
      ...ALL.map(() => 'data-dir "/var/lib/restored" not empty or could not be read'),
      'etcdserver: mvcc: required revision has been compacted',
      'OK',
    ]);
    expect(members.e2).toMatchObject({ keys: { a: '1' }, revision: 1003 });
  });

  test('a single restored member forms its own cluster, separate from the others', () => {
    const timeline = [
      saved,
      on(6, 'wipe', 'e3'),
      ctl(7, 'snapshot restore b.db', 'e3'),
      on(8, 'restart', 'e3'),
    ];
    const { texts, outcome } = runOperations(13, [
      ...timeline,
      ctl(11, 'get a', 'e3'),
      ctl(12, 'get a'),
    ]);
    expect(texts.slice(-2)).toEqual(['a\n1', 'a\n2']);
    expect(outcome.etcd.leaderCount).toBe(2);
  });

  test('--force-new-cluster keeps committed entries and removes the other members', () => {
    const { texts, members, findNotes } = runOperations(24, [
      on(6, 'crash', 'e2', 'e3'),
      ctl(6.05, 'put a 2', 'e1', { timeout: '1s' }),
      on(8, 'crash', 'e1'),
      at(9, { do: 'startMember', target: 'e1', forceNewCluster: true }),
      ctl(12, 'get a'),
      on(13, 'restart', 'e2'),
      on(14, 'wipe', 'e3'),
      at(15, { do: 'addMember', member: 'e3' }),
      ctl(23, 'put b 1'),
    ]);
    expect(texts).toEqual([DEADLINE, 'a\n1', 'OK']);
    expect(findNotes('forced')).toMatchObject([{ data: { discarded: 1, removed: 2 } }]);
    expect(members).toMatchObject({ e2: { exit: REMOVED }, e3: { keys: { a: '1', b: '1' } } });
  });
});

describe('a client', () => {
  const leaderCrash = on(5, 'crash', 'e1');

  test('completes a read across a leader change but loses its write', () => {
    const { outputs } = runOperations(12, [
      leaderCrash,
      ctl(5.01, 'get a', 'e2'),
      ctl(5.01, 'put a 2', 'e2'),
    ]);
    expect(outputs).toMatchObject([{ text: 'a\n1' }, { text: DEADLINE, outcome: 'unknown' }]);
    expect(outputs[0]?.at).toBeLessThan(7.2);
  });

  test.each([
    [
      'etcd-3.4',
      { text: `rpc error: code = Unknown desc = ${DEADLINE}`, code: 'Unknown', outcome: 'unknown' },
    ],
    ['etcd-3.5', { text: 'OK' }],
  ])('of %s that waits a long time for a leader gets %j', (preset, last) => {
    const timeline = [
      on(5, 'crash', 'e2', 'e3'),
      ctl(8, 'put a 2 --command-timeout=20s'),
      on(17, 'restart', 'e2'),
    ];
    expect(runOperations(24, timeline, { preset }).outcome.clients.c1?.last).toMatchObject(last);
  });

  test.each([
    ['etcd-3.4', /, started, e3,/],
    ['etcd-3.5', /deadline/],
  ])('of %s that lists members without a quorum gets %s', (preset, text) => {
    expect(
      runOperations(14, [on(5, 'crash', 'e2', 'e3'), ctl(8, 'member list')], { preset }).texts[0],
    ).toMatch(text);
  });

  test('can get a timeout for a write that is applied', () => {
    const cut = at(5, { do: 'cut', from: 'e2', to: 'e1' });
    const timeline = [
      on(4, 'crash', 'e3'),
      cut,
      ctl(5.01, 'put a 2', 'e1', { timeout: 'none' }),
      at(13, { do: 'heal' }),
    ];
    const { outcome, members } = runOperations(20, timeline);
    expect(outcome.clients.c1?.last).toMatchObject({ outcome: 'unknown', code: 'Unavailable' });
    expect(members.e2?.keys).toEqual({ a: '2' });
  });

  test('that times out has its write dropped by a leaderless member but applied by a paused one', () => {
    const leaderless = [
      on(4, 'crash', 'e2', 'e3'),
      ctl(7, 'put a 2', 'e1', { timeout: '1s' }),
      on(8.5, 'restart', 'e2'),
    ];
    expect(runOperations(13, leaderless).members.e1?.keys).toEqual({ a: '1' });
    const frozen = [on(4, 'pause', 'e2'), ctl(5, 'put a 2', 'e2'), on(11, 'resume', 'e2')];
    expect(runOperations(13, frozen).members.e1?.keys).toEqual({ a: '2' });
  });

  test('with several endpoints skips crashed members, crashing members and learners', () => {
    const { texts } = runOperations(
      12,
      [
        ctl(4, 'put a 2 --endpoints=l1,e2'),
        on(5, 'crash', 'e2'),
        ctl(6, 'put a 3 --endpoints=http://e2:2379,http://e3:2379'),
        on(7, 'restart', 'e2'),
        ctl(8, 'get a --print-value-only --endpoints=e3,e1'),
        on(8.004, 'crash', 'e3'),
      ],
      { learners: ['l1'] },
    );
    expect(texts).toEqual(['OK', 'OK', '3']);
  });

  test('has its watch canceled by a member without a leader, but not by an election', () => {
    const watches = (timeline: object[][]) =>
      runOperations(13, [ctl(4, 'watch a', 'e2'), ...timeline, ctl(12, 'watch a', 'e2')]).outcome
        .clients.c1?.watches;
    const ended = { state: 'canceled', error: 'etcdserver: no leader' };
    expect(watches([on(6, 'crash', 'e1', 'e3')])).toMatchObject({ 1: ended, 2: ended });
    expect(watches([leaderCrash])).toMatchObject({ 1: { state: 'open' }, 2: { state: 'open' } });
  });

  test.each([
    ['get a --user ann:pw', DEADLINE, 7],
    ['get a --user ann:pw --dial-timeout=3s', DEADLINE, 8],
    ['put a', 'put command needs 1 argument and input from stdin or 2 arguments', 5],
  ])('that runs %s against a crashed member gets "%s" at %d s', (line, text, seconds) => {
    expect(runOperations(11, [on(4, 'crash', 'e3'), ctl(5, line, 'e3')]).outputs).toMatchObject([
      { text, at: seconds },
    ]);
  });

  test('is notified when the lease it keeps alive does not exist', () => {
    expect(runOperations(5, [ctl(4, 'lease keep-alive 1234')]).texts).toEqual([
      'lease 0000000000001234 expired or revoked.',
    ]);
  });

  test('prints the health and status of each endpoint', () => {
    const { texts } = runOperations(16, [
      on(4, 'crash', 'e3'),
      ctl(5, 'endpoint health --cluster'),
      ctl(10.5, 'endpoint status --cluster -w table'),
    ]);
    expect(texts[0]?.replace(/took = .*/g, '')).toBe(
      [
        'http://e1:2379 is healthy: successfully committed proposal: ',
        'http://e2:2379 is healthy: successfully committed proposal: ',
        `http://e3:2379 is unhealthy: failed to commit proposal: ${DEADLINE}`,
        'Error: unhealthy cluster',
      ].join('\n'),
    );
    const [failure, rule, head, , row] = texts[1]?.split('\n') ?? [];
    expect(failure).toBe(`Failed to get the status of endpoint http://e3:2379 (${DEADLINE})`);
    expect(rule).toMatch(/^\+-{16}\+-{18}\+/);
    expect(head).toMatch(/^\| {4}ENDPOINT {4}\| {8}ID {8}\| VERSION \|/);
    expect(row).toMatch(/^\| http:\/\/e1:2379 \| \w{16} \| {2}3\.5\.16 \| +\d+ kB \| {6}true \|/);
  });

  test.each([0.05, 0.2])(
    'loses none of 200 writes through a follower at a packet loss rate of %d',
    (loss) => {
      const clients = [
        { name: 'c1' },
        { name: 'c2', member: 'e2', loop: 'closed', every: '1ms', start: '4s' },
      ];
      const timeline = [
        at(3.5, { do: 'network', loss }),
        { when: { path: 'clients.c2.ok', equals: 200 }, do: 'quit', client: 'c2' },
      ];
      expect(runOperations(loss * 400, timeline, {}, { clients }).outcome.clients.c2).toMatchObject(
        {
          ok: 200,
          failed: 0,
          unknown: 0,
        },
      );
    },
  );
});

describe.each([
  ['lock l --ttl=4', 'lock l', /^l\/[0-9a-f]+\n$/, 4],
  ['elect l one', 'elect l two', /^l\/[0-9a-f]+\n(one|two)$/, 60],
])('%s', (first, second, printed, ttl) => {
  const both = [ctl(4, first), ctl(5, second, 'e2', { client: 'c2' })];
  const quit = (signal: string) => at(12, { do: 'quit', client: 'c1', signal });

  test.each([
    ['INT', 12, 12.1],
    ['KILL', 12 + ttl * 0.66, 12.6 + ttl],
  ])('is held by one client, and by the next after %s', (signal, from, to) => {
    const { outputs } = runOperations(Math.ceil(to), [both, quit(signal)]);
    expect(outputs.map(({ client }) => client)).toEqual(['c1', 'c2']);
    for (const { text } of outputs) expect(text).toMatch(printed);
    expect(outputs[1]?.at).toBeGreaterThan(from);
    expect(outputs[1]?.at).toBeLessThan(to);
  });
});

test('a lock holder that is isolated with its member learns that its session has expired', () => {
  const timeline = [
    ctl(4, 'lock l --ttl=4', 'e3'),
    ctl(5, 'lock l', 'e2', { client: 'c2' }),
    at(6, { do: 'isolate', target: 'e3' }),
  ];
  const [, ...later] = runOperations(12, timeline).outputs;
  expect(later.map(({ client, text }) => `${client} ${text.slice(0, 2)}`).sort()).toEqual([
    'c1 se',
    'c2 l/',
  ]);
});

test('elect --listen prints each leader', () => {
  const candidate = (seconds: number, value: string) =>
    ctl(seconds, `elect l ${value}`, 'e1', { client: 'c2' });
  const { outputs } = runOperations(9, [
    ctl(4, 'elect -l l'),
    candidate(5, 'one'),
    at(6, { do: 'quit', client: 'c2', signal: 'INT' }),
    candidate(7, 'two'),
  ]);
  expect(
    outputs.filter(({ client }) => client === 'c1').map(({ text }) => text.split('\n')[1]),
  ).toEqual(['one', 'two']);
});

describe('automatic compaction', () => {
  const writer = {
    clients: [{ name: 'c1' }, { name: 'c2', loop: 'open', every: '1s', start: '3500ms' }],
  };

  test('in periodic mode runs once a period and retains one period', () => {
    const { findNotes, members } = runOperations(
      32,
      [],
      { autoCompaction: { mode: 'periodic', retention: '10s' } },
      writer,
    );
    // The revisions at 0 s, 9 s and 19 s: the compactor checks before it records the newest
    // revision.
    expect(
      findNotes('autoCompaction').map(({ at, about, data }) => [at / 1e6, about, data.revision]),
    ).toEqual([
      [10, 'e1', 1],
      [20, 'e1', 8],
      [30, 'e1', 18],
    ]);
    expect(members.e3?.compacted).toBe(18);
  });

  test('in revision mode runs every five minutes and retains the given number of revisions', () => {
    const etcd = { members: 1, autoCompaction: { mode: 'revision', retention: 100 } };
    expect(runOperations(301, [], etcd, writer).members.e1).toMatchObject({
      revision: 300,
      compacted: 199,
    });
  });
});

test.each([
  ['get a --endpoints=e1,e9', 'there is no member e9'],
  ['--debug member list', 'etcdctl has --debug, but Orrery does not model it'],
  ['get a -w yaml', 'unsupported output format'],
  ['member add E4', 'E4 is not a valid member name'],
  ['member add e4 --peer-urls=http://10.0.0.4:2380', 'the machine of e4 is called e4 here'],
  ['snapshot restore b.db --bump-revision=5', '--mark-compacted required if --revision-bump > 0'],
  ['elect l', 'no proposal argument but -l not set'],
])('a scenario with the command %s is rejected', (command, message) => {
  expect(validateCtlCommand(command, ALL)).toMatchObject({ message });
});

test('any sequence of operator actions runs without error and gets readable labels', () => {
  const member = fc.constantFrom(...ALL, 'e4');
  const line = fc
    .tuple(member, member)
    .chain(([one, other]) =>
      fc
        .constantFrom(
          ...[
            `member add ${one}`,
            `member add ${one} --learner`,
            `member remove ${one}`,
            `member promote ${one}`,
            `move-leader ${one}`,
          ],
          ...[
            'put a 1',
            `put a 2 --endpoints=${one},${other}`,
            'lock l --ttl=2',
            'elect -l l',
            'watch a',
            'compact 2',
            'defrag --cluster',
          ],
          ...[
            'snapshot save b',
            'snapshot restore b',
            `snapshot restore b --initial-cluster=${ALL} --data-dir=d`,
          ],
        )
        .map((command) => ({ do: 'etcdctl', client: 'c1', member: other, command })),
    );
  const operatorAction = fc.oneof(
    { arbitrary: line, weight: 3 },
    {
      weight: 3,
      arbitrary: fc.record({
        do: fc.constantFrom('wipe', 'crash', 'restart', 'restart', 'isolate', 'compact'),
        target: member,
      }),
    },
    fc.record({ do: fc.constant('startMember'), target: member, forceNewCluster: fc.boolean() }),
    fc.record({ do: fc.constant('startMember'), target: member, dataDir: fc.constant('d') }),
    fc.constantFrom({ do: 'heal' }, { do: 'quit', client: 'c1', signal: 'INT' }),
  );
  fc.assert(
    fc.property(
      fc.array(operatorAction, { minLength: 10, maxLength: 30 }),
      fc.boolean(),
      fc.constantFrom(0.004, 0.4),
      (actions, strictReconfigCheck, gap) => {
        const timeline = [
          ctl(2, 'snapshot save b'),
          ctl(2, 'member add e4'),
          ...actions.map((one, i) => at(5 + gap * i, one)),
        ];
        const labels = runEtcdScenario({
          until: '20s',
          timeline,
          etcd: { strictReconfigCheck },
        }).labels();
        expect(labels.join('\n')).not.toMatch(/undefined|\[object|MsgDial/);
      },
    ),
    { numRuns: countRuns(25) },
  );
}, 600_000);

test('Kubernetes keeps working after a restore, without the objects created after the snapshot', () => {
  const map = (name: string) => ({
    do: 'apply',
    objects: [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }],
  });
  const { outcome } = runEtcdScenario({
    until: '30s',
    etcd: { members: 1 },
    cluster: { nodes: 1 },
    timeline: [
      at(6, map('early')),
      ctl(7, 'snapshot save b.db'),
      at(8, map('late')),
      ...on(10, 'wipe', 'e1'),
      ctl(11, 'snapshot restore b.db --bump-revision=1000000 --mark-compacted'),
      ...on(12, 'restart', 'e1'),
      at(25, map('new')),
    ],
  });
  const keys = Object.keys(outcome.etcd.members.e1?.keys ?? {});
  expect(keys.filter((key) => /configmaps\/default\/(?!kube)/.test(key))).toEqual([
    '/registry/configmaps/default/early',
    '/registry/configmaps/default/new',
  ]);
});
