/**
 * English and Korean texts shared by the pages of all levels. A level is an exercise in which the
 * student makes the decisions of a component, such as the scheduler.
 */

import { useOrreryState } from '../../hooks/useOrrery';

const en = {
  position: (index: number, total: number) => `Level ${index} of ${total}`,
  status: { waiting: 'Your move', lost: 'Lost', solved: 'Solved' },
  board: 'What you know',
  moves: 'Your moves are real',
  unusedMoves: (count: number) =>
    `Saved moves that do not fit this level, and were left out: ${count}.`,
  undo: 'Undo',
  back: 'Back',
  next: 'Next',
  skip: 'Skip',
  showMe: 'Show me',
  hint: 'Hint',
  details: 'Details',
  close: 'Close',
  startOver: 'Start over',
  tryAnother: 'Try a variation',
  compare: (name: string) => `Compare with ${name}`,
  tryAgain: 'Try again',
  nextLevel: 'Next level',
  allLevels: 'All levels',
  letTry: (name: string) => `Let ${name} try`,
  reveal: 'What happened',
  replay: 'Replay',
  explore: 'Open the cluster',
  exploring:
    'This is the cluster with your moves. Play it, inspect it or type commands. Nothing here counts for the level.',
  backToLevel: 'Back to the level',
  yourRun: 'Your run',
  yourLostTry: 'Your lost try',
  shown: 'Solved with help',
  lesson: 'Lesson',
  computing: 'Simulating…',
  meetsGoals: (name: string) => `With these settings, ${name} meets every goal.`,
  missesGoal: (name: string, goal: string) =>
    `With these settings, ${name} misses the goal “${goal}”`,
  firstDifference: 'Where you first differed',
  price: 'What your choice costs',
  goal: 'Goal:',
  missedGoal: 'Missed goal:',
  rule: 'The rule',
  rulesFound: 'Rules that you have found',
  listTitle: 'Be the component',
  listAbout: 'You make its decisions, and the clock waits. Each level takes a few minutes.',
  showVotes: 'Show the votes',
  turnDial: (name: string) => `Turn a dial, and ${name} plays again.`,
  solvedUpTo: 'solved up to here',
  solvedFrom: 'solved from here',
};

const ko: typeof en = {
  position: (index, total) => `레벨 ${index}/${total}`,
  status: { waiting: '내 차례', lost: '실패', solved: '해결' },
  board: '내가 아는 것',
  moves: '내 선택은 실제로 전송돼요',
  unusedMoves: (count) => `저장된 선택 중 이 레벨에 맞지 않는 ${count}개는 제외했어요.`,
  undo: '실행 취소',
  back: '이전',
  next: '다음',
  skip: '건너뛰기',
  showMe: '바로 보기',
  hint: '힌트',
  details: '자세히',
  close: '닫기',
  startOver: '처음부터',
  tryAnother: '다른 상황으로 하기',
  compare: (name) => `${name} 쪽과 비교`,
  tryAgain: '다시 하기',
  nextLevel: '다음 레벨',
  allLevels: '전체 레벨',
  letTry: (name) => `${name}에 맡기기`,
  reveal: '일어난 일',
  replay: '다시 보기',
  explore: '클러스터 열기',
  exploring:
    '내 선택이 반영된 클러스터예요. 재생하고, 살펴보고, 명령을 입력해 보세요. 여기서 한 일은 레벨에 반영되지 않아요.',
  backToLevel: '레벨로 돌아가기',
  yourRun: '내 결과',
  yourLostTry: '실패한 시도',
  shown: '도움을 받아 해결',
  lesson: '레슨',
  computing: '시뮬레이션 중…',
  meetsGoals: (name) => `이 설정에서 ${name} 쪽은 모든 목표를 달성해요.`,
  missesGoal: (name, goal) => `이 설정에서 ${name} 쪽은 이 목표를 놓쳐요: “${goal}”`,
  firstDifference: '처음 달라진 선택',
  price: '내 선택의 대가',
  goal: '목표:',
  missedGoal: '놓친 목표:',
  rule: '규칙',
  rulesFound: '지금까지 찾은 규칙',
  listTitle: '컴포넌트 되어 보기',
  listAbout: '컴포넌트의 결정을 직접 내려요. 레벨마다 몇 분이면 충분해요.',
  showVotes: '투표 결과 보기',
  turnDial: (name) => `다이얼을 움직이면 ${name} 쪽이 다시 실행돼요.`,
  solvedUpTo: '여기까지 성공',
  solvedFrom: '여기부터 성공',
};

export const levelTexts = { en, ko };

export function useLevelTexts(): typeof en {
  return levelTexts[useOrreryState(({ view }) => view.lang)];
}
