/** The texts of the volume binder's and the protection controllers' reconciles. */

import type { LocalizedText } from '../../i18n/text';
import type {
  claimChart,
  volumeChart,
} from '../../sim/control-plane/controller-manager/controllers/persistentVolume/chart';
import type { protectionChart } from '../../sim/control-plane/controller-manager/controllers/storageProtection';
import { describeDeletion, READ_CACHE } from './commonTexts';
import type { ReconcileTexts } from './types';

export const claimTexts: ReconcileTexts<typeof claimChart> = {
  name: { en: 'PersistentVolumeClaim', ko: '퍼시스턴트볼륨클레임' },
  states: {
    getClaim: READ_CACHE,
    findBestMatch: [
      { en: 'Find a volume', ko: '볼륨 찾기' },
      {
        en: 'Looks for a volume reserved for the claim, or else the smallest one that fits.',
        ko: '클레임에 예약된 볼륨을 찾고, 없으면 조건에 맞는 가장 작은 볼륨을 찾아요.',
      },
    ],
    getNamedVolume: [
      { en: 'Check named volume', ko: '지정된 볼륨 확인' },
      { en: 'Looks up the volume in `volumeName`.', ko: '`volumeName`에 적힌 볼륨을 찾아요.' },
    ],
    syncBoundClaim: [
      { en: 'Check the binding', ko: '바인딩 확인' },
      {
        en: 'Checks that the volume still exists and refers to this claim.',
        ko: '볼륨이 아직 있고 이 클레임을 가리키는지 확인해요.',
      },
    ],
    bind: [
      { en: 'Bind', ko: '바인딩' },
      {
        en: 'Makes the volume and the claim refer to each other, and marks both Bound. It writes only what is missing.',
        ko: '볼륨과 클레임이 서로를 가리키게 하고 둘 다 Bound로 표시해요. 빠진 부분만 기록해요.',
      },
    ],
    assignDefaultClass: [
      { en: 'Set default class', ko: '기본 클래스 지정' },
      {
        en: 'Writes the default StorageClass into the claim.',
        ko: '기본 스토리지클래스를 클레임에 기록해요.',
      },
    ],
    waitForConsumer: [
      { en: 'Wait for a pod', ko: '파드 대기' },
      {
        en: 'Leaves the claim Pending until the scheduler picks a node for its pod.',
        ko: '스케줄러가 파드의 노드를 고를 때까지 클레임을 Pending으로 둬요.',
      },
    ],
    provisionClaim: [
      { en: 'Provision', ko: '프로비저닝' },
      {
        en: "Asks the StorageClass's provisioner for a new volume.",
        ko: '스토리지클래스의 프로비저너에 새 볼륨을 요청해요.',
      },
    ],
    reportNoVolume: [
      { en: 'No volume', ko: '볼륨 없음' },
      {
        en: 'Records a FailedBinding Event. The claim stays Pending and is tried every 15 s.',
        ko: 'FailedBinding 이벤트를 기록해요. 클레임은 Pending으로 남고 15초마다 다시 시도해요.',
      },
    ],
    reportNamedVolume: [
      { en: 'Cannot bind', ko: '바인딩 불가' },
      {
        en: 'Leaves the claim Pending, and tries again every 15 s.',
        ko: '클레임을 Pending으로 두고 15초마다 다시 시도해요.',
      },
    ],
    markLost: [
      { en: 'Mark Lost', ko: 'Lost 표시' },
      { en: "Sets the claim's phase to Lost.", ko: '클레임의 phase를 Lost로 바꿔요.' },
    ],
  },
  guards: {
    isBindCompleted: {
      label: { en: 'already bound', ko: '이미 바인딩됨' },
      yes: { en: 'The claim has been bound before.', ko: '이미 바인딩된 적이 있는 클레임이에요.' },
      no: { en: 'The claim is not bound yet.', ko: '클레임이 아직 바인딩되지 않았어요.' },
    },
    namesVolume: {
      label: { en: 'names a volume', ko: '볼륨 지정됨' },
      yes: ({ volume }) => ({
        en: `The claim asks for the volume ${volume}.`,
        ko: `클레임이 ${volume} 볼륨을 요청해요.`,
      }),
      no: {
        en: 'The claim accepts any volume that fits.',
        ko: '조건에 맞으면 어느 볼륨이든 쓸 수 있어요.',
      },
    },
    hasMatch: {
      label: { en: 'volume found', ko: '볼륨 찾음' },
      yes: ({ volume }) => ({
        en: `${volume} fits the claim: bind it.`,
        ko: `${volume} 볼륨이 조건에 맞아서 바인딩해요.`,
      }),
      no: {
        en: 'No existing volume can be bound now.',
        ko: '지금 바인딩할 수 있는 볼륨이 없어요.',
      },
    },
    getsDefaultClass: {
      label: { en: 'default class applies', ko: '기본 클래스 적용' },
      yes: ({ storageClass }) => ({
        en: `The claim names no class, and ${storageClass} is the default.`,
        ko: `클레임에 클래스가 없어서 기본값인 ${storageClass} 클래스를 써요.`,
      }),
      no: {
        en: 'The claim sets its class itself, or there is no default class.',
        ko: '클레임에 클래스가 지정되어 있거나 기본 클래스가 없어요.',
      },
    },
    waitsForConsumer: {
      label: { en: 'waits for a pod', ko: '파드 대기 중' },
      yes: {
        en: 'The class has WaitForFirstConsumer, and no node has been selected yet.',
        ko: '클래스가 WaitForFirstConsumer인데 아직 노드가 선택되지 않았어요.',
      },
      no: {
        en: 'The claim does not have to wait for the scheduler.',
        ko: '클레임이 스케줄러를 기다릴 필요가 없어요.',
      },
    },
    hasStorageClass: {
      label: { en: 'has a class', ko: '클래스 있음' },
      yes: ({ storageClass }) => ({
        en: `The class is ${storageClass}: provision a volume.`,
        ko: `${storageClass} 클래스로 볼륨을 프로비저닝해요.`,
      }),
      no: {
        en: 'The claim has no class, so no volume can be provisioned.',
        ko: '클레임에 클래스가 없어서 볼륨을 프로비저닝할 수 없어요.',
      },
    },
    canBindNamedVolume: {
      label: { en: 'volume usable', ko: '볼륨 사용 가능' },
      yes: {
        en: 'The volume is free and fits, or is reserved for this claim.',
        ko: '볼륨이 비어 있고 조건에 맞거나, 이 클레임에 예약되어 있어요.',
      },
      no: ({ problem }) =>
        NAMED_VOLUME_PROBLEMS[problem] ?? {
          en: `The volume does not fit the claim (${problem}).`,
          ko: `볼륨이 클레임의 조건에 맞지 않아요(${problem}).`,
        },
    },
    hasItsVolume: {
      label: { en: 'volume intact', ko: '볼륨 정상' },
      yes: {
        en: 'The volume exists and belongs to no other claim.',
        ko: '볼륨이 있고 다른 클레임의 것이 아니에요.',
      },
      no: ({ exists }) =>
        exists
          ? {
              en: 'The volume is bound to another claim.',
              ko: '볼륨이 다른 클레임에 바인딩되어 있어요.',
            }
          : { en: 'The volume no longer exists.', ko: '볼륨이 더 이상 없어요.' },
    },
  },
};

