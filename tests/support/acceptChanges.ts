/** Guards the recorded answers while `npm run regenerate` renews them. */

import { expect } from 'vitest';

const isAccepted = () => process.env.ORRERY_ACCEPT === '1';

/** Whether a record with these changed answers may be overwritten. */
export function mayRecord(changes: readonly string[]): boolean {
  return changes.length === 0 || isAccepted();
}

/** Prints the changed answers, and fails the test unless they were accepted. */
export function reportChanges(changes: readonly string[]): void {
  if (changes.length === 0) return;
  const list = changes.join('\n');
  if (isAccepted()) process.stdout.write(`\nAccepted these changed answers:\n${list}\n\n`);
  else
    expect.fail(
      `These answers would change, so their records were kept:\n${list}\n\nIf each new answer is right, run: npm run regenerate -- --accept`,
    );
}
