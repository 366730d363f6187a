/** kube-scheduler: its queue, its phases, and how each node did for the current command's pod. */

import { getColumn } from '../../../viz/arrange';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createStageMark, type StageItem } from '../../../viz/kit/component';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createPodMark, measurePod, type PodItem } from '../../../viz/kit/pod';
import { createQueueMark } from '../../../viz/kit/queue';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { formatPodName } from '../buildMessages';
import { cardTexts } from '../cardTexts';
import { findReachedStep, isUnfolding } from '../layoutSteps';
import type { MapContext, Miniature } from '../mapContext';
import type { MapPlacement } from '../mapModel';
import { layoutBar } from './bar';

const PHASES = ['Filter', 'Score', 'Bind'] as const;
const ROW_HEIGHT = 34;
const NODE_ROW_HEIGHT = { min: 20, max: 28 };

export const schedulerMiniature: Miniature = {
  describe({ model, texts }) {
    const { cycle, bindings, unschedulable, pending } = model.scheduler;
    const short = texts.pending(pending.length);
    const [binding] = bindings;
    if (cycle !== null) {
      const { feasibleCount, rejectedCount, phase } = cycle;
      const pod = formatPodName(cycle.pod);
      const sentence =
        phase === 'Score'
          ? texts.scoring(pod, feasibleCount, feasibleCount + rejectedCount)
          : phase === 'PostFilter'
            ? texts.preempting(pod)
            : texts.filtering(pod);
      return { candidates: [sentence, short], entity: cycle.pod.id };
    }
    if (binding !== undefined) {
      const sentence = texts.binding(formatPodName(binding.pod), binding.node);
      return { candidates: [sentence, short], entity: binding.pod.id };
    }
    if (unschedulable === null) return { candidates: [texts.waitingPods(pending.length), short] };
    const { pod, message } = unschedulable;
    const [conclusion = ''] = message.split(/ (?:no new claims|preemption:)/);
    const reasons = [
      conclusion,
      conclusion.replace(/^.*?available: /, '').replace(/(^|, )\d+ (node\(s\) )?/g, '$1'),
      conclusion.replace(/:.*/, '.'),
    ];
    return {
      candidates: [
        ...reasons.map((reason) => texts.unschedulable(formatPodName(pod), reason)),
        short,
      ],
      isFailure: true,
      entity: pod.id,
    };
  },

  layout(context, bounds) {
    const { placement } = findReachedStep(context, 'scheduler') ?? {};
    // A low card gives up the queue and then the phases for the nodes' results.
    const free = bounds.height - (placement ? 3 * NODE_ROW_HEIGHT.min : 0);
    const count = Math.max(placement ? 0 : 1, Math.min(2, Math.floor(free / 26)));
    const pitch = Math.min(ROW_HEIGHT, free / (count || 1));
    const getRow = (i: number) => ({ ...bounds, y: bounds.y + i * pitch + 2, height: pitch - 4 });
    const rest = { ...bounds, y: bounds.y + count * pitch, height: bounds.height - count * pitch };
    return [
      ...(count === 2 || !placement
        ? layoutQueue(context, getRow(0), placement?.node && placement.pod)
        : []),
      ...(count >= (placement ? 1 : 2) ? layoutPhases(context, getRow(count - 1)) : []),
      ...(placement ? layoutPlacement(context, placement, rest) : []),
    ];
  },
};

function listPhaseStates(context: MapContext): StageItem['state'][] {
  const { placement, state } = findReachedStep(context, 'scheduler') ?? {};
  if (placement?.node === '') return ['failed', 'ahead', 'ahead'];
  if (placement) {
    // With one feasible node, the scheduler skips scoring.
    const isScored = placement.nodes.some(({ score }) => score !== undefined);
    return ['done', isScored ? 'done' : 'ahead', state === 'current' ? 'active' : 'done'];
  }
  const { cycle, bindings } = context.model.scheduler;
  const bind = bindings.length > 0 ? 'active' : 'ahead';
  return cycle?.phase === 'Score'
    ? ['done', 'active', bind]
    : [cycle ? 'active' : 'ahead', 'ahead', bind];
}

function layoutPhases(context: MapContext, row: Area): Mark[] {
  const states = listPhaseStates(context);
  const [{ y }, height] = [getCenter(row), Math.min(25, row.height)];
  return PHASES.flatMap((name, i) => {
    const box = getColumn({ ...row, y: y - height / 2, height }, i, PHASES.length, 15);
    const route = [box.x - 13, box.x - 2].map((x) => ({ x, y }));
    return [
      ...(i > 0 ? [createArrowMark({ id: `to ${name}`, route })] : []),
      createStageMark({ id: name, name, tone: 'scheduler', state: states[i] ?? 'ahead' }, box),
    ];
  });
}

/**
 * The pods that are being bound and are drawn here, not on a node. While steps play, one stays
 * until the scheduler has its response, so that it does not arrive before its turn.
 */
export function listHeldPods(context: MapContext): PodItem[] {
  const placed = findReachedStep(context, 'scheduler')?.placement?.pod;
  return context.model.scheduler.bindings
    .filter(({ pod }) => pod.id !== placed && (pod.state === 'pending' || isUnfolding(context)))
    .map(({ pod }) => ({ ...pod, state: 'pending' }));
}

