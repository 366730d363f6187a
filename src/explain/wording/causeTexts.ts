/** The one wording of each cause, as a clause that other sentences include. */

import { defineSentences } from './sentences';

export const buildCause = defineSentences('cause', 'ink', {
  // A pod's faults
  objectMissing: {
    en: 'the {objectKind} {name} does not exist',
    ko: '{objectKind} {name:이/가} 없어서',
  },
  keyMissing: {
    en: 'the {objectKind} {name} has no key {key}',
    ko: '{objectKind} {name}에 {key} 키가 없어서',
  },
  retryDue: { en: 'the kubelet has yet to try again', ko: 'kubelet이 아직 다시 시도하지 않아서' },
  claimUnbound: { en: 'the claim {name} has no volume', ko: '{name} 클레임에 볼륨이 없어서' },
  schedulerAbsent: {
    en: 'the scheduler named {name} has not acted',
    ko: '{name} 스케줄러가 처리하지 않아서',
  },
  gated: { en: 'the scheduling gates are still set', ko: '스케줄링 게이트가 남아 있어서' },
  unschedulable: {
    en: 'the scheduler reports “{message}”',
    ko: '스케줄러가 “{message}”라고 보고해서',
  },
  imageMissing: { en: 'the kubelet cannot pull an image', ko: 'kubelet이 이미지를 받지 못해서' },
  imageInvalid: { en: 'the image name is invalid', ko: '이미지 이름이 올바르지 않아서' },
  imageNeverPulled: {
    en: 'the image is not on the node and its pull policy is Never',
    ko: '노드에 이미지가 없는데 풀 정책이 Never여서',
  },
  runsAsRoot: {
    en: 'the container would run as root despite runAsNonRoot',
    ko: 'runAsNonRoot인데 컨테이너가 root로 실행되려 해서',
  },
  commandMissing: { en: 'the image has no command {name}', ko: '이미지에 {name} 명령이 없어서' },
  outOfMemory: {
    en: 'the container ran out of memory (OOMKilled)',
    ko: '컨테이너의 메모리가 모자라서(OOMKilled)',
  },
  keepsExiting: { en: 'the same container keeps exiting', ko: '컨테이너가 거듭 종료돼서' },
  exited: {
    en: 'the container exited with code {code}',
    ko: '컨테이너가 종료 코드 {code:으로/로} 끝나서',
  },
  initFails: {
    en: 'the init container {name} keeps failing',
    ko: '초기화 컨테이너 {name:이/가} 거듭 실패해서',
  },
  initRuns: {
    en: 'the init container {name} has not finished',
    ko: '초기화 컨테이너 {name:이/가} 끝나지 않아서',
  },
  livenessFails: { en: 'the liveness probe fails', ko: '활성 프로브가 실패해서' },
  probeFails: { en: 'the readiness probe fails', ko: '준비성 프로브가 실패해서' },
  notStarted: { en: 'the startup probe has not passed', ko: '스타트업 프로브를 통과하지 못해서' },
  probeNotRun: {
    en: 'the kubelet has yet to run a probe',
    ko: 'kubelet이 아직 프로브를 실행하지 않아서',
  },
  gateUnmet: { en: 'the readiness gate is not met', ko: '준비성 게이트가 충족되지 않아서' },
  quoted: { en: 'the kubelet reports “{message}”', ko: 'kubelet이 “{message}”라고 보고해서' },

  // A Service's
  selectsNothing: {
    en: 'the selector {name} matches no pod',
    ko: '{name} 셀렉터에 맞는 파드가 없어서',
  },
  workloadRejected: {
    en: 'the manifest of the {name} was rejected',
    ko: '{name} 매니페스트가 거부돼서',
  },
  fieldRejected: {
    en: 'the {name} was rejected for its field {field}',
    ko: '{name} 매니페스트가 {field} 필드 때문에 거부돼서',
  },
  portClosed: {
    en: 'the pods do not listen on port {name}',
    ko: '파드가 {name}번 포트에서 요청을 받지 않아서',
  },
  portUnnamed: {
    en: 'the pods declare no port named {name}',
    ko: '파드에 이름이 {name}인 포트가 없어서',
  },
  foreignBalancer: {
    en: 'the load balancer class {name} has no controller',
    ko: '{name} 로드밸런서 클래스를 맡은 컨트롤러가 없어서',
  },
  noProvider: {
    en: 'the cluster has no cloud provider',
    ko: '클러스터에 클라우드 공급자가 없어서',
  },

  // Those of an Ingress, an autoscaler or a custom object
  portMissing: {
    en: 'the Service {name} has no port {port}',
    ko: '{name} 서비스에 {port} 포트가 없어서',
  },
  sharedTarget: {
    en: 'the {objectKind} {name} has more than one autoscaler',
    ko: '{objectKind} {name}에 오토스케일러가 둘 이상 있어서',
  },
  noMetricsApi: {
    en: 'nothing serves the metrics API',
    ko: '메트릭 API를 제공하는 서버가 없어서',
  },
  noMetricsAdapter: {
    en: 'no adapter serves {name}',
    ko: '{name} API를 제공하는 어댑터가 없어서',
  },
  notScalable: { en: 'a {name} cannot be scaled', ko: '{name} 종류는 스케일링할 수 없어서' },
  requestMissing: {
    en: 'the container {container} requests no {resource}',
    ko: '{container} 컨테이너에 {resource} 요청량이 없어서',
  },

  // The cluster's
  several: { separator: { en: ' and ', ko: ', 또 ' }, en: '{causes}', ko: '{causes}' },
  conditionFails: {
    en: 'the status of {name} says “{message}”',
    ko: '{name}의 상태에 “{message}”라고 적혀 있어서',
  },
  hasOutage: { en: 'the provider’s API is down', ko: '공급자의 API에 장애가 나서' },
  noRights: { en: 'the provider denies access', ko: '공급자가 접근을 막아서' },
  cloudQuotaFull: { en: 'the provider’s quota is used up', ko: '공급자의 쿼터가 다 차서' },
  quotaHeld: {
    en: 'the quota still counts [a Terminating pod|Terminating pods] on lost {node}',
    ko: '응답 없는 {node}의 Terminating 파드도 쿼터에 잡혀서',
  },
  quotaHeldByNodes: {
    en: 'the quota still counts Terminating pods on lost nodes',
    ko: '응답 없는 노드들의 Terminating 파드도 쿼터에 잡혀서',
  },
  podRejected: { en: 'the API server said “{message}”', ko: 'API 서버가 “{message}”라며 거부해서' },
  paused: { en: 'the Deployment is paused', ko: '디플로이먼트가 일시 중지돼서' },
  noNodeWorks: { en: 'the nodes are all unreachable', ko: '응답하는 노드가 없어서' },
  cordoned: { plural: 'node', en: '{node} [is|are] cordoned', ko: '{node}의 스케줄링이 막혀서' },
  cordonedMany: { en: '{count} nodes are cordoned', ko: '노드 {count}개의 스케줄링이 막혀서' },
  tainted: { plural: 'node', en: '{node} [is|are] tainted', ko: '{node}에 테인트가 있어서' },
  taintedMany: { en: '{count} nodes are tainted', ko: '노드 {count}개에 테인트가 있어서' },
  noCpu: { en: 'the nodes have too little CPU left', ko: '노드에 남은 CPU가 모자라서' },
  tooLittle: {
    en: 'the nodes have too little {resource} left',
    ko: '노드에 남은 {resource:이/가} 모자라서',
  },
  noNodeMatches: {
    en: 'the node selector or affinity matches no node',
    ko: '노드 셀렉터나 어피니티에 맞는 노드가 없어서',
  },
  hostPortTaken: { en: 'the host port is already taken', ko: '호스트 포트가 이미 쓰이고 있어서' },
  podAffinityUnmet: {
    en: 'the pod affinity or anti-affinity cannot be met',
    ko: '파드 어피니티나 안티-어피니티를 지킬 수 없어서',
  },
  spreadUnmet: {
    en: 'the topology spread constraints cannot be met',
    ko: '토폴로지 분배 제약 조건을 지킬 수 없어서',
  },
  newImageMissing: { en: 'the new image cannot be pulled', ko: '새 이미지를 받지 못해서' },
  noService: { en: 'the Service {name} does not exist', ko: '{name} 서비스가 없어서' },
  finalizerStays: {
    en: 'the finalizer {name} is never removed',
    ko: '{name} 파이널라이저를 아무도 제거하지 않아서',
  },
  volumeInUse: {
    en: 'the deleted volume is still claimed',
    ko: '삭제한 볼륨을 클레임이 아직 쓰고 있어서',
  },

  etcdOff: { en: 'etcd is off', ko: 'etcd가 꺼져서' },
  noQuorum: { en: 'etcd has no majority', ko: 'etcd가 과반수를 잃어서' },
  etcdSlow: {
    en: 'etcd’s wires are too slow for an election',
    ko: 'etcd의 선이 선거를 하기에 너무 느려서',
  },
  etcdUnlisted: {
    en: 'no working member is in the API server’s --etcd-servers',
    ko: 'API 서버의 --etcd-servers에 동작하는 멤버가 없어서',
  },
  apiLoopback: {
    en: 'the API server listens only on loopback',
    ko: 'API 서버가 루프백 주소에서만 연결을 받아서',
  },
  apiUntrusted: {
    en: 'the API server’s certificate is self-signed',
    ko: 'API 서버가 자체 서명 인증서를 써서',
  },
  quotaFull: { en: 'the quota allows no more pods', ko: '쿼터가 파드를 더 허용하지 않아서' },
  isLeftOut: { en: '{name} is left out', ko: '{name:이/가} 빠져 있어서' },
  etcdCut: { en: 'etcd is cut off', ko: 'etcd 연결이 끊겨서' },
  apiServerOff: { en: 'the API server is off', ko: 'API 서버가 꺼져서' },
  isOff: { en: '{name} is off', ko: '{name:이/가} 꺼져서' },
  isDeleted: { en: '{name}’s machine is deleted', ko: '{name}의 머신이 삭제돼서' },
  isCut: { en: '{name} is cut off', ko: '{name} 연결이 끊겨서' },
  nodesLost: { en: '{count} nodes are unreachable', ko: '노드 {count}개가 응답하지 않아서' },
  volumeAttached: {
    en: 'the ReadWriteOnce claim {claim} is in use on {node}',
    ko: 'ReadWriteOnce인 {claim} 클레임을 {node}에서 쓰고 있어서',
  },
  staleCache: {
    en: 'the cache of {name} is newer than the restored etcd',
    ko: '{name}의 캐시가 복원한 etcd보다 최신이어서',
  },
  etcdUnreachable: {
    en: 'the API server cannot connect to etcd',
    ko: 'API 서버가 etcd에 연결하지 못해서',
  },
  cannotConnect: {
    en: '{name} cannot reach its API server',
    ko: '{name:이/가} API 서버에 닿지 못해서',
  },
  isAnonymous: {
    en: 'the API server rejects {name}, which is anonymous',
    ko: '{name:이/가} 익명이라 API 서버가 거부해서',
  },
  isRefused: { en: 'the API server rejects {name}', ko: 'API 서버가 {name:을/를} 거부해서' },
});
