import type { ObjectSource } from '../../../scenario/panel';
import type { FigureProps } from '../../../ui/viewProps';
import type { PodView, WorkloadView } from '../../apiserver/objects';
import type { WorkloadTexts } from './workloadTexts';

/**
 * Wanted and there: a place for each pod that is wanted, and under it the nodes with the pods that there are. The
 * places are what a controller counts. CSS pixels.
 */
export interface ReplicasMarks {
  readonly width: number;
  readonly height: number;
  readonly title: WordMark | null;
  readonly controller: (Area & Named & { readonly name: string }) | null;
  readonly places: readonly PlaceMark[];
  readonly nodes: readonly (Area & Named & { readonly name: string; readonly isGone: boolean })[];
  readonly pods: readonly PodBlock[];
}
export interface Area {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}
export interface Named {
  readonly id: string;
  readonly layer: string;
  readonly selected: boolean;
  /** For whoever cannot see it. */
  readonly label: string;
}
export interface WordMark {
  readonly x: number;
  readonly y: number;
  readonly text: string;
}
interface PlaceMark extends Area, Named {
  readonly state: 'taken' | 'starting' | 'missing' | 'surplus';
}
export interface PodBlock extends Area, Named {
  readonly text: string;
  /** `Pending`, and `app=web` where the lesson is about it. */
  readonly note: string;
  /** It has room for letters of 20 px. */
  readonly isRoomy?: boolean;
  readonly state: 'waiting' | 'starting' | 'ready' | 'ending';
}

export interface ReplicasInput extends Pick<FigureProps, 'size' | 'room' | 'show' | 'selection'> {
  readonly set: WorkloadView | null;
  readonly pods: readonly PodView[];
  readonly nodes: readonly {
    readonly id: string;
    readonly name: string;
    readonly isGone: boolean;
  }[];
  /** The controller-manager's entity. */
  readonly manager: string;
  readonly texts: WorkloadTexts;
}

/** What a picture of a workload needs, in stable order. */
export function readWorkload(objects: ObjectSource) {
  const all = [...objects.values()];
  const byAge = (a: { createdAt: string; name: string }, b: { createdAt: string; name: string }) =>
    a.createdAt === b.createdAt ? (a.name < b.name ? -1 : 1) : a.createdAt < b.createdAt ? -1 : 1;
  const workloads = all.filter((one) => one.kind === 'workload').sort(byAge);
  return {
    deployment: workloads.find(({ type }) => type === 'Deployment') ?? null,
    sets: workloads.filter(({ type }) => type === 'ReplicaSet'),
    pods: all.filter((one) => one.kind === 'pod').sort(byAge),
    nodes: all
      .filter((one) => one.kind === 'kubelet')
      .map(({ id, name, status }) => ({ id, name, isGone: status === 'stopped' })),
    manager: all.find((one) => one.kind === 'controllers')?.id ?? 'controllers',
  };
}

/** By its labels a pod counts, whoever has made it; one that ends does not count any more. */
function counted({ pods, set }: ReplicasInput): readonly PodView[] {
  const wanted = Object.entries(set?.selector ?? {});
  return pods.filter(
    ({ isEnding, labels }) =>
      !isEnding && set !== null && wanted.every(([key, value]) => labels[key] === value),
  );
}

const PHONE = 640;
/** In a lower room the controller would leave the pods no height for their two lines. */
const LOW = 400;

export function layoutReplicas(input: ReplicasInput): ReplicasMarks {
  const { size, room, show, set, texts } = input;
  const isSmall = size.width < PHONE || room.height < LOW;
  const named = naming(input.selection);
  const own = counted(input);
  const wanted = set?.wanted ?? 0;
  const side = isSmall ? 30 : 48;
  const gap = isSmall ? 6 : 12;
  const top = room.y + (isSmall ? 44 : Math.max(56, room.height * 0.15));
  const count = Math.max(wanted, own.length);
  const row = count * (side + gap) - gap;
  const start = room.x + room.width / 2 - (wanted * (side + gap) - gap) / 2;
  const places: PlaceMark[] = !show.has('wanted')
    ? []
    : Array.from({ length: count }, (_, i) => {
        const pod = own[i];
        const state =
          pod === undefined
            ? 'missing'
            : i >= wanted && show.has('surplus')
              ? 'surplus'
              : pod.isReady
                ? 'taken'
                : 'starting';
        const label =
          pod === undefined
            ? texts.missing
            : `${pod.name}, ${state === 'surplus' ? texts.surplus : texts.states[stateOf(pod)]}`;
        const area = { x: start + i * (side + gap), y: top, width: side, height: side };
        return {
          ...area,
          ...named(pod?.id ?? 'gap', state === 'missing' ? 'gap' : 'wanted', label),
          state,
        };
      });
  const pad = isSmall ? 8 : 20;
  const controller =
    show.has('controller') && set !== null
      ? {
          x: start - pad,
          y: top - pad,
          width: Math.max(row, wanted * (side + gap) - gap) + 2 * pad,
          height: side + 2 * pad,
          ...named(input.manager, 'controller', `${texts.controller}, ${texts.counts(own.length)}`),
          name: texts.controller,
        }
      : null;
  return {
    ...size,
    title:
      show.has('wanted') && set !== null
        ? {
            x: room.x + room.width / 2,
            y: top - pad - 12,
            text: texts.wanted(wanted, show.has('labels') ? labelOf(set.selector) : ''),
          }
        : null,
    controller,
    places,
    ...nodesOf(input, top + side + pad, isSmall, named),
  };
}

