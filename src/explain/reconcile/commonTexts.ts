/** Texts that several reconcile statecharts share. */

import type { LocalizedText } from '../../i18n/text';
import type { GuardText, StateText } from './types';

export const DONE: StateText = [
  { en: 'Done', ko: '완료' },
  {
    en: 'The reconcile ends. The next one starts from the top.',
    ko: '조정이 끝나요. 다음 조정은 처음부터 다시 시작해요.',
  },
];

export const IS_NOT_FOUND: GuardText = {
  label: { en: 'object gone', ko: '오브젝트 삭제됨' },
  yes: {
    en: 'The object is not in the cache: nothing to do.',
    ko: '캐시에 오브젝트가 없어서 할 일이 없어요.',
  },
  no: { en: 'The object is in the cache.', ko: '캐시에 오브젝트가 있어요.' },
};

export const READ_CACHE: StateText = [
  { en: 'Read the cache', ko: '캐시 읽기' },
  {
    en: 'Looks up the key in the informer cache, which may be stale.',
    ko: '인포머 캐시에서 키를 찾아요. 캐시에는 오래된 값이 있을 수 있어요.',
  },
];

export const UPDATE_STATUS: StateText = [
  { en: 'Update status', ko: '상태 갱신' },
  { en: 'Writes the status if it has changed.', ko: 'status가 달라졌으면 기록해요.' },
];

/** The guard for a deletion timestamp. `consequence` says what the controller does about it. */
export function describeDeletion({ en, ko }: LocalizedText): GuardText<unknown> {
  return {
    label: { en: 'being deleted', ko: '삭제 중' },
    yes: { en: `It is being deleted: ${en}`, ko: `삭제 중이에요. ${ko}` },
    no: { en: 'It is not being deleted.', ko: '삭제 중이 아니에요.' },
  };
}

export const ONLY_STATUS: LocalizedText = {
  en: 'only the status is updated.',
  ko: 'status만 갱신해요.',
};

export const TAKE_KEY: StateText = [
  { en: 'Read the key', ko: '키 확인' },
  {
    en: 'The key from the work queue says what kind of work is due.',
    ko: '작업 큐에서 꺼낸 키로 어떤 작업인지 판단해요.',
  },
];

export const AWAITS_EXPECTATIONS: GuardText<{ creations: number; deletions: number }> = {
  label: { en: 'own changes pending', ko: '캐시 반영 대기' },
  yes: ({ creations, deletions }) => ({
    en: `The cache does not show the controller's own changes yet (${creations} created, ${deletions} deleted): change no pods.`,
    ko: `컨트롤러가 만든 파드 ${creations}개와 삭제한 파드 ${deletions}개가 아직 캐시에 반영되지 않았어요. 파드를 바꾸지 않아요.`,
  }),
  no: {
    en: 'The controller is not waiting to see its own pod changes.',
    ko: '캐시에 반영되기를 기다리는 파드 변경이 없어요.',
  },
};

export const HAS_FAILED: GuardText<{ error: string }> = {
  label: { en: 'request failed', ko: '요청 실패' },
  yes: ({ error }) => {
    // A validation error may continue with a diff of the whole object.
    const [firstLine] = error.split('\n');
    return {
      en: `A request failed, and is tried again later: ${firstLine}`,
      ko: `요청이 실패해서 나중에 다시 시도해요: ${firstLine}`,
    };
  },
  no: { en: 'No request failed.', ko: '실패한 요청이 없어요.' },
};

export const IS_PERIODIC: GuardText<unknown> = {
  label: { en: 'periodic pass', ko: '주기적 점검' },
  yes: { en: 'The periodic pass is due.', ko: '주기적으로 점검할 차례예요.' },
  no: { en: 'The key names one object.', ko: '키가 오브젝트 1개를 가리켜요.' },
};

export const IS_PASS_COMPLETE: GuardText<{ node: string }> = {
  label: { en: 'all nodes checked', ko: '모든 노드 확인' },
  yes: { en: 'No node is left to check.', ko: '더 살펴볼 노드가 없어요.' },
  no: ({ node }) => ({ en: `Next is ${node}.`, ko: `${node} 노드를 살펴볼 차례예요.` }),
};
