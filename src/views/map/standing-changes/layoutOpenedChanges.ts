/**
 * While one component is opened, lays out the tags of the cluster's standing changes (changes that
 * are still in effect) around it, and dots on the small map beside it.
 */

import type { MarkedChange } from '../../../explain/standing-changes/standingChange';
import type { Lang } from '../../../i18n/text';
import { MAP_PART_NAMES } from '../../../scenario/format/panel';
import { type Area, area } from '../../../viz/geometry';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import type { Canvas, Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import type { MapComponent } from '../mapModel';
import { hasNarrowName, type OpenedArrangement } from '../opened/arrangeOpened';
import { getChangeOwner } from './addMapChanges';
import { listObstacles, MAX_TAGS, placeChanges } from './placeChanges';

interface OpenedChangesInput {
  readonly changes: readonly MarkedChange[];
  readonly opened: MapComponent;
  readonly areas: OpenedArrangement;
  readonly hasDetails: boolean;
  /** The IDs of the changes whose own switch is on screen. They need no tag. */
  readonly drawnSwitches?: readonly string[];
  readonly smallMap: readonly Mark[];
  readonly lang: Lang;
}

interface OpenedChanges {
  /** The free part of the title bar or the footer, in pixels, and what is drawn there. */
  readonly barArea: Area;
  readonly bar: Canvas;
  readonly onSmallMap: readonly Mark[];
  /** The height to reserve below the opened component, in pixels. */
  readonly footerHeight: number;
}

/** The sizes of the title bar's other contents, for a font size of 12, as in opened.css. */
const BAR = { power: 44, nameSize: 13.8, details: 70, keys: 48, gap: 6 };
const ROW_HEIGHT = 20;
const DOT_SIZE = 8;
/** The heights for one row of tags, and for two. */
const FOOTER_HEIGHTS = [21, 44];
/** The minimum height above a footer. In less, the component's picture would not fit. */
const MIN_HEIGHT_ABOVE_FOOTER = { scheduler: 320, other: 300 };

/** The IDs of the changes that a picture always shows, with the handle that reverses them. */
const SHOWN_IN_PICTURE: Readonly<Partial<Record<MapComponent, RegExp>>> = {
  apiserver: /^rule\/\w+$/,
  etcd: /^(off\/e\d+|cut\/e\d+\/e\d+)$/,
  scheduler: /^(cordon\/.+|taint\/.+\/repair:NoSchedule)$/,
  'cloud-controller-manager': /^(outage\/cloud|leftOut\/(service|cloudNode|route))$/,
};

function isShownInPicture(
  { id, component, reversal }: MarkedChange,
  opened: MapComponent,
): boolean {
  if (opened === 'scheduler' && component === 'node' && reversal.do === 'restart') return true;
  const isIsolated = reversal.do === 'reconnect' && reversal.to === null;
  if (opened === 'etcd' && component === 'etcd' && (isIsolated || id === 'slow/etcd')) return true;
  return SHOWN_IN_PICTURE[opened]?.test(id) === true;
}

/**
 * Puts the tags in the title bar. If that is full, they go in a footer, or else on the small map.
 */
export function layoutOpenedChanges(input: OpenedChangesInput): OpenedChanges {
  const { opened, areas, hasDetails, smallMap, lang } = input;
  const changes = input.changes.filter((change) => {
    if (input.drawnSwitches?.includes(change.id)) return false;
    const hasPowerButton = change.id === `off/${opened}` && change.reversal.do === 'restart';
    return !hasPowerButton && (hasDetails || !isShownInPicture(change, opened));
  });
  const scale = areas.fontSize / BASE_FONT_SIZE;
  const toUnits = ({ width, height }: Area) => area(0, 0, width / scale, height / scale);
  const toRow = (box: Area) => ({
    ...box,
    y: (box.height - ROW_HEIGHT) / 2 + 1,
    height: ROW_HEIGHT,
  });
  const barArea = findBarArea(input, scale);
  const [bar, map] = [toUnits(barArea), toUnits(areas.smallMap)];
  const marks = placeChanges(changes, [{ bounds: toRow(bar), obstacles: [] }], { lang });
  const dots = layoutDots(input);
  const layout = {
    barArea,
    bar: { width: bar.width, height: bar.height, marks },
    onSmallMap: dots,
    footerHeight: 0,
  };
  const footer = layoutFooter({ ...input, changes }, countNamedTags(marks));
  if (footer !== null) return { ...footer, onSmallMap: dots };
  if (marks.length > 0 || changes.length === 0) return layout;
  const candidate = { bounds: areas.isRow ? toRow(map) : map, obstacles: listObstacles(smallMap) };
  const tagsOnSmallMap = placeChanges(changes, [candidate], { lang, owner: 'cluster' });
  return { ...layout, onSmallMap: [...dots, ...tagsOnSmallMap] };
}

function countNamedTags(marks: readonly Mark[]): number {
  return marks.filter(({ handle }) => handle?.kind === 'button' && handle.action).length;
}

/**
 * On a phone, returns the shortest footer that shows the most changes by name. Returns null if the
 * title bar shows as many.
 */
function layoutFooter(
  { changes, opened, areas, lang }: OpenedChangesInput,
  namedInBar: number,
): Omit<OpenedChanges, 'onSmallMap'> | null {
  if (!areas.isRow) return null;
  const scale = areas.fontSize / BASE_FONT_SIZE;
  const frame = areas.detailsFrame;
  const width = frame.width / scale;
  const minTop = MIN_HEIGHT_ABOVE_FOOTER[opened === 'scheduler' ? opened : 'other'] * scale;
  let footer: Omit<OpenedChanges, 'onSmallMap'> | null = null;
  for (const height of FOOTER_HEIGHTS) {
    const named: number = footer === null ? namedInBar : countNamedTags(footer.bar.marks);
    const footerHeight = height * scale;
    const y = frame.y + frame.height - footerHeight + 2;
    if (named === Math.min(changes.length, MAX_TAGS) || y < minTop) break;
    const bounds = area(1, 2, width - 2, height - 2);
    const marks = placeChanges(changes, [{ bounds, obstacles: [] }], { lang });
    const barArea = { ...frame, y, height: footerHeight };
    if (countNamedTags(marks) > named)
      footer = { barArea, bar: { width, height, marks }, footerHeight };
  }
  return footer;
}

function findBarArea({ opened, areas, hasDetails }: OpenedChangesInput, scale: number): Area {
  const { titleBar } = areas;
  if (hasDetails && areas.hasDenseDetails) return { ...titleBar, width: 0 };
  const frame = hasDetails ? areas.detailsFrame : areas.frame;
  const hasKeysButton = opened === 'etcd' && !hasDetails && areas.keys === null;
  const right =
    titleBar.x + titleBar.width - (BAR.details + (hasKeysButton ? BAR.keys : 0)) * scale;
  const name = hasNarrowName(frame, areas) ? '' : MAP_PART_NAMES[opened];
  const nameWidth = BAR.power + measureText(name, BAR.nameSize, 'strong');
  const frameEnd = frame.x + frame.width;
  const left = Math.max(
    Math.max(frame.x, titleBar.x) + nameWidth * scale,
    frameEnd < right ? frameEnd + BAR.gap * scale : 0,
  );
  return { ...titleBar, x: left, width: Math.max(0, right - left) };
}

/** A dot on the corner of each box of the small map that has a change. */
function layoutDots({ changes, smallMap }: OpenedChangesInput): Mark[] {
  return [...new Set(changes.map(getChangeOwner))].flatMap((owner) => {
    const box = smallMap.find(({ key }) => key === owner || key === `kubelet/${owner}`);
    if (box === undefined) return [];
    const isBlocking = changes.some((it) => it.isBlocking && getChangeOwner(it) === owner);
    const place = area(box.x + box.width - DOT_SIZE, Math.max(-1, box.y - 3), DOT_SIZE, DOT_SIZE);
    return createKitMark('label', { id: `changed ${owner}` }, isBlocking ? 'fail' : 'ink', place, {
      body: {
        radius: DOT_SIZE / 2,
        fill: isBlocking ? 'tone' : 'card',
        stroke: 'tone',
        strokeWidth: 1.3,
      },
    });
  });
}
