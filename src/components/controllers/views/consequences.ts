import type { ScriptBody } from '../../../kernel/script';
import type { Micros, Note } from '../../../kernel/types';
import type { Node, Pod } from '../../../kube/types';
import type { ActionBody, Moment } from '../../contract';
import { withParticle } from '../../korean';
import { runIndex } from '../../noted';
import type { Text } from '../../verb';
import { hasEnded, isReady } from '../sim/machinery/pods';
import { AT_ONCE, descendantsOf, pastOf } from './workloads';

/** What followed in a run, for somebody who goes through it press by press: from its notes, and from what etcd stored. */

export interface Consequence {
  /** When it has settled, so that the picture shows it. */
  readonly at: Micros;
  /** When it began. */
  readonly since: Micros;
  /** '' = nothing but deeds. */
  readonly text: Text;
  /** What the scenario or the viewer did meanwhile: the cause of what comes next may be this. */
  readonly deeds: readonly ActionBody['action'][];
}

interface Fact {
  readonly at: Micros;
  readonly kind: Kind;
  /** Id of what it is about. */
  readonly id: string;
  readonly by: string;
  /** A node, an address or a count. */
  readonly detail: string;
}

interface Words {
  /** Those whom it is about, as one phrase. */
  readonly it: string;
  readonly is: 'is' | 'are';
  readonly by: string;
  readonly detail: string;
}

const subject = (word: string) => withParticle(word, '이/가');
const object = (word: string) => withParticle(word, '을/를');

/** The weightiest first: of what happens at once, only so much is said. */
// biome-ignore format: a table, English above Korean
const SAID = {
  leaseLost: [({ it }) => `${it} could not renew the lease and stopped working.`,
    ({ it }) => `${subject(it)} 리스를 갱신하지 못해 일을 멈췄어요.`],
  elected: [({ it }) => `${it} took the lease and went to work.`,
    ({ it }) => `${subject(it)} 리스를 얻어 일을 시작했어요.`],
  machineMissing: [({ it, by }) => `${by} finds no machine for ${it} in the cloud and deletes the Node.`,
    ({ it, by }) => `${subject(by)} 클라우드에서 ${it}의 머신을 찾지 못해 노드를 삭제해요.`],
  machineShutDown: [({ it, by }) => `${by} finds the machine of ${it} shut down and taints the Node.`,
    ({ it, by }) => `${subject(by)} ${it}의 머신이 꺼진 것을 보고 노드에 테인트를 붙여요.`],
  nodeSilent: [({ it, is, by, detail }) => `${by} has heard no heartbeat for ${detail} s, so ${it} ${is} NotReady.`,
    ({ it, by, detail }) => `${subject(by)} ${detail}초 동안 하트비트를 듣지 못해 ${subject(it)} NotReady가 돼요.`],
  nodeGone: [({ it, is }) => `${it} ${is} no longer in the cluster.`,
    ({ it }) => `${subject(it)} 클러스터에서 없어졌어요.`],
  nodeNotReady: [({ it, is }) => `${it} ${is} NotReady.`,
    ({ it }) => `${subject(it)} NotReady가 됐어요.`],
  nodeReady: [({ it, is }) => `${it} ${is} Ready.`,
    ({ it }) => `${subject(it)} Ready가 됐어요.`],
  evicted: [({ it, by, detail }) => `${by} evicts ${it} from ${detail}.`,
    ({ it, by, detail }) => `${subject(by)} ${detail}에서 ${object(it)} 축출해요.`],
  orphaned: [({ it, by }) => `${by} deletes ${it}, whose node no longer exists.`,
    ({ it, by }) => `${subject(by)} 노드가 없어진 ${object(it)} 삭제해요.`],
  rescaled: [({ it, detail }) => `The autoscaler scales ${it}: ${detail}.`,
    ({ it, detail }) => `오토스케일러가 ${it}의 파드 수를 바꿔요: ${detail}.`],
  unschedulable: [({ it, is }) => `${it} ${is} Pending: the scheduler finds no node that fits.`,
    ({ it }) => `스케줄러가 맞는 노드를 찾지 못해 ${subject(it)} Pending이에요.`],
  balancerEnsured: [({ it, detail }) => `The load balancer of ${it} stands at ${detail}.`,
    ({ it, detail }) => `${it}의 로드밸런서가 ${detail}에 생겼어요.`],
  balancerDeleted: [({ it }) => `The load balancer of ${it} is deleted.`,
    ({ it }) => `${it}의 로드밸런서가 삭제됐어요.`],
  forceDetach: [({ detail }) => `A disk is taken from ${detail} by force.`,
    ({ detail }) => `${detail}에서 디스크를 강제로 떼어 내요.`],
  multiAttach: [({ detail }) => `A disk that is wanted elsewhere is still attached to ${detail}.`,
    ({ detail }) => `다른 노드에 필요한 디스크가 아직 ${detail}에 붙어 있어요.`],
  reclaimed: [() => 'A volume is deleted with its data.',
    () => '볼륨이 데이터와 함께 삭제돼요.'],
  provisioned: [({ it }) => `A volume is made for ${it}.`,
    ({ it }) => `${it}의 볼륨이 만들어졌어요.`],
  detached: [({ detail }) => `A disk is detached from ${detail}.`,
    ({ detail }) => `${detail}에서 디스크가 떨어졌어요.`],
  attached: [({ detail }) => `A disk is attached to ${detail}.`,
    ({ detail }) => `${detail}에 디스크가 붙었어요.`],
  ready: [({ it, is, detail }) => `${it} ${is} ready on ${detail}.`,
    ({ it, detail }) => `${subject(it)} ${detail}에서 준비됐어요.`],
  unready: [({ it, is }) => `${it} ${is} no longer ready.`,
    ({ it }) => `${subject(it)} 더는 준비 상태가 아니에요.`],
  placed: [({ it, is, detail }) => `${it} ${is} placed on ${detail}.`,
    ({ it, detail }) => `${subject(it)} ${detail}에 배치됐어요.`],
  terminating: [({ it, is }) => `${it} ${is} Terminating.`,
    ({ it }) => `${subject(it)} 종료 중(Terminating)이에요.`],
  ended: [({ it, detail }) => `${it} ended: ${detail}.`,
    ({ it, detail }) => `${subject(it)} 끝났어요: ${detail}.`],
  gone: [({ it, is }) => `${it} ${is} gone.`,
    ({ it }) => `${subject(it)} 없어졌어요.`],
  pending: [({ it, is }) => `${it} ${is} new and Pending, without a node yet.`,
    ({ it }) => `${subject(it)} 새로 생겼고, 아직 노드가 없어 Pending이에요.`],
} satisfies Record<string, readonly [en: (words: Words) => string, ko: (words: Words) => string]>;
type Kind = keyof typeof SAID;
const KINDS = Object.keys(SAID) as Kind[];

