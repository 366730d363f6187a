import { type Area, fitted, type Mark, printed, word } from '../../../../ui/marks';
import { printDuration } from '../../../../ui/narration';
import { SheetFigure, type SheetInput, SheetPanel, type Sheets } from '../../../../ui/Sheets';
import type { FigureProps, PanelProps } from '../../../../ui/viewProps';
import type { ManagersView } from '../../views/laneViews';
import { countdown, shortName, standing, texts, type Words } from './laneTexts';

export const sheets: Sheets = {
  name: 'managers',
  caption: { en: 'Two controller-managers and their lease', ko: 'controller-manager 둘과 리스' },
  empty: {
    en: ['There is no controller-manager.', 'Only a cluster with Kubernetes has one.'],
    ko: ['controller-manager가 없어요.', '쿠버네티스 클러스터에만 있어요.'],
  },
  live: ['process', 'second', 'lease', 'countdown', 'pods', 'turns'],
  layout,
};

export default function ManagersFigure(props: FigureProps) {
  return <SheetFigure {...props} sheets={sheets} />;
}

export function ManagersPanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

const WIDE = {
  type: 20,
  pitch: 42,
  alone: { x: 0, y: 14, width: 1_100, height: 400 },
  copy: { x: 0, y: 14, width: 400, height: 232 },
  lease: { x: 450, y: 60, width: 200, height: 140 },
  turns: { x: 0, y: 262, width: 1_100, height: 60 },
  pods: { x: 220, y: 344, width: 660, height: 68 },
  options: { x: 100, y: 262, width: 900, height: 154 },
};
const NARROW: typeof WIDE = {
  type: 14,
  pitch: 26,
  alone: { x: 0, y: 10, width: 358, height: 322 },
  copy: { x: 0, y: 66, width: 172, height: 136 },
  lease: { x: 50, y: 6, width: 258, height: 46 },
  turns: { x: 0, y: 218, width: 358, height: 46 },
  pods: { x: 0, y: 282, width: 358, height: 48 },
  options: { x: 0, y: 210, width: 358, height: 124 },
};

interface Setting extends SheetInput {
  readonly view: ManagersView;
  readonly say: Words;
  readonly at: typeof WIDE;
  readonly now: number;
}

function layout(input: SheetInput): Mark[] {
  const { instant, isNarrow, lang, show } = input;
  const view = instant.objects.get('managers');
  if (view?.kind !== 'managers') return [];
  const at = isNarrow ? NARROW : WIDE;
  const setting = { ...input, view, say: texts[lang], at, now: Math.max(view.at, instant.at) };
  const isLow = show.has('second') && !['pods', 'turns', 'options'].some((one) => show.has(one));
  return [copies, lease, turns, pods, options]
    .flatMap((part) => part(setting))
    .map((mark) => ({ ...mark, y: mark.y + (isLow ? at.type * 4 : 0) }));
}

