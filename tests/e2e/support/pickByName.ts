import { createHash } from 'node:crypto';

/** Spreads names over the choices. A name keeps its choice when other names come and go. */
export function pickByName<Choice>(name: string, choices: readonly Choice[]): Choice {
  const hash = createHash('sha256').update(name).digest().readUInt32BE();
  return choices[hash % choices.length] as Choice;
}
