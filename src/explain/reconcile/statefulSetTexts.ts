/** The texts of the StatefulSet's reconcile. */

import type { LocalizedText } from '../../i18n/text';
import type { statefulSetChart } from '../../sim/control-plane/controller-manager/controllers/statefulset/chart';
import {
  describeDeletion,
  HAS_FAILED,
  ONLY_STATUS,
  READ_CACHE,
  UPDATE_STATUS,
} from './commonTexts';
import type { ReconcileTexts } from './types';

export const statefulSetTexts: ReconcileTexts<typeof statefulSetChart> = {
  name: { en: 'StatefulSet', ko: '스테이트풀셋' },
  states: {
    getStatefulSet: READ_CACHE,
    claimPods: [
      { en: 'Claim pods', ko: '파드 확인' },
      {
        en: 'Adopts matching pods, and stores the template as a ControllerRevision if it is new.',
        ko: '셀렉터에 맞는 파드를 소유하고, 새 템플릿이면 ControllerRevision으로 저장해요.',
      },
    ],
    processInOrder: [
      { en: 'Check pods in order', ko: '순서대로 확인' },
      {
        en: 'Goes through the pods from the lowest ordinal, and stops at the first that is not running and ready.',
        ko: '가장 낮은 순번부터 파드를 확인하고, Running이면서 Ready가 아닌 첫 파드에서 멈춰요.',
      },
    ],
    processInParallel: [
      { en: 'Handle all pods', ko: '한꺼번에 처리' },
      {
        en: 'Creates all missing pods and deletes finished ones, without waiting for any to be ready.',
        ko: 'Ready를 기다리지 않고 없는 파드를 모두 만들고, 종료된 파드를 삭제해요.',
      },
    ],
    createPod: [
      { en: 'Create one pod', ko: '파드 1개 생성' },
      {
        en: "Creates the pod's PersistentVolumeClaims and then the pod, unless an old claim is still to be deleted.",
        ko: '퍼시스턴트볼륨클레임(PVC)과 파드를 차례로 만들어요. 삭제될 이전 클레임이 남아 있으면 기다려요.',
      },
    ],
    deleteFinishedPod: [
      { en: 'Delete finished pod', ko: '종료된 파드 삭제' },
      {
        en: 'Deletes the pod, so that a later reconcile can create it again under the same name.',
        ko: '다음 조정에서 같은 이름으로 다시 만들 수 있도록 파드를 삭제해요.',
      },
    ],
    waitForPod: [
      { en: 'Wait for the pod', ko: '파드 대기' },
      {
        en: 'Creates, deletes and updates no other pod until this one is running and ready.',
        ko: '이 파드가 Running이면서 Ready가 될 때까지 다른 파드를 만들거나 삭제하거나 업데이트하지 않아요.',
      },
    ],
    processCondemned: [
      { en: 'Remove excess pods', ko: '초과 파드 삭제' },
      {
        en: 'Deletes the pods beyond `replicas`, if any, from the highest ordinal down.',
        ko: '`replicas`를 넘는 파드가 있으면 가장 높은 순번부터 삭제해요.',
      },
    ],
    rollingUpdate: [
      { en: 'Rolling update', ko: '롤링 업데이트' },
      {
        en: 'Deletes the outdated pod with the highest ordinal, once the pods above it are available.',
        ko: '더 높은 순번의 파드가 사용 가능해지면, 이전 버전 중 순번이 가장 높은 파드를 삭제해요.',
      },
    ],
    updateStatus: UPDATE_STATUS,
  },
  guards: {
    isBeingDeleted: describeDeletion(ONLY_STATUS),
    isParallel: {
      label: { en: 'Parallel policy', ko: 'Parallel 정책' },
      yes: {
        en: 'podManagementPolicy is Parallel: pods do not wait for each other.',
        ko: 'podManagementPolicy가 Parallel이라서 파드가 서로 기다리지 않아요.',
      },
      no: {
        en: 'podManagementPolicy is OrderedReady: each pod waits until those before it are running and ready.',
        ko: 'podManagementPolicy가 OrderedReady예요. 각 파드는 앞 순번의 파드가 Running이면서 Ready가 될 때까지 기다려요.',
      },
    },
    hasFailed: HAS_FAILED,
    isPodMissing: {
      label: { en: 'can create a pod now', ko: '지금 파드 생성 가능' },
      yes: ({ wanted, existing, pod }) => ({
        en: `${wanted} desired, ${existing} created, and no earlier pod to wait for: create ${pod}.`,
        ko: `의도한 파드는 ${wanted}개, 있는 파드는 ${existing}개이고 기다릴 앞 순번 파드가 없어요. ${pod} 파드를 만들어요.`,
      }),
      no: ({ pod, wanted }) =>
        pod === ''
          ? {
              en: `No pod is missing (${wanted} desired).`,
              ko: `의도한 파드 ${wanted}개가 모두 있어요.`,
            }
          : {
              en: `The check stopped at ${pod}, which exists.`,
              ko: `이미 있는 ${pod} 파드에서 확인을 멈췄어요.`,
            },
    },
    isPodFinished: {
      label: { en: 'pod finished', ko: '파드 종료됨' },
      yes: ({ pod, phase }) => ({
        en: `${pod} is in phase ${phase}: replace it.`,
        ko: `${pod} 파드가 ${phase} 상태라서 교체해요.`,
      }),
      no: ({ pod }) =>
        pod === ''
          ? { en: 'No pod has finished.', ko: '종료된 파드가 없어요.' }
          : { en: `${pod} has not finished.`, ko: `${pod} 파드는 종료되지 않았어요.` },
    },
    isPodUnavailable: {
      label: { en: 'waiting for a pod', ko: '파드 준비 대기' },
      yes: ({ pod, reason, nextMissing }) => {
        const { en, ko } = UNAVAILABLE_REASONS[reason] ?? NOT_READY;
        return nextMissing === ''
          ? {
              en: `${pod} ${en}: scaling down and updates wait for it.`,
              ko: `${pod} 파드가 ${ko}. 축소와 업데이트는 이 파드를 기다려요.`,
            }
          : {
              en: `${pod} ${en}: ${nextMissing} is not created until ${pod} is running and ready.`,
              ko: `${pod} 파드가 ${ko}. 이 파드가 Running이면서 Ready가 될 때까지 ${nextMissing} 파드를 만들지 않아요.`,
            };
      },
      no: {
        en: 'All desired pods are running and ready.',
        ko: '의도한 파드가 모두 Running이면서 Ready예요.',
      },
    },
    isScalingDown: {
      label: { en: 'scaling down', ko: '축소 중' },
      yes: ({ excess }) => ({
        en: `Pods beyond replicas: ${excess}. An update waits until they are gone.`,
        ko: `replicas를 넘는 파드가 ${excess}개 있어요. 업데이트는 이 파드가 사라질 때까지 기다려요.`,
      }),
      no: { en: 'No excess pod holds up an update.', ko: '업데이트를 막는 초과 파드가 없어요.' },
    },
    needsRollingUpdate: {
      label: { en: 'outdated pods', ko: '이전 버전 파드 있음' },
      yes: ({ outdated }) => ({
        en: `Pods with an old template: ${outdated}. Replace them from the highest ordinal down.`,
        ko: `이전 템플릿의 파드가 ${outdated}개 있어요. 가장 높은 순번부터 교체해요.`,
      }),
      no: ({ strategy, partition }) => {
        if (strategy === 'OnDelete')
          return {
            en: 'The strategy is OnDelete: a pod is updated only when you delete it.',
            ko: '전략이 OnDelete라서 파드를 직접 삭제해야 업데이트돼요.',
          };
        return partition > 0
          ? {
              en: `All pods at or above partition ${partition} have the current template.`,
              ko: `partition 값 ${partition} 이상의 파드는 모두 현재 템플릿이에요.`,
            }
          : { en: 'All pods have the current template.', ko: '모든 파드가 현재 템플릿이에요.' };
      },
    },
  },
};

const NOT_READY: LocalizedText = { en: 'is not ready', ko: 'Ready가 아니에요' };
const UNAVAILABLE_REASONS: Readonly<Record<string, LocalizedText>> = {
  terminating: { en: 'is terminating', ko: '종료 중이에요' },
  pending: { en: 'is Pending', ko: 'Pending 상태예요' },
  minReadySeconds: {
    en: 'has not been ready for minReadySeconds yet',
    ko: 'Ready가 된 뒤 아직 minReadySeconds가 지나지 않았어요',
  },
};
