/**
 * Lays out the level (a game) in which the student plays the cloud node lifecycle controller. The
 * board, shown during a decision, has only the controller's inputs. The picture, shown afterwards,
 * has the cloud's actual machines and their Node objects.
 */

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
/** The height reserved for a frame's title. */
const FRAME_HEADER = 36;
/** The padding below the content of a frame. */
const FRAME_PADDING = 12;
const BOARD_FONT_SIZE = { narrow: 12, wide: 15 };
const CLOUD_HEIGHT = { narrow: 84, wide: 130 };
const MACHINE_WIDTH = 140;
/** The gap between the cloud and the student's card. The arrow ends `tip` pixels above the card. */
const ARROW_GAP = { narrow: 18, wide: 34, tip: 2 };
const CARD_TOP_PADDING = { narrow: 8, wide: 20 };
const NODE_HEIGHT = { narrow: 82, wide: 110 };
const NODE_FONT_SIZE = { narrow: 12, wide: 14 };
/** On a wide canvas, the Node is this much wider than half the row, and the reply is narrower. */
const NODE_EXTRA_WIDTH = 30;
/**
 * Places the provider's reply on a narrow canvas. `top` is its offset from the top of the Node, and
 * `topAndMargin` is that offset plus the margin below the reply.
 */
const NARROW_REPLY = { top: 90, topAndMargin: 98 };
const REPLY = { padding: 10, top: 28, fontSize: 12, largeScale: 1.5, lineHeight: 1.3 };
const PICTURE_FONT_SIZE = { narrow: 11, wide: 15 };
/** Sizes of the picture's two frames: one around the machines, and one around the Nodes. */
const FRAME = { maxHeight: 170, heightShare: 0.43, gap: 36, narrowColumnGap: 6 };
/** The vertical position of a machine's state label, as a fraction of the machine's height. */
const STATE_Y_SHARE = 0.62;
const STATUS_BOX = { inset: 4, fromBottom: 30, height: 24 };

type Machine = CloudPicture['machines'][number];

/**
 * Draws the machine as an outline, because the controller cannot see its state. Below it, the
 * student's card shows the Node object and the cloud provider's reply.
 */
export function layoutCloudBoard(board: CloudBoard, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { width, height, isNarrow } = canvas;
  const { name, reply } = board;
  const fontSize = isNarrow ? BOARD_FONT_SIZE.narrow : BOARD_FONT_SIZE.wide;
  const cloud = area(0, 0, width, isNarrow ? CLOUD_HEIGHT.narrow : CLOUD_HEIGHT.wide);
  const machine = area(
    width / 2 - MACHINE_WIDTH / 2,
    FRAME_HEADER,
    MACHINE_WIDTH,
    cloud.height - (FRAME_HEADER + FRAME_PADDING),
  );
  const cardTop = cloud.height + (isNarrow ? ARROW_GAP.narrow : ARROW_GAP.wide);
  const route = [cloud.height, cardTop - ARROW_GAP.tip].map((y) => ({ x: width / 2, y }));

  // The reply is beside the Node, or below it on a narrow canvas.
  const top =
    cardTop + YOU_CARD_HEADER + (isNarrow ? CARD_TOP_PADDING.narrow : CARD_TOP_PADDING.wide);
  const half = (width - 3 * PADDING) / 2;
  const nodeArea = area(
    PADDING,
    top,
    isNarrow ? width - 2 * PADDING : half + NODE_EXTRA_WIDTH,
    isNarrow ? NODE_HEIGHT.narrow : NODE_HEIGHT.wide,
  );
  const replyArea = isNarrow
    ? area(
        PADDING,
        top + NARROW_REPLY.top,
        nodeArea.width,
        height - top - NARROW_REPLY.topAndMargin,
      )
    : area(2 * PADDING + nodeArea.width, top, half - NODE_EXTRA_WIDTH, nodeArea.height);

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
      isNarrow ? NODE_FONT_SIZE.narrow : NODE_FONT_SIZE.wide,
    ),
    ...layoutReply(board, replyArea, fontSize, lang),
  ];
}

/**
 * Returns the text, font size and style of the provider's reply. `true` or `false` gets a large
 * font. An error message is long, so it gets a small font and is wrapped by the caller.
 */
function describeReply({ reply }: CloudBoard, fontSize: number, lang: Lang) {
  if (reply === null)
    return { text: controllerLevelTexts[lang].notAsked, size: REPLY.fontSize, style: 'quiet' };
  if (reply.error !== '') return { text: reply.error, size: REPLY.fontSize, style: 'mono no' };
  return { text: String(reply.body), size: REPLY.largeScale * fontSize, style: 'mono strong' };
}

function layoutReply(board: CloudBoard, bounds: Area, fontSize: number, lang: Lang): Mark[] {
  const { text, size, style } = describeReply(board, fontSize, lang);
  const textWidth = bounds.width - 2 * REPLY.padding;
  const lines = wrapText(text, size, textWidth, style).slice(0, MAX_REPLY_LINES);
  const title = `InstanceExists(${board.name})`;
  return [
    createFrameMark({ id: 'answer', label: text, title, kind: 'outside' }, bounds),
    ...lines.map((line, i) => {
      const at = {
        x: bounds.x + REPLY.padding,
        y: bounds.y + REPLY.top + (i + 0.5) * REPLY.lineHeight * size,
      };
      return createLabelMark({ id: `said/${i}`, text: line, style }, at, size, textWidth);
    }),
  ];
}

/** Whether the Node object was deleted although its machine was not. */
function hasLostNode({ state, node }: Machine): boolean {
  return node === 'missing' && state !== 'deleted';
}

/** Returns the state of the line between a machine and its Node, which represents heartbeats. */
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

/** Draws a row of the cloud's machines, with each machine's Node object below it. */
export function layoutCloudPicture(picture: CloudPicture, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { width, height, isNarrow } = canvas;
  const gap = isNarrow ? FRAME.narrowColumnGap : PADDING;
  const fontSize = isNarrow ? PICTURE_FONT_SIZE.narrow : PICTURE_FONT_SIZE.wide;
  const rowHeight = Math.min(FRAME.maxHeight, FRAME.heightShare * height);
  const contentHeight = rowHeight - (FRAME_HEADER + FRAME_PADDING);
  const lowerTop = rowHeight + FRAME.gap;
  const columnWidth = (width - gap) / Math.max(1, picture.machines.length) - gap;
  const columns = picture.machines.flatMap((machine, i) => {
    const { name, state, node } = machine;
    const x = gap + i * (columnWidth + gap);
    const machineArea = area(x, FRAME_HEADER, columnWidth, contentHeight);
    const sheet = area(x, lowerTop + FRAME_HEADER, columnWidth, contentHeight);
    const stateText = texts.machineStates[state];
    const route = [rowHeight - FRAME_PADDING, lowerTop].map((y) => ({ x: x + columnWidth / 2, y }));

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
        { x: x + columnWidth / 2, y: machineArea.y + STATE_Y_SHARE * machineArea.height },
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
        area(
          x + STATUS_BOX.inset,
          sheet.y + sheet.height - STATUS_BOX.fromBottom,
          columnWidth - 2 * STATUS_BOX.inset,
          STATUS_BOX.height,
        ),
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
