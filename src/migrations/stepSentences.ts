/** Converts a lesson step's `say` into its only clause, and finds the way back for errors. */

import type { DocumentPath } from '../scenario/format/findings';
import { asFields, isJsonObject } from '../sim/base/kernel/json';

/** Returns the document with `clauses` in place of each step's `say`. The argument is not changed. */
export function convertStepSentences<T>(document: T): T {
  const { lesson, figure } = asFields(document);
  if (!Array.isArray(lesson)) return document;
  return { ...document, lesson: lesson.map((step) => convertStep(step, figure != null)) };
}

/** Beside clauses or an experiment, `say` stays for the schema to report. */
function convertStep(step: unknown, hasFigure: boolean): unknown {
  if (!isJsonObject(step) || !('say' in step) || 'experiment' in step) return step;
  const { say, ...fields } = step;
  if (say === null) return fields;
  const { clauses = [] } = fields;
  if (!Array.isArray(clauses) || clauses.length > 0) return step;
  // Without a figure, `answers` had no effect beside `say`. Now it would renumber the steps.
  return { ...fields, clauses: [{ say }], ...(!hasFigure && { answers: false }) };
}

/** Turns a path into a converted step's clause into the path of the `say` that its author wrote. */
export function toWrittenSentencePath(
  path: DocumentPath,
  hasKey: (path: DocumentPath) => boolean,
): DocumentPath {
  const step = path.slice(0, 2);
  const isConverted =
    path[0] === 'lesson' &&
    path[2] === 'clauses' &&
    hasKey([...step, 'say']) &&
    !hasKey([...step, 'clauses']);
  return isConverted ? [...step, 'say', ...path.slice(5)] : path;
}
