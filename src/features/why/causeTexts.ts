/**
 * English and Korean texts for the Why tab. The sentences that describe the causes themselves come
 * from the simulation's worker.
 */

import { useOrreryState } from '../../hooks/useOrrery';

const en = {
  why: 'Why?',
  outsideTask: (count: number) => `Outside the task: ${count}`,
  problems: (count: number) => (count === 1 ? '1 problem' : `${count} problems`),
  noProblems: 'Nothing is wrong',
  byRootCause: 'One for each root cause. Choose one to follow it back.',
  affected: (count: number) => `Affects ${count} things`,
  title: 'Why is this happening?',
  commandTitle: 'Why did this command fail?',
  evidenceNote: 'Under each cause: how to see it in a real cluster',
  working: 'Following the causes…',
  healthy: 'Nothing is wrong with this now.',
  changing: 'Nothing is wrong. This is still changing:',
  noAnswer: 'Orrery has no answer to this.',
  explains: (number: number) => `Another cause of ${number}`,
  onNode: (node: string) => `on ${node}`,
  type: (command: string) => `Put into the terminal: ${command}`,
  removed: 'Removed',
  added: 'Added',
  proving: 'Replaying the run without it…',
  noProof: 'The replay could not be computed, so this is not proven.',
  goTo: 'Go to that moment',
  replay: (count: number): string => (count === 1 ? 'Replay without it' : 'Replay without them'),
  without: (command: string) => `without ${command}`,
  replayed: 'This is your run at the same moment, without the cause.',
  backToOwn: 'Back to your run',
  compare: 'Compare the two',
  askedAt: (time: string) => `These are the causes at ${time}.`,
  returnTo: 'Return there',
  sameCause: 'The same cause',
  otherProblems: (count: number): string => (count === 1 ? 'Another problem' : 'Other problems'),
  more: (count: number) => `and ${count} more`,
  close: 'Close the causes',
  atStart: 'What was wrong at the start',
  showOnMap: 'Show it on the map',
  inWhyTab: 'The map and the Why tab now show this chain.',
};

const ko: typeof en = {
  why: '왜?',
  outsideTask: (count) => `과제 밖의 문제 ${count}개`,
  problems: (count) => `문제 ${count}개`,
  noProblems: '문제 없음',
  byRootCause: '근본 원인마다 하나씩이에요. 하나를 고르면 원인을 따라가요.',
  affected: (count) => `영향받는 대상 ${count}개`,
  title: '왜 이런 일이 생겼을까요?',
  commandTitle: '이 명령은 왜 실패했을까요?',
  evidenceNote: '각 원인 아래에 실제 클러스터에서 확인하는 명령이 있어요',
  working: '원인을 따라가는 중이에요…',
  healthy: '지금은 문제가 없어요.',
  changing: '문제는 없어요. 아직 진행 중이에요.',
  noAnswer: 'Orrery가 답할 수 없는 질문이에요.',
  explains: (number) => `${number}번의 다른 원인`,
  onNode: (node) => `${node}에서`,
  type: (command) => `터미널에 입력: ${command}`,
  removed: '삭제',
  added: '추가',
  proving: '이 동작을 빼고 다시 실행하는 중이에요…',
  noProof: '다시 실행하지 못해서 원인을 검증하지 못했어요.',
  goTo: '그 시점으로 이동',
  replay: (count) => (count === 1 ? '빼고 다시 실행' : '모두 빼고 다시 실행'),
  without: (command) => `제외: ${command}`,
  replayed: '내 실행에서 원인이 된 동작만 빼고 같은 시점까지 실행했어요.',
  backToOwn: '내 실행으로 돌아가기',
  compare: '두 실행 비교',
  askedAt: (time) => `${time} 시점의 원인이에요.`,
  returnTo: '돌아가기',
  sameCause: '같은 원인',
  otherProblems: () => '다른 문제',
  more: (count) => `외 ${count}건`,
  close: '원인 닫기',
  atStart: '시작할 때의 문제',
  showOnMap: '지도에서 보기',
  inWhyTab: '원인은 지금 지도와 ‘왜?’ 탭에 표시되어 있어요.',
};

export const causeTexts = { en, ko };

export function useCauseTexts() {
  const lang = useOrreryState(({ view }) => view.lang);
  return { lang, texts: causeTexts[lang] };
}
