/** English and Korean texts for the levels in which the student plays a store's replica. */

/** A text whose key ends in `Label` or `Labels` is shown when a drawn shape is clicked. */
const en = {
  you: 'You',
  alwaysAsks: 'Always asks first',
  youLabel: 'You are one replica of a store without a leader, such as Cassandra.',
  users: 'Users:',
  usersNeed: 'Users need',
  userNeeds: 'Needs',
  patience: (millis: number) => ['Can wait', `${millis} ms`],
  notRead: 'not read',
  usersLabel: (key: string) => `The shop’s users have asked you for ${key}.`,
  needs: { notStale: 'nothing stale', anyValue: 'any value', latest: 'the latest' },
  quorums: (total: number, written: number, read: number) =>
    `${written} of ${total} have the last write (W). You read ${read} (R).`,
  farSite: 'Writes start here',
  copyLabel: (name: string, pair: string, isLatest: boolean) =>
    `${name} has ${pair}, which is ${isLatest ? 'the latest value' : 'out of date'}.`,
  unknownCopy: (name: string) => `To learn what ${name} has, you must wait for its response.`,
  peerLabels: {
    reachable: (name: string) => `The read does not use a response from ${name}.`,
    counted: (name: string) => `The read has waited for the response of ${name}.`,
    cut: (name: string) => `A network partition separates you from ${name}.`,
    down: (name: string) => `${name} is down.`,
  },
  roundTrip: (name: string, millis: number) => `A round trip to ${name} takes ${millis} ms.`,
  cutLabel: 'A network partition: no message gets through.',
  questionLabel: 'You have asked for this copy, and wait for the reply.',
  silence: 'no reply',
  silenceLabel: 'No reply came before the users gave up.',
  maybeWrite: 'a write?',
  maybeWriteLabel: 'You cannot know whether a write is on its way.',
  writeLabel: (pair: string) => `The far replicas have stored ${pair}, and sent it on to you.`,
  oneWay: (millis: number) => `${millis} ms each way`,
  waited: (millis: number) => `Users have waited ${millis} ms`,
  limit: (millis: number) => `limit ${millis} ms`,
  results: {
    answered: 'served',
    fresh: 'up to date',
    stale: 'old value',
    late: 'too late',
    unanswered: 'no answer',
  },

  cutOff: 'You are cut off.',
  cutOffInBoth: 'Your database is cut off: either picture may be true.',
  connected: 'You can reach the others.',
  timeToAsk: 'Is there time to ask? If not, drag your copy to the users.',
  farAway: 'The other replicas are an ocean away.',
  asked: (key: string) => `Users ask for \`${key}\`.`,
  askedToCount: (key: string) =>
    `Pick just enough replicas to be sure that one has the latest \`${key}\`, then read. Some may be off.`,
  answer: (pair: string) => `Answer \`${pair}\` now`,
  wait: 'Wait for another replica',
  handles: {
    answer: 'Answer\nnow',
    ask: 'Ask\nfirst',
    read: (count: number) => `Read ${count}\n${count === 1 ? 'copy' : 'copies'}`,
  },
  pickLabel: (name: string) => `Wait for ${name} and all nearer replicas`,
  moves: {
    answer: 'You hand out your copy.',
    wait: 'You ask the others.',
    count: (count: string) => `You wait for ${count} copies, including yours.`,
  },
  youAnswered: (key: string) => `You answered \`${key}\` from your own copy.`,
  youWaited: (key: string, count: number) => `You waited for ${count} copies of \`${key}\`.`,
  theyAnswered: 'Cassandra answered from its own copy, because it is set to `R=1` for every read.',
  theyWaited: (count: number) =>
    `Cassandra waited for ${count} copies, because it is set to \`R=${count}\` for every read.`,

  noReadYet: 'No user has asked you yet.',
  fresh: (key: string, millis: number) => `Users get the latest \`${key}\` after ${millis} ms.`,
  late: (millis: number, limit: number) =>
    `There and back took ${millis} ms. The users’ limit was ${limit} ms.`,
  unanswered: (key: string) => `Too few replicas reply, so the users get no \`${key}\` at all.`,
  silentButSafe: 'No reply comes. No answer, but nothing stale.',
  answeredAtOnce: (pair: string) => `Users get \`${pair}\` immediately.`,
  writeLands: (pair: string) => `\`${pair}\` lands while your question is still crossing.`,
  writeLandsLate: (pair: string) =>
    `Only now does \`${pair}\` land. Your answer was fast, but stale.`,
  writeUnderway: (read: string, latest: string) =>
    `Users get \`${read}\`, while \`${latest}\` is still crossing the ocean.`,
  stale: (read: string, latest: string) =>
    `Users get \`${read}\`. None of the copies that you read had \`${latest}\` yet.`,
  staleInOneRun: (read: string, latest: string) =>
    `\`${read}\` was right in one case. In the other, \`${latest}\` had already been written.`,
  staleButFine: 'Stale in one case, but good enough.',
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
    'Cassandra, a database without a leader, lets each read choose how many copies to ask.',
  priceOfKnowing:
    'You had to know more about each read than Cassandra does. It leaves that to the application, which can set a consistency level for each request.',
};

