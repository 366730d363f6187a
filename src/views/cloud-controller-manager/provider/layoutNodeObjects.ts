/**
 * A lesson figure (the cloud figure's layer `nodeObjects`): each cloud machine above its Node
 * object, and between them the cloud-controller-manager, which copies the machine's zone and ID to
 * the Node.
 */

import { MAP_PART_NAMES } from '../../../scenario/format/panel';
import type {
  CloudItem,
  CloudView,
} from '../../../sim/cluster/inspection/cloud-controller-manager/queries';
import { getColumn } from '../../../viz/arrange';
import { chooseFitting } from '../../../viz/chooseFitting';
import { type Area, area, clamp, getCenter } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark } from '../../../viz/kit/component';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark, createLinkMark } from '../../../viz/kit/link';
import { createPodMark, type PodItem } from '../../../viz/kit/pod';
import { fitMarkText, type Mark } from '../../../viz/marks';
import type { PartialLayout } from '../../../viz/omissions';
import type { SheetInput } from '../../../viz/SheetFigure';
import { splitRow } from '../../../viz/stack';
import { measureText } from '../../../viz/text';
import { listUserPods } from '../../controller-manager/objects/objectRows';
import { describeClusterPods, listWorkloads } from '../../map/clusterPods';
import { findCloudView, itemExists } from '../cloudItems';
import { cloudTexts } from '../cloudTexts';
import { describeProviderProblem } from './clusterSide';
import { layoutLatestCheck, layoutMachineTimeline } from './layoutMachineChecks';
import { describeMachineState, layoutMachine } from './layoutMachines';
import { arrangeMachineRows, layoutNodesTitle } from './machineRows';
import { createNodeObjectMark } from './nodeObject';
import { nodeObjectTexts } from './nodeObjectTexts';
import { createProviderFrame } from './providerFrame';
import { providerTexts } from './providerTexts';

interface Context extends SheetInput {
  readonly view: CloudView;
  readonly pods: ReadonlyMap<string, PodItem>;
  /** Whether to draw the machines' IDs, which do not fit in three columns. */
  readonly showsIds: boolean;
}

interface Column {
  readonly node: CloudItem;
  readonly machine: CloudItem;
  readonly machineBox: Area;
  readonly nodeBox: Area;
}

const TONE = 'cloud-controller-manager';
const MAX_COLUMNS = 3;
const HEIGHTS = { node: 72, field: 20 };
/** The width that a single machine keeps beside its lanes over time. */
const WIDTH_BESIDE_LANES = { wide: 292, narrow: 142 };
const PADDING = 5;
const FAULT = { variant: 'solid', tone: 'fail' } as const;
const MISSING = { variant: 'empty', tone: 'fail' } as const;
const TAINT = { variant: 'solid', tone: 'ink' } as const;
const BLANK = { variant: 'empty' } as const;
const MACHINE_STATES: Partial<Record<CloudItem['state'], 'shutdown' | 'deleted'>> = {
  shutdown: 'shutdown',
  scrapped: 'deleted',
  noMachine: 'deleted',
};
const COPIED = { variant: 'tinted', tone: TONE } as const;

