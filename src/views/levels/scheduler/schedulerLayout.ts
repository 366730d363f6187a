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
import { splitRow, splitStack } from '../../../viz/stack';
import { layoutNodeColumns, type NodeColumn } from '../../scheduler/node-columns/layoutNodeColumns';
import { layoutPicture, splitRows } from '../../scheduler/node-columns/layoutPicture';
import { layoutQueue, QUEUE_HEIGHT } from '../../scheduler/node-columns/layoutQueue';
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
import { readQueue, readUpcoming } from './levelQueues';
import { addFaults } from './placementFaults';
import {
  isMisfit,
  type SchedulerBoardInput,
  type SchedulerPictureInput,
  type SchedulerScene,
  toBoardScene,
  toPictureScene,
} from './schedulerScene';

const GAP = { besideQueue: 6, aboveQueue: 4 };
/** The room beside the queue, for the handle that lets the pod wait. */
const WAIT_WIDTH = { narrow: 84, wide: 136 };
/** The band above the nodes, for their handles and for the pods that were evicted. */
const DOORSTEP = { height: 42, padding: 3 };
/** The cross that deletes a pod in the live pictures, in a ring at the pod's upper right. */
const EVICT_HANDLE = { inset: 13, space: 20, fontSize: 15 };
const CLOCK_INSET = { x: 26, y: 17 };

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
    ? createMoveHandle(turn, item, { x, y: place.y + CLOCK_INSET.y })
    : createMoveHandle(turn, { ...item, side: 'right' }, { x: place.x + CLOCK_INSET.x, y });
}

function getNodeKey(name: string): string {
  return `node/${name}`;
}

function layoutScene(scene: SchedulerScene, canvas: LevelCanvas, lang: Lang, handleSpace = 0) {
  const texts = schedulerLevelTexts[lang];
  const { rows, later, pendingPlace, users } = divideCanvas(canvas, scene);
  const columns = toColumns(scene, texts, handleSpace);
  const picture = layoutPicture({ queues: [readQueue(scene, lang)], columns, lang }, rows);
  const { marks, cpuHeight } = picture.nodes;
  const { nodes, verdicts: doorstep } = rows;
  const upcoming =
    scene.upcoming.length > 0 ? layoutQueue(readUpcoming(scene, lang), later, lang).marks : [];
  const queues = [...upcoming, ...picture.queue];
  const isPod = ({ className }: Mark) => className.includes('kit-pod');
  const outside = scene.nodes.flatMap(({ name }) => {
    const { x, width } = marks.find(({ key }) => key === getNodeKey(name)) ?? nodes;
    return layoutDoorstep(scene, name, { ...doorstep, x, width }, texts);
  });
  return {
    marks: [
      ...queues.filter((mark) => !isPod(mark)),
      ...(scene.users
        ? layoutLevelUsers(scene.users, { x: getCenter(users).x, y: users.y }, lang)
        : []),
      ...addFaults({ scene, marks: [...marks, ...outside], cpuHeight, texts }),
      ...layoutBudgets(scene, nodes, texts),
      // A pod that is dragged passes over the nodes.
      ...queues.filter(isPod),
    ],
    cpuHeight,
    doorstepY: doorstep.y,
    pendingPlace,
  };
}

/** The student's handles stand where the scheduler's verdicts would. */
function divideCanvas({ width, height, isNarrow }: LevelCanvas, scene: SchedulerScene) {
  const canvas = area(0, 0, width, height);
  const usersSize = scene.users ? USERS_SIZE : { width: 0, height: 0 };
  const [main, beside] = splitRow(canvas, [{}, isNarrow ? 0 : usersSize.width], {
    gap: GAP.besideQueue,
  });
  const laterHeight = scene.hasUpcomingRow ? QUEUE_HEIGHT[isNarrow ? 'twoLines' : 'oneLine'] : 0;
  const [above, later, space] = splitStack(
    main,
    [isNarrow ? usersSize.height : 0, laterHeight, {}],
    { gap: GAP.aboveQueue },
  );
  const heights = {
    queue: QUEUE_HEIGHT.twoLines,
    arrows: isNarrow ? 8 : 2,
    verdicts: DOORSTEP.height,
  };
  const rows = splitRows(space, heights);
  const [queue, pendingPlace] = splitRow(rows.queue, [
    {},
    scene.isPreempting ? 0 : WAIT_WIDTH[isNarrow ? 'narrow' : 'wide'],
  ]);
  return { rows: { ...rows, queue }, later, pendingPlace, users: isNarrow ? above : beside };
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
