/** The lessons' earlier editions, as the archive has them. */

import { parseScenarioFolder } from './parsedScenarios';

/** `name` is `LESSON.EDITION`. */
export const EARLIER_EDITIONS = parseScenarioFolder('public/archive/editions').map(
  ({ file, text, scenario }) => {
    const [lesson, edition] = file.split('.');
    return { name: `${lesson}.${edition}`, lesson, edition, text, scenario };
  },
);
