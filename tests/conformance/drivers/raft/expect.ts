import { canonicalJson } from '../../../../src/sim/base/kernel/json';
import { lastIndex } from '../../../../src/sim/control-plane/etcd/raft/log';
import { isPaused } from '../../../../src/sim/control-plane/etcd/raft/replicate';
import type { MemberId, RaftState } from '../../../../src/sim/control-plane/etcd/raft/types';
import { compareLoosely, omitZeroValues } from '../compare';
import type { CaseFailure } from '../types';
import { getNode, type VectorCluster } from './cluster';
import { formatEntry, formatMessage, type JsonObject } from './format';

/** Checks a Raft vector step's expectations. Only the fields that it names are compared. */
export function checkExpectations(
  cluster: VectorCluster,
  expected: JsonObject,
): CaseFailure | null {
  for (const [key, value] of Object.entries(expected)) {
    const failure = checkPart(cluster, key, value);
    if (failure !== null) return failure;
  }
  return null;
}

function checkPart(cluster: VectorCluster, key: string, value: unknown): CaseFailure | null {
  if (key === 'nodes') {
    for (const [id, fields] of Object.entries(value as Record<string, JsonObject>)) {
      const { state } = getNode(cluster, id);
      const failure = checkNode(id, state, fields);
      if (failure !== null) return failure;
    }
    return null;
  }
  if (key === 'messages') {
    const toSortedList = (messages: unknown[]) =>
      messages.map(omitZeroValues).map(canonicalJson).sort();
    return compareLoosely(
      'messages',
      toSortedList(value as unknown[]),
      toSortedList(cluster.queue.map(formatMessage)),
    );
  }
  if (key === 'reads') {
    for (const [id, reads] of Object.entries(value as JsonObject)) {
      const failure = compareLoosely(`reads of ${id}`, reads, getNode(cluster, id).reads);
      if (failure !== null) return failure;
    }
    return null;
  }
  throw new Error(`unknown expectation: ${key}`);
}

const toNumericIds = (list: readonly MemberId[]) => list.map(Number);
const toNumericId = (id: MemberId | null) => (id === null ? 0 : Number(id));

const FIELDS: Readonly<Record<string, (state: RaftState) => unknown>> = {
  role: (state) => state.role,
  term: (state) => state.term,
  vote: (state) => toNumericId(state.vote),
  lead: (state) => toNumericId(state.lead),
  commit: (state) => state.commit,
  applied: (state) => state.applied,
  first: (state) => state.log.snapshot.index + 1,
  last: (state) => lastIndex(state.log),
  log: (state) => [...state.log.entries].map(formatEntry),
  elapsed: (state) => state.electionElapsed,
  transferee: (state) => toNumericId(state.transferee),
  voters: (state) => toNumericIds(state.config.voters),
  outgoing: (state) => toNumericIds(state.config.outgoing),
  learners: (state) => toNumericIds(state.config.learners),
  learnersNext: (state) => toNumericIds(state.config.learnersNext),
  autoLeave: (state) => state.config.autoLeave,
};

function checkNode(id: string, state: RaftState, fields: JsonObject): CaseFailure | null {
  for (const [name, value] of Object.entries(fields)) {
    const failure =
      name === 'progress'
        ? checkProgress(id, state, value as Record<string, JsonObject>)
        : compareLoosely(`${name} of ${id}`, value, getFieldReader(name)(state));
    if (failure !== null) return failure;
  }
  return null;
}

function getFieldReader(name: string): (state: RaftState) => unknown {
  const field = FIELDS[name];
  if (field === undefined) throw new Error(`unknown field of a node: ${name}`);
  return field;
}

function checkProgress(
  id: string,
  state: RaftState,
  peers: Record<string, JsonObject>,
): CaseFailure | null {
  for (const [peer, fields] of Object.entries(peers)) {
    const progress = state.progress[peer];
    if (progress === undefined) return compareLoosely(`progress of ${peer} at ${id}`, fields, null);
    const known: JsonObject = { ...progress, paused: isPaused(progress) };
    for (const [name, value] of Object.entries(fields)) {
      if (!(name in known)) throw new Error(`unknown field of a progress: ${name}`);
      const failure = compareLoosely(`${name} of ${peer} at ${id}`, value, known[name]);
      if (failure !== null) return failure;
    }
  }
  return null;
}
