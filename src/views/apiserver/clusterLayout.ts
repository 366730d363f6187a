/**
 * Layout of the control plane map on the Explore page. Each component shows its status. A node's
 * width is proportional to its CPU, and a pod's to its request.
 */

import type { Size } from '../../scenario/panel';
import type { PodView } from '../../sim/apiserver/objectViews';
import { toMilliValue } from '../../sim/kube/quantity';
import { findLeader } from '../../store/selectors';
import {
  type Area,
  type ClusterMarks,
  type ClusterViews,
  estimateLabelWidth,
  getCenter,
  getPodStateClass,
  getStripePath,
  layoutApiServer,
  layoutEtcdMembers,
  layoutLabelLines,
  layoutProcessBox,
  layoutRecord,
  layoutRecordFrame,
  type MapLabel,
  type MapShape,
  type Point,
  pickActiveInstance,
  RECORD_GAP,
  routeToApiServer,
  SMALL_TYPOGRAPHY,
  STRIPE_WIDTH,
  toPolylinePath,
  truncateMiddle,
  type Wire,
  withSelection,
} from './clusterMarks';
import {
  type ClusterLayoutInput,
  layoutHeldRequests,
  layoutMessages,
  layoutWire,
} from './clusterMessages';
import type { ClusterPanelTexts } from './objectTexts';

interface ExploreLayoutInput extends ClusterLayoutInput {
  readonly panelTexts: ClusterPanelTexts;
}
type ClusterGeometry = ReturnType<typeof computeGeometry>;
/** The marks that one section contributes to the map. */
interface MapSection {
  readonly shapes: MapShape[];
  readonly textLabels: MapLabel[];
  readonly wires: Wire[];
  readonly routes: [string, Point[]][];
}

export function layoutCluster(input: ExploreLayoutInput): ClusterMarks {
  const { world, size, selection, texts } = input;
  const geometry = computeGeometry(size, world);
  const sections = [layoutComponentBoxes, layoutEtcd, layoutNodes].map((layoutSection) =>
    layoutSection(input, geometry),
  );
  const routeMap = {
    apiServerArea: geometry.gate,
    routes: new Map(sections.flatMap(({ routes }) => routes)),
    typography: SMALL_TYPOGRAPHY,
  };
  const { trails, capsules } = layoutMessages(input, routeMap);
  const gate = layoutApiServer(world, geometry.gate, [texts.apiServer], SMALL_TYPOGRAPHY);
  return {
    ...size,
    shapes: withSelection([gate, ...sections.flatMap(({ shapes }) => shapes)], selection),
    textLabels: sections.flatMap(({ textLabels }) => textLabels),
    wires: [...sections.flatMap(({ wires }) => wires), ...trails],
    capsules: [...layoutHeldRequests(input, routeMap), ...capsules],
  };
}

/**
 * Below NARROW_WIDTH the nodes go under the other boxes. Below SHORT_HEIGHT the records go beside
 * etcd.
 */
const NARROW_WIDTH = 470;
const SHORT_HEIGHT = 400;
/** Height of a node's row, including its name. */
const NODE_ROW_HEIGHT = { min: 44, max: 108 };
const RECORD_SIZE = { width: 116, height: 42 };
/** Distance from a node to the wire that all nodes share. */
const STUB_LENGTH = 20;

