/**
 * Self-test questions about etcd's log, terms and backups, and about the latency and lost writes of
 * replicated stores. Each topic is a question template that yields one question for each
 * combination of its parameters. The correct answer is not written here: `readAnswer` reads it from
 * a simulation of the scenario in `experiment`. Times are in seconds.
 */

import { act } from './manifests';
import { partition } from './replication';
import { combine, createTopic, type Experiment, listNames, type Topic, YES_NO } from './topic';

const etcdctl = (second: number, command: string) => ({
  at: `${second}s`,
  do: 'etcdctl',
  client: 'c1',
  member: 'e1',
  command,
});

/**
 * Returns an experiment with only etcd. Leadership is transferred to e1, which leads by second 5.
 */
function runEtcd(
  etcd: object,
  actions: readonly object[],
  seconds: number,
  network: object = {},
): Experiment {
  const timeline = [{ at: '4s', do: 'transfer', to: 'e1' }, ...actions];
  return { cluster: { etcd, network, clients: [{ name: 'c1' }] }, timeline, seconds };
}

const copiesTopic = createTopic(
  'etc-to-etcd',
  combine([3, 5], [3, 5, 9, 15]),
  (members, count) => ({
    prompt: {
      en: `A healthy etcd with ${members} members stores ${count} keys. How many of them does e2 hold?`,
      ko: `멤버가 ${members}개인 정상 etcd에 키가 ${count}개 있어요. e2에 저장된 키는 몇 개일까요?`,
    },
    experiment: runEtcd(
      { members },
      listNames('k', count).map((key, i) => etcdctl(5 + i / 4, `put ${key} 1`)),
      14,
    ),
    readAnswer: (get) => Object.keys(get('etcd.members.e2.keys') ?? {}).length,
  }),
);

const logTopic = createTopic(
  'log-replication',
  combine([5, 7], [1, 2, 3]),
  (members, reachedFollowers) => {
    // The write is sent just after the partition, while e1 is still the leader. e1's side of the
    // partition has `reachedFollowers` other members.
    const cut = { ...partition('e', members, reachedFollowers + 1), at: '6s' };
    return {
      prompt: {
        en: `The leader of ${members} members appends x=1 to its log, and the entry reaches only ${reachedFollowers} of its followers. How many members apply it?`,
        ko: `멤버 ${members}개의 리더가 로그에 x=1을 추가했고, 이 엔트리는 팔로워 ${reachedFollowers}개에만 도착했어요. 엔트리를 적용하는 멤버는 몇 개일까요?`,
      },
      experiment: runEtcd({ members }, [cut, etcdctl(6.01, 'put x 1')], 7),
      readAnswer: (get) =>
        listNames('e', members).filter((name) => get(`etcd.members.${name}.keys.x`)).length,
    };
  },
);

const backupTopic = createTopic('etcd-backup', combine([1, 2, 3]), (writesBeforeSave) => {
  const lines = ['put x 1', 'put x 2', 'put x 3'].toSpliced(
    writesBeforeSave,
    0,
    'snapshot save /opt/a.db',
  );
  const restore =
    'etcdutl snapshot restore /opt/a.db --data-dir /var/lib/restored --name e1 --initial-cluster e1=http://e1:2380 --initial-advertise-peer-urls http://e1:2380';
  const actions = [
    ...lines.map((line, i) => etcdctl(5 + i, line)),
    act(10, 'wipe', 'e1'),
    etcdctl(11, restore),
    { ...act(12, 'startMember', 'e1'), dataDir: '/var/lib/restored' },
  ];
  return {
    prompt: {
      en: 'After these commands, etcd loses its disks and is restored from a.db. What is x?',
      ko: '아래 명령 뒤에 etcd의 디스크가 모두 손실돼 a.db로 복원했어요. x의 값은 무엇일까요?',
    },
    listing: lines.map((line) => `$ etcdctl ${line}`).join('\n'),
    experiment: runEtcd({ members: 1 }, actions, 18),
    readAnswer: (get) => get('etcd.members.e1.keys.x'),
  };
});

const HEAL_SECOND = 15.5;

/** The answers' labels. The key is whether e1's term has grown, and whether e3's has. */
const TERM_ANSWERS = {
  'false,false': { en: 'Neither', ko: '둘 다 그대로' },
  'false,true': { en: 'Only that of e3', ko: 'e3만' },
  'true,true': { en: 'Both', ko: '둘 다' },
};

const rejoinTopic = createTopic(
  'disturbing-rejoin',
  combine(['on', 'off'], [15, 20]),
  // The question asks about second 15, just before the network heals, or about second 20.
  (preVote, at) => ({
    prompt: {
      en: `PreVote is ${preVote}, and e1 leads three members. e3 was cut off for 10 s and ${at < HEAL_SECOND ? 'still is' : 'has rejoined'}. Has the term of e1 or of e3 grown?`,
      ko: `PreVote가 ${preVote === 'on' ? '켜져' : '꺼져'} 있고 멤버 3개의 리더는 e1이에요. e3은 10초 동안 ${at < HEAL_SECOND ? '단절돼 있어요' : '단절됐다가 돌아왔어요'}. e1과 e3 중 누구의 임기가 늘었을까요?`,
    },
    experiment: runEtcd(
      { members: 3, preVote: preVote === 'on' },
      [act(5, 'isolate', 'e3'), { at: `${HEAL_SECOND}s`, do: 'heal' }],
      20,
    ),
    at,
    readAnswer: (get) =>
      // Compares each term with the leader's at second 5, when e3 is cut off.
      ['e1', 'e3'].map(
        (name) => get(`etcd.members.${name}.term`) !== get('etcd.members.e1.term', 5),
      ),
  }),
  TERM_ANSWERS,
);

