/** Names a filter's rejection in two or three words. */

import type { Lang } from '../../i18n/text';
import type { PluginRefusal } from '../../sim/control-plane/scheduler/types';

const TITLES: Readonly<Record<string, Readonly<Record<Lang, string>>>> = {
  NodeUnschedulable: { en: 'Cordoned', ko: '통제 상태' },
  NodeName: { en: 'Other nodeName', ko: 'nodeName 불일치' },
  TaintToleration: { en: 'Untolerated taint', ko: '톨러레이션 없음' },
  NodeAffinity: { en: 'Label mismatch', ko: '레이블 불일치' },
  NodePorts: { en: 'Port in use', ko: '포트 사용 중' },
  PodTopologySpread: { en: 'Topology spread', ko: '토폴로지 분배' },
  InterPodAffinity: { en: 'Pod affinity', ko: '파드 어피니티' },
  antiAffinity: { en: 'Anti-affinity', ko: '안티어피니티' },
};

/** NodeResourcesFit's own reasons are short, such as `Insufficient cpu`. */
export function summarizeRefusal({ plugin, reasons: [reason] }: PluginRefusal, lang: Lang): string {
  if (plugin === 'NodeResourcesFit') return reason ?? plugin;
  return TITLES[reason?.includes('anti-affinity') ? 'antiAffinity' : plugin]?.[lang] ?? plugin;
}
