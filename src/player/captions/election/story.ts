/** The state of the election's narrator, and how it turns a beat of the story into captions. */

import type { Action } from '../../../actions/registry';
import type { LocalizedText } from '../../../i18n/text';
import { toMemberId } from '../../../sim/etcd/memberId';
import type { Micros } from '../../../sim/kernel/types';
import type { Caption, NarratorContext } from '../types';
import type { Situation, Traffic } from './situation';

/** Why a member did not support a campaign. */
export type Refusal = 'ignored' | 'newerLog' | 'voted';

export interface Beat extends Pick<Caption, 'kind' | 'speed' | 'countdown' | 'outcomes'> {
  readonly sentence: LocalizedText;
  readonly members: readonly string[];
  /** What the ring writes beside single members. */
  readonly remarks?: Readonly<Record<string, Refusal | 'overwritten'>>;
}

export interface Write {
  /** Such as `x=1`. */
  readonly entry: string;
  readonly member: string;
  readonly sentAt: Micros;
  readonly givesUpAt: Micros | null;
}

export interface Story {
  /** A touch whose events have not all happened yet. */
  touch: { readonly action: Action; readonly event: number } | null;
  touchedAt: Micros | null;
  /** The latest beat, since when it has had its speed, and its screen seconds before that. */
  shown: { readonly beat: Beat; readonly since: Micros; readonly seconds: number } | null;
  checkedAt: Micros;
  traffic: Traffic | null;
  campaign: { readonly name: string; readonly refusals: Readonly<Record<string, Refusal>> } | null;
  /** A campaign that cannot win repeats forever, and is shown once for each touch. */
  hasShownVainCampaign: boolean;
  lastLeader: string | null;
  /** Members that were switched on, but whose machines still boot. */
  booting: readonly string[];
  writes: readonly Write[];
  /** What the latest touch has led to. It is said when everything has settled. */
  result: Omit<Beat, 'speed'> | null;
}

/** One event that is being read. `story` is a copy, which becomes the next state. */
export interface Scene {
  readonly story: Story;
  readonly situation: Situation;
  readonly now: Micros;
  readonly context: NarratorContext;
}

const READING_SECONDS = 2;

export function getSecondsShown({ story: { shown }, now }: Scene): number {
  if (shown === null || shown.beat.speed === 'rest') return Number.POSITIVE_INFINITY;
  return shown.seconds + (now - shown.since) / 1e6 / shown.beat.speed;
}

/** Shows a beat. One with the sentence that is on screen only changes the pace. */
export function tell(scene: Scene, beat: Beat, holdSeconds = 0): void {
  const { story, now, context } = scene;
  const { shown } = story;
  const seconds = getSecondsShown(scene);
  const isTouch = beat.kind === 'touch' && holdSeconds > 0;
  const isNew = isTouch || beat.sentence.en !== shown?.beat.sentence.en;
  if (shown && !isNew && !beat.outcomes && hasSamePace(shown.beat, beat)) return;
  if (shown && isNew && !isTouch && seconds < READING_SECONDS) {
    // The previous sentence gets the rest of its time just before it stops being true.
    const at = Math.max(shown.since, now - 1);
    context.add({ ...toCaption(shown.beat), at, holdSeconds: READING_SECONDS - seconds });
  }
  const { outcomes, ...lasting } = beat;
  context.add({
    ...toCaption(beat),
    holdSeconds,
    ...((isNew || beat.speed === 'rest') && { sentence: beat.sentence }),
    ...(outcomes && story.touchedAt !== null && { outcomes }),
  });
  story.shown = { beat: lasting, since: now, seconds: holdSeconds + (isNew ? 0 : seconds) };
}

function hasSamePace(a: Beat, b: Beat): boolean {
  if (a.speed === 'rest' || b.speed === 'rest') return a.speed === b.speed;
  const ratio = b.speed / a.speed;
  return a.countdown?.until === b.countdown?.until && ratio > 0.93 && ratio < 1.3;
}

function toCaption({ kind, speed, countdown, members, remarks }: Beat) {
  return {
    kind,
    speed,
    subjects: members.map(toMemberId),
    ...(countdown && { countdown }),
    ...(remarks && { details: { remarks } }),
  };
}
