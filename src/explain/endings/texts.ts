/** What an ending says about a cluster that has settled. */

import { defineSentences } from '../wording/sentences';

export const buildSummary = defineSentences('ending', 'ink', {
  changeRefused: {
    actor: 'apiserver',
    en: 'The API server rejected your request: “{message}”.',
    ko: 'API 서버가 요청을 거부했어요: “{message}”.',
  },
  changeFailed: {
    actor: 'apiserver',
    en: 'Your request ended with an error, which the terminal shows.',
    ko: '요청이 오류로 끝났어요. 오류는 터미널에서 볼 수 있어요.',
  },
  allOff: {
    en: 'Everything is off. Switch on etcd first: it holds the cluster’s state.',
    ko: '모두 꺼져 있어요. 클러스터의 상태를 보관하는 etcd부터 켜 보세요.',
  },
  noPodsThere: {
    en: '{cause}, and a node that is NotReady gets no new pods.',
    ko: '{cause} NotReady 상태예요. NotReady 노드에는 새 파드를 배치하지 않아요.',
  },
  readyElsewhere: {
    en: '{cause}, and {count} [pod is|pods are] Ready elsewhere.',
    ko: '{cause} 다른 노드에서 파드 {count}개가 Ready 상태예요.',
  },
  staysEmpty: {
    plural: 'node',
    en: 'Running pods do not move to a node that becomes available, so {node} [stays|stay] empty.',
    ko: '실행 중인 파드는 새로 쓸 수 있게 된 노드로 옮겨 가지 않아서 {node:은/는} 비어 있어요.',
  },
  backInTime: {
    en: '{node} came back before any eviction, and {count} [pod is|pods are] Ready.',
    ko: '{node:이/가} 축출 전에 돌아왔고, 파드 {count}개가 Ready 상태예요.',
  },
  neverApplied: {
    en: 'Your failed request was never applied, and {count} [pod is|pods are] Ready.',
    ko: '실패한 요청은 끝내 반영되지 않았고, 파드 {count}개가 Ready 상태예요.',
  },
  staleQuota: {
    en: '{count} [pod exists|pods exist], but the quota counts {used}. That count is stale until the next recount.',
    ko: '파드는 {count}개인데 쿼터에는 {used}개로 적혀 있어요. 다시 집계할 때까지 이 오래된 값이 쓰여요.',
  },
  podsReady: {
    en: '{count} [pod is|pods are] Ready.',
    ko: '파드 {count}개가 Ready 상태예요.',
  },
  hasQuorum: {
    en: 'etcd works with {count} of its {total} members, a majority.',
    ko: 'etcd는 멤버 {total}개 중 과반수인 {count}개로 동작해요.',
  },
  lacksInstances: {
    en: '{name} works with {count} of its {total} instances.',
    ko: '{name:은/는} 인스턴스 {total}개 중 {count}개로 동작해요.',
  },
  pending: {
    en: '{count} [pod has|pods have] no node, and [stays|stay] Pending.',
    ko: '파드 {count}개가 노드 없이 Pending 상태로 남아요.',
  },
  partlyReady: {
    en: '{count} of {total} pods [is|are] Ready.',
    ko: '파드 {total}개 중 {count}개가 Ready 상태예요.',
  },
  noPods: {
    en: 'The control plane works, and has no pod to run.',
    ko: '컨트롤 플레인은 동작하고, 실행할 파드는 없어요.',
  },
  noPodsBecause: {
    en: '{cause}, so there is no pod to run.',
    ko: '{cause} 실행할 파드가 없어요.',
  },
  replaced: {
    plural: 'replaced',
    en: '[A new pod has|{replaced} new pods have] replaced the deleted [one|ones], so {ready} Ready.',
    ko: '새 파드 {replaced}개가 지운 파드를 대신해서 {ready} Ready 상태예요.',
  },
  ready: {
    en: 'The control plane works, and {count} [pod is|pods are] Ready.',
    ko: '컨트롤 플레인이 동작하고, 파드 {count}개가 Ready 상태예요.',
  },
  hasAddress: {
    en: 'The Service {name} now has its load balancer and an address.',
    ko: '이제 {name} 서비스에 로드밸런서와 주소가 생겼어요.',
  },
  rolledOut: {
    en: 'The rollout is over, and {count} [pod is|pods are] Ready.',
    ko: '롤아웃이 끝났고, 파드 {count}개가 Ready 상태예요.',
  },
  readyCount: { en: '{count} [is|are]', ko: '{count}개가' },
});
