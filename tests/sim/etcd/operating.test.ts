import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { refusalOfCtl } from '../../../src/components/etcd/ctl/parseCtl';
import { operate } from '../../support/operate';

/** What operators do to etcd. The expected texts and times were seen on 3.4.23 and 3.5.16. */

const at = (seconds: number, what: object) => ({ at: `${Math.round(seconds * 1000)}ms`, ...what });
const ctl = (seconds: number, command: string, member = 'e1', more = {}) =>
  at(seconds, { do: 'etcdctl', client: 'c1', member, command, ...more });
const on = (seconds: number, verb: string, ...targets: string[]) =>
  targets.map((target) => at(seconds, { do: verb, target }));
const ALL = ['e1', 'e2', 'e3'];

/** e1 leads, and a=1 is written. */
function play(seconds: number, entries: readonly (object | object[])[], etcd = {}, cluster = {}) {
  const timeline = [
    { when: { leader: { members: 'any', known: 'majority' } }, do: 'transfer', to: 'e1' },
    ctl(3, 'put a 1'),
    ...entries.flat(),
  ];
  const run = operate({ until: `${seconds}s`, timeline, etcd, cluster });
  expect(run.outcome.raft.broken).toEqual([]);
  const told = run.told.slice(1);
  return { ...run, told, texts: told.map(({ text }) => text), members: run.outcome.etcd.members };
}

const UNHEALTHY = 'etcdserver: unhealthy cluster';
const REMOVED = 'the member has been permanently removed from the cluster';
const DEADLINE = 'context deadline exceeded';
const ADDED = expect.stringMatching(/^Member [0-9a-f]{16} added to cluster [0-9a-f]{16}\n/);
const GONE = expect.stringMatching(/^Member [0-9a-f]{16} removed from cluster [0-9a-f]{16}$/);

describe('the strict check', () => {
  const down = on(7, 'crash', 'e3');
  const back = [...down, ...on(8, 'restart', 'e3')];
  const apart = [at(6, { do: 'isolate', target: 'e3' })];
  test.each([
    ['a voter while one is down', down, ctl(8, 'member add e4', 'e2'), UNHEALTHY],
    ['a learner while one is down', down, ctl(8, 'member add e4 --learner'), UNHEALTHY],
    ['a voter 3 s after one is back', back, ctl(11, 'member add e4', 'e2'), UNHEALTHY],
    ['a voter 6 s after one is back', back, ctl(14, 'member add e4', 'e2'), ADDED],
    ['a voter while one is cut off', apart, ctl(14, 'member add e4', 'e2'), UNHEALTHY],
    [
      'a voter long after a cut',
      [...apart, at(14, { do: 'heal' })],
      ctl(22, 'member add e4', 'e2'),
      ADDED,
    ],
    ['a voter while one is frozen', on(6, 'pause', 'e3'), ctl(13, 'member add e4'), UNHEALTHY],
    ['removing a living one of the last two', down, ctl(8, 'member remove e2'), UNHEALTHY],
    ['removing the dead one', down, ctl(8, 'member remove e3', 'e2'), GONE],
    ['removing the one that is asked', [], ctl(8, 'member remove e2', 'e2'), GONE],
    ['removing the leader', [], ctl(8, 'member remove e1'), GONE],
  ])('judges %s', (_, before, command, text) => {
    expect(play(23, [before, command]).texts).toEqual([text]);
  });

  test('counts members that have started', () => {
    const lines = [
      'member remove e3',
      'member remove e2',
      'member remove e1',
      'member add e4',
      'put b 1',
    ];
    const { texts } = play(
      20,
      lines.map((line, i) => ctl(7 + i, line)),
    );
    const tooFew = 'etcdserver: re-configuration failed due to not enough started members';
    // It lets a cluster of one grow, which then needs the newcomer for every write.
    expect(texts).toEqual([GONE, GONE, tooFew, ADDED, DEADLINE]);
  });

  test('switched off lets an operator destroy the quorum', () => {
    const { outcome } = play(14, [down, ctl(8, 'member add e4')], { strictReconfigCheck: false });
    expect(outcome.etcd).toMatchObject({ voters: 4, quorum: 3, leaderCount: 0 });
  });

  test('refuses what is done by hand as well, and the newcomer ends', () => {
    const { noted, members } = play(12, [down, at(8, { do: 'addMember', member: 'e4' })]);
    expect(noted('refused').map(({ data }) => data.error)).toEqual([UNHEALTHY]);
    expect(members.e4?.exit).toMatch(/^error validating peerURLs .* member count is unequal$/);
  });
});

