import type { LessonSummary, Scenario } from '../../src/scenario/format/types';
import { readDocument } from '../../src/scenario/read/readDocument';
import { memoizeByText } from '../../src/sim/base/kernel/memoize';
import { getButtonDocument } from './buttonDocuments';

/** All tests of a worker share the lesson, and so its cached run. They must not change it. */
export const readButtonLesson = memoizeByText((id): Scenario => {
  const read = readDocument(getButtonDocument(id));
  if ('findings' in read) throw new Error(JSON.stringify(read.findings));
  return read.scenario;
});

export function getButtons(id: string): LessonSummary['actions'] {
  return readButtonLesson(id).summary?.actions ?? [];
}
