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

const USUAL_ROW_COUNT = 5;
const STAGE_STATES = {
  unreached: 'ahead',
  passed: 'done',
  rejected: 'failed',
  missed: 'active',
  overruled: 'failed',
} as const satisfies Record<StageOutcome, string>;

export function isMishandled({ stages }: AnsweredRequest): boolean {
  return stages.includes('missed') || stages.includes('overruled');
}

export function isRejectedInVain({ code, isStale }: AnsweredUpdate): boolean {
  return code === 409 && !isStale;
}

export function layoutAccessPicture(
  { requests }: AccessPicture,
  { width, height, isNarrow }: LevelCanvas,
  texts: ApiServerLevelTexts,
): Mark[] {
  const fontSize = isNarrow ? 10.5 : 13;
  const rowHeight = Math.min(84, height / Math.max(USUAL_ROW_COUNT, requests.length));
  const gap = isNarrow ? 4 : 18;
  const columnWidth = (width - 3 * gap) / 4;
  const boxHeight = Math.min(34, rowHeight - 30);
  return requests.flatMap((request, row) => {
    const { user, action, name, code, stages } = request;
    const y = row * rowHeight + 22;
    const getCell = (column: number) =>
      area(column * (columnWidth + gap), y, columnWidth, boxHeight);
    const title = `${user || texts.stranger}: ${action} ${name}`;
    const isServed = code < 400;
    const result: Pick<BoxItem, 'variant' | 'tone'> = isMishandled(request)
      ? { variant: 'solid', tone: 'fail' }
      : isServed
        ? { variant: 'tinted', tone: 'apiserver' }
        : { variant: 'plain' };
    const reached = isServed ? stages.length : stages.findLastIndex((it) => it !== 'unreached');
    const arrows = Array.from({ length: isNarrow ? 0 : reached }, (_, i) => {
      const end = getCell(i + 1).x;
      const route = [end - gap + 2, end - 2].map((x) => ({ x, y: y + boxHeight / 2 }));
      return createArrowMark({ id: `${row}/arrow/${i}`, route });
    });
    return [
      createLabelMark(
        { id: `${row}/title`, text: title, style: 'strong' },
        { x: 0, y: y - 12 },
        fontSize + 2,
        width,
      ),
      ...arrows,
      ...stages.map((outcome, i) => {
        const stage = texts.stages[i] ?? '';
        const label = `${stage}: ${texts.outcomes[outcome]}`;
        const tone = outcome === 'missed' ? 'fail' : 'apiserver';
        const state = STAGE_STATES[outcome];
        return createStageMark(
          { id: `${row}/stage/${i}`, label, name: stage, tone, state },
          getCell(i),
          fontSize - 1,
        );
      }),
      createBoxMark(
        {
          ...result,
          id: `${row}/result`,
          label: `${title}: ${code}`,
          text: isNarrow && !isServed ? String(code) : texts.results(code),
        },
        getCell(stages.length),
        fontSize,
      ),
    ];
  });
}

export function layoutUpdatePicture(
  { name, stored, updates }: UpdatePicture,
  { width, height, isNarrow }: LevelCanvas,
  texts: ApiServerLevelTexts,
): Mark[] {
  const fontSize = isNarrow ? 11 : 15;
  const lines = stored ? toVersionLines(stored) : [];
  const sheetHeight = measureStoredObjectHeight(lines.length, fontSize);
  const sheet = isNarrow ? area(0, 0, width, sheetHeight) : area(width - 216, 0, 216, sheetHeight);
  const list = isNarrow
    ? area(0, sheetHeight + 8, width, height - sheetHeight - 8)
    : area(0, 0, sheet.x - 24, height);
  const step = Math.min(60, list.height / Math.max(USUAL_ROW_COUNT + 1, updates.length));
  const lost = updates.flatMap(({ undone }) => undone);
  const rows = updates.flatMap((update, i) => {
    const { user, changes, basedOn, became, code } = update;
    const isLost = became !== '' && changes.some((line) => lost.includes(line));
    const isWrong = update.undone.length > 0 || isRejectedInVain(update);
    const y = list.y + i * step;
    const boxHeight = step - (isNarrow ? 4 : 12);
    const change = `${user} · ${changes.join(', ')}`;
    const result = became
      ? texts.readAndStored(basedOn, became)
      : texts.readAndRejected(basedOn, code);
    const split = 0.56 * list.width;
    return [
      createBoxMark(
        {
          id: `${i}/change`,
          label: isLost ? `${change}: ${texts.lost}` : change,
          text: change,
          details: isLost ? [texts.lost] : [],
          variant: isLost ? 'solid' : became === '' ? 'empty' : 'tinted',
          tone: isLost ? 'fail' : became === '' ? 'muted' : 'etcd',
        },
        area(0, y, split - 6, boxHeight),
        fontSize,
      ),
      createBoxMark(
        {
          id: `${i}/result`,
          label: texts.basedOn(user, basedOn),
          text: result,
          variant: 'plain',
          tone: isWrong ? 'fail' : 'muted',
          ...(isWrong && { icon: 'warning' }),
        },
        area(split, y, list.width - split, boxHeight),
        fontSize - 1,
      ),
    ];
  });
  const object = { id: 'stored', label: `${texts.stored}: ${lines.join(', ')}`, name, lines };
  const state = lost.length > 0 ? 'failed' : 'stored';
  return [
    createStoredObjectMark({ ...object, kind: texts.stored, tone: 'etcd', state }, sheet, fontSize),
    ...rows,
  ];
}