function computeGeometry({ width, height }: Size, { kubelets, nodes, members }: ClusterViews) {
  const isNarrow = width < NARROW_WIDTH;
  const isLow = height < SHORT_HEIGHT;
  const gap = Math.max(24, Math.min(72, (width - 480) / 7));
  const preferredHeight = Math.max(348, kubelets.length * 56) + (isNarrow ? 160 : 0);
  const gate = {
    x: 72 + gap,
    y: 32 + Math.max(0, Math.round((height - preferredHeight - 164) / 3)),
    width: 44,
    height: Math.min(preferredHeight, height - (isLow ? 104 : 164)),
  };
  const x = gate.x + gate.width + gap;
  const box = {
    x,
    width: isNarrow ? width - x - 1 : Math.min(200, Math.max(152, width * 0.24)),
    height: isLow || isNarrow ? 46 : 56,
  };
  const controllers = { ...box, y: gate.y + (isLow || isNarrow ? 0 : 20) };
  const scheduler = { ...box, y: controllers.y + (isLow || isNarrow ? 56 : NODE_ROW_HEIGHT.max) };
  const left = isNarrow ? x : x + box.width + STUB_LENGTH + gap / 2;
  const top = isNarrow ? scheduler.y + box.height + 36 : gate.y - (isLow ? 20 : 0);
  const bottom = gate.y + gate.height;
  const etcdWidth = Math.min(200, 40 * Math.max(3, members.length));
  const cpus = new Map(nodes.map(({ name, allocatable }) => [name, toMilliValue(allocatable.cpu)]));
  return {
    isNarrow,
    isLow,
    gate,
    controllers,
    scheduler,
    kubectl: { ...box, x: 0, y: (controllers.y + scheduler.y) / 2, width: 72 },
    nodes: { x: left, y: top, width: width - left - 1, height: bottom - top },
    etcd: { x: getCenter(gate).x - etcdWidth / 2, y: bottom + 24, width: etcdWidth, height: 38 },
    cpus,
    /** Pixels per millicore, the same for all nodes and pods. */
    scale: (width - left - 1 - STRIPE_WIDTH) / Math.max(1_000, ...cpus.values()),
  };
}

function createDetailLabel(at: Point & Pick<MapLabel, 'anchor'>, text: string): MapLabel {
  return { ...at, text, size: SMALL_TYPOGRAPHY.detail, tone: 'detail' };
}

/**
 * Lists everything that creates pods. For a Job or DaemonSet, the desired count is its current
 * number of pods.
 */
function listWorkloads({ workloads, listed, pods }: ClusterViews) {
  const others = listed.flatMap(({ id, type, name, owner, wanted }) => {
    const activePods = pods.filter(
      (pod) => pod.owner === id && !/^(Succeeded|Failed)$/.test(pod.phase),
    );
    const ready = activePods.filter(({ isReady }) => isReady).length;
    return owner === undefined
      ? []
      : { id, type, name, owner, ready, wanted: wanted ?? activePods.length };
  });
  return [...workloads, ...others];
}

function layoutComponentBoxes(input: ExploreLayoutInput, geometry: ClusterGeometry): MapSection {
  const { world, texts, panelTexts } = input;
  const section: MapSection = { shapes: [], textLabels: [], wires: [], routes: [] };
  const pendingPods = world.pods.filter(({ node }) => node === '');
  const topLevelWorkloads = listWorkloads(world).filter(({ owner }) => owner === '');
  const featured =
    topLevelWorkloads.find(({ wanted, ready }) => wanted !== ready) ?? topLevelWorkloads[0];
  const details = {
    controllers:
      featured === undefined
        ? panelTexts.scaledToZero
        : panelTexts.replicaCounts(featured.name, featured.wanted, featured.ready),
    scheduler: panelTexts.waiting(pendingPods.length),
  };
  for (const kind of ['kubectl', 'controllers', 'scheduler'] as const) {
    const instance = pickActiveInstance<ClusterViews[typeof kind][number]>(world[kind]);
    if (instance === undefined) continue;
    const route = routeToApiServer(geometry.gate, geometry[kind]);
    for (const { id } of world[kind]) section.routes.push([id, route]);
    if (instance.kind === 'kubectl')
      section.shapes.push(
        layoutProcessBox(instance, geometry.kubectl, ['kubectl'], SMALL_TYPOGRAPHY),
      );
    else {
      const runningDetail = instance.isLeading ? details[instance.kind] : panelTexts.standby;
      const detail = instance.status === 'running' ? runningDetail : panelTexts[instance.status];
      section.shapes.push(
        layoutProcessBox(
          instance,
          geometry[kind],
          [texts[instance.kind], detail],
          SMALL_TYPOGRAPHY,
        ),
      );
    }
    addConnection(section, input, instance, route);
  }
  // Pending pods are drawn under the scheduler as far as they fit, followed by a count of the rest.
  const { x: left, y, width: boxWidth, height } = geometry.scheduler;
  const neededWidth = pendingPods.reduce(
    (sum, pod) => sum + (pod.milliCpu * geometry.scale || ZERO_CPU_POD_WIDTH),
    0,
  );
  const available = pendingPods.length > 1 && neededWidth > boxWidth ? boxWidth - 32 : boxWidth;
  let x = left;
  for (const [i, pod] of pendingPods.entries()) {
    const width = Math.min(available, pod.milliCpu * geometry.scale || ZERO_CPU_POD_WIDTH);
    if (x + width > left + available) {
      section.textLabels.push(
        createDetailLabel({ x: x + 2, y: y + height + 23 }, `+${pendingPods.length - i}`),
      );
      break;
    }
    section.shapes.push(layoutPod(pod, { x, y: y + height + 6, width, height: 26 }));
    x += width;
  }
  return section;
}

