/**
 * Lays out the board of the API server levels. A level is a game in which the student makes a
 * component's decisions, and its board is the drawing shown during a decision. This board shows the
 * request, and the data that the server uses to accept or reject it.
 */

import type {
  AccessBoard,
  AdmissionBoard,
  ApiServerBoard,
  ShownVersion,
  UpdateBoard,
} from '../../../scenario/levels/roles/apiserver';
import { type Area, area } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createClientMark, createStageMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark } from '../../../viz/kit/link';
import { createStoredObjectMark, measureStoredObjectHeight } from '../../../viz/kit/storedObject';
import type { Mark } from '../../../viz/marks';
import type { BoardInput } from '../roleView';
import { layoutYouCard, YOU_CARD_HEADER } from '../youCard';
import { type ApiServerLevelTexts, apiServerLevelTexts } from './apiServerTexts';

const STAGE_GAP = 6;
const VERSION_TITLE_HEIGHT = 26;
/** Splits a label after its prefix, as in `pod-security.kubernetes.io/` and `enforce`. */
const AFTER_SLASH = /(?<=\/)/;
const PADDING = 12;
const FONT_SIZE = { narrow: 12, wide: 15 };
const STAGE_FONT_SIZE = { narrow: 11, wide: 13 };
const SHEET_FONT_SIZE = { narrow: 10.5, admission: 14, update: 17 };
const CLIENT_HEIGHT = { narrow: 60, wide: 84 };
/**
 * The gap between the client and the student's card. The arrow ends `tip` pixels above the card.
 */
const ARROW_GAP = { narrow: 14, wide: 28, tip: 2 };
const STAGE_HEIGHT = { narrow: 22, wide: 28 };
const GAP_BELOW_STAGES = { narrow: 6, wide: 18 };
/** The height and the vertical center of a table's title, as multiples of the font size. */
const TABLE_TITLE = { height: 1.7, centerY: 0.7 };
const TABLE_ROW = { maxPitch: 46, narrowGap: 3, wideGap: 6 };
const ADMISSION_SHEET = { lineCount: 2, bottomPadding: 6 };
const VERSION_TITLE_Y = 10;
const COLUMN_GAP = { narrow: 6, wide: 20 };
const ROW_GAP = 4;

/** The area inside the student's card, with the settings that are needed to draw in it. */
interface Content extends Area {
  readonly isNarrow: boolean;
  readonly fontSize: number;
  readonly texts: ApiServerLevelTexts;
}

export function layoutApiServerBoard(input: BoardInput<ApiServerBoard, unknown, unknown>): Mark[] {
  const { turn, canvas, lang } = input;
  const { known } = turn;
  const { width, height, isNarrow } = canvas;
  const texts = apiServerLevelTexts[lang];
  const fontSize = isNarrow ? FONT_SIZE.narrow : FONT_SIZE.wide;
  const client = area(0, 0, width, isNarrow ? CLIENT_HEIGHT.narrow : CLIENT_HEIGHT.wide);
  const cardTop = client.height + (isNarrow ? ARROW_GAP.narrow : ARROW_GAP.wide);
  const top = cardTop + YOU_CARD_HEADER + PADDING;
  const inside = area(PADDING, top, width - 2 * PADDING, height - top - PADDING);
  const content = { ...inside, isNarrow, fontSize, texts };
  const requestLines =
    known.type === 'update'
      ? [`request: update ${known.kind} ${known.name}`, `user: ${turn.subject}`]
      : [
          `request: ${known.action} ${known.name} in ${known.namespace}`,
          `Authorization: Bearer ${known.token}`,
        ];
  const route = [client.height, cardTop - ARROW_GAP.tip].map((y) => ({ x: width / 2, y }));
  const you = { title: texts.you, label: texts.youSeeLabel, tone: 'apiserver', lang } as const;
  return [
    createClientMark(
      { id: 'client', label: requestLines.join('. '), name: 'kubectl', output: requestLines },
      client,
      isNarrow ? fontSize : fontSize + 1,
    ),
    createArrowMark({ id: 'arrives', route, tone: 'ink', weight: 'strong' }),
    ...layoutYouCard(you, area(0, cardTop, width, height - cardTop)),
    ...(known.type === 'update' ? layoutUpdate(known, content) : layoutChecks(known, content)),
  ];
}

/**
 * Draws a row of the three stages (authentication, authorization and admission), and below it the
 * data that the current stage checks.
 */
function layoutChecks(board: AccessBoard | AdmissionBoard, content: Content): Mark[] {
  const { x, y, width, height, texts, isNarrow } = content;
  const stageHeight = isNarrow ? STAGE_HEIGHT.narrow : STAGE_HEIGHT.wide;
  const stageWidth = (width + STAGE_GAP) / texts.stages.length - STAGE_GAP;
  // The student decides authentication and authorization together, so both are shown as active.
  const states =
    board.type === 'access'
      ? (['active', 'active', 'ahead'] as const)
      : (['done', 'done', 'active'] as const);
  const stages = texts.stages.map((name, i) =>
    createStageMark(
      {
        id: `stage/${i}`,
        label: texts.stageQuestions[i] ?? name,
        name,
        tone: 'apiserver',
        state: states[i] ?? 'ahead',
      },
      area(x + i * (stageWidth + STAGE_GAP), y, stageWidth, stageHeight),
      isNarrow ? STAGE_FONT_SIZE.narrow : STAGE_FONT_SIZE.wide,
    ),
  );
  const gap = stageHeight + (isNarrow ? GAP_BELOW_STAGES.narrow : GAP_BELOW_STAGES.wide);
  const below = { ...content, y: y + gap, height: height - gap };
  return [
    ...stages,
    ...(board.type === 'access' ? layoutRules(board, below) : layoutAdmission(board, below)),
  ];
}

