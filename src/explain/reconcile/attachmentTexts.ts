/** The texts of the attach/detach controller's and the CSI attacher's reconciles. */

import type { attachDetachChart } from '../../sim/nodes/storage/attachDetach';
import type { attacherChart } from '../../sim/nodes/storage/attacher';
import { IS_PASS_COMPLETE, IS_PERIODIC, READ_CACHE, TAKE_KEY } from './commonTexts';
import type { ReconcileTexts } from './types';

export const attachDetachTexts: ReconcileTexts<typeof attachDetachChart> = {
  name: ['Attach and detach', '볼륨 연결과 분리'],
  states: {
    updateActualState: [
      ['Read reports', '보고 확인'],
      [
        'Reads what the kubelets and the attacher have reported about the disk.',
        'kubelet과 어태처가 디스크에 대해 보고한 내용을 읽어요.',
      ],
    ],
    nextNode: [
      ['Next node', '다음 노드'],
      [
        'Goes through the nodes that no longer need the disk, and then those that do.',
        '디스크가 더는 필요 없는 노드부터 살펴보고, 그다음 필요한 노드를 살펴봐요.',
      ],
    ],
    checkDetach: [
      ['Check detach', '분리 가능 확인'],
      [
        'Checks whether the disk may be detached from this node.',
        '이 노드에서 디스크를 분리해도 되는지 확인해요.',
      ],
    ],
    forgetNode: [
      ['Forget the node', '노드 기록 삭제'],
      [
        "Drops the node from the controller's record of the disk.",
        '컨트롤러의 디스크 기록에서 이 노드를 지워요.',
      ],
    ],
    waitForUnmount: [
      ['Wait for unmount', '마운트 해제 대기'],
      [
        'Waits for the kubelet to unmount the disk.',
        'kubelet이 디스크의 마운트를 해제할 때까지 기다려요.',
      ],
    ],
    detachVolume: [
      ['Detach', '분리'],
      [
        "Removes the disk from the node's status, and starts the detach unless the node still reports using it.",
        '노드의 status에서 디스크를 빼고 분리를 시작해요. 노드가 아직 쓴다고 보고하면 강제 분리일 때만 진행해요.',
      ],
    ],
    checkAttach: [
      ['Check attach', '연결 가능 확인'],
      [
        'Checks whether the disk may be attached to this node.',
        '이 노드에 디스크를 연결해도 되는지 확인해요.',
      ],
    ],
    reportMultiAttach: [
      ['Multi-Attach error', 'Multi-Attach 오류'],
      ['Records a warning on the waiting pods, once.', '기다리는 파드에 경고를 한 번 기록해요.'],
    ],
    attachVolume: [
      ['Attach', '연결'],
      [
        'Creates a VolumeAttachment, or calls the cloud for an in-tree disk.',
        'VolumeAttachment를 만들어요. 인트리 디스크면 클라우드를 직접 호출해요.',
      ],
    ],
    updateNodeStatus: [
      ['Update node status', '노드 상태 갱신'],
      [
        'Lists the disk in `volumesAttached` once it is attached, so that the kubelet may mount it.',
        '연결이 끝나면 kubelet이 마운트할 수 있도록 `volumesAttached`에 디스크를 적어요.',
      ],
    ],
  },
  guards: {
    isPassComplete: IS_PASS_COMPLETE,
    isDesired: {
      label: ['pod needs it', '파드에 필요함'],
      yes: ({ node }) => [
        `A pod on ${node} needs the disk.`,
        `${node} 노드의 파드에 디스크가 필요해요.`,
      ],
      no: ({ node }) => [
        `No pod on ${node} needs the disk.`,
        `${node} 노드에는 디스크가 필요한 파드가 없어요.`,
      ],
    },
    isDetached: {
      label: ['detached', '분리됨'],
      yes: ['The disk is not attached to this node.', '디스크가 이 노드에 연결되어 있지 않아요.'],
      no: [
        'The disk may still be attached to this node.',
        '디스크가 아직 이 노드에 연결되어 있을 수 있어요.',
      ],
    },
    isOperationPending: {
      label: ['operation pending', '작업 진행 중'],
      yes: [
        'An attach or detach is in progress or backing off: wait.',
        '연결이나 분리 작업이 진행 중이거나 백오프 중이라서 기다려요.',
      ],
      no: ['No other operation is in the way.', '방해되는 다른 작업이 없어요.'],
    },
    mustWaitForUnmount: {
      label: ['still mounted', '아직 마운트됨'],
      yes: ({ seconds }) =>
        seconds > 0
          ? [
              `The node reports the disk as mounted. A forced detach is possible in ${seconds} s, if the node is unhealthy.`,
              `노드가 디스크를 마운트 중이라고 보고했어요. 노드가 비정상이면 ${seconds}초 뒤에 강제로 분리할 수 있어요.`,
            ]
          : [
              'The disk is still mounted, and the node is healthy or forced detach is off.',
              '디스크가 아직 마운트되어 있고, 노드가 정상이거나 강제 분리가 꺼져 있어요.',
            ],
      no: ({ isMounted }) =>
        isMounted
          ? [
              'The disk is mounted, but the wait is over or the node is out of service: force the detach.',
              '디스크가 마운트되어 있지만 대기 시간이 끝났거나 노드가 out-of-service라서 강제로 분리해요.',
            ]
          : ['The disk is not mounted.', '디스크가 마운트되어 있지 않아요.'],
    },
    isAttached: {
      label: ['attached', '연결됨'],
      yes: ['The disk is attached to this node.', '디스크가 이 노드에 연결되어 있어요.'],
      no: [
        'The disk is not known to be attached to this node.',
        '디스크가 이 노드에 연결됐다고 확인되지 않았어요.',
      ],
    },
    isAttachedElsewhere: {
      label: ['held elsewhere', '다른 노드에 연결됨'],
      yes: ({ holders }) => [
        `The disk allows one node, and ${holders} has it.`,
        `노드 1개에만 연결할 수 있는 디스크인데 ${holders} 노드에 연결되어 있어요.`,
      ],
      no: ['No other node holds the disk exclusively.', '디스크를 독점하는 다른 노드가 없어요.'],
    },
  },
};