export function naming(selection: string | null) {
  return (id: string, layer: string, label: string): Named => ({
    id,
    layer,
    label,
    selected: id === selection,
  });
}

/** `app=web`; '' = there is none but what a controller has added for itself. */
function labelOf(labels: Readonly<Record<string, string>>): string {
  const [label] = Object.entries(labels).filter(([key]) => !key.endsWith('-hash'));
  return label?.join('=') ?? '';
}

/** So many pods find room on a node without getting smaller. */
const ON_A_NODE = 3;

function nodesOf(
  { room, show, nodes, pods, texts }: ReplicasInput,
  above: number,
  isSmall: boolean,
  named: ReturnType<typeof naming>,
): Pick<ReplicasMarks, 'nodes' | 'pods'> {
  if (nodes.length === 0) return { nodes: [], pods: [] };
  const gap = isSmall ? 8 : 24;
  const width = Math.min(280, (room.width - (nodes.length - 1) * gap) / nodes.length);
  const left = room.x + (room.width - nodes.length * (width + gap) + gap) / 2;
  const pod = isSmall ? 40 : 56;
  // Who has no node yet stands between the controller and the nodes.
  const way = isSmall ? 8 : 16;
  const y = above + pod + 2 * way;
  const height = Math.min(room.y + room.height - y - 8, ON_A_NODE * (pod + 12) + NAME + 12);
  const boxes = nodes.map((node, i) => ({
    ...node,
    ...named(
      node.id,
      'nodes',
      `${node.name}, ${texts.holds(pods.filter((pod) => pod.node === node.name).length)}`,
    ),
    x: left + i * (width + gap),
    y,
    width,
    height,
  }));
  const words = { named, texts, show };
  const blocks = boxes.flatMap((box) => {
    const own = pods.filter(({ node }) => node === box.name);
    return stacked(own, { ...box, x: box.x + 16, width: box.width - 24 }, pod, words);
  });
  const lost = pods.filter(({ node }) => node === '');
  const own = Math.min(Math.max(TWO_WORDS, width - 24), room.width / Math.max(1, lost.length) - 8);
  const start = room.x + (room.width - lost.length * (own + 8) + 8) / 2;
  const waiting = lost.map((one, i) =>
    blockOf(one, { x: start + i * (own + 8), y: above + way, width: own, height: pod }, words),
  );
  return {
    nodes: show.has('nodes') ? boxes : [],
    pods: show.has('pods') ? [...blocks, ...waiting] : [],
  };
}

interface Words {
  readonly named: ReturnType<typeof naming>;
  readonly texts: WorkloadTexts;
  readonly show: ReadonlySet<string>;
}

/** The line at a node's foot. */
const NAME = 32;

/** One under the other, all of one size, so that none moves when another comes. */
function stacked(pods: readonly PodView[], area: Area, height: number, words: Words): PodBlock[] {
  const step = Math.min(height + 12, (area.height - NAME - 12) / Math.max(1, pods.length));
  return pods.map((pod, i) =>
    blockOf(pod, { ...area, y: area.y + 12 + i * step, height: step - 12 }, words),
  );
}

export function stateOf({ isEnding, isReady, node }: PodView): PodBlock['state'] {
  if (isEnding) return 'ending';
  if (node === '') return 'waiting';
  return isReady ? 'ready' : 'starting';
}

/** So wide is a pod that has room for its status beside its label. */
const TWO_WORDS = 136;

function blockOf(pod: PodView, area: Area, { named, texts, show }: Words): PodBlock {
  const state = stateOf(pod);
  // The line "Status" of `kubectl describe pod` (kubectl/pkg/describe/describe.go, describePod).
  const status = pod.isEnding ? 'Terminating' : pod.phase;
  const label = show.has('labels') && !pod.isEnding ? labelOf(pod.labels) : '';
  return {
    ...area,
    ...named(pod.id, 'pods', `${pod.name}, ${texts.states[state]}`),
    text: pod.name,
    note: label === '' ? status : area.width < TWO_WORDS ? label : `${status} · ${label}`,
    isRoomy:
      area.height >= 52 &&
      area.width >= Math.max(pod.name.length, show.has('labels') ? 16 : 10) * 12 + 12,
    state,
  };
}
