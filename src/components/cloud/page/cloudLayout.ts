import {
  type Area,
  area,
  fitted,
  type Line,
  line,
  type Mark,
  printed,
  sheet,
  type Word,
  widthOf,
  within,
  word,
} from '../../../ui/marks';
import type { FlightView } from '../../network/types';
import type { Band, BorderView, State, Thing } from '../inquiries';
import { type CallName, PROVIDER, wareOf } from '../types';
import type { Words } from './cloudTexts';

/** A band for each ware: an object on the left, what stands for it on the right, and between them who asks. */

interface Paper {
  readonly width: number;
  readonly height: number;
  readonly type: number;
  /** It grows longer before its rows grow too low. */
  readonly scrolls: boolean;
  /** Nobody stands between the two sides, so their rows keep their words on little paper. */
  readonly isBare?: boolean;
}

interface Sight {
  readonly view: BorderView;
  readonly at: number;
  /** Messages that a lesson follows. */
  readonly flights: readonly FlightView[];
  readonly show: ReadonlySet<string>;
  readonly say: Words;
}

interface Setting extends Paper, Sight, ReturnType<typeof columnsOf> {
  readonly small: number;
}

/** `absent` and `lost` are places at which there is nothing. */
const TONES = {
  ready: 'well',
  uninitialized: 'due',
  notReady: 'ill',
  off: 'ill',
  unregistered: 'absent',
  deleted: 'lost',
  running: 'well',
  unseen: 'well',
  shutdown: 'ill',
  scrapped: 'lost',
  noMachine: 'absent',
  range: 'well',
  unrouted: 'ill',
  noRange: 'absent',
  route: 'well',
  blackhole: 'ill',
  noRoute: 'absent',
  served: 'well',
  pending: 'due',
  refused: 'ill',
  going: 'due',
  noService: 'lost',
  balancer: 'well',
  noBalancer: 'absent',
  bound: 'well',
  unbound: 'due',
  noClaim: 'absent',
  attached: 'well',
  free: 'well',
  noVolume: 'absent',
} as const satisfies Record<State, string>;
const LOOKS = {
  well: ['leaf', 'quiet'],
  due: ['leaf due', ''],
  ill: ['leaf ailing', 'strong no'],
  absent: ['vacant', 'quiet'],
  lost: ['vacant denied', 'strong no'],
} as const;

export function exists({ state }: Thing): boolean {
  return TONES[state] !== 'absent' && TONES[state] !== 'lost';
}

/** New marks come when the old ones have made room. */
const LATE = [0.7, 1] as const;
const SECOND = 1_000_000;
/** How long an answer is drawn as new, and an answer or an Event counts as news. */
const [FRESH, NEWS, EVENT] = [2 * SECOND, 6 * SECOND, 20 * SECOND];

/** On narrow paper a call is written under whoever makes it, not beside. */
function columnsOf({ width, type, isBare }: Paper) {
  const isNarrow = width < 44 * type;
  const side = width * (isBare ? 0.485 : isNarrow ? (width < 480 ? 0.268 : 0.29) : 0.255);
  const pad = width * (isNarrow ? 0.014 : 0.016);
  const outside = width - 1 - pad - side + (isNarrow ? pad : 0);
  const border = outside - pad;
  const keeper = side + pad;
  const keeperEnd = isNarrow ? border - pad : keeper + width * 0.21;
  return { isNarrow, side, pad, outside, border, keeper, keeperEnd };
}

