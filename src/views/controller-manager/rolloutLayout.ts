/** Lays out the rollout figure. */

import type { FigureProps } from '../../hooks/viewProps';
import type { NodeView, PodView, WorkloadView } from '../../sim/apiserver/objectViews';
import { getRolloutLimits } from '../../sim/kube/fenceposts';
import { toMilliValue } from '../../sim/kube/quantity';
import {
  type Area,
  createIdentityFactory,
  getPodBlockState,
  type MarkIdentity,
  type PodBlock,
  type TextMark,
} from './replicasLayout';
import type { WorkloadTexts } from './workloadTexts';

/**
 * Marks of a rolling update, drawn as a stack of pods. Ready pods are at the bottom and must reach
 * the lower line; the whole stack must stay below the upper line. Units are CSS pixels.
 */
export interface RolloutMarks {
  readonly width: number;
  readonly height: number;
  readonly pods: readonly (PodBlock & { readonly tone: 'old' | 'new' })[];
  readonly lines: readonly LineMark[];
  readonly sets: readonly SetMark[];
  readonly deployment:
    | (Area & MarkIdentity & { readonly name: string; readonly detail: string })
    | null;
  readonly nodes: readonly NodeMark[];
  readonly wires: readonly string[];
  /**
   * Ready pods minus those that must stay, which gives the number of old pods that can be removed.
   */
  readonly calculation: readonly CalculationLine[];
  /** The reason of the Deployment's Progressing condition, verbatim. */
  readonly deadline: TextMark | null;
}
interface NodeMark extends Area, MarkIdentity {
  readonly name: string;
  /** Text that says whether another pod fits. */
  readonly detail: string;
  /** Whether the node is cordoned. */
  readonly isGone: boolean;
}
interface CalculationLine {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly text: string;
  readonly number: string;
  /** The y of the rule above the result, or null if this line is not the result. */
  readonly ruleY: number | null;
}
interface LineMark extends MarkIdentity {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly text: string;
  readonly detail: string;
  readonly textY: number;
}
interface SetMark extends Area, MarkIdentity {
  readonly tone: 'old' | 'new';
  /** State of the ReplicaSet's pods, or `empty` if it has none. */
  readonly state: 'ready' | 'starting' | 'empty';
  readonly version: string;
  readonly name: string;
  readonly detail: string;
  /** Position of the name. */
  readonly namePosition: { readonly x: number; readonly y: number };
}

export interface RolloutInput extends Pick<FigureProps, 'size' | 'bounds' | 'show' | 'selection'> {
  readonly deployment: WorkloadView | null;
  readonly sets: readonly WorkloadView[];
  readonly pods: readonly PodView[];
  readonly nodes: readonly NodeView[];
  readonly texts: WorkloadTexts;
}

const NARROW_WIDTH = 640;