/** What a note is about, and its detail; null = it is not told. */
function factOf({ reason, about, data }: Note): readonly [Kind, string, unknown?] | null {
  switch (reason) {
    case 'elected':
    case 'leaseLost':
      return 'lease' in data ? [reason, `process/${about}`] : null;
    case 'machineMissing':
    case 'machineShutDown':
    case 'nodeSilent':
      return [reason, `node/${data.node}`, data.seconds];
    case 'evicted':
    case 'unschedulable':
      return [reason, `pod/${data.pod}`, data.node];
    case 'podCollected':
      return data.why === 'node no longer exists' ? ['orphaned', `pod/${data.pod}`] : null;
    case 'rescaled':
      return [reason, `scaled/${data.target}`, `${data.from} → ${data.to}`];
    case 'balancerEnsured':
    case 'balancerDeleted':
      return [reason, `service/${data.service}`, data.ip];
    case 'provisioned':
      return [reason, `claim/${data.claim}`];
    case 'reclaimed':
    case 'forceDetach':
    case 'multiAttach':
    case 'attached':
    case 'detached':
      return [reason, `volume/${data.volume}`, data.holder ?? data.node];
    default:
      return null;
  }
}

const notedIn = runIndex(
  () => ({ facts: [] as Fact[], deeds: [] as { at: Micros; action: ActionBody['action'] }[] }),
  ({ facts, deeds }, { at, body, notes }) => {
    const done = body.type === 'script' ? (body as ScriptBody).action : null;
    if (done?.type === 'action') deeds.push({ at, action: (done as ActionBody).action });
    for (const note of notes) {
      const [kind, id = '', detail = ''] = factOf(note) ?? [];
      if (kind !== undefined) facts.push({ at, kind, id, by: note.about, detail: String(detail) });
    }
  },
);

function podState(pod: Pod | null, before: Kind | null): Kind {
  if (pod === null) return 'gone';
  if (pod.metadata.deletionTimestamp) return 'terminating';
  if (hasEnded(pod)) return 'ended';
  if (isReady(pod)) return 'ready';
  if (before === 'ready' || before === 'unready') return 'unready';
  return pod.spec.nodeName ? 'placed' : 'pending';
}