function copies({ view, say, at, now, show, isNarrow }: Setting): Mark[] {
  const { type, pitch } = at;
  const isAlone = !show.has('second');
  const edge = type * 0.8;
  return view.copies.slice(0, 2).flatMap((copy, i): Mark[] => {
    const frame = isAlone ? at.alone : { ...at.copy, x: i * (at.alone.width - at.copy.width) };
    const layer = i === 0 ? 'process' : 'second';
    const works = copy.role === 'leads';
    const isStopped = copy.role === 'stopped';
    const tone = works ? 'own strong' : isStopped || copy.isCutOff ? 'no strong' : 'quiet';
    const state = show.has('countdown') ? standing(copy, now, say) : say.roles[copy.role][0];
    const columns = (isNarrow ? 1 : 2) + (isAlone ? 1 : 0);
    const top = isNarrow && isAlone ? 34 : 54;
    const places = columns * Math.floor((frame.height - top) / pitch);
    const width = (frame.width - 2 * edge + 6) / columns - 6;
    const label = (text: string, look: string) =>
      fitted([text], [type], width - type, { x: type / 2, y: pitch / 2 - 2.5, look });
    const all = view.names.filter((name) => !copy.off.includes(name));
    const named = all.filter((name) => label(shortName(name), '').length > 0).slice(0, places - 1);
    const rest = all.filter((name) => !named.includes(name));
    const lanes = [
      ...named.map((name) => ({ name, text: shortName(name), why: say.inside(name) })),
      ...(rest.length > 0
        ? [{ name: 'rest', text: say.others(rest.length), why: rest.map(shortName).join(', ') }]
        : []),
    ];
    return [
      {
        ...frame,
        key: copy.name,
        look: works
          ? 'leaf kept'
          : isStopped
            ? 'vacant denied'
            : copy.isCutOff
              ? 'leaf denied'
              : 'leaf',
        layer,
        is: {
          entity: `controllers/${copy.name}`,
          label: (copy.isCutOff && !isStopped ? say.cut : say.roles[copy.role])[1],
        },
        words: [
          word(
            isAlone ? 'kube-controller-manager' : say.copy(i + 1),
            edge,
            type * 1.35,
            type,
            'strong',
          ),
          ...(isAlone
            ? []
            : [
                isNarrow
                  ? word(state, edge, 38, type, tone)
                  : word(state, frame.width - edge, 27, type, `right ${tone}`),
              ]),
          ...(isStopped
            ? [word('✕', frame.width / 2, frame.height * 0.6, type * 2.4, 'middle no')]
            : []),
        ],
      },
      ...(isStopped ? [] : lanes).map(({ name, text, why }, n) => ({
        x: frame.x + edge + (n % columns) * (width + 6),
        y: frame.y + top + Math.floor(n / columns) * pitch,
        width,
        height: pitch - 5,
        key: `${copy.name} ${name}`,
        look: works ? 'edited' : 'vacant',
        layer,
        is: { entity: `${name}-${i}`, label: works ? why : say.roles[copy.role][1] },
        words: label(text, works ? '' : 'quiet'),
      })),
    ];
  });
}

function lease({ view, say, at, now, show, isNarrow }: Setting): Mark[] {
  if (view.lease === null) return [];
  const { type, lease: card, copy } = at;
  const { share, text, why } = countdown(view.lease, now, say);
  const holder = view.copies.findIndex(({ name }) => name === view.lease?.holder);
  const edge = type * 0.8;
  const bar = {
    x: card.x + edge,
    y: card.y + card.height - edge - 4,
    width: card.width - 2 * edge,
    height: type * 0.4,
  };
  const tie = (i: number): Area =>
    isNarrow
      ? {
          x: i === 0 ? 86 : 272,
          y: card.y + card.height,
          width: 0,
          height: copy.y - card.y - card.height,
        }
      : {
          x: i === 0 ? copy.width : card.x + card.width,
          y: card.y + card.height / 2,
          width: card.x - copy.width,
          height: 0,
        };
  const name = holder < 0 ? '–' : say.copy(holder + 1);
  const left = show.has('countdown') ? text : '';
  return [
    {
      ...card,
      key: 'lease',
      look: 'leaf',
      layer: 'lease',
      is: { entity: 'holder', label: why },
      words: isNarrow
        ? [
            word(`${say.lease}: ${name}`, edge, 17, type, 'strong'),
            word(left, card.width - edge, 17, type, 'right'),
          ]
        : [
            word(say.lease, edge, 25, type, 'strong'),
            word(name, edge, 62, 30, 'strong own'),
            word(left, edge, 100, type),
          ],
    },
    ...view.copies.slice(0, 2).flatMap(({ isCutOff }, i): Mark[] => {
      const way = { ...tie(i), key: `tie ${i}`, layer: 'lease' };
      if (!isCutOff) return i === holder ? [{ ...way, look: 'line kept' }] : [];
      return [
        { ...way, look: 'line vacant denied' },
        {
          x: way.x + way.width / 2 - type,
          y: way.y + way.height / 2 - type,
          width: 2 * type,
          height: 2 * type,
          key: `cut ${i}`,
          look: 'plain',
          layer: 'lease',
          is: { entity: `cut-${i}`, label: say.cut[1] },
          words: [word('✕', type, type, type * 1.4, 'middle strong no')],
        },
      ];
    }),
    { ...bar, key: 'whole', look: 'edited', layer: 'countdown' },
    { ...bar, width: bar.width * share, key: 'left', look: 'barrier', layer: 'countdown' },
  ];
}

