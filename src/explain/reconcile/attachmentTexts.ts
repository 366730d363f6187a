/** The texts of the attach/detach controller's and the CSI attacher's reconciles. */

import type { attachDetachChart } from '../../sim/nodes/storage/attachDetach';
import type { attacherChart } from '../../sim/nodes/storage/attacher';
import { IS_PASS_COMPLETE, IS_PERIODIC, READ_CACHE, TAKE_KEY } from './commonTexts';
import type { ReconcileTexts } from './types';

export const attachDetachTexts: ReconcileTexts<typeof attachDetachChart> = {
  name: { en: 'Attach and detach', ko: '볼륨 연결과 분리' },
  states: {
    updateActualState: [
      { en: 'Read reports', ko: '보고 확인' },
      {
        en: 'Reads what the kubelets and the attacher have reported about the disk.',
        ko: 'kubelet과 어태처가 디스크에 대해 보고한 내용을 읽어요.',
      },
    ],
    nextNode: [
      { en: 'Next node', ko: '다음 노드' },
      {
        en: 'Goes through the nodes that no longer need the disk, and then those that do.',
        ko: '디스크가 더는 필요 없는 노드부터 살펴보고, 그다음 필요한 노드를 살펴봐요.',
      },
    ],
    checkDetach: [
      { en: 'Check detach', ko: '분리 가능 확인' },
      {
        en: 'Checks whether the disk may be detached from this node.',
        ko: '이 노드에서 디스크를 분리해도 되는지 확인해요.',
      },
    ],
    forgetNode: [
      { en: 'Forget the node', ko: '노드 기록 삭제' },
      {
        en: "Drops the node from the controller's record of the disk.",
        ko: '컨트롤러의 디스크 기록에서 이 노드를 지워요.',
      },
    ],
    waitForUnmount: [
      { en: 'Wait for unmount', ko: '마운트 해제 대기' },
      {
        en: 'Waits for the kubelet to unmount the disk.',
        ko: 'kubelet이 디스크의 마운트를 해제할 때까지 기다려요.',
      },
    ],
    detachVolume: [
      { en: 'Detach', ko: '분리' },
      {
        en: "Removes the disk from the node's status, and starts the detach unless the node still reports using it.",
        ko: '노드의 status에서 디스크를 빼고 분리를 시작해요. 노드가 아직 쓴다고 보고하면 강제 분리일 때만 진행해요.',
      },
    ],
    checkAttach: [
      { en: 'Check attach', ko: '연결 가능 확인' },
      {
        en: 'Checks whether the disk may be attached to this node.',
        ko: '이 노드에 디스크를 연결해도 되는지 확인해요.',
      },
    ],
    reportMultiAttach: [
      { en: 'Multi-Attach error', ko: 'Multi-Attach 오류' },
      {
        en: 'Records a warning on the waiting pods, once.',
        ko: '기다리는 파드에 경고를 한 번 기록해요.',
      },
    ],
    attachVolume: [
      { en: 'Attach', ko: '연결' },
      {
        en: 'Creates a VolumeAttachment, or calls the cloud for an in-tree disk.',
        ko: 'VolumeAttachment를 만들어요. 인트리 디스크면 클라우드를 직접 호출해요.',
      },
    ],
    updateNodeStatus: [
      { en: 'Update node status', ko: '노드 상태 갱신' },
      {
        en: 'Lists the disk in `volumesAttached` once it is attached, so that the kubelet may mount it.',
        ko: '연결이 끝나면 kubelet이 마운트할 수 있도록 `volumesAttached`에 디스크를 적어요.',
      },
    ],
  },
  guards: {
    isPassComplete: IS_PASS_COMPLETE,
    isDesired: {
      label: { en: 'pod needs it', ko: '파드에 필요함' },
      yes: ({ node }) => ({
        en: `A pod on ${node} needs the disk.`,
        ko: `${node} 노드의 파드에 디스크가 필요해요.`,
      }),
      no: ({ node }) => ({
        en: `No pod on ${node} needs the disk.`,
        ko: `${node} 노드에는 디스크가 필요한 파드가 없어요.`,
      }),
    },
    isDetached: {
      label: { en: 'detached', ko: '분리됨' },
      yes: {
        en: 'The disk is not attached to this node.',
        ko: '디스크가 이 노드에 연결되어 있지 않아요.',
      },
      no: {
        en: 'The disk may still be attached to this node.',
        ko: '디스크가 아직 이 노드에 연결되어 있을 수 있어요.',
      },
    },
    isOperationPending: {
      label: { en: 'operation pending', ko: '작업 진행 중' },
      yes: {
        en: 'An attach or detach is in progress or backing off: wait.',
        ko: '연결이나 분리 작업이 진행 중이거나 백오프 중이라서 기다려요.',
      },
      no: { en: 'No other operation is in the way.', ko: '방해되는 다른 작업이 없어요.' },
    },
    mustWaitForUnmount: {
      label: { en: 'still mounted', ko: '아직 마운트됨' },
      yes: ({ seconds }) =>
        seconds > 0
          ? {
              en: `The node reports the disk as mounted. A forced detach is possible in ${seconds} s, if the node is unhealthy.`,
              ko: `노드가 디스크를 마운트 중이라고 보고했어요. 노드가 비정상이면 ${seconds}초 뒤에 강제로 분리할 수 있어요.`,
            }
          : {
              en: 'The disk is still mounted, and the node is healthy or forced detach is off.',
              ko: '디스크가 아직 마운트되어 있고, 노드가 정상이거나 강제 분리가 꺼져 있어요.',
            },
      no: ({ isMounted }) =>
        isMounted
          ? {
              en: 'The disk is mounted, but the wait is over or the node is out of service: force the detach.',
              ko: '디스크가 마운트되어 있지만 대기 시간이 끝났거나 노드가 out-of-service라서 강제로 분리해요.',
            }
          : { en: 'The disk is not mounted.', ko: '디스크가 마운트되어 있지 않아요.' },
    },
    isAttached: {
      label: { en: 'attached', ko: '연결됨' },
      yes: { en: 'The disk is attached to this node.', ko: '디스크가 이 노드에 연결되어 있어요.' },
      no: {
        en: 'The disk is not known to be attached to this node.',
        ko: '디스크가 이 노드에 연결됐다고 확인되지 않았어요.',
      },
    },
    isAttachedElsewhere: {
      label: { en: 'held elsewhere', ko: '다른 노드에 연결됨' },
      yes: ({ holders }) => ({
        en: `The disk allows one node, and ${holders} has it.`,
        ko: `노드 1개에만 연결할 수 있는 디스크인데 ${holders} 노드에 연결되어 있어요.`,
      }),
      no: {
        en: 'No other node holds the disk exclusively.',
        ko: '디스크를 독점하는 다른 노드가 없어요.',
      },
    },
  },
};

