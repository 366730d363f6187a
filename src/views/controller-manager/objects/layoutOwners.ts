/**
 * Lays out a row of objects as cards (sheets), the pods that they own, and the lines between them.
 * It takes plain data, so that a level can pass only what its controller knows.
 */

import { createDeleteAction } from '../../../actions/sampleObjects';
import type { Lang } from '../../../i18n/text';
import { getColumn } from '../../../viz/arrange';
import { chooseFitting } from '../../../viz/chooseFitting';
import { type Area, clamp, getCenter } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createFlowMark } from '../../../viz/kit/flow';
import { createRoundHandle } from '../../../viz/kit/handle';
import { createTreeMark } from '../../../viz/kit/link';
import type { PodItem } from '../../../viz/kit/pod';
import { createSheetMark } from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import { measureTracks, splitRow } from '../../../viz/stack';
import { measureText, truncateEnd } from '../../../viz/text';
import {
  FULL_NAME_STYLES,
  layoutPodBox,
  layoutPodRow,
  measurePodRow,
  type PlacedPods,
  type PodGroup,
  type PodStyle,
  SHORT_NAME_STYLES,
} from './layoutOwnedPods';
import type { Sheet } from './objectRows';
import { objectsTexts } from './objectsTexts';

export interface Owner {
  /** Null for the column of pods without an owner. */
  readonly sheet: Sheet | null;
  readonly pods: readonly PodItem[];
}

/** An object's card and its position. */
export interface Placed extends Pick<Owner, 'sheet'> {
  readonly box: Area;
}

export interface SheetRow {
  readonly placed: readonly Placed[];
  readonly marks: readonly Mark[];
  /** The pods under each card, if the next row is a row of pods. */
  readonly pods?: readonly PlacedPods[];
}

interface OwnersOptions {
  readonly lang: Lang;
  /** Null if another row follows. Otherwise, pods wrap down to it instead of shortening their names. */
  readonly bottom: number | null;
  /** The styles to try before names are shortened, from the largest. */
  readonly fullStyles?: readonly PodStyle[];
}

const GAP = 6;
/** A narrower sheet has its delete button (a cross) beside its second line, if it fits there. */
const MIN_ROOMY_WIDTH = 128;
/** The width that the delete button takes from a line of text. */
const DELETE_SPACE = { roomy: 20, narrow: 12 };
const MIN_COLUMN_WIDTH = 52;
/** The narrowest card that can spell out an owner's kind and counts. */
const MIN_LABELED_WIDTH = 98;
const MAX_LANE_WIDTH = 7;

/** Divides `row` among the owners by the width that their pods need. */
export function layoutOwners(
  owners: readonly Owner[],
  row: Area,
  podRow: Area,
  { lang, bottom, fullStyles = FULL_NAME_STYLES }: OwnersOptions,
): Required<SheetRow> {
  const groups = owners.map(
    ({ sheet, pods }): PodGroup => ({
      id: sheet?.id ?? 'no owner',
      pods,
      lacksPods: Boolean(sheet?.missing),
    }),
  );
  const gap = owners.length > countColumns(row) ? 2 : GAP;
  const equalWidth = getColumn(row, 0, owners.length, gap).width;
  const minWidth = Math.min(
    equalWidth,
    clamp(0.7 * equalWidth, MIN_LABELED_WIDTH, MIN_ROOMY_WIDTH),
  );
  const listWidths = (podStyle: PodStyle) =>
    groups.map((group) => Math.max(minWidth, measurePodRow(group, podStyle, lang)));
  // While pods replace each other, their suffixes matter more than their workload's name.
  const shortStyles = SHORT_NAME_STYLES.filter(
    ({ omits }) => omits !== 'suffix' || groups.length === 1,
  );
  // The pods of a single owner may have a wider row than its sheet.
  const hasOwnRow = owners.length === 1;
  const podStyle = [...fullStyles, ...(bottom === null ? shortStyles : [])].find(
    (it) => measureTracks(listWidths(it), gap) <= (hasOwnRow ? podRow : row).width + 0.01,
  );
  // The narrow columns take what is left, so that all are equal where they can be.
  const tracks = (podStyle ? listWidths(podStyle) : groups.map(() => minWidth)).map((min) => ({
    min,
    max: equalWidth,
  }));
  const boxes = hasOwnRow ? [row] : splitRow(row, tracks, { gap });
  const placed = boxes.map((box, i) => ({ sheet: owners[i]?.sheet ?? null, box }));
  const pods = groups.map((group, i) => {
    const cell = hasOwnRow
      ? podRow
      : { ...podRow, x: boxes[i]?.x ?? 0, width: boxes[i]?.width ?? 0 };
    if (podStyle) return layoutPodRow(group, podStyle, cell, lang);
    return layoutPodBox(group, bottom === null ? cell : { ...cell, height: bottom - cell.y }, lang);
  });
  return { placed, pods, marks: placed.flatMap((it) => layoutSheet(it, lang)) };
}

