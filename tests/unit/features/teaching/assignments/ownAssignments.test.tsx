// @vitest-environment happy-dom

import { expect, onTestFinished, test } from 'vitest';
import { OwnAssignments } from '../../../../../src/features/teaching/assignments/OwnAssignments';
import { rememberAssignment } from '../../../../../src/features/teaching/assignments/openAssignment';
import { createAssignment } from '../../../../../src/protocols/assignment/formats';
import { createOrreryStore } from '../../../../../src/store/store';
import { renderAlone } from '../../../../support/renderAlone';

test('the oldest of many assignments can still be chosen for grading', () => {
  onTestFinished(() => localStorage.clear());
  for (let i = 1; i <= 22; i += 1)
    rememberAssignment(createAssignment({ id: `a${i}`, title: 'Week', labs: ['drain'] }));
  const { listTexts } = renderAlone(<OwnAssignments onChosen={() => {}}>{null}</OwnAssignments>, {
    store: createOrreryStore(),
  });
  expect(listTexts('summary, details button')).toEqual([
    'Earlier assignments (2)',
    'Week a2',
    'Week a1',
  ]);
});
