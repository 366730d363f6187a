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
  name: { en: 'ReplicaSet', ko: '레플리카셋' },
  states: {
    getReplicaSet: READ_CACHE,
    claimPods: [
      { en: 'Claim pods', ko: '파드 확인' },
      {
        en: 'Adopts the active pods that match the selector, and releases those that do not.',
        ko: '셀렉터에 맞는 활성 파드는 소유하고, 맞지 않는 파드는 놓아줘요.',
      },
    ],
    createPods: [
      { en: 'Create pods', ko: '파드 생성' },
      {
        en: 'Creates the missing pods in batches of 1, 2, 4 and so on, and stops after a failure.',
        ko: '부족한 파드를 1개, 2개, 4개씩 늘려 가며 만들고, 실패하면 멈춰요.',
      },
    ],
    deletePods: [
      { en: 'Delete pods', ko: '파드 삭제' },
      {
        en: 'Deletes the excess pods. Unscheduled and unready pods go first.',
        ko: '남는 파드를 삭제해요. 스케줄링되지 않았거나 Ready가 아닌 파드부터 지워요.',
      },
    ],
    updateStatus: UPDATE_STATUS,
    requeue: [
      { en: 'Check again later', ko: '나중에 다시 확인' },
      {
        en: 'Queues the key for the time when the next ready pod becomes available.',
        ko: 'Ready인 파드가 사용 가능해지는 시각에 맞춰 키를 큐에 넣어요.',
      },
    ],
  },
  guards: {
    isBeingDeleted: describeDeletion(ONLY_STATUS),
    awaitsExpectations: AWAITS_EXPECTATIONS,
    hasTooFewPods: {
      label: { en: 'too few pods', ko: '파드 부족' },
      yes: ({ wanted, existing, count }) => ({
        en: `${wanted} desired, ${existing} in the cache: create ${count}.`,
        ko: `의도한 파드는 ${wanted}개, 캐시에 있는 파드는 ${existing}개예요. ${count}개를 만들어요.`,
      }),
      no: ({ wanted, existing }) => ({
        en: `${wanted} desired, ${existing} in the cache: none is missing.`,
        ko: `의도한 파드는 ${wanted}개, 캐시에 있는 파드는 ${existing}개라서 부족하지 않아요.`,
      }),
    },
    hasTooManyPods: {
      label: { en: 'too many pods', ko: '파드 초과' },
      yes: ({ wanted, existing, count }) => ({
        en: `${wanted} desired, ${existing} in the cache: delete ${count}.`,
        ko: `의도한 파드는 ${wanted}개, 캐시에 있는 파드는 ${existing}개예요. ${count}개를 삭제해요.`,
      }),
      no: ({ wanted, existing }) => ({
        en: `${wanted} desired, ${existing} in the cache: none is extra.`,
        ko: `의도한 파드는 ${wanted}개, 캐시에 있는 파드는 ${existing}개라서 남지 않아요.`,
      }),
    },
    awaitsMinReadySeconds: {
      label: { en: 'within minReadySeconds', ko: 'minReadySeconds 대기' },
      yes: ({ ready, available, seconds }) => ({
        en: `${ready} ready, ${available} available: a pod must stay ready for ${seconds} s to count.`,
        ko: `Ready인 파드는 ${ready}개, 사용 가능한 파드는 ${available}개예요. ${seconds}초 동안 Ready여야 사용 가능해져요.`,
      }),
      no: {
        en: 'No ready pod is waiting for minReadySeconds.',
        ko: 'minReadySeconds를 기다리는 파드가 없어요.',
      },
    },
  },
};

export const daemonSetTexts: ReconcileTexts<typeof daemonSetChart> = {
  name: { en: 'DaemonSet', ko: '데몬셋' },
  states: {
    getDaemonSet: READ_CACHE,
    constructHistory: [
      { en: 'Claim pods', ko: '파드 확인' },
      {
        en: 'Adopts matching pods, and stores the template as a ControllerRevision if it is new.',
        ko: '셀렉터에 맞는 파드를 소유하고, 새 템플릿이면 ControllerRevision으로 저장해요.',
      },
    ],
    manage: [
      { en: 'Compare with nodes', ko: '노드와 비교' },
      {
        en: 'Finds the nodes that lack a pod, and the pods that are misplaced, duplicated or finished.',
        ko: '파드가 없는 노드와, 잘못 배치되었거나 중복되었거나 종료된 파드를 찾아요.',
      },
    ],
    rollingUpdate: [
      { en: 'Rolling update', ko: '롤링 업데이트' },
      {
        en: 'Chooses the outdated pods to replace now, within `maxUnavailable` and `maxSurge`.',
        ko: '`maxUnavailable`, `maxSurge` 한도 안에서 지금 교체할 이전 버전 파드를 골라요.',
      },
    ],
    syncNodes: [
      { en: 'Create and delete', ko: '생성과 삭제' },
      {
        en: 'Creates and deletes the chosen pods, if any.',
        ko: '고른 파드가 있으면 만들거나 삭제해요.',
      },
    ],
    updateStatus: UPDATE_STATUS,
    cleanupHistory: [
      { en: 'Clean up', ko: '정리' },
      {
        en: 'Deletes unused revisions beyond `revisionHistoryLimit`.',
        ko: '쓰이지 않는 리비전 중 `revisionHistoryLimit` 값을 넘는 것을 삭제해요.',
      },
    ],
  },
  guards: {
    isBeingDeleted: describeDeletion({ en: 'nothing to do.', ko: '할 일이 없어요.' }),
    awaitsExpectations: AWAITS_EXPECTATIONS,
    needsPodChanges: {
      label: { en: 'pods missing or extra', ko: '파드 부족 또는 초과' },
      yes: ({ create, remove }) => ({
        en: `Create ${create} and delete ${remove}. An update waits for this.`,
        ko: `파드 ${create}개를 만들고 ${remove}개를 삭제해요. 업데이트는 그다음에 해요.`,
      }),
      no: {
        en: 'No node needs a pod created or deleted now.',
        ko: '지금 파드를 만들거나 삭제할 노드가 없어요.',
      },
    },
    isRollingUpdate: {
      label: { en: 'RollingUpdate strategy', ko: 'RollingUpdate 전략' },
      yes: ({ outdated }) => ({
        en: `The strategy is RollingUpdate. Pods with an old template: ${outdated}.`,
        ko: `전략이 RollingUpdate예요. 이전 템플릿의 파드는 ${outdated}개예요.`,
      }),
      no: ({ outdated }) => ({
        en: `The strategy is OnDelete: pods with an old template (${outdated}) stay until you delete them.`,
        ko: `전략이 OnDelete예요. 이전 템플릿의 파드 ${outdated}개는 직접 삭제할 때까지 남아요.`,
      }),
    },
  },
};