/** Draws two tables: the token file, and the RoleBindings of the request's namespace. */
function layoutRules({ tokens, bindings, namespace }: AccessBoard, content: Content): Mark[] {
  const { texts, isNarrow, fontSize } = content;
  const tables = [
    {
      title: texts.tokenFile,
      rows: tokens.map(({ token, user, groups }) => [
        token,
        texts.userInGroups(user, groups.join(', ')),
      ]),
    },
    {
      title: texts.bindings(namespace),
      rows: bindings.map(({ subjects, rights }) => [subjects, rights]),
    },
  ];
  return tables.flatMap(({ title, rows }, i) => {
    const { x, y, width, height } = isNarrow ? getRow(content, i) : getColumn(content, i);
    const titleHeight = TABLE_TITLE.height * fontSize;
    const rowPitch = Math.min(
      TABLE_ROW.maxPitch,
      (height - titleHeight) / Math.max(1, rows.length),
    );
    return [
      createLabelMark(
        { id: `table/${i}`, text: title, style: 'strong' },
        { x, y: y + TABLE_TITLE.centerY * fontSize },
        fontSize,
        width,
      ),
      ...rows.map(([text = '', detail = ''], row) =>
        createBoxMark(
          {
            id: `table/${i}/${row}`,
            label: `${text}: ${detail}`,
            text,
            details: [detail],
            variant: 'plain',
            isCode: true,
          },
          area(
            x,
            y + titleHeight + row * rowPitch,
            width,
            rowPitch - (isNarrow ? TABLE_ROW.narrowGap : TABLE_ROW.wideGap),
          ),
          fontSize,
        ),
      ),
    ];
  });
}

/** Draws the object that awaits admission, and the labels of its namespace. */
function layoutAdmission(board: AdmissionBoard, content: Content): Mark[] {
  // Put a label's prefix on a separate line, because the whole key is too wide for a column.
  const labels = board.namespaceLabels.flatMap(([key, value]) =>
    `${key}: ${value}`.split(AFTER_SLASH),
  );
  const sheets = [
    { id: 'sent', kind: board.kind, name: board.name, lines: board.lines },
    { id: 'namespace', kind: 'Namespace', name: board.namespace, lines: labels },
  ];
  const fontSize = content.isNarrow ? SHEET_FONT_SIZE.narrow : SHEET_FONT_SIZE.admission;
  return sheets.map((sheet, i) => {
    const bounds = content.isNarrow ? getRow(content, i) : getColumn(content, i);
    const height = Math.min(
      bounds.height,
      measureStoredObjectHeight(ADMISSION_SHEET.lineCount, fontSize) +
        ADMISSION_SHEET.bottomPadding,
    );
    const label = `${sheet.kind} ${sheet.name}: ${sheet.lines.join(' ')}`;
    return createStoredObjectMark({ ...sheet, label }, { ...bounds, height }, fontSize);
  });
}

/** Draws the version of the object that the client sent, beside the version in etcd. */
function layoutUpdate({ kind, name, sent, stored }: UpdateBoard, content: Content): Mark[] {
  const { texts, isNarrow } = content;
  const fontSize = isNarrow ? SHEET_FONT_SIZE.narrow : SHEET_FONT_SIZE.update;
  const sides = [
    { id: 'sent', title: texts.sent, lines: toVersionLines(sent), tone: 'ink' },
    { id: 'stored', title: texts.stored, lines: toVersionLines(stored), tone: 'etcd' },
  ] as const;
  return sides.flatMap(({ id, title, lines, tone }, i) => {
    const { x, y, width, height } = getColumn(content, i);
    const sheetHeight = Math.min(
      height - VERSION_TITLE_HEIGHT,
      measureStoredObjectHeight(lines.length, fontSize),
    );
    const label = `${title}: ${lines.join(', ')}`;
    return [
      createLabelMark(
        { id: `${id}/title`, text: title, style: 'strong' },
        { x, y: y + VERSION_TITLE_Y },
        content.fontSize,
      ),
      createStoredObjectMark(
        { id, label, kind, name, lines, tone },
        area(x, y + VERSION_TITLE_HEIGHT, width, sheetHeight),
        fontSize,
      ),
    ];
  });
}

export function toVersionLines({ version, data }: ShownVersion): string[] {
  const fields = Object.entries(data).map(([key, value]) => `${key}: ${value}`);
  return [`resourceVersion: ${version}`, ...fields];
}

/** Returns the left (`index` 0) or right (`index` 1) half of the content area. */
function getColumn({ x, y, width, height, isNarrow }: Content, index: number): Area {
  const gap = isNarrow ? COLUMN_GAP.narrow : COLUMN_GAP.wide;
  const half = (width - gap) / 2;
  return area(x + index * (half + gap), y, half, height);
}

/** Returns the upper (`index` 0) or lower (`index` 1) half of the content area. */
function getRow({ x, y, width, height }: Content, index: number): Area {
  const half = (height - ROW_GAP) / 2;
  return area(x, y + index * (half + ROW_GAP), width, half);
}
