import type { Lang } from './text';

/** A Korean character is a whole syllable. Spaces count in both languages. */
const CHARS_PER_SECOND: Readonly<Record<Lang, number>> = { en: 20, ko: 13 };
/** For looking from the picture to the sentence, and back. */
const GLANCE_SECONDS = 1;
const MIN_SECONDS = 2;
/** A longer text quotes a command or an error, which is skimmed. */
const MAX_SECONDS = 12;

/** Returns for how long a sentence stays above a picture at normal speed. */
export function getReadingSeconds(text: string, lang: Lang): number {
  const seconds = GLANCE_SECONDS + text.length / CHARS_PER_SECOND[lang];
  return Math.min(MAX_SECONDS, Math.max(MIN_SECONDS, seconds));
}
