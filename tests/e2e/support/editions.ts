import { readFileSync } from 'node:fs';

const EDITIONS = JSON.parse(readFileSync('src/scenario/editions/editions.json', 'utf8'));

/** A link without an edition may open an earlier one that has a step of the same id. */
export function linkToCurrentStep(lesson: string, step: string): string {
  return `#/s/${lesson}?ed=${EDITIONS[lesson].at(-1).id}&s=${step}`;
}
