import type { FigureProps } from '../../../panel';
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
  widthOf,
  withSelection,
} from '../clusterMarks';
import { decisionsOf, type GateTexts, SWITCHES, verdictOf } from './gateTexts';

/** The pipeline as a lesson tells it: who asks, five stations inside the API server, and its answer under them. */

interface GateInput extends Pick<FigureProps, 'size' | 'room' | 'show' | 'selection'> {
  readonly gate: GateView;
  readonly ever: ReadonlySet<string>;
  /** What it is on its way to; null = it stands. */
  readonly next: { readonly gate: GateView; readonly share: number } | null;
  readonly texts: GateTexts;
}

const STATIONS = ['authentication', 'authorization', 'validation', 'admission', 'storage'] as const;
type Station = (typeof STATIONS)[number];

export function layoutGate(input: GateInput): ClusterMarks {
  const { size, show, gate, next, selection } = input;
  const plan = planOf(input);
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
    if (i === 0 && here === null) return { look, path: '' };
    return {
      look,
      path: pathOf([along(plan, from, i === 0 ? 0 : plan.radius), along(plan, to, -plan.radius)]),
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
    ...(show.has('switches') ? switchesOf(input, plan) : []),
    ...(hasFile ? [fileOf(input, plan)] : []),
    ...(here === null ? [] : [senderOf(input, plan, here)]),
    ...stations,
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

/** Where everything stands, all through a lesson. */
type Plan = ReturnType<typeof planOf>;

function planOf({ room, ever }: GateInput) {
  const isNarrow = room.width < 620;
  const isLarge = room.width >= 940;
  const hasSwitches = ever.has('switches');
  const isUpright = isNarrow && !hasSwitches;
  const type = isLarge
    ? { name: 20, small: 14, note: 17, verdict: 28, said: 17 }
    : { name: 14, small: 12, note: 12, verdict: isNarrow ? 17 : 20, said: isNarrow ? 12 : 14 };
  const radius = isLarge ? 20 : isNarrow ? 11 : 14;
  const card = isLarge ? 200 : 168;
  const x = room.x + (isNarrow ? 0 : card + (isLarge ? 40 : 24));
  const width = room.x + room.width - x;
  const columns = width >= 730 ? 3 : 2;
  const row = isNarrow ? 29 : 46;
  const board = hasSwitches ? Math.ceil(SWITCHES.length / columns) * row + (isNarrow ? 2 : 10) : 0;
  const way = isNarrow ? (isUpright ? 172 : 62) : hasSwitches ? 112 : 216;
  const [head, foot] = isNarrow ? [80, 78] : [36, 112];
  const top = room.y + Math.max(4, (room.height - head - board - way - foot) / 2);
  const server = { x, y: top + head, width, height: board + way };
  const rail = server.y + board + (isNarrow ? 46 : hasSwitches ? 72 : 112);
  const pitch = isUpright ? 32 : (width - (isNarrow ? 20 : 32)) / STATIONS.length;
  const half = width / 2 - 4;
  const sender = isNarrow
    ? { x, y: top, width: ever.has('file') ? half : width, height: 58 }
    : { x: room.x, y: rail - 54, width: card, height: 108 };
  /** 0 = where a request sets out, 1 to 5 the stations. */
  function at(place: number): Point {
    if (isUpright)
      return {
        x: x + 30,
        y: place === 0 ? top + sender.height : server.y + (place - 0.35) * pitch,
      };
    const start = isNarrow ? x : room.x + card;
    return { x: place === 0 ? start : x + 10 + (place - 0.5) * pitch, y: rail };
  }
  const inset = isNarrow ? STRIPE : 14;
  return {
    ...{ isNarrow, isUpright, hasSwitches, type, radius, pitch, server, sender, at },
    switches: {
      x: x + inset,
      y: server.y + (isNarrow ? 2 : 10),
      width: width - 2 * inset,
      columns,
      row,
    },
    file: isNarrow
      ? { ...sender, x: x + half + 8 }
      : { x: room.x, y: server.y, width: card, height: 88 },
    answer: { x, y: server.y + server.height + (isNarrow ? 4 : 14), width },
  };
}

function along({ isUpright }: Plan, { x, y }: Point, by: number): Point {
  return isUpright ? { x, y: y + by } : { x: x + by, y };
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
const SHORT = 0.32;

function isServed({ answer }: Passage): boolean {
  return answer !== null && answer.code < 400;
}

function reachOf(passage: Passage | null): number {
  if (passage === null || passage.stage === null) return 0;
  if (isServed(passage)) return STATIONS.length + SHORT;
  return STATIONS.indexOf(stationAt(passage)) + 1 - SHORT;
}

function fateAt(passage: Passage | null, station: Station): Fate {
  if (passage === null || passage.stage === null) return 'ahead';
  if (!isServed(passage) && stationAt(passage) === station)
    return passage.answer === null ? 'waiting' : 'stopped';
  if (reachOf(passage) < STATIONS.indexOf(station) + 1) return 'ahead';
  return stepAt(passage, station)?.fate === 'passed' ? 'passed' : 'idle';
}

function stepAt(passage: Passage | null, station: Station) {
  return passage?.steps.find(
    ({ stage }) => stage === station || (stage === 'reading' && station === 'storage'),
  );
}

function stationOf(input: GateInput, plan: Plan, station: Station, passage: Passage | null): Thing {
  const { texts } = input;
  const { radius, type, pitch, server } = plan;
  const { x, y } = plan.at(STATIONS.indexOf(station) + 1);
  const fate = fateAt(passage, station);
  const step = stepAt(passage, station);
  const [usual = '', term = ''] = texts.stations[station];
  const title =
    station === 'storage' && (passage?.verb ?? 'create') !== 'create' ? texts.isThere : usual;
  const notes = notesAt(input, station);
  const middle = { x, anchor: 'middle' } as const;
  let words: Word[];
  if (plan.isUpright)
    words = [
      ...rowsOf([title], { x: x + 24, y: y + 6 }, 17, 'name'),
      ...rowsOf(
        notes,
        { x: server.x + server.width - 16, y: y + 13 - notes.length * 8, anchor: 'end' },
        type.small,
        'detail',
      ),
    ];
  else if (plan.isNarrow) {
    const lines = widthOf(title, 12) > pitch - 4 ? title.split(/ (?=\S+$)/) : [title];
    words = rowsOf(lines, { ...middle, y: y - 3 - lines.length * 13 }, 12, 'name', 13);
  } else if (plan.hasSwitches)
    words = rowsOf([title], { ...middle, y: y - radius - 14 }, type.name, 'name');
  else
    words = [
      ...rowsOf([title], { ...middle, y: y - radius - 40 }, type.name, 'name'),
      ...rowsOf([term], { ...middle, y: y - radius - 18 }, type.small, 'detail'),
      ...rowsOf(notes, { ...middle, y: y + radius + 30 }, type.note, 'detail'),
    ];
  const decided = station === 'authorization' && passage && decisionsOf(passage, texts).at(-1);
  const why = fate === 'ahead' ? [] : decided ? [decided] : (step?.facts.slice(0, 1) ?? []);
  return {
    ...{ x: x - radius, y: y - radius, width: 2 * radius, height: 2 * radius },
    id: `station-${station}`,
    layer: 'stations',
    look: `station is-${fate}`,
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
  // Upright, the stations stand so close that it fits only halfway between two.
  const share = plan.isUpright && answer !== null ? 0.5 : reach - whole;
  const { x, y } = { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
  return {
    ...{ x: x - r, y: y - r, width: 2 * r, height: 2 * r, radius: r },
    id: 'sender',
    look: 'capsule',
    words: [],
  };
}

function serverOf({ gate, show, texts }: GateInput, { server, type, isNarrow }: Plan): Thing {
  const count = show.has('apiserver-count') ? texts.running(gate.running) : '';
  const state = gate.state === 'serving' ? count : texts[gate.state];
  const title = state === '' ? texts.server : `${texts.server}: ${state}`;
  return {
    ...server,
    id: gate.id,
    layer: 'stations',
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

function switchesOf({ gate, show, texts }: GateInput, { switches, isNarrow, type }: Plan): Thing[] {
  const { columns, row } = switches;
  const [gap, inset, size] = isNarrow ? [1, 4, 11] : [4, 7, type.small];
  return SWITCHES.map((name, i) => {
    const column = i % columns;
    // On a phone the longest name needs more than its half.
    const more = isNarrow ? 10 : 0;
    const pitch = (switches.width + gap) / columns;
    const x = switches.x + column * (pitch + more);
    const y = switches.y + Math.floor(i / columns) * row;
    const width = pitch - gap + (column === 0 ? more : -more);
    const value = gate.flags[name] || texts.unset;
    const isMeant = show.has(name) || gate.turned.includes(name);
    return {
      ...{ x, y, width, height: row - gap, radius: 4 },
      id: `switch-${name}`,
      layer: 'switches',
      look: isMeant ? 'flag meant' : 'flag',
      label: `--${name}: ${value}. ${texts.switches[name]}`,
      words: [
        ...rowsOf([`--${name}`], { x: x + inset, y: y + row * 0.39 }, size, 'said'),
        ...rowsOf(
          [clipped(value, lettersIn(width, size))],
          { x: x + inset, y: y + row * (isNarrow ? 0.82 : 0.77) },
          size,
          isMeant ? 'name' : 'detail',
        ),
      ],
    };
  });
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

function answerOf({ gate, texts }: GateInput, plan: Plan, passage: Passage | null): Thing[] {
  if (gate.failure !== '') return [saidOf(plan, texts.failed, gate.failure, 'refused', texts.down)];
  if (passage?.answer == null) return [];
  const { answer, origin } = passage;
  const verdict = verdictOf(answer);
  if (!isServed(passage)) {
    const { message, reason } = answer;
    const why = texts.stages[passage.stage ?? 'cors'][1];
    return [saidOf(plan, verdict, message === reason ? '' : message, 'refused', why)];
  }
  if (origin === '') return [saidOf(plan, verdict, '', 'served', texts.fates.passed)];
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
