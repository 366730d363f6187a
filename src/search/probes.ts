import type { ClientState } from '../components/client/types';
import type { ClusterWorld, Watched } from '../components/contract';
import { membersIn } from '../components/etcd/members';
import { labelOfEntry } from '../components/etcd/observe';
import { majority } from '../components/etcd/raft/commit';
import type { RaftWitness, Violation } from '../components/etcd/raft/invariants';
import { isUpToDate, lastIndex, lastTerm, termAt } from '../components/etcd/raft/log';
import type { RaftLog } from '../components/etcd/raft/types';
import type { MemberState } from '../components/etcd/types';
import { short } from '../components/explanation';
import type { KubeletState } from '../components/kubelet/types';
import { isCutBetween } from '../components/network/sim/state';
import { allocatableOf, requestsOf } from '../components/scheduler/sim/podRequests';
import type { Micros, SimEvent } from '../kernel/types';
import { keyOf } from '../kube/api';
import { selects } from '../kube/labelSelectors';
import type { Deployment, KubeObject, Node, Pod } from '../kube/types';
import { outcomeOf } from '../scenario/outcome';
import type { Bilingual } from '../scenario/types';
import { STEADY } from './goals';

/** What is looked for, as functions of a run's events. They keep nothing, so that a run can go on from any instant. */

export interface Reading<M = unknown> {
  /** 1 = it holds; below that, how near the run is. Only the order of the values means anything. */
  readonly near: number;
  /** Of what it holds, as a link selects it: `pod/default/web-1`; absent = of the event. */
  readonly about?: string;
  /** What is so, in a sentence; where it does not hold, what makes it near. */
  readonly says?: Bilingual;
  /** What the probe is given with the next event. */
  readonly memory?: M;
}

/** Returns the reading after an event, which is the one `before` where the event changes nothing. */
export type Probe<M = unknown> = (
  before: Reading<M>,
  event: SimEvent,
  world: ClusterWorld,
  watched: Watched,
) => Reading<M>;

const OF_RAFT = new Set(['role', 'append', 'truncate', 'commit', 'vote']);

function movesRaft({ kind, notes }: SimEvent): boolean {
  return kind === 'action' || notes.some(({ reason }) => OF_RAFT.has(reason));
}

/** A place in the log, and the term of the entry that is promised to stay there. */
interface Promised {
  readonly index: number;
  readonly term: number;
}

/**
 * How near somebody who lacks a promised entry is to being elected; 0 = no majority's disks would vote for such a one,
 * which is what Raft's rules see to. It is nearer when what they have in memory would, too, and when no leader can
 * bring them the entry any more.
 */
function exposure(
  world: ClusterWorld,
  members: readonly MemberState[],
  promised: Promised,
): number {
  const lacks = (log: RaftLog) =>
    promised.index > log.snapshot.index && termAt(log, promised.index) !== promised.term;
  let near = 0;
  for (const { disk, raft } of members) {
    if (!lacks(disk.log)) continue;
    const wouldVote = (log: RaftLog) => isUpToDate(log, lastIndex(disk.log), lastTerm(disk.log));
    const voters = members.filter((one) => wouldVote(one.disk.log));
    const needed = majority(raft.config.voters.length);
    if (voters.length < needed) continue;
    const certain = voters.filter((one) => one.status === 'stopped' || wouldVote(one.raft.log));
    const leaders = members.filter((one) => one.status === 'running' && one.raft.role === 'leader');
    const deserted = certain.filter((one) =>
      leaders.every(({ raft: { id } }) => isCutBetween(world.network, id, one.raft.id)),
    );
    const awake = deserted.filter(({ status }) => status === 'running');
    const steps = [certain, deserted, awake].map(({ length }) => Math.min(1, length / needed));
    near = Math.max(near, 0.7 + steps.reduce((sum, step) => sum + step) / 16);
  }
  return near;
}

