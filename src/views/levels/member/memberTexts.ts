/** English and Korean texts for the levels in which the student plays an etcd member. */

import { withParticle } from '../../../i18n/korean';

/** A text whose key ends in `Label` is the explanation shown when a drawn shape is clicked. */
const en = {
  roles: {
    leader: 'leader',
    follower: 'follower',
    candidate: 'candidate',
    down: 'off',
    unknown: 'Unknown',
  },
  you: 'You',
  youLabel: 'You know your term, your vote, your log, and what the others send you.',
  peerLabel: (name: string) => `You cannot see the state of ${name}.`,
  ballot: 'Your vote',
  ballotLabel: 'Drag it to the candidate. With its own vote, it needs a majority.',
  hiddenEntryLabel: 'A candidate only tells you the index and the term of its last entry.',
  empty: 'no write',
  emptyLabel: (name: string) => `${name} has stored no write.`,
  tally: {
    commit: (count: number, total: number) => `${count} of ${total} have it`,
    read: (count: number, total: number) => `${count} of ${total} say yes`,
  },
  tallyLabel: 'You count yourself, and each member that has responded.',
  silence: 'no reply',
  silenceLabel: (name: string) => `${name} has not responded. It may be slow, cut off or down.`,
  clients: 'clients',
  clientsLabel: 'etcd’s clients. In a cluster, that is kube-apiserver.',

  asksForVote: (name: string, term: number) =>
    `Writes need a leader. \`${name}\` wants your vote in election round (term) ${term}.`,
  asksAfterLeader: (name: string, term: number) =>
    `A leader that crashes or restarts no longer leads. \`${name}\` wants your vote in term ${term}.`,
  asksToo: (name: string, term: number) => `Now \`${name}\` wants your vote too, in term ${term}.`,
  asksWithLog: (name: string) =>
    `\`${name}\` wants your vote. If it leads, its log replaces yours. Whose last entry is newer?`,
  followersStored: (count: number, command: string) =>
    count === 1
      ? `One follower has stored \`${command}\`. Your power may fail. Drag your copy to the clients as “saved”, or wait for more followers.`
      : `${count} followers have it now. Is that enough?`,
  readArrives: (command: string, pair: string, term: number) =>
    `Clients send \`${command}\`. As far as you know, you lead term ${term}. Drag your \`${pair}\` to them, or first ask the followers.`,
  followersConfirmed: (count: number) =>
    `${count === 1 ? 'One follower has' : `${count} followers have`} confirmed that you lead. Is that enough?`,
  grant: 'Give vote',
  reject: 'Reject',
  commit: 'Commit, and answer OK',
  answer: (pair: string) => `Answer \`${pair}\``,
  askFollowers: 'Ask the followers first',
  waitForMore: 'Wait for one more',
  handles: {
    commit: 'Commit',
    answer: 'Answer',
    ask: 'Ask them\nfirst',
    wait: 'Wait for\none more',
  },
  granted: (name: string) => `You vote for \`${name}\`.`,
  rejected: (name: string) => `You reject \`${name}\`.`,
  committed: 'You commit.',
  handedOut: (pair: string) => `You answer \`${pair}\`.`,
  asked: 'You ask the followers whether you still lead.',
  waited: 'You wait.',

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
    'This is the paper’s Raft, with scripted elections. Real etcd ignores candidates soon after a heartbeat, and an isolated leader steps down.',
  earlierTerm: 'You committed an entry of an earlier term. etcd waited for one of its own term.',

  messages: {
    handOver: 'Take over',
    ask: 'Do I lead?',
    confirm: '✓ You do',
  },
  messageLabel: (from: string, to: string, text: string) => `From ${from} to ${to}: ${text}`,
  memberLabel: (name: string, role: string, term: number) => `${name}: ${role}, term ${term}.`,
  entryLabel: (index: number, term: number, isCommitted: boolean) =>
    `Entry ${index}, from the leader of term ${term}. It is ${isCommitted ? 'known' : 'not known'} to be committed.`,
  index: 'index',
  logsLegend: 'T: term. Dashed: maybe committed.',
  twoLeaders: 'two leaders',
  waiting: 'waiting',
  /** The last line of the clients' terminal. `answer` is `OK`, or what a read has returned. */
  results: {
    waiting: (_answer: string) => 'waiting',
    ok: (answer: string) => `✓ ${answer}`,
    unanswered: (_answer: string) => '✕ no answer',
    lost: (answer: string) => `${answer}, but lost`,
    stale: (answer: string) => `${answer} is stale`,
  },
  sentTo: (command: string, member: string) => `The clients sent ${command} to ${member}.`,

  bothLead: (a: string, b: string, term: number) =>
    `\`${a}\` and \`${b}\` both lead term ${term}. Each has counted your vote.`,
  writeLost: (pair: string, leader: string) =>
    `The clients were told that \`${pair}\` is saved, but the new leader \`${leader}\` does not have it.`,
  readStale: (read: string, written: string) =>
    `You answered \`${read}\`, but a newer leader had already saved \`${written}\`.`,
  leads: (name: string, term: number) => `\`${name}\` leads term ${term}.`,
  noLeader: 'No member leads.',
  powerCut: 'Your power fails.',
  restarted: 'You restart.',
  deposed: (term: number) => `You learn of term ${term}. You were replaced, and step down.`,
  handedOver: (name: string) => `\`${name}\` hands leadership back.`,
  campaigns: 'No member leads, so you ask for votes yourself.',
  elected: (term: number) => `You are elected for term ${term}.`,
  survived: (pair: string, leader: string) =>
    `\`${pair}\` survived: the new leader \`${leader}\` has it.`,
  missed: (pair: string, leader: string) =>
    `\`${leader}\` had saved \`${pair}\`. Your value was stale.`,
  arrives: { put: 'A new write arrives.', get: 'A new read arrives.' },
  nobody: 'No reply comes.',
  nobodyElse: 'No further reply comes.',
  succeeded: {
    put: (pair: string) => `Clients are told \`${pair}\` is saved.`,
    get: (pair: string) => `The clients get \`${pair}\`.`,
  },
  failed: { put: 'The clients give up on their write.', get: 'The read fails.' },
  harms: { lost: 'a write is lost', stale: 'a stale read' },
  answered: {
    put: (count: number, total: number) => `${count} of ${total} writes saved`,
    get: (count: number, total: number) => `${count} of ${total} reads answered`,
  },
};

