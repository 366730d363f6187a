/** Lays out the controllers in a column, each beside a row of the objects that it compares. */

import { type ControllerId, isLeftOut } from '../../../actions/controllerSwitches';
import {
  createApplyAction,
  createDeleteAction,
  SAMPLE_OBJECTS,
} from '../../../actions/sampleObjects';
import type { PanelProps } from '../../../hooks/viewProps';
import type { Lang } from '../../../i18n/text';
import type { Size } from '../../../scenario/panel';
import type { PodView } from '../../../sim/cluster/inspection/apiserver/objectViews';
import { getColumn, routeBetween } from '../../../viz/arrange';
import { type Area, area, getCenter } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { describePods } from '../../../viz/kit/describePods';
import { createFlowMark } from '../../../viz/kit/flow';
import { createButtonHandle, createRoundHandle, measureButton } from '../../../viz/kit/handle';
import { createArrowMark, createLinkMark } from '../../../viz/kit/link';
import { createSheetMark } from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import { measureText } from '../../../viz/text';
import { DELETE_SPACE, layoutPods } from '../../map/layoutPods';
import { CONTROLS_HEIGHT, getFrameInsets, isWide } from '../../map/opened/frameInsets';
import { findManager, layoutController } from './layoutController';
import {
  FAMILIES,
  type Family,
  listSheets,
  listUserPods,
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
  /** The controller that the current sentence is about. */
  readonly acting: ControllerId | null;
}

/** A sheet with its place. The pods without an owner have a column, but no sheet. */
interface Placed {
  readonly sheet: Sheet | null;
  readonly box: Area;
}

const MAX_ROW_HEIGHT = 78;
const MAX_SHEET = { width: 230, height: 46 };
const GAP = 6;
/** A narrower sheet is deleted from its card. */
const MIN_WIDTH_FOR_DELETE = 140;
const MIN_COLUMN_WIDTH = 52;

export function layoutControllerObjects(input: ObjectsInput): Mark[] {
  const { objects, size, lang, family, acting } = input;
  const rows: readonly (ControllerId | null)[] = FAMILIES[family];
  const columnWidth = size.width - getFrameInsets('controller-manager', size).right;
  const inset = isWide(size) ? 10 : 4;
  const pitch = Math.min(MAX_ROW_HEIGHT, (size.height - CONTROLS_HEIGHT) / 4);
  const height = Math.min(MAX_SHEET.height, pitch - 3);
  const left = columnWidth + (isWide(size) ? 26 : 14);
  const [lines, things]: [Mark[], Mark[]] = [[], []];
  let above: readonly Placed[] = [];
  for (const [index, own] of rows.entries()) {
    const row = area(left, index * pitch + 2, size.width - left - 2, height);
    const controller = own ?? (showsCollector(input) ? 'garbageCollector' : null);
    if (controller !== null) {
      const card = area(inset, row.y, columnWidth - 2 * inset - 2, height);
      things.push(
        ...layoutController(controller, { objects, lang, isActive: controller === acting }, card),
      );
      lines.push(createControllerArrow(controller, objects, card, left));
    }
    if (own === null) {
      const isLast = index === rows.length - 1;
      const box = {
        ...row,
        height: isLast ? size.height - CONTROLS_HEIGHT - row.y - 6 : pitch - 8,
      };
      for (const owner of above) {
        const pods = layoutOwnedPods(input, owner, {
          ...box,
          x: owner.box.x,
          width: owner.box.width,
        });
        things.push(...pods);
        if (owner.sheet && pods[0])
          lines.push(createOwnerLine(`${owner.sheet.id} pods`, owner.box, pods[0]));
      }
      continue;
    }
    const sheets = listSheets(own, objects, lang);
    const hasStrays = own === 'replicaSet' && listStrays(objects).length > 0;
    const placed = placeSheets(
      sheets,
      hasStrays,
      rows[index + 1] === null || own === 'endpointSlice',
      own === 'deployment' ? leaveRoomForRelease(row, lang) : row,
    );
    for (const { sheet, box } of placed) {
      const owner = above.find((other) => sheet && other.sheet?.id === sheet.owner);
      if (owner && sheet) lines.push(createOwnerLine(sheet.id, owner.box, box));
      if (sheet?.endpoints) lines.push(createLanes(sheet.endpoints, things, box));
      things.push(...layoutSheet(input, sheet, box));
    }
    things.push(...layoutButtons(input, own, placed, row));
    if (placed.length === 0 && !ROW_SAMPLES[own]) things.push(createEmptyPlace(own, lang, row));
    above = placed;
  }
  return [...lines, ...things];
}