/** How near Raft is to breaking a promise, whichever of its rules is missing: the steps that its proof rules out. */
function peril(world: ClusterWorld, promised: Promised | undefined): Reading<never> {
  const members = membersIn(world).filter(({ raft }) => raft.config.voters.includes(raft.id));
  let near = promised === undefined ? 0 : exposure(world, members, promised);
  for (const { raft: one, status } of members)
    for (const { raft: other, status: otherStatus } of members) {
      if (one === other) continue;
      const last = lastIndex(other.log);
      const own = termAt(one.log, last);
      const leads = one.role === 'leader' && one.term > other.term;
      // Two logs differ at one place. Worse if the newer entry cannot spread, worst if the older one is a newer leader's.
      if (own !== null && own < lastTerm(other.log)) {
        const heirs = members.filter(
          ({ raft }) =>
            termAt(raft.log, last) === lastTerm(other.log) ||
            (otherStatus === 'running' && !isCutBetween(world.network, other.id, raft.id)),
        );
        const isContained = heirs.length < majority(members.length);
        const steps = [isContained, isContained && status === 'running', leads, leads];
        near = Math.max(near, 0.4 + steps.filter(Boolean).length / 16);
      } else if (leads && own === null) near = Math.max(near, 0.2);
      else if (one.role === 'candidate' && other.role !== 'follower' && one.term === other.term)
        near = Math.max(near, 0.1);
    }
  return { near, says: PERILS[near >= 0.7 ? 'electable' : near >= 0.4 ? 'differing' : 'restless'] };
}

const PERILS = {
  electable: {
    en: 'a member that lacks a committed entry could be elected',
    ko: '커밋된 항목이 없는 멤버가 뽑힐 수 있어요',
  },
  differing: {
    en: 'two logs differ at one place, where nothing is committed twice',
    ko: '두 로그가 한 자리에서 다르지만, 두 번 커밋되지는 않았어요',
  },
  restless: {
    en: 'members compete, or a new leader lacks what is not committed',
    ko: '멤버끼리 경쟁하거나, 새 리더에게 커밋 전의 항목이 없어요',
  },
};

/** Who has given whom a vote; a candidate gives its own to itself. */
interface Ballot {
  readonly term: number;
  readonly voter: string;
  readonly candidate: string;
}

function ballotsIn({ to, notes }: SimEvent): Ballot[] {
  return notes.flatMap(({ reason, data }) => {
    const isOwn = reason === 'role' && data.to === 'candidate';
    if (!isOwn && !(reason === 'vote' && data.granted === true && data.pre !== true)) return [];
    const voter = short(to);
    return { term: Number(data.term), voter, candidate: isOwn ? voter : String(data.to) };
  });
}

/** The witness knows what contradicts what; a reader also wants to know who has done it, or which write it is. */
function brokenWords(
  { invariant, message }: Violation,
  { committed, leaders }: RaftWitness,
  ballots: readonly Ballot[],
  { to, notes }: SimEvent,
): Bilingual {
  const term = Number(notes.find(({ reason }) => reason === 'role')?.data.term);
  const [earlier, later] = [leaders[term]?.id, short(to)];
  if (invariant === 'Election Safety') {
    const [one = [], other = []] = [earlier, later].map((id) =>
      ballots.flatMap((cast) => (cast.term === term && cast.candidate === id ? cast.voter : [])),
    );
    const twice = one.find((voter) => other.includes(voter));
    if (twice !== undefined)
      return {
        en: `${message}: ${twice} has voted for both (${invariant})`,
        ko: `임기 ${term}의 리더가 둘이에요(${earlier}, ${later}). ${twice}의 표가 양쪽에 다 갔어요 (${invariant})`,
      };
  }
  if (invariant === 'Leader Completeness' && committed.last) {
    const write = labelOfEntry(committed.last);
    return {
      en: `${message}${write && `, the write ${write}`} (${invariant})`,
      ko: `임기 ${term}의 리더 ${later}에게 커밋된 ${committed.length}번 항목${write && `(${write})`}이 없어요 (${invariant})`,
    };
  }
  return { en: `${message} (${invariant})`, ko: `${invariant} 위반: ${message}` };
}

export const brokenPromise: Probe<readonly Ballot[]> = (before, event, world) => {
  const witness = world.witness as RaftWitness;
  const [broken] = witness.violations;
  if (before.near === 1 || (broken === undefined && !movesRaft(event))) return before;
  const memory = [...(before.memory ?? []), ...ballotsIn(event)];
  if (broken !== undefined) return { near: 1, says: brokenWords(broken, witness, memory, event) };
  const { last, length } = witness.committed;
  return { ...peril(world, last ? { index: length, term: last.term } : undefined), memory };
};

export const twoLeaders: Probe = (before, event, world) => {
  if (!movesRaft(event)) return before;
  const running = membersIn(world).flatMap(({ status, raft }) =>
    status === 'running' ? raft : [],
  );
  const [one, other] = running.filter(({ role }) => role === 'leader');
  const standing = running.filter(({ role }) => role !== 'follower').length;
  if (one === undefined || other === undefined) {
    const says = {
      en: 'one leads while another campaigns',
      ko: '하나가 리더인데 다른 하나가 출마해요',
    };
    return { near: one && standing > 1 ? 0.5 : 0, says };
  }
  const old = one.term === other.term ? null : (one.term < other.term ? one : other).id;
  const says = {
    en: `${one.id} leads term ${one.term}, and ${other.id} term ${other.term}${old ? `. Raft allows that: ${old} gets no new write through` : ''}`,
    ko: `${one.id}: 임기 ${one.term}의 리더, ${other.id}: 임기 ${other.term}의 리더${old ? `. Raft가 허용하는 일이에요. ${old}의 새 쓰기는 통과하지 못해요` : ''}`,
  };
  return { near: 1, says };
};