const ko: typeof en = {
  you: '나',
  alwaysAsks: '항상 먼저 묻기',
  youLabel: '나는 Cassandra처럼 리더가 없는 저장소의 복제본이에요.',
  users: '사용자:',
  usersNeed: '사용자 요구:',
  userNeeds: '요구:',
  patience: (millis) => ['제한 시간', `${millis}ms`],
  notRead: '읽지 않음',
  usersLabel: (key) => `쇼핑몰 사용자가 내게 ${key} 값을 물었어요.`,
  needs: { notStale: '오래된 값 금지', anyValue: '아무 값이나', latest: '최신 값' },
  quorums: (total, written, read) =>
    `마지막 쓰기는 ${total}개 중 ${written}개(W)에 있고, ${read}개(R)를 읽어요.`,
  farSite: '쓰기가 시작되는 곳',
  copyLabel: (name, pair, isLatest) =>
    `${name}에 있는 ${pair} 값은 ${isLatest ? '최신' : '오래된'} 값이에요.`,
  unknownCopy: (name) => `${name}의 값을 알려면 응답을 기다려야 해요.`,
  peerLabels: {
    reachable: (name) => `이 읽기는 ${name}의 응답을 쓰지 않아요.`,
    counted: (name) => `이 읽기는 ${name}의 응답을 기다렸어요.`,
    cut: (name) => `네트워크 분할로 ${name} 노드와 끊겼어요.`,
    down: (name) => `${name} 노드는 멈춰 있어요.`,
  },
  roundTrip: (name, millis) => `${name}까지 왕복하는 데 ${millis}ms가 걸려요.`,
  cutLabel: '네트워크 분할로 메시지가 오가지 못해요.',
  questionLabel: '값을 물어보고 응답을 기다려요.',
  silence: '응답 없음',
  silenceLabel: '사용자가 포기할 때까지 응답이 오지 않았어요.',
  maybeWrite: '쓰기?',
  maybeWriteLabel: '오고 있는 쓰기가 있는지 나는 알 수 없어요.',
  writeLabel: (pair) => `먼 곳의 복제본이 ${pair} 값을 저장하고 내게도 보냈어요.`,
  oneWay: (millis) => `편도 ${millis}ms`,
  waited: (millis) => `사용자가 기다린 시간 ${millis}ms`,
  limit: (millis) => `제한 ${millis}ms`,
  results: {
    answered: '응답 받음',
    fresh: '최신 값',
    stale: '오래된 값',
    late: '너무 늦음',
    unanswered: '응답 없음',
  },

  cutOff: '나는 고립됐어요.',
  cutOffInBoth: '나는 고립된 DB라서 어느 그림이 사실인지 몰라요.',
  connected: '다른 복제본과 연결돼 있어요.',
  timeToAsk: '물어볼 시간이 있을까요? 없다면 내 값을 사용자에게 끌어다 주세요.',
  farAway: '다른 복제본은 바다 건너에 있어요.',
  asked: (key) => `사용자가 \`${key}\` 값을 물어요.`,
  askedToCount: (key) =>
    `최신 \`${key}\` 값을 반드시 찾을 만큼만 복제본을 골라서 읽으세요. 꺼진 복제본이 있을 수도 있어요.`,
  answer: (pair) => `바로 \`${pair}\` 응답`,
  wait: '다른 복제본 기다리기',
  handles: { answer: '바로\n응답', ask: '먼저\n묻기', read: (count) => `${count}개\n읽기` },
  pickLabel: (name) => `${name}까지 기다리기`,
  moves: {
    answer: '내 값을 건네요.',
    wait: '다른 복제본에 물어요.',
    count: (count) => `내 것을 포함해 값 ${count}개를 기다려요.`,
  },
  youAnswered: (key) => `나는 \`${key}\` 읽기에 내 값으로 응답했어요.`,
  youWaited: (key, count) => `나는 \`${key}\` 읽기에서 복제본 ${count}개를 기다렸어요.`,
  theyAnswered: 'Cassandra는 모든 읽기에 `R=1` 설정을 쓰므로 자기 값으로 응답했어요.',
  theyWaited: (count) =>
    `Cassandra는 모든 읽기에 \`R=${count}\` 설정을 쓰므로 복제본 ${count}개를 기다렸어요.`,

  noReadYet: '아직 내게 온 읽기가 없어요.',
  fresh: (key, millis) => `사용자가 ${millis}ms 만에 최신 \`${key}\` 값을 받아요.`,
  late: (millis, limit) => `왕복에 ${millis}ms가 걸렸어요. 사용자의 제한 시간은 ${limit}ms였어요.`,
  unanswered: (key) => `응답한 복제본이 모자라서 사용자는 \`${key}\` 값을 받지 못해요.`,
  silentButSafe: '아무도 응답하지 않아요. 답은 못 했지만 오래된 값도 주지 않았어요.',
  answeredAtOnce: (pair) => `사용자가 바로 \`${pair}\` 값을 받아요.`,
  writeLands: (pair) => `내 질문이 바다를 건너는 사이에 \`${pair}\` 쓰기가 도착해요.`,
  writeLandsLate: (pair) =>
    `이제야 \`${pair}\` 쓰기가 도착해요. 내 응답은 빨랐지만 오래된 값이었어요.`,
  writeUnderway: (read, latest) =>
    `사용자는 \`${read}\` 값을 받아요. \`${latest}\` 쓰기는 아직 바다를 건너는 중이에요.`,
  stale: (read, latest) =>
    `사용자는 \`${read}\` 값을 받아요. 내가 읽은 복제본에는 아직 \`${latest}\` 값이 없었어요.`,
  staleInOneRun: (read, latest) =>
    `\`${read}\` 응답은 한 경우에만 맞았어요. 다른 경우에는 이미 \`${latest}\` 쓰기가 끝났어요.`,
  staleButFine: '한 경우에는 오래된 값이지만 그래도 괜찮아요.',
  counts: {
    stale: (count) => `오래된 값 ${count}개`,
    late: (count) => `시간 초과 ${count}개`,
    unanswered: (count) => `무응답 ${count}개`,
  },
  allFresh: '모두 최신 값',
  priceOfStale: (keys) => `${keys} 읽기에는 오래된 값을 줬어요.`,
  priceOfSilence: (keys) => `${keys} 읽기에는 내 값이 맞았을 때도 응답하지 못했어요.`,
  priceOfWaiting: (keys, millis) => `${keys} 읽기에는 ${millis}ms가 걸렸어요.`,
  simplification: '리더가 없는 DB인 Cassandra는 읽기마다 물어볼 사본 수를 고를 수 있어요.',
  priceOfKnowing:
    '읽기마다 Cassandra는 모르는 사정을 알아야 했어요. Cassandra는 이 판단을 애플리케이션에 맡기고, 요청마다 일관성 수준(consistency level)을 정하게 해요.',
};

export const replicaLevelTexts = { en, ko };
export type ReplicaLevelTexts = typeof en;