/** The pod may be on a node at the same time, so its mark here has a key of its own. */
function hold(pod: PodItem): PodItem {
  return { ...pod, id: `held ${pod.id}`, entity: pod.id };
}

/** One row for each of the best nodes, with its score or the filter that rejected it. */
export function layoutPlacement(
  { model, lang, isPlain }: MapContext,
  placement: MapPlacement,
  bounds: Area,
  rowHeight = NODE_ROW_HEIGHT,
): Mark[] {
  const { x, width } = bounds;
  const hasIcons = !isPlain;
  const rows = placement.nodes
    .toSorted((a, b) => Number(b.node === placement.node) - Number(a.node === placement.node))
    .slice(0, Math.floor(bounds.height / rowHeight.min))
    .sort((a, b) => a.node.localeCompare(b.node, 'en', { numeric: true }));
  const pitch = Math.min(rowHeight.max, bounds.height / rows.length);
  const bound = model.nodes.find(({ name }) => name === placement.node)?.pods ?? [];
  const pod = [...model.scheduler.pending, ...bound].find(({ id }) => id === placement.pod);
  const podWidth = pod && width >= 250 && pitch >= 24 ? Math.min(104, measurePod(pod).width) : 0;
  const nameWidth = Math.min(
    width / 2,
    (hasIcons ? 26 : 6) + Math.max(...rows.map(({ node }) => measureText(node, 12, 'strong'))),
  );
  const scoreEnd = x + width - (podWidth && podWidth + 12);
  const max = Math.max(...rows.map(({ score = 0 }) => score));
  return rows.flatMap(({ node, score, plugin }, i) => {
    const y = bounds.y + (i + 0.5) * pitch;
    const isChosen = node === placement.node;
    const [id, tone] = [`result ${node}`, plugin ? 'fail' : 'scheduler'] as const;
    const band = area(x - 5, y - pitch / 2, width + 10, pitch);
    const body = { fill: 'wash', radius: 5 } as const;
    const marks = [
      ...(isChosen ? [createKitMark('box', { id: `${id} row` }, tone, band, { body })] : []),
      createLabelMark(
        {
          id,
          tone,
          text: node,
          ...(hasIcons && { icon: plugin ? 'cross' : 'check' }),
          style: isChosen ? 'strong' : 'quiet',
        },
        { x, y },
        12,
        nameWidth - 4,
      ),
    ];
    if (plugin)
      marks.push(
        createLabelMark(
          {
            id: `${id} filter`,
            text: (isPlain && cardTexts[lang].refusals[plugin]) || plugin,
            style: hasIcons ? 'quiet' : 'no',
          },
          { x: x + nameWidth, y },
          12,
          width - nameWidth,
        ),
      );
    if (score !== undefined)
      marks.push(
        ...layoutBar(
          { id, value: score, max, tone, isStrong: isChosen },
          { x: x + nameWidth, y, width: scoreEnd - x - nameWidth },
        ),
      );
    if (isChosen && pod && podWidth > 0)
      marks.push(createPodMark(hold(pod), { x: scoreEnd + 12, y: y - 12 }, { width: podWidth }));
    return marks;
  });
}

/** The pods that wait for a node, as capsules or cells. The next to leave is on the right. */
function layoutQueue(context: MapContext, row: Area, placed?: string): Mark[] {
  const { texts, model } = context;
  const { queue, queueLength, cycle, pending } = model.scheduler;
  // While steps play, a new pod does not vanish for the moment that its watch event takes.
  const waiting = isUnfolding(context) ? pending : queue;
  const all = [...listHeldPods(context), ...(cycle ? [cycle.pod] : []), ...waiting];
  const pods = [...new Map(all.map((pod) => [pod.id, pod])).values()].filter(
    ({ id }) => id !== placed,
  );
  const count = pods.length + (waiting === queue ? queueLength - queue.length : 0);
  const { y } = getCenter(row);
  const title = createLabelMark(
    { id: 'queue title', text: texts.queue, style: 'quiet' },
    { x: row.x, y },
  );
  const countWidth = row.width >= 220 ? 66 : 0;
  const tray = {
    ...row,
    x: row.x + title.width + 8,
    width: row.width - title.width - 8 - countWidth,
  };
  const marks = [title, createQueueMark({ id: 'scheduling queue', tone: 'scheduler' }, tray)];
  let right = tray.x + tray.width - 3;
  if (countWidth > 0)
    marks.push(
      createLabelMark(
        { id: 'queue count', text: texts.waiting(count), style: 'quiet' },
        { x: right + 11, y },
      ),
    );
  const fitsAll = pods.reduce((sum, pod) => sum + measurePod(pod).width + 3, 0) <= tray.width;
  const isCapsule = tray.height >= 22 && (fitsAll || pods.length === 1);
  for (const pod of pods) {
    const width = isCapsule ? Math.min(tray.width - 4, measurePod(pod).width) : 14;
    if (right - width < tray.x) break;
    const at = { x: right - width, y: y - (isCapsule ? 12 : 7) };
    marks.push(createPodMark(hold(pod), at, { size: isCapsule ? 'medium' : 'cell', width }));
    right -= width + (isCapsule ? 3 : 1);
  }
  return marks;
}
