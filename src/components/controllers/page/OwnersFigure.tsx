import { termOfKind } from '../../../ui/glossary';
import { type Area, arrow, fitted, type Mark, printed, word } from '../../../ui/marks';
import {
  NARROW,
  SheetFigure,
  type SheetInput,
  SheetPanel,
  type Sheets,
  WIDE,
} from '../../../ui/Sheets';
import type { FigureProps, PanelProps } from '../../../ui/viewProps';
import type { OwnersView } from '../inquiries';
import type { Owner } from '../views/ownerChain';

export const sheets: Sheets = {
  name: 'owners',
  caption: { en: 'From an owner down to its pods', ko: '소유자에서 파드까지' },
  empty: {
    en: ['Nobody wants pods now.', 'Apply a Deployment, and its chain is drawn here.'],
    ko: ['지금은 파드를 원하는 쪽이 없어요.', '디플로이먼트를 적용하면 여기에 그려져요.'],
  },
  live: ['owner', 'chain', 'pods', 'warning', 'retry', 'quota', 'needs'],
  layout,
};

export default function OwnersFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function OwnersPanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

interface Setting extends SheetInput {
  readonly view: OwnersView;
  readonly say: (typeof texts)['en'];
  /** Sizes of ordinary words and of machine text. */
  readonly type: number;
  readonly small: number;
}

/** Where everything stands; `notes` = the owners' events. */
interface Places {
  readonly owners: readonly Area[];
  readonly notes: readonly Area[];
  readonly quota: Area;
  readonly pods: Area;
  readonly nodes: Area;
}

/** More pods are counted by their owner, and not drawn. */
const SEATS = 3;
const SECOND = 1_000_000;
const LEADING = 1.35;

function layout(input: SheetInput): Mark[] {
  const { instant, show, lang, isNarrow } = input;
  const view = instant.objects.get('owners');
  if (view?.kind !== 'owners') return [];
  const setting = {
    ...input,
    view,
    say: texts[lang],
    type: (isNarrow ? NARROW : WIDE).type,
    small: isNarrow ? 12 : 18,
  };
  // Of a longer chain, who was asked and who tries.
  const owners = view.owners.filter(
    (_, i, all) => i === 0 || (show.has('chain') && i === all.length - 1),
  );
  const places = (isNarrow ? downwards : across)(setting, owners);
  const stations = [...places.owners, places.pods, places.nodes];
  const links = stations.slice(1).map((to, i) => between(setting, stations[i] ?? to, to));
  return [
    ...links.flatMap((link, i) =>
      i === owners.length && show.has('pods') ? [] : arrow(link, `link ${i}`, 'chain', LATE),
    ),
    ...owners.flatMap((owner, i) => ownerMarks(setting, owner, i, places)),
    ...(show.has('pods') ? podMarks(setting, places) : unopened(setting, places)),
    ...quotaMarks(setting, places, links.at(-2) as Area), // it leads to the pods
  ];
}

function across({ show }: Setting, owners: readonly Owner[]): Places {
  const isAlone = !show.has('chain');
  const row = { y: 124, height: 172 };
  const xs = isAlone ? [425] : [0, 314].slice(-owners.length);
  const y = row.y + row.height + 14;
  return {
    owners: xs.map((x) => ({ ...row, x, width: 250 })),
    notes: xs.map((x) => ({ x, y, width: isAlone || x === 0 ? 290 : WIDE.width - x, height: 0 })),
    quota: { x: 455, y: 14, width: 350, height: 96 },
    pods: { ...row, x: 696, width: 200 },
    nodes: { ...row, x: 960, width: 140 },
  };
}

function downwards(setting: Setting, owners: readonly Owner[]): Places {
  const { show, view } = setting;
  const { width } = NARROW;
  const indent = { x: 40, width: width - 40 };
  const from = (top: number) => {
    let y = top;
    const next = (height: number, gap: number): Area => {
      y += height + gap;
      return { x: 0, y: y - height - gap, width, height };
    };
    const rows = owners.map((owner, i) => {
      const note = noteOf(setting, owner, indent.width)?.height ?? 0;
      const sheet = next(i === 0 && show.has('needs') ? 64 : 48, 3);
      return { sheet, note: { ...next(note, note === 0 ? 17 : 5), ...indent } };
    });
    const alone = y;
    const quota = show.has('quota') && view.quotas.length > 0 ? next(44, 18) : next(0, 0);
    const pods = next(32, 0);
    const nodes = { ...pods, y: y + 16, height: 28 };
    if (view.pods.length > 0 || !show.has('pods')) y += 44;
    return {
      owners: rows.map(({ sheet }) => sheet),
      notes: rows.map(({ note }) => note),
      quota,
      pods,
      nodes,
      end: show.has('chain') ? y : alone,
    };
  };
  return from(Math.max(2, (NARROW.height - from(0).end) / 2));
}

