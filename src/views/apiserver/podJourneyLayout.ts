/**
 * Layout of the lesson map that follows one pod. The pod is a record in etcd, next to the objects
 * that led to it, and its container runs on a node. Each layer has a fixed position.
 */

import type { FigureProps } from '../../hooks/viewProps';
import {
  type Area,
  type ClusterMarks,
  getCenter,
  LARGE_TYPOGRAPHY,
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
  toPolylinePath,
  type Wire,
  withSelection,
} from './clusterMarks';
import {
  type ClusterLayoutInput,
  layoutHeldRequests,
  layoutMessages,
  layoutWire,
} from './clusterMessages';

type JourneyInput = ClusterLayoutInput & Pick<FigureProps, 'bounds' | 'show'>;
type JourneyGeometry = ReturnType<typeof computeGeometry>;

export function layoutPodJourney(input: JourneyInput): ClusterMarks {
  const { world, size, show, selection, texts } = input;
  const geometry = computeGeometry(input.bounds);
  const { gate, etcd, type } = geometry;
  const shapes: MapShape[] = [
    layoutApiServer(world, gate, [texts.apiServer], type),
    ...layoutEtcdMembers(world, etcd),
  ];
  const wires: Wire[] = [];
  const markTexts = layoutKubectlOutput(input, geometry);
  const routes = new Map<string, Point[]>();
  const podKubelets = world.kubelets.filter(({ name }) => name === world.pods[0]?.node);
  for (const [layer, instances, lines] of [
    ['kubectl', world.kubectl, ['kubectl']],
    ['controllers', world.controllers, [texts.controllers]],
    ['scheduler', world.scheduler, [texts.scheduler]],
    ['nodes', podKubelets, [podKubelets[0]?.name ?? '', 'kubelet']],
  ] as const) {
    const instance = pickActiveInstance<(typeof instances)[number]>(instances);
    if (instance === undefined || !show.has(layer)) continue;
    const area = geometry[layer];
    shapes.push({ ...layoutProcessBox(instance, area, lines, type), layer });
    if (!show.has('apiserver')) continue;
    const route = routeToApiServer(gate, area);
    for (const { id } of instances) routes.set(id, route);
    const wire = layoutWire(world, instance.id, route);
    wires.push(wire);
    const at = { x: (gate.x + gate.width + area.x) / 2, y: getCenter(area).y + type.detail * 2 };
    if (wire.className !== '')
      markTexts.push({
        ...at,
        anchor: 'middle',
        text: texts.watch,
        size: type.detail,
        tone: 'detail',
      });
  }
  const records = layoutRecords(input, geometry).filter(({ layer = '' }) => show.has(layer));
  if (show.has('etcd')) {
    const route = routeToApiServer(gate, etcd);
    for (const { id } of world.members) routes.set(id, route);
    wires.push({ className: '', path: toPolylinePath(route) }, ...layoutRecordFrame(records, etcd));
    markTexts.push(
      ...layoutLabelLines({ x: etcd.x - 12, y: getCenter(etcd).y, anchor: 'end' }, ['etcd'], type),
    );
  }
  shapes.push(...records, ...layoutContainer(input, geometry));
  const routeMap = { apiServerArea: gate, routes, typography: type };
  const { trails, capsules } = layoutMessages(input, routeMap);
  return {
    ...size,
    shapes: withSelection(shapes, selection).filter(({ layer = '' }) => show.has(layer)),
    textLabels: markTexts,
    wires: [...wires, ...trails],
    // Show only creates, because status updates are constant and the lesson is about new objects.
    capsules: [
      ...layoutHeldRequests(input, routeMap, (label) => label.startsWith('POST')),
      ...capsules,
    ],
  };
}

/** Below this width the text is small, and the records go under etcd instead of beside it. */
const NARROW_WIDTH = 680;

