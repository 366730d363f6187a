import { SortedMap } from '../../base/kernel/sortedMap';
import { getPodClaims, getUniqueVolumeName, type VolumeAttachment } from '../../kube/api/storage';
import type { Node } from '../../kube/api/types';
import type { InformerChange } from '../../kube/client/informer';
import { getCached } from '../../kube/controller-runtime/caches';
import { type ControllerContext, defineController } from '../../kube/controller-runtime/controller';
import { setupReconcile } from '../../kube/controller-runtime/reconcileChart';
import {
  canStartOperation,
  checkForcedDetach,
  type DiskSync,
  detach,
  getAttachmentState,
  isDetached,
  isMultiAttachAllowed,
  listHolders,
  reportMultiAttachError,
  startOperation,
  startSync,
  updateAttachmentState,
  updateNodeStatus,
  updateObservedState,
} from './diskSync';
import { ATTACHMENTS_INFORMER, CSI_DRIVERS_INFORMER, STORAGE_INFORMERS } from './disks';
import type { AttachmentStates } from './types';

/**
 * The attach/detach controller of kube-controller-manager keeps each disk attached to exactly the
 * nodes of the pods that claim it (pkg/controller/volume/attachdetach). Its keys are disk names as
 * nodes list them. Upstream reconciles everything ten times per second; this one syncs on a change
 * or when a wait ends.
 */
export const createAttachDetachController = (hasInTree: boolean) =>
  defineController<AttachmentStates>({
    name: 'persistentvolume-attach-detach-controller',
    account: 'attachdetach-controller',
    eventSource: 'attachdetach-controller',
    workers: 10,
    retries: Number.POSITIVE_INFINITY,
    limiter: { type: 'itemExponential', base: 100_000, max: 5_000_000 },
    memory: SortedMap.of(),
    eventHandlers: {
      pods: ({ object, before }, ctx) => {
        for (const pod of [object, before])
          if (pod?.spec.nodeName)
            for (const { key } of getPodClaims(pod))
              queueVolume(
                ctx,
                getCached(ctx.caches, 'persistentvolumeclaims', key)?.spec.volumeName,
              );
      },
      persistentvolumeclaims: ({ object }, ctx) => queueVolume(ctx, object.spec.volumeName),
      persistentvolumes: ({ object }, ctx) => {
        if (getUniqueVolumeName(object) !== '') ctx.enqueue(getUniqueVolumeName(object));
      },
      nodes: onNodeChange,
    },
    privateInformers: STORAGE_INFORMERS,
    onPrivateChange: ({ informer, object }, ctx) => {
      if (informer === ATTACHMENTS_INFORMER)
        queueVolume(ctx, (object as VolumeAttachment).spec.source.persistentVolumeName);
      if (informer === CSI_DRIVERS_INFORMER) for (const key of ctx.memory.keys()) ctx.enqueue(key);
    },
    sync: (ctx) => attachDetachChart.run(ctx, startSync(ctx, hasInTree)),
  });

/** The reconcile of one disk, node by node (reconciler/reconciler.go, reconcile). */
export const attachDetachChart = setupReconcile<DiskSync>().createMachine({
  id: 'attachDetach',
  controllers: ['persistentvolume-attach-detach-controller'],
  initial: 'updateActualState',
  states: {
    updateActualState: {
      on: { DONE: [{ guard: 'isNotFound', target: 'done' }, { target: 'nextNode' }] },
    },
    nextNode: {
      on: {
        DONE: [
          { guard: 'isPassComplete', target: 'done' },
          { guard: 'isDesired', target: 'checkAttach' },
          { target: 'checkDetach' },
        ],
      },
    },
    checkDetach: {
      on: {
        DONE: [
          { guard: 'isDetached', target: 'forgetNode' },
          { guard: 'isOperationPending', target: 'nextNode' },
          { guard: 'mustWaitForUnmount', target: 'waitForUnmount' },
          { target: 'detachVolume' },
        ],
      },
    },
    forgetNode: { on: { DONE: 'nextNode' } },
    waitForUnmount: { on: { DONE: 'nextNode' } },
    detachVolume: { on: { DONE: 'nextNode' } },
    checkAttach: {
      on: {
        DONE: [
          { guard: 'isAttached', target: 'updateNodeStatus' },
          { guard: 'isOperationPending', target: 'updateNodeStatus' },
          { guard: 'isAttachedElsewhere', target: 'reportMultiAttach' },
          { target: 'attachVolume' },
        ],
      },
    },
    reportMultiAttach: { on: { DONE: 'updateNodeStatus' } },
    attachVolume: { on: { DONE: 'updateNodeStatus' } },
    updateNodeStatus: { on: { DONE: 'nextNode' } },
  },
  steps: {
    updateActualState(sync) {
      for (const node of sync.nodes.keys())
        updateObservedState(sync, node, sync.desiredNodes.has(node));
    },
    nextNode(sync) {
      sync.node = sync.pendingNodes.shift() ?? '';
    },
    checkDetach(sync) {
      sync.canStart = !isDetached(sync) && canStartOperation(sync, sync.node, 'detach');
    },
    forgetNode(sync) {
      updateAttachmentState(sync, sync.node, null);
    },
    waitForUnmount(sync) {
      const { remaining } = checkForcedDetach(sync);
      if (remaining > 0) sync.ctx.enqueue(sync.ctx.key, remaining);
    },
    detachVolume: detach,
    checkAttach(sync) {
      sync.canStart = !isAttached(sync) && canStartOperation(sync, sync.node, 'attach');
    },
    reportMultiAttach: reportMultiAttachError,
    attachVolume: (sync) => startOperation(sync, sync.node, 'attach'),
    updateNodeStatus,
  },
  guards: {
    isPassComplete: ({ node }) => ({ answer: node === '', node }),
    isDesired: ({ node, desiredNodes }) => ({ answer: desiredNodes.has(node), node }),
    isDetached: (sync) => ({ answer: isDetached(sync) }),
    isOperationPending: ({ canStart }) => ({ answer: !canStart }),
    mustWaitForUnmount: (sync) => {
      const { isMounted } = getAttachmentState(sync, sync.node);
      const { isForced, remaining } = checkForcedDetach(sync);
      return {
        answer: isMounted && !isForced,
        isMounted,
        seconds: Math.max(0, Math.ceil(remaining / 1e6)),
      };
    },
    isAttached: (sync) => ({ answer: isAttached(sync) }),
    isAttachedElsewhere: (sync) => {
      const holders = listHolders(sync);
      return {
        answer: holders.length > 0 && !isMultiAttachAllowed(sync.volume),
        holders: holders.join(', '),
      };
    },
  },
});

function isAttached(sync: DiskSync): boolean {
  return getAttachmentState(sync, sync.node).attachStatus === 'attached';
}

function queueVolume(ctx: ControllerContext<AttachmentStates>, name = ''): void {
  const volume = getCached(ctx.caches, 'persistentvolumes', name);
  if (volume !== null && getUniqueVolumeName(volume) !== '')
    ctx.enqueue(getUniqueVolumeName(volume));
}

function onNodeChange(
  { type, object }: InformerChange<Node>,
  ctx: ControllerContext<AttachmentStates>,
): void {
  for (const [key, { nodes }] of ctx.memory)
    if (type === 'added' || nodes.has(object.metadata.name)) ctx.enqueue(key);
}
