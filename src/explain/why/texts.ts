/** English and Korean sentences of "Why?", the feature that traces a symptom to its root cause. */

import { withParticle } from '../../i18n/korean';
import type { LocalizedText } from '../../i18n/text';
import { buildCause } from '../wording/causeTexts';
import { ORIGIN_TEXTS } from './originTexts';
import { asCode, stateCause, stateEffect } from './sharedCauses';
import { joinSentences } from './statusTexts';

/**
 * Appends the Korean subject particle (이 or 가) to a process's name. The particle depends on how the
 * name's ending is pronounced. A name that ends in two lowercase letters is a program's name, which
 * takes 가 unless it is kubelet. Any other name is left to `withParticle`.
 */
function asSubject({ ko }: LocalizedText): string {
  if (!/[a-z]{2}$/.test(ko)) return withParticle(ko, '이/가');
  return ko + (ko.endsWith('kubelet') ? '이' : '가');
}

const KOREAN_KINDS: Readonly<Record<string, string>> = {
  Deployment: '디플로이먼트',
  ReplicaSet: '레플리카셋',
  StatefulSet: '스테이트풀셋',
  DaemonSet: '데몬셋',
  Job: '잡',
  CronJob: '크론잡',
  Pod: '파드',
  Service: '서비스',
  Namespace: '네임스페이스',
  PersistentVolumeClaim: '퍼시스턴트볼륨클레임',
  ResourceQuota: '리소스쿼터',
};
const formatKoreanName = (kind: string, name: string) =>
  `\`${name}\` ${KOREAN_KINDS[kind] ?? `${kind} 오브젝트`}`;
const formatKoreanSubject = (kind: string, name: string) =>
  withParticle(formatKoreanName(kind, name), '이/가');

const CLOUD_RESOURCES: Readonly<Record<string, LocalizedText>> = {
  machines: { en: 'machines', ko: '머신' },
  routes: { en: 'routes', ko: '라우트' },
  loadBalancers: { en: 'load balancers', ko: '로드밸런서' },
  volumes: { en: 'volumes', ko: '볼륨' },
};

