import type { FigureProps } from '../../../../ui/viewProps';
import { FLAG_NAMES, type FlagName } from '../../commandLine';
import type { GateView } from '../../gateScenery';
import type { Fate, Passage } from '../../passages';
import {
  type Area,
  type ClusterMarks,
  type Point,
  pathOf,
  STRIPE,
  stripeOf,
  type Thing,
  type Wire,
  type Word,
  withSelection,
} from '../clusterMarks';
import { decisionsOf, doingOf, type GateTexts, SWITCHES, silenceOf, verdictOf } from './gateTexts';

/** The pipeline as a lesson tells it: who asks, the stations in the API server and etcd, and the answer under them. */

interface GateInput extends Pick<FigureProps, 'size' | 'room' | 'show' | 'selection'> {
  readonly gate: GateView;
  readonly ever: ReadonlySet<string>;
  /** What it is on its way to; null = it stands. */
  readonly next: { readonly gate: GateView; readonly share: number } | null;
  readonly texts: GateTexts;
}

const STATIONS = [
  'authentication',
  'authorization',
  'mutation',
  'validation',
  'admission',
  'storage',
] as const;
type Station = (typeof STATIONS)[number];

export function layoutGate(input: GateInput): ClusterMarks {
  const { size, show, gate, next, selection } = input;
  const plan = planOf(input);
  const hasWay = show.has('stations');
  const here = show.has('request') ? gate.passage : null;
  const coming = here !== null && next?.gate.passage?.id === here.id ? next : null;
  const passage = coming?.gate.passage ?? here;
  const reach = reachOf(here) + (reachOf(passage) - reachOf(here)) * (coming?.share ?? 0);
  const stations = STATIONS.map((station, i) =>
    // A station has spoken once the request is past it.
    stationOf(input, plan, station, reach > i + 1 ? passage : here),
  );
  const wires: Wire[] = STATIONS.map((_, i) => {
    const [from, to] = [plan.at(i), plan.at(i + 1)];
    const look = reach >= i + 1 - SHORT ? 'rail gone' : 'rail';
    if (!hasWay || (i === 0 && here === null)) return { look, path: '' };
    return {
      look,
      path: pathOf([
        along(plan, from, i === 0 ? 0 : plan.radiusAt(i)),
        along(plan, to, -plan.radiusAt(i + 1)),
      ]),
    };
  });
  const hasFile = show.has('file');
  if (hasFile && !plan.isNarrow)
    wires.push({
      look: 'rail',
      path: `M${plan.file.x + plan.file.width} ${plan.switches.y + 20}H${plan.switches.x}`,
    });
  const things = [
    serverOf(input, plan),
    ...switchesOf(input, plan),
    ...(hasFile ? [fileOf(input, plan)] : []),
    ...(here === null ? [] : [senderOf(input, plan, here)]),
    ...(hasWay ? [storeOf(input, plan), ...stations] : []),
    ...answerOf(input, plan, here),
  ];
  return {
    ...size,
    things: withSelection(things, selection),
    wires,
    words: [],
    capsules: here === null ? [] : [capsuleOf(plan, reach, here)],
  };
}

/** Type and heights: `head` above the server, the `way` with and without notes, the `foot` for the answer. */
const FORMS = {
  large: {
    type: { name: 20, small: 14, note: 17, verdict: 28, said: 17 },
    ...{ radius: 20, card: 200, head: 36, row: 50, single: 80, way: 140, noted: 216, foot: 112 },
  },
  small: {
    type: { name: 14, small: 12, note: 12, verdict: 20, said: 14 },
    ...{ radius: 14, card: 168, head: 26, row: 34, single: 52, way: 96, noted: 148, foot: 84 },
  },
  narrow: {
    type: { name: 14, small: 12, note: 12, verdict: 17, said: 12 },
    ...{ radius: 10, card: 0, head: 80, row: 31, single: 48, way: 188, noted: 188, foot: 78 },
  },
};
const NARROW = 620;
/** Shares of the width: each station has as much as its words need. */
const ACROSS = { stations: [0.09, 0.235, 0.365, 0.51, 0.695, 0.91], server: 0.805, store: 0.82 };
/** On a phone, pixels from where the way begins. */
const DOWN = { stations: [17, 48, 75, 102, 133, 172], server: 150, store: 156 };

