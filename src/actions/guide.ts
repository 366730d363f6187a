/**
 * The action that opens a part (page) of a guide. The action dispatches no event, because the
 * part's setup script is stored in the guide and not in the action. `scenario/labs/parts.ts` runs
 * that script.
 */

import * as v from 'valibot';
import { integer } from '../sim/kube/config/valueSchemas';
import { defineAction } from './definition';

const MAX_PART_NUMBER = 1_000;

export const openPartAction = defineAction('openPart', {
  requires: 'kubernetes',
  description: 'Turns to a part of a guide. It does nothing outside a guide.',
  example: { part: 2, setup: true },
  fields: {
    part: integer(1, MAX_PART_NUMBER),
    setup: v.optional(v.boolean('write true or false')),
  },
  dispatch: () => [],
  phrases: {
    en: ({ part }) => `open part ${part}`,
    past: ({ part }) => `opened part ${part}`,
    ko: ({ part }) => `파트 ${part} 열기`,
  },
});
