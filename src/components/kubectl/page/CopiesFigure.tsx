import { termOfKind } from '../../../ui/glossary';
import { type Area, fitted, type Mark, printed, type Word, word } from '../../../ui/marks';
import {
  NARROW,
  SheetFigure,
  type SheetInput,
  SheetPanel,
  type Sheets,
  WIDE,
} from '../../../ui/Sheets';
import type { FigureProps, PanelProps } from '../../../ui/viewProps';
import type { CopiesView, Copy, Lines } from '../inquiries';

export const sheets: Sheets = {
  name: 'copies',
  caption: { en: 'A stored object and its copies', ko: '저장된 오브젝트와 그 사본' },
  empty: {
    en: ['Nobody has read a copy yet.', 'A scenario reads one with the verb save.'],
    ko: ['아직 아무도 사본을 읽지 않았어요.', '시나리오의 save 동작으로 읽어요.'],
  },
  live: ['stored', 'copies', 'answers'],
  layout,
};

export default function CopiesFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function CopiesPanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

/** Side by side, equal fields stand on one line. `wires` lead from each copy to what is stored. */
const IN_A_ROW = {
  paper: WIDE,
  sheet: { width: 284, height: 236 },
  stored: { x: 408, y: 76 },
  copies: [
    { x: 0, y: 76 },
    { x: 816, y: 76 },
  ],
  wires: [
    { x: 284, y: 176, width: 124, height: 0 },
    { x: 816, y: 176, width: -124, height: 0 },
  ],
  parcel: { width: 68, height: 44 },
  head: 76,
  row: 51,
  pad: 20,
  large: 26,
  small: 18,
};
const IN_A_TRIANGLE: typeof IN_A_ROW = {
  paper: NARROW,
  sheet: { width: 173, height: 102 },
  stored: { x: 92.5, y: 6 },
  copies: [
    { x: 0, y: 142 },
    { x: 185, y: 142 },
  ],
  wires: [
    { x: 128, y: 142, width: 0, height: -34 },
    { x: 230, y: 142, width: 0, height: -34 },
  ],
  parcel: { width: 48, height: 22 },
  head: 29,
  row: 24,
  pad: 10,
  large: 16,
  small: 12,
};

const VERSION = 'resourceVersion';
const ROWS = 3;
/** What travels is replaced by what stays at the very end of its way. */
const ON_ARRIVAL = [0.97, 1] as const;

interface Setting {
  readonly view: CopiesView;
  readonly form: typeof IN_A_ROW;
  readonly say: (typeof texts)['en'];
  readonly fields: readonly string[];
}

function layout({ instant, lang, isNarrow }: SheetInput): Mark[] {
  const view = instant.objects.get('copies');
  if (view?.kind !== 'copies') return [];
  const form = isNarrow ? IN_A_TRIANGLE : IN_A_ROW;
  const fields = Object.keys({ ...view.stored, ...view.copies[0]?.read }).slice(0, ROWS);
  const setting = { view, form, fields, say: texts[lang] };
  const copies = view.copies.flatMap((copy, i) => {
    const [place, wire] = [form.copies[i], form.wires[i]];
    if (place === undefined || wire === undefined) return [];
    const area = { ...place, ...form.sheet };
    return [
      ...copyMarks(setting, copy, area),
      ...wayMarks(setting, copy, wire),
      ...verdictMarks(setting, copy, area),
    ];
  });
  // Copies come out from under it.
  return [
    ...copies,
    ...storedMarks(setting, termOfKind(view.id)?.name[lang] ?? view.type),
    ...messageMarks(setting),
  ];
}

/** `Ann` of `ann.yaml`. */
function holderOf({ file }: Copy): string {
  return file.charAt(0).toUpperCase() + file.slice(1).replace(/\.\w+$/, '');
}

function isEdited({ lines, read }: Copy, field: string): boolean {
  return lines[field] !== read[field];
}

function isStale({ sent, lines }: Copy, { stored }: CopiesView): boolean {
  return sent?.status.startsWith('409') === true && lines[VERSION] !== stored[VERSION];
}

/** It was accepted, and something else stands there now. */
function isLost(copy: Copy, { stored }: CopiesView, field: string): boolean {
  return (
    copy.sent?.state === 'accepted' &&
    field !== VERSION &&
    isEdited(copy, field) &&
    stored[field] !== copy.lines[field]
  );
}

function title({ form }: Setting, text: string, look: string): Word[] {
  const { large, small, sheet, pad, head } = form;
  return fitted([text], [large, large - 2, small], sheet.width - 2 * pad, {
    x: pad,
    y: head / 2 + 2,
    look,
  });
}

/** One field of a sheet, a little inside its edge. */
function rowOf({ form, fields }: Setting, sheet: Area, lines: Lines, field: string, tone: string) {
  const inset = form.pad * 0.4;
  const [width, height] = [sheet.width - 2 * inset, form.row - 3];
  const [x, y] = [form.pad - inset, height / 2];
  const value = lines[field] || '–';
  const place = { x: width - x, y, look: `mono right ${tone && `strong ${tone}`}` };
  return {
    x: sheet.x + inset,
    y: sheet.y + form.head + fields.indexOf(field) * form.row,
    width,
    height,
    look: tone === 'own' ? 'edited' : 'plain',
    words: [
      word(field, x, y, form.paper.type, 'quiet'),
      ...fitted([value, `…${value.slice(-11)}`], [form.large, form.small], width * 0.6, place),
    ],
  };
}

