/**
 * Draws a lane: the line from the pod to one node in the picture of a scheduling attempt. A badge
 * shows the filters' result, followed by the reason for a rejection or by the terms of the score.
 */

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
  /** Whether the node passed the filters. Absent if the node was not evaluated. */
  readonly icon?: 'check' | 'cross';
  readonly tone: Tone;
  readonly title: string;
  readonly detail: string;
  readonly isWinner?: boolean;
  /** The terms of the node's score. If there are any, they are drawn instead of the title. */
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
  /**
   * The point on the pod where all lanes start. They run to the right, or downward if `isNarrow`.
   */
  readonly from: Point;
  readonly isNarrow: boolean;
  /** If true, score terms are listed vertically with their names, instead of in columns. */
  readonly isStacked: boolean;
}

export const TERM_HEIGHT = 26;
const TERM_TEXT_Y = 7;
const BAR = { y: 16, height: 5 };
const BADGE_RADIUS = 8;
const BADGE_GAP = 6;
const INDENT = 2 * BADGE_RADIUS + BADGE_GAP;
const ARROW_SPACE = 16;
const OPERATOR_SPACE = 14;
const BADGE_ICON_RADIUS = 4.6;
const ARROW_HEAD_SIZE = 5;
const STROKE_WIDTH = { winner: 2.4, other: 1.1 };
/** The gaps at the two ends of the line from a lane's content to its node. */
const LINE_GAP = { afterContent: 4, beforeNode: 2 };
/** The margin to the right of a lane's text. The chosen node's lane needs room for an arrowhead. */
const TEXT_MARGIN = { winner: 10, other: 2 };
/** The detail is drawn `gap` after the title, if both fit on one line with `minSpare` left over. */
const DETAIL = { gap: 8, minSpare: 10 };
const TERM_PADDING = 2;
/** The room for the number beside a stacked term's name. */
const FONT_SIZE = 12;
const POINTS_FONT_SIZE = 13;

/** Draws one lane. `space` is the area from the filter's badge to the left edge of the node. */
export function layoutLane(lane: Lane, space: Area, options: LaneOptions): Mark[] {
  const { icon, terms = [], isWinner, layer = '' } = lane;
  const y = space.y + space.height / 2;
  // SVG paths are not interpolated between layouts. The ID therefore includes the lane's geometry,
  // so that a changed lane is treated as a new shape and fades in.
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
    INDENT - BADGE_GAP,
    ...content.map(({ x, width }) => x + width + LINE_GAP.afterContent - space.x),
  );
  const end = { x: space.width - LINE_GAP.beforeNode, y: 0 };
  const lineToNode = contentEnd < end.x ? pathData`M${contentEnd} 0H${end.x}` : '';
  const badgeCenter = { x: BADGE_RADIUS, y: 0 };
  const parts: MarkPart[] = [
    {
      path: curveFromPod,
      stroke: icon === 'check' ? 'tone' : 'edge',
      strokeWidth: isWinner ? STROKE_WIDTH.winner : STROKE_WIDTH.other,
    },
    isWinner
      ? {
          path: lineToNode + buildArrowHead(end, { x: 1, y: 0 }, ARROW_HEAD_SIZE),
          stroke: 'tone',
          strokeWidth: STROKE_WIDTH.winner,
        }
      : { path: lineToNode, stroke: 'edge', strokeWidth: 1, dash: '1 4' },
    ...createIcon(icon ? 'dot' : 'ring', badgeCenter, BADGE_RADIUS),
    ...(icon ? createIcon(icon, badgeCenter, BADGE_ICON_RADIUS, 'on-solid') : []),
  ];
  const texts = icon ? [] : [markText('?', badgeCenter.x, 0, FONT_SIZE, 'middle strong quiet')];
  const bounds = { ...space, y, height: 0 };
  return [createKitMark('link', { id, layer }, lane.tone, bounds, { parts, texts }), ...content];
}