/** Each change in how a pod or a node is. */
function* storedIn(history: Moment['history']): Generator<Fact> {
  for (const [id, versions] of pastOf(history).versions) {
    const isPod = id.startsWith('pod/');
    if (!isPod && !id.startsWith('node/')) continue;
    let before: Kind | null = null;
    for (const { at, object } of versions) {
      const pod = isPod ? (object as Pod | null) : null;
      const node =
        isPod || object === null
          ? 'nodeGone'
          : isReady(object as Node)
            ? 'nodeReady'
            : 'nodeNotReady';
      const kind: Kind = isPod ? podState(pod, before) : node;
      const detail = (kind === 'ended' ? pod?.status?.phase : pod?.spec.nodeName) ?? '';
      if (kind !== before) yield { at, kind, id, by: '', detail };
      before = kind;
    }
  }
}

/** A controller that tries again notes the same again. */
function withoutRepeats(facts: readonly Fact[]): Fact[] {
  const last = new Map<string, string>();
  return facts.filter(({ id, kind, by, detail }) => {
    // A process may win its lease again without having said that it lost it: it was stopped.
    if (kind === 'elected') return last.delete(id) || true;
    const isNew = last.get(id) !== `${kind} ${by} ${detail}`;
    last.set(id, `${kind} ${by} ${detail}`);
    return isNew;
  });
}

/** However busy a cluster is, one press leads no further into it than this. */
const LONGEST = 2_000_000;

interface Ask {
  readonly after: Micros;
  /** Of pods, only those of this workload are told; '' = all. */
  readonly workload: string;
}

/** In all that is computed. */
export function consequences({ history }: Moment, { after, workload }: Ask): Consequence[] {
  const { facts, deeds } = notedIn(history);
  const family = workload === '' ? null : descendantsOf(history, workload);
  const isMeant = ({ id }: Fact) =>
    family === null ||
    (id.startsWith('scaled/')
      ? nameOf(id) === nameOf(workload)
      : !id.startsWith('pod/') || family.has(id));
  const inOrder = (a: { at: Micros }, b: { at: Micros }) => a.at - b.at;
  const told = withoutRepeats([...facts, ...storedIn(history)].sort(inOrder)).filter(isMeant);
  const all = [...told, ...deeds].filter(({ at }) => at > after).sort(inOrder);
  const found: Consequence[] = [];
  let burst: typeof all = [];
  for (const [i, one] of all.entries()) {
    burst.push(one);
    const since = burst[0]?.at ?? one.at;
    const next = all[i + 1]?.at ?? Number.POSITIVE_INFINITY;
    if (next === one.at || (next - one.at <= AT_ONCE && next - since <= LONGEST)) continue;
    const own = burst.filter((each) => 'kind' in each);
    found.push({
      at: Math.min(one.at + AT_ONCE, next - 1),
      since,
      text: { en: tell(own, 'en'), ko: tell(own, 'ko') },
      deeds: burst.flatMap((each) => ('action' in each ? [each.action] : [])),
    });
    burst = [];
  }
  return found;
}

/** What is said of a pod after its end is about its successor, which may have the same name. */
const ENDS: readonly Kind[] = ['evicted', 'orphaned'];
const SUCCEEDS: readonly Kind[] = ['unschedulable', 'placed', 'pending', 'ready'];

/** The weightiest thing, and one more that it does not imply, in the order in which they happened. */
function tell(facts: readonly Fact[], lang: keyof Text): string {
  const weightiest = (some: readonly Fact[]) => {
    const kind = KINDS.find((one) => some.some((fact) => fact.kind === one));
    return some.filter((fact) => fact.kind === kind);
  };
  const first = weightiest(facts);
  const told = new Map(first.map(({ id, kind }) => [id, kind]));
  const isNews = ({ id, kind }: Fact) => {
    const said = told.get(id);
    return said === undefined || (ENDS.includes(said) && SUCCEEDS.includes(kind));
  };
  return [first, weightiest(facts.filter(isNews))]
    .filter((some) => some.length > 0)
    .sort(([a], [b]) => (a?.at ?? 0) - (b?.at ?? 0))
    .map((some) => sentenceOf(some, lang))
    .join(' ');
}

function sentenceOf(facts: readonly Fact[], lang: keyof Text): string {
  const phrase = (part: (fact: Fact) => string) => listOf([...new Set(facts.map(part))], lang);
  const say = SAID[facts[0]?.kind ?? 'gone'][lang === 'en' ? 0 : 1];
  return say({
    it: phrase(({ id }) => nameOf(id)),
    is: new Set(facts.map(({ id }) => id)).size > 1 ? 'are' : 'is',
    by: phrase(({ by }) => by),
    detail: phrase(({ detail }) => detail),
  });
}

function listOf([first = '', ...more]: readonly string[], lang: keyof Text): string {
  if (more.length === 0) return first;
  if (lang === 'en') return `${first} and ${more.length === 1 ? more[0] : `${more.length} more`}`;
  return more.length === 1 ? `${first}, ${more[0]}` : `${first} 외 ${more.length}개`;
}

function nameOf(id: string): string {
  return id.slice(id.lastIndexOf('/') + 1);
}
