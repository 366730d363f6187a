/** English and Korean texts for etcd's forms. */

import { RULE_TEXTS } from '../../../i18n/ruleTexts';
import type { Lang } from '../../../i18n/text';
import type { RuleName } from '../../../sim/control-plane/etcd/types';

const en = {
  chooseTarget: 'Target',
  obstacle: {
    end: 'The run ends here, so an action would have no effect. Go back, then act.',
    broken: 'The run has stopped. Restore it, then act.',
  },
  write: 'Write',
  read: 'Read',
  rules: 'Rules',
  key: 'Key',
  value: 'Value',
  atMember: 'At member',
  leader: 'the leader',
  kind: 'Kind',
  kinds: {
    linearizable:
      'Reflects every write that completed before it. The leader first confirms with a quorum that it still leads.',
    serializable: 'The member responds immediately from its own data, which may be stale.',
    'leader-local':
      'A member that considers itself the leader responds from its own data, without etcd’s quorum check.',
  },
  leaseReadHint:
    'Reflects every write that completed before it, if clock drift is bounded: the leader relies on its lease and skips the quorum check.',
  sendWrite: 'Write to etcd',
  sendRead: 'Read from etcd',
  keyRequired: 'Write a key, for instance x.',
  keyTooLong: 'A key has at most 256 characters. Shorten it.',
  timeoutNote: 'The request times out after 5 s.',
  rulesHint:
    'A change applies to all members. Raft needs the first three rules: turn one off and see what breaks.',
  rule: RULE_TEXTS.en as Readonly<Record<RuleName, string>>,
};

const ko: typeof en = {
  chooseTarget: '대상',
  obstacle: {
    end: '실행이 여기서 끝나서 동작의 결과를 볼 수 없어요. 뒤로 간 다음에 해 보세요.',
    broken: '실행이 멈췄어요. 되살린 다음에 해 보세요.',
  },
  write: '쓰기',
  read: '읽기',
  rules: '규칙',
  key: '키',
  value: '값',
  atMember: '받을 멤버',
  leader: '리더',
  kind: '종류',
  kinds: {
    linearizable:
      '먼저 완료된 쓰기를 모두 반영해요. 리더는 아직 자기가 리더인지 쿼럼에 먼저 확인해요.',
    serializable: '멤버가 자기 데이터로 바로 응답해요. 오래된 값일 수 있어요.',
    'leader-local': '자기가 리더라고 여기는 멤버가 etcd의 쿼럼 확인 없이 자기 데이터로 응답해요.',
  },
  leaseReadHint:
    '시계 오차가 한도 안이면 먼저 완료된 쓰기를 모두 반영해요. 리더는 리스에 의존해 쿼럼 확인을 생략해요.',
  sendWrite: 'etcd에 쓰기',
  sendRead: 'etcd에서 읽기',
  keyRequired: '키를 적어 주세요. 예: x',
  keyTooLong: '키는 256자까지예요. 줄여 주세요.',
  timeoutNote: '5초 동안 응답이 없으면 타임아웃돼요.',
  rulesHint:
    '모든 멤버에서 한꺼번에 바뀌어요. 앞의 셋 중 하나라도 끄면 더는 Raft가 아니에요. 무엇이 깨지는지 보세요.',
  rule: RULE_TEXTS.ko,
};

export const actionTexts: Readonly<Record<Lang, typeof en>> = { en, ko };
