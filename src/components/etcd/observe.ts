import { assert } from '../../kernel/assert';
import type { DroppedBody } from '../../kernel/effects';
import type { Body, Note, SimEvent } from '../../kernel/types';
import { describeTalk, flightOfTalk, labelOf } from '../client/talk';
import type { Described, FlightWords, Recall, Seen } from '../contract';
import { short } from '../explanation';
import { wordsOf } from './kv/words';
import { RAFT_MESSAGES } from './names';
import { describeKv, flightBesideRaft } from './observeStore';
import { majority, voterIds } from './raft/commit';
import type { RaftWitness } from './raft/invariants';
import { lastIndex, lastTerm } from './raft/log';
import { isPromotable, lacksQuorum } from './raft/roles';
import type { ConfChange, Entry, Message } from './raft/types';
import { asCommand } from './sim/database';
import { tickTime } from './sim/memberTurn';
import type { LampView, LogCell, MemberState, MemberView } from './types';

/** Entries that a view shows at the most. */
const SHOWN = 64;
const cache = new WeakMap<MemberState, MemberView>();

/** One member as a bystander sees it. `cluster` = the member that knows best who belongs to it. Equal states give the same object. */
export function viewMember(state: MemberState, recall: Recall, cluster: MemberState): MemberView {
  const membership = membershipOf(state, cluster);
  const known = cache.get(state);
  if (known?.membership === membership) return known;
  const { raft, config, status } = state;
  const leads = raft.role === 'leader' && status !== 'stopped';
  const view: MemberView = {
    kind: 'member',
    id: `etcd/${config.name}`,
    name: config.name,
    status,
    role: raft.role,
    isJoining: state.joining !== null && state.joining.stage !== 'founding',
    isEmpty: state.disk.identity === null,
    ...(state.restored && { restoredTo: state.restored.directory }),
    exit: state.exit,
    membership,
    term: raft.term,
    vote: raft.vote,
    lead: raft.lead,
    commit: raft.commit,
    applied: raft.applied,
    first: raft.log.snapshot.index + 1,
    last: lastIndex(raft.log),
    lastTerm: lastTerm(raft.log),
    snapshot: { index: raft.log.snapshot.index, term: raft.log.snapshot.term },
    log: cellsOf(state),
    durable: lastIndex(state.disk.log),
    syncingUntil: state.sync?.doneAt ?? null,
    slowDisk: state.slowDisk,
    timer: timerOf(state),
    heartbeatDueAt: leads ? due(state, raft.options.heartbeatTick - raft.heartbeatElapsed) : null,
    quorumCheck: leads && raft.options.checkQuorum ? quorumCheckOf(state) : null,
    transferee: raft.transferee,
    leaderSince: leads ? state.roleSince : null,
    ballots: Object.entries(raft.votes).map(([from, { granted, event }]) => ({
      from,
      granted,
      because: voteReason(config.name, from, event, recall),
    })),
    progress: leads ? progressOf(state) : [],
    waiting: state.waiting.map((one) => ({
      label: labelOf(one.operation),
      since: one.since,
      dueAt: one.dueAt,
    })),
  };
  cache.set(state, view);
  return view;
}

/** One that serves is what it takes itself for; of the others the cluster knows better, by their ids where they have one. */
function membershipOf(state: MemberState, cluster: MemberState): MemberView['membership'] {
  const { id } = state.raft;
  const isServing = state.status !== 'stopped' && state.joining === null;
  const own = state.disk.identity?.member;
  if (!isServing && own !== undefined && cluster.store.cluster.members[id]?.id !== own)
    return 'none';
  const { voters, learners, learnersNext, outgoing } = (isServing ? state : cluster).raft.config;
  if (voters.includes(id)) return 'voter';
  if (learners.includes(id) || learnersNext.includes(id)) return 'learner';
  return outgoing.includes(id) ? 'outgoing' : 'none';
}

