import { type Area, fitted, type Mark, widthOf, word } from '../../../ui/marks';
import {
  NARROW as PHONE,
  SheetFigure,
  type SheetInput,
  SheetPanel,
  type Sheets,
} from '../../../ui/Sheets';
import type { FigureProps, PanelProps } from '../../../ui/viewProps';
import { type Part, readZones, type Zone, type ZonePod, type ZoneReading } from './zoneReading';
import { texts, type Words } from './zoneTexts';

/** What is filled really runs; what stands on paper is what the API server says. */
export const sheets: Sheets = {
  name: 'zones',
  caption: {
    en: 'Zones with their control plane, nodes and pods',
    ko: '존마다의 컨트롤 플레인, 노드, 파드',
  },
  empty: {
    en: ['There are no zones.', 'A node says its zone with a label.'],
    ko: ['존이 없어요.', '노드는 라벨로 자기 존을 알려요.'],
  },
  isOfFrame: true,
  live: ['parts', 'pods', 'changes', 'clock', 'beliefs', 'count', 'truth', 'schedulers'],
  paperFor: ({ width, height }) => ({
    ...PHONE,
    width: Math.max(PHONE.width, Math.min(640, (PHONE.height * width) / height)),
  }),
  layout,
};

/** It knows nothing of the time between two pictures, so its clock tells that of the one which can be read. */
export default function ZonesFigure({ instant, ...props }: FigureProps) {
  const { between = [], share = 0 } = props.glide ?? {};
  const at = between[share < span[0] ? 0 : 1] ?? instant.at;
  return <SheetFigure {...props} instant={{ ...instant, at }} sheets={sheets} />;
}

export function ZonesPanel(props: PanelProps) {
  return <SheetPanel {...props} sheets={sheets} />;
}

const WIDE = {
  ground: { x: 0, y: 56, width: 1_100, height: 362 },
  // They speak of the whole cluster, so none of them stands flush over a zone.
  changes: { x: 0, y: 2, width: 420, height: 36 },
  counted: { x: 440, y: 2, width: 324, height: 36 },
  real: { x: 776, y: 2, width: 324, height: 36 },
  gap: 40,
  edge: 10,
  /** Heights of a zone's title, of a part, and of a node's name. */
  title: 40,
  part: 36,
  name: 32,
  sizes: [20, 18, 16, 14],
};

function narrow(width: number): typeof WIDE {
  const isRoomy = width >= 460;
  return {
    ground: { x: 0, y: 48, width, height: 287 },
    changes: { x: 0, y: 2, width, height: 18 },
    counted: { x: 0, y: 22, width: width / 2 - 4, height: 22 },
    real: { x: width / 2 + 4, y: 22, width: width / 2 - 4, height: 22 },
    gap: isRoomy ? 14 : 8,
    edge: isRoomy ? 4 : 3,
    title: 22,
    part: 22,
    name: 20,
    sizes: isRoomy ? [15, 14, 12] : [14, 12],
  };
}

/** All words change together, as soon as pods begin to come. */
const span = [0.3, 1] as const;

interface Setting extends SheetInput {
  readonly view: ZoneReading;
  readonly say: Words;
  readonly at: typeof WIDE;
}

