/**
 * English and Korean texts for the diagram of a controller's reconcile loop: the loop's stages,
 * from reflector to worker, and the reasons why a reconcile can be delayed.
 */

import type { Obstacle } from '../../sim/cluster/inspection/controller-manager/loopDelays';

export type LoopPart = 'reflector' | 'fifo' | 'cache' | 'handler' | 'queue' | 'worker';
type PartText = readonly [name: string, job: string, why: string];

const en = {
  caption: 'A controller’s loop',
  parts: {
    reflector: [
      'Reflector',
      'Lists, then watches',
      'Each resource has a reflector. It lists once, then watches from the last resourceVersion that it saw. If the watch cannot resume, it lists again.',
    ],
    fifo: [
      'Change queue',
      'Keeps the order',
      'Changes wait here for the cache: in a DeltaFIFO, or since Kubernetes 1.33 in a RealFIFO. That wait is not simulated.',
    ],
    cache: [
      'Cache',
      'What the controller believes',
      'A reconcile reads this copy, which can be stale. The controllers of one process share it.',
    ],
    handler: [
      'Event handler',
      'Turns a change into a key',
      'The handler decides whether a change matters, and queues the key of the object or of its owner.',
    ],
    queue: [
      'Work queue',
      'Keys only, each once',
      'Each controller has its own queue. A key that failed comes back after a backoff, which grows with each failure.',
    ],
    worker: [
      'Reconcile',
      'Compares, then acts',
      'A worker takes one key, reads the cache and asks kube-apiserver for what is missing.',
    ],
  } satisfies Record<LoopPart, PartText>,
  obstacles: {
    stopped: 'kube-controller-manager not running',
    noLeader: 'waiting for the leader’s Lease',
    paused: 'kube-controller-manager paused',
    disabled: 'left out by --controllers',
    partitioned: 'cut off from kube-apiserver',
    listing: 'no watch until a list succeeds',
    backoff: 'backoff after a failed reconcile',
    stale: 'watch event not received yet',
    held: 'an earlier reconcile of this key still running',
    busy: 'no worker available',
  } satisfies Record<Obstacle['cause'], string>,
  heldUp: (cause: string) => `Held up: ${cause}`,
  late: (name: string, at: string, wait: string, causes: string) =>
    `The change to ${name} at ${at} waited ${wait}. Meanwhile: ${causes}`,
  informer: 'Informer',
  watches: (resources: string) => `This controller uses informers for ${resources}.`,
  truth: 'What is stored now',
  serverDown: 'Down. etcd still holds:',
  server: 'Controllers read and write only through kube-apiserver.',
  watch: 'list, then watch',
  undelivered: 'This change is stored, but has not reached the cache.',
  reflector: { watching: 'watching', listing: 'listing', waiting: 'no watch; will list again' },
  seenUpTo: (version: number) => `has seen version ${version}`,
  noWait: 'no wait is simulated',
  behind: (count: number) => `${count} behind`,
  desired: (count: number) => `${count} desired`,
  listed: (resource: string) => `list of ${resource}`,
  resync: 'resync, from the cache',
  last: (text: string) => `last: ${text}`,
  changes: (count: number) => `${count} changes`,
  adds: (key: string) => `adds ${key}`,
  dueIn: (wait: string) => `in ${wait}`,
  backoff: (wait: string) => `backoff of ${wait}`,
  planned: 'planned, not a failure',
  periodic: 'periodic pass',
  counts: (desired: number, cached: number) => `${desired} desired, ${cached} in the cache`,
  busy: (busy: number, workers: number) => `${busy} of ${workers} busy`,
  reads: 'reads',
  noCalls: 'no request',
  calls: 'The requests of this key’s latest reconcile.',
  failed: 'failed',
  empty: 'empty',
  idle: 'idle',
  switchOff: 'Restart without it',
  switchOn: 'Restart with it',
  hint: 'Reconcile opens the statechart.',
};

