/**
 * Narrates the ring of etcd's members. After a touch it alternates between following messages
 * slowly and counting down to the next timer, until nothing is left to wait for.
 */

import { isMemberId } from '../../../sim/etcd/members';
import type { Note, SimEvent } from '../../../sim/kernel/types';
import type { Narrator, NarratorContext } from '../types';
import { explainFailedCampaign, readNote } from './notes';
import { findRunning, getTrafficSpeed, readSituation } from './situation';
import { type Beat, getSecondsShown, type Scene, type Story, tell } from './story';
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
    hasShownVainCampaign: false,
    lastLeader: null,
    booting: [],
    writes: [],
    result: null,
  },
  lookaheadMicros: 1,
  restSpeed: 0.1,
  read,
};

/** During a wait, the members are looked at this often, and at each of these notes. */
const CHECK_MICROS = 100_000;
const TURNING_NOTES: ReadonlySet<string> = new Set(['transition', 'lead', 'truncate', 'answer']);
/** Kubernetes writes all the time, so entries are followed for at most this many screen seconds. */
const MAX_ENTRIES_SECONDS = { write: 8, other: 2.2 };
/** The sentences of these beats stay during the wait for the next timer, which they explain. */
const LASTING_KINDS: ReadonlySet<string> = new Set(['campaignFailed', 'stepDown']);

function read(state: Readonly<Story>, event: SimEvent, context: NarratorContext): Readonly<Story> {
  if (context.userAction === null && isRoutine(state, event)) return state;
  const situation = readSituation(context.history.worldAt(event.id + 1));
  const story = { ...state, checkedAt: event.at };
  const scene = { story, situation, now: event.at, context };
  if (context.userAction) story.touch = { action: context.userAction.action, event: event.id };
  // An action has one event for each entity that it changes.
  const isActionUnderWay =
    (story.touch !== null || event.kind === 'action') &&
    [...situation.world.queue.items()].some(({ kind, at }) => kind === 'action' && at === event.at);
  if (isActionUnderWay) return story;
  if (story.touch) acknowledge(scene, story.touch);
  else if (isResting(story)) {
    story.result = null;
    if (story.touchedAt === null || event.kind === 'action') {
      story.lastLeader = situation.leader?.name ?? story.lastLeader;
      tell(scene, summarize(situation));
      return story;
    }
  }
  for (const note of event.notes) readNote(scene, note);
  if (!followTraffic(scene)) waitOrRest(scene);
  return story;
}

function isResting({ shown }: Readonly<Story>): boolean {
  return shown === null || shown.beat.speed === 'rest';
}

function isRoutine(story: Readonly<Story>, { kind, at, from, to, notes }: SimEvent): boolean {
  if (story.touch !== null) return false;
  if (kind === 'action' && (isMemberId(to) || to === 'network')) return false;
  if (isResting(story)) return !notes.some(isChangeOfLeader);
  if (story.traffic !== null && (isMemberId(from) || isMemberId(to))) return false;
  return (
    at - story.checkedAt < CHECK_MICROS && !notes.some(({ reason }) => TURNING_NOTES.has(reason))
  );
}

function isChangeOfLeader({ reason, data }: Note): boolean {
  return reason === 'role' && (data.from === 'leader' || data.to === 'leader');
}

/** Returns whether messages that the sentence speaks of are still on their way. */
function followTraffic(scene: Scene): boolean {
  const { story, situation } = scene;
  const { traffic, shown } = story;
  if (traffic === null || shown === null) return false;
  const limit =
    MAX_ENTRIES_SECONDS[
      story.writes.some(({ member }) => situation.leader?.peers.includes(member))
        ? 'write'
        : 'other'
    ];
  const isOverdue = story.campaign === null && getSecondsShown(scene) > limit;
  const speed = isOverdue ? null : getTrafficSpeed(situation, traffic);
  if (speed !== null) {
    tell(scene, { ...shown.beat, speed });
    return true;
  }
  story.traffic = null;
  explainFailedCampaign(scene);
  return false;
}

function waitOrRest(scene: Scene): void {
  const { story, situation, now } = scene;
  const booting = story.booting.filter((name) => !findRunning(situation, name));
  // What follows from switching a machine on begins only when its member runs.
  if (booting.length < story.booting.length) story.touchedAt = now;
  story.booting = booting;
  const wait = findWait(scene);
  if (wait !== null) {
    tell(scene, keepSentence(story, wait));
    return;
  }
  const isResultCurrent = situation.leader !== undefined || story.result?.kind === 'answer';
  tell(scene, { ...summarize(situation), ...(isResultCurrent && story.result) });
  story.booting = [];
}

/** Some waits only set the pace, because the sentence on screen says more than theirs. */
function keepSentence({ shown }: Story, wait: Beat): Beat {
  if (shown === null) return wait;
  const { countdown: _, ...beat } = shown.beat;
  const isExplained = ['silence', 'stranded'].includes(wait.kind) && LASTING_KINDS.has(beat.kind);
  const isMinor = wait.kind === 'catchUp' && !shown.beat.countdown;
  return isExplained || isMinor ? { ...wait, ...beat, speed: wait.speed } : wait;
}