const PROCESS_TEXTS = {
  process: (program: string, node?: string) =>
    node
      ? { en: `${program} on ${node}`, ko: `${node}의 ${program}` }
      : { en: program, ko: program },
  member: (name: string) => ({ en: `etcd member ${name}`, ko: `etcd 멤버 ${name}` }),
  staticPod: (name: string) => ({ en: `Static pod \`${name}\``, ko: `\`${name}\` 스태틱 파드` }),
  machineOff: (node: string) => ({
    en: `Machine ${node} is powered off.`,
    ko: `${node} 머신의 전원이 꺼져 있어요.`,
  }),
  rebooting: (node: string) => ({
    en: `Machine ${node} is rebooting.`,
    ko: `${node} 머신이 재부팅 중이에요.`,
  }),
  starting: (who: LocalizedText) => ({
    en: `${who.en} is starting.`,
    ko: `${asSubject(who)} 시작하는 중이에요.`,
  }),
  awaitsOldServer: (who: LocalizedText) => ({
    en: `${who.en} will start when the old server has ended. Open watches usually delay that by 30 s.`,
    ko: `${asSubject(who)} 이전 서버가 끝나기를 기다려요. 열려 있는 감시 때문에 보통 30초가 걸려요.`,
  }),
  backingOff: (who: LocalizedText) => ({
    en: `${who.en} will start again when the kubelet's backoff ends.`,
    ko: `kubelet의 백오프가 끝나면 ${asSubject(who)} 다시 시작해요.`,
  }),
  notRunning: (who: LocalizedText) => ({
    en: `${who.en} is not running.`,
    ko: `${asSubject(who)} 실행 중이 아니에요.`,
  }),
  frozen: (who: LocalizedText) => ({
    en: `${who.en} is frozen, and answers nothing.`,
    ko: `${asSubject(who)} 일시 정지되어 응답하지 않아요.`,
  }),
  unitStopped: (who: LocalizedText) => ({
    en: `${who.en} is stopped, and systemd does not restart it.`,
    ko: `${asSubject(who)} 정지되어 있고, systemd는 다시 시작하지 않아요.`,
  }),
  unitDisabled: (who: LocalizedText) => ({
    en: `${who.en} did not start with its machine, because its unit is disabled.`,
    ko: `유닛이 비활성화되어 있어서 ${asSubject(who)} 부팅할 때 시작하지 않았어요.`,
  }),
  failsToStart: (who: LocalizedText) => ({
    en: `${who.en} fails to start.`,
    ko: `${asSubject(who)} 시작에 실패해요.`,
  }),
  keepsExiting: (who: LocalizedText) => ({
    en: `${who.en} keeps exiting.`,
    ko: `${asSubject(who)} 계속 종료돼요.`,
  }),
  exitsWithError: () => ({
    en: 'Each start ends with an error.',
    ko: '시작할 때마다 오류로 끝나요.',
  }),
  notMounted: (path: string, node: string) => ({
    en: `\`${path}\` is on ${node}, but no volume brings it into the pod.`,
    ko: `\`${path}\` 경로는 ${node} 머신에 있지만, 파드 안으로 가져오는 볼륨이 없어요.`,
  }),
  containerCannotStart: () => ({
    en: 'The kubelet cannot start its container.',
    ko: 'kubelet이 컨테이너를 시작하지 못해요.',
  }),
  probeFails: (who: LocalizedText, probe: string) => ({
    en: `${who.en} fails its ${probe} probe.`,
    ko: `${asSubject(who)} ${probe} 프로브에 실패해요.`,
  }),
  manifestMissing: (program: string) => ({
    en: `The kubelet's folder has no manifest for ${program}.`,
    ko: `kubelet이 읽는 폴더에 ${program} 매니페스트가 없어요.`,
  }),
  manifestInvalid: (path: string) => ({
    en: `The kubelet cannot read \`${path}\` as a pod.`,
    ko: `kubelet이 \`${path}\` 파일을 파드로 읽지 못해요.`,
  }),
  otherFolder: (folder: string) =>
    folder === ''
      ? {
          en: 'The kubelet has no folder for static pods.',
          ko: 'kubelet에 스태틱 파드 폴더가 설정되어 있지 않아요.',
        }
      : {
          en: `The kubelet looks for static pods in \`${folder}\`.`,
          ko: `kubelet이 \`${folder}\` 폴더에서 스태틱 파드를 찾아요.`,
        },
  linkCut: (from: string, to: string) => ({
    en: `The link between ${from} and ${to} is cut.`,
    ko: `${from}, ${to} 사이의 링크가 끊겨 있어요.`,
  }),
  isolated: (host: string) => ({
    en: `The network cuts ${host} off.`,
    ko: `${host} 머신이 네트워크에서 고립되어 있어요.`,
  }),
  partitioned: () => ({ en: 'The network is partitioned.', ko: '네트워크가 분할되어 있어요.' }),
};

