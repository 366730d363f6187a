/** Simulated time is a whole number of microseconds. */
export const SECOND = 1_000_000;
