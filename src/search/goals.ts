import { needsKubernetes } from '../components/list';
import type { ClusterSpec } from '../components/spec';
import { nearest, suggestion } from '../components/suggest';
import { parseDuration } from '../components/values';
import type { Micros } from '../kernel/types';
import { compileCondition } from '../scenario/conditions';
import { lookUp, type PathReader, readerOf } from '../scenario/outcome';
import type { Bilingual, Sought } from '../scenario/types';
import * as probes from './probes';
import { type Probe, STEADY } from './probes';

/** What can be asked for: the ready questions, and sentences made of paths, events and moments. */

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
  /** It is about the algorithm, with all that can be set there. */
  readonly isOfRaft?: true;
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
    probe: loosely(probes.lostWrite),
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
      en: 'A client writes each second, and from one write on it hears no “ok” for so long.',
      ko: '1초마다 쓰는 클라이언트가 어느 쓰기부터 그동안 “ok”를 듣지 못해요.',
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
      en: 'A Deployment with a new template is not complete after so long. After ten minutes Kubernetes reports that, and keeps trying.',
      ko: '템플릿이 바뀐 디플로이먼트가 그동안 완료되지 않아요. 쿠버네티스는 10분 뒤에 그렇다고 알릴 뿐, 계속 시도해요.',
    },
    ground: KUBERNETES,
    probe: loosely(probes.rollingOut),
    lasts: '11m',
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

/** What is wrong with a sentence, or with what it is asked of. Unlike an error it keeps its fields between threads. */
export interface Refusal {
  readonly problem: Bilingual;
  readonly remedy: Bilingual;
}

export class AskError extends Error {
  constructor(readonly refusal: Refusal) {
    super(`${refusal.problem.en}; ${refusal.remedy.en}`);
  }
}

/** English, then Korean. */
type Both = readonly [string, string];

export function refused([en, ko]: Both, remedy: Both): AskError {
  return new AskError({ problem: { en, ko }, remedy: { en: remedy[0], ko: remedy[1] } });
}

/** The remedy for a name that is none of these. */
export function meant(written: string, names: readonly string[]): Both {
  const near = nearest(written, names);
  if (names.length === 0) return ['it has none at all', '하나도 없어요'];
  return [suggestion(written, names), near ? `혹시 "${near}"?` : `있는 것: ${names.join(', ')}`];
}

export const COMPARISONS = ['>=', '<=', '!=', '>', '<', '=', '~'] as const;

/** One part of a sentence, as it is written. */
export interface Piece {
  /** `path`, `event`, `moment`, or the name of a ready question. */
  readonly kind: string;
  /** Of the path, the event or the moment. */
  readonly name: string;
  readonly sign: string;
  /** What a path is compared with, or what else is said of an event. */
  readonly value: string;
}

export const pieceOf = (kind: string): Piece => ({ kind, name: '', sign: '>=', value: '' });

export const readyOf = ({ kind }: Piece) => READY.find(({ name }) => name === kind);

export function textOf({ kind, name, sign, value }: Piece): string {
  const words = kind !== 'path' ? [kind, name, value] : value ? [name, sign, value] : [name];
  return words.join(' ').trim();
}

/**
 * `PART [and PART …] [for DURATION]`. A part is the name of a ready question, `PATH >= VALUE` with a path as
 * expectations have it, `event TYPE [FIELD=VALUE …] [N times]`, or `moment NAME`. Takes any text, since it also reads
 * what is being typed: what is no part yet stands as a path without a value. `lasts`: null = it says nothing of that.
 */
export function piecesOf(sentence: string): { pieces: readonly Piece[]; lasts: string | null } {
  const words = sentence.trim().split(/\s+/);
  const lasts = words.at(-2) === 'for' ? (words.splice(-2)[1] ?? null) : null;
  return { lasts, pieces: words.join(' ').split(' and ').map(pieceIn) };
}

const SIGN = COMPARISONS.join('|');

function pieceIn(text: string): Piece {
  if (READY.some(({ name }) => name === text)) return pieceOf(text);
  const [kind = '', name = '', ...rest] = text.split(' ');
  if (kind === 'event' || kind === 'moment')
    return { ...pieceOf(kind), name, value: rest.join(' ') };
  // Labels have an equals sign within a path: a comparison between spaces comes first, else it is the last.
  const [, path = text, sign = '>=', value = ''] =
    new RegExp(`^(\\S+) (${SIGN}) (.+)$`).exec(text) ??
    new RegExp(`^(\\S*[^\\s<>!=])(${SIGN})([^\\s=]+)$`).exec(text) ??
    [];
  return { kind: 'path', name: path, sign, value };
}