/** In less room than its smallest form needs it is drawn smaller, so that nothing lies under the answers. */
export function scaleIn({ width, height }: Area, ever: ReadonlySet<string>, show = ever): number {
  const isNarrow = width < NARROW;
  const form = isNarrow ? FORMS.narrow : FORMS.small;
  const { head, single, way, noted, foot } = form;
  const need = head + (hasSwitches(ever) ? single + way : noted) + foot + 12 + moreFor(show, form);
  return Math.max(0.5, Math.min(1, height / need, isNarrow ? 1 : width / 760));
}

/** The height that several switches above the stations need beyond that of one. */
function moreFor(show: ReadonlySet<string>, { row, single }: typeof FORMS.small): number {
  const rows = show.has('stations') ? Math.ceil(namedIn(show).length / 2) : 0;
  return Math.max(0, rows * row - single);
}

function namedIn(layers: ReadonlySet<string>): FlagName[] {
  const named = FLAG_NAMES.filter((name) => layers.has(name));
  return layers.has('switches') ? [...new Set([...SWITCHES, ...named])] : named;
}

function hasSwitches(layers: ReadonlySet<string>): boolean {
  return namedIn(layers).length > 0;
}

/** Those that are spoken of; a single one gives way to one that was turned a moment ago. */
function switchesIn({ show, gate }: GateInput): FlagName[] {
  const named = namedIn(show);
  const turned = [...named, ...FLAG_NAMES].find((name) => gate.turned.includes(name));
  return named.length === 1 && turned !== undefined ? [turned] : named;
}

/** The others belong to their sentence. */
const LASTING = ['rights', 'quota', 'names', 'file', ...FLAG_NAMES];

/** What Explore shows of a step's layers: the stations too, as soon as there is a request. */
export function liveLayers(step: readonly string[], { passage }: GateView): Set<string> {
  if (passage === null && step.join() === 'switches') return new Set(step);
  return new Set(['stations', 'request', ...step.filter((one) => LASTING.includes(one))]);
}

/** Where everything stands. */
type Plan = ReturnType<typeof planOf>;

function planOf(input: GateInput) {
  const { room, ever, show } = input;
  const isNarrow = room.width < NARROW;
  const isLarge = room.width >= 940 && room.height >= 396 + moreFor(show, FORMS.large);
  const form = FORMS[isNarrow ? 'narrow' : isLarge ? 'large' : 'small'];
  const { type, radius, card } = form;
  const names = switchesIn(input);
  const [hasWay, hasMany] = [show.has('stations'), names.length > 1];
  const x = room.x + (isNarrow || !hasWay ? 0 : card + 24);
  const width = room.x + room.width - x;
  const columns = hasMany && (hasWay || !isNarrow) ? 2 : 1;
  const rows = Math.ceil(names.length / columns);
  const head = hasWay ? form.head : FORMS.large.head;
  const alone = Math.min(84, (room.height - head - 24) / rows);
  const row = hasWay ? (hasMany ? form.row : form.single) : alone;
  const pad = isLarge ? 10 : 4;
  const board = rows === 0 ? 0 : rows * row + pad;
  const way = hasWay ? (hasSwitches(ever) ? form.way : form.noted) : pad - 3;
  const foot = hasMany && !hasWay ? 0 : form.foot;
  const top = room.y + Math.max(4, (room.height - head - board - way - foot) / 2);
  const whole = { x, y: top + head, width, height: board + way };
  const start = whole.y + board;
  const rail = start + form.way - radius * 1.6;
  const own = isNarrow ? { height: board + DOWN.server } : { width: width * ACROSS.server };
  const server = hasWay ? { ...whole, ...own } : whole;
  const store = isNarrow
    ? { x, y: start + DOWN.store, width, height: way - DOWN.store }
    : { x: x + width * ACROSS.store, y: start, width: width * (1 - ACROSS.store), height: way };
  const half = width / 2 - 4;
  const tall = isLarge ? 108 : 92;
  const sender = isNarrow
    ? { x, y: top, width: show.has('file') ? half : width, height: 58 }
    : { x: room.x, y: Math.min(rail + tall / 2, start + way) - tall, width: card, height: tall };
  /** 0 = where a request sets out, then the stations, then where it comes to rest. */
  function at(place: number): Point {
    if (!isNarrow)
      return {
        x: place === 0 ? room.x + card : x + width * (ACROSS.stations[place - 1] ?? 1.04),
        y: rail,
      };
    const first = board === 0 ? top + sender.height : start;
    return { x: x + 30, y: place === 0 ? first : start + (DOWN.stations[place - 1] ?? way + 14) };
  }
  const radiusAt = (place: number) => (STATIONS[place - 1] === 'mutation' ? radius * 0.55 : radius);
  const inset = STRIPE + (isNarrow && columns > 1 ? 0 : pad);
  return {
    ...{ isNarrow, type, radius, radiusAt, server, store, sender, at },
    switches: {
      x: x + inset,
      y: whole.y + pad,
      width: server.width - 2 * inset,
      names,
      columns,
      row,
    },
    file: isNarrow
      ? { ...sender, x: x + half + 8 }
      : { x: room.x, y: isLarge ? whole.y : top, width: card, height: tall - 20 },
    answer: { x, y: start + way + pad, width },
  };
}

