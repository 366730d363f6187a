/**
 * The last engine (numbered version of the simulation) whose saved work does not record a revision,
 * which is the hash that identifies the released version of its lab or starting cluster.
 */
export const LAST_UNREVISED_ENGINE = 15;

/** The engine of release 1.7.0, the last in which only typed commands kept an earlier cluster. */
export const ENGINE_OF_170 = 21;
