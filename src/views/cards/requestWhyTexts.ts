/** Why a request to a Service or a pod ended as it did. The Korean puts no particle after a name. */

import type { Lang, LocalizedText } from '../../i18n/text';
import type { ExplanationValues } from '../../sim/kube/contract/explanation';
import type { RequestSentence } from '../../sim/nodes/kube-proxy/queries';

type Sentences = Readonly<Record<RequestSentence, (v: ExplanationValues) => string>>;

function describeRoute(v: ExplanationValues): LocalizedText {
  if (v.service === '')
    return {
      en: `The request went straight to ${v.address}.`,
      ko: `요청이 ${v.address} 주소로 바로 갔어요.`,
    };
  if (v.target === '')
    return {
      en: `The request went to Service ${v.service}.`,
      ko: `요청이 ${v.service} 서비스로 갔어요.`,
    };
  return {
    en: `${v.node} picked ${v.target} from the endpoints that it knew for Service ${v.service}.`,
    ko: `${v.node} 노드가 알고 있던 ${v.service} 서비스의 엔드포인트 중에서 ${v.target} 쪽을 골랐어요.`,
  };
}

const en: Sentences = {
  'request/open': (v) => `${describeRoute(v).en} The client is waiting for a response.`,
  'request/answered': (v) =>
    `${describeRoute(v).en} ${v.status === 0 ? 'The connection was accepted.' : `The response was ${v.status}.`}`,
  'request/serverError': (v) =>
    `${describeRoute(v).en} The program responded with error ${v.status}.`,
  'request/callFailed': (v) =>
    `${describeRoute(v).en} The program needs ${v.called} for each request. That call failed, so it responded with ${v.status}.`,
  'request/overloaded': (v) =>
    `${describeRoute(v).en} The pod gets more requests than it has CPU for, so it did not respond in time. Add replicas, or raise its CPU limit.`,
  'request/noEndpoints': (v) =>
    `${v.node} knows no ready endpoint of Service ${v.service}, so it rejects the connection. Check that the selector matches the pods’ labels, that the pods are ready, and that a named targetPort exists.`,
  'request/noLocalEndpoints': (v) =>
    `The traffic policy of Service ${v.service} is Local, and the node has none of its endpoints. The packets are dropped.`,
  'request/noSuchPort': (v) =>
    `${v.address} is the address of Service ${v.service}, but not one of its ports. No rule matches, so the client waits in vain.`,
  'request/noSuchName': (v) => `Cluster DNS has no record for ${v.address}.`,
  'request/noSuchAddress': (v) =>
    `No pod has the address that ${v.address} leads to, so the client waits in vain.`,
  'request/noRoute': (v) =>
    `${v.address} leads to another node, and a route is missing there or back, so the client waits in vain. Apply a pod network, or add routes with ip route add.`,
  'request/notListening': (v) =>
    `${describeRoute(v).en} Nothing listens on port ${v.port} there. Either ${v.service === '' ? 'the port' : 'targetPort'} is wrong, or the program has not started yet or has already exited.`,
  'request/hostOff': (v) =>
    v.service === '' || v.target === ''
      ? `The host behind ${v.address} is not running, so the client waits in vain.`
      : `${describeRoute(v).en} But ${v.targetNode} is not running. Its pods stay endpoints until the control plane marks them not ready.`,
  'request/noNameServer': (v) =>
    `No name server answered, so the client has no address for ${v.address}. Check that CoreDNS has a ready pod that ${v.node} can reach.`,
  'request/cut': (v) =>
    `The link from ${v.from} to ${v.to} is cut. A connection to ${v.address} needs it, so the client waits in vain.`,
  'request/notForwarding': (v) =>
    `IP forwarding is off on ${v.machine}, so no packet passes between its pods and other hosts. Set net.ipv4.ip_forward to 1.`,
  'request/notAdmitted': (v) =>
    `The client’s address is not in the loadBalancerSourceRanges of Service ${v.service}. The packets are dropped.`,
  'request/noBackends': (v) =>
    `No API server runs behind the load balancer at ${v.address}, so it rejects the connection.`,
  'request/noResponse': (v) =>
    `${describeRoute(v).en} No response came in time: the network is cut, the program hangs, or the pod is gone.`,
  'request/notSimulated': (v) => `What is behind ${v.address} is not simulated.`,
};

