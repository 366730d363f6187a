/** Single Raft nodes for tests that deliver each input themselves. */

import { AppendList } from '../../../../../../src/sim/base/kernel/appendList';
import { EMPTY_CONFIGURATION } from '../../../../../../src/sim/control-plane/etcd/raft/configuration';
import {
  createRaft,
  step,
  takeReady,
} from '../../../../../../src/sim/control-plane/etcd/raft/raft';
import type {
  Configuration,
  Entry,
  Message,
  RaftInput,
  RaftOptions,
  RaftState,
  SingleChange,
} from '../../../../../../src/sim/control-plane/etcd/raft/types';

export const OPTIONS: RaftOptions = {
  electionTick: 10,
  heartbeatTick: 1,
  preVote: true,
  checkQuorum: true,
  stepDownOnRemoval: false,
  disableProposalForwarding: false,
  readOnly: 'safe',
  maxInflight: 512,
  maxSizePerMsg: Number.POSITIVE_INFINITY,
  timeout: { kind: 'drawn', min: 10, max: 19, seed: 7, stream: 'test' },
  rules: { ownTermCommit: true, oneVotePerTerm: true, persistBeforeAnswer: true },
};

export const THREE: Configuration = { ...EMPTY_CONFIGURATION, voters: ['e1', 'e2', 'e3'] };
export const FIVE: Configuration = { ...THREE, voters: [...THREE.voters, 'e4', 'e5'] };

/** One entry for each term, with consecutive indexes from `first`. */
export function createEntries(terms: readonly number[], first = 1): Entry[] {
  return terms.map((term, i) => ({ term, index: first + i, data: `v${first + i}`, size: 2 }));
}

interface NodeSettings {
  readonly term?: number;
  readonly vote?: string;
  readonly config?: Configuration;
  readonly options?: Partial<RaftOptions>;
}

/** A follower whose log has entries of these terms, none of them committed. */
export function createNode(
  id: string,
  terms: readonly number[] = [],
  { term, vote, config = THREE, options }: NodeSettings = {},
): RaftState {
  return createRaft({
    id,
    options: { ...OPTIONS, ...options },
    hardState: { term: term ?? terms.at(-1) ?? 0, vote: vote ?? null, commit: 0 },
    log: {
      snapshot: { index: 0, term: 0, config, data: null },
      entries: AppendList.of(createEntries(terms)),
      stable: terms.length,
    },
    config,
    applied: 0,
  });
}

/** A message is of the node's own term unless it names another. */
export type Input = RaftInput | Omit<Message, 'to'>;

/** Delivers the inputs in order. The node's earlier output is dropped, so only theirs remains. */
export function feed(node: RaftState, ...inputs: Input[]): RaftState {
  let { state } = takeReady(node);
  for (const input of inputs) {
    const raftInput: RaftInput =
      'from' in input
        ? { type: 'message', message: { to: state.id, term: state.term, ...input } }
        : input;
    state = step(state, raftInput, 1).state;
  }
  return state;
}

export function listSent({ ready }: RaftState, type: Message['type']): Message[] {
  return [...ready.messages, ...ready.afterAppend].filter((message) => message.type === type);
}

export const ticks = (count: number): Input[] => Array(count).fill({ type: 'tick' });
/** A member says that it has stored the log up to `index`. The leader also tells itself so. */
export const ack = (from: string, index: number): Input => ({ type: 'AppResp', from, index });
export const PROPOSE: RaftInput = { type: 'propose', data: 'x', size: 1 };

export function proposeChange(...changes: SingleChange[]): RaftInput {
  return { type: 'proposeConfChange', change: { version: 2, transition: 'auto', changes } };
}

/** Makes e1 the leader by delivering the votes to it. */
export function createLeader(
  terms: readonly number[] = [],
  settings: NodeSettings = {},
): RaftState {
  const node = createNode('e1', terms, settings);
  const votes = (['PreVoteResp', 'VoteResp'] as const).flatMap((type) =>
    node.config.voters.map((from) => ({ type, from, term: node.term + 1 })),
  );
  return feed(node, { type: 'campaign' }, ...votes);
}

/** A leader of term 1 whose first entry every member has, and which it has applied. */
export function createSettledLeader(settings: NodeSettings = {}): RaftState {
  const leader = createLeader([], settings);
  const acks = Object.keys(leader.progress).map((id) => ack(id, 1));
  return feed(leader, ...acks, { type: 'applied', to: 1 });
}
