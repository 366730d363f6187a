/**
 * The last engine (numbered version of the simulation) whose saved work does not record a revision,
 * which is the hash that identifies the released version of its lab or starting cluster.
 */
export const LAST_UNREVISED_ENGINE = 15;
