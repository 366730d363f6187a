/** The board and the picture of the cloud's node lifecycle controller. */

import type { Lang } from '../../../i18n/text';
import type { CloudBoard, CloudPicture } from '../../../scenario/levels/roles/controller';
import { area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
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

export function layoutCloudBoard(board: CloudBoard, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { width, height, isNarrow } = canvas;
  const { name, reply } = board;
  const fontSize = isNarrow ? 12 : 15;
  const cloud = area(0, 0, width, isNarrow ? 84 : 130);
  const cardTop = cloud.height + (isNarrow ? 18 : 34);
  const top = cardTop + YOU_CARD_HEADER + (isNarrow ? 8 : 20);
  const half = (width - 3 * PADDING) / 2;
  const sheet = area(PADDING, top, isNarrow ? width - 2 * PADDING : half + 30, isNarrow ? 82 : 110);
  const answer = isNarrow
    ? area(PADDING, top + 90, sheet.width, height - top - 98)
    : area(2 * PADDING + sheet.width, top, half - 30, sheet.height);
  const said = reply === null ? texts.notAsked : reply.error || String(reply.body);
  const saidSize = reply?.error === '' ? 1.5 * fontSize : 12;
  const saidStyle = reply === null ? 'quiet' : reply.error === '' ? 'mono strong' : 'mono no';
  const route = [cloud.height, cardTop - 2].map((y) => ({ x: width / 2, y }));
  const machine = area(width / 2 - 70, 36, 140, cloud.height - 48);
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
      sheet,
      isNarrow ? 12 : 14,
    ),
    createFrameMark(
      { id: 'answer', label: said, title: `InstanceExists(${name})`, kind: 'outside' },
      answer,
    ),
    ...wrapText(said, saidSize, answer.width - 20, saidStyle)
      .slice(0, 3)
      .map((text, i) =>
        createLabelMark(
          { id: `said/${i}`, text, style: saidStyle },
          { x: answer.x + 10, y: answer.y + 28 + (i + 0.5) * 1.3 * saidSize },
          saidSize,
          answer.width - 20,
        ),
      ),
  ];
}

/** Each machine above its Node. */
export function layoutCloudPicture(picture: CloudPicture, canvas: LevelCanvas, lang: Lang): Mark[] {
  const texts = controllerLevelTexts[lang];
  const { width, height, isNarrow } = canvas;
  const [gap, fontSize] = isNarrow ? [6, 11] : [PADDING, 15];
  const rowHeight = Math.min(170, 0.43 * height);
  const lowerTop = rowHeight + 36;
  const columnWidth = (width - gap) / Math.max(1, picture.machines.length) - gap;
  const columns = picture.machines.flatMap(({ name, state, node }, i) => {
    const x = gap + i * (columnWidth + gap);
    const machine = area(x, 36, columnWidth, rowHeight - 48);
    const sheet = area(x, lowerTop + 36, columnWidth, rowHeight - 48);
    const isGone = state === 'deleted';
    const isLost = node === 'missing' && !isGone;
    const stateText = texts.machineStates[state];
    const route = [rowHeight - 12, lowerTop].map((y) => ({ x: x + columnWidth / 2, y }));
    const linkState =
      state !== 'running' || isLost ? 'unused' : node === 'Ready' ? 'healthy' : 'cut';
    const nodeText = node === 'missing' ? texts.machineStates.deleted : node;
    return [
      createLinkMark({ id: `link/${name}`, route, state: linkState }),
      createNodeMark(
        { id: `machine/${name}`, label: `${name}: ${stateText}`, name, isOutline: isGone },
        machine,
        fontSize,
      ),
      createLabelMark(
        {
          id: `state/${name}`,
          text: stateText,
          style: state === 'running' ? 'middle strong' : 'middle quiet',
        },
        { x: x + columnWidth / 2, y: machine.y + 0.62 * machine.height },
        fontSize,
      ),
      createStoredObjectMark(
        {
          id: `node/${name}`,
          label: `Node ${name}: ${nodeText}`,
          kind: 'Node',
          name,
          state: node === 'missing' ? 'missing' : 'stored',
          ...(isLost && { tone: 'fail' }),
        },
        sheet,
        fontSize,
      ),
      createBoxMark(
        {
          id: `status/${name}`,
          text: nodeText,
          variant: isLost ? 'solid' : node === 'missing' ? 'empty' : 'tinted',
          tone: isLost ? 'fail' : NODE_TONES[node],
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
