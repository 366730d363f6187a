/** English and Korean texts for the levels (games) in which the student plays an etcd member. */

import { withParticle } from '../../../i18n/korean';

/** A text whose key ends in `Label` is the explanation shown when a drawn shape is clicked. */
const en = {
  roles: { leader: 'leader', follower: 'follower', candidate: 'candidate', down: 'down' },
  you: (name: string, role: string) => `You: ${name}, ${role}`,
  youLabel: 'What you know: your term, your vote and your log.',
  youShort: 'you',
  hidden: 'You know only what the others send.',
  peerLabel: (name: string) => `You cannot see the state of ${name}.`,
  term: (term: number) => `Term ${term}`,
  notVoted: 'You have not voted in it.',
  voted: (name: string) => `You voted for ${name} in it.`,
  wasElected: 'You were elected in it.',
  yourLog: 'Your log: the term of each entry',
  theirLog: 'What that says about its log',
  requestFrom: (name: string) => `RequestVote from ${name}`,
  requestLabel: 'A candidate sends its term, and the index and term of its last entry.',
  lastEntry: (index: number, term: number) => `Last entry: index ${index}, term ${term}.`,
  unknownEntry: (index: number) => `The request does not say what entry ${index} is.`,
  clientWaits: 'A client waits',
  clientWaitsLabel: 'The client gives up if your answer takes too long.',
  entryIndex: (index: number) => `It is entry ${index}.`,
  youHold: (pair: string) => `You hold ${pair}.`,
  acks: {
    commit: (count: number, total: number) => `${count} of ${total} have stored it`,
    read: (count: number, total: number) => `${count} of ${total} confirm that you still lead`,
  },
  ack: { commit: 'stored', read: 'you lead' },
  hasAcked: (name: string) => `${name} counts: it is you, or it has responded.`,
  hasNotAcked: (name: string) => `${name} has not responded. It may be slow, cut off or down.`,

  asksForVote: (name: string, term: number) => `\`${name}\` asks for your vote in term ${term}.`,
  followersStored: (count: number, command: string) =>
    `${count === 1 ? 'One follower has' : `${count} followers have`} stored \`${command}\`. Is it saved?`,
  readArrives: (command: string) => `A client sends \`${command}\`. You have the value right here.`,
  followersConfirmed: (count: number) =>
    `${count === 1 ? 'One follower has' : `${count} followers have`} confirmed you. The client still waits.`,
  grant: 'Grant the vote',
  reject: 'Reject',
  commit: 'Commit, and answer OK',
  answer: (pair: string) => `Answer \`${pair}\``,
  askFollowers: 'Ask the followers first',
  waitForMore: 'Wait for one more',
  granted: (name: string, term: number) => `Term ${term}: vote for \`${name}\``,
  rejected: (name: string, term: number) => `Term ${term}: reject \`${name}\``,
  verbs: { commit: 'commit', answer: 'answer', wait: 'wait' } as Record<string, string>,
  movedAt: (command: string, verb: string, count: number, total: number) =>
    `\`${command}\`: ${verb} at ${count} of ${total}`,

  youGranted: (name: string) => `You voted for \`${name}\`. etcd rejected it.`,
  youRejected: (name: string) => `You rejected \`${name}\`. etcd voted for it.`,
  alreadyVoted: (name: string, term: number) => `It had voted for \`${name}\` in term ${term}.`,
  alreadyLed: (name: string, term: number) => `It knew that \`${name}\` leads term ${term}.`,
  olderTerm: (theirs: number, own: number) =>
    `The candidate’s last entry is of term ${theirs}, and its own of term ${own}.`,
  shorterLog: (theirs: number, own: number) =>
    `Both logs end in the same term, but the candidate’s ends at ${theirs} and its own at ${own}.`,
  mayVote: (term: number) =>
    `It had not voted in term ${term}, and the candidate’s log was at least as up-to-date.`,
  youHurried: (count: number, total: number, quorum: number) =>
    `You answered the client with ${count} of ${total} members. etcd waited for a quorum of ${quorum}.`,
  othersCouldElect: (count: number) =>
    `Yours was a gamble: the other ${count} could elect a leader by themselves.`,
  youWaited: (count: number, total: number, quorum: number) =>
    `You waited with ${count} of ${total} members. etcd answered the client, because ${quorum} are a quorum.`,
  paperRaft:
    'Here “etcd” runs Raft as in the paper, and the level starts each election. Real etcd adds pre-vote and a quorum check, so a leader that is cut off soon steps down.',
  earlierTerm: 'You committed an entry of an earlier term. etcd waited for one of its own term.',

  messages: {
    requestVote: () => 'vote?',
    grant: (term: number) => `vote T${term}`,
    reject: () => 'no',
    append: () => 'append',
    confirm: () => 'you lead',
  },
  messageLabel: (from: string, to: string, text: string) => `From ${from} to ${to}: ${text}`,
  memberLabel: (name: string, role: string, term: number) => `${name}: ${role}, term ${term}.`,
  cutLabel: (a: string, b: string) => `Messages between ${a} and ${b} are lost.`,
  entryLabel: (index: number, term: number, isCommitted: boolean) =>
    `Entry ${index}, from the leader of term ${term}. This member ${isCommitted ? 'knows' : 'does not know'} it to be committed.`,
  logs: 'log',
  twoLeaders: 'two leaders',
  results: {
    waiting: 'waiting',
    ok: 'OK',
    unanswered: 'no answer',
    lost: 'OK, then lost',
    stale: 'stale',
  },
  sentTo: (command: string, member: string) => `A client sent ${command} to ${member}.`,
  differsHere: 'Your moves first differ at this one.',

  bothLead: (a: string, b: string, term: number) =>
    `\`${a}\` and \`${b}\` both lead term ${term}. Each has counted your vote.`,
  writeLost: (pair: string, leader: string) =>
    `The client was told that \`${pair}\` is saved, but the new leader \`${leader}\` does not have it.`,
  readStale: (read: string, written: string) =>
    `You answered \`${read}\`, but a newer leader had already saved \`${written}\`.`,
  leads: (name: string, term: number) => `\`${name}\` leads term ${term}.`,
  noLeader: 'No member leads.',
  requestResults: {
    waiting: (command: string) => `\`${command}\` is waiting.`,
    ok: (command: string) => `\`${command}\` has succeeded.`,
    unanswered: (command: string) => `\`${command}\` got no answer in time.`,
  },
  harms: { lost: 'a write is lost', stale: 'a stale read' },
  answered: {
    put: (count: number, total: number) => `${count} of ${total} writes saved`,
    get: (count: number, total: number) => `${count} of ${total} reads answered`,
  },
};

