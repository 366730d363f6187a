/**
 * Stores how far a student has got in each talk that they go through without a presenter, and what
 * they answered on the way. A talk is a sequence of slides, lessons and labs.
 */

import { KEY_KINDS, type Stored, storageKey } from '../../store/storage/keys';
import { record } from '../../store/storage/schema';
import { listStored, readStored, updateStored } from '../../store/storage/storage';

type PlayedTalk = Stored<'playedTalk'>;
export type TalkAnswer = PlayedTalk['answers'][number];

const NOT_STARTED: PlayedTalk = { part: '', chapter: 0, isFinished: false, answers: [] };

export function readPlayedTalk(name: string): PlayedTalk {
  return readStored(storageKey('playedTalk', name)) ?? NOT_STARTED;
}

export function updatePlayedTalk(name: string, changes: Partial<PlayedTalk>): void {
  updateStored(storageKey('playedTalk', name), (played = NOT_STARTED) => ({
    ...played,
    ...changes,
  }));
}

/** The progress in each talk, keyed by the talk's name. */
export type PlayedTalks = Readonly<Record<string, PlayedTalk>>;

export function readPlayedTalks(): PlayedTalks {
  return Object.fromEntries(listStored('playedTalk'));
}

/** Returns null if the value is invalid. */
export function parsePlayedTalks(value: unknown): PlayedTalks | null {
  let isValid = true;
  const talks = record(KEY_KINDS.playedTalk.schema)(value, () => {
    isValid = false;
  });
  if (talks === undefined || !isValid) return null;
  return Object.keys(talks).every((name) => /^[\w-]{1,64}$/.test(name)) ? talks : null;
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