function along({ isNarrow }: Plan, { x, y }: Point, by: number): Point {
  return isNarrow ? { x, y: y + by } : { x: x + by, y };
}

/** The station that stands for the stage at which a request is, or was answered. */
function stationAt({ stage, refuser }: Passage): Station {
  switch (stage) {
    case null:
    case 'cors':
    case 'authentication':
    case 'audit':
      return 'authentication';
    case 'impersonation':
    case 'fairness':
    case 'authorization':
      return 'authorization';
    case 'mutation':
      return refuser === '' ? 'validation' : 'mutation';
    case 'admission':
      return 'admission';
    case 'storage':
    case 'reading':
      return 'storage';
    default:
      return refuser === '' ? 'validation' : 'admission';
  }
}

/** A request halts before the station that holds it, by this share of the way between two. */
const SHORT = 0.36;

function isServed({ answer }: Passage): boolean {
  return answer !== null && answer.code < 400;
}

function reachOf(passage: Passage | null): number {
  if (passage === null || passage.stage === null) return 0;
  // What the server answers by itself, such as /version, never leaves it.
  if (isServed(passage))
    return STATIONS.length + (stepAt(passage, 'storage')?.fate === 'passed' ? SHORT : -0.7);
  return STATIONS.indexOf(stationAt(passage)) + 1 - SHORT;
}

function fateAt(passage: Passage | null, station: Station): Fate {
  if (passage === null || passage.stage === null) return 'ahead';
  if (!isServed(passage) && stationAt(passage) === station)
    return passage.answer === null ? 'waiting' : 'stopped';
  if (!isServed(passage) && reachOf(passage) < STATIONS.indexOf(station) + 1) return 'ahead';
  return stepAt(passage, station)?.fate === 'passed' ? 'passed' : 'idle';
}

function stepAt(passage: Passage | null, station: Station) {
  return passage?.steps.find(
    ({ stage }) => stage === station || (stage === 'reading' && station === 'storage'),
  );
}

