/** Lays out the replicas figure. */

import type { FigureProps } from '../../hooks/viewProps';
import type { ObjectSource } from '../../scenario/panel';
import type { PodView, WorkloadView } from '../../sim/apiserver/objectViews';
import type { WorkloadTexts } from './workloadTexts';

/**
 * Marks of the replicas figure: a slot for each desired pod, and below them the nodes with the
 * actual pods. The slots show what the controller counts. Units are CSS pixels.
 */
export interface ReplicasMarks {
  readonly width: number;
  readonly height: number;
  readonly title: TextMark | null;
  readonly controller: (Area & MarkIdentity & { readonly name: string }) | null;
  readonly slots: readonly SlotMark[];
  readonly nodes: readonly (Area &
    MarkIdentity & { readonly name: string; readonly isGone: boolean })[];
  readonly pods: readonly PodBlock[];
}
export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}
export interface MarkIdentity {
  readonly id: string;
  readonly layer: string;
  readonly selected: boolean;
  /** Accessible name. */
  readonly label: string;
}
export interface TextMark {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}
interface SlotMark extends Area, MarkIdentity {
  readonly state: 'taken' | 'starting' | 'missing' | 'surplus';
}
export interface PodBlock extends Area, MarkIdentity {
  readonly text: string;
  /** The pod's status, such as `Pending`, plus its label if the lesson is about labels. */
  readonly note: string;
  /** Whether 20 px text fits. */
  readonly isLarge?: boolean;
  readonly state: 'waiting' | 'starting' | 'ready' | 'ending';
}

export interface ReplicasInput extends Pick<FigureProps, 'size' | 'bounds' | 'show' | 'selection'> {
  readonly set: WorkloadView | null;
  readonly pods: readonly PodView[];
  readonly nodes: readonly {
    readonly id: string;
    readonly name: string;
    readonly isGone: boolean;
  }[];
  /** Entity ID of the controller manager. */
  readonly manager: string;
  readonly texts: WorkloadTexts;
}

/** Collects the views that the workload figures need, in a stable order. */
export function readWorkloadViews(objects: ObjectSource) {
  const views = [...objects.values()];
  const byAge = (a: { createdAt: string; name: string }, b: { createdAt: string; name: string }) =>
    a.createdAt === b.createdAt ? (a.name < b.name ? -1 : 1) : a.createdAt < b.createdAt ? -1 : 1;
  const workloads = views.filter((view) => view.kind === 'workload').sort(byAge);
  return {
    deployment: workloads.find(({ type }) => type === 'Deployment') ?? null,
    sets: workloads.filter(({ type }) => type === 'ReplicaSet'),
    pods: views.filter((view) => view.kind === 'pod').sort(byAge),
    nodes: views
      .filter((view) => view.kind === 'kubelet')
      .map(({ id, name, status }) => ({ id, name, isGone: status === 'stopped' })),
    manager: views.find((view) => view.kind === 'controllers')?.id ?? 'controllers',
  };
}

/**
 * Returns the pods that match the selector, regardless of who created them. Terminating pods do not
 * count.
 */
function getActiveMatchingPods({ pods, set }: ReplicasInput): readonly PodView[] {
  const selectorEntries = Object.entries(set?.selector ?? {});
  return pods.filter(
    ({ isEnding, labels }) =>
      !isEnding && set !== null && selectorEntries.every(([key, value]) => labels[key] === value),
  );
}

const NARROW_WIDTH = 640;
/**
 * Below this height the full-size controller would leave no space for the pods' two lines of text.
 */
const SHORT_HEIGHT = 400;

export function layoutReplicas(input: ReplicasInput): ReplicasMarks {
  const { size, bounds, show, set, texts } = input;
  const isSmall = size.width < NARROW_WIDTH || bounds.height < SHORT_HEIGHT;
  const identify = createIdentityFactory(input.selection);
  const activePods = getActiveMatchingPods(input);
  const desired = set?.wanted ?? 0;
  const side = isSmall ? 30 : 48;
  const gap = isSmall ? 6 : 12;
  const top = bounds.y + (isSmall ? 44 : Math.max(56, bounds.height * 0.15));
  const count = Math.max(desired, activePods.length);
  const rowWidth = count * (side + gap) - gap;
  const start = bounds.x + bounds.width / 2 - (desired * (side + gap) - gap) / 2;
  const slots: SlotMark[] = !show.has('wanted')
    ? []
    : Array.from({ length: count }, (_, i) => {
        const pod = activePods[i];
        const state =
          pod === undefined
            ? 'missing'
            : i >= desired && show.has('surplus')
              ? 'surplus'
              : pod.isReady
                ? 'taken'
                : 'starting';
        const label =
          pod === undefined
            ? texts.missing
            : `${pod.name}, ${state === 'surplus' ? texts.surplus : texts.states[getPodBlockState(pod)]}`;
        const area = { x: start + i * (side + gap), y: top, width: side, height: side };
        return {
          ...area,
          ...identify(pod?.id ?? 'gap', state === 'missing' ? 'gap' : 'wanted', label),
          state,
        };
      });
  const pad = isSmall ? 8 : 20;
  const controller =
    show.has('controller') && set !== null
      ? {
          x: start - pad,
          y: top - pad,
          width: Math.max(rowWidth, desired * (side + gap) - gap) + 2 * pad,
          height: side + 2 * pad,
          ...identify(
            input.manager,
            'controller',
            `${texts.controller}, ${texts.counts(activePods.length)}`,
          ),
          name: texts.controller,
        }
      : null;
  return {
    ...size,
    title:
      show.has('wanted') && set !== null
        ? {
            x: bounds.x + bounds.width / 2,
            y: top - pad - 12,
            text: texts.wanted(desired, show.has('labels') ? formatFirstLabel(set.selector) : ''),
          }
        : null,
    controller,
    slots,
    ...layoutNodes(input, top + side + pad, isSmall, identify),
  };
}

