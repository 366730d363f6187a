/** English and Korean texts for the steps card and the sentence above the picture. */

const en = {
  title: 'What this command does',
  count: (count: number) => (count === 1 ? '1 step' : `${count} steps`),
  position: (step: number, count: number, isFinal: boolean) =>
    `Step ${step} of ${count}${isFinal ? '' : ' so far'}`,
  part: (part: number, count: number) => `${part} of ${count}`,
  waiting: 'Waiting',
  replay: 'Replay',
  skip: 'Skip',
  skipWait: 'Skip the wait',
  skipping: 'Letting the time pass…',
  seconds: (seconds: string) => `${seconds} s`,
  speedUp: (factor: number) => `${factor}× speed`,
  fold: 'Hide',
  invitation: 'Make a change, and watch what each component does.',
  chosenEarlier: (pod: string, node: string) =>
    `The scheduler had already chosen ${node} for ${pod}.`,
  stillWaiting: (seconds: number) => `Your command is waiting for an answer: ${seconds} s.`,
};

const ko: typeof en = {
  title: '이 명령이 하는 일',
  count: (count) => `${count}단계`,
  position: (step, count, isFinal) => `${isFinal ? '' : '지금까지 '}${count}단계 중 ${step}단계`,
  part: (part, count) => `${count}개 중 ${part}번째`,
  waiting: '대기 중',
  replay: '다시 보기',
  skip: '건너뛰기',
  skipWait: '대기 건너뛰기',
  skipping: '시간을 진행하는 중…',
  seconds: (seconds) => `${seconds}초`,
  speedUp: (factor) => `${factor}배속`,
  fold: '접기',
  invitation: '클러스터를 바꾸고 각 컴포넌트가 하는 일을 살펴보세요.',
  chosenEarlier: (pod, node) => `스케줄러는 이미 ${pod} 파드를 ${node}에 배치하기로 정했어요.`,
  stillWaiting: (seconds) => `명령이 ${seconds}초째 기다리고 있어요.`,
};

export const stepsTexts = { en, ko };

export const harmTexts = {
  en: {
    none: 'No user is served',
    some: 'Some users’ requests fail',
    all: 'All users are served',
    pods: (count: number) => (count === 1 ? ', and 1 pod waits' : `, and ${count} pods wait`),
  },
  ko: {
    none: '사용자 요청이 모두 실패해요',
    some: '사용자 요청 일부가 실패해요',
    all: '사용자 요청이 모두 성공해요',
    pods: (count: number) => `. 파드 ${count}개가 기다려요`,
  },
};
