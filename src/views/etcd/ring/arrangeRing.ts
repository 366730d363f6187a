/**
 * Computes the geometry of the Raft picture: etcd members on a ring, each with a caption of up
 * to three lines. `reach` is the radius that a member occupies, and `pitch` is a line's height. The
 * numeric factors are visual proportions, mostly in multiples of the font size.
 */

import { type Area, area, areasOverlap, containsArea, type Point } from '../../../viz/geometry';
import { getMinLabelSize } from '../../../viz/labelSize';
import { centerArea } from '../../hosts/ringGeometry';
import { INDEX_HEIGHT } from '../logCell';
import { CAPTION_LINE_HEIGHT, type CaptionArea } from './captionLines';
import { placeOnRing } from './partition';
import {
  countEntryRows,
  countSlots,
  everShowsLog,
  isSparse,
  placeMembers,
  type RingContext,
  type RingGeometry,
  type RingInput,
  type RingRequest,
} from './ringContext';

/** In a ring of five, how far out the lower members are, relative to the upper ones. */
const LOWER_PAIR_SHARE = 0.62;

/** In font sizes. */
const FULL_CAPTION_WIDTH = 10.2;
/** The room for the terminal above an upright ring in a membership lesson. */
const OPERATOR_HEIGHT = 6.8;
const LESSON_CAPTION_WIDTHS = { usual: 9.4, log: FULL_CAPTION_WIDTH, long: 11.6, longKey: 22 };

/** The height of the line below the ring that says whether the application's users are served. */
export const USERS_HEIGHT = 28;

type Sizes = ReturnType<typeof getSizes>;

export interface RingArrangement {
  readonly context: RingContext;
  readonly axes: Point;
  readonly margin: number;
  /** One for each member, or none if captions do not fit. */
  readonly captionAreas: readonly CaptionArea[];
}

interface MeasuredRing extends Pick<RingArrangement, 'axes' | 'margin'> {
  readonly geometry: RingGeometry;
  /** Takes the members' centers. Returns an area for each, or none if captions do not fit. */
  placeCaptions(members: readonly Point[]): CaptionArea[];
}

export function arrangeRing(input: RingInput): RingArrangement {
  const { world, users, show, allLayers } = input;
  const everShows = (layer: string) => show.has(layer) || allLayers?.has(layer) === true;
  const bounds = { ...input.bounds, height: input.bounds.height - (users ? USERS_HEIGHT : 0) };
  const count = countSlots(world, everShows);
  const isRoomy = isSparse(input) && count <= 3;
  const terminalHeight = everShows('voters') ? OPERATOR_HEIGHT : undefined;
  const hasSideTerminals =
    count === 3 && world.clients.length > 2 && !['details', 'copies', 'titled'].some(everShows);
  const ring = measureRing({
    ...input,
    bounds,
    count,
    everShows,
    isRoomy,
    terminalHeight,
    hasSideTerminals,
  });
  const { geometry, axes, margin } = ring;
  const members = placeMembers(world, geometry.slots, show);
  const context = { ...input, ...geometry, members, everShows };
  return { context, axes, margin, captionAreas: ring.placeCaptions(members) };
}

/** `bounds` must start at the origin. */
export function measureRing(request: RingRequest): MeasuredRing {
  const { bounds, count, everShows } = request;
  const isLesson = !everShows('details');
  const sizes = getSizes(request);
  const { fontSize, reach, margin, isUpright } = sizes;
  const {
    center,
    axes,
    hosts: slots,
  } = placeOnRing(
    Array.from({ length: count }, () => ({})),
    getRingArea(bounds, sizes),
  );
  const size = Math.max(23, 1.12 * reach);
  return {
    geometry: { fontSize, center, reach, slots, size, isUpright },
    axes,
    margin,
    placeCaptions: (members) =>
      (isLesson ? placeLessonCaptions : placeStageCaptions)(request, members, center, sizes),
  };
}

