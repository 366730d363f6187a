import {
  getCommittedIndex,
  getVoteResult,
} from '../../../../src/sim/control-plane/etcd/raft/commit';
import {
  applySimpleChange,
  EMPTY_CONFIGURATION,
  enterJoint,
  leaveJoint,
  type TrackerConfig,
} from '../../../../src/sim/control-plane/etcd/raft/configuration';
import { compareLoosely } from '../compare';
import type { CaseFailure, Driver } from '../types';
import { createCluster } from './cluster';
import { checkExpectations } from './expect';
import { type JsonObject, parseChanges } from './format';
import { createStepHandlers, type MessagePicker } from './steps';

/** Runs a case of the Raft vectors. `pick` chooses the message that `stabilize` delivers next. */
export function raftDriver(pick?: MessagePicker): Driver {
  return (testCase) => {
    switch (testCase.kind) {
      case 'quorum':
        return runQuorumCase(testCase);
      case 'confchange':
        return runConfChangeCase(testCase);
      case 'cluster':
        return runClusterCase(testCase, pick);
      default:
        throw new Error(`unknown kind of case: ${String(testCase.kind)}`);
    }
  };
}

function runQuorumCase(testCase: JsonObject): CaseFailure | null {
  const halves = {
    voters: ((testCase.voters ?? []) as number[]).map(String),
    outgoing: ((testCase.outgoing ?? []) as number[]).map(String),
  };
  const expected = testCase.expect as JsonObject;
  const acked = (testCase.acked ?? {}) as Record<string, number>;
  const votes = (testCase.votes ?? {}) as Record<string, boolean>;
  const index = getCommittedIndex(halves, (id) => acked[id]);
  const committed = Number.isFinite(index) ? index : 'infinity';
  const failure =
    'committed' in expected ? compareLoosely('committed', expected.committed, committed) : null;
  if (failure !== null || ('committed' in expected && !('result' in expected))) return failure;
  return compareLoosely(
    'result',
    expected.result,
    getVoteResult(halves, (id) => votes[id]),
  );
}

function runConfChangeCase(testCase: JsonObject): CaseFailure | null {
  let members: TrackerConfig = { config: EMPTY_CONFIGURATION, progress: {} };
  for (const [position, step] of (testCase.steps as JsonObject[]).entries()) {
    const changes = parseChanges(String(step.changes ?? ''));
    const changed =
      step.op === 'simple'
        ? applySimpleChange(members, changes, 0)
        : step.op === 'enterJoint'
          ? enterJoint(members, changes, step.autoLeave === true, 0)
          : leaveJoint(members);
    const actual: JsonObject =
      'error' in changed ? { error: changed.error } : formatMembers(changed);
    for (const [key, value] of Object.entries(step.expect as JsonObject)) {
      const failure = compareLoosely(`step ${position + 1}: ${key}`, value, actual[key]);
      if (failure !== null) return failure;
    }
    if (!('error' in changed)) members = changed;
  }
  return null;
}

function formatMembers({ config }: TrackerConfig): JsonObject {
  const numbers = (list: readonly string[]) => list.map(Number);
  return {
    voters: numbers(config.voters),
    outgoing: numbers(config.outgoing),
    learners: numbers(config.learners),
    learnersNext: numbers(config.learnersNext),
    autoLeave: config.autoLeave,
  };
}

function runClusterCase(testCase: JsonObject, pick?: MessagePicker): CaseFailure | null {
  const cluster = createCluster(testCase.config as JsonObject);
  const handlers = createStepHandlers(pick);
  for (const [position, step] of (testCase.steps as JsonObject[]).entries()) {
    if (step.do !== undefined) {
      const handler = handlers[String(step.do)];
      if (handler === undefined) throw new Error(`unknown step: ${String(step.do)}`);
      const error = handler(cluster, step);
      // Only `dropped` names an error. Any other value asks for a failure of any kind.
      const expected = step.error
        ? step.error === 'dropped'
          ? 'dropped'
          : (error ?? step.error)
        : null;
      const failure = compareLoosely(
        `step ${position + 1}, ${String(step.do)}: error`,
        expected,
        error,
      );
      if (failure !== null) return failure;
    }
    const [broken] = cluster.invariants.violations;
    if (broken !== undefined) {
      return {
        message: `step ${position + 1}: ${broken.invariant}`,
        expected: 'kept',
        actual: broken.message,
      };
    }
    const failure =
      step.expect === undefined ? null : checkExpectations(cluster, step.expect as JsonObject);
    if (failure !== null)
      return { ...failure, message: `step ${position + 1}: ${failure.message}` };
  }
  return null;
}
