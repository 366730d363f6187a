import { load } from 'js-yaml';
import { expect, test } from 'vitest';
import { findSoughtStep, SOUGHT_STEPS } from '../../src/protocols/embed/soughtSteps';
import { STEP_REDIRECTS } from '../../src/protocols/link/stepIds';
import { readScenarioFile } from '../support/testApp';

test.each(Object.entries(SOUGHT_STEPS))(
  "a host's numbers for %s reach their steps or the successors",
  (lesson, known) => {
    const ids = [...load(readScenarioFile(lesson)).lesson.map(({ id }) => id), 'summary'];
    const old = known.split(' ').map((id) => `${lesson}/${id}`);
    const reached = old.map((_, i) => `${lesson}/${ids[findSoughtStep(lesson, ids, i + 1)]}`);
    expect(reached).toEqual(old.map((key) => STEP_REDIRECTS[key] ?? key));
  },
);

test('in any other document, a number is a position', () => {
  const found = [2, 3, 'first', 'other'].map((step) =>
    findSoughtStep('', ['first', undefined], step),
  );
  expect(found).toEqual([1, -1, 0, -1]);
});