function stationOf(input: GateInput, plan: Plan, station: Station, passage: Passage | null): Thing {
  const { texts } = input;
  const { type, server } = plan;
  const place = STATIONS.indexOf(station) + 1;
  const [{ x, y }, radius] = [plan.at(place), plan.radiusAt(place)];
  const fate = fateAt(passage, station);
  const step = stepAt(passage, station);
  const [usual = '', term = ''] = texts.stations[station];
  const title =
    station === 'storage' && (passage?.verb ?? 'create') !== 'create' ? texts.isThere : usual;
  const notes = notesAt(input, station);
  const middle = { x, anchor: 'middle' } as const;
  const tone = station === 'mutation' ? 'detail' : 'name';
  const tight = Math.min(1, server.width / (33 * type.name));
  const top = y - plan.radius - type.small * 3.4;
  // Upright there is one place for both, and etcd has no other for its name.
  const beside = notes.length === 0 || station === 'storage' ? [term, ...notes] : notes;
  const right = {
    x: server.x + server.width - 16,
    y: y + 11 - beside.length * 7,
    anchor: 'end',
  } as const;
  const words = plan.isNarrow
    ? [
        ...rowsOf([title], { x: x + 24, y: y + 6 }, 17, tone),
        ...rowsOf(beside, right, type.small, 'detail', 14),
      ]
    : [
        ...rowsOf([title], { ...middle, y: top }, type.name * tight, tone),
        ...rowsOf(
          station === 'storage' ? [] : term.split(/ (?=[a-z])/),
          { ...middle, y: top + type.small * 1.5 },
          type.small,
          'detail',
          type.small * 1.15,
        ),
        ...rowsOf(
          station === 'storage' ? notes.flatMap((note) => note.split(/(?<=:) /)) : notes,
          { ...middle, y: y + radius * 2.5 },
          type.note * tight,
          'detail',
        ),
      ];
  const decided = station === 'authorization' && passage && decisionsOf(passage, texts).at(-1);
  const why = fate === 'ahead' ? [] : decided ? [decided] : (step?.facts.slice(0, 1) ?? []);
  return {
    ...{ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius },
    id: `station-${station}`,
    layer: 'stations',
    look: `station is-${fate}${station === 'mutation' && input.show.has('filled') ? ' meant' : ''}`,
    radius: fate === 'stopped' ? radius / 4 : radius,
    trim: signOf(fate, { x, y }, radius * 0.4),
    label: [
      texts.stages[step?.stage ?? station][1],
      ...(passage === null ? [] : [texts.fates[fate]]),
      ...why,
    ].join(' '),
    words,
  };
}

function signOf(fate: Fate, { x, y }: Point, r: number): string {
  if (fate === 'passed') return `M${x - r} ${y}l${r * 0.7} ${r * 0.7}L${x + r} ${y - r * 0.7}`;
  if (fate === 'stopped')
    return `M${x - r} ${y - r}L${x + r} ${y + r}M${x + r} ${y - r}L${x - r} ${y + r}`;
  return fate === 'idle' ? `M${x - r} ${y}H${x + r}` : '';
}

/** What a station judges by. */
function notesAt({ gate, show, texts }: GateInput, station: Station): readonly string[] {
  const { rights, quota, pods } = gate;
  if (station === 'authorization' && show.has('rights')) return rights.slice(0, 2);
  if (gate.passage?.wish.startsWith('create pods') === false) return [];
  if (station === 'admission' && show.has('quota') && quota !== null)
    return [texts.quota(pods.length, quota)];
  if (station === 'storage' && show.has('names') && pods.length > 0)
    return [texts.taken(clipped(pods.join(', '), 12))];
  return [];
}