const CONTROL_PLANE_TEXTS = {
  noQuorum: (connected: number, total: number) => ({
    en: `etcd has no quorum: ${connected} of ${total} members can work together.`,
    ko: `etcd에 쿼럼이 없어요. 멤버 ${total}개 중 ${connected}개만 함께 동작할 수 있어요.`,
  }),
  electing: () => ({ en: 'etcd is electing a leader.', ko: 'etcd가 리더를 선출하는 중이에요.' }),
  noEtcdLeader: () => ({
    en: 'etcd has enough members, but they elect no leader.',
    ko: 'etcd 멤버는 충분하지만 리더를 선출하지 못해요.',
  }),
  noLeaderContact: (who: LocalizedText) => ({
    en: `${who.en} has no contact with the leader.`,
    ko: `${asSubject(who)} 리더와 통신하지 못해요.`,
  }),
  founderNotStarted: (name: string, url: string) => ({
    en: `etcd member ${name} is listed at ${url}, but has not started.`,
    ko: `etcd 멤버 목록에 ${name}(${url}) 멤버가 있지만 아직 시작하지 않았어요.`,
  }),
  otherClusterId: (name: string, own: string, others: string) => ({
    en: `etcd member ${name} has the cluster ID ${own}, not ${others}.`,
    ko: `etcd ${name} 멤버의 클러스터 ID(${own})가 나머지 멤버의 ID(${others})와 달라요.`,
  }),
  foundedAnotherCluster: () => ({
    en: 'It has founded a cluster. Joining one takes `etcdctl member add`, an empty data folder and `--initial-cluster-state existing`.',
    ko: '새 클러스터를 만들었어요. 기존 클러스터에 들어가려면 `etcdctl member add`, 빈 데이터 폴더, `--initial-cluster-state existing` 플래그가 필요해요.',
  }),
  otherFoundingFlags: () => ({
    en: 'Its data folder was made with another token or member list.',
    ko: '데이터 폴더를 다른 토큰이나 멤버 목록으로 만들었어요.',
  }),
  noPeerConnection: (name: string, peer: string) => ({
    en: `etcd members ${name} and ${peer} cannot connect to each other.`,
    ko: `etcd ${name} 멤버와 ${peer} 멤버가 서로 연결하지 못해요.`,
  }),
  memberNotStarted: (name: string) => ({
    en: `etcd member ${name} was added, but has not started.`,
    ko: `etcd에 ${name} 멤버를 추가했지만 아직 시작하지 않았어요.`,
  }),
  memberRemoved: (name: string) => ({
    en: `etcd member ${name} was removed from the cluster.`,
    ko: `etcd 클러스터에서 ${name} 멤버가 제거됐어요.`,
  }),
  noSpace: () => ({
    en: 'etcd has exceeded its space quota, and its NOSPACE alarm blocks writes.',
    ko: 'etcd가 용량 쿼터를 넘어서 NOSPACE 알람이 쓰기를 막고 있어요.',
  }),
  alarmLasts: () => ({
    en: 'etcd has room again, but its NOSPACE alarm blocks writes until `etcdctl alarm disarm`.',
    ko: 'etcd에 다시 여유가 생겼지만, `etcdctl alarm disarm` 명령을 실행할 때까지 NOSPACE 알람이 쓰기를 막아요.',
  }),
  staleCache: (who: LocalizedText) =>
    stateEffect(buildCause('staleCache', { name: who }), {
      en: 'it misses changes until it is restarted',
      ko: '재시작할 때까지 변경을 놓쳐요',
    }),
  noEtcd: (who: LocalizedText, address: string) => ({
    en: `${who.en} cannot use etcd${address && ` at \`${address}\``}.`,
    ko: `${asSubject(who)} ${address && `\`${address}\` 주소의 `}etcd를 쓰지 못해요.`,
  }),
  noApi: () => ({
    en: 'kubectl fails, because no kube-apiserver works.',
    ko: '동작하는 kube-apiserver가 없어서 kubectl이 실패해요.',
  }),
  apiStarting: () => ({
    en: 'No kube-apiserver is ready yet.',
    ko: '아직 준비된 kube-apiserver가 없어요.',
  }),
  readOnly: () => ({
    en: 'Nothing in the cluster can be changed.',
    ko: '클러스터에서 아무것도 변경할 수 없어요.',
  }),
  rejectsClients: (who: LocalizedText) => ({
    en: `${who.en} runs, but its clients cannot get through.`,
    ko: `${asSubject(who)} 실행 중이지만 클라이언트의 요청이 통하지 않아요.`,
  }),
  noAccess: (who: LocalizedText) => ({
    en: `${who.en} cannot use the API server.`,
    ko: `${asSubject(who)} API 서버를 쓰지 못해요.`,
  }),
  cannotConnect: (who: LocalizedText, address: string) => ({
    en: `${who.en} cannot connect to the API server${address && ` at \`${address}\``}.`,
    ko: `${asSubject(who)} ${address && `\`${address}\` 주소의 `}API 서버에 연결하지 못해요.`,
  }),
  unauthorized: (who: LocalizedText) => ({
    en: `The API server does not accept the credentials of ${who.en}.`,
    ko: `API 서버가 ${who.ko}의 자격 증명을 받아들이지 않아요.`,
  }),
  forbidden: (who: LocalizedText, verb: string, resource: string) => ({
    en: `${who.en} is not allowed to ${verb} ${resource}.`,
    ko: `${who.ko}에 \`${verb} ${resource}\` 권한이 없어요.`,
  }),
  leaseRejected: (who: LocalizedText) => ({
    en: `The API server rejects the Lease of ${who.en}.`,
    ko: `API 서버가 ${who.ko}의 리스를 거부해요.`,
  }),
  exitsAsLeader: (who: LocalizedText) => ({
    en: `${who.en} exits whenever it becomes the leader.`,
    ko: `${asSubject(who)} 리더가 될 때마다 종료돼요.`,
  }),
  noPermission: (user: string, verb: string, resource: string) => ({
    en: `No role allows \`${user}\` to ${verb} ${resource}.`,
    ko: `\`${user}\` 사용자에게 \`${verb} ${resource}\` 권한을 주는 롤이 없어요.`,
  }),
  noReplica: (program: string) => ({
    en: `No ${program} works.`,
    ko: `동작하는 ${asSubject({ en: program, ko: program })} 없어요.`,
  }),
  awaitsLease: (program: string, holder: string) =>
    holder === ''
      ? {
          en: `No ${program} has become the leader yet.`,
          ko: `아직 리더가 된 ${asSubject({ en: program, ko: program })} 없어요.`,
        }
      : {
          en: `${program} waits for its Lease, which \`${holder}\` holds.`,
          ko: `${asSubject({ en: program, ko: program })} 리스를 기다려요. 지금 보유자: \`${holder}\``,
        },
  controllerOff: (name: string, manager = 'kube-controller-manager') => ({
    en: `${manager} does not run the \`${name}\`.`,
    ko: `${manager}에서 \`${name}\` 컨트롤러가 실행되지 않아요.`,
  }),
  controllerBehind: () => ({
    en: 'Its controller has yet to act.',
    ko: '컨트롤러가 아직 처리하지 않았어요.',
  }),
  kubeconfigInvalid: () => ({
    en: 'kubectl cannot load its kubeconfig.',
    ko: 'kubectl이 kubeconfig를 읽지 못해요.',
  }),
  kubeconfigExpired: () => ({
    en: "The certificate in kubectl's kubeconfig has expired.",
    ko: 'kubectl의 kubeconfig에 든 인증서가 만료됐어요.',
  }),
  kubeconfigMisdirected: (server: string) => ({
    en: `kubectl dials \`${server}\`, where no API server listens.`,
    ko: `kubectl이 API 서버가 없는 \`${server}\` 주소에 연결해요.`,
  }),
  commandFailed: (line: string) => ({
    en: `\`${line}\` failed.`,
    ko: `\`${line}\` 명령이 실패했어요.`,
  }),
  cloudOutage: () => ({
    en: "The cloud provider's API is down.",
    ko: '클라우드 공급자의 API에 장애가 났어요.',
  }),
  cloudDenies: (type: string) => ({
    en: `The cloud provider denies the cluster access to ${CLOUD_RESOURCES[type]?.en}.`,
    ko: `클라우드 공급자가 클러스터의 ${CLOUD_RESOURCES[type]?.ko} 접근을 거부해요.`,
  }),
  cloudQuota: (type: string, limit: number) => ({
    en: `The cloud's quota for ${CLOUD_RESOURCES[type]?.en} is ${limit}, and is used up.`,
    ko: `클라우드의 ${CLOUD_RESOURCES[type]?.ko} 쿼터(${limit}개)가 남아 있지 않아요.`,
  }),
  nodeNotReady: (node: string) => ({
    en: `Node ${node} is NotReady.`,
    ko: `${node} 노드가 NotReady 상태예요.`,
  }),
  nodeMissing: (node: string) => ({
    en: `The kubelet on ${node} runs, but has no Node object.`,
    ko: `${node}의 kubelet은 실행 중이지만 노드 오브젝트가 없어요.`,
  }),
  noNodeObjects: () => ({
    en: 'The kubelets run, but etcd holds no Node objects.',
    ko: 'kubelet은 실행 중이지만 etcd에 노드 오브젝트가 하나도 없어요.',
  }),
  nodeUninitialized: (node: string) => ({
    en: `The cloud has not set up node ${node}.`,
    ko: `클라우드가 ${node} 노드를 초기화하지 않았어요.`,
  }),
  noPodNetwork: (node: string) => ({
    en: `${node} has no network plugin.`,
    ko: `${node} 노드에 네트워크 플러그인이 없어요.`,
  }),
  notForwarding: (node: string) => ({
    en: `${node} does not forward packets, so its pods are cut off.`,
    ko: `${node} 머신이 패킷을 포워딩하지 않아서 파드의 통신이 끊겨요.`,
  }),
  pressure: (node: string, condition: string) => ({
    en: `Node ${node} reports ${condition}.`,
    ko: `${node} 노드가 ${condition} 상태예요.`,
  }),
};

