import type { InnerChart } from '../../../contract';
import { actor } from '../../sim/actor';
import { type Living, living, unborn } from '../../sim/life';
import type { NodeProcess, NodeSetup, Protocol } from '../../sim/replication';
import type { PrimarySpec, ReadMode } from '../../types';
import { electionDue, watcherBeside } from './elect';
import { crashNode, type NodeBody, reactNode, startNode } from './node';
import { EMPTY, lengthOf, moodChart, newest, roleChart } from './rules';
import type { PrimaryNode, PrimaryState, Watcher } from './types';
import { reactWatcher, startWatcher, type WatcherBody } from './watcher';

const process: NodeProcess<PrimaryState> = {
  start: (state, event) =>
    state.what === 'node' ? startNode(state, event) : startWatcher(state, event),
  // Nodes and watchers are each sent only what is theirs.
  react: (state, event, body) =>
    state.what === 'node'
      ? reactNode(state, event, body as NodeBody)
      : reactWatcher(state, event, body as WatcherBody),
  crash: (state) => (state.what === 'node' ? crashNode(state) : state),
  // The patience of a secondary is over now.
  fire: (state, { at }, { event }) =>
    state.what === 'node' && event === 'ELECTION_DUE' && isPatient(state)
      ? electionDue({ ...state, heardAt: at - state.electionTimeout }, at)
      : [state, []],
};

/** Only modes of this protocol are asked of it, as `checkTimeline` has seen. */
function withReads(spec: PrimarySpec, mode: ReadMode): PrimarySpec {
  return { ...spec, reads: mode as PrimarySpec['reads'] };
}

/** A primary that ships its log without waiting for all replicas, and a way to replace it. */
export const primary: Protocol<'primary', Living<PrimaryState>> = {
  kind: 'primary',
  found,
  component: living(process),
  status: ({ status }) => status,
  replica({ status, inner }, key) {
    if (inner.what === 'watcher')
      return { role: inner.mood, leads: false, term: inner.epoch, values: [] };
    const { role, term, log } = inner;
    const value = newest(log, key, lengthOf(log));
    return {
      role,
      leads: status === 'running' && role === 'primary',
      term,
      values: value === null ? [] : [value],
    };
  },
  actors: primaryActors,
  *elements({ inner }, key) {
    if (inner.what === 'watcher') return;
    for (const entry of inner.log.entries)
      if (entry.op === 'add' && entry.key === key) yield entry.value;
  },
  reads: {
    // Watchers are not asked: the nodes of a lane are.
    of: ({ inner }) => (inner.what === 'node' ? inner.spec.reads : 'primary'),
    with: (state, mode) =>
      state.inner.what === 'node'
        ? { ...state, inner: { ...state.inner, spec: withReads(state.inner.spec, mode) } }
        : state,
  },
  others: watchers,
};

/** A replica or a watcher. What waits for acknowledgements has no chart: it stands in a list of the primary. */
function primaryActors({ status, inner }: Living<PrimaryState>): readonly InnerChart[] {
  const isRunning = status === 'running';
  return [inner.what === 'node' ? nodeActor(inner, isRunning) : watcherActor(inner, isRunning)];
}

/** Whether it is a secondary that stands for election when it has waited for long enough. */
function isPatient({ spec, role }: PrimaryNode): boolean {
  return spec.failover === 'quorumElection' && role === 'secondary';
}

function nodeActor(node: PrimaryNode, isRunning: boolean): InnerChart {
  const { role, term, votedFor, primary, log, durable, commit, heardAt, electionTimeout } = node;
  return actor({
    machine: roleChart.machine,
    value: isRunning ? role : null,
    context: node,
    fields: [
      { name: 'role', value: role },
      { name: 'term', value: term },
      { name: 'votedFor', value: votedFor },
      { name: 'primary', value: primary },
      { name: 'log', value: lengthOf(log) },
      { name: 'durable', value: durable },
      { name: 'commit', value: commit },
      { name: 'votes', value: node.votes.join(', ') || null },
      { name: 'waiting', value: node.waiting.length },
      { name: 'heardAt', value: heardAt, unit: 'time' },
      { name: 'patience', value: electionTimeout, unit: 'duration' },
    ],
    hand: isPatient(node) ? { ELECTION_DUE: 'fire' } : {},
  });
}

function watcherActor(watcher: Watcher, isRunning: boolean): InnerChart {
  const { mood, epoch, votedFor, primary, since, agree, votes, mayTryAt } = watcher;
  return actor({
    machine: moodChart.machine,
    value: isRunning ? mood : null,
    context: watcher,
    fields: [
      { name: 'mood', value: mood },
      { name: 'epoch', value: epoch },
      { name: 'votedFor', value: votedFor },
      { name: 'primary', value: primary },
      { name: 'since', value: since },
      { name: 'agree', value: agree.join(', ') || null },
      { name: 'votes', value: votes.join(', ') || null },
      { name: 'mayTryAt', value: mayTryAt, unit: 'time' },
    ],
    hand: { DOWN: 'clock', GAVE_UP: 'clock' },
  });
}

type Setup = NodeSetup<'primary'>;

/** The first node is primary from the beginning, and everybody knows. */
function found(setup: Setup): Living<PrimaryState> {
  const { spec, lane, name, nodes, seed, fsync } = setup;
  const [first = name] = nodes;
  const node: PrimaryNode = {
    what: 'node',
    spec,
    lane,
    name,
    nodes,
    seed,
    fsync,
    starts: -1,
    role: name === first ? 'primary' : 'secondary',
    term: 1,
    votedFor: null,
    primary: first,
    log: EMPTY,
    durable: 0,
    flushing: false,
    commit: 0,
    following: '',
    verified: 0,
    heardAt: 0,
    draws: 0,
    electionTimeout: 0,
    dry: false,
    votes: [],
    progress: {},
    waiting: [],
    accepted: {},
    sessions: {},
  };
  return unborn<PrimaryState>(node);
}

/** One watcher on each machine, where watchers decide. */
function watchers(
  setups: readonly Setup[],
): readonly { readonly name: string; readonly state: Living<PrimaryState> }[] {
  return setups
    .filter(({ spec }) => spec.failover === 'sentinel')
    .map(({ spec, lane, name, nodes, seed }) => {
      const watcher: Watcher = {
        what: 'watcher',
        spec,
        lane,
        name: watcherBeside(name),
        watchers: nodes.map(watcherBeside),
        nodes,
        seed,
        draws: 0,
        mood: 'watching',
        epoch: 1,
        votedFor: null,
        primary: nodes[0] ?? name,
        since: 1,
        configuredAt: 0,
        seen: {},
        agree: [],
        votes: [],
        mayTryAt: 0,
      };
      return { name: watcher.name, state: unborn<PrimaryState>(watcher) };
    });
}
