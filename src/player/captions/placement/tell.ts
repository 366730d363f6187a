/** Adds a caption to the pod placement diagram, with default timing. */

import { SECOND } from '../../../sim/kernel/time';
import type { SimEvent } from '../../../sim/kernel/types';
import type { Caption, NarratorContext } from '../types';
import type { PlacementStory } from './types';

/** The event that is being read, with the run's history and `add` for captions. */
export interface Moment extends NarratorContext {
  readonly event: SimEvent;
}

export const SENTENCE_SECONDS = 2;
/** After this long without a new caption, the immediate consequences are assumed to be over. */
export const QUIET_MICROS = 0.4 * SECOND;

type Line = Pick<Caption, 'kind'> & Partial<Omit<Caption, 'at' | 'eventCount'>>;

/**
 * Adds a caption with the current scheduling attempt attached, and returns the updated state. By
 * default, playback freezes for `SENTENCE_SECONDS` and then continues in real time. If the sentence
 * about the user's action has had no reading time yet, it gets that first.
 */
export function tell(story: PlacementStory, { event, add }: Moment, line: Line): PlacementStory {
  const { attempt } = story;
  if (story.isTouchUnread && line.sentence) {
    const details = line.kind === 'bind' ? { attempt, isBinding: true } : {};
    add({ kind: 'effect', details, holdSeconds: SENTENCE_SECONDS, speed: 1 });
  }
  add({
    holdSeconds: SENTENCE_SECONDS,
    speed: 1,
    ...line,
    details: {
      ...(attempt && { pod: attempt.podId.slice('pod/'.length), attempt }),
      ...line.details,
    },
  });
  const reviewAt = event.at + QUIET_MICROS;
  return { ...story, isTouchUnread: false, wait: null, toldAt: event.at, reviewAt };
}