function layout(input: SheetInput): Mark[] {
  const view = readZones(input.instant.objects);
  const at = input.isNarrow ? narrow((input.paper ?? PHONE).width) : WIDE;
  const setting = { ...input, view, at, say: texts[input.lang] };
  const isDrawn = ({ kind }: Part) => kind !== 'scheduler' || input.show.has('schedulers');
  const rows = Math.max(0, ...view.zones.map(({ parts }) => parts.filter(isDrawn).length));
  const top = at.title + rows * at.part;
  return [
    ...tallies(setting),
    ...view.zones.flatMap((zone, i) => {
      const frame = column(at.ground, i, view.zones.length, at.gap);
      const inside = { ...frame, x: frame.x + at.edge, width: frame.width - 2 * at.edge };
      const below = { ...inside, y: frame.y + top, height: frame.height - top - at.edge };
      return [
        zoneMark(setting, zone, frame),
        ...(i === 0 ? [] : border(setting, zone, frame)),
        ...zone.parts.filter(isDrawn).map((part, n) =>
          partMark(setting, part, {
            ...inside,
            y: frame.y + at.title + n * at.part,
            height: at.part - at.edge / 2,
          }),
        ),
        ...zone.nodes.flatMap((node, n) =>
          nodeMarks(setting, zone, node, row(below, n, zone.nodes.length, 0)),
        ),
      ];
    }),
  ].map((mark) => ({ ...mark, span }));
}

function column(room: Area, i: number, count: number, gap: number): Area {
  const pitch = (room.width + gap) / count;
  return { ...room, x: room.x + i * pitch, width: Math.max(1, pitch - gap) };
}

function row(room: Area, i: number, count: number, gap: number): Area {
  const pitch = (room.height + gap) / count;
  return { ...room, y: room.y + i * pitch, height: Math.max(1, pitch - gap) };
}

type Wording = readonly [texts: readonly string[], look: string];

/** A name on the left and a state on the right, in the first wordings that have room together. */
function ends(
  { width, height }: Pick<Area, 'width' | 'height'>,
  edge: number,
  sizes: readonly number[],
  [names, nameLook]: Wording,
  [states, stateLook]: Wording,
) {
  const pairs = names.flatMap((name) =>
    states.flatMap((state) => sizes.map((size) => ({ name, state, size }))),
  );
  const found = pairs.find(
    ({ name, state, size }) => widthOf(name + state, size) <= width - 2 * edge,
  );
  if (found === undefined)
    return fitted(names, sizes, width, { x: edge, y: height / 2, look: nameLook });
  return [
    word(found.name, edge, height / 2, found.size, nameLook),
    word(found.state, width - edge, height / 2, found.size, `right ${stateLook}`),
  ];
}

function centred(
  { width, height }: Area,
  wordings: readonly string[],
  sizes: readonly number[],
  look = '',
) {
  const fitting = sizes.filter((size) => size <= height);
  return fitted(wordings, fitting, width, { x: width / 2, y: height / 2, look: `middle ${look}` });
}

/** The two counts look like the two halves of a pod, and so are their legend. */
function tallies({ view, say, at, show, isNarrow }: Setting): Mark[] {
  const [long, short, why] = say.changes[view.changes];
  const isMeant = (pod: ZonePod) =>
    pod.workload !== '' && (show.has('schedulers') || pod.isStateful === show.has('stateful'));
  const meant = view.pods.filter(isMeant);
  const names = [...new Set(meant.map(({ workload }) => workload))].sort().reverse();
  const shift = isNarrow || show.has('changes') ? 0 : at.counted.x / 2;
  function tally(
    key: 'counted' | 'real',
    layer: string,
    look: string,
    counts: (pod: ZonePod) => boolean,
  ): Mark {
    const [name = '', brief = '', label = ''] = say[key];
    const numbers = names
      .map((one) => `${meant.filter((pod) => pod.workload === one && counts(pod)).length} ${one}`)
      .join(', ');
    return {
      ...at[key],
      x: at[key].x - shift,
      key,
      look,
      layer,
      is: { entity: key, label },
      words: ends(
        at[key],
        isNarrow ? 6 : 12,
        at.sizes.slice(0, 3),
        [[name, brief], ''],
        [[numbers], 'strong'],
      ),
    };
  }
  const unplaced = show.has('schedulers') ? view.pods.filter(({ node }) => node === '').length : 0;
  const isWell = view.changes === 'goOn';
  const tone = isWell ? 'quiet' : 'strong no';
  const line = show.has('beliefs') ? at.changes : { ...at.changes, width: at.ground.width };
  return [
    {
      ...line,
      key: 'changes',
      look: 'plain',
      layer: 'changes',
      is: { entity: 'changes', label: unplaced > 0 ? `${why} ${say.unplacedWhy}` : why },
      words: show.has('beliefs')
        ? ends(
            line,
            0,
            at.sizes.slice(0, 2),
            [[long, short], tone],
            [[unplaced > 0 ? say.unplaced(unplaced) : ''], 'strong no'],
          )
        : centred(line, [long, short], at.sizes, tone),
    },
    tally(
      'counted',
      'count',
      'leaf',
      ({ said }) => said?.isEnding === false && ['Pending', 'Running'].includes(said.phase),
    ),
    tally('real', 'truth', 'working', ({ runs }) => runs),
  ];
}