const ko: typeof en = {
  caption: '컨트롤러의 루프',
  parts: {
    reflector: [
      '리플렉터',
      '조회한 뒤 감시',
      '리소스마다 리플렉터가 있어요. 목록을 한 번 조회하고, 마지막으로 본 resourceVersion부터 감시해요. 감시를 이어 갈 수 없으면 다시 조회해요.',
    ],
    fifo: [
      '변경 큐',
      '변경 순서 유지',
      '변경은 캐시에 반영되기 전에 DeltaFIFO에서, 쿠버네티스 1.33부터는 RealFIFO에서 기다려요. 이 대기 시간은 시뮬레이션하지 않아요.',
    ],
    cache: [
      '캐시',
      '컨트롤러가 아는 상태',
      '조정은 이 사본을 읽는데, 오래된 값일 수 있어요. 한 프로세스의 컨트롤러들이 캐시를 함께 써요.',
    ],
    handler: [
      '이벤트 핸들러',
      '변경을 키로 변환',
      '핸들러는 처리할 변경인지 판단하고, 오브젝트나 그 소유자의 키를 큐에 넣어요.',
    ],
    queue: [
      '작업 큐',
      '키만 중복 없이 보관',
      '큐는 컨트롤러마다 따로 있어요. 실패한 키는 백오프 뒤에 돌아오고, 백오프는 실패할수록 길어져요.',
    ],
    worker: [
      '조정',
      '비교한 뒤 실행',
      '워커는 키를 하나 꺼내 캐시를 읽고, 필요한 변경을 kube-apiserver에 요청해요.',
    ],
  },
  obstacles: {
    stopped: 'kube-controller-manager 정지',
    noLeader: '리더 리스 대기',
    paused: 'kube-controller-manager 일시 정지',
    disabled: '--controllers에서 제외됨',
    partitioned: 'kube-apiserver와 연결 끊김',
    listing: '목록 조회에 성공할 때까지 감시 없음',
    backoff: '조정 실패 뒤 백오프',
    stale: '감시 이벤트 도착 전',
    held: '같은 키의 이전 조정이 진행 중',
    busy: '키를 꺼낼 워커 없음',
  },
  heldUp: (cause) => `지연 원인: ${cause}`,
  late: (name, at, wait, causes) =>
    `${at}의 ${name} 변경은 ${wait} 뒤에 처리됐어요. 그동안의 상황: ${causes}`,
  informer: '인포머',
  watches: (resources) => `이 컨트롤러가 인포머로 받는 리소스: ${resources}.`,
  truth: '지금 저장된 상태',
  serverDown: '정지. etcd에 남은 상태:',
  server: '컨트롤러는 kube-apiserver를 통해서만 읽고 써요.',
  watch: '조회 후 감시',
  undelivered: '저장됐지만 아직 캐시에 도착하지 않은 변경이에요.',
  reflector: { watching: '감시 중', listing: '목록 조회 중', waiting: '감시 끊김, 재조회 대기' },
  seenUpTo: (version) => `버전 ${version}까지 받음`,
  noWait: '대기 시간은 생략',
  behind: (count) => `${count}개 뒤처짐`,
  desired: (count) => `의도 ${count}개`,
  listed: (resource) => `${resource} 목록`,
  resync: '캐시에서 재동기화',
  last: (text) => `최근: ${text}`,
  changes: (count) => `변경 ${count}번`,
  adds: (key) => `${key} 키 추가`,
  dueIn: (wait) => `${wait} 뒤`,
  backoff: (wait) => `백오프 ${wait}`,
  planned: '실패가 아닌 예약',
  periodic: '주기적 점검',
  counts: (desired, cached) => `의도 ${desired}개, 캐시에 ${cached}개`,
  busy: (busy, workers) => `워커 ${busy}/${workers}`,
  reads: '읽기',
  noCalls: '요청 없음',
  calls: '이 키의 최근 조정에서 보낸 요청이에요.',
  failed: '실패',
  empty: '비어 있음',
  idle: '대기 중',
  switchOff: '끄고 다시 시작',
  switchOn: '켜고 다시 시작',
  hint: '조정을 누르면 상태도가 열려요.',
};

export const loopTexts = { en, ko };
export type LoopTexts = typeof en;
