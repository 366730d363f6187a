/** Glossary terms for running, exposing and troubleshooting applications. */

import type { GlossaryEntry } from './types';

export const WORKLOAD_TERMS: readonly GlossaryEntry[] = [
  {
    name: { en: 'CrashLoopBackOff', ko: 'CrashLoopBackOff' },
    definition: {
      en: 'marks a container that keeps exiting. The kubelet waits longer before each restart, up to five minutes. kubectl logs --previous shows why it exited.',
      ko: '컨테이너가 계속 종료되는 상태예요. kubelet은 재시작할 때마다 최대 5분까지 더 오래 기다려요. 원인은 kubectl logs --previous로 확인해요.',
    },
    lesson: 'zero-of-three',
  },
  {
    name: { en: 'ImagePullBackOff', ko: 'ImagePullBackOff' },
    definition: {
      en: 'marks a container whose image could not be pulled, often because of a wrong name or tag. The kubelet keeps retrying.',
      ko: '이미지를 가져오지 못한 상태예요. 이름이나 태그가 틀린 경우가 많고, kubelet이 계속 다시 시도해요.',
    },
    lesson: 'rollout',
  },
  {
    name: { en: 'OOMKilled', ko: 'OOMKilled' },
    definition: {
      en: 'marks a container that was killed for exceeding its memory limit. One that reaches its CPU limit is only throttled.',
      ko: '메모리 상한을 넘어 강제 종료된 컨테이너의 상태예요. CPU 상한에 닿으면 느려지기만 해요.',
    },
    lesson: 'requests-limits',
  },
  {
    name: { en: 'liveness probe', ko: '활성 프로브' },
    definition: {
      en: 'checks that a container still works. If it keeps failing, the kubelet restarts the container. A failing readiness probe only stops its traffic.',
      ko: '컨테이너가 아직 동작하는지 확인해요. 계속 실패하면 kubelet이 컨테이너를 재시작해요. 준비성 프로브가 실패하면 트래픽만 끊겨요.',
    },
    lesson: 'service-endpoints',
  },
  {
    name: { en: 'init container', ko: '초기화 컨테이너' },
    definition: {
      en: 'runs to completion before a pod’s other containers start.',
      ko: '파드의 다른 컨테이너가 시작하기 전에 끝까지 실행되는 컨테이너예요.',
    },
    lesson: 'apply-journey',
  },
  {
    name: { en: 'container runtime', ko: '컨테이너 런타임' },
    definition: {
      en: 'pulls images and runs containers when the kubelet asks, as containerd does.',
      ko: 'kubelet의 요청을 받아 이미지를 가져오고 컨테이너를 실행해요. containerd가 한 예예요.',
    },
    lesson: 'cluster-components',
  },
  {
    name: { en: 'rollback', ko: '롤백' },
    definition: {
      en: 'returns a Deployment to an earlier pod template: kubectl rollout undo scales the old ReplicaSet up again.',
      ko: '디플로이먼트를 이전 파드 템플릿으로 되돌려요. kubectl rollout undo가 이전 레플리카셋을 다시 늘려요.',
    },
    lesson: 'rollout',
    topic: 'controllers',
  },
  {
    name: { en: 'ClusterIP', ko: 'ClusterIP' },
    definition: {
      en: 'is the default type of Service. Its address can be reached only inside the cluster.',
      ko: '서비스의 기본 타입이에요. 클러스터 안에서만 그 주소에 접근할 수 있어요.',
    },
    lesson: 'service-endpoints',
  },
  {
    name: { en: 'NodePort', ko: 'NodePort' },
    definition: {
      en: 'is a type of Service that has a ClusterIP and also opens one port on every node, for clients outside the cluster.',
      ko: 'ClusterIP에 더해 모든 노드에 같은 포트를 열어 클러스터 외부에서 접근하게 하는 서비스 타입이에요.',
    },
    lesson: 'cloud-load-balancers',
  },
  {
    name: { en: 'Ingress', ko: '인그레스' },
    definition: {
      en: 'routes HTTP requests from outside to Services, by host and path. It needs an ingress controller, which Orrery does not simulate.',
      ko: '외부의 HTTP 요청을 호스트와 경로에 따라 서비스로 보내요. 인그레스 컨트롤러가 필요한데, Orrery는 이를 시뮬레이션하지 않아요.',
    },
    lesson: 'cloud-load-balancers',
  },
  {
    name: { en: 'Secret', ko: '시크릿' },
    definition: {
      en: 'holds passwords, tokens or keys. Its values are only base64-encoded: anyone who reads etcd sees them, unless encryption at rest is on.',
      ko: '비밀번호, 토큰, 키를 담아요. 값은 base64로 인코딩될 뿐이라, 저장 데이터 암호화를 켜지 않으면 etcd에서 그대로 읽혀요.',
    },
    lesson: 'etc-to-etcd',
    otherMeanings: /\bsecret/,
  },
  {
    name: { en: 'ClusterRole', ko: '클러스터롤' },
    definition: {
      en: 'lists permissions like a Role, but belongs to no namespace, so it can also cover nodes and other cluster-wide resources.',
      ko: '롤처럼 권한을 나열하지만 네임스페이스에 속하지 않아서, 노드 같은 클러스터 범위 리소스에도 쓸 수 있어요.',
    },
    lesson: 'rbac',
  },
  {
    name: { en: 'drain', ko: '드레인' },
    definition: {
      en: 'cordons a node and evicts its pods, as before maintenance.',
      ko: '점검 전처럼 노드에 새 파드가 배치되지 않게 하고 기존 파드를 축출해요.',
    },
    lesson: 'taints',
  },
  {
    name: { en: 'PodDisruptionBudget', ko: 'PodDisruptionBudget' },
    definition: {
      en: 'limits how many pods of an app a drain may evict at the same time. It does not protect against a node’s failure.',
      ko: '드레인이 한 앱의 파드를 동시에 몇 개까지 축출할 수 있는지 제한해요. 노드 장애는 막지 못해요.',
    },
    lesson: 'node-dies',
  },
  {
    name: { en: 'HorizontalPodAutoscaler', ko: 'HorizontalPodAutoscaler' },
    definition: {
      en: 'scales a workload’s replicas automatically, by a metric such as CPU use.',
      ko: 'CPU 사용량 같은 메트릭에 따라 워크로드의 레플리카 수를 자동으로 조절(오토스케일링)해요.',
    },
    lesson: 'reconcile-loop',
  },
  {
    name: { en: 'CustomResourceDefinition', ko: '커스텀리소스데피니션' },
    definition: {
      en: '(CRD) adds a kind of object to the API. An operator is a controller for such a kind.',
      ko: 'API에 새 오브젝트 종류를 추가해요(CRD). 그 종류를 다루는 컨트롤러가 오퍼레이터예요.',
    },
    lesson: 'custom-controller',
  },
];
