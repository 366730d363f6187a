import type { ClusterSpec } from '../components/spec';
import type { Bilingual, Sought } from '../scenario/types';

/** What can be asked for: the ready questions, and the clusters in which they are asked. */

/** A scenario document, or a part of one, as it is written. */
export type Written = Readonly<Record<string, unknown>>;

export type Settings = NonNullable<Sought['settings']>;
export type Kind = NonNullable<Sought['kinds']>[number];

/** What a question is about decides where it is asked when no scenario is given, and what may vary there. */
export interface Ground {
  readonly name: 'etcd' | 'kubernetes';
  readonly document: Written;
  readonly settings: Settings;
  readonly kinds: readonly Kind[];
  /** Runs of one expedition, and of a search unless it says otherwise. */
  readonly expedition: number;
  readonly budget: number;
}

/** Raft has them and etcd does not. They vary by themselves only where Raft is asked about, and a find says so. */
export const NOT_IN_ETCD = ['checkQuorum', 'maxSizePerMessage', 'readOnly'].map(
  (name) => `cluster.etcd.${name}`,
);

export const ETCD: Ground = {
  name: 'etcd',
  document: { until: '10s', cluster: { etcd: { members: 3 } } },
  settings: {
    'cluster.etcd.members': [3, 5],
    'cluster.etcd.preVote': [false],
    'cluster.etcd.checkQuorum': [false],
    'cluster.etcd.maxSizePerMessage': [0],
    'cluster.etcd.fsync': [{ min: '1ms', max: '40ms' }],
    'cluster.network.latency': [{ min: '1ms', max: '30ms' }],
  },
  kinds: ['crashes', 'cuts', 'timing'],
  expedition: 500,
  budget: 2_000,
};

function web(replicas: number, cpu: number, namespace = 'default'): Written {
  const labels = { app: 'web' };
  const containers = [{ name: 'web', image: 'web:1', resources: { requests: { cpu } } }];
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: 'web', namespace },
    spec: {
      replicas,
      selector: { matchLabels: labels },
      template: { metadata: { labels }, spec: { containers } },
    },
  };
}

export const KUBERNETES: Ground = {
  name: 'kubernetes',
  document: {
    until: '60s',
    cluster: {
      nodes: 3,
      etcd: { members: 1 },
      images: { 'web:1': { missing: false }, 'web:2': { missing: false } },
    },
    objects: [web(3, 2)],
  },
  settings: { 'cluster.nodes': [2, 3] },
  // With the control plane gone for good everything stands still, which surprises nobody.
  kinds: ['crashes', 'cuts', 'kubectl'],
  expedition: 20,
  budget: 120,
};

const HALVES = {
  en: 'web begins with three pods, and a node has room for two',
  ko: 'web 파드는 셋으로 시작하고, 노드마다 둘이 들어가요',
};

function scaledTo(replicas: number): Written {
  const timeline = [{ at: '30s', do: 'scale', object: 'deployment/web', replicas }];
  return { ...KUBERNETES.document, timeline };
}

/** Its runs have a hundred times as many events. */
const LABORATORY: Ground = { ...ETCD, settings: {}, expedition: 10, budget: 40 };

export function groundOf({ kube, lab }: Pick<ClusterSpec, 'kube' | 'lab'>): Ground {
  if (lab !== null) return LABORATORY;
  return kube === null ? ETCD : KUBERNETES;
}

export interface Ready {
  /** As the command line and lessons name it. */
  readonly name: string;
  /** It completes "Find me a run where …". */
  readonly words: Bilingual;
  /** What exactly counts. */
  readonly means: Bilingual;
  readonly ground: Ground;
  /** So long it has to hold, unless the sentence says otherwise. */
  readonly lasts?: string;
  /** Who has to be in the run for it. */
  readonly clients?: readonly Written[];
  /** It is about the algorithm, with all that can be set there. */
  readonly isOfRaft?: true;
  /** In place of the ground's, and beside them. */
  readonly document?: Written;
  /** What a reader has to know of that document, and the lesson's figure in which its finds are told. */
  readonly setup?: Bilingual;
  readonly figure?: {
    readonly name: string;
    readonly show: readonly string[];
    readonly fly?: readonly Written[];
  };
  readonly settings?: Settings;
  readonly kinds?: readonly Kind[];
}

/** The clients that questions about writes and reads add to a cluster, and their key. */
export const STEADY = { writer: 'steady-writer', reader: 'steady-reader', key: 'count' } as const;

const steady = { loop: 'open', key: STEADY.key, timeout: '2s' };
const WRITER = { ...steady, name: STEADY.writer, member: 'leader', every: '1s', start: '500ms' };
const READER = { ...steady, name: STEADY.reader, member: 'any', every: '400ms', op: 'get' };

