/**
 * Texts of `PacelcTable`. The odd capitals spell PACELC: in a Partition, Availability or
 * Consistency; Else, Latency or Consistency.
 */

interface ReadResult {
  readonly time: string;
  readonly isStale: boolean;
  readonly hasError: boolean;
}

const en = {
  title: 'PACELC, from your reads',
  partition: {
    heading: 'In a Partition (CAP), it keeps',
    whileWhole: 'Cut, write, and then read.',
    whileCut: 'Write, and then read.',
    lesson: 'CAP: no store can keep both.',
  },
  else: {
    heading: 'Else, it keeps',
    whileWhole: 'Drag the sites apart, and read.',
    whileCut: 'Heal the network, and read again.',
    lesson: 'Consistency costs time.',
  },
  switchOn: 'To compare, switch every replica on.',
  wait: 'Read, and wait for the timeout.',
  choices: { PA: 'Availability', PC: 'Consistency', EL: 'low Latency', EC: 'Consistency' },
  /** What a case means, until a read has shown it. */
  questions: {
    PA: 'Who answers, even if stale?',
    PC: 'Who stops answering?',
    EL: 'Who does not wait?',
    EC: 'Who waits to be sure?',
  },
  results: {
    PA: (): string => 'answered, stale',
    PC: ({ hasError }: ReadResult): string => (hasError ? 'gave an error' : 'did not answer'),
    EL: ({ isStale }: ReadResult): string => (isStale ? 'quick, but stale' : 'did not wait'),
    EC: ({ time }: ReadResult) => `waited ${time}`,
  },
};

const ko: typeof en = {
  title: '직접 채우는 PACELC',
  partition: {
    heading: '분할(P) 중의 선택: CAP',
    whileWhole: '끊고, 쓰고, 읽어 보세요.',
    whileCut: '쓴 다음 읽어 보세요.',
    lesson: 'CAP: 둘 다 지킬 수는 없어요.',
  },
  else: {
    heading: '평소(E)의 선택',
    whileWhole: '거리를 벌리고 읽어 보세요.',
    whileCut: '복구하고 다시 읽어 보세요.',
    lesson: '일관성에는 시간이 들어요.',
  },
  switchOn: '비교하려면 복제본을 모두 켜세요.',
  wait: '읽고 타임아웃을 기다려 보세요.',
  choices: { PA: '가용성(A)', PC: '일관성(C)', EL: '낮은 지연(L)', EC: '일관성(C)' },
  questions: {
    PA: '오래된 값도 주는 쪽은?',
    PC: '응답을 멈추는 쪽은?',
    EL: '기다리지 않는 쪽은?',
    EC: '확인을 기다리는 쪽은?',
  },
  results: {
    PA: () => '오래된 값 응답',
    PC: ({ hasError }) => (hasError ? '오류 응답' : '응답 없음'),
    EL: ({ isStale }) => (isStale ? '즉시, 오래된 값' : '즉시 응답'),
    EC: ({ time }) => `${time} 대기`,
  },
};

export const PACELC_TEXTS = { en, ko };
