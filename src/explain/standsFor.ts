/**
 * Formats a scenario's `standsFor` setting as text. The setting models a large cluster by counting
 * each simulated worker node or matching object as many.
 */

import type { LocalizedText } from '../i18n/text';
import type { StandsFor } from '../sim/kube/config/apiServerSpec';

/** Puts commas between the thousands, without depending on the locale. */
const formatCount = (count: number) => String(count).replace(/\B(?=(\d{3})+$)/g, ',');

export function describeStandsFor({ worker, objects }: StandsFor): LocalizedText[] {
  const workers = {
    en: `each worker stands for ${formatCount(worker)} nodes`,
    ko: `워커 1대가 ${formatCount(worker)}대를 대신해요`,
  };
  const rules = objects.map(({ kind, namespace, name, label, count }) => {
    const filters = [namespace && `-n ${namespace}`, label && `-l ${label}`].filter(Boolean);
    const subject = [kind, name, filters.length > 0 && `(${filters.join(' ')})`]
      .filter(Boolean)
      .join(' ');
    return {
      en: `each ${subject} stands for ${formatCount(count)}`,
      ko: `${subject} 1개가 ${formatCount(count)}개를 대신해요`,
    };
  });
  return worker > 1 ? [workers, ...rules] : rules;
}
