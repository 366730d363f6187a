/**
 * Chooses the cluster map's caption when nothing has happened for a moment. If the cluster is
 * waiting for something, such as an eviction timeout, the caption says so and playback speeds up.
 * Otherwise a final summary is shown.
 */

import { SECOND } from '../../../sim/kernel/time';
import {
  describeStorageOutage,
  findLeaseWait,
  findRenewalWait,
  findRequestWait,
  findRestartWait,
  findStorageWait,
} from './controlPlane';
import { findNodeWait, findReturningNode, listLostNodes } from './nodeFailures';
import { getPodId, hasUsers, judgeUsers, listStages, USERS_WINDOW_MICROS } from './status';
import {
  MESSAGE_SECONDS,
  QUIET_MICROS,
  SENTENCE_SECONDS,
  STEP_SPEED,
  type Teller,
  type WaitLine,
} from './story';
import { summarize } from './summary';
import { say } from './texts';
import { findWorkloadWait } from './workloads';

/** A wait without a timer is given up after this time. TCP retransmits at least every 120 s. */
const MAX_UNTIMED_WAIT_MICROS = 130 * SECOND;
/** How long to wait for effects that nothing predicts, such as those of a moved manifest. */
const SETTLE_MICROS = 3 * SECOND;
/** After a backoff, the kubelet restarts a container only at its next sync of the pod. */
const RESTART_SLACK_MICROS = 20 * SECOND;
const REROUTING_MICROS = 5 * SECOND;
const REROUTING_SPEED = 8;
const MAX_STORY_MICROS = 1200 * SECOND;
/** A shorter wait passes without a countdown. */
const MIN_COUNTDOWN_MICROS = 3 * SECOND;
const COUNTDOWN_SCREEN_SECONDS = 2.8;
const MAX_REVIEW_GAP_MICROS = 20 * SECOND;

/** Adds the next caption, if one is due. Returns false after the final summary. */
export function review(teller: Teller): boolean {
  if (tellOutage(teller)) return true;
  const isOverdue = teller.event.at - teller.story.touchedAt > MAX_STORY_MICROS;
  const awaited = isOverdue ? null : findAwaited(teller);
  if (awaited !== null) {
    showWait(teller, awaited);
    return true;
  }
  const { status, story } = teller;
  const outcomes = listStages(status).filter((stage) => !story.stagesBefore.includes(stage));
  teller.context.add({
    ...summarize(status, story.result),
    ...story.refusal,
    outcomes,
    holdSeconds: 0,
    speed: 'rest',
  });
  return false;
}

/**
 * Captions a control plane outage: first that changes cannot be stored, and on a later call that
 * users are still served. Returns whether it added a caption.
 */
function tellOutage(teller: Teller): boolean {
  const { status, story, event } = teller;
  if (status.outage === null) return false;
  const line = describeStorageOutage(status);
  if (line !== null && teller.isNews(line.kind, 1)) {
    teller.tell(line);
    return true;
  }
  const isServed =
    event.at - story.touchedAt >= USERS_WINDOW_MICROS &&
    judgeUsers(status) === 'served' &&
    !story.topics.has('requestFailed');
  const isAboutRequest = story.result === 'changeFailed' || findRequestWait(status) !== null;
  if (!isServed || isAboutRequest || !teller.isNews('stillServed', 1)) return false;
  teller.tell({
    kind: 'stillServed',
    sentence: say('stillServed'),
    subjects: listUsersPath(teller),
    outcomes: [status.outage === 'apiServerOff' ? 'servedWithoutApiServer' : 'servedWithoutEtcd'],
  });
  return true;
}

function listUsersPath({ status }: Teller): string[] {
  const nodes = status.nodes.map(({ metadata }) => `node/${metadata.name}`);
  return ['users', 'service', ...nodes, ...status.pods.map(getPodId)];
}

