/** Coordination of quorum reads and writes by a leaderless node. */

import type { CurrentEvent, Effect, EventId, Micros } from '../../../base/kernel/types';
import { createTimer } from '../../runtime/lifecycle';
import {
  type LaneOperation,
  type LaneRequest,
  respondToRequest,
  toLaneEntityId,
} from '../../runtime/protocol';
import { getKnownVersions, getReadableVersions, persistVersions, storeHints } from './replica';
import {
  andThen,
  canHint,
  findCoordinator,
  findStaleReplicas,
  getNextOperationState,
  getVersionValues,
  getWrittenContent,
  joinVersionVectors,
  type LeaderlessStep,
  NO_VERSIONS,
  type OperationEvent,
  planReplicas,
  READ_TIMEOUT_MICROS,
  type ReplicaPlan,
  updateNode,
  WRITE_TIMEOUT_MICROS,
} from './rules';
import { overrideReadQuorum } from './takenOver';
import type {
  CoordinatedOperation,
  LeaderlessBody,
  LeaderlessNode,
  ReplicaTarget,
  Version,
  VersionVector,
} from './types';

/**
 * Creates an operation before anything is sent. It proceeds only if enough replicas are believed to
 * be alive.
 */
function createOperation(
  node: LeaderlessNode,
  { at }: CurrentEvent,
  { id, client, operation, acks }: LaneRequest,
  { targets }: ReplicaPlan,
): CoordinatedOperation {
  const { r, w } = node.setup.spec;
  const isRead = operation.op === 'get';
  const started: CoordinatedOperation = {
    number: node.count + 1,
    kind: isRead ? 'read' : 'write',
    request: { id, client },
    key: operation.key,
    requiredResponses: isRead
      ? overrideReadQuorum(node, operation.key, acks ?? r, at)
      : (acks ?? w),
    targets,
    replicaResponses: [],
    versions: NO_VERSIONS,
    repairs: [],
    due: at + (isRead ? READ_TIMEOUT_MICROS : WRITE_TIMEOUT_MICROS),
    value: 'fanout',
  };
  if (targets.length < started.requiredResponses)
    return transitionOperation(started, 'TOO_FEW_ALIVE');
  return transitionOperation(started, isRead ? 'READ_SENT' : 'WRITE_SENT');
}

/** Applies an event to the operation's statechart. */
function transitionOperation(
  operation: CoordinatedOperation,
  event: OperationEvent,
): CoordinatedOperation {
  return { ...operation, value: getNextOperationState(operation.value, event) };
}

/** Sends a message to every target except the node itself. */
function sendToReplicas(
  { setup }: LeaderlessNode,
  targets: readonly ReplicaTarget[],
  createBody: (target: ReplicaTarget) => LeaderlessBody,
): Effect[] {
  return targets
    .filter(({ at }) => at !== setup.name)
    .map((target) => ({
      kind: 'send',
      to: toLaneEntityId(setup.lane, target.at),
      body: createBody(target),
    }));
}

/** Stores an operation, and makes sure that the timer is set for the earliest timeout. */
function saveOperation(
  node: LeaderlessNode,
  operation: CoordinatedOperation,
  now: Micros,
): LeaderlessStep {
  const { number, due } = operation;
  const position = node.operations.findIndex((other) => other.number === number);
  const operations =
    position < 0 ? [...node.operations, operation] : node.operations.with(position, operation);
  const next = updateNode(node, { operations, count: Math.max(node.count, number) });
  return position >= 0 || (node.nextTimeoutAt !== null && node.nextTimeoutAt <= due)
    ? [next, []]
    : [updateNode(next, { nextTimeoutAt: due }), [createTimeoutTimer(due, now)]];
}

export function createTimeoutTimer(due: Micros, now: Micros): Effect {
  const body: LeaderlessBody = { type: 'OVERDUE' };
  return createTimer('overdue', due - now, body);
}

function removeOperation(node: LeaderlessNode, { number }: CoordinatedOperation): LeaderlessNode {
  const operations = node.operations.filter((other) => other.number !== number);
  return updateNode(node, { operations, count: Math.max(node.count, number) });
}

