/**
 * Draws a CAP or PACELC trade-off in the replicated databases' figure as a small tree (fork): a
 * heading with two branches, of which the chosen one is filled.
 */

import { type Area, getCenter } from '../../../viz/geometry';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { type Mark, markText, type Tone } from '../../../viz/marks';
import { splitRow } from '../../../viz/stack';
import { findFitting } from '../stores/storeMarks';

interface Branch {
  readonly id: string;
  readonly name: string;
  /**
   * Alternative wordings for the line under the name, longest first. The first that fits is drawn.
   */
  readonly remarks: readonly string[];
  readonly isChosen: boolean;
}

interface Fork {
  readonly id: string;
  readonly heading: string;
  readonly branches: readonly Branch[];
  readonly tone: Tone;
}

export const CHOICES_HEIGHT = 62;
const MAX_WIDTH = 360;
const HEADING_HEIGHT = 17;
const CARD_HEIGHT = 36;
const CARD_PADDING = 3;
const LINE_HEIGHT = 15;

export function layoutFork({ id, heading, branches, tone }: Fork, room: Area): Mark[] {
  const width = Math.min(room.width, MAX_WIDTH);
  const box = { ...room, x: getCenter(room).x - width / 2, width };
  const root = { x: getCenter(box).x, y: box.y + HEADING_HEIGHT };
  const cards = { ...box, y: box.y + box.height - CARD_HEIGHT, height: CARD_HEIGHT };
  const title = { id: `fork/${id}`, text: heading, style: 'middle strong' };
  const leaves = branches.flatMap((branch, i) => {
    const cell = splitRow(cards, [{}, {}], { gap: 4 })[i] ?? cards;
    const route = [root, { x: getCenter(cell).x, y: cell.y }];
    return [
      createLinkMark({
        id: `choice/${branch.id} branch`,
        route,
        tone: branch.isChosen ? tone : undefined,
      }),
      createLeaf(branch, tone, cell),
    ];
  });
  return [createLabelMark(title, { x: root.x, y: box.y + HEADING_HEIGHT / 2 }), ...leaves];
}

function createLeaf({ id, name, remarks, isChosen }: Branch, tone: Tone, box: Area): Mark {
  const remark = findFitting(remarks, BASE_FONT_SIZE, box.width - 2 * CARD_PADDING);
  const item = { id: `choice/${id}`, label: `${name} (${remark})` };
  const [x, y] = [box.width / 2, (box.height - LINE_HEIGHT) / 2];
  return createKitMark('box', item, isChosen ? tone : 'muted', box, {
    body: { radius: 6, fill: isChosen ? 'tone' : 'card', stroke: 'tone', strokeWidth: 1.1 },
    texts: [
      markText(name, x, y, BASE_FONT_SIZE, `middle strong ${isChosen ? 'inverse' : 'tone'}`),
      markText(remark, x, y + LINE_HEIGHT, BASE_FONT_SIZE, isChosen ? 'middle inverse' : 'middle'),
    ],
  });
}
