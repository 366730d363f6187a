/** Selects the tests of one lesson, lab, level or guide, for `npm run test:one`. */

import { existsSync } from 'node:fs';

/** The arguments for each runner. Only lessons and levels have a sweep in the browser. */
export interface ContentTests {
  readonly vitest: readonly string[];
  readonly playwright?: readonly string[];
}

const LESSON_FILES = ['shipped/shipped.test', 'lessonTasks', 'lessonTexts', 'experiments/dials'];
const LAB_FILES = ['labProofs', 'shippedLabs', 'onCallLabs', 'personalLab'];

/** Returns null if nothing that is shipped has this id. */
export function findContentTests(id: string): ContentTests | null {
  if (!/^[a-z\d-]+$/.test(id)) return null;
  const title = `(?<![\\w-])${id}(?![\\w-])`;
  const inNode = (...files: string[]) => [...files, `--testNamePattern=${title}`];
  const inBrowser = (...files: string[]) => [...files, `--grep=${title}`];
  if (existsSync(`public/scenarios/${id}.yaml`))
    return {
      vitest: inNode(...LESSON_FILES),
      playwright: inBrowser('lesson.spec', 'determinism.spec'),
    };
  if (existsSync(`public/guides/${id}`)) return { vitest: inNode('guides/shipped') };
  if (!existsSync(`public/labs/${id}.yaml`)) return null;
  return id.startsWith('be-')
    ? { vitest: inNode('shippedLevels', 'levelSearch'), playwright: inBrowser('levels.spec') }
    : { vitest: inNode(...LAB_FILES) };
}
