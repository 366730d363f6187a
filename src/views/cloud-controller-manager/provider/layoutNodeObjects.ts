/**
 * A lesson figure (the cloud figure's layer `nodeObjects`): each cloud machine above its Node
 * object, and between them the cloud-controller-manager, which copies the machine's zone and ID to
 * the Node.
 */

import type {
  CloudItem,
  CloudView,
  ResourceBand,
} from '../../../sim/cluster/inspection/cloud-controller-manager/queries';
import { getColumn } from '../../../viz/arrange';
import { chooseFitting } from '../../../viz/chooseFitting';
import { type Area, area, clamp, getCenter } from '../../../viz/geometry';
import { createBoxMark } from '../../../viz/kit/box';
import { createComponentMark } from '../../../viz/kit/component';
import { describePods } from '../../../viz/kit/describePods';
import { createLabelMark } from '../../../viz/kit/label';
import { createArrowMark, createLinkMark } from '../../../viz/kit/link';
import { createMessageMark, measureMessage } from '../../../viz/kit/message';
import { createNodeMark } from '../../../viz/kit/node';
import { createPodMark } from '../../../viz/kit/pod';
import { type Mark, markText } from '../../../viz/marks';
import type { PartialLayout } from '../../../viz/omissions';
import type { SheetInput } from '../../../viz/SheetFigure';
import { placeRow, placeStack, splitStack } from '../../../viz/stack';
import { truncateText } from '../../../viz/text';
import { listUserPods } from '../../controller-manager/objects/objectRows';
import { findCall } from '../cloudCalls';
import { findCloudView, itemExists } from '../cloudItems';
import { cloudTexts } from '../cloudTexts';
import { describeProviderProblem } from './clusterSide';
import { createNodeObjectMark } from './nodeObject';
import { nodeObjectTexts } from './nodeObjectTexts';

interface Context extends SheetInput {
  readonly view: CloudView;
  /** The cloud-controller-manager's box, which spans the picture. */
  readonly managerBox: Area;
  /** Whether to draw the kubelets and the machines' IDs, which fit only with two columns. */
  readonly isDetailed: boolean;
  /**
   * The scheduler has placed or rejected every pod that needs a zone. From then on, a missing Node
   * or provider ID is drawn as a fault.
   */
  readonly isSchedulingDone: boolean;
}

interface Column {
  readonly node: CloudItem;
  readonly machine: CloudItem;
  readonly machineBox: Area;
  readonly nodeBox: Area;
}

const TONE = 'cloud-controller-manager';
const MAX_COLUMNS = 3;
const TITLE = { width: 126, height: 20 };
const HEIGHTS = { managerBox: 24, field: 20, pod: 24 };
const PADDING = 5;
const FAULT = { variant: 'solid', tone: 'fail' } as const;
const MISSING = { variant: 'empty', tone: 'fail' } as const;
const TAINT = { variant: 'solid', tone: 'ink' } as const;
const BLANK = { variant: 'empty' } as const;