function computeGeometry({ x, y, width, height }: Area) {
  const isSmall = width < NARROW_WIDTH;
  const widthFraction = (share: number) => Math.round(width * share);
  const [topMargin, bottomMargin, gateWidth, etcdWidth] = isSmall
    ? [32, 108, 48, 90]
    : [52, 104, 128, 156];
  const middle = x + (isSmall ? widthFraction(0.34) : Math.min(widthFraction(0.44), width - 452));
  const gate = {
    x: middle - gateWidth / 2,
    y: y + topMargin,
    width: gateWidth,
    height: Math.min(height - topMargin - bottomMargin, isSmall ? 280 : 400),
  };
  const box = {
    width: isSmall ? 148 : Math.max(232, widthFraction(0.25)),
    height: Math.min(isSmall ? 52 : 80, (gate.height - 24) / 3),
  };
  const row = (i: number) => ({
    ...box,
    x: x + width - box.width,
    y: gate.y + (i * (gate.height - box.height)) / 2,
  });
  const etcd = {
    x: middle - etcdWidth / 2,
    y: gate.y + gate.height + (isSmall ? 16 : 36),
    width: etcdWidth,
    height: isSmall ? 28 : 52,
  };
  const left = (isSmall ? x : etcd.x + etcdWidth + 16) + RECORD_GAP;
  const pitch = Math.min(200, (x + width - left) / 3);
  return {
    type: isSmall ? SMALL_TYPOGRAPHY : LARGE_TYPOGRAPHY,
    gate,
    etcd,
    kubectl: { ...row(0.5), x, width: isSmall ? 72 : Math.max(112, widthFraction(0.16)) },
    // From top to bottom in the order in which they act.
    controllers: row(0),
    scheduler: row(1),
    nodes: row(2),
    record: (i: number): Area => ({
      x: left + i * pitch,
      y: etcd.y + (isSmall ? 42 : 0),
      width: pitch - RECORD_GAP,
      height: isSmall ? 42 : 52,
    }),
  };
}

/** A placeholder marks the pod's position before the pod exists. */
function layoutRecords(
  { world, texts }: JourneyInput,
  { record, type }: JourneyGeometry,
): MapShape[] {
  const workloads = ['Deployment', 'ReplicaSet'].flatMap((kind, i) => {
    const match = world.workloads.find((workload) => workload.type === kind);
    if (match === undefined) return [];
    const named = { ...match, type: texts.kinds[`${kind.toLowerCase()}s`] ?? kind };
    return [{ ...layoutRecord(named, record(i), type), layer: 'etcd' }];
  });
  const [pod] = world.pods;
  const lines =
    pod === undefined
      ? { id: '', type: texts.noPodYet, name: '' }
      : { id: pod.id, type: texts.kinds.pods ?? '', name: pod.node || 'Pending' };
  const className = pod === undefined ? 'record vacant' : 'record';
  return [...workloads, { ...layoutRecord(lines, record(2), type), className, layer: 'place' }];
}

/** Shows the container's actual state on the node, whatever etcd says. */
function layoutContainer(
  { world, texts }: JourneyInput,
  { nodes: box, type }: JourneyGeometry,
): MapShape[] {
  const pod = world.kubelets.flatMap(({ pods }) => pods).find(({ id }) => id === world.pods[0]?.id);
  if (pod === undefined) return [];
  const [width, pad] = type === SMALL_TYPOGRAPHY ? [68, 6] : [96, 12];
  const area = {
    x: box.x + box.width - width - pad,
    y: box.y + pad,
    width,
    height: box.height - 2 * pad,
  };
  const className = pod.containers.some(({ isRunning }) => isRunning)
    ? 'pod ready'
    : 'pod starting';
  const markTexts = layoutLabelLines(getCenter(area), [texts.container], {
    ...type,
    name: type.detail,
  });
  return [{ ...area, id: pod.id, layer: 'nodes', className, radius: 4, textLabels: markTexts }];
}

/** Shows kubectl's last output line, or only its last word if the line does not fit. */
function layoutKubectlOutput(
  { world, show }: JourneyInput,
  { kubectl: box, gate, type }: JourneyGeometry,
): MapLabel[] {
  const line = world.kubectl[0]?.commands.at(-1)?.output.at(-1);
  if (line === undefined || !show.has('kubectl')) return [];
  const fits = line.length * type.detail * 0.6 < gate.x - box.x - 8;
  const text = fits ? line : line.slice(line.lastIndexOf(' ') + 1);
  return [{ x: box.x, y: box.y + box.height + 22, text, size: type.detail, tone: 'output-text' }];
}
