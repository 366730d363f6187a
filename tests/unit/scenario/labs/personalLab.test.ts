import { describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { listFormFields } from '../../../../src/features/activities/labs/actionForms';
import { getStudentDocument } from '../../../../src/scenario/grading/grades';
import { withoutSolution } from '../../../../src/scenario/labs/withoutSolution';
import { RESTART_LAB } from '../../../support/handIns';
import { LAB_TEMPLATE, parseLabText, SHIPPED_LABS } from '../../../support/labs';
import { nightlyUnless } from '../../../support/nightly';
import { judgeOwnAndCopied, listVariantSeeds, readValid } from '../../../support/personalLabs';

describe.each(SHIPPED_LABS)('$id', ({ id, text }) => {
  const document = parseLabText(text);

  test('a student gets neither its solution nor its cause', () => {
    const own = getStudentDocument({ document, isShipped: true, isPersonal: true }, 7);
    expect(readValid(own).lab).toMatchObject({
      solution: [],
      alternatives: [],
      wrong: [],
      cause: { en: '' },
    });
  });

  test(
    "in every variant, the student's own solution passes and a classmate's fails",
    nightlyUnless(id === 'pending-pods'),
    async () => {
      for (const seed of listVariantSeeds(document))
        expect(await judgeOwnAndCopied(document, seed)).toEqual({
          unmetByOwn: [],
          copyPasses: false,
        });
    },
  );
});

test("an instructor's lab is the same for a student whether or not it was stripped before", () => {
  const document = parse(LAB_TEMPLATE);
  const stripped = withoutSolution(document);
  expect(JSON.stringify(stripped)).not.toMatch(/"(solution|cause|wrong|alternatives)"/);
  const own = { isShipped: false, isPersonal: true };
  expect(getStudentDocument({ ...own, document: stripped }, 7)).toEqual(
    getStudentDocument({ ...own, document }, 7),
  );
});

test('a form keeps the fields that the solution needs', () => {
  const { lab } = readValid(withoutSolution(RESTART_LAB));
  expect(lab?.allow.flatMap((allowed) => listFormFields(lab, allowed))).toEqual([
    { name: 'target', options: [], isNumber: false },
  ]);
});

test('the lab in the guide can be solved with personal names', async () => {
  expect(await judgeOwnAndCopied(parse(LAB_TEMPLATE), 7)).toEqual({
    unmetByOwn: [],
    copyPasses: false,
  });
});
