/** The scheduler's board and its whole picture: waiting pods above, and the nodes below. */

import type {
  PicturePod,
  PlacementPicture,
  SchedulerBoard,
  SchedulerReason,
} from '../../../scenario/levels/roles/scheduler';
import { LEAVE_PENDING } from '../../../sim/scheduler/moves';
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
const QUEUE_SHARE = 0.38;
const MAX_QUEUED_WIDTH = 150;
const MIN_QUEUED_HEIGHT = 26;
const WAITING_ROW_HEIGHT = 44;
const DISC_RADIUS = 9;

export function layoutSchedulerBoard(
  input: BoardInput<SchedulerBoard, SchedulerReason, PlacementPicture>,
): Board {
  const { turn, chosen, canvas, lang } = input;
  const texts = schedulerLevelTexts[lang];
  const queue = area(0, 0, canvas.width, Math.round(QUEUE_SHARE * canvas.height));
  const nodesArea = area(0, queue.height + GAP, canvas.width, canvas.height - queue.height - GAP);
  const card = layoutYouCard(
    { title: texts.you, label: texts.youAre, tone: 'scheduler', lang },
    queue,
  );
  const { marks: nodes } = layoutNodeColumns(buildBoardColumns(input, texts), nodesArea, texts);
  const isPlacing = turn.kind === 'schedule';
  const hasLeft = isPlacing && chosen !== null && chosen !== LEAVE_PENDING;
  const queued = layoutQueue(turn.known, queue, hasLeft, texts);
  const draggedKey = getPodKey(turn.known.pod.name);
  return {
    marks: [...card, ...queued.captions, ...nodes, ...queued.pods],
    ...(isPlacing && chosen === null && { draggedKey }),
  };
}

function buildBoardColumns(
  { turn, chosen, picture }: BoardInput<SchedulerBoard, SchedulerReason, PlacementPicture>,
  texts: SchedulerLevelTexts,
): NodeColumn[] {
  const { nodes, pods, pod: next, victims } = turn.known;
  const isPlacing = turn.kind === 'schedule';
  const toBlock = (pod: PicturePod): PodBlock => {
    const block = toPodBlock(pod, texts);
    if (isPlacing) return block;
    if (victims.includes(pod.name) || pod.name === chosen)
      return { ...block, state: 'terminating', notes: [texts.victim] };
    const action = texts.evict(pod.name).replaceAll('`', '');
    return { ...block, entity: toMoveId(pod.name), label: `${action}. ${block.label}` };
  };
  return nodes.map((known): NodeColumn => {
    const { name } = known;
    const usedPercent = picture.nodes.find((node) => node.name === name)?.usedPercent;
    const arriving = isPlacing && chosen === name ? [next] : [];
    return {
      node: usedPercent === undefined ? known : { ...known, usedPercent },
      pods: [...pods.filter((pod) => pod.node === name), ...arriving].map(toBlock),
      ...(isPlacing && { move: { entity: toMoveId(name), label: texts.bindTo(next.name, name) } }),
    };
  });
}

