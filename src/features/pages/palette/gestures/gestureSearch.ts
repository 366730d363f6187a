/** Finds the handles (buttons in a picture) that do what a what-if question describes. */

import { sum } from 'd3-array';
import type { LocalizedText } from '../../../../i18n/text';
import { MAP_PART_NAMES } from '../../../../scenario/format/panel';
import { memoizeByText } from '../../../../sim/base/kernel/memoize';
import { listNamedThings } from '../answers/things';
import { isKorean } from '../answers/words';
import { findCondition, listConcepts, REQUIRED_NOUNS, VERBS } from './concepts';
import type { Gesture, GesturePicture } from './gesture';

export interface FoundGesture {
  readonly id: number;
  readonly gesture: Gesture;
  /** The sentences of its story that say the most about the question. */
  readonly excerpt: readonly LocalizedText[];
}

export interface GestureResults {
  readonly isWhatIf: boolean;
  /** The gestures that match well, best first. */
  readonly found: readonly FoundGesture[];
  /** The picture of the handle that comes closest. */
  readonly picture: GesturePicture;
}

export type GestureSearch = (question: string) => GestureResults;

interface Document {
  readonly id: number;
  readonly gesture: Gesture;
  /** The concepts in the handle's label, for each language. */
  readonly names: readonly (readonly string[])[];
  /**
   * The concepts that only the preceding action's label has. The gesture ranks lower if a question
   * has none of them.
   */
  readonly premise: readonly string[];
  /** The concepts in the labels, the handle's key and the first sentence of the narration. */
  readonly does: ReadonlySet<string>;
  /** The concepts in each sentence of the narration. */
  readonly sentences: readonly ReadonlySet<string>[];
  readonly says: ReadonlySet<string>;
  /** The concepts in the name of the handle's picture. */
  readonly around: readonly string[];
}

interface Index {
  readonly documents: readonly Document[];
  /** Is higher for a word that fewer gestures have. */
  readonly getRarity: (word: string) => number;
}

const MAX_FOUND = 3;
const MAX_SENTENCES = 3;
const DURATION = /\d\s(?:s|min|seconds|minutes)\b/;
/**
 * The minimum scores. A what-if question has more words than the handle's label, so it needs less.
 * Any other query must be close to the label itself.
 */
const MIN_FIT = { whatIf: 0.42, other: 0.75, picture: 0.25 };
/** A further handle is listed if it fits nearly as well as the best. */
const MIN_FIT_SHARE = 0.8;
const WEIGHTS = {
  said: 0.5,
  picture: 0.8,
  outsideCondition: 0.25,
  earlierStep: 0.95,
  probe: 1.05,
  unasked: 0.55,
};

/** Creates the search function. It builds its index when the first question is asked. */
export function createGestureSearch(gestures: readonly Gesture[]): GestureSearch {
  let index: Index | undefined;
  return (question) => {
    index ??= buildIndex(gestures);
    return search(index, question);
  };
}

function buildIndex(gestures: readonly Gesture[]): Index {
  const documents = gestures.map(toDocument);
  // The labels' words recur in every search, and counting them took two thirds of its time.
  const getRarity = memoizeByText((word) =>
    Math.log(1 + documents.length / (8 + sum(documents, ({ does }) => Number(has(does, word))))),
  );
  return { documents, getRarity };
}

function toDocument(gesture: Gesture, id: number): Document {
  const { label, earlier, key, story } = gesture;
  const listBoth = ({ en, ko }: LocalizedText) => [en, ko].map(listConcepts);
  const before = earlier ? listBoth(earlier.label) : [];
  const own = listBoth(label);
  // A request sent after a change to the API server's rules only demonstrates that change, so it is
  // matched by the label of the change.
  const isProbe = earlier !== undefined && key === 'send';
  const names = isProbe ? before : own;
  // Undoing something, or acting on what was added, implies the earlier step, so the question need
  // not mention that step.
  const premises = (isProbe ? [] : before).map((words) =>
    words.filter((word) => !VERBS.includes(word) && !own.flat().includes(word)),
  );
  const premise = premises.some(({ length }) => length === 0) ? [] : premises.flat();
  const sentences = story.map(({ en, ko }) => new Set(listConcepts(`${en} ${ko}`)));
  const [verb = ''] = key.split('/');
  const does = new Set([before, own, listConcepts(verb), [...(sentences[0] ?? [])]].flat(2));
  // Actions on a machine happen in the cloud provider's console, so they also match "console".
  if (own.flat().includes('cloud')) does.add('console');
  const says = new Set(sentences.flatMap((it) => [...it]));
  const around = listPictureConcepts(gesture.picture);
  return { id, gesture, names, premise, does, sentences, says, around };
}

/**
 * Says whether `concepts` has the word. Korean words match by prefix, because stemming may have
 * left an ending on them.
 */
function has(concepts: ReadonlySet<string>, word: string): boolean {
  if (concepts.has(word) || !isKorean(word) || word.length < 2) return concepts.has(word);
  return [...concepts].some((it) => it.length > 1 && (it.startsWith(word) || word.startsWith(it)));
}

