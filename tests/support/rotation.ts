/** Spreads tests over several runs. The test scripts set `ORRERY_TURN`; without it, all tests run. */

import { createHash } from 'node:crypto';

/** So many consecutive nights run every nightly test once. */
export const NIGHTLY_TURNS = 7;
/** A commit plays one in so many of the rotating journeys. */
export const COMMIT_TURNS = 4;

/** A test's turn depends only on its name, so adding a test moves no other. */
export function hasTurn(name: string, turns: number, turn = process.env.ORRERY_TURN): boolean {
  if (!turn) return true;
  if (!/^\d+$/.test(turn)) throw new Error(`ORRERY_TURN must be a whole number, not "${turn}"`);
  return createHash('sha256').update(name).digest().readUInt32BE() % turns === Number(turn) % turns;
}
