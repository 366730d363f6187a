/**
 * The `fields` figure: a request, the object in etcd, and the manager of each of its fields. The
 * request and the object are each drawn as a sheet of paper, with one row per field.
 */

import type { FigureProps } from '../../hooks/viewProps';
import type { FieldsView, OwnedField } from '../../sim/cluster/inspection/kubectl/fieldsView';
import { getFluidSize } from '../../viz/fluidCanvas';
import { type Area, area } from '../../viz/geometry';
import { type BoxItem, createBoxMark } from '../../viz/kit/box';
import { createLabelMark } from '../../viz/kit/label';
import { createArrowMark, createLinkMark } from '../../viz/kit/link';
import { createNoteMark } from '../../viz/kit/note';
import { createStoredObjectMark } from '../../viz/kit/storedObject';
import { assignLayer, type Mark, type Tone } from '../../viz/marks';
import { SheetFigure, type SheetInput } from '../../viz/SheetFigure';

export const sheets = {
  caption: { en: 'An object’s fields and their managers', ko: '오브젝트의 필드와 필드 매니저' },

  layout: layoutFields,
} as const;

export default function FieldsFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

const MAX_ROWS = 3;
const HEADER_HEIGHT = 41;
/** Each field manager gets the next of these colors. */
const MANAGER_TONES: readonly Tone[] = ['w0', 'w1', 'w2', 'w3', 'w4', 'w5'];
const FIRST_ERROR_CODE = 400;
/** Sizes of both sheets, in pixels. A `…Share` is a fraction of the canvas's width. */
const NARROW_SHEET = { widthShare: 0.55, height: 116, gap: 30, arrowGap: 3 };
const WIDE_SHEET = { widthShare: 0.3, height: 150, top: 12, storedLeftShare: 0.43, arrowGap: 4 };
const MANAGERS = { gap: 18, headingY: 30, fontSize: 12 };
const RESPONSE_GAP = 10;
const ROW = { padding: 6, gap: 3 };
/** How many of a long value's last characters are shown. */
const VALUE_SUFFIX_CHARS = { long: 11, short: 4 };

interface LayoutContext {
  readonly view: FieldsView;
  readonly labels: (typeof texts)['en'];
}

/** The canvas heights at which the sheets have their base size. On a taller canvas, they grow. */
const BASE_HEIGHT = { narrow: 330, wide: 250 } as const;

interface Areas {
  readonly request: Area;
  readonly stored: Area;
  readonly managers: Area;
  readonly response: Area;
}

/**
 * Splits the canvas into four areas. The request is to the left of the stored object, or above it
 * on a narrow canvas.
 */
function divideCanvas(input: SheetInput): Areas {
  const { width, height } = getFluidSize(input);
  const extraHeight = height - BASE_HEIGHT[input.isNarrow ? 'narrow' : 'wide'];
  // The sheets take a part of the extra height. The rest is for the response below them.
  const request = input.isNarrow
    ? area(0, 0, NARROW_SHEET.widthShare * width, NARROW_SHEET.height + extraHeight / 3)
    : area(
        0,
        WIDE_SHEET.top + extraHeight / 4,
        WIDE_SHEET.widthShare * width,
        WIDE_SHEET.height + extraHeight / 2,
      );
  const stored = input.isNarrow
    ? { ...request, y: request.height + NARROW_SHEET.gap }
    : { ...request, x: WIDE_SHEET.storedLeftShare * width };
  const managersLeft = stored.x + stored.width + MANAGERS.gap;
  const responseTop = stored.y + stored.height + RESPONSE_GAP;
  return {
    request,
    stored,
    managers: { ...stored, x: managersLeft, width: width - managersLeft },
    response: area(0, responseTop, width, height - responseTop),
  };
}

function isRejected({ request }: FieldsView): boolean {
  return (request.response?.code ?? 0) >= FIRST_ERROR_CODE;
}

/** Lays out the figure. A field has the same row in the request, the object and the managers. */
function layoutFields(input: SheetInput): Mark[] {
  const view = input.instant.objects.get('fields');
  if (view?.kind !== 'fields') return [];
  const { request, stored, managers, response } = divideCanvas(input);
  const middle = { x: request.width / 2, y: request.y + request.height / 2 };
  const route = input.isNarrow
    ? [request.height + NARROW_SHEET.arrowGap, stored.y - NARROW_SHEET.arrowGap].map((y) => ({
        x: middle.x,
        y,
      }))
    : [request.width + WIDE_SHEET.arrowGap, stored.x - WIDE_SHEET.arrowGap].map((x) => ({
        x,
        y: middle.y,
      }));
  const ctx = { view, labels: texts[input.lang] };
  const tone = isRejected(view) ? 'fail' : 'ink';
  return [
    ...layoutRequest(ctx, request),
    createArrowMark({ id: 'sends', layer: 'request', route, tone }),
    ...layoutStored(ctx, stored),
    ...layoutManagers(ctx, managers, stored),
    ...layoutResponse(ctx, response, input.isNarrow),
  ];
}

function layoutResponse({ view, labels }: LayoutContext, place: Area, isNarrow: boolean): Mark[] {
  const { id, response } = view.request;
  if (response === null) return [];
  const paragraphs = [
    [
      labels.response(response.code, isRejected(view)),
      isRejected(view) ? 'strong no' : 'quiet',
    ] as const,
    [response.message, isNarrow ? '' : 'mono'] as const,
  ];
  const note = { id: `answer ${id}`, layer: 'answer', label: labels.answer, paragraphs };
  return [createNoteMark(note, place)];
}

