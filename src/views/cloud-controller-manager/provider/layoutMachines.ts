/** Lays out the machines in the cloud provider's picture, with their pods, disks and routes. */

import type { Lang } from '../../../i18n/text';
import type {
  CloudMachine,
  ProviderView,
} from '../../../sim/control-plane/cloud-controller-manager/types';
import { getColumn } from '../../../viz/arrange';
import { chooseFitting } from '../../../viz/chooseFitting';
import { memoizeByValue } from '../../../viz/equality';
import { type Area, area, clamp, getCenter, insetArea, type Point } from '../../../viz/geometry';
import { createRoundHandle } from '../../../viz/kit/handle';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createNodeMark } from '../../../viz/kit/node';
import { measurePod, type PodItem } from '../../../viz/kit/pod';
import type { TagItem } from '../../../viz/kit/tag';
import { createTagMark } from '../../../viz/kit/tag';
import { type Mark, markText } from '../../../viz/marks';
import { keepHighest } from '../../../viz/omissions';
import { placeRow, splitStack } from '../../../viz/stack';
import { measureText, truncateText } from '../../../viz/text';
import { findManager } from '../../controller-manager/objects/layoutController';
import { listUserPods } from '../../controller-manager/objects/objectRows';
import { describeClusterPods, listWorkloads } from '../../map/clusterPods';
import { layoutPods, listAppNames, POD_GAP } from '../../map/layoutPods';
import { type Disk, describeAttachedDisks } from './layoutDisks';
import type { ProviderInput } from './providerInput';
import { providerTexts } from './providerTexts';

interface MachineContent {
  readonly machine: Pick<CloudMachine, 'name' | 'state'>;
  /** The lines under its name, each from the longest wording to the shortest. */
  readonly status: readonly {
    readonly wordings: readonly string[];
    readonly isUnhealthy: boolean;
  }[];
  readonly pods: readonly PodItem[];
  /** Those of the whole cluster. */
  readonly apps: readonly string[];
  readonly disks: TagItem | undefined;
  readonly box: Area;
  /** The height at the bottom that stays free of pods, for what a figure adds there. */
  readonly foot?: number;
}

export type Machines = readonly MachineContent[];

const TONE = 'cloud-controller-manager';
const MIN_MACHINE_PITCH = 56;
const MIN_WIDTH_FOR_DELETE = 72;
const MIN_WIDTH_FOR_NAMES = 76;
const HEIGHTS = { name: 22, status: 14, pod: 22, disks: 22, foot: 7 };
/**
 * The minimum holds a status and a pod, or two pods, so that most changes do not resize the
 * machine.
 */
const MACHINE_HEIGHT = { min: 68, max: 130 };
const PADDING = 4;
const ROUTE_LABEL_HEIGHT = 18;

/** The machines that fit side by side, each with a column of `bounds`. */
export function listMachines(
  input: ProviderInput,
  provider: ProviderView,
  disks: readonly Disk[],
  bounds: Area,
): Machines {
  const userPods = listUserPods(input.objects);
  const items = describeClusterPods(userPods, listWorkloads(input.objects));
  const apps = listAppNames([...items.values()]);
  return chooseMachines(provider.machines, bounds.width).map((machine, i, shown) => {
    const box = getColumn(bounds, i, shown.length, 5);
    const machinePods =
      machine.state === 'running' ? userPods.filter(({ node }) => node === machine.name) : [];
    return {
      machine,
      box,
      status: describeStatus(input, machine),
      pods: machinePods.flatMap(({ id }) => items.get(id) ?? []),
      apps,
      disks: describeAttachedDisks(disks, machine.name, box.width - 6, input.lang),
    };
  });
}

/**
 * If not all machines fit, those that are not running have priority. A deleted machine keeps its
 * column.
 */
function chooseMachines(machines: readonly CloudMachine[], width: number): CloudMachine[] {
  const capacity = Math.floor((width + 5) / MIN_MACHINE_PITCH);
  return keepHighest(machines, capacity, ({ state }) => Number(state !== 'running'));
}

