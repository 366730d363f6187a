/** Sentences of the "Why?" root cause analysis that explain a failed request to a Service. */

import { buildCause } from '../wording/causeTexts';
import { asCode, stateCause } from './sharedCauses';

/** Removes a fully qualified name's trailing dot, which would double the sentence's period. */
function withoutRootDot(name: string): string {
  return name.replace(/\.$/, '');
}

export const TRAFFIC_TEXTS = {
  requestsFail: (service: string) => ({
    en: `Users' requests to Service \`${service}\` fail.`,
    ko: `\`${service}\` 서비스로 가는 사용자 요청이 실패해요.`,
  }),
  callFails: (pod: string, host: string) => ({
    en: `Pod \`${pod}\` responds with 503, because its call to \`${host}\` fails.`,
    ko: `\`${pod}\` 파드가 \`${host}\` 호출에 실패해서 503으로 응답해요.`,
  }),
  assumedCallFails: (pod: string, host: string) => ({
    en: `Pod \`${pod}\` responds with 503, because its call to \`${host}\` fails. It is assumed to need that call.`,
    ko: `\`${pod}\` 파드가 \`${host}\` 호출에 실패해서 503으로 응답해요. 이 호출이 꼭 필요하다고 가정했어요.`,
  }),
  noNameServer: (name: string) => ({
    en: `Cluster DNS does not answer the lookup of \`${withoutRootDot(name)}\`.`,
    ko: `클러스터 DNS가 \`${withoutRootDot(name)}\` 조회에 응답하지 않아요.`,
  }),
  noSuchName: (name: string) => ({
    en: `Cluster DNS has no address for \`${withoutRootDot(name)}\`.`,
    ko: `클러스터 DNS에 \`${withoutRootDot(name)}\` 이름의 주소가 없어요.`,
  }),
  noService: (service: string) => stateCause(buildCause('noService', { name: asCode(service) })),
  notRouted: (service: string) => ({
    en: `The ports or the traffic policy of Service \`${service}\` let no such request through.`,
    ko: `\`${service}\` 서비스의 포트나 트래픽 정책이 이 요청을 통과시키지 않아요.`,
  }),
  strayPod: (service: string, pod: string) => ({
    en: `Service \`${service}\` also selects pod \`${pod}\`, which does not listen on its target port.`,
    ko: `\`${service}\` 서비스가 대상 포트를 열지 않은 \`${pod}\` 파드도 선택해요.`,
  }),
  staleRules: (node: string, service: string) => ({
    en: `The rules of kube-proxy on ${node} no longer match the endpoints of Service \`${service}\`.`,
    ko: `${node} 노드의 kube-proxy 규칙이 \`${service}\` 서비스의 현재 엔드포인트와 달라요.`,
  }),
  onDeadNode: (pod: string, node: string) => ({
    en: `Pod \`${pod}\` on ${node} cannot answer, but was a ready endpoint when the request was sent.`,
    ko: `${node} 노드의 \`${pod}\` 파드는 응답할 수 없는데도, 요청을 보낼 때는 준비된 엔드포인트였어요.`,
  }),
  ended: (pod: string) => ({
    en: `The program of pod \`${pod}\` has ended, but requests were still sent to it.`,
    ko: `\`${pod}\` 파드의 프로그램이 끝났는데도 요청이 그 파드로 갔어요.`,
  }),
  readyTooEarly: (pod: string) => ({
    en: `Pod \`${pod}\` counts as ready while nothing in it listens, because no readiness probe checks its port.`,
    ko: `\`${pod}\` 파드는 포트를 확인하는 준비성 프로브가 없어서, 요청을 받는 프로그램이 없는데도 준비된 것으로 간주돼요.`,
  }),
  hangs: (pod: string) => ({
    en: `Pod \`${pod}\` hangs, but still counts as ready.`,
    ko: `\`${pod}\` 파드가 멈췄는데도 아직 준비된 것으로 간주돼요.`,
  }),
  serverError: (pod: string) => ({
    en: `Pod \`${pod}\` responds with a server error.`,
    ko: `\`${pod}\` 파드가 서버 오류로 응답해요.`,
  }),
  overloaded: (pod: string) => ({
    en: `Pod \`${pod}\` gets more requests than it has CPU for.`,
    ko: `\`${pod}\` 파드가 CPU로 감당할 수 있는 것보다 많은 요청을 받아요.`,
  }),
};
