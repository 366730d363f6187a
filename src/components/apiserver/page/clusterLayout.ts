import { milliValueOf } from '../../../kube/quantity';
import type { Size } from '../../../scenario/panel';
import { leaderOf } from '../../../store/selectors';
import type { PodView } from '../objects';
import {
  AIR,
  type Area,
  boxOf,
  type ClusterMarks,
  type ClusterWorld,
  cylindersOf,
  gateOf,
  linesOf,
  middleOf,
  type Point,
  pathOf,
  recordOf,
  SMALL,
  STRIPE,
  shelfOf,
  shortened,
  stateOf,
  stripeOf,
  type Thing,
  type Wire,
  type Word,
  wayTo,
  widthOf,
  withSelection,
  workingOf,
} from './clusterMarks';
import { type ClusterInput, heldOf, messagesOf, wireOf } from './clusterMessages';
import type { ExploreTexts } from './objectTexts';

/** The map in Explore: everybody says how things stand. A node is as wide as its CPU, a pod as its request. */

interface ExploreInput extends ClusterInput {
  readonly said: ExploreTexts;
}
type Plan = ReturnType<typeof planOf>;
/** What a part of the map adds to it. */
interface Part {
  readonly things: Thing[];
  readonly words: Word[];
  readonly wires: Wire[];
  readonly ways: [string, Point[]][];
}

export function layoutCluster(input: ExploreInput): ClusterMarks {
  const { world, size, selection, texts } = input;
  const plan = planOf(size, world);
  const parts = [boxesOf, etcdOf, nodesOf].map((part) => part(input, plan));
  const roads = { gate: plan.gate, ways: new Map(parts.flatMap(({ ways }) => ways)), type: SMALL };
  const { trails, capsules } = messagesOf(input, roads);
  const gate = gateOf(world, plan.gate, [texts.gate], SMALL);
  return {
    ...size,
    things: withSelection([gate, ...parts.flatMap(({ things }) => things)], selection),
    words: parts.flatMap(({ words }) => words),
    wires: [...parts.flatMap(({ wires }) => wires), ...trails],
    capsules: [...heldOf(input, roads), ...capsules],
  };
}

/** In less width the nodes stand under the other boxes; in less height the records stand beside etcd. */
const NARROW = 470;
const LOW = 400;
/** Least and greatest height of a node with its name. */
const ROW = { least: 44, most: 108 };
const RECORD = { width: 116, height: 42 };
/** From a node to the line that all nodes share. */
const STUB = 20;

function planOf({ width, height }: Size, { kubelets, nodes, members }: ClusterWorld) {
  const isNarrow = width < NARROW;
  const isLow = height < LOW;
  const gap = Math.max(24, Math.min(72, (width - 480) / 7));
  const wanted = Math.max(348, kubelets.length * 56) + (isNarrow ? 160 : 0);
  const gate = {
    x: 72 + gap,
    y: 32 + Math.max(0, Math.round((height - wanted - 164) / 3)),
    width: 44,
    height: Math.min(wanted, height - (isLow ? 104 : 164)),
  };
  const x = gate.x + gate.width + gap;
  const box = {
    x,
    width: isNarrow ? width - x - 1 : Math.min(200, Math.max(152, width * 0.24)),
    height: isLow || isNarrow ? 46 : 56,
  };
  const controllers = { ...box, y: gate.y + (isLow || isNarrow ? 0 : 20) };
  const scheduler = { ...box, y: controllers.y + (isLow || isNarrow ? 56 : ROW.most) };
  const left = isNarrow ? x : x + box.width + STUB + gap / 2;
  const top = isNarrow ? scheduler.y + box.height + 36 : gate.y - (isLow ? 20 : 0);
  const foot = gate.y + gate.height;
  const store = Math.min(200, 40 * Math.max(3, members.length));
  const cpus = new Map(nodes.map(({ name, allocatable }) => [name, milliValueOf(allocatable.cpu)]));
  return {
    isNarrow,
    isLow,
    gate,
    controllers,
    scheduler,
    kubectl: { ...box, x: 0, y: (controllers.y + scheduler.y) / 2, width: 72 },
    nodes: { x: left, y: top, width: width - left - 1, height: foot - top },
    etcd: { x: middleOf(gate).x - store / 2, y: foot + 24, width: store, height: 38 },
    cpus,
    /** Pixels for a thousandth of a CPU, the same everywhere. */
    scale: (width - left - 1 - STRIPE) / Math.max(1_000, ...cpus.values()),
  };
}

