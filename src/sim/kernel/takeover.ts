/**
 * In a game level, a student takes over one component's decisions; each answer is a move. A
 * component calls `decide` where its rules have chosen, and goes on with the answer. Without a
 * takeover, the answer is its own choice.
 *
 * A move is no event and takes no time. A student who repeats the component's choices therefore
 * gets exactly the component's trace.
 */

import type { CurrentEvent, Question, Takeover, Turn } from './types';

/**
 * The handling of one event by a component that is taken over. `turns` are the decisions so far.
 */
interface Reaction {
  readonly takeover: Takeover;
  readonly event: CurrentEvent;
  turns: readonly Turn[];
}

/**
 * Set only while one reaction runs. Decisions lie deep in the components' rules, and a parameter
 * would bring the takeover into every function on the way there.
 */
let reaction: Reaction | null = null;

/**
 * Returns the student's move, or else `ownChoice`, which is what the component's rules chose. `ask`
 * is called only if a student may have to answer.
 */
export function decide<Option extends string>(
  kind: string,
  ownChoice: Option,
  ask: () => Omit<Question, 'options'> & { readonly options: readonly Option[] },
): Option {
  if (reaction === null || !isTakenOver(kind)) return ownChoice;
  const { takeover, event, turns } = reaction;
  const question = ask();
  const { subject, identity, options } = question;
  const { subjects, moves } = takeover;
  const isStudentsSubject =
    subjects.length === 0 || subjects.some((prefix) => subject.startsWith(prefix));
  if (!isStudentsSubject) return ownChoice;
  const findOption = (move: string | null | undefined) => options.find((option) => option === move);

  // A question that was asked before gets the same answer, and is no new turn.
  const earlierTurn = turns.find((turn) => identity !== undefined && turn.identity === identity);
  if (earlierTurn !== undefined) return findOption(earlierTurn.move) ?? ownChoice;

  // After a missing or impossible move, the later ones would answer other questions than were meant.
  const isStudentPlaying = turns.at(-1)?.move !== null;
  const nextMove = isStudentPlaying ? findOption(moves[turns.length]) : undefined;
  const move = nextMove || null;
  const place = { entity: event.to, event: event.id, at: event.at };
  reaction.turns = [...turns, { ...question, ...place, kind, ownChoice, move }];
  return move ?? ownChoice;
}

/** Whether `decide` may answer this kind of decision with something other than the own choice. */
export function isTakenOver(kind: string): boolean {
  return reaction?.takeover.kinds.includes(kind) === true;
}

/** Whether an event is for one of the student's entities, in the time in which the student decides. */
export function coversEvent(
  { entities, from, until }: Takeover,
  { to, at }: CurrentEvent,
): boolean {
  return at >= from && at <= until && entities.includes(to);
}

/** Runs an entity's reaction to `event`. Returns its result, and `turns` with the new ones added. */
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