/** The most sheets that a row holds. */
export function countColumns({ width }: Area): number {
  return Math.max(1, Math.floor((width + GAP) / (MIN_COLUMN_WIDTH + GAP)));
}

/** `reserved` is the width that buttons take at the sheet's right end. */
export function layoutSheet({ sheet, box }: Placed, lang: Lang, reserved = 0): Mark[] {
  const texts = objectsTexts[lang];
  if (sheet === null)
    return [createBoxMark({ id: 'no owner', variant: 'empty', text: texts.noOwner }, box)];
  const { id, titles, summaries, isUnhealthy, endpoints, podTone } = sheet;
  const [kind = '', ...path] = id.split('/');
  const [isRoomy, isAligned] = [box.width >= MIN_ROOMY_WIDTH, box.width >= 60];
  const textWidth = box.width - reserved - (isAligned ? 12 : 2);
  const widthBesideDelete = textWidth - DELETE_SPACE[isRoomy ? 'roomy' : 'narrow'];
  const fitsDelete =
    isAligned &&
    summaries.some((summary) => summary !== '' && measureText(summary, 12) <= widthBesideDelete);
  const canDelete =
    (isRoomy || fitsDelete) &&
    !endpoints &&
    !['node', 'serviceaccount', 'deployment'].includes(kind);
  const toLine = (wordings: readonly string[], maxWidth: number, style: string) =>
    truncateEnd(chooseFitting(wordings, maxWidth, style), 12, maxWidth + 2, style);
  const lines = [
    toLine(titles, canDelete && isRoomy ? widthBesideDelete : textWidth, 'strong'),
    toLine(summaries, canDelete ? widthBesideDelete : textWidth, ''),
  ];
  const item = { id, label: `${titles[0]}: ${summaries[0]}`, lines, isAligned };
  const mark = createSheetMark({ ...item, podTone, tone: isUnhealthy ? 'fail' : 'muted' }, box);
  if (!canDelete) return [mark];
  const action = createDeleteAction(`${kind}/${path.at(-1)}`);
  const handle = { id: `delete/${id}`, label: texts.delete(titles[0] ?? ''), action };
  const [inset, drop] = isRoomy ? [13, 3] : [9, 7.5];
  const center = { x: box.x + box.width - inset, y: getCenter(box).y + drop };
  return [mark, createRoundHandle('delete', handle, center)];
}

/** The lines that reach a row from the one above, and those from its sheets to their pods. */
export function layoutOwnerLines(above: SheetRow, { placed, pods = [] }: SheetRow): Mark[] {
  const connect = ({ sheet, box }: Placed, owned: readonly { readonly box: Area }[] = []) =>
    sheet && owned.length > 0
      ? createTreeMark(
          { id: `owned by ${sheet.id}` },
          box,
          owned.map((it) => it.box),
        )
      : [];
  return [
    ...above.placed.flatMap((owner) =>
      connect(
        owner,
        placed.filter(({ sheet }) => sheet && sheet.owner === owner.sheet?.id),
      ),
    ),
    ...placed.flatMap((owner, i) => connect(owner, pods[i]?.lineTargets)),
    ...placed.flatMap(({ sheet, box }) =>
      sheet?.endpoints
        ? createEndpointLanes(findPodBoxes(above.pods ?? [], sheet.endpoints), box)
        : [],
    ),
  ];
}

/** The boxes that hold any of the pods `podIds`: their own, or a tray. */
export function findPodBoxes(pods: readonly PlacedPods[], podIds: readonly string[]): Area[] {
  return pods
    .flatMap(({ lineTargets }) => lineTargets)
    .flatMap(({ ids, box }) => (ids.some((id) => podIds.includes(id)) ? box : []));
}

/** The lanes from an EndpointSlice up to the pods that get requests. */
export function createEndpointLanes(served: readonly Area[], slice: Area): Mark {
  const routes = served.map((box) =>
    [box.y + box.height, slice.y].map((y) => ({ x: getCenter(box).x, y })),
  );
  const width = Math.min(MAX_LANE_WIDTH, ...served.map((box) => box.width / 2));
  return createFlowMark({ id: 'endpoints', routes, tone: 'ok', width });
}

/** A sheet's outline cannot change its size gradually, so one of another size is a new mark. */
export function addSizeToKey(sheet: Mark): Mark {
  return { ...sheet, key: `${sheet.key} ${Math.round(sheet.width)} ${sheet.height}` };
}
