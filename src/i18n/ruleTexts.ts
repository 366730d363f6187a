/** One-sentence descriptions of the Raft rules that can be switched off. */
export const RULE_TEXTS = {
  en: {
    ownTermCommit: 'A leader counts copies only of entries of its own term.',
    oneVotePerTerm: 'A member votes once in a term.',
    persistBeforeAnswer: 'A vote or an entry is on disk before anybody hears of it.',
    preVote: 'Who wants to campaign first asks whether it could win.',
    checkQuorum: 'A leader that does not hear a majority steps down.',
  },
  ko: {
    ownTermCommit: '리더는 자기 임기의 항목만 복사본을 세어 커밋해요.',
    oneVotePerTerm: '멤버는 한 임기에 한 번만 투표해요.',
    persistBeforeAnswer: '표와 항목은 누구에게 알리기 전에 디스크에 기록돼요.',
    preVote: '출마하려는 멤버는 이길 수 있는지 먼저 물어봐요.',
    checkQuorum: '과반수의 소식을 못 듣는 리더는 물러나요.',
  },
} as const;