function cellsOf({ raft }: MemberState): readonly LogCell[] {
  const { entries } = raft.log;
  return entries.slice(Math.max(0, entries.length - SHOWN)).map((entry): LogCell => {
    const label = labelOfEntry(entry);
    const kind = entry.change !== undefined ? 'config' : label === '' ? 'empty' : 'write';
    return { index: entry.index, term: entry.term, kind, label };
  });
}

/** When a tick that lies `ticks` ahead of the last one fires. */
function due(state: MemberState, ticks: number): number {
  return tickTime(state, state.ticks + ticks);
}

function timerOf(state: MemberState): MemberView['timer'] {
  const { raft, config, status } = state;
  if (status !== 'running' || state.tickDueAt < 0 || raft.role === 'leader' || !isPromotable(raft))
    return null;
  const startedAt = due(state, -raft.electionElapsed);
  const { timeout } = raft.options;
  const most = timeout.kind === 'drawn' ? timeout.max : timeout.ticks;
  return {
    startedAt,
    dueAt: due(state, raft.randomizedTimeout - raft.electionElapsed),
    timeout: raft.randomizedTimeout * config.tick,
    timeoutMax: most * config.tick,
  };
}

function quorumCheckOf(state: MemberState): MemberView['quorumCheck'] {
  const { raft } = state;
  const voters = voterIds(raft.config);
  return {
    startedAt: due(state, -raft.electionElapsed),
    dueAt: due(state, raft.options.electionTick - raft.electionElapsed),
    active: voters.filter((id) => raft.progress[id]?.recentActive),
    needed: majority(raft.config.voters.length),
    passing: !lacksQuorum(raft),
  };
}

function progressOf({ raft }: MemberState): MemberView['progress'] {
  return Object.entries(raft.progress)
    .filter(([id]) => id !== raft.id)
    .map(([name, progress]) => ({
      name,
      state: progress.state,
      match: progress.match,
      next: progress.next,
      paused: progress.paused,
      inflight: progress.inflight.length,
      recentActive: progress.recentActive,
    }));
}

/** The voter's own reason, found through the event in which it answered. */
function voteReason(candidate: string, voter: string, heard: number, recall: Recall): string {
  for (const cause of recall(heard)?.causes ?? []) {
    const asked = recall(cause);
    for (const source of [asked, ...(asked?.causes.map(recall) ?? [])]) {
      const note = source?.notes.find(
        ({ reason, about, data }) => reason === 'vote' && about === voter && data.to === candidate,
      );
      if (note !== undefined) return String(note.data.because);
    }
  }
  return '';
}

/** The invariant lamp: what was broken, and which safety rules are switched off somewhere. */
export function viewLamp(
  witness: RaftWitness,
  members: readonly MemberState[],
  recall: Recall,
): LampView {
  const off = new Set<string>();
  for (const { config } of members) {
    for (const [rule, on] of Object.entries(config.raft.rules)) if (!on) off.add(rule);
  }
  return {
    kind: 'lamp',
    violations: witness.violations.map((violation) => ({
      ...violation,
      at: recall(violation.events.at(-1) ?? -1)?.at ?? 0,
    })),
    switchedOff: [...off].sort(),
    rules: {
      ownTermCommit: !off.has('ownTermCommit'),
      oneVotePerTerm: !off.has('oneVotePerTerm'),
      persistBeforeAnswer: !off.has('persistBeforeAnswer'),
      preVote: members.every(({ config }) => config.raft.preVote),
      checkQuorum: members.every(({ config }) => config.raft.checkQuorum),
    },
  };
}

const CHANGE_WORDS = {
  voter: 'add',
  learner: 'add learner',
  remove: 'remove',
  update: 'update',
} as const;