/** Time runs to the right, a row for each copy: two that worked at once would stand over each other. */
function turns({ view, say, at: { turns: room, type }, now }: Setting): Mark[] {
  const start = view.turns[0]?.from ?? 0;
  const left = type * 4;
  const scale = (room.width - left) / Math.max(40_000_000, now - start);
  const during = (from: number, to: number) => ({
    x: left + (from - start) * scale,
    width: (to - from) * scale,
  });
  const row = room.height / 2;
  const rows = view.copies.slice(0, 2).flatMap(({ name, role }, i): Mark[] => [
    {
      x: 0,
      y: room.y + i * row,
      width: left,
      height: row,
      key: `row ${name}`,
      look: 'plain',
      layer: 'turns',
      is: { entity: `row-${i}`, label: say.roles[role][1] },
      words: [word(say.copy(i + 1), 0, row / 2, type, 'quiet')],
    },
    ...view.turns
      .filter(({ copy }) => copy === name)
      .map(({ from, to }) => {
        const { x, width } = during(from, to ?? now);
        return {
          x,
          width: Math.max(4, width),
          y: room.y + i * row + 1,
          height: row - 2,
          key: `turn ${from}`,
          look: 'barrier',
          layer: 'turns',
          is: {
            entity: `turn-${from}`,
            label: say.worked(name, printDuration((to ?? now) - from)),
          },
        };
      }),
  ]);
  const gaps = view.turns.flatMap(({ to }, i): Mark | [] => {
    const end = view.turns[i + 1]?.from ?? now;
    if (to === null || end <= to) return [];
    const { x, width } = during(to, end);
    const length = printDuration(end - to);
    return {
      ...room,
      x,
      width,
      key: `gap ${to}`,
      look: 'vacant',
      layer: 'turns',
      is: { entity: `gap-${to}`, label: say.gap },
      words: fitted([say.nobody(length), length], [type, type - 2], width, {
        x: width / 2,
        y: row,
        look: 'middle',
      }),
    };
  });
  return [...gaps, ...rows];
}

function pods({ view, say, at: { pods: room, type }, show }: Setting): Mark[] {
  const places = Math.min(8, Math.max(view.wanted, view.pods.length));
  const width = (room.width + type) / places - type;
  const line = (texts: string[], share: number, look: string) =>
    fitted(texts, [type, type - 2], width - 4, {
      x: width / 2,
      y: room.height * share,
      look: `middle ${look}`,
    });
  return Array.from({ length: places }, (_, i) => {
    const pod = view.pods[i];
    const y = room.y - (show.has('turns') ? 0 : 40);
    const place = { ...room, x: room.x + i * (width + type), y, width, layer: 'pods' };
    if (pod === undefined)
      return {
        ...place,
        key: `missing ${i}`,
        look: 'vacant',
        is: { entity: `missing-${i}`, label: say.missing[1] },
        words: line([say.missing[0]], 0.5, 'quiet'),
      };
    return {
      ...place,
      key: pod.id,
      look: pod.isReady ? 'working' : 'leaf',
      is: { entity: pod.id, label: say.runs(pod.name) },
      words: [
        ...line([pod.name, pod.name.slice(-5)], 0.3, 'mono'),
        ...line([pod.printedStatus], 0.7, ''),
      ],
    };
  });
}

/** Of a long command line, what is about the lease. */
function options({ view: { read }, say, at: { options: room, type }, isNarrow }: Setting): Mark[] {
  if (read === null) return [];
  const step = type * 1.35;
  const inside = { ...room, x: type * 0.8, y: type * 0.4, width: room.width - type * 1.6 };
  const typed = printed(
    `$ kubectl get pod ${read.pod} -o yaml`,
    inside,
    isNarrow ? 12 : 16,
    step,
    'mono quiet',
  );
  const lines = [
    read.command[0] ?? '',
    ...read.command.filter((one) => one.startsWith('--leader-elect')),
    '…',
  ];
  return [
    {
      ...room,
      key: 'options',
      look: 'leaf',
      layer: 'options',
      is: { entity: 'options', label: say.command },
      words: [
        ...typed.words,
        ...lines
          .slice(0, (room.height - inside.y - typed.height) / step)
          .map((line, i) =>
            word(
              line,
              inside.x,
              inside.y + typed.height + (i + 0.5) * step,
              type,
              line.includes('lease-duration') ? 'mono strong own' : 'mono',
            ),
          ),
      ],
    },
  ];
}
