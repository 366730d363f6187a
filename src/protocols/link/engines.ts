/**
 * An engine is a numbered version of the simulation. Work saved with this one or an earlier one
 * does not say which revision of its lab or starting cluster it was made with.
 */
export const LAST_UNREVISED_ENGINE = 15;
