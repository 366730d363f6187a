/**
 * Generates the captions of the Raft election diagram. After a user's action (a touch), playback
 * alternates between slow motion while votes or log entries are in flight, and a countdown to the
 * next timeout. It ends with a summary once the etcd cluster has settled.
 */

import { isMemberId } from '../../../sim/etcd/members';
import type { Note, SimEvent } from '../../../sim/kernel/types';
import type { Narrator, NarratorContext } from '../types';
import { explainFailedCampaign, readNote } from './notes';
import { findRunning, getTrafficSpeed, readSituation } from './situation';
import { getSecondsShown, type Line, type Moment, type Story, tell } from './story';
import { acknowledge } from './touches';
import { findWait, summarize } from './waits';

export const electionNarrator: Narrator<Readonly<Story>> = {
  initialState: {
    touch: null,
    touchedAt: null,
    shown: null,
    checkedAt: 0,
    traffic: null,
    campaign: null,
    hasShownHopelessCampaign: false,
    lastLeader: null,
    booting: [],
    writes: [],
    result: null,
  },
  lookaheadMicros: 1,
  restSpeed: 0.1,
  read,
};

/** During a wait, the members' state is read this often, and at each of the trace notes below. */
const CHECK_MICROS = 100_000;
const STATE_CHANGE_NOTES: ReadonlySet<string> = new Set([
  'transition',
  'lead',
  'truncate',
  'answer',
]);
/** Kubernetes writes all the time, so entries are followed for at most this many screen seconds. */
const MAX_ENTRIES_SECONDS = { write: 8, other: 2.2 };
/** Captions of these kinds stay on screen during the next countdown, because they explain it. */
const LASTING_KINDS: ReadonlySet<string> = new Set(['campaignFailed', 'stepDown']);

function read(state: Readonly<Story>, event: SimEvent, context: NarratorContext): Readonly<Story> {
  if (context.userAction === null && isRoutine(state, event)) return state;
  const situation = readSituation(context.history.worldAt(event.id + 1));
  const story = { ...state, checkedAt: event.at };
  const moment = { story, situation, now: event.at, context };
  if (context.userAction) story.touch = { action: context.userAction.action, event: event.id };
  // An action has one event for each entity that it changes.
  const isActionUnderWay =
    (story.touch !== null || event.kind === 'action') &&
    [...situation.world.queue.items()].some(({ kind, at }) => kind === 'action' && at === event.at);
  if (isActionUnderWay) return story;
  if (story.touch) acknowledge(moment, story.touch);
  else if (isResting(story)) {
    story.result = null;
    if (story.touchedAt === null || event.kind === 'action') {
      story.lastLeader = situation.leader?.name ?? story.lastLeader;
      tell(moment, summarize(situation));
      return story;
    }
  }
  for (const note of event.notes) readNote(moment, note);
  if (!followTraffic(moment)) waitOrRest(moment);
  return story;
}

function isResting({ shown }: Readonly<Story>): boolean {
  return shown === null || shown.line.speed === 'rest';
}

/** Whether the event can be skipped without reading the members' state, which is expensive. */
function isRoutine(story: Readonly<Story>, { kind, at, from, to, notes }: SimEvent): boolean {
  if (story.touch !== null) return false;
  if (kind === 'action' && (isMemberId(to) || to === 'network')) return false;
  if (isResting(story)) return !notes.some(isChangeOfLeader);
  if (story.traffic !== null && (isMemberId(from) || isMemberId(to))) return false;
  return (
    at - story.checkedAt < CHECK_MICROS &&
    !notes.some(({ reason }) => STATE_CHANGE_NOTES.has(reason))
  );
}

function isChangeOfLeader({ reason, data }: Note): boolean {
  return reason === 'role' && (data.from === 'leader' || data.to === 'leader');
}

/** Keeps playback slow while the caption's messages are in flight. Returns whether any are. */
function followTraffic(moment: Moment): boolean {
  const { story, situation } = moment;
  const { traffic, shown } = story;
  if (traffic === null || shown === null) return false;
  const canWriteCommit = story.writes.some(({ member }) =>
    situation.leader?.peers.includes(member),
  );
  const limit = canWriteCommit ? MAX_ENTRIES_SECONDS.write : MAX_ENTRIES_SECONDS.other;
  const isOverdue = story.campaign === null && getSecondsShown(moment) > limit;
  const speed = isOverdue ? null : getTrafficSpeed(situation, traffic);
  if (speed !== null) {
    tell(moment, { ...shown.line, speed });
    return true;
  }
  story.traffic = null;
  explainFailedCampaign(moment);
  return false;
}

function waitOrRest(moment: Moment): void {
  const { story, situation, now } = moment;
  const booting = story.booting.filter((name) => !findRunning(situation, name));
  // A booted machine's member has just started, so measure the time limits from now.
  if (booting.length < story.booting.length) story.touchedAt = now;
  story.booting = booting;
  const wait = findWait(moment);
  if (wait !== null) {
    tell(moment, keepSentence(story, wait));
    return;
  }
  const isResultCurrent = situation.leader !== undefined || story.result?.kind === 'answer';
  tell(moment, { ...summarize(situation), ...(isResultCurrent && story.result) });
  story.booting = [];
}

/** Returns the wait's caption, but keeps the sentence on screen if that is more informative. */
function keepSentence({ shown }: Story, wait: Line): Line {
  if (shown === null) return wait;
  const { countdown: _, ...line } = shown.line;
  const isExplained = ['silence', 'stranded'].includes(wait.kind) && LASTING_KINDS.has(line.kind);
  const isMinor = wait.kind === 'catchUp' && !shown.line.countdown;
  return isExplained || isMinor ? { ...wait, ...line, speed: wait.speed } : wait;
}