function createEmptyPlace(controller: ControllerId, lang: Lang, row: Area): Mark {
  const item = { id: `nothing for ${controller}`, text: objectsTexts[lang].nothing };
  const width = Math.min(row.width, MAX_SHEET.width - 50);
  return createBoxMark({ ...item, variant: 'empty' }, { ...row, width });
}

function leaveRoomForRelease(row: Area, lang: Lang): Area {
  return {
    ...row,
    width: row.width - measureButton({ text: objectsTexts[lang].release }).width - 1,
  };
}

/** The garbage collector has a row only while it matters. */
function showsCollector({ objects, family, acting }: ObjectsInput): boolean {
  const flag = findManager('garbageCollector', objects)?.line.controllers;
  return (
    family === 'shop' && (acting === 'garbageCollector' || isLeftOut('garbageCollector', flag))
  );
}

/** The pods that have no owner, or whose ReplicaSet is gone. */
function listStrays(objects: ObjectsInput['objects']): PodView[] {
  return listUserPods(objects).filter(
    ({ owner }) => owner === '' || (owner.startsWith('replicaset/') && !objects.get(owner)),
  );
}

/** Sheets with pods under them share the whole row. Where room is short, the oldest are left out. */
function placeSheets(
  sheets: readonly Sheet[],
  hasStrays: boolean,
  fillsRow: boolean,
  row: Area,
): Placed[] {
  const capacity = Math.floor((row.width + GAP) / (MIN_COLUMN_WIDTH + GAP));
  const items = [...sheets, ...(hasStrays ? [null] : [])];
  const shown = sheets[0]?.id.startsWith('node/') ? items : items.slice(-capacity);
  const width = fillsRow ? row.width : Math.min(row.width, shown.length * (MAX_SHEET.width - 50));
  return shown.map((sheet, i) => ({
    sheet,
    box: getColumn({ ...row, width }, i, shown.length, shown.length > capacity ? 2 : GAP),
  }));
}

function layoutSheet({ lang }: ObjectsInput, sheet: Sheet | null, box: Area): Mark[] {
  const texts = objectsTexts[lang];
  if (sheet === null)
    return [createBoxMark({ id: 'no owner', variant: 'empty', text: texts.noOwner }, box)];
  const { id, titles, gists, isAmiss, endpoints } = sheet;
  const [kind = '', ...path] = id.split('/');
  const canDelete =
    box.width >= MIN_WIDTH_FOR_DELETE &&
    !endpoints &&
    !['node', 'serviceaccount', 'deployment'].includes(kind);
  const room = box.width - (box.width < 60 ? 2 : 12) - (canDelete ? 20 : 0);
  const lines = [titles, gists].map(
    (texts, i) =>
      texts.find((text) => measureText(text, 12, i === 0 ? 'strong' : '') <= room) ??
      texts.at(-1) ??
      '',
  );
  const item = { id, label: `${titles[0]}: ${gists[0]}`, lines, isAligned: box.width >= 60 };
  const mark = createSheetMark({ ...item, tone: isAmiss ? 'fail' : 'muted' }, box);
  if (!canDelete) return [mark];
  const action = createDeleteAction(`${kind}/${path.at(-1)}`);
  const handle = { id: `delete/${id}`, label: texts.delete(titles[0] ?? ''), action };
  return [
    mark,
    createRoundHandle('delete', handle, { x: box.x + box.width - 13, y: getCenter(box).y + 3 }),
  ];
}

