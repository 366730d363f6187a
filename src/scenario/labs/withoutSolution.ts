/** Removes from a lab's document what would give its solution away. */

import type { LocalizedText } from '../../i18n/text';
import { type Fields, omitKeys } from '../../sim/base/kernel/json';

export type WrittenLine = string | Fields;

/** The `lab` section, or one of its variants, in a document that has been validated. */
export interface WrittenPart extends Fields {
  readonly group?: string;
  readonly variables?: Readonly<Record<string, readonly (string | number)[]>>;
  readonly solution?: readonly WrittenLine[];
  readonly alternatives?: readonly { readonly steps: readonly WrittenLine[] }[];
}

export interface WrittenLab extends Fields {
  readonly lab: WrittenPart & {
    readonly goals: readonly Fields[];
    readonly allow?: readonly Fields[];
    readonly variants?: readonly WrittenPart[];
    readonly parts?: readonly WrittenGuidePart[];
  };
}

interface WrittenGuidePart extends Fields {
  readonly text: string | LocalizedText;
  readonly solutions?: readonly string[];
}

const REVEALING = ['cause', 'solution', 'alternatives', 'wrong', 'guided', 'lessons'];

/** `document` must be a valid lab. */
export function withoutSolution<T extends object>(document: T): T {
  const { lab } = document as WrittenLab;
  // A variant is usually named after its fault, and its group after the component.
  const groups = [...new Set(lab.variants?.map(({ group }) => group))];
  const variants = lab.variants?.map((part, i) => ({
    ...omitKeys(part, REVEALING),
    name: `variant-${i + 1}`,
    ...(part.group !== undefined && { group: `group-${groups.indexOf(part.group) + 1}` }),
  }));
  const assigned = lab.assigned ?? listFreeFields(lab);
  const parts = lab.parts && { parts: lab.parts.map(removeSolutionTexts) };
  // The report's title and the trigger name the cause.
  const outage = lab.outage !== undefined && { outage: {} };
  return {
    ...document,
    lab: {
      ...omitKeys(lab, REVEALING),
      ...(variants && { variants }),
      ...parts,
      ...outage,
      assigned,
    },
  };
}

function removeSolutionTexts({ solutions = [], text, ...part }: WrittenGuidePart): Fields {
  const cut = (markdown: string) =>
    solutions.reduce((rest, piece) => rest.replaceAll(piece, ''), markdown);
  return {
    ...part,
    text: typeof text === 'string' ? cut(text) : { en: cut(text.en), ko: cut(text.ko) },
  };
}

/** The forms of allowed actions offer the fields that solutions use, so these stay, emptied. */
function listFreeFields(lab: WrittenLab['lab']): Record<string, Fields> {
  const parts = [lab, ...(lab.variants ?? [])];
  const variables = new Map(parts.flatMap((part) => Object.entries(part.variables ?? {})));
  const lines = parts.flatMap(({ solution = [], alternatives = [] }) => [
    ...solution,
    ...alternatives.flatMap((alternative) => alternative.steps),
  ]);
  const byAction: Record<string, Fields> = {};
  for (const allowed of lab.allow ?? [])
    for (const line of lines) {
      if (typeof line === 'string' || line.do !== allowed.do) continue;
      for (const [field, written] of Object.entries(line)) {
        if (field in allowed || typeof written === 'object') continue;
        const value = variables.get(/^<<(\w+)>>$/.exec(String(written))?.[1] ?? '')?.[0] ?? written;
        const empty = typeof value === 'number' ? 0 : typeof value === 'boolean' ? false : '';
        byAction[String(line.do)] = { ...byAction[String(line.do)], [field]: empty };
      }
    }
  return byAction;
}
