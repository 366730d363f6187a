/** The most actions of one branch, in a link, in saved work and in a hand-in. */
export const MAX_ACTIONS = 2_000;

/** Whether a finding about a link's actions says only that those beyond the limit were left out. */
export function isBeyondActionLimit({ path }: { readonly path: readonly unknown[] }): boolean {
  // Such a finding points at the first action that was left out.
  const [, actionIndex] = path;
  return actionIndex === MAX_ACTIONS;
}
