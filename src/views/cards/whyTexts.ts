/** English and Korean texts for the explanations of why something happened. */

import { describeRefusal } from '../../explain/refusalTexts';
import { type Particle, withParticle } from '../../i18n/korean';
import type { Lang } from '../../i18n/text';
import type { Queries } from '../../player/types';
import type { ExplanationValues, FilterRefusal } from '../../sim/explanation';

type Explanation = NonNullable<Queries['explain']['response']>;

/**
 * Texts for the run's explanations. Technical identifiers are not translated; `because` is shown
 * next to them.
 */
interface WhyTexts {
  readonly chain: string;
  readonly cause: string;
  readonly effect: string;
  readonly why: string;
  readonly noEffects: string;
  readonly effects: (count: number) => string;
  readonly more: (count: number) => string;
  readonly whyTitle: string;
  readonly whyNotTitle: (index: number) => string;
  readonly whoLeads: string;
  readonly noLeaderTitle: string;
  readonly noExplanation: string;
  readonly sentence: Readonly<Record<Explanation['code'], (v: ExplanationValues) => string>>;
  readonly reason: Readonly<
    Record<
      Explanation['reasons'][number]['code'],
      (v: ExplanationValues, refusal?: FilterRefusal) => string
    >
  >;
}

const ROLE_NAMES_EN: Readonly<Record<string, string>> = {
  follower: 'a follower',
  precandidate: 'a pre-candidate',
  candidate: 'a candidate',
  leader: 'leader',
};
const formatRange = ({ from, to }: ExplanationValues) =>
  from === to ? `${from}` : `${from}–${to}`;

function describeRefusalIfAny(refusal: FilterRefusal | undefined, lang: Lang): string {
  return refusal === undefined ? '' : describeRefusal(refusal, lang);
}

