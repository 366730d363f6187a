/** Draws the scheduler's levels: its queue, the nodes, and the handles of a decision. */

import type { Lang } from '../../../i18n/text';
import type { PicturePod, PlacementPicture } from '../../../scenario/levels/roles/scheduler';
import { LEAVE_PENDING } from '../../../sim/control-plane/scheduler/moves';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/api/quantity';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createRoundHandle } from '../../../viz/kit/handle';
import { createKitMark } from '../../../viz/kit/kitMark';
import { createTagMark, measureTag } from '../../../viz/kit/tag';
import type { Mark } from '../../../viz/marks';
import { layoutNodeColumns, type NodeColumn } from '../../scheduler/node-columns/layoutNodeColumns';
import {
  createPodBlockMark,
  getPodKey,
  type PodBlock,
  toLevelBlock,
} from '../../scheduler/node-columns/podBlock';
import {
  type SchedulerLevelTexts,
  schedulerLevelTexts,
} from '../../scheduler/node-columns/schedulerTexts';
import { asMoveTarget, createMoveHandle } from '../moveHandles';
import type { Board, LevelCanvas } from '../roleView';
import { layoutLevelUsers, USERS_SIZE } from '../users';
import { addFaults } from './placementFaults';
import { layoutQueueCard } from './queueCard';
import {
  isMisfit,
  type SchedulerBoardInput,
  type SchedulerPictureInput,
  type SchedulerScene,
  toBoardScene,
  toPictureScene,
} from './schedulerScene';

const GAP = 10;
const CARD = { width: 172, minHeight: 110, heightShare: 0.32 };
/** The band above the nodes, for their handles and for the pods that were evicted. */
const DOORSTEP = { height: 42, padding: 3 };
/** The cross that deletes a pod in the live pictures, in a ring at the pod's upper right. */
const EVICT_HANDLE = { inset: 13, space: 20, fontSize: 15 };
const CLOCK_INSET = { x: 30, y: 17 };

export function layoutSchedulerPicture(input: SchedulerPictureInput): Mark[] {
  return layoutScene(toPictureScene(input), input.canvas, input.lang).marks;
}

export function layoutSchedulerBoard(input: SchedulerBoardInput): Board {
  const { turn, chosen, canvas, lang } = input;
  const isEvicting = turn.kind === 'preempt';
  const handleSpace = isEvicting ? EVICT_HANDLE.space : 0;
  const layout = layoutScene(toBoardScene(input), canvas, lang, handleSpace);
  if (chosen !== null) return { marks: layout.marks };

  const getKey = isEvicting ? getPodKey : getNodeKey;
  const marks = layout.marks.flatMap((mark) => {
    const option = turn.options.find((name) => getKey(name) === mark.key);
    if (option === undefined) return mark;
    const above = { x: getCenter(mark).x, y: layout.doorstepY + DOORSTEP.height / 2 };
    const handle = isEvicting
      ? createEvictHandle(option, mark)
      : createMoveHandle(turn, { option, icon: 'down', text: '' }, above);
    return [asMoveTarget(mark, option), handle];
  });
  if (isEvicting) return { marks };
  const { name, milliCpu } = turn.known.pod;
  return {
    marks: [...marks, createPendingHandle(input, layout.pendingPlace)],
    draggedKey: getPodKey(name),
    draggedHeight: (milliCpu / MILLI_CPU_PER_CPU) * layout.cpuHeight,
  };
}

function createEvictHandle(option: string, pod: Area): Mark {
  const { inset, fontSize } = EVICT_HANDLE;
  const center = { x: pod.x + pod.width - inset, y: pod.y + Math.min(inset, pod.height / 2) };
  const mark = createRoundHandle(
    'delete',
    { id: `move/${option}`, label: option },
    center,
    fontSize,
  );
  return {
    ...mark,
    body: { ...mark.body, fill: 'card', stroke: 'tone', strokeWidth: 1.3 },
    data: { move: option },
  };
}

function createPendingHandle({ turn, canvas, lang }: SchedulerBoardInput, place: Area): Mark {
  const item = {
    option: LEAVE_PENDING,
    icon: 'clock',
    text: schedulerLevelTexts[lang].wait,
  } as const;
  const { x, y } = getCenter(place);
  return canvas.isNarrow
    ? createMoveHandle(turn, item, { x, y: y - CLOCK_INSET.y / 2 })
    : createMoveHandle(turn, { ...item, side: 'right' }, { x: place.x + CLOCK_INSET.x, y });
}

function getNodeKey(name: string): string {
  return `node/${name}`;
}

