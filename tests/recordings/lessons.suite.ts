/** Records each lesson, from the run and the frames that its other checks use. */

import { test } from 'vitest';
import type { LocalizedText } from '../../src/i18n/text';
import type {
  Experiment,
  LessonQuestion,
  LessonStep,
  LessonSummary,
} from '../../src/scenario/format/types';
import {
  type Facts,
  findMatchingVariant,
  renderNarration,
  toPlainText,
} from '../../src/worker/lessons/narration';
import type { QuestionAnswer } from '../../src/worker/protocol/types';
import { drawExperiment } from '../unit/scenario/shipped/drawExperiment';
import { type DrawnStep, drawLesson } from '../unit/scenario/shipped/drawLesson';
import { formatVerdict } from '../unit/scenario/shipped/experimentRules';
import { getCachedFacts, SHIPPED } from '../unit/scenario/shipped/shipped';
import {
  EXPERIMENTS,
  getSamplePlays,
  type Played,
} from '../unit/scenario/shipped/shippedExperiments';
import { getFollowedMessages } from '../unit/scenario/shipped/shippedScenes';
import { expectRecording } from './support/expectRecording';
import { formatStops } from './support/formatStops';
import { listLabels } from './support/readThings';

for (const scenario of SHIPPED)
  test(`${scenario.id} matches its recording`, async () => {
    const { id, title, lesson, summary } = scenario;
    const facts = await getCachedFacts(scenario);
    const laptop = await drawLesson(scenario, 'laptop', 'en');
    const phone = await drawLesson(scenario, 'phone', 'en');
    const lacking = laptop.map((step, i) => listLackingLabels(step, phone[i]));
    const steps = lesson.map((step, i) => ({
      title: `${i + 1}. ${step.id}`,
      sentences: [
        ...listSentences(step, facts.steps[i]),
        ...(step.ask ? describeQuestion(step.ask, facts.answers[i], facts.steps[i]) : []),
      ],
      things: [...laptop[i].figure, ...laptop[i].statechart],
      remarks: [
        ...formatList('Messages on the way', getFollowedMessages(scenario, i)),
        ...formatList(
          'A phone leaves out',
          lacking[i].filter((label) => !lacking[i - 1]?.includes(label)),
        ),
      ],
    }));
    for (const shipped of EXPERIMENTS.filter((it) => it.scenario === scenario).reverse()) {
      const { lessonStep, experiment } = shipped;
      const plays = await getSamplePlays(shipped);
      steps.splice(
        lessonStep,
        1,
        ...(await describeExperiment(steps[lessonStep].title, experiment, plays)),
      );
    }
    const ending = { title: 'Summary', sentences: describeSummary(summary, facts.summary) };
    expectRecording('lessons', id, formatStops(title.en, [...steps, ending]));
  });

/** The first play is that of the start setting. */
async function describeExperiment(title: string, experiment: Experiment, plays: readonly Played[]) {
  const { question, goals, outcomes, rule } = experiment;
  const draw = async (play: Played, moment: 'setup' | 'end') =>
    (await drawExperiment(experiment, play, moment, 'laptop', 'en')).things;
  const sentences = [
    ...say('', question, {}),
    ...goals.flatMap(({ text }) => say('Goal: ', text, {})),
    ...say('Rule: ', rule, {}),
  ];
  const stops = [{ title, sentences, things: await draw(plays[0], 'setup') }];
  for (const play of plays)
    stops.push({
      title: `${title}: ${formatVerdict(experiment, play)}`,
      sentences: [...say('', outcomes[play.outcome].text, play.facts), ...play.rejections],
      things: await draw(play, 'end'),
    });
  return stops;
}

/** Returns a line for the text, or none without it. */
function say(prefix: string, text: LocalizedText | null | undefined, facts: Facts): string[] {
  return text ? [prefix + toPlainText(renderNarration(text.en, facts, 'en'))] : [];
}

function listSentences({ gesture, scene }: LessonStep, facts: Facts): string[] {
  const clauses = (scene?.clauses ?? []).map((clause) => findMatchingVariant(clause.say, facts));
  return [
    ...say('> ', gesture?.say, facts),
    ...clauses.flatMap((clause) => say('', clause?.text, facts)),
  ];
}

function describeQuestion(ask: LessonQuestion, answer: QuestionAnswer, stepFacts: Facts): string[] {
  const facts = { ...stepFacts, ...answer.facts };
  return [
    ...say('? ', ask.question, stepFacts),
    ...describeAnswers(ask, answer, facts),
    ...say('  If wrong: ', ask.because, facts),
  ];
}

function describeAnswers(ask: LessonQuestion, answer: QuestionAnswer, facts: Facts): string[] {
  switch (ask.kind) {
    case 'choice':
      return ask.options.flatMap(({ text, because }, i) =>
        i === answer.option
          ? say('  [x] ', text, facts)
          : [...say('  [ ] ', text, facts), ...say('      ', because, facts)],
      );
    case 'order':
      return ask.options.flatMap(({ text }, i) =>
        say(`  [${answer.order.indexOf(i) + 1}] `, text, facts),
      );
    case 'entity':
      return [
        `  [x] ${answer.entity}`,
        ...Object.entries(ask.others).flatMap(([name, text]) => say(`  If ${name}: `, text, facts)),
      ];
    case 'number':
      return [`  [x] ${answer.value} ± ${answer.tolerance} ${answer.unit}`];
  }
}

function describeSummary(summary: LessonSummary, facts: Facts): string[] {
  return [
    ...say('', summary.takeaway, facts),
    ...say('Misconception: ', summary.misconception?.claim, facts),
    ...say('In fact: ', summary.misconception?.correction, facts),
    ...say('Good to know: ', summary.card, facts),
    ...say('Task: ', summary.task?.text ?? summary.challenge, facts),
  ];
}

/** A phone wraps its labels elsewhere, so a label is lacking only if one of its words is. */
function listLackingLabels(laptop: DrawnStep, phone: DrawnStep): string[] {
  const words = new Set(listLabels(phone.figure).flatMap((label) => label.split(' ')));
  return [...new Set(listLabels(laptop.figure))]
    .filter((label) => label.split(' ').some((word) => !words.has(word)))
    .map((label) => `"${label}"`);
}

function formatList(heading: string, items: readonly string[]): string[] {
  return items.length === 0 ? [] : [`${heading}: ${items.join(', ')}`];
}