/** A Deployment has its releases beside it, and an empty row the button that fills it. */
function layoutButtons(
  input: ObjectsInput,
  controller: ControllerId,
  placed: readonly Placed[],
  row: Area,
): Mark[] {
  const { objects, lang } = input;
  const last = placed.at(-1);
  const view = objects.get(last?.sheet?.id ?? '');
  const sample = ROW_SAMPLES[controller];
  const names: Readonly<Record<string, string>> = objectsTexts[lang].samples;
  const handles =
    last === undefined && sample
      ? [
          {
            id: `add/${sample}`,
            text: `+ ${names[sample]}`,
            action: createApplyAction(SAMPLE_OBJECTS[sample]),
          },
        ]
      : view?.kind === 'workload' && view.type === 'Deployment'
        ? listReleaseHandles(view, lang).slice(0, 2)
        : [];
  let x = last ? last.box.x + last.box.width + GAP : row.x;
  return handles.flatMap((handle) => {
    const { width, height } = measureButton(handle);
    const box = area(x, getCenter(row).y - height / 2, width - 6, height);
    x += box.width + GAP;
    return x - GAP <= row.x + row.width
      ? createButtonHandle({ ...handle, label: handle.text }, box)
      : [];
  });
}

function layoutOwnedPods({ objects, lang }: ObjectsInput, { sheet }: Placed, box: Area): Mark[] {
  const texts = objectsTexts[lang];
  const all = listUserPods(objects);
  const items = describePods(all);
  const own = sheet
    ? all.filter(({ owner, node }) => [owner, `node/${node}`].includes(sheet.id))
    : listStrays(objects);
  const pods = own.flatMap(({ id }) => items.get(id) ?? []);
  const marks = layoutPods(
    pods,
    { ...box, y: box.y + 4, height: box.height - 8 },
    { prefersNames: box.width >= 96 },
  );
  const handles = marks.flatMap((mark) => {
    const pod = pods.find(({ id }) => id === mark.key);
    const name = mark.key.split('/').at(-1) ?? '';
    const textEnd = Math.max(
      0,
      ...(mark.texts ?? []).map(({ x, text, className }) => x + measureText(text, 12, className)),
    );
    if (
      !pod ||
      pod.state === 'terminating' ||
      textEnd === 0 ||
      mark.width - textEnd < DELETE_SPACE + 5
    )
      return [];
    const item = {
      id: `delete/${name}`,
      label: texts.delete(name),
      action: createDeleteAction(`pod/${name}`),
    };
    return createRoundHandle('delete', item, { x: mark.x + mark.width - 10, y: getCenter(mark).y });
  });
  const last = marks.at(-1);
  const width = measureText(texts.missing, 12) + 16;
  const place = area(
    last ? last.x + last.width + 4 : box.x,
    last?.y ?? box.y + 4,
    width,
    last?.height ?? 24,
  );
  const hasRoom = place.height >= 19 && place.x + width <= box.x + box.width;
  const gap =
    sheet?.missing && hasRoom
      ? [
          createBoxMark(
            { id: `${sheet.id} missing`, variant: 'empty', isRound: true, text: texts.missing },
            place,
          ),
        ]
      : [];
  return [...marks, ...gap, ...handles];
}

/** Leads from a controller's card to the objects that it compares, which begin at `left`. */
export function createControllerArrow(
  controller: ControllerId,
  objects: ObjectsInput['objects'],
  card: Area,
  left: number,
): Mark {
  const route = [card.x + card.width, left - 2].map((x) => ({ x, y: getCenter(card).y }));
  const isOut = isLeftOut(controller, findManager(controller, objects)?.line.controllers);
  const tone = isOut ? 'muted' : 'controller-manager';
  return createArrowMark({ id: `from ${controller}`, route, isDashed: isOut, tone });
}

export function createOwnerLine(id: string, owner: Area, owned: Area): Mark {
  return createLinkMark({ id: `owns ${id}`, route: routeBetween(owner, owned) });
}

function createLanes(endpoints: readonly string[], marks: readonly Mark[], slice: Area): Mark {
  const routes = marks
    .filter(({ key }) => endpoints.includes(key))
    .map(getCenter)
    .map(({ x, y }) => [
      { x, y },
      { x, y: slice.y },
    ]);
  return createFlowMark({ id: 'endpoints', routes, tone: 'ok', width: 7 });
}
