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
  const template = FACT_SENTENCES[kind][lang];
  return template({
    names: formatList(subjects, lang),
    verb: isPlural ? 'are' : 'is',
    by: formatList(actors, lang),
    detail: formatList(details, lang),
  });
}

function formatList({ values: [first = '', second], count }: ValueSample, lang: Lang): string {
  if (count <= 1) return first;
  if (count === 2) return { en: `${first} and ${second}`, ko: `${first}, ${second}` }[lang];
  return { en: `${first} and ${count - 1} more`, ko: `${first} 외 ${count - 1}개` }[lang];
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

const FACT_SENTENCES = {
  leaseLost: {
    en: ({ names }) => `${names} could not renew the lease and stopped working.`,
    ko: ({ names }) => `${withSubjectParticle(names)} 리스를 갱신하지 못해 일을 멈췄어요.`,
  },
  elected: {
    en: ({ names }) => `${names} acquired the lease and started working.`,
    ko: ({ names }) => `${withSubjectParticle(names)} 리스를 얻어 일을 시작했어요.`,
  },
  machineMissing: {
    en: ({ names, by }) => `${by} finds no machine for ${names} in the cloud and deletes the Node.`,
    ko: ({ names, by }) =>
      `${withSubjectParticle(by)} 클라우드에서 ${names}의 머신을 찾지 못해 노드를 삭제해요.`,
  },
  machineShutDown: {
    en: ({ names, by }) => `${by} finds the machine of ${names} shut down and taints the Node.`,
    ko: ({ names, by }) =>
      `${withSubjectParticle(by)} ${names}의 머신이 꺼진 것을 보고 노드에 테인트를 붙여요.`,
  },
  nodeSilent: {
    en: ({ names, verb, by, detail }) =>
      `${by} has received no heartbeat for ${detail} s, so ${names} ${verb} NotReady.`,
    ko: ({ names, by, detail }) =>
      `${withSubjectParticle(by)} ${detail}초 동안 하트비트를 받지 못해 ${withSubjectParticle(names)} NotReady가 돼요.`,
  },
  nodeGone: {
    en: ({ names, verb }) => `${names} ${verb} no longer in the cluster.`,
    ko: ({ names }) => `${withSubjectParticle(names)} 클러스터에서 없어졌어요.`,
  },
  nodeNotReady: {
    en: ({ names, verb }) => `${names} ${verb} NotReady.`,
    ko: ({ names }) => `${withSubjectParticle(names)} NotReady가 됐어요.`,
  },
  nodeReady: {
    en: ({ names, verb }) => `${names} ${verb} Ready.`,
    ko: ({ names }) => `${withSubjectParticle(names)} Ready가 됐어요.`,
  },
  evicted: {
    en: ({ names, by, detail }) => `${by} evicts ${names} from ${detail}.`,
    ko: ({ names, by, detail }) =>
      `${withSubjectParticle(by)} ${detail}에서 ${withObjectParticle(names)} 축출해요.`,
  },
  orphaned: {
    en: ({ names, by }) => `${by} deletes ${names}, whose node no longer exists.`,
    ko: ({ names, by }) =>
      `${withSubjectParticle(by)} 노드가 없어진 ${withObjectParticle(names)} 삭제해요.`,
  },
  rescaled: {
    en: ({ names, detail }) => `The autoscaler scales ${names}: ${detail}.`,
    ko: ({ names, detail }) => `오토스케일러가 ${names}의 파드 수를 바꿔요: ${detail}.`,
  },
  unschedulable: {
    en: ({ names, verb }) => `${names} ${verb} Pending: the scheduler finds no node that fits.`,
    ko: ({ names }) =>
      `스케줄러가 맞는 노드를 찾지 못해 ${withSubjectParticle(names)} Pending이에요.`,
  },
  balancerEnsured: {
    en: ({ names, detail }) => `The load balancer of ${names} is ready at ${detail}.`,
    ko: ({ names, detail }) => `${names}의 로드밸런서가 ${detail}에 생겼어요.`,
  },
  balancerDeleted: {
    en: ({ names }) => `The load balancer of ${names} is deleted.`,
    ko: ({ names }) => `${names}의 로드밸런서가 삭제됐어요.`,
  },
  forceDetach: {
    en: ({ detail }) => `A disk is force-detached from ${detail}.`,
    ko: ({ detail }) => `${detail}에서 디스크를 강제로 분리해요.`,
  },
  multiAttach: {
    en: ({ detail }) => `A disk that another node needs is still attached to ${detail}.`,
    ko: ({ detail }) => `다른 노드에 필요한 디스크가 아직 ${detail}에 연결되어 있어요.`,
  },
  reclaimed: {
    en: () => 'A volume is deleted with its data.',
    ko: () => '볼륨이 데이터와 함께 삭제돼요.',
  },
  provisioned: {
    en: ({ names }) => `A volume is created for ${names}.`,
    ko: ({ names }) => `${names}의 볼륨이 만들어졌어요.`,
  },
  detached: {
    en: ({ detail }) => `A disk is detached from ${detail}.`,
    ko: ({ detail }) => `${detail}에서 디스크가 분리됐어요.`,
  },
  attached: {
    en: ({ detail }) => `A disk is attached to ${detail}.`,
    ko: ({ detail }) => `${detail}에 디스크가 연결됐어요.`,
  },
  ready: {
    en: ({ names, verb, detail }) => `${names} ${verb} ready on ${detail}.`,
    ko: ({ names, detail }) => `${withSubjectParticle(names)} ${detail}에서 준비됐어요.`,
  },
  unready: {
    en: ({ names, verb }) => `${names} ${verb} no longer ready.`,
    ko: ({ names }) => `${withSubjectParticle(names)} 더는 준비 상태가 아니에요.`,
  },
  placed: {
    en: ({ names, verb, detail }) => `${names} ${verb} placed on ${detail}.`,
    ko: ({ names, detail }) => `${withSubjectParticle(names)} ${detail}에 배치됐어요.`,
  },
  terminating: {
    en: ({ names, verb }) => `${names} ${verb} Terminating.`,
    ko: ({ names }) => `${withSubjectParticle(names)} 종료 중(Terminating)이에요.`,
  },
  ended: {
    en: ({ names, detail }) => `${names} ended: ${detail}.`,
    ko: ({ names, detail }) => `${withSubjectParticle(names)} 끝났어요: ${detail}.`,
  },
  gone: {
    en: ({ names, verb }) => `${names} ${verb} gone.`,
    ko: ({ names }) => `${withSubjectParticle(names)} 없어졌어요.`,
  },
  pending: {
    en: ({ names, verb }) => `${names} ${verb} new and Pending, without a node yet.`,
    ko: ({ names }) => `${withSubjectParticle(names)} 새로 생겼고, 아직 노드가 없어 Pending이에요.`,
  },
} satisfies Record<FactKind, Record<Lang, (parts: SentenceParts) => string>>;
