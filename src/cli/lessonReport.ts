/** Prints a lesson as text for `orrery sim --lesson`, with everything that it takes from its run. */

import type { Lang, LocalizedText } from '../i18n/text';
import type { BranchLookup } from '../player/branchCache';
import type { History } from '../player/history';
import {
  findRightOption,
  getOutcomeText,
  hasChangedFact,
  listNewCaseOptions,
} from '../scenario/experiments/newCase';
import { formatSetting, getStartSetting } from '../scenario/experiments/settings';
import type { LessonQuestion, LessonSummary } from '../scenario/format/types';
import type { Play, PlayedExperiment } from '../worker/experiments/experimentChecks';
import { resolveAnswer, resolveFacts, resolveLessonStep } from '../worker/lessons/lessonResolver';
import {
  type Facts,
  findMatchingVariant,
  formatRunTime,
  renderNarration,
  toPlainText,
} from '../worker/lessons/narration';
import type { QuestionAnswer, RealBlock } from '../worker/protocol/types';
import type { LessonMaterial } from '../worker/real-cluster/lessonMaterial';

type Render = (text: LocalizedText | null | undefined, facts?: Facts) => string;

export function formatLessonReport(
  history: History,
  getBranch: BranchLookup,
  material: LessonMaterial & { readonly experiments: readonly PlayedExperiment[] },
  lang: Lang,
): string {
  const { title, description, lesson, summary } = history.input.scenario;
  const render: Render = (text, facts = {}) =>
    toPlainText(renderNarration(text?.[lang] ?? '', facts, lang));
  const steps = lesson.flatMap((step, i) => {
    const { at, facts } = resolveLessonStep(history, getBranch, step);
    const answer = resolveAnswer(history, getBranch, lesson, i);
    const factList = Object.keys(facts).map(
      (name) => `${name}=${toPlainText(renderNarration(`{${name}}`, facts, lang))}`,
    );
    return [
      '',
      `${i + 1}. ${step.id ?? ''} (${at === null ? 'never' : formatRunTime(at)})  ${factList.join(', ')}`,
      ...indent([
        render(findMatchingVariant(step.say, facts)?.text, facts),
        ...(step.ask
          ? formatQuestion(step.ask, answer, { ...facts, ...answer?.facts }, render)
          : []),
        ...material.experiments
          .filter(({ lessonStep }) => lessonStep === i)
          .flatMap((played) => formatExperiment(played, render, lang)),
        ...(material.real[i] ?? []).flatMap((block, j) =>
          formatBlock(block, render(step.real?.[j]?.title, facts)),
        ),
      ]),
    ];
  });
  const summaryLines =
    summary === null
      ? []
      : formatSummary(summary, resolveFacts(history, getBranch, summary.facts), material, render);
  // A document without a summary has its title as its description.
  const heading = new Set([render(title), render(description)]);
  const lines = [...heading, ...steps, '', ...summaryLines];
  return `${lines.map((line) => line.trimEnd()).join('\n')}\n`;
}

function indent(lines: readonly string[]): string[] {
  return lines.map((line) => `   ${line}`);
}

function formatQuestion(
  question: LessonQuestion,
  answer: QuestionAnswer | null,
  facts: Facts,
  render: Render,
): string[] {
  const explanation = render(findMatchingVariant(question.explain, facts)?.text, facts);
  const heading = `? ${render(question.question, facts)}`;
  if (question.kind === 'choice')
    return [
      heading,
      ...question.options.map(({ text, because }, i) => {
        if (answer?.kind === 'choice' && answer.option === i)
          return `  ✓ ${render(text, facts)}  ${explanation}`;
        const reason = render(because ?? question.because, facts);
        return `  ✕ ${render(text, facts)}${reason && `  (${reason})`}`;
      }),
    ];
  let value = 'no answer';
  if (answer?.kind === 'entity') value = answer.entity;
  if (answer?.kind === 'number') value = `${answer.value} ${answer.unit}`;
  if (answer?.kind === 'order' && question.kind === 'order')
    value = answer.order.map((i) => render(question.options[i]?.text, facts)).join(' → ');
  const feedback = question.because ? [`  ✕ (${render(question.because, facts)})`] : [];
  return [heading, `  ✓ ${value}  ${explanation}`, ...feedback];
}