const ko: typeof en = {
  roles: {
    leader: '리더',
    follower: '팔로워',
    candidate: '후보',
    down: '꺼짐',
    unknown: '알 수 없음',
  },
  you: '나',
  youLabel: '내가 아는 것은 내 임기, 내가 던진 표, 내 로그, 받은 메시지뿐이에요.',
  peerLabel: (name) => `${name} 멤버의 상태는 볼 수 없어요.`,
  ballot: '내 표',
  ballotLabel: '후보에게 끌어다 주세요. 후보는 자기 표를 합쳐 과반수를 얻어야 해요.',
  hiddenEntryLabel: '후보는 마지막 엔트리의 인덱스와 임기만 알려 줘요.',
  empty: '쓰기 없음',
  emptyLabel: (name) => `${name} 멤버는 저장한 쓰기가 없어요.`,
  tally: {
    commit: (count, total) => `${total}개 중 ${count}개 저장`,
    read: (count, total) => `${total}개 중 ${count}개 확인`,
  },
  tallyLabel: '나 자신과 응답한 멤버를 집계해요.',
  silence: '응답 없음',
  silenceLabel: (name) => `${name} 멤버는 응답이 없어요. 느리거나, 끊겼거나, 멈췄을 수 있어요.`,
  clients: '클라이언트',
  clientsLabel: 'etcd의 클라이언트예요. 클러스터에서는 kube-apiserver가 클라이언트예요.',

  asksForVote: (name, term) =>
    `쓰기에는 리더가 필요해요. \`${name}\` 후보가 ${term}번째 선거(임기 ${term})에서 내 표를 원해요.`,
  asksAfterLeader: (name, term) =>
    `리더는 꺼지거나 재시작하면 자리를 잃어요. \`${name}\` 후보가 임기 ${term}에서 내 표를 원해요.`,
  asksToo: (name, term) => `이번에는 \`${name}\` 후보도 임기 ${term}의 표를 원해요.`,
  asksWithLog: (name) =>
    `\`${name}\` 후보가 내 표를 원해요. 리더가 되면 내 로그를 자기 로그로 덮어써요. 어느 로그의 끝이 더 최신일까요?`,
  followersStored: (count, command) =>
    count === 1
      ? `팔로워 1개가 \`${command}\` 쓰기를 저장했어요. 내 전원은 언제든 꺼질 수 있어요. 클라이언트에게 끌어 “저장됐다”고 알리거나, 더 기다리세요.`
      : `이제 팔로워 ${count}개가 저장했어요. 충분할까요?`,
  readArrives: (command, pair, term) =>
    `클라이언트가 \`${command}\` 요청을 보냈어요. 나는 아직 임기 ${term}의 리더일까요? \`${pair}\` 값을 끌어다 주거나, 팔로워에게 먼저 물어보세요.`,
  followersConfirmed: (count) => `팔로워 ${count}개가 나를 리더로 확인했어요. 충분할까요?`,
  grant: '찬성',
  reject: '거부',
  commit: '커밋하고 OK 응답',
  answer: (pair) => `\`${pair}\` 응답`,
  askFollowers: '팔로워에게 먼저 확인',
  waitForMore: '하나 더 기다리기',
  handles: { commit: '커밋', answer: '응답', ask: '먼저\n물어보기', wait: '하나 더\n기다리기' },
  granted: (name) => `\`${name}\` 후보에게 찬성해요.`,
  rejected: (name) => `\`${name}\` 후보를 거부해요.`,
  committed: '커밋해요.',
  handedOut: (pair) => `\`${pair}\` 값으로 응답해요.`,
  asked: '아직 내가 리더인지 팔로워에게 물어요.',
  waited: '기다려요.',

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
    '논문 그대로의 Raft이고 선거는 레벨이 시작해요. 실제 etcd는 리더의 메시지를 받은 직후에는 후보를 무시하고, 고립된 리더는 스스로 물러나요.',
  earlierTerm: '나는 이전 임기의 엔트리를 커밋했어요. etcd는 현재 임기의 엔트리를 기다렸어요.',

  messages: {
    handOver: '맡아 주세요',
    ask: '내가 리더?',
    confirm: '✓ 맞아요',
  },
  messageLabel: (from, to, text) => `${from}에서 ${withParticle(to, '으로/로')}: ${text}`,
  memberLabel: (name, role, term) => `${name}: ${role}, 임기 ${term}.`,
  entryLabel: (index, term, isCommitted) =>
    `임기 ${term}의 리더가 만든 ${index}번 엔트리예요. ${isCommitted ? '커밋된 것을 알아요' : '커밋됐는지 몰라요'}.`,
  index: '인덱스',
  logsLegend: 'T는 임기, 점선은 커밋 여부 모름',
  twoLeaders: '리더 2개',
  waiting: '대기 중',
  results: {
    waiting: () => '대기 중',
    ok: (answer) => `✓ ${answer}`,
    unanswered: () => '✕ 응답 없음',
    lost: (answer) => `${answer} 뒤 유실`,
    stale: (answer) => `${answer} 오래된 값`,
  },
  sentTo: (command, member) => `클라이언트가 ${member}에 ${command} 요청을 보냈어요.`,

  bothLead: (a, b, term) =>
    `\`${a}\`, \`${b}\` 멤버가 모두 임기 ${term}의 리더예요. 둘 다 내 표를 받았어요.`,
  writeLost: (pair, leader) =>
    `클라이언트는 \`${pair}\` 쓰기가 저장됐다고 알지만, 새 리더 \`${leader}\`에는 없어요.`,
  readStale: (read, written) =>
    `나는 \`${read}\` 값을 응답했지만, 새 리더가 이미 \`${written}\` 값을 저장했어요.`,
  leads: (name, term) => `\`${name}\` 멤버가 임기 ${term}의 리더예요.`,
  noLeader: '리더가 없어요.',
  powerCut: '내 전원이 꺼져요.',
  restarted: '다시 켜졌어요.',
  deposed: (term) => `임기 ${term}의 메시지가 왔어요. 이미 리더가 바뀌어서 나는 물러나요.`,
  handedOver: (name) => `\`${name}\` 멤버가 리더 자리를 돌려줘요.`,
  campaigns: '리더가 없어서 내가 표를 요청해요.',
  elected: (term) => `내가 임기 ${term}의 리더로 뽑혔어요.`,
  survived: (pair, leader) => `\`${pair}\` 쓰기는 살아남았어요. 새 리더 \`${leader}\`에 있어요.`,
  missed: (pair, leader) =>
    `\`${leader}\` 멤버가 이미 \`${pair}\` 값을 저장했어요. 내 값은 오래된 값이었어요.`,
  arrives: { put: '새 쓰기가 도착해요.', get: '새 읽기가 도착해요.' },
  nobody: '아무도 응답하지 않아요.',
  nobodyElse: '더는 응답이 없어요.',
  succeeded: {
    put: (pair) => `클라이언트가 \`${pair}\` 쓰기의 성공 응답을 받아요.`,
    get: (pair) => `클라이언트가 \`${pair}\` 값을 받아요.`,
  },
  failed: { put: '클라이언트가 쓰기를 포기해요.', get: '읽기는 실패해요.' },
  harms: { lost: '쓰기 유실', stale: '오래된 값 응답' },
  answered: {
    put: (count, total) => `쓰기 ${total}개 중 ${count}개 저장`,
    get: (count, total) => `읽기 ${total}개 중 ${count}개 응답`,
  },
};

export const memberLevelTexts = { en, ko };
export type MemberLevelTexts = typeof en;