/** Creates the client's response for a finished operation. `versions` is what was read. */
function respondToClient(
  { setup }: LeaderlessNode,
  {
    kind,
    request,
    value,
    requiredResponses,
    targets,
    replicaResponses,
    repairs,
  }: CoordinatedOperation,
  versions: readonly Version[] = NO_VERSIONS,
): Effect {
  const requirement = {
    level: getConsistencyLevelName(requiredResponses, setup.spec.n),
    required: requiredResponses,
  };
  const causes = replicaResponses.map(({ event }) => event);
  if (value === 'ok') {
    const values = kind === 'read' ? getVersionValues(versions) : [];
    const readValue = values.length === 0 ? null : values.join('|');
    return withCauses(respondToRequest(request, { ok: true, value: readValue }), causes);
  }
  // Only an Unavailable error comes before anything is sent, so only it certainly had no effect.
  const certain = value === 'unavailable';
  const error = certain
    ? formatUnavailableError(requirement, targets.length)
    : formatTimeoutError(kind, requirement, replicaResponses.length - repairs.length);
  return withCauses(respondToRequest(request, { ok: false, error, certain }), causes);
}

/** Every counted replica response is a cause of the client's response. */
function withCauses(effect: Effect, causes: readonly EventId[]): Effect {
  return effect.kind === 'send' ? { ...effect, causes } : effect;
}

/** The consistency level of a request, for Cassandra's errors as its drivers print them. */
interface ConsistencyRequirement {
  readonly level: string;
  readonly required: number;
}

/**
 * Names the consistency level that requires `required` of `n` replicas. Counts that Cassandra has
 * no name for are shown as numbers.
 */
function getConsistencyLevelName(required: number, n: number): string {
  if (required === 1) return 'ONE';
  if (required === n) return 'ALL';
  if (required === Math.floor(n / 2) + 1) return 'QUORUM';
  return required === 2 ? 'TWO' : required === 3 ? 'THREE' : String(required);
}

/** UnavailableException: nothing was sent. */
function formatUnavailableError(
  { level, required }: ConsistencyRequirement,
  alive: number,
): string {
  return (
    `Error from server: code=1000 [Unavailable exception] message="Cannot achieve consistency level ${level}" ` +
    `info={'consistency': '${level}', 'required_replicas': ${required}, 'alive_replicas': ${alive}}`
  );
}

/** WriteTimeoutException and ReadTimeoutException: too few replicas responded in time. */
function formatTimeoutError(
  kind: 'read' | 'write',
  { level, required }: ConsistencyRequirement,
  received: number,
): string {
  const [code, type] = kind === 'write' ? [1100, `, 'write_type': 'SIMPLE'`] : [1200, ''];
  return (
    `Error from server: code=${code} [Coordinator node timed out waiting for replica nodes' responses] ` +
    `message="Operation timed out - received only ${received} responses." ` +
    `info={'received_responses': ${received}, 'required_responses': ${required}, 'consistency': '${level}'${type}}`
  );
}

/**
 * Coordinates a read: queries all replicas believed to be alive and uses the first `r` responses.
 */
export function coordinateRead(
  node: LeaderlessNode,
  event: CurrentEvent,
  request: LaneRequest,
): LeaderlessStep {
  const { key } = request.operation;
  const started = createOperation(node, event, request, planReplicas(node, key, event.at));
  if (started.value === 'unavailable') return [node, [respondToClient(node, started)]];
  const { number, targets } = started;
  const next = updateNode(node, { count: number });
  const effects = sendToReplicas(node, targets, () => ({ type: 'GET', number, key }));
  return andThen([next, effects], (current) =>
    targets.some(({ at }) => at === current.setup.name)
      ? handleReadResponse(
          current,
          event,
          started,
          current.setup.name,
          getReadableVersions(current, key),
        )
      : saveOperation(current, started, event.at),
  );
}

export function handleReadResponse(
  node: LeaderlessNode,
  event: CurrentEvent,
  operation: CoordinatedOperation,
  from: string,
  versions: readonly Version[],
): LeaderlessStep {
  const isLate = operation.value === 'repairing';
  if (isLate || operation.replicaResponses.some((response) => response.from === from))
    return [node, []];
  const responses = [...operation.replicaResponses, { from, versions, event: event.id }];
  const after = { ...operation, replicaResponses: responses };
  if (operation.value === 'ok') return awaitLateResponses(node, after, event.at);
  return responses.length < operation.requiredResponses
    ? saveOperation(node, after, event.at)
    : resolveRead(node, event, after);
}

/**
 * Enough replicas have responded. The client gets the newest value, either at once or after a
 * blocking repair.
 */
function resolveRead(
  node: LeaderlessNode,
  event: CurrentEvent,
  operation: CoordinatedOperation,
): LeaderlessStep {
  const { spec } = node.setup;
  const { newest, stale } = findStaleReplicas(spec, operation.replicaResponses);
  const resolved = { ...operation, versions: newest };
  if (spec.readRepair === 'blocking' && stale.length > 0) {
    const repairing = { ...transitionOperation(resolved, 'REPAIR_FIRST'), repairs: stale };
    return repairBeforeResponding(node, event, repairing);
  }
  return finishRead(node, event, transitionOperation(resolved, 'ENOUGH_VALUES'));
}