const en: WhyTexts = {
  chain: 'Chain',
  cause: 'cause',
  effect: 'effect',
  why: 'why',
  noEffects: 'nothing follows from it',
  effects: (count) => (count === 1 ? '1 effect' : `${count} effects`),
  more: (count) => `${count} more`,
  whyTitle: 'Why?',
  whyNotTitle: (index) => `Why is ${index} not committed?`,
  whoLeads: 'Who leads, and why?',
  noLeaderTitle: 'Why is there no leader?',
  noExplanation: 'Nothing is known about it at this moment.',
  sentence: {
    txnThen: (v) => `${v.who} applies a transaction. All that it compares holds: it takes “then”.`,
    txnElse: (v) =>
      `${v.who} applies a transaction. Something that it compares does not hold: it takes “else”.`,
    compacted: (v) =>
      `${v.who} forgets what was before revision ${v.revision}: it cannot be read or watched any more.`,
    leaseGranted: (v) => `${v.who} knows lease ${v.lease} of ${v.ttl} s now. The leader counts it.`,
    leaseEnded: (v) =>
      `Lease ${v.lease} ends at ${v.who}, and with it ${v.keys === 1 ? '1 key' : `${v.keys} keys`}.`,
    leaseExpired: (v) => `Leader ${v.who} finds lease ${v.lease} over and proposes to end it.`,
    renewed: (v) => `Leader ${v.who} gives lease ${v.lease} its whole ${v.ttl} s again.`,
    alarmOn: (v) =>
      `${v.who} raises NOSPACE: from now on it refuses what makes the database larger.`,
    alarmOff: (v) => `${v.who} lifts NOSPACE: it takes writes again.`,
    defrag: (v) => `${v.who} rewrites its database file. Until it is done it serves nobody.`,
    watched: (v) =>
      `${v.who} hears ${v.count === 1 ? '1 change' : `${v.count} changes`} on its watch, up to revision ${v.revision}.`,
    watchCanceled: (v) => `The watch of ${v.who} is canceled.`,
    rewatched: (v) =>
      `${v.who} watches at ${v.member} now, from revision ${v.from} on: it has heard what came before.`,
    role: (v) => `${v.who} becomes ${ROLE_NAMES_EN[String(v.to)] ?? v.to} in term ${v.term}.`,
    voted: (v) => `${v.who} votes for ${v.to} in term ${v.term}.`,
    refusedVote: (v) => `${v.who} refuses its vote to ${v.to} for term ${v.term}.`,
    appendOwn: (v) => `Leader ${v.who} appends ${formatRange(v)} in its term ${v.term}.`,
    appendCopy: (v) => `${v.who} copies ${formatRange(v)} (T${v.term}) from leader ${v.lead}.`,
    commitLeader: (v) => `${v.who} commits up to ${v.index}: a majority has stored it.`,
    commitFollower: (v) => `${v.who} commits up to ${v.index}: leader ${v.lead} says so.`,
    truncate: (v) => `${v.who} erases ${formatRange(v)}: the leader has other entries there.`,
    answerOk: (v) => `${v.who} hears that ${v.label} has succeeded.`,
    answerFailed: (v) => `${v.who} hears that ${v.label} has failed.`,
    answerUnknown: (v) => `${v.who} does not learn what became of ${v.label}.`,
    droppedCut: (v) => `${v.type} from ${v.from} to ${v.to} ends at the cut.`,
    droppedLoss: (v) => `${v.type} from ${v.from} to ${v.to} is lost on its way.`,
    droppedStopped: (v) => `${v.type} from ${v.from} finds ${v.to} stopped.`,
    quorumFailed: (v) => `${v.who} has heard from too few since its last check: ${v.active}.`,
    ballot: (v) => `${v.who} counts a ${v.granted === 1 ? 'yes' : 'no'} from ${v.from}.`,
    message: (v) => `${v.type} from ${v.from} arrives at ${v.to}.`,
    timer: (v) => `A timer of ${v.who} rings: ${v.name}.`,
    action: () => 'You did this, or the scenario did.',
    notCommitted: (v) =>
      v.needed === 0
        ? `Nobody leads who holds ${v.index}.`
        : `${v.count} ${v.count === 1 ? 'holds' : 'hold'} it. ${v.needed} are needed.`,
    ownTermRule: (v) =>
      `${v.count} hold it, but it is of an older term: it waits for an entry of term ${v.term}.`,
    follows: (v) => `${v.who} follows ${v.lead}, the leader of term ${v.term}.`,
    awaits: (v) =>
      `${v.who} holds it and has not heard from leader ${v.lead} that it is committed.`,
    stopped: (v) => `${v.who} is stopped.`,
    empty: (v) =>
      `The data directory of ${v.who} is empty. It can join only as a member that has just been added.`,
    exitRemoved: (v) =>
      `${v.who} has ended: its id was removed from the cluster. To come back it needs an empty directory, member add, and a start with --initial-cluster-state=existing.`,
    exitForgetful: (v) =>
      `${v.who} has ended: the others count on what it has lost. Remove it, add it again, and start it with an empty directory and --initial-cluster-state=existing.`,
    exitStranger: (v) =>
      `${v.who} has ended: the cluster has no place for it. First member add must be accepted.`,
    stalled: (v) =>
      `${v.who} waits for its disk. Until that has written, it sends nothing and its timers stand still.`,
    exitOther: (v) => `${v.who} has ended by itself.`,
    joining: (v) =>
      `${v.who} serves no client yet: first a majority must commit that it is there, and it must apply that.`,
    joined: (v) =>
      `${v.who} has applied its own announcement, so it has caught up. It lets clients in.`,
    restored: (v) =>
      `${v.who} gets a data directory made of the snapshot at revision ${v.revision}. Nothing later is in it.`,
    forced: (v) =>
      `${v.who} removes all others without asking them. Entries that it drops as not committed: ${v.count}.`,
    refusedUnhealthy: (v) =>
      `${v.who} refuses: too few members have been connected for 5 s, so the change could cost the majority. A dead member is removed first.`,
    refusedOther: (v) => `${v.who} does not go through with it.`,
    autoCompaction: (v) =>
      `${v.who} leads, and proposes by itself to compact at revision ${v.revision}.`,
    paused: (v) => `${v.who} is paused: what arrives waits.`,
    leads: (v) => `${v.who} leads term ${v.term}.`,
    noLeader: (v) => `Nobody leads. ${v.needed} votes are needed.`,
    podPlaced: (v) => `${v.pod} goes to ${v.node}: its total of ${v.total} is the highest.`,
    podDrawn: (v) =>
      `${v.pod} goes to ${v.node}. ${v.count} nodes share the highest total, ${v.total}: chance decides.`,
    podOnlyNode: (v) =>
      v.nodes === 1
        ? `${v.pod} goes to ${v.node}: there is no other node.`
        : `${v.pod} goes to ${v.node}, the only one of ${v.nodes} nodes that can take it.`,
    podNowhere: (v) =>
      `No node can take ${v.pod}.${v.tried ? ` It was last tried at ${v.tried} s.` : ''}`,
    podPreempts: (v) =>
      `${v.pod} is more important: ${v.count === 1 ? '1 pod has' : `${v.count} pods have`} to leave ${v.node} for it.`,
    podUnscored: (v) => `${v.pod} would fit, but a score plugin has failed. It is tried again.`,
    podRejected: (v) => `${v.pod} could not be written on its node. The scheduler tries it again.`,
    podBound: (v) => `${v.pod} has its node: the API server has written ${v.node} on it.`,
    podBinding: (v) => `${v.pod} goes to ${v.node}. The API server is writing it down.`,
    podPreBinding: (v) => `${v.pod} goes to ${v.node} as soon as its claims have their volumes.`,
    podSought: (v) => `${v.scheduler} is looking for a node for ${v.pod}.`,
    podQueued: (v) => `${v.pod} waits until ${v.scheduler} has time for it.`,
    podGated: (v) => `${v.pod} is not tried before its gates are gone.`,
    podOfNobody: (v) =>
      `${v.pod} asks for the scheduler ${v.scheduler}. Nobody has that name, so it waits, and nobody says why.`,
    noScheduler: (v) =>
      `${v.pod} has no node, and ${v.scheduler}, which would find one, does not work.`,
    podUntended: (v) => `The kubelet of ${v.node} does not run: nobody looks after ${v.pod}.`,
    podOnNoNode: (v) =>
      `There is no node ${v.node}. ${v.pod} names it in nodeName, so no scheduler looks for another.`,
    podOnBareNode: (v) =>
      `${v.node} is only an object, without a machine: nobody looks after ${v.pod}.`,
    podUnheard: (v) => `The kubelet of ${v.node} has not heard of ${v.pod} yet.`,
    podSandbox: (v) => `${v.node} prepares the pod: its network and its address.`,
    podPulls: (v) => `${v.node} pulls the image.`,
    podStarts: (v) => `${v.node} starts the container.`,
    podNotReady: () => 'Not all of its containers are ready.',
    podBehindGate: () =>
      'Its containers are ready. Whoever has given it a readiness gate has not opened that.',
    podDoubted: (v) =>
      `It runs well. But ${v.node} is not ready for the node controller, which therefore calls its pods not ready.`,
    podUntold: () => 'It is ready. The API server has not heard of that yet.',
    objectMade: (v) => `${v.who} has made ${v.what}.`,
    objectEnds: (v) => `${v.who} has deleted ${v.what}. It still gets time to end.`,
    objectEmptied: (v) =>
      `${v.who} has deleted ${v.what}. It stays until what belongs to it has gone.`,
    objectHeld: (v) =>
      `${v.who} has deleted ${v.what}. It stays until its finalizers are taken off: ${v.finalizers}.`,
    objectUnconfirmed: (v) =>
      `${v.who} has deleted ${v.what}. Its time is over, but no kubelet confirms its end. It stays until ${v.node} answers again. Deleting that node or tainting it out-of-service frees the pod too, but is safe only once its machine is off. A successor with a zonal disk needs a node in that zone.`,
    objectGone: (v) => `${v.who} has deleted ${v.what}. Nothing is left of it.`,
  },
  reason: {
    ownDisk: () => 'own disk',
    acknowledged: (v) => `ack, match ${v.index}`,
    granted: () => 'granted the vote',
    refused: () => 'refused the vote',
    appendCut: () => 'MsgApp ended at the cut',
    appendLost: () => 'MsgApp was lost',
    appendUnderway: () => 'MsgApp is on its way',
    ackCut: () => 'MsgAppResp ended at the cut',
    ackLost: () => 'MsgAppResp was lost',
    ackUnderway: () => 'MsgAppResp is on its way',
    syncing: () => 'is writing it to its disk',
    memberStopped: () => 'is stopped',
    memberPaused: () => 'is paused',
    rejected: () => 'rejected it: entries before it are missing',
    notSent: () => 'has not been sent it yet',
    needsSnapshot: () => 'needs a snapshot first',
    waits: () => 'waits for its election timer',
    asks: (v) => `asks for votes: ${v.count} of the ${v.needed} needed`,
    noMajority: (v) => `reaches ${v.count} of the ${v.needed} needed`,
    learnerOnly: () => 'may not campaign',
    total: (v) => `${v.total}: ${v.parts}`,
    failsNext: (_, refusal) => `besides, ${describeRefusalIfAny(refusal, 'en')}`,
    filteredOut: (_, refusal) => describeRefusalIfAny(refusal, 'en'),
    saidLast: (v) => String(v.message),
    containerWaits: (v) => [v.reason, v.message].filter((part) => part !== '').join(': '),
    containerEnded: (v) => `ended with exit code ${v.exitCode}: ${v.reason}`,
    probeFails: (v) =>
      `its ${v.type} probe fails${Number(v.count) > 1 ? `, ${v.count} times in a row` : ''}`,
    probeAwaited: (v) =>
      v.type === '' ? 'runs, and is not ready yet' : `waits for its ${v.type} probe`,
    wantedIt: () => 'asked for it',
    endsIt: () => 'asked for its end',
    terminating: () => 'stops its containers',
    terminated: () => 'has stopped them',
    forgotten: () => 'removes it from etcd',
  },
};

