/** Starts or continues a talk for one student. */

import type { Orrery } from '../../hooks/useOrrery';
import { getPartKey, type Talk } from '../../protocols/talk';
import { randomUint32 } from '../../sim/kernel/random';
import { readPlayedTalk } from './playedTalks';
import { ENDING, findShippedTalk } from './story/story';
import { isEnding, listChapters } from './talkChapters';
import { openPart } from './talkNavigation';

/** `source` is as in the talk's link. Without a `start`, it continues where the student stopped. */
export function playAlone(orrery: Orrery, talk: Talk, source: string, start: number | null): void {
  const isShipped = findShippedTalk(source, 'en') !== null;
  // The parts name a talk of one's own, because browsers may compress its link differently.
  const name = isShipped
    ? source
    : randomUint32(0, talk.parts.map(getPartKey).join(), 0).toString(16);
  const parts = talk.parts.some(isEnding) ? talk.parts : [...talk.parts, ENDING];
  const played = { ...talk, parts, alone: { name, payload: source } };
  const { part, chapter, link } = readPlayedTalk(name);
  // A talk may have the same part twice.
  const chapterStart = listChapters(played)[chapter]?.start ?? 0;
  const index = parts.findIndex((other, i) => i >= chapterStart && getPartKey(other) === part);
  if (start !== null || index < 0) openPart(orrery, played, start ?? chapterStart);
  else openPart(orrery, played, index, { link });
}