function detailAt(at: Point & Pick<Word, 'anchor'>, text: string): Word {
  return { ...at, text, size: SMALL.detail, tone: 'detail' };
}

/** Whatever asks for pods; a Job or a DaemonSet wants those that it has. */
function makersOf({ workloads, listed, pods }: ClusterWorld) {
  const others = listed.flatMap(({ id, type, name, owner, wanted }) => {
    const own = pods.filter((pod) => pod.owner === id && !/^(Succeeded|Failed)$/.test(pod.phase));
    const ready = own.filter(({ isReady }) => isReady).length;
    return owner === undefined
      ? []
      : { id, type, name, owner, ready, wanted: wanted ?? own.length };
  });
  return [...workloads, ...others];
}

function boxesOf(input: ExploreInput, plan: Plan): Part {
  const { world, texts, said } = input;
  const part: Part = { things: [], words: [], wires: [], ways: [] };
  const waiting = world.pods.filter(({ node }) => node === '');
  const tops = makersOf(world).filter(({ owner }) => owner === '');
  const top = tops.find(({ wanted, ready }) => wanted !== ready) ?? tops[0];
  const details = {
    controllers: top === undefined ? said.idle : said.wanted(top.name, top.wanted, top.ready),
    scheduler: said.waiting(waiting.length),
  };
  for (const kind of ['kubectl', 'controllers', 'scheduler'] as const) {
    const one = workingOf<ClusterWorld[typeof kind][number]>(world[kind]);
    if (one === undefined) continue;
    const way = wayTo(plan.gate, plan[kind]);
    for (const { id } of world[kind]) part.ways.push([id, way]);
    if (one.kind === 'kubectl') part.things.push(boxOf(one, plan.kubectl, ['kubectl'], SMALL));
    else {
      const working = one.isLeading ? details[one.kind] : said.standby;
      const detail = one.status === 'running' ? working : said[one.status];
      part.things.push(boxOf(one, plan[kind], [texts[one.kind], detail], SMALL));
    }
    connect(part, input, one, way);
  }
  // As many as find room wait under the scheduler, and the others are a number.
  const { x: left, y, width: whole, height } = plan.scheduler;
  const needed = waiting.reduce((sum, pod) => sum + (pod.milliCpu * plan.scale || WEIGHTLESS), 0);
  const room = waiting.length > 1 && needed > whole ? whole - 32 : whole;
  let x = left;
  for (const [i, pod] of waiting.entries()) {
    const width = Math.min(room, pod.milliCpu * plan.scale || WEIGHTLESS);
    if (x + width > left + room) {
      part.words.push(detailAt({ x: x + 2, y: y + height + 23 }, `+${waiting.length - i}`));
      break;
    }
    part.things.push(podOf(pod, { x, y: y + height + 6, width, height: 26 }));
    x += width;
  }
  return part;
}

/** A line to the gate, or the same with a gap and a cross. */
function connect(
  { things, wires }: Part,
  input: ExploreInput,
  { id, name }: { readonly id: string; readonly name: string },
  way: readonly Point[],
): void {
  const [start = { x: 0, y: 0 }, ...rest] = way;
  const cross = crossOf(input, name, input.world.servers, { ...start, x: start.x - STUB / 2 });
  things.push(...cross);
  if (cross.length === 0) wires.push(wireOf(input.world, id, way.toReversed()));
  else wires.push({ look: '', path: pathOf([{ ...start, x: start.x - STUB }, ...rest]) });
}