function listPictureConcepts(picture: GesturePicture): string[] {
  if (picture === 'map') return [];
  return [
    ...listConcepts(MAP_PART_NAMES[picture]),
    ...(picture.startsWith('cloud') ? ['cloud'] : []),
  ];
}

function search({ documents, getRarity }: Index, question: string): GestureResults {
  const condition = findCondition(question);
  const conditionWords = listConcepts(condition ?? question);
  // Ignore "add", because nearly any action can be called adding something, such as a taint.
  const conditionVerbs = VERBS.filter((verb) => verb !== 'add' && conditionWords.includes(verb));
  const conditionNouns = REQUIRED_NOUNS.filter((thing) => conditionWords.includes(thing));
  const words = listConcepts(question);
  const asked = new Set(words);
  const getWeight = (word: string): number =>
    getRarity(word) * (conditionWords.includes(word) ? 1 : WEIGHTS.outsideCondition);
  const total = sum(words, getWeight);

  /**
   * Scores a gesture by how much of the question it covers, and by how much of its label the
   * question contains.
   */
  function getFit({ gesture, names, premise, does, says, around }: Document): number {
    const covered = sum(words, (word) => {
      if (has(does, word)) return getWeight(word);
      if (around.includes(word)) return WEIGHTS.picture * getWeight(word);
      return has(says, word) ? WEIGHTS.said * getWeight(word) : 0;
    });
    const named = names.map(
      (name) =>
        sum(name, (word) => (has(asked, word) ? getRarity(word) : 0)) / sum(name, getRarity) || 0,
    );
    const verbs = VERBS.filter((verb) => names[0]?.includes(verb));
    // A question describes what is entered in a form and not its submit button, so the button's
    // verb need not match.
    const isForm = ['send', 'add-pod'].includes(gesture.key) && gesture.settings !== undefined;
    const isOtherVerb = !isForm && verbs.length > 0 && !verbs.some((verb) => asked.has(verb));
    const doesOther = conditionVerbs.length > 0 && !conditionVerbs.some((verb) => does.has(verb));
    const lacksPremise = premise.length > 0 && !premise.some((word) => has(asked, word));
    const lacksThing = conditionNouns.some((thing) => !does.has(thing) && !says.has(thing));
    const step = gesture.key === 'send' ? WEIGHTS.probe : WEIGHTS.earlierStep;
    return (
      (covered / total) *
      Math.sqrt(Math.max(...named)) *
      (isOtherVerb || doesOther || lacksPremise || lacksThing ? WEIGHTS.unasked : 1) *
      (gesture.earlier ? step : 1)
    );
  }

  const things = listNamedThings(question).flatMap(listConcepts);
  const ranked = documents
    .map((document) => ({ document, fit: total > 0 ? getFit(document) : 0 }))
    .sort((a, b) => b.fit - a.fit);
  const [best] = ranked;
  const least = Math.max(
    MIN_FIT[condition === null ? 'other' : 'whatIf'],
    MIN_FIT_SHARE * (best?.fit ?? 0),
  );
  const found = ranked
    .filter(({ fit }) => fit >= least)
    .map(({ document }) => document)
    .filter(({ does, says }) => things.every((thing) => does.has(thing) || says.has(thing)))
    .filter(
      ({ gesture }, i, all) => all.findIndex((it) => it.gesture.effect === gesture.effect) === i,
    )
    .slice(0, MAX_FOUND)
    .map((it) => ({ id: it.id, gesture: it.gesture, excerpt: excerpt(it, words, documents) }));
  const picture = best && best.fit >= MIN_FIT.picture ? best.document.gesture.picture : 'map';
  return { isWhatIf: condition !== null, found, picture };
}

/**
 * Picks the sentences of the narration to show. It prefers those that have the question's words
 * beyond the label, that give a duration, and that few other narrations share. Being rare counts
 * more for the first consequence, and most for the last sentence.
 */
function excerpt(
  { gesture: { story }, names, premise, sentences }: Document,
  words: readonly string[],
  documents: readonly Document[],
): LocalizedText[] {
  const further = words.filter((word) => !names.flat().includes(word));
  const scored = story.slice(1).map((sentence, i) => {
    const uses = sum(documents, (it) =>
      Number(it.gesture.story.some(({ en }) => en === sentence.en)),
    );
    const said = further.filter((word) => has(sentences[i + 1] ?? new Set(), word));
    const matches = sum(said, (word) => (premise.includes(word) ? 2 : 0.5));
    const rarity = (i === story.length - 2 ? 6 : i === 0 ? 4 : 2) / Math.sqrt(uses);
    return { sentence, score: matches + Number(DURATION.test(sentence.en)) + rarity };
  });
  const chosen = scored.toSorted((a, b) => b.score - a.score).slice(0, MAX_SENTENCES);
  return scored.filter((it) => chosen.includes(it)).map(({ sentence }) => sentence);
}
