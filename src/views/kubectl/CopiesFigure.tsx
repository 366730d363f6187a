/**
 * The `copies` figure: an object in etcd beside two users' local copies of it, to show optimistic
 * concurrency.
 */

import type { FigureProps, PanelProps } from '../../hooks/viewProps';
import { capitalize } from '../../i18n/capitalize';
import type {
  ComparedFields,
  CopiesView,
  FileCopy,
} from '../../sim/cluster/inspection/kubectl/queries';
import { routeBetween } from '../../viz/arrange';
import { getFluidSize } from '../../viz/fluidCanvas';
import { type Area, area, getRoutePosition } from '../../viz/geometry';
import { createBoxMark } from '../../viz/kit/box';
import { createLabelMark } from '../../viz/kit/label';
import { createLinkMark } from '../../viz/kit/link';
import { createMessageMark, type MessageItem } from '../../viz/kit/message';
import { createNoteMark } from '../../viz/kit/note';
import { createStoredObjectMark } from '../../viz/kit/storedObject';
import { assignLayer, type Mark } from '../../viz/marks';
import { SheetFigure, type SheetInput, SheetPanel, type SheetSpec } from '../../viz/SheetFigure';

export const sheets: SheetSpec = {
  name: 'copies',
  caption: { en: 'A stored object and its copies', ko: '저장된 오브젝트와 그 사본' },
  empty: {
    en: ['No copy has been read yet.', 'A scenario reads one with the action save.'],
    ko: ['아직 읽은 사본이 없어요.', '시나리오의 save 동작으로 읽어요.'],
  },
  panelLayers: ['stored', 'copies', 'answers'],

  layout: layoutCopies,
};

export default function CopiesFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function CopiesPanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

const VERSION_FIELD = 'resourceVersion';
const MAX_ROWS = 3;
/** The moving mark is replaced by the static one at the very end of the animation. */
const ARRIVAL_SPAN = [0.97, 1] as const;

interface LayoutContext extends SheetInput {
  readonly view: CopiesView;
  readonly labels: (typeof texts)['en'];
  readonly stored: Area;
}

/** Equal fields line up across the three sheets. On a phone, the stored object is above the copies. */
function layoutCopies(input: SheetInput): Mark[] {
  const view = input.instant.objects.get('copies');
  if (view?.kind !== 'copies') return [];
  const { width, height } = getFluidSize(input);
  const { isNarrow } = input;
  const sheet = isNarrow
    ? area(0, 0, width / 2 - 4, 110 + (height - 330) / 4)
    : area(0, 28 + (height - 250) / 4, 0.265 * width, 144 + (height - 250) / 2);
  const stored = { ...sheet, x: (width - sheet.width) / 2 };
  const y = isNarrow ? sheet.height + 36 + (height - 330) / 6 : sheet.y;
  const ctx = { ...input, view, stored, labels: texts[input.lang] };
  const copies = view.copies.slice(0, 2).flatMap((copy, i) => {
    const bounds = { ...sheet, x: i * (width - sheet.width), y };
    return [
      ...layoutCopy(ctx, copy, bounds),
      ...layoutRequest(ctx, copy, bounds),
      ...layoutOutcome(ctx, copy, bounds),
    ];
  });
  const { message = '' } = view.copies.find(({ sent }) => sent?.state === 'refused')?.sent ?? {};
  const top = y + sheet.height + (isNarrow ? 20 : 32);
  const error = createNoteMark(
    {
      id: 'message',
      layer: 'answers',
      label: ctx.labels.message,
      paragraphs: [[message, isNarrow ? '' : 'mono']],
    },
    area(0, top, width, height - top),
  );
  // The stored object is drawn last, so that copies slide out from under it.
  return [
    ...copies,
    ...layoutStored(ctx),
    ...(message === '' ? [] : [{ ...error, timeSpan: ARRIVAL_SPAN }]),
  ];
}

/** Turns `ann.yaml` into `Ann`. */
function getOwnerName({ file }: FileCopy): string {
  return capitalize(file.replace(/(?<=.)\.\w+$/, ''));
}

function isEdited({ lines, read }: FileCopy, field: string): boolean {
  return lines[field] !== read[field];
}

function isStale({ sent, lines }: FileCopy, { stored }: CopiesView): boolean {
  return sent?.status.startsWith('409') === true && lines[VERSION_FIELD] !== stored[VERSION_FIELD];
}

/** Whether an accepted edit was later overwritten. */
function isLost(copy: FileCopy, { stored }: CopiesView, field: string): boolean {
  return (
    copy.sent?.state === 'accepted' &&
    field !== VERSION_FIELD &&
    isEdited(copy, field) &&
    stored[field] !== copy.lines[field]
  );
}

interface FieldStyle {
  readonly id: string;
  readonly label: string;
  readonly isChanged: boolean;
  readonly isWrong: boolean;
}

