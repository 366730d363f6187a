import { describe, expect, test } from 'vitest';
import type { FigureControl } from '../../../../../src/hooks/viewProps';
import type { PlacementView } from '../../../../../src/sim/cluster/inspection/scheduler/placementView';
import type { Pod, Taint, Toleration } from '../../../../../src/sim/kube/api/types';
import { layoutPlacement } from '../../../../../src/views/scheduler/lesson-placement/placementLayout';
import { area, areasOverlap, containsArea } from '../../../../../src/viz/geometry';
import type { Mark } from '../../../../../src/viz/marks';
import { getMark, hasMark, readText, readTone } from '../../../../support/drawnMarks';
import { partial } from '../../../../support/partial';

const BOUNDS = area(0, 0, 740, 340);
const GPU: Taint = { key: 'gpu', value: 'a100', effect: 'NoSchedule' };

interface Case {
  readonly spec?: Partial<Pod['spec']>;
  readonly taints?: Taint[];
  readonly controls?: FigureControl[];
  readonly isJudged?: boolean;
}

/** Draws the waiting pod `train`, the node `small` with a taint and labels, and the node `tall`. */
function draw(layer: string, { spec, taints = [GPU], controls, isJudged = true }: Case) {
  const pod = {
    metadata: { name: 'train', uid: 'train' },
    spec: { containers: [], ...spec },
    status: {},
  };
  const createNode = (name: string, cpu: number) => ({
    id: `node/${name}`,
    name,
    allocatable: { cpu },
    requested: {},
    node: {
      metadata: { labels: { disk: 'ssd', io: 'slow' } },
      spec: name === 'small' ? { taints } : {},
      status: {},
    },
  });
  const review = isJudged ? { pod, node: '', nodes: [], messageParts: [] } : null;
  const view = partial<PlacementView>({
    kind: 'placement',
    nodes: [createNode('small', 4_000), createNode('tall', 5_000)],
    pods: [{ id: 'pod/default/train', pod, requests: {}, isNew: true, countdown: null, review }],
  });
  const show = new Set(['nodes', 'pods', 'waiting', 'verdicts', 'controls', layer]);
  const instant = { at: 0, objects: new Map([['placement', view]]) };
  return layoutPlacement({
    instant,
    bounds: BOUNDS,
    show,
    allLayers: show,
    selection: null,
    lang: 'en',
    controls,
  });
}

function readChecks(marks: readonly Mark[]): string {
  return marks
    .filter(({ key }) => key.includes('small-check'))
    .map(({ key }) => readTone(marks, key))
    .join(' ');
}

describe('a toleration against a taint', () => {
  test.each<[Toleration[], string]>([
    [[], 'fail fail fail'],
    [[{ key: 'gpu', value: 'a100' }], 'ok ok ok'],
    [[{ key: 'gpu', value: 't4' }], 'ok fail ok'],
    [[{ key: 'gpu' }], 'ok fail ok'],
    [[{ key: 'tpu', value: 'a100' }], 'fail ok ok'],
    [[{ key: 'gpu', operator: 'Exists', effect: 'NoExecute' }], 'ok ok fail'],
    [[{ key: 'gpu', value: 't4' }, { operator: 'Exists' }], 'ok ok ok'],
    [[{ key: 'node.kubernetes.io/not-ready', operator: 'Exists' }], 'fail fail fail'],
  ])('%j has the checks %s', (tolerations, checks) => {
    expect(readChecks(draw('taintMatch', { spec: { tolerations } }))).toBe(checks);
  });

  test('gives nothing away before the scheduler has tried', () => {
    const marks = draw('taintMatch', { isJudged: false });
    expect([readChecks(marks), readText(marks, 'taint-small-node-1')]).toEqual(['', 'a100']);
  });

  test.each([
    [[], 'train has no toleration'],
    [[GPU], 'toleration of train'],
  ])('%j has the caption "%s"', (tolerations, caption) => {
    const marks = draw('taintMatch', { spec: { tolerations } });
    expect(hasMark(marks, `taint-small pod ${caption}`)).toBe(true);
  });

  test('shows the taint that keeps the pod out', () => {
    const taints: Taint[] = [
      GPU,
      { key: 'old', effect: 'PreferNoSchedule' },
      { key: 'repair', effect: 'NoSchedule' },
    ];
    const marks = draw('taintMatch', { taints, spec: { tolerations: [GPU] } });
    expect(readText(marks, 'taint-small-node-0')).toBe('repair');
  });

  test('is inside its node, below the name', () => {
    const marks = draw('taintMatch', {});
    const node = getMark(marks, 'node/small');
    const belowName = { ...node, y: node.y + 30, height: node.height - 30 };
    const table = marks.filter(({ layer }) => layer === 'taintMatch');
    expect(table.filter((mark) => containsArea(belowName, mark))).toHaveLength(11);
    expect(hasMark(marks, 'taint-tall-node-0')).toBe(false);
  });
});

describe('controls', () => {
  function drawControls(...things: string[]) {
    const options = ['first choice', 'second choice'];
    const controls = things.map((on, i) => ({ name: `c${i}`, label: on, on, options, index: 0 }));
    const marks = draw('taintMatch', { controls });
    return { marks, frames: controls.map(({ name }) => getMark(marks, `control-frame/${name}`)) };
  }

  test('have a card for each thing, and are the only handles', () => {
    const things = ['pod/train', 'scheduler', 'node/tall'];
    const { marks, frames } = drawControls(...things);
    const cards = things.map((thing) => getMark(marks, `card-${thing}`));
    expect(cards.map((card, i) => containsArea(card, frames[i]))).toEqual([true, true, true]);
    expect(marks.filter(({ handle }) => handle)).toHaveLength(6);
  });

  test('of one node stay apart and inside the picture', () => {
    const { frames } = drawControls('node/tall', 'node/tall', 'node/tall');
    expect(frames.filter((frame) => !containsArea(BOUNDS, frame))).toEqual([]);
    expect(frames.filter((a) => frames.some((b) => a !== b && areasOverlap(a, b)))).toEqual([]);
  });
});
