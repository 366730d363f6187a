import type { LocalizedText } from '../text';
import type { Topic } from '../topic';

export interface GlossaryEntry {
  readonly name: LocalizedText;
  /** The English text completes a sentence that starts with the term's name. */
  readonly definition: LocalizedText;
  /** The id of the lesson that shows it. */
  readonly lesson: string;
  /** Other forms of the term, in either language. */
  readonly aliases?: readonly string[];
  /** Restricts the term to one topic, because the word means something else elsewhere. */
  readonly topic?: Topic;
  /** Phrases in which the word means something else. A text with one gets no link. */
  readonly otherMeanings?: RegExp;
}