function layoutFields(
  { view }: LayoutContext,
  sheet: Area,
  values: ComparedFields,
  getStyle: (field: string) => FieldStyle,
): Mark[] {
  const fields = Object.keys({ ...view.stored, ...view.copies[0]?.read }).slice(0, MAX_ROWS);
  const pitch = (sheet.height - 44) / MAX_ROWS;
  return fields.map((field, i) => {
    const { isChanged, isWrong, ...item } = getStyle(field);
    const value = values[field] || '–';
    return createBoxMark(
      {
        ...item,
        text: field,
        details: [value, `…${value.slice(-11)}`, `…${value.slice(-4)}`],
        variant: isChanged && !isWrong ? 'solid' : isWrong ? 'tinted' : 'plain',
        tone: isWrong ? 'fail' : isChanged ? 'apiserver' : 'muted',
      },
      area(sheet.x + 6, sheet.y + 41 + i * pitch, sheet.width - 12, pitch - 3),
    );
  });
}

function layoutStored(ctx: LayoutContext): Mark[] {
  const { view, labels, stored } = ctx;
  const { id, type, name } = view;
  const label = labels.stored(`${type} ${name}`);
  return assignLayer('stored', [
    createStoredObjectMark({ id, kind: `${type} · etcd`, name, label, tone: 'etcd' }, stored),
    ...layoutFields(ctx, stored, view.stored, (field) => {
      const value = view.stored[field] ?? '–';
      const author = view.copies.find(
        (copy) =>
          copy.sent?.state === 'accepted' && isEdited(copy, field) && copy.lines[field] === value,
      );
      const isVersion = field === VERSION_FIELD;
      return {
        id: `stored-${field}`,
        label: isVersion
          ? labels.version(value)
          : labels.value(field, value, author && getOwnerName(author)),
        isChanged: author !== undefined,
        isWrong: isVersion && view.copies.some((copy) => isStale(copy, view)),
      };
    }),
  ]);
}

function layoutCopy(ctx: LayoutContext, copy: FileCopy, bounds: Area): Mark[] {
  const { view, labels, stored } = ctx;
  const { file, lines, read } = copy;
  const owner = getOwnerName(copy);
  const parts = [
    createStoredObjectMark(
      { id: file, kind: file, name: labels.copy(owner), label: labels.file(file) },
      bounds,
    ),
    ...layoutFields(ctx, bounds, lines, (field) => {
      const isVersion = field === VERSION_FIELD;
      const isChanged = isEdited(copy, field);
      const asRead = isVersion ? labels.startedFrom(read[field] ?? '') : labels.asRead(field);
      const edited =
        isVersion && lines[field] === ''
          ? labels.noVersion
          : labels.edited(owner, field, read[field] ?? '–');
      const isWrong = isVersion ? isStale(copy, view) : isLost(copy, view, field);
      return { id: `${file}-${field}`, label: isChanged ? edited : asRead, isChanged, isWrong };
    }),
  ];
  // Each read makes a moving twin, which travels from the stored object to the copy's place.
  const twins = parts.map(({ target: _, ...part }) => ({
    ...part,
    key: `${part.key} ${read[VERSION_FIELD]}`,
    x: part.x + stored.x - bounds.x,
    y: part.y + stored.y - bounds.y,
    waypoints: [part],
  }));
  return assignLayer('copies', [
    ...parts.map((part) => ({ ...part, timeSpan: ARRIVAL_SPAN })),
    ...twins,
  ]);
}

/** A request carries its resourceVersion. It either enters the stored object or bounces back. */
function layoutRequest(
  { labels, view, stored, isNarrow }: LayoutContext,
  copy: FileCopy,
  bounds: Area,
): Mark[] {
  const { file, sent, lines } = copy;
  const left = Math.max(bounds.x, stored.x);
  const overlap = { ...bounds, x: left, width: Math.min(bounds.x, stored.x) + bounds.width - left };
  const route = routeBetween(isNarrow ? overlap : bounds, stored);
  const link = {
    ...createLinkMark({ id: `wire ${file}`, layer: 'copies', route }),
    timeSpan: ARRIVAL_SPAN,
  };
  if (sent === null) return [link];
  const version = lines[VERSION_FIELD] || '–';
  const id = `${sent.number} ${sent.state}`;
  const createAt = (fraction: number, item: Partial<MessageItem> = {}) =>
    createMessageMark(
      { id, layer: 'copies', text: version, kind: 'request', tone: 'ink', ...item },
      getRoutePosition(route, fraction),
    );
  const move = (from: number, ...to: number[]) => ({
    ...createAt(from),
    waypoints: to.map((at) => createAt(at)),
  });
  if (sent.state === 'accepted') return [link, move(0.45, 1.8)];
  const resting = { id: `${id} resting`, entity: `${file}-sent` };
  if (sent.state === 'waiting')
    return [
      link,
      move(0.2, 0.45),
      { ...createAt(0.45, { ...resting, label: labels.sent(version) }), timeSpan: ARRIVAL_SPAN },
    ];
  const label = isStale(copy, view)
    ? labels.differ(version, view.stored[VERSION_FIELD] ?? '')
    : sent.message;
  const rejection = createMessageMark(
    {
      ...resting,
      layer: 'answers',
      label,
      text: isStale(copy, view) ? '≠' : '!',
      kind: 'rejected',
      tone: 'fail',
    },
    getRoutePosition(route.toReversed(), 0.45),
  );
  return [link, move(0.45, 0.75, 0.45), { ...rejection, timeSpan: ARRIVAL_SPAN }];
}

