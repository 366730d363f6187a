/** The texts of the Deployment's reconcile. */

import type { deploymentChart } from '../../sim/control-plane/controller-manager/controllers/deployment/chart';
import { describeDeletion, ONLY_STATUS, READ_CACHE } from './commonTexts';
import type { ReconcileTexts } from './types';

export const deploymentTexts: ReconcileTexts<typeof deploymentChart> = {
  name: { en: 'Deployment', ko: '디플로이먼트' },
  states: {
    getDeployment: READ_CACHE,
    reportEmptySelector: [
      { en: 'Warn', ko: '경고' },
      {
        en: 'Records a warning Event about the empty selector.',
        ko: '셀렉터가 비어 있다는 경고 이벤트를 기록해요.',
      },
    ],
    claimReplicaSets: [
      { en: 'Claim ReplicaSets', ko: '레플리카셋 확인' },
      {
        en: 'Adopts the ReplicaSets that match the selector, and releases those that do not.',
        ko: '셀렉터에 맞는 레플리카셋은 소유하고, 맞지 않는 레플리카셋은 놓아줘요.',
      },
    ],
    checkPausedConditions: [
      { en: 'Check for a pause', ko: '일시 중지 확인' },
      {
        en: 'Records a pause or a resume in the status, and looks for the ReplicaSet of the current template.',
        ko: '일시 중지나 재개를 status에 기록하고, 현재 템플릿의 레플리카셋을 찾아요.',
      },
    ],
    scale: [
      { en: 'Scale only', ko: '스케일링만' },
      {
        en: 'Resizes the existing ReplicaSets to match `replicas`. It never creates a ReplicaSet, so a new template is not rolled out.',
        ko: '기존 레플리카셋의 크기를 `replicas`에 맞춰요. 레플리카셋을 만들지 않으므로 새 템플릿은 롤아웃되지 않아요.',
      },
    ],
    rolloutRecreate: [
      { en: 'Recreate', ko: '재생성' },
      { en: 'Scales all old ReplicaSets to 0.', ko: '이전 레플리카셋을 모두 0으로 줄여요.' },
    ],
    rolloutRolling: [
      { en: 'Rolling update', ko: '롤링 업데이트' },
      {
        en: 'Creates the ReplicaSet of the current template if it is missing.',
        ko: '현재 템플릿의 레플리카셋이 없으면 만들어요.',
      },
    ],
    reconcileNewReplicaSet: [
      { en: 'Scale the new', ko: '새 버전 조절' },
      {
        en: 'Moves the new ReplicaSet toward `replicas`, and creates it first if it is missing.',
        ko: '새 레플리카셋의 크기를 `replicas`에 가깝게 바꿔요. 레플리카셋이 없으면 먼저 만들어요.',
      },
    ],
    reconcileOldReplicaSets: [
      { en: 'Scale down the old', ko: '이전 버전 축소' },
      {
        en: 'Shrinks the old ReplicaSets. Unavailable pods go first.',
        ko: '이전 레플리카셋을 줄여요. 사용할 수 없는 파드부터 없애요.',
      },
    ],
    cleanupDeployment: [
      { en: 'Clean up', ko: '정리' },
      {
        en: 'Once the rollout is complete, deletes old ReplicaSets beyond `revisionHistoryLimit`.',
        ko: '롤아웃이 끝났으면 `revisionHistoryLimit` 값을 넘는 이전 레플리카셋을 삭제해요.',
      },
    ],
    syncStatusOnly: [
      { en: 'Update counts', ko: '개수 갱신' },
      {
        en: "Writes the pod counts to the status, without judging the rollout's progress.",
        ko: '롤아웃 진행은 판단하지 않고 파드 개수를 status에 기록해요.',
      },
    ],
    syncRolloutStatus: [
      { en: 'Update progress', ko: '진행 상태 갱신' },
      {
        en: "Writes the pod counts and the rollout's progress to the status.",
        ko: '파드 개수와 롤아웃 진행 상태를 status에 기록해요.',
      },
    ],
  },
  guards: {
    selectsAllPods: {
      label: { en: 'empty selector', ko: '빈 셀렉터' },
      yes: {
        en: 'The selector is empty and would match every pod: only a warning is recorded.',
        ko: '셀렉터가 비어 있어 모든 파드와 일치해요. 경고만 기록해요.',
      },
      no: { en: 'The selector is not empty.', ko: '셀렉터가 비어 있지 않아요.' },
    },
    isBeingDeleted: describeDeletion(ONLY_STATUS),
    isPaused: {
      label: { en: 'paused', ko: '일시 중지됨' },
      yes: ({ wanted, existing }) => ({
        en: `The Deployment is paused: only scaling continues. A pause stops the rollout of a new template, not changes to replicas (${wanted} desired, ${existing} in its ReplicaSets).`,
        ko: `디플로이먼트가 일시 중지되어 스케일링만 계속해요. 일시 중지는 새 템플릿의 롤아웃만 멈추고 replicas 변경은 막지 않아요(의도한 파드 ${wanted}개, 레플리카셋 합계 ${existing}개).`,
      }),
      no: { en: 'The Deployment is not paused.', ko: '디플로이먼트가 일시 중지 상태가 아니에요.' },
    },
    isScalingEvent: {
      label: { en: 'replicas changed', ko: 'replicas 변경됨' },
      yes: ({ wanted, existing }) => ({
        en: `The replica count changed to ${wanted}, and the ReplicaSets total ${existing}: scale first.`,
        ko: `replicas가 ${wanted}개로 바뀌었고 레플리카셋 합계는 ${existing}개예요. 먼저 스케일링해요.`,
      }),
      no: ({ wanted }) => ({
        en: `No ReplicaSet with pods was sized for a count other than ${wanted}.`,
        ko: `파드가 있는 레플리카셋 중 ${wanted}개가 아닌 replicas에 맞춰진 것은 없어요.`,
      }),
    },
    isRecreate: {
      label: { en: 'Recreate strategy', ko: 'Recreate 전략' },
      yes: {
        en: 'The strategy is Recreate: all old pods go before a new one starts.',
        ko: '전략이 Recreate예요. 이전 파드가 모두 사라진 뒤에 새 파드를 만들어요.',
      },
      no: {
        en: 'The strategy is RollingUpdate: pods are replaced a few at a time.',
        ko: '전략이 RollingUpdate예요. 파드를 조금씩 교체해요.',
      },
    },
    areOldPodsRunning: {
      label: { en: 'old pods remain', ko: '이전 파드 남음' },
      yes: {
        en: 'Old pods may still be running: wait until they are gone.',
        ko: '이전 파드가 아직 실행 중일 수 있어요. 사라질 때까지 기다려요.',
      },
      no: {
        en: 'No old pod is running: the new pods may start.',
        ko: '실행 중인 이전 파드가 없어서 새 파드를 시작할 수 있어요.',
      },
    },
    canScaleNew: {
      label: { en: 'new can scale', ko: '새 버전 조절 가능' },
      yes: ({ total, allowed, size, to }) => ({
        en: `${total} requested in all, ${allowed} allowed by maxSurge: scale the new ReplicaSet from ${size} to ${to}.`,
        ko: `전체 파드는 ${total}개이고 maxSurge 한도는 ${allowed}개예요. 새 레플리카셋을 ${size}개에서 ${to}개로 바꿔요.`,
      }),
      no: ({ size, wanted, total, allowed }) =>
        size === wanted
          ? {
              en: `The new ReplicaSet is already at the desired size of ${wanted}.`,
              ko: `새 레플리카셋이 이미 의도한 크기인 ${wanted}개예요.`,
            }
          : {
              en: `${total} requested in all, ${allowed} allowed by maxSurge: the new ReplicaSet stays at ${size}.`,
              ko: `전체 파드는 ${total}개이고 maxSurge 한도는 ${allowed}개예요. 새 레플리카셋은 ${size}개로 유지해요.`,
            },
    },
    canScaleDownOld: {
      label: { en: 'old can shrink', ko: '이전 버전 축소 가능' },
      yes: ({ available, needed }) => ({
        en: `${available} available, ${needed} must stay available: remove old pods that are spare or unavailable.`,
        ko: `사용 가능한 파드는 ${available}개이고 ${needed}개는 유지해야 해요. 남거나 사용할 수 없는 이전 파드를 없애요.`,
      }),
      no: ({ old, available, needed }) =>
        old === 0
          ? { en: 'The old ReplicaSets are already scaled to 0.', ko: '줄일 이전 파드가 없어요.' }
          : {
              en: `${available} available, ${needed} must stay available: the old ReplicaSets stay at ${old} for now.`,
              ko: `사용 가능한 파드는 ${available}개이고 ${needed}개는 유지해야 해요. 이전 파드 ${old}개는 아직 그대로 둬요.`,
            },
    },
  },
};