/** An "ok" that one of the steady clients has heard, and the entry that it stands for; index 0 = the key is not there. */
interface Heard extends Promised {
  readonly event: number;
  readonly at: Micros;
  readonly sentAt: Micros;
  readonly isRead: boolean;
  /** `count=3`; `count=` = it has read nothing. */
  readonly written: string;
}

function heardIn({ id, at, notes }: SimEvent, world: ClusterWorld): Heard | null {
  const answer = notes.find(({ reason, data }) => reason === 'answer' && data.outcome === 'ok');
  if (answer?.about !== STEADY.writer && answer?.about !== STEADY.reader) return null;
  const { label, text, sentAt } = answer.data;
  const isRead = answer.about === STEADY.reader;
  const written = isRead ? `${STEADY.key}=${text}` : String(label).replace('put ', '');
  const entry = membersIn(world)
    .flatMap(({ raft }) => raft.log.entries.slice().filter(({ index }) => index <= raft.commit))
    .findLast((one) => labelOfEntry(one) === written);
  // What has gone into a snapshot has no place by which it could be judged.
  if (entry === undefined && (!isRead || /^\d+$/.test(String(text)))) return null;
  return {
    event: id,
    at,
    sentAt: Number(sentAt),
    isRead,
    written,
    index: entry?.index ?? 0,
    term: entry?.term ?? 0,
  };
}

export const lostWrite: Probe<readonly Heard[]> = (before, event, world) => {
  const heard = heardIn(event, world);
  if (heard === null && !movesRaft(event)) return before;
  const memory = [...(before.memory ?? []), ...(heard?.isRead === false ? [heard] : [])];
  const members = membersIn(world);
  const gone = memory.find(({ index, term }) =>
    members.some(({ raft }) => raft.commit >= index && (termAt(raft.log, index) ?? term) !== term),
  );
  if (gone !== undefined) {
    const says = {
      en: `${gone.written} had its “ok”, and now something else is committed in its place, at index ${gone.index}`,
      ko: `${gone.written} 쓰기는 “ok”를 받았는데, 그 자리(인덱스 ${gone.index})에 다른 것이 커밋됐어요`,
    };
    return { near: 1, about: `event/${gone.event}`, says, memory };
  }
  // A leader that is deposed may lack it without harm.
  const newest = members.find(
    ({ raft }) => raft.role === 'leader' && members.every((other) => other.raft.term <= raft.term),
  )?.raft.log;
  const isAtStake = memory.some(
    ({ index, term }) => newest && index > newest.snapshot.index && termAt(newest, index) !== term,
  );
  const says = {
    en: 'the newest leader lacks a write that had its “ok”',
    ko: '가장 새 리더에게 “ok”를 받은 쓰기가 없어요',
  };
  return { ...(isAtStake ? { near: 0.95, says } : peril(world, memory.at(-1))), memory };
};

export const readBackInTime: Probe<readonly Heard[]> = (before, event, world) => {
  const heard = heardIn(event, world);
  if (heard === null) return before;
  const known = before.memory ?? [];
  const memory = [...known, heard];
  // Somebody had heard of a newer value before this read was sent.
  const newer = known.findLast(({ at, index }) => at < heard.sentAt && index > heard.index);
  if (heard.isRead && newer !== undefined) {
    const [en, ko] = heard.index === 0 ? ['nothing', '값 없음'] : [heard.written, heard.written];
    // Entities of this kind hold clients.
    const reader = world.entities.get(event.to)?.state as ClientState | undefined;
    const isAllowed = reader?.spec.consistency === 'serializable';
    const says = {
      en: `a read returns ${en}, though a client had heard of ${newer.written} before it was sent${isAllowed ? '. etcd allows that of a serializable read, which one member answers alone; by default reads are linearizable' : ''}`,
      ko: `읽기 결과: ${ko}. 그 전에 이미 ${newer.written} 값을 들은 클라이언트가 있어요${isAllowed ? '. 멤버 혼자 답하는 serializable 읽기에서는 허용돼요. 기본값은 linearizable이에요' : ''}`,
    };
    return { near: 1, says, memory };
  }
  const isBehind = membersIn(world).some(({ raft }) => lastIndex(raft.log) < heard.index);
  const says = {
    en: 'a member lags behind, but no read shows it',
    ko: '뒤처진 멤버가 있지만 읽기에는 드러나지 않아요',
  };
  return { near: isBehind ? 0.5 : 0, says, memory };
};

