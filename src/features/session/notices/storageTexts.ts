/**
 * Texts of the notices about browser storage (full, conflicting, damaged) and its backup copies.
 */

import type { KindName } from '../../../store/storage/keys';

const kinds: Partial<Record<KindName, string>> = {
  selfTests: 'Missed questions',
  builderDraft: 'Draft in the builder',
  sessions: 'Saved sessions',
  ownApp: 'Your own app',
  guesses: 'Answers in a lesson',
  tries: 'Tries in experiments',
  scoringRule: 'Scoring rule',
  labWork: 'Commands or moves',
  editorDrafts: 'Files in the editor',
  guideAnswers: 'Answers in a guide',
  exam: 'Exam practice',
  homeworkAnswers: 'Written answers',
  assignments: 'Your assignments',
  points: 'Entered points',
  form: 'Entries in a form',
  talkDraft: 'Your talk',
  playedTalk: 'Progress in a talk',
  speakerNote: 'Speaker note',
};

const en = {
  refused: 'This browser’s storage is full or blocked.',
  work: 'Your latest work is lost when this tab closes. Copy its link or download it to keep it.',
  setting: 'Progress and settings last until this page is closed.',
  hide: 'Hide',
  show: 'Show',
  conflict: 'Another tab has changed the same work.',
  damaged: 'Some saved work could not be read.',
  kept: 'A copy of it is kept.',
  copies: 'Kept copies',
  noCopies: 'No copies are left.',
  aboutCopies:
    'A copy is kept until you delete it. On the home page, copies are under More → Export or import progress.',
  kinds,
  otherKind: 'Saved work',
  reasons: {
    conflict: 'From another tab',
    damaged: 'Damaged, or from a newer version',
    replaced: 'Replaced by other work',
  },
  restore: 'Restore',
  restored: 'Restored. What it replaced is now a copy.',
  download: 'Download',
  delete: 'Delete',
  confirmDelete: 'Delete permanently',
};

const ko: typeof en = {
  refused: '브라우저 저장 공간이 가득 찼거나 막혀 있어요.',
  work: '이 탭을 닫으면 최근 작업이 사라져요. 링크를 복사하거나 파일로 내려받아 보관해 주세요.',
  setting: '진도와 설정은 이 페이지를 닫을 때까지만 남아요.',
  hide: '숨기기',
  show: '보기',
  conflict: '다른 탭에서도 같은 작업을 고쳤어요.',
  damaged: '저장된 작업 일부를 읽지 못했어요.',
  kept: '그 내용은 사본으로 보관했어요.',
  copies: '보관된 사본',
  noCopies: '남은 사본이 없어요.',
  aboutCopies:
    '사본은 삭제할 때까지 남아요. 홈 화면의 더 보기 → ‘진도 내보내기, 가져오기’에서 다시 볼 수 있어요.',
  kinds: {
    selfTests: '틀린 문제',
    builderDraft: '빌더 초안',
    sessions: '저장된 작업 목록',
    ownApp: '내 앱',
    guesses: '레슨의 답',
    tries: '실험에서 해 본 시도',
    scoringRule: '스코어링 규칙',
    labWork: '실행한 명령과 선택',
    editorDrafts: '편집기의 파일',
    guideAnswers: '가이드의 답',
    exam: '시험 연습',
    homeworkAnswers: '서술형 답안',
    assignments: '내가 만든 과제',
    points: '입력한 점수',
    form: '양식에 입력한 내용',
    talkDraft: '내 강의',
    playedTalk: '강의 진도',
    speakerNote: '발표자 메모',
  },
  otherKind: '저장된 작업',
  reasons: {
    conflict: '다른 탭에서 저장한 내용',
    damaged: '손상되었거나 더 새로운 버전에서 저장한 내용',
    replaced: '다른 작업으로 바꾸기 전의 내용',
  },
  restore: '복원',
  restored: '복원했어요. 복원하기 전의 내용은 사본으로 보관했어요.',
  download: '내려받기',
  delete: '삭제',
  confirmDelete: '영구 삭제',
};

export const storageTexts = { en, ko };
