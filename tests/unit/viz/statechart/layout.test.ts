import ELK, { type ElkNode } from 'elkjs/lib/elk.bundled.js';
import { describe, expect, it } from 'vitest';
import { getChartShape } from '../../../../src/sim/base/kernel/chartShape';
import * as leaderless from '../../../../src/sim/databases/protocols/leaderless/rules';
import { operationChart } from '../../../../src/sim/databases/protocols/leaderless/rules';
import { multiMasterChart } from '../../../../src/sim/databases/protocols/multiMaster/node';
import { replicaChart, sentinelChart } from '../../../../src/sim/databases/protocols/primary/rules';
import * as twoPhase from '../../../../src/sim/databases/protocols/primary2pc/rules';
import { timelineChart } from '../../../../src/sim/databases/protocols/recordTimeline';
import { singleChart } from '../../../../src/sim/databases/protocols/single';
import { clientChart } from '../../../../src/sim/databases/runtime/workload';
import type { ChartView } from '../../../../src/sim/kube/contract/contract';
import {
  type ChartMarks,
  getLayoutKey,
  layoutChart,
  MAX_COMPACT_CHART_HEIGHT,
} from '../../../../src/viz/statechart/chartLayout';
import { createNestedChart, createRaftChart } from './raftChart';

const TRANSITIONS_INTO: Readonly<Record<string, readonly (readonly [string, string])[]>> = {
  follower: [
    ['leader:QUORUM_CHECKED:0', 'active 2 of 5'],
    [':HIGHER_TERM:0', 'Heartbeat of e3 is of term 4'],
    ['candidate:LEADER_HEARD:0', 'App of e3 is of this term'],
  ],
  precandidate: [
    ['follower:TIMER_FIRED:0', 'no leader heard for 17 ticks'],
    ['precandidate:TIMER_FIRED:0', 'no leader heard for 12 ticks'],
  ],
  candidate: [
    ['precandidate:PREVOTES_COUNTED:0', '3 of 5 granted'],
    ['follower:TIMEOUT_NOW:0', 'the leader hands over'],
    ['candidate:TIMER_FIRED:1', 'no leader heard for 12 ticks'],
  ],
  leader: [['candidate:VOTES_COUNTED:0', '3 of 5 granted']],
};
/** Inner widths of columns of 264, 320 and 358 px, and the widths themselves. */
const WIDTHS = [239, 264, 295, 320, 358];

/** Caches ELK results. ELK never receives a width, so one layout serves every column. */
const layoutCache = new Map<string, Promise<ElkNode>>();
const elk = new ELK();
const layouter = {
  layout(graph: ElkNode): Promise<ElkNode> {
    const key = JSON.stringify(graph);
    const answer = layoutCache.get(key) ?? elk.layout(graph);
    layoutCache.set(key, answer);
    return answer;
  },
};
const layoutAtWidth = (chart: ChartView, width: number, isWhole: boolean) =>
  layoutChart(layouter, chart, width, isWhole);

