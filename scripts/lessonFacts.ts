import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { partsOf } from '../src/components/list';
import type { History } from '../src/player/history';
import { answerOf, resolveFacts } from '../src/player/lesson';
import type { BranchOf } from '../src/player/runs';
import { Runs } from '../src/player/runs';
import type { QuestionAnswer } from '../src/player/types';
import type { Scenario } from '../src/scenario/types';
import type { Facts } from '../src/ui/narration';

/**
 * What a lesson's sentences take from its run. The build runs the first two steps only; all runs to their ends would
 * more than double its time. So the tests, which have them anyway, record these and hold the record to the runs.
 */
export interface LessonFacts {
  /** Of all that decides them. */
  readonly of: string;
  readonly steps: readonly Facts[];
  readonly answers: readonly (QuestionAnswer | null)[];
  readonly closing: Facts;
}

export const RECORD = 'scripts/lessonFacts.jsonl';

/** Another wording is the same run. */
function digestOf(scenario: Scenario): string {
  const json = JSON.stringify(scenario, (key, value) => (key === 'en' || key === 'ko' ? 0 : value));
  return createHash('sha256').update(json).digest('hex').slice(0, 16);
}

export function factsIn(scenario: Scenario, history: History, branchOf: BranchOf): LessonFacts {
  const { lesson, closing } = scenario;
  return {
    of: `${scenario.id} ${digestOf(scenario)}`,
    steps: lesson.map(({ facts }) => resolveFacts(history, branchOf, facts)),
    answers: lesson.map(({ ask }, i) => ask && answerOf(history, branchOf, lesson, i)),
    closing: resolveFacts(history, branchOf, closing?.facts ?? {}),
  };
}

export function recorded(): readonly LessonFacts[] {
  const lines = existsSync(RECORD) ? readFileSync(RECORD, 'utf8').split('\n') : [];
  return lines.filter(Boolean).map((line) => JSON.parse(line));
}

/** A lesson that is new or has changed since the record is run now. */
export async function factsOf(
  scenario: Scenario,
  record: readonly LessonFacts[],
): Promise<LessonFacts> {
  const of = `${scenario.id} ${digestOf(scenario)}`;
  if (scenario.lesson.length === 0) return { of, steps: [], answers: [], closing: {} };
  const known = record.find((one) => one.of === of);
  if (known !== undefined) return known;
  const runs = new Runs(scenario, scenario.seed, await partsOf(scenario.cluster, scenario));
  return factsIn(scenario, runs.open([]), (letter) =>
    letter === undefined
      ? null
      : runs.open(scenario.branches['BCD'.indexOf(letter)]?.actions ?? []),
  );
}