export const volumeTexts: ReconcileTexts<typeof volumeChart> = {
  name: { en: 'PersistentVolume', ko: '퍼시스턴트볼륨' },
  states: {
    getVolume: READ_CACHE,
    getClaim: [
      { en: 'Find the claim', ko: '클레임 찾기' },
      {
        en: 'Looks up the claim in `claimRef`. Before a release, the API server must confirm that it is missing.',
        ko: '`claimRef`에 적힌 클레임을 찾아요. 볼륨을 해제하기 전에는 정말 없는지 API 서버에 확인해요.',
      },
    ],
    releaseVolume: [
      { en: 'Mark Released', ko: 'Released 표시' },
      {
        en: 'Releases the volume. It still has data, so no other claim can get it.',
        ko: '볼륨을 해제해요. 데이터가 남아 있어서 다른 클레임은 쓸 수 없어요.',
      },
    ],
    markAvailable: [
      { en: 'Mark Available', ko: 'Available 표시' },
      { en: "Sets the volume's phase to Available.", ko: '볼륨의 phase를 Available로 바꿔요.' },
    ],
    markBound: [
      { en: 'Mark Bound', ko: 'Bound 표시' },
      { en: "Sets the volume's phase to Bound.", ko: '볼륨의 phase를 Bound로 바꿔요.' },
    ],
    queueClaim: [
      { en: 'Queue the claim', ko: '클레임 큐에 추가' },
      {
        en: 'Queues the claim to finish the binding, or warns if the volume modes differ.',
        ko: '바인딩을 마치도록 클레임을 큐에 넣어요. 볼륨 모드가 다르면 경고해요.',
      },
    ],
    unbindVolume: [
      { en: 'Unbind', ko: '바인딩 해제' },
      {
        en: 'Undoes the binding, and makes the volume Available again.',
        ko: '바인딩을 되돌리고 볼륨을 다시 Available로 만들어요.',
      },
    ],
    deleteVolume: [
      { en: 'Delete the volume', ko: '볼륨 삭제' },
      {
        en: 'Deletes an in-tree volume. Any other is left to its external provisioner.',
        ko: '인트리 볼륨은 직접 삭제하고, 그 밖의 볼륨은 외부 프로비저너에 맡겨요.',
      },
    ],
  },
  guards: {
    isUnclaimed: {
      label: { en: 'free to claim', ko: '바인딩 가능' },
      yes: { en: 'No claim is bound to the volume.', ko: '볼륨에 바인딩된 클레임이 없어요.' },
      no: { en: 'The volume refers to a claim.', ko: '볼륨이 클레임을 가리켜요.' },
    },
    isClaimGone: {
      label: { en: 'claim gone', ko: '클레임 삭제됨' },
      yes: ({ claim }) => ({
        en: `The claim ${claim} has been deleted.`,
        ko: `${claim} 클레임이 삭제됐어요.`,
      }),
      no: ({ claim }) => ({ en: `The claim ${claim} exists.`, ko: `${claim} 클레임이 있어요.` }),
    },
    isBoundBothWays: {
      label: { en: 'bound both ways', ko: '서로 바인딩됨' },
      yes: { en: 'The claim refers back to this volume.', ko: '클레임도 이 볼륨을 가리켜요.' },
      no: {
        en: 'The claim does not refer back to this volume.',
        ko: '클레임은 이 볼륨을 가리키지 않아요.',
      },
    },
    isClaimUnbound: {
      label: { en: 'claim unbound', ko: '클레임 바인딩 전' },
      yes: { en: 'The claim has no volume yet.', ko: '클레임에 아직 볼륨이 없어요.' },
      no: ({ volume }) => ({
        en: `The claim has taken ${volume} instead.`,
        ko: `클레임이 ${volume} 볼륨을 대신 쓰고 있어요.`,
      }),
    },
    isDisposable: {
      label: { en: 'provisioned for it', ko: '프로비저닝된 볼륨' },
      yes: {
        en: 'The volume was provisioned for that claim with the Delete policy: it is not needed.',
        ko: '그 클레임을 위해 Delete 정책으로 프로비저닝된 볼륨이라서 이제 필요 없어요.',
      },
      no: {
        en: 'The volume was created manually or is to be retained.',
        ko: '직접 만들었거나 보존해야 하는 볼륨이에요.',
      },
    },
    hasDeletePolicy: {
      label: { en: 'Delete policy', ko: 'Delete 정책' },
      yes: { en: 'The reclaim policy is Delete.', ko: '반환 정책이 Delete예요.' },
      no: ({ policy }) => ({
        en: `The reclaim policy is ${policy}: the volume and its data stay.`,
        ko: `반환 정책(${policy})에 따라 볼륨과 데이터를 남겨 둬요.`,
      }),
    },
  },
};

