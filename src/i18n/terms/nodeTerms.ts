/** Glossary terms for control plane nodes. */

import type { GlossaryEntry } from './types';

export const NODE_TERMS: readonly GlossaryEntry[] = [
  {
    name: { en: 'static pod', ko: '스태틱 파드' },
    definition: {
      en: 'is started by a kubelet from a file on its node, with no need for the API server. The control plane’s components run this way.',
      ko: 'kubelet이 API 서버 없이 자기 노드의 파일을 읽어 실행하는 파드예요. 컨트롤 플레인 컴포넌트가 이렇게 실행돼요.',
    },
    lesson: 'static-pods',
  },
  {
    name: { en: 'mirror pod', ko: '미러 파드' },
    definition: {
      en: 'shows a static pod in the API. Deleting it does not stop the container.',
      ko: '스태틱 파드를 API에 보여 주는 오브젝트예요. 삭제해도 컨테이너는 멈추지 않아요.',
    },
    lesson: 'static-pods',
  },
  {
    name: { en: 'kubeadm', ko: 'kubeadm' },
    definition: {
      en: 'sets up and upgrades a cluster: it writes the certificates, kubeconfigs and static pod manifests.',
      ko: '클러스터를 설치하고 업그레이드하는 도구예요. 인증서, kubeconfig, 스태틱 파드 매니페스트를 만들어요.',
    },
    lesson: 'static-pods',
  },
  {
    name: { en: 'kubeconfig', ko: 'kubeconfig' },
    definition: {
      en: 'is a file with the API server’s address, its CA and a client’s credentials.',
      ko: 'API 서버의 주소와 CA, 클라이언트의 자격 증명을 담은 파일이에요.',
    },
    lesson: 'certificates',
  },
  {
    name: { en: 'crictl', ko: 'crictl' },
    definition: {
      en: 'asks a node’s container runtime for containers and logs, so it works while the API server is down.',
      ko: '노드의 컨테이너 런타임에서 컨테이너와 로그를 조회해요. API 서버가 멈춰도 동작해요.',
    },
    lesson: 'static-pods',
  },
  {
    name: { en: 'certificate authority', ko: '인증 기관' },
    definition: {
      en: 'signs certificates. A program that trusts its own certificate accepts all that it has signed.',
      ko: '인증서에 서명해요. 인증 기관을 신뢰하는 프로그램은 그 기관이 서명한 인증서를 받아들여요.',
    },
    lesson: 'certificates',
  },
  {
    name: { en: 'serving certificate', ko: '서버 인증서' },
    definition: {
      en: 'proves a server’s name to its clients, which reject it once it has expired.',
      ko: '서버의 이름을 클라이언트에게 증명해요. 만료되면 클라이언트가 연결을 거부해요.',
    },
    lesson: 'certificates',
  },
  {
    name: { en: 'client certificate', ko: '클라이언트 인증서' },
    definition: {
      en: 'tells a server who is calling. Its common name is the user, and its organizations are the groups.',
      ko: '요청한 주체를 서버에 증명해요. CN은 사용자 이름, O는 그룹이 돼요.',
    },
    lesson: 'certificates',
  },
  {
    name: { en: 'certificate rotation', ko: '인증서 로테이션' },
    definition: {
      en: 'replaces a certificate before it expires. The kubelet does this for its own client certificate.',
      ko: '인증서를 만료 전에 교체하는 일이에요. kubelet은 자신의 클라이언트 인증서를 스스로 교체해요.',
    },
    lesson: 'certificates',
  },
  {
    name: { en: 'version skew', ko: '버전 차이' },
    definition: {
      en: 'is the difference between the releases of components. No kubelet may be newer than the API server.',
      ko: '컴포넌트 사이의 릴리스 차이예요. kubelet은 API 서버보다 새 버전일 수 없어요.',
    },
    lesson: 'upgrades',
  },
  {
    name: { en: 'stacked etcd', ko: '중첩된 etcd' },
    definition: {
      en: 'runs one etcd member on each control plane node, so a lost node is also a lost member.',
      ko: '컨트롤 플레인 노드마다 etcd 멤버를 하나씩 실행하는 구성이에요. 노드를 잃으면 멤버도 잃어요.',
    },
    lesson: 'high-availability',
  },
  {
    name: { en: 'external etcd', ko: '외부 etcd' },
    definition: {
      en: 'runs the etcd members on machines of their own, apart from the control plane nodes.',
      ko: 'etcd 멤버를 컨트롤 플레인 노드와 분리된 머신에서 실행하는 구성이에요.',
    },
    lesson: 'high-availability',
  },
];
