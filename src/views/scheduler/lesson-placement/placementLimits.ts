/**
 * The lesson figure about requests and limits (the layer `limits`). It shows the last submitted pod
 * twice: at the left as the scheduler sees it (its request on the first node), and enlarged as the
 * kernel sees it (its usage against its limits), with its users.
 */

import { sumBy } from '../../../sim/base/kernel/lists';
import type { PlacementNode } from '../../../sim/cluster/inspection/scheduler/placementView';
import { getColumn } from '../../../viz/arrange';
import { type Area, getCenter } from '../../../viz/geometry';
import { createControl } from '../../../viz/kit/control';
import { measureControlRow } from '../../../viz/kit/controlRow';
import { createFlowMark, createPersonMark } from '../../../viz/kit/flow';
import { BASE_FONT_SIZE, createKitMark } from '../../../viz/kit/kitMark';
import { createLabelMark } from '../../../viz/kit/label';
import { createLinkMark } from '../../../viz/kit/link';
import { createNoteMark } from '../../../viz/kit/note';
import { createPodShape } from '../../../viz/kit/pod';
import { assignLayer, type Mark, markText, type Tone } from '../../../viz/marks';
import { measureMarks, placeRow, placeStack, splitRow, splitStack } from '../../../viz/stack';
import { measureText, truncateEnd } from '../../../viz/text';
import { mapTexts } from '../../map/mapTexts';
import { readUsersVerdict, USERS_TONES } from '../../map/usersLine';
import { type LimitGauge, layoutLimitGauge } from './limitGauge';
import { layoutLessonBins } from './placementBins';
import { focusOnPod, type PlacementContext } from './placementContext';
import { layoutNote } from './placementItems';
import { resourceTexts } from './resourceTexts';
import { findSubmittedPod, type SubmittedPod, sumResource } from './submittedPod';

const GAP = 6;
/** Column widths for the node, the zoom lines, the enlarged pod, and its users. */
const COLUMNS = {
  wide: [{ min: 180, max: 230 }, 30, { min: 290, max: 480, grow: 4 }, 100],
  narrow: [{ min: 120, max: 200, grow: 2 }, 6, { min: 220, grow: 3 }, 0],
} as const;
const SCHEDULER_LAYERS = ['nodes', 'waiting', 'pods', 'verdicts', 'use', 'limits'];
const POD = { header: 30, padding: 12, radius: 14 };
const USERS = { rowHeight: 24, count: 3, band: 8 };

export function layoutLimits(ctx: PlacementContext, space: Area): Mark[] {
  const { nodes, isNarrow, controls = [], lang } = ctx;
  const [node] = nodes;
  const pod = findSubmittedPod(ctx);
  if (node === undefined || pod === undefined) return [];
  const texts = resourceTexts[lang];
  const split = (row: Area) =>
    splitRow(row, COLUMNS[isNarrow ? 'narrow' : 'wide'], { justify: 'center' });
  const controlHeight = measureControlRow(controls).height;
  const [main, controlRow] = splitStack(space, [{}, controlHeight], { gap: GAP });
  const [left, , right, beside] = split(main);
  const [binTitle, binBox] = splitOffTitle(texts.schedulerTitle, 'scheduler', left);
  const [podTitle, podArea] = splitOffTitle(texts.kernelTitle, 'kubelet', right);
  const [podBox, below] = splitStack(podArea, [{}, isNarrow ? USERS.rowHeight : 0], { gap: GAP });
  const bin = layoutSchedulerSide(ctx, node, pod, binBox);
  const block = bin.find(({ key }) => key === pod.item.id);
  const [cpu] = readGauges(ctx, node, pod);
  const [first, , rest] = split(controlRow);
  return assignLayer('limits', [
    binTitle,
    podTitle,
    ...bin,
    ...(block ? layoutZoomLines(block, podBox) : []),
    ...layoutEnlargedPod(ctx, node, pod, podBox),
    ...layoutUsers(ctx, cpu.needed > cpu.used, isNarrow ? below : beside),
    ...controls.flatMap((control, i) => {
      const cell = i === 0 ? first : getColumn(rest, i - 1, controls.length - 1, 2 * GAP);
      return createControl(control, cell, cell.width);
    }),
  ]);
}