export const protectionTexts: ReconcileTexts<typeof protectionChart> = {
  name: { en: 'Storage protection', ko: '스토리지 보호' },
  states: {
    getObject: READ_CACHE,
    checkUse: [
      { en: 'Check use', ko: '사용 여부 확인' },
      {
        en: 'Checks whether a scheduled pod uses the claim, or whether the volume is bound.',
        ko: '스케줄링된 파드가 클레임을 쓰는지, 또는 볼륨이 바인딩되어 있는지 확인해요.',
      },
    ],
    addFinalizer: [
      { en: 'Add finalizer', ko: '파이널라이저 추가' },
      { en: 'Adds the protection finalizer.', ko: '보호 파이널라이저를 붙여요.' },
    ],
    removeFinalizer: [
      { en: 'Remove finalizer', ko: '파이널라이저 제거' },
      {
        en: 'Removes the protection finalizer, so that the object can disappear.',
        ko: '오브젝트가 사라질 수 있도록 보호 파이널라이저를 제거해요.',
      },
    ],
  },
  guards: {
    isUpToDate: {
      label: { en: 'finalizer correct', ko: '파이널라이저 정상' },
      yes: { en: 'The finalizer needs no change.', ko: '파이널라이저를 바꿀 필요가 없어요.' },
      no: {
        en: 'The finalizer is missing, or is holding up a deletion.',
        ko: '파이널라이저가 빠져 있거나 삭제를 막고 있어요.',
      },
    },
    isBeingDeleted: describeDeletion({
      en: 'check whether it is still in use.',
      ko: '아직 사용 중인지 확인해요.',
    }),
    isInUse: {
      label: { en: 'in use', ko: '사용 중' },
      yes: ({ kind }) =>
        kind === 'PersistentVolume'
          ? {
              en: 'The volume is bound: it stays Terminating.',
              ko: '볼륨이 바인딩되어 있어서 Terminating으로 남아요.',
            }
          : {
              en: 'A pod uses the claim: it stays Terminating.',
              ko: '파드가 클레임을 쓰고 있어서 Terminating으로 남아요.',
            },
      no: {
        en: 'It is not in use: the deletion may finish.',
        ko: '사용 중이 아니라서 삭제를 마칠 수 있어요.',
      },
    },
  },
};

const NAMED_VOLUME_PROBLEMS: Readonly<Record<string, LocalizedText>> = {
  missing: { en: 'The volume does not exist.', ko: '볼륨이 없어요.' },
  taken: { en: 'The volume belongs to another claim.', ko: '다른 클레임의 볼륨이에요.' },
  deleting: { en: 'The volume is being deleted.', ko: '볼륨이 삭제 중이에요.' },
  size: { en: 'The volume is too small.', ko: '볼륨이 너무 작아요.' },
};
