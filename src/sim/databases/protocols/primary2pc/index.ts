/** The two-phase commit protocol of the consistency cluster. */

import { AppendList } from '../../../base/kernel/appendList';
import type { EntityStatechart } from '../../../kube/contract/contract';
import { createLaneActor } from '../../runtime/actor';
import { createStoppedProcess, type ProcessState, withLifecycle } from '../../runtime/lifecycle';
import type { NodeProcess, NodeSetup, Protocol } from '../../runtime/protocol';
import { abortTransaction } from './coordinate';
import { crashNode, reactNode, startNode } from './node';
import { coordinatorChart, getCoordinator, participantChart } from './rules';
import type { PreparedTxn, Transaction, TwoPhaseBody, TwoPhaseNode } from './types';

const nodeProcess: NodeProcess<TwoPhaseNode> = {
  start: startNode,
  // Nodes receive no other message bodies.
  react: (state, event, body) => reactNode(state, event, body as TwoPhaseBody),
  crash: crashNode,
  // Expires the coordinator's vote timeout now.
  fire: (node, { at }, { event, request }) =>
    event === 'TIMED_OUT' && request !== null && node.servingStatus === 'serving'
      ? abortTransaction(node, request, 'TIMED_OUT', at)
      : [node, []],
};

function createTwoPhaseNode({
  spec,
  lane,
  name,
  nodes,
  fsync,
}: NodeSetup<'primary2pc'>): ProcessState<TwoPhaseNode> {
  return createStoppedProcess<TwoPhaseNode>({
    spec,
    lane,
    name,
    fsync,
    servingStatus: 'serving',
    registers: {},
    added: AppendList.of(),
    committed: AppendList.of(),
    locks: {},
    open: {},
    queue: [],
    accepted: {},
    reads: [],
    heuristicAborts: [],
    isInDoubtTimerSet: false,
    view: { number: 1, members: nodes },
    promisedViewNumber: 1,
    proposal: null,
    lastMessageAt: {},
  });
}

/** A primary that commits a write only when every replica has prepared it. */
export const twoPhaseProtocol: Protocol<'primary2pc', ProcessState<TwoPhaseNode>> = {
  kind: 'primary2pc',
  createNode: createTwoPhaseNode,
  component: withLifecycle(nodeProcess),
  status: ({ status }) => status,
  replica({ status, inner }, key) {
    const { servingStatus, name, view, locks, registers, spec } = inner;
    const isCoordinator = getCoordinator(view) === name;
    const value = registers[key];
    const participantState = locks[key]?.state ?? 'idle';
    return {
      role: servingStatus === 'halted' ? 'halted' : isCoordinator ? 'primary' : participantState,
      leads: status === 'running' && servingStatus === 'serving' && isCoordinator,
      term: spec.fencing ? view.number : null,
      values: value === undefined ? [] : [value],
    };
  },
  actors: getTwoPhaseActors,
  *elements({ inner }, key) {
    for (const write of inner.added) if (write.key === key) yield write.value;
  },
};

/**
 * A node has no statechart of its own, only its roles in transactions. It is shown as an idle
 * participant of the next transaction.
 */
function getTwoPhaseActors({
  status,
  inner,
}: ProcessState<TwoPhaseNode>): readonly EntityStatechart[] {
  const { servingStatus, view, locks, open, queue, reads, heuristicAborts, committed } = inner;
  const isRunning = status === 'running' && servingStatus === 'serving';
  return [
    createLaneActor({
      definition: participantChart.definition,
      value: isRunning ? 'idle' : null,
      context: inner,
      fields: [
        { name: 'fate', value: servingStatus },
        { name: 'coordinator', value: getCoordinator(view) },
        { name: 'view', value: view.number },
        { name: 'members', value: view.members.join(', ') },
        { name: 'locks', value: Object.keys(locks).join(', ') || null },
        { name: 'open', value: Object.keys(open).length },
        { name: 'queue', value: queue.length },
        { name: 'reads', value: reads.length },
        { name: 'forced', value: heuristicAborts.length },
        { name: 'committed', value: committed.length },
      ],
    }),
    ...Object.values(locks).map((txn) => getParticipantActor(txn, isRunning)),
    ...Object.values(open).map((txn) => getCoordinatorActor(txn, isRunning)),
  ];
}

function getParticipantActor(lock: PreparedTxn, isRunning: boolean): EntityStatechart {
  const { tx, coordinator: coordinatorName, write, state, at, logged } = lock;
  return createLaneActor({
    definition: participantChart.definition,
    request: tx,
    value: isRunning ? state : null,
    context: lock,
    fields: [
      { name: 'state', value: state },
      { name: 'coordinator', value: coordinatorName },
      { name: 'key', value: write.key },
      { name: 'value', value: write.value },
      { name: 'at', value: at, unit: 'time' },
      { name: 'logged', value: logged },
    ],
  });
}

function getCoordinatorActor(transaction: Transaction, isRunning: boolean): EntityStatechart {
  const { request, write, state, yes, logged, acks } = transaction;
  return createLaneActor({
    definition: coordinatorChart.definition,
    request: request.id,
    value: isRunning ? state : null,
    context: transaction,
    fields: [
      { name: 'state', value: state },
      { name: 'key', value: write.key },
      { name: 'value', value: write.value },
      { name: 'yes', value: yes.join(', ') || null },
      { name: 'logged', value: logged },
      { name: 'acks', value: acks.join(', ') || null },
    ],
    triggers: { TIMED_OUT: 'fire' },
  });
}