export const READY: readonly Ready[] = [
  {
    name: 'two-leaders',
    words: { en: 'two members lead at once', ko: '리더가 한꺼번에 둘인 실행' },
    means: {
      en: 'Both run, and take themselves for the leader, in whichever terms.',
      ko: '임기가 달라도 둘 다 자기가 리더라고 여기면 돼요.',
    },
    ground: ETCD,
  },
  {
    name: 'broken-promise',
    words: { en: 'Raft breaks a promise', ko: 'Raft가 약속을 어기는 실행' },
    means: {
      en: 'Two lead the same term, or something committed is missing or replaced.',
      ko: '같은 임기에 리더가 둘이거나, 커밋된 것이 빠지거나 바뀌어요.',
    },
    ground: ETCD,
    figure: { name: 'ring', show: ['members', 'ownTerms'], fly: [{ type: 'VoteResp', first: 4 }] },
    isOfRaft: true,
    clients: [WRITER],
  },
  {
    name: 'lost-write',
    words: {
      en: 'a client heard “ok” and the value is gone',
      ko: '“ok”를 받은 값이 사라지는 실행',
    },
    means: {
      en: 'A member has committed something else in the place of that write.',
      ko: '어느 멤버가 그 쓰기 자리에 다른 것을 커밋했어요.',
    },
    ground: ETCD,
    isOfRaft: true,
    clients: [WRITER],
  },
  {
    name: 'stale-read',
    words: { en: 'a read goes back in time', ko: '읽기가 과거로 돌아가는 실행' },
    means: {
      en: 'It returns an older value than somebody had heard of before it was sent.',
      ko: '보내기 전에 이미 누군가 들은 값보다 오래된 값을 돌려줘요.',
    },
    ground: ETCD,
    clients: [WRITER, READER],
    settings: {
      'cluster.etcd.readOnly': ['lease'],
      [`cluster.clients.${STEADY.reader}.consistency`]: ['serializable'],
    },
  },
  {
    name: 'no-write',
    words: { en: 'no write gets through', ko: '쓰기가 하나도 되지 않는 실행' },
    means: {
      en: 'A client writes each second, and from one write on it hears no “ok” for so long.',
      ko: '1초마다 쓰는 클라이언트가 어느 쓰기부터 그동안 “ok”를 듣지 못해요.',
    },
    ground: ETCD,
    lasts: '5s',
    clients: [WRITER],
  },
  {
    name: 'pending-with-room',
    words: {
      en: 'a pod stays Pending although a node has room',
      ko: '노드에 자리가 있는데도 파드가 Pending으로 남는 실행',
    },
    means: {
      en: 'It has no node for so long, while its requests would fit on one.',
      ko: '리퀘스트가 들어갈 노드가 있는데도 그동안 노드를 받지 못해요.',
    },
    ground: KUBERNETES,
    lasts: '60s',
    document: scaledTo(6),
    setup: HALVES,
  },
  {
    name: 'too-many-pods',
    words: { en: 'more pods run than were asked for', ko: '요청한 것보다 파드가 많이 도는 실행' },
    means: {
      en: 'For so long, more of a workload’s pods really run than it has replicas.',
      ko: '그동안 실제로 도는 파드가 레플리카 수보다 많아요.',
    },
    ground: KUBERNETES,
    lasts: '60s',
    document: scaledTo(1),
    setup: HALVES,
  },
  {
    name: 'stuck-rollout',
    words: { en: 'a rollout never ends', ko: '롤아웃이 끝나지 않는 실행' },
    means: {
      en: 'A Deployment with a new template is not complete after so long. After ten minutes Kubernetes reports that, and keeps trying.',
      ko: '템플릿이 바뀐 디플로이먼트가 그동안 완료되지 않아요. 쿠버네티스는 10분 뒤에 그렇다고 알릴 뿐, 계속 시도해요.',
    },
    ground: KUBERNETES,
    lasts: '11m',
    document: {
      ...KUBERNETES.document,
      // One node is spare.
      objects: [web(2, 3)],
      timeline: [{ at: '30s', do: 'setImage', object: 'deployment/web', image: 'web:2' }],
    },
    setup: {
      en: 'web begins with two pods, and a node has room for one',
      ko: 'web 파드는 둘로 시작하고, 노드마다 하나만 들어가요',
    },
    figure: { name: 'rollout', show: ['pods', 'nodes', 'least'] },
    // With a controller that is dead for good nothing ever ends, which surprises nobody.
    kinds: ['kubectl'],
  },
  {
    name: 'stuck-namespace',
    words: { en: 'a namespace never goes', ko: '네임스페이스가 사라지지 않는 실행' },
    means: {
      en: 'It has been Terminating for so long.',
      ko: '그동안 계속 Terminating 상태예요.',
    },
    ground: KUBERNETES,
    setup: HALVES,
    lasts: '10m',
    document: {
      ...KUBERNETES.document,
      objects: [
        { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'shop' } },
        web(3, 2, 'shop'),
      ],
      timeline: [{ at: '30s', do: 'delete', object: 'namespace/shop' }],
    },
  },
];
