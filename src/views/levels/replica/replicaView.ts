/**
 * Selects the drawings and sentences for the levels in which the student plays a replica that
 * coordinates reads in a leaderless store. See `RoleView` for what each member is used for.
 */

import { findReadNeeds } from '../../../scenario/levels/roles/readNeeds';
import type {
  PictureRead,
  PictureRun,
  ReplicaPicture,
} from '../../../scenario/levels/roles/replica';
import {
  countResponses,
  type ReplicaKnowledge,
  type ReplicaReason,
} from '../../../sim/databases/protocols/leaderless/takenOver';
import type { FilmContext, Price, RoleContext, RoleView } from '../roleView';
import {
  isReadVeiled,
  layoutReplicaBoard,
  layoutReplicaPicture,
  listDecided,
} from './replicaLayout';
import { replicaLevelTexts } from './replicaTexts';
import { getShownResult } from './runStage';

/** A read that takes longer than this counts as slow: it has waited for another replica. */
const NOTICEABLE_MILLIS = 10;

export const replicaView: RoleView<ReplicaKnowledge, ReplicaReason, ReplicaPicture> = {
  getTone: () => 'etcd',
  getRealName: () => 'Cassandra',
  // The first hour shows a Cassandra that reads one copy, and never asks.
  getRunTitle({ scenario, lang }) {
    const protocol = scenario.cluster.lab?.lanes[0]?.protocol;
    const asksFirst = protocol?.kind === 'leaderless' && protocol.r > 1;
    return asksFirst && scenario.lab?.takeover?.kinds.includes('answer')
      ? replicaLevelTexts[lang].alwaysAsks
      : null;
  },
  describeSimplification: ({ lang }) => replicaLevelTexts[lang].simplification,
  layoutBoard: layoutReplicaBoard,
  layoutPicture: layoutReplicaPicture,
  // In a turn of kind `count`, the student picks R, the number of responses to wait for. In other
  // turns, the student chooses between answering from the local copy and waiting.
  describeTurn({ kind, known: { key, peers } }, { lang, scenario }) {
    const texts = replicaLevelTexts[lang];
    if (kind === 'count') return texts.askedToCount(key);
    const need = scenario.lab?.goals.find(({ id }) => id === key)?.text[lang] ?? texts.asked(key);
    const { lanes = [], regions = [] } = scenario.cluster.lab ?? {};
    if (peers.every(({ isSilent }) => isSilent))
      return `${lanes.length > 1 ? texts.cutOffInBoth : texts.cutOff} ${need}`;
    if (findReadNeeds(scenario, key).limitMillis !== null) return `${need} ${texts.timeToAsk}`;
    return `${regions.length > 1 ? texts.farAway : texts.connected} ${need}`;
  },
  listPicks: ({ kind }, option) => (kind === 'count' && option !== '1' ? [option] : []),
  describeOption({ kind, known: { key, value } }, option, { lang }) {
    const texts = replicaLevelTexts[lang];
    if (kind === 'count') return `R = ${option}`;
    return option === 'answer' ? texts.answer(`${key}=${value}`) : texts.wait;
  },
  describeMove({ choice }, { lang }) {
    const { moves } = replicaLevelTexts[lang];
    if (choice === 'answer' || choice === '1') return moves.answer;
    return choice === 'wait' ? moves.wait : moves.count(choice);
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
function describePicture(
  picture: ReplicaPicture,
  { lang, isVeiled }: FilmContext<ReplicaKnowledge, ReplicaReason, ReplicaPicture>,
): string {
  const texts = replicaLevelTexts[lang];
  const read = listDecided(picture).at(-1);
  const run = read?.runs.find(({ result }) => result === 'stale') ?? read?.runs.at(-1);
  if (read === undefined || run === undefined) return texts.noReadYet;
  const { key, runs, need } = read;
  const [got, latest] = [`${key}=${run.value}`, `${key}=${run.latest}`];
  const hasWriteLanded = run.write?.progress === 1;
  if (runs.some(({ result }) => result === 'waiting'))
    return hasWriteLanded ? texts.writeLands(latest) : '';
  switch (getShownResult({ run, read, isVeiled: isReadVeiled(read, isVeiled) })) {
    case 'stale':
      if (runs.some(({ result }) => result === 'fresh'))
        return need === 'anyValue' ? texts.staleButFine : texts.staleInOneRun(got, latest);
      if (run.write === null) return texts.stale(got, latest);
      return hasWriteLanded ? texts.writeLandsLate(latest) : texts.writeUnderway(got, latest);
    case 'unanswered':
      return need === 'notStale' ? texts.silentButSafe : texts.unanswered(key);
    case 'late':
      return texts.late(run.millis, read.limitMillis ?? 0);
    case 'fresh':
      return texts.fresh(key, run.millis);
    default:
      return texts.answeredAtOnce(got);
  }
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
