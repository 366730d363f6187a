import type { Area } from '../../../../ui/marks';
import type { FigureProps } from '../../../../ui/viewProps';
import type { PlacementView, StagedNode, StagedPod } from '../../placement';
import type { Review } from '../../types';

/** Who is on the stage of the placement figure, and where nodes and pods stand. Every layer draws into this frame. */

export interface PlacementInput
  extends Pick<FigureProps, 'instant' | 'room' | 'show' | 'selection' | 'lang'> {
  /** Layers of all steps: their room is kept from the start. */
  readonly ever: ReadonlySet<string>;
}

export interface Cast extends Pick<PlacementView, 'nodes' | 'pods'> {
  /** Pods that the lesson speaks of now, copies of one thing together: who waits, and who came last. */
  readonly parties: readonly (readonly [StagedPod, ...StagedPod[]])[];
  /** The one that verdicts and points are about; null = none. */
  readonly subject: StagedPod | null;
  readonly review: Review | null;
}

export interface Stage extends PlacementInput, Cast {
  /** Nodes are `cards` of one size; with their pods they are as wide as their CPU, in `rows` or at the ends of a `rope`. */
  readonly form: 'cards' | 'rows' | 'rope';
  /** Who waits stands above the nodes instead of beside them. */
  readonly isNarrow: boolean;
  /** Sizes of letters. */
  readonly big: number;
  readonly small: number;
}

export interface Frame extends Stage {
  /** For pods without a node. */
  readonly lobby: Area;
  /** What the nodes take, with what is said beside them. */
  readonly field: Area;
  readonly boxes: readonly NodeBox[];
  /** From a node's edge to what is in it, and the height of the line with its name. */
  readonly pad: number;
  readonly head: number;
  readonly sizeOf: (pod: StagedPod) => Pick<Area, 'width' | 'height'>;
  /** Of pods that are seen on their nodes, by their ids. */
  readonly seats: ReadonlyMap<string, Area>;
}
export interface NodeBox extends Area, StagedNode {
  /** Where the next pod would begin. */
  readonly free: Pick<Area, 'x' | 'y'>;
}

export const isWaiting = ({ pod }: StagedPod): boolean => !pod.spec.nodeName;

export const isSpokenOf = ({ parties }: Cast, one: StagedPod): boolean =>
  parties.some((party) => party.includes(one));

/** Objects know their age to the second. */
const TOGETHER = 1_000_000;

export function castOf({ objects }: FigureProps['instant']): Cast {
  const view = objects.get('placement');
  const { nodes = [], pods = [] } = view?.kind === 'placement' ? view : {};
  const byOwner = new Map<string, [StagedPod, ...StagedPod[]]>();
  const fresh = pods
    .filter(({ isNew }) => isNew)
    .sort((a, b) => a.createdAt - b.createdAt || (a.id < b.id ? -1 : 1));
  for (const one of fresh) {
    const owner = one.pod.metadata.ownerReferences?.[0]?.uid ?? one.id;
    byOwner.set(owner, [...(byOwner.get(owner) ?? []), one] as [StagedPod]); // it has this one at least
  }
  const newest = fresh.at(-1)?.createdAt ?? 0;
  const parties = [...byOwner.values()].filter((party) =>
    party.some((one) => isWaiting(one) || one.createdAt >= newest - TOGETHER),
  );
  const tried = parties.flat().sort((a, b) => b.decided - a.decided);
  const subject = tried.find(isWaiting) ?? tried[0] ?? null;
  return { nodes, pods, parties, subject, review: subject?.review ?? null };
}

export const NARROW = 640;

const PHONE = { width: 358, height: 360 };

/** A room between a phone's and a desk's has the phone's picture, larger by this much. */
export function zoomOf({ width, height }: Area): number {
  return width < NARROW ? Math.max(1, Math.min(width / PHONE.width, height / PHONE.height)) : 1;
}

export function stageOf(input: PlacementInput): Stage {
  const { ever, room } = input;
  const cast = castOf(input.instant);
  const isNarrow = room.width < NARROW;
  const hasRope = ever.has('rope') && cast.nodes.length === 2;
  return {
    ...input,
    ...cast,
    form: hasRope ? 'rope' : ever.has('pods') ? 'rows' : 'cards',
    isNarrow,
    big: isNarrow ? 14 : 20,
    small: isNarrow ? 12 : 14,
  };
}

/** The upper right corner is for the way to the numbers, on a phone for the time that has passed. */
const CORNER = { width: 72, height: 52 };
/** Between two pods. */
export const SEAM = 4;

