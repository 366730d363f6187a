/**
 * The state behind the election diagram's captions (`Story`), and `tell`, which adds a caption and
 * makes sure that the previous one was on screen long enough to read.
 */

import type { Action } from '../../../actions/registry';
import type { LocalizedText } from '../../../i18n/text';
import { toMemberId } from '../../../sim/etcd/memberId';
import type { Micros } from '../../../sim/kernel/types';
import type { Caption, NarratorContext } from '../types';
import type { Situation, Traffic } from './situation';

/** Why a member did not support a campaign. */
export type Refusal = 'ignored' | 'newerLog' | 'voted';

/** A sentence with its playback speed. Each change of speed emits another `Caption` for it. */
export interface Line extends Pick<Caption, 'kind' | 'speed' | 'countdown' | 'outcomes'> {
  readonly sentence: LocalizedText;
  readonly members: readonly string[];
  /** Notes to draw beside members, by member name. */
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
  /** The user's latest action, until all of its events have run. */
  touch: { readonly action: Action; readonly event: number } | null;
  touchedAt: Micros | null;
  /** The line on screen, when its speed last changed, and the real seconds shown before that. */
  shown: { readonly line: Line; readonly since: Micros; readonly seconds: number } | null;
  checkedAt: Micros;
  traffic: Traffic | null;
  campaign: { readonly name: string; readonly refusals: Readonly<Record<string, Refusal>> } | null;
  /** A campaign that cannot win repeats forever, and is shown once for each touch. */
  hasShownHopelessCampaign: boolean;
  lastLeader: string | null;
  /** Members that were switched on, but whose machines still boot. */
  booting: readonly string[];
  writes: readonly Write[];
  /** The result of the user's latest action, shown once the cluster has settled. */
  result: Omit<Line, 'speed'> | null;
}

/** One event that is being read. `story` is a copy, which becomes the next state. */
export interface Moment {
  readonly story: Story;
  readonly situation: Situation;
  readonly now: Micros;
  readonly context: NarratorContext;
}

const READING_SECONDS = 2;

export function getSecondsShown({ story: { shown }, now }: Moment): number {
  if (shown === null || shown.line.speed === 'rest') return Number.POSITIVE_INFINITY;
  return shown.seconds + (now - shown.since) / 1e6 / shown.line.speed;
}

/** Shows a line. If its sentence is already on screen, only the playback speed changes. */
export function tell(moment: Moment, line: Line, holdSeconds = 0): void {
  const { story, now, context } = moment;
  const { shown } = story;
  const seconds = getSecondsShown(moment);
  const isTouch = line.kind === 'touch' && holdSeconds > 0;
  const isNew = isTouch || line.sentence.en !== shown?.line.sentence.en;
  if (shown && !isNew && !line.outcomes && hasSamePace(shown.line, line)) return;
  if (shown && isNew && !isTouch && seconds < READING_SECONDS) {
    // Freeze just before this event, so that the previous sentence gets its full reading time.
    const at = Math.max(shown.since, now - 1);
    context.add({ ...toCaption(shown.line), at, holdSeconds: READING_SECONDS - seconds });
  }
  const { outcomes, ...lasting } = line;
  context.add({
    ...toCaption(line),
    holdSeconds,
    ...((isNew || line.speed === 'rest') && { sentence: line.sentence }),
    ...(outcomes && story.touchedAt !== null && { outcomes }),
  });
  story.shown = { line: lasting, since: now, seconds: holdSeconds + (isNew ? 0 : seconds) };
}

/** Whether the countdown is the same and the speeds are too close to be worth a new caption. */
function hasSamePace(a: Line, b: Line): boolean {
  if (a.speed === 'rest' || b.speed === 'rest') return a.speed === b.speed;
  const ratio = b.speed / a.speed;
  return a.countdown?.until === b.countdown?.until && ratio > 0.93 && ratio < 1.3;
}

function toCaption({ kind, speed, countdown, members, remarks }: Line) {
  return {
    kind,
    speed,
    subjects: members.map(toMemberId),
    ...(countdown && { countdown }),
    ...(remarks && { details: { remarks } }),
  };
}