export function borderLayout(sight: Sight, paper: Paper) {
  const { view, show, at } = sight;
  const { width, type, scrolls, isBare } = paper;
  const small = Math.max(12, type - (isBare ? 2 : 3));
  const setting = { ...sight, ...paper, ...columnsOf(paper), small };
  const bands = view.bands.filter(({ ware }) => show.has(ware));
  const news = show.has('event') && view.news && at - view.news.at < EVENT ? view.news.text : '';
  const foot = printed(news, area(0, 0, width, small * 4), small, small * 1.3, 'mono no');
  const [title, head] = isBare ? [type * 1.6, small * 1.4] : [type * 2.1, small * 1.5];
  const gap = small * (isBare ? 1.5 : 0.6);
  const below = news ? foot.height + gap : 0;
  const free = paper.height - 4 - title - below - bands.length * (head + gap);
  // A band with more than so many pairs has cells instead of rows.
  const least = isBare ? 1 : setting.isNarrow || bands.length < 3 ? 2 : 1.5;
  const slotsOf = (most: number) =>
    bands.map(({ pairs }) => (pairs.length > most ? 3 : Math.max(least, pairs.length)));
  const pitchOf = (most: number) => free / slotsOf(most).reduce((sum, one) => sum + one, 0);
  const most = [8, 6, 4].find((one) => pitchOf(one) >= small * 1.7) ?? (scrolls ? 4 : 3);
  const pitch = Math.max(
    scrolls ? small * (setting.isNarrow && !isBare ? 1.8 : 1.55) : 0,
    Math.min(type * 4.4, pitchOf(most)),
  );
  let y = title;
  const lanes = slotsOf(most).map((slots) => {
    const lane = area(0, y + head, width, slots * pitch);
    y += head + lane.height + gap;
    return lane;
  });
  const own = lanes[bands.findLastIndex(({ ware }) => ware !== 'volumes')];
  const marks = [
    ...frames(setting, title, y, own ? own.y + own.height + gap / 2 : title),
    ...bands.flatMap((band, i) => {
      const lane = lanes[i] ?? area(0, 0, 0, 0);
      const isHeard = show.has('calls') || (show.has('call') && i === bands.length - 1);
      const talk = isHeard ? talkOf(setting, band) : null;
      const things = shelves(setting, band, lane, band.pairs.length > most);
      const meant = band.pairs.find(([, one]) => one.name === talk?.about.replace(/.*\//, ''));
      const target = things.find(({ key }) => key === meant?.[1].id);
      return within(band.ware, [
        ...headings(setting, band, { ...lane, y: lane.y - head, height: head }),
        ...things.map((one) =>
          one === target && talk?.isPast === false && talk.out === 1
            ? { ...one, look: `${one.look} kept` }
            : one,
        ),
        ...(isBare ? [] : [keeperOf(setting, band, lane, head)]),
        ...(talk ? wire(setting, band, talk, levelOf(setting, lane, target)) : []),
      ]);
    }),
    ...(news
      ? [
          {
            ...sheet('event', 'plain', area(0, y + gap, width, foot.height), sight.say.event, []),
            words: foot.words,
            layer: 'event',
          },
        ]
      : []),
  ];
  const top = scrolls ? 2 : (paper.height - y - below) / 2;
  return {
    width,
    height: y + below + 4,
    marks: marks.map((one): Mark => ({ span: LATE, ...one, y: one.y + top })),
  };
}

function frames(setting: Setting, title: number, bottom: number, managerEnd: number): Mark[] {
  const { view, say, type, small, width, side, border, outside, keeper, keeperEnd } = setting;
  const { outage, latency } = view.terms;
  const y = title / 2;
  const fault = outage ? say.outage : latency >= SECOND ? say.slow(latency / SECOND) : [];
  const heading = (texts: readonly string[], x: number, room: number, look = '') =>
    fitted(texts, [type, small, small - 2, 12], room, { x, y, look: `strong ${look}` });
  const span = keeperEnd - keeper;
  const manager = {
    ...sheet(
      view.manager ? `cloud/${view.manager}` : 'no manager',
      view.isLed ? 'leaf' : 'vacant',
      area(keeper, 0, span, managerEnd),
      view.isLed ? say.manager : say.noManager,
      [],
    ),
    words: heading(
      ['cloud-controller-manager', 'cloud-contr.-manager'],
      span / 2,
      span + 4,
      `middle ${view.isLed ? '' : 'no'}`,
    ),
  };
  return [
    {
      ...sheet('cluster', 'plain', area(0, 0, side, title), say.cluster[1], []),
      words: heading([say.cluster[0]], 0, side),
    },
    ...(setting.isBare ? [] : [manager]),
    {
      ...sheet(
        PROVIDER,
        outage ? 'border out' : 'border',
        area(border, 0, width - 1 - border, bottom),
        outage ? say.outageWhy : say.providerWhy,
        [],
      ),
      words: heading(
        fault.length > 0 ? [`${say.provider}: ${fault[0]}`, ...fault] : [say.provider],
        outside - border,
        side - 4,
        fault.length > 0 ? 'no' : '',
      ),
    },
  ];
}

function shelfOf({ side, outside, isNarrow, pad }: Setting, lane: Area, which: number): Area {
  return which === 0
    ? { ...lane, x: 1, width: side - 1 }
    : { ...lane, x: outside, width: side - (isNarrow ? 2 * pad : 0) };
}

/** The right one also says on what terms the account has that ware. */
function headings(setting: Setting, { ware, pairs }: Band, lane: Area): Mark[] {
  const { view, say, small } = setting;
  const right = view.terms.rights[ware] ?? 'granted';
  const quota = ware === 'machines' ? null : (view.terms.quota[ware] ?? null);
  return say.wares[ware].map(([name, why], which) => {
    const at = shelfOf(setting, lane, which);
    const count = pairs.filter((pair) => pair[which] && exists(pair[which])).length;
    const [because = '', ...limits] =
      which === 0
        ? []
        : right !== 'granted'
          ? say[right]
          : quota === null
            ? []
            : say.quota(count, quota);
    const counted = count > 4 ? `${name} · ${count}` : name;
    const texts = limits.length > 0 ? [...limits.map((one) => `${name}: ${one}`), ...limits] : [];
    const look = limits.length > 0 ? 'strong no' : 'quiet';
    return {
      ...sheet(`${ware} ${which}`, 'plain', at, `${why} ${because}`.trim(), []),
      words: fitted([...texts, counted, name], [small, Math.max(12, small - 2)], at.width + 4, {
        x: 0,
        y: at.height / 2,
        look,
      }),
    };
  });
}

function shelves(setting: Setting, { ware, pairs }: Band, lane: Area, isMany: boolean): Mark[] {
  const { say, type, small } = setting;
  if (pairs.length === 0)
    return [0, 1].map((which) => {
      const at = {
        ...shelfOf(setting, lane, which),
        height: Math.min(lane.height, type * 4.4) - 4,
      };
      const none: Line = [say.none, small, 'middle quiet'];
      return sheet(`no ${ware} ${which}`, 'vacant', at, say.noneWhy[ware], [none]);
    });
  const { width } = shelfOf(setting, lane, 1);
  const room = (size: number) => Math.floor(width / size) * Math.floor(lane.height / size);
  const cell = [36, 28, 22, 18, 15, 12].find((size) => room(size) >= pairs.length) ?? 10;
  const columns = Math.floor(width / cell);
  // The heading counts them all; where not all have room, those that are well give way.
  const isWell = (pair: readonly Thing[]) => pair.every(({ state }) => TONES[state] === 'well');
  const drawn =
    isMany && pairs.length > room(cell)
      ? pairs.toSorted((a, b) => Number(isWell(a)) - Number(isWell(b))).slice(0, room(cell))
      : pairs;
  const pitch = Math.min(lane.height / pairs.length, type * 4.4);
  return drawn.flatMap((pair, i) =>
    pair.map((one, which) => {
      const shelf = shelfOf(setting, lane, which);
      const at = isMany
        ? area(
            shelf.x + (i % columns) * cell,
            lane.y + Math.floor(i / columns) * cell,
            cell - 3,
            cell - 3,
          )
        : { ...shelf, y: lane.y + i * pitch, height: pitch - Math.max(3, pitch / 8) };
      const [why = '', ...states] = say.states[one.state](one.name, ...one.facts);
      const words = isMany ? [] : wordsOf(setting, one, states, at);
      return { ...sheet(one.id, LOOKS[TONES[one.state]][0], at, why, []), words };
    }),
  );
}

/** A provisioner names a volume by its claim's uid, of which a few digits tell it from the others. */
function shortName(name: string): string {
  return name.replace(/^default\//, '').replace(/^(pvc-[\da-f]{4})[-\da-f]{32}$/, '$1…');
}

/** Name and state in two lines, or in one, or whichever of them tells more. All begin at the left, so they can glide. */
function wordsOf(
  { type, small }: Setting,
  one: Thing,
  states: readonly string[],
  at: Area,
): Word[] {
  const tone = TONES[one.state];
  const ink = LOOKS[tone][1];
  // An address needs all of a phone's column.
  const x = at.width < 120 ? 4 : at.width < 13 * type ? 6 : type * 0.6;
  const [room, y] = [at.width - 2 * x + 2, at.height / 2];
  const sign = tone === 'lost' ? '✕' : tone === 'ill' ? '!' : '';
  const state = (left: number, top: number, texts = states) =>
    fitted(texts, left > 0 ? [small, Math.max(12, small - 2)] : [small, 12, 11], room - left, {
      x: x + left,
      y: top,
      look: ink,
    });
  if (tone === 'absent') return state(0, y);
  const name = shortName(one.state === 'balancer' ? (one.facts[0] ?? '') : one.name);
  const named = (size: number, top: number) => {
    const place = { x, y: top, look: tone === 'lost' ? 'mono quiet' : 'mono strong' };
    const cuts = [name, ...[16, 8, 3].map((n) => `${name.slice(0, n)}…${name.slice(-5)}`)];
    return [
      ...fitted([name], [size], room, place),
      ...fitted(cuts, [small, 11], room, { ...place, look: '' }),
    ].slice(0, 1);
  };
  if (at.height >= (type + small) * 1.45)
    return [...named(type, y - small * 0.68), ...state(0, y + type * 0.68)];
  const after = widthOf(name, small, 'mono') + small * 0.6;
  const [aside] = [
    ...state(Math.max(after, room * 0.42), y),
    ...state(after, y),
    ...state(after, y, [sign]),
  ];
  if (aside) return [...named(small, y), aside];
  const isAddress = one.state === 'range' || one.state === 'route';
  return [...(isAddress ? state(0, y) : []), ...named(small, y)].slice(0, 1);
}

/** As high as its band, so that it can call about any row. */
function keeperOf(setting: Setting, { ware, isKept }: Band, lane: Area, head: number): Mark {
  const { view, say, type, small, pad, keeper, keeperEnd, isNarrow } = setting;
  const [name, why] = ware === 'volumes' ? say.drivers[view.driver] : say.keepers[ware];
  const inset = isNarrow ? 4 : pad * 0.7;
  const [y, height] = isNarrow ? [lane.y - head, head + 1] : [lane.y, lane.height - 4];
  const at = area(keeper + inset, y, keeperEnd - keeper - 2 * inset, height);
  const isMissing = ware === 'volumes' && view.driver === 'nobody';
  const label = isKept || isMissing ? why : `${why} ${say.idle}`;
  return {
    ...sheet(`keeper ${ware}`, isKept ? 'keeper' : 'vacant', at, label, []),
    words: fitted(
      [name],
      [isNarrow || at.width < 10 * type ? small : type, small, 12],
      at.width - 4,
      {
        x: at.width / 2,
        y: height / 2,
        look: isKept ? 'middle strong' : 'middle quiet',
      },
    ),
  };
}

/** The wire leads to what the call is about, as far as its words stay within the band. */
function levelOf({ small, isNarrow, isBare }: Setting, lane: Area, target: Area = lane): number {
  if (isBare) return lane.y + lane.height - small * 0.3;
  const [above, below] = isNarrow ? [small * 1.9, small * 1.7] : [small * 0.2, small * 1.4];
  const wanted = Math.min(target.y + target.height / 2, lane.y + lane.height - below);
  return Math.max(lane.y + above, wanted);
}

/** What is on the wire, and how far call and answer have come, from 0 to 1. */
function talkOf({ flights, at, show }: Setting, { ware, last }: Band) {
  for (const { type, label, reject, sentAt, dueAt } of flights) {
    const [, call = '', about = '', said = ''] = /^(\w+) ?([^:]*)(?:: (.*))?$/.exec(label) ?? [];
    if (!type.startsWith('Cloud') || wareOf(call as CallName) !== ware) continue;
    const way = Math.min(1, Math.max(0, (at - sentAt) / Math.max(1, dueAt - sentAt)));
    const [out, back] = type === 'CloudCall' ? [way, 0] : [1, way];
    return {
      call,
      about,
      said,
      out,
      back,
      isRefusal: reject === true,
      age: 0,
      isLost: false,
      isPast: false,
    };
  }
  if (last === null) return null;
  const { call, about, answer, isLost } = last;
  const age = at - (answer?.at ?? last.at);
  if (!show.has('calls') && (age > NEWS || call.startsWith('List'))) return null;
  const [said, isRefusal] = [answer?.said ?? '', answer !== null && answer.code !== 200];
  const [out, back] = [isLost ? 0.6 : 1, answer ? 1 : 0];
  const isPast = show.has('calls') && answer !== null && age > FRESH;
  return { call, about, said, out, back, isRefusal, age, isLost, isPast };
}

type Talk = NonNullable<ReturnType<typeof talkOf>>;

/** The call goes out above, the answer comes back below. Both stay until the next. */
function wire(setting: Setting, band: Band, talk: Talk, y: number): Mark[] {
  const { say, show, type, small, pad, keeper, keeperEnd, border, outside, isNarrow } = setting;
  const { call, said, out, back, isRefusal, isLost, isPast, age } = talk;
  const about = shortName(talk.about);

  const [near, far] = [isNarrow ? keeper + 6 : keeperEnd - pad * 0.7, outside - 1];
  const apart = isNarrow ? 4 : type * 0.35;
  const start = isNarrow ? keeper : keeperEnd;
  const room = setting.isBare ? setting.side - pad : (isNarrow ? keeperEnd : border) - start;
  const gloss = say.glosses[`${call} ${said}`];
  const seconds = Math.floor(age / SECOND);
  const why = [
    `${call} ${about}`.trim() + (back > 0 ? `: ${said}.` : '.'),
    say.calls[call as CallName],
    isLost ? say.lost[1] : back === 0 ? say.waiting(seconds)[1] : '',
    isPast ? say.ago(seconds) : '',
  ]
    .filter(Boolean)
    .join(' ');
  function arrow(key: string, from: number, to: number, level: number, look: string): Mark[] {
    const barb = Math.sign(from - to) * type * 0.45;
    return [
      area(from, level, to - from, 0),
      area(to, level, barb, barb / 2),
      area(to, level, barb, -barb / 2),
    ].map((at, i) => ({
      ...line(`${key} ${band.ware} ${i}`, at, `crossing ${isPast ? 'past' : look}`),
      span: [0, 0.01],
    }));
  }
  function label(
    key: string,
    texts: readonly string[],
    top: number,
    look: string,
    left = start,
  ): Mark {
    const at = area(left, top, room, small * 1.5);
    const place = { x: room / 2, y: at.height / 2, look: `middle ${look}` };
    const sizes = [small, Math.max(12, small - 2)];
    const [fit] = fitted(texts, sizes, room - 6, place);
    const cut = `${texts.at(-1)?.slice(0, Math.floor(room / widthOf('n', 12)) - 3)}…`;
    return {
      ...sheet(`${key} ${band.ware}`, 'plain', at, why, []),
      words: [fit ?? word(cut, place.x, place.y, 12, place.look)],
      span: [0, 0.01],
    };
  }
  const ink = isPast ? 'quiet' : 'strong own';
  const answer = isRefusal
    ? [said, said.replace(/[:(].*/, '')]
    : [...(gloss ? [`${said}: ${gloss}`] : []), said];
  const silence = isLost ? say.lost[0] : show.has('calls') ? say.waiting(seconds)[0] : '';
  const asked = [`${call} ${about}`.trim(), call];
  if (setting.isBare) {
    const [reply, isBad] = back > 0 ? [answer, isRefusal] : [[silence], isLost];
    return [
      label(
        'call',
        asked.map((one) => `${one} →`),
        y,
        ink,
        0,
      ),
      label('answer', reply, y, isBad ? 'no' : ink, outside - pad / 2),
    ];
  }
  return [
    ...arrow('call', near, near + Math.max(1, (far - near) * out), y - apart, ''),
    label('call', asked, y - apart - small * 1.6, ink),
    ...(back > 0
      ? [
          ...arrow('answer', far, far - (far - near) * back, y + apart, isRefusal ? 'refusal' : ''),
          label('answer', answer, y + apart + small * 0.1, isRefusal ? 'no' : ink),
        ]
      : silence
        ? [label('silence', [silence], y, isLost ? 'no' : 'quiet')]
        : []),
  ];
}
