import type { Effect, Micros } from '../../../../kernel/types';
import { timer } from '../../sim/life';
import { peer, type Reaction } from '../../sim/replication';
import { interrupt, write } from './replicas';
import {
  isAsFresh,
  lastTerm,
  lengthOf,
  majorityHeardAt,
  majorityOf,
  patienceOf,
  type RoleEvent,
  roleAfter,
} from './rules';
import type { NodeMessage, NodeTimer, PrimaryNode, Progress, Watcher } from './types';

/** The role after an event of the chart, and a note if it is another one. */
export function turned(node: PrimaryNode, type: RoleEvent['type']): Reaction<PrimaryNode> {
  const role = roleAfter(node.role, type);
  if (role === node.role) return [node, []];
  const data = { from: node.role, to: role, term: node.term, because: type };
  return [{ ...node, role }, [{ kind: 'note', reason: 'role', about: node.name, data }]];
}

/** Begins a turn as primary. Its first entry is empty: what it had before counts as committed with it. */
export function reign(
  before: PrimaryNode,
  why: 'WON' | 'PROMOTED',
  at: Micros,
): Reaction<PrimaryNode> {
  const [node, effects] = turned(before, why);
  const [reigning, sends] = write(
    {
      ...node,
      primary: node.name,
      following: '',
      progress: freshProgress(node, at),
      sessions: freshSessions(node, at),
    },
    { op: 'noop', key: '', value: '' },
  );
  return [
    reigning,
    [...effects, ...reigningTimers(node), { kind: 'cancel', key: 'election' }, ...sends],
  ];
}

export function freshProgress(
  { nodes, name, log }: PrimaryNode,
  at: Micros,
): Readonly<Record<string, Progress>> {
  const fresh = { next: lengthOf(log) + 1, match: 0, heardAt: at, shipment: 0, rewound: 0 };
  return Object.fromEntries(nodes.filter((one) => one !== name).map((one) => [one, fresh]));
}

/** A new owner's session counts from now. */
export function freshSessions(
  { nodes, spec }: PrimaryNode,
  at: Micros,
): Readonly<Record<string, Micros>> {
  return spec.session === null
    ? {}
    : Object.fromEntries(nodes.map((name) => [watcherBeside(name), at]));
}

/** `w1` stands beside `n1`. */
export function watcherBeside(node: string): string {
  return `w${node.slice(1)}`;
}

export function reigningTimers({ spec }: PrimaryNode): readonly Effect[] {
  const beat: NodeTimer = { type: 'BEAT' };
  const liveness: NodeTimer = { type: 'LIVENESS' };
  const beats = timer('beat', spec.heartbeat, beat);
  return spec.failover === 'quorumElection'
    ? [beats, timer('liveness', spec.election, liveness)]
    : [beats];
}

/** Ends a turn or a candidacy. Whoever waits for a write hears that its fate is unknown. */
export function stepDown(
  before: PrimaryNode,
  primary: string | null,
  at: Micros,
): Reaction<PrimaryNode> {
  const [node, effects] = turned(before, 'STEPPED_DOWN');
  const [quiet, answers] = interrupt(node);
  const stops: readonly Effect[] =
    before.role === 'primary'
      ? [
          { kind: 'cancel', key: 'beat' },
          { kind: 'cancel', key: 'liveness' },
        ]
      : [];
  const [waiting, patience] = before.role === 'primary' ? wait(quiet, at) : [quiet, []];
  const next = { ...waiting, primary, progress: {}, sessions: {}, votes: [], following: '' };
  return [next, [...effects, ...answers, ...stops, ...patience]];
}

/** Members that elect among themselves wait for a sign of a primary, each for a time of its own. */
export function wait(node: PrimaryNode, at: Micros): Reaction<PrimaryNode> {
  if (node.spec.failover !== 'quorumElection') return [node, []];
  const patience = patienceOf(node);
  const body: NodeTimer = { type: 'ELECTION' };
  return [
    { ...node, heardAt: at, draws: node.draws + 1, electionTimeout: patience },
    [timer('election', patience, body)],
  ];
}

type VoteRequest = Extract<NodeMessage, { type: 'VoteRequest' }>;
type Vote = Extract<NodeMessage, { type: 'Vote' }>;

/**
 * Members elect a primary among themselves as MongoDB's protocol version 1 does: first a dry run, then the vote.
 * The timer runs from the last sign of the primary that was there when it was set.
 */
export function electionDue(node: PrimaryNode, at: Micros): Reaction<PrimaryNode> {
  const left = node.heardAt + node.electionTimeout - at;
  const body: NodeTimer = { type: 'ELECTION' };
  if (left > 0) return [node, [timer('election', left, body)]];
  const [candidate, effects] = turned(node, 'ELECTION_DUE');
  const [waiting, again] = wait(candidate, at);
  // A log that is being put right stands for nothing.
  if (waiting.role === 'rollback') return [waiting, [...effects, ...again]];
  const standing = { ...waiting, primary: null, dry: true, votes: [node.name] };
  const [next, more] = count(standing, at);
  return [next, [...effects, ...again, ...canvass(standing), ...more]];
}