const ko: Sentences = {
  'request/open': (v) => `${describeRoute(v).ko} 클라이언트는 응답을 기다리고 있어요.`,
  'request/answered': (v) =>
    `${describeRoute(v).ko} ${v.status === 0 ? '연결이 수락됐어요.' : `${v.status} 응답이 왔어요.`}`,
  'request/serverError': (v) => `${describeRoute(v).ko} 프로그램이 ${v.status} 오류로 응답했어요.`,
  'request/callFailed': (v) =>
    `${describeRoute(v).ko} 프로그램은 요청마다 ${v.called} 호출이 필요해요. 그 호출이 실패해서 ${v.status} 오류로 응답했어요.`,
  'request/overloaded': (v) =>
    `${describeRoute(v).ko} 파드가 CPU로 감당할 수 있는 것보다 많은 요청을 받아서 제때 응답하지 못했어요. 레플리카를 늘리거나 CPU limit을 올리세요.`,
  'request/noEndpoints': (v) =>
    `${v.node} 노드가 아는 ${v.service} 서비스의 준비된 엔드포인트가 없어서 연결을 거부해요. 셀렉터가 파드의 레이블과 맞는지, 파드가 준비됐는지, 이름으로 적은 targetPort가 있는지 확인하세요.`,
  'request/noLocalEndpoints': (v) =>
    `${v.service} 서비스의 트래픽 정책이 Local인데 이 노드에는 엔드포인트가 없어요. 패킷은 버려져요.`,
  'request/noSuchPort': (v) =>
    `${v.address} 주소는 ${v.service} 서비스의 것이지만 그런 포트는 없어요. 맞는 규칙이 없어서 클라이언트는 응답을 받지 못해요.`,
  'request/noSuchName': (v) => `클러스터 DNS에 ${v.address} 레코드가 없어요.`,
  'request/noSuchAddress': (v) =>
    `${v.address} 요청이 향하는 주소를 가진 파드가 없어서 클라이언트는 응답을 받지 못해요.`,
  'request/noRoute': (v) =>
    `${v.address} 요청은 다른 노드로 가는데, 가는 경로나 돌아오는 경로가 없어서 클라이언트는 응답을 받지 못해요. 파드 네트워크를 적용하거나 ip route add 명령으로 경로를 추가하세요.`,
  'request/notListening': (v) =>
    `${describeRoute(v).ko} 그곳의 ${v.port}번 포트에서 기다리는 프로그램이 없어요. ${v.service === '' ? '포트가' : 'targetPort가'} 틀렸거나, 프로그램이 아직 시작하지 않았거나 이미 종료됐어요.`,
  'request/hostOff': (v) =>
    v.service === '' || v.target === ''
      ? `${v.address} 주소의 호스트가 멈춰 있어서 클라이언트는 응답을 받지 못해요.`
      : `${describeRoute(v).ko} 그런데 ${v.targetNode} 노드가 멈춰 있어요. 그 노드의 파드는 컨트롤 플레인이 준비되지 않았다고 표시할 때까지 엔드포인트로 남아요.`,
  'request/noNameServer': (v) =>
    `응답하는 네임서버가 없어서 클라이언트가 ${v.address} 이름을 주소로 바꾸지 못했어요. ${v.node} 노드에서 접속할 수 있는 CoreDNS 파드가 준비되어 있는지 확인해 보세요.`,
  'request/cut': (v) =>
    `${v.from} → ${v.to} 방향의 네트워크가 끊겨 있어요. ${v.address} 주소에 접속하려면 이 경로가 필요해서 클라이언트는 응답을 받지 못해요.`,
  'request/notForwarding': (v) =>
    `${v.machine} 노드의 IP 포워딩이 꺼져 있어서 이 노드의 파드와 다른 호스트 사이에 패킷이 오가지 못해요. net.ipv4.ip_forward 값을 1로 설정해 보세요.`,
  'request/notAdmitted': (v) =>
    `클라이언트 주소가 ${v.service} 서비스의 loadBalancerSourceRanges에 없어서 패킷이 버려져요.`,
  'request/noBackends': (v) =>
    `${v.address} 로드밸런서 뒤에 실행 중인 API 서버가 없어서 연결이 거부돼요.`,
  'request/noResponse': (v) =>
    `${describeRoute(v).ko} 제시간에 응답이 오지 않았어요. 네트워크가 끊겼거나, 프로그램이 멈췄거나, 파드가 사라졌어요.`,
  'request/notSimulated': (v) => `${v.address} 주소 너머는 시뮬레이션하지 않아요.`,
};

export const requestWhyTexts: Readonly<Record<Lang, Sentences>> = { en, ko };