function formatExperiment(
  { experiment, plays, newCasePlays }: PlayedExperiment,
  render: Render,
  lang: Lang,
): string[] {
  const { goals, showMe, newCase, rule } = experiment;
  const options = listNewCaseOptions(experiment);
  const named = Object.entries({ start: getStartSetting(experiment), ...showMe });
  const formatPlay = ({ setting, result }: Play): string | string[] => {
    const names = named.flatMap(([name, other]) =>
      other.join() === setting.join() ? ` (${name})` : [],
    );
    const choice = formatSetting(experiment, setting) + names.join('');
    if ('problem' in result) return `  ! ${choice}  ${result.text?.[lang] ?? result.problem}`;
    const ticks = result.goals.map((isMet) => (isMet ? '✓' : '✕')).join('');
    const sentence = render(getOutcomeText(experiment, setting, result.outcome), result.facts);
    const option = options[findRightOption(experiment, result.outcome)];
    const answer = option && hasChangedFact(experiment, setting) ? `[${render(option.text)}] ` : '';
    return [`  ${ticks} ${choice}  ${answer}${sentence}`, ...indent(indent(result.rejections))];
  };
  return [
    ...goals.map(({ text }) => `Goal: ${render(text)}`),
    ...plays.flatMap(formatPlay),
    ...(newCase
      ? [
          `New case: ${render(newCase.question)}`,
          `Options: ${options.map(({ text }) => `[${render(text)}]`).join(' ')}`,
          ...newCasePlays.flatMap(formatPlay),
        ]
      : []),
    ...(rule ? [`Rule: ${render(rule)}`] : []),
  ];
}

function formatBlock({ heading, command, lines, problem }: RealBlock, title: string): string[] {
  return [
    `┌ ${[title, heading].filter(Boolean).join(' · ')}`,
    ...(problem ? [`│ ✕ ${problem.message}`] : []),
    ...(command ? [`│ $ ${command}`] : []),
    ...lines.map(({ text, isMarked }) => `${isMarked ? '▶' : '│'} ${text}`),
  ];
}

function formatSummary(
  summary: LessonSummary,
  facts: Facts,
  { attempts }: LessonMaterial,
  render: Render,
): string[] {
  const { takeaway, terms = [], references = [], misconception, card, challenge } = summary;
  const labeled = (label: string, text: string) => (text === '' ? [] : [`${label}: ${text}`]);
  return [
    ...labeled('Takeaway', render(takeaway, facts)),
    ...labeled('Terms', terms.map((term) => render(term)).join(', ')),
    ...references.map(({ title, url }) => `Reference: ${render(title)} <${url}>`),
    ...labeled('Misconception', render(misconception?.claim, facts)),
    ...labeled('Correction', render(misconception?.correction, facts)),
    ...labeled('Good to know', render(card, facts)),
    ...labeled('Task', render(summary.task?.text ?? challenge, facts)),
    ...summary.actions.flatMap(({ label, at, because }, i) => {
      const result = attempts[i];
      if (result == null) return indent([`[${render(label)}] only in Explore`]);
      return indent([
        `[${render(label)}] at ${formatRunTime(at ?? 0)}`,
        `  ${render(because, { ...facts, ...result.facts })}`,
        ...result.expectations.map(
          ({ ok, path, expected, actual }) =>
            `  ${ok ? '✓' : '✕'} ${path} ${expected}; it is ${JSON.stringify(actual)}`,
        ),
      ]);
    }),
  ];
}
