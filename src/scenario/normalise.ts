import { getLaneIds, ownLanes } from '../components/names';
import { clusterOf } from '../components/schema';
import { figureOf } from './figures';
import type { RawDocument } from './schema';
import type { BranchSpec, LessonStep, Scenario, UserAction, Variant } from './types';

export function normalise(raw: RawDocument): Scenario {
  const { metadata } = raw;
  const cluster = clusterOf(raw.cluster, raw);
  const own = ownLanes(cluster);
  return {
    id: metadata.name,
    title: metadata.title,
    summary: metadata.summary ?? metadata.title,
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
      // The schema and the types agree field by field; only `undefined` differs from "absent".
      when: when as Scenario['timeline'][number]['when'],
      plus,
      action: action as unknown as Scenario['timeline'][number]['action'],
    })),
    moments: raw.moments as Scenario['moments'],
    poster: raw.poster,
    expect: raw.expect as Scenario['expect'],
    lesson: raw.lesson.map((step, i) => stepOf(step, i, raw)),
    figure: raw.figure,
    ...(figureOf(raw.figure ?? '')?.glides && { glides: true }),
    titles: Object.fromEntries(
      raw.cluster.clients.flatMap(({ name, title }) =>
        title === undefined ? [] : [[`client/${name}`, title]],
      ),
    ),
    closing: raw.closing as Scenario['closing'],
    panels:
      raw.panels ??
      (raw.cluster.lab !== null
        ? ['cap']
        : raw.cluster.nodes === null
          ? ['raft']
          : [raw.metadata.topic === 'scheduler' ? 'scheduler' : 'cluster']),
    branches: raw.branches.map(branchOf),
    lanes: raw.lanes ?? (own.length > 0 ? own : getLaneIds()),
    focus: raw.focus,
  };
}

type RawStep = RawDocument['lesson'][number];

/**
 * What is drawn stays until a step says otherwise. Beside the panels the clauses are one sentence, and on a figure a
 * sentence is one clause.
 */
function stepOf(raw: RawStep, index: number, { lesson, figure }: RawDocument): LessonStep {
  const { clauses: own, show, fly, from, through, wait, lasts, answers, say, ask, ...rest } = raw;
  const drawn = figureOf(figure ?? '');
  const clauses = drawn !== null && say !== null ? [{ say, when: null }] : own;
  const kept = lesson.slice(0, index).findLast((step) => step.show !== null)?.show;
  const shown = show ?? kept ?? drawn?.usual ?? drawn?.layers.slice(0, 1) ?? [];
  const scene = { clauses, show: shown, fly, from, through, wait, lasts, isAnswer: answers };
  return {
    ...rest,
    ask: ask === null ? null : { ...ask, explain: ask.explain ?? [] },
    say: say ?? sentenceOf(clauses),
    scene: clauses.length === 0 ? null : scene,
  } as LessonStep;
}

/** Every variant of a clause makes one of the sentence; no sentence has two that vary. */
function sentenceOf(clauses: RawStep['clauses']): Variant[] {
  const varying = clauses.find(({ say }) => say.length > 1) ?? clauses[0];
  return (varying?.say ?? []).map(({ if: given }, i) => {
    const texts = clauses.map(({ say }) => (say[i] ?? say.at(-1))?.text);
    const join = (lang: 'en' | 'ko') =>
      texts
        .map((text) => text?.[lang] ?? '')
        .join(' ')
        .trim();
    return { if: given, text: { en: join('en'), ko: join('ko') } };
  });
}

/** Actions in the order of their times: a branch is written as people think of it. */
function branchOf({ label, actions }: RawDocument['branches'][number]): BranchSpec {
  const done = actions.map(
    ({ at, ...action }): UserAction => ({ at, action: action as unknown as UserAction['action'] }),
  );
  return { label, actions: done.sort((a, b) => a.at - b.at) };
}