/** A running machine has no words under its name. */
export function describeMachineState(state: CloudMachine['state'], lang: Lang): string[] {
  const { deleted, stopped } = providerTexts[lang];
  return state === 'running' ? [] : [state === 'deleted' ? deleted : stopped];
}

function describeStatus(
  { objects, lang, clusterSide, lesson }: ProviderInput,
  { name, state }: CloudMachine,
): MachineContent['status'] {
  const texts = providerTexts[lang];
  const node = objects.get(`node/${name}`);
  const taints = node?.kind === 'node' ? node.taints.join() : '';
  const taintWordings = taints.includes('/uninitialized')
    ? texts.uninitialized
    : taints.includes('/unschedulable')
      ? texts.cordoned
      : [];
  const machineStatus = describeMachineState(state, lang);
  const nodeStatus = clusterSide?.describeNode(name) ?? {
    wordings: machineStatus.length > 0 ? [] : taintWordings,
    isUnhealthy: true,
  };
  const isExcluded = lesson && node?.kind === 'node' && node.isExcluded;
  const exclusion = { wordings: isExcluded ? texts.excluded : [], isUnhealthy: true };
  return [{ wordings: machineStatus, isUnhealthy: true }, nodeStatus, exclusion].filter(
    ({ wordings }) => wordings.length > 0,
  );
}

/**
 * The machine that the cloud node controller's arrow points at: the one that the current caption is
 * about, or else one whose Node is not initialized yet, or one that no longer runs.
 */
export function findTargetMachine(
  { objects, acting, subjects = [] }: ProviderInput,
  machines: Machines,
): Area | undefined {
  const mentioned = machines.find(({ machine }) => subjects.includes(`node/${machine.name}`));
  if (mentioned && acting === 'cloudNode') return mentioned.box;
  const initializer = findManager('cloudNode', objects)?.controllers.find(
    ({ name }) => name === 'cloud-node-controller',
  );
  const isNew = ({ machine }: MachineContent) => {
    if (acting === 'cloudNode' && initializer?.workers.some(({ key }) => key === machine.name))
      return true;
    const node = objects.get(`node/${machine.name}`);
    return node?.kind === 'node' && node.taints.join().includes('/uninitialized');
  };
  const isLost = ({ machine }: MachineContent) =>
    machine.state !== 'running' && objects.get(`node/${machine.name}`) !== undefined;
  return (machines.find(isNew) ?? machines.find(isLost))?.box;
}

/** The height at which the fullest machine shows its pods by name. */
export function measureMachines(machines: Machines): number {
  const heights = machines.map(({ status, pods, apps, disks, box }) => {
    const widest = Math.max(0, ...pods.map((pod) => measurePod(pod, { size: 'small' }).width));
    const columns = Math.floor((box.width - 2 * PADDING + POD_GAP) / (widest + POD_GAP));
    const shortenedRows =
      apps.length > 1 && box.width >= MIN_WIDTH_FOR_NAMES ? pods.length : Math.min(2, pods.length);
    const rows = columns > 0 ? Math.ceil(pods.length / columns) : shortenedRows;
    const content =
      status.length * HEIGHTS.status + rows * HEIGHTS.pod + (disks ? HEIGHTS.disks : 0);
    return HEIGHTS.name + content + 2;
  });
  return clamp(Math.max(...heights), MACHINE_HEIGHT.min, MACHINE_HEIGHT.max);
}

export const layoutMachine = memoizeByValue(createMachineMarks);

