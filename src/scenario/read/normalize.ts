/** Converts a schema-validated document into a complete `Scenario`. */

import { getClusterLanes, getLaneIds } from '../../sim/cluster/assembly/entityNames';
import { toClusterSpec } from '../../sim/cluster/settings/schema';
import { findFigure } from '../format/figures';
import type { RawDocument } from '../format/schema';
import type { BranchSpec, LessonStep, Scenario, TextVariant, UserAction } from '../format/types';

export function normalizeScenario(raw: RawDocument): Scenario {
  const { metadata } = raw;
  const cluster = toClusterSpec(raw.cluster, raw);
  const clusterLanes = getClusterLanes(cluster);
  return {
    id: metadata.name,
    title: metadata.title,
    description: metadata.summary ?? metadata.title,
    question: metadata.question,
    topic: metadata.topic,
    level: metadata.level,
    minutes: metadata.minutes,
    seed: raw.seed,
    until: raw.until,
    rate: raw.rate,
    cluster,
    timeline: raw.timeline.map(({ name, at, when, plus, ...action }) => ({
      name,
      at,
      // The schema and the types match field by field; they differ only in `undefined` versus
      // absent.
      when: when as Scenario['timeline'][number]['when'],
      plus,
      action: action as unknown as Scenario['timeline'][number]['action'],
    })),
    moments: raw.moments as Scenario['moments'],
    poster: raw.poster,
    expect: raw.expect as Scenario['expect'],
    lesson: raw.lesson
      .map(toNarratedStep)
      .map((step, i, lesson) => normalizeLessonStep(step, i, lesson, raw.figure)),
    figure: raw.figure,
    ...(isAnimated(raw) && { glides: true }),
    titles: Object.fromEntries(
      raw.cluster.clients.flatMap(({ name, title }) =>
        title === undefined ? [] : [[`client/${name}`, title]],
      ),
    ),
    // `readDocument` completes the task and the experiments.
    summary: raw.summary as unknown as Scenario['summary'],
    panels:
      raw.panels ??
      (raw.figure === 'charts' && raw.cluster.nodes !== null ? (['charts'] as const) : undefined) ??
      (raw.cluster.lab !== null
        ? ['cap']
        : raw.cluster.nodes === null
          ? ['raft']
          : [raw.metadata.topic === 'scheduler' ? 'scheduler' : 'cluster']),
    ...(raw.tries && { tries: raw.tries }),
    ...(metadata.relatedLesson && { relatedLesson: metadata.relatedLesson }),
    ...(raw.charts && { charts: raw.charts }),
    branches: raw.branches.map(normalizeBranch),
    lanes: raw.lanes ?? (clusterLanes.length > 0 ? clusterLanes : getLaneIds()),
    focus: raw.focus,
  };
}

type WrittenStep = RawDocument['lesson'][number];
type RawLessonStep = Exclude<WrittenStep, { experiment: unknown }>;

/**
 * In the lesson's own run, an experiment is a still picture of where the step before it stopped.
 * `withExperiments` gives it its sentence.
 */
function toNarratedStep(
  step: WrittenStep,
  index: number,
  lesson: readonly WrittenStep[],
): RawLessonStep {
  if (!('experiment' in step)) return step;
  const { experiment, ...rest } = step;
  const isNarrated = (other: WrittenStep): other is RawLessonStep => !('experiment' in other);
  const first = lesson.find(isNarrated);
  return {
    ...rest,
    stop: lesson.slice(0, index).findLast(isNarrated)?.stop ??
      first?.from ??
      first?.stop ?? { at: 0 },
    clauses: [{ say: [{ if: null, text: { en: '', ko: '' } }], when: null }],
    show: null,
    fly: [],
    from: null,
    through: [],
    wait: null,
    lasts: null,
    answers: false,
    facts: {},
    focus: [],
    ask: null,
  };
}

/** Layers carry over until a step sets `show`. */
function normalizeLessonStep(
  raw: RawLessonStep,
  index: number,
  lesson: readonly RawLessonStep[],
  figure: RawDocument['figure'],
): LessonStep {
  const { clauses, show, fly, from, through, wait, lasts, answers, ask, ...rest } = raw;
  const figureDefinition = findFigure(figure ?? '');
  const inheritedLayers = lesson.slice(0, index).findLast((step) => step.show !== null)?.show;
  const layers =
    show ??
    inheritedLayers ??
    figureDefinition?.defaultLayers ??
    figureDefinition?.layers.slice(0, 1) ??
    [];
  const scene = { clauses, show: layers, fly, from, through, wait, lasts, isAnswer: answers };
  return {
    ...rest,
    ask: ask === null ? null : { ...ask, explain: ask.explain ?? [] },
    say: joinClauses(clauses),
    // Without a figure, a step needs its scene only to share the number of its question.
    scene: figureDefinition !== null || answers ? scene : null,
  } as LessonStep;
}

/** Each variant of a clause gives one variant of the sentence. At most one clause has variants. */
function joinClauses(clauses: RawLessonStep['clauses']): TextVariant[] {
  const varying = clauses.find(({ say }) => say.length > 1) ?? clauses[0];
  return (varying?.say ?? []).map(({ if: condition }, i) => {
    const texts = clauses.map(({ say }) => (say[i] ?? say.at(-1))?.text);
    const join = (lang: 'en' | 'ko') =>
      texts
        .map((text) => text?.[lang] ?? '')
        .join(' ')
        .trim();
    return { if: condition, text: { en: join('en'), ko: join('ko') } };
  });
}

/** Sorts the actions by time, because authors may write them in any order. */
function normalizeBranch({ label, actions }: RawDocument['branches'][number]): BranchSpec {
  const userActions = actions.map(
    ({ at, ...action }): UserAction => ({ at, action: action as unknown as UserAction['action'] }),
  );
  return { label, actions: userActions.sort((a, b) => a.at - b.at) };
}

function isAnimated({ figure, lesson }: RawDocument): boolean {
  const { isAnimated = false, animatedLayer = '' } = findFigure(figure ?? '') ?? {};
  return isAnimated || lesson.map(toNarratedStep).some(({ show }) => show?.includes(animatedLayer));
}
