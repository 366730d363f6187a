import {
  type Area,
  area,
  fitted,
  line,
  type Mark,
  mark,
  printed,
  widthOf,
  word,
} from '../../../ui/marks';
import type {
  NodeStrip,
  PodStrip,
  Stretch,
  VigilView,
  ZoneStrip,
} from '../../controllers/views/vigil';
import type { Words } from './heartbeatsTexts';

/** Rows on one time axis that is never folded: a wait six times as long is six times as wide. */

interface Paper {
  readonly width: number;
  readonly height: number;
  readonly type: number;
  /** It grows longer before its rows grow too low. */
  readonly scrolls: boolean;
}

interface Setting extends Paper {
  readonly view: VigilView;
  readonly show: ReadonlySet<string>;
  readonly say: Words;
  /** Seconds of the run. Nothing is drawn of what the view knows beyond it. */
  readonly now: number;
  readonly small: number;
  /** Names stand left of this; on narrow paper above their rows. */
  readonly left: number;
  readonly isNarrow: boolean;
  readonly xOf: (time: number) => number;
}

interface Row {
  readonly layer: string;
  /** Absent = it shares what is left with the others. */
  readonly height?: number;
  /** The node whose rows these are; a guest is told after its predecessor, but stands last among them. */
  readonly node?: string;
  readonly isGuest?: boolean;
  readonly draw: (lane: Area) => Mark[];
}

/** Seconds from edge to edge and between two rulings. Few, so that the picture seldom changes its scale. */
const SCALES = [
  [45, 10],
  [120, 30],
  [240, 60],
  [600, 60],
  [1_500, 300],
] as const;
const WIDEST = [4_800, 600] as const;
/** New marks come when the old ones have made room; a bar that shrinks takes its shorter name before that. */
const LATE = [0.8, 1] as const;
const HALFWAY = [0.5, 1] as const;

export function stripLayout(
  view: VigilView,
  at: number,
  show: ReadonlySet<string>,
  say: Words,
  paper: Paper,
) {
  const { width, type } = paper;
  const { since, zones } = view;
  const now = at / 1e6;
  const nodes = zones.flatMap((zone) => zone.nodes);
  const dues = [...nodes, ...nodes.flatMap(({ pods }) => pods)]
    .flatMap(({ course }): readonly Stretch[] => course)
    .filter(({ state }) => show.has(state))
    .map(({ from, allowed = 0 }) => from + allowed);
  const reach = Math.max(now, ...dues, show.has('clock') ? 60 : 0) - since;
  const [span, step] = SCALES.find(([seconds]) => reach <= seconds * 0.95) ?? WIDEST;
  const isNarrow = width < 520;
  const left = isNarrow ? 1 : type * 8.5;
  const xOf = (time: number) =>
    left + Math.min(1, Math.max(0, (time - since) / span)) * (width - left - 1);
  const small = Math.max(12, type - 2);
  const setting = { ...paper, view, show, say, now, small, left, isNarrow, xOf };
  const rows = rowsOf(setting).filter(({ layer }) => show.has(layer));
  const top = type * 1.9;
  const free = rows.reduce((rest, row) => rest - (row.height ?? 0), paper.height - top - 1);
  const pitch = Math.max(
    paper.scrolls ? type * (isNarrow ? 2.8 : 1.5) : 0,
    Math.min(
      type * (paper.scrolls ? 3.2 : 6),
      free / (rows.filter((row) => !row.height).length || 1),
    ),
  );
  const name = isNarrow ? small + 1 : 0;
  const thick = Math.min(type * 2.4, (pitch - name) * 0.82);
  const placed = rows.filter(({ isGuest }) => !isGuest);
  for (const guest of rows.filter(({ isGuest }) => isGuest))
    placed.splice(placed.findLastIndex(({ node }) => node === guest.node) + 1, 0, guest);
  const below = (some: readonly Row[]) => some.reduce((y, row) => y + (row.height ?? pitch), top);
  const marks = rows.flatMap((row) => {
    const { layer, height, draw } = row;
    const y = below(placed.slice(0, placed.indexOf(row)));
    const lane = height
      ? area(0, y, width, height)
      : area(left, y + (pitch + name - thick) / 2, width - left, thick);
    return draw(lane).map((one) => ({ ...one, layer: one.layer || layer }));
  });
  const axis = nodes.length > 0 ? axisOf(setting, span, step, top - 4) : [];
  return {
    width,
    height: below(rows),
    marks: [...axis, ...marks].map((one): Mark => ({ span: LATE, ...one })),
  };
}