function storedMarks(setting: Setting, kind: string): Mark[] {
  const { view, form, say, fields } = setting;
  const area = { ...form.stored, ...form.sheet };
  const name = `${kind} ${view.name}`;
  const rows = fields.map((field): Mark => {
    const value = view.stored[field] ?? '–';
    const author = view.copies.find(
      (one) => one.sent?.state === 'accepted' && isEdited(one, field) && one.lines[field] === value,
    );
    const isInTheWay = field === VERSION && view.copies.some((one) => isStale(one, view));
    const label =
      field === VERSION ? say.version(value) : say.value(field, value, author && holderOf(author));
    const tone = isInTheWay ? 'no' : author ? 'own' : '';
    return {
      ...rowOf(setting, area, view.stored, field, tone),
      key: `stored ${field}`,
      layer: 'stored',
      is: { entity: `stored-${field}`, label },
    };
  });
  const is = { entity: view.id, label: say.stored(name) };
  return [
    {
      ...area,
      key: 'stored',
      look: 'leaf kept',
      layer: 'stored',
      is,
      words: title(setting, name, 'strong own'),
    },
    ...rows,
  ];
}

function copyMarks(setting: Setting, copy: Copy, area: Area): Mark[] {
  const { view, form, say, fields } = setting;
  const { file, lines, read } = copy;
  const who = holderOf(copy);
  const rows = fields.map((field) => {
    const isWrong = field === VERSION ? isStale(copy, view) : isLost(copy, view, field);
    const asRead = field === VERSION ? say.startedFrom(read[field] ?? '') : say.asRead(field);
    const edited =
      field === VERSION && lines[field] === ''
        ? say.noVersion
        : say.edited(who, field, read[field] ?? '–');
    return {
      ...rowOf(setting, area, lines, field, isWrong ? 'no' : isEdited(copy, field) ? 'own' : ''),
      is: { entity: `${file}-${field}`, label: isEdited(copy, field) ? edited : asRead },
    };
  });
  const sheet = {
    ...area,
    look: 'leaf',
    is: { entity: file, label: say.file(file) },
    words: title(setting, say.copy(who), 'strong'),
  };
  const parts = [sheet, ...rows];
  const [dx, dy] = [form.stored.x - area.x, form.stored.y - area.y];
  return [
    ...parts.map((part) => ({ ...part, key: part.is.entity, layer: 'copies', span: ON_ARRIVAL })),
    ...parts.map(({ is, ...part }) => ({
      ...part,
      key: `${is.entity} ${read[VERSION]}`,
      layer: 'copies',
      x: part.x + dx,
      y: part.y + dy,
      via: [part],
    })),
  ];
}

/** What is sent shows the version that it names; it goes in, or comes back. */
function wayMarks({ form, say, view }: Setting, copy: Copy, wire: Area): Mark[] {
  const { file, sent, lines } = copy;
  const line = { ...wire, key: `wire ${file}`, look: 'line', layer: 'copies', span: ON_ARRIVAL };
  if (sent === null) return [line];
  const { width, height } = form.parcel;
  const at = (share: number) => ({
    x: wire.x + wire.width * share - width / 2,
    y: wire.y + wire.height * share - height / 2,
    width,
    height,
  });
  const saying = (text: string, size: number, look: string) => [
    word(text, width / 2, height / 2, size, `middle strong ${look}`),
  ];
  const version = lines[VERSION] || '–';
  const parcel = {
    look: 'barrier',
    layer: 'copies',
    words: saying(version, form.paper.type, 'mono'),
  };
  const key = `${sent.number} ${sent.state}`;
  if (sent.state === 'accepted') return [line, { ...parcel, ...at(0.5), key, via: [at(1.4)] }];
  const standing = { ...at(0.5), key: `${key} there`, span: ON_ARRIVAL };
  if (sent.state === 'waiting')
    return [
      line,
      { ...parcel, ...at(0.2), key, via: [at(0.5)] },
      { ...parcel, ...standing, is: { entity: `${file}-sent`, label: say.sent(version) } },
    ];
  const isOld = isStale(copy, view);
  const label = isOld ? say.differ(version, view.stored[VERSION] ?? '') : sent.message;
  return [
    line,
    { ...parcel, ...at(0.5), key, via: [at(0.73), at(0.5)] },
    {
      ...standing,
      look: 'leaf denied',
      layer: 'answers',
      words: saying(isOld ? '≠' : '✕', form.large + 4, 'no'),
      is: { entity: `${file}-sent`, label },
    },
  ];
}