interface Rect {
  readonly name: string;
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

function findOverlaps(marks: ChartMarks): string[] {
  const rects: Rect[] = [
    ...marks.states.filter(({ isFrame }) => !isFrame).map((s) => ({ ...s, name: s.path })),
    ...marks.edges.flatMap(({ lines }) => lines.map(({ id, box }) => ({ ...box, name: id }))),
  ];
  return rects.flatMap((a, i) =>
    rects
      .slice(i + 1)
      .filter(
        (b) =>
          a.x < b.x + b.width &&
          b.x < a.x + a.width &&
          a.y < b.y + b.height &&
          b.y < a.y + a.height,
      )
      .map((b) => `${a.name} / ${b.name}`),
  );
}

function findOutside(marks: ChartMarks, width: number): string[] {
  return [
    ...marks.states.map((s) => ({ ...s, name: s.path })),
    ...marks.edges.flatMap(({ lines }) => lines.map(({ id, box }) => ({ ...box, name: id }))),
  ]
    .filter((r) => r.x < 0 || r.y < 0 || r.x + r.width > width || r.y + r.height > marks.height)
    .map(({ name }) => name);
}

const CASES = Object.entries(TRANSITIONS_INTO).flatMap(([role, incoming]) =>
  [null, ...incoming].map((entry): [string, ChartView] => [
    `${role} after ${entry?.[0] ?? 'nothing'}`,
    createRaftChart(
      role,
      [],
      entry === null ? null : { transition: entry[0], event: 3, at: 4, because: entry[1] },
    ),
  ]),
);

describe.each(WIDTHS)('the roles of Raft in %i px', (width) => {
  it.each(CASES)('%s: nothing overlaps, nothing is cut off', async (_name, chart) => {
    const marks = await layoutAtWidth(chart, width, false);
    expect(findOverlaps(marks)).toEqual([]);
    expect(findOutside(marks, width)).toEqual([]);
    expect(marks.width).toBe(width);
    expect(marks.height).toBeLessThanOrEqual(MAX_COMPACT_CHART_HEIGHT);
  });

  it('the whole statechart: nothing overlaps, nothing is cut off', async () => {
    const marks = await layoutAtWidth(createRaftChart('leader', []), width, true);
    expect(findOverlaps(marks)).toEqual([]);
    expect(findOutside(marks, width)).toEqual([]);
  });
});

const LANE_CHARTS = {
  client: clientChart,
  relay: operationChart,
  single: singleChart,
  'leaderless node': leaderless.nodeChart,
  'leaderless request': leaderless.operationChart,
  primary: replicaChart,
  watcher: sentinelChart,
  timeline: timelineChart,
  participant: twoPhase.participantChart,
  coordinator: twoPhase.coordinatorChart,
  'multi-master': multiMasterChart,
};

/** Lists a view of the statechart for each state and each transition into it. */
function listChartViews({
  definition,
}: (typeof LANE_CHARTS)[keyof typeof LANE_CHARTS]): ChartView[] {
  const { id, states, transitions } = getChartShape(definition);
  return states.flatMap(({ path }) => {
    const incoming = transitions.filter(({ target }) => target === path);
    return [null, ...incoming].map((entry) => ({
      id,
      states: states.map((state) => ({ ...state, active: state.path === path })),
      transitions: transitions.map(({ guard, ...transition }) => ({
        ...transition,
        guard: guard === null ? null : { name: guard, holds: false },
        enabled: false,
        fireable: false,
      })),
      last: entry && { transition: entry.id, event: 3, at: 4, because: 'n3→n1 Request' },
    }));
  });
}

it.each(Object.entries(LANE_CHARTS))(
  "the lab's %s chart fits a 320 px column in every state",
  async (_name, chart) => {
    const charts = listChartViews(chart);
    for (const chart of charts) {
      const marks = await layoutAtWidth(chart, 295, false);
      const description = JSON.stringify([chart.last, chart.states.find(({ active }) => active)]);
      expect(findOverlaps(marks), description).toEqual([]);
      expect(findOutside(marks, 295), description).toEqual([]);
      expect(marks.height, description).toBeLessThanOrEqual(MAX_COMPACT_CHART_HEIGHT);
    }
    const [first] = charts;
    if (first === undefined) throw new Error('a machine has states');
    const whole = await layoutAtWidth(first, 295, true);
    expect(findOverlaps(whole)).toEqual([]);
    expect(findOutside(whole, 295)).toEqual([]);
  },
  30_000,
);

describe('a statechart with nested states', () => {
  it.each([true, false])('keeps them inside their parent, whole: %s', async (isWhole) => {
    const marks = await layoutAtWidth(createNestedChart(), 358, isWhole);
    expect(findOverlaps(marks)).toEqual([]);
    const box = (path: string) => marks.states.find((state) => state.path === path);
    const frame = box('running');
    for (const path of ['running.idle', 'running.syncing']) {
      const inner = box(path);
      expect(inner?.x).toBeGreaterThan(frame?.x ?? Number.NaN);
      expect(inner?.y).toBeGreaterThan(frame?.y ?? Number.NaN);
      expect((inner?.y ?? 0) + (inner?.height ?? 0)).toBeLessThan(
        (frame?.y ?? 0) + (frame?.height ?? 0),
      );
    }
  });
});

it('the same statechart always gets the same layout', async () => {
  const chart = createRaftChart('candidate', []);
  const again = await layoutChart(new ELK(), chart, 295, false);
  expect(again).toEqual(await layoutAtWidth(chart, 295, false));
  // Guard results change from instant to instant and must not move anything.
  const holding = createRaftChart('candidate', ['hasWon', 'mayCampaign']);
  expect(await layoutAtWidth(holding, 295, false)).toEqual(again);
  expect(getLayoutKey(holding, 295, false)).toBe(getLayoutKey(chart, 295, false));
});