/**
 * Adds a wire to the API server, with a gap and a cross if the component is partitioned from it.
 */
function addConnection(
  { shapes, wires }: MapSection,
  input: ExploreLayoutInput,
  { id, name }: { readonly id: string; readonly name: string },
  route: readonly Point[],
): void {
  const [start = { x: 0, y: 0 }, ...rest] = route;
  const cross = layoutPartitionMark(input, name, input.world.servers, {
    ...start,
    x: start.x - STUB_LENGTH / 2,
  });
  shapes.push(...cross);
  if (cross.length === 0) wires.push(layoutWire(input.world, id, route.toReversed()));
  else
    wires.push({
      className: '',
      path: toPolylinePath([{ ...start, x: start.x - STUB_LENGTH }, ...rest]),
    });
}

/**
 * Returns a cross if the component is partitioned from all of `others`, in either direction. The
 * cross selects one of those links.
 */
function layoutPartitionMark(
  { world, panelTexts }: ExploreLayoutInput,
  name: string,
  others: readonly { readonly name: string }[],
  { x, y }: Point,
): MapShape[] {
  const ownPartitions =
    world.network?.cuts.filter(({ from, to }) => from === name || to === name) ?? [];
  const partitions = others.map((other) =>
    ownPartitions.find(({ from, to }) => from === other.name || to === other.name),
  );
  const [partition] = partitions;
  if (partition === undefined || partitions.includes(undefined)) return [];
  return [
    {
      ...{ x: x - 8, y: y - 8, width: 16, height: 16 },
      id: `link/${partition.from}-${partition.to}`,
      className: 'severed',
      label: panelTexts.partitioned(name),
      accentPath: `M${x - 5} ${y - 5}l10 10m0 -10l-10 10`,
      textLabels: [],
    },
  ];
}

