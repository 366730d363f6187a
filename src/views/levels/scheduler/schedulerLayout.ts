/**
 * Lays out the levels (games) in which the student plays kube-scheduler. The board, shown during a
 * decision, has the scheduler's view of the cluster. The picture, shown afterwards, has the
 * cluster's actual state. Both show the waiting pods above the nodes.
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
/** The fraction of the board's height that the scheduling queue takes. */
const QUEUE_SHARE = 0.38;
const MAX_QUEUED_WIDTH = 150;
const MIN_QUEUED_HEIGHT = 26;
const WAITING_ROW_HEIGHT = 44;
const DISC_RADIUS = 9;
const NOTE_HEIGHT = 15;
/** In a pod's block narrower than this, the CPU request needs a separate line. */
const MIN_WIDTH_FOR_INLINE_CPU = 110;
/**
 * Captures `3 Insufficient cpu` of the scheduler's `0/3 nodes are available: 3 Insufficient cpu.`
 */
const UNAVAILABILITY_REASONS = /available: (.*?)\.(?: |$)/;
/** In a queue narrower than `minWideWidth`, the pods are only `narrowGap` pixels apart. */
const QUEUE = { padding: 10, minWideWidth: 500, narrowGap: 5, gapBelowCaption: 4 };
/** The lines of text below a queued pod's name may extend this far into the block's padding. */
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

/**
 * Builds the board's node columns and makes the student's options clickable: the nodes when a pod
 * is being scheduled, and the pods on the nodes during preemption.
 */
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
  return nodes.map((knownNode): NodeColumn => {
    const { name } = knownNode;
    const usedPercent = picture.nodes.find((node) => node.name === name)?.usedPercent;
    const arriving = isPlacing && chosen === name ? [nextPod] : [];
    return {
      node: usedPercent === undefined ? knownNode : { ...knownNode, usedPercent },
      pods: [...pods.filter((pod) => pod.node === name), ...arriving].map(toBlock),
      ...(isPlacing && {
        move: { entity: toMoveId(name), label: texts.bindTo(nextPod.name, name) },
      }),
    };
  });
}

/**
 * Draws the scheduling queue: the pod to schedule now, and the pods that will arrive later. The
 * queue is shorter than a node's column, so its pods are drawn at a smaller scale.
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
    // Only the first pod gets a tinted fill, because it is the pod that the student drags.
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
    // Draw the pods of a powered-off node as failing right away, although their status in the API
    // changes only later.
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
  // Put a numbered disc on the pod that the student and kube-scheduler first decided differently.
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

/**
 * Returns the reason why `pod` is not running on a node. `isBad`, which shows the text in red, is
 * false for a pod that the scheduler has not tried yet.
 */
function explainWaiting(pod: PicturePod, texts: SchedulerLevelTexts) {
  if (pod.phase === 'Failed')
    return { text: texts.rejectedBy(pod.node, pod.printedStatus), isBad: true };
  const reasons = UNAVAILABILITY_REASONS.exec(pod.message)?.[1];
  if (reasons === undefined) return { text: 'Pending', isBad: false };
  return { text: `Pending: ${reasons}`, isBad: true };
}

/** Draws the row of unscheduled and kubelet-rejected pods, with the reason for one of them. */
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