export function layoutNodeObjects(input: SheetInput, bounds: Area): PartialLayout {
  const { instant, show, isNarrow } = input;
  const view = findCloudView(instant.objects);
  const band = view?.bands.find(({ resourceType }) => resourceType === 'machines');
  if (view === undefined || band === undefined) return { marks: [], omissions: {} };
  const timeline = show.has('call') ? view.timeline : null;
  const [besideLanes, lanes] = splitRow(
    bounds,
    [WIDTH_BESIDE_LANES[isNarrow ? 'narrow' : 'wide'], {}, 1],
    { gap: isNarrow ? 8 : 16 },
  );
  const rows = arrangeMachineRows(timeline ? besideLanes : bounds, {
    isNarrow,
    hasCalls: show.has('call'),
    nodeHeight: HEIGHTS.node,
    hasWaitingRow: view.zoneRequests.length > 0,
  });
  const count = timeline ? 1 : clamp(band.pairs.length, 2, MAX_COLUMNS);
  const userPods = listUserPods(instant.objects);
  const pods = describeClusterPods(userPods, listWorkloads(instant.objects));
  const ctx = { ...input, view, pods, showsIds: count < MAX_COLUMNS };
  const columns = band.pairs.slice(0, MAX_COLUMNS).map(([node, machine], i) => ({
    node,
    machine,
    machineBox: getColumn(rows.machines, i, count, 8),
    nodeBox: getColumn(rows.nodes, i, count, 8),
  }));
  const checks = timeline
    ? layoutMachineTimeline(ctx, timeline, { ...lanes, y: 1, height: lanes.height - 2 })
    : columns.flatMap(({ machine, machineBox: { x, width } }) =>
        layoutLatestCheck(ctx, machine.name, { ...rows.calls, x, width }),
      );
  const marks = [
    createProvider(ctx, rows.provider),
    ...layoutNodesTitle(rows.nodesTitle, isNarrow, input.lang),
    ...columns.flatMap((column) => layoutLink(ctx, column)),
    createManager(ctx, rows.manager),
    ...columns.flatMap((column) => [
      ...layoutMachineWithFields(ctx, column),
      ...layoutNode(ctx, column),
    ]),
    ...columns.flatMap((column) => layoutWaitingPod(ctx, column, columns)),
    ...(show.has('call') ? checks : []),
  ];
  const omissions = {
    nodes: band.pairs.slice(MAX_COLUMNS).map(([{ name }]) => name),
    pods: userPods.filter(({ id }) => !marks.some(({ key }) => key === id)).map(({ name }) => name),
  };
  return { marks, omissions };
}

function createProvider({ view, lang }: Context, box: Area): Mark {
  const labels = cloudTexts[lang];
  const hasOutage = view.terms.outage;
  const title = hasOutage ? nodeObjectTexts[lang].providerDown : providerTexts[lang].provider[0];
  const label = hasOutage ? labels.outageExplanation : labels.providerExplanation;
  return createProviderFrame({ title: title ?? '', label, hasOutage }, box);
}

function createManager({ view, lang, show }: Context, box: Area): Mark {
  const [texts, labels] = [nodeObjectTexts[lang], cloudTexts[lang]];
  // An outage is the provider's, and is named on its frame. The manager only feels it.
  const feltOutage = view.hasLeader ? [labels.outageExplanation, texts.callsFail] : [];
  const [problem, ...notices] = view.terms.outage
    ? feltOutage
    : describeProviderProblem(view, show, labels);
  const controllerStatus = view.initializesNodes ? texts.controllerOn : texts.controllerOff;
  const statuses = problem ? notices : [view.hasLeader ? controllerStatus : texts.managerDown];
  const name = chooseFitting([MAP_PART_NAMES[TONE], texts.shortManager], box.width - 16, 'strong');
  const label = problem ?? (view.hasLeader ? labels.manager : labels.noManager);
  const item = { id: `cloud/${view.manager}`, name, label, isCompact: true };
  const mark = createComponentMark({ ...item, tone: TONE }, box);
  const place = {
    x: box.width - 8,
    y: box.height / 2,
    className: problem || !view.initializesNodes ? 'right strong no' : 'right quiet',
  };
  const room = box.width - measureText(name, 13, 'strong') - 22;
  return { ...mark, texts: [...(mark.texts ?? []), ...fitMarkText(statuses, [12], room, place)] };
}

function findNode({ instant }: Context, { node }: Column) {
  const stored = instant.objects.get(node.id);
  return stored?.kind === 'node' ? stored : undefined;
}

function hasProviderId({ view }: Context, { node }: Column): boolean {
  return view.registrations[node.name]?.hasProviderId === true;
}

/** The Node has neither a provider ID nor the `uninitialized` taint, so nothing initializes it. */
function isSkipped(ctx: Context, column: Column): boolean {
  return !hasProviderId(ctx, column) && column.node.state !== 'uninitialized';
}

/** Whether the scheduler has rejected a pod that needs this machine's zone, which is `facts[0]`. */
function hasPodRejectedForZone({ view }: Context, { machine }: Column): boolean {
  return view.zoneRequests.some(({ isRejected, zone }) => isRejected && zone === machine.facts[0]);
}

