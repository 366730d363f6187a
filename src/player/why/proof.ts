/**
 * Verifies an answer of "Why?" by replaying the run up to the same moment without the blamed
 * actions, and checking whether the symptom is gone.
 */

import { WHY_TEXTS } from '../../explain/why/texts';
import type { Proof } from '../../explain/why/types';
import type { EventId } from '../../sim/kernel/types';
import { COMMAND_MARGIN_MICROS, isAbsent } from './blame';
import { hasFailed } from './commands';
import { isWrong } from './finding';
import { startReplay } from './replay';
import type { Scope } from './scope';
import { createScope, iterateFindings, listSymptoms } from './symptoms';

/**
 * Replays the run without the actions in `events`, and returns what became of the finding whose ID
 * is `symptom`. Yields after every slice of the replay. Returns null if there is nothing to
 * remove or the replay fails.
 */
export function* proveChain(
  scope: Scope,
  symptom: string,
  events: readonly EventId[],
): Generator<void, Proof | null> {
  const { history, at } = scope;
  const removed = events
    .flatMap((id) => history.event(id) ?? [])
    .filter(({ body }) => body.type === 'script');
  // Only actions can be left out of a replay.
  if (removed.length === 0 || removed.length < events.length) return null;
  const until = symptom.startsWith('command:') ? at + COMMAND_MARGIN_MICROS : at;
  const replay = startReplay(history, removed, at, until);
  while (!replay.isComplete) {
    replay.extendBySlice();
    yield;
  }
  if (replay.failure !== null) return null;
  const result = judgeReplay(scope, createScope(replay, until), symptom);
  return { result, text: WHY_TEXTS.proof(result, removed.length), at };
}

/** `absent` means that the replay lacks the symptom's object, which proves nothing. */
function judgeReplay(original: Scope, replay: Scope, symptom: string): Proof['result'] {
  if (isAbsent(original, replay, symptom)) return 'absent';
  return hasSymptom(original, replay, symptom) ? 'remains' : 'gone';
}

function hasSymptom(original: Scope, replay: Scope, symptom: string): boolean {
  const [, since] = /^command:(\d+)$/.exec(symptom) ?? [];
  if (since !== undefined) return hasFailed(replay, Number(since));
  const listWrongFindings = (scope: Scope) =>
    [...iterateFindings(listSymptoms(scope))].filter(isWrong);
  // Another problem with the same subject, such as a second fault, also means that the symptom
  // remains. The exception is `network`, which is the subject of all cuts, even unrelated ones.
  const subject = listWrongFindings(original).find(({ id }) => id === symptom)?.subject;
  return listWrongFindings(replay).some(
    (finding) => finding.id === symptom || (finding.subject === subject && subject !== 'network'),
  );
}
