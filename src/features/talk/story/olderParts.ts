/** Maps the parts of earlier releases' first hour to today's, for stored progress. */

const SLIDES_BY_OLDER_KEY: ReadonlyMap<string, string> = new Map([
  ['lesson cluster-components', 'slide shop'],
  ['lab control-plane-by-hand', 'slide build'],
  ['lesson cloud-load-balancers service-created', 'slide cloud'],
  ['lesson no-control-plane', 'slide on-call'],
]);

/** Takes and returns a key from `getPartKey`. A part that still exists keeps its key. */
export function findCurrentPartKey(key: string): string {
  return SLIDES_BY_OLDER_KEY.get(key) ?? key;
}
