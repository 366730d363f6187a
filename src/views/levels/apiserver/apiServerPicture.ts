/**
 * Lays out the results of a level (a game) in which the student makes the API server's decisions.
 * Each answered request gets a row.
 */

import type {
  AccessPicture,
  AnsweredRequest,
  AnsweredUpdate,
  StageOutcome,
  UpdatePicture,
} from '../../../scenario/levels/roles/apiserver';
import { area } from '../../../viz/geometry';
import { type BoxItem, createBoxMark } from '../../../viz/kit/box';
import { createStageMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createStoredObjectMark, measureStoredObjectHeight } from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import type { LevelCanvas } from '../roleView';
import { toVersionLines } from './apiServerBoard';
import type { ApiServerLevelTexts } from './apiServerTexts';

/**
 * Rows are sized to fit at least this many, so that their height is stable as requests are added.
 */
const USUAL_ROW_COUNT = 5;
const STAGE_STATES = {
  unreached: 'ahead',
  passed: 'done',
  rejected: 'failed',
  missed: 'active',
  overruled: 'failed',
} as const satisfies Record<StageOutcome, string>;

/** One column each for authentication, authorization, admission and the response. */
const COLUMN_COUNT = 4;
const STORED_OBJECT_WIDTH = 216;
/** The fraction of an update's row that shows the change. The remainder shows the result. */
const CHANGE_SHARE = 0.56;
const FIRST_ERROR_CODE = 400;
const HTTP_CONFLICT = 409;
const ACCESS_FONT_SIZE = { narrow: 10.5, wide: 13 };
/**
 * A request's row has a title above a line of boxes. `reserved` is the height of the title plus the
 * gap below the boxes, and `titleRise` is the distance of the title above the boxes.
 */
const ACCESS_ROW = { maxHeight: 84, boxTop: 22, titleRise: 12, reserved: 30, maxBoxHeight: 34 };
const COLUMN_GAP = { narrow: 4, wide: 18 };
const ARROW_MARGIN = 2;
const UPDATE_FONT_SIZE = { narrow: 11, wide: 15 };
const UPDATE_ROW = { maxPitch: 60, narrowGap: 4, wideGap: 12, resultGap: 6 };
/** The gap between the stored object and the list of updates (beside it, or below if narrow). */
const SHEET_GAP = { narrow: 8, wide: 24 };

/** Whether any stage passed a request that its rules reject, or rejected one that they allow. */
export function isMishandled({ stages }: AnsweredRequest): boolean {
  return stages.includes('missed') || stages.includes('overruled');
}

export function isServed({ code }: AnsweredRequest): boolean {
  return code < FIRST_ERROR_CODE;
}

/** Whether the update was rejected with 409 although it was based on the stored version. */
export function isWronglyRejected({ code, isStale }: AnsweredUpdate): boolean {
  return code === HTTP_CONFLICT && !isStale;
}

export function wasStored({ became: newVersion }: AnsweredUpdate): boolean {
  return newVersion !== '';
}

export function layoutAccessPicture(
  { requests }: AccessPicture,
  { width, height, isNarrow }: LevelCanvas,
  texts: ApiServerLevelTexts,
): Mark[] {
  const fontSize = isNarrow ? ACCESS_FONT_SIZE.narrow : ACCESS_FONT_SIZE.wide;
  const rowHeight = Math.min(
    ACCESS_ROW.maxHeight,
    height / Math.max(USUAL_ROW_COUNT, requests.length),
  );
  const gap = isNarrow ? COLUMN_GAP.narrow : COLUMN_GAP.wide;
  const columnWidth = (width - (COLUMN_COUNT - 1) * gap) / COLUMN_COUNT;
  const boxHeight = Math.min(ACCESS_ROW.maxBoxHeight, rowHeight - ACCESS_ROW.reserved);
  return requests.flatMap((request, row) => {
    const { user, action, name, code, stages } = request;
    const y = row * rowHeight + ACCESS_ROW.boxTop;
    const getCell = (column: number) =>
      area(column * (columnWidth + gap), y, columnWidth, boxHeight);
    const title = `${user || texts.stranger}: ${action} ${name}`;
    const titleMark = createLabelMark(
      { id: `${row}/title`, text: title, style: 'strong' },
      { x: 0, y: y - ACCESS_ROW.titleRise },
      fontSize + 2,
      width,
    );

    // Arrows lead to the response, or to the stage that rejected the request.
    const lastColumn = isServed(request)
      ? stages.length
      : stages.findLastIndex((outcome) => outcome !== 'unreached');
    const arrows = Array.from({ length: isNarrow ? 0 : lastColumn }, (_, i) => {
      const end = getCell(i + 1).x;
      const route = [end - gap + ARROW_MARGIN, end - ARROW_MARGIN].map((x) => ({
        x,
        y: y + boxHeight / 2,
      }));
      return createArrowMark({ id: `${row}/arrow/${i}`, route });
    });
    const stageMarks = stages.map((outcome, i) => {
      const stage = texts.stages[i] ?? '';
      const label = `${stage}: ${texts.outcomes[outcome]}`;
      const tone = outcome === 'missed' ? 'fail' : 'apiserver';
      const state = STAGE_STATES[outcome];
      return createStageMark(
        { id: `${row}/stage/${i}`, label, name: stage, tone, state },
        getCell(i),
        fontSize - 1,
      );
    });
    const response = {
      ...getResponseLook(request),
      id: `${row}/result`,
      label: `${title}: ${code}`,
      text: isNarrow && !isServed(request) ? String(code) : texts.results(code),
    };
    return [
      titleMark,
      ...arrows,
      ...stageMarks,
      createBoxMark(response, getCell(stages.length), fontSize),
    ];
  });
}

