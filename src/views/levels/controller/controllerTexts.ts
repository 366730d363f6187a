/** English and Korean texts for the levels in which the student plays a controller. */

const formatPods = (count: number) => (count === 1 ? '1 pod' : `${count} pods`);

const en = {
  differs: (yours: string, theirs: string) =>
    `You chose “${yours}”, and the controller “${theirs}”.`,

  you: (controller: string) => [`You: ${controller} controller`, 'You: controller'],
  youAreDown: 'You are down',
  seeCache: ['you see only your cache', 'only your cache'],
  seeCounts: ['you see only counts', 'only counts'],
  seeNothing: 'you see nothing',
  serverJob: 'Every change goes through it.',
  allRun: (count: number) => (count === 1 ? '1 pod runs.' : `${count} pods run.`),
  later: 'Later…',
  tooMany: 'There are too many pods.',
  tooFew: 'There are too few pods.',
  quickRestart: 'By default, you would be down at least 15 seconds longer than here.',
  serverLabel: 'The API server stores your changes, and sends you news of all changes.',
  wanted: (count: number) => `Wanted: ${count}`,
  changedCounts: (wants: number, before: number, has: number) =>
    `wants ${wants} (was ${before}), has ${has}`,
  youChange(count: number): string {
    if (count === 0) return 'You wait.';
    return `You ${count > 0 ? 'create' : 'delete'} ${Math.abs(count)}.`;
  },
  add: (count: number) => `Add ${count}`,
  remove: (count: number) => `Delete ${count}`,
  deletePod: (pod: string) => `Delete ${pod}`,
  waiting: 'waiting',
  cacheLags: 'your cache is behind',
  noMessage: 'no message',
  podNews: {
    created: (pod: string) => `created: ${pod}`,
    deleted: (pod: string) => `deleted: ${pod}`,
  },
  onTheirWay: 'on their way to you',
  unseenLabel: 'The API server has stored this pod, but your cache does not show it yet.',
  miscount: (count: number, surplus: number) =>
    `${formatPods(count)}: ${Math.abs(surplus)} too ${surplus > 0 ? 'many' : 'few'}`,
  countTurns: {
    deleted: 'A pod was deleted.',
    created: 'Your new pods have arrived.',
    scaled: 'The wanted number has changed.',
    restarted: 'You are back, with no message.',
  },
  stillSees: (count: number) => `You look again, and your cache shows ${formatPods(count)}.`,
  keepCount: 'Keep as many pods as wanted.',
  crashed: 'You crash, and miss every message.',
  eventLabel: 'Any number of events puts the ReplicaSet in your work queue only once.',
  youSeeCache: 'You see the cluster only through your cache.',
  change(count: number): string {
    if (count === 0) return 'Do nothing';
    return count > 0 ? `Create ${formatPods(count)}` : `Delete ${formatPods(-count)}`;
  },
  comparedCounts: (wanted: number, cached: number) =>
    `It compared \`replicas: ${wanted}\` with the ${formatPods(cached)} in its cache, and ignored the event.`,
  awaitedOwnWrites: (count: number) =>
    `Its cache did not show ${count} of its own writes yet, so it did not trust the count.`,
  podsOf: (count: number, wanted: number) => `${formatPods(count)} for ${wanted} replicas`,

  shortRolloutMoves: { 'shrink-old': 'Remove 1 old', 'grow-new': 'Add 1 new', wait: 'Wait' },
  notReplaced: (image: string) => `${image} not replaced`,
  readyOf: (ready: number, needed: number) => `${ready} ready, ${needed} needed`,
  totalOf: (total: number, limit: number) => `${formatPods(total)}, at most ${limit}`,
  rollingOut: (image: string) =>
    `Replace the old pods with \`${image}\`, and keep the users served.`,
  rolloutProgress: (ready: number, old: number) =>
    `The new version has ${formatPods(ready)} ready, and the old one still has ${old}. What is safe now?`,
  youRoll: {
    'shrink-old': 'You ask for one old pod fewer.',
    'grow-new': 'You ask for one more new pod.',
    wait: 'You wait.',
  },
  released: (image: string) => `The next release arrives: \`${image}\`.`,
  becameReady: 'The new pod is ready, and gets requests.',
  stalled: (image: string) => `\`${image}\` is not ready, so the old pods keep serving.`,
  serving: (ready: number, wanted: number, total: number) =>
    `${ready} of ${formatPods(total)} can serve requests, and you need ${wanted}.`,
  youSeeCounts: 'You see how many pods each ReplicaSet asks for, and how many of them are ready.',
  ready: 'ready',
  notReady: 'not ready',
  onlyReadyServe: 'Only a ready pod gets requests.',
  capacity: (ready: number, total: number) => `${ready} of ${formatPods(total)} ready`,
  rolloutMoves: { 'shrink-old': 'Remove an old pod', 'grow-new': 'Add a new pod', wait: 'Wait' },
  limits: (total: number, maxPods: number, ready: number, minReady: number) =>
    `There were ${formatPods(total)}, and \`maxSurge\` allows ${maxPods}. Of these, ${ready} were ready, and \`maxUnavailable\` requires ${minReady}.`,

  youWatchNodes: 'You: cloud-controller-manager',
  heartbeats: 'heartbeats',
  silent: 'silent',
  delete: 'Delete',
  keep: 'Keep',
  kept: 'kept',
  exists: 'exists',
  unknownPods: 'pods unknown',
  question: 'Still there?',
  replies: { exists: 'It exists', gone: 'It is gone', failed: 'Error' },
  twice: (pod: string) => `${pod} twice`,
  runsTwice: (pod: string) => `${pod} now runs on two machines.`,
  runsNowhere: 'runs nothing',
  youDecide: {
    delete: (node: string) => `You delete the Node \`${node}\`.`,
    ask: (node: string) => `You ask the cloud about \`${node}\`.`,
    keep: (node: string) => `You keep the Node \`${node}\`.`,
  },
  nodeMoves: { delete: 'Delete the Node', ask: 'Ask the cloud', keep: 'Keep the Node' },
  nodeTurns: {
    unasked: (node: string) =>
      `\`${node}\` has gone silent. If you delete its Node, its pods start again elsewhere.`,
    exists: (node: string) =>
      `The cloud says that the machine exists, but \`${node}\` is still silent. Delete it, or keep it?`,
    failed: (node: string) => `The cloud fails to look up \`${node}\`. Delete it, or keep it?`,
    gone: (node: string) => `The cloud has no machine for \`${node}\`. Delete it, or keep it?`,
  },
  nodeIsBack: (node: string) => `\`${node}\` is back. Its machine was there all along.`,
  nodeIsSilent: (node: string) => `Later, \`${node}\` goes silent.`,
  podsMove: (node: string) => `About a minute later, the pods of \`${node}\` start elsewhere.`,
  youSeeNode: 'You see the Node object, and what the provider tells you.',
  unseen: 'You cannot see the machine.',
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
  differs: (yours, theirs) => `내 선택은 “${yours}”, 컨트롤러의 선택은 “${theirs}”였어요.`,

  you: (controller) => [`나: ${controller} 컨트롤러`, '나: 컨트롤러'],
  youAreDown: '나: 멈춤',
  seeCache: ['내 캐시만 보임', '캐시만 보임'],
  seeCounts: ['파드 개수만 보임', '개수만 보임'],
  seeNothing: '아무것도 안 보임',
  serverJob: '모든 변경이 여기를 거쳐요.',
  allRun: (count) => `파드 ${count}개가 실행돼요.`,
  later: '잠시 뒤…',
  tooMany: '파드가 너무 많아요.',
  tooFew: '파드가 모자라요.',
  quickRestart: '기본 설정에서는 재시작이 15초 이상 더 걸려요.',
  serverLabel: 'API 서버는 내 변경을 저장하고, 모든 변경 소식을 보내 줘요.',
  wanted: (count) => `의도: ${count}개`,
  changedCounts: (wants, before, has) => `의도 ${wants}(이전 ${before}), 현재 ${has}`,
  youChange(count) {
    if (count === 0) return '그대로 둬요.';
    return `파드 ${Math.abs(count)}개를 ${count > 0 ? '만들어요' : '지워요'}.`;
  },
  add: (count) => `${count}개 추가`,
  remove: (count) => `${count}개 삭제`,
  deletePod: (pod) => `${pod} 지우기`,
  waiting: '대기 중',
  cacheLags: '내 캐시가 뒤처짐',
  noMessage: '메시지 없음',
  podNews: { created: (pod) => `${pod} 생성됨`, deleted: (pod) => `${pod} 삭제됨` },
  onTheirWay: '나에게 오는 중',
  unseenLabel: 'API 서버에는 저장됐지만 내 캐시에는 아직 없는 파드예요.',
  miscount: (count, surplus) =>
    `파드 ${count}개: ${Math.abs(surplus)}개 ${surplus > 0 ? '초과' : '부족'}`,
  countTurns: {
    deleted: '파드가 삭제됐어요.',
    created: '새 파드가 도착했어요.',
    scaled: '의도한 개수가 바뀌었어요.',
    restarted: '다시 켜졌는데 메시지는 없어요.',
  },
  stillSees: (count) => `다시 살펴보니 캐시에 파드가 ${count}개 보여요.`,
  keepCount: '파드를 의도한 개수에 맞추세요.',
  crashed: '내가 멈춰서 메시지를 모두 놓쳐요.',
  eventLabel: '이벤트가 여러 개 와도 레플리카셋은 워크 큐에 한 번만 들어가요.',
  youSeeCache: '클러스터는 캐시를 통해서만 볼 수 있어요.',
  change(count) {
    if (count === 0) return '그대로 두기';
    return count > 0 ? `파드 ${count}개 만들기` : `파드 ${-count}개 지우기`;
  },
  comparedCounts: (wanted, cached) =>
    `컨트롤러는 이벤트를 보지 않고, \`replicas: ${wanted}\` 값을 캐시의 파드 ${cached}개와 비교했어요.`,
  awaitedOwnWrites: (count) =>
    `자신이 보낸 쓰기 ${count}건이 아직 캐시에 없어서 캐시의 개수를 믿지 않았어요.`,
  podsOf: (count, wanted) => `레플리카 ${wanted}개에 파드 ${count}개`,

  shortRolloutMoves: {
    'shrink-old': '이전 파드 줄이기',
    'grow-new': '새 파드 늘리기',
    wait: '기다리기',
  },
  notReplaced: (image) => `${image} 교체 안 됨`,
  readyOf: (ready, needed) => `준비 ${ready}개, 필요 ${needed}개`,
  totalOf: (total, limit) => `파드 ${total}개, 최대 ${limit}개`,
  rollingOut: (image) =>
    `사용자 요청을 계속 처리하면서 이전 파드를 \`${image}\` 버전으로 바꾸세요.`,
  rolloutProgress: (ready, old) =>
    `새 파드 ${ready}개가 준비됐고 이전 파드는 ${old}개 남았어요. 지금은 무엇이 안전할까요?`,
  youRoll: {
    'shrink-old': '이전 파드를 하나 줄여요.',
    'grow-new': '새 파드를 하나 늘려요.',
    wait: '기다려요.',
  },
  released: (image) => `다음 릴리스인 \`${image}\` 버전이 도착해요.`,
  becameReady: '새 파드가 준비돼서 요청을 받아요.',
  stalled: (image) => `\`${image}\` 파드가 준비되지 않아서 이전 파드가 계속 요청을 처리해요.`,
  serving: (ready, wanted, total) =>
    `파드 ${total}개 중 ${ready}개가 요청을 처리할 수 있고, ${wanted}개가 필요해요.`,
  youSeeCounts: '레플리카셋마다 파드를 몇 개 요구하고 그중 몇 개가 준비됐는지 보여요.',
  ready: '준비됨',
  notReady: '준비 안 됨',
  onlyReadyServe: '준비된 파드만 요청을 받아요.',
  capacity: (ready, total) => `파드 ${total}개 중 ${ready}개 준비됨`,
  rolloutMoves: {
    'shrink-old': '이전 파드 줄이기',
    'grow-new': '새 파드 늘리기',
    wait: '기다리기',
  },
  limits: (total, maxPods, ready, minReady) =>
    `파드는 ${total}개였고 \`maxSurge\` 설정은 ${maxPods}개까지 허용해요. 준비된 파드는 ${ready}개였고 \`maxUnavailable\` 설정은 ${minReady}개 이상을 요구해요.`,

  youWatchNodes: '나: cloud-controller-manager',
  heartbeats: '하트비트',
  silent: '응답 없음',
  delete: '삭제',
  keep: '유지',
  kept: '유지함',
  exists: '있음',
  unknownPods: '파드는 모름',
  question: '아직 있나요?',
  replies: { exists: '있어요', gone: '없어요', failed: '오류' },
  twice: (pod) => `${pod} 중복`,
  runsTwice: (pod) => `${pod} 파드가 머신 2대에서 실행돼요.`,
  runsNowhere: '실행 안 됨',
  youDecide: {
    delete: (node) => `\`${node}\` 노드를 삭제해요.`,
    ask: (node) => `클라우드에 \`${node}\` 머신이 있는지 물어요.`,
    keep: (node) => `\`${node}\` 노드를 유지해요.`,
  },
  nodeMoves: { delete: '노드 삭제하기', ask: '클라우드에 묻기', keep: '노드 유지하기' },
  nodeTurns: {
    unasked: (node) =>
      `\`${node}\` 노드가 응답하지 않아요. 노드를 삭제하면 그 파드는 다른 곳에서 다시 시작돼요.`,
    exists: (node) =>
      `머신은 있다는데 \`${node}\` 노드는 여전히 응답이 없어요. 삭제할까요, 유지할까요?`,
    failed: (node) =>
      `클라우드가 \`${node}\` 머신 조회에 실패했어요. 노드를 삭제할까요, 유지할까요?`,
    gone: (node) => `클라우드에 \`${node}\` 머신이 없대요. 노드를 삭제할까요, 유지할까요?`,
  },
  nodeIsBack: (node) => `\`${node}\` 노드가 돌아왔어요. 머신은 계속 있었어요.`,
  nodeIsSilent: (node) => `얼마 뒤 \`${node}\` 노드의 응답이 끊겨요.`,
  podsMove: (node) => `약 1분 뒤 \`${node}\` 노드의 파드가 다른 곳에서 시작돼요.`,
  youSeeNode: '노드 오브젝트와 클라우드 공급자의 응답만 볼 수 있어요.',
  unseen: '머신은 직접 볼 수 없어요.',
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