/** `foot` = the height of what is printed under the nodes. */
export function frameOf(stage: Stage, foot: number): Frame {
  const { room, form, isNarrow, nodes, pods, show } = stage;
  const side = isNarrow || form === 'rope' ? 0 : Math.min(328, room.width * 0.28);
  const top = room.y + CORNER.height + (isNarrow && form !== 'rope' ? 20 : 0);
  const space = {
    x: room.x + side,
    y: top,
    width: room.width - side,
    height: room.y + room.height - top - foot - (isNarrow ? 0 : 12),
  };
  const { areas, unit, ...measures } =
    form === 'cards' ? asCards(stage, space) : byCpu(stage, space);
  const { pad, head, tall } = measures;
  const sizeOf = ({ requests }: StagedPod) => ({
    width: form === 'cards' ? tall : Math.max(SEAM, (requests.cpu ?? 0) * unit - SEAM),
    height: tall,
  });
  const seats = new Map<string, Area>();
  const boxes = nodes.map((node, i): NodeBox => {
    const area = areas[i] ?? space;
    const corner = isNarrow ? 4 : pad * 0.6;
    const free =
      form === 'cards'
        ? {
            x: area.x + area.width - corner - tall,
            y: area.y + (isNarrow ? corner : area.height - corner - tall),
          }
        : { x: area.x + pad, y: area.y + head };
    for (const one of pods) {
      if (
        one.pod.spec.nodeName !== node.name ||
        isOver(one) ||
        !(isSpokenOf(stage, one) || show.has('pods'))
      )
        continue;
      seats.set(one.id, { ...free, ...sizeOf(one) });
      free.x += (form === 'cards' ? -1 : 1) * (sizeOf(one).width + SEAM);
    }
    return { ...node, ...area, free };
  });
  const y = areas[0]?.y ?? top;
  const field = { ...space, y, height: Math.max(y, ...areas.map((one) => one.y + one.height)) - y };
  const lobby = isNarrow
    ? { x: room.x, y: room.y + 8, width: room.width - CORNER.width, height: top - room.y - 12 }
    : { x: room.x, y, width: side - 24, height: field.height };
  return { ...stage, lobby, field, boxes, pad, head, sizeOf, seats };
}

/** It takes no room any more. */
export function isOver({ pod: { status } }: StagedPod): boolean {
  return status.phase === 'Succeeded' || status.phase === 'Failed';
}

interface Arranged extends Pick<Frame, 'pad' | 'head'> {
  /** One for each node. */
  readonly areas: readonly Area[];
  /** Pixels for a thousandth of a CPU, and the height of a pod. */
  readonly unit: number;
  readonly tall: number;
}

function asCards({ nodes, isNarrow }: Stage, space: Area): Arranged {
  const gap = isNarrow ? 4 : space.height < 400 ? 12 : 16;
  const columns = Math.max(3, Math.ceil(Math.sqrt(nodes.length)));
  const width = (space.width + gap) / columns - gap;
  const height = Math.min(
    isNarrow ? 88 : 160,
    (space.height + gap) / Math.ceil(nodes.length / columns) - gap,
  );
  return {
    areas: nodes.map((_, i) => ({
      x: space.x + (i % columns) * (width + gap),
      y: space.y + Math.floor(i / columns) * (height + gap),
      width,
      height,
    })),
    unit: 0,
    tall: isNarrow ? 16 : height < 100 || width < 200 ? 24 : height < 130 ? 32 : 40,
    pad: isNarrow ? 6 : width < 250 ? 14 : 24,
    head: isNarrow ? 22 : Math.min(56, height * 0.38),
  };
}

function byCpu({ nodes, isNarrow, form, room }: Stage, space: Area): Arranged {
  const isRope = form === 'rope';
  const [pad, gap] = isNarrow ? [5, 4] : [12, space.height < 400 ? 12 : 20];
  const most = Math.max(1, ...nodes.map(({ allocatable }) => allocatable.cpu ?? 0));
  // The rest is for what sticks out, and for what a node says.
  const share = isRope ? (isNarrow ? 0.49 : 0.46) : isNarrow ? 0.8 : 0.62;
  const unit = (space.width * share - 2 * pad + SEAM) / most;
  const own = isRope
    ? Math.min(isNarrow ? 60 : 124, room.height * 0.23)
    : (space.height + gap) / nodes.length - gap;
  const height = Math.min(isNarrow ? 96 : 128, own);
  const head = isNarrow ? 22 : Math.min(48, height * 0.4);
  // Where nothing has room beside a node, it speaks in a line under its pods.
  const tall = Math.max(12, height - head - (isNarrow && !isRope ? 20 : pad));
  const spare = isRope || isNarrow ? 0 : (space.height + gap - nodes.length * (height + gap)) / 3;
  const areas = nodes.map(({ allocatable }, i) => {
    const width = (allocatable.cpu ?? 0) * unit - SEAM + 2 * pad;
    return isRope
      ? { x: space.x + i * (space.width - width), y: space.y, width, height }
      : { x: space.x, y: space.y + spare + i * (height + gap), width, height };
  });
  return { areas, unit, tall, pad, head };
}