const ko: typeof en = {
  roles: { leader: '리더', follower: '팔로워', candidate: '후보', down: '정지' },
  you: (name, role) => `나: ${name}, ${role}`,
  youLabel: '내가 아는 것은 내 임기, 내가 던진 표, 내 로그뿐이에요.',
  youShort: '나',
  hidden: '다른 멤버는 보낸 메시지로만 알 수 있어요.',
  peerLabel: (name) => `${name} 멤버의 상태는 볼 수 없어요.`,
  term: (term) => `임기 ${term}`,
  notVoted: '아직 투표하지 않았어요.',
  voted: (name) => `${name}에 투표했어요.`,
  wasElected: '내가 뽑힌 임기예요.',
  yourLog: '내 로그: 엔트리별 임기',
  theirLog: '요청으로 알 수 있는 후보의 로그',
  requestFrom: (name) => `${name}의 RequestVote`,
  requestLabel: '후보는 자기 임기와 마지막 엔트리의 인덱스, 임기를 보내요.',
  lastEntry: (index, term) => `마지막 엔트리: 인덱스 ${index}, 임기 ${term}`,
  unknownEntry: (index) => `${index}번 엔트리의 내용은 요청에 없어요.`,
  clientWaits: '기다리는 클라이언트',
  clientWaitsLabel: '응답이 너무 늦으면 클라이언트는 포기해요.',
  entryIndex: (index) => `${index}번 엔트리예요.`,
  youHold: (pair) => `내가 가진 값: ${pair}`,
  acks: {
    commit: (count, total) => `멤버 ${total}개 중 ${count}개가 저장`,
    read: (count, total) => `멤버 ${total}개 중 ${count}개가 나를 리더로 확인`,
  },
  ack: { commit: '저장함', read: '리더 확인' },
  hasAcked: (name) => `${name} 멤버는 나 자신이거나 이미 응답해서 집계돼요.`,
  hasNotAcked: (name) => `${name} 멤버는 응답이 없어요. 느리거나, 끊겼거나, 멈췄을 수 있어요.`,

  asksForVote: (name, term) => `\`${name}\` 멤버가 임기 ${term}의 표를 요청해요.`,
  followersStored: (count, command) =>
    `팔로워 ${count}개가 \`${command}\` 엔트리를 저장했어요. 이제 안전할까요?`,
  readArrives: (command) => `클라이언트가 \`${command}\` 요청을 보냈어요. 값은 내게 있어요.`,
  followersConfirmed: (count) =>
    `팔로워 ${count}개가 나를 리더로 확인했어요. 클라이언트는 아직 기다려요.`,
  grant: '투표',
  reject: '거부',
  commit: '커밋하고 OK 응답',
  answer: (pair) => `\`${pair}\` 응답`,
  askFollowers: '팔로워에게 먼저 확인',
  waitForMore: '하나 더 기다리기',
  granted: (name, term) => `임기 ${term}: \`${name}\`에 투표`,
  rejected: (name, term) => `임기 ${term}: \`${name}\` 거부`,
  verbs: { commit: '커밋', answer: '응답', wait: '대기' },
  movedAt: (command, verb, count, total) => `\`${command}\`: ${total}개 중 ${count}개에서 ${verb}`,

  youGranted: (name) => `나는 \`${name}\`에 투표했고, etcd는 거부했어요.`,
  youRejected: (name) => `나는 \`${name}\` 후보를 거부했고, etcd는 투표했어요.`,
  alreadyVoted: (name, term) => `임기 ${term}에는 이미 \`${name}\`에 투표했기 때문이에요.`,
  alreadyLed: (name, term) => `임기 ${term}에는 이미 \`${name}\` 리더가 있기 때문이에요.`,
  olderTerm: (theirs, own) =>
    `후보의 마지막 엔트리(임기 ${theirs})가 자기 것(임기 ${own})보다 오래됐기 때문이에요.`,
  shorterLog: (theirs, own) =>
    `마지막 임기는 같지만 후보의 로그는 ${theirs}번, 자기 로그는 ${own}번에서 끝나기 때문이에요.`,
  mayVote: (term) => `임기 ${term}에 투표한 적이 없고, 후보의 로그가 뒤처지지 않았기 때문이에요.`,
  youHurried: (count, total, quorum) =>
    `나는 멤버 ${total}개 중 ${count}개만으로 응답했어요. etcd는 쿼럼인 ${quorum}개를 기다렸어요.`,
  othersCouldElect: (count) => `나머지 ${count}개끼리 리더를 뽑을 수도 있어서 위험한 선택이었어요.`,
  youWaited: (count, total, quorum) =>
    `나는 멤버 ${total}개 중 ${count}개에서도 기다렸어요. etcd는 ${quorum}개면 쿼럼이므로 응답했어요.`,
  paperRaft:
    '여기서 “etcd”는 논문 그대로의 Raft로 동작하고, 선거는 레벨이 시작해요. 실제 etcd에는 사전 투표(pre-vote)와 쿼럼 확인이 더 있어서 고립된 리더는 곧 물러나요.',
  earlierTerm: '나는 이전 임기의 엔트리를 커밋했어요. etcd는 현재 임기의 엔트리를 기다렸어요.',

  messages: {
    requestVote: () => '투표 요청',
    grant: (term) => `투표 T${term}`,
    reject: () => '거부',
    append: () => '복제',
    confirm: () => '리더 확인',
  },
  messageLabel: (from, to, text) => `${from}에서 ${withParticle(to, '으로/로')}: ${text}`,
  memberLabel: (name, role, term) => `${name}: ${role}, 임기 ${term}`,
  cutLabel: (a, b) => `${withParticle(a, '과/와')} ${b} 사이의 메시지는 사라져요.`,
  entryLabel: (index, term, isCommitted) =>
    `임기 ${term}의 리더가 만든 ${index}번 엔트리예요. 이 멤버는 ${isCommitted ? '커밋된 것을 알아요' : '커밋됐는지 몰라요'}.`,
  logs: '로그',
  twoLeaders: '리더 2개',
  results: {
    waiting: '대기 중',
    ok: 'OK',
    unanswered: '응답 없음',
    lost: 'OK 후 유실',
    stale: '오래된 값',
  },
  sentTo: (command, member) => `클라이언트가 ${member}에 ${command} 요청을 보냈어요.`,
  differsHere: '처음으로 달라진 선택이에요.',

  bothLead: (a, b, term) =>
    `\`${a}\`, \`${b}\` 멤버가 모두 임기 ${term}의 리더예요. 둘 다 내 표를 받았어요.`,
  writeLost: (pair, leader) =>
    `클라이언트는 \`${pair}\` 쓰기가 저장됐다고 알지만, 새 리더 \`${leader}\`에는 없어요.`,
  readStale: (read, written) =>
    `나는 \`${read}\` 값을 응답했지만, 새 리더가 이미 \`${written}\` 값을 저장했어요.`,
  leads: (name, term) => `\`${name}\` 멤버가 임기 ${term}의 리더예요.`,
  noLeader: '리더가 없어요.',
  requestResults: {
    waiting: (command) => `\`${command}\` 요청은 대기 중이에요.`,
    ok: (command) => `\`${command}\` 요청은 성공했어요.`,
    unanswered: (command) => `\`${command}\` 요청은 제때 응답을 받지 못했어요.`,
  },
  harms: { lost: '쓰기 유실', stale: '오래된 값 응답' },
  answered: {
    put: (count, total) => `쓰기 ${total}개 중 ${count}개 저장`,
    get: (count, total) => `읽기 ${total}개 중 ${count}개 응답`,
  },
};

export const memberLevelTexts = { en, ko };
export type MemberLevelTexts = typeof en;
