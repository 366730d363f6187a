/** The file that carries the progress in lessons and labs between browsers. See docs/students.md for its format. */

import type { LocalizedText } from '../../../i18n/text';
import { findFirstUnreadStep } from '../../../scenario/editions/carryOver';
import { isJsonObject } from '../../../sim/base/kernel/json';
import { findVisit, type LessonProgress, type LessonVisit } from '../../../store/lessonProgress';
import type { FailurePredictions } from '../../session/saved-work/failurePredictions';
import {
  findInvalidWorkField,
  type SavedWork,
  toSavedWork,
} from '../../session/saved-work/labWork';
import { type PlayedTalks, parsePlayedTalks } from '../../session/saved-work/playedTalks';
import type { TestResults } from '../../session/saved-work/testResults';

const FORMAT = 'orrery-progress';
const VERSION = 1;

type DatedResults = Omit<TestResults, 'missed'>;

export function formatProgressFile(
  progress: LessonProgress,
  labs: readonly SavedWork[] = [],
  missedQuestions: readonly string[] = [],
  talks: PlayedTalks = {},
  results: DatedResults = {},
  predictions: FailurePredictions = {},
): string {
  const lessons = progress.map(({ lesson, step, stepId, edition, isFinished }) => ({
    lesson,
    step,
    stepId,
    edition,
    isFinished,
  }));
  const file = {
    format: FORMAT,
    version: VERSION,
    lessons,
    ...(labs.length > 0 && { labs }),
    ...(missedQuestions.length > 0 && { missedQuestions }),
    ...omitEmpty(results),
    ...(Object.keys(talks).length > 0 && { talks }),
    ...(Object.keys(predictions).length > 0 && { predictions }),
  };
  return `${JSON.stringify(file, null, 2)}\n`;
}

