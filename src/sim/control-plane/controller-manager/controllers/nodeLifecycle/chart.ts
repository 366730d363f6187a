import { SECOND } from '../../../../base/kernel/time';
import { isReady } from '../../../../kube/api/conditions';
import type { Node } from '../../../../kube/api/types';
import { PERIODIC_KEY } from '../../../../kube/controller-runtime/controller';
import { setupReconcile } from '../../../../kube/controller-runtime/reconcileChart';
import {
  applyNoExecuteTaint,
  areAllNodesDown,
  checkZone,
  findUncheckedZone,
  getGracePeriod,
  getManagedTaints,
  hasFallenSilent,
  NO_EXECUTE_KEY_PREFIX,
  type NodeLifecycleSync,
  observeNodes,
  removeNoExecuteTaints,
  saveHealth,
  syncNode,
  syncPod,
  taintNodes,
  updateNodes,
} from './sync';

/**
 * The periodic monitor pass (node_lifecycle_controller.go, monitorNodeHealth), and the three kinds
 * of work for which upstream has queues of their own.
 */
export const nodeLifecycleChart = setupReconcile<NodeLifecycleSync>().createMachine({
  id: 'nodeLifecycle',
  controllers: ['node-lifecycle-controller'],
  initial: 'takeKey',
  states: {
    takeKey: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'isMonitorPass', target: 'monitorNodeHealth' },
          { guard: 'isTaintDue', target: 'applyNoExecuteTaint' },
          { guard: 'isPodKey', target: 'processPod' },
          { target: 'doNoScheduleTaintingPass' },
        ],
      },
    },
    monitorNodeHealth: {
      tags: 'compare',
      on: {
        DONE: [
          { guard: 'hasSilentNode', target: 'updateNodeHealth' },
          { guard: 'hasNewNode', target: 'updateNodeHealth' },
          { guard: 'hasTaintedNode', target: 'updateNodeHealth' },
          { target: 'handleDisruption' },
        ],
      },
    },
    updateNodeHealth: { tags: 'act', on: { DONE: 'handleDisruption' } },
    handleDisruption: {
      tags: 'status',
      on: {
        DONE: [
          { guard: 'hasUncheckedZone', target: 'computeZoneState' },
          { guard: 'areAllNodesDown', target: 'removeTaints' },
          { target: 'saveNodeHealth' },
        ],
      },
    },
    computeZoneState: {
      tags: 'status',
      on: {
        DONE: [
          { guard: 'isZoneSettled', target: 'handleDisruption' },
          { guard: 'isEvictionStopped', target: 'handleDisruption' },
          { target: 'doNoExecuteTaintingPass' },
        ],
      },
    },
    doNoExecuteTaintingPass: { tags: 'status', on: { DONE: 'handleDisruption' } },
    removeTaints: { tags: 'status', on: { DONE: 'saveNodeHealth' } },
    saveNodeHealth: { tags: 'status', on: { DONE: 'done' } },
    applyNoExecuteTaint: { tags: 'act', on: { DONE: 'done' } },
    processPod: { tags: 'act', on: { DONE: 'done' } },
    doNoScheduleTaintingPass: { tags: 'act', on: { DONE: 'done' } },
  },
  steps: {
    monitorNodeHealth: observeNodes,
    updateNodeHealth: updateNodes,
    computeZoneState: checkZone,
    doNoExecuteTaintingPass: taintNodes,
    removeTaints: removeNoExecuteTaints,
    saveNodeHealth: saveHealth,
    applyNoExecuteTaint: ({ ctx }) => applyNoExecuteTaint(ctx),
    processPod: ({ ctx }) => syncPod(ctx),
    doNoScheduleTaintingPass: ({ ctx }) => syncNode(ctx),
  },
  guards: {
    isMonitorPass: ({ ctx }) => ({ answer: ctx.key === PERIODIC_KEY }),
    isTaintDue: ({ ctx }) => ({ answer: ctx.key.startsWith(NO_EXECUTE_KEY_PREFIX) }),
    isPodKey: ({ ctx }) => ({ answer: ctx.key.includes('/') }),
    hasSilentNode: ({ ctx, observed }) => {
      const [node, health] =
        observed.find(([candidate, { at }]) => hasFallenSilent(ctx, candidate, at)) ?? [];
      return {
        ...describeMatch(node),
        seconds: Math.round((ctx.now - (health?.at ?? ctx.now)) / SECOND),
        grace: (node ? getGracePeriod(ctx, node) : ctx.flags['node-monitor-grace-period']) / SECOND,
      };
    },
    hasNewNode: ({ ctx, nodes }) =>
      describeMatch(nodes.find(({ metadata }) => !ctx.memory.health.has(metadata.name))),
    hasTaintedNode: ({ nodes }) =>
      describeMatch(nodes.find((node) => getManagedTaints(node, 'NoExecute').length > 0)),
    hasUncheckedZone: (sync) => {
      const zone = findUncheckedZone(sync);
      return { answer: zone !== undefined, zone: zone ?? '' };
    },
    areAllNodesDown: ({ nodes }) => ({
      answer: areAllNodesDown(nodes),
      ready: nodes.filter(isReady).length,
      total: nodes.length,
    }),
    isZoneSettled: ({ zone: { waiting } }) => ({
      answer: waiting.length === 0,
      waiting: waiting.length,
    }),
    isEvictionStopped: ({
      zone: {
        status: { state, rate },
      },
    }) => ({ answer: rate <= 0, state, rate }),
  },
});

function describeMatch(node: Node | undefined) {
  return { answer: node !== undefined, node: node?.metadata.name ?? '' };
}
