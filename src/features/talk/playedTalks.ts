/**
 * Stores how far a student has got in each talk that they go through without a presenter, and what
 * they answered on the way. A talk is a sequence of slides, lessons and labs.
 */

import * as v from 'valibot';
import { storeItem } from '../../store/browserStorage';
import { PLAYED_KEY_PREFIX } from './firstHour';

const answerSchema = v.object({
  /** The part of the talk that asked the question, as returned by `getPartKey`. */
  part: v.string(),
  /** Identifies the question within that part. */
  id: v.string(),
  /** `question`, `chosen` and `correct` are display texts, in the language used when answering. */
  question: v.string(),
  chosen: v.string(),
  correct: v.string(),
  isRight: v.boolean(),
});

const playedTalkSchema = v.object({
  /** The key of the part to resume at. If the talk no longer has that part, `chapter` is used. */
  part: v.string(),
  chapter: v.pipe(v.number(), v.integer(), v.minValue(0)),
  isFinished: v.boolean(),
  answers: v.array(answerSchema),
  /**
   * A link to the position in that part: a lesson's step, or a lab with the work done in this talk.
   */
  link: v.optional(v.pipe(v.string(), v.regex(/^#\/(?:s|lab)\//))),
});

type PlayedTalk = v.InferOutput<typeof playedTalkSchema>;
export type TalkAnswer = v.InferOutput<typeof answerSchema>;

const NOT_STARTED: PlayedTalk = { part: '', chapter: 0, isFinished: false, answers: [] };

/**
 * Progress that could not be written to localStorage, by talk name. It is kept in memory so that
 * the talk's last page can still list the answers.
 */
const unstored = new Map<string, PlayedTalk>();

export function readPlayedTalk(name: string): PlayedTalk {
  try {
    const stored = localStorage.getItem(PLAYED_KEY_PREFIX + name) ?? '';
    return unstored.get(name) ?? v.parse(playedTalkSchema, JSON.parse(stored));
  } catch {
    return unstored.get(name) ?? NOT_STARTED;
  }
}

export function updatePlayedTalk(name: string, changes: Partial<PlayedTalk>): void {
  const played = { ...readPlayedTalk(name), ...changes };
  const key = PLAYED_KEY_PREFIX + name;
  if (storeItem(() => localStorage, key, JSON.stringify(played), 'setting')) unstored.delete(name);
  else unstored.set(name, played);
}

/** The progress in each talk, keyed by the talk's name. */
export type PlayedTalks = Readonly<Record<string, PlayedTalk>>;

export function readPlayedTalks(): PlayedTalks {
  const names = new Set(unstored.keys());
  try {
    for (const key of Object.keys(localStorage))
      if (key.startsWith(PLAYED_KEY_PREFIX)) names.add(key.slice(PLAYED_KEY_PREFIX.length));
  } catch {
    // localStorage is blocked, so only the progress in memory is returned.
  }
  return Object.fromEntries([...names].map((name) => [name, readPlayedTalk(name)]));
}

/** Returns null if the value is invalid. */
export function parsePlayedTalks(value: unknown): PlayedTalks | null {
  const name = v.pipe(v.string(), v.regex(/^[\w-]{1,64}$/));
  const parsed = v.safeParse(v.record(name, playedTalkSchema), value);
  return parsed.success && !Array.isArray(value) ? parsed.output : null;
}

/**
 * Merges imported progress into the stored progress. For each talk, it keeps the position that is
 * further along, and the answers of both. Returns how many talks have changed.
 */
export function importPlayedTalks(talks: PlayedTalks): number {
  let changedCount = 0;
  for (const [name, imported] of Object.entries(talks)) {
    const known = readPlayedTalk(name);
    const isNotStarted = known.part === '';
    const isFurther = imported.isFinished || imported.chapter > known.chapter || isNotStarted;
    // The stored `link` points into the old part, so it is cleared even if the import has none.
    if (isFurther && !known.isFinished)
      updatePlayedTalk(name, { link: undefined, ...imported, answers: known.answers });
    for (const answer of imported.answers) recordAnswer(name, answer);
    if (JSON.stringify(readPlayedTalk(name)) !== JSON.stringify(known)) changedCount += 1;
  }
  return changedCount;
}

/**
 * Stores an answer unless the question already has one. A later answer is ignored, because the
 * student has seen the solution by then.
 */
export function recordAnswer(name: string, answer: TalkAnswer): void {
  const { answers } = readPlayedTalk(name);
  if (!answers.some(({ part, id }) => part === answer.part && id === answer.id))
    updatePlayedTalk(name, { answers: [...answers, answer] });
}