function layoutScene(scene: SchedulerScene, canvas: LevelCanvas, lang: Lang, handleSpace = 0) {
  const texts = schedulerLevelTexts[lang];
  const { card, nodes, usersTop } = divideCanvas(canvas, scene.users !== undefined);
  const { marks, cpuHeight } = layoutNodeColumns(
    toColumns(scene, texts, handleSpace),
    nodes,
    texts,
  );
  const queue = layoutQueueCard(scene, {
    bounds: card,
    cpuHeight,
    isNarrow: canvas.isNarrow,
    lang,
  });
  const doorstepY = nodes.y - DOORSTEP.height;
  const outside = scene.nodes.flatMap(({ name }) => {
    const { x, width } = marks.find(({ key }) => key === getNodeKey(name)) ?? nodes;
    return layoutDoorstep(scene, name, area(x, doorstepY, width, DOORSTEP.height), texts);
  });
  return {
    marks: [
      ...queue.card,
      ...(scene.users ? layoutLevelUsers(scene.users, usersTop, lang) : []),
      ...addFaults({ scene, marks: [...marks, ...outside], cpuHeight, texts }),
      ...layoutBudgets(scene, nodes, texts),
      ...queue.pods,
    ],
    cpuHeight,
    doorstepY,
    pendingPlace: queue.pendingPlace,
  };
}

function divideCanvas({ width, height, isNarrow }: LevelCanvas, hasUsers: boolean) {
  const right = hasUsers ? width - USERS_SIZE.width - GAP : width;
  const card = isNarrow
    ? area(0, 0, right, Math.max(CARD.minHeight, CARD.heightShare * height))
    : area(0, 0, CARD.width, height);
  const left = isNarrow ? 0 : card.width + GAP;
  const top = (isNarrow ? card.height : 0) + DOORSTEP.height;
  return {
    card,
    nodes: area(left, top, (isNarrow ? width : right) - left, height - top),
    usersTop: { x: width - USERS_SIZE.width / 2, y: (card.height - USERS_SIZE.height) / 2 },
  };
}

function toColumns(
  picture: PlacementPicture,
  texts: SchedulerLevelTexts,
  handleSpace = 0,
): NodeColumn[] {
  return picture.nodes.map((node) => {
    const pods = picture.pods.filter((pod) => pod.node === node.name && !isMisfit(pod, picture));
    const toBlock = (pod: PicturePod): PodBlock => ({
      ...toLevelBlock(pod, texts),
      handleSpace,
      // The pods of a node without power have stopped, although the API says so only later.
      ...(node.isOff && { state: 'failing' }),
    });
    return { node, pods: pods.map(toBlock) };
  });
}

/** Above a node lie its evicted pods, unless a pod that does not fit needs the room. */
function layoutDoorstep(
  scene: SchedulerScene,
  node: string,
  bounds: Area,
  texts: SchedulerLevelTexts,
): Mark[] {
  if (scene.pods.some((pod) => pod.node === node && isMisfit(pod, scene))) return [];
  const evicted = scene.evicted.filter((pod) => pod.node === node).slice(-2);
  const pods = evicted.map((pod) => ({ ...pod, isEnding: true }));
  const pitch = (bounds.height - DOORSTEP.padding) / pods.length;
  return pods.map((pod, i) => {
    const y = bounds.y + DOORSTEP.padding + i * pitch;
    const place = area(bounds.x, y, bounds.width, pitch - DOORSTEP.padding);
    return createPodBlockMark(toLevelBlock(pod, texts), place);
  });
}

/** A fence around the pods of each PodDisruptionBudget. It turns red when too few are left. */
function layoutBudgets(scene: SchedulerScene, bounds: Area, texts: SchedulerLevelTexts): Mark[] {
  const { budgets = [], pods: startPods } = scene.start;
  if (budgets.length === 0) return [];
  const startColumns = toColumns({ nodes: scene.nodes, pods: startPods }, texts);
  const { marks } = layoutNodeColumns(startColumns, bounds, texts);
  return budgets.flatMap(({ name, needed, pods }) => {
    const left = scene.pods.filter((pod) => pods.includes(pod.name) && !pod.isEnding).length;
    const isBroken = left < needed;
    const tone = isBroken ? 'fail' : 'ink';
    const blocks = marks.filter(({ key }) => pods.map(getPodKey).includes(key));
    const fences = blocks.map((block) =>
      createKitMark('box', { id: `budget/${name}/${block.key}` }, tone, block, {
        body: {
          radius: block.body?.radius ?? 0,
          stroke: 'tone',
          strokeWidth: 3,
          ...(isBroken && { dash: '6 4' }),
        },
      }),
    );
    const [lowest] = blocks;
    if (lowest === undefined) return [];
    const text = isBroken ? texts.budgetLeft(left, needed) : texts.budgetKeeps(needed);
    const label = texts.budgetLabel(name, needed);
    const tag = { id: `budget/${name}`, text, label, tone, icon: 'shield', isSolid: true } as const;
    return [
      ...fences,
      createTagMark(tag, { x: lowest.x - 2, y: lowest.y - 1 - measureTag(tag).height / 2 }),
    ];
  });
}
