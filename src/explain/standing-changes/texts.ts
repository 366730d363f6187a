/**
 * The texts of the tags that show the user's unreverted changes on the cluster map, such as "node-a
 * is off". Each has a full text, and a short one for small tags.
 */

import { type Gate, MAX_PODS } from '../../actions/gateActions';
import { inBothLanguages, type LocalizedText } from '../../i18n/text';
import type { StandingChange } from './standingChange';

type TagTexts = Pick<StandingChange, 'text' | 'shortText'>;

function createTagTexts(text: LocalizedText, shortText = text): TagTexts {
  return { text, shortText };
}

function describeState(name: string, { en, ko }: LocalizedText): TagTexts {
  const text = { en: `${name} is ${en}`, ko: `${name} ${ko}` };
  return createTagTexts(text, { ...text, en: `${name} ${en}` });
}

function shortenFlag(name: string, value: string): LocalizedText {
  if (name === 'disable-admission-plugins') return { en: `${value} off`, ko: `${value} 끔` };
  if (name === 'cors-allowed-origins') return inBothLanguages('CORS');
  return inBothLanguages(name === 'authorization-mode' ? value : `--${name}`);
}

/** The texts for switching on or off the rule of each of the API server's request stages. */
export const RULE_TEXTS: Readonly<Record<Gate, Readonly<Record<'on' | 'off', TagTexts>>>> = {
  authentication: {
    on: createTagTexts({ en: 'Token file is read', ko: '토큰 파일 사용' }),
    off: createTagTexts({ en: 'No token file', ko: '토큰 파일 없음' }),
  },
  authorization: {
    on: createTagTexts(
      { en: 'Bob may create pods', ko: 'Bob 파드 생성 허용' },
      { en: 'Bob’s role', ko: 'Bob의 롤' },
    ),
    off: createTagTexts({ en: 'Bob lost his role', ko: 'Bob의 롤 없음' }),
  },
  mutation: {
    on: createTagTexts(
      { en: 'Default CPU request', ko: '기본 CPU 요청' },
      inBothLanguages('LimitRange'),
    ),
    off: createTagTexts({ en: 'No LimitRange', ko: 'LimitRange 없음' }),
  },
  validation: {
    on: createTagTexts({ en: 'Privileged allowed', ko: '특권 파드 허용' }),
    off: createTagTexts({ en: 'No privileged pods', ko: '특권 파드 금지' }),
  },
  admission: {
    on: createTagTexts(
      { en: `At most ${MAX_PODS} pods`, ko: `파드 최대 ${MAX_PODS}개` },
      { en: 'Quota', ko: '쿼터' },
    ),
    off: createTagTexts({ en: 'No quota', ko: '쿼터 없음' }),
  },
};

const CLOUD_RESOURCES = {
  machines: { en: 'machines', ko: '머신' },
  routes: { en: 'routes', ko: '라우트' },
  loadBalancers: { en: 'load balancers', ko: '로드밸런서' },
  volumes: { en: 'disks', ko: '디스크' },
};
const KOREAN_RIGHTS = { granted: '허용', denied: '거부', hidden: '숨김' };
const KOREAN_NODE_FIELDS = { taint: '테인트', label: '레이블' };