function explainState({ lang }: Context, { state, name, facts }: CloudItem): string {
  return cloudTexts[lang].states[state](name, ...facts)[0] ?? '';
}

function layoutLink(ctx: Context, column: Column): Mark[] {
  const { node, machineBox, nodeBox } = column;
  if (!itemExists(node)) return [];
  const { x } = getCenter(nodeBox);
  const route = [machineBox.y + machineBox.height, nodeBox.y - 1].map((y) => ({ x, y }));
  return hasProviderId(ctx, column)
    ? [createArrowMark({ id: `copied ${node.name}`, route, tone: TONE, weight: 'strong' })]
    : [createLinkMark({ id: `not copied ${node.name}`, route, state: 'unused' })];
}

/** Returns the area of one row of fields, such as the taint, inside a machine's or Node's box. */
function getField({ x, y, width }: Area, row: number): Area {
  return area(x + PADDING, y + 25 + row * (HEIGHTS.field + 2), width - 2 * PADDING, HEIGHTS.field);
}

function getZoneAndId({ showsIds }: Context, box: Area): Record<'zone' | 'id', Area> {
  const row = getField(box, 1);
  return { zone: showsIds ? getColumn(row, 0, 2, 3) : row, id: getColumn(row, 1, 2, 3) };
}

/** The provider's machine, with its first pod and the two facts that the manager copies. */
function layoutMachineWithFields(ctx: Context, { machine, machineBox: box }: Column): Mark[] {
  const { view, instant, lang } = ctx;
  const texts = nodeObjectTexts[lang];
  const { name, facts } = machine;
  const state = MACHINE_STATES[machine.state] ?? 'running';
  const kubelet = view.registrations[name]?.kubelet ?? 'stopped';
  const isHealthy = state === 'running' && kubelet === 'running';
  const firstPod = listUserPods(instant.objects).find(({ node }) => node === name);
  const pod = isHealthy ? ctx.pods.get(firstPod?.id ?? '') : undefined;
  const wordings = state === 'running' ? texts.kubelet[kubelet] : describeMachineState(state, lang);
  const status = pod ? [] : [{ wordings, isUnhealthy: !isHealthy }];
  const marks = layoutMachine(
    { lang, isDeletable: false },
    {
      machine: { name, state },
      status,
      pods: pod ? [pod] : [],
      apps: [],
      disks: undefined,
      box,
      foot: HEIGHTS.field + 2 * PADDING,
    },
  );
  if (state === 'deleted') return marks;
  const fields = getZoneAndId(ctx, box);
  const zone = { id: `zone of machine ${name}`, text: texts.zone(facts[0] ?? '') };
  const id = { id: `ID of machine ${name}`, text: texts.id, label: texts.idExplanation };
  return [
    ...marks,
    createBoxMark({ ...zone, ...COPIED, label: explainState(ctx, machine) }, fields.zone),
    ...(ctx.showsIds ? [createBoxMark({ ...id, ...COPIED }, fields.id)] : []),
  ];
}

function layoutNode(ctx: Context, column: Column): Mark[] {
  const { node, nodeBox, machineBox } = column;
  const texts = nodeObjectTexts[ctx.lang];
  const item = { id: node.id, label: explainState(ctx, node) };
  const stored = findNode(ctx, column);
  if (stored === undefined) {
    const look =
      node.state === 'deleted'
        ? { ...MISSING, text: texts.deleted }
        : { ...BLANK, text: texts.noNode };
    return [createBoxMark({ ...item, ...look }, nodeBox)];
  }
  const { isReady, zone } = stored;
  const label = isSkipped(ctx, column) ? texts.skippedExplanation : item.label;
  const card = createNodeObjectMark({ ...item, label, name: node.name, isReady }, nodeBox);
  return [
    { ...card, origin: getCenter(machineBox) },
    createTaintField(ctx, column, label),
    createZoneField(ctx, column, zone),
    ...(ctx.showsIds ? [createIdField(ctx, column)] : []),
  ];
}

