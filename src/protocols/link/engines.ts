/** Work of later engines names the revision of its lab or starting cluster. */
export const LAST_UNREVISED_ENGINE = 15;