function zoneMark(
  { view, say, at, show, instant, isNarrow }: Setting,
  zone: Zone,
  frame: Area,
): Mark {
  const seconds = Math.max(0, instant.at - (view.cutSince ?? instant.at)) / 1_000_000;
  const [minutes, rest] = [Math.floor(seconds / 60), Math.floor(seconds % 60)];
  const brief =
    minutes === 0 ? `${seconds.toFixed(1)} s` : `${minutes}:${String(rest).padStart(2, '0')}`;
  const since = minutes === 0 ? brief : say.minutes(minutes, rest);
  const cut = !show.has('clock')
    ? [say.cutOff]
    : isNarrow
      ? [`✕ ${brief}`]
      : [`${say.cutOff} · ${since}`, brief];
  return {
    ...frame,
    key: `zone ${zone.name}`,
    look: zone.isCutOff ? 'leaf denied' : 'leaf',
    layer: '',
    is: { entity: `zone/${zone.name}`, label: zone.isCutOff ? say.alone : say.joined },
    words: ends(
      { width: frame.width, height: at.title },
      at.edge + 2,
      at.sizes,
      [[say.zone(zone.name)], 'strong'],
      [zone.isCutOff ? cut : [''], 'strong no'],
    ),
  };
}

/** What lies between a zone and the one before it. */
function border({ say, at, isNarrow }: Setting, { name, isParted }: Zone, frame: Area): Mark[] {
  const gap = { ...frame, x: frame.x - at.gap, width: at.gap };
  const is = { entity: `border-${name}`, label: isParted ? say.cut : say.link };
  const way = { ...gap, y: gap.y + at.title + at.part * 1.4, height: 0, layer: '' };
  const cross = word('✕', at.gap / 2, way.y - gap.y, isNarrow ? 12 : 30, 'middle strong no');
  return [
    ...(isParted ? [] : [{ ...way, key: `link ${name}`, look: 'line tie' }]),
    {
      ...gap,
      key: `border ${name} ${isParted}`,
      look: 'plain',
      layer: '',
      is,
      words: isParted ? [cross] : [],
    },
  ];
}

/** Until the `clock` tells what a cut does, each part is drawn as what it takes itself to be. */
function unaware({ kind, state }: Part): Part['state'] {
  if (state === 'alone') return kind === 'member' ? 'leads' : 'works';
  return state === 'cannotWrite' ? 'serves' : state === 'leaderless' ? 'follows' : state;
}

function partMark({ say, at, show, isNarrow }: Setting, own: Part, place: Area): Mark {
  const part = show.has('clock') ? own : { ...own, state: unaware(own) };
  const [long, short, why] = say.states[part.state];
  const isInCharge = part.state === 'leads' || part.state === 'works';
  const isWell = isInCharge || ['follows', 'serves', 'standsBy'].includes(part.state);
  return {
    ...place,
    key: part.id,
    look: isInCharge ? 'edited kept' : part.state === 'stopped' ? 'vacant' : 'leaf',
    layer: 'parts',
    is: { entity: part.id, label: `${part.name} ${why}` },
    words: ends(
      place,
      at.edge,
      at.sizes.slice(1),
      [say.parts[part.kind], ''],
      [isNarrow ? [short] : [long, short], isInCharge ? 'strong own' : isWell ? 'quiet' : 'no'],
    ),
  };
}

