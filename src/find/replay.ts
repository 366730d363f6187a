/** Turns a trial into the document, link position and lesson that show it. */

import type { Lang, LocalizedText } from '../i18n/text';
import { compileRun } from '../scenario/run/compile';
import { getByPath } from '../scenario/run/outcome';
import { runUntil } from '../sim/base/kernel/run';
import { addToDigest, EMPTY_DIGEST, formatFingerprint } from '../sim/base/kernel/traceDigest';
import type { Micros } from '../sim/base/kernel/types';
import { serializeDuration } from '../sim/kube/config/valueSchemas';
import type { ComponentModules } from '../sim/kube/contract/contract';
import type { PlainDocument, PresetGoal } from './goals';
import { buildPlanDocument, type FindJob, parseScenarioOrThrow } from './request';
import {
  describeRun,
  describeSetup,
  type FindResult,
  formatClockTime,
  MAX_READABLE_ACTIONS,
  texts,
} from './results';
import type { TriedRun } from './trials';

/** Writes a trial as a document, and replays it from that document to verify that it reproduces. */
export function buildFindResult(
  { plan, injectedFaults, peak }: TriedRun,
  job: FindJob,
  modules: ComponentModules,
): FindResult {
  const { at, eventCount, about, score } = peak;
  const baseDocument = buildPlanDocument(job, plan);
  const baseTimeline = Array.isArray(baseDocument.timeline) ? baseDocument.timeline : [];
  const addedEntries = injectedFaults.filter((item) => item.at <= at).map(({ entry }) => entry);
  // Long enough to show the consequences.
  const until = serializeDuration(Math.max(Math.ceil(at / 1e6) * 1e6 + 3e6, job.scenario.until));
  const document = { ...baseDocument, until, timeline: [...baseTimeline, ...addedEntries] };
  const scenario = parseScenarioOrThrow(document);
  const { system, world } = compileRun({ scenario, seed: plan.seed, actions: [] }, modules);
  let digest = EMPTY_DIGEST;
  const finalWorld = runUntil(system, world, { eventCount }, (event) => {
    digest = addToDigest(digest, event);
  });
  if (finalWorld.at !== at)
    throw new Error('a matching run gives a different result when replayed from its document');
  const timed = scenario.timeline.map(({ at, action }) => ({ at: at ?? 0, action }));
  const before = timed.slice(0, baseTimeline.length).filter((item) => item.at <= at);
  const isListable =
    before.length <= MAX_READABLE_ACTIONS && scenario.timeline.every((item) => item.at !== null);
  const changedSettings = Object.entries(plan.settings).filter(
    ([path, value]) => value !== getByPath(job.document, path),
  );
  const description = localize((lang) => {
    const { closestPoint, tooShort } = texts[lang];
    const details = peak.descriptions.map((item) => item[lang]);
    if (score === 1) return details.join('; ') || job.sentence;
    // For a goal with a duration, a score of 0.5 means that it held at least briefly.
    if (job.goal.holdMicros > 0 && score >= 0.5) details.push(tooShort);
    return details.length === 0 ? closestPoint : `${closestPoint}: ${details.join('; ')}`;
  });
  const result: FindResult = {
    ...{ document, at, eventCount, about, near: score },
    summary: description,
    setup: job.sourcePreset?.setup ?? null,
    fingerprint: formatFingerprint(digest),
    addedActions: timed.slice(baseTimeline.length),
    scenarioActions: isListable ? before : null,
    settings: Object.fromEntries(changedSettings),
  };
  return {
    ...result,
    document: { ...document, ...buildLesson(result, scenario.title, job.sourcePreset?.figure) },
  };
}

const localize = (getText: (lang: Lang) => string): LocalizedText => ({
  en: getText('en'),
  ko: getText('ko'),
});

/**
 * A step stops this long after its action, because nothing is visible at the action's own instant.
 */
const STEP_DELAY_MICROS = 100_000;
/** The schema's limits on lesson steps and text length. */
const LESSON_LIMITS = { steps: 20, chars: 2_000 };

/** Builds a summary with the whole story, and a lesson with one step per instant. */
function buildLesson(
  result: FindResult,
  title: LocalizedText,
  figure: PresetGoal['figure'],
): PlainDocument {
  const getLines = (lang: Lang) => [
    ...describeSetup(result, lang).map((words) => ({ at: 0, words })),
    ...describeRun(result, lang).map(({ at, words }) => ({
      at,
      words: `${formatClockTime(at)}: ${words}`,
    })),
  ];
  const joinLines = (separator: string, at?: Micros) =>
    localize((lang) =>
      getLines(lang)
        .flatMap((line) => (at === undefined || line.at === at ? line.words : []))
        .join(separator)
        // In a step, braces would be read as a fact placeholder.
        .replace(/[{}]/g, (brace) => (brace === '{' ? '(' : ')'))
        .slice(0, LESSON_LIMITS.chars),
    );
  const stops = [...new Set(getLines('en').map(({ at }) => at))].slice(-LESSON_LIMITS.steps);
  const resultTitle = localize(
    (lang) => (result.near < 1 ? texts[lang].notFound : '') + title[lang],
  );
  return {
    metadata: { name: 'found', title: resultTitle, summary: joinLines('\n') },
    ...(figure && { figure: figure.name }),
    lesson: stops.map((at, i) => {
      const halfway = Math.floor(((stops[i + 1] ?? at) - at) / 2);
      // The first step shows the cluster before any action.
      const stop = serializeDuration(
        at + (at === 0 ? halfway : Math.min(STEP_DELAY_MICROS, halfway)),
      );
      return {
        stop,
        clauses: [joinLines(' · ', at)],
        ...(figure && (i === 0 ? { from: stop, show: figure.show } : { fly: figure.fly ?? [] })),
      };
    }),
  };
}