/** Longer than this nothing is waited for. */
const LONGEST = 3_600_000_000;
const OF_KUBERNETES =
  /^(pods|objects|machines|reallyRunning|scores|queues|kubectl|events\.reasons)\b/;

/** Understands a sentence as `piecesOf` reads it. Throws AskError. */
export function parseGoal(sentence: string): Goal {
  const { pieces, lasts: written } = piecesOf(sentence);
  const ready = READY.filter(({ name }) => pieces.some(({ kind }) => kind === name));
  const lasting = written ?? ready.find((one) => one.lasts !== undefined)?.lasts ?? '0s';
  const lasts = parseDuration(lasting);
  if (!(lasts <= LONGEST))
    throw refused(
      [`"${lasting}" is no duration up to an hour`, `한 시간 이하의 시간이 아니에요: "${lasting}"`],
      ['write one like 500ms, 5s or 2m', '500ms, 5s, 2m처럼 쓰세요'],
    );
  const parts = pieces.map(partOf);
  const hasKube =
    ready.some(({ ground }) => ground === KUBERNETES) ||
    parts.some(({ path, event }) => OF_KUBERNETES.test(path ?? '') || needsKubernetes(event ?? ''));
  return { parts, lasts, ready, ground: hasKube ? KUBERNETES : ETCD };
}

function partOf(piece: Piece): Part {
  const { kind, name, sign, value } = piece;
  const [text, ready] = [textOf(piece), readyOf(piece)];
  if (ready !== undefined) return { text, probe: ready.probe };
  if (kind === 'moment' && name !== '' && value === '') {
    const probe: Probe<never> = (_, { at }, { script }) => ({
      near: (script.fired[name]?.at ?? Number.POSITIVE_INFINITY) <= at ? 1 : 0,
    });
    return { text, probe, moment: name };
  }
  if (kind === 'event' && name !== '') return eventPart(text, name, value.match(/\S+/g) ?? []);
  if (kind === 'path' && value !== '')
    return { text, path: name, probe: comparing(name, sign, literalOf(value)) };
  const names = READY.map((one) => one.name);
  const [en, ko] = meant(text, names);
  throw refused(
    text === ''
      ? ['nothing is asked for', '찾을 것이 비어 있어요']
      : [`"${text}" is no question`, `질문으로 읽을 수 없어요: "${text}"`],
    [`${en}; or compare a path: etcd.term >= 5`, `${ko} 또는 경로를 비교하세요: etcd.term >= 5`],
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
    throw refused(
      [`"${text}" is no event`, `이벤트로 읽을 수 없어요: "${text}"`],
      [
        'write one like: event role to=leader 3 times',
        '이렇게 쓰세요: event role to=leader 3 times',
      ],
    );
  const where = Object.fromEntries(pairs.map((pair) => [pair?.[1], literalOf(pair?.[2] ?? '')]));
  const pattern = { type, member: null, from: null, to: null, where };
  const probe: Probe<{ readonly count: number; readonly hasLed: true }> = (
    before,
    event,
    world,
    watched,
  ) => {
    const is = (wanted: typeof where) =>
      compileCondition({ event: { ...pattern, where: wanted }, after: '' }, watched)(event, world);
    if (!is({})) return before;
    const count = before.memory?.count ?? 0;
    if (is(where))
      return { near: Math.min(1, (count + 1) / times), memory: { count: count + 1, hasLed: true } };
    // A field that is misspelt is never there.
    const fields = [
      event.body,
      ...event.notes.flatMap(({ reason, data }) => (reason === type ? data : [])),
    ];
    const hasLed = fields.some((one) =>
      Object.keys(where).every((key) => lookUp(one, key) !== undefined),
    );
    return hasLed ? { ...before, memory: { count, hasLed } } : before;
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
    throw refused(
      [
        `${path} cannot be ${sign} "${wanted}"`,
        `크기를 비교할 수 없어요: ${path} ${sign} "${wanted}"`,
      ],
      ['write a number, or use = or ~', '숫자를 쓰거나 = 또는 ~ 기호를 쓰세요'],
    );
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
