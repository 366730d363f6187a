import type { FigureProps } from '../../../ui/viewProps';
import {
  AIR,
  type Area,
  boxOf,
  type ClusterMarks,
  cylindersOf,
  gateOf,
  LARGE,
  linesOf,
  middleOf,
  type Point,
  pathOf,
  recordOf,
  SMALL,
  shelfOf,
  type Thing,
  type Wire,
  type Word,
  wayTo,
  withSelection,
  workingOf,
} from './clusterMarks';
import { type ClusterInput, heldOf, messagesOf, wireOf } from './clusterMessages';

/**
 * The map in a lesson, which follows one pod. The pod is a record in etcd, beside those that led to it; what runs on a
 * node is its container. Each layer has a place that it keeps.
 */

type JourneyInput = ClusterInput & Pick<FigureProps, 'room' | 'show'>;
type Plan = ReturnType<typeof planOf>;

export function layoutJourney(input: JourneyInput): ClusterMarks {
  const { world, size, show, selection, texts } = input;
  const plan = planOf(input.room);
  const { gate, etcd, type } = plan;
  const things: Thing[] = [gateOf(world, gate, [texts.gate], type), ...cylindersOf(world, etcd)];
  const wires: Wire[] = [];
  const words = saidOf(input, plan);
  const ways = new Map<string, Point[]>();
  const own = world.kubelets.filter(({ name }) => name === world.pods[0]?.node);
  for (const [layer, copies, lines] of [
    ['kubectl', world.kubectl, ['kubectl']],
    ['controllers', world.controllers, [texts.controllers]],
    ['scheduler', world.scheduler, [texts.scheduler]],
    ['nodes', own, [own[0]?.name ?? '', 'kubelet']],
  ] as const) {
    const one = workingOf<(typeof copies)[number]>(copies);
    if (one === undefined || !show.has(layer)) continue;
    const area = plan[layer];
    things.push({ ...boxOf(one, area, lines, type), layer });
    if (!show.has('apiserver')) continue;
    const way = wayTo(gate, area);
    for (const { id } of copies) ways.set(id, way);
    const wire = wireOf(world, one.id, way);
    wires.push(wire);
    const at = { x: (gate.x + gate.width + area.x) / 2, y: middleOf(area).y + type.detail * 2 };
    if (wire.look !== '')
      words.push({ ...at, anchor: 'middle', text: texts.watch, size: type.detail, tone: 'detail' });
  }
  const records = recordsOf(input, plan).filter(({ layer = '' }) => show.has(layer));
  if (show.has('etcd')) {
    const way = wayTo(gate, etcd);
    for (const { id } of world.members) ways.set(id, way);
    wires.push({ look: '', path: pathOf(way) }, ...shelfOf(records, etcd));
    words.push(...linesOf({ x: etcd.x - 12, y: middleOf(etcd).y, anchor: 'end' }, ['etcd'], type));
  }
  things.push(...records, ...containerOf(input, plan));
  const roads = { gate, ways, type };
  const { trails, capsules } = messagesOf(input, roads);
  return {
    ...size,
    things: withSelection(things, selection).filter(({ layer = '' }) => show.has(layer)),
    words,
    wires: [...wires, ...trails],
    // Statuses are written all the time; the story is about what is new.
    capsules: [...heldOf(input, roads, (label) => label.startsWith('POST')), ...capsules],
  };
}

/** In less room than this letters are small, and the records lie under etcd instead of beside it. */
const NARROW = 680;

function planOf({ x, y, width, height }: Area) {
  const isSmall = width < NARROW;
  const part = (share: number) => Math.round(width * share);
  const [head, foot, across, store] = isSmall ? [32, 108, 48, 90] : [52, 104, 128, 156];
  const middle = x + (isSmall ? part(0.34) : Math.min(part(0.44), width - 452));
  const gate = {
    x: middle - across / 2,
    y: y + head,
    width: across,
    height: Math.min(height - head - foot, isSmall ? 280 : 400),
  };
  const box = {
    width: isSmall ? 148 : Math.max(232, part(0.25)),
    height: Math.min(isSmall ? 52 : 80, (gate.height - 24) / 3),
  };
  const row = (i: number) => ({
    ...box,
    x: x + width - box.width,
    y: gate.y + (i * (gate.height - box.height)) / 2,
  });
  const etcd = {
    x: middle - store / 2,
    y: gate.y + gate.height + (isSmall ? 16 : 36),
    width: store,
    height: isSmall ? 28 : 52,
  };
  const left = (isSmall ? x : etcd.x + store + 16) + AIR;
  const pitch = Math.min(200, (x + width - left) / 3);
  return {
    type: isSmall ? SMALL : LARGE,
    gate,
    etcd,
    kubectl: { ...row(0.5), x, width: isSmall ? 72 : Math.max(112, part(0.16)) },
    // From top to bottom as they come to work.
    controllers: row(0),
    scheduler: row(1),
    nodes: row(2),
    record: (i: number): Area => ({
      x: left + i * pitch,
      y: etcd.y + (isSmall ? 42 : 0),
      width: pitch - AIR,
      height: isSmall ? 42 : 52,
    }),
  };
}

/** The pod's place is there before it. */
function recordsOf({ world, texts }: JourneyInput, { record, type }: Plan): Thing[] {
  const workloads = ['Deployment', 'ReplicaSet'].flatMap((kind, i) => {
    const one = world.workloads.find((workload) => workload.type === kind);
    if (one === undefined) return [];
    const named = { ...one, type: texts.kinds[`${kind.toLowerCase()}s`] ?? kind };
    return [{ ...recordOf(named, record(i), type), layer: 'etcd' }];
  });
  const [pod] = world.pods;
  const lines =
    pod === undefined
      ? { id: '', type: texts.place, name: '' }
      : { id: pod.id, type: texts.kinds.pods ?? '', name: pod.node || 'Pending' };
  const look = pod === undefined ? 'record vacant' : 'record';
  return [...workloads, { ...recordOf(lines, record(2), type), look, layer: 'place' }];
}

/** As it is on the machine, whatever etcd has heard of it. */
function containerOf({ world, texts }: JourneyInput, { nodes: box, type }: Plan): Thing[] {
  const pod = world.kubelets.flatMap(({ pods }) => pods).find(({ id }) => id === world.pods[0]?.id);
  if (pod === undefined) return [];
  const [width, pad] = type === SMALL ? [68, 6] : [96, 12];
  const area = {
    x: box.x + box.width - width - pad,
    y: box.y + pad,
    width,
    height: box.height - 2 * pad,
  };
  const look = pod.containers.some(({ isRunning }) => isRunning) ? 'pod ready' : 'pod starting';
  const words = linesOf(middleOf(area), [texts.container], { ...type, name: type.detail });
  return [{ ...area, id: pod.id, layer: 'nodes', look, radius: 4, words }];
}

/** What kubectl has printed last; where the gate is near, its last word. */
function saidOf({ world, show }: JourneyInput, { kubectl: box, gate, type }: Plan): Word[] {
  const line = world.kubectl[0]?.commands.at(-1)?.output.at(-1);
  if (line === undefined || !show.has('kubectl')) return [];
  const fits = line.length * type.detail * 0.6 < gate.x - box.x - 8;
  const text = fits ? line : line.slice(line.lastIndexOf(' ') + 1);
  return [{ x: box.x, y: box.y + box.height + 22, text, size: type.detail, tone: 'said' }];
}