/** The queue is lower than a node, so it has a smaller scale of its own. */
function layoutQueue(
  { pod, upcoming, nodes }: SchedulerBoard,
  card: Area,
  hasLeft: boolean,
  texts: SchedulerLevelTexts,
): { readonly pods: Mark[]; readonly captions: Mark[] } {
  const announced = upcoming.map(
    (it): PodBlock => ({ ...it, state: 'pending', label: texts.announced(it.name), notes: [] }),
  );
  const blocks = [toPodBlock(pod, texts), ...announced];
  const gap = card.width < 500 ? 5 : GAP;
  const top = card.y + YOU_CARD_HEADER + CAPTION_HEIGHT + 4;
  const maxHeight = card.y + card.height - 10 - top;
  const cpuHeight = maxHeight / (Math.max(...nodes.map(({ milliCpu }) => milliCpu)) / 1_000);
  const width = Math.min(MAX_QUEUED_WIDTH, (card.width - 20 + gap) / blocks.length - gap);
  const getX = (i: number) => card.x + 10 + i * (width + gap);
  const pods = blocks.map((block, i) => {
    const textHeight = MIN_QUEUED_HEIGHT + 15 * (block.notes.length + (width < 110 ? 1 : 0)) - 6;
    const height = Math.max(MIN_QUEUED_HEIGHT, textHeight, (block.milliCpu / 1_000) * cpuHeight);
    const bounds = area(getX(i), top, width, Math.min(maxHeight, height));
    const mark = createPodBlockMark(block, bounds);
    // The pod in the student's hand is filled, as the one thing to pick up.
    if (i === 0) return { ...mark, body: { ...mark.body, fill: 'tint' } as const };
    return { ...mark, className: `${mark.className} receded` };
  });
  const captions = [texts.next, texts.later].slice(0, blocks.length).map((text, i) => {
    const at = { x: getX(i) + 2, y: top - CAPTION_HEIGHT / 2 };
    return createLabelMark({ id: `queue/${i}`, text, style: 'quiet' }, at);
  });
  return { pods: hasLeft ? pods.slice(1) : pods, captions };
}

export function layoutSchedulerPicture({
  picture,
  turns,
  differingMove,
  canvas,
  lang,
}: PictureInput<SchedulerBoard, SchedulerReason, PlacementPicture>): Mark[] {
  const texts = schedulerLevelTexts[lang];
  const isOutside = (pod: PicturePod) => pod.node === '' || pod.phase === 'Failed';
  const columns = picture.nodes.map((node): NodeColumn => {
    const pods = picture.pods.filter((pod) => pod.node === node.name && !isOutside(pod));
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
    ...layoutWaiting(picture.pods.filter(isOutside), waitingRow, texts),
  ];

  const turn = turns[differingMove ?? -1];
  const pod = turn && marks.find(({ key }) => key === getPodKey(turn.known.pod.name));
  if (pod === undefined || differingMove === null) return marks;
  const disc = { id: 'differs', label: texts.differsHere, number: differingMove + 1 };
  const corner = { x: pod.x + pod.width - 6, y: Math.max(DISC_RADIUS, pod.y) };
  return [...marks, createStepMark({ ...disc, tone: 'scheduler', state: 'done' }, corner, 10)];
}

/** The pods that have no place: those that are Pending, and those that a kubelet rejected. */
function layoutWaiting(pods: readonly PicturePod[], row: Area, texts: SchedulerLevelTexts): Mark[] {
  const [first] = pods;
  if (first === undefined) {
    const at = { x: row.x + 2, y: row.y + row.height / 2 };
    return [createLabelMark({ id: 'none', text: texts.nothingPending, style: 'quiet' }, at)];
  }
  const width = Math.min(120, row.width / (pods.length + 1) - 6);
  const marks = pods.map((pod, i) =>
    createPodBlockMark(
      toPodBlock(pod, texts),
      area(row.x + i * (width + 6), 3, width, row.height - 6),
    ),
  );
  const shown = pods.find(({ phase }) => phase === 'Failed') ?? first;
  // Of `0/3 nodes are available: 3 Insufficient cpu. …`, the reasons are what matters here.
  const reasons = /available: (.*?)\.(?: |$)/.exec(shown.message)?.[1];
  const text =
    shown.phase === 'Failed'
      ? texts.rejectedBy(shown.node, shown.printedStatus)
      : ['Pending', reasons ?? []].flat().join(': ');
  const left = row.x + pods.length * (width + 6) + 4;
  const isBad = shown.phase === 'Failed' || reasons !== undefined;
  const note = createNoteMark(
    { id: `why/${text}`, paragraphs: [[text, isBad ? 'no' : 'quiet']] },
    area(left, row.y, row.width - left, row.height + 4),
  );
  return [...marks, { ...note, y: row.y + (row.height - note.height) / 2 }];
}