describe('a removed member ends', () => {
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
    expect(play(by, timeline, { learners: ['l1'] }).members.l1).toMatchObject({
      status: 'stopped',
      exit: REMOVED,
    });
  });

  test('and leaves the lead to the others', () => {
    const { outcome } = play(12, [at(8, { do: 'removeMember', member: 'e1' })]);
    expect(outcome.etcd).toMatchObject({ leaderCount: 1, members: { e1: { exit: REMOVED } } });
  });
});

test('move-leader answers, and only at the leader', () => {
  const { texts, outcome } = play(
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

test('a leader that waits for its disk still says that it leads', () => {
  const stall = [at(4, { do: 'slow', target: 'e1', disk: '20s' }), ctl(5, 'put a 2')];
  const [table = ''] = play(9.5, [stall, ctl(9, 'endpoint status --endpoints=e1,e2,e3')]).texts;
  expect(table.match(/B, true/g)).toHaveLength(2);
});

test.each([
  ['snapshot save b.db --endpoints=l1', 'Snapshot saved at b.db'],
  [
    'snapshot restore b.db --name e1',
    'couldn\'t find local name "e1" in the initial cluster configuration',
  ],
])('%s says %s', (line, text) => {
  expect(play(5, [ctl(4, line)], { learners: ['l1'] }).texts).toEqual([text]);
});

test('a member is named by the id that member list prints', () => {
  const id = /^(\w+), started, e3,/m.exec(play(5, [ctl(4, 'member list')]).texts[0] ?? '')?.[1];
  expect(play(8, [ctl(7, `member remove ${id}`)]).members.e3?.exit).toBe(REMOVED);
});

describe('a process that starts', () => {
  const blackout = [...on(5, 'crash', ...ALL), ...on(6, 'restart', 'e1')];

  test('lets its clients in once it has a quorum, and tells nothing older than it has acknowledged', () => {
    const { told } = play(12, [blackout, ctl(7, 'get a --consistency=s'), on(8, 'restart', 'e2')]);
    expect(told).toMatchObject([{ text: 'a\n1' }]);
    expect(told[0]?.at).toBeGreaterThan(8);
  });

  test('does nothing for a client that has left meanwhile', () => {
    const { texts, members } = play(18, [blackout, ctl(7, 'put a 2'), on(13, 'restart', 'e2')]);
    expect(texts).toEqual([DEADLINE]);
    expect(members.e1).toMatchObject({ serving: true, keys: { a: '1' } });
  });

  test('serves nobody in a new cluster without a quorum', () => {
    const timeline = [...on(0.01, 'crash', 'e2', 'e3'), ctl(2, 'endpoint status')];
    expect(operate({ until: '8s', timeline }).told).toMatchObject([{ text: DEADLINE }]);
  });

  test('is found by a command that has been dialling', () => {
    expect(
      play(10, [on(4, 'crash', 'e3'), ctl(5, 'put a 2', 'e3'), on(6.5, 'restart', 'e3')]).texts,
    ).toEqual(['OK']);
  });
});

describe('a lost data directory', () => {
  const lost = on(6, 'wipe', 'e3');
  const join = (seconds: number) => at(seconds, { do: 'startMember', target: 'e3' });
  const anew = [ctl(7, 'member remove e3'), ctl(8, 'member add e3 --learner')];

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
    ['added, but with the old flags', [...anew, ...on(9, 'restart', 'e3')], /permanently removed/],
    ['with nobody to ask', [...on(7, 'crash', 'e1', 'e2'), join(8)], /^cannot fetch cluster info/],
  ])('is not mended by a start %s', (_, timeline, exit) => {
    const { e3 } = play(12, [lost, timeline]).members;
    expect(e3).toMatchObject({ status: 'stopped', exit: expect.stringMatching(exit) });
  });

  test.each([{}, { snapshotCount: 2, snapshotCatchUp: 1 }])(
    'is mended by removing and adding (%j)',
    (etcd) => {
      const after = [
        join(9),
        ctl(10, 'member promote e3'),
        ...on(11, 'crash', 'e1'),
        ctl(14, 'put b 2', 'e3'),
      ];
      const { texts, members } = play(15, [lost, anew, after], etcd);
      expect(texts.at(-1)).toBe('OK');
      expect(members.e3?.keys).toEqual({ a: '1', b: '2' });
    },
  );

  test('of all members gives an empty cluster', () => {
    const { members } = play(14, [
      on(6, 'wipe', ...ALL),
      on(7, 'restart', ...ALL),
      ctl(13, 'put b 2'),
    ]);
    expect(members.e2?.keys).toEqual({ b: '2' });
  });
});

describe('after a disaster', () => {
  const saved = [ctl(4, 'snapshot save b.db'), ctl(5, 'put a 2')];
  const restore = (seconds: number, flags = '') =>
    ALL.map((name) =>
      ctl(
        seconds,
        `etcdutl snapshot restore b.db --name ${name} --initial-cluster ${ALL.map((one) => `${one}=http://${one}:2380`)} ${flags}`,
      ),
    );

  test('a snapshot brings back what it holds, and nothing later', () => {
    const timeline = [
      saved,
      on(6, 'wipe', ...ALL),
      restore(7),
      on(8, 'restart', ...ALL),
      ctl(11, 'put b 1'),
    ];
    expect(play(12, timeline).members.e3).toMatchObject({ keys: { a: '1', b: '1' }, revision: 3 });
  });

  test('a restore beside the old directory counts once a start names it, and may move the revision on', () => {
    const flags = '--data-dir /var/lib/restored --bump-revision 1000 --mark-compacted';
    const { texts, members } = play(20, [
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

  test('one restored member is a cluster of its own, which the others do not know', () => {
    const timeline = [
      saved,
      on(6, 'wipe', 'e3'),
      ctl(7, 'snapshot restore b.db', 'e3'),
      on(8, 'restart', 'e3'),
    ];
    const { texts, outcome } = play(13, [...timeline, ctl(11, 'get a', 'e3'), ctl(12, 'get a')]);
    expect(texts.slice(-2)).toEqual(['a\n1', 'a\n2']);
    expect(outcome.etcd.leaderCount).toBe(2);
  });

  test('--force-new-cluster keeps what was committed, and the others are out', () => {
    const { texts, members, noted } = play(24, [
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
    expect(noted('forced')).toMatchObject([{ data: { discarded: 1, removed: 2 } }]);
    expect(members).toMatchObject({ e2: { exit: REMOVED }, e3: { keys: { a: '1', b: '1' } } });
  });
});

describe('a client', () => {
  const death = on(5, 'crash', 'e1');

  test('reads through a change of leader; its write is lost', () => {
    const { told } = play(12, [death, ctl(5.01, 'get a', 'e2'), ctl(5.01, 'put a 2', 'e2')]);
    expect(told).toMatchObject([{ text: 'a\n1' }, { text: DEADLINE, outcome: 'unknown' }]);
    expect(told[0]?.at).toBeLessThan(7.2);
  });

  test.each([
    ['etcd-3.4', { text: DEADLINE, code: 'Unknown', outcome: 'unknown' }],
    ['etcd-3.5', { text: 'OK' }],
  ])('of %s that waits long for a leader hears %j', (preset, last) => {
    const timeline = [
      on(5, 'crash', 'e2', 'e3'),
      ctl(8, 'put a 2 --command-timeout=20s'),
      on(17, 'restart', 'e2'),
    ];
    expect(play(24, timeline, { preset }).outcome.clients.c1?.last).toMatchObject(last);
  });

  test.each([
    ['etcd-3.4', /, started, e3,/],
    ['etcd-3.5', /deadline/],
  ])('of %s lists members without a quorum as %s', (preset, text) => {
    expect(
      play(14, [on(5, 'crash', 'e2', 'e3'), ctl(8, 'member list')], { preset }).texts[0],
    ).toMatch(text);
  });

  test('hears of a timeout, though its write happens', () => {
    const cut = at(5, { do: 'cut', from: 'e2', to: 'e1' });
    const timeline = [
      on(4, 'crash', 'e3'),
      cut,
      ctl(5.01, 'put a 2', 'e1', { timeout: 'none' }),
      at(13, { do: 'heal' }),
    ];
    const { outcome, members } = play(20, timeline);
    expect(outcome.clients.c1?.last).toMatchObject({ outcome: 'unknown', code: 'Unavailable' });
    expect(members.e2?.keys).toEqual({ a: '2' });
  });

  test('that has given up is forgotten by a member without a leader, and obeyed by one that was frozen', () => {
    const leaderless = [
      on(4, 'crash', 'e2', 'e3'),
      ctl(7, 'put a 2', 'e1', { timeout: '1s' }),
      on(8.5, 'restart', 'e2'),
    ];
    expect(play(13, leaderless).members.e1?.keys).toEqual({ a: '1' });
    const frozen = [on(4, 'pause', 'e2'), ctl(5, 'put a 2', 'e2'), on(11, 'resume', 'e2')];
    expect(play(13, frozen).members.e1?.keys).toEqual({ a: '2' });
  });

  test('with several endpoints passes the dead, the dying and learners by', () => {
    const { texts } = play(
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

  test('that watches is sent away by a member without a leader, but not over an election', () => {
    const watches = (timeline: object[][]) =>
      play(13, [ctl(4, 'watch a', 'e2'), ...timeline, ctl(12, 'watch a', 'e2')]).outcome.clients.c1
        ?.watches;
    const ended = { state: 'canceled', error: 'etcdserver: no leader' };
    expect(watches([on(6, 'crash', 'e1', 'e3')])).toMatchObject({ 1: ended, 2: ended });
    expect(watches([death])).toMatchObject({ 1: { state: 'open' }, 2: { state: 'open' } });
  });

  test.each([
    ['get a --user ann:pw', DEADLINE, 7],
    ['get a --user ann:pw --dial-timeout=3s', DEADLINE, 8],
    ['put a', 'put command needs 1 argument and input from stdin or 2 arguments', 5],
  ])('ends %s at a dead member with "%s" at %d s', (line, text, seconds) => {
    expect(play(11, [on(4, 'crash', 'e3'), ctl(5, line, 'e3')]).told).toMatchObject([
      { text, at: seconds },
    ]);
  });

  test('hears that the lease which it keeps alive is gone', () => {
    expect(play(5, [ctl(4, 'lease keep-alive 1234')]).texts).toEqual([
      'lease 0000000000001234 expired or revoked.',
    ]);
  });

  test('asks each endpoint how it is', () => {
    const { texts } = play(16, [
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
    'loses none of 200 writes through a follower when %d of all packets are',
    (loss) => {
      const clients = [
        { name: 'c1' },
        { name: 'c2', member: 'e2', loop: 'closed', every: '1ms', start: '4s' },
      ];
      const timeline = [
        at(3.5, { do: 'network', loss }),
        { when: { path: 'clients.c2.ok', equals: 200 }, do: 'quit', client: 'c2' },
      ];
      expect(play(loss * 400, timeline, {}, { clients }).outcome.clients.c2).toMatchObject({
        ok: 200,
        failed: 0,
        unknown: 0,
      });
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
  ])('is held by one, and after %s by the next', (signal, from, to) => {
    const { told } = play(Math.ceil(to), [both, quit(signal)]);
    expect(told.map(({ client }) => client)).toEqual(['c1', 'c2']);
    for (const { text } of told) expect(text).toMatch(printed);
    expect(told[1]?.at).toBeGreaterThan(from);
    expect(told[1]?.at).toBeLessThan(to);
  });
});

test('who holds a lock and is cut off with its member learns that its session has expired', () => {
  const timeline = [
    ctl(4, 'lock l --ttl=4', 'e3'),
    ctl(5, 'lock l', 'e2', { client: 'c2' }),
    at(6, { do: 'isolate', target: 'e3' }),
  ];
  const [, ...later] = play(12, timeline).told;
  expect(later.map(({ client, text }) => `${client} ${text.slice(0, 2)}`).sort()).toEqual([
    'c1 se',
    'c2 l/',
  ]);
});

test('elect --listen prints each leader', () => {
  const candidate = (seconds: number, value: string) =>
    ctl(seconds, `elect l ${value}`, 'e1', { client: 'c2' });
  const { told } = play(9, [
    ctl(4, 'elect -l l'),
    candidate(5, 'one'),
    at(6, { do: 'quit', client: 'c2', signal: 'INT' }),
    candidate(7, 'two'),
  ]);
  expect(
    told.filter(({ client }) => client === 'c1').map(({ text }) => text.split('\n')[1]),
  ).toEqual(['one', 'two']);
});

describe('automatic compaction', () => {
  const writer = {
    clients: [{ name: 'c1' }, { name: 'c2', loop: 'open', every: '1s', start: '3500ms' }],
  };

  test('periodic keeps a period, and comes once a period', () => {
    const { noted, members } = play(
      32,
      [],
      { autoCompaction: { mode: 'periodic', retention: '10s' } },
      writer,
    );
    // The revisions at 0 s, 9 s and 19 s: it looks before it notes the newest.
    expect(
      noted('autoCompaction').map(({ at, about, data }) => [at / 1e6, about, data.revision]),
    ).toEqual([
      [10, 'e1', 1],
      [20, 'e1', 8],
      [30, 'e1', 18],
    ]);
    expect(members.e3?.compacted).toBe(18);
  });

  test('by revision keeps so many, every five minutes', () => {
    const etcd = { members: 1, autoCompaction: { mode: 'revision', retention: 100 } };
    expect(play(301, [], etcd, writer).members.e1).toMatchObject({ revision: 300, compacted: 199 });
  });
});

test.each([
  ['get a --endpoints=e1,e9', 'there is no member e9'],
  ['--cacert=ca.crt member list', 'etcdctl has --cacert, the model has not'],
  ['get a -w yaml', 'unsupported output format'],
  ['member add E4', 'no member can be called E4'],
  ['member add e4 --peer-urls=http://10.0.0.4:2380', 'the machine of e4 is called e4 here'],
  ['snapshot restore b.db --bump-revision=5', '--mark-compacted required if --revision-bump > 0'],
  ['elect l', 'no proposal argument but -l not set'],
])('a document with %s is refused', (command, message) => {
  expect(refusalOfCtl(command, ALL)).toMatchObject({ message });
});

test('whatever an operator does, in whatever order, the model goes on and has words for it', () => {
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
  const deed = fc.oneof(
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
      fc.array(deed, { minLength: 10, maxLength: 30 }),
      fc.boolean(),
      fc.constantFrom(0.004, 0.4),
      (deeds, strictReconfigCheck, gap) => {
        const timeline = [
          ctl(2, 'snapshot save b'),
          ctl(2, 'member add e4'),
          ...deeds.map((one, i) => at(5 + gap * i, one)),
        ];
        const labels = operate({ until: '20s', timeline, etcd: { strictReconfigCheck } }).labels();
        expect(labels.join('\n')).not.toMatch(/undefined|\[object|MsgDial/);
      },
    ),
    { numRuns: process.env.ORRERY_FULL === '1' ? 3_000 : 25 },
  );
}, 600_000);

test('Kubernetes goes on after a restore, without what came after the snapshot', () => {
  const map = (name: string) => ({
    do: 'apply',
    objects: [{ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name } }],
  });
  const { outcome } = operate({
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
