import type {
  Consequence,
  FactSummary,
  Kind,
  ValueSample,
} from '../components/controllers/views/consequences';
import { withParticle } from '../i18n/korean';
import type { Lang } from '../i18n/text';

/** The sentences that describe a consequence; '' if it consists only of actions. */
export function describeConsequence({ summaries }: Consequence, lang: Lang): string {
  return summaries.map((summary) => sentenceOf(summary, lang)).join(' ');
}

function sentenceOf(
  { kind, subjects, isPlural, actors, details }: FactSummary,
  lang: Lang,
): string {
  const say = SAID[kind][lang === 'en' ? 0 : 1];
  return say({
    it: listOf(subjects, lang),
    is: isPlural ? 'are' : 'is',
    by: listOf(actors, lang),
    detail: listOf(details, lang),
  });
}

function listOf({ values: [first = '', second], count }: ValueSample, lang: Lang): string {
  if (count <= 1) return first;
  if (lang === 'en') return `${first} and ${count === 2 ? second : `${count - 1} more`}`;
  return count === 2 ? `${first}, ${second}` : `${first} 외 ${count - 1}개`;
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
} satisfies Record<Kind, readonly [en: (words: Words) => string, ko: (words: Words) => string]>;