function getResponseLook(request: AnsweredRequest): Pick<BoxItem, 'variant' | 'tone'> {
  if (isMishandled(request)) return { variant: 'solid', tone: 'fail' };
  return isServed(request) ? { variant: 'tinted', tone: 'apiserver' } : { variant: 'plain' };
}

/** Draws the stored object, and a row for each update with its change and its result. */
export function layoutUpdatePicture(
  { name, stored, updates }: UpdatePicture,
  { width, height, isNarrow }: LevelCanvas,
  texts: ApiServerLevelTexts,
): Mark[] {
  const fontSize = isNarrow ? UPDATE_FONT_SIZE.narrow : UPDATE_FONT_SIZE.wide;
  const lines = stored ? toVersionLines(stored) : [];
  const sheetHeight = measureStoredObjectHeight(lines.length, fontSize);
  const sheetWidth = isNarrow ? width : STORED_OBJECT_WIDTH;
  const sheet = area(width - sheetWidth, 0, sheetWidth, sheetHeight);
  const list = isNarrow
    ? area(0, sheetHeight + SHEET_GAP.narrow, width, height - sheetHeight - SHEET_GAP.narrow)
    : area(0, 0, sheet.x - SHEET_GAP.wide, height);
  const rowPitch = Math.min(
    UPDATE_ROW.maxPitch,
    list.height / Math.max(USUAL_ROW_COUNT + 1, updates.length),
  );
  const lostChanges = updates.flatMap(({ undone }) => undone);
  const rows = updates.flatMap((update, i) => {
    const { user, changes, basedOn, became: newVersion, code } = update;
    const isLost = wasStored(update) && changes.some((line) => lostChanges.includes(line));
    const isWrong = update.undone.length > 0 || isWronglyRejected(update);
    const y = list.y + i * rowPitch;
    const boxHeight = rowPitch - (isNarrow ? UPDATE_ROW.narrowGap : UPDATE_ROW.wideGap);
    const change = `${user} · ${changes.join(', ')}`;
    const resultX = CHANGE_SHARE * list.width;
    const changeBox: BoxItem = {
      ...getChangeLook(update, isLost),
      id: `${i}/change`,
      label: isLost ? `${change}: ${texts.lost}` : change,
      text: change,
      details: isLost ? [texts.lost] : [],
    };
    const resultBox: BoxItem = {
      id: `${i}/result`,
      label: texts.basedOn(user, basedOn),
      text: wasStored(update)
        ? texts.readAndStored(basedOn, newVersion)
        : texts.readAndRejected(basedOn, code),
      variant: 'plain',
      tone: isWrong ? 'fail' : 'muted',
      ...(isWrong && { icon: 'warning' }),
    };
    return [
      createBoxMark(changeBox, area(0, y, resultX - UPDATE_ROW.resultGap, boxHeight), fontSize),
      createBoxMark(resultBox, area(resultX, y, list.width - resultX, boxHeight), fontSize - 1),
    ];
  });
  const object = { id: 'stored', label: `${texts.stored}: ${lines.join(', ')}`, name, lines };
  const state = lostChanges.length > 0 ? 'failed' : 'stored';
  return [
    createStoredObjectMark({ ...object, kind: texts.stored, tone: 'etcd', state }, sheet, fontSize),
    ...rows,
  ];
}

function getChangeLook(update: AnsweredUpdate, isLost: boolean): Pick<BoxItem, 'variant' | 'tone'> {
  if (isLost) return { variant: 'solid', tone: 'fail' };
  return wasStored(update)
    ? { variant: 'tinted', tone: 'etcd' }
    : { variant: 'empty', tone: 'muted' };
}
