/** How far a student has played each talk alone, and what they answered on the way. */

import * as v from 'valibot';
import { storeItem } from '../../store/browserStorage';
import { PLAYED_KEY_PREFIX } from './firstHour';

const answerSchema = v.object({
  /** The key of the talk's part. */
  part: v.string(),
  /** Names the question within its part. */
  id: v.string(),
  /** These three are as the student read them, in the language of that time. */
  question: v.string(),
  chosen: v.string(),
  correct: v.string(),
  isRight: v.boolean(),
});

export const playedTalkSchema = v.object({
  /** The key of the part to continue with. If the talk no longer has it, the chapter decides. */
  part: v.string(),
  chapter: v.pipe(v.number(), v.integer(), v.minValue(0)),
  isFinished: v.boolean(),
  answers: v.array(answerSchema),
  /** The id of the step, if the part is a lesson. */
  step: v.optional(v.string()),
  /** The packed actions, if the part is a lab. They are apart from the student's own work in it. */
  work: v.optional(v.object({ actions: v.unknown(), at: v.number(), engine: v.string() })),
});

export type PlayedTalk = v.InferOutput<typeof playedTalkSchema>;
export type TalkAnswer = v.InferOutput<typeof answerSchema>;

const NOT_STARTED: PlayedTalk = { part: '', chapter: 0, isFinished: false, answers: [] };

/** What the browser refused to store, so that the ending still has this visit's answers. */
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

/** Only the first answer counts: the second one is given after seeing the first one's result. */
export function recordAnswer(name: string, answer: TalkAnswer): void {
  const { answers } = readPlayedTalk(name);
  if (!answers.some(({ part, id }) => part === answer.part && id === answer.id))
    updatePlayedTalk(name, { answers: [...answers, answer] });
}