/** `inset` = how far from their left edge a line leads down. */
function between({ isNarrow }: Setting, from: Area, to: Area, inset = 20): Area {
  const [x, y] = [from.x + from.width, from.y + from.height];
  return isNarrow
    ? { x: from.x + inset, y, width: 0, height: to.y - y }
    : { x, y: y - from.height / 2, width: to.x - x, height: 0 };
}

/** What is new waits until the first owner has made room for it. */
const LATE = [0.7, 1] as const;

/** Its newest event, if that is shown. */
function noteOf({ show, view, say, instant, type, small }: Setting, owner: Owner, width: number) {
  const { said } = owner;
  const isWarning = said?.type === 'Warning';
  const layer = isWarning ? 'warning' : 'news';
  if (said === null || !show.has(layer)) return null;
  const { retryAt } = view;
  const wait =
    isWarning && show.has('retry') && retryAt !== null
      ? ` · ${say.retry(Math.max(0, Math.ceil((retryAt - instant.at) / SECOND)))}`
      : '';
  const [head, step] = [1.6 * type, small * LEADING];
  const room = { x: 0, y: head, width, height: 4 * step };
  const message = printed(said.message, room, small, step, isWarning ? 'mono' : 'mono quiet');
  return {
    layer,
    height: head + message.height,
    is: {
      entity: `event-of-${owner.type}`,
      label: say.said(`kubectl describe ${owner.type.toLowerCase()} ${owner.name}`, said.count),
    },
    words: [
      word(
        `${say.event} ${said.reason}${wait}`,
        0,
        head / 2,
        type,
        isWarning ? 'strong no' : 'strong',
      ),
      ...message.words,
    ],
  };
}

function ownerMarks(setting: Setting, owner: Owner, depth: number, places: Places): Mark[] {
  const { show, say, view, instant, isNarrow, type, small } = setting;
  const [area, under] = [places.owners[depth], places.notes[depth]] as [Area, Area]; // each has both
  const { id, name, ready, wanted, requests } = owner;
  const kind = termOfKind(id)?.name[setting.lang] ?? owner.type;
  const isKnown = depth === 0 || show.has('pods');
  const count = isKnown ? `${ready}/${wanted}` : '?';
  const tone = isKnown ? 'strong' : 'quiet';
  const needs = Object.entries(requests)
    .map((pair) => pair.join(' '))
    .join(', ');
  const x = isNarrow ? 12 : 20;
  const line = (text: string, y: number, look: string) =>
    fitted([text, `…${text.slice(-20)}`], [isNarrow ? 13 : small, small - 2], 220, { x, y, look });
  const words = [
    word(kind, x, isNarrow ? 16 : 30, type + 2, 'strong'),
    ...line(name, isNarrow ? 35 : 58, 'mono quiet'),
    isNarrow
      ? word(count, area.width - x, area.height / 2, 28, `right ${tone}`)
      : word(count, x, show.has('needs') ? 104 : 120, 52, tone),
    ...(depth === 0 && show.has('needs')
      ? line(needs || say.noNeeds, isNarrow ? 52 : 150, needs ? 'strong own' : 'strong no')
      : []),
  ];
  const note = noteOf(setting, owner, under.width);
  const age = say.age(Math.floor((instant.at - view.createdAt) / SECOND));
  const look = note?.layer === 'warning' ? 'leaf denied' : 'leaf';
  const marks: Mark[] = [
    {
      ...area,
      key: `owner ${depth}`,
      look,
      layer: depth === 0 ? 'owner' : 'chain',
      span: LATE,
      words,
      is: { entity: id, label: say.owner(name, ready, wanted) },
    },
  ];
  if (note !== null)
    marks.push({ ...under, ...note, key: `note ${depth}`, look: 'plain', span: LATE });
  else if (depth === 0)
    marks.push({
      ...area,
      y: under.y,
      height: 2 * type,
      key: 'age',
      look: 'plain',
      layer: 'age',
      words: [word(age, x, type, type, 'quiet')],
      is: { entity: 'age', label: say.stored },
    });
  return marks;
}