function finishRead(
  node: LeaderlessNode,
  event: CurrentEvent,
  operation: CoordinatedOperation,
): LeaderlessStep {
  const { versions, key } = operation;
  const readContext =
    node.setup.spec.resolve === 'versionVector'
      ? { ...node.context, [key]: joinVersionVectors(versions, node.context[key] ?? {}) }
      : node.context;
  const responded: LeaderlessStep = [
    updateNode(node, { context: readContext }),
    [respondToClient(node, operation, versions)],
  ];
  return andThen(responded, (current) => awaitLateResponses(current, operation, event.at));
}

/**
 * With background repair, an answered read waits for the remaining replicas in order to compare
 * them.
 */
function awaitLateResponses(
  node: LeaderlessNode,
  operation: CoordinatedOperation,
  now: Micros,
): LeaderlessStep {
  if (node.setup.spec.readRepair !== 'async') return [removeOperation(node, operation), []];
  if (operation.replicaResponses.length < operation.targets.length)
    return saveOperation(node, operation, now);
  return repairInBackground(node, operation, now);
}

/**
 * Sends the newest versions to every stale replica that responded, without waiting for
 * acknowledgments.
 */
function repairInBackground(
  node: LeaderlessNode,
  operation: CoordinatedOperation,
  now: Micros,
): LeaderlessStep {
  const { newest, stale } = findStaleReplicas(node.setup.spec, operation.replicaResponses);
  return sendRepairs(
    removeOperation(node, operation),
    { ...operation, versions: newest, number: 0 },
    stale,
    now,
  );
}

/** The second round of a blocking read. */
function repairBeforeResponding(
  node: LeaderlessNode,
  event: CurrentEvent,
  operation: CoordinatedOperation,
): LeaderlessStep {
  const { name, fsync } = node.setup;
  const { repairs } = operation;
  return andThen(sendRepairs(node, operation, repairs, event.at), (current) =>
    repairs.includes(name) && fsync === 0
      ? handleRepairAck(current, event, operation, name)
      : saveOperation(current, operation, event.at),
  );
}

/** Sends the operation's versions to the named replicas. Number 0 requests no acknowledgment. */
function sendRepairs(
  node: LeaderlessNode,
  { number, key, versions, targets }: CoordinatedOperation,
  names: readonly string[],
  now: Micros,
): LeaderlessStep {
  const outdated = targets.filter(({ at }) => names.includes(at));
  const effects = sendToReplicas(node, outdated, ({ owner }) => ({
    type: 'REPAIR',
    number,
    key,
    versions,
    owner,
  }));
  const ownTarget = outdated.find(({ at }) => at === node.setup.name);
  if (ownTarget === undefined) return [node, effects];
  const body: LeaderlessBody = { type: 'ACK', number };
  const reply = number === 0 ? null : { to: ownTarget.at, body };
  return andThen([node, effects], (next) =>
    persistVersions(next, { copies: { [key]: versions }, owner: ownTarget.owner, reply }, now),
  );
}

export function handleRepairAck(
  node: LeaderlessNode,
  event: CurrentEvent,
  operation: CoordinatedOperation,
  from: string,
): LeaderlessStep {
  if (!operation.repairs.includes(from)) return [node, []];
  const repairs = operation.repairs.filter((name) => name !== from);
  const repairedResponse = { from, versions: operation.versions, event: event.id };
  const responses = operation.replicaResponses.map((response) =>
    response.from === from ? repairedResponse : response,
  );
  const after = { ...operation, repairs, replicaResponses: responses };
  return repairs.length > 0
    ? saveOperation(node, after, event.at)
    : finishRead(node, event, transitionOperation(after, 'REPAIRED'));
}

export function handleReadTimeout(
  node: LeaderlessNode,
  operation: CoordinatedOperation,
  now: Micros,
): LeaderlessStep {
  if (operation.value === 'ok') return repairInBackground(node, operation, now);
  const ended = transitionOperation(operation, 'OUT_OF_TIME');
  return [removeOperation(node, ended), [respondToClient(node, ended)]];
}

type WriteOperation = Exclude<LaneOperation, { op: 'get' }>;

/**
 * Coordinates a write: sends it to all replicas believed to be alive and responds after the first
 * `w` have it. If fewer are alive, it fails before anything is sent. `readContext` is the causal
 * past that the client has read.
 */
