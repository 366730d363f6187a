/** The most user actions that one run may have, in a link, in saved work or in homework. */
export const MAX_ACTIONS = 2_000;

/** Whether a validation finding says only that a link's actions beyond the limit were left out. */
export function isBeyondActionLimit({ path }: { readonly path: readonly unknown[] }): boolean {
  // Such a finding points at the first action that was left out.
  const [_section, actionIndex] = path;
  return actionIndex === MAX_ACTIONS;
}
