/** A lane leads from a pod to a node. It ends at the filter, or goes on through the scores. */

import { getColumn } from '../../../viz/arrange';
import { type Area, area, type Point } from '../../../viz/geometry';
import { createIcon } from '../../../viz/kit/icons';
import { createKitMark, type KitItem } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createNoteMark } from '../../../viz/kit/note';
import { buildArrowHead, buildRect, pathData } from '../../../viz/kit/paths';
import { type Mark, type MarkPart, markText, type Tone } from '../../../viz/marks';
import { measureText, truncateEnd } from '../../../viz/text';

export interface Lane extends KitItem {
  /** Absent if the filters have no result for the node. */
  readonly icon?: 'check' | 'cross';
  readonly tone: Tone;
  readonly title: string;
  readonly detail: string;
  readonly isWinner?: boolean;
  /** The node's points, which take the place of the title. */
  readonly terms?: readonly ScoreTerm[];
}

export interface ScoreTerm extends KitItem {
  readonly name: string;
  readonly points: number;
  /** The length of the bar, from 0 to 1. */
  readonly fraction: number;
  readonly isTotal?: boolean;
}

export interface LaneOptions {
  /** Where the lanes leave the pod: to the right, or downward if `isNarrow`. */
  readonly from: Point;
  readonly isNarrow: boolean;
  /** Terms are written below each other with their names, instead of in columns. */
  readonly isStacked: boolean;
}

export const TERM_HEIGHT = 26;
const TERM_TEXT_Y = 7;
const BAR = { y: 16, height: 5 };
const BADGE_RADIUS = 8;
const INDENT = 2 * BADGE_RADIUS + 6;
const ARROW_SPACE = 16;
const OPERATOR_SPACE = 14;

/** `space` reaches from the filter's badge to the node. */
export function layoutLane(lane: Lane, space: Area, options: LaneOptions): Mark[] {
  const { icon, terms = [], isWinner, layer = '' } = lane;
  const y = space.y + space.height / 2;
  // A path cannot be interpolated. So a lane whose course changes gets a new id, and fades in.
  const id = [lane.id, lane.title, lane.tone, options.from.y, space.width, y].join(' ');
  const content =
    terms.length > 0
      ? terms.map((term, i) => layoutTerm(lane, term, i, space, options.isStacked))
      : layoutLaneText({ ...lane, id }, space);
  // The paths are relative to the left end of the lane's center line.
  const from = { x: options.from.x - space.x, y: options.from.y - y };
  const curveFromPod = options.isNarrow
    ? pathData`M${from.x} ${from.y}V${from.x}Q${from.x} 0 0 0`
    : pathData`M${from.x} ${from.y}C${from.x / 2} ${from.y} ${from.x / 2} 0 0 0`;
  const contentEnd = Math.max(
    INDENT - 6,
    ...content.map(({ x, width }) => x + width + 4 - space.x),
  );
  const end = { x: space.width - 2, y: 0 };
  const lineToNode = contentEnd < end.x ? pathData`M${contentEnd} 0H${end.x}` : '';
  const badgeCenter = { x: BADGE_RADIUS, y: 0 };
  const parts: MarkPart[] = [
    {
      path: curveFromPod,
      stroke: icon === 'check' ? 'tone' : 'edge',
      strokeWidth: isWinner ? 2.4 : 1.1,
    },
    isWinner
      ? {
          path: lineToNode + buildArrowHead(end, { x: 1, y: 0 }, 5),
          stroke: 'tone',
          strokeWidth: 2.4,
        }
      : { path: lineToNode, stroke: 'edge', strokeWidth: 1, dash: '1 4' },
    ...createIcon(icon ? 'dot' : 'ring', badgeCenter, BADGE_RADIUS),
    ...(icon ? createIcon(icon, badgeCenter, 4.6, 'on-solid') : []),
  ];
  const texts = icon ? [] : [markText('?', badgeCenter.x, 0, 12, 'middle strong quiet')];
  const bounds = { ...space, y, height: 0 };
  return [createKitMark('link', { id, layer }, lane.tone, bounds, { parts, texts }), ...content];
}

/** The detail follows the title, or goes below it if the lane is high enough. */
export function layoutLaneText({ icon, title, detail, ...item }: Lane, space: Area): Mark[] {
  if (title === '') return [];
  const at = { x: space.x + INDENT, y: space.y + space.height / 2 };
  const width = space.width - INDENT - (item.isWinner ? 10 : 2);
  const style = item.tone === 'muted' ? 'strong' : 'strong tone';
  const heading = createLabelMark({ ...item, id: `${item.id} title`, text: title, style }, at);
  if (detail !== '' && heading.width + 10 + measureText(detail, 12) <= width) {
    const detailItem = { ...item, id: `${item.id} detail`, text: detail, style: 'quiet' };
    return [heading, createLabelMark(detailItem, { ...at, x: at.x + heading.width + 8 })];
  }
  const paragraphs = [
    [title, style],
    [detail, 'quiet'],
  ] as const;
  const note = createNoteMark(
    { ...item, id: heading.key, paragraphs },
    { ...at, width, height: space.height },
  );
  const widths = (note.texts ?? []).map(({ text, className }) => measureText(text, 12, className));
  return [{ ...note, y: at.y - note.height / 2, width: Math.max(0, ...widths) }];
}

/** The column of one of a lane's `count` terms, between the badge and the arrow. */
export function getTermColumn(space: Area, index: number, count: number): Area {
  const row = { ...space, x: space.x + INDENT, width: space.width - INDENT - ARROW_SPACE };
  return getColumn(row, index, count, OPERATOR_SPACE);
}

/** A number above its bar. In columns, `+` or `=` precedes it; stacked, its name does. */
function layoutTerm(lane: Lane, term: ScoreTerm, i: number, space: Area, isStacked: boolean): Mark {
  const { terms = [], isWinner } = lane;
  const { x, width } = isStacked
    ? getTermColumn(space, 0, 1)
    : getTermColumn(space, i, terms.length);
  const rowsBelowCenter = isStacked ? i - terms.length / 2 : -0.5;
  const top = space.y + space.height / 2 + rowsBelowCenter * TERM_HEIGHT + 2;
  const totalStyle = `strong ${isWinner ? 'tone' : ''}`;
  const style = term.isTotal ? totalStyle : '';
  const points = String(term.points);
  const sign = term.isTotal ? '=' : '+';
  const operator = markText(sign, -OPERATOR_SPACE / 2, TERM_TEXT_Y, 12, 'middle quiet');
  const buildBar = (fraction: number) => buildRect(area(0, BAR.y, fraction * width, BAR.height));
  return createKitMark('label', term, 'scheduler', area(x, top, width, TERM_HEIGHT - 4), {
    parts: [
      { path: buildBar(1), fill: 'wash' },
      { path: buildBar(term.fraction), fill: isWinner ? 'tone' : 'edge' },
    ],
    texts: isStacked
      ? [
          markText(truncateEnd(term.name, 12, width - 26, style), 0, TERM_TEXT_Y, 12, style),
          markText(points, width, TERM_TEXT_Y, 12, `right strong ${style}`),
        ]
      : [
          ...(i > 0 ? [operator] : []),
          markText(points, width / 2, TERM_TEXT_Y, 13, `middle ${style}`),
        ],
  });
}