function nodeMarks(setting: Setting, zone: Zone, node: Zone['nodes'][number], place: Area): Mark[] {
  const { view, say, at, show, isNarrow } = setting;
  const pods = view.pods.filter((pod) => pod.node === node.name);
  const head = { ...place, height: Math.min(at.name, place.height) };
  const floor = { ...place, y: place.y + head.height, height: place.height - head.height };
  const state = node.isOff ? 'off' : node.isReady ? 'ready' : 'silent';
  const said = { off: say.off, ready: '', silent: show.has('beliefs') ? 'NotReady' : '' }[state];
  const places = Math.max(3, pods.length);
  return [
    {
      ...head,
      key: node.name,
      look: 'plain',
      layer: 'pods',
      is: { entity: `node/${node.name}`, label: `${node.name} ${say.node[state]}` },
      words: ends(
        head,
        2,
        at.sizes.slice(1).filter((size) => size <= head.height),
        [[node.name], 'quiet'],
        [[said], 'no'],
      ),
    },
    ...pods.flatMap((pod, i) =>
      podMarks(
        setting,
        pod,
        zone,
        isNarrow ? row(floor, i, places, 3) : column(floor, i, places, 6),
      ),
    ),
  ];
}

function podMarks(
  { say, at, show, isNarrow }: Setting,
  pod: ZonePod,
  zone: Zone,
  place: Area,
): Mark[] {
  const { name, said, runs } = pod;
  const split = Math.max(37, place.width * 0.34);
  const [upper, lower] = isNarrow
    ? [
        { ...place, width: split },
        { ...place, x: place.x + split, width: place.width - split },
      ]
    : [row(place, 0, 2, 0), row(place, 1, 2, 0)];
  const body = show.has('beliefs') ? upper : place;
  const isHidden = show.has('doubt') && zone.isCutOff;
  const isAside = show.has('stateful') && !pod.isStateful;
  const title = pod.isStateful || said === null ? name : said.image;
  const status = said === null ? say.forgotten : said.printedStatus;
  const isUnready = status === 'Running' && said?.isReady === false;
  const told = isUnready ? say.notReady : status;
  const isWrong = runs && (said === null || said.isEnding);
  const key = `${pod.node} ${pod.id}`;
  const fill = isAside ? 'edited' : pod.isNew ? 'barrier' : 'working';
  return [
    {
      ...place,
      key: `said ${key}`,
      look: isWrong && !isHidden && !isAside ? 'leaf denied' : 'leaf',
      layer: 'beliefs',
      is: {
        entity: `said-${pod.node}-${name}`,
        label:
          `${say.says(told)} ${said?.isEnding ? say.ending : isUnready ? say.unready : ''}`.trim(),
      },
      words: centred(
        lower,
        [told, `${told.slice(0, 9)}…`, `${told.slice(0, 4)}…`],
        at.sizes.slice(isNarrow ? 1 : 2),
        said?.isEnding && !isAside ? 'no' : 'quiet',
      ).map((one) => ({ ...one, x: one.x + lower.x - place.x, y: one.y + lower.y - place.y })),
    },
    {
      ...body,
      key,
      look: runs && !isHidden ? fill : 'vacant',
      layer: 'pods',
      is: { entity: pod.id, label: `${name} ${isHidden ? say.doubt : runs ? say.runs : say.idle}` },
      words: centred(
        body,
        isHidden
          ? [`${title} ?`, `${title.split(':')[0]}?`, '?']
          : runs
            ? [title, title.slice(-5)]
            : say.notRunning,
        at.sizes.slice(1),
      ),
    },
  ];
}
