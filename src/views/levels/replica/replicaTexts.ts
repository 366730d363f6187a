/** English and Korean texts for the levels (games) in which the student plays a store's replica. */

/** A text whose key ends in `Label` or `Labels` is shown when a drawn shape is clicked. */
const en = {
  you: (name: string) => `You: ${name}, a replica`,
  youLabel: 'A client has sent you this read. The sentence says what the client needs.',
  youShort: 'you',
  hidden: 'You cannot see the other copies',
  oneMove: 'Both runs look the same to you. Your move goes to both.',
  lastWrite: (count: number, total: number) =>
    `${count} of the ${total} replicas acknowledged its last write.`,
  copyLabel: (name: string, pair: string, isLatest: boolean) =>
    `${name} has ${pair}, which is ${isLatest ? 'the latest value' : 'out of date'}.`,
  ownCopyLabel: (pair: string) => `Your copy is ${pair}.`,
  unknownCopy: (name: string) => `To learn what ${name} has, you must wait for its response.`,
  peerLabels: {
    reachable: (name: string) => `The read does not use a response from ${name}.`,
    counted: (name: string) => `The read has waited for the response of ${name}.`,
    cut: (name: string) => `A network partition separates you from ${name}.`,
    down: (name: string) => `${name} is down.`,
  },
  roundTrip: (name: string, millis: number) => `A round trip to ${name} takes ${millis} ms.`,
  distance: (millis: number) => `round trip ${millis} ms`,
  results: {
    waiting: () => 'waiting',
    fresh: (millis: number) => `latest, ${millis} ms`,
    stale: (millis: number) => `stale, ${millis} ms`,
    late: (millis: number) => `too late, ${millis} ms`,
    unanswered: () => 'no answer',
  },
  ownCopy: 'own copy',
  waited: 'wait',
  differsHere: 'This is the first move that differs.',

  askedInSilence: (key: string, pair: string) =>
    `A client asks for \`${key}\`. You hold \`${pair}\`, and the others have gone silent.`,
  asked: (key: string, pair: string) =>
    `A client asks for \`${key}\`. You hold \`${pair}\`, and you can reach the others.`,
  askedToCount: (key: string) => `A client asks for \`${key}\`. How many copies do you compare?`,
  answer: (pair: string) => `Answer \`${pair}\` now`,
  wait: 'Wait for another replica',
  moves: {
    answer: (key: string) => `\`${key}\`: answer from your copy`,
    wait: (key: string) => `\`${key}\`: wait for a quorum`,
  },
  youAnswered: (key: string) => `You answered \`${key}\` from your own copy.`,
  youWaited: (key: string, count: number) => `You waited for ${count} copies of \`${key}\`.`,
  theyAnswered: 'Cassandra answered from its own copy, because it is set to `R=1` for every read.',
  theyWaited: (count: number) =>
    `Cassandra waited for ${count} copies, because it is set to \`R=${count}\` for every read.`,

  noReadYet: 'No client has asked you yet.',
  outcomes: {
    waiting: (key: string) => `The read of \`${key}\` is waiting for other replicas.`,
    fresh: (key: string, millis: number) =>
      `The client got the latest \`${key}\` after ${millis} ms.`,
    late: (key: string, millis: number) =>
      `The client had to wait ${millis} ms for \`${key}\`, which is over its limit.`,
    unanswered: (key: string) =>
      `Too few replicas responded, so the read of \`${key}\` got no answer.`,
  },
  stale: (read: string, latest: string) =>
    `The client got \`${read}\`. None of the copies that you read had \`${latest}\` yet.`,
  staleInOneRun: (read: string, latest: string) =>
    `\`${read}\` was right in one run. In the other, \`${latest}\` had already been written.`,
  unansweredInBoth: (key: string) =>
    `The read of \`${key}\` got no answer, even in the run in which your copy was right.`,
  counts: {
    stale: (count: number) => `${count} stale`,
    late: (count: number) => `${count} too late`,
    unanswered: (count: number) => `${count} unanswered`,
  },
  allFresh: 'all up to date',
  priceOfStale: (keys: string) => `You served stale values of ${keys}.`,
  priceOfSilence: (keys: string) =>
    `You gave no answer for ${keys}, even where your copy was right.`,
  priceOfWaiting: (keys: string, millis: number) => `Reading ${keys} took ${millis} ms.`,
  simplification:
    'Here “Cassandra” is a simplified model, with one R for all reads. The real one takes a level such as `ONE`, `QUORUM` or `ALL`, and not any number.',
  priceOfKnowing:
    'You had to know more about each read than Cassandra does. It leaves that to the application, which can set a consistency level for each request.',
};

