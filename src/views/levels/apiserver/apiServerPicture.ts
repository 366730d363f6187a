/** The whole picture of the API server: a row for each request, with how far it came. */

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

/** Rows keep their height for as long as there are at most this many. */
const USUAL_ROW_COUNT = 5;
const STAGE_STATES = {
  unreached: 'ahead',
  passed: 'done',
  rejected: 'failed',
  missed: 'active',
  overruled: 'failed',
} as const satisfies Record<StageOutcome, string>;

/** The three stages, and the response. */
const COLUMN_COUNT = 4;
const STORED_OBJECT_WIDTH = 216;
/** The share of an update's row that names the change. The rest shows its result. */
const CHANGE_SHARE = 0.56;

/** A stage has passed a request that it should have rejected, or the other way around. */
export function isMishandled({ stages }: AnsweredRequest): boolean {
  return stages.includes('missed') || stages.includes('overruled');
}

export function isServed({ code }: AnsweredRequest): boolean {
  return code < 400;
}

/** The update got a conflict, although it was based on the stored version. */
export function isRejectedInVain({ code, isStale }: AnsweredUpdate): boolean {
  return code === 409 && !isStale;
}

export function wasStored({ became: newVersion }: AnsweredUpdate): boolean {
  return newVersion !== '';
}

export function layoutAccessPicture(
  { requests }: AccessPicture,
  { width, height, isNarrow }: LevelCanvas,
  texts: ApiServerLevelTexts,
): Mark[] {
  const fontSize = isNarrow ? 10.5 : 13;
  const rowHeight = Math.min(84, height / Math.max(USUAL_ROW_COUNT, requests.length));
  const gap = isNarrow ? 4 : 18;
  const columnWidth = (width - (COLUMN_COUNT - 1) * gap) / COLUMN_COUNT;
  const boxHeight = Math.min(34, rowHeight - 30);
  return requests.flatMap((request, row) => {
    const { user, action, name, code, stages } = request;
    const y = row * rowHeight + 22;
    const getCell = (column: number) =>
      area(column * (columnWidth + gap), y, columnWidth, boxHeight);
    const title = `${user || texts.stranger}: ${action} ${name}`;
    const titleMark = createLabelMark(
      { id: `${row}/title`, text: title, style: 'strong' },
      { x: 0, y: y - 12 },
      fontSize + 2,
      width,
    );

    // Arrows lead to the response, or to the stage that rejected the request.
    const lastColumn = isServed(request)
      ? stages.length
      : stages.findLastIndex((outcome) => outcome !== 'unreached');
    const arrows = Array.from({ length: isNarrow ? 0 : lastColumn }, (_, i) => {
      const end = getCell(i + 1).x;
      const route = [end - gap + 2, end - 2].map((x) => ({ x, y: y + boxHeight / 2 }));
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

/** The stored object, and a row for each update with its change and its result. */
export function layoutUpdatePicture(
  { name, stored, updates }: UpdatePicture,
  { width, height, isNarrow }: LevelCanvas,
  texts: ApiServerLevelTexts,
): Mark[] {
  const fontSize = isNarrow ? 11 : 15;
  const lines = stored ? toVersionLines(stored) : [];
  const sheetHeight = measureStoredObjectHeight(lines.length, fontSize);
  const sheetWidth = isNarrow ? width : STORED_OBJECT_WIDTH;
  const sheet = area(width - sheetWidth, 0, sheetWidth, sheetHeight);
  const list = isNarrow
    ? area(0, sheetHeight + 8, width, height - sheetHeight - 8)
    : area(0, 0, sheet.x - 24, height);
  const rowPitch = Math.min(60, list.height / Math.max(USUAL_ROW_COUNT + 1, updates.length));
  const lostChanges = updates.flatMap(({ undone }) => undone);
  const rows = updates.flatMap((update, i) => {
    const { user, changes, basedOn, became: newVersion, code } = update;
    const isLost = wasStored(update) && changes.some((line) => lostChanges.includes(line));
    const isWrong = update.undone.length > 0 || isRejectedInVain(update);
    const y = list.y + i * rowPitch;
    const boxHeight = rowPitch - (isNarrow ? 4 : 12);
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
      createBoxMark(changeBox, area(0, y, resultX - 6, boxHeight), fontSize),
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
