/**
 * Marks the student's mistakes in the scheduler levels: a pod too large for its node, a missing
 * toleration, a wrong preemption victim, or a Pending pod that would fit. A node is drawn as a
 * column whose height is its CPU, and its "gap" is the unrequested part.
 */

import type { PictureNode, PicturePod } from '../../../scenario/levels/roles/scheduler';
import { sumBy } from '../../../sim/base/kernel/lists';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { type Area, area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createLabelMark } from '../../../viz/kit/label';
import { buildHatch, pathData } from '../../../viz/kit/paths';
import { type Mark, markText } from '../../../viz/marks';
import { getPodSpace } from '../../scheduler/node-columns/layoutNodeColumns';
import { createPodBlockMark, getPodKey, toLevelBlock } from '../../scheduler/node-columns/podBlock';
import type { SchedulerLevelTexts } from '../../scheduler/node-columns/schedulerTexts';
import { isMisfit, type SchedulerScene } from './schedulerScene';

const FONT_SIZE = 12;
const MIN_TEXT_HEIGHT = 16;
/** The part of a pod that sticks out holds its name, status and request. */
const MIN_EXCESS_HEIGHT = 52;
const GAP = 2;
const HATCH = { radius: 12, spacing: 7 };
/** How far above its node a displaced name and tag stand. */
const LIFT = { name: 33, tag: 24 };

interface DrawnNodes {
  readonly scene: SchedulerScene;
  /** The nodes, their tags, the pods that fit into them, and the evicted ones. */
  readonly marks: readonly Mark[];
  readonly cpuHeight: number;
  readonly texts: SchedulerLevelTexts;
}

/** A few words on the pod `name`. */
interface Remark {
  readonly name: string;
  readonly text: string;
  readonly tone: 'ok' | 'fail';
}

/** During play (`isVeiled`), marks only oversized pods. The rest would give the answer away. */
export function addFaults(drawn: DrawnNodes): readonly Mark[] {
  if (drawn.scene.isVeiled) return addOversizedPods(drawn);
  const remarks = listRemarks(drawn);
  const marks = drawn.marks.map((mark) => {
    const remark = remarks.find(({ name }) => getPodKey(name) === mark.key);
    return remark ? addRemark(drawn, mark, remark) : mark;
  });
  return [...addOversizedPods({ ...drawn, marks }), ...layoutGaps(drawn)];
}

/** Returns a node's column, the CPU that no pod has requested, and where that is drawn. */
function measureGap({ scene, marks, cpuHeight }: DrawnNodes, node: PictureNode) {
  const column: Area = marks.find(({ key }) => key === `node/${node.name}`) ?? area(0, 0, 0, 0);
  const pods = scene.pods.filter((pod) => pod.node === node.name && !isMisfit(pod, scene));
  const freeMilliCpu = Math.max(0, node.milliCpu - sumBy(pods, ({ milliCpu }) => milliCpu));
  const height = Math.max(0, (freeMilliCpu / MILLI_CPU_PER_CPU) * cpuHeight - GAP);
  return { column, freeMilliCpu, gap: { ...getPodSpace(node, column, cpuHeight), height } };
}

/** A pod that is too large fills the gap, sticks out, and pushes the node's header up. */
function addOversizedPods(drawn: DrawnNodes): readonly Mark[] {
  const { scene, texts } = drawn;
  let { marks } = drawn;
  for (const node of scene.nodes) {
    const pod = scene.pods.findLast((other) => other.node === node.name && isMisfit(other, scene));
    if (pod === undefined) continue;
    const { column, gap, freeMilliCpu } = measureGap(drawn, node);
    const lifted = marks.map((mark) => {
      if (mark === column) return { ...mark, texts: [] };
      return mark.key.startsWith(`${node.name}/`) ? { ...mark, y: column.y - LIFT.tag } : mark;
    });
    const name = createLabelMark(
      { id: `lifted/${node.name}`, text: node.name, style: 'strong' },
      { x: gap.x + GAP, y: column.y - LIFT.name },
    );
    const room = texts.onlyFree(freeMilliCpu / MILLI_CPU_PER_CPU);
    const top = Math.min(column.y - GAP, gap.y - MIN_EXCESS_HEIGHT);
    marks = [...lifted, name, createOversizedPod(pod, gap, top, room, texts)];
  }
  return marks;
}

