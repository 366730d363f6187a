import { type Area, arrow, fitted, type Mark, word } from '../../../../ui/marks';
import { printDuration } from '../../../../ui/narration';
import { SheetFigure, type SheetInput, SheetPanel, type Sheets } from '../../../../ui/Sheets';
import type { FigureProps, PanelProps } from '../../../../ui/viewProps';
import type { QueueView } from '../../views/laneViews';
import { shortKey, texts, type Words } from './laneTexts';

export const sheets: Sheets = {
  name: 'queue',
  caption: { en: 'The queue of the ReplicaSet controller', ko: '레플리카셋 컨트롤러의 큐' },
  empty: {
    en: [
      'The ReplicaSet controller does not run.',
      'It has a queue only in a controller-manager that leads.',
    ],
    ko: ['레플리카셋 컨트롤러가 돌지 않아요.', '큐는 리더인 controller-manager에만 있어요.'],
  },
  live: ['changes', 'queue', 'keys', 'worker', 'counts', 'server', 'ladder'],
  layout,
};

export default function QueueFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function QueuePanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

const WIDE = {
  type: 20,
  chip: { width: 104, height: 48 },
  changes: { x: 0, y: 16, width: 190, height: 256 },
  queue: { x: 236, y: 16, width: 290, height: 256 },
  worker: { x: 572, y: 16, width: 280, height: 256 },
  server: { x: 898, y: 16, width: 202, height: 256 },
  ladder: { x: 236, y: 286, width: 864, height: 128 },
};
const NARROW: typeof WIDE = {
  type: 14,
  chip: { width: 50, height: 26 },
  changes: { x: 0, y: 6, width: 110, height: 190 },
  queue: { x: 132, y: 6, width: 226, height: 80 },
  worker: { x: 132, y: 100, width: 226, height: 80 },
  server: { x: 132, y: 194, width: 226, height: 58 },
  ladder: { x: 0, y: 252, width: 358, height: 82 },
};
const CHANGES = 5;
const WAITING = 2;

interface Setting extends SheetInput {
  readonly view: QueueView;
  readonly say: Words;
  readonly at: typeof WIDE;
}

function layout(input: SheetInput): Mark[] {
  const { instant, isNarrow, lang } = input;
  const view = instant.objects.get('queue');
  if (view?.kind !== 'queue') return [];
  const setting = { ...input, view, say: texts[lang], at: isNarrow ? NARROW : WIDE };
  return [stations, changes, ladder, keys].flatMap((part) => part(setting));
}

function stations({ view, say, at, show, isNarrow }: Setting): Mark[] {
  const { type, queue, worker, server } = at;
  const { lane, sees, did, isServed } = view;
  const station = (
    name: 'changes' | 'queue' | 'worker' | 'server' | 'ladder',
    look: string,
    words: Mark['words'] = [],
  ): Mark => ({
    ...at[name],
    key: name,
    look,
    layer: name,
    is: { entity: name, label: say[name][1] },
    words: [
      word(say[name][0], look === 'plain' ? 0 : type * 0.8, type * 1.15, type, 'strong'),
      ...words,
    ],
  });
  const amid = ({ width, height }: Area, text: string, size = type, look = 'quiet') =>
    word(text, width / 2, height / 2 + (isNarrow ? 10 : 0), size, `middle ${look}`);
  const way = (from: Area, to: Area, layer: string) =>
    arrow(
      from.x === to.x
        ? {
            x: to.x + to.width / 2,
            y: from.y + from.height,
            width: 0,
            height: to.y - from.y - from.height,
          }
        : {
            x: from.x + from.width + 4,
            y: to.y + to.height / 2,
            width: to.x - from.x - from.width - 8,
            height: 0,
          },
      `way ${layer}`,
      layer,
      [0.3, 1],
    );
  const unseen = lane.waiting.length + lane.more.waiting - WAITING;
  const inQueue = !show.has('keys')
    ? [amid(queue, '?', type * 2.4)]
    : lane.waiting.length === 0
      ? [amid(queue, say.empty)]
      : unseen > 0
        ? [word(say.others(unseen), queue.width - 12, type * 1.15, type, 'right quiet')]
        : [];
  const asked =
    did === null
      ? []
      : isNarrow
        ? [
            word(say.asked(did.pods), 11, 40, 16, 'strong own'),
            word(say.inOneLook(shortKey(did.key)), server.width - 10, 40, type, 'right quiet'),
          ]
        : [
            amid(server, say.asked(did.pods), 36, 'strong own'),
            ...fitted([say.inOneLook(shortKey(did.key))], [20, 16], server.width - 16, {
              x: server.width / 2,
              y: 176,
              look: 'middle quiet',
            }),
          ];
  const short =
    sees !== null && sees.wants > sees.has && show.has('counts')
      ? [
          word(
            say.short(sees.wants - sees.has),
            worker.width - type * 0.8,
            type * 1.15,
            type,
            'right strong own',
          ),
        ]
      : [];
  const counts = isNarrow
    ? { x: worker.x + 76, y: worker.y + 26, width: 144, height: 52 }
    : { x: worker.x + 20, y: worker.y + 140, width: 240, height: 100 };
  return [
    station('changes', 'plain'),
    station('queue', 'leaf', inQueue),
    station('worker', 'leaf', lane.working.length === 0 ? [amid(worker, say.free)] : short),
    station(
      'server',
      isServed ? 'leaf' : 'vacant denied',
      isServed ? asked : [amid(server, `✕ ${say.down}`, type * 1.4, 'no')],
    ),
    station('ladder', 'plain'),
    ...way(at.changes, queue, 'changes'),
    ...way(queue, worker, 'worker'),
    ...way(worker, server, 'server'),
    ...(sees === null
      ? []
      : [
          {
            ...counts,
            key: `counts ${lane.syncs}`,
            look: 'plain',
            layer: 'counts',
            is: { entity: 'counts', label: say.sees },
            words: (['wants', 'has'] as const).flatMap((name, i) => {
              const x = counts.width * (0.25 + i / 2);
              return [
                word(
                  String(sees[name]),
                  x,
                  counts.height * 0.32,
                  isNarrow ? 24 : 44,
                  'middle strong',
                ),
                word(say[name], x, counts.height * 0.8, type, 'middle quiet'),
              ];
            }),
          },
        ]),
  ];
}