/** The usual queue, verdict and node, about this pod alone. */
function layoutSchedulerSide(
  ctx: PlacementContext,
  node: PlacementNode,
  { stored }: SubmittedPod,
  box: Area,
): Mark[] {
  const ofExperiment = ctx.show.has('controls') ? ['controls'] : [];
  const show = new Set([...SCHEDULER_LAYERS, ...ofExperiment]);
  const side: PlacementContext = {
    ...focusOnPod({ ...ctx, subject: null, review: null }, stored),
    show,
    allLayers: show,
    controls: undefined,
    spread: undefined,
    nodes: [node],
    podGroups: stored ? [[stored]] : [],
  };
  return layoutLessonBins(side, box).map((mark) => ({ ...mark, layer: 'limits' }));
}

function splitOffTitle(text: string, tone: Tone, column: Area): [title: Mark, below: Area] {
  const lines = [[text, 'strong tone']] as const;
  const title = layoutNote({ id: `title-${tone}`, tone, lines }, column, column.width);
  return [title, splitStack(column, [title.height, {}], { gap: GAP })[1]];
}

function layoutZoomLines(block: Area, box: Area): Mark[] {
  const from = { x: block.x + block.width, y: getCenter(block).y };
  return [box.y + POD.radius, box.y + box.height - POD.radius].map((y) =>
    // Paths cannot be animated, so the ID includes the coordinates, and a moved line replaces the
    // old one.
    createLinkMark({ id: `zoom ${from.y} ${y}`, route: [from, { x: box.x, y }], state: 'unused' }),
  );
}

function layoutEnlargedPod(
  ctx: PlacementContext,
  node: PlacementNode,
  pod: SubmittedPod,
  box: Area,
): Mark[] {
  const { item, rejection } = pod;
  const y = POD.header / 2;
  const name = truncateEnd(pod.name, BASE_FONT_SIZE, box.width / 5, 'strong');
  const style = item.state === 'failing' ? 'right strong no' : 'right quiet';
  const status = describeStatus(ctx, pod);
  const nameEnd = POD.padding + measureText(name, BASE_FONT_SIZE, 'strong') + GAP;
  const statusWidth = POD.padding + measureText(status, BASE_FONT_SIZE, style) + GAP;
  const frame = createKitMark('box', { ...item, id: 'enlarged' }, item.tone, box, {
    body: { ...createPodShape(item.state, box, 1, 'wash').body, radius: POD.radius },
    texts: [
      markText(name, POD.padding, y, BASE_FONT_SIZE, 'strong'),
      markText(status, box.width - POD.padding, y, BASE_FONT_SIZE, style),
    ],
  });
  const [header, row] = splitStack(box, [POD.header, {}, GAP]);
  const [, cpuBox, memoryBox] = splitRow(row, [GAP, {}, {}, GAP]);
  const [cpu, memory] = readGauges(ctx, node, pod);
  // Show only the end of the error, which says what is wrong. A click shows all of it.
  const lines = [[rejection.replace(/.*(?=Invalid value)/, '… '), 'mono no']] as const;
  return [
    frame,
    ...layoutQosClass(ctx, pod, splitRow(header, [nameEnd, {}, statusWidth])[1]),
    ...layoutLimitGauge(cpu, cpuBox, ctx.lang),
    ...(rejection
      ? [createNoteMark({ id: 'rejection', label: rejection, paragraphs: lines }, memoryBox)]
      : layoutLimitGauge(memory, memoryBox, ctx.lang)),
  ];
}

/** Draws the QoS class that the API server has set, if the status leaves room for it. */
function layoutQosClass(
  { lang }: PlacementContext,
  { stored }: SubmittedPod,
  available: Area,
): Mark[] {
  const qosClass = stored?.pod.status.qosClass;
  if (qosClass === undefined) return [];
  const text = `QoS: ${qosClass}`;
  const label = `${text}. ${resourceTexts[lang].qosHint}`;
  const reason = resourceTexts[lang].qosReasons[qosClass];
  const mark = [...(reason ? [`${text} (${reason})`] : []), text]
    .map((wording) =>
      createLabelMark({ id: 'qos', text: wording, label, style: 'quiet' }, available),
    )
    .find(({ width }) => width <= available.width);
  return mark ? placeRow(available, [mark]) : [];
}

