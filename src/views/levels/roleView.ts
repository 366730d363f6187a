/**
 * In a level, the student makes the decisions of one component: the role. Each role supplies two
 * drawings and their sentences. The board shows what the component knows while it decides. The
 * picture shows the whole cluster afterwards: in the reveal, which replays what the student's moves
 * caused, and in the comparison with the real component's result.
 */

import type { Lang } from '../../i18n/text';
import type { LevelRequest } from '../../scenario/levels/playLevel';
import type { PlayedTurn } from '../../scenario/levels/types';
import type { Size } from '../../scenario/panel';
import type { Scenario } from '../../scenario/types';
import type { Turn } from '../../sim/kernel/types';
import type { Mark, Tone } from '../../viz/marks';

/** In unscaled pixels. A narrow canvas is at least 330 by 320, and a wide one 640 by 400. */
export interface LevelCanvas extends Size {
  readonly isNarrow: boolean;
}

export interface RoleContext {
  readonly lang: Lang;
  readonly scenario: Scenario;
}

export interface BoardInput<Known, Reason, Picture> extends RoleContext {
  /** The decision that the clock waits for. The board must not show its `ownChoice` or `reason`. */
  readonly turn: Turn<Known, Reason>;
  /** The student's earlier moves. */
  readonly earlier: readonly PlayedTurn<Known, Reason>[];
  /** The move that the student has just made, whose consequences are still being computed. */
  readonly chosen: string | null;
  /** The whole truth. Draw from it only what the board marks as unknown to the component. */
  readonly picture: Picture;
  readonly canvas: LevelCanvas;
}

export interface PictureInput<Known, Reason, Picture> extends RoleContext {
  readonly picture: Picture;
  /** The moves that have been made up to this frame. */
  readonly turns: readonly PlayedTurn<Known, Reason>[];
  /** In a comparison, the index of the first move that differs; otherwise null. */
  readonly differingMove: number | null;
  /** False for the real component's side of a comparison. */
  readonly isStudents: boolean;
  readonly canvas: LevelCanvas;
}

export interface Board {
  /** A mark whose entity is `toMoveId(option)` makes that move. Other options get buttons. */
  readonly marks: readonly Mark[];
  /** The key of the mark that can be dragged onto the marks that make moves. */
  readonly draggedKey?: string;
}

/**
 * The drawback of a solution that beats the real component, which explains why it acts otherwise.
 */
export interface Price {
  readonly text: string;
  /** Shows the price on both sides. `result` is the sentence above them then. */
  readonly experiment?: { readonly label: string; readonly result: string } & NonNullable<
    LevelRequest['aftermath']
  >;
}

/** In every text, code is in backticks. */
export interface RoleView<Known = unknown, Reason = unknown, Picture = unknown> {
  getTone(scenario: Scenario): Tone;
  /** The name of the real component, such as `kube-scheduler`. */
  getRealName(context: RoleContext): string;
  /** How the component that plays here differs from the real one of that name, if it does. */
  describeSimplification?(context: RoleContext): string | null;
  /** Whether the reveal starts with the level, because the student has seen little of it. */
  readonly revealsFromStart: boolean;

  /** What the component knows. It is drawn while the clock waits. */
  layoutBoard(input: BoardInput<Known, Reason, Picture>): Board;
  /** The sentence above the board: what has happened, and what to do. */
  describeTurn(turn: Turn<Known, Reason>, context: RoleContext): string;
  /** The text of an option's button, and of the class's vote. */
  describeOption(turn: Turn<Known, Reason>, option: string, context: RoleContext): string;
  /** A move that was made, in a few words. */
  describeMove(turn: PlayedTurn<Known, Reason>, context: RoleContext): string;
  /** What the student chose, what the component chose instead, and its recorded reason. */
  explainDifference(turn: PlayedTurn<Known, Reason>, context: RoleContext): string;

  /** The whole truth. It is drawn in the reveal, and twice in the comparison. */
  layoutPicture(input: PictureInput<Known, Reason, Picture>): readonly Mark[];
  /** The sentence above a frame of the reveal. */
  describePicture(picture: Picture, context: RoleContext): string;
  /** The result in a few words, such as `4 of 5 run`. */
  summarize(picture: Picture, context: RoleContext): string;
  /** Called if the student has solved a level that the component loses. */
  findPrice?(students: Picture, components: Picture, context: RoleContext): Price | null;
}

const MOVE_PREFIX = 'move:';

export function toMoveId(option: string): string {
  return MOVE_PREFIX + option;
}

/** Returns null for the entity of a mark that makes no move. */
export function toOption(entity: string | null | undefined): string | null {
  return entity?.startsWith(MOVE_PREFIX) ? entity.slice(MOVE_PREFIX.length) : null;
}
