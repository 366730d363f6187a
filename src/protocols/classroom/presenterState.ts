/** Schema of what a presenter shows, as sent to phones and to the presenter's other windows. */

import * as v from 'valibot';

export const nonNegativeNumber = v.pipe(v.number(), v.finite(), v.minValue(0));
export const shortString = v.pipe(v.string(), v.maxLength(200));

export const presenterStateSchema = v.object({
  /** A link's fragment. */
  link: v.string(),
  /** Changes with every presenter action; stays the same while only time passes. */
  cue: nonNegativeNumber,
  isPlaying: v.boolean(),
  /** Milliseconds into a lesson step's animation; null if it has ended or there is none. */
  millis: v.nullable(nonNegativeNumber),
  /**
   * The virtual time in microseconds at which Explore stops playing; null for the end of the run.
   */
  until: v.nullable(nonNegativeNumber),
  /** The zero-based lesson step from which Explore was entered. */
  cameFrom: v.optional(nonNegativeNumber),
  /** Steps whose questions were answered or skipped. */
  passed: v.pipe(v.array(nonNegativeNumber), v.maxLength(100)),
  /** Id of the open or most recent poll, or ''. */
  poll: shortString,
});
export type PresenterState = v.InferOutput<typeof presenterStateSchema>;