export const attacherTexts: ReconcileTexts<typeof attacherChart> = {
  name: { en: 'CSI attacher', ko: 'CSI 어태처' },
  states: {
    takeKey: TAKE_KEY,
    reconcileAttachments: [
      { en: 'Verify attachments', ko: '연결 검증' },
      {
        en: 'Asks the driver which disks are attached, and queues the attachments that disagree.',
        ko: '드라이버에 연결된 디스크를 묻고, 실제와 다른 VolumeAttachment를 큐에 넣어요.',
      },
    ],
    syncVolume: [
      { en: 'Release the volume', ko: '볼륨 놓아주기' },
      {
        en: 'Removes its finalizer from a deleted volume that has no attachment left.',
        ko: '삭제 중인 볼륨에 남은 연결이 없으면 파이널라이저를 제거해요.',
      },
    ],
    getAttachment: READ_CACHE,
    syncAttach: [
      { en: 'Attach', ko: '연결' },
      {
        en: 'Adds finalizers, has the driver attach the disk, and writes the result.',
        ko: '파이널라이저를 붙이고, 드라이버에 디스크 연결을 요청한 뒤 결과를 기록해요.',
      },
    ],
    syncDetach: [
      { en: 'Detach', ko: '분리' },
      {
        en: 'Has the driver detach the disk, and writes the result.',
        ko: '드라이버에 디스크 분리를 요청하고 결과를 기록해요.',
      },
    ],
    removeFinalizer: [
      { en: 'Remove finalizer', ko: '파이널라이저 제거' },
      { en: 'Lets the VolumeAttachment disappear.', ko: 'VolumeAttachment가 사라질 수 있게 해요.' },
    ],
  },
  guards: {
    isPeriodic: IS_PERIODIC,
    isVolumeKey: {
      label: { en: 'a volume', ko: '볼륨' },
      yes: { en: 'The key names a PersistentVolume.', ko: '키가 퍼시스턴트볼륨을 가리켜요.' },
      no: { en: 'The key names a VolumeAttachment.', ko: '키가 VolumeAttachment를 가리켜요.' },
    },
    isForeign: {
      label: { en: 'gone or foreign', ko: '삭제됐거나 다른 드라이버 담당' },
      yes: ({ attacher }) =>
        attacher === ''
          ? {
              en: 'The VolumeAttachment is not in the cache.',
              ko: '캐시에 VolumeAttachment가 없어요.',
            }
          : {
              en: `The VolumeAttachment is for the driver ${attacher}.`,
              ko: `${attacher} 드라이버가 맡는 VolumeAttachment예요.`,
            },
      no: {
        en: 'The VolumeAttachment is for this driver.',
        ko: '이 드라이버가 맡는 VolumeAttachment예요.',
      },
    },
    isUpToDate: {
      label: { en: 'already done', ko: '이미 처리됨' },
      yes: {
        en: 'The disk is already in the requested state.',
        ko: '디스크가 이미 요청된 상태예요.',
      },
      no: {
        en: 'The disk is not in the requested state yet.',
        ko: '디스크가 아직 요청된 상태가 아니에요.',
      },
    },
    isBeingDeleted: {
      label: { en: 'being deleted', ko: '삭제 중' },
      yes: ({ node }) => ({
        en: `The VolumeAttachment is being deleted: detach the disk from ${node}.`,
        ko: `VolumeAttachment가 삭제 중이라서 ${node} 노드에서 디스크를 분리해요.`,
      }),
      no: ({ node }) => ({
        en: `The VolumeAttachment is not being deleted: attach the disk to ${node}.`,
        ko: `VolumeAttachment가 삭제 중이 아니라서 ${node} 노드에 디스크를 연결해요.`,
      }),
    },
  },
};