/** Draws a lane's title and detail on one line if they fit, or else wrapped within `space`. */
export function layoutLaneText({ icon, title, detail, ...item }: Lane, space: Area): Mark[] {
  if (title === '') return [];
  const at = { x: space.x + INDENT, y: space.y + space.height / 2 };
  const width = space.width - INDENT - (item.isWinner ? TEXT_MARGIN.winner : TEXT_MARGIN.other);
  const style = item.tone === 'muted' ? 'strong' : 'strong tone';
  const heading = createLabelMark({ ...item, id: `${item.id} title`, text: title, style }, at);
  if (detail !== '' && heading.width + DETAIL.minSpare + measureText(detail, FONT_SIZE) <= width) {
    const detailItem = { ...item, id: `${item.id} detail`, text: detail, style: 'quiet' };
    return [heading, createLabelMark(detailItem, { ...at, x: at.x + heading.width + DETAIL.gap })];
  }
  const paragraphs = [
    [title, style],
    [detail, 'quiet'],
  ] as const;
  const note = createNoteMark(
    { ...item, id: heading.key, paragraphs },
    { ...at, width, height: space.height },
  );
  const widths = (note.texts ?? []).map(({ text, className }) =>
    measureText(text, FONT_SIZE, className),
  );
  return [{ ...note, y: at.y - note.height / 2, width: Math.max(0, ...widths) }];
}

/** Returns column `index` of the `count` score columns between a lane's badge and its arrow. */
export function getTermColumn(space: Area, index: number, count: number): Area {
  const row = { ...space, x: space.x + INDENT, width: space.width - INDENT - ARROW_SPACE };
  return getColumn(row, index, count, OPERATOR_SPACE);
}

/**
 * Draws one term of a score as a number above a bar. The number is preceded by `+` or `=` in the
 * column layout, and by the term's name if `isStacked`.
 */
function layoutTerm(
  lane: Pick<Lane, 'terms' | 'isWinner'>,
  term: ScoreTerm,
  i: number,
  space: Area,
  isStacked: boolean,
): Mark {
  const { terms = [], isWinner } = lane;
  const { x, width } = isStacked
    ? getTermColumn(space, 0, 1)
    : getTermColumn(space, i, terms.length);
  const rowsBelowCenter = isStacked ? i - terms.length / 2 : -0.5;
  const top = space.y + space.height / 2 + rowsBelowCenter * TERM_HEIGHT + TERM_PADDING;
  const totalStyle = `strong ${isWinner ? 'tone' : ''}`;
  const style = term.isTotal ? totalStyle : '';
  const points = String(term.points);
  const nameWidth = width - measureText(` ${points}`, FONT_SIZE, 'strong');
  const sign = term.isTotal ? '=' : '+';
  const operator = markText(sign, -OPERATOR_SPACE / 2, TERM_TEXT_Y, FONT_SIZE, 'middle quiet');
  const buildBar = (fraction: number) => buildRect(area(0, BAR.y, fraction * width, BAR.height));
  return createKitMark(
    'label',
    term,
    'scheduler',
    area(x, top, width, TERM_HEIGHT - 2 * TERM_PADDING),
    {
      parts: [
        { path: buildBar(1), fill: 'wash' },
        { path: buildBar(term.fraction), fill: isWinner ? 'tone' : 'edge' },
      ],
      texts: isStacked
        ? [
            markText(
              truncateEnd(term.name, FONT_SIZE, nameWidth, style),
              0,
              TERM_TEXT_Y,
              FONT_SIZE,
              style,
            ),
            markText(points, width, TERM_TEXT_Y, FONT_SIZE, `right strong ${style}`),
          ]
        : [
            ...(i > 0 ? [operator] : []),
            markText(points, width / 2, TERM_TEXT_Y, POINTS_FONT_SIZE, `middle ${style}`),
          ],
    },
  );
}