/** All captions have the same number of lines: as many as fit. A log's indexes yield to a line. */
function placeStageCaptions(
  { bounds }: RingRequest,
  members: readonly Point[],
  center: Point,
  sizes: Sizes,
): CaptionArea[] {
  const discs = members.map((member) => centerArea(member, 1.7 * sizes.reach));
  const fits = (box: Area, i: number, boxes: readonly Area[]) =>
    containsArea(bounds, box) &&
    ![...discs, ...boxes.slice(0, i)].some((other) => areasOverlap(other, box));
  const alternatives = [3, 2, 1].flatMap((lines) =>
    (lines > 1 && sizes.hasIndexes ? [true, false] : [false]).map((hasIndexes) =>
      members.map((member) =>
        placeCaption(member, center, bounds, { ...sizes, lines, hasIndexes }),
      ),
    ),
  );
  return alternatives.find((boxes) => boxes.every(fits)) ?? [];
}

/** A lesson's caption has room for the role, and for the entries of any of its steps. */
function placeLessonCaptions(
  { bounds, everShows }: RingRequest,
  members: readonly Point[],
  center: Point,
  sizes: Sizes,
): CaptionArea[] {
  const { usual, log, long, longKey } = LESSON_CAPTION_WIDTHS;
  const isLong = ['disks', 'copies', 'preVote', 'empty'].some(everShows);
  const commonWidth = isLong ? long : everShowsLog(everShows) && members.length <= 3 ? log : usual;
  return members.map((member, i) => {
    // One member shows a long key in full.
    const hasLongKey = i === 0 && everShows('copies') && everShows('values');
    const wanted = sizes.fontSize * (hasLongKey ? longKey : commonWidth);
    const box = placeCaption(member, center, bounds, sizes);
    const anchor = box.x + box.alignment * box.width;
    if (box.isAbove !== undefined) {
      const isWider = hasLongKey || (i === 0 && everShows('disks'));
      const width = Math.min(isWider ? wanted : box.width, bounds.width);
      return { ...box, x: anchor - box.alignment * width, width };
    }
    const width = Math.min(wanted, box.alignment === 1 ? anchor : bounds.width - anchor);
    return { ...box, x: anchor - box.alignment * width, width };
  });
}

function getSizes(request: RingRequest) {
  const { bounds, count, isProjector, minFontSize, isRoomy, everShows, maxKeys } = request;
  const isLesson = !everShows('details');
  const { width, height } = bounds;
  const smallest =
    minFontSize ?? getMinLabelSize({ width, height }, isProjector ? 'projector' : 'study');
  const fontSize = Math.floor(Math.max(smallest, Math.min(20, width / 63, height / 24)));
  /** A narrow picture has its captions above and below the members. */
  const isUpright = width < (isRoomy ? 40 : 56) * fontSize && height > 0.6 * width;
  // A lesson's terminals need more of the upper corners than the stage's controls.
  const reachesPerHeight = isUpright ? (isLesson && count > 3 ? 14 : 12) : 8.8;
  const roomyReach = isRoomy
    ? Math.min(4 * fontSize, height / (isUpright ? 8.5 : 6.5), width / (isUpright ? 9 : 14))
    : Math.min(3.3 * fontSize, height / reachesPerHeight, width / 13);
  const reach = Math.max(17, roomyReach / Math.max(1, count / 5.5));
  const uprightShare = isRoomy || (isLesson && count <= 3) ? 0.34 : 0.3;
  const hasLowerCaptionsBeside = !isUpright || (count === 5 && width > 38 * fontSize);
  // In the narrowest layout, the controls in the upper corners push the ring down.
  const stageHeadroom = hasLowerCaptionsBeside || isLesson ? 0.3 : 1.4;
  const hasSideTerminals = isUpright && request.hasSideTerminals === true;
  const uprightIndexHeight = !isLesson || hasSideTerminals ? 36 : count > 3 ? 27 : 21;
  const minIndexHeight = isUpright ? uprightIndexHeight : 21;
  const stageLines = height > 27 * fontSize ? 3 : 2;
  return {
    fontSize,
    reach,
    isUpright,
    hasUpperCaptionsBeside: !isUpright || isRoomy,
    isFirstCaptionBeside: !isUpright || isRoomy || request.terminalHeight !== undefined,
    hasLowerCaptionsBeside,
    hasSideTerminals,
    headroom: fontSize * (isUpright ? (request.terminalHeight ?? stageHeadroom) : stageHeadroom),
    /** The lines of a caption for which the ring leaves room. */
    lines: isLesson ? 1 + countEntryRows(everShows, maxKeys) : stageLines,
    /** A low picture needs that room for its wires and controls, so indexes borrow an unused line. */
    hasIndexes: (!isLesson || everShowsLog(everShows)) && height > minIndexHeight * fontSize,
    margin: Math.min(fontSize, width / 55, height / 30),
    /** From a member's center to a caption beside it, which clears the handles. */
    offset: reach + 1.15 * fontSize,
    captionWidth: Math.min(
      (isUpright ? 9.4 : FULL_CAPTION_WIDTH) * fontSize,
      (isUpright ? uprightShare : 0.23) * width,
    ),
    pitch: CAPTION_LINE_HEIGHT * fontSize,
  };
}