/**
 * Returns an experiment with one replicated data store on five nodes, and clients that read and
 * write. `lane` holds the store's settings. n1 is the leader.
 */
function runStore(
  lane: object,
  timeline: readonly object[],
  seconds: number,
  settings: object = {},
): Experiment {
  const workload = {
    every: '500ms',
    reads: 0.5,
    start: '500ms',
    adds: '1s',
    stop: `${seconds - 3}s`,
  };
  const lab = {
    nodes: 5,
    near: '500us',
    lanes: [{ name: 'store', ...lane }],
    workload,
    ...settings,
  };
  return { cluster: { lab }, panels: ['cap'], timeline, seconds };
}

/** The latency is rounded to a multiple of this, which hides the round trips within a region. */
const ROUNDING_MILLIS = 20;

const distanceTopic = createTopic(
  'far-follower',
  combine([2, 3], [40, 80]),
  (nearCount, roundTripMillis) => {
    const regions = [listNames('n', nearCount), listNames('n', 5).slice(nearCount)];
    const workload = { every: '500ms', reads: 0, readers: ['n2', 'n3', 'n4', 'n5'], adds: 'none' };
    return {
      prompt: {
        en: `${nearCount} of 5 etcd members, with the leader, are in the client’s region. A round trip to the others takes ${roundTripMillis} ms. About how much does that add to a write?`,
        ko: `etcd 멤버 5개 중 리더를 포함한 ${nearCount}개가 클라이언트의 리전에 있어요. 나머지 멤버까지는 왕복 ${roundTripMillis} ms예요. 이 때문에 쓰기는 얼마나 느려질까요?`,
      },
      experiment: runStore({ preset: 'etcd-linearizable' }, [], 8, {
        regions,
        far: `${roundTripMillis / 2}ms`,
        workload,
      }),
      readAnswer(get) {
        const medianMillis = Number(get('lab.store.all.write.p50'));
        return `${ROUNDING_MILLIS * Math.round(medianMillis / ROUNDING_MILLIS)} ms`;
      },
    };
  },
);

const STORES = {
  'etcd-linearizable': { en: 'etcd, led by n1,', ko: 'n1이 리더인 etcd' },
  'cassandra-one': { en: 'Cassandra at level ONE', ko: 'ONE 수준의 Cassandra' },
  'rdbms-single': {
    en: 'A database with a single server, n1,',
    ko: '서버가 n1 하나인 데이터베이스',
  },
  'rdbms-2pc': {
    en: 'A database with two-phase commit on all nodes',
    ko: '모든 노드에 2단계 커밋을 하는 데이터베이스',
  },
  'redis-sentinel-5s': { en: 'Redis with Sentinel', ko: 'Sentinel을 쓰는 Redis' },
  'mongodb-5': { en: 'MongoDB with w: majority', ko: 'w: majority로 쓰는 MongoDB' },
};
/**
 * The answers' labels. The key is whether writes succeed on n1's side, and whether they do on n5's.
 */
const SIDE_ANSWERS = {
  'true,true': { en: 'On both sides', ko: '양쪽 모두' },
  'true,false': { en: 'Only on the side of n1', ko: 'n1이 있는 쪽만' },
  'false,true': { en: 'Only on the side of n5', ko: 'n5가 있는 쪽만' },
  'false,false': { en: 'On neither side', ko: '어느 쪽도 아님' },
};

function createPartitionTopic(lesson: string, presets: readonly (keyof typeof STORES)[]): Topic {
  return createTopic(
    lesson,
    combine(presets, [2, 3]),
    (preset, size) => {
      const cut = partition('n', 5, size);
      return {
        prompt: {
          en: `${STORES[preset].en} is partitioned as shown. Where do writes succeed a few seconds later?`,
          ko: `${STORES[preset].ko}의 네트워크가 아래처럼 분할됐어요. 몇 초 뒤 쓰기가 성공하는 곳은 어디일까요?`,
        },
        listing: cut.groups.map((group) => group.join(' ')).join('  |  '),
        experiment: runStore(
          { preset, ...(preset === 'cassandra-one' && { set: { n: 5 } }) },
          [cut],
          20,
        ),
        // The sides of a partition are named A (with n1) and B.
        readAnswer: (get) =>
          ['A', 'B'].map((side) => Number(get(`lab.store.${side}.write.ok`)) > 0),
      };
    },
    SIDE_ANSWERS,
  );
}

const lostWritesTopic = createTopic(
  'lost-acks',
  combine(['redis-sentinel-5s', 'mongodb-5'] as const, [1, 2, 4]),
  (preset, size) => ({
    prompt: {
      en: `${STORES[preset].en} has five nodes. For 30 s, the primary is on a side with ${size} of them. Are acknowledged writes lost?`,
      ko: `${STORES[preset].ko}의 노드는 5개예요. 30초 동안 분할돼 프라이머리가 노드 ${size}개인 쪽에 있었어요. 성공 응답을 받은 쓰기가 유실될까요?`,
    },
    experiment: runStore({ preset }, [partition('n', 5, size), { at: '34s', do: 'heal' }], 55),
    readAnswer: (get) => Number(get('lab.store.lost')) > 0,
  }),
  YES_NO,
);

const partitionTopic = createPartitionTopic('cap-side-by-side', [
  'etcd-linearizable',
  'cassandra-one',
]);
const singleDatabaseTopic = createPartitionTopic('ca-illusion', ['rdbms-single', 'rdbms-2pc']);

export const CONSENSUS_TOPICS = [
  copiesTopic,
  logTopic,
  backupTopic,
  rejoinTopic,
  distanceTopic,
  lostWritesTopic,
  partitionTopic,
  singleDatabaseTopic,
];
