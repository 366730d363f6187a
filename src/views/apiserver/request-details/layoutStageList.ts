/** Lists every stage of a request with its finding, including the stages that have no gate. */

import { listStageFindings } from '../../../explain/request/stageFindings';
import type { Lang } from '../../../i18n/text';
import type { RequestTrace } from '../../../sim/cluster/inspection/apiserver/traceBuilder';
import type { Area } from '../../../viz/geometry';
import { createListingMarks, type ListingRow } from '../../../viz/kit/listing';
import type { Mark } from '../../../viz/marks';
import { requestDetailsTexts } from './requestDetailsTexts';

/** A press on a row selects that stage's evidence. */
export function layoutStageList(trace: RequestTrace, lang: Lang, bounds: Area): Mark[] {
  const texts = requestDetailsTexts[lang];
  const steps = listStageFindings(trace, lang, true);
  const rows = steps.map(({ stage, name, outcome, finding }): ListingRow => {
    const text = `${name}: ${finding || texts.outcomes[outcome]}`;
    const row = { text, label: `${text} ${texts.stages[stage]}` };
    if (outcome === 'stopped') return { ...row, style: 'no', tone: 'fail' };
    return { ...row, style: outcome === 'ahead' || outcome === 'idle' ? 'quiet' : '' };
  });
  const listing = { id: 'stages', title: texts.allStages, rows };
  return createListingMarks(listing, bounds, texts.moreLines).map((mark, i) => {
    // The first mark is the sheet.
    const step = steps[i - 1];
    if (!step || !mark.target) return mark;
    return { ...mark, target: { ...mark.target, entity: `station-${step.stage}` } };
  });
}
