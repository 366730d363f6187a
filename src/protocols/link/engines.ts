/** The last engine whose saved work does not name the revision of its lab or starting cluster. */
export const LAST_UNREVISED_ENGINE = 15;
