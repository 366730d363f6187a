/** English and Korean texts for the bookmarks and breakpoints panel. */

import type { Lang } from '../../../i18n/text';
import type { BreakSpec } from '../../../player/breakpoints';

const en = {
  title: 'Bookmarks, conditions and search',
  close: 'Close',
  search: 'Search events',
  searchHint: 'commit e3',
  noMatches: 'No event matches.',
  count: (count: number) => (count === 1 ? '1 event' : `${count} events`),
  position: (index: number, count: number) => `${index} of ${count}`,
  previousMatch: 'Previous event found',
  nextMatch: 'Next event found',
  pauseWhen: 'Pause when',
  kinds: {
    leader: 'the leader changes',
    commit: 'the commit index advances',
    failed: 'a request fails',
    invariant: 'an invariant breaks',
  },
  state: (entity: string, state: string) => `${entity} becomes ${state}`,
  hitCount: (count: number, isAll: boolean) =>
    `${count === 0 ? 'never' : `${count}×`}${isAll ? '' : ' so far'}`,
  next: 'Next',
  nextHitLabel: (name: string) => `Go to the next time ${name}`,
  stateBreakpoint: 'A member changes state',
  entity: 'Member',
  becomes: 'becomes',
  add: 'Add',
  bookmarks: 'Bookmarks',
  noBookmarks: 'No bookmarks yet. Press B to add one.',
  addBookmark: 'Bookmark this moment',
  remove: (time: string) => `Remove the bookmark at ${time}`,
  goTo: (time: string) => `Go to ${time}`,
  label: (time: string) => `Name of the bookmark at ${time}`,
  labelHint: 'name it',
  hiddenByQuestion: (count: number) =>
    count === 1
      ? '1 more comes after the unanswered question.'
      : `${count} more come after the unanswered question.`,
};

const ko: typeof en = {
  title: '책갈피, 멈출 조건, 검색',
  close: '닫기',
  search: '이벤트 검색',
  searchHint: 'commit e3',
  noMatches: '이 말이 들어 있는 이벤트가 없어요.',
  count: (count) => `이벤트 ${count}개`,
  position: (index, count) => `${count}개 중 ${index}번째`,
  previousMatch: '이전 검색 결과',
  nextMatch: '다음 검색 결과',
  pauseWhen: '멈출 조건',
  kinds: {
    leader: '리더가 바뀔 때',
    commit: '커밋 인덱스가 올라갈 때',
    failed: '요청이 실패할 때',
    invariant: '불변 조건이 깨질 때',
  },
  state: (entity, state) => `${entity} → ${state}`,
  hitCount: (count, isAll) => `${isAll ? '' : '지금까지 '}${count === 0 ? '없음' : `${count}번`}`,
  next: '다음',
  nextHitLabel: (name) => `${name}: 다음으로 이동`,
  stateBreakpoint: '한 멤버의 상태가 바뀔 때',
  entity: '멤버',
  becomes: '새 상태',
  add: '추가',
  bookmarks: '책갈피',
  noBookmarks: '아직 없어요. B 키로 지금 이 순간을 표시해요.',
  addBookmark: '이 순간에 책갈피 추가',
  remove: (time) => `${time} 책갈피 삭제`,
  goTo: (time) => `${time} 이동`,
  label: (time) => `${time} 책갈피 이름`,
  labelHint: '이름 쓰기',
  hiddenByQuestion: (count) => `아직 답하지 않은 질문 뒤에 ${count}개가 더 있어요.`,
};

export const bookmarkTexts: Readonly<Record<Lang, typeof en>> = { en, ko };

export function describeBreakpoint(spec: BreakSpec, lang: Lang): string {
  const labels = bookmarkTexts[lang];
  return spec.kind === 'state' ? labels.state(spec.entity, spec.state) : labels.kinds[spec.kind];
}
