import { suggestion } from '../components/suggest';
import type { Path } from '../scenario/findings';
import { lookUp, outcomeOf } from '../scenario/outcome';
import type { LessonStep, MomentRef, RunTest } from '../scenario/types';
import type { History } from './history';
import { answerOf, holds, momentOf, type PathTest, resolveMoment, revealOf } from './lesson';
import type { BranchOf } from './runs';
import type { LessonDoubt } from './types';

/** What only a complete run can tell of a lesson's questions and clauses. Steps that never come, `gapsOf` tells. */
export function lessonDoubts(history: History, branchOf: BranchOf): LessonDoubt[] {
  return history.input.scenario.lesson.flatMap((step, i) =>
    resolveMoment(history, step.stop) === null
      ? []
      : [...absentMoments(history, step), ...ofQuestion(history, branchOf, i)].map((one) => ({
          ...one,
          path: ['lesson', i, ...one.path],
        })),
  );
}

function doubt(path: Path, message: string, remedy: string): LessonDoubt {
  return { path, message, remedy, atKey: false };
}

function absentMoments(history: History, { scene, ask }: LessonStep): LessonDoubt[] {
  const named: (readonly [Path, MomentRef | null | undefined])[] = [
    [['from'], scene?.from],
    [['ask', 'reveal'], ask?.reveal],
    ...(scene?.clauses ?? []).map(({ when }, j) => [['clauses', j, 'when'], when] as const),
  ];
  return named.flatMap(([path, ref]) =>
    ref != null && 'moment' in ref && resolveMoment(history, ref) === null
      ? doubt(
          path,
          `the moment ${ref.moment} does not happen in this run`,
          'change its condition, or let the run be longer',
        )
      : [],
  );
}

function pathsOf(test: RunTest | null): PathTest[] {
  if (test === null) return [];
  return 'all' in test ? test.all.flatMap(pathsOf) : 'path' in test ? [test] : [];
}

function ofQuestion(history: History, branchOf: BranchOf, index: number): LessonDoubt[] {
  const { lesson } = history.input.scenario;
  const ask = lesson[index]?.ask;
  if (ask == null) return [];
  const answer = answerOf(history, branchOf, lesson, index);
  if (ask.kind !== 'choice')
    return answer !== null
      ? []
      : [doubt(['ask'], 'this run has no answer to the question', 'name moments that happen')];
  const reveal = revealOf(history, lesson.slice(index));
  const found: string[] = [];
  // A typo in a path would crown another option.
  const stray = ask.options.flatMap(({ if: test }, j) =>
    pathsOf(test).flatMap(({ path, at, branch }) => {
      const run = branchOf(branch) ?? history;
      const moment = momentOf(run, at, run === history ? reveal : null, reveal.at);
      const outcome = moment && outcomeOf(run.worldAt(moment.step), run.watched, moment.at);
      const value = lookUp(outcome, path);
      if (value !== undefined) {
        found.push(`${path} is ${JSON.stringify(value)}`);
        return [];
      }
      return doubt(
        ['ask', 'options', j, 'if'],
        `there is no ${path} when option ${j + 1} is judged, so it cannot be right`,
        outcome === null ? 'its moment does not happen' : nearPath(outcome, path),
      );
    }),
  );
  if (answer?.kind !== 'choice') {
    const then = found.length === 0 ? '' : `: ${[...new Set(found)].join(', ')}`;
    const remedy = 'change an "if", or leave it out of the last option';
    return [...stray, doubt(['ask', 'question'], `no option is right in this run${then}`, remedy)];
  }
  const also = ask.options.flatMap(({ if: test }, j) =>
    j > answer.option && test !== null && holds(history, branchOf, test, { ...answer, reveal })
      ? {
          ...doubt(
            ['ask', 'options', j, 'if'],
            `options ${answer.option + 1} and ${j + 1} are both right, and only the first is marked so`,
            'make their tests exclude each other',
          ),
          isMeant: true as const,
        }
      : [],
  );
  return [...stray, ...also];
}

/** What there is where the path stops leading anywhere. */
function nearPath(outcome: object, path: string): string {
  const keys = path.split('.');
  for (let depth = keys.length - 1; depth >= 0; depth -= 1) {
    const above = depth === 0 ? outcome : lookUp(outcome, keys.slice(0, depth).join('.'));
    if (typeof above === 'object' && above !== null)
      return suggestion(keys[depth] ?? '', Object.keys(above)) || 'nothing stands there by then';
  }
  return '';
}