/** It stands where somebody is cut off from all of these others, one way or both, and leads to such a link. */
function crossOf(
  { world, said }: ExploreInput,
  name: string,
  others: readonly { readonly name: string }[],
  { x, y }: Point,
): Thing[] {
  const own = world.network?.cuts.filter(({ from, to }) => from === name || to === name) ?? [];
  const cuts = others.map((one) =>
    own.find(({ from, to }) => from === one.name || to === one.name),
  );
  const [cut] = cuts;
  if (cut === undefined || cuts.includes(undefined)) return [];
  return [
    {
      ...{ x: x - 8, y: y - 8, width: 16, height: 16 },
      id: `link/${cut.from}-${cut.to}`,
      look: 'severed',
      label: said.cut(name),
      trim: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`,
      words: [],
    },
  ];
}

function etcdOf(input: ExploreInput, { gate, etcd, isLow }: Plan): Part {
  const { world, said, size, texts } = input;
  const leader = leaderOf(world.members);
  const members = cylindersOf(world, etcd).flatMap((one): Thing[] => {
    const name = one.id.slice('etcd/'.length);
    const above = { x: middleOf(one).x, y: one.y - 10 };
    const leaders = leader === null || one.id === leader.id ? [] : [leader];
    const crosses = [world.servers, leaders].flatMap((to) => crossOf(input, name, to, above));
    const words = [detailAt({ ...middleOf(one), y: one.y + 27 }, name)];
    const look = one.id === leader?.id ? `${one.look} leads` : one.look;
    return [{ ...one, look, words }, ...crosses.slice(0, 1)];
  });
  // As API servers have heard of it; while none runs it is left unsaid.
  const revision = Math.max(
    0,
    ...world.servers.map((one) => (one.status === 'running' ? one.revision : 0)),
  );
  const x = etcd.x + etcd.width + 8;
  const state = shortened(said.store(leader?.name ?? '', revision), size.width - x, SMALL.detail);
  const first = isLow
    ? { x: x + 156, y: etcd.y - 2 }
    : { x: AIR + 1, y: etcd.y + etcd.height + 20 };
  const pitch = RECORD.width + AIR;
  const room = size.width - first.x;
  const makers = makersOf(world);
  const { length } = makers;
  const count = length * pitch <= room ? length : Math.max(0, Math.floor((room - 28) / pitch));
  const records = makers
    // ReplicaSets that a rollout has left empty give way first.
    .toSorted((a, b) => (count < length ? Number(a.wanted === 0) - Number(b.wanted === 0) : 0))
    .slice(0, count)
    .map((one, i) => {
      const type = texts.kinds[`${one.type.toLowerCase()}s`] ?? one.type;
      return recordOf({ ...one, type }, { ...RECORD, ...first, x: first.x + i * pitch }, SMALL);
    });
  const words = linesOf({ x, y: middleOf(etcd).y }, ['etcd', state], SMALL);
  if (count > 0 && count < length)
    words.push(detailAt({ x: first.x + count * pitch + 4, y: first.y + 25 }, `+${length - count}`));
  const way = wayTo(gate, etcd);
  const holder = isLow ? { ...etcd, width: first.x - AIR - etcd.x } : etcd;
  return {
    things: [...members, ...records],
    words,
    wires: [{ look: '', path: pathOf(way) }, ...shelfOf(records, holder)],
    ways: world.members.map(({ id }) => [id, way]),
  };
}

/** A row for each node; those that find no room any more are a number. */
function nodesOf(input: ExploreInput, { nodes: area, gate, cpus, scale, isNarrow }: Plan): Part {
  const { world, said } = input;
  const part: Part = { things: [], words: [], wires: [], ways: [] };
  const room = area.height - 24;
  const shown = world.kubelets.slice(0, Math.max(1, Math.floor(room / ROW.least)));
  const pitch = Math.min(ROW.most, room / shown.length);
  for (const [i, kubelet] of shown.entries()) {
    const { id, name, status } = kubelet;
    const node = world.nodes.find((one) => one.name === name);
    const pods = world.pods.filter((pod) => pod.node === name);
    const cpu = cpus.get(name) ?? 0;
    const bar = {
      x: area.x,
      y: area.y + i * pitch + 20,
      width: cpu === 0 ? area.width : STRIPE + cpu * scale,
      height: Math.min(56, pitch - 22),
    };
    const free = pods.reduce((rest, { milliCpu }) => rest - milliCpu, cpu);
    const closed = node?.isCordoned ? 'cordoned' : node?.isTainted ? 'tainted' : '';
    const own = node?.isReady === true ? closed : 'notReady';
    const state = status === 'running' ? own : status;
    const why = state === 'notReady' && !node ? 'unregistered' : state;
    const detail = why === '' ? said.free(free / 1_000) : said[why];
    const text = shortened(name, area.width - widthOf(detail, 12) - 8, 12);
    const y = bar.y - 6;
    const words: Word[] = [
      { x: bar.x, y, text, size: 12, tone: 'name' },
      detailAt({ x: area.x + area.width, y, anchor: 'end' }, detail),
    ];
    const drawn = podsOn(bar, pods, scale);
    part.things.push(
      { ...bar, id, look: `machine of-kubelet ${state}`, trim: stripeOf(bar), words },
      ...drawn,
    );
    part.words.push(...namesBeside(bar, drawn));
    const way = isNarrow ? wayTo(gate, bar) : wayAround(gate, bar);
    part.ways.push([id, way]);
    connect(part, input, kubelet, way);
  }
  const at = { x: area.x, y: area.y + area.height - 6 };
  const others = world.kubelets.length - shown.length;
  if (others > 0) part.words.push(detailAt(at, said.more(others)));
  else if (world.pods.some(({ milliCpu }) => milliCpu === 0))
    part.words.push(detailAt(at, said.weightless));
  else if (world.pods.length > 0) {
    part.wires.push({ look: '', path: `M${at.x + STRIPE} ${at.y}v5h${scale * 1_000}v-5` });
    part.words.push(detailAt({ ...at, x: at.x + STRIPE + 4 }, '1 CPU'));
  }
  return part;
}

/** Around the other boxes to the gate's foot. */
function wayAround(gate: Area, bar: Area): Point[] {
  const [x, { y }, foot] = [bar.x - STUB, middleOf(bar), gate.y + gate.height - 14];
  return [
    { x: bar.x, y },
    { x, y },
    { x, y: foot },
    { x: gate.x + gate.width, y: foot },
  ];
}

/** A pod that holds no CPU would have no width. It is round, at most this wide, and has a row of its own. */
const WEIGHTLESS = 56;

function podsOn(bar: Area, pods: readonly PodView[], scale: number): Thing[] {
  const rows = [true, false]
    .map((holds) => pods.filter(({ milliCpu }) => milliCpu > 0 === holds))
    .filter(({ length }) => length > 0);
  const pitch = (bar.height - 2) / rows.length;
  return rows.flatMap((row, i) => {
    let x = bar.x + STRIPE;
    return row.map((pod) => {
      const width = pod.milliCpu * scale || Math.min(WEIGHTLESS, (bar.width - STRIPE) / row.length);
      const height = Math.min(pitch - 2, pod.milliCpu > 0 ? pitch : 26);
      const area = { x, y: bar.y + 1 + (i + 0.5) * pitch - height / 2, width, height };
      x += width;
      return podOf(pod, area);
    });
  });
}

/** Pods that are too narrow for their names are named in the node's free room, from left to right. */
function namesBeside(bar: Area, pods: readonly Thing[]): Word[] {
  const x = Math.max(...pods.map((pod) => pod.x + pod.width)) + 8;
  const names = pods.flatMap(({ id, words }) => (words.length > 0 ? [] : id.replace(/.*\//, '')));
  const room = bar.x + bar.width - x - 4;
  const [text] = [names, names.map((name) => name.replace(/-.*-/, '-…-'))]
    .map((all) => all.join(', '))
    .filter((all) => all !== '' && widthOf(all, SMALL.detail) <= room);
  return text === undefined ? [] : [detailAt({ x, y: middleOf(bar).y + 4 }, text)];
}

function podOf(pod: PodView, place: Area): Thing {
  const gap = Math.min(2, place.width / 4);
  const area = { ...place, x: place.x + gap, width: place.width - 2 * gap };
  // The end of a name tells it from its siblings.
  const text = [pod.name, pod.name.replace(/-.*-/, '-…-'), pod.name.replace(/.*-/, '')].find(
    ({ length }) => length * 7.25 + 4 <= area.width && area.height >= 14,
  );
  const at = middleOf(area);
  return {
    ...area,
    id: pod.id,
    look: `pod ${stateOf(pod)}`,
    label: `${pod.name}, ${pod.printedStatus}`,
    radius: pod.milliCpu > 0 ? 3 : area.height / 2,
    words: text ? [{ ...at, y: at.y + 4, text, size: 12, tone: 'said' }] : [],
  };
}
