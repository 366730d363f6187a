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
  // Other talks are stored under a hash of their parts. Browsers compress their links differently.
  const name = isShipped
    ? source
    : randomUint32(0, talk.parts.map(getPartKey).join(), 0).toString(16);
  const parts = talk.parts.some(isEnding) ? talk.parts : [...talk.parts, ENDING];
  const soloTalk = { ...talk, parts, alone: { name, payload: source } };
  const { part, chapter, link } = readPlayedTalk(name);
  // A talk may have the same part twice.
  const chapterStart = listChapters(soloTalk)[chapter]?.start ?? 0;
  const resumeIndex = parts.findIndex(
    (other, i) => i >= chapterStart && getPartKey(other) === part,
  );
  const canResume = start === null && resumeIndex >= 0;
  if (canResume) openPart(orrery, soloTalk, resumeIndex, { link });
  else openPart(orrery, soloTalk, start ?? chapterStart);
}