/** `x=1`, `add e4`; empty for an empty entry. */
export function labelOfEntry(entry: Pick<Entry, 'data' | 'change'>): string {
  if (entry.change !== undefined) return labelOfChange(entry.change);
  const command = asCommand(entry.data);
  if (command === null) return '';
  return command.op === 'kv' ? wordsOf(command.kv) : `${command.key}=${command.value}`;
}

function labelOfChange(change: ConfChange): string {
  if (change.changes.length === 0) return 'leave joint';
  const isPromote = (change.context as { isPromote?: boolean } | undefined)?.isPromote === true;
  return change.changes
    .map(({ type, id }) => `${isPromote ? 'promote' : CHANGE_WORDS[type]} ${id}`)
    .join(', ');
}

/** What a message says beside its arrow. */
export function labelOfMessage(message: Message): string {
  switch (message.type) {
    case 'App':
      return labelOfAppend(message);
    case 'AppResp':
      return message.reject === true
        ? `refused ${message.index ?? 0}`
        : `ack ${message.index ?? 0}`;
    case 'Vote':
    case 'PreVote':
      return `${message.type === 'Vote' ? 'vote' : 'pre-vote'} T${message.term ?? 0}`;
    case 'VoteResp':
    case 'PreVoteResp':
      return message.reject === true ? 'no' : 'yes';
    case 'Snap':
      return `snapshot ${message.snapshot?.index ?? 0}`;
    case 'Heartbeat':
      return 'heartbeat';
    case 'HeartbeatResp':
      return '';
    case 'Prop':
      return message.entries?.map(labelOfEntry).join(' ') ?? '';
    default:
      return message.type;
  }
}

function labelOfAppend(message: Message): string {
  const { entries = [], commit = 0 } = message;
  const [first] = entries;
  if (first === undefined) return `commit=${commit}`;
  const words = entries.map(labelOfEntry).filter((label) => label !== '');
  // One or two writes are told by what they write, whatever empty entries travel with them.
  if (words.length > 0 && words.length <= 2) return words.join(' ');
  return entries.length > 1
    ? `${first.index}…${first.index + entries.length - 1}`
    : `empty ${first.index}`;
}

const MESSAGES: ReadonlySet<string> = new Set(Object.keys(RAFT_MESSAGES));

export function isRaftMessage(body: Body): body is Body & Message {
  return MESSAGES.has(body.type);
}

/** What happens at members, in the words of the timeline. */
export const etcdSeen: Seen = { kinds: ['etcd'], describe, flight };

function describe(event: SimEvent): Described {
  return describeKv(event) ?? fromNotes(event) ?? fromBody(event);
}

/** Everything that members send; null = what is no message of theirs. */
function flight(body: Body): FlightWords | null {
  const said = flightBesideRaft(body) ?? flightOfTalk(body);
  if (said !== null || !isRaftMessage(body)) return said;
  const { type, term = 0, reject } = body;
  return { type, term, label: labelOfMessage(body), reject: reject === true };
}

type Telling = ({ about, data }: Note) => Omit<Described, 'visible'> | null;

