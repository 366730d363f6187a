/** Stands in for `catalog/shippedLabs`, whose entries only the build can import. */

import { readdirSync, readFileSync } from 'node:fs';
import { load } from 'js-yaml';

const ENTRIES = readdirSync('public/labs')
  .map((file) => load(readFileSync(`public/labs/${file}`, 'utf8')))
  .map(({ metadata: { name, ...metadata }, lab: { chapter, order, lessons, takeover } }) => ({
    ...metadata,
    ...{ id: name, chapter, order, lessons, role: takeover?.role },
  }))
  .sort((a, b) => a.order - b.order);

export const LAB_ENTRIES = ENTRIES.filter(({ role }) => role === undefined);
export const LEVEL_ENTRIES = ENTRIES.filter(({ role }) => role !== undefined);
export const GUIDE_ENTRIES = [];
