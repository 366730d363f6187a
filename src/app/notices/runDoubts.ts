import { unmodelledIn } from '../../components/unmodelled';
import { GAP_TRANSLATIONS } from '../../explain/unmodelledTexts';
import type { Lang } from '../../i18n/text';
import { gapsOf } from '../../player/gaps';
import type { LessonDoubt, Player } from '../../player/types';
import { doubtsOf } from '../../scenario/doubts';
import type { Scenario } from '../../scenario/types';
import type { Run } from '../../store/shownRun';

/** What can be told of a document without running it. */
export function doubtsOfDocument(scenario: Scenario, lang: Lang): LessonDoubt[] {
  return [
    ...doubtsOf(scenario),
    ...unmodelledIn(scenario, GAP_TRANSLATIONS[lang]).map((one) => ({ ...one, atKey: false })),
  ];
}

/** The same, and what its run can tell as far as it has been computed. Never rejects. */
export async function doubtsOfRun(
  { input: { scenario }, lesson, refused = [], isComplete }: Run,
  query: Player['query'],
  lang: Lang,
): Promise<LessonDoubt[]> {
  const written = doubtsOfDocument(scenario, lang);
  const known = new Set(written.map(({ path }) => path.join()));
  // A step that is still being computed only seems never to come.
  const steps = lesson.steps.filter(({ isPending }) => !isPending);
  const isAsked = isComplete && steps.length > 0;
  return [
    ...written,
    ...gapsOf(scenario, steps).filter(({ path }) => !known.has(path.join())),
    ...refused.map((one) => ({ ...one, atKey: false })),
    // A run that breaks says so itself.
    ...(isAsked ? await query('doubts', {}).catch(() => []) : []),
  ];
}
