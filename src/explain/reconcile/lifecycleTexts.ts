/** The texts of the Namespace, ServiceAccount and garbage collector reconciles. */

import type { serviceAccountChart } from '../../sim/control-plane/controller-manager/controllers/accounts';
import type { garbageCollectorChart } from '../../sim/control-plane/controller-manager/controllers/garbageCollector';
import type { namespaceChart } from '../../sim/control-plane/controller-manager/controllers/namespace';
import { describeDeletion, READ_CACHE } from './commonTexts';
import type { ReconcileTexts } from './types';

export const namespaceTexts: ReconcileTexts<typeof namespaceChart> = {
  name: ['Namespace', '네임스페이스'],
  states: {
    getNamespace: [
      ['Read the namespace', '네임스페이스 읽기'],
      [
        'Reads the namespace from the API server, because the cache may have an earlier one with this name.',
        '캐시에 같은 이름의 이전 네임스페이스가 있을 수 있어서 API 서버에서 읽어요.',
      ],
    ],
    discoverResources: [
      ['Discover kinds', '리소스 종류 조회'],
      [
        'Asks the API server which kinds of objects a namespace can hold.',
        '네임스페이스에 어떤 종류의 오브젝트가 있을 수 있는지 API 서버에 물어요.',
      ],
    ],
    deletePods: [
      ['Delete pods', '파드 삭제'],
      ['Deletes all pods in the namespace.', '네임스페이스의 파드를 모두 삭제해요.'],
    ],
    waitForPods: [
      ['Wait for pods', '파드 대기'],
      [
        'Keeps all other objects, so that no pod outlives its policies or dependencies.',
        '파드보다 정책이나 의존 대상이 먼저 사라지지 않도록 다른 오브젝트는 남겨 둬요.',
      ],
    ],
    deleteAllContent: [
      ['Delete the rest', '나머지 삭제'],
      ['Deletes the objects of every other kind.', '다른 모든 종류의 오브젝트를 삭제해요.'],
    ],
    updateConditions: [
      ['Update conditions', '컨디션 갱신'],
      [
        'Records what remains in the status. After any error, the reconcile fails here and is retried.',
        '남은 것을 status에 기록해요. 오류가 있었으면 여기서 실패하고 다시 시도해요.',
      ],
    ],
    requeue: [
      ['Check again later', '나중에 다시 확인'],
      [
        'Queues the key for about half of the estimated time.',
        '예상 시간의 절반쯤 뒤에 맞춰 키를 큐에 넣어요.',
      ],
    ],
    finalizeNamespace: [
      ['Remove finalizer', '파이널라이저 제거'],
      [
        'Removes the `kubernetes` finalizer, so that the namespace can disappear.',
        '네임스페이스가 사라질 수 있도록 `kubernetes` 파이널라이저를 제거해요.',
      ],
    ],
  },
  guards: {
    needsFinalizing: {
      label: ['terminating', '종료 중'],
      yes: ({ finalizers }) => [
        `The namespace is terminating and waits for: ${finalizers}.`,
        `네임스페이스가 종료 중이고 다음 파이널라이저를 기다려요: ${finalizers}.`,
      ],
      no: [
        'The namespace is gone, is not terminating, or has already been emptied.',
        '네임스페이스가 없거나, 종료 중이 아니거나, 이미 비워졌어요.',
      ],
    },
    mustWaitForPods: {
      label: ['pods remain', '파드 남음'],
      yes: ({ pods }) => [
        `Pods left: ${pods}. Other objects wait until they are gone.`,
        `파드가 ${pods}개 남았어요. 다른 오브젝트는 파드가 사라진 뒤에 삭제해요.`,
      ],
      no: ({ pods }) =>
        pods === 0
          ? ['No pod is left.', '남은 파드가 없어요.']
          : [
              `Pods left: ${pods}. Before 1.33 other objects do not wait for them.`,
              `파드가 ${pods}개 남았지만 1.33 전에는 기다리지 않고 다른 오브젝트를 삭제해요.`,
            ],
    },
    isContentLeft: {
      label: ['objects remain', '오브젝트 남음'],
      yes: ({ seconds, finalizers }) =>
        finalizers === ''
          ? [
              `Objects remain, for an estimated ${seconds} s.`,
              `오브젝트가 남아 있어요. ${seconds}초쯤 걸릴 것으로 예상해요.`,
            ]
          : [
              `Objects remain, held by these finalizers: ${finalizers}.`,
              `다음 파이널라이저 때문에 오브젝트가 남아 있어요: ${finalizers}.`,
            ],
      no: ['The namespace is empty.', '네임스페이스가 비었어요.'],
    },
  },
};