function getCaptionHeight({ lines, pitch, hasIndexes, fontSize }: Sizes): number {
  return lines * pitch + (hasIndexes ? INDEX_HEIGHT * fontSize : 0);
}

/** The area that the members' centers may fill. */
function getRingArea({ width, height }: Area, sizes: Sizes): Area {
  const { isUpright, hasLowerCaptionsBeside, margin, reach, offset, fontSize } = sizes;
  const stack = getCaptionHeight(sizes) + 0.4 * fontSize;
  const top = margin + sizes.headroom + reach + (sizes.isFirstCaptionBeside ? 0 : stack);
  const bottom = margin + reach + (hasLowerCaptionsBeside ? 0 : stack);
  const besideCaption = width / 2 - margin - offset - sizes.captionWidth;
  let halfWidth = isUpright ? width / 2 - margin - offset : besideCaption;
  if (isUpright && hasLowerCaptionsBeside)
    halfWidth = Math.min(halfWidth, besideCaption / LOWER_PAIR_SHARE);
  if (sizes.hasSideTerminals) halfWidth = Math.min(halfWidth, 0.62 * sizes.captionWidth);
  return area(width / 2 - halfWidth, top, 2 * halfWidth, height - top - bottom);
}

/** A caption is on the outside of the ring, where no wire runs. */
function placeCaption({ x, y }: Point, center: Point, bounds: Area, sizes: Sizes): CaptionArea {
  const { captionWidth: width, reach, offset, margin, fontSize } = sizes;
  const height = getCaptionHeight(sizes);
  const outwardX = Math.sign(Math.round(x - center.x));
  const outwardY = Math.sign(Math.round(y - center.y));
  const isUpperBeside = outwardX === 0 ? sizes.isFirstCaptionBeside : sizes.hasUpperCaptionsBeside;
  if (outwardY > 0 ? sizes.hasLowerCaptionsBeside : isUpperBeside) {
    const middle = y + (outwardX === 0 ? outwardY * fontSize : 0);
    const top = Math.max(2, Math.min(bounds.height - height - 2, middle - height / 2));
    // The member at the top has more room beside it than the others, which a phone needs.
    const wanted = outwardX === 0 && !sizes.isUpright ? FULL_CAPTION_WIDTH * fontSize : width;
    return outwardX < 0
      ? { ...area(x - offset - width, top, width, height), alignment: 1 }
      : {
          ...area(x + offset, top, Math.min(wanted, bounds.width - x - offset - 1), height),
          alignment: 0,
        };
  }
  const distance = reach + 0.4 * fontSize;
  const isBelow = outwardY > 0 || sizes.isFirstCaptionBeside;
  const top = isBelow ? y + distance : y - distance - height;
  const middle = x + (outwardY > 0 ? 0 : outwardX * reach);
  const left = Math.max(margin, Math.min(bounds.width - margin - width, middle - width / 2));
  // An upper caption that the edge has pushed inward keeps its words away from the wires.
  const isPushed = outwardY <= 0 && left !== middle - width / 2;
  const alignment = 0.5 + (isPushed ? 0.45 * outwardX : 0);
  return { ...area(left, top, width, height), alignment, isAbove: !isBelow };
}