const OBJECT_TEXTS = {
  workloadShort: (kind: string, name: string, ready: number, wanted: number) => ({
    en: `${kind} \`${name}\` has ${ready} of ${wanted} pods ready.`,
    ko: `${formatKoreanName(kind, name)}의 파드 ${wanted}개 중 ${ready}개가 준비됐어요.`,
  }),
  workloadStuck: (kind: string, name: string) => ({
    en: `${kind} \`${name}\` has not reached its desired state.`,
    ko: `${formatKoreanSubject(kind, name)} 의도한 상태에 이르지 못했어요.`,
  }),
  workloadUnstable: (kind: string, name: string) => ({
    en: `The pods of ${kind} \`${name}\` keep restarting.`,
    ko: `${formatKoreanName(kind, name)}의 파드가 계속 재시작돼요.`,
  }),
  paused: () => stateCause(buildCause('paused')),
  noNodes: () => ({ en: 'Its template selects no node.', ko: '템플릿에 맞는 노드가 없어요.' }),
  neverDue: () => ({ en: 'Its schedule is never due.', ko: '스케줄에 맞는 시각이 오지 않아요.' }),
  jobFailed: () => ({ en: 'The Job has failed.', ko: '잡이 실패했어요.' }),
  lostPodExited: (pod: string, container: string, code: number) => ({
    en: `Container \`${container}\` of its last pod, \`${pod}\`, exited with code ${code}.`,
    ko: `마지막 파드(\`${pod}\`)의 \`${container}\` 컨테이너가 종료됐어요(종료 코드 ${code}).`,
  }),
  lostInitExited: (pod: string, container: string, code: number) => ({
    en: `The init container \`${container}\` of its last pod, \`${pod}\`, exited with code ${code}.`,
    ko: `마지막 파드(\`${pod}\`)의 \`${container}\` 초기화 컨테이너가 종료됐어요(종료 코드 ${code}).`,
  }),
  lostPodNeverStarted: (pod: string) => ({
    en: `Its last pod, \`${pod}\`, never started.`,
    ko: `마지막 파드(\`${pod}\`)는 끝내 시작하지 못했어요.`,
  }),
  outdatedPod: (pod: string) => ({
    en: `It waits for \`${pod}\`, which has an earlier template and must be deleted.`,
    ko: `이전 템플릿으로 만든 \`${pod}\` 파드를 기다리고 있어요. 이 파드는 직접 지워야 해요.`,
  }),
  creationRejected: (kind: string, name: string) => ({
    en: `The API server rejects what ${kind} \`${name}\` creates.`,
    ko: `${formatKoreanSubject(kind, name)} 만드는 오브젝트를 API 서버가 거부해요.`,
  }),
  rejected: () => ({
    en: 'No policy object asks for this rejection.',
    ko: '이 거부를 요구하는 정책 오브젝트는 없어요.',
  }),
  policyRejects: (kind: string, name: string) => ({
    en: `${kind} \`${name}\` does not allow it.`,
    ko: `${formatKoreanSubject(kind, name)} 이 요청을 허용하지 않아요.`,
  }),
  webhookDown: (name: string) => ({
    en: `Webhook \`${name}\` cannot be called, so the requests that it checks fail.`,
    ko: `\`${name}\` 웹훅을 호출할 수 없어서 이 웹훅이 검사하는 요청이 실패해요.`,
  }),
  podStarting: (pod: string) => ({
    en: `Pod \`${pod}\` has not started yet.`,
    ko: `\`${pod}\` 파드가 아직 시작하지 않았어요.`,
  }),
  podStuck: (pod: string) => ({
    en: `Pod \`${pod}\` does not finish starting.`,
    ko: `\`${pod}\` 파드가 시작을 끝내지 못해요.`,
  }),
  podOnLostNode: (pod: string, node: string) => ({
    en: `Pod \`${pod}\` is bound to ${node}, which does not report on it.`,
    ko: `\`${pod}\` 파드가 배치된 ${node} 노드가 상태를 보고하지 않아요.`,
  }),
  podUnscheduled: (pod: string) => ({
    en: `No scheduler has bound pod \`${pod}\`.`,
    ko: `\`${pod}\` 파드를 바인딩한 스케줄러가 없어요.`,
  }),
  noSuchScheduler: (pod: string, scheduler: string) => ({
    en: `Pod \`${pod}\` asks for the scheduler \`${scheduler}\`, which does not run.`,
    ko: `\`${pod}\` 파드가 요구하는 \`${scheduler}\` 스케줄러가 실행 중이 아니에요.`,
  }),
  podFitsNowhere: (pod: string) => ({
    en: `The scheduler finds no node for pod \`${pod}\`.`,
    ko: `스케줄러가 \`${pod}\` 파드에 맞는 노드를 찾지 못해요.`,
  }),
  otherToleration: (toleration: string, node: string, taint: string) => ({
    en: `The pod tolerates \`${toleration}\`, but ${node} has the taint \`${taint}\`.`,
    ko: `파드의 톨러레이션은 \`${toleration}\`인데, ${node} 노드의 테인트는 \`${taint}\`예요.`,
  }),
  gated: (pod: string) =>
    stateEffect(buildCause('gated'), {
      en: `pod \`${pod}\` gets no node`,
      ko: `\`${pod}\` 파드가 노드를 배정받지 못해요`,
    }),
  readinessGate: (pod: string) =>
    stateEffect(buildCause('gateUnmet'), {
      en: `pod \`${pod}\` is not Ready`,
      ko: `\`${pod}\` 파드가 Ready가 되지 못해요`,
    }),
  podAwaitsClaim: (pod: string, claim: string) => ({
    en: `Pod \`${pod}\` waits for its claim \`${claim}\`.`,
    ko: `\`${pod}\` 파드가 \`${claim}\` 클레임을 기다려요.`,
  }),
  imageFails: (pod: string, image: string) => ({
    en: `The kubelet cannot get the image \`${image}\` for pod \`${pod}\`.`,
    ko: `kubelet이 \`${pod}\` 파드의 \`${image}\` 이미지를 가져오지 못해요.`,
  }),
  imageWouldFail: (image: string) => ({
    en: `Its image \`${image}\` cannot be pulled either.`,
    ko: `\`${image}\` 이미지도 가져올 수 없어요.`,
  }),
  configFails: (pod: string) => ({
    en: `The kubelet cannot create a container of pod \`${pod}\`.`,
    ko: `kubelet이 \`${pod}\` 파드의 컨테이너를 만들지 못해요.`,
  }),
  mountFails: (pod: string) => ({
    en: `A volume of pod \`${pod}\` is not mounted.`,
    ko: `\`${pod}\` 파드의 볼륨이 마운트되지 않았어요.`,
  }),
  volumeHeld: (claim: string, pod: string, node: string) =>
    stateEffect(buildCause('volumeAttached', { claim: asCode(claim), node }), {
      en: `no other node can attach it while pod \`${pod}\` runs`,
      ko: `\`${pod}\` 파드가 실행되는 동안 다른 노드에는 연결할 수 없어요`,
    }),
  rolloutKeepsPod: () => ({
    en: 'The rolling update keeps the old pod, which has the volume, until the new one is Ready. The strategy `Recreate` would stop it first.',
    ko: '롤링 업데이트는 새 파드가 Ready가 될 때까지 볼륨을 쓰는 이전 파드를 남겨 둬요. `Recreate` 전략은 이전 파드를 먼저 종료해요.',
  }),
  podProbeFails: (pod: string) => ({
    en: `Pod \`${pod}\` runs, but fails its probe.`,
    ko: `\`${pod}\` 파드는 실행 중이지만 프로브에 실패해요.`,
  }),
  killedByProbe: (pod: string) => ({
    en: `The kubelet keeps restarting pod \`${pod}\`, because its probe fails.`,
    ko: `프로브가 실패해서 kubelet이 \`${pod}\` 파드를 계속 재시작해요.`,
  }),
  outOfMemory: (pod: string) => ({
    en: `Pod \`${pod}\` runs out of memory, and is killed.`,
    ko: `\`${pod}\` 파드가 메모리 부족으로 강제 종료돼요.`,
  }),
  podCrashes: (pod: string, code: number) => ({
    en: `A container of pod \`${pod}\` exits with code ${code}.`,
    ko: `\`${pod}\` 파드의 컨테이너가 종료돼요(종료 코드 ${code}).`,
  }),
  initCrashes: (pod: string, container: string, code: number) => ({
    en: `The init container \`${container}\` of pod \`${pod}\` exits with code ${code}.`,
    ko: `\`${pod}\` 파드의 \`${container}\` 초기화 컨테이너가 종료돼요(종료 코드 ${code}).`,
  }),
  initOutOfMemory: (pod: string, container: string) => ({
    en: `The init container \`${container}\` of pod \`${pod}\` runs out of memory, and is killed.`,
    ko: `\`${pod}\` 파드의 \`${container}\` 초기화 컨테이너가 메모리 부족으로 강제 종료돼요.`,
  }),
  podFailed: (pod: string) => ({
    en: `Pod \`${pod}\` has failed.`,
    ko: `\`${pod}\` 파드가 실패했어요.`,
  }),
  objectMissing: (object: string) => ({
    en: `There is no \`${object}\`.`,
    ko: `\`${object}\` 오브젝트가 없어요.`,
  }),
  keyMissing: (objectKind: string, name: string, key: string) =>
    stateCause(buildCause('keyMissing', { objectKind, name: asCode(name), key: asCode(key) })),
  claimUnbound: (claim: string) => ({
    en: `PersistentVolumeClaim \`${claim}\` has no volume.`,
    ko: `\`${claim}\` 퍼시스턴트볼륨클레임에 볼륨이 없어요.`,
  }),
  claimInUse: (claim: string, pod: string) => ({
    en: `Claim \`${claim}\` is deleted, but stays while pod \`${pod}\` uses it.`,
    ko: `\`${claim}\` 클레임을 지웠지만 \`${pod}\` 파드가 쓰는 동안에는 남아 있어요.`,
  }),
  volumeInUse: (volume: string, claim: string) => ({
    en: `Volume \`${volume}\` is deleted, but its finalizer \`kubernetes.io/pv-protection\` keeps it while claim \`${claim}\` is bound to it.`,
    ko: `\`${volume}\` 볼륨은 삭제됐지만, \`${claim}\` 클레임이 바인딩되어 있는 동안 \`kubernetes.io/pv-protection\` 파이널라이저 때문에 남아 있어요.`,
  }),
  stillTerminating: (kind: string, name: string) => ({
    en: `${kind} \`${name}\` is still terminating.`,
    ko: `${formatKoreanSubject(kind, name)} 아직 종료 중이에요.`,
  }),
  heldByFinalizer: (kind: string, name: string, finalizer: string) =>
    stateEffect(buildCause('finalizerStays', { name: asCode(finalizer) }), {
      en: `the deleted ${kind} \`${name}\` stays`,
      ko: `삭제한 ${formatKoreanSubject(kind, name)} 남아 있어요`,
    }),
  serviceUnreachable: (name: string) => ({
    en: `Service \`${name}\` cannot be reached.`,
    ko: `\`${name}\` 서비스에 접근할 수 없어요.`,
  }),
  noEndpoints: (name: string) => ({
    en: `Service \`${name}\` has no ready endpoints.`,
    ko: `\`${name}\` 서비스에 준비된 엔드포인트가 없어요.`,
  }),
  endpointsStale: (name: string) => ({
    en: `The endpoints of Service \`${name}\` are out of date.`,
    ko: `\`${name}\` 서비스의 엔드포인트가 갱신되지 않았어요.`,
  }),
  selectsNothing: (selector: string, nearest = '') =>
    joinSentences(
      stateCause(buildCause('selectsNothing', { name: asCode(selector) })),
      nearest !== '' && {
        en: `The nearest has \`${nearest}\`.`,
        ko: `가장 비슷한 파드에는 \`${nearest}\` 레이블이 있어요.`,
      },
    ),
  backendRejected: (name: string, field: string) =>
    stateCause(
      field === ''
        ? buildCause('workloadRejected', { name })
        : buildCause('fieldRejected', { name, field: asCode(field) }),
    ),
  wrongTargetPort: (name: string, port: string) => ({
    en: `Service \`${name}\` forwards to port \`${port}\`, on which its pods do not listen.`,
    ko: `\`${name}\` 서비스가 파드가 열지 않은 \`${port}\` 포트로 요청을 보내요.`,
  }),
  unknownPortName: (name: string, port: string) => ({
    en: `Service \`${name}\` looks for a port named \`${port}\`, which none of its pods declares.`,
    ko: `\`${name}\` 서비스가 찾는 \`${port}\` 포트 이름을 선언한 파드가 없어요.`,
  }),
  foreignBalancer: (name: string, className: string) =>
    stateEffect(buildCause('foreignBalancer', { name: asCode(className) }), {
      en: `Service \`${name}\` has no external address`,
      ko: `\`${name}\` 서비스에 외부 주소가 없어요`,
    }),
  noAddress: (name: string) => ({
    en: `Service \`${name}\` has no external address.`,
    ko: `\`${name}\` 서비스에 외부 주소가 없어요.`,
  }),
  apiUnavailable: (name: string) => ({
    en: `APIService \`${name}\` is not available.`,
    ko: `\`${name}\` APIService를 사용할 수 없어요.`,
  }),
};

export const WHY_TEXTS = {
  ...PROCESS_TEXTS,
  ...CONTROL_PLANE_TEXTS,
  ...OBJECT_TEXTS,
  ...ORIGIN_TEXTS,
};