export const serviceAccountTexts: ReconcileTexts<typeof serviceAccountChart> = {
  name: ['ServiceAccount', '서비스어카운트'],
  states: {
    getNamespace: READ_CACHE,
    getAccounts: [
      ['Find the account', '어카운트 찾기'],
      [
        'Looks for the ServiceAccount `default` in the cache.',
        '캐시에서 `default` 서비스어카운트를 찾아요.',
      ],
    ],
    createAccounts: [
      ['Create the account', '어카운트 생성'],
      [
        'Creates the ServiceAccount. Pods that would use it are rejected until it exists.',
        '서비스어카운트를 만들어요. 그 전에는 이 어카운트를 쓸 파드의 생성이 거부돼요.',
      ],
    ],
  },
  guards: {
    isActive: {
      label: ['namespace active', '네임스페이스 활성'],
      yes: ['The namespace is Active.', '네임스페이스가 Active 상태예요.'],
      no: [
        'The namespace is terminating or gone: it needs no account.',
        '네임스페이스가 종료 중이거나 없어서 어카운트가 필요 없어요.',
      ],
    },
    isAccountMissing: {
      label: ['account needed', '어카운트 필요'],
      yes: ({ names }) => [
        `The ServiceAccount ${names} is missing: create it.`,
        `${names} 서비스어카운트가 없어서 만들어요.`,
      ],
      no: ['The ServiceAccount exists.', '서비스어카운트가 있어요.'],
    },
  },
};

export const garbageCollectorTexts: ReconcileTexts<typeof garbageCollectorChart> = {
  name: ['Garbage collector', '가비지 수집기'],
  states: {
    getObject: READ_CACHE,
    orphanDependents: [
      ['Orphan dependents', '소유 관계 해제'],
      [
        'Removes its owner reference from each dependent, and then its `orphan` finalizer.',
        '종속 오브젝트마다 소유자 참조를 지운 뒤 `orphan` 파이널라이저를 제거해요.',
      ],
    ],
    checkDependents: [
      ['Check dependents', '종속 오브젝트 확인'],
      [
        'Counts the dependents whose reference has `blockOwnerDeletion`.',
        '소유자 참조에 `blockOwnerDeletion` 설정이 있는 종속 오브젝트를 세어요.',
      ],
    ],
    queueDependents: [
      ['Queue dependents', '종속 오브젝트 큐에 추가'],
      [
        'Queues the dependents, so that their own reconciles delete them.',
        '각자의 조정에서 삭제되도록 종속 오브젝트를 큐에 넣어요.',
      ],
    ],
    removeFinalizer: [
      ['Remove finalizer', '파이널라이저 제거'],
      [
        'Removes the `foregroundDeletion` finalizer.',
        '`foregroundDeletion` 파이널라이저를 제거해요.',
      ],
    ],
    classifyReferences: [
      ['Check owners', '소유자 확인'],
      [
        'Looks up each owner. The API server must confirm an owner that is only missing from the cache.',
        '소유자를 하나씩 찾아요. 캐시에 없을 뿐인 소유자는 API 서버에 확인해요.',
      ],
    ],
    removeReferences: [
      ['Remove references', '참조 제거'],
      [
        'Removes the references to owners that are gone or waiting.',
        '없어졌거나 삭제를 기다리는 소유자에 대한 참조를 지워요.',
      ],
    ],
    deleteObject: [
      ['Delete the object', '오브젝트 삭제'],
      [
        'Deletes the object, unless it has changed in the meantime.',
        '그사이 바뀌지 않았으면 오브젝트를 삭제해요.',
      ],
    ],
  },
  guards: {
    isOrphaning: {
      label: ['orphan deletion', 'orphan 삭제'],
      yes: [
        'It is being deleted with the Orphan policy: its dependents stay.',
        'Orphan 정책으로 삭제 중이에요. 종속 오브젝트는 남아요.',
      ],
      no: [
        'It is not being deleted with the Orphan policy.',
        'Orphan 정책으로 삭제 중이 아니에요.',
      ],
    },
    isDeletingDependents: {
      label: ['foreground deletion', '포그라운드 삭제'],
      yes: [
        'It is being deleted with the Foreground policy: its dependents go first.',
        'Foreground 정책으로 삭제 중이에요. 종속 오브젝트를 먼저 삭제해요.',
      ],
      no: [
        'It is not being deleted with the Foreground policy.',
        'Foreground 정책으로 삭제 중이 아니에요.',
      ],
    },
    isBeingDeleted: describeDeletion(['nothing more to do.', '더 할 일이 없어요.']),
    hasBlockingDependents: {
      label: ['dependents remain', '종속 오브젝트 남음'],
      yes: ({ blocking }) => [
        `Dependents that block its deletion: ${blocking}.`,
        `삭제를 막는 종속 오브젝트가 ${blocking}개 있어요.`,
      ],
      no: ['No dependent blocks its deletion.', '삭제를 막는 종속 오브젝트가 없어요.'],
    },
    hasAllOwners: {
      label: ['all owners exist', '소유자 모두 있음'],
      yes: [
        'None of its owners is gone: keep the object.',
        '없어진 소유자가 없어서 오브젝트를 그대로 둬요.',
      ],
      no: ({ absent, waiting }) => [
        `Owners gone: ${absent}. Owners waiting for its deletion: ${waiting}.`,
        `없어진 소유자는 ${absent}개, 이 오브젝트의 삭제를 기다리는 소유자는 ${waiting}개예요.`,
      ],
    },
    hasSolidOwner: {
      label: ['an owner remains', '소유자 남음'],
      yes: ({ solid }) => [
        `Owners left: ${solid}. The object stays.`,
        `소유자가 ${solid}개 남아 있어서 오브젝트는 유지돼요.`,
      ],
      no: ['No owner is left: delete the object.', '남은 소유자가 없어서 오브젝트를 삭제해요.'],
    },
  },
};
