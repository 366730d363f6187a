/**
 * The action that records a student's move in a level. The action dispatches no event:
 * `scenario/compile.ts` collects all moves, and the component reads the next one at each decision.
 */

import * as v from 'valibot';
import { defineAction } from './definition';

const MAX_CHOICE_CHARS = 300;
const CHOICE_HELP = 'write one of the options of the decision, such as node-a';

export const moveAction = defineAction('move', {
  requires: 'process',
  description:
    'Answers the next decision of the component that the student plays in a level, with one of its options as `choice`. Moves count in their order, whatever their times. It does nothing outside a level.',
  example: { choice: 'node-a' },
  fields: {
    choice: v.pipe(
      v.string(CHOICE_HELP),
      v.nonEmpty(CHOICE_HELP),
      v.maxLength(MAX_CHOICE_CHARS, CHOICE_HELP),
    ),
  },
  dispatch: () => [],
  phrases: {
    en: ({ choice }) => `choose ${choice}`,
    past: ({ choice }) => `chose ${choice}`,
    ko: ({ choice }) => `${choice} 선택`,
  },
});