/** Holds from a write's departure until the next "ok", and is about that departure. */
export const noWrite: Probe = (before, { id, at, to, notes }, world) => {
  if (to !== `client/${STEADY.writer}`) return before;
  if (notes.some(({ reason, data }) => reason === 'answer' && data.outcome === 'ok'))
    return { near: 0 };
  // Entities of this kind hold clients.
  const writer = world.entities.get(to)?.state as ClientState | undefined;
  const sent = writer?.waiting.find(({ sentAt }) => sentAt === at);
  if (sent === undefined || before.near === 1) return before;
  const says = {
    en: `since it sent “${sent.label}”, the writer has heard no “ok”`,
    ko: `“${sent.label}” 요청을 보낸 뒤로 “ok”를 한 번도 듣지 못했어요`,
  };
  return { near: 1, about: `event/${id}`, says };
};

interface Objects {
  readonly all: <O extends KubeObject>(resource: string) => readonly O[];
  /** Pods of which a container really runs, whatever the API server says of them. */
  readonly running: () => readonly Pod[];
}

/** A probe of Kubernetes' objects as they stand in etcd; it is asked when something has been applied there, and with
 * `ofMachines` also when a kubelet has done something: containers end without etcd, too. */
function ofObjects<M>(
  read: (objects: Objects, before: M | undefined) => Reading<M>,
  { ofMachines = false } = {},
): Probe<M> {
  return (before, { at, to, notes }, world, watched) => {
    const isDue = ofMachines && to.startsWith('kubelet/');
    if (!isDue && !notes.some(({ reason }) => reason === 'commit')) return before;
    const { objects } = outcomeOf(world, watched, at);
    const all = <O>(resource: string) => Object.values(objects?.[resource] ?? {}) as O[];
    const running = () =>
      world.entities.under('kubelet/').flatMap(({ state }) => {
        // Entities of this kind hold kubelets.
        const { machine, workers } = state as KubeletState;
        return [...machine.pods.values()]
          .filter(
            ({ containers }) =>
              machine.offSince === null && containers.some(({ end }) => !end || end.at > at),
          )
          .flatMap(({ uid }) => workers.get(uid)?.pod ?? []);
      });
    return read({ all, running }, before.memory);
  };
}

/** `says` is given the object's name. */
function holdsOf(
  object: KubeObject | undefined,
  says: (name: string) => Bilingual,
): Reading<never> {
  if (object === undefined) return { near: 0 };
  const about = `${object.kind.toLowerCase()}/${keyOf(object)}`;
  return { near: 1, about, says: says(object.metadata.name) };
}

export const pendingWithRoom = ofObjects(({ all }) => {
  const pods = all<Pod>('pods').filter(
    ({ status }) => !/Succeeded|Failed/.test(status?.phase ?? ''),
  );
  const hasRoom = (node: Node, pod: Pod) => {
    const there = pods.filter(({ spec }) => spec.nodeName === node.metadata.name);
    const room = allocatableOf(node);
    const taken = (resource: string) =>
      there.reduce((sum, one) => sum + (requestsOf(one).requests[resource] ?? 0), 0);
    return (
      there.length < (room.pods ?? 0) &&
      requestsOf(pod).needs.every(
        ({ resource, request }) => taken(resource) + request <= (room[resource] ?? 0),
      )
    );
  };
  const waiting = pods.filter(
    ({ spec, metadata }) => !spec.nodeName && !metadata.deletionTimestamp,
  );
  const roomFor = (pod: Pod) => all<Node>('nodes').find((node) => hasRoom(node, pod));
  const found = waiting.find(roomFor);
  const node = found && roomFor(found);
  if (found === undefined || node === undefined) {
    const says = {
      en: 'a pod waits, but no node has room',
      ko: '기다리는 파드는 있지만 자리 있는 노드가 없어요',
    };
    return { near: waiting.length > 0 ? 0.5 : 0, says };
  }
  const on = node.metadata.name;
  // A cordon and a node that is not ready are taints, too.
  const taint = node.spec.taints?.find(({ effect }) => effect !== 'PreferNoSchedule')?.key;
  return holdsOf(found, (name) => ({
    en: `${name} is still Pending, though its requests would fit on ${on}${taint ? `, which has the taint ${taint}` : ''}`,
    ko: `${name} 파드는 ${on} 노드에 들어갈 수 있는데도 아직 Pending이에요${taint ? ` (그 노드의 테인트: ${taint})` : ''}`,
  }));
});