/** The part between `top` and the gap is hatched, because the node has no CPU for it. */
function createOversizedPod(
  pod: PicturePod,
  gap: Area,
  top: number,
  room: string,
  texts: SchedulerLevelTexts,
): Mark {
  const { x, width } = gap;
  const excess = gap.y - top;
  const notes = pod.phase === 'Failed' ? [pod.printedStatus] : [];
  const block = { ...toLevelBlock(pod, texts), notes };
  const mark = createPodBlockMark(block, area(x, top, width, excess));
  const hatch = buildHatch(width, excess, HATCH.radius, HATCH.spacing);
  const roomText = markText(room, width / 2, excess + gap.height / 2, FONT_SIZE, 'middle strong');
  return {
    ...mark,
    height: excess + gap.height,
    body: { ...mark.body, fill: 'wash' },
    parts: [
      { path: hatch, tone: 'fail', stroke: 'tint', strokeWidth: 3 },
      { path: pathData`M${-2 * GAP} ${excess}H${width + 2 * GAP}`, stroke: 'fail', strokeWidth: 3 },
      ...(mark.parts ?? []),
    ],
    texts: [...(mark.texts ?? []), ...(gap.height < MIN_TEXT_HEIGHT ? [] : [roomText])],
  };
}

function toleratesTaints(pod: PicturePod, { taints }: PictureNode): boolean {
  return taints.every(
    (taint) =>
      taint.endsWith(':PreferNoSchedule') ||
      pod.tolerates.some((key) => key === '' || taint.startsWith(`${key}:`)),
  );
}

/** Says of each gap whether it is large enough for the pod that was left Pending. */
function layoutGaps(drawn: DrawnNodes): Mark[] {
  const { scene, texts } = drawn;
  const pod = scene.pods.find(({ name, node }) => name === scene.leftPod && node === '');
  if (pod === undefined) return [];
  return scene.nodes.flatMap((node): Mark | [] => {
    const { gap, freeMilliCpu } = measureGap(drawn, node);
    if (gap.height < MIN_TEXT_HEIGHT || node.isOff || !toleratesTaints(pod, node)) return [];
    const look =
      pod.milliCpu <= freeMilliCpu
        ? ({ text: texts.fits, tone: 'ok', variant: 'tinted' } as const)
        : ({ text: texts.tooSmall, tone: 'fail', variant: 'empty' } as const);
    return createBoxMark({ id: `gap/${node.name}`, ...look }, gap);
  });
}

/**
 * Compares the student's victim with kube-scheduler's. A violated PodDisruptionBudget is marked
 * elsewhere.
 */
function judgeEviction(
  { choice, known, reason }: SchedulerScene['evictions'][number],
  texts: SchedulerLevelTexts,
): Remark[] {
  const victim = known.pods.find(({ name }) => name === choice);
  const schedulerVictims = known.pods.filter(({ name }) =>
    reason.preemption?.victims.includes(name),
  );
  if (victim === undefined || schedulerVictims.length === 0 || schedulerVictims.includes(victim))
    return [];
  if (schedulerVictims.every(({ priority }) => priority < victim.priority))
    return [
      { name: choice, text: texts.moreImportant, tone: 'fail' },
      ...schedulerVictims.map(
        ({ name }): Remark => ({ name, text: texts.lessImportant, tone: 'ok' }),
      ),
    ];
  const isTooSmall = victim.milliCpu < known.pod.milliCpu;
  return isTooSmall ? [{ name: choice, text: texts.tooSmall, tone: 'fail' }] : [];
}

function listRemarks({ scene, texts }: DrawnNodes): Remark[] {
  const podsWithoutToleration = scene.pods.filter((pod) =>
    scene.nodes.some((node) => node.name === pod.node && !toleratesTaints(pod, node)),
  );
  return [
    ...podsWithoutToleration.map(
      ({ name }): Remark => ({ name, text: texts.noToleration, tone: 'fail' }),
    ),
    ...scene.evictions.flatMap((eviction) => judgeEviction(eviction, texts)),
  ];
}

/** Draws a pod's block again, with a heavy outline and the remark as its first note. */
function addRemark({ scene, texts }: DrawnNodes, bounds: Mark, { name, text, tone }: Remark): Mark {
  const pod = [...scene.pods, ...scene.evicted.map((gone) => ({ ...gone, isEnding: true }))].find(
    (other) => other.name === name,
  );
  if (pod === undefined) return bounds;
  const block = toLevelBlock(pod, texts);
  const { x, y, width, height } = bounds;
  const mark = createPodBlockMark(
    { ...block, notes: [text, ...block.notes] },
    area(x, y, width, height),
  );
  const isFault = tone === 'fail';
  const className = isFault ? 'no' : '';
  return {
    ...mark,
    body: { ...mark.body, strokeWidth: 3, ...(isFault && { stroke: 'fail', fill: 'card' }) },
    texts: (mark.texts ?? []).map((line) => (line.text === text ? { ...line, className } : line)),
  };
}