function layoutEtcd(input: ExploreLayoutInput, { gate, etcd, isLow }: ClusterGeometry): MapSection {
  const { world, panelTexts, size, texts } = input;
  const leader = findLeader(world.members);
  const members = layoutEtcdMembers(world, etcd).flatMap((item): MapShape[] => {
    const name = item.id.slice('etcd/'.length);
    const above = { x: getCenter(item).x, y: item.y - 10 };
    const leaders = leader === null || item.id === leader.id ? [] : [leader];
    const crosses = [world.servers, leaders].flatMap((to) =>
      layoutPartitionMark(input, name, to, above),
    );
    const markTexts = [createDetailLabel({ ...getCenter(item), y: item.y + 27 }, name)];
    const className = item.id === leader?.id ? `${item.className} leads` : item.className;
    return [{ ...item, className, textLabels: markTexts }, ...crosses.slice(0, 1)];
  });
  // The highest revision known to a running API server; omitted while none is running.
  const revision = Math.max(
    0,
    ...world.servers.map((item) => (item.status === 'running' ? item.revision : 0)),
  );
  const x = etcd.x + etcd.width + 8;
  const state = truncateMiddle(
    panelTexts.etcdStatus(leader?.name ?? '', revision),
    size.width - x,
    SMALL_TYPOGRAPHY.detail,
  );
  const firstRecordPosition = isLow
    ? { x: x + 156, y: etcd.y - 2 }
    : { x: RECORD_GAP + 1, y: etcd.y + etcd.height + 20 };
  const pitch = RECORD_SIZE.width + RECORD_GAP;
  const available = size.width - firstRecordPosition.x;
  const workloads = listWorkloads(world);
  const { length } = workloads;
  const count =
    length * pitch <= available ? length : Math.max(0, Math.floor((available - 28) / pitch));
  const records = workloads
    // When space is short, drop the ReplicaSets that a rollout has scaled to zero first.
    .toSorted((a, b) => (count < length ? Number(a.wanted === 0) - Number(b.wanted === 0) : 0))
    .slice(0, count)
    .map((item, i) => {
      const type = texts.kinds[`${item.type.toLowerCase()}s`] ?? item.type;
      return layoutRecord(
        { ...item, type },
        { ...RECORD_SIZE, ...firstRecordPosition, x: firstRecordPosition.x + i * pitch },
        SMALL_TYPOGRAPHY,
      );
    });
  const markTexts = layoutLabelLines(
    { x, y: getCenter(etcd).y },
    ['etcd', state],
    SMALL_TYPOGRAPHY,
  );
  if (count > 0 && count < length)
    markTexts.push(
      createDetailLabel(
        { x: firstRecordPosition.x + count * pitch + 4, y: firstRecordPosition.y + 25 },
        `+${length - count}`,
      ),
    );
  const route = routeToApiServer(gate, etcd);
  const etcdArea = isLow ? { ...etcd, width: firstRecordPosition.x - RECORD_GAP - etcd.x } : etcd;
  return {
    shapes: [...members, ...records],
    textLabels: markTexts,
    wires: [
      { className: '', path: toPolylinePath(route) },
      ...layoutRecordFrame(records, etcdArea),
    ],
    routes: world.members.map(({ id }) => [id, route]),
  };
}

/** Lays out one row per node, followed by a count of those that do not fit. */
function layoutNodes(
  input: ExploreLayoutInput,
  { nodes: area, gate, cpus, scale, isNarrow }: ClusterGeometry,
): MapSection {
  const { world, panelTexts } = input;
  const section: MapSection = { shapes: [], textLabels: [], wires: [], routes: [] };
  const available = area.height - 24;
  const visibleKubelets = world.kubelets.slice(
    0,
    Math.max(1, Math.floor(available / NODE_ROW_HEIGHT.min)),
  );
  const pitch = Math.min(NODE_ROW_HEIGHT.max, available / visibleKubelets.length);
  for (const [i, kubelet] of visibleKubelets.entries()) {
    const { id, name, status } = kubelet;
    const node = world.nodes.find((candidate) => candidate.name === name);
    const pods = world.pods.filter((pod) => pod.node === name);
    const cpu = cpus.get(name) ?? 0;
    const bar = {
      x: area.x,
      y: area.y + i * pitch + 20,
      width: cpu === 0 ? area.width : STRIPE_WIDTH + cpu * scale,
      height: Math.min(56, pitch - 22),
    };
    const free = pods.reduce((rest, { milliCpu }) => rest - milliCpu, cpu);
    const restriction = node?.isCordoned ? 'cordoned' : node?.isTainted ? 'tainted' : '';
    const nodeState = node?.isReady === true ? restriction : 'notReady';
    const state = status === 'running' ? nodeState : status;
    const statusKey = state === 'notReady' && !node ? 'unregistered' : state;
    const detail = statusKey === '' ? panelTexts.free(free / 1_000) : panelTexts[statusKey];
    const text = truncateMiddle(name, area.width - estimateLabelWidth(detail, 12) - 8, 12);
    const y = bar.y - 6;
    const markTexts: MapLabel[] = [
      { x: bar.x, y, text, size: 12, tone: 'name' },
      createDetailLabel({ x: area.x + area.width, y, anchor: 'end' }, detail),
    ];
    const podShapes = layoutPodsOnNode(bar, pods, scale);
    section.shapes.push(
      {
        ...bar,
        id,
        className: `machine of-kubelet ${state}`,
        accentPath: getStripePath(bar),
        textLabels: markTexts,
      },
      ...podShapes,
    );
    section.textLabels.push(...layoutOverflowNames(bar, podShapes));
    const route = isNarrow ? routeToApiServer(gate, bar) : routeAroundBoxes(gate, bar);
    section.routes.push([id, route]);
    addConnection(section, input, kubelet, route);
  }
  const at = { x: area.x, y: area.y + area.height - 6 };
  const hiddenCount = world.kubelets.length - visibleKubelets.length;
  if (hiddenCount > 0) section.textLabels.push(createDetailLabel(at, panelTexts.more(hiddenCount)));
  else if (world.pods.some(({ milliCpu }) => milliCpu === 0))
    section.textLabels.push(createDetailLabel(at, panelTexts.noCpuRequest));
  else if (world.pods.length > 0) {
    section.wires.push({
      className: '',
      path: `M${at.x + STRIPE_WIDTH} ${at.y}v5h${scale * 1_000}v-5`,
    });
    section.textLabels.push(createDetailLabel({ ...at, x: at.x + STRIPE_WIDTH + 4 }, '1 CPU'));
  }
  return section;
}

