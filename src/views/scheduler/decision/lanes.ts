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
const BADGE_RADIUS = 8;
const INDENT = 2 * BADGE_RADIUS + 6;
const ARROW_SPACE = 16;
const OPERATOR_SPACE = 14;

/** `space` reaches from the filter's badge to the node. */
export function layoutLane(lane: Lane, space: Area, options: LaneOptions): Mark[] {
  const { icon, terms = [], isWinner, layer = '' } = lane;
  const y = space.y + space.height / 2;
  // A lane that changes its course fades, because a path cannot follow a transition.
  const id = [lane.id, lane.title, lane.tone, options.from.y, space.width, y].join(' ');
  const content =
    terms.length > 0
      ? terms.map((term, i) => layoutTerm(lane, term, i, space, options.isStacked))
      : layoutLaneText({ ...lane, id }, space);
  const from = { x: options.from.x - space.x, y: options.from.y - y };
  const curve = options.isNarrow
    ? pathData`M${from.x} ${from.y}V${from.x}Q${from.x} 0 0 0`
    : pathData`M${from.x} ${from.y}C${from.x / 2} ${from.y} ${from.x / 2} 0 0 0`;
  const start = Math.max(INDENT - 6, ...content.map(({ x, width }) => x + width + 4 - space.x));
  const end = { x: space.width - 2, y: 0 };
  const onward = start < end.x ? pathData`M${start} 0H${end.x}` : '';
  const center = { x: BADGE_RADIUS, y: 0 };
  const parts: MarkPart[] = [
    { path: curve, stroke: icon === 'check' ? 'tone' : 'edge', strokeWidth: isWinner ? 2.4 : 1.1 },
    isWinner
      ? { path: onward + buildArrowHead(end, { x: 1, y: 0 }, 5), stroke: 'tone', strokeWidth: 2.4 }
      : { path: onward, stroke: 'edge', strokeWidth: 1, dash: '1 4' },
    ...createIcon(icon ? 'dot' : 'ring', center, BADGE_RADIUS),
    ...(icon ? createIcon(icon, center, 4.6, 'on-solid') : []),
  ];
  const texts = icon ? [] : [markText('?', center.x, 0, 12, 'middle strong quiet')];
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
    const rest = { ...item, id: `${item.id} detail`, text: detail, style: 'quiet' };
    return [heading, createLabelMark(rest, { ...at, x: at.x + heading.width + 8 })];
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

export function getTermColumn(space: Area, index: number, count: number): Area {
  const row = { ...space, x: space.x + INDENT, width: space.width - INDENT - ARROW_SPACE };
  return getColumn(row, index, count, OPERATOR_SPACE);
}

function layoutTerm(lane: Lane, term: ScoreTerm, i: number, space: Area, isStacked: boolean): Mark {
  const { terms = [], isWinner } = lane;
  const { x, width } = isStacked
    ? getTermColumn(space, 0, 1)
    : getTermColumn(space, i, terms.length);
  const row = isStacked ? i - terms.length / 2 : -0.5;
  const bounds = area(x, space.y + space.height / 2 + row * TERM_HEIGHT + 2, width, 22);
  const style = term.isTotal ? `strong ${isWinner ? 'tone' : ''}` : '';
  const points = String(term.points);
  const operator = markText(term.isTotal ? '=' : '+', -OPERATOR_SPACE / 2, 7, 12, 'middle quiet');
  return createKitMark('label', term, 'scheduler', bounds, {
    parts: [
      { path: buildRect(area(0, 16, width, 5)), fill: 'wash' },
      { path: buildRect(area(0, 16, term.fraction * width, 5)), fill: isWinner ? 'tone' : 'edge' },
    ],
    texts: isStacked
      ? [
          markText(truncateEnd(term.name, 12, width - 26, style), 0, 7, 12, style),
          markText(points, width, 7, 12, `right strong ${style}`),
        ]
      : [...(i > 0 ? [operator] : []), markText(points, width / 2, 7, 13, `middle ${style}`)],
  });
}