/** Pods and nodes as stations of the way, before anybody has looked whether there are any. */
function unopened({ say, isNarrow, type }: Setting, places: Places): Mark[] {
  return (['pods', 'nodes'] as const).map((key) => {
    const { width, height } = places[key];
    const [name, label] = say[key];
    const words = isNarrow
      ? [
          word(name, 12, height / 2, type + 2, 'strong'),
          word('?', width - 14, height / 2, 20, 'right quiet'),
        ]
      : [word(name, 20, 30, type + 2, 'strong'), word('?', 20, 120, 52, 'quiet')];
    return {
      ...places[key],
      key,
      look: 'leaf',
      layer: 'chain',
      span: LATE,
      words,
      is: { entity: key, label },
    };
  });
}

function podMarks(setting: Setting, places: Places): Mark[] {
  const { view, say, isNarrow, type, small } = setting;
  const count = Math.min(SEATS, Math.max(view.owners[0]?.wanted ?? 0, view.pods.length));
  const seat = (all: Area, i: number, texts: readonly string[], look: string) => {
    const step = ((isNarrow ? all.width : all.height) + 8) / count;
    const area = isNarrow
      ? { ...all, x: all.x + i * step, width: step - 8 }
      : { ...all, y: all.y + i * step, height: step - 8 };
    const place = { x: area.width / 2, y: area.height / 2, look: `middle ${look}` };
    return { ...area, layer: 'pods', words: fitted(texts, [type, small], area.width - 8, place) };
  };
  return Array.from({ length: count }, (_, i): Mark[] => {
    const pod = view.pods[i];
    if (pod === undefined)
      return [
        {
          ...seat(places.pods, i, [say.noPod], 'quiet'),
          key: `gap ${i}`,
          look: 'vacant',
          is: { entity: `gap-${i}`, label: say.neverStored },
        },
      ];
    const { id, name, node, isReady, printedStatus } = pod;
    const short = `${name.split('-')[0]}-…${name.slice(-5)}`;
    const own = {
      ...seat(places.pods, i, [name, short, name.slice(-5)], 'mono'),
      key: id,
      look: isReady ? 'working' : 'leaf vacant',
      is: { entity: id, label: `${name}: ${printedStatus}` },
    };
    // On a phone a refusal matters more than where the others are.
    if (node === '' || (isNarrow && places.nodes.y + places.nodes.height > NARROW.height))
      return [own];
    const host = {
      ...seat(places.nodes, i, [node], ''),
      key: `${id} node`,
      look: 'leaf',
      is: { entity: `host-${i}`, label: say.hosts(node, name) },
    };
    return [own, host, ...arrow(between(setting, own, host, own.width / 2), id, 'pods', LATE)];
  }).flat();
}