/** What the event decided matters more than what it was; the first of these wins. */
const TELLING = Object.entries<Telling>({
  exited: ({ about, data }) => ({
    lane: 'raft',
    shape: 'error',
    label: `${about} ends: ${data.because}`,
  }),
  wiped: ({ about }) => ({
    lane: 'log',
    shape: 'error',
    label: `${about} has lost its data directory`,
  }),
  restored: ({ about, data }) => ({
    lane: 'log',
    shape: 'write',
    label: `${about} restored at revision ${data.revision}`,
  }),
  forced: ({ about }) => ({
    lane: 'raft',
    shape: 'decision',
    label: `${about} forces a cluster of its own`,
  }),
  role: ({ about, data }) => ({
    lane: 'raft',
    shape: 'role',
    label: `${about} ${data.to}, term ${data.term}`,
  }),
  truncate: ({ about, data }) => ({
    lane: 'log',
    shape: 'error',
    label: `${about} truncates ${range(data.from, data.to)}`,
  }),
  refused: ({ about, data }) => ({ lane: 'you', shape: 'error', label: `${about}: ${data.error}` }),
  config: ({ about }) => ({
    lane: 'raft',
    shape: 'decision',
    label: `${about} applies a membership change`,
  }),
  joined: ({ about }) => ({
    lane: 'raft',
    shape: 'decision',
    label: `${about} is ready to serve client requests`,
  }),
  autoCompaction: ({ about, data }) => ({
    lane: 'log',
    shape: 'timer',
    label: `${about} starts auto ${data.mode} compaction at ${data.revision}`,
  }),
  transfer: ({ about, data }) => ({
    lane: 'raft',
    shape: 'decision',
    label: `${about}: transfer to ${data.to} ${data.outcome}`,
  }),
  quorumCheck: ({ about, data }) =>
    data.passed === true
      ? null
      : { lane: 'raft', shape: 'error', label: `${about} has lost its quorum` },
  snapshot: ({ about, data }) => ({
    lane: 'log',
    shape: 'write',
    label: `${about} snapshot at ${data.index}`,
  }),
  commit: ({ about, data }) => ({
    lane: 'log',
    shape: 'commit',
    label: `${about} commit ${data.to}`,
  }),
  append: ({ about, data }) => ({
    lane: 'log',
    shape: 'write',
    label: `${about} append ${range(data.first, data.last)} (T${data.term})`,
  }),
  vote: ({ about, data }) => ({
    lane: 'raft',
    shape: 'vote',
    label: `${about} ${data.granted === true ? 'votes for' : 'refuses'} ${data.to}${data.pre === true ? ' (pre-vote)' : ''}`,
  }),
  ballot: ({ about, data }) => ({
    lane: 'raft',
    shape: 'vote',
    label: `${about} hears ${data.granted === true ? 'yes' : 'no'} from ${data.from}`,
  }),
});

function range(from: unknown, to: unknown): string {
  return from === to ? String(from) : `${String(from)}–${String(to)}`;
}

function fromNotes({ notes }: SimEvent): Described | null {
  for (const [reason, tell] of TELLING) {
    for (const note of notes) {
      const said = note.reason === reason ? tell(note) : null;
      if (said !== null) return { ...said, visible: true };
    }
  }
  return null;
}

function fromBody(event: SimEvent): Described {
  const { body, kind } = event;
  if (kind === 'action')
    return {
      lane: 'you',
      shape: 'timer',
      label: `${short(event.to)} ${body.type}`,
      visible: false,
    };
  if (kind === 'timer')
    return {
      lane: 'raft',
      shape: 'timer',
      label: `${short(event.to)} ${body.type}`,
      visible: false,
    };
  const talk = describeTalk(event);
  if (talk !== null) return talk;
  if (kind === 'dropped') return describeDropped(event, body as DroppedBody);
  assert(isRaftMessage(body), `${body.type} is a message that members send`);
  const message = body;
  const idle =
    message.type === 'Heartbeat' ||
    message.type === 'HeartbeatResp' ||
    message.type === 'AppResp' ||
    (message.type === 'App' && (message.entries ?? []).length === 0);
  return {
    lane: 'net',
    shape: idle ? 'heartbeat' : 'decision',
    label:
      `Msg${message.type} ${short(event.from)}→${short(event.to)} ${labelOfMessage(message)}`.trim(),
    visible: !idle,
  };
}

function describeDropped(event: SimEvent, body: DroppedBody): Described {
  const inner = body.message as Message;
  const idle = inner.type === 'Heartbeat' || inner.type === 'HeartbeatResp';
  return {
    lane: 'net',
    shape: 'error',
    label: `Msg${inner.type} ${short(event.from)}→${short(event.to)} ${body.reason === 'cut' ? 'ended at the cut' : 'was lost'}`,
    visible: !idle,
  };
}
