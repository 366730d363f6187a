/**
 * Selects the drawings and sentences for the levels (games) in which the student plays a replica
 * that coordinates reads in a leaderless store. See `RoleView` for what each member is used for.
 */

import type {
  PictureRead,
  PictureRun,
  ReplicaPicture,
} from '../../../scenario/levels/roles/replica';
import {
  countResponses,
  type ReplicaKnowledge,
  type ReplicaReason,
} from '../../../sim/consistency/protocols/leaderless/takenOver';
import type { Price, RoleContext, RoleView } from '../roleView';
import { layoutReplicaBoard, layoutReplicaPicture, listDecided } from './replicaLayout';
import { replicaLevelTexts } from './replicaTexts';

/** A read that takes longer than this counts as slow: it has waited for another replica. */
const NOTICEABLE_MILLIS = 10;

export const replicaView: RoleView<ReplicaKnowledge, ReplicaReason, ReplicaPicture> = {
  getTone: () => 'etcd',
  getRealName: () => 'Cassandra',
  describeSimplification: ({ lang }) => replicaLevelTexts[lang].simplification,
  revealsFromStart: false,
  layoutBoard: layoutReplicaBoard,
  layoutPicture: layoutReplicaPicture,
  // In a turn of kind `count`, the student picks R, the number of responses to wait for. In other
  // turns, the student chooses between answering from the local copy and waiting.
  describeTurn({ kind, known: { key, value, peers } }, { lang }) {
    const texts = replicaLevelTexts[lang];
    if (kind === 'count') return texts.askedToCount(key);
    const isAlone = peers.every(({ isSilent }) => isSilent);
    const pair = `${key}=${value}`;
    return isAlone ? texts.askedInSilence(key, pair) : texts.asked(key, pair);
  },
  describeOption({ kind, known: { key, value } }, option, { lang }) {
    const texts = replicaLevelTexts[lang];
    if (kind === 'count') return `R = ${option}`;
    return option === 'answer' ? texts.answer(`${key}=${value}`) : texts.wait;
  },
  describeMove({ kind, known: { key }, choice }, { lang }) {
    if (kind === 'count') return `\`${key}\`: R = ${choice}`;
    return replicaLevelTexts[lang].moves[choice === 'answer' ? 'answer' : 'wait'](key);
  },
  explainDifference({ known: { key, peers }, reason: { required }, choice }, { lang }) {
    const texts = replicaLevelTexts[lang];
    const count = countResponses(choice, required, peers.length + 1);
    const yours = count === 1 ? texts.youAnswered(key) : texts.youWaited(key, count);
    return `${yours} ${required === 1 ? texts.theyAnswered : texts.theyWaited(required)}`;
  },
  describePicture,
  summarize(picture, { lang }) {
    const texts = replicaLevelTexts[lang];
    const flawCounts = (['stale', 'late', 'unanswered'] as const).flatMap((result) => {
      const { length } = listReadsWithResult(picture, result);
      return length === 0 ? [] : texts.counts[result](length);
    });
    return flawCounts.join(', ') || texts.allFresh;
  },
  findPrice,
};

/** Describes the latest decided read. If it returned a stale value in any run, that is reported. */
function describePicture(picture: ReplicaPicture, { lang }: RoleContext): string {
  const texts = replicaLevelTexts[lang];
  const { key = '', runs = [] } = listDecided(picture).at(-1) ?? {};
  const stale = runs.find(({ result }) => result === 'stale');
  if (stale !== undefined) {
    const isRightElsewhere = runs.some(({ result }) => result === 'fresh');
    const toSentence = isRightElsewhere ? texts.staleInOneRun : texts.stale;
    return toSentence(`${key}=${stale.value}`, `${key}=${stale.latest}`);
  }
  const run = runs.at(-1);
  if (run === undefined || run.result === 'stale') return texts.noReadYet;
  const wasOwnCopyCurrent = runs.length > 1 && runs.some(({ own, latest }) => own.value === latest);
  if (run.result === 'unanswered' && wasOwnCopyCurrent) return texts.unansweredInBoth(key);
  return texts.outcomes[run.result](key, run.millis);
}

/** Returns the reads whose result is `wanted` in at least one of the simulated runs. */
function listReadsWithResult(
  { reads }: ReplicaPicture,
  wanted: PictureRun['result'],
): PictureRead[] {
  return reads.filter(({ runs }) => runs.some(({ result }) => result === wanted));
}

function getSlowestMillis(reads: readonly PictureRead[]): number {
  return Math.max(0, ...reads.flatMap(({ runs }) => runs.map(({ millis }) => millis)));
}

/** Describes the drawbacks of the student's choices: stale, unanswered or slow reads. */
function findPrice(
  studentsPicture: ReplicaPicture,
  _: ReplicaPicture,
  { lang }: RoleContext,
): Price {
  const texts = replicaLevelTexts[lang];
  const formatKeys = (reads: readonly PictureRead[]) =>
    reads.map(({ key }) => `\`${key}\``).join(', ');
  const stale = listReadsWithResult(studentsPicture, 'stale');
  const unanswered = listReadsWithResult(studentsPicture, 'unanswered');
  const slow = listReadsWithResult(studentsPicture, 'fresh').filter(
    (read) => getSlowestMillis([read]) > NOTICEABLE_MILLIS,
  );
  // Mention slow reads only to contrast them with stale reads, and only if every read was answered.
  const mentionsWaiting = stale.length > 0 && unanswered.length === 0 && slow.length > 0;
  const sentences = [
    stale.length > 0 && texts.priceOfStale(formatKeys(stale)),
    unanswered.length > 0 && texts.priceOfSilence(formatKeys(unanswered)),
    mentionsWaiting && texts.priceOfWaiting(formatKeys(slow), getSlowestMillis(slow)),
    texts.priceOfKnowing,
  ];
  return { text: sentences.filter(Boolean).join(' ') };
}
