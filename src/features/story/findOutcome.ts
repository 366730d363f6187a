import type { StoryMark } from './storyMarks';

/**
 * The sentence that answers a question at the mark `asked`: the last one about the action that
 * plays next. It is undefined until the story has come that far.
 */
export function findOutcome(
  marks: readonly StoryMark[],
  asked: number,
  current: number,
  isAtRest: boolean,
): StoryMark | undefined {
  const next = marks[asked + 1];
  const last = marks.findLastIndex(({ action }) => action === next?.action);
  const hasEnded = current > last || (current === last && isAtRest);
  return asked >= 0 && hasEnded && marks[last]?.actor !== 'user' ? marks[last] : undefined;
}