export function layoutRollout(input: RolloutInput): RolloutMarks {
  const { size, bounds, show, selection, deployment, texts } = input;
  const identify = createIdentityFactory(selection);
  const isSmall = size.width < NARROW_WIDTH;
  const desired = deployment?.wanted ?? 0;
  const { surge, unavailable } = deployment?.update ?? { surge: 0, unavailable: 0 };
  const { most: maxPods, least: minAvailable } = getRolloutLimits(
    { maxSurge: surge, maxUnavailable: unavailable },
    desired,
  );
  const gap = 8;
  const side = Math.min(64, (bounds.height - (isSmall ? 64 : 144)) / Math.max(1, maxPods) - gap);
  const x = bounds.x + bounds.width * (isSmall ? 0.46 : 0.56) - side / 2;
  const baselineY = bounds.y + (bounds.height + maxPods * (side + gap)) / 2;
  const getStackTopY = (count: number) => baselineY - count * (side + gap);
  const versions = numberVersions(input);
  const newestSetId = input.sets.findLast(({ image }) => image === deployment?.image)?.id ?? '';
  const stack = sortPodsForStack(input, newestSetId);
  const pods = !show.has('pods')
    ? []
    : stack.map((pod, i) => {
        const state = getPodBlockState(pod);
        const version = versions.get(pod.image) ?? '';
        return {
          x,
          y: getStackTopY(i + 1) + gap / 2,
          width: side,
          height: side,
          ...identify(pod.id, 'pods', texts.pod(pod.name, version, texts.states[state])),
          text: texts.version(version),
          note: '',
          state,
          tone: pod.owner === newestSetId ? ('new' as const) : ('old' as const),
        };
      });
  const overhang = isSmall ? 8 : 24;
  const layoutBoundLine = (
    layer: string,
    count: number,
    text: string,
    detail: string,
  ): LineMark[] =>
    !show.has(layer) || deployment === null
      ? []
      : [
          {
            ...identify(layer, layer, text),
            from: x - overhang,
            to: x + side + overhang,
            y: getStackTopY(count),
            text,
            detail: isSmall ? '' : detail,
            textY: getStackTopY(count) + 7,
          },
        ];
  const ready = stack.filter(({ isReady }) => isReady).length;
  const setsContext = {
    x,
    podSize: side,
    versions,
    newestSetId,
    isSmall,
    identify,
    centerY: getStackTopY(maxPods / 2),
  };
  const setMarks = layoutReplicaSets(input, setsContext);
  const nodes = layoutNodes(input, { x, ground: baselineY, row: side + gap, rows: maxPods, gap });
  const nodeWires = pods.flatMap((pod, i) =>
    nodes
      .filter(({ name }) => name === stack[i]?.node)
      .map(
        (node) => `M${node.x + node.width} ${node.y + node.height / 2}L${x} ${pod.y + side / 2}`,
      ),
  );
  return {
    ...size,
    pods,
    lines: [
      ...layoutBoundLine('most', maxPods, texts.atMost(maxPods), `${desired} + maxSurge ${surge}`),
      ...layoutBoundLine(
        'least',
        minAvailable,
        texts.atLeast(minAvailable),
        `${desired} − maxUnavailable ${unavailable}`,
      ),
    ],
    ...setMarks,
    nodes,
    wires: [...setMarks.wires, ...nodeWires],
    calculation: show.has('spare')
      ? layoutCalculation(
          { ready, least: minAvailable },
          { x: x + side + overhang, y: getStackTopY(minAvailable) },
          input,
        )
      : [],
    deadline:
      // Other reasons mean normal progress and are not shown.
      show.has('deadline') && deployment?.progressing === 'ProgressDeadlineExceeded'
        ? {
            x: nodes[0]?.x ?? bounds.x,
            y:
              setMarks.deployment === null
                ? baselineY + 20
                : setMarks.deployment.y + REASON_OFFSET_Y,
            text: deployment.progressing,
          }
        : null,
  };
}

/**
 * Lays out the nodes as a column left of the stack and equally tall, in place of the ReplicaSets.
 * The first node is at the bottom.
 */
function layoutNodes(
  { nodes, pods, bounds, show, selection, texts }: RolloutInput,
  stack: Readonly<Record<'x' | 'ground' | 'row' | 'rows' | 'gap', number>>,
): NodeMark[] {
  if (!show.has('nodes') || show.has('sets')) return [];
  // Next to a stack of many small pods, nodes stay tall enough for two lines of text.
  const row = Math.min(Math.max(stack.row, 56), (stack.row * stack.rows) / nodes.length);
  const width = Math.min(144, stack.x - bounds.x - 28);
  const x = Math.max(bounds.x, stack.x - width - 64);
  const podMilliCpu = pods.at(-1)?.milliCpu ?? 0;
  return nodes
    .toSorted((a, b) => (a.name < b.name ? -1 : 1))
    .map(({ id, name, isCordoned, allocatable }, i) => {
      const requestedCpu = pods.reduce(
        (sum, pod) => sum + (pod.node === name ? pod.milliCpu : 0),
        0,
      );
      const isFull = requestedCpu + podMilliCpu > toMilliValue(allocatable.cpu);
      const detail = texts.node[isCordoned ? 'closed' : isFull ? 'full' : 'free'];
      return {
        x,
        y: stack.ground - (i + 1) * row + stack.gap / 2,
        width,
        height: row - stack.gap,
        ...createIdentityFactory(selection)(id, 'nodes', `${name}, ${detail}`),
        name,
        detail,
        isGone: isCordoned,
      };
    });
}

function layoutCalculation(
  { ready, least: minAvailable }: { readonly ready: number; readonly least: number },
  line: { readonly x: number; readonly y: number },
  { size, texts }: RolloutInput,
): CalculationLine[] {
  const isSmall = size.width < NARROW_WIDTH;
  const row = isSmall ? 24 : 40;
  const from = line.x + (isSmall ? 8 : 16);
  const to = from + (isSmall ? 104 : 168);
  const first = line.y + (isSmall ? 40 : 84);
  return [
    { text: texts.ready, number: String(ready) },
    { text: texts.mustStay, number: `− ${minAvailable}` },
    { text: texts.mayGo, number: String(Math.max(0, ready - minAvailable)) },
  ].map((entry, i) => {
    const y = first + i * row;
    return { ...entry, from, to, y, ruleY: i < 2 ? null : y - row * 0.66 };
  });
}

