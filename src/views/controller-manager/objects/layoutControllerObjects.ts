/**
 * Lays out kube-controller-manager when it is opened on the cluster map: a column of controllers,
 * each beside a row of the objects that it reconciles, with an arrow to what it creates. A `Sheet`
 * is the card of one object. A family is a set of controllers that are shown together; `shop`,
 * named after the sample app, is that of Deployments.
 *
 * One family is shown at a time, and the garbage collector only while it matters. Of several
 * Deployments, it shows the chosen one or the one that the story speaks of. A Service's
 * EndpointSlices are one sheet, and the oldest sheets are left out of a full row.
 */

import type { ControllerId } from '../../../actions/controllerSwitches';
import { createApplyAction, SAMPLE_OBJECTS } from '../../../actions/sampleObjects';
import type { PanelProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import type { Size } from '../../../scenario/format/size';
import type { PodView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import { chooseFitting } from '../../../viz/chooseFitting';
import { type Area, area, getCenter, insetArea, type Point } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createButtonHandle, measureButton } from '../../../viz/kit/handle';
import type { Mark } from '../../../viz/marks';
import { measureTracks, placeRow, splitRow, splitStack } from '../../../viz/stack';
import { truncateEnd } from '../../../viz/text';
import type { ThingHandle } from '../../cards/thing';
import { describeClusterPods, listWorkloads } from '../../map/clusterPods';
import { CONTROLS_HEIGHT, getFrameInsets, isWide } from '../../map/opened/frameInsets';
import { createControllerArrow, isControllerLeftOut, layoutController } from './layoutController';
import {
  countColumns,
  layoutOwnerLines,
  layoutOwners,
  layoutSheet,
  type Owner,
  type Placed,
  type SheetRow,
} from './layoutOwners';
import {
  FAMILIES,
  type Family,
  getObjectFamily,
  listSheets,
  listUserPods,
  MAKERS,
  ROW_SAMPLES,
  type Sheet,
} from './objectRows';
import { objectsTexts } from './objectsTexts';
import { listReleaseHandles } from './releaseHandles';

export interface ObjectsInput {
  readonly objects: PanelProps['instant']['objects'];
  readonly size: Size;
  readonly lang: Lang;
  readonly family: Family;
  /** The ID of the Deployment to show, if there are several. */
  readonly workload?: string | undefined;
  /** The controller that the current caption is about. */
  readonly acting: ControllerId | null;
}

export const BACK_BUTTON_ID = 'show/deployments';
const ROW = { min: 32, max: 50, grow: 1.5 };
const ROW_GAP = { min: 3, max: 52 };
const GAP = 6;
const ARROW_INSET = 13;
const MAX_SHEET_WIDTH = 180;
/** The width that a Deployment's card keeps for its text before it gets a second button. */
const MIN_DEPLOYMENT_WIDTH = 90;
const BUTTON_HEIGHT = 28;
const BUTTON_GAP = 4;

export function layoutControllerObjects(input: ObjectsInput): Mark[] {
  const { objects, size, lang, family, acting } = input;
  // One entry for each row. Null stands for a row of pods, which has no controller of its own.
  const controllers: readonly (ControllerId | null)[] = FAMILIES[family];
  const { rows, bottom } = arrangeRows(size);
  const [lines, shapes]: [Mark[], Mark[]] = [[], []];
  const cards: { controller: ControllerId; index: number; card: Area; row: Area }[] = [];
  const firstInRow: (Area | undefined)[] = [];
  let above: SheetRow = { placed: [], marks: [] };
  for (const [index, { card, row }] of rows.entries()) {
    const rowController = controllers[index];
    if (rowController === undefined) break;
    const controller = rowController ?? (showsCollector(input) ? 'garbageCollector' : null);
    if (controller !== null) {
      shapes.push(
        ...layoutController(controller, { objects, lang, isActive: controller === acting }, card),
      );
      cards.push({ controller, index, card, row });
    }
    if (rowController === null) {
      shapes.push(...(above.pods ?? []).flatMap(({ marks }) => marks));
      firstInRow.push(above.pods?.flatMap(({ lineTargets }) => lineTargets)[0]?.box);
      continue;
    }
    const sheets = chooseSheets(input, rowController, row, above.placed);
    const podRow = controllers[index + 1] === null ? rows[index + 1]?.row : undefined;
    const current =
      podRow && sheets.length > 0
        ? layoutOwners(listOwners(input, sheets), row, podRow, {
            lang,
            bottom: controllers.at(-1) === null ? bottom : null,
          })
        : layoutSheets(input, rowController, sheets, row);
    lines.push(...layoutOwnerLines(above, current));
    shapes.push(...current.marks);
    firstInRow.push(current.marks[0]);
    above = current;
  }
  const arrows = cards.flatMap(({ controller, index, card, row }) => {
    // A controller in `MAKERS` points at the objects that it creates, which are in the next row.
    const target = firstInRow[MAKERS.includes(controller) ? index + 1 : index];
    const bendX = row.x - (isWide(size) ? 15 : 10);
    return target
      ? createControllerArrow(
          controller,
          routeArrow(card, bendX, target),
          isControllerLeftOut(controller, objects),
        )
      : [];
  });
  return [...arrows, ...lines, ...shapes];
}

/**
 * The button that returns to the Deployments' family. It takes the last controller's place, which
 * the other families leave empty.
 */
export function layoutBackButton({ objects, size, lang, family, workload }: ObjectsInput): Mark[] {
  const card = arrangeRows(size).rows.at(-1)?.card;
  if (family === 'shop' || card === undefined) return [];
  const titles = listSheets('deployment', objects, lang, workload).at(-1)?.titles;
  if (titles === undefined) return [];
  const maxWidth = card.width - 2 * GAP;
  const wordings = titles.map((title) => `← ${title}`);
  const text = truncateEnd(chooseFitting(wordings, maxWidth, 'strong'), 12, maxWidth, 'strong');
  const label = objectsTexts[lang].backTo(titles[0] ?? '');
  const [, box] = splitStack(card, [{}, BUTTON_HEIGHT]);
  return [createButtonHandle({ id: BACK_BUTTON_ID, text, label }, box)];
}

/**
 * An arrow to the next row starts near the card's bottom and ends near the target's top, so that it
 * does not overlap that row's own arrow.
 */
function routeArrow(card: Area, bendX: number, target: Area): Point[] {
  const tip = { x: target.x - 2, y: target.y + Math.min(target.height / 2, ARROW_INSET) };
  const [x, bottom] = [card.x + card.width, card.y + card.height];
  if (target.y < bottom) return [x, tip.x].map((end) => ({ x: end, y: getCenter(target).y }));
  const y = bottom - Math.min(card.height / 4, ARROW_INSET);
  return [{ x, y }, { x: bendX, y }, { x: bendX, y: tip.y }, tip];
}

/** Every family gets as many rows as the largest one, so that switching families moves nothing. */
function arrangeRows(size: Size): { rows: { card: Area; row: Area }[]; bottom: number } {
  const [picture] = splitStack(insetArea({ x: 0, y: 0, ...size }, 0, 2), [{}, CONTROLS_HEIGHT]);
  const rows = splitStack(picture, [
    { min: 2, max: 12, grow: 0.5 },
    ROW,
    { ...ROW_GAP, grow: 2 },
    ROW,
    ROW_GAP,
    ROW,
    ROW_GAP,
    ROW,
    { grow: 0.5 },
  ])
    .filter((_, i) => i % 2 === 1)
    .map((band) => splitColumns(band, size));
  return { rows, bottom: picture.y + picture.height };
}

/**
 * Divides a horizontal strip of the picture into a controller's card, inside the manager's frame,
 * and a row for its objects outside it.
 */
export function splitColumns(band: Area, size: Size): { card: Area; row: Area } {
  const frameWidth = size.width - getFrameInsets('controller-manager', size).right;
  const [inset, gutter] = isWide(size) ? [10, 26] : [4, 17];
  const [frame, , row] = splitRow(band, [frameWidth - 2, gutter + 2, {}, 2]);
  return { card: insetArea(frame, inset, 0), row };
}

/** The garbage collector is shown only while it is acting, or disabled by `--controllers`. */
function showsCollector({ objects, family, acting }: ObjectsInput): boolean {
  return (
    family === 'shop' &&
    (acting === 'garbageCollector' || isControllerLeftOut('garbageCollector', objects))
  );
}

/** The family's pods whose owner is gone. Those that name no owner go with the Deployments. */
function listOrphanPods({ objects, family }: ObjectsInput): PodView[] {
  return listUserPods(objects).filter(({ owner }) =>
    owner === '' ? family === 'shop' : getObjectFamily(owner) === family && !objects.get(owner),
  );
}

/**
 * Picks the objects for a row, dropping the oldest if not all fit, and sorts them in the order of
 * their owners.
 */
function chooseSheets(
  input: ObjectsInput,
  controller: ControllerId,
  row: Area,
  owners: readonly Placed[],
): (Sheet | null)[] {
  const sheets = listSheets(controller, input.objects, input.lang, input.workload);
  if (controller === 'node') return sheets;
  const rows: readonly (ControllerId | null)[] = FAMILIES[input.family];
  const isAbovePods = rows[rows.indexOf(controller) + 1] === null;
  const hasOrphanPods = isAbovePods && listOrphanPods(input).length > 0;
  const getOrder = (owned: Sheet | null) =>
    owned ? owners.findIndex(({ sheet }) => sheet?.id === owned.owner) : owners.length;
  return [...sheets, ...(hasOrphanPods ? [null] : [])]
    .slice(-countColumns(row))
    .sort((a, b) => getOrder(a) - getOrder(b));
}

function layoutSheets(
  input: ObjectsInput,
  controller: ControllerId,
  sheets: readonly (Sheet | null)[],
  row: Area,
): SheetRow {
  if (sheets.length === 0)
    return { placed: [], marks: layoutEmptyRow(controller, input.lang, row) };
  if (controller === 'deployment' && sheets[0]) return layoutDeployment(input, sheets[0], row);
  const track = ['endpointSlice', 'cronJob'].includes(controller) ? {} : { max: MAX_SHEET_WIDTH };
  const boxes = splitRow(
    row,
    sheets.map(() => track),
    { gap: GAP },
  );
  const placed = boxes.map((box, i) => ({ sheet: sheets[i] ?? null, box }));
  return { placed, marks: placed.flatMap((it) => layoutSheet(it, input.lang)) };
}

/** The Deployment's card has the buttons that roll out a new version. */
function layoutDeployment(input: ObjectsInput, sheet: Sheet, row: Area): SheetRow {
  const view = input.objects.get(sheet.id);
  const handles = view?.kind === 'workload' ? listReleaseHandles(view, input.lang) : [];
  const fullButtons = handles.slice(0, 2).map((handle) => createButton(handle));
  const { shortReleases } = objectsTexts[input.lang];
  const shortButtons = handles
    .slice(0, 2)
    .map((it) => createButton(it, shortReleases[it.id.split('/')[0] ?? '']));
  const measure = (marks: readonly Mark[]) =>
    measureTracks([...marks.map(({ width }) => width), 4], BUTTON_GAP);
  const fits = (marks: readonly Mark[]) => row.width - measure(marks) >= MIN_DEPLOYMENT_WIDTH;
  const buttons = [fullButtons, shortButtons].find(fits) ?? fullButtons.slice(0, 1);
  const [, controls] = splitRow(row, [{}, measure(buttons)]);
  const placed = { sheet, box: row };
  const card = layoutSheet(placed, input.lang, controls.width);
  return {
    placed: [placed],
    marks: [...card, ...placeRow(controls, buttons, { gap: BUTTON_GAP })],
  };
}

function listOwners(input: ObjectsInput, sheets: readonly (Sheet | null)[]): Owner[] {
  const { objects } = input;
  const userPods = listUserPods(objects);
  const items = describeClusterPods(userPods, listWorkloads(objects));
  return sheets.map((sheet) => {
    const ownedPods = sheet
      ? userPods.filter(({ owner, node }) => [owner, `node/${node}`].includes(sheet.id))
      : listOrphanPods(input);
    const pods = ownedPods.flatMap(({ id }) => items.get(id) ?? []);
    return { sheet, pods };
  });
}

/**
 * Draws a row without objects: a button that creates a sample object, or a placeholder if there is
 * no sample.
 */
function layoutEmptyRow(controller: ControllerId, lang: Lang, row: Area): Mark[] {
  const texts = objectsTexts[lang];
  const sample = ROW_SAMPLES[controller];
  if (sample === undefined) {
    const [box] = splitRow(row, [{ max: MAX_SHEET_WIDTH }]);
    return [
      createBoxMark(
        { id: `nothing for ${controller}`, text: texts.nothing, variant: 'empty' },
        box,
      ),
    ];
  }
  const names: Readonly<Record<string, string>> = texts.samples;
  const action = createApplyAction(SAMPLE_OBJECTS[sample]);
  return placeRow(row, [createButton({ id: `add/${sample}`, text: `+ ${names[sample]}`, action })]);
}

function createButton(handle: ThingHandle, text = handle.text): Mark {
  const box = area(0, 0, measureButton({ text }).width - GAP, BUTTON_HEIGHT);
  return createButtonHandle({ ...handle, text, label: handle.text }, box);
}