function verdictMarks({ form, say, view, fields }: Setting, copy: Copy, sheet: Area): Mark[] {
  const { file, sent } = copy;
  if (sent === null || sent.state === 'waiting') return [];
  const verdict = fields.some((field) => isLost(copy, view, field)) ? 'lost' : sent.state;
  const [text, label] = say.verdicts[verdict];
  const { type } = form.paper;
  return [
    {
      ...sheet,
      y: sheet.y + sheet.height + type / 4,
      height: 2 * type,
      key: `${file} ${verdict}`,
      look: 'plain',
      layer: 'answers',
      span: [0.8, 1],
      is: { entity: `${file}-answer`, label },
      words: [
        word(
          sent.status ? `${text}: ${sent.status}` : text,
          form.pad,
          type,
          type,
          verdict === 'accepted' ? 'quiet' : 'strong no',
        ),
      ],
    },
  ];
}

function messageMarks({ form, say, view }: Setting): Mark[] {
  const { message } = view.copies.find(({ sent }) => sent?.state === 'refused')?.sent ?? {};
  if (message === undefined) return [];
  const { paper, small, pad } = form;
  const y = (form.copies[0]?.y ?? 0) + form.sheet.height + 2.1 * paper.type;
  const step = small * (paper === WIDE ? 1.5 : 1.25);
  const room = { x: pad, y: 0, width: paper.width - pad, height: paper.height - y };
  return [
    {
      key: 'message',
      x: 0,
      y,
      width: paper.width,
      look: 'plain',
      layer: 'answers',
      span: [0.8, 1],
      is: { entity: 'message', label: say.message },
      ...printed(message, room, small, step),
    },
  ];
}

type Verdicts = Readonly<Record<'accepted' | 'refused' | 'lost', readonly [string, why: string]>>;

export const texts = {
  en: {
    copy: (who: string) => `${who}’s copy`,
    stored: (name: string) => `${name}, as it is stored in etcd. Only this one counts.`,
    file: (file: string) =>
      `${file} is a file, written by kubectl get -o yaml. It hears of no later change.`,
    version: (value: string) =>
      `It was last changed in etcd’s revision ${value}. A controller’s report of its status is a change too.`,
    value: (field: string, value: string, who?: string) =>
      `${field} is ${value} in etcd${who ? `, as ${who} sent it` : ''}.`,
    startedFrom: (value: string) =>
      `The object had version ${value} when this copy was read. Editing and sending leave that line as it is.`,
    asRead: (field: string) => `${field} is as it was read. It is sent along all the same.`,
    edited: (who: string, field: string, old: string) =>
      `${who} has changed ${field} in this file. It was ${old}.`,
    noVersion:
      'It names no version. kubectl replace then fetches the newest one and writes over it.',
    sent: (version: string) =>
      `kubectl replace sends the whole copy. The version in it: ${version}.`,
    differ: (own: string, stored: string) =>
      `The copy names ${own}, the stored object has ${stored}: somebody has written in between.`,
    message: 'The refusal, word for word.',
    verdicts: {
      accepted: ['accepted', 'The API server stored the whole copy in place of what was there.'],
      refused: ['refused', 'Nothing of this copy was stored.'],
      lost: ['accepted, then lost', 'A later write has undone this change. Nobody was told.'],
    } as Verdicts,
  },
  ko: {
    copy: (who: string) => `${who}의 사본`,
    stored: (name: string) => `etcd에 저장된 ${name}. 기준은 이것 하나예요.`,
    file: (file: string) =>
      `${file} 파일은 kubectl get -o yaml로 받은 거예요. 그 뒤의 변경은 몰라요.`,
    version: (value: string) =>
      `etcd 리비전 ${value}에서 마지막으로 바뀌었어요. 컨트롤러가 상태를 적는 것도 변경이에요.`,
    value: (field: string, value: string, who?: string) =>
      `etcd에 저장된 ${field}: ${value}.${who ? ` ${who}의 사본에서 온 값이에요.` : ''}`,
    startedFrom: (value: string) =>
      `버전 ${value}일 때 읽은 사본이에요. 고치거나 보내도 이 줄은 그대로예요.`,
    asRead: (field: string) => `${field} 값은 읽은 그대로예요. 그래도 함께 보내요.`,
    edited: (who: string, field: string, old: string) =>
      `${who}의 파일에서 ${field} 값을 고쳤어요. 원래 값: ${old}.`,
    noVersion:
      '버전이 적혀 있지 않아요. 그러면 kubectl replace가 최신 버전을 알아내 그 위에 덮어써요.',
    sent: (version: string) =>
      `kubectl replace는 사본을 통째로 보내요. 거기 적힌 버전: ${version}.`,
    differ: (own: string, stored: string) =>
      `사본은 ${own}, 저장된 것은 ${stored}. 그사이 누군가 고쳤어요.`,
    message: '거절 메시지 그대로예요.',
    verdicts: {
      accepted: ['통과', 'API 서버가 있던 것 대신 이 사본을 통째로 저장했어요.'],
      refused: ['거절', '이 사본에서는 아무것도 저장되지 않았어요.'],
      lost: ['통과했지만 사라짐', '나중의 쓰기가 이 변경을 되돌렸어요. 아무도 알려 주지 않아요.'],
    } as Verdicts,
  },
};
