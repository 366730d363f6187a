/** The sentences of the cluster map, in English and Korean. */

import { defineSentences } from '../../wording/sentences';

/** The words on a user's request while it travels to the API server. */
export const REQUESTS = {
  deletePod: { en: 'Delete this pod', ko: '이 파드 삭제' },
  replicas: (count: number) => ({ en: `Scale to ${count}`, ko: `${count}개로 조정` }),
};

export const buildSentence = defineSentences('map', 'ink', {
  // From a change to a running pod.
  storedLate: {
    actor: 'apiserver',
    en: 'Your request has waited, and is now stored: {command}',
    ko: '기다리던 요청이 이제 저장됐어요: {command}',
  },
  createsLate: {
    actor: 'controller-manager',
    en: 'The ReplicaSet controller has not seen your new count yet, and still creates pods.',
    ko: '레플리카셋 컨트롤러가 바뀐 개수를 아직 몰라서 파드를 만들어요.',
  },
  deletesLate: {
    actor: 'controller-manager',
    en: 'The ReplicaSet controller has not seen your new count yet, and still deletes pods.',
    ko: '레플리카셋 컨트롤러가 바뀐 개수를 아직 몰라서 파드를 지워요.',
  },
  chosenEarlier: {
    actor: 'scheduler',
    en: 'The scheduler had already chosen {node} for {pod}, before it knew of your change.',
    ko: '스케줄러는 이 변경을 알기 전에 이미 {pod} 파드를 {node}에 배치하기로 정했어요.',
  },
  watchBackoff: {
    actor: 'apiserver',
    en: 'A watch on the API server broke. Its client sees changes only after the next retry.',
    ko: 'API 서버에 대한 감시가 끊겼어요. 다시 시도한 뒤에야 변경을 알 수 있어요.',
  },

  // A node fails.
  requestFailed: {
    en: 'The Service still sends users to {node}, and their requests fail.',
    ko: '서비스가 아직 {node}의 파드로 사용자를 보내서 그 요청이 실패해요.',
  },
  endpointRemoved: {
    actor: 'controller-manager',
    en: 'The Service sends no new requests to the pods of a NotReady node. Those already sent may still fail.',
    ko: '서비스가 NotReady 노드의 파드로는 새 요청을 보내지 않아요. 이미 보낸 요청은 실패할 수 있어요.',
  },
  keepsOldRules: {
    en: 'The Service drops the NotReady pods, but kube-proxy on {node} misses that and still uses them.',
    ko: '서비스에서 NotReady 파드가 빠졌지만, {node}의 kube-proxy는 이를 모르고 계속 요청을 보내요.',
  },
  failsOnOldRules: {
    en: 'kube-proxy on {node} has old rules, and sends users to a pod that no longer runs.',
    ko: '{node}의 kube-proxy가 이전 규칙대로 이미 멈춘 파드에 요청을 보내요.',
  },
  stillListed: {
    en: 'No controller removes the deleted pod from the Service, so requests to it fail.',
    ko: '삭제된 파드를 서비스에서 빼 줄 컨트롤러가 없어서 그 파드로 가는 요청이 실패해요.',
  },
  backendsUnready: {
    plural: 'name',
    en: 'Users are served, but [Service|Services] {name} [has|have] no Ready pod. They are assumed not to need [it|these].',
    ko: '사용자는 응답을 받지만 {name} 서비스에 Ready 파드가 없어요. 없어도 된다고 가정했어요.',
  },
  manyBackendsUnready: {
    en: 'Users are served, but Service {name} and {count} more have no Ready pod. They are assumed not to need these.',
    ko: '사용자는 응답을 받지만 {name} 외 서비스 {count}개에 Ready 파드가 없어요. 없어도 된다고 가정했어요.',
  },
  stillRuns: {
    actor: 'kubelet',
    en: 'Deleted pods still run on {node}: the order to stop cannot get there.',
    ko: '삭제된 파드가 {node}에서는 아직 실행 중이에요. 멈추라는 지시가 닿지 않아요.',
  },
  noEndpoints: {
    actor: 'controller-manager',
    en: 'The Service has no Ready pod left to send requests to.',
    ko: '서비스가 요청을 보낼 Ready 파드가 하나도 없어요.',
  },
  awaitsToleration: {
    actor: 'controller-manager',
    en: 'A pod on {node} tolerates the NoExecute taint only for its tolerationSeconds.',
    ko: '{node}의 파드는 NoExecute 테인트를 tolerationSeconds 동안만 허용해요.',
  },
  awaitsProbes: {
    en: 'The load balancer still sends users to {node}. Those requests fail until {count} health checks have failed.',
    ko: '로드밸런서가 아직 {node}에 사용자를 보내요. 헬스 체크가 {count}번 실패할 때까지 그 요청은 실패해요.',
  },
  awaitsNode: {
    actor: 'kubelet',
    en: 'The API server has yet to receive a Ready status from {node}.',
    ko: 'API 서버가 아직 {node}의 Ready 상태를 받지 못했어요.',
  },

  // Work that only takes time.
  awaitsDetach: {
    actor: 'controller-manager',
    en: '{name} cannot start: a lost node never released its disk. Kubernetes takes it by force after 6 minutes.',
    ko: '응답 없는 노드가 디스크를 놓지 않아서 {name} 파드가 시작하지 못해요. 6분이 지나야 강제로 분리해요.',
  },
  stillWaits: {
    en: 'The work is not done yet: it still waits for {name}.',
    ko: '작업이 아직 끝나지 않았어요. {name:을/를} 기다리고 있어요.',
  },

  // The control plane fails and recovers.
  noStorage: {
    actor: 'apiserver',
    en: '{cause}, so the API server cannot store any change.',
    ko: '{cause} API 서버가 어떤 변경도 저장할 수 없어요.',
  },
  stillServed: {
    en: 'Users are still served: their requests never pass through the control plane.',
    ko: '사용자는 여전히 응답을 받아요. 요청이 컨트롤 플레인을 거치지 않기 때문이에요.',
  },
  awaitsResponse: {
    actor: 'apiserver',
    en: 'Your request hangs while the API server waits for etcd.',
    ko: 'API 서버가 etcd를 기다리는 동안 요청이 멈춰 있어요.',
  },
  notApplied: {
    actor: 'apiserver',
    en: 'Your request ends with an error, and the change is not stored.',
    ko: '요청이 오류로 끝났고, 변경은 저장되지 않았어요.',
  },
  appliedAnyway: {
    actor: 'etcd',
    en: 'Your request ended with an error, but etcd has stored the change anyway.',
    ko: '요청은 오류로 끝났지만, 변경은 etcd에 저장됐어요.',
  },
  preflightFailed: {
    actor: 'apiserver',
    en: 'The browser asks first, with a CORS preflight. The page’s origin is not allowed, so the request is never sent.',
    ko: '브라우저가 CORS 사전 요청(preflight)으로 먼저 물어봐요. 허용된 출처가 아니라서 요청을 보내지 않아요.',
  },
  cannotRenew: {
    en: '{name} cannot renew its Lease, the lock that lets it work.',
    ko: '{name:이/가} 일하는 데 필요한 잠금인 리스(Lease)를 갱신하지 못해요.',
  },
  cannotRenewAll: {
    en: 'The other components cannot renew their Leases, the locks that let them work.',
    ko: '다른 컴포넌트들이 일하는 데 필요한 잠금인 리스(Lease)를 갱신하지 못해요.',
  },
  awaitsConnection: {
    actor: 'apiserver',
    en: 'The API server has yet to connect to etcd. It pauses between attempts.',
    ko: 'API 서버가 아직 etcd에 연결하지 못했어요. 간격을 두고 다시 시도해요.',
  },
  connected: {
    actor: 'apiserver',
    en: 'The API server has connected to etcd.',
    ko: 'API 서버가 etcd에 연결됐어요.',
  },
  awaitsRestart: {
    actor: 'kubelet',
    en: '{name} has exited repeatedly, so its kubelet waits before restarting it.',
    ko: '{name:이/가} 거듭 종료돼서 kubelet이 기다렸다가 다시 시작해요.',
  },

  // The opening, and what an ending adds about the users.
  opening: {
    en: '{count} [pod serves|pods serve] the users, and the control plane keeps it that way.',
    ko: '파드 {count}개가 사용자 요청을 처리하고, 컨트롤 플레인이 이 상태를 유지해요.',
  },
  openingForNow: {
    en: '{count} [pod is Ready, and serves|pods are Ready, and serve] the users.',
    ko: '파드 {count}개가 Ready 상태로 사용자 요청을 처리해요.',
  },
  openingOfApp: {
    en: '{count} {app} [pod serves|pods serve] the users, and all {total} pods are Ready.',
    ko: '{app} 파드 {count}개가 사용자 요청을 처리하고, 파드 {total}개가 모두 Ready 상태예요.',
  },
  openingRestarted: {
    en: 'Users are served, but {count} [pod has|pods have] restarted a container.',
    ko: '사용자 요청은 처리되지만, 파드 {count}개에서 컨테이너가 재시작됐어요.',
  },
  served: { en: '{text} Users are served.', ko: '{text} 사용자는 응답을 받아요.' },
  someFail: { en: '{text} Some requests fail.', ko: '{text} 일부 사용자 요청이 실패해요.' },
  allFail: { en: '{text} No user is served.', ko: '{text} 사용자 요청이 모두 실패해요.' },
});
