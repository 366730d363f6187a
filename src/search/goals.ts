import type { ClusterSpec } from '../components/spec';
import { suggestion } from '../components/suggest';
import { parseDuration } from '../components/values';
import type { Micros } from '../kernel/types';
import { compileCondition } from '../scenario/conditions';
import { type PathReader, readerOf } from '../scenario/outcome';
import type { Bilingual } from '../scenario/types';
import * as probes from './probes';
import { type Probe, STEADY } from './probes';

/** What can be asked for: the ready questions, and sentences made of paths, events and moments. */

/** A scenario document, or a part of one, as it is written. */
export type Written = Readonly<Record<string, unknown>>;

/** Values that a search may give to fields of the document, by their paths; elements of lists go by their names. */
export type Settings = Readonly<Record<string, readonly unknown[]>>;

/** What a search may do to a run: stop processes, cut links, upset timers and disks, or what operators do with kubectl. */
export const KINDS = ['crashes', 'cuts', 'timing', 'kubectl'] as const;
export type Kind = (typeof KINDS)[number];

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

const ETCD: Ground = {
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

const KUBERNETES: Ground = {
  name: 'kubernetes',
  document: { until: '60s', cluster: { nodes: 3, etcd: { members: 1 } }, objects: [web(3, 2)] },
  settings: { 'cluster.nodes': [2, 3] },
  kinds: KINDS,
  expedition: 20,
  budget: 120,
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
  /** Probes differ in what they remember; each is only ever given its own. */
  readonly probe: Probe<never>;
  /** So long it has to hold, unless the sentence says otherwise. */
  readonly lasts?: string;
  /** Who has to be in the run for it. */
  readonly clients?: readonly Written[];
  /** In place of the ground's, and beside them. */
  readonly document?: Written;
  readonly settings?: Settings;
  readonly kinds?: readonly Kind[];
}

const steady = { loop: 'open', key: STEADY.key, timeout: '2s' };
const WRITER = { ...steady, name: STEADY.writer, member: 'leader', every: '1s', start: '500ms' };
const READER = { ...steady, name: STEADY.reader, member: 'any', every: '400ms', op: 'get' };

const loosely = <M>(probe: Probe<M>) => probe as unknown as Probe<never>;

export const READY: readonly Ready[] = [
  {
    name: 'two-leaders',
    words: { en: 'two members lead at once', ko: '리더가 한꺼번에 둘인 실행' },
    means: {
      en: 'Both run, and take themselves for the leader, in whichever terms.',
      ko: '임기가 달라도 둘 다 자기가 리더라고 여기면 돼요.',
    },
    ground: ETCD,
    probe: loosely(probes.twoLeaders),
  },
  {
    name: 'broken-promise',
    words: { en: 'Raft breaks a promise', ko: 'Raft가 약속을 어기는 실행' },
    means: {
      en: 'Two lead the same term, or something committed is missing or replaced.',
      ko: '같은 임기에 리더가 둘이거나, 커밋된 것이 빠지거나 바뀌어요.',
    },
    ground: ETCD,
    probe: loosely(probes.brokenPromise),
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
    probe: loosely(probes.lostWrite),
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
    probe: loosely(probes.readBackInTime),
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
      en: 'A client that writes each second hears no “ok” for so long.',
      ko: '1초마다 쓰는 클라이언트가 그동안 “ok”를 듣지 못해요.',
    },
    ground: ETCD,
    probe: loosely(probes.noWrite),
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
    probe: loosely(probes.pendingWithRoom),
    lasts: '60s',
    document: scaledTo(6),
  },
  {
    name: 'too-many-pods',
    words: { en: 'more pods run than were asked for', ko: '요청한 것보다 파드가 많이 도는 실행' },
    means: {
      en: 'For so long, more of a workload’s pods really run than it has replicas.',
      ko: '그동안 실제로 도는 파드가 레플리카 수보다 많아요.',
    },
    ground: KUBERNETES,
    probe: loosely(probes.tooManyPods),
    lasts: '60s',
    document: scaledTo(1),
  },
  {
    name: 'stuck-rollout',
    words: { en: 'a rollout never ends', ko: '롤아웃이 끝나지 않는 실행' },
    means: {
      en: 'A Deployment with a new template is not complete after so long; Kubernetes gives up after ten minutes.',
      ko: '템플릿이 바뀐 디플로이먼트가 그동안 완료되지 않아요. 쿠버네티스는 10분 뒤에 포기해요.',
    },
    ground: KUBERNETES,
    probe: loosely(probes.rollingOut),
    lasts: '10m',
    document: {
      ...KUBERNETES.document,
      // One node is spare.
      objects: [web(2, 3)],
      timeline: [{ at: '30s', do: 'setImage', object: 'deployment/web', image: 'web:2' }],
    },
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
    probe: loosely(probes.terminating),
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

/** A sentence, understood. */
export interface Goal {
  /** All of them have to hold at once … */
  readonly parts: readonly Part[];
  /** … for so many microseconds. */
  readonly lasts: Micros;
  /** The ready questions among its parts. */
  readonly ready: readonly Ready[];
  readonly ground: Ground;
}

export interface Part {
  readonly text: string;
  readonly probe: Probe<never>;
  /** What it names that the run must have; absent = nothing. */
  readonly path?: string;
  readonly event?: string;
  readonly moment?: string;
}

/** What is wrong with a sentence, or with what it is asked of. */
export class AskError extends Error {
  constructor(
    readonly problem: string,
    readonly remedy: string,
  ) {
    super(`${problem}; ${remedy}`);
  }
}

export const COMPARISONS = ['>=', '<=', '!=', '>', '<', '=', '~'] as const;
/** Longer than this nothing is waited for. */
const LONGEST = 3_600_000_000;
const OF_KUBERNETES =
  /^(pods|objects|machines|reallyRunning|scores|queues|kubectl|events\.reasons)\b/;

/**
 * `PART [and PART …] [for DURATION]`. A part is the name of a ready question, `PATH >= VALUE` with a path as
 * expectations have it, `event TYPE [FIELD=VALUE …] [N times]`, or `moment NAME`. Throws AskError.
 */
export function parseGoal(sentence: string): Goal {
  const words = sentence.trim().split(/\s+/);
  const written = words.at(-2) === 'for' ? words.splice(-2)[1] : undefined;
  const texts = words.join(' ').split(' and ');
  const ready = READY.filter(({ name }) => texts.includes(name));
  const lasting = written ?? ready.find((one) => one.lasts !== undefined)?.lasts ?? '0s';
  const lasts = parseDuration(lasting);
  if (!(lasts <= LONGEST))
    throw new AskError(
      `"${lasting}" is no duration up to an hour`,
      'write one like 500ms, 5s or 2m',
    );
  const parts = texts.map(
    (text): Part =>
      ready.flatMap(({ name, probe }) => (name === text ? { text, probe } : []))[0] ?? partOf(text),
  );
  const hasKube =
    ready.some(({ ground }) => ground === KUBERNETES) ||
    parts.some(({ path }) => OF_KUBERNETES.test(path ?? ''));
  return { parts, lasts, ready, ground: hasKube ? KUBERNETES : ETCD };
}

function partOf(text: string): Part {
  const [first = '', second = '', ...rest] = text.split(' ');
  if (first === 'moment' && second !== '' && rest.length === 0) {
    const probe: Probe<never> = (_, { at }, { script }) => ({
      near: (script.fired[second]?.at ?? Number.POSITIVE_INFINITY) <= at ? 1 : 0,
    });
    return { text, probe, moment: second };
  }
  if (first === 'event' && second !== '') return eventPart(text, second, rest);
  // Labels have an equals sign within a path: a comparison between spaces comes first.
  const [, path, sign, value] =
    /^(\S+) (>=|<=|!=|[><=~]) (.+)$/.exec(text) ??
    /^(\S+?)(>=|<=|!=|[><~]|=(?!.*[<>=]))(\S+)$/.exec(text) ??
    [];
  if (path !== undefined && sign !== undefined && value !== undefined)
    return { text, path, probe: comparing(path, sign, literalOf(value)) };
  const names = READY.map(({ name }) => name);
  throw new AskError(
    text === '' ? 'nothing is asked for' : `"${text}" is no question`,
    `${suggestion(text, names)}; or compare a path: etcd.term >= 5`,
  );
}

function literalOf(text: string): string | number | boolean {
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d+(\.\d+)?$/.test(text) ? Number(text) : text.replace(/^"(.*)"$/, '$1');
}

function eventPart(text: string, type: string, words: readonly string[]): Part {
  const isCounted = words.at(-1) === 'times';
  const times = isCounted ? Number(words.at(-2)) : 1;
  const pairs = words
    .slice(0, isCounted ? -2 : undefined)
    .map((word) => /^([\w.]+)=(.+)$/.exec(word));
  if (!(times >= 1) || pairs.includes(null))
    throw new AskError(`"${text}" is no event`, 'write one like: event role to=leader 3 times');
  const where = Object.fromEntries(pairs.map((pair) => [pair?.[1], literalOf(pair?.[2] ?? '')]));
  const pattern = { type, member: null, from: null, to: null, where };
  const probe: Probe<number> = (before, event, world, watched) => {
    if (!compileCondition({ event: pattern, after: '' }, watched)(event, world)) return before;
    const memory = (before.memory ?? 0) + 1;
    return { near: Math.min(1, memory / times), memory };
  };
  return { text, probe: loosely(probe), event: type };
}

/** Microseconds between two readings in a laboratory, whose outcome takes long to make. */
const SAMPLED = 500_000;

/** When a path was read last, and whether it has ever led somewhere. */
export interface Read {
  readonly at: Micros;
  readonly hasLed: boolean;
}

function comparing(path: string, sign: string, wanted: string | number | boolean): Probe<never> {
  if (/[<>]/.test(sign) && typeof wanted !== 'number')
    throw new AskError(`${path} cannot be ${sign} "${wanted}"`, 'write a number, or use = or ~');
  const readers = new WeakMap<object, PathReader>();
  return loosely<Read>((before, event, world, watched) => {
    const reader = readers.get(watched) ?? readerOf(path, watched);
    readers.set(watched, reader);
    if (!reader.isChangedBy(event)) return before;
    const isFresh =
      Math.floor(event.at / SAMPLED) === Math.floor((before.memory?.at ?? -1) / SAMPLED);
    if (watched.cluster.lab !== null && isFresh) return before;
    const value = reader.read(world, event.at);
    const leads = value !== undefined && typeof value !== 'object';
    const memory = { at: event.at, hasLed: leads || before.memory?.hasLed === true };
    if (!leads) return { near: 0, memory };
    const off = Number(value === '' ? Number.NaN : value) - Number(wanted);
    const isSame = String(value) === String(wanted);
    const holds = {
      '>=': off >= 0,
      '<=': off <= 0,
      '>': off > 0,
      '<': off < 0,
      '=': isSame,
      '!=': !isSame,
      '~': String(value).includes(String(wanted)),
    }[sign];
    if (!holds) return { near: Number.isNaN(off) ? 0 : 1 / (2 + Math.abs(off)), memory };
    const is = String(value).slice(0, 200);
    return { near: 1, says: { en: `${path} is ${is}`, ko: `${path} = ${is}` }, memory };
  });
}
