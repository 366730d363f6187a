/**
 * English and Korean texts shared by the pages of all levels. A level is an exercise in which the
 * student makes the decisions of a component, such as the scheduler.
 */

import { useOrreryState } from '../../hooks/useOrrery';

const en = {
  position: (index: number, total: number) => `Level ${index} of ${total}`,
  status: { waiting: 'Your move', lost: 'Lost', solved: 'Solved' },
  board: 'What you know',
  options: 'Your options',
  moves: 'Your moves are real',
  unusedMoves: (count: number) =>
    `Saved moves that do not fit this level, and were left out: ${count}.`,
  undo: 'Undo',
  hint: 'Hint',
  tryAgain: 'Try again',
  nextLevel: 'Next level',
  allLevels: 'All levels',
  letTry: (name: string) => `Let ${name} try`,
  backToMove: 'Back to your move',
  views: 'Views',
  reveal: 'What happened',
  sideBySide: 'Side by side',
  replay: 'Replay',
  explore: 'Open the cluster',
  exploring:
    'This is the cluster with your moves. Play it, inspect it or type commands. Nothing here counts for the level.',
  backToLevel: 'Back to the level',
  you: 'You',
  soFar: 'so far',
  computing: 'Simulating…',
  verdicts: {
    better: (name: string) => `You met every goal, and ${name} did not.`,
    both: (name: string) => `You and ${name} both met every goal.`,
    worse: (name: string) => `With the same start, ${name} met every goal.`,
    neither: (name: string) => `With the same start, ${name} also misses a goal.`,
    alone: (name: string) => `With the same start, ${name} misses a goal. Can you do better?`,
    turned: (name: string, isSolved: boolean): string =>
      `With these settings, ${name} ${isSolved ? 'meets every goal' : 'misses a goal'}.`,
  },
  firstDifference: 'Where you first differed',
  noDifference: (name: string) => `Each of your moves is the one that ${name} makes.`,
  price: 'What your choice costs',
  endExperiment: 'Undo that',
  rule: 'The rule',
  rulesFound: 'Rules that you have found',
  listTitle: 'Be the component',
  listAbout: 'You make its decisions, and the clock waits. Each level takes a few minutes.',
  showVotes: 'Show the votes',
  lesson: (title: string) => `Lesson: ${title}`,
  turnDial: (name: string) => `Turn a dial, and ${name} plays again.`,
  solvedUpTo: 'solved up to here',
  solvedFrom: 'solved from here',
};

const ko: typeof en = {
  position: (index, total) => `레벨 ${index}/${total}`,
  status: { waiting: '내 차례', lost: '실패', solved: '해결' },
  board: '내가 아는 것',
  options: '선택지',
  moves: '내 선택은 실제로 전송돼요',
  unusedMoves: (count) => `저장된 선택 중 이 레벨에 맞지 않는 ${count}개는 제외했어요.`,
  undo: '실행 취소',
  hint: '힌트',
  tryAgain: '다시 하기',
  nextLevel: '다음 레벨',
  allLevels: '전체 레벨',
  letTry: (name) => `${name}에 맡기기`,
  backToMove: '내 차례로 돌아가기',
  views: '보기',
  reveal: '일어난 일',
  sideBySide: '나란히 비교',
  replay: '다시 보기',
  explore: '클러스터 열기',
  exploring:
    '내 선택이 반영된 클러스터예요. 재생하고, 살펴보고, 명령을 입력해 보세요. 여기서 한 일은 레벨에 반영되지 않아요.',
  backToLevel: '레벨로 돌아가기',
  you: '나',
  soFar: '진행 중',
  computing: '시뮬레이션 중…',
  verdicts: {
    better: (name) => `나는 모든 목표를 달성했지만 ${name} 쪽은 그러지 못했어요.`,
    both: (name) => `나와 ${name} 모두 모든 목표를 달성했어요.`,
    worse: (name) => `같은 상황에서 ${name} 쪽은 모든 목표를 달성했어요.`,
    neither: (name) => `같은 상황에서 ${name} 쪽도 목표를 놓쳐요.`,
    alone: (name) => `같은 상황에서 ${name} 쪽은 목표를 놓쳐요. 더 잘할 수 있을까요?`,
    turned: (name, isSolved) =>
      `이 설정에서 ${name} 쪽은 ${isSolved ? '모든 목표를 달성해요' : '목표를 놓쳐요'}.`,
  },
  firstDifference: '처음 달라진 선택',
  noDifference: (name) => `내 선택은 모두 ${name}의 선택과 같아요.`,
  price: '내 선택의 대가',
  endExperiment: '되돌리기',
  rule: '규칙',
  rulesFound: '지금까지 찾은 규칙',
  listTitle: '컴포넌트 되어 보기',
  listAbout: '컴포넌트의 결정을 직접 내려요. 레벨마다 몇 분이면 충분해요.',
  showVotes: '투표 결과 보기',
  lesson: (title) => `레슨: ${title}`,
  turnDial: (name) => `다이얼을 움직이면 ${name} 쪽이 다시 실행돼요.`,
  solvedUpTo: '여기까지 성공',
  solvedFrom: '여기부터 성공',
};

export const levelTexts = { en, ko };

export function useLevelTexts(): typeof en {
  return levelTexts[useOrreryState(({ view }) => view.lang)];
}