/** Whether the text is meant to be a progress file, even if it is damaged. */
export function isProgressText(text: string): boolean {
  return /^\s*\{/.test(text) && new RegExp(`"format"\\s*:\\s*"${FORMAT}"`).test(text);
}

export type ParsedProgress =
  | (DatedResults & {
      readonly progress: LessonProgress;
      readonly labs?: readonly SavedWork[];
      readonly missedQuestions?: readonly string[];
      readonly talks?: PlayedTalks;
      readonly predictions?: FailurePredictions;
    })
  | { readonly problem: LocalizedText };

/** Accepts the whole file or nothing. Lessons that this version does not have are kept. */
export function parseProgressFile(text: string): ParsedProgress {
  if (!text.includes(FORMAT)) return { problem: NOT_PROGRESS };
  let document: unknown;
  try {
    document = JSON.parse(text.trim());
  } catch (error) {
    const reason = error instanceof Error ? error.message : '';
    return createDamage({
      en: `The file is not valid JSON (${reason}).`,
      ko: `올바른 JSON이 아니에요(${reason}).`,
    });
  }
  if (!isJsonObject(document) || document.format !== FORMAT) return { problem: NOT_PROGRESS };
  const { version, lessons, labs = [], missedQuestions = [] } = document;
  if (typeof version === 'number' && version > VERSION) return { problem: NEWER_VERSION };
  if (version !== VERSION)
    return createFieldProblem('version', { en: `${VERSION}`, ko: `숫자 ${VERSION}` });
  if (!Array.isArray(lessons)) return createFieldProblem('lessons', { en: 'a list', ko: '목록' });
  const visits: LessonVisit[] = [];
  for (const [index, entry] of lessons.entries()) {
    const fields = isJsonObject(entry) ? entry : {};
    const invalid = VISIT_FIELDS.find(({ name, isValid }) => !isValid(fields[name]));
    if (invalid) return createFieldProblem(`lessons[${index}].${invalid.name}`, invalid.expected);
    const { lesson, step, stepId, edition, isFinished } = entry as LessonVisit;
    visits.push({
      lesson,
      step,
      ...(stepId && { stepId }),
      ...(edition && { edition }),
      isFinished,
    });
  }
  if (!Array.isArray(labs)) return createFieldProblem('labs', { en: 'a list', ko: '목록' });
  for (const [index, entry] of labs.entries()) {
    const invalid = findInvalidWorkField(entry);
    if (invalid) return createFieldProblem(`labs[${index}].${invalid.name}`, invalid.expected);
  }
  if (!Array.isArray(missedQuestions) || missedQuestions.some((id) => typeof id !== 'string'))
    return createFieldProblem('missedQuestions', {
      en: 'a list of question ids',
      ko: '문제 ID 목록',
    });
  for (const { name, isValid, expected } of RESULT_FIELDS) {
    const entries = document[name] ?? {};
    if (!isJsonObject(entries)) return createFieldProblem(name, { en: 'an object', ko: '객체' });
    const invalid = Object.keys(entries).find((key) => !isValid(entries[key]));
    if (invalid !== undefined) return createFieldProblem(`${name}["${invalid}"]`, expected);
  }
  const talks = parsePlayedTalks(document.talks ?? {});
  if (talks === null)
    return createFieldProblem('talks', {
      en: 'the progress in each talk, by its name',
      ko: '강의 이름별 진도',
    });
  const predictions = (document.predictions ?? {}) as FailurePredictions;
  return {
    progress: mergeProgress([], visits),
    ...(Object.keys(predictions).length > 0 && { predictions }),
    ...(Object.keys(talks).length > 0 && { talks }),
    ...(labs.length > 0 && { labs: labs.flatMap((entry) => toSavedWork(entry) ?? []) }),
    ...(missedQuestions.length > 0 && { missedQuestions }),
    ...omitEmpty(document as DatedResults),
  };
}

function omitEmpty({ answeredAt, scores }: DatedResults): DatedResults {
  return {
    ...(Object.keys(answeredAt ?? {}).length > 0 && { answeredAt }),
    ...(Object.keys(scores ?? {}).length > 0 && { scores }),
  };
}

/**
 * A lesson is finished if it is on either side, and otherwise resumes at the later step. Visits
 * that gain nothing keep their identity and order, and the others follow them.
 */
export function mergeProgress(current: LessonProgress, added: LessonProgress): LessonProgress {
  return added.reduce<LessonProgress>((progress, visit) => {
    const known = findVisit(progress, visit.lesson);
    const isAhead =
      known === null || (!known.isFinished && (visit.isFinished || isFurther(visit, known)));
    return isAhead ? [...progress.filter((other) => other !== known), visit] : progress;
  }, current);
}

/** Steps of different editions are compared by where today's edition would resume. */
function isFurther(visit: LessonVisit, known: LessonVisit): boolean {
  return (findFirstUnreadStep(visit) - findFirstUnreadStep(known) || visit.step - known.step) > 0;
}

const isId = (value: unknown) =>
  typeof value === 'string' && /^[a-z0-9][a-z0-9-]{0,63}$/.test(value);

const VISIT_FIELDS = [
  {
    name: 'lesson',
    isValid: isId,
    expected: { en: 'a lesson id such as "taints"', ko: '"taints" 같은 레슨 ID' },
  },
  {
    name: 'step',
    // Explore records -1 before a lesson's first step.
    isValid: (value: unknown) =>
      Number.isInteger(value) && Number(value) >= -1 && Number(value) < 99,
    expected: { en: 'a whole number below 99', ko: '99보다 작은 정수' },
  },
  {
    name: 'stepId',
    isValid: (value: unknown) => value === undefined || value === null || isId(value),
    expected: { en: 'a step id such as "summary"', ko: '"summary" 같은 단계 ID' },
  },
  {
    name: 'edition',
    isValid: (value: unknown) =>
      value === undefined ||
      value === null ||
      (typeof value === 'string' && /^[0-9a-f]{8}$/.test(value)),
    expected: { en: 'eight hex digits such as "1f0c9a2e"', ko: '"1f0c9a2e" 같은 16진수 8자리' },
  },
  {
    name: 'isFinished',
    isValid: (value: unknown) => typeof value === 'boolean',
    expected: { en: 'true or false', ko: 'true 또는 false' },
  },
] as const;

const isCount = (value: unknown) => Number.isSafeInteger(value) && Number(value) >= 0;

const RESULT_FIELDS = [
  {
    name: 'answeredAt',
    isValid: isCount,
    expected: { en: 'a number of milliseconds since 1970', ko: '1970년부터 센 밀리초' },
  },
  {
    name: 'scores',
    isValid: (score: unknown) =>
      isJsonObject(score) &&
      [score.correct, score.count, score.takenAt].every(isCount) &&
      Number(score.correct) <= Number(score.count),
    expected: {
      en: 'a score with the whole numbers correct, count and takenAt, and correct at most count',
      ko: '정수 correct, count, takenAt. correct는 count 이하',
    },
  },
  {
    name: 'predictions',
    isValid: (cells: unknown) =>
      isJsonObject(cells) && Object.values(cells).every((works) => typeof works === 'boolean'),
    expected: { en: 'true or false for each cell', ko: '칸마다 true 또는 false' },
  },
] as const;

const NOT_PROGRESS: LocalizedText = {
  en: 'This is not an Orrery progress file. Choose a file that “Export” saved; its name starts with orrery-progress.',
  ko: 'Orrery 진도 파일이 아니에요. ‘내보내기’로 저장한 orrery-progress 파일을 골라 주세요.',
};
const NEWER_VERSION: LocalizedText = {
  en: 'A newer version of Orrery saved this file. Reload the page to update Orrery, then import the file again.',
  ko: '더 새로운 Orrery에서 저장한 파일이에요. 페이지를 새로 고쳐 업데이트한 뒤 다시 가져와 주세요.',
};

function createFieldProblem(path: string, expected: LocalizedText): ParsedProgress {
  return createDamage({
    en: `${path} must be ${expected.en}.`,
    ko: `${path} 값이 잘못됐어요(필요한 값: ${expected.ko}).`,
  });
}

function createDamage({ en, ko }: LocalizedText): ParsedProgress {
  return {
    problem: { en: `${en} Export the progress again.`, ko: `${ko} 진도를 다시 내보내 주세요.` },
  };
}
