/**
 * The levels in which the student is kube-scheduler: what it knows (the board), and the real
 * cluster (the picture). Both have the waiting pods above, and the nodes below.
 */

import type {
  PicturePod,
  PlacementPicture,
  SchedulerBoard,
  SchedulerReason,
} from '../../../scenario/levels/roles/scheduler';
import { MILLI_CPU_PER_CPU } from '../../../sim/kube/quantity';
import { LEAVE_PENDING } from '../../../sim/scheduler/moves';
import { stripBackticks } from '../../../store/diagnosis';
import { type Area, area } from '../../../viz/geometry';
import { createLabelMark } from '../../../viz/kit/label';
import { createNoteMark } from '../../../viz/kit/note';
import { createStepMark } from '../../../viz/kit/step';
import type { Mark } from '../../../viz/marks';
import { type Board, type BoardInput, type PictureInput, toMoveId } from '../roleView';
import { layoutYouCard, YOU_CARD_HEADER } from '../youCard';
import { layoutNodeColumns, type NodeColumn } from './layoutNodeColumns';
import { createPodBlockMark, getPodKey, type PodBlock, toPodBlock } from './podBlock';
import { type SchedulerLevelTexts, schedulerLevelTexts } from './schedulerTexts';

const GAP = 12;
const CAPTION_HEIGHT = 20;
/** Of the board's height. */
const QUEUE_SHARE = 0.38;
const MAX_QUEUED_WIDTH = 150;
const MIN_QUEUED_HEIGHT = 26;
const WAITING_ROW_HEIGHT = 44;
const DISC_RADIUS = 9;
const NOTE_HEIGHT = 15;
/** In a narrower pod, the CPU request takes a line of its own. */
const MIN_WIDTH_FOR_INLINE_CPU = 110;
/**
 * Captures `3 Insufficient cpu` of the scheduler's `0/3 nodes are available: 3 Insufficient cpu.`
 */
const UNAVAILABILITY_REASONS = /available: (.*?)\.(?: |$)/;
/** Below `minWideWidth`, the pods in the queue are only `narrowGap` apart. */
const QUEUE = { padding: 10, minWideWidth: 500, narrowGap: 5, gapBelowCaption: 4 };
/** The notes may use this much of a queued pod's padding. */
const NOTE_OVERLAP = 6;
const TEXT_INDENT = 2;
const WAITING_POD = { maxWidth: 120, gap: 6, noteGap: 4, noteExtraHeight: 4 };
const DISC = { inset: 6, fontSize: 10 };

export function layoutSchedulerBoard(
  input: BoardInput<SchedulerBoard, SchedulerReason, PlacementPicture>,
): Board {
  const { turn, chosen, canvas, lang } = input;
  const texts = schedulerLevelTexts[lang];
  const queue = area(0, 0, canvas.width, Math.round(QUEUE_SHARE * canvas.height));
  const nodesArea = area(0, queue.height + GAP, canvas.width, canvas.height - queue.height - GAP);
  const card = layoutYouCard(
    { title: texts.you, label: texts.youLabel, tone: 'scheduler', lang },
    queue,
  );
  const { marks: nodes } = layoutNodeColumns(buildBoardColumns(input, texts), nodesArea, texts);
  const isPlacing = turn.kind === 'schedule';
  const hasPodLeftQueue = isPlacing && chosen !== null && chosen !== LEAVE_PENDING;
  const queued = layoutQueue(turn.known, queue, hasPodLeftQueue, texts);
  const draggedKey = getPodKey(turn.known.pod.name);
  return {
    marks: [...card, ...queued.captions, ...nodes, ...queued.pods],
    ...(isPlacing && chosen === null && { draggedKey }),
  };
}

/** While a pod is placed, the nodes are the options. During preemption, the pods on them are. */
function buildBoardColumns(
  { turn, chosen, picture }: BoardInput<SchedulerBoard, SchedulerReason, PlacementPicture>,
  texts: SchedulerLevelTexts,
): NodeColumn[] {
  const { nodes, pods, pod: nextPod, victims } = turn.known;
  const isPlacing = turn.kind === 'schedule';
  const toBlock = (pod: PicturePod): PodBlock => {
    const block = toPodBlock(pod, texts);
    if (isPlacing) return block;
    if (victims.includes(pod.name) || pod.name === chosen)
      return { ...block, state: 'terminating', notes: [texts.victim] };
    const action = stripBackticks(texts.evict(pod.name));
    return { ...block, entity: toMoveId(pod.name), label: `${action}. ${block.label}` };
  };
  return nodes.map((known): NodeColumn => {
    const { name } = known;
    const usedPercent = picture.nodes.find((node) => node.name === name)?.usedPercent;
    const arriving = isPlacing && chosen === name ? [nextPod] : [];
    return {
      node: usedPercent === undefined ? known : { ...known, usedPercent },
      pods: [...pods.filter((pod) => pod.node === name), ...arriving].map(toBlock),
      ...(isPlacing && {
        move: { entity: toMoveId(name), label: texts.bindTo(nextPod.name, name) },
      }),
    };
  });
}

/**
 * The pod to place, and those that arrive later. The queue is not as tall as a node, so its pods
 * are scaled down.
 */