/** The copied ID animates in from the machine. */
function createIdField(ctx: Context, column: Column): Mark {
  const { node, machineBox, nodeBox } = column;
  const { id: text, noId, idExplanation: label } = nodeObjectTexts[ctx.lang];
  const box = getZoneAndId(ctx, nodeBox).id;
  if (hasProviderId(ctx, column))
    return {
      ...createBoxMark({ ...COPIED, id: `ID of ${node.name}`, text, label }, box),
      origin: getCenter(getZoneAndId(ctx, machineBox).id),
    };
  const appearance = isSkipped(ctx, column) ? MISSING : BLANK;
  return createBoxMark({ ...appearance, id: `no ID of ${node.name}`, text: noId, label }, box);
}

function createTaintField(ctx: Context, column: Column, label: string): Mark {
  const { name, state } = column.node;
  const texts = nodeObjectTexts[ctx.lang];
  const box = getField(column.nodeBox, 0);
  const appearance =
    state === 'uninitialized'
      ? { ...TAINT, text: chooseFitting(texts.taint(state), box.width - 12) }
      : isSkipped(ctx, column) && ctx.view.initializesNodes
        ? { ...FAULT, text: chooseFitting(texts.skipped, box.width - 12) }
        : describeOtherTaint(ctx, column, box);
  return createBoxMark({ ...appearance, id: `${appearance.text} on ${name}`, label }, box);
}

function describeOtherTaint(ctx: Context, column: Column, box: Area) {
  const keys = findNode(ctx, column)?.taints?.map((taint) => taint.replaceAll(/.*\/|:.*/g, ''));
  // The manager's own taint comes after those of the node lifecycle controller.
  const key = keys?.includes('shutdown') ? 'shutdown' : keys?.[0];
  const texts = nodeObjectTexts[ctx.lang];
  if (key !== undefined) return { ...TAINT, text: chooseFitting(texts.taint(key), box.width - 12) };
  return { ...BLANK, text: hasProviderId(ctx, column) ? texts.initialized : texts.noTaint };
}

/**
 * Draws the Node's zone label. A copied zone animates in from the machine; a zone that was set
 * manually appears in place.
 */
function createZoneField(ctx: Context, column: Column, zone: string): Mark {
  const { node, machineBox, nodeBox } = column;
  const texts = nodeObjectTexts[ctx.lang];
  const item = { id: `zone ${zone} of ${node.name}`, label: texts.zoneExplanation };
  const box = getZoneAndId(ctx, nodeBox).zone;
  if (zone !== '' && !hasProviderId(ctx, column))
    return createBoxMark({ ...item, text: texts.zone(zone), variant: 'plain', tone: 'ink' }, box);
  if (zone !== '')
    return {
      ...createBoxMark({ ...item, text: texts.zone(zone), ...COPIED }, box),
      origin: getCenter(getZoneAndId(ctx, machineBox).zone),
    };
  const appearance = hasPodRejectedForZone(ctx, column) ? MISSING : BLANK;
  return createBoxMark({ ...item, ...appearance, text: texts.noZone }, box);
}

/** Draws a Pending pod under the first Node whose machine is in the zone that it needs. */
function layoutWaitingPod(ctx: Context, column: Column, columns: readonly Column[]): Mark[] {
  const { nodeBox } = column;
  const request = ctx.view.zoneRequests.find(
    ({ pod, zone }) =>
      ctx.pods.get(pod)?.state === 'pending' &&
      columns.find((it) => it.machine.facts[0] === zone) === column,
  );
  const waiting = ctx.pods.get(request?.pod ?? '');
  if (request === undefined || waiting === undefined) return [];
  const texts = nodeObjectTexts[ctx.lang];
  const pod = createPodMark(waiting, { x: nodeBox.x, y: nodeBox.y + nodeBox.height + PADDING });
  const need = {
    id: `need of ${pod.key}`,
    text: texts.needs(request.zone),
    label: texts.needsExplanation(request.zone),
    style: request.isRejected ? 'strong no' : '',
  };
  const at = ctx.isNarrow
    ? { x: pod.x, y: pod.y + pod.height + 11 }
    : { x: pod.x + pod.width + 4, y: getCenter(pod).y };
  return [pod, createLabelMark(need, at)];
}
