/** The API server's board: the request, beside what the server can check it against. */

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

/** The inside of the student's card. */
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
  const fontSize = isNarrow ? 12 : 15;
  const client = area(0, 0, width, isNarrow ? 60 : 84);
  const cardTop = client.height + (isNarrow ? 14 : 28);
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
  const route = [client.height, cardTop - 2].map((y) => ({ x: width / 2, y }));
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

/** Authentication, authorization and admission in a row, above the facts that decide them. */
function layoutChecks(board: AccessBoard | AdmissionBoard, content: Content): Mark[] {
  const { x, y, width, height, texts, isNarrow } = content;
  const stageHeight = isNarrow ? 22 : 28;
  const stageWidth = (width + STAGE_GAP) / texts.stages.length - STAGE_GAP;
  // One move answers both authentication and authorization.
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
      isNarrow ? 11 : 13,
    ),
  );
  const gap = stageHeight + (isNarrow ? 6 : 18);
  const below = { ...content, y: y + gap, height: height - gap };
  return [
    ...stages,
    ...(board.type === 'access' ? layoutRules(board, below) : layoutAdmission(board, below)),
  ];
}

/** Two tables: the token file, and the RoleBindings of the request's namespace. */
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
    const titleHeight = 1.7 * fontSize;
    const rowPitch = Math.min(46, (height - titleHeight) / Math.max(1, rows.length));
    return [
      createLabelMark(
        { id: `table/${i}`, text: title, style: 'strong' },
        { x, y: y + 0.7 * fontSize },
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
          area(x, y + titleHeight + row * rowPitch, width, rowPitch - (isNarrow ? 3 : 6)),
          fontSize,
        ),
      ),
    ];
  });
}

/** The object to admit, and the labels of its namespace. */
function layoutAdmission(board: AdmissionBoard, content: Content): Mark[] {
  // A label's prefix gets a line of its own, because the whole key fits in no column.
  const labels = board.namespaceLabels.flatMap(([key, value]) =>
    `${key}: ${value}`.split(AFTER_SLASH),
  );
  const sheets = [
    { id: 'sent', kind: board.kind, name: board.name, lines: board.lines },
    { id: 'namespace', kind: 'Namespace', name: board.namespace, lines: labels },
  ];
  const fontSize = content.isNarrow ? 10.5 : 14;
  return sheets.map((sheet, i) => {
    const bounds = content.isNarrow ? getRow(content, i) : getColumn(content, i);
    const height = Math.min(bounds.height, measureStoredObjectHeight(2, fontSize) + 6);
    const label = `${sheet.kind} ${sheet.name}: ${sheet.lines.join(' ')}`;
    return createStoredObjectMark({ ...sheet, label }, { ...bounds, height }, fontSize);
  });
}

/** The version that the client sends, beside the one that is stored. */
function layoutUpdate({ kind, name, sent, stored }: UpdateBoard, content: Content): Mark[] {
  const { texts, isNarrow } = content;
  const fontSize = isNarrow ? 10.5 : 17;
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
        { x, y: y + 10 },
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

/** The left (0) or right (1) half. */
function getColumn({ x, y, width, height, isNarrow }: Content, index: number): Area {
  const gap = isNarrow ? 6 : 20;
  const half = (width - gap) / 2;
  return area(x + index * (half + gap), y, half, height);
}

/** The upper (0) or lower (1) half. */
function getRow({ x, y, width, height }: Content, index: number): Area {
  const half = (height - 4) / 2;
  return area(x, y + index * (half + 4), width, half);
}
