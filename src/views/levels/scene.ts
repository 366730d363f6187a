/**
 * Lets a level use one layout function both while the student decides (the "board") and while the
 * consequences are animated (the "film"), by converting both inputs to a `Scene`. `Picture` is the
 * simulation's state, and `Known` is what the student's component knows at a decision.
 */

import type { Lang } from '../../i18n/text';
import type { Turn } from '../../sim/base/kernel/types';
import type { Point } from '../../viz/geometry';
import { createMessageMark, type MessageItem } from '../../viz/kit/message';
import { createTagMark, measureTag, type TagItem } from '../../viz/kit/tag';
import type { Mark } from '../../viz/marks';
import type { BoardInput, LevelCanvas, PictureInput } from './roleView';

export interface Scene<Known, Picture> {
  readonly picture: Picture;
  /** The decision that waits for the student. It is null in a film. */
  readonly turn: Turn<Known> | null;
  readonly moves: readonly (Turn<Known> & { readonly choice: string })[];
  /** The last of `moves` has just been made, and `picture` does not show its effect yet. */
  readonly isMoveLeaving: boolean;
  /** Only what the component can know is drawn. */
  readonly isVeiled: boolean;
  readonly canvas: LevelCanvas;
  readonly lang: Lang;
}

export function toBoardScene<Known, Picture>(
  input: BoardInput<Known, unknown, Picture>,
): Scene<Known, Picture> {
  const { picture, turn, earlier, chosen, canvas, lang } = input;
  const scene = { picture, canvas, lang, isVeiled: true };
  if (chosen === null) return { ...scene, turn, moves: earlier, isMoveLeaving: false };
  return {
    ...scene,
    turn: null,
    moves: [...earlier, { ...turn, choice: chosen }],
    isMoveLeaving: true,
  };
}

export function toFilmScene<Known, Picture>(
  input: PictureInput<Known, unknown, Picture>,
): Scene<Known, Picture> {
  const { picture, turns, isVeiled = false, canvas, lang } = input;
  return { picture, turn: null, moves: turns, isMoveLeaving: false, isVeiled, canvas, lang };
}

/** A message that travels from `origin` when it first appears, and then stays at `at`. */
export function createSentMessage(message: MessageItem, origin: Point, at: Point): Mark {
  const direction = { x: at.x - origin.x, y: at.y - origin.y };
  return { ...createMessageMark(message, { ...at, direction }), origin };
}

export function createCenteredTag(tag: TagItem, center: Point): Mark {
  const { width, height } = measureTag(tag);
  return createTagMark(tag, { x: center.x - width / 2, y: center.y - height / 2 });
}

/** The red tag that names what a move has broken. */
export function createHarmTag(id: string, text: string, center: Point): Mark {
  return createCenteredTag({ id: `harm/${id}`, text, tone: 'fail', isSolid: true }, center);
}

/**
 * For a level that mixes types of decision. The simulation supplies only one type of picture, so
 * for a decision of another type, `sketch` builds a picture from what the component knows. Only the
 * moves of the shown picture's type are kept.
 */
export function narrowScene<Known, Picture extends { readonly type: string }>(
  scene: Scene<Known, Picture>,
  sketch: (known: Known) => Picture,
): Scene<Known, Picture> {
  const decision = scene.isMoveLeaving ? scene.moves.at(-1) : scene.turn;
  const sketched = decision ? sketch(decision.known) : scene.picture;
  const picture = sketched.type === scene.picture.type ? scene.picture : sketched;
  const moves = scene.moves.filter(({ known }) => sketch(known).type === picture.type);
  return { ...scene, picture, moves };
}