function axisOf(setting: Setting, span: number, step: number, y: number): Mark[] {
  const { view, say, small, left, width, isNarrow, xOf } = setting;
  const every = xOf(view.since + step) - left < small * 4 ? 2 * step : step;
  const ticks = Array.from({ length: Math.ceil(span / every) }, (_, i) => view.since + i * every);
  const watcher = [word(say.watcher, 0, y / 2, small, 'quiet')];
  return [
    line('axis', area(left, y, width - left, 0)),
    ...ticks.flatMap((tick) => [
      line(`tick ${tick}`, area(xOf(tick), y - 8, 0, 8)),
      mark(`time ${tick}`, 'plain', area(xOf(tick), 0, small * 3.5, y), say.axis, [
        word(tick ? say.time(tick) : '0', 4, y / 2, small, 'quiet'),
      ]),
    ]),
    ...(isNarrow
      ? []
      : [
          mark(
            'watcher',
            'plain',
            area(0, 0, left - 8, y),
            say.watches,
            watcher,
            `controllers/${view.manager}`,
          ),
        ]),
  ];
}

function rowsOf(setting: Setting): Row[] {
  const { view, say } = setting;
  if (view.zones.length === 0) return [remark(setting, 'beats', 'empty', ...say.empty)];
  const [off] = view.off;
  const outage = view.manager === '' ? say.noManager : off && say.switchedOff(off);
  const timed = view.zones.flatMap(({ nodes }) => nodes).find((one) => one.silentSince !== null);
  return [
    ...(outage ? [remark(setting, 'zones', 'outage', outage, say.anew, 'strong no')] : []),
    ...view.zones.flatMap((zone) => [
      ...zoneRows(setting, zone),
      ...zone.nodes.flatMap((node) =>
        nodeRows(setting, node, node === timed).map((row) => ({ node: node.name, ...row })),
      ),
    ]),
    ...(view.more[0] > 0 ? [remark(setting, 'beats', 'more', ...say.moreNodes(...view.more))] : []),
  ];
}

/** Words across the strip, in as many lines as they take. */
function remark(
  { width, small }: Setting,
  layer: string,
  key: string,
  text: string,
  why: string,
  look = 'quiet',
): Row {
  const { words, height } = printed(text, area(0, 3, width, Infinity), small, small * 1.3, look);
  return { layer, height: height + 6, draw: (lane) => [mark(key, 'plain', lane, why, words)] };
}

function zoneRows(setting: Setting, { name, state, rate, ready, size, hold }: ZoneStrip): Row[] {
  const { say } = setting;
  const pace = say.pace(rate);
  const facts = [
    name ? say.zone(name) : say.noZone,
    say.readyOf(ready, size),
    ...(state ? [state, pace] : []),
  ];
  return [
    remark(setting, 'zones', `zone/${name}`, facts.join(' · '), say.zoneRule),
    ...(hold ? [remark(setting, 'zones', `hold ${name}`, ...say.holds[hold], 'strong own')] : []),
  ];
}

/** A row's name. The end of a name is what tells it from its siblings. */
function title(
  setting: Setting,
  lane: Area,
  key: string,
  name: string,
  why: string,
  entity = key,
): Mark {
  const { type, small, left, isNarrow } = setting;
  const isNode = key.startsWith('node/');
  const x = isNode ? 0 : type * 0.8;
  const at = isNarrow
    ? area(0, lane.y - small - 2, lane.width * 0.55, small + 2)
    : area(0, lane.y, left - 6, lane.height);
  const wordings = [
    name,
    ...[20, 7, 4].map(
      (n) => `${name.replace(/-\w{8,10}-\w{5}$/, '-').slice(0, n)}…${name.slice(-5)}`,
    ),
  ];
  const place = { x, y: at.height / 2, look: isNode ? 'mono strong' : 'mono quiet' };
  const words = fitted(wordings, [isNode && !isNarrow ? type : small], at.width - x, place);
  return mark(key, 'plain', at, `${name}: ${why}`, words, entity);
}

interface Dress {
  readonly look: string;
  /** The longest first. */
  readonly names: readonly string[];
  readonly why: string;
  readonly ink?: string;
}