function describeStatus({ instant, lang }: PlacementContext, pod: SubmittedPod): string {
  const texts = resourceTexts[lang];
  const view = pod.stored && instant.objects.get(pod.stored.id);
  if (view?.kind !== 'pod') return pod.rejection ? texts.rejected : texts.notRunning;
  const restarts = sumBy(pod.stored?.pod.status.containerStatuses ?? [], (it) => it.restartCount);
  return restarts > 0 ? texts.restarts(restarts) : view.printedStatus;
}

function readGauges(
  { kubelets }: PlacementContext,
  { allocatable, memory }: PlacementNode,
  { containers, expected, stored, rejection, item: { tone } }: SubmittedPod,
): [cpu: LimitGauge, memory: LimitGauge] {
  const cpu = kubelets.flatMap(({ pods }) => pods).find(({ id }) => id === stored?.id)?.cpu;
  const uid = stored?.pod.metadata.uid ?? '';
  const usedBytes = memory?.usedByPod[uid] ?? 0;
  return [
    {
      resource: 'cpu',
      tone,
      capacity: allocatable.cpu ?? 0,
      request: sumResource(containers, 'requests', 'cpu'),
      limit: sumResource(containers, 'limits', 'cpu'),
      used: cpu?.used ?? 0,
      needed: cpu?.wanted ?? 0,
      expected: expected.cpu,
      isRejected: rejection !== '',
    },
    {
      resource: 'memory',
      tone,
      capacity: memory?.capacityBytes ?? 0,
      // The memory request is not drawn, because the node beside the pod shows only CPU.
      request: 0,
      limit: sumResource(containers, 'limits', 'memory'),
      used: usedBytes,
      needed: usedBytes || (memory?.killedAtByPod[uid] ?? 0),
      expected: expected.memory,
    },
  ];
}

/**
 * Draws the pod's users and whether they are served: in a row below the pod, or else in a column
 * beside it.
 */
function layoutUsers(
  { instant, lang, isNarrow, show }: PlacementContext,
  isThrottled: boolean,
  box: Area,
): Mark[] {
  const traffic = [...instant.objects.values()].find((view) => view.kind === 'traffic');
  // An experiment's users wait for its run.
  const verdict = readUsersVerdict(instant.objects) ?? (show.has('controls') && 'waiting');
  if (!verdict) return [];
  const { served = 0, failed = 0 } = Object.values(traffic?.services ?? {})[0]?.users ?? {};
  const tone = USERS_TONES[verdict];
  const { users, userStates } = mapTexts[lang];
  const label = `${users} ${resourceTexts[lang].usersHint(served, failed)}`;
  const state = isThrottled && tone === 'fail' ? resourceTexts[lang].tooSlow : userStates[verdict];
  const people = Array.from({ length: USERS.count }, (_, i) =>
    createPersonMark({ id: `user ${i}` }, verdict === 'someFail' && i === 0 ? 'ok' : tone, box),
  );
  const labelMarks = [
    createLabelMark({ id: 'users-title', text: users, tone, style: 'strong tone' }, box),
    createLabelMark({ id: 'users', text: state, label, tone, style: 'strong tone' }, box),
  ];
  const place = isNarrow ? placeRow : placeStack;
  const marks = place(box, [...people, ...labelMarks], { gap: 4, justify: 'center' });
  if (isNarrow) return marks;
  const peopleBounds = measureMarks(marks.slice(0, USERS.count));
  const route = [box.x + 2, peopleBounds.x - GAP].map((x) => ({ x, y: getCenter(peopleBounds).y }));
  return [createFlowMark({ id: 'users-flow', routes: [route], tone, width: USERS.band }), ...marks];
}