const ROLE_NAMES_KO: Readonly<Record<string, string>> = {
  follower: '팔로워',
  precandidate: '예비 후보',
  candidate: '후보',
  leader: '리더',
};
const addParticle = (value: string | number | undefined, forms: Particle) =>
  withParticle(String(value ?? ''), forms);

const ko: WhyTexts = {
  chain: '사슬',
  cause: '원인',
  effect: '결과',
  why: '왜',
  noEffects: '여기서 이어지는 것이 없어요',
  effects: (count) => `결과 ${count}개`,
  more: (count) => `외 ${count}개`,
  whyTitle: '왜일까요?',
  whyNotTitle: (index) => `${index}번은 왜 커밋되지 않았을까요?`,
  whoLeads: '누가, 왜 리더일까요?',
  noLeaderTitle: '왜 리더가 없을까요?',
  noExplanation: '이 순간에는 알려진 것이 없어요.',
  sentence: {
    txnThen: (v) =>
      `${addParticle(v.who, '이/가')} 트랜잭션을 적용해요. 비교가 모두 성립해 “then” 갈래로 가요.`,
    txnElse: (v) =>
      `${addParticle(v.who, '이/가')} 트랜잭션을 적용해요. 성립하지 않는 비교가 있어 “else” 갈래로 가요.`,
    compacted: (v) =>
      `${addParticle(v.who, '이/가')} 리비전 ${v.revision} 이전을 잊어요. 이제 읽거나 워치할 수 없어요.`,
    leaseGranted: (v) =>
      `${addParticle(v.who, '이/가')} ${v.ttl}초짜리 리스 ${addParticle(v.lease, '을/를')} 알게 돼요. 시간은 리더가 세요.`,
    leaseEnded: (v) =>
      `${v.who}에서 리스 ${addParticle(v.lease, '이/가')} 끝나고 키 ${v.keys}개가 사라져요.`,
    leaseExpired: (v) =>
      `리더 ${addParticle(v.who, '이/가')} 시간이 다 된 리스 ${addParticle(v.lease, '을/를')} 끝내자고 제안해요.`,
    renewed: (v) =>
      `리더 ${addParticle(v.who, '이/가')} 리스 ${v.lease}에 ${v.ttl}초를 처음부터 다시 줘요.`,
    alarmOn: (v) =>
      `${addParticle(v.who, '이/가')} NOSPACE를 울려요. 데이터베이스가 커지는 요청은 거절해요.`,
    alarmOff: (v) => `${addParticle(v.who, '이/가')} NOSPACE를 풀어요. 다시 쓸 수 있어요.`,
    defrag: (v) =>
      `${addParticle(v.who, '이/가')} 데이터베이스 파일을 다시 써요. 끝날 때까지 아무에게도 답하지 않아요.`,
    watched: (v) =>
      `${addParticle(v.who, '이/가')} 워치에서 리비전 ${v.revision}까지 변경 ${v.count}개를 들어요.`,
    watchCanceled: (v) => `${v.who}의 워치가 취소돼요.`,
    rewatched: (v) =>
      `${addParticle(v.who, '이/가')} ${v.member}에서 리비전 ${v.from}부터 다시 워치해요. 그 앞은 이미 들었어요.`,
    role: (v) =>
      `${addParticle(v.who, '이/가')} 임기 ${v.term}에서 ${ROLE_NAMES_KO[String(v.to)] ?? v.to} 역할이 돼요.`,
    voted: (v) => `${addParticle(v.who, '이/가')} 임기 ${v.term}에서 ${v.to}에게 투표해요.`,
    refusedVote: (v) =>
      `${addParticle(v.who, '이/가')} 임기 ${v.term}의 표를 ${v.to}에게 주지 않아요.`,
    appendOwn: (v) =>
      `리더 ${addParticle(v.who, '이/가')} 자기 임기 ${v.term}의 ${formatRange(v)}번을 기록해요.`,
    appendCopy: (v) =>
      `${addParticle(v.who, '이/가')} 리더 ${v.lead}의 ${formatRange(v)}번(T${v.term})을 복사해요.`,
    commitLeader: (v) =>
      `${addParticle(v.who, '이/가')} ${v.index}번까지 커밋해요. 과반수가 저장했어요.`,
    commitFollower: (v) =>
      `${addParticle(v.who, '이/가')} ${v.index}번까지 커밋해요. 리더 ${v.lead}의 말이에요.`,
    truncate: (v) =>
      `${addParticle(v.who, '이/가')} ${formatRange(v)}번을 지워요. 리더의 그 자리에는 다른 항목이 있어요.`,
    answerOk: (v) => `${v.who}: ${v.label} 성공을 들어요.`,
    answerFailed: (v) => `${v.who}: ${v.label} 실패를 들어요.`,
    answerUnknown: (v) => `${v.who}: ${v.label} 결과를 알지 못해요.`,
    droppedCut: (v) =>
      `${v.from}에서 ${v.to}로 가던 ${addParticle(v.type, '이/가')} 끊긴 곳에서 사라져요.`,
    droppedLoss: (v) =>
      `${v.from}에서 ${v.to}로 가던 ${addParticle(v.type, '이/가')} 도중에 사라져요.`,
    droppedStopped: (v) =>
      `${v.from}의 ${addParticle(v.type, '이/가')} 도착했지만 ${addParticle(v.to, '은/는')} 멈춰 있어요.`,
    quorumFailed: (v) =>
      `${addParticle(v.who, '이/가')} 지난 확인 뒤로 들은 멤버가 너무 적어요: ${v.active}.`,
    ballot: (v) =>
      `${addParticle(v.who, '이/가')} ${v.from}의 ${v.granted === 1 ? '찬성' : '반대'}을 세요.`,
    message: (v) => `${v.from}의 ${addParticle(v.type, '이/가')} ${v.to}에 도착해요.`,
    timer: (v) => `${v.who}의 타이머가 울려요: ${v.name}.`,
    action: () => '직접 했거나 시나리오가 한 일이에요.',
    notCommitted: (v) =>
      v.needed === 0
        ? `${v.index}번을 가진 리더가 없어요.`
        : `${v.count}개 멤버가 가지고 있어요. ${v.needed}개가 필요해요.`,
    ownTermRule: (v) =>
      `${v.count}개가 가졌지만 이전 임기의 항목이라 임기 ${v.term}의 항목을 기다려요.`,
    follows: (v) =>
      `${addParticle(v.who, '은/는')} 임기 ${v.term}의 리더 ${addParticle(v.lead, '을/를')} 따라요.`,
    awaits: (v) =>
      `${addParticle(v.who, '은/는')} 가지고 있지만, 커밋되었다는 소식을 리더 ${v.lead}에게서 아직 듣지 못했어요.`,
    stopped: (v) => `${addParticle(v.who, '은/는')} 멈춰 있어요.`,
    empty: (v) =>
      `${v.who}의 데이터 디렉터리가 비어 있어요. 새로 추가된 멤버로만 합류할 수 있어요.`,
    exitRemoved: (v) =>
      `${v.who}의 ID가 클러스터에서 제거되어 종료했어요. 돌아오려면 디렉터리를 비우고 member add를 한 뒤 --initial-cluster-state=existing으로 시작해야 해요.`,
    exitForgetful: (v) =>
      `${addParticle(v.who, '이/가')} 잃어버린 기록을 다른 멤버들은 믿고 있어서 종료했어요. 제거하고 다시 추가한 뒤, 빈 디렉터리에서 --initial-cluster-state=existing으로 시작하세요.`,
    exitStranger: (v) =>
      `클러스터에 ${v.who}의 자리가 없어서 종료했어요. member add가 먼저 받아들여져야 해요.`,
    stalled: (v) =>
      `${addParticle(v.who, '이/가')} 디스크를 기다려요. 다 쓸 때까지 아무것도 보내지 못하고 타이머도 멈춰요.`,
    exitOther: (v) => `${addParticle(v.who, '이/가')} 스스로 종료했어요.`,
    joining: (v) =>
      `${addParticle(v.who, '은/는')} 아직 클라이언트를 받지 않아요. 자기가 왔다는 항목을 과반수가 커밋하고, 그것을 적용해야 해요.`,
    joined: (v) =>
      `${addParticle(v.who, '이/가')} 자기가 왔다는 항목까지 적용해 따라잡았어요. 이제 클라이언트를 받아요.`,
    restored: (v) =>
      `리비전 ${v.revision}의 스냅숏으로 ${v.who}의 데이터 디렉터리를 만들어요. 그 뒤의 쓰기는 들어 있지 않아요.`,
    forced: (v) =>
      `${addParticle(v.who, '이/가')} 묻지 않고 다른 멤버를 모두 제거해요. 커밋되지 않은 항목 ${v.count}개는 버려요.`,
    refusedUnhealthy: (v) =>
      `${addParticle(v.who, '이/가')} 거절해요. 5초 이상 연결된 멤버가 모자라서 과반수를 잃을 수 있어요. 죽은 멤버부터 제거하세요.`,
    refusedOther: (v) => `${addParticle(v.who, '은/는')} 그대로 진행하지 못해요.`,
    autoCompaction: (v) =>
      `리더 ${addParticle(v.who, '이/가')} 리비전 ${v.revision}에서 컴팩션하자고 스스로 제안해요.`,
    paused: (v) => `${addParticle(v.who, '은/는')} 일시 정지 중이고, 도착한 것은 기다려요.`,
    leads: (v) => `${addParticle(v.who, '이/가')} 임기 ${v.term}의 리더예요.`,
    noLeader: (v) => `리더가 없어요. ${v.needed}표가 필요해요.`,
    podPlaced: (v) =>
      `${addParticle(v.pod, '은/는')} ${addParticle(v.node, '으로/로')} 가요. 총점 ${v.total}점으로 가장 높아요.`,
    podDrawn: (v) =>
      `${addParticle(v.pod, '은/는')} ${addParticle(v.node, '으로/로')} 가요. 노드 ${v.count}개가 총점 ${v.total}점으로 같아서 무작위로 골랐어요.`,
    podOnlyNode: (v) =>
      v.nodes === 1
        ? `${addParticle(v.pod, '은/는')} ${addParticle(v.node, '으로/로')} 가요. 다른 노드가 없어요.`
        : `${addParticle(v.pod, '은/는')} ${addParticle(v.node, '으로/로')} 가요. 노드 ${v.nodes}개 중 받을 수 있는 곳은 여기뿐이에요.`,
    podNowhere: (v) =>
      `${addParticle(v.pod, '을/를')} 받을 수 있는 노드가 없어요.${v.tried ? ` 마지막 시도는 ${v.tried}초에 있었어요.` : ''}`,
    podPreempts: (v) =>
      `${addParticle(v.pod, '이/가')} 더 중요해서, 파드 ${v.count}개가 ${v.node}에서 자리를 비워야 해요.`,
    podUnscored: (v) =>
      `${addParticle(v.pod, '이/가')} 들어갈 노드는 있지만 점수 플러그인이 실패했어요. 다시 시도해요.`,
    podRejected: (v) => `${v.pod}에 노드를 적지 못했어요. 스케줄러가 다시 시도해요.`,
    podBound: (v) =>
      `${v.pod}의 노드가 정해졌어요. API 서버가 ${addParticle(v.node, '을/를')} 적었어요.`,
    podBinding: (v) =>
      `${addParticle(v.pod, '은/는')} ${addParticle(v.node, '으로/로')} 가요. API 서버가 적고 있어요.`,
    podPreBinding: (v) =>
      `${addParticle(v.pod, '은/는')} 클레임이 볼륨을 얻는 대로 ${addParticle(v.node, '으로/로')} 가요.`,
    podSought: (v) => `스케줄러(${v.scheduler})가 ${v.pod}의 노드를 찾고 있어요.`,
    podQueued: (v) => `${addParticle(v.pod, '은/는')} 스케줄러(${v.scheduler})의 차례를 기다려요.`,
    podGated: (v) =>
      `게이트가 모두 사라질 때까지 ${addParticle(v.pod, '은/는')} 스케줄링하지 않아요.`,
    podOfNobody: (v) =>
      `${addParticle(v.pod, '은/는')} 스케줄러 ${addParticle(v.scheduler, '을/를')} 찾아요. 그런 이름의 스케줄러가 없어서 아무 말 없이 기다려요.`,
    noScheduler: (v) =>
      `${v.pod}에 노드가 없는데, 노드를 찾아 줄 스케줄러(${v.scheduler})가 돌고 있지 않아요.`,
    podUntended: (v) =>
      `${v.node}의 kubelet이 돌지 않아서 ${addParticle(v.pod, '을/를')} 돌볼 쪽이 없어요.`,
    podOnNoNode: (v) =>
      `${v.node} 노드는 없어요. ${v.pod}의 nodeName에 적혀 있어서 스케줄러도 다른 노드를 찾지 않아요.`,
    podOnBareNode: (v) =>
      `${v.node} 노드는 머신 없이 오브젝트만 있어서 ${addParticle(v.pod, '을/를')} 돌볼 쪽이 없어요.`,
    podUnheard: (v) => `${v.node}의 kubelet이 아직 ${addParticle(v.pod, '을/를')} 몰라요.`,
    podSandbox: (v) => `${addParticle(v.node, '이/가')} 파드의 네트워크와 주소를 준비해요.`,
    podPulls: (v) => `${addParticle(v.node, '이/가')} 이미지를 받고 있어요.`,
    podStarts: (v) => `${addParticle(v.node, '이/가')} 컨테이너를 시작해요.`,
    podNotReady: () => '아직 준비되지 않은 컨테이너가 있어요.',
    podBehindGate: () => '컨테이너는 준비됐어요. 준비 게이트를 단 쪽이 아직 열어 주지 않았어요.',
    podDoubted: (v) =>
      `파드는 잘 돌아요. 하지만 노드 컨트롤러가 ${v.node} 노드를 준비되지 않았다고 보고, 그 파드들도 그렇게 적었어요.`,
    podUntold: () => '준비됐어요. API 서버가 아직 그 소식을 듣지 못했어요.',
    objectMade: (v) => `${addParticle(v.who, '이/가')} ${addParticle(v.what, '을/를')} 만들었어요.`,
    objectEnds: (v) =>
      `${addParticle(v.who, '이/가')} ${addParticle(v.what, '을/를')} 지웠어요. 끝낼 시간은 남아 있어요.`,
    objectEmptied: (v) =>
      `${addParticle(v.who, '이/가')} ${addParticle(v.what, '을/를')} 지웠어요. 딸린 것이 모두 사라질 때까지 남아요.`,
    objectHeld: (v) =>
      `${addParticle(v.who, '이/가')} ${addParticle(v.what, '을/를')} 지웠어요. 파이널라이저가 떨어질 때까지 남아요: ${v.finalizers}.`,
    objectUnconfirmed: (v) =>
      `${addParticle(v.who, '이/가')} ${addParticle(v.what, '을/를')} 지웠어요. 끝낼 시간은 지났지만 끝났다고 확인해 주는 kubelet이 없어요. ${v.node} 노드가 다시 답할 때까지 남아요. 노드를 지우거나 out-of-service 테인트를 붙여도 풀리지만, 머신이 꺼진 뒤에만 안전해요. 디스크가 존에 묶여 있다면 새 파드에는 그 존의 노드가 필요해요.`,
    objectGone: (v) =>
      `${addParticle(v.who, '이/가')} ${addParticle(v.what, '을/를')} 지웠어요. 이제 남은 것이 없어요.`,
  },
  reason: {
    ownDisk: () => '자기 디스크',
    acknowledged: (v) => `응답, match ${v.index}`,
    granted: () => '찬성',
    refused: () => '반대',
    appendCut: () => 'MsgApp이 끊긴 곳에서 사라짐',
    appendLost: () => 'MsgApp이 사라짐',
    appendUnderway: () => 'MsgApp이 가는 중',
    ackCut: () => 'MsgAppResp가 끊긴 곳에서 사라짐',
    ackLost: () => 'MsgAppResp가 사라짐',
    ackUnderway: () => 'MsgAppResp가 오는 중',
    syncing: () => '디스크에 쓰는 중',
    memberStopped: () => '멈춰 있음',
    memberPaused: () => '일시 정지 중',
    rejected: () => '거절함: 앞의 항목이 없음',
    notSent: () => '아직 보내지 않음',
    needsSnapshot: () => '스냅숏이 먼저 필요함',
    waits: () => '선거 타이머를 기다림',
    asks: (v) => `표를 모으는 중: 필요한 ${v.needed}표 중 ${v.count}표`,
    noMajority: (v) => `닿는 멤버 ${v.count}, 필요한 수 ${v.needed}`,
    learnerOnly: () => '선거에 나설 수 없음',
    total: (v) => `${v.total}점: ${v.parts}`,
    failsNext: (_, refusal) => `그 밖에도 ${describeRefusalIfAny(refusal, 'ko')}`,
    filteredOut: (_, refusal) => describeRefusalIfAny(refusal, 'ko'),
    saidLast: (v) => String(v.message),
    containerWaits: (v) => [v.reason, v.message].filter((part) => part !== '').join(': '),
    containerEnded: (v) => `종료 코드 ${v.exitCode}: ${v.reason}`,
    probeFails: (v) => `${v.type} 프로브 실패${Number(v.count) > 1 ? `, 연달아 ${v.count}번` : ''}`,
    probeAwaited: (v) =>
      v.type === '' ? '돌고 있지만 아직 준비되지 않음' : `${v.type} 프로브를 기다림`,
    wantedIt: () => '만들어 달라고 요청함',
    endsIt: () => '끝내 달라고 요청함',
    terminating: () => '컨테이너를 멈춤',
    terminated: () => '모두 멈췄음',
    forgotten: () => 'etcd에서 지움',
  },
};

export const whyTexts: Readonly<Record<Lang, WhyTexts>> = { en, ko };