export function layoutNodeObjects(input: SheetInput, bounds: Area): PartialLayout {
  const view = findCloudView(input.instant.objects);
  const band = view?.bands.find(({ resourceType }) => resourceType === 'machines');
  if (view === undefined || band === undefined) return { marks: [], omissions: {} };
  const rows = arrangeRows(input, bounds, view.zoneRequests.length > 0);
  const count = clamp(band.pairs.length, 2, MAX_COLUMNS);
  const placed = listUserPods(input.instant.objects).filter(({ node }) => node !== '');
  const isSchedulingDone = view.zoneRequests.every(
    ({ pod, isRejected }) => isRejected || placed.some(({ id }) => id === pod),
  );
  const ctx = {
    ...input,
    view,
    managerBox: rows.managerBox,
    isDetailed: count === 2,
    isSchedulingDone,
  };
  const texts = nodeObjectTexts[input.lang];
  const columns = band.pairs.slice(0, MAX_COLUMNS).map(([node, machine], i) => ({
    node,
    machine,
    machineBox: getColumn(rows.machines, i, count, 8),
    nodeBox: getColumn(rows.nodes, i, count, 8),
  }));
  const marks = [
    ...layoutProviderTitle(ctx, rows.upperTitle),
    ...layoutTitle(ctx, texts.nodes, texts.nodesExplanation, rows.lowerTitle),
    ...columns.flatMap((column) => layoutLink(ctx, column)),
    createManager(ctx),
    ...columns.flatMap((column) => [...layoutMachine(ctx, column), ...layoutNode(ctx, column)]),
    ...(ctx.isDetailed ? columns : []).flatMap((column) => [
      ...layoutKubelet(ctx, column),
      ...layoutIds(ctx, column),
    ]),
    ...columns.flatMap((column) => layoutPod(ctx, column, columns)),
    ...(input.show.has('call') ? columns : []).flatMap((column) =>
      findNode(ctx, column)?.isReady
        ? layoutSkippedCheck(ctx, column)
        : layoutMachineCheck(ctx, band, column),
    ),
  ];
  const omissions = {
    nodes: band.pairs.slice(MAX_COLUMNS).map(([{ name }]) => name),
    pods: listUserPods(input.instant.objects)
      .filter(({ id }) => !marks.some(({ key }) => key === id))
      .map(({ name }) => name),
  };
  return { marks, omissions };
}

/**
 * Splits the picture into rows. The titles are at the left, or on a phone above the machines and
 * below the Nodes.
 */
function arrangeRows({ isNarrow }: SheetInput, bounds: Area, hasWaitingRow: boolean) {
  const left = isNarrow ? 1 : TITLE.width;
  const [above, machines, between, nodes, below] = splitStack(
    area(left, 1, bounds.width - left - 1, bounds.height - 2),
    isNarrow
      ? [TITLE.height, 78, {}, 72, hasWaitingRow ? 50 : 26]
      : [0, hasWaitingRow ? 54 : 70, {}, 72, hasWaitingRow ? 30 : 0],
  );
  // Without waiting pods, lower the manager's bar to leave room for its calls to the machines.
  const barY = between.y + (between.height - HEIGHTS.managerBox) * (hasWaitingRow ? 0.4 : 0.72);
  const getTitleColumn = (row: Area) => ({ ...row, x: 1, width: TITLE.width });
  return {
    machines,
    nodes,
    managerBox: area(1, barY, bounds.width - 2, HEIGHTS.managerBox),
    upperTitle: isNarrow ? above : getTitleColumn(machines),
    lowerTitle: isNarrow ? below : getTitleColumn(nodes),
  };
}

function layoutProviderTitle(ctx: Context, box: Area): Mark[] {
  const [{ machines, providerDown }, labels] = [nodeObjectTexts[ctx.lang], cloudTexts[ctx.lang]];
  if (!ctx.view.terms.outage) return layoutTitle(ctx, machines, labels.providerExplanation, box);
  const lines = [...machines.slice(0, 1), providerDown];
  return layoutTitle(ctx, lines, labels.outageExplanation, box, 'strong no');
}

function layoutTitle(
  ctx: Context,
  lines: readonly string[],
  label: string,
  box: Area,
  remarkStyle = 'quiet',
): Mark[] {
  const marks = lines.map((text, i) =>
    createLabelMark({ id: text, text, label, style: i ? remarkStyle : 'strong' }, box, i ? 12 : 14),
  );
  return ctx.isNarrow && box.height < 2 * TITLE.height
    ? placeRow(box, marks, { gap: 6 })
    : placeStack(box, marks, { align: 'start', justify: 'center' });
}

