/** The board and the picture of the cloud's node lifecycle controller. */

import type { Lang } from '../../../i18n/text';
import type { CloudBoard, CloudPicture } from '../../../scenario/levels/roles/controller';
import { type Area, area } from '../../../viz/geometry';
import { type BoxItem, createBoxMark } from '../../../viz/kit/box';
import { createFrameMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark, createLinkMark } from '../../../viz/kit/link';
import { createNodeMark } from '../../../viz/kit/node';
import { createStoredObjectMark } from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import { wrapText } from '../../../viz/text';
import type { LevelCanvas } from '../roleView';
import { layoutYouCard, YOU_CARD_HEADER } from '../youCard';
import { controllerLevelTexts } from './controllerTexts';

const TONE = 'cloud-controller-manager';
const PADDING = 14;
const NODE_TONES = { Ready: 'kubelet', NotReady: 'stale', missing: 'muted' } as const;

const MAX_REPLY_LINES = 3;
/** The room for a frame's title. */
const FRAME_HEADER = 36;

type Machine = CloudPicture['machines'][number];

/** The hidden machine above the student's card, which has the Node and the provider's reply. */
export function layoutCloudBoard(board: CloudBoard, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { width, height, isNarrow } = canvas;
  const { name, reply } = board;
  const fontSize = isNarrow ? 12 : 15;
  const cloud = area(0, 0, width, isNarrow ? 84 : 130);
  const machine = area(width / 2 - 70, FRAME_HEADER, 140, cloud.height - 48);
  const cardTop = cloud.height + (isNarrow ? 18 : 34);
  const route = [cloud.height, cardTop - 2].map((y) => ({ x: width / 2, y }));

  // The reply is beside the Node, or below it on a narrow canvas.
  const top = cardTop + YOU_CARD_HEADER + (isNarrow ? 8 : 20);
  const half = (width - 3 * PADDING) / 2;
  const nodeArea = area(
    PADDING,
    top,
    isNarrow ? width - 2 * PADDING : half + 30,
    isNarrow ? 82 : 110,
  );
  const replyArea = isNarrow
    ? area(PADDING, top + 90, nodeArea.width, height - top - 98)
    : area(2 * PADDING + nodeArea.width, top, half - 30, nodeArea.height);

  const you = { title: texts.you('cloud-controller-manager'), label: texts.youSeeNode, lang };
  const lines = [`Ready: ${board.status}`, board.message];
  return [
    createFrameMark({ id: 'cloud', title: texts.cloud, note: texts.unseen, kind: 'group' }, cloud),
    createNodeMark(
      { id: 'machine', label: texts.unseen, name: `${name} ?`, isOutline: true },
      machine,
      fontSize,
    ),
    ...(reply ? [createArrowMark({ id: 'reply', route, tone: TONE, weight: 'strong' })] : []),
    ...layoutYouCard({ ...you, tone: TONE }, area(0, cardTop, width, height - cardTop)),
    createStoredObjectMark(
      { id: 'node', label: lines.join('. '), kind: 'Node', name, lines, state: 'failed' },
      nodeArea,
      isNarrow ? 12 : 14,
    ),
    ...layoutReply(board, replyArea, fontSize, lang),
  ];
}

/** `true` or `false` is large. An error is long, and wraps. */
function describeReply({ reply }: CloudBoard, fontSize: number, lang: Lang) {
  if (reply === null)
    return { text: controllerLevelTexts[lang].notAsked, size: 12, style: 'quiet' };
  if (reply.error !== '') return { text: reply.error, size: 12, style: 'mono no' };
  return { text: String(reply.body), size: 1.5 * fontSize, style: 'mono strong' };
}

function layoutReply(board: CloudBoard, bounds: Area, fontSize: number, lang: Lang): Mark[] {
  const { text, size, style } = describeReply(board, fontSize, lang);
  const textWidth = bounds.width - 20;
  const lines = wrapText(text, size, textWidth, style).slice(0, MAX_REPLY_LINES);
  const title = `InstanceExists(${board.name})`;
  return [
    createFrameMark({ id: 'answer', label: text, title, kind: 'outside' }, bounds),
    ...lines.map((line, i) => {
      const at = { x: bounds.x + 10, y: bounds.y + 28 + (i + 0.5) * 1.3 * size };
      return createLabelMark({ id: `said/${i}`, text: line, style }, at, size, textWidth);
    }),
  ];
}

/** The Node was deleted, although its machine exists. */
function hasLostNode({ state, node }: Machine): boolean {
  return node === 'missing' && state !== 'deleted';
}

/** The link stands for the machine's heartbeats. */
function getLinkState(machine: Machine) {
  if (machine.state !== 'running' || hasLostNode(machine)) return 'unused';
  return machine.node === 'Ready' ? 'healthy' : 'cut';
}

function getStatusLook(machine: Machine): Pick<BoxItem, 'variant' | 'tone'> {
  if (hasLostNode(machine)) return { variant: 'solid', tone: 'fail' };
  return {
    variant: machine.node === 'missing' ? 'empty' : 'tinted',
    tone: NODE_TONES[machine.node],
  };
}

/** Each machine above its Node. */
export function layoutCloudPicture(picture: CloudPicture, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { width, height, isNarrow } = canvas;
  const gap = isNarrow ? 6 : PADDING;
  const fontSize = isNarrow ? 11 : 15;
  const rowHeight = Math.min(170, 0.43 * height);
  const lowerTop = rowHeight + 36;
  const columnWidth = (width - gap) / Math.max(1, picture.machines.length) - gap;
  const columns = picture.machines.flatMap((machine, i) => {
    const { name, state, node } = machine;
    const x = gap + i * (columnWidth + gap);
    const machineArea = area(x, FRAME_HEADER, columnWidth, rowHeight - 48);
    const sheet = area(x, lowerTop + FRAME_HEADER, columnWidth, rowHeight - 48);
    const stateText = texts.machineStates[state];
    const route = [rowHeight - 12, lowerTop].map((y) => ({ x: x + columnWidth / 2, y }));

    const nodeText = node === 'missing' ? texts.machineStates.deleted : node;
    return [
      createLinkMark({ id: `link/${name}`, route, state: getLinkState(machine) }),
      createNodeMark(
        {
          id: `machine/${name}`,
          label: `${name}: ${stateText}`,
          name,
          isOutline: state === 'deleted',
        },
        machineArea,
        fontSize,
      ),
      createLabelMark(
        {
          id: `state/${name}`,
          text: stateText,
          style: state === 'running' ? 'middle strong' : 'middle quiet',
        },
        { x: x + columnWidth / 2, y: machineArea.y + 0.62 * machineArea.height },
        fontSize,
      ),
      createStoredObjectMark(
        {
          id: `node/${name}`,
          label: `Node ${name}: ${nodeText}`,
          kind: 'Node',
          name,
          state: node === 'missing' ? 'missing' : 'stored',
          ...(hasLostNode(machine) && { tone: 'fail' }),
        },
        sheet,
        fontSize,
      ),
      createBoxMark(
        {
          id: `status/${name}`,
          text: nodeText,
          ...getStatusLook(machine),
        },
        area(x + 4, sheet.y + sheet.height - 30, columnWidth - 8, 24),
        fontSize - 1,
      ),
    ];
  });
  return [
    createFrameMark(
      { id: 'cloud', title: texts.machines, kind: 'group' },
      area(0, 0, width, rowHeight),
    ),
    createFrameMark(
      { id: 'nodes', title: texts.nodes, kind: 'group' },
      area(0, lowerTop, width, rowHeight),
    ),
    ...columns,
  ];
}
