/** Collects the warnings for a scenario, from its document and from its run. */

import { GAP_TRANSLATIONS } from '../../../explain/unmodeledTexts';
import type { Lang } from '../../../i18n/text';
import type { Scenario } from '../../../scenario/format/types';
import { findScenarioWarnings } from '../../../scenario/read/warnings';
import { findUnmodeledSettings } from '../../../sim/clients/unmodeled/unmodeled';
import type { LoadedRun } from '../../../store/loadedRun';
import { logError } from '../../../store/logError';
import { findLessonGaps } from '../../../worker/lessons/lessonGaps';
import type { LessonWarning, Player } from '../../../worker/protocol/types';

/** Returns the warnings that can be found without running the scenario. */
export function collectDocumentWarnings(scenario: Scenario, lang: Lang): LessonWarning[] {
  return [
    ...findScenarioWarnings(scenario),
    ...findUnmodeledSettings(scenario, GAP_TRANSLATIONS[lang]).map((warning) => ({
      ...warning,
      atKey: false,
    })),
  ];
}

/** Adds the warnings from the part of the run that has been computed. Never rejects. */
export async function collectRunWarnings(
  { input: { scenario }, lesson, refused = [], isComplete }: LoadedRun,
  query: Player['query'],
  lang: Lang,
): Promise<LessonWarning[]> {
  const documentWarnings = collectDocumentWarnings(scenario, lang);
  const warnedPaths = new Set(documentWarnings.map(({ path }) => path.join()));
  // A step that is still being computed must not be reported as missing.
  const steps = lesson.steps.filter(({ isPending }) => !isPending);
  const shouldQuery = isComplete && steps.length > 0;
  // A fact may come from a later moment or another branch, so it is missing only in a complete run.
  const gaps = findLessonGaps(scenario, steps).filter(
    ({ path }) => !warnedPaths.has(path.join()) && (isComplete || !path.includes('facts')),
  );
  return [
    ...documentWarnings,
    ...gaps,
    ...refused.map((warning) => ({ ...warning, atKey: false })),
    ...(shouldQuery ? ((await query('lessonWarnings', { lang }).catch(logError)) ?? []) : []),
  ];
}