const ko: typeof en = {
  you: (name) => `나: ${name}, 복제본`,
  youLabel: '클라이언트가 내게 보낸 읽기예요. 클라이언트에게 필요한 것이 함께 적혀 있어요.',
  youShort: '나',
  hidden: '다른 복제본의 값은 볼 수 없어요',
  oneMove: '내게는 두 실행이 똑같아 보여서 선택도 함께 적용돼요.',
  lastWrite: (count, total) => `마지막 쓰기는 복제본 ${total}개 중 ${count}개가 저장했어요.`,
  copyLabel: (name, pair, isLatest) =>
    `${name}에 있는 ${pair} 값은 ${isLatest ? '최신' : '오래된'} 값이에요.`,
  ownCopyLabel: (pair) => `내가 가진 값: ${pair}`,
  unknownCopy: (name) => `${name}의 값을 알려면 응답을 기다려야 해요.`,
  peerLabels: {
    reachable: (name) => `이 읽기는 ${name}의 응답을 쓰지 않아요.`,
    counted: (name) => `이 읽기는 ${name}의 응답을 기다렸어요.`,
    cut: (name) => `네트워크 분할로 ${name} 노드와 끊겼어요.`,
    down: (name) => `${name} 노드는 멈춰 있어요.`,
  },
  roundTrip: (name, millis) => `${name}까지 왕복하는 데 ${millis}ms가 걸려요.`,
  distance: (millis) => `왕복 ${millis}ms`,
  results: {
    waiting: () => '대기 중',
    fresh: (millis) => `최신, ${millis}ms`,
    stale: (millis) => `오래됨, ${millis}ms`,
    late: (millis) => `늦음, ${millis}ms`,
    unanswered: () => '응답 없음',
  },
  ownCopy: '내 값',
  waited: '대기',
  differsHere: '처음으로 달라진 선택이에요.',

  askedInSilence: (key, pair) =>
    `클라이언트가 \`${key}\` 값을 물어요. 내게는 \`${pair}\` 값이 있고, 다른 복제본은 소식이 끊겼어요.`,
  asked: (key, pair) =>
    `클라이언트가 \`${key}\` 값을 물어요. 내게는 \`${pair}\` 값이 있고, 다른 복제본과 연결돼 있어요.`,
  askedToCount: (key) => `클라이언트가 \`${key}\` 값을 물어요. 복제본 몇 개의 값을 비교할까요?`,
  answer: (pair) => `바로 \`${pair}\` 응답`,
  wait: '다른 복제본 기다리기',
  moves: {
    answer: (key) => `\`${key}\`: 내 값으로 응답`,
    wait: (key) => `\`${key}\`: 쿼럼 대기`,
  },
  youAnswered: (key) => `나는 \`${key}\` 읽기에 내 값으로 응답했어요.`,
  youWaited: (key, count) => `나는 \`${key}\` 읽기에서 복제본 ${count}개를 기다렸어요.`,
  theyAnswered: 'Cassandra는 모든 읽기에 `R=1` 설정을 쓰므로 자기 값으로 응답했어요.',
  theyWaited: (count) =>
    `Cassandra는 모든 읽기에 \`R=${count}\` 설정을 쓰므로 복제본 ${count}개를 기다렸어요.`,

  noReadYet: '아직 내게 온 읽기가 없어요.',
  outcomes: {
    waiting: (key) => `\`${key}\` 읽기가 다른 복제본을 기다려요.`,
    fresh: (key, millis) => `클라이언트가 ${millis}ms 만에 최신 \`${key}\` 값을 받았어요.`,
    late: (key, millis) =>
      `\`${key}\` 읽기에 ${millis}ms가 걸려서 클라이언트의 제한 시간을 넘겼어요.`,
    unanswered: (key) => `응답한 복제본이 모자라서 \`${key}\` 읽기는 응답을 받지 못했어요.`,
  },
  stale: (read, latest) =>
    `클라이언트는 \`${read}\` 값을 받았어요. 내가 읽은 복제본에는 아직 \`${latest}\` 값이 없었어요.`,
  staleInOneRun: (read, latest) =>
    `\`${read}\` 응답은 한 실행에서만 맞았어요. 다른 실행에서는 이미 \`${latest}\` 쓰기가 끝났어요.`,
  unansweredInBoth: (key) => `내 값이 맞았던 실행에서도 \`${key}\` 읽기는 응답을 받지 못했어요.`,
  counts: {
    stale: (count) => `오래된 값 ${count}개`,
    late: (count) => `시간 초과 ${count}개`,
    unanswered: (count) => `무응답 ${count}개`,
  },
  allFresh: '모두 최신 값',
  priceOfStale: (keys) => `${keys} 읽기에는 오래된 값을 줬어요.`,
  priceOfSilence: (keys) => `${keys} 읽기에는 내 값이 맞았을 때도 응답하지 못했어요.`,
  priceOfWaiting: (keys, millis) => `${keys} 읽기에는 ${millis}ms가 걸렸어요.`,
  simplification:
    '여기서 “Cassandra”는 모든 읽기에 같은 R 값을 쓰는 단순화한 모델이에요. 실제로는 임의의 수가 아니라 `ONE`, `QUORUM`, `ALL` 같은 수준을 지정해요.',
  priceOfKnowing:
    '읽기마다 Cassandra는 모르는 사정을 알아야 했어요. Cassandra는 이 판단을 애플리케이션에 맡기고, 요청마다 일관성 수준(consistency level)을 정하게 해요.',
};

export const replicaLevelTexts = { en, ko };
export type ReplicaLevelTexts = typeof en;