function capsuleOf(plan: Plan, reach: number, { answer }: Passage): Thing {
  const whole = Math.floor(reach);
  const [from, to] = [plan.at(whole), plan.at(whole + 1)];
  const r = plan.isNarrow ? 5 : plan.radius / 2;
  // Upright, the stations stand so close that it fits only about halfway between two.
  const share = plan.isNarrow && answer !== null ? 0.45 : reach - whole;
  const { x, y } = { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
  return {
    ...{ x: x - r, y: y - r, width: 2 * r, height: 2 * r, radius: r },
    id: 'sender',
    look: 'capsule',
    words: [],
  };
}

function serverOf({ gate, show, texts }: GateInput, { server, type, isNarrow }: Plan): Thing {
  const title = gate.state === 'serving' ? texts.server : `${texts.server}: ${texts[gate.state]}`;
  return {
    ...server,
    id: gate.id,
    layer: show.has('stations') ? 'stations' : 'switches',
    look: gate.state === 'serving' ? 'gate' : 'gate stopped',
    trim: stripeOf(server) + stripeOf({ ...server, x: server.x + server.width - STRIPE }),
    words: rowsOf(
      [title],
      { x: server.x + server.width / 2, y: server.y - (isNarrow ? 5 : 12), anchor: 'middle' },
      type.name,
      'name',
    ),
  };
}

function storeOf({ texts }: GateInput, { store, type, isNarrow }: Plan): Thing {
  const [name, label] = texts.stages.storage;
  const above = { x: store.x + store.width / 2, y: store.y - 12, anchor: 'middle' } as const;
  return {
    ...store,
    id: 'the-store',
    layer: 'stations',
    look: 'keeper of-etcd',
    radius: 4,
    label,
    words: rowsOf(isNarrow ? [] : [name], above, type.name, 'name'),
  };
}

function switchesOf({ gate, show, texts }: GateInput, { switches, isNarrow, type }: Plan): Thing[] {
  const { names, columns, row } = switches;
  const isOne = names.length === 1;
  const isTight = isNarrow && columns > 1;
  const [gap, inset] = isTight ? [1, 4] : [3, 10];
  // On a phone the longest name needs more than its half.
  const more = isTight ? 10 : 0;
  const pitch = (switches.width + gap) / columns;
  const longest = Math.max(...names.map(({ length }) => length + 2));
  const size = Math.floor(
    Math.min(22, row * 0.36, (pitch + more - gap - 2 * inset) / (longest * 0.6)),
  );
  return names.map((name, i) => {
    const column = i % columns;
    const x = switches.x + column * (pitch + more);
    const y = switches.y + Math.floor(i / columns) * row;
    const width = pitch - gap + (column === 0 ? more : -more);
    const value = gate.flags[name] || texts.unset;
    const [upper, lower] = [y + row * 0.4, y + row * 0.79];
    const isMeant = isOne || show.has(name);
    const isPattern = isOne && name === 'cors-allowed-origins' && value !== texts.unset;
    return {
      ...{ x, y, width, height: row - gap, radius: 4 },
      id: `switch-${name}`,
      layer: isMeant ? name : 'switches',
      look: isMeant ? 'flag meant' : 'flag',
      label: `--${name}: ${value}. ${doingOf(name, texts)}`,
      words: [
        ...rowsOf([`--${name}`], { x: x + inset, y: upper }, size, 'said'),
        ...rowsOf(
          [clipped(value, lettersIn(width, size))],
          { x: x + inset, y: lower },
          size,
          'name',
        ),
        ...rowsOf(
          isPattern ? [texts.pattern] : [],
          { x: x + width - inset, y: lower, anchor: 'end' },
          type.note,
          'detail',
        ),
      ],
    };
  });
}

/** One plain field that an admission plugin has set; a plugin that was switched on by hand goes first. */
function filledIn({ gate, texts }: GateInput, passage: Passage): string {
  const enabled = gate.flags['enable-admission-plugins']?.split(',') ?? [];
  const all = (stepAt(passage, 'mutation')?.changes ?? []).flatMap(({ by, lines }) => {
    const field = /^\+ \S*\.(\w+: \w+)$/m.exec(lines.join('\n'))?.[1];
    return field !== undefined && /^[A-Z]/.test(by) ? { by, field } : [];
  });
  const one = all.find(({ by }) => enabled.includes(by)) ?? all[0];
  return one === undefined ? '' : texts.filled(one.by, one.field);
}

/** A title, and under it what a machine would read. */
function cardWords(
  { type, isNarrow }: Plan,
  area: Area,
  title: string,
  lines: readonly string[],
): Word[] {
  const x = area.x + (isNarrow ? 12 : 16);
  const leading = isNarrow ? 15 : 20;
  const most = lettersIn(area.width - 20, type.small);
  const y = area.y + (area.height - lines.length * leading) / 2 + type.name * 0.25;
  return [
    ...rowsOf([title], { x, y }, type.name, 'name'),
    ...rowsOf(
      lines.map((line) => clipped(line, most)),
      { x, y: y + leading + 2 },
      type.small,
      'said',
      leading,
    ),
  ];
}

function fileOf({ gate, texts }: GateInput, plan: Plan): Thing {
  const lines = gate.tokens.slice(-2).map(({ token, user }) => `${token},${user}`);
  return {
    ...plan.file,
    id: 'token-file',
    layer: 'file',
    look: 'record',
    radius: 4,
    label: texts.fileDoes,
    words: cardWords(plan, plan.file, texts.file, lines),
  };
}

function senderOf({ gate, texts }: GateInput, plan: Plan, passage: Passage): Thing {
  const { token, origin, wish, method, path } = passage;
  const holder = gate.tokens.findLast((one) => one.token === token)?.user;
  const named = gate.isYours ? texts.you : (holder ?? (passage.certificate || texts.stranger));
  const who = origin === '' ? named : texts.page;
  const shown = token === '' ? origin : `token: ${token}`;
  const lines = [shown, wish, gate.detail].filter((line) => line !== '');
  const { x, y, width } = plan.sender;
  const dots = [10, 18, 26].map((at) => `M${x + at} ${y + 6}h4v4h-4Z`).join('');
  return {
    ...plan.sender,
    id: 'sender',
    layer: 'request',
    look: 'box of-kubectl',
    // A browser's window has a bar.
    trim:
      origin === '' || plan.isNarrow
        ? stripeOf(plan.sender)
        : `${dots}M${x} ${y + 15}h${width}v1H${x}Z`,
    label: texts.sends(who, `${method} ${path}`),
    words: cardWords(plan, plan.sender, who, lines.slice(plan.isNarrow ? -2 : 0)),
  };
}

function answerOf(input: GateInput, plan: Plan, passage: Passage | null): Thing[] {
  const { gate, texts, show } = input;
  if (gate.failure !== '') return [saidOf(plan, texts.failed, gate.failure, 'refused', texts.down)];
  if (passage?.loss)
    return [
      saidOf(plan, silenceOf(passage, texts), passage.loss.error, 'refused', texts.clientSays),
    ];
  if (passage?.answer == null) return [];
  const { answer, origin } = passage;
  const verdict = verdictOf(answer);
  if (!isServed(passage)) {
    const { message, reason } = answer;
    const why = texts.stages[passage.stage ?? 'cors'][1];
    return [saidOf(plan, verdict, message === reason ? '' : message, 'refused', why)];
  }
  const filled = show.has('filled') ? filledIn(input, passage) : '';
  if (origin === '') return [saidOf(plan, verdict, filled, 'served', texts.fates.passed)];
  const [said, look] = answer.isForPage ? [texts.handed, 'served'] : [texts.hidden, 'withheld'];
  return [saidOf(plan, verdict, said, `${look} prose`, texts.stages.cors[1])];
}

function saidOf(
  { answer, type }: Plan,
  title: string,
  text: string,
  look: string,
  why: string,
): Thing {
  const lines = wrapped(text, lettersIn(answer.width, type.said));
  const at = {
    x: answer.x + answer.width / 2,
    y: answer.y + type.verdict,
    anchor: 'middle',
  } as const;
  return {
    ...answer,
    height: type.verdict + 12 + lines.length * type.said * 1.35,
    id: 'the-answer',
    layer: 'request',
    look: `reply ${look}`,
    label: `${title}. ${why}`,
    words: [
      ...rowsOf([title], at, type.verdict, 'name'),
      ...rowsOf(lines, { ...at, y: at.y + type.said * 1.6 }, type.said, 'said'),
    ],
  };
}

function rowsOf(
  lines: readonly string[],
  at: Point & Pick<Word, 'anchor'>,
  size: number,
  tone: Word['tone'],
  leading = size * 1.35,
): Word[] {
  return lines.map((text, i) => ({ ...at, y: at.y + i * leading, text, size, tone }));
}

/** Of the fixed-width type. */
function lettersIn(width: number, size: number): number {
  return Math.floor(width / (size * 0.6));
}

function clipped(text: string, most: number): string {
  return text.length > most ? `${text.slice(0, most - 1)}…` : text;
}

/** Four lines at most: the panel has all of it. */
function wrapped(text: string, most: number): string[] {
  const lines =
    text.match(new RegExp(`\\S.{0,${most - 1}}(?:(?=\\s|$)|(?<=\\]\\.))|\\S{${most}}`, 'g')) ?? [];
  return lines.length > 4 ? [...lines.slice(0, 3), clipped(lines.slice(3).join(' '), most)] : lines;
}
