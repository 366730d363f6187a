/**
 * Starts or continues a talk for a student who goes through it without a presenter. A talk is a
 * sequence of slides, lessons and labs.
 */

import type { Orrery } from '../../hooks/useOrrery';
import { getPartKey, type Talk } from '../../protocols/talk';
import { randomUint32 } from '../../sim/kernel/random';
import { readPlayedTalk } from './playedTalks';
import { ENDING, findShippedTalk } from './story/story';
import { isEnding, listChapters } from './talkChapters';
import { openPart } from './talkNavigation';

/**
 * Opens `talk` at the part with the index `start`, or where the student stopped if `start` is null.
 * `source` is a shipped talk's name or an encoded talk.
 */
export function playAlone(orrery: Orrery, talk: Talk, source: string, start: number | null): void {
  const isShipped = findShippedTalk(source, 'en') !== null;
  // Progress in a custom talk is keyed by a hash of its parts, because its encoding in `source`
  // varies by browser.
  const name = isShipped
    ? source
    : randomUint32(0, talk.parts.map(getPartKey).join(), 0).toString(16);
  const parts = talk.parts.some(isEnding) ? talk.parts : [...talk.parts, ENDING];
  const soloTalk = { ...talk, parts, alone: { name, payload: source } };
  const { part, chapter, link } = readPlayedTalk(name);
  // A talk may have the same part twice, so the search starts at the stored chapter.
  const chapterStart = listChapters(soloTalk)[chapter]?.start ?? 0;
  const resumeIndex = parts.findIndex(
    (other, i) => i >= chapterStart && getPartKey(other) === part,
  );
  const canResume = start === null && resumeIndex >= 0;
  if (canResume) openPart(orrery, soloTalk, resumeIndex, { link });
  else openPart(orrery, soloTalk, start ?? chapterStart);
}
