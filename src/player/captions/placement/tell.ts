/** The pace of the captions about placement. */

import { SECOND } from '../../../sim/kernel/time';
import type { SimEvent } from '../../../sim/kernel/types';
import type { Caption, NarratorContext } from '../types';
import type { PlacementStory } from './types';

/** An event, with the means to write its captions. */
export interface Moment extends NarratorContext {
  readonly event: SimEvent;
}

export const SENTENCE_SECONDS = 2;
/** Steps that cause each other are closer together than this. */
export const QUIET_MICROS = 0.4 * SECOND;

type Line = Pick<Caption, 'kind'> & Partial<Omit<Caption, 'at' | 'eventCount'>>;

/** Adds a caption that carries the story's attempt. By default it holds, and goes on in real time. */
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
