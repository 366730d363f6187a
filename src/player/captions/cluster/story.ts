/**
 * The state behind the cluster map's captions (`Story`), and the helper that adds captions and
 * suppresses repeated ones (`Teller`).
 */

import type { TrackedValue } from '../../../explain/activity/types';
import type { LocalizedText } from '../../../i18n/text';
import type { UserAction } from '../../../scenario/types';
import type { SortedMap } from '../../../sim/kernel/sortedMap';
import { SECOND } from '../../../sim/kernel/time';
import type { Micros, SimEvent } from '../../../sim/kernel/types';
import type { Caption, NarratorContext } from '../types';
import type { Part } from './parts';
import { readStatus, type Status } from './status';

/** The state kept from a user's action (a touch) until the cluster has settled. */
export interface Story {
  readonly touchedAt: Micros;
  /** The action, until it is fully applied, with the components' and nodes' state before it. */
  readonly touch: { readonly action: UserAction['action']; readonly parts: readonly Part[] } | null;
  /** The user's message to the API server, if it is still to be shown. */
  readonly request: Line | null;
  /** Why the API server has refused that message. It stays on screen. */
  readonly refusal: Line | null;
  readonly stagesBefore: readonly string[];
  /** When the latest consequence was captioned. */
  readonly changedAt: Micros;
  /** The entities that the caption highlighted. */
  readonly subjects: readonly string[];
  /** When `review` next checks what the cluster is waiting for. */
  readonly reviewAt: Micros;
  /** Until this time, a component of the control plane may yet be restarted. */
  readonly restartsBy: Micros;
  /** The wait on screen. */
  readonly wait: { readonly topic: string; readonly until: Micros; readonly speed: number } | null;
  /** The topic of the wait whose sentence is on screen. */
  readonly saidWait: string | null;
  /** How often, and when last, each topic has come up since the touch. */
  readonly topics: SortedMap<{ readonly count: number; readonly at: Micros }>;
  /** The state of the Activity tab's event readers, which captions reuse. */
  readonly tracked: SortedMap<TrackedValue>;
  readonly lostPods: readonly LostPod[];
  /** The latest result that the closing sentence must not omit. */
  readonly result: LostPod['outcome'] | 'changeFailed' | null;
}

export interface LostPod {
  readonly name: string;
  readonly outcome: 'podReplaced' | 'nodeLossRepaired';
  readonly successor?: string;
}

/** A caption's content, without its time and playback speed. */
export interface Line extends Pick<Caption, 'kind' | 'sentence' | 'details' | 'outcomes'> {
  readonly subjects: readonly string[];
}

/** Something that the cluster waits for. It has a countdown if a timer says how long. */
export interface WaitLine extends Line {
  readonly countdown?: Caption['countdown'] | undefined;
}

export const SENTENCE_SECONDS = 2;
/** The simulated seconds per screen second between steps. */
export const STEP_SPEED = 2.5;
export const MESSAGE_SECONDS = 1;
/** After this long without a new caption, the immediate consequences are assumed to be over. */
export const QUIET_MICROS = 0.4 * SECOND;
/** A topic that recurs within this time gets no new caption. */
const REPEAT_WINDOW_MICROS = 5 * SECOND;
/** Keeps a rollout or a CronJob from producing captions forever. */
const MAX_CAPTIONS_PER_TOPIC = 3;

/** Adds the captions for one event. Updates replace `story` instead of mutating it. */
export class Teller {
  private cachedStatus: Status | undefined;

  constructor(
    public story: Story,
    readonly event: SimEvent,
    readonly context: NarratorContext,
  ) {}

  get status(): Status {
    this.cachedStatus ??= readStatus(this.context.history, this.event);
    return this.cachedStatus;
  }

  update(change: Partial<Story>): void {
    this.story = { ...this.story, ...change };
  }

  /** Records that a topic has come up, and returns whether that deserves a caption. */
  isNews(topic: string, limit = MAX_CAPTIONS_PER_TOPIC): boolean {
    const { at } = this.event;
    const before = this.story.topics.get(topic);
    const told = before?.count ?? 0;
    if (told >= limit) return false;
    const isNew = before === undefined || at - before.at > REPEAT_WINDOW_MICROS;
    this.update({ topics: this.story.topics.with(topic, { count: isNew ? told + 1 : told, at }) });
    return isNew;
  }

  /** Adds a caption, which freezes simulated time for `holdSeconds`. */
  tell(line: Line, holdSeconds = line.sentence ? SENTENCE_SECONDS : MESSAGE_SECONDS): void {
    const { at } = this.event;

    this.context.add({ ...line, holdSeconds, speed: STEP_SPEED });
    this.update({
      changedAt: at,
      subjects: line.subjects,
      reviewAt: at + QUIET_MICROS,
      wait: null,
      saidWait: null,
    });
  }
}

export function createMessage(from: string, to: string, label: LocalizedText) {
  return { from, to, label };
}

export function createLostMessage(from: string, to: string, label: LocalizedText) {
  return { from, to, label, isLost: true };
}

export function createCountdown(
  name: LocalizedText,
  until: Micros | undefined,
): WaitLine['countdown'] {
  return until === undefined ? undefined : { name, until };
}
