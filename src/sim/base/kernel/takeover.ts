/**
 * Lets a student make a component's decisions in its place. This is called a takeover, and is how
 * the levels work. Each of the student's answers is a move. At each decision point, a component
 * computes its own choice, passes it to `decide`, and continues with the returned value. Without a
 * takeover, `decide` returns the component's own choice.
 *
 * A move is not a simulation event and takes no simulated time. A student who always makes the same
 * choice as the component therefore gets exactly the same sequence of events.
 */

import type { CurrentEvent, Question, Takeover, Turn } from './types';

/**
 * The context in which a component that is taken over handles one event. `turns` lists the
 * questions that the student has been asked so far, with the answers.
 */
interface Reaction {
  readonly takeover: Takeover;
  readonly event: CurrentEvent;
  turns: readonly Turn[];
}

/**
 * Set only while `reactUnderTakeover` runs. It is a module variable because `decide` is called deep
 * inside the components, and a parameter would have to be passed through every function in between.
 */
let reaction: Reaction | null = null;

/**
 * Returns the student's move, or else `componentChoice`, which is what the component's rules chose.
 * `buildQuestion` is called only if this `kind` of decision is taken over.
 */
export function decide<Option extends string>(
  kind: string,
  componentChoice: Option,
  buildQuestion: () => Omit<Question, 'options' | 'refinements'> & {
    readonly options: readonly Option[];
    readonly refinements?: readonly Option[];
  },
): Option {
  if (reaction === null || !isTakenOver(kind)) return componentChoice;
  const { takeover, event, turns } = reaction;
  const question = buildQuestion();
  const { subject, identity, options, refinements = [] } = question;
  const { subjects, moves } = takeover;
  const isStudentsSubject =
    subjects.length === 0 || subjects.some((prefix) => subject.startsWith(prefix));
  if (!isStudentsSubject) return componentChoice;
  const findOption = (move: string | null | undefined) =>
    [...options, ...refinements].find((option) => option === move);

  // A repeated question gets the earlier answer, and is not added to `turns` again.
  const earlierTurn = turns.find((turn) => identity !== undefined && turn.identity === identity);
  if (earlierTurn !== undefined) return findOption(earlierTurn.move) ?? componentChoice;

  // Once a move is missing or invalid, all later moves are ignored, because they would be matched
  // with the wrong questions.
  const isStudentPlaying = turns.at(-1)?.move !== null;
  const nextMove = isStudentPlaying ? findOption(moves[turns.length]) : undefined;
  const move = nextMove || null;
  const place = { entity: event.to, event: event.id, at: event.at };
  reaction.turns = [...turns, { ...question, ...place, kind, componentChoice, move }];
  return move ?? componentChoice;
}

/**
 * Whether this kind of decision is taken over for the event that is being handled. Even then,
 * `decide` returns the component's own choice for a subject outside the takeover's `subjects`, or
 * if the student's move is missing or invalid.
 */
export function isTakenOver(kind: string): boolean {
  return reaction?.takeover.kinds.includes(kind) === true;
}

/** Whether an event is addressed to an entity that is taken over, within the takeover's period. */
export function coversEvent(
  { entities, from, until }: Takeover,
  { to, at }: CurrentEvent,
): boolean {
  return at >= from && at <= until && entities.includes(to);
}

/**
 * Calls `react`, an entity's handler for `event`, with the takeover active. Returns the handler's
 * result, and `turns` with any new turns appended.
 */
export function reactUnderTakeover<Result>(
  takeover: Takeover,
  event: CurrentEvent,
  turns: readonly Turn[],
  react: () => Result,
): readonly [Result, readonly Turn[]] {
  const current: Reaction = { takeover, event, turns };
  reaction = current;
  try {
    const result = react();
    return [result, current.turns];
  } finally {
    reaction = null;
  }
}
