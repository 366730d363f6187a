import type { EntityStatechart } from '../../../kube/contract/contract';
import { createLaneActor } from '../../runtime/actor';
import { createStoppedProcess, type ProcessState, withLifecycle } from '../../runtime/lifecycle';
import type { Protocol } from '../../runtime/protocol';
import { getMergeStrategy } from './merges';
import { getKeyData, multiMasterChart, multiMasterNode } from './node';
import type { MultiMasterNode } from './types';

/**
 * Multi-master replication: every node accepts writes immediately, and pairs of nodes compare and
 * merge.
 */
export const multiMasterProtocol: Protocol<'multiMaster', ProcessState<MultiMasterNode>> = {
  kind: 'multiMaster',
  createNode: ({ spec, lane, name, nodes, clockOffset, fsync }) =>
    createStoppedProcess<MultiMasterNode>({
      spec,
      lane,
      name,
      nodes,
      clockOffset,
      fsync,
      phase: 'serving',
      data: { register: {}, set: {} },
      updates: {},
      acceptedWriteCount: 0,
      exchangeCount: 0,
      partner: null,
      unresponsivePartners: [],
    }),
  component: withLifecycle(multiMasterNode),
  status: ({ status }) => status,
  replica({ inner, status }, key) {
    const merge = getMergeStrategy(inner.spec, 'register');
    const data = getKeyData(inner, 'register', key);
    return {
      role: inner.phase,
      leads: status === 'running',
      term: null,
      values: merge.values(data),
      conflicts: merge.conflicts(data),
    };
  },
  actors: getMultiMasterActors,
  elements: ({ inner }, key) =>
    getMergeStrategy(inner.spec, 'set').elements(getKeyData(inner, 'set', key)),
};

/** Returns only the node's statechart. Operations finish at once, so they have none. */
function getMultiMasterActors({
  status,
  inner,
}: ProcessState<MultiMasterNode>): readonly EntityStatechart[] {
  const {
    phase,
    nodes,
    acceptedWriteCount,
    exchangeCount,
    partner,
    unresponsivePartners,
    updates,
    clockOffset,
  } = inner;
  const updateCount = Object.values(updates).reduce((sum, list) => sum + list.length, 0);
  return [
    createLaneActor({
      definition: multiMasterChart.definition,
      value: status === 'running' ? phase : null,
      context: inner,
      fields: [
        { name: 'phase', value: phase },
        { name: 'taken', value: acceptedWriteCount },
        { name: 'updates', value: updateCount },
        { name: 'round', value: exchangeCount },
        { name: 'partner', value: partner },
        { name: 'silent', value: unresponsivePartners.join(', ') || null },
        { name: 'clockOffset', value: clockOffset, unit: 'duration' },
      ],
      triggers: nodes.length > 1 ? { DIGEST_SENT: 'fire' } : {},
    }),
  ];
}