function getRow(sheet: Area, index: number, padding = ROW.padding): Area {
  const pitch = (sheet.height - HEADER_HEIGHT - ROW.gap) / MAX_ROWS;
  const y = sheet.y + HEADER_HEIGHT + index * pitch;
  return area(sheet.x + padding, y, sheet.width - 2 * padding, pitch - ROW.gap);
}

function getTone({ managers }: FieldsView, manager: string | undefined): Tone {
  return MANAGER_TONES[managers.indexOf(manager ?? '')] ?? 'muted';
}

/** `details` lists the full value and two abbreviations. The box shows the first that fits. */
function toBox({ name, value }: OwnedField): Pick<BoxItem, 'text' | 'details'> {
  return {
    text: name,
    details: [
      value,
      `…${value.slice(-VALUE_SUFFIX_CHARS.long)}`,
      `…${value.slice(-VALUE_SUFFIX_CHARS.short)}`,
    ],
  };
}

function layoutRequest({ view, labels }: LayoutContext, sheet: Area): Mark[] {
  const { id, operation, manager, fields } = view.request;
  const [kind, label] = labels.operations[operation];
  const tone = getTone(view, manager);
  const paths = [...new Set([...view.stored, ...fields].map(({ path }) => path))];
  const rows = paths.slice(0, MAX_ROWS).flatMap((path, i) => {
    const field = fields.find((other) => other.path === path);
    if (field === undefined) return [];
    const item = { id: `${id} ${path}`, label: labels.sent(field.name, field.value) };
    return createBoxMark({ ...item, ...toBox(field), variant: 'plain' }, getRow(sheet, i));
  });
  return assignLayer('request', [
    createStoredObjectMark({ id, kind, name: manager, label, tone }, sheet),
    ...rows,
  ]);
}

function layoutStored({ view, labels }: LayoutContext, sheet: Area): Mark[] {
  const { type, name, stored } = view;
  const label = labels.stored(`${type} ${name}`);
  const rows = stored.slice(0, MAX_ROWS).map((field, i) => {
    const item = { id: field.path, label: `${field.path}: ${field.value}`, ...toBox(field) };
    const tone = getTone(view, field.managers[0]);
    return createBoxMark({ ...item, variant: 'tinted', tone }, getRow(sheet, i));
  });
  return assignLayer('stored', [
    createStoredObjectMark(
      { id: 'stored', kind: `${type} · etcd`, name, label, tone: 'etcd' },
      sheet,
    ),
    ...rows,
  ]);
}

function layoutManagers({ view, labels }: LayoutContext, column: Area, sheet: Area): Mark[] {
  const heading = {
    id: 'managers',
    text: labels.managers,
    style: 'quiet',
    label: labels.managersHelp,
  };
  const rows = view.stored.slice(0, MAX_ROWS).flatMap(({ path, name, managers }, i) => {
    if (managers.length === 0) return [];
    const row = getRow(column, i, 0);
    const tone = getTone(view, managers[0]);
    const text = managers.join(', ');
    const y = row.y + row.height / 2;
    const route = [sheet.x + sheet.width - ROW.padding, row.x].map((x) => ({ x, y }));
    const item = { id: `manager ${path} ${text}`, text, label: labels.owns(name, text) };
    return [
      createLinkMark({ id: `link ${path}`, route, tone }),
      createBoxMark({ ...item, variant: 'tinted', tone }, row),
    ];
  });
  return assignLayer('managers', [
    createLabelMark(
      heading,
      { x: column.x, y: column.y + MANAGERS.headingY },
      MANAGERS.fontSize,
      column.width,
    ),
    ...rows,
  ]);
}

type OperationTexts = Readonly<
  Record<FieldsView['request']['operation'], readonly [title: string, why: string]>
>;

export const texts = {
  en: {
    operations: {
      update: ['Update', 'A PUT sends the whole object. It takes the fields that it changes.'],
      patch: ['Patch', 'A PATCH sends only a change. It takes the fields that it changes.'],
      apply: ['Server-side apply', 'An apply claims each field in it, and no other.'],
      forcedApply: ['Forced apply', 'A forced apply takes its fields from other managers.'],
    } as OperationTexts,
    sent: (field: string, value: string) => `The request has ${field}: ${value}.`,
    stored: (name: string) => `${name}, as it is stored in etcd.`,
    managers: 'Field managers',
    managersHelp: 'kube-apiserver records the managers in metadata.managedFields.',
    owns: (field: string, managers: string) => `The field ${field} belongs to ${managers}.`,
    response: (code: number, isRejected: boolean) =>
      `${isRejected ? 'rejected' : 'accepted'}: ${code}`,
    answer: 'The API server’s response. A rejected request stores nothing.',
  },
  ko: {
    operations: {
      update: ['업데이트', 'PUT은 오브젝트 전체를 보내고, 값이 바뀐 필드를 가져가요.'],
      patch: ['패치', 'PATCH는 바꿀 부분만 보내고, 값이 바뀐 필드를 가져가요.'],
      apply: ['서버 사이드 적용', '적용 요청은 자기가 담은 필드의 소유권만 요구해요.'],
      forcedApply: ['강제 적용', '강제 적용은 다른 매니저의 필드도 가져가요.'],
    } as OperationTexts,
    sent: (field: string, value: string) => `요청에 담긴 ${field} 값: ${value}.`,
    stored: (name: string) => `etcd에 저장된 ${name}.`,
    managers: '필드 매니저',
    managersHelp: 'kube-apiserver가 metadata.managedFields 필드에 매니저를 기록해요.',
    owns: (field: string, managers: string) => `${field} 필드의 소유자: ${managers}.`,
    response: (code: number, isRejected: boolean) => `${isRejected ? '거부' : '저장됨'}: ${code}`,
    answer: 'API 서버의 응답이에요. 거부된 요청은 아무것도 저장하지 않아요.',
  },
};