/** A stretch as far as it has come. A wait fills an outline that is as long as it may last. */
function bar(setting: Setting, lane: Area, owner: string, stretch: Stretch, dress: Dress): Mark[] {
  const { now, view, type, small, width, xOf } = setting;
  const { from, to, allowed } = stretch;
  const { look, names, why, ink = '' } = dress;
  const due = from + (allowed ?? Infinity);
  const [end, isOpen] = [Math.min(now, to ?? now, due), (to ?? Infinity) > now];
  // What is over within a second is only the order of two writes.
  if (from > now || end < view.since || (to ?? Infinity) - from < 1) return [];
  const key = `${owner} ${stretch.state} ${from}`;
  const at = { ...lane, x: xOf(from), width: Math.max(2, xOf(end) - xOf(from)) };
  const y = lane.height / 2;
  // Long bold words are wider than they are reckoned, and would touch their neighbour's.
  const within = (room: number, wordings = names, x = 0) =>
    fitted(wordings, [type, small], Math.min(room, room * 0.9 + 5), {
      x: x + room / 2,
      y,
      look: `middle ${ink}`,
    });
  if (allowed !== undefined && isOpen) {
    const whole = { ...at, width: xOf(due) - at.x };
    const isMostlyOver = at.width > whole.width / 2;
    const rest = isMostlyOver ? [] : within(whole.width - at.width, names, at.width);
    return [
      mark(`${key} due`, 'leaf kept cell', whole, why, rest),
      mark(key, `${look} cell`, at, why, isMostlyOver ? within(at.width) : []),
    ];
  }
  const words = within(at.width);
  const own = { ...mark(key, `${look} cell`, at, why, words), span: isOpen ? LATE : HALFWAY };
  if (words.length > 0 || !isOpen) return [own];
  // It is too short for its name, and nothing follows it yet.
  const ahead = { ...at, x: at.x + at.width, width: width - at.x - at.width };
  const name = fitted(names, [type, small], ahead.width - 6, { x: 6, y, look: ink });
  return [own, mark(`${key} name`, 'plain', ahead, why, name)];
}

