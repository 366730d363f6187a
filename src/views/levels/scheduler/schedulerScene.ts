/**
 * Builds the state that the scheduler levels draw, either from a decision that the student faces
 * (the "board") or from a frame of the animation after it. `isVeiled` is true until the level ends,
 * and `isStudents` is false when the real scheduler's moves are shown.
 */

import type {
  PicturePod,
  PlacementPicture,
  SchedulerBoard,
  SchedulerReason,
} from '../../../scenario/levels/roles/scheduler';
import { sumBy } from '../../../sim/base/kernel/lists';
import { LEAVE_PENDING } from '../../../sim/control-plane/scheduler/moves';
import type { BoardInput, PictureInput } from '../roleView';

export type SchedulerBoardInput = BoardInput<SchedulerBoard, SchedulerReason, PlacementPicture>;
export type SchedulerPictureInput = PictureInput<SchedulerBoard, SchedulerReason, PlacementPicture>;

export interface SchedulerScene extends PlacementPicture {
  readonly isStudents: boolean;
  readonly isVeiled: boolean;
  /** The moves so far that evicted a pod. Empty while the student decides. */
  readonly evictions: SchedulerPictureInput['turns'];
  readonly upcoming: SchedulerBoard['upcoming'];
  /** The level began with pods to come, whose row stays so that the nodes keep their size. */
  readonly hasUpcomingRow: boolean;
  /** The decision is whom to evict, so the pod cannot be told to wait. */
  readonly isPreempting: boolean;
  /** The cluster at the first decision, which fixes where a PodDisruptionBudget is drawn. */
  readonly start: PlacementPicture;
  /** Victims that are gone, which the ending shows above their nodes. */
  readonly evicted: readonly PicturePod[];
  /** The pod that the latest move has left Pending. */
  readonly leftPod: string | null;
}

export function toBoardScene(input: SchedulerBoardInput): SchedulerScene {
  const { turn, earlier, chosen, picture } = input;
  const { nodes, pods, pod, victims, upcoming } = turn.known;
  const waiting = picture.pods.filter(
    ({ name, node }) => node === '' && ![pod, ...pods].some((known) => known.name === name),
  );
  const isPlaced = turn.kind === 'schedule' && chosen !== null && chosen !== LEAVE_PENDING;
  const leaving = turn.kind === 'preempt' && chosen !== null ? [...victims, chosen] : victims;
  return {
    ...picture,
    // The picture adds each node's usage.
    nodes: nodes.map((node) => ({
      ...picture.nodes.find(({ name }) => name === node.name),
      ...node,
    })),
    pods: [
      ...markVictims(pods, leaving),
      ...waiting,
      { ...pod, node: isPlaced ? chosen : '', message: '' },
    ],
    upcoming,
    isPreempting: turn.kind === 'preempt',
    hasUpcomingRow: (earlier[0] ?? turn).known.upcoming.length > 0,
    start: (earlier[0] ?? turn).known,
    evicted: [],
    isStudents: true,
    isVeiled: true,
    evictions: [],
    leftPod: chosen === LEAVE_PENDING ? pod.name : null,
  };
}

/** A move is drawn as made while its request is on the way, so that no pod jumps back. */
export function toPictureScene({
  picture,
  turns,
  isVeiled = false,
  isStudents,
}: SchedulerPictureInput): SchedulerScene {
  const last = turns.at(-1);
  // A deleted pod whose containers have ended holds no CPU, and the next pod may have its place.
  const present = picture.pods.filter(
    ({ isEnding, phase }) => !(isEnding && (phase === 'Succeeded' || phase === 'Failed')),
  );
  const isPresent = ({ name }: { readonly name: string }) =>
    present.some((pod) => pod.name === name);
  const evictions = turns.filter(({ kind }) => kind === 'preempt');
  const victims = evictions.flatMap(({ known, choice }) =>
    known.pods.filter(({ name }) => name === choice),
  );
  const isPlaced = last?.kind === 'schedule' && last.choice !== LEAVE_PENDING;
  const pods = present.map((pod) =>
    isPlaced && pod.name === last.known.pod.name ? { ...pod, node: last.choice } : pod,
  );
  return {
    ...picture,
    pods: markVictims(
      pods,
      victims.map(({ name }) => name),
    ),
    upcoming: last?.known.upcoming.filter((pod) => !isPresent(pod)) ?? [],
    isPreempting: last?.kind === 'preempt',
    hasUpcomingRow: Boolean(turns[0]?.known.upcoming.length),
    isStudents,
    isVeiled,
    evictions,
    start: turns[0]?.known ?? picture,
    evicted: isVeiled ? [] : victims.filter((pod) => !isPresent(pod)),
    leftPod: last?.choice === LEAVE_PENDING ? last.known.pod.name : null,
  };
}

function markVictims(pods: readonly PicturePod[], names: readonly string[]): PicturePod[] {
  return pods.map((pod) => (names.includes(pod.name) ? { ...pod, isEnding: true } : pod));
}

/** Whether the pod's kubelet has rejected it, or has been sent more than its node has room for. */
export function isMisfit(pod: PicturePod, { nodes, pods }: PlacementPicture): boolean {
  const node = nodes.find(({ name }) => name === pod.node);
  if (node === undefined || pod.phase !== 'Pending') return pod.phase === 'Failed';
  const admitted = pods.filter(
    (other, i) =>
      other.node === node.name &&
      (other.phase === 'Running' || (other.phase === 'Pending' && i < pods.indexOf(pod))),
  );
  return sumBy([...admitted, pod], ({ milliCpu }) => milliCpu) > node.milliCpu;
}
