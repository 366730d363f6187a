/** The texts of the Namespace, ServiceAccount and garbage collector reconciles. */

import type { serviceAccountChart } from '../../sim/control-plane/controller-manager/controllers/accounts';
import type { garbageCollectorChart } from '../../sim/control-plane/controller-manager/controllers/garbageCollector';
import type { namespaceChart } from '../../sim/control-plane/controller-manager/controllers/namespace';
import { describeDeletion, READ_CACHE } from './commonTexts';
import type { ReconcileTexts } from './types';

export const namespaceTexts: ReconcileTexts<typeof namespaceChart> = {
  name: { en: 'Namespace', ko: '네임스페이스' },
  states: {
    getNamespace: [
      { en: 'Read the namespace', ko: '네임스페이스 읽기' },
      {
        en: 'Reads the namespace from the API server, because the cache may have an earlier one with this name.',
        ko: '캐시에 같은 이름의 이전 네임스페이스가 있을 수 있어서 API 서버에서 읽어요.',
      },
    ],
    discoverResources: [
      { en: 'Discover kinds', ko: '리소스 종류 조회' },
      {
        en: 'Asks the API server which kinds of objects a namespace can hold.',
        ko: '네임스페이스에 어떤 종류의 오브젝트가 있을 수 있는지 API 서버에 물어요.',
      },
    ],
    deletePods: [
      { en: 'Delete pods', ko: '파드 삭제' },
      { en: 'Deletes all pods in the namespace.', ko: '네임스페이스의 파드를 모두 삭제해요.' },
    ],
    waitForPods: [
      { en: 'Wait for pods', ko: '파드 대기' },
      {
        en: 'Keeps all other objects, so that no pod outlives its policies or dependencies.',
        ko: '파드보다 정책이나 의존 대상이 먼저 사라지지 않도록 다른 오브젝트는 남겨 둬요.',
      },
    ],
    deleteAllContent: [
      { en: 'Delete the rest', ko: '나머지 삭제' },
      {
        en: 'Deletes the objects of every other kind.',
        ko: '다른 모든 종류의 오브젝트를 삭제해요.',
      },
    ],
    updateConditions: [
      { en: 'Update conditions', ko: '컨디션 갱신' },
      {
        en: 'Records what remains in the status. After any error, the reconcile fails here and is retried.',
        ko: '남은 것을 status에 기록해요. 오류가 있었으면 여기서 실패하고 다시 시도해요.',
      },
    ],
    requeue: [
      { en: 'Check again later', ko: '나중에 다시 확인' },
      {
        en: 'Queues the key for about half of the estimated time.',
        ko: '예상 시간의 절반쯤 뒤에 맞춰 키를 큐에 넣어요.',
      },
    ],
    finalizeNamespace: [
      { en: 'Remove finalizer', ko: '파이널라이저 제거' },
      {
        en: 'Removes the `kubernetes` finalizer, so that the namespace can disappear.',
        ko: '네임스페이스가 사라질 수 있도록 `kubernetes` 파이널라이저를 제거해요.',
      },
    ],
  },
  guards: {
    needsFinalizing: {
      label: { en: 'terminating', ko: '종료 중' },
      yes: ({ finalizers }) => ({
        en: `The namespace is terminating and waits for: ${finalizers}.`,
        ko: `네임스페이스가 종료 중이고 다음 파이널라이저를 기다려요: ${finalizers}.`,
      }),
      no: {
        en: 'The namespace is gone, is not terminating, or has already been emptied.',
        ko: '네임스페이스가 없거나, 종료 중이 아니거나, 이미 비워졌어요.',
      },
    },
    mustWaitForPods: {
      label: { en: 'pods remain', ko: '파드 남음' },
      yes: ({ pods }) => ({
        en: `Pods left: ${pods}. Other objects wait until they are gone.`,
        ko: `파드가 ${pods}개 남았어요. 다른 오브젝트는 파드가 사라진 뒤에 삭제해요.`,
      }),
      no: ({ pods }) =>
        pods === 0
          ? { en: 'No pod is left.', ko: '남은 파드가 없어요.' }
          : {
              en: `Pods left: ${pods}. Before 1.33 other objects do not wait for them.`,
              ko: `파드가 ${pods}개 남았지만 1.33 전에는 기다리지 않고 다른 오브젝트를 삭제해요.`,
            },
    },
    isContentLeft: {
      label: { en: 'objects remain', ko: '오브젝트 남음' },
      yes: ({ seconds, finalizers }) =>
        finalizers === ''
          ? {
              en: `Objects remain, for an estimated ${seconds} s.`,
              ko: `오브젝트가 남아 있어요. ${seconds}초쯤 걸릴 것으로 예상해요.`,
            }
          : {
              en: `Objects remain, held by these finalizers: ${finalizers}.`,
              ko: `다음 파이널라이저 때문에 오브젝트가 남아 있어요: ${finalizers}.`,
            },
      no: { en: 'The namespace is empty.', ko: '네임스페이스가 비었어요.' },
    },
  },
};