/** Asks everybody for their vote: for the next term in a dry run, for the own one afterwards. */
function canvass(node: PrimaryNode): readonly Effect[] {
  const { name, lane, nodes, dry, term, log } = node;
  const body: VoteRequest = {
    type: 'VoteRequest',
    from: name,
    dry,
    ballot: dry ? term + 1 : term,
    lastTerm: lastTerm(log),
    length: lengthOf(log),
  };
  return nodes
    .filter((one) => one !== name)
    .map((one) => ({ kind: 'send', to: peer(lane, one), body }));
}

export function voteAsked(
  before: PrimaryNode,
  body: VoteRequest,
  at: Micros,
): Reaction<PrimaryNode> {
  const [node, effects] = body.dry ? [before, []] : adopt(before, body.ballot, at);
  const free = body.dry
    ? body.ballot > node.term
    : body.ballot === node.term && (node.votedFor ?? body.from) === body.from;
  const granted = free && isAsFresh(body, node.log);
  const vote: Vote = {
    type: 'Vote',
    from: node.name,
    dry: body.dry,
    ballot: body.ballot,
    granted,
    term: node.term,
  };
  const voted = granted && !body.dry ? { ...node, votedFor: body.from, heardAt: at } : node;
  return [voted, [...effects, { kind: 'send', to: peer(node.lane, body.from), body: vote }]];
}

export function voteHeard(node: PrimaryNode, body: Vote, at: Micros): Reaction<PrimaryNode> {
  const current = body.ballot === (node.dry ? node.term + 1 : node.term);
  if (node.role !== 'candidate' || body.dry !== node.dry || !current || !body.granted)
    return [node, []];
  if (node.votes.includes(body.from)) return [node, []];
  return count({ ...node, votes: [...node.votes, body.from] }, at);
}

function count(node: PrimaryNode, at: Micros): Reaction<PrimaryNode> {
  if (node.votes.length < majorityOf(node.nodes.length)) return [node, []];
  if (!node.dry) return reign(node, 'WON', at);
  const { name } = node;
  const standing = { ...node, dry: false, term: node.term + 1, votedFor: name, votes: [name] };
  const [next, effects] = count(standing, at);
  return [next, [...canvass(standing), ...effects]];
}

/** Whoever hears of a newer term is no primary and no candidate of an older one. */
export function adopt(node: PrimaryNode, term: number, at: Micros): Reaction<PrimaryNode> {
  if (term <= node.term) return [node, []];
  const newer = { ...node, term, votedFor: null };
  return node.role === 'primary' || node.role === 'candidate'
    ? stepDown(newer, null, at)
    : [newer, []];
}

/** A primary without a majority for an election timeout steps down. */
export function livenessDue(node: PrimaryNode, at: Micros): Reaction<PrimaryNode> {
  const left = majorityHeardAt(node, at) + node.spec.election - at;
  const body: NodeTimer = { type: 'LIVENESS' };
  if (left > 0) return [node, [timer('liveness', left, body)]];
  return stepDown(node, null, at);
}

/**
 * When the primary is to be held for down: it has not answered for `downAfter`, or has said for as long that
 * it is none. The owner of a session is not before that has run out.
 */
export function downAt({ spec, seen, primary, configuredAt }: Watcher): Micros {
  const patience = Math.max(spec.downAfter, spec.session ?? 0);
  const sighting = seen[primary];
  if (sighting === undefined) return configuredAt + patience;
  const sign = sighting.role === 'primary' ? sighting.heardAt : sighting.since;
  return Math.max(sign, configuredAt) + patience;
}

/** Whoever suspects an owner, or has just voted for its replacement, does not prolong its session. */
export function maySpeakFor({ mood, mayTryAt }: Watcher, at: Micros): boolean {
  return mood === 'watching' && at >= mayTryAt;
}

/**
 * The replica with most of the data among those that have answered lately; ties by name. One that has not
 * been brought in line with this configuration yet, such as an older primary, is none.
 */
export function freshest(watcher: Watcher, at: Micros): string | null {
  const { nodes, seen, spec, since, primary } = watcher;
  let best: string | null = null;
  for (const name of nodes) {
    const sighting = seen[name];
    if (sighting?.role !== 'secondary' || at - sighting.heardAt > 2 * spec.heartbeat) continue;
    if (sighting.epoch !== since || !(sighting.linked || name === primary)) continue;
    if (best === null || sighting.length > (seen[best]?.length ?? 0)) best = name;
  }
  return best;
}