/** Like a missing ID, a stopped manager is drawn as a fault only once the scheduler has decided. */
function createManager({ view, lang, managerBox, show, isSchedulingDone }: Context): Mark {
  const [texts, labels] = [nodeObjectTexts[lang], cloudTexts[lang]];
  // An outage is the provider's, and is named beside its machines. The manager only feels it.
  const feltOutage = view.hasLeader ? [labels.outageExplanation, texts.callsFail] : [];
  const [problem, ...notices] = view.terms.outage
    ? feltOutage
    : describeProviderProblem(view, show, labels);
  const controllerStatus = view.initializesNodes ? texts.controllerOn : texts.controllerOff;
  const isUnchecked = !view.hasLeader && !isSchedulingDone;
  const downStatus = isUnchecked ? texts.managerUnchecked : texts.managerDown;
  const normalStatus = view.hasLeader ? controllerStatus : downStatus;
  const mark = createComponentMark(
    {
      id: `cloud/${view.manager}`,
      name: 'cloud-controller-manager',
      label: problem ?? (view.hasLeader || isUnchecked ? labels.manager : labels.noManager),
      tone: TONE,
      isCompact: true,
    },
    managerBox,
  );
  const text = problem ? chooseFitting(notices, managerBox.width / 2 - 20) : normalStatus;
  const isFault = problem || !(view.initializesNodes || isUnchecked);
  const style = isFault ? 'right strong no' : 'right quiet';
  const status = markText(text, managerBox.width - 8, managerBox.height / 2, 12, style);
  return { ...mark, texts: [...(mark.texts ?? []), status] };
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
  return (
    ctx.isSchedulingDone && !hasProviderId(ctx, column) && column.node.state !== 'uninitialized'
  );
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

function splitZoneAndId({ isDetailed }: Context, row: Area): Record<'zone' | 'id', Area> {
  return { zone: isDetailed ? getColumn(row, 0, 2, 3) : row, id: getColumn(row, 1, 2, 3) };
}

function arrangeMachineFields(ctx: Context, box: Area): Record<'zone' | 'id', Area> {
  const width = ctx.isDetailed ? 156 : 70;
  const corner = area(box.x + box.width - width - PADDING, box.y + 4, width, HEIGHTS.field);
  return splitZoneAndId(ctx, ctx.isNarrow ? getField(box, 0) : corner);
}

/** Returns the kubelet's box, which widens over the pod's place when it shows a remark. */
function getKubeletBox({ x, y, width, height }: Area, hasRemark = false): Area {
  const boxWidth = hasRemark ? width - 2 * PADDING : 76;
  return area(
    x + width - boxWidth - PADDING,
    y + height - HEIGHTS.pod - 1,
    boxWidth,
    HEIGHTS.field,
  );
}

/** Why the kubelet has not created a new Node, longest wording first. */
function listKubeletRemarks(ctx: Context, column: Column): readonly string[] {
  const texts = nodeObjectTexts[ctx.lang];
  const state = ctx.view.registrations[column.machine.name]?.kubelet;
  if (state === 'reusedNode' && isSkipped(ctx, column)) return [texts.reusedNode];
  const isNodeNeeded = findNode(ctx, column) === undefined && hasPodRejectedForZone(ctx, column);
  return state === 'running' && isNodeNeeded ? texts.notRestarted : [];
}

function layoutKubelet(ctx: Context, column: Column): Mark[] {
  const { machine, machineBox } = column;
  if (!itemExists(machine)) return [];
  const texts = nodeObjectTexts[ctx.lang];
  const state = ctx.view.registrations[machine.name]?.kubelet;
  const hasPod = listUserPods(ctx.instant.objects).some(({ node }) => node === machine.name);
  const item = { id: `kubelet of ${machine.name}`, label: texts.kubeletExplanation };
  const remarks = hasPod ? [] : listKubeletRemarks(ctx, column);
  const box = getKubeletBox(machineBox, remarks.length > 0);
  if (remarks.length > 0) {
    const text = chooseFitting(remarks, box.width - 12);
    return [createBoxMark({ ...item, ...FAULT, text }, box)];
  }
  if (state === 'stopped') return [createBoxMark({ ...item, ...BLANK, text: texts.stopped }, box)];
  if (state === 'cutOff')
    return [
      createBoxMark(
        { ...item, ...MISSING, text: texts.cutOff, label: texts.cutOffExplanation },
        box,
      ),
    ];
  return [createBoxMark({ ...item, text: 'kubelet', variant: 'plain', tone: 'ink' }, box)];
}

/** Draws the provider ID on the machine and on its Node. The copy animates in from the machine. */
function layoutIds(ctx: Context, column: Column): Mark[] {
  const { node, machine, machineBox, nodeBox } = column;
  const { id: text, noId, idExplanation: label } = nodeObjectTexts[ctx.lang];
  const item = { text, label, variant: 'tinted', tone: TONE } as const;
  const source = arrangeMachineFields(ctx, machineBox).id;
  const originals =
    machine.state === 'scrapped'
      ? []
      : [createBoxMark({ ...item, id: `ID of machine ${node.name}` }, source)];
  if (!itemExists(node)) return originals;
  const box = splitZoneAndId(ctx, getField(nodeBox, 1)).id;
  const appearance = isSkipped(ctx, column) ? MISSING : BLANK;
  const copy = hasProviderId(ctx, column)
    ? { ...createBoxMark({ ...item, id: `ID of ${node.name}` }, box), origin: getCenter(source) }
    : createBoxMark({ ...appearance, id: `no ID of ${node.name}`, text: noId, label }, box);
  return [...originals, copy];
}

function layoutMachine(ctx: Context, { machine, machineBox }: Column): Mark[] {
  const { name, state, facts } = machine;
  const label = explainState(ctx, machine);
  const item = { id: `kubelet/${name}`, layer: 'machines', name, label };
  const texts = nodeObjectTexts[ctx.lang];
  if (state === 'scrapped')
    return [createBoxMark({ ...item, ...MISSING, text: texts.machineDeleted }, machineBox, 14)];
  const text = texts.zone(facts[0] ?? '');
  return [
    createNodeMark(
      { ...item, isNotReady: state === 'shutdown', isOutline: !itemExists(machine) },
      machineBox,
    ),
    createBoxMark(
      { id: `zone of machine ${name}`, label, text, variant: 'tinted', tone: TONE },
      arrangeMachineFields(ctx, machineBox).zone,
    ),
  ];
}

function layoutNode(ctx: Context, column: Column): Mark[] {
  const { node, nodeBox } = column;
  const texts = nodeObjectTexts[ctx.lang];
  const item = { id: node.id, label: explainState(ctx, node) };
  const stored = findNode(ctx, column);
  if (stored === undefined) {
    const text = node.state === 'deleted' ? texts.deleted : texts.noNode;
    const tone = ctx.isSchedulingDone ? 'fail' : 'muted';
    return [createBoxMark({ ...item, ...BLANK, text, tone }, nodeBox, 14)];
  }
  const { isReady, zone } = stored;
  const label = isSkipped(ctx, column) ? texts.skippedExplanation : item.label;
  const card = createNodeObjectMark({ ...item, label, name: node.name, isReady }, nodeBox);
  return [
    { ...card, origin: getCenter(getKubeletBox(column.machineBox)) },
    createTaintField(ctx, column, label),
    createZoneField(ctx, column, zone),
  ];
}

function createTaintField(ctx: Context, column: Column, label: string): Mark {
  const { name, state } = column.node;
  const texts = nodeObjectTexts[ctx.lang];
  const box = getField(column.nodeBox, 0);
  const appearance =
    state === 'uninitialized'
      ? { ...TAINT, text: chooseFitting(texts.taint(state), box.width - 12) }
      : isSkipped(ctx, column) && ctx.view.initializesNodes
        ? ({
            text: chooseFitting(texts.skipped, box.width - 12),
            variant: 'solid',
            tone: 'fail',
          } as const)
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
  const box = splitZoneAndId(ctx, getField(nodeBox, 1)).zone;
  if (zone !== '' && !hasProviderId(ctx, column))
    return createBoxMark({ ...item, text: texts.zone(zone), variant: 'plain', tone: 'ink' }, box);
  if (zone !== '')
    return {
      ...createBoxMark({ ...item, text: texts.zone(zone), variant: 'tinted', tone: TONE }, box),
      origin: getCenter(arrangeMachineFields(ctx, machineBox).zone),
    };
  const appearance = hasPodRejectedForZone(ctx, column) ? MISSING : BLANK;
  return createBoxMark({ ...item, ...appearance, text: texts.noZone }, box);
}

/**
 * Draws a scheduled pod inside its machine, or a Pending pod under the first Node whose machine is
 * in the required zone.
 */
function layoutPod(ctx: Context, column: Column, columns: readonly Column[]): Mark[] {
  const { machine, machineBox, nodeBox } = column;
  const pods = listUserPods(ctx.instant.objects);
  const items = describePods(pods);
  const placed = items.get(pods.find(({ node }) => node === machine.name)?.id ?? '');
  const inside = {
    x: machineBox.x + PADDING,
    y: machineBox.y + machineBox.height - HEIGHTS.pod - 3,
  };
  if (placed) return [createPodMark(placed, inside)];
  const request = ctx.view.zoneRequests.find(
    ({ pod, zone }) =>
      items.get(pod)?.state === 'pending' &&
      columns.find((it) => it.machine.facts[0] === zone) === column,
  );
  const waiting = items.get(request?.pod ?? '');
  if (request === undefined || waiting === undefined) return [];
  const texts = nodeObjectTexts[ctx.lang];
  const pod = createPodMark(waiting, { x: inside.x, y: nodeBox.y + nodeBox.height + 5 });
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

/** Says why the manager does not ask about a machine whose kubelet has gone silent. */
function layoutSkippedCheck(ctx: Context, { machine, machineBox }: Column): Mark[] {
  const state = ctx.view.registrations[machine.name]?.kubelet;
  if (state !== 'stopped' && state !== 'cutOff') return [];
  const text = nodeObjectTexts[ctx.lang].notAsked;
  const label = cloudTexts[ctx.lang].calls.InstanceExists;
  const top = machineBox.y + machineBox.height;
  const box = {
    ...machineBox,
    y: (top + ctx.managerBox.y - HEIGHTS.field) / 2,
    height: HEIGHTS.field,
  };
  return [
    createBoxMark(
      { id: `no check of ${machine.name}`, text, label, variant: 'plain', tone: TONE },
      box,
    ),
  ];
}

/** Draws the manager's latest question about a machine, and then the provider's response. */
function layoutMachineCheck(
  ctx: Context,
  band: ResourceBand,
  { machine, machineBox: box }: Column,
): Mark[] {
  const { instant, lang, managerBox } = ctx;
  const labels = cloudTexts[lang];
  const inFlightMessages = [...instant.objects.values()].filter((item) => item.kind === 'flight');
  const state = findCall({ ...ctx, at: instant.at, inFlightMessages, labels }, band);
  if (state?.subject !== machine.name || state.call === 'InstanceMetadata') return [];
  const { call, result, isFailure, requestProgress, responseProgress } = state;
  const texts = nodeObjectTexts[lang];
  const question = call === 'InstanceExists' ? texts.exists : texts.isOff;
  const isMissing = call === 'InstanceExists' && result === 'false';
  const isAnswer = responseProgress > 0;
  const answer = labels.resultDescriptions[`${call} ${result}`] ?? result;
  const message = {
    id: 'existence check',
    label: `${call}: ${labels.calls[call]}`,
    text: isAnswer ? truncateText(answer, 12, managerBox.width / 2) : question,
    kind: isAnswer ? 'response' : 'request',
    tone: isAnswer && (isFailure || isMissing) ? 'fail' : TONE,
  } as const;
  const { width, height } = measureMessage(message);
  const [top, bottom] = [box.y + box.height + height / 2, managerBox.y - height];
  const x = clamp(getCenter(box).x, width / 2, managerBox.width - width / 2);
  const y = bottom + (top - bottom) * (requestProgress - responseProgress);
  return [createMessageMark(message, { x, y, direction: { x: 0, y: isAnswer ? 1 : -1 } })];
}
