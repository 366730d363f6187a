/** The words for the calls between pods on the map. */

import type { Lang } from '../../../i18n/text';
import { formatCount } from '../../../sim/base/text/plural';
import type { MapCall } from '../mapModel';

const en = {
  title: 'Calls',
  more: (n: number): string => formatCount(n, 'more call'),
  describe: ({ from, to, isOptional, isFailing }: MapCall): string =>
    `${from} calls ${to}${isOptional ? ' (optional)' : ''}${isFailing ? ', which fails' : ''}`,
};

const ko: typeof en = {
  title: '호출',
  more: (n) => `그 밖의 호출 ${n}개`,
  describe: ({ from, to, isOptional, isFailing }) =>
    `${from}에서 ${to} 호출${isOptional ? '(없어도 됨)' : ''}${isFailing ? ': 실패' : ''}`,
};

export const callTexts: Readonly<Record<Lang, typeof en>> = { en, ko };
