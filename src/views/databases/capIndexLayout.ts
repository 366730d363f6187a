/** The CAP triangle and the PACELC tree as an index of scenarios. */

import { area } from '../../viz/geometry';
import { createStageMark } from '../../viz/kit/component';
import { createLinkMark } from '../../viz/kit/link';
import { createMemberMark } from '../../viz/kit/member';
import { createTagMark, measureTag } from '../../viz/kit/tag';

/** The scenario that each node opens. */
export const INDEX_SCENARIOS = {
  C: 'cap-side-by-side',
  A: 'cap-side-by-side',
  P: 'cap-side-by-side',
  CA: 'ca-illusion',
  CP: 'cap-side-by-side',
  AP: 'cap-side-by-side',
  PA: 'cap-side-by-side',
  PC: 'cap-side-by-side',
  EL: 'pacelc-else',
  EC: 'pacelc-else',
  etcd: 'pacelc-point',
} as const;
type IndexNodeName = keyof typeof INDEX_SCENARIOS;

type Place = IndexNodeName | 'question' | 'partitioned' | 'healthy';
type Places = readonly (readonly [Place, x: number, y: number])[];

const TRIANGLE: Places = [
  ['C', 150, 26],
  ['A', 52, 186],
  ['P', 248, 186],
  ['CA', 101, 106],
  ['CP', 199, 106],
  ['AP', 150, 186],
];
const TREE: Places = [
  ['question', 150, 20],
  ['partitioned', 75, 76],
  ['healthy', 225, 76],
  ['PA', 38, 134],
  ['PC', 112, 134],
  ['EL', 188, 134],
  ['EC', 262, 134],
  ['etcd', 187, 196],
];
const LINES: readonly (readonly Place[])[] = [
  ['C', 'A', 'P', 'C'],
  ['PA', 'partitioned', 'question', 'healthy', 'EL'],
  ['partitioned', 'PC', 'etcd', 'EC', 'healthy'],
];

/** `isNarrow` puts the tree under the triangle. */
export function layoutCapIndex(isNarrow: boolean, texts: typeof en) {
  const [dx, dy] = isNarrow ? [0, 236] : [320, 0];
  const places = [
    ...TRIANGLE.map(([id, x, y]) => ({ id, x, y })),
    ...TREE.map(([id, x, y]) => ({ id, x: x + dx, y: y + dy })),
  ];
  const lines = LINES.map((ids) =>
    createLinkMark({
      id: ids.join(' '),
      route: ids.flatMap((id) => places.filter((place) => place.id === id)),
    }),
  );
  const nodes = places.map(({ id, x, y }) => {
    if (id === 'question' || id === 'partitioned' || id === 'healthy') {
      const tag = { id, text: texts[id] };
      return createTagMark(tag, { x: x - measureTag(tag).width / 2, y: y - 10 });
    }
    const item = { id, name: id, label: texts.nodeLabels[id] };
    return id === 'etcd'
      ? createMemberMark({ ...item, role: 'leader' }, area(x - 20, y - 20, 40, 40))
      : createStageMark({ ...item, tone: 'ink', state: 'done' }, area(x - 22, y - 16, 44, 32), 14);
  });
  return { width: isNarrow ? 300 : 620, height: 220 + dy, marks: [...lines, ...nodes] };
}

const en = {
  intro: 'Each corner opens the scenario that measures it.',
  caption: 'The CAP triangle and the PACELC tree',
  question: 'Network partition?',
  partitioned: 'partition',
  healthy: 'else',
  nodeLabels: {
    C: 'C, consistency: open the scenario',
    A: 'A, availability: open the scenario',
    P: 'P, partition, which happens and is not picked: open the scenario',
    CA: 'CA: is there such a system? Open the scenario',
    CP: 'CP: open the scenario',
    AP: 'AP: open the scenario',
    PA: 'Partition, availability kept: open the scenario',
    PC: 'Partition, consistency kept: open the scenario',
    EL: 'Else, latency kept short: open the scenario',
    EC: 'Else, consistency kept: open the scenario',
    etcd: 'etcd is PC/EC: open the scenario',
  },
};

const ko: typeof en = {
  intro: '모서리를 누르면 그것을 재는 시나리오가 열려요.',
  caption: 'CAP 삼각형과 PACELC 트리',
  question: '네트워크 분할인가요?',
  partitioned: '분할',
  healthy: '그 밖',
  nodeLabels: {
    C: 'C, 일관성: 시나리오 열기',
    A: 'A, 가용성: 시나리오 열기',
    P: 'P, 고르지 않아도 일어나는 네트워크 분할: 시나리오 열기',
    CA: 'CA, 그런 시스템이 있을까: 시나리오 열기',
    CP: 'CP: 시나리오 열기',
    AP: 'AP: 시나리오 열기',
    PA: '분할 중에는 가용성: 시나리오 열기',
    PC: '분할 중에는 일관성: 시나리오 열기',
    EL: '그 밖에는 짧은 지연 시간: 시나리오 열기',
    EC: '그 밖에는 일관성: 시나리오 열기',
    etcd: 'etcd의 자리: 시나리오 열기',
  },
};

export const capIndexTexts = { en, ko } as const;