function changes({ view, say, at: { changes: room, type } }: Setting): Mark[] {
  const top = type * 2.4;
  const pitch = (room.height - top + 6) / CHANGES;
  return view.changes.slice(-CHANGES).map(({ id, key, name, replicas, isDeleted }, i) => ({
    ...room,
    y: room.y + top + i * pitch,
    height: pitch - 6,
    key: `change ${id} ${key}`,
    look: 'leaf',
    layer: 'changes',
    span: [i * 0.16, 0.3 + i * 0.16],
    is: { entity: `change-${id}`, label: say.brought(name, key) },
    words: fitted(
      (name === shortKey(key) ? [name, `…${name.slice(-4)}`] : [say.pod]).flatMap((one) =>
        replicas === null ? `${one} ${say.fate(isDeleted)}` : say.scaled(one, replicas),
      ),
      [type, type - 2],
      room.width - type / 2,
      { x: type / 2, y: pitch / 2 - 3, look: '' },
    ),
  }));
}

function rungAt({ view, at: { ladder: room, chip } }: Setting, i: number): Area {
  return {
    ...chip,
    x: room.x + (i * (room.width - chip.width)) / (view.ladder.length - 1),
    y: room.y + room.height * 0.37,
  };
}

function ladder(setting: Setting): Mark[] {
  const { view, say, at } = setting;
  const reached = (view.lane.delayed[0] ?? view.lane.working[0])?.failures ?? 0;
  const { width, height } = at.chip;
  return view.ladder.map(({ failures, wait }, i) => ({
    ...rungAt(setting, i),
    key: `rung ${failures}`,
    look: 'vacant',
    layer: 'ladder',
    is: { entity: `rung-${failures}`, label: say.rung(failures, printDuration(wait)) },
    words: [
      word(
        printDuration(wait),
        width / 2,
        height + at.type,
        at.type,
        failures === reached ? 'middle strong' : 'middle quiet',
      ),
      ...(failures < reached ? [word('✕', width / 2, height / 2, at.type, 'middle no')] : []),
    ],
  }));
}

/** A name is marked by the look that it is due for, so that it glides from the queue to the worker and on to the ladder. */
function keys(setting: Setting): Mark[] {
  const { view, say, at, isNarrow } = setting;
  const { type, chip, queue, worker } = at;
  const { waiting, working, delayed, syncs } = view.lane;
  const named = (key: string) =>
    fitted([shortKey(key), `…${key.slice(-4)}`], [type * 1.2, type], chip.width - 6, {
      x: chip.width / 2,
      y: chip.height / 2,
      look: 'middle mono strong',
    });
  function tally(key: string, place: number) {
    const count = view.changes.filter((one) => one.key === key).length;
    if (count < 2 || (isNarrow && place > 0)) return [];
    return (isNarrow ? [say.added(count).join(' ')] : say.added(count)).map((text, i) =>
      word(text, chip.width / 2, chip.height + type * (1 + 1.25 * i), type, 'middle own'),
    );
  }
  return [
    ...waiting.slice(0, WAITING).map((one, i) => ({
      ...chip,
      x: queue.x + queue.width * (0.72 - i * 0.46) - chip.width / 2,
      y: queue.y + (queue.height - chip.height) / 2,
      key: `${one.key} ${syncs + 1 + i}`,
      look: 'edited kept',
      layer: 'keys',
      is: { entity: `waiting-${i}`, label: say.waits(one) },
      words: [...named(one.key), ...tally(one.key, i)],
    })),
    ...working.slice(0, 1).map(({ key, asks }) => ({
      ...chip,
      x: worker.x + (isNarrow ? 11 : (worker.width - chip.width) / 2),
      y: worker.y + (isNarrow ? 36 : 68),
      key: `${key} ${syncs}`,
      look: 'working',
      layer: 'worker',
      is: { entity: 'taken', label: say.works(key, asks) },
      words: named(key),
    })),
    ...delayed.slice(0, 1).flatMap((one) => {
      const rung = view.ladder.findIndex(({ failures }) => failures === one.failures);
      if (rung < 0) return [];
      return {
        ...rungAt(setting, rung),
        key: working.length === 0 ? `${one.key} ${syncs}` : 'delayed',
        look: 'leaf denied',
        layer: 'ladder',
        is: { entity: 'delayed', label: say.failed(one) },
        words: named(one.key),
      };
    }),
  ];
}