export const tooManyPods = ofObjects(
  ({ all, running }) => {
    const pods = running();
    const runningOf = ({ spec, metadata: { namespace } }: Deployment) =>
      pods.filter(
        ({ metadata }) =>
          metadata.namespace === namespace && selects(spec.selector, metadata.labels ?? {}),
      ).length;
    const owners = [...all<Deployment>('deployments'), ...all<Deployment>('statefulsets')];
    const found = owners.find((one) => runningOf(one) > one.spec.replicas);
    const kept = all<Pod>('pods').flatMap(({ metadata }) =>
      metadata.deletionTimestamp ? [] : metadata.uid,
    );
    // A kubelet's own copy of a pod says what it has heard.
    const deaf = pods.find(
      ({ metadata }) => !metadata.deletionTimestamp && !kept.includes(metadata.uid),
    )?.spec.nodeName;
    const [runs, asked] = [found && runningOf(found), found?.spec.replicas];
    return holdsOf(found, (name) => ({
      en: `${runs} pods of ${name} really run, and it asks for ${asked}${deaf ? `: ${deaf} has not heard that its pod is deleted` : ''}`,
      ko: `${name}의 파드가 실제로 ${runs}개 도는데, 요청한 것은 ${asked}개예요${deaf ? `. ${deaf} 노드는 파드가 삭제된 것을 듣지 못했어요` : ''}`,
    }));
  },
  { ofMachines: true },
);

/** Remembers the template with which each Deployment was complete last: scaling alone is no rollout. */
export const rollingOut = ofObjects<Readonly<Record<string, string>>>(({ all }, before = {}) => {
  const memory = { ...before };
  const rolling = all<Deployment>('deployments').filter((one) => {
    const { spec, status, metadata } = one;
    const template = JSON.stringify(spec.template);
    // As `kubectl rollout status` judges it.
    const isComplete =
      status.observedGeneration === metadata.generation &&
      [status.updatedReplicas, status.replicas, status.availableReplicas].every(
        (count) => (count ?? 0) === spec.replicas,
      );
    if (isComplete) memory[keyOf(one)] = template;
    return (memory[keyOf(one)] ?? template) !== template;
  });
  const [found] = rolling;
  if (found === undefined) return { near: 0, memory };
  const { selector, template, replicas } = found.spec;
  const imagesOf = ({ containers }: Pick<Pod['spec'], 'containers'>) =>
    containers.map(({ image }) => image).join();
  const own = all<Pod>('pods').filter(
    ({ metadata }) =>
      metadata.namespace === found.metadata.namespace && selects(selector, metadata.labels ?? {}),
  );
  const ready = own.filter(isReady);
  const done = ready.filter(({ spec }) => imagesOf(spec) === imagesOf(template.spec)).length;
  const [old, waiting] = [ready.length - done, own.filter(({ spec }) => !spec.nodeName).length];
  const says = (name: string) => ({
    en: `${name} wants ${replicas} pods, and ${ready.length} run: ${done} new, ${old} old.${waiting > 0 ? ` Counting the update’s extras, no node takes ${waiting} more.` : ''}`,
    ko: `${name} 파드는 ${replicas}개가 필요하고 ${ready.length}개(새것 ${done}, 옛것 ${old})가 돌아요.${waiting > 0 ? ` 업데이트 여분까지 ${waiting}개는 받아 줄 노드가 없어요.` : ''}`,
  });
  return { ...holdsOf(found, says), memory };
});

function isReady({ status }: Pod | Node): boolean {
  return (
    status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True') === true
  );
}

export const terminating = ofObjects(({ all }) => {
  const found = all('namespaces').find(({ metadata }) => metadata.deletionTimestamp !== undefined);
  const silent = all<Node>('nodes').flatMap((node) => (isReady(node) ? [] : node.metadata.name));
  const on = all<Pod>('pods').find(
    ({ metadata, spec }) =>
      metadata.namespace === found?.metadata.name && silent.includes(spec.nodeName ?? ''),
  )?.spec.nodeName;
  return holdsOf(found, (name) => ({
    en: `${name} is still Terminating${on ? `: ${on} is silent, so nobody confirms that a pod there has ended` : ''}`,
    ko: `${name} 네임스페이스가 아직 Terminating이에요${on ? `. ${on} 노드가 응답하지 않아서 파드가 끝났다고 확인해 줄 쪽이 없어요` : ''}`,
  }));
});
