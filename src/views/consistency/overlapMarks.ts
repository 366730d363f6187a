/** Marks on the dials for N, R and W where read and write quorums overlap, that is, R + W > N. */

import type { DialStop } from '../../components/Dial';
import type { Lang } from '../../i18n/text';
import { type Quorum, quorumsOverlap } from './pbsEstimate';

/** Given the quorums at each stop of a dial, marks the index at which they begin or cease to overlap. */
export function findOverlapMarks(quorums: readonly Quorum[], lang: Lang): DialStop<number>[] {
  const overlaps = quorums.map(quorumsOverlap);
  const texts = overlapTexts[lang];
  return overlaps.flatMap((hasOverlap, index) => {
    if (!hasOverlap) return [];
    // Beyond either end of the dial the neighbor is undefined, so an end gets no mark for that.
    if (overlaps[index - 1] === false) return { value: index, text: texts.from };
    return overlaps[index + 1] === false ? { value: index, text: texts.upTo } : [];
  });
}

export const overlapTexts = {
  en: { from: 'overlap from here', upTo: 'overlap up to here' },
  ko: { from: '여기부터 겹쳐요', upTo: '여기까지 겹쳐요' },
};