/** What stands between the last owner and its pods, and the pod that did not get past it. */
function quotaMarks(setting: Setting, { quota: area, pods }: Places, link: Area): Mark[] {
  const { view, say, isNarrow, type, small } = setting;
  const marks: Mark[] = [];
  const [quota] = view.quotas;
  if (quota !== undefined) {
    const rows = Object.entries(quota.hard).map(
      ([name, hard]) => [name, say.of(quota.used[name] ?? '?', hard)] as const,
    );
    const is = { entity: 'quota', label: say.limits(quota.name) };
    const [pad, left, top, step] = isNarrow ? [12, 132, 13, 18] : [20, 20, 51, 25];
    const words = [
      word(`${say.quota} ${quota.name}`, pad, 22, type, 'strong own'),
      ...rows
        .slice(0, 2)
        .flatMap(([name, use], i) => [
          word(name, left, top + i * step, small, 'mono quiet'),
          word(use, area.width - pad, top + i * step, small, 'right'),
        ]),
    ];
    const y = area.y + area.height - 4;
    const bar = { x: link.x + link.width / 2 - 3, y, width: 6, height: pods.y + pods.height - y };
    // It is lifted for pods that get through.
    const height = view.pods.length > 0 ? bar.height / 3 : bar.height;
    if (!isNarrow)
      marks.push({
        ...bar,
        height,
        key: 'bar',
        look: 'barrier',
        layer: 'quota',
        span: LATE,
        is: { ...is, entity: 'quota-bar' },
      });
    marks.push({ ...area, key: 'quota', look: 'leaf kept', layer: 'quota', span: LATE, is, words });
  }
  const said = view.owners.at(-1)?.said;
  if (said?.reason !== 'FailedCreate') return marks;
  const side = isNarrow ? 24 : 40;
  const start = {
    x: link.x - (isNarrow ? side / 2 : 0),
    y: link.y - (isNarrow ? 0 : side / 2),
    width: side,
    height: side,
  };
  const end = isNarrow
    ? { ...start, y: start.y + 36 }
    : { ...start, x: start.x + link.width / 2 - side - 6 };
  const words = [word('✕', side / 2, side / 2, type, 'middle strong no')];
  return [
    ...marks,
    { ...start, key: `try ${said.count}`, look: 'working', layer: 'warning', via: [end] },
    {
      ...end,
      key: 'refused',
      look: 'leaf denied',
      layer: 'warning',
      span: [0.9, 1],
      words,
      is: { entity: 'refused', label: say.refused },
    },
  ];
}

type Station = readonly [name: string, does: string];

export const texts = {
  en: {
    owner: (name: string, ready: number, wanted: number) =>
      `${name} has ${ready} of ${wanted} pods ready.`,
    age: (seconds: number) => `after ${seconds} s`,
    stored:
      'So long ago it was accepted. That says nothing about its pods: each is judged on its own.',
    event: 'Event:',
    said: (command: string, count: number) =>
      `${command} shows this event. It was reported ${count === 1 ? 'once' : `${count} times`}.`,
    retry: (seconds: number) => `next try in ${seconds} s`,
    pods: ['Pods', 'The last owner asks the API server to create them.'] as Station,
    nodes: ['Nodes', 'A pod gets its node only after it is stored.'] as Station,
    noPod: 'no pod',
    neverStored:
      'A pod is wanted here, and none is stored. There is nothing to describe, and no log.',
    hosts: (node: string, pod: string) => `The scheduler has put ${pod} on ${node}.`,
    refused:
      'The API server refused this pod. Its owner tries again, and waits twice as long each time.',
    quota: 'Quota',
    of: (used: string, hard: string) => `${used} of ${hard}`,
    limits: (name: string) =>
      `${name} limits the sum over this namespace. A pod that leaves out the CPU or memory it counts is refused, however much is free.`,
    noNeeds: 'CPU, memory: not stated',
  },
  ko: {
    owner: (name: string, ready: number, wanted: number) =>
      `${name}의 파드 ${wanted}개 중 ${ready}개가 준비됐어요.`,
    age: (seconds: number) => `${seconds}초 뒤`,
    stored:
      '저장된 뒤 흐른 시간이에요. 파드까지 통과했다는 뜻은 아니에요. 파드는 하나씩 따로 검사받아요.',
    event: '이벤트:',
    said: (command: string, count: number) =>
      `${command} 명령으로 볼 수 있는 이벤트예요. ${count}번 보고됐어요.`,
    retry: (seconds: number) => `${seconds}초 뒤 다시 시도`,
    pods: ['파드', '마지막 소유자가 API 서버에 만들어 달라고 해요.'] as Station,
    nodes: ['노드', '파드는 저장된 뒤에야 노드를 받아요.'] as Station,
    noPod: '파드 없음',
    neverStored: '파드가 있어야 할 자리인데 저장된 것이 없어요. describe할 것도, 로그도 없어요.',
    hosts: (node: string, pod: string) => `스케줄러가 ${pod} 파드를 ${node}에 뒀어요.`,
    refused: 'API 서버가 이 파드를 거절했어요. 소유자는 매번 두 배씩 더 기다렸다가 다시 해요.',
    quota: '쿼터',
    of: (used: string, hard: string) => `${used} / ${hard}`,
    limits: (name: string) =>
      `${name} 쿼터는 네임스페이스의 합계를 제한해요. 쿼터가 세는 CPU나 메모리를 적지 않은 파드는 여유가 있어도 거절해요.`,
    noNeeds: 'CPU, 메모리: 안 적음',
  },
};