function layoutOutcome(
  { labels, view, isNarrow }: LayoutContext,
  copy: FileCopy,
  sheet: Area,
): Mark[] {
  const { file, sent } = copy;
  if (sent === null || sent.state === 'waiting') return [];
  const outcome = Object.keys(copy.read).some((field) => isLost(copy, view, field))
    ? 'lost'
    : sent.state;
  const [text, label] = labels.outcomes[outcome];
  const mark = createLabelMark(
    {
      id: `${file} ${outcome}`,
      entity: `${file}-answer`,
      layer: 'answers',
      text: sent.status ? `${text}: ${sent.status}` : text,
      style: outcome === 'accepted' ? 'quiet' : 'strong no',
      label,
    },
    { x: sheet.x, y: sheet.y + sheet.height + (isNarrow ? 11 : 15) },
    12,
    sheet.width,
  );
  return [{ ...mark, timeSpan: ARRIVAL_SPAN }];
}

type OutcomeTexts = Readonly<
  Record<'accepted' | 'refused' | 'lost', readonly [string, why: string]>
>;

export const texts = {
  en: {
    copy: (owner: string) => `${owner}’s copy`,
    stored: (name: string) => `${name}, as it is stored in etcd. Only this one counts.`,
    file: (file: string) =>
      `${file} is a file, written by kubectl get -o yaml. Later changes do not reach it.`,
    version: (value: string) =>
      `It was last changed in etcd’s revision ${value}. A controller’s report of its status is a change too.`,
    value: (field: string, value: string, owner?: string) =>
      `${field} is ${value} in etcd${owner ? `, as ${owner} sent it` : ''}.`,
    startedFrom: (value: string) =>
      `The object had version ${value} when this copy was read. Editing and sending leave that line as it is.`,
    asRead: (field: string) => `${field} is as it was read. It is sent along all the same.`,
    edited: (owner: string, field: string, old: string) =>
      `${owner} has changed ${field} in this file. It was ${old}.`,
    noVersion:
      'It names no version. kubectl replace then fetches the newest one and writes over it.',
    sent: (version: string) =>
      `kubectl replace sends the whole copy. The version in it: ${version}.`,
    differ: (copyVersion: string, stored: string) =>
      `The copy names ${copyVersion}, the stored object has ${stored}: another write came in between.`,
    message: 'The API server’s error message.',
    outcomes: {
      accepted: ['accepted', 'The API server stored the whole copy in place of what was there.'],
      refused: ['rejected', 'Nothing of this copy was stored.'],
      lost: ['accepted, then lost', 'A later write has undone this change. No error was reported.'],
    } as OutcomeTexts,
  },
  ko: {
    copy: (owner: string) => `${owner}의 사본`,
    stored: (name: string) => `etcd에 저장된 ${name}. 기준은 이것 하나예요.`,
    file: (file: string) =>
      `${file} 파일은 kubectl get -o yaml로 받은 거예요. 그 뒤의 변경은 몰라요.`,
    version: (value: string) =>
      `etcd 리비전 ${value}에서 마지막으로 바뀌었어요. 컨트롤러가 상태를 적는 것도 변경이에요.`,
    value: (field: string, value: string, owner?: string) =>
      `etcd에 저장된 ${field}: ${value}.${owner ? ` ${owner}의 사본에서 온 값이에요.` : ''}`,
    startedFrom: (value: string) =>
      `버전 ${value}일 때 읽은 사본이에요. 고치거나 보내도 이 줄은 그대로예요.`,
    asRead: (field: string) => `${field} 값은 읽은 그대로예요. 그래도 함께 보내요.`,
    edited: (owner: string, field: string, old: string) =>
      `${owner}의 파일에서 ${field} 값을 고쳤어요. 원래 값: ${old}.`,
    noVersion:
      '버전이 적혀 있지 않아요. 그러면 kubectl replace가 최신 버전을 알아내 그 위에 덮어써요.',
    sent: (version: string) =>
      `kubectl replace는 사본을 통째로 보내요. 거기 적힌 버전: ${version}.`,
    differ: (copyVersion: string, stored: string) =>
      `사본은 ${copyVersion}, 저장된 것은 ${stored}. 그사이 다른 쓰기가 있었어요.`,
    message: '거부 메시지 그대로예요.',
    outcomes: {
      accepted: ['저장됨', 'API 서버가 있던 것 대신 이 사본을 통째로 저장했어요.'],
      refused: ['거부', '이 사본에서는 아무것도 저장되지 않았어요.'],
      lost: ['저장 후 유실', '나중의 쓰기가 이 변경을 되돌렸어요. 오류는 보고되지 않았어요.'],
    } as OutcomeTexts,
  },
};
