/** English and Korean texts for the levels (games) in which the student plays a controller. */

const formatPods = (count: number) => (count === 1 ? '1 pod' : `${count} pods`);

const en = {
  you: (name: string) => `You: ${name}`,
  differs: (yours: string, theirs: string) =>
    `You chose “${yours}”, and the controller “${theirs}”.`,

  newestEvent: 'The newest event',
  noEvent: 'None: you have just restarted',
  eventLabel: 'Any number of events puts the ReplicaSet in your work queue only once.',
  youSeeCache: 'You see the cluster only through your cache.',
  desired: 'Desired state',
  podsInCache: 'Pods in your cache',
  podsInCluster: 'Pods that exist',
  controllersCache: 'Pods in the controller’s cache',
  noCache: 'The controller is down, and has no cache',
  missing: 'missing',
  surplus: 'too many',
  wants: (count: number) => `The ReplicaSet asks for ${formatPods(count)}.`,
  restarted: 'You were down for a while, and have filled your cache again. What do you do?',
  podEvent: (isDeletion: boolean): string =>
    isDeletion ? 'A pod was deleted. What do you do?' : 'There is news of a pod. What do you do?',
  podTerminating: 'A pod is being deleted. What do you do?',
  setEvent: 'The ReplicaSet has changed. What do you do?',
  change(count: number): string {
    if (count === 0) return 'Do nothing';
    return count > 0 ? `Create ${formatPods(count)}` : `Delete ${formatPods(-count)}`;
  },
  comparedCounts: (wanted: number, cached: number) =>
    `It compared \`replicas: ${wanted}\` with the ${formatPods(cached)} in its cache, and ignored the event.`,
  awaitedOwnWrites: (count: number) =>
    `Its cache did not show ${count} of its own writes yet, so it did not trust the count.`,
  counted: (count: number, wanted: number) =>
    `The ReplicaSet asks for ${formatPods(wanted)}, and has ${count}.`,
  cacheShows: (count: number) => `The controller’s cache shows ${count}.`,
  podsOf: (count: number, wanted: number) => `${formatPods(count)} for ${wanted} replicas`,

  youSeeCounts: 'You see how many pods each ReplicaSet asks for, and how many of them are ready.',
  oldSet: 'Old ReplicaSet',
  newSet: 'New ReplicaSet',
  ready: 'ready',
  notReady: 'not ready',
  serves: 'serving',
  noServingPod: 'no pod',
  onlyReadyServe: 'Only a ready pod gets requests.',
  capacity: (ready: number, total: number) => `${ready} of ${formatPods(total)} ready`,
  rollingOut: (image: string) => `You are rolling out \`${image}\`. What is your next step?`,
  rolloutMoves: { 'shrink-old': 'Remove an old pod', 'grow-new': 'Add a new pod', wait: 'Wait' },
  limits: (total: number, maxPods: number, ready: number, minReady: number) =>
    `There were ${formatPods(total)}, and \`maxSurge\` allows ${maxPods}. Of these, ${ready} were ready, and \`maxUnavailable\` requires ${minReady}.`,
  serving: (ready: number, wanted: number, total: number) =>
    `${ready} of ${formatPods(total)} can serve requests, and you need ${wanted}.`,

  youSeeNode: 'You see the Node object, and what the provider tells you.',
  cloud: 'The cloud',
  unseen: 'You cannot see the machine.',
  notAsked: 'You have not asked.',
  machines: 'Machines',
  nodes: 'Node objects',
  machineStates: {
    unborn: 'not created',
    running: 'running',
    shutdown: 'stopped',
    deleted: 'deleted',
  },
  askAboutSilentNode: (node: string) =>
    `\`${node}\` has stopped sending heartbeats. What do you do?`,
  askAfterReply: (node: string) => `The provider has replied about \`${node}\`. What do you do?`,
  nodeMoves: { delete: 'Delete the Node', ask: 'Ask the provider', keep: 'Keep the Node' },
  nodeReasons: {
    unasked: 'A Node’s status does not say whether its machine exists.',
    failed: 'The call had failed, and an error says nothing about the machine.',
    exists: 'The provider had said that the machine exists.',
    gone: 'The provider had said that the machine does not exist.',
  },
  lostNode: (node: string) => `The machine \`${node}\` exists, but its Node is deleted.`,
  staleNode: (node: string) => `The machine \`${node}\` is gone, but its Node is still there.`,
  nodesMatch: 'Every machine has its Node, and every Node its machine.',
  matching: (count: number, total: number) => `${count} of ${total} match`,
};

