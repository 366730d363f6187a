/** The texts of the ReplicaSet's and the DaemonSet's reconciles. */

import type { daemonSetChart } from '../../sim/control-plane/controller-manager/controllers/daemonset';
import type { replicaSetChart } from '../../sim/control-plane/controller-manager/controllers/replicaSet';
import {
  AWAITS_EXPECTATIONS,
  describeDeletion,
  ONLY_STATUS,
  READ_CACHE,
  UPDATE_STATUS,
} from './commonTexts';
import type { ReconcileTexts } from './types';

export const replicaSetTexts: ReconcileTexts<typeof replicaSetChart> = {
  name: ['ReplicaSet', '레플리카셋'],
  states: {
    getReplicaSet: READ_CACHE,
    claimPods: [
      ['Claim pods', '파드 확인'],
      [
        'Adopts the active pods that match the selector, and releases those that do not.',
        '셀렉터에 맞는 활성 파드는 소유하고, 맞지 않는 파드는 놓아줘요.',
      ],
    ],
    createPods: [
      ['Create pods', '파드 생성'],
      [
        'Creates the missing pods in batches of 1, 2, 4 and so on, and stops after a failure.',
        '부족한 파드를 1개, 2개, 4개씩 늘려 가며 만들고, 실패하면 멈춰요.',
      ],
    ],
    deletePods: [
      ['Delete pods', '파드 삭제'],
      [
        'Deletes the excess pods. Unscheduled and unready pods go first.',
        '남는 파드를 삭제해요. 스케줄링되지 않았거나 Ready가 아닌 파드부터 지워요.',
      ],
    ],
    updateStatus: UPDATE_STATUS,
    requeue: [
      ['Check again later', '나중에 다시 확인'],
      [
        'Queues the key for the time when the next ready pod becomes available.',
        'Ready인 파드가 사용 가능해지는 시각에 맞춰 키를 큐에 넣어요.',
      ],
    ],
  },
  guards: {
    isBeingDeleted: describeDeletion(ONLY_STATUS),
    awaitsExpectations: AWAITS_EXPECTATIONS,
    hasTooFewPods: {
      label: ['too few pods', '파드 부족'],
      yes: ({ wanted, existing, count }) => [
        `${wanted} desired, ${existing} in the cache: create ${count}.`,
        `의도한 파드는 ${wanted}개, 캐시에 있는 파드는 ${existing}개예요. ${count}개를 만들어요.`,
      ],
      no: ({ wanted, existing }) => [
        `${wanted} desired, ${existing} in the cache: none is missing.`,
        `의도한 파드는 ${wanted}개, 캐시에 있는 파드는 ${existing}개라서 부족하지 않아요.`,
      ],
    },
    hasTooManyPods: {
      label: ['too many pods', '파드 초과'],
      yes: ({ wanted, existing, count }) => [
        `${wanted} desired, ${existing} in the cache: delete ${count}.`,
        `의도한 파드는 ${wanted}개, 캐시에 있는 파드는 ${existing}개예요. ${count}개를 삭제해요.`,
      ],
      no: ({ wanted, existing }) => [
        `${wanted} desired, ${existing} in the cache: none is extra.`,
        `의도한 파드는 ${wanted}개, 캐시에 있는 파드는 ${existing}개라서 남지 않아요.`,
      ],
    },
    awaitsMinReadySeconds: {
      label: ['within minReadySeconds', 'minReadySeconds 대기'],
      yes: ({ ready, available, seconds }) => [
        `${ready} ready, ${available} available: a pod must stay ready for ${seconds} s to count.`,
        `Ready인 파드는 ${ready}개, 사용 가능한 파드는 ${available}개예요. ${seconds}초 동안 Ready여야 사용 가능해져요.`,
      ],
      no: [
        'No ready pod is waiting for minReadySeconds.',
        'minReadySeconds를 기다리는 파드가 없어요.',
      ],
    },
  },
};

export const daemonSetTexts: ReconcileTexts<typeof daemonSetChart> = {
  name: ['DaemonSet', '데몬셋'],
  states: {
    getDaemonSet: READ_CACHE,
    constructHistory: [
      ['Claim pods', '파드 확인'],
      [
        'Adopts matching pods, and stores the template as a ControllerRevision if it is new.',
        '셀렉터에 맞는 파드를 소유하고, 새 템플릿이면 ControllerRevision으로 저장해요.',
      ],
    ],
    manage: [
      ['Compare with nodes', '노드와 비교'],
      [
        'Finds the nodes that lack a pod, and the pods that are misplaced, duplicated or finished.',
        '파드가 없는 노드와, 잘못 배치되었거나 중복되었거나 종료된 파드를 찾아요.',
      ],
    ],
    rollingUpdate: [
      ['Rolling update', '롤링 업데이트'],
      [
        'Chooses the outdated pods to replace now, within `maxUnavailable` and `maxSurge`.',
        '`maxUnavailable`, `maxSurge` 한도 안에서 지금 교체할 이전 버전 파드를 골라요.',
      ],
    ],
    syncNodes: [
      ['Create and delete', '생성과 삭제'],
      ['Creates and deletes the chosen pods, if any.', '고른 파드가 있으면 만들거나 삭제해요.'],
    ],
    updateStatus: UPDATE_STATUS,
    cleanupHistory: [
      ['Clean up', '정리'],
      [
        'Deletes unused revisions beyond `revisionHistoryLimit`.',
        '쓰이지 않는 리비전 중 `revisionHistoryLimit` 값을 넘는 것을 삭제해요.',
      ],
    ],
  },
  guards: {
    isBeingDeleted: describeDeletion(['nothing to do.', '할 일이 없어요.']),
    awaitsExpectations: AWAITS_EXPECTATIONS,
    needsPodChanges: {
      label: ['pods missing or extra', '파드 부족 또는 초과'],
      yes: ({ create, remove }) => [
        `Create ${create} and delete ${remove}. An update waits for this.`,
        `파드 ${create}개를 만들고 ${remove}개를 삭제해요. 업데이트는 그다음에 해요.`,
      ],
      no: [
        'No node needs a pod created or deleted now.',
        '지금 파드를 만들거나 삭제할 노드가 없어요.',
      ],
    },
    isRollingUpdate: {
      label: ['RollingUpdate strategy', 'RollingUpdate 전략'],
      yes: ({ outdated }) => [
        `The strategy is RollingUpdate. Pods with an old template: ${outdated}.`,
        `전략이 RollingUpdate예요. 이전 템플릿의 파드는 ${outdated}개예요.`,
      ],
      no: ({ outdated }) => [
        `The strategy is OnDelete: pods with an old template (${outdated}) stay until you delete them.`,
        `전략이 OnDelete예요. 이전 템플릿의 파드 ${outdated}개는 직접 삭제할 때까지 남아요.`,
      ],
    },
  },
};