export const serviceAccountTexts: ReconcileTexts<typeof serviceAccountChart> = {
  name: { en: 'ServiceAccount', ko: '서비스어카운트' },
  states: {
    getNamespace: READ_CACHE,
    getAccounts: [
      { en: 'Find the account', ko: '어카운트 찾기' },
      {
        en: 'Looks for the ServiceAccount `default` in the cache.',
        ko: '캐시에서 `default` 서비스어카운트를 찾아요.',
      },
    ],
    createAccounts: [
      { en: 'Create the account', ko: '어카운트 생성' },
      {
        en: 'Creates the ServiceAccount. Pods that would use it are rejected until it exists.',
        ko: '서비스어카운트를 만들어요. 그 전에는 이 어카운트를 쓸 파드의 생성이 거부돼요.',
      },
    ],
  },
  guards: {
    isActive: {
      label: { en: 'namespace active', ko: '네임스페이스 활성' },
      yes: { en: 'The namespace is Active.', ko: '네임스페이스가 Active 상태예요.' },
      no: {
        en: 'The namespace is terminating or gone: it needs no account.',
        ko: '네임스페이스가 종료 중이거나 없어서 어카운트가 필요 없어요.',
      },
    },
    isAccountMissing: {
      label: { en: 'account needed', ko: '어카운트 필요' },
      yes: ({ names }) => ({
        en: `The ServiceAccount ${names} is missing: create it.`,
        ko: `${names} 서비스어카운트가 없어서 만들어요.`,
      }),
      no: { en: 'The ServiceAccount exists.', ko: '서비스어카운트가 있어요.' },
    },
  },
};

export const garbageCollectorTexts: ReconcileTexts<typeof garbageCollectorChart> = {
  name: { en: 'Garbage collector', ko: '가비지 수집기' },
  states: {
    getObject: READ_CACHE,
    orphanDependents: [
      { en: 'Orphan dependents', ko: '소유 관계 해제' },
      {
        en: 'Removes its owner reference from each dependent, and then its `orphan` finalizer.',
        ko: '종속 오브젝트마다 소유자 참조를 지운 뒤 `orphan` 파이널라이저를 제거해요.',
      },
    ],
    checkDependents: [
      { en: 'Check dependents', ko: '종속 오브젝트 확인' },
      {
        en: 'Counts the dependents whose reference has `blockOwnerDeletion`.',
        ko: '소유자 참조에 `blockOwnerDeletion` 설정이 있는 종속 오브젝트를 세어요.',
      },
    ],
    queueDependents: [
      { en: 'Queue dependents', ko: '종속 오브젝트 큐에 추가' },
      {
        en: 'Queues the dependents, so that their own reconciles delete them.',
        ko: '각자의 조정에서 삭제되도록 종속 오브젝트를 큐에 넣어요.',
      },
    ],
    removeFinalizer: [
      { en: 'Remove finalizer', ko: '파이널라이저 제거' },
      {
        en: 'Removes the `foregroundDeletion` finalizer.',
        ko: '`foregroundDeletion` 파이널라이저를 제거해요.',
      },
    ],
    classifyReferences: [
      { en: 'Check owners', ko: '소유자 확인' },
      {
        en: 'Looks up each owner. The API server must confirm an owner that is only missing from the cache.',
        ko: '소유자를 하나씩 찾아요. 캐시에 없을 뿐인 소유자는 API 서버에 확인해요.',
      },
    ],
    removeReferences: [
      { en: 'Remove references', ko: '참조 제거' },
      {
        en: 'Removes the references to owners that are gone or waiting.',
        ko: '없어졌거나 삭제를 기다리는 소유자에 대한 참조를 지워요.',
      },
    ],
    deleteObject: [
      { en: 'Delete the object', ko: '오브젝트 삭제' },
      {
        en: 'Deletes the object, unless it has changed in the meantime.',
        ko: '그사이 바뀌지 않았으면 오브젝트를 삭제해요.',
      },
    ],
  },
  guards: {
    isOrphaning: {
      label: { en: 'orphan deletion', ko: 'orphan 삭제' },
      yes: {
        en: 'It is being deleted with the Orphan policy: its dependents stay.',
        ko: 'Orphan 정책으로 삭제 중이에요. 종속 오브젝트는 남아요.',
      },
      no: {
        en: 'It is not being deleted with the Orphan policy.',
        ko: 'Orphan 정책으로 삭제 중이 아니에요.',
      },
    },
    isDeletingDependents: {
      label: { en: 'foreground deletion', ko: '포그라운드 삭제' },
      yes: {
        en: 'It is being deleted with the Foreground policy: its dependents go first.',
        ko: 'Foreground 정책으로 삭제 중이에요. 종속 오브젝트를 먼저 삭제해요.',
      },
      no: {
        en: 'It is not being deleted with the Foreground policy.',
        ko: 'Foreground 정책으로 삭제 중이 아니에요.',
      },
    },
    isBeingDeleted: describeDeletion({ en: 'nothing more to do.', ko: '더 할 일이 없어요.' }),
    hasBlockingDependents: {
      label: { en: 'dependents remain', ko: '종속 오브젝트 남음' },
      yes: ({ blocking }) => ({
        en: `Dependents that block its deletion: ${blocking}.`,
        ko: `삭제를 막는 종속 오브젝트가 ${blocking}개 있어요.`,
      }),
      no: { en: 'No dependent blocks its deletion.', ko: '삭제를 막는 종속 오브젝트가 없어요.' },
    },
    hasAllOwners: {
      label: { en: 'all owners exist', ko: '소유자 모두 있음' },
      yes: {
        en: 'None of its owners is gone: keep the object.',
        ko: '없어진 소유자가 없어서 오브젝트를 그대로 둬요.',
      },
      no: ({ absent, waiting }) => ({
        en: `Owners gone: ${absent}. Owners waiting for its deletion: ${waiting}.`,
        ko: `없어진 소유자는 ${absent}개, 이 오브젝트의 삭제를 기다리는 소유자는 ${waiting}개예요.`,
      }),
    },
    hasSolidOwner: {
      label: { en: 'an owner remains', ko: '소유자 남음' },
      yes: ({ solid }) => ({
        en: `Owners left: ${solid}. The object stays.`,
        ko: `소유자가 ${solid}개 남아 있어서 오브젝트는 유지돼요.`,
      }),
      no: {
        en: 'No owner is left: delete the object.',
        ko: '남은 소유자가 없어서 오브젝트를 삭제해요.',
      },
    },
  },
};