const ko: typeof en = {
  you: (name) => `나: ${name}`,
  differs: (yours, theirs) => `내 선택은 “${yours}”, 컨트롤러의 선택은 “${theirs}”였어요.`,

  newestEvent: '가장 최근 이벤트',
  noEvent: '없음: 방금 재시작했어요',
  eventLabel: '이벤트가 여러 개 와도 레플리카셋은 워크 큐에 한 번만 들어가요.',
  youSeeCache: '클러스터는 캐시를 통해서만 볼 수 있어요.',
  desired: '의도한 상태',
  podsInCache: '내 캐시에 있는 파드',
  podsInCluster: '실제로 있는 파드',
  controllersCache: '컨트롤러의 캐시에 있는 파드',
  noCache: '컨트롤러가 멈춰서 캐시가 없어요',
  missing: '부족',
  surplus: '초과',
  wants: (count) => `레플리카셋은 파드 ${count}개를 요구해요.`,
  restarted: '한동안 멈춰 있다가 캐시를 다시 채웠어요. 어떻게 할까요?',
  podEvent: (isDeletion) =>
    isDeletion ? '파드가 삭제됐어요. 어떻게 할까요?' : '파드 이벤트가 왔어요. 어떻게 할까요?',
  podTerminating: '파드가 삭제되는 중이에요. 어떻게 할까요?',
  setEvent: '레플리카셋이 바뀌었어요. 어떻게 할까요?',
  change(count) {
    if (count === 0) return '그대로 두기';
    return count > 0 ? `파드 ${count}개 만들기` : `파드 ${-count}개 지우기`;
  },
  comparedCounts: (wanted, cached) =>
    `컨트롤러는 이벤트를 보지 않고, \`replicas: ${wanted}\` 값을 캐시의 파드 ${cached}개와 비교했어요.`,
  awaitedOwnWrites: (count) =>
    `자신이 보낸 쓰기 ${count}건이 아직 캐시에 없어서 캐시의 개수를 믿지 않았어요.`,
  counted: (count, wanted) =>
    `레플리카셋은 파드 ${wanted}개를 요구하고, 실제로는 ${count}개가 있어요.`,
  cacheShows: (count) => `컨트롤러의 캐시에는 ${count}개가 보여요.`,
  podsOf: (count, wanted) => `레플리카 ${wanted}개에 파드 ${count}개`,

  youSeeCounts: '레플리카셋마다 파드를 몇 개 요구하고 그중 몇 개가 준비됐는지 보여요.',
  oldSet: '이전 레플리카셋',
  newSet: '새 레플리카셋',
  ready: '준비됨',
  notReady: '준비 안 됨',
  serves: '요청 처리 중',
  noServingPod: '파드 없음',
  onlyReadyServe: '준비된 파드만 요청을 받아요.',
  capacity: (ready, total) => `파드 ${total}개 중 ${ready}개 준비됨`,
  rollingOut: (image) => `\`${image}\` 버전을 롤아웃하고 있어요. 다음 단계는 무엇인가요?`,
  rolloutMoves: {
    'shrink-old': '이전 파드 줄이기',
    'grow-new': '새 파드 늘리기',
    wait: '기다리기',
  },
  limits: (total, maxPods, ready, minReady) =>
    `파드는 ${total}개였고 \`maxSurge\` 설정은 ${maxPods}개까지 허용해요. 준비된 파드는 ${ready}개였고 \`maxUnavailable\` 설정은 ${minReady}개 이상을 요구해요.`,
  serving: (ready, wanted, total) =>
    `필요한 파드 ${wanted}개 중 ${ready}개가 요청을 처리해요. 파드는 모두 ${total}개예요.`,

  youSeeNode: '노드 오브젝트와 클라우드 공급자의 응답만 볼 수 있어요.',
  cloud: '클라우드',
  unseen: '머신은 직접 볼 수 없어요.',
  notAsked: '아직 묻지 않았어요.',
  machines: '머신',
  nodes: '노드 오브젝트',
  machineStates: { unborn: '생성 전', running: '실행 중', shutdown: '중지됨', deleted: '삭제됨' },
  askAboutSilentNode: (node) => `\`${node}\` 노드의 하트비트가 끊겼어요. 어떻게 할까요?`,
  askAfterReply: (node) => `공급자가 \`${node}\` 머신에 대해 응답했어요. 어떻게 할까요?`,
  nodeMoves: { delete: '노드 삭제하기', ask: '공급자에게 묻기', keep: '노드 유지하기' },
  nodeReasons: {
    unasked: '노드의 상태만으로는 머신이 있는지 알 수 없어요.',
    failed: '호출이 실패했고, 오류는 머신에 대해 아무것도 알려 주지 않아요.',
    exists: '공급자가 머신이 있다고 응답했어요.',
    gone: '공급자가 머신이 없다고 응답했어요.',
  },
  lostNode: (node) => `\`${node}\` 머신은 있는데 노드가 삭제됐어요.`,
  staleNode: (node) => `\`${node}\` 머신은 사라졌는데 노드가 남아 있어요.`,
  nodesMatch: '모든 머신에 노드가 있고, 모든 노드에 머신이 있어요.',
  matching: (count, total) => `${total}개 중 ${count}개 일치`,
};

export const controllerLevelTexts = { en, ko };
