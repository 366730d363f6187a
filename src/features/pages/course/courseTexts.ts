/** English and Korean texts for the course page. */

import { useOrreryState } from '../../../hooks/useOrrery';
import { formatCount } from '../../../sim/base/text/plural';

const countQuestions = (count: number) => (count === 1 ? '1 question' : `${count} questions`);

const en = {
  size: (chapters: number, lessons: number) =>
    `The first hour, then ${chapters} chapters with ${lessons} lessons`,
  totalTime: (hours: number, minutes: number) =>
    `${hours > 0 ? `${hours} h ` : ''}${minutes} min in all`,
  progress: (done: number, count: number) => `${done} of ${count} done`,
  doneCount: (done: number) => ` (${done} done)`,
  plusOptional: (chapters: number) => `, plus ${formatCount(chapters, 'optional chapter')}`,
  score: (correct: number, count: number) => `test ${correct} of ${count}`,
  untested: 'test to take',
  due: (count: number) => `${countQuestions(count)} to try again`,
  dueDetail: 'From your lessons and tests',
  waiting: (count: number) => `${countQuestions(count)} missed today`,
  waitingDetail: 'Practice now. From tomorrow, a correct answer clears a question.',
  core: 'The core',
  optional: 'Optional chapters',
  chapters: 'Chapters',
  test: 'Course test',
  goDeeper: (count: number) => `Go deeper: ${count} optional lessons and labs`,
  done: 'done',
  next: 'next',
};

const ko: typeof en = {
  size: (chapters, lessons) => `첫 1시간과 챕터 ${chapters}개, 레슨 ${lessons}개`,
  totalTime: (hours, minutes) => `모두 ${hours > 0 ? `${hours}시간 ` : ''}${minutes}분`,
  progress: (done, count) => `${count}개 중 ${done}개 완료`,
  doneCount: (done) => `(${done}개 완료)`,
  plusOptional: (chapters) => `(선택 챕터 ${chapters}개 별도)`,
  score: (correct, count) => `테스트 ${correct}/${count}`,
  untested: '테스트 남음',
  due: (count) => `다시 풀 문제 ${count}개`,
  dueDetail: '레슨과 테스트에서 틀린 문제예요.',
  waiting: (count) => `오늘 틀린 문제 ${count}개`,
  waitingDetail: '지금 연습해 보세요. 내일부터는 맞히면 목록에서 빠져요.',
  core: '핵심 과정',
  optional: '선택 챕터',
  chapters: '챕터',
  test: '전체 테스트',
  goDeeper: (count) => `더 깊이: 선택 레슨과 실습 ${count}개`,
  done: '완료',
  next: '다음',
};

export const courseTexts = { en, ko };

export function useCourseTexts(): typeof en {
  return courseTexts[useOrreryState(({ view }) => view.lang)];
}