function nodeRows(setting: Setting, node: NodeStrip, isTimed: boolean): Row[] {
  const { say, show, now, xOf } = setting;
  const id = `node/${node.name}`;
  const beats = node.beats.filter((time) => time <= now);
  const own = (lane: Area) => [
    title(setting, lane, id, node.name, say.node),
    line(`${id} trace`, area(lane.x, lane.y + lane.height / 2, xOf(now) - lane.x, 0), 'ruling'),
    mark(`${id} beats`, 'plain', { ...lane, width: xOf(now) - lane.x }, say.beats),
    ...(show.has('grace') ? node.course : []).flatMap((one) =>
      bar(setting, lane, id, one, dressOf(setting, one)),
    ),
    ...beats.map((time, i) =>
      line(
        `${id} beat ${i}`,
        area(xOf(time), lane.y + lane.height * 0.15, 0, lane.height * 0.7),
        setting.isNarrow ? 'pulse fine' : 'pulse',
      ),
    ),
  ];
  const taints = (lane: Area) => [
    title(setting, lane, `taints ${id}`, 'taint', say.taint),
    ...node.taints.flatMap((one) => {
      const all = one.state.replaceAll(/node\.(cloudprovider\.)?kubernetes\.io\//g, '').split(' ');
      const [first = ''] = all;
      const names = [
        ...(show.has('zones') ? [all.join(', ')] : []),
        first,
        first.replace(/.*:/, ''),
      ];
      const why = `${one.state.replaceAll(' ', ', ')}. ${say.taint}`;
      return bar(setting, lane, id, one, { look: 'leaf', names, why, ink: 'mono' });
    }),
  ];
  return [
    ...(isTimed ? [stopwatch(setting, node)] : []),
    { layer: 'beats', draw: own },
    ...(node.taints.length > 0 ? [{ layer: 'taints', draw: taints }] : []),
    ...node.pods.flatMap((pod) => podRows(setting, pod, node.silentSince !== null)),
    ...(node.morePods > 0
      ? [remark(setting, 'pods', `more ${id}`, ...say.morePods(node.morePods))]
      : []),
  ];
}

const LOOKS = {
  Unknown: ['unheard', 'strong no'],
  False: ['unheard', 'strong no'],
  deleted: ['lingering', 'quiet'],
  ready: ['lasting', ''],
  unready: ['leaf', 'quiet'],
  forEver: ['edited', 'own'],
  ghost: ['lingering', ''],
} as const;

function dressOf(
  { say, view, now }: Setting,
  { state, from, to, allowed = 0 }: (NodeStrip | PodStrip)['course'][number],
): Dress {
  if (state !== 'grace' && state !== 'toleration') {
    const [[look, ink], [why = '', ...names]] = [LOOKS[state], say.states[state]];
    return { look, ink, why, names };
  }
  const time = say.seconds(allowed);
  const [name, why] = say[state](time);
  const rounds = state === 'grace' && view.period > 0 ? say.rounds(say.seconds(view.period)) : '';
  const waited = to !== null && to <= now ? Math.round(to - from) : allowed;
  const names =
    waited <= allowed - 1 ? [say.cutShort(waited, time), say.seconds(waited)] : [name, time];
  return { look: 'barrier', ink: 'strong', names, why: why + rounds };
}

function podRows(
  setting: Setting,
  { heir, ...pod }: NodeStrip['pods'][number],
  isSilent: boolean,
): Row[] {
  const { say, show, now, type, small, xOf } = setting;
  const isStateful = pod.owner === 'StatefulSet';
  function ending(lane: Area, key: string, time: number, runs = false): Mark[] {
    if (time > now) return [];
    const [text, why] = runs ? say.runsOn : say.ended;
    const at = { ...lane, x: xOf(time), width: setting.width - xOf(time) };
    const words = fitted([text], [type, small], at.width - 6, {
      x: 6,
      y: at.height / 2,
      look: runs ? 'strong no' : 'quiet',
    });
    return [mark(`${key} end`, 'plain', at, why, words)];
  }
  const life = (lane: Area, key: string, one: PodStrip, why: string) => [
    // A namesake has taken over the id.
    title(
      setting,
      lane,
      key,
      one.key.replace(/.*\//, ''),
      why,
      one === pod && heir?.key === pod.key ? key : `pod/${one.key}`,
    ),
    ...one.course.flatMap(({ allowed, ...stretch }) => {
      const told =
        allowed === undefined
          ? stretch
          : show.has('toleration')
            ? { ...stretch, allowed }
            : { ...stretch, state: 'unready' as const };
      const dress = dressOf(setting, told);
      const doubted = one === pod && isSilent && told.state === 'ready' ? [say.believed] : [];
      return bar(setting, lane, key, told, { ...dress, names: [...doubted, ...dress.names] });
    }),
    ...ending(lane, key, one.course.at(-1)?.to ?? Infinity, one.runs),
  ];
  const own: Row = {
    layer: isStateful ? 'stateful' : 'pods',
    draw: (lane) => life(lane, pod.uid, pod, say.pod(pod.owner)),
  };
  const ghost = pod.course.find(({ state }) => state === 'ghost');
  if (heir === null && ghost === undefined) return [own];
  const born = heir?.course[0]?.from ?? Infinity;
  const isAsked = isStateful && !show.has('namesakes');
  const isBorn = !isAsked && heir !== null && born <= now;
  // A new pod stands under the node that it is on. Its row is kept free there, unless it has to say why it waits.
  const home =
    isBorn || !isStateful
      ? setting.view.zones.flatMap(({ nodes }) => nodes).find(({ name }) => name === heir?.node)
      : undefined;
  if (home?.pods.some(({ uid }) => uid === heir?.uid)) return [own];
  function successor(lane: Area): Mark[] {
    if (home && !isBorn) return [];
    const key = `heir ${pod.uid}`;
    const lack = isStateful && ghost && (ghost.to ?? Infinity) > now ? say.nameTaken : say.noHeir;
    const [text, why] = isAsked ? say.asked : isBorn && heir ? say.heir(heir.node) : lack;
    const x = xOf(Math.min(born, now));
    const room = { ...lane, width: x - lane.x };
    const look = `right strong ${isBorn || isAsked ? '' : 'no'}`;
    const words = fitted([text, heir?.node ?? '✕'], [type, small], room.width - 8, {
      x: room.width - 8,
      y: lane.height / 2,
      look,
    });
    return [
      mark(`${key} words`, 'plain', room, why, words),
      ...(isBorn && heir ? life(lane, key, heir, why) : []),
    ];
  }
  const layer = isStateful ? 'stateful' : 'heirs';
  return [own, { layer, draw: successor, ...(home && { node: home.name, isGuest: true }) }];
}

/** Measures from a node's last sign of life up to now, or to the first replacement. */
function stopwatch({ say, show, now, type, width, xOf }: Setting, node: NodeStrip): Row {
  const from = node.silentSince ?? now;
  const births = (show.has('heirs') ? node.pods : []).flatMap(
    ({ heir }) => heir?.course[0]?.from ?? [],
  );
  const to = Math.min(now, ...births.filter((time) => time > from));
  const text = (to < now ? say.replacedAfter : say.silentFor)(say.time(Math.floor(to - from)));
  function draw({ y, height }: Area): Mark[] {
    if (to < from) return [];
    const rule = area(xOf(from), y + height - 4, xOf(to) - xOf(from), 0);
    const length = widthOf(text, type);
    const x = Math.min(width - length, rule.x + Math.max(0, rule.width - length) / 2);
    return [
      line('clock rule', rule),
      ...[0, 1].map((end) =>
        line(`clock ${end}`, area(rule.x + end * rule.width, rule.y - 4, 0, 8)),
      ),
      mark('clock', 'plain', area(x, y, length, height), say.stopwatch(node.name), [
        word(text, length / 2, height - 6 - type * 0.6, type, 'middle strong'),
      ]),
    ];
  }
  return { layer: 'clock', height: type * 1.8, draw };
}
