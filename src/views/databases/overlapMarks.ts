/**
 * Labels the sliders ("dials") for N, R and W with the points at which read and write quorums begin
 * or cease to overlap. They overlap if R + W > N.
 */

import type { DialStop } from '../../components/Dial';
import type { Lang } from '../../i18n/text';
import { type Quorum, quorumsOverlap } from './pbsEstimate';

/**
 * Returns a label for the first or last position of each range in which the quorums overlap.
 * `quorums` holds N, R and W for each position of the slider.
 */
export function findOverlapMarks(quorums: readonly Quorum[], lang: Lang): DialStop<number>[] {
  const overlaps = quorums.map(quorumsOverlap);
  const texts = overlapTexts[lang];
  return overlaps.flatMap((hasOverlap, index) => {
    if (!hasOverlap) return [];
    // `=== false` excludes the undefined neighbor beyond either end of the slider, because an end
    // is not a boundary of the overlap.
    if (overlaps[index - 1] === false) return { value: index, text: texts.from };
    return overlaps[index + 1] === false ? { value: index, text: texts.upTo } : [];
  });
}

export const overlapTexts = {
  en: { from: 'overlap from here', upTo: 'overlap up to here' },
  ko: { from: '여기부터 겹쳐요', upTo: '여기까지 겹쳐요' },
};