/** Distance from the Deployment's box to its condition reason, below its ReplicaSets. */
const REASON_OFFSET_Y = 160;

/** Sorts ready pods first, and old before new. Terminating pods are neither counted nor drawn. */
function sortPodsForStack({ pods, show }: RolloutInput, newestSetId: string): readonly PodView[] {
  const rank = ({ isReady, owner }: PodView) => (isReady ? 0 : 2) + (owner === newestSetId ? 1 : 0);
  // Sort by node so that the wires to the nodes do not cross.
  const byNode = (a: PodView, b: PodView) =>
    show.has('nodes') ? Number(a.node > b.node) - Number(a.node < b.node) : 0;
  return pods.filter(({ isEnding }) => !isEnding).sort((a, b) => rank(a) - rank(b) || byNode(a, b));
}

/** Numbers the images in order of appearance, starting at 1. */
function numberVersions({ sets }: RolloutInput): ReadonlyMap<string, string> {
  const images = [...new Set(sets.map(({ image }) => image))];
  return new Map(images.map((image, i) => [image, String(i + 1)]));
}

interface ReplicaSetLayoutContext {
  readonly x: number;
  readonly podSize: number;
  readonly versions: ReadonlyMap<string, string>;
  readonly newestSetId: string;
  readonly isSmall: boolean;
  readonly identify: ReturnType<typeof createIdentityFactory>;
  readonly centerY: number;
}

/**
 * Lays out the Deployment and its two newest ReplicaSets left of the stack. A narrow figure shows
 * only the ReplicaSets.
 */
function layoutReplicaSets(
  { deployment, sets, pods, bounds, show, texts }: RolloutInput,
  { versions, newestSetId, isSmall, identify, centerY }: ReplicaSetLayoutContext,
): Pick<RolloutMarks, 'sets' | 'deployment' | 'wires'> {
  if (!show.has('sets') || deployment === null) return { sets: [], deployment: null, wires: [] };
  const hasBox = bounds.width >= NARROW_WIDTH;
  const side = isSmall ? 40 : 56;
  const left = bounds.x + (hasBox ? 148 : 0);
  const marks = sets
    .slice(-2)
    .toReversed()
    .map((set, i): SetMark => {
      const isNew = set.id === newestSetId;
      const ownedPods = pods.filter(({ owner, isEnding }) => owner === set.id && !isEnding);
      const name = isNew ? texts.newSet : texts.oldSet;
      const detail = texts.podCount(ownedPods.length);
      const y = centerY + (i === 0 ? -side - (isSmall ? 48 : 24) : isSmall ? 8 : 24);
      return {
        x: left,
        y,
        width: side,
        height: side,
        ...identify(set.id, 'sets', `${set.name}, ${name}, ${detail}`),
        tone: isNew ? 'new' : 'old',
        state:
          ownedPods.length === 0
            ? 'empty'
            : ownedPods.some(({ isReady }) => isReady)
              ? 'ready'
              : 'starting',
        version: texts.version(versions.get(set.image) ?? ''),
        name,
        detail,
        namePosition: isSmall
          ? { x: left, y: y + side + 16 }
          : { x: left + side + 12, y: y + side / 2 - 4 },
      };
    });
  if (!hasBox) return { sets: marks, deployment: null, wires: [] };
  const box = { x: bounds.x, y: centerY - 40, width: 112, height: 80 };
  return {
    sets: marks,
    deployment: {
      ...box,
      ...identify(deployment.id, 'sets', `${deployment.name}, ${texts.wants(deployment.wanted)}`),
      name: deployment.name,
      detail: texts.wants(deployment.wanted),
    },
    wires: [
      ...marks.map(
        ({ x: at, y, height }) =>
          `M${box.x + box.width} ${centerY}H${at - 18}V${y + height / 2}H${at}`,
      ),
      ...(show.has('deadline')
        ? [`M${box.x + 4} ${box.y + box.height}V${box.y + REASON_OFFSET_Y - 18}`]
        : []),
    ],
  };
}