/** Returns what to wait for. Short waits come first, so that fast-forwarding does not skip them. */
function findAwaited(teller: Teller): WaitLine | null {
  const { status, story, event } = teller;
  const waited = event.at - story.changedAt;
  const users: WaitLine | null = hasUsers(status)
    ? { kind: 'watchUsers', subjects: [...story.subjects, 'users', 'service'] }
    : null;
  const hasFailure = status.outage !== null || listLostNodes(status).length > 0;
  const isUserImpactUnknown =
    hasFailure &&
    event.at - story.touchedAt < USERS_WINDOW_MICROS &&
    !story.topics.has('requestFailed');
  // The requests that were sent to a dropped endpoint end before the long wait for its eviction.
  const isRerouting =
    event.at - (story.topics.get('endpoints')?.at ?? -Infinity) < REROUTING_MICROS;
  const recoveries = () => [
    findLeaseWait(status),
    findReturningNode(status),
    findWorkloadWait(status, waited),
    isRerouting && users ? { ...users, kind: 'awaitRerouting' } : null,
    findNodeWait(status),
  ];
  // A proxy that was cut off or restarted may use old rules for a while.
  const mayRecover =
    !hasFailure && judgeUsers(status) !== 'served' && listStages(status).includes('podsReady');
  // The last requests that a deleted pod has served must not count in the closing sentence.
  const isLosingUsers = status.pods.length === 0 && judgeUsers(status) === 'someFail';
  const isSettling = story.refusal === null;
  const candidates = [
    findStorageWait(status),
    findRequestWait(status),
    isUserImpactUnknown ? users : null,
    findRenewalWait(status),
    ...(status.outage === null ? recoveries() : []),
    waited < MAX_UNTIMED_WAIT_MICROS ? findRestartWait(status) : null,
    (isSettling && waited < USERS_WINDOW_MICROS) || mayRecover || isLosingUsers ? users : null,
    (isSettling && waited < SETTLE_MICROS) || event.at < story.restartsBy
      ? { kind: 'settle', subjects: story.subjects }
      : null,
  ];
  return (
    candidates.find((wait) => wait && (wait.countdown || waited < MAX_UNTIMED_WAIT_MICROS)) ?? null
  );
}

/** A wait of unknown length starts slowly, since most are short. */
function getOpenWaitSpeed(waitedSeconds: number): number {
  if (waitedSeconds < 4) return STEP_SPEED;
  return waitedSeconds < 20 ? 10 : 50;
}

function showWait(teller: Teller, { countdown, sentence, ...line }: WaitLine): void {
  const { at } = teller.event;
  const { wait: shown, changedAt } = teller.story;
  const topic = `${line.kind} ${line.subjects[0]}`;
  const until = countdown?.until ?? 0;
  const isShown = shown?.topic === topic && Math.abs(shown.until - until) < SECOND;
  const hasCountdown = countdown !== undefined && until - at >= MIN_COUNTDOWN_MICROS;
  const waited = at - changedAt;
  let speed = line.kind === 'awaitRerouting' ? REROUTING_SPEED : getOpenWaitSpeed(waited / SECOND);
  if (isShown && countdown) speed = shown.speed;
  else if (hasCountdown) speed = (until - at) / SECOND / COUNTDOWN_SCREEN_SECONDS;

  const isLongEnoughToExplain = hasCountdown || (!countdown && waited >= MIN_COUNTDOWN_MICROS);
  const showsSentence =
    sentence !== undefined && isLongEnoughToExplain && teller.story.saidWait !== topic;
  if (showsSentence) teller.update({ saidWait: topic });
  if (!isShown || shown.speed !== speed || showsSentence) {
    // A countdown's sentence can be read while it runs.
    const messageSeconds = line.details?.message ? MESSAGE_SECONDS : 0;
    const readingSeconds = hasCountdown ? messageSeconds : SENTENCE_SECONDS;
    teller.context.add({
      ...line,
      ...(showsSentence && { sentence }),
      ...(hasCountdown && { countdown }),
      holdSeconds: showsSentence ? readingSeconds : 0,
      speed,
    });
  }
  if (line.kind === 'awaitRestart') teller.update({ restartsBy: until + RESTART_SLACK_MICROS });
  const gap = Math.min((speed * SECOND) / 4, MAX_REVIEW_GAP_MICROS);
  const reviewAt = until > at ? Math.min(at + gap, until + QUIET_MICROS) : at + gap;
  teller.update({ wait: { topic, until, speed }, reviewAt });
}