function createMachineMarks(
  { lang, isDeletable }: { readonly lang: Lang; readonly isDeletable: boolean },
  { machine: { name, state }, status, pods, apps, disks, box, foot }: MachineContent,
): Mark[] {
  const texts = providerTexts[lang];
  const label = `${texts.machine(name)}. ${texts.machineStates[state]}`;
  const shape = createNodeMark(
    {
      id: `kubelet/${name}`,
      name,
      label,
      isNotReady: state === 'shutdown',
      isOutline: state === 'deleted',
    },
    box,
  );
  const nameWidth = measureText(name, 12, 'strong');
  const canDelete =
    state !== 'deleted' &&
    isDeletable &&
    box.width >= Math.max(MIN_WIDTH_FOR_DELETE, nameWidth + 26);
  const title = canDelete
    ? markText(name, 7, 12, 12, 'strong')
    : markText(truncateText(name, 12, box.width, 'strong'), box.width / 2, 12, 12, 'strong middle');
  const lines = status.map(({ wordings, isUnhealthy }, i) => {
    const y = HEIGHTS.name + (i + 0.5) * HEIGHTS.status - 1;
    const style = isUnhealthy ? 'middle no' : 'middle quiet';
    return markText(chooseFitting(wordings, box.width - 4), box.width / 2, y, 12, style);
  });
  const [, inside] = splitStack(insetArea(box, PADDING, 0), [
    HEIGHTS.name + status.length * HEIGHTS.status,
    {},
    foot ?? HEIGHTS.foot,
  ]);
  const tag =
    disks && createTagMark(disks, { x: inside.x, y: box.y + box.height - HEIGHTS.disks - 1 });
  const podArea = tag ? leaveRoomForTag(inside, tag) : inside;
  const podMarks =
    podArea.height >= 5
      ? layoutPods(pods, podArea, { prefersNames: box.width >= MIN_WIDTH_FOR_NAMES, apps })
      : [];
  const action = { do: 'machine', target: name, to: 'delete' };
  const handle = { id: `destroy/${name}`, label: `${texts.deleteMachine}: ${name}`, action };
  const corner = { x: box.x + box.width - 11, y: box.y + 12 };
  return [
    { ...shape, texts: [title, ...lines] },
    ...placeRow({ ...podArea, height: podArea.height + 3 }, [podMarks], { justify: 'center' }),
    ...(tag ? [tag] : []),
    ...(canDelete ? [createRoundHandle('delete', handle, corner)] : []),
  ];
}

/**
 * Returns the area for the pods: above the disks' tag, or beside it if the machine's box is too
 * short.
 */
function leaveRoomForTag(inside: Area, tag: Area): Area {
  const above = { ...inside, height: inside.height - tag.height - 2 };
  if (above.height >= 8) return above;
  return area(
    tag.x + tag.width + 3,
    tag.y,
    Math.max(0, inside.width - tag.width - 3),
    tag.height - 4,
  );
}

export function getNetworkY(routes: Area): number {
  return routes.y + routes.height - ROUTE_LABEL_HEIGHT;
}

/** A line under the machines stands for the provider's network. A route joins a machine to it. */
export function layoutRoutes(
  { lang, lesson }: ProviderInput,
  { routes }: ProviderView,
  machines: Machines,
  row: Area,
): Mark[] {
  const texts = providerTexts[lang];
  const junctions: Point[] = [];
  const marks = machines.flatMap(({ machine: { name }, box }) => {
    const route = routes.find(({ targetNode }) => targetNode === name);
    const top = { x: getCenter(box).x, y: box.y + box.height };
    const end = { ...top, y: getNetworkY(row) };
    if (route) junctions.push(end);
    const wordings = route ? texts.route(route.destinationCIDR) : texts.noRoute;
    const withTarget = route && lesson ? [`${route.destinationCIDR} → ${name}`] : [];
    const item = {
      id: `route/${name}`,
      text: chooseFitting([...withTarget, ...wordings], box.width),
      label: `${texts.routeName(name)}: ${wordings[0]}`,
    };
    return [
      createLinkMark({
        id: `to route ${name}`,
        route: [top, end],
        ...(route ? { tone: TONE } : { state: 'unused' }),
      }),
      createLabelMark(
        { ...item, style: `middle ${route ? 'quiet' : 'no'}` },
        { ...end, y: end.y + ROUTE_LABEL_HEIGHT / 2 + 1 },
      ),
    ];
  });
  return junctions.length > 1
    ? [createLinkMark({ id: 'network', route: junctions, tone: TONE }), ...marks]
    : marks;
}
