/** Describes the consequences of a user's action in both languages. */

import { withParticle } from '../i18n/korean';
import type { Lang } from '../i18n/text';
import type {
  Consequence,
  FactKind,
  FactSummary,
  ValueSample,
} from '../sim/cluster/inspection/controller-manager/consequences';

/** The sentences that describe a consequence; '' if it consists only of actions. */
export function describeConsequence({ summaries }: Consequence, lang: Lang): string {
  return summaries.map((summary) => formatSentence(summary, lang)).join(' ');
}

function formatSentence(
  { kind, subjects, isPlural, actors, details }: FactSummary,
  lang: Lang,
): string {
  const template = FACT_SENTENCES[kind][lang === 'en' ? 0 : 1];
  return template({
    names: formatList(subjects, lang),
    verb: isPlural ? 'are' : 'is',
    by: formatList(actors, lang),
    detail: formatList(details, lang),
  });
}

function formatList({ values: [first = '', second], count }: ValueSample, lang: Lang): string {
  if (count <= 1) return first;
  if (lang === 'en') return `${first} and ${count === 2 ? second : `${count - 1} more`}`;
  return count === 2 ? `${first}, ${second}` : `${first} 외 ${count - 1}개`;
}

interface SentenceParts {
  /** The affected objects as one phrase. */
  readonly names: string;
  readonly verb: 'is' | 'are';
  readonly by: string;
  readonly detail: string;
}

const withSubjectParticle = (word: string) => withParticle(word, '이/가');
const withObjectParticle = (word: string) => withParticle(word, '을/를');

// biome-ignore format: a table, English above Korean
const FACT_SENTENCES = {
  leaseLost: [({ names }) => `${names} could not renew the lease and stopped working.`,
    ({ names }) => `${withSubjectParticle(names)} 리스를 갱신하지 못해 일을 멈췄어요.`],
  elected: [({ names }) => `${names} acquired the lease and started working.`,
    ({ names }) => `${withSubjectParticle(names)} 리스를 얻어 일을 시작했어요.`],
  machineMissing: [({ names, by }) => `${by} finds no machine for ${names} in the cloud and deletes the Node.`,
    ({ names, by }) => `${withSubjectParticle(by)} 클라우드에서 ${names}의 머신을 찾지 못해 노드를 삭제해요.`],
  machineShutDown: [({ names, by }) => `${by} finds the machine of ${names} shut down and taints the Node.`,
    ({ names, by }) => `${withSubjectParticle(by)} ${names}의 머신이 꺼진 것을 보고 노드에 테인트를 붙여요.`],
  nodeSilent: [({ names, verb, by, detail }) => `${by} has received no heartbeat for ${detail} s, so ${names} ${verb} NotReady.`,
    ({ names, by, detail }) => `${withSubjectParticle(by)} ${detail}초 동안 하트비트를 받지 못해 ${withSubjectParticle(names)} NotReady가 돼요.`],
  nodeGone: [({ names, verb }) => `${names} ${verb} no longer in the cluster.`,
    ({ names }) => `${withSubjectParticle(names)} 클러스터에서 없어졌어요.`],
  nodeNotReady: [({ names, verb }) => `${names} ${verb} NotReady.`,
    ({ names }) => `${withSubjectParticle(names)} NotReady가 됐어요.`],
  nodeReady: [({ names, verb }) => `${names} ${verb} Ready.`,
    ({ names }) => `${withSubjectParticle(names)} Ready가 됐어요.`],
  evicted: [({ names, by, detail }) => `${by} evicts ${names} from ${detail}.`,
    ({ names, by, detail }) => `${withSubjectParticle(by)} ${detail}에서 ${withObjectParticle(names)} 축출해요.`],
  orphaned: [({ names, by }) => `${by} deletes ${names}, whose node no longer exists.`,
    ({ names, by }) => `${withSubjectParticle(by)} 노드가 없어진 ${withObjectParticle(names)} 삭제해요.`],
  rescaled: [({ names, detail }) => `The autoscaler scales ${names}: ${detail}.`,
    ({ names, detail }) => `오토스케일러가 ${names}의 파드 수를 바꿔요: ${detail}.`],
  unschedulable: [({ names, verb }) => `${names} ${verb} Pending: the scheduler finds no node that fits.`,
    ({ names }) => `스케줄러가 맞는 노드를 찾지 못해 ${withSubjectParticle(names)} Pending이에요.`],
  balancerEnsured: [({ names, detail }) => `The load balancer of ${names} is ready at ${detail}.`,
    ({ names, detail }) => `${names}의 로드밸런서가 ${detail}에 생겼어요.`],
  balancerDeleted: [({ names }) => `The load balancer of ${names} is deleted.`,
    ({ names }) => `${names}의 로드밸런서가 삭제됐어요.`],
  forceDetach: [({ detail }) => `A disk is force-detached from ${detail}.`,
    ({ detail }) => `${detail}에서 디스크를 강제로 분리해요.`],
  multiAttach: [({ detail }) => `A disk that another node needs is still attached to ${detail}.`,
    ({ detail }) => `다른 노드에 필요한 디스크가 아직 ${detail}에 연결되어 있어요.`],
  reclaimed: [() => 'A volume is deleted with its data.',
    () => '볼륨이 데이터와 함께 삭제돼요.'],
  provisioned: [({ names }) => `A volume is created for ${names}.`,
    ({ names }) => `${names}의 볼륨이 만들어졌어요.`],
  detached: [({ detail }) => `A disk is detached from ${detail}.`,
    ({ detail }) => `${detail}에서 디스크가 분리됐어요.`],
  attached: [({ detail }) => `A disk is attached to ${detail}.`,
    ({ detail }) => `${detail}에 디스크가 연결됐어요.`],
  ready: [({ names, verb, detail }) => `${names} ${verb} ready on ${detail}.`,
    ({ names, detail }) => `${withSubjectParticle(names)} ${detail}에서 준비됐어요.`],
  unready: [({ names, verb }) => `${names} ${verb} no longer ready.`,
    ({ names }) => `${withSubjectParticle(names)} 더는 준비 상태가 아니에요.`],
  placed: [({ names, verb, detail }) => `${names} ${verb} placed on ${detail}.`,
    ({ names, detail }) => `${withSubjectParticle(names)} ${detail}에 배치됐어요.`],
  terminating: [({ names, verb }) => `${names} ${verb} Terminating.`,
    ({ names }) => `${withSubjectParticle(names)} 종료 중(Terminating)이에요.`],
  ended: [({ names, detail }) => `${names} ended: ${detail}.`,
    ({ names, detail }) => `${withSubjectParticle(names)} 끝났어요: ${detail}.`],
  gone: [({ names, verb }) => `${names} ${verb} gone.`,
    ({ names }) => `${withSubjectParticle(names)} 없어졌어요.`],
  pending: [({ names, verb }) => `${names} ${verb} new and Pending, without a node yet.`,
    ({ names }) => `${withSubjectParticle(names)} 새로 생겼고, 아직 노드가 없어 Pending이에요.`],
} satisfies Record<FactKind, readonly [en: (parts: SentenceParts) => string, ko: (parts: SentenceParts) => string]>;