export function createIdentityFactory(selection: string | null) {
  return (id: string, layer: string, label: string): MarkIdentity => ({
    id,
    layer,
    label,
    selected: id === selection,
  });
}

/**
 * Returns the first label as `app=web`, skipping the hash labels that controllers add, or '' if
 * there is none.
 */
function formatFirstLabel(labels: Readonly<Record<string, string>>): string {
  const [label] = Object.entries(labels).filter(([key]) => !key.endsWith('-hash'));
  return label?.join('=') ?? '';
}

/** Number of pods that fit on a node at full size. */
const PODS_PER_NODE = 3;

function layoutNodes(
  { bounds, show, nodes, pods, texts }: ReplicasInput,
  above: number,
  isSmall: boolean,
  identify: ReturnType<typeof createIdentityFactory>,
): Pick<ReplicasMarks, 'nodes' | 'pods'> {
  if (nodes.length === 0) return { nodes: [], pods: [] };
  const gap = isSmall ? 8 : 24;
  const width = Math.min(280, (bounds.width - (nodes.length - 1) * gap) / nodes.length);
  const left = bounds.x + (bounds.width - nodes.length * (width + gap) + gap) / 2;
  const pod = isSmall ? 40 : 56;
  // Unscheduled pods are drawn between the controller and the nodes.
  const margin = isSmall ? 8 : 16;
  const y = above + pod + 2 * margin;
  const height = Math.min(
    bounds.y + bounds.height - y - 8,
    PODS_PER_NODE * (pod + 12) + NODE_NAME_HEIGHT + 12,
  );
  const boxes = nodes.map((node, i) => ({
    ...node,
    ...identify(
      node.id,
      'nodes',
      `${node.name}, ${texts.podCount(pods.filter((pod) => pod.node === node.name).length)}`,
    ),
    x: left + i * (width + gap),
    y,
    width,
    height,
  }));
  const ctx = { identify, texts, show };
  const blocks = boxes.flatMap((box) => {
    const nodePods = pods.filter(({ node }) => node === box.name);
    return stackPods(nodePods, { ...box, x: box.x + 16, width: box.width - 24 }, pod, ctx);
  });
  const unscheduled = pods.filter(({ node }) => node === '');
  const podWidth = Math.min(
    Math.max(STATUS_AND_LABEL_WIDTH, width - 24),
    bounds.width / Math.max(1, unscheduled.length) - 8,
  );
  const start = bounds.x + (bounds.width - unscheduled.length * (podWidth + 8) + 8) / 2;
  const pendingBlocks = unscheduled.map((pendingPod, i) =>
    layoutPodBlock(
      pendingPod,
      { x: start + i * (podWidth + 8), y: above + margin, width: podWidth, height: pod },
      ctx,
    ),
  );
  return {
    nodes: show.has('nodes') ? boxes : [],
    pods: show.has('pods') ? [...blocks, ...pendingBlocks] : [],
  };
}

interface PodBlockContext {
  readonly identify: ReturnType<typeof createIdentityFactory>;
  readonly texts: WorkloadTexts;
  readonly show: ReadonlySet<string>;
}

/** Height of the name line at the bottom of a node. */
const NODE_NAME_HEIGHT = 32;

/** Stacks pods vertically at a fixed size, so that none moves when another is added. */
function stackPods(
  pods: readonly PodView[],
  area: Area,
  height: number,
  ctx: PodBlockContext,
): PodBlock[] {
  const step = Math.min(
    height + 12,
    (area.height - NODE_NAME_HEIGHT - 12) / Math.max(1, pods.length),
  );
  return pods.map((pod, i) =>
    layoutPodBlock(pod, { ...area, y: area.y + 12 + i * step, height: step - 12 }, ctx),
  );
}

export function getPodBlockState({ isEnding, isReady, node }: PodView): PodBlock['state'] {
  if (isEnding) return 'ending';
  if (node === '') return 'waiting';
  return isReady ? 'ready' : 'starting';
}

/** Minimum width of a pod that shows its status next to its label. */
const STATUS_AND_LABEL_WIDTH = 136;

function layoutPodBlock(
  pod: PodView,
  area: Area,
  { identify, texts, show }: PodBlockContext,
): PodBlock {
  const state = getPodBlockState(pod);
  // The line "Status" of `kubectl describe pod` (kubectl/pkg/describe/describe.go, describePod).
  const status = pod.isEnding ? 'Terminating' : pod.phase;
  const label = show.has('labels') && !pod.isEnding ? formatFirstLabel(pod.labels) : '';
  return {
    ...area,
    ...identify(pod.id, 'pods', `${pod.name}, ${texts.states[state]}`),
    text: pod.name,
    note:
      label === '' ? status : area.width < STATUS_AND_LABEL_WIDTH ? label : `${status} · ${label}`,
    isLarge:
      area.height >= 52 &&
      area.width >= Math.max(pod.name.length, show.has('labels') ? 16 : 10) * 12 + 12,
    state,
  };
}
