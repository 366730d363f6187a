/** Glossary terms for scheduling. */

import type { GlossaryEntry } from './types';

export const SCHEDULER_TERMS: readonly GlossaryEntry[] = [
  {
    name: { en: 'scheduling queue', ko: '스케줄링 큐' },
    definition: {
      en: 'holds the pods that wait for a node, highest priority first.',
      ko: '노드를 기다리는 파드를 우선순위가 높은 순서로 담아 둬요.',
    },
    lesson: 'scheduling-queue',
  },
  {
    name: { en: 'feasible node', ko: '피지블 노드' },
    definition: {
      en: 'is a node that passes every filter for a pod.',
      ko: '모든 필터를 통과해서 그 파드를 실행할 수 있는 노드예요.',
    },
    lesson: 'feasible',
    aliases: ['실행 가능한 노드'],
  },
  {
    name: { en: 'filter', ko: '필터링' },
    definition: {
      en: 'rules out the nodes that cannot run a pod. Filtering comes before scoring.',
      ko: '파드를 실행할 수 없는 노드를 제외하는 단계예요. 스코어링보다 먼저 해요.',
    },
    lesson: 'feasible',
    aliases: ['filtering'],
    topic: 'scheduler',
  },
  {
    name: { en: 'score', ko: '스코어링' },
    definition: {
      en: 'ranks a feasible node. The node with the highest total gets the pod.',
      ko: '필터링을 통과한 노드에 점수를 매기는 단계예요. 총점이 가장 높은 노드가 선택돼요.',
    },
    lesson: 'score',
    aliases: ['scoring', '점수 매기기'],
    topic: 'scheduler',
  },
  {
    name: { en: 'binding', ko: '바인딩' },
    definition: {
      en: 'records the chosen node in the pod’s spec.nodeName.',
      ko: '선택한 노드를 파드의 spec.nodeName에 기록하는 일이에요.',
    },
    lesson: 'apply-journey',
    topic: 'scheduler',
  },
  {
    name: { en: 'request', ko: '요청량' },
    definition: {
      en: 'is the CPU or memory that the scheduler reserves for a container.',
      ko: '스케줄러가 컨테이너 몫으로 예약하는 CPU나 메모리의 양이에요.',
    },
    lesson: 'requests-limits',
    topic: 'scheduler',
  },
  {
    name: { en: 'limit', ko: 'limit' },
    definition: {
      en: 'caps what a container may use. The scheduler places pods by requests, not limits.',
      ko: '컨테이너 사용량의 상한이에요. 스케줄러는 limit이 아니라 요청량을 보고 배치해요.',
    },
    lesson: 'requests-limits',
    otherMeanings: /limits (?:how|the|what)/,
    topic: 'scheduler',
  },
  {
    name: { en: 'allocatable', ko: '할당 가능량' },
    definition: {
      en: 'is the part of a node’s capacity that pods can request.',
      ko: '노드 용량 중에서 파드가 요청할 수 있는 양이에요.',
    },
    lesson: 'requests-limits',
  },
  {
    name: { en: 'cordon', ko: '통제' },
    definition: {
      en: 'marks a node as unschedulable. Its running pods stay.',
      ko: '노드에 새 파드가 배치되지 않게 해요. 실행 중인 파드는 그대로 남아요.',
    },
    lesson: 'feasible',
    aliases: ['cordoned'],
  },
  {
    name: { en: 'nodeSelector', ko: 'nodeSelector' },
    definition: {
      en: 'restricts a pod to the nodes that have all the given labels.',
      ko: '지정한 레이블이 모두 있는 노드에만 파드를 배치하게 해요.',
    },
    lesson: 'node-selector',
  },
  {
    name: { en: 'node affinity', ko: '노드 어피니티' },
    definition: {
      en: 'requires nodes by their labels (requiredDuringSchedulingIgnoredDuringExecution), or prefers them (preferredDuringSchedulingIgnoredDuringExecution).',
      ko: '노드 레이블로 필수 조건(requiredDuringSchedulingIgnoredDuringExecution)이나 선호 조건(preferredDuringSchedulingIgnoredDuringExecution)을 정해요.',
    },
    lesson: 'affinity',
  },
  {
    name: { en: 'affinity', ko: '어피니티' },
    definition: {
      en: 'attracts a pod to certain nodes, or to where certain pods run.',
      ko: '파드를 특정 노드나 특정 파드 가까이에 배치하는 규칙이에요.',
    },
    lesson: 'near-data',
  },
  {
    name: { en: 'anti-affinity', ko: '안티어피니티' },
    definition: {
      en: 'keeps a pod out of the nodes or zones where certain pods run.',
      ko: '특정 파드가 있는 노드나 영역을 피해서 배치하는 규칙이에요.',
    },
    lesson: 'anti-affinity',
    aliases: ['안티-어피니티', '안티 어피니티'],
  },
  {
    name: { en: 'taint', ko: '테인트' },
    definition: {
      en: 'marks a node so that it repels the pods that do not tolerate it.',
      ko: '톨러레이션이 없는 파드를 밀어내도록 노드에 붙이는 표시예요.',
    },
    lesson: 'taints',
  },
  {
    name: { en: 'toleration', ko: '톨러레이션' },
    definition: {
      en: 'allows a pod on a node with a matching taint.',
      ko: '일치하는 테인트가 있는 노드에서도 파드가 실행될 수 있게 해요.',
    },
    lesson: 'taints',
  },
  {
    name: { en: 'zone', ko: '영역' },
    definition: {
      en: '(availability zone) is a group of machines that can fail together.',
      ko: '함께 장애가 날 수 있는 머신의 묶음(가용성 영역)이에요.',
    },
    lesson: 'near-data',
    aliases: ['availability zone', '가용성 영역'],
    topic: 'scheduler',
  },
  {
    name: { en: 'high availability', ko: '고가용성' },
    definition: {
      en: 'means that a service keeps running when a node or a zone fails.',
      ko: '노드나 영역에 장애가 나도 서비스가 계속 동작하는 성질이에요.',
    },
    lesson: 'zone-spread',
  },
  {
    name: { en: 'topology spread constraint', ko: '토폴로지 분배 제약 조건' },
    definition: {
      en: 'spreads matching pods evenly over zones or nodes.',
      ko: '파드를 여러 영역이나 노드에 고르게 나눠 배치하는 규칙이에요.',
    },
    lesson: 'zone-spread',
  },
  {
    name: { en: 'maxSkew', ko: 'maxSkew' },
    definition: {
      en: 'is the largest allowed difference in pod count between zones or other domains.',
      ko: '영역 같은 도메인 사이에 허용하는 파드 수의 최대 차이예요.',
    },
    lesson: 'zone-spread',
  },
  {
    name: { en: 'PriorityClass', ko: '프라이어리티클래스' },
    definition: {
      en: 'gives a name to a priority that pods can use.',
      ko: '파드에 지정할 우선순위 값에 이름을 붙여요.',
    },
    lesson: 'preemption',
  },
  {
    name: { en: 'preemption', ko: '선점' },
    definition: {
      en: 'evicts pods of lower priority so that a pending pod fits.',
      ko: '대기 중인 파드를 배치하려고 우선순위가 낮은 파드를 축출하는 일이에요.',
    },
    lesson: 'preemption',
    aliases: ['preempt'],
  },
  {
    name: { en: 'eviction', ko: '축출' },
    definition: {
      en: 'terminates a pod to remove it from its node.',
      ko: '실행 중인 파드를 종료해서 노드에서 내보내는 일이에요.',
    },
    lesson: 'taints',
    aliases: ['evicts', 'evicted'],
  },
  {
    name: { en: 'node-pressure eviction', ko: '노드 압박 축출' },
    definition: {
      en: 'is how the kubelet frees memory or disk space. Pods that use more than they request go first.',
      ko: 'kubelet이 메모리나 디스크를 확보하는 방법이에요. 요청량보다 많이 쓰는 파드부터 축출해요.',
    },
    lesson: 'node-pressure',
  },
  {
    name: { en: 'eviction threshold', ko: '축출 임계값' },
    definition: {
      en: 'is the amount of available memory or disk space below which the kubelet evicts pods.',
      ko: '남은 메모리나 디스크가 이 값보다 적어지면 kubelet이 파드를 축출해요.',
    },
    lesson: 'node-pressure',
  },
  {
    name: { en: 'MemoryPressure', ko: 'MemoryPressure' },
    definition: {
      en: 'is the condition of a node whose available memory has fallen below an eviction threshold.',
      ko: '남은 메모리가 축출 임계값보다 적어진 노드의 컨디션이에요.',
    },
    lesson: 'node-pressure',
  },
];