function layoutQueue(
  { pod, upcoming, nodes }: SchedulerBoard,
  card: Area,
  hasPodLeftQueue: boolean,
  texts: SchedulerLevelTexts,
): { readonly pods: Mark[]; readonly captions: Mark[] } {
  const announced = upcoming.map(
    ({ name, milliCpu }): PodBlock => ({
      name,
      milliCpu,
      state: 'pending',
      label: texts.announced(name),
      notes: [],
    }),
  );
  const blocks = [toPodBlock(pod, texts), ...announced];
  const gap = card.width < QUEUE.minWideWidth ? QUEUE.narrowGap : GAP;
  const top = card.y + YOU_CARD_HEADER + CAPTION_HEIGHT + QUEUE.gapBelowCaption;
  const maxHeight = card.y + card.height - QUEUE.padding - top;
  const cpuHeight =
    maxHeight / (Math.max(...nodes.map(({ milliCpu }) => milliCpu)) / MILLI_CPU_PER_CPU);
  const width = Math.min(
    MAX_QUEUED_WIDTH,
    (card.width - 2 * QUEUE.padding + gap) / blocks.length - gap,
  );
  const getX = (i: number) => card.x + QUEUE.padding + i * (width + gap);
  const pods = blocks.map((block, i) => {
    const noteCount = block.notes.length + (width < MIN_WIDTH_FOR_INLINE_CPU ? 1 : 0);
    const textHeight = MIN_QUEUED_HEIGHT + NOTE_HEIGHT * noteCount - NOTE_OVERLAP;
    const height = Math.max(
      MIN_QUEUED_HEIGHT,
      textHeight,
      (block.milliCpu / MILLI_CPU_PER_CPU) * cpuHeight,
    );
    const bounds = area(getX(i), top, width, Math.min(maxHeight, height));
    const mark = createPodBlockMark(block, bounds);
    // The first pod is filled, because it is the one to drag.
    if (i === 0) return { ...mark, body: { ...mark.body, fill: 'tint' } as const };
    return { ...mark, className: `${mark.className} receded` };
  });
  const captions = [texts.next, texts.later].slice(0, blocks.length).map((text, i) => {
    const at = { x: getX(i) + TEXT_INDENT, y: top - CAPTION_HEIGHT / 2 };
    return createLabelMark({ id: `queue/${i}`, text, style: 'quiet' }, at);
  });
  return { pods: hasPodLeftQueue ? pods.slice(1) : pods, captions };
}

export function layoutSchedulerPicture({
  picture,
  turns,
  differingMove,
  canvas,
  lang,
}: PictureInput<SchedulerBoard, SchedulerReason, PlacementPicture>): Mark[] {
  const texts = schedulerLevelTexts[lang];
  const hasNoNode = (pod: PicturePod) => pod.node === '' || pod.phase === 'Failed';
  const columns = picture.nodes.map((node): NodeColumn => {
    const pods = picture.pods.filter((pod) => pod.node === node.name && !hasNoNode(pod));
    const blocks = pods.map((pod) => toPodBlock(pod, texts));
    // The API server learns of a power failure only later, but the picture shows what is so.
    const stopped = blocks.map((block): PodBlock => ({ ...block, state: 'failing' }));
    return { node, pods: node.isOff ? stopped : blocks };
  });
  const top = WAITING_ROW_HEIGHT + GAP;
  const nodes = layoutNodeColumns(columns, area(0, top, canvas.width, canvas.height - top), texts);
  const waitingRow = area(0, 0, canvas.width, WAITING_ROW_HEIGHT);
  const marks = [
    ...nodes.marks,
    ...layoutWaiting(picture.pods.filter(hasNoNode), waitingRow, texts),
  ];

  if (differingMove === null) return marks;
  // A numbered disc marks the pod of the first move that differs.
  const turn = turns[differingMove];
  const pod = turn && marks.find(({ key }) => key === getPodKey(turn.known.pod.name));
  if (pod === undefined) return marks;
  const disc = { id: 'differs', label: texts.differsHere, number: differingMove + 1 };
  const corner = { x: pod.x + pod.width - DISC.inset, y: Math.max(DISC_RADIUS, pod.y) };
  return [
    ...marks,
    createStepMark({ ...disc, tone: 'scheduler', state: 'done' }, corner, DISC.fontSize),
  ];
}

/** `isBad` is false for a pod that the scheduler has not tried yet. */
function explainWaiting(pod: PicturePod, texts: SchedulerLevelTexts) {
  if (pod.phase === 'Failed')
    return { text: texts.rejectedBy(pod.node, pod.printedStatus), isBad: true };
  const reasons = UNAVAILABILITY_REASONS.exec(pod.message)?.[1];
  if (reasons === undefined) return { text: 'Pending', isBad: false };
  return { text: `Pending: ${reasons}`, isBad: true };
}

/** The pods that have no place: those that are Pending, and those that a kubelet rejected. */
function layoutWaiting(pods: readonly PicturePod[], row: Area, texts: SchedulerLevelTexts): Mark[] {
  const [first] = pods;
  if (first === undefined) {
    const at = { x: row.x + TEXT_INDENT, y: row.y + row.height / 2 };
    return [createLabelMark({ id: 'none', text: texts.nothingPending, style: 'quiet' }, at)];
  }
  const width = Math.min(WAITING_POD.maxWidth, row.width / (pods.length + 1) - WAITING_POD.gap);
  const marks = pods.map((pod, i) =>
    createPodBlockMark(
      toPodBlock(pod, texts),
      area(
        row.x + i * (width + WAITING_POD.gap),
        WAITING_POD.gap / 2,
        width,
        row.height - WAITING_POD.gap,
      ),
    ),
  );
  const explainedPod = pods.find(({ phase }) => phase === 'Failed') ?? first;
  const { text, isBad } = explainWaiting(explainedPod, texts);
  const left = row.x + pods.length * (width + WAITING_POD.gap) + WAITING_POD.noteGap;
  const note = createNoteMark(
    { id: `why/${text}`, paragraphs: [[text, isBad ? 'no' : 'quiet']] },
    area(left, row.y, row.width - left, row.height + WAITING_POD.noteExtraHeight),
  );
  return [...marks, { ...note, y: row.y + (row.height - note.height) / 2 }];
}
