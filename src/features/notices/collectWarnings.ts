/** Collects the warnings for a scenario, from its document and from its run. */

import { GAP_TRANSLATIONS } from '../../explain/unmodeledTexts';
import type { Lang } from '../../i18n/text';
import { findLessonGaps } from '../../player/lessonGaps';
import type { LessonWarning, Player } from '../../player/types';
import type { Scenario } from '../../scenario/types';
import { findScenarioWarnings } from '../../scenario/warnings';
import { findUnmodeledSettings } from '../../sim/unmodeled';
import type { LoadedRun } from '../../store/loadedRun';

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
  return [
    ...documentWarnings,
    ...findLessonGaps(scenario, steps).filter(({ path }) => !warnedPaths.has(path.join())),
    ...refused.map((warning) => ({ ...warning, atKey: false })),
    // A crashed run shows its own error.
    ...(shouldQuery ? await query('lessonWarnings', {}).catch(() => []) : []),
  ];
}