export const changeTexts = {
  off: (name: string) => describeState(name, { en: 'off', ko: '꺼짐' }),
  paused: (name: string) => describeState(name, { en: 'paused', ko: '일시 정지' }),
  cutOff: (name: string) => describeState(name, { en: 'cut off', ko: '끊김' }),
  partlyCut: (name: string) => describeState(name, { en: 'partly cut', ko: '일부 끊김' }),
  cutWire: (from: string, to: string) => describeState(`${from}–${to}`, { en: 'cut', ko: '끊김' }),
  partition: createTagTexts(
    { en: 'Network is split', ko: '네트워크 분할' },
    { en: 'Split', ko: '분할' },
  ),
  leftOut: ({ en, ko }: LocalizedText) =>
    createTagTexts(
      { en: `${en} is left out`, ko: `${ko} 빠짐` },
      { en: `${en} out`, ko: `${ko} 빠짐` },
    ),
  /** The controller's whole name does not fit its manager's card on a phone. */
  shortCloudNodeLeftOut: { en: 'Cloud node left out', ko: '클라우드 노드 빠짐' },
  object: (kind: string, name: string) =>
    createTagTexts(inBothLanguages(`${kind} ${name}`), inBothLanguages(kind)),
  flag: (name: string, value: string | undefined) =>
    value === undefined
      ? createTagTexts({ en: `No --${name}`, ko: `--${name} 없음` })
      : createTagTexts(inBothLanguages(`--${name}=${value}`), shortenFlag(name, value)),
  selfSigned: createTagTexts(
    { en: 'Self-signed certificate', ko: '자체 서명 인증서' },
    { en: 'Self-signed', ko: '자체 서명' },
  ),
  outage: createTagTexts({ en: 'Cloud outage', ko: '클라우드 장애' }, { en: 'Outage', ko: '장애' }),
  cloudQuota: (resource: keyof typeof CLOUD_RESOURCES, limit: number | null) =>
    createTagTexts(
      {
        en: `Quota of ${CLOUD_RESOURCES[resource].en}: ${limit ?? 'none'}`,
        ko: `${CLOUD_RESOURCES[resource].ko} 쿼터: ${limit ?? '없음'}`,
      },
      { en: 'Cloud quota', ko: '클라우드 쿼터' },
    ),
  cloudRights: (resource: keyof typeof CLOUD_RESOURCES, right: keyof typeof KOREAN_RIGHTS) => {
    const { en, ko } = CLOUD_RESOURCES[resource];
    const short = { en: `${en} ${right}`, ko: `${ko} ${KOREAN_RIGHTS[right]}` };
    return createTagTexts({ en: `Cloud: ${short.en}`, ko: `클라우드: ${short.ko}` }, short);
  },
  slowCloud: createTagTexts({ en: 'Slow cloud', ko: '느린 클라우드' }),
  slowWires: createTagTexts(
    { en: 'etcd’s wires are slow', ko: 'etcd 연결 느림' },
    { en: 'Slow wires', ko: '느린 연결' },
  ),
  timeout: (seconds: number) =>
    createTagTexts(
      { en: `Election timeout ${seconds} s`, ko: `선거 타임아웃 ${seconds}초` },
      { en: `Timeout ${seconds} s`, ko: `타임아웃 ${seconds}초` },
    ),
  preVote: (isOn: boolean) =>
    createTagTexts(
      isOn ? { en: 'Pre-vote on', ko: '사전 투표 켬' } : { en: 'No pre-vote', ko: '사전 투표 끔' },
    ),
  strategy: (name: string) =>
    createTagTexts(
      {
        MostAllocated: { en: 'Packs pods', ko: '파드 집중' },
        LeastAllocated: { en: 'Spreads pods', ko: '파드 분산' },
      }[name] ?? inBothLanguages(name),
    ),
  cordon: (node: string) =>
    createTagTexts(
      { en: `${node} is closed`, ko: `${node} 통제됨` },
      { en: 'closed', ko: '통제됨' },
    ),
  added: (kind: keyof typeof KOREAN_NODE_FIELDS, node: string, text: string) =>
    createTagTexts(inBothLanguages(`${node}: ${text}`), { en: kind, ko: KOREAN_NODE_FIELDS[kind] }),
  removed: (kind: keyof typeof KOREAN_NODE_FIELDS, node: string, text: string) =>
    createTagTexts(
      { en: `${node}: no ${text}`, ko: `${node}: ${text} 없음` },
      { en: `no ${kind}`, ko: `${KOREAN_NODE_FIELDS[kind]} 없음` },
    ),
  podLabel: (pod: string) =>
    createTagTexts(
      { en: `${pod} lost its label`, ko: `${pod} 레이블 없음` },
      { en: 'Unlabeled pod', ko: '레이블 뗀 파드' },
    ),
  brokenRelease: (name: string) =>
    createTagTexts(
      { en: `Broken version of ${name}`, ko: `${name}의 고장 난 버전` },
      { en: 'Broken version', ko: '고장 난 버전' },
    ),
};
