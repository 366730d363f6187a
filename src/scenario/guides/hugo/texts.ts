/**
 * The English and Korean texts that shortcodes insert into a page. The headings are the same as on
 * kubernetes.io.
 */

import type { Lang } from '../../../i18n/text';
import type { SiteFolder } from './siteFiles';

const en = {
  headings: {
    prerequisites: 'Before you begin',
    objectives: 'Objectives',
    cleanup: 'Cleaning up',
    whatsnext: "What's next",
    synopsis: 'Synopsis',
    options: 'Options',
    parentoptions: 'Parent Options Inherited',
    examples: 'Examples',
    envvars: 'Environment variables',
    seealso: 'See Also',
  } as Readonly<Record<string, string>>,
  /** The titles of common glossary terms, for a page that is opened without the glossary. */
  terms: {
    pod: 'Pod',
    deployment: 'Deployment',
    daemonset: 'DaemonSet',
    statefulset: 'StatefulSet',
    'replica-set': 'ReplicaSet',
    job: 'Job',
    service: 'Service',
    'service-account': 'ServiceAccount',
    secret: 'Secret',
    configmap: 'ConfigMap',
    'priority-class': 'PriorityClass',
    'control-plane': 'control plane',
    namespace: 'namespace',
    node: 'node',
    controller: 'controller',
    volume: 'volume',
    cel: 'CEL',
    cri: 'CRI',
    'cri-o': 'CRI-O',
  } as Readonly<Record<string, string>>,
  alerts: {
    note: 'Note',
    tip: 'Tip',
    important: 'Important',
    warning: 'Warning',
    caution: 'Caution',
  },
  missingTitle: 'Missing file',
  featureState: 'Feature state:',
  featureGate: 'Feature gate:',
  needsVersion: (version: string) => `This page needs Kubernetes ${version} or later.`,
  checkVersion: '`kubectl version` shows the version of your cluster.',
  hasCluster: 'You need a cluster and kubectl. The terminal here has both.',
  missingFile: (name: string, kind: SiteFolder) =>
    `\`${name}\` is not among the opened files. Put the site's folder \`${kind}\` beside this page, and open both.`,
};

const ko: typeof en = {
  headings: {
    prerequisites: '시작하기 전에',
    objectives: '목적',
    cleanup: '정리하기',
    whatsnext: '다음 내용',
    synopsis: '시놉시스',
    options: '옵션',
    parentoptions: '상위 명령에서 상속한 옵션',
    examples: '예시',
    envvars: '환경 변수',
    seealso: '더 보기',
  },
  terms: {
    ...en.terms,
    pod: '파드',
    deployment: '디플로이먼트',
    daemonset: '데몬셋',
    statefulset: '스테이트풀셋',
    'replica-set': '레플리카셋',
    job: '잡',
    service: '서비스',
    'service-account': '서비스어카운트',
    secret: '시크릿',
    configmap: '컨피그맵',
    'control-plane': '컨트롤 플레인',
    namespace: '네임스페이스',
    node: '노드',
    controller: '컨트롤러',
    volume: '볼륨',
  },
  alerts: { note: '참고', tip: '팁', important: '중요', warning: '경고', caution: '주의' },
  missingTitle: '파일 없음',
  featureState: '기능 상태:',
  featureGate: '기능 게이트:',
  needsVersion: (version) => `이 페이지는 쿠버네티스 ${version} 이상이 필요해요.`,
  checkVersion: '클러스터의 버전은 `kubectl version` 명령으로 확인해요.',
  hasCluster: '클러스터와 kubectl이 필요해요. 여기 터미널에 둘 다 준비되어 있어요.',
  missingFile: (name, kind) =>
    `\`${name}\` 파일이 없어요. 사이트의 \`${kind}\` 폴더를 이 페이지 옆에 두고 함께 열어 주세요.`,
};

export type HugoTexts = typeof en;

export const hugoTexts: Readonly<Record<Lang, HugoTexts>> = { en, ko };

/**
 * The fraction of Hangul characters above which a page is treated as Korean. It is low because even
 * a Korean page is mostly commands and output.
 */
const MIN_HANGUL_SHARE = 0.02;

export function detectLanguage(text: string): Lang {
  const hangulCount = text.normalize('NFC').match(/[가-힣]/g)?.length ?? 0;
  return hangulCount > MIN_HANGUL_SHARE * text.length ? 'ko' : 'en';
}