export const attacherTexts: ReconcileTexts<typeof attacherChart> = {
  name: ['CSI attacher', 'CSI 어태처'],
  states: {
    takeKey: TAKE_KEY,
    reconcileAttachments: [
      ['Verify attachments', '연결 검증'],
      [
        'Asks the driver which disks are attached, and queues the attachments that disagree.',
        '드라이버에 연결된 디스크를 묻고, 실제와 다른 VolumeAttachment를 큐에 넣어요.',
      ],
    ],
    syncVolume: [
      ['Release the volume', '볼륨 놓아주기'],
      [
        'Removes its finalizer from a deleted volume that has no attachment left.',
        '삭제 중인 볼륨에 남은 연결이 없으면 파이널라이저를 제거해요.',
      ],
    ],
    getAttachment: READ_CACHE,
    syncAttach: [
      ['Attach', '연결'],
      [
        'Adds finalizers, has the driver attach the disk, and writes the result.',
        '파이널라이저를 붙이고, 드라이버에 디스크 연결을 요청한 뒤 결과를 기록해요.',
      ],
    ],
    syncDetach: [
      ['Detach', '분리'],
      [
        'Has the driver detach the disk, and writes the result.',
        '드라이버에 디스크 분리를 요청하고 결과를 기록해요.',
      ],
    ],
    removeFinalizer: [
      ['Remove finalizer', '파이널라이저 제거'],
      ['Lets the VolumeAttachment disappear.', 'VolumeAttachment가 사라질 수 있게 해요.'],
    ],
  },
  guards: {
    isPeriodic: IS_PERIODIC,
    isVolumeKey: {
      label: ['a volume', '볼륨'],
      yes: ['The key names a PersistentVolume.', '키가 퍼시스턴트볼륨을 가리켜요.'],
      no: ['The key names a VolumeAttachment.', '키가 VolumeAttachment를 가리켜요.'],
    },
    isForeign: {
      label: ['gone or foreign', '삭제됐거나 다른 드라이버 담당'],
      yes: ({ attacher }) =>
        attacher === ''
          ? ['The VolumeAttachment is not in the cache.', '캐시에 VolumeAttachment가 없어요.']
          : [
              `The VolumeAttachment is for the driver ${attacher}.`,
              `${attacher} 드라이버가 맡는 VolumeAttachment예요.`,
            ],
      no: ['The VolumeAttachment is for this driver.', '이 드라이버가 맡는 VolumeAttachment예요.'],
    },
    isUpToDate: {
      label: ['already done', '이미 처리됨'],
      yes: ['The disk is already in the requested state.', '디스크가 이미 요청된 상태예요.'],
      no: ['The disk is not in the requested state yet.', '디스크가 아직 요청된 상태가 아니에요.'],
    },
    isBeingDeleted: {
      label: ['being deleted', '삭제 중'],
      yes: ({ node }) => [
        `The VolumeAttachment is being deleted: detach the disk from ${node}.`,
        `VolumeAttachment가 삭제 중이라서 ${node} 노드에서 디스크를 분리해요.`,
      ],
      no: ({ node }) => [
        `The VolumeAttachment is not being deleted: attach the disk to ${node}.`,
        `VolumeAttachment가 삭제 중이 아니라서 ${node} 노드에 디스크를 연결해요.`,
      ],
    },
  },
};