/** Routes around the other boxes to the bottom of the API server. */
function routeAroundBoxes(gate: Area, bar: Area): Point[] {
  const [x, { y }, bottom] = [bar.x - STUB_LENGTH, getCenter(bar), gate.y + gate.height - 14];
  return [
    { x: bar.x, y },
    { x, y },
    { x, y: bottom },
    { x: gate.x + gate.width, y: bottom },
  ];
}

/**
 * A pod without a CPU request would have no width. It is drawn rounded, at most this wide, in a
 * separate row.
 */
const ZERO_CPU_POD_WIDTH = 56;

function layoutPodsOnNode(bar: Area, pods: readonly PodView[], scale: number): MapShape[] {
  const rows = [true, false]
    .map((hasRequest) => pods.filter(({ milliCpu }) => milliCpu > 0 === hasRequest))
    .filter(({ length }) => length > 0);
  const pitch = (bar.height - 2) / rows.length;
  return rows.flatMap((row, i) => {
    let x = bar.x + STRIPE_WIDTH;
    return row.map((pod) => {
      const width =
        pod.milliCpu * scale ||
        Math.min(ZERO_CPU_POD_WIDTH, (bar.width - STRIPE_WIDTH) / row.length);
      const height = Math.min(pitch - 2, pod.milliCpu > 0 ? pitch : 26);
      const area = { x, y: bar.y + 1 + (i + 0.5) * pitch - height / 2, width, height };
      x += width;
      return layoutPod(pod, area);
    });
  });
}

/** Names the pods that are too narrow for a label in the node's free space, from left to right. */
function layoutOverflowNames(bar: Area, pods: readonly MapShape[]): MapLabel[] {
  const x = Math.max(...pods.map((pod) => pod.x + pod.width)) + 8;
  const names = pods.flatMap(({ id, textLabels }) =>
    textLabels.length > 0 ? [] : id.replace(/.*\//, ''),
  );
  const available = bar.x + bar.width - x - 4;
  const [text] = [names, names.map((name) => name.replace(/-.*-/, '-…-'))]
    .map((candidate) => candidate.join(', '))
    .filter(
      (candidate) =>
        candidate !== '' && estimateLabelWidth(candidate, SMALL_TYPOGRAPHY.detail) <= available,
    );
  return text === undefined ? [] : [createDetailLabel({ x, y: getCenter(bar).y + 4 }, text)];
}

function layoutPod(pod: PodView, slot: Area): MapShape {
  const gap = Math.min(2, slot.width / 4);
  const area = { ...slot, x: slot.x + gap, width: slot.width - 2 * gap };
  // The suffix distinguishes a pod from its siblings.
  const text = [pod.name, pod.name.replace(/-.*-/, '-…-'), pod.name.replace(/.*-/, '')].find(
    ({ length }) => length * 7.25 + 4 <= area.width && area.height >= 14,
  );
  const at = getCenter(area);
  return {
    ...area,
    id: pod.id,
    className: `pod ${getPodStateClass(pod)}`,
    label: `${pod.name}, ${pod.printedStatus}`,
    radius: pod.milliCpu > 0 ? 3 : area.height / 2,
    textLabels: text ? [{ ...at, y: at.y + 4, text, size: 12, tone: 'output-text' }] : [],
  };
}
