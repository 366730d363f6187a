/**
 * UI texts for the statechart. Names of states, events and guards come from the statechart and are
 * not translated.
 */

const en = {
  chart: (chartId: string) => `Statechart of the machine ${chartId}`,
  anyState: 'any state',
  active: 'active',
  initial: 'initial',
  transition: (source: string, event: string, target: string) => `${source}, ${event} to ${target}`,
  guard: (name: string, holds: boolean) => `guard ${name} ${holds ? 'holds' : 'rejects'}`,
  guardResult: (name: string, holds: boolean) => `guard ${name} ${holds ? '✓' : 'rejects ✕'}`,
  enabled: 'enabled',
  disabled: 'not enabled',
  takenLast: 'taken last',
  takenAt: (time: string) => `taken at ${time}:`,
  fire: (event: string) => `Fire ${event}`,
  showAll: 'Whole machine',
  showRelevant: 'Only what matters now',
  /** Why an enabled transition cannot be fired. */
  notFireable: {
    message: 'triggered only by a message',
    work: 'triggered only internally',
    clock: 'triggered only by a timer: the guard compares clocks',
    start: 'triggered only at startup',
  },
  notEnabled: 'cannot happen now',
  noTransitionYet: 'No transition has been taken yet. Select one to read what it does.',
  layoutFailed: 'The chart could not be drawn.',
  retry: 'Try again',
};

export type ChartTexts = typeof en;

const ko: ChartTexts = {
  chart: (chartId) => `${chartId} 상태도`,
  anyState: '모든 상태',
  active: '활성',
  initial: '초기 상태',
  transition: (source, event, target) => `${source}, ${event} → ${target}`,
  guard: (name, holds) => `가드 ${name} ${holds ? '통과' : '불통과'}`,
  guardResult: (name, holds) => `가드 ${name} ${holds ? '✓' : '불통과 ✕'}`,
  enabled: '가능',
  disabled: '불가능',
  takenLast: '마지막 전이',
  takenAt: (time) => `마지막 전이 ${time}:`,
  fire: (event) => `${event} 실행`,
  showAll: '전체 상태도',
  showRelevant: '지금 중요한 것만',
  notFireable: {
    message: '메시지로만 발생해요',
    work: '내부 처리로만 발생해요',
    clock: '타이머로만 발생해요. 가드가 시각을 비교해요',
    start: '프로세스가 시작할 때만 발생해요',
  },
  notEnabled: '지금은 일어날 수 없어요',
  noTransitionYet: '아직 일어난 전이가 없어요. 하나를 고르면 설명이 나와요.',
  layoutFailed: '상태도를 그리지 못했어요.',
  retry: '다시 시도',
};

export const chartTexts: Readonly<Record<'en' | 'ko', ChartTexts>> = { en, ko };
