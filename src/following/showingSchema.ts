import * as v from 'valibot';

/** What a presenter shows, as it travels to phones and to the presenter's other windows. */

export const count = v.pipe(v.number(), v.finite(), v.minValue(0));
export const short = v.pipe(v.string(), v.maxLength(200));

export const showingSchema = v.object({
  /** A link's fragment. */
  link: v.string(),
  /** Another one with whatever the presenter does; the same while only time passes. */
  cue: count,
  isPlaying: v.boolean(),
  /** Milliseconds into the film of a lesson's step; null = it is over, or there is none. */
  millis: v.nullable(count),
  /** Virtual microseconds at which Explore stops playing; null = at the end. */
  until: v.nullable(count),
  /** The lesson's step from which Explore was entered, counted from 0. */
  cameFrom: v.optional(count),
  /** Steps whose questions are answered or passed over. */
  passed: v.pipe(v.array(count), v.maxLength(100)),
  /** Names the vote that is open, or was last; '' = none. */
  poll: short,
});
export type Showing = v.InferOutput<typeof showingSchema>;