export function coordinateWrite(
  node: LeaderlessNode,
  event: CurrentEvent,
  request: LaneRequest & { readonly operation: WriteOperation },
  readContext: VersionVector,
): LeaderlessStep {
  const { setup } = node;
  const { operation } = request;
  const { key } = operation;
  const coordinator = findCoordinator(node, operation, event.at);
  if (coordinator !== null) {
    const body: LeaderlessBody = { type: 'FORWARD', request, context: readContext };
    return [node, [{ kind: 'send', to: toLaneEntityId(setup.lane, coordinator), body }]];
  }
  const plan = planReplicas(node, key, event.at);
  const started = createOperation(node, event, request, plan);
  if (started.value === 'unavailable') return [node, [respondToClient(node, started)]];
  const version = createVersion(node, event.at, operation, readContext);
  const versions = [version];
  const { number, targets } = started;
  let next = updateNode(node, { stamp: version.stamp, count: number });
  const effects: Effect[] = sendToReplicas(node, targets, ({ owner }) => ({
    type: 'PUT',
    number,
    key,
    versions,
    owner,
  }));
  const copies = { [key]: versions };
  for (const owner of plan.away) {
    const [withHint, hintEffects] = storeHints(next, owner, copies, event.at);
    next = withHint;
    effects.push(...hintEffects);
  }
  const pending = { ...started, versions };
  const ownTarget = targets.find(({ at }) => at === setup.name);
  if (ownTarget === undefined)
    return andThen([next, effects], (current) => saveOperation(current, pending, event.at));
  const body: LeaderlessBody = { type: 'ACK', number };
  const stored = persistVersions(
    next,
    { copies, owner: ownTarget.owner, reply: { to: setup.name, body } },
    event.at,
  );
  // The node's own replica costs only its disk write.
  return andThen(
    andThen([next, effects], () => stored),
    (current) =>
      setup.fsync === 0
        ? handleWriteAck(current, event, pending, setup.name)
        : saveOperation(current, pending, event.at),
  );
}

/** Creates a unique version that is newer than all that its coordinator knows. */
function createVersion(
  node: LeaderlessNode,
  now: Micros,
  operation: WriteOperation,
  readContext: VersionVector,
): Version {
  const { setup, incarnationNumber } = node;
  const isVector = setup.spec.resolve === 'versionVector';
  const isAddition = operation.op === 'add';
  const past = isVector || isAddition ? getKnownVersions(node, operation.key) : NO_VERSIONS;
  // A restarted node has not seen the writes that the crash lost, so each incarnation needs its own
  // name.
  const by = incarnationNumber > 1 ? `${setup.name}.${incarnationNumber}` : setup.name;
  const stamp = isVector ? node.stamp + 1 : Math.max(now + setup.clockOffset, node.stamp + 1);
  // An addition contains only what this node knows, so it must not supersede what only its client
  // has seen.
  const clock = isVector
    ? { ...joinVersionVectors(past, isAddition ? {} : readContext), [by]: stamp }
    : {};
  return { by, stamp, clock, content: getWrittenContent(operation, past) };
}

export function handleWriteAck(
  node: LeaderlessNode,
  event: CurrentEvent,
  operation: CoordinatedOperation,
  from: string,
): LeaderlessStep {
  if (operation.replicaResponses.some((response) => response.from === from)) return [node, []];
  const acks = [...operation.replicaResponses, { from, versions: NO_VERSIONS, event: event.id }];
  const after = { ...operation, replicaResponses: acks };
  const isEnough = operation.value === 'waitW' && acks.length >= operation.requiredResponses;
  const updated = isEnough ? transitionOperation(after, 'ENOUGH_ACKS') : after;
  const responses = isEnough ? [respondToClient(node, updated)] : [];
  // Replicas that have not acknowledged get a hint when the operation times out.
  const stored: LeaderlessStep =
    acks.length === updated.targets.length
      ? [removeOperation(node, updated), []]
      : saveOperation(node, updated, event.at);
  return andThen([node, responses], () => stored);
}

/** On timeout, the missing copies are kept as hints. What was already written is not undone. */
export function handleWriteTimeout(
  node: LeaderlessNode,
  operation: CoordinatedOperation,
  now: Micros,
): LeaderlessStep {
  const ended =
    operation.value === 'waitW' ? transitionOperation(operation, 'OUT_OF_TIME') : operation;
  const responses = ended === operation ? [] : [respondToClient(node, ended)];
  const unacknowledged = ended.targets.filter(
    ({ at, owner }) =>
      owner !== node.setup.name &&
      canHint(node, owner, now) &&
      !ended.replicaResponses.some(({ from }) => from === at),
  );
  return unacknowledged.reduce(
    (step: LeaderlessStep, { owner }) =>
      andThen(step, (next) => storeHints(next, owner, { [ended.key]: ended.versions }, now)),
    [removeOperation(node, ended), responses],
  );
}
