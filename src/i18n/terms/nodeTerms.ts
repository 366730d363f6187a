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
    lesson: 'static-pods',
  },
  {
    name: { en: 'crictl', ko: 'crictl' },
    definition: {
      en: 'asks a node’s container runtime for containers and logs, so it works while the API server is down.',
      ko: '노드의 컨테이너 런타임에서 컨테이너와 로그를 조회해요. API 서버가 멈춰도 동작해요.',
    },
    lesson: 'static-pods',
  },
];
