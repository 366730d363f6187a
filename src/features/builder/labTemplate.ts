/** The guide to writing a lab, whose first example is the template for a new one. */

import ko from '../../../docs/write-a-lab.ko.md?raw';
import en from '../../../docs/write-a-lab.md?raw';
import type { Lang } from '../../i18n/text';
import { ENGINE } from '../../protocols/link/link';

export const LAB_GUIDES = { en, ko };

export function getLabTemplate(lang: Lang): string {
  const example = /```yaml\n(.*?)```/s.exec(LAB_GUIDES[lang])?.[1] ?? '';
  return example.replace('kind: Scenario\n', `$&engine: ${ENGINE}\n`);
}
