/** kube-scheduler: its queue, its phases, and how each node did for the current command's pod. */

import { getColumn } from '../../../viz/arrange';
import { compareNames } from '../../../viz/compareNames';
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
import type { CardRenderer, MapContext } from '../mapContext';
import type { MapPlacement } from '../mapModel';
import { layoutBar } from './bar';

const PHASES = ['Filter', 'Score', 'Bind'] as const;
const ROW_HEIGHT = 34;

export const schedulerCardRenderer: CardRenderer = {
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
    const count = Math.max(1, Math.min(2, Math.floor(bounds.height / 26)));
    const pitch = Math.min(ROW_HEIGHT, bounds.height / count);
    const getRow = (i: number) => ({ ...bounds, y: bounds.y + i * pitch + 2, height: pitch - 4 });
    return [
      ...layoutQueue(context, getRow(0)),
      ...(count === 2 ? layoutPhases(context, getRow(1)) : []),
    ];
  },
};

function listPhaseStates({ model }: MapContext): StageItem['state'][] {
  const { cycle, bindings } = model.scheduler;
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

/** The pods that are being bound, and are drawn in the queue instead of on a node. */
export function listHeldPods({ model }: MapContext): PodItem[] {
  return model.scheduler.bindings.map(({ pod }) => pod).filter(({ state }) => state === 'pending');
}

/** The pod may be on a node at the same time, so its mark here has a key of its own. */
function hold(pod: PodItem): PodItem {
  return { ...pod, id: `held ${pod.id}`, entity: pod.id };
}

/** One row for each of the best nodes, with its score or the filter that rejected it. */
export function layoutPlacement(
  { lang }: MapContext,
  placement: MapPlacement,
  bounds: Area,
  rowHeight: { readonly min: number; readonly max: number },
): Mark[] {
  const { x, width } = bounds;
  const rows = placement.nodes
    .toSorted((a, b) => Number(b.node === placement.node) - Number(a.node === placement.node))
    .slice(0, Math.floor(bounds.height / rowHeight.min))
    .sort((a, b) => compareNames(a.node, b.node));
  const pitch = Math.min(rowHeight.max, bounds.height / rows.length);
  const nameWidth = Math.min(
    width / 2,
    6 + Math.max(...rows.map(({ node }) => measureText(node, 12, 'strong'))),
  );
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
            text: cardTexts[lang].refusals[plugin] ?? plugin,
            style: 'no',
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
          { x: x + nameWidth, y, width: width - nameWidth },
        ),
      );
    return marks;
  });
}

/** The pods that wait for a node, as capsules or cells. The next to leave is on the right. */
function layoutQueue(context: MapContext, row: Area): Mark[] {
  const { texts, model } = context;
  const { queue, queueLength, cycle } = model.scheduler;
  const all = [...listHeldPods(context), ...(cycle ? [cycle.pod] : []), ...queue];
  const pods = [...new Map(all.map((pod) => [pod.id, pod])).values()];
  const count = pods.length + queueLength - queue.length;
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
