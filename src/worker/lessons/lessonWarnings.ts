import type { Lang } from '../../i18n/text';
import type { BranchLookup } from '../../player/branchCache';
import type { History } from '../../player/history';
import { resolveMoment } from '../../player/moments';
import type { DocumentPath } from '../../scenario/format/findings';
import type { LessonStep, MomentRef, Scenario } from '../../scenario/format/types';
import { getAllByPath, getByPath } from '../../scenario/run/outcome';
import { formatSuggestion } from '../../sim/base/text/suggest';
import type { LessonWarning } from '../protocol/types';
import {
  collectPathTests,
  evaluateRunTest,
  getTestedOutcome,
  resolveAnswer,
  resolveReveal,
} from './lessonResolver';
import { findTypeMismatches } from './typeMismatches';

/**
 * Finds problems in a lesson's questions and clauses that only a complete run reveals. `findLessonGaps`
 * reports steps that never occur.
 */
export function findLessonWarnings(
  history: History,
  branchOf: BranchLookup,
  lang: Lang = 'en',
): LessonWarning[] {
  return history.input.scenario.lesson.flatMap((step, i) =>
    resolveMoment(history, step.stop) === null
      ? []
      : [
          ...checkOrder(history, i),
          ...findMissingMoments(history, step),
          ...findTypeMismatches(history, branchOf, i, lang),
          ...checkQuestion(history, branchOf, i),
        ].map((warning) => ({
          ...warning,
          path: ['lesson', i, ...warning.path],
        })),
  );
}

function createWarning(path: DocumentPath, message: string, fix: string): LessonWarning {
  return { path, message, fix, atKey: false };
}

/** A document that allows any order is not reported outside the builder. */
function checkOrder(history: History, index: number): LessonWarning[] {
  const { lesson, allowsAnyStepOrder } = history.input.scenario;
  const times = lesson.slice(0, index + 1).map(({ stop }) => resolveMoment(history, stop)?.at ?? 0);
  if (lesson[index]?.scene !== null || times[index] === Math.max(...times)) return [];
  const message = `step ${index + 1} comes before the previous step`;
  const warning = createWarning(['stop'], message, 'sort the steps by time');
  return [{ ...warning, ...(allowsAnyStepOrder && { mayBeIntentional: true }) }];
}

/** An etcd key that an action writes may be absent in this run, which is not a typo. */
function isWrittenKey({ timeline, branches }: Scenario, outcome: object, path: string): boolean {
  const [, store, key] = /^(.+?\.keys)\.(.+)$/.exec(path) ?? [];
  if (store === undefined || getByPath(outcome, store) === undefined) return false;
  return [...timeline, ...branches.flatMap(({ actions }) => actions)].some(
    ({ action }) =>
      ('key' in action && action.key === key) ||
      ('command' in action && action.command.split(/\s+/).includes(key ?? '')),
  );
}

function findMissingMoments(history: History, { scene, ask }: LessonStep): LessonWarning[] {
  const references: (readonly [DocumentPath, MomentRef | null | undefined])[] = [
    [['from'], scene?.from],
    [['ask', 'reveal'], ask?.reveal],
    ...(scene?.clauses ?? []).map(({ when }, j) => [['clauses', j, 'when'], when] as const),
  ];
  return references.flatMap(([path, ref]) =>
    ref != null && 'moment' in ref && resolveMoment(history, ref) === null
      ? createWarning(
          path,
          `the moment ${ref.moment} does not happen in this run`,
          'change its condition, or increase "until"',
        )
      : [],
  );
}

function checkQuestion(history: History, branchOf: BranchLookup, index: number): LessonWarning[] {
  const { lesson } = history.input.scenario;
  const question = lesson[index]?.ask;
  if (question == null) return [];
  const answer = resolveAnswer(history, branchOf, lesson, index);
  if (question.kind !== 'choice')
    return answer !== null
      ? []
      : [
          createWarning(
            ['ask'],
            'this run has no answer to the question',
            'use moments that happen in this run',
          ),
        ];
  const reveal = resolveReveal(history, lesson.slice(index));
  const testedValues: string[] = [];
  // A typo in a path would make another option the correct one.
  const missingPaths = question.options.flatMap(({ if: test }, j) =>
    collectPathTests(test).flatMap((pathTest) => {
      const { path } = pathTest;
      const outcome = getTestedOutcome(history, branchOf, pathTest, reveal);
      const value = getAllByPath(outcome, path).find((each) => each !== undefined);
      if (value !== undefined) {
        testedValues.push(`${path} is ${JSON.stringify(value)}`);
        return [];
      }
      if (outcome !== null && isWrittenKey(history.input.scenario, outcome, path)) {
        testedValues.push(`${path} does not exist`);
        return [];
      }
      return createWarning(
        ['ask', 'options', j, 'if'],
        `there is no ${path} when option ${j + 1} is checked, so that option cannot be right`,
        outcome === null ? 'use a moment that happens in this run' : suggestPath(outcome, path),
      );
    }),
  );
  if (answer?.kind !== 'choice') {
    const details = testedValues.length === 0 ? '' : `: ${[...new Set(testedValues)].join(', ')}`;
    const fix = 'change an "if", or remove it from the last option';
    return [
      ...missingPaths,
      createWarning(['ask', 'question'], `no option is right in this run${details}`, fix),
    ];
  }
  const ambiguous = question.options.flatMap(({ if: test }, j) =>
    j > answer.option &&
    test !== null &&
    evaluateRunTest(history, branchOf, test, { ...answer, reveal })
      ? {
          ...createWarning(
            ['ask', 'options', j, 'if'],
            `options ${answer.option + 1} and ${j + 1} are both right, but only the first counts as right`,
            'make their tests mutually exclusive',
          ),
          mayBeIntentional: true as const,
        }
      : [],
  );
  return [...missingPaths, ...ambiguous];
}

/** Suggests keys at the deepest part of the path that exists. */
function suggestPath(outcome: object, path: string): string {
  const keys = path.split('.');
  for (let depth = keys.length - 1; depth >= 0; depth -= 1) {
    const parent = depth === 0 ? outcome : getByPath(outcome, keys.slice(0, depth).join('.'));
    if (typeof parent === 'object' && parent !== null)
      return (
        formatSuggestion(keys[depth] ?? '', Object.keys(parent)) ||
        'that part of the path is empty at that time'
      );
  }
  return '';
}
