/** Layout of the CAP triangle and the PACELC tree as an index of scenarios, in reference units. */
export interface CapIndexMarks {
  readonly width: number;
  readonly height: number;
  readonly lines: readonly { readonly id: string; readonly path: string }[];
  readonly nodes: readonly IndexNodeMark[];
  readonly labels: readonly {
    readonly id: string;
    readonly x: number;
    readonly y: number;
    readonly text: string;
    readonly anchor: 'start' | 'middle' | 'end';
  }[];
}

export interface IndexNodeMark {
  readonly id: IndexNodeName;
  readonly x: number;
  readonly y: number;
  readonly r: number;
  readonly text: string;
  readonly isEtcd: boolean;
  readonly label: string;
}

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

const TRIANGLE = { C: [150, 26], A: [52, 186], P: [248, 186] } as const;
const EDGES = { CA: ['C', 'A'], CP: ['C', 'P'], AP: ['A', 'P'] } as const;
const CORNER_RADIUS = 18;
const EDGE_RADIUS = 15;

/** `isNarrow` puts the tree under the triangle. */
export function layoutCapIndex(isNarrow: boolean, texts: CapIndexTexts): CapIndexMarks {
  const [dx, dy] = isNarrow ? [0, 236] : [320, 0];
  const triangle = layoutTriangle(texts);
  const tree = layoutTree(dx, dy, texts);
  return {
    width: isNarrow ? 300 : 620,
    height: isNarrow ? 456 : 220,
    lines: [...triangle.lines, ...tree.lines],
    nodes: [...triangle.nodes, ...tree.nodes],
    labels: tree.labels,
  };
}

function layoutTriangle(texts: CapIndexTexts): Pick<CapIndexMarks, 'lines' | 'nodes'> {
  const corners = (['C', 'A', 'P'] as const).map((id) => {
    const [x, y] = TRIANGLE[id];
    return createNodeMark(id, x, y, CORNER_RADIUS, id, texts);
  });
  const edges = (['CA', 'CP', 'AP'] as const).map((id) => {
    const [from, to] = EDGES[id];
    const [a, b] = [TRIANGLE[from], TRIANGLE[to]];
    return createNodeMark(id, (a[0] + b[0]) / 2, (a[1] + b[1]) / 2, EDGE_RADIUS, id, texts);
  });
  const { C, A, P } = TRIANGLE;
  return {
    lines: [{ id: 'triangle', path: `M${C.join(' ')}L${A.join(' ')}L${P.join(' ')}Z` }],
    nodes: [...corners, ...edges],
  };
}

/** Lays out the question, its two answers, and the trade-off under each. */
function layoutTree(
  dx: number,
  dy: number,
  texts: CapIndexTexts,
): Pick<CapIndexMarks, 'lines' | 'nodes' | 'labels'> {
  const toPoint = (x: number, y: number) => [x + dx, y + dy] as const;
  const root = toPoint(150, 26);
  const [partitioned, healthy] = [toPoint(75, 92), toPoint(225, 92)];
  const leaves = [
    { id: 'PA', text: 'A', to: toPoint(38, 150), from: partitioned },
    { id: 'PC', text: 'C', to: toPoint(112, 150), from: partitioned },
    { id: 'EL', text: 'L', to: toPoint(188, 150), from: healthy },
    { id: 'EC', text: 'C', to: toPoint(262, 150), from: healthy },
  ] as const;
  const etcd = toPoint(187, 200);
  const line = (id: string, a: readonly [number, number], b: readonly [number, number]) => ({
    id,
    path: `M${a[0]} ${a[1]}L${b[0]} ${b[1]}`,
  });
  const [pc, ec] = [toPoint(112, 150), toPoint(262, 150)];
  return {
    lines: [
      line('root-cut', [root[0], root[1] + 8], [partitioned[0], partitioned[1] - 14]),
      line('root-calm', [root[0], root[1] + 8], [healthy[0], healthy[1] - 14]),
      ...leaves.map(({ id, from, to }) => line(id, [from[0], from[1] + 6], to)),
      line('etcd-pc', pc, etcd),
      line('etcd-ec', ec, etcd),
    ],
    nodes: [
      ...leaves.map(({ id, text, to }) =>
        createNodeMark(id, to[0], to[1], EDGE_RADIUS, text, texts),
      ),
      createNodeMark('etcd', etcd[0], etcd[1], EDGE_RADIUS, 'etcd', texts),
    ],
    labels: [
      { id: 'root', x: root[0], y: root[1], text: texts.question, anchor: 'middle' },
      {
        id: 'cut',
        x: partitioned[0],
        y: partitioned[1],
        text: texts.partitioned,
        anchor: 'middle',
      },
      { id: 'calm', x: healthy[0], y: healthy[1], text: texts.healthy, anchor: 'middle' },
    ],
  };
}

function createNodeMark(
  id: IndexNodeName,
  x: number,
  y: number,
  r: number,
  text: string,
  texts: CapIndexTexts,
): IndexNodeMark {
  return { id, x, y, r, text, isEtcd: id === 'etcd', label: texts.nodeLabels[id] };
}

interface CapIndexTexts {
  readonly intro: string;
  readonly caption: string;
  readonly question: string;
  readonly partitioned: string;
  readonly healthy: string;
  readonly nodeLabels: Readonly<Record<IndexNodeName, string>>;
}

const en: CapIndexTexts = {
  intro: 'Each corner opens the scenario that measures it.',
  caption: 'The CAP triangle and the PACELC tree',
  question: 'Is the network cut?',
  partitioned: 'cut',
  healthy: 'else',
  nodeLabels: {
    C: 'C, consistency: open the scenario',
    A: 'A, availability: open the scenario',
    P: 'P, partition, which happens and is not picked: open the scenario',
    CA: 'CA: is there such a system? Open the scenario',
    CP: 'CP: open the scenario',
    AP: 'AP: open the scenario',
    PA: 'Cut, availability kept: open the scenario',
    PC: 'Cut, consistency kept: open the scenario',
    EL: 'Else, latency kept short: open the scenario',
    EC: 'Else, consistency kept: open the scenario',
    etcd: 'Where etcd stands: open the scenario',
  },
};

const ko: CapIndexTexts = {
  intro: '모서리를 누르면 그것을 재는 시나리오가 열려요.',
  caption: 'CAP 삼각형과 PACELC 나무',
  question: '네트워크가 끊겼나요?',
  partitioned: '끊김',
  healthy: '그 밖',
  nodeLabels: {
    C: 'C, 일관성: 시나리오 열기',
    A: 'A, 가용성: 시나리오 열기',
    P: 'P, 고르지 않아도 일어나는 네트워크 분할: 시나리오 열기',
    CA: 'CA, 그런 시스템이 있을까: 시나리오 열기',
    CP: 'CP: 시나리오 열기',
    AP: 'AP: 시나리오 열기',
    PA: '끊겼을 때 가용성: 시나리오 열기',
    PC: '끊겼을 때 일관성: 시나리오 열기',
    EL: '그 밖에는 짧은 지연 시간: 시나리오 열기',
    EC: '그 밖에는 일관성: 시나리오 열기',
    etcd: 'etcd의 자리: 시나리오 열기',
  },
};

export const capIndexTexts = { en, ko } as const;
